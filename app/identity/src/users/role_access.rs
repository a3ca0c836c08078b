//! How far an account can use its role, so that a change can be compared with what it had before.

use postern_core::assurance;
use postern_core::model::{FactorId, Role, Timestamp, User};

use crate::email::RoleGain;

pub(super) struct RoleAccess {
    role: Role,
    keys: Vec<FactorId>,
    is_disabled: bool,
    ends_at: Option<Timestamp>,
}

impl RoleAccess {
    /// Returns `None` if the account has no role.
    pub fn of(user: &User) -> Option<Self> {
        Some(Self {
            role: user.role()?.role,
            keys: assurance::role_keys(user).map(|key| key.id).collect(),
            is_disabled: user.is_disabled(),
            ends_at: user.ends_at(),
        })
    }

    /// Returns the most important thing that the account has gained since `before`.
    pub fn gain_since(&self, before: Option<&Self>) -> Option<RoleGain> {
        let Some(before) = before.filter(|before| before.role == self.role) else { return Some(RoleGain::Granted) };

        if before.is_disabled && !self.is_disabled {
            Some(RoleGain::Enabled)
        } else if Timestamp::is_extension(before.ends_at, self.ends_at) {
            Some(RoleGain::Extended)
        } else {
            self.keys.iter().any(|key| !before.keys.contains(key)).then_some(RoleGain::KeyConfirmed)
        }
    }
}
