//! Constructs the services that read and change accounts.

use std::sync::Arc;

use postern_core::factor::Factors;

use crate::accounts::{
    AccountEditor, AccountPolicy, ActivityLog, FactorEditor, Level3Rules, Recorders, UserRepository,
};
use crate::audit::AuditLog;
use crate::backend::Backend;
use crate::email::EmailQueue;
use crate::people::People;
use crate::sessions::SessionService;
use crate::verification::Verifier;

/// What the services of features are built from. It has no use cases: a constructor keeps the parts that it uses.
pub struct IdentityServices {
    pub backend: Arc<Backend>,
    pub audit: AuditLog,
    pub emails: EmailQueue,
    /// The kinds of second factor that the portal offers.
    pub factors: Factors,
    pub repository: UserRepository,
    pub people: People,
    pub activity: ActivityLog,
    pub policy: Arc<AccountPolicy>,
    pub editor: Arc<AccountEditor>,
    pub factor_editor: Arc<FactorEditor>,
    pub sessions: Arc<SessionService>,
    pub verifier: Arc<Verifier>,
}

impl IdentityServices {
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

        Self {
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
        }
    }
}
