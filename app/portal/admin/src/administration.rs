//! The entry point to the admin use cases, on behalf of one admin.

use std::ops::Deref;
use std::sync::Arc;

use http::request::Parts;
use postern_applications::{Monitor, Registry};
use postern_core::factor::Factors;
use postern_core::model::{FactorId, TimeZone};
use postern_identity::accounts::{AccountEditor, AccountPolicy, ActivityLog, UserRepository};
use postern_identity::audit::{ActorKind, AuditLog};
use postern_identity::email::EmailQueue;
use postern_identity::people::People;
use postern_identity::sessions::SessionService;
use postern_identity::{AccountDeletion, ApiKeys, Backend, Grants, IdentityServices, Verifier};

use super::admin::{Admin, Identity};
use super::attempt::Attempt;
use crate::upkeep::Upkeep;

/// The dependencies that all admin services share, such as the store and the audit log.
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
    pub registry: Registry,
    pub monitor: Monitor,
    pub grants: Arc<dyn Grants>,
    pub api_keys: Arc<dyn ApiKeys>,
    pub deletion: AccountDeletion,
    pub upkeep: Upkeep,
}

/// Gives one admin access to the services for accounts, invitations, the audit log and so on. Each module of this crate
/// adds the method that returns its own service. This type also dereferences to the [`Admin`], for checking
/// permissions.
#[derive(Clone)]
pub struct Administration {
    /// The dependencies from which other modules and crates build their services. They check no permissions, so pages
    /// and routes must not use them directly.
    pub shared: Arc<Dependencies>,
    /// The admin who calls the use cases.
    pub admin: Admin,
}

impl Deref for Administration {
    type Target = Admin;

    fn deref(&self) -> &Admin {
        &self.admin
    }
}

impl Administration {
    /// Returns the use cases with the command line's unrestricted permissions. The command line needs no role, because
    /// it has direct access to the store.
    pub fn new(identity: &IdentityServices, upkeep: Upkeep) -> Self {
        let shared = Dependencies {
            backend: identity.backend.clone(),
            editor: identity.editor.clone(),
            policy: identity.policy.clone(),
            sessions: identity.sessions.clone(),
            verifier: identity.verifier.clone(),
            factors: identity.factors.clone(),
            repository: identity.repository.clone(),
            people: identity.people.clone(),
            activity: identity.activity.clone(),
            audit: identity.audit.clone(),
            emails: identity.emails.clone(),
            registry: upkeep.registry.clone(),
            monitor: upkeep.monitor.clone(),
            grants: upkeep.grants.clone(),
            api_keys: upkeep.api_keys.clone(),
            deletion: upkeep.deletion.clone(),
            upkeep,
        };
        Self::bind(Arc::new(shared), Identity::unrestricted(ActorKind::CommandLine, None))
    }

    /// Returns the use cases for the command line. `user` is the name of the Unix user who runs the command, and
    /// appears in the audit log.
    #[must_use]
    pub fn for_command(&self, user: &str) -> Self {
        self.acting_as(Identity::unrestricted(ActorKind::CommandLine, Some(user.to_owned())))
    }

    /// Returns the use cases with unrestricted permissions, for the demo to create and remove its sample company.
    #[must_use]
    pub fn for_sample_company(&self) -> Self {
        self.acting_as(Identity::unrestricted(ActorKind::Demo, None))
    }

    /// Remembers the request, so that the audit log can record what the admin was attempting if they are refused.
    #[must_use]
    pub fn for_request(mut self, request: &Parts) -> Self {
        self.admin.attempt = Arc::new(Attempt::of(request));
        self
    }

    /// Records that the admin has verified `factor` for this particular request, on a page that described the change.
    /// The verification counts only if `factor` is the same console passkey that the session used to open the console.
    /// If the page described a trial, `changes` has its digests, and no other change is committed.
    #[must_use]
    pub fn with_assertion(mut self, factor: FactorId, changes: &[String]) -> Self {
        self.admin.confirmed_changes = changes.into();
        self.admin.has_own_assertion = self.admin.identity.key == Some(factor);
        self
    }

    /// Remembers more parameters of the [request](Self::for_request), for the audit event that is written if the admin
    /// is refused. Only parameters that name an action or its target are kept.
    #[must_use]
    pub fn with_parameters(mut self, parameters: impl IntoIterator<Item = (impl AsRef<str>, impl AsRef<str>)>) -> Self {
        let attempt = Arc::make_mut(&mut self.admin.attempt);
        for (name, value) in parameters {
            attempt.add(name.as_ref(), value.as_ref());
        }
        self
    }

    /// Returns the use cases for another admin, whom the caller has authenticated.
    #[must_use]
    pub fn acting_as(&self, identity: Identity) -> Self {
        Self::bind(Arc::clone(&self.shared), identity)
    }

    fn bind(shared: Arc<Dependencies>, identity: Identity) -> Self {
        let Dependencies { backend, editor, audit, .. } = &*shared;
        let admin = Admin::new(identity, Arc::clone(backend), editor.clone(), audit.clone());
        Self { shared, admin }
    }

    /// Returns the portal's time zone, which applies to the dates that admins enter.
    pub fn time_zone(&self) -> &TimeZone {
        &self.shared.backend.settings.time_zone
    }
}
