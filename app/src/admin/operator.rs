//! Who is calling the admin use cases.

use postern_core::model::{FactorId, Network, Permission, SessionContext};

use crate::audit::{Actor, ActorKind};

/// Who is calling the use cases.
#[derive(Clone)]
pub(crate) struct Operator {
    pub(super) actor: Actor,
    pub(super) permissions: Vec<Permission>,
    pub(super) network: Option<Network>,
    /// Whether changes need a step-up first.
    pub(super) is_stale: bool,
    /// The confirmed key that proved the session.
    pub(super) key: Option<FactorId>,
    pub(super) session: Option<SessionContext>,
}

impl Operator {
    /// Returns an operator who may do everything.
    pub fn unrestricted(kind: ActorKind, name: Option<String>) -> Self {
        let actor = Actor { kind, name, ..Actor::ANONYMOUS };
        Self { actor, permissions: Permission::ALL.to_vec(), network: None, is_stale: false, key: None, session: None }
    }
}
