//! Constructs the services that read and change accounts.

use std::ops::Deref;
use std::sync::Arc;

use postern_core::factor::Factors;
use postern_core::model::Timestamp;

use crate::accounts::{
    AccountEditor, AccountPolicy, ActivityLog, FactorEditor, Level3Rules, Recorders, UserRepository,
};
use crate::audit::AuditLog;
use crate::backend::Backend;
use crate::email::EmailQueue;
use crate::people::People;
use crate::sessions::SessionService;
use crate::verification::Verifier;

/// The services that all features share. This type only bundles them, and has no logic of its own. Cloning it just
/// copies a pointer to the same [`IdentityParts`], so a feature can keep a clone instead of copying the parts that it
/// uses.
#[derive(Clone)]
pub struct IdentityServices(Arc<IdentityParts>);

impl Deref for IdentityServices {
    type Target = IdentityParts;

    fn deref(&self) -> &IdentityParts {
        &self.0
    }
}

/// The contents of [`IdentityServices`].
pub struct IdentityParts {
    /// The store, clock, randomness and settings.
    pub backend: Arc<Backend>,
    /// Records events for admins.
    pub audit: AuditLog,
    /// Queues outgoing emails.
    pub emails: EmailQueue,
    /// The kinds of second factor that the portal offers.
    pub factors: Factors,
    /// Reads visitors and accounts.
    pub repository: UserRepository,
    /// Lists, searches and counts accounts.
    pub people: People,
    /// Records events for an account's owner.
    pub activity: ActivityLog,
    /// Decides what an owner may change.
    pub policy: Arc<AccountPolicy>,
    /// Commits a change to a user with all its effects.
    pub editor: Arc<AccountEditor>,
    /// Adds, changes and removes factors.
    pub factor_editor: Arc<FactorEditor>,
    /// Begins, validates and ends sessions.
    pub sessions: Arc<SessionService>,
    /// Verifies the codes and passkey responses that users submit.
    pub verifier: Arc<Verifier>,
}

impl IdentityServices {
    /// Returns the current time.
    pub fn now(&self) -> Timestamp {
        self.backend.now()
    }

    /// Constructs the services and connects them to each other, without calling the store. `factors` lists the kinds of
    /// factor that the portal can verify.
    pub fn new(
        backend: Arc<Backend>,
        audit: AuditLog,
        emails: EmailQueue,
        factors: Factors,
        level_3_rules: Arc<dyn Level3Rules>,
    ) -> Self {
        let repository = UserRepository::new(backend.clone());
        let people = People::new(backend.clone());
        let activity = ActivityLog::new(backend.clone());
        let policy = Arc::new(AccountPolicy { backend: backend.clone(), level_3_rules });

        let recorders = Recorders {
            backend: backend.clone(),
            activity: activity.clone(),
            audit: audit.clone(),
            emails: emails.clone(),
        };
        let editor = Arc::new(AccountEditor::new(repository.clone(), policy.clone(), factors.clone(), recorders));
        let factor_editor = Arc::new(FactorEditor {
            backend: backend.clone(),
            editor: editor.clone(),
            policy: policy.clone(),
            factors: factors.clone(),
        });

        let sessions = Arc::new(SessionService {
            backend: backend.clone(),
            repository: repository.clone(),
            editor: editor.clone(),
            audit: audit.clone(),
            policy: policy.clone(),
        });
        let verifier = Arc::new(Verifier {
            backend: backend.clone(),
            repository: repository.clone(),
            editor: editor.clone(),
            policy: policy.clone(),
            sessions: sessions.clone(),
            activity: activity.clone(),
            audit: audit.clone(),
            emails: emails.clone(),
            factors: factors.clone(),
        });

        Self(Arc::new(IdentityParts {
            backend,
            audit,
            emails,
            factors,
            repository,
            people,
            activity,
            policy,
            editor,
            factor_editor,
            sessions,
            verifier,
        }))
    }
}
