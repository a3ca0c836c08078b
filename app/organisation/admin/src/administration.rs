//! The entry to the use cases, for one admin.

use std::sync::Arc;

use http::request::Parts;
use postern_applications::{Monitor, Registry};
use postern_core::factor::Factors;
use postern_core::model::{FactorId, TimeZone};
use postern_directory::DirectorySync;
use postern_identity::accounts::{AccountEditor, AccountPolicy, ActivityLog, UserRepository};
use postern_identity::audit::{ActorKind, AuditLog};
use postern_identity::email::EmailQueue;
use postern_identity::hardware_tokens::HardwareTokens;
use postern_identity::people::People;
use postern_identity::sessions::SessionService;
use postern_identity::{AccountDeletion, ApiKeys, Backend, Verifier};
use postern_sso::oidc::Provider;

use super::admin::{Admin, Identity};
use super::attempt::Attempt;
use crate::upkeep::Upkeep;

/// What the services of all areas share.
pub struct Dependencies {
    pub backend: Arc<Backend>,
    pub editor: Arc<AccountEditor>,
    pub policy: Arc<AccountPolicy>,
    pub sessions: Arc<SessionService>,
    pub verifier: Arc<Verifier>,
    pub factors: Factors,
    pub repository: UserRepository,
    pub people: People,
    pub activity: ActivityLog,
    pub audit: AuditLog,
    pub emails: EmailQueue,
    pub hardware_tokens: HardwareTokens,
    pub registry: Registry,
    pub monitor: Monitor,
    pub provider: Provider,
    pub api_keys: Arc<dyn ApiKeys>,
    pub deletion: AccountDeletion,
    pub upkeep: Upkeep,
    pub directory: DirectorySync,
}

/// Hands out the service of each area, bound to one admin. An area adds the method that builds its own.
#[derive(Clone)]
pub struct Administration {
    pub(crate) shared: Arc<Dependencies>,
    admin: Admin,
}

impl Administration {
    /// Returns the use cases as the command line has them. It needs no role, because it has access to the store.
    pub fn new(shared: Dependencies) -> Self {
        Self::bind(Arc::new(shared), Identity::unrestricted(ActorKind::CommandLine, None))
    }

    /// Returns the use cases for a command that this Unix user runs.
    #[must_use]
    pub fn for_command(&self, user: &str) -> Self {
        self.acting_as(Identity::unrestricted(ActorKind::CommandLine, Some(user.to_owned())))
    }

    /// Returns the use cases with which the demo creates and removes its sample company.
    #[must_use]
    pub fn for_sample_company(&self) -> Self {
        self.acting_as(Identity::unrestricted(ActorKind::Demo, None))
    }

    /// Names the request that the audit log records if the admin is refused.
    #[must_use]
    pub fn for_request(mut self, request: &Parts) -> Self {
        self.admin.attempt = Arc::new(Attempt::of(request));
        self
    }

    /// Takes the factor that was verified for this request, on a page that names its change. It counts only if it is the
    /// console passkey that proves the session.
    #[must_use]
    pub fn with_assertion(mut self, factor: FactorId) -> Self {
        self.admin.has_own_assertion = self.admin.identity.key == Some(factor);
        self
    }

    /// Adds parameters of the [request](Self::for_request). Only those that name an action or a target are kept.
    #[must_use]
    pub fn with_parameters(mut self, parameters: impl IntoIterator<Item = (impl AsRef<str>, impl AsRef<str>)>) -> Self {
        let attempt = Arc::make_mut(&mut self.admin.attempt);
        for (name, value) in parameters {
            attempt.add(name.as_ref(), value.as_ref());
        }
        self
    }

    /// Returns the admin who calls the use cases.
    pub const fn caller(&self) -> &Admin {
        &self.admin
    }

    pub(crate) fn acting_as(&self, identity: Identity) -> Self {
        Self::bind(Arc::clone(&self.shared), identity)
    }

    fn bind(shared: Arc<Dependencies>, identity: Identity) -> Self {
        let Dependencies { backend, editor, audit, .. } = &*shared;
        let admin = Admin::new(identity, Arc::clone(backend), editor.clone(), audit.clone());
        Self { shared, admin }
    }

    /// Returns the zone in which admins enter dates.
    pub fn time_zone(&self) -> &TimeZone {
        &self.shared.backend.settings.time_zone
    }
}
