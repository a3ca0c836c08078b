//! Gives out the codes of shared accounts, and records who got them.

use std::time::Duration;

use postern_core::engine::InternalError;
use postern_core::factor::shared_secret::SharedSecret;
use postern_core::model::Secret;
use postern_identity::audit::AuditEvent;

use crate::application::Application;
use crate::registry::Registry;
use crate::tables;

/// For how long one audit event covers the further codes that the same person gets.
const AUDIT_INTERVAL: Duration = Duration::from_mins(1);

/// A code with this little time left may expire before it is entered, so the next one comes with it.
const LAST_SECS: u64 = 5;

/// The current code of a shared account.
#[derive(Clone, Debug)]
pub struct SharedCode {
    /// The code.
    pub digits: Secret<String>,
    /// The seconds until it expires.
    pub left: u64,
    /// The seconds between two codes.
    pub period: u64,
    /// The code that follows, during the last seconds of this one.
    pub next: Option<Secret<String>>,
}

impl Registry {
    /// Returns the current code of `application`, whose secret is `secret`, after storing `event`. The caller decides
    /// who may have it.
    ///
    /// # Errors
    /// Fails, and gives no code, if the event cannot be stored.
    pub async fn show_code(
        &self,
        application: &Application,
        secret: &SharedSecret,
        event: AuditEvent,
    ) -> Result<SharedCode, InternalError> {
        let key = tables::code_shown(&application.id, event.actor.id);
        let mut tx = self.backend.begin();
        // The code belongs to the time at which access was decided, however long the store takes.
        let now = tx.now;
        while tx.get(&key).await?.is_none_or(|at| at + AUDIT_INTERVAL <= now) {
            tx.put(&key, &now, Some(now + AUDIT_INTERVAL))?;
            self.audit.stage(&mut tx, event.clone().application(application.audited()))?;
            if tx.commit().await?.is_done() {
                break;
            }
        }

        let (digits, left) = secret.code(now);
        let next = (left <= LAST_SECS).then(|| secret.code(now + Duration::from_secs(LAST_SECS)).0);
        Ok(SharedCode { digits, left, period: secret.period.into(), next })
    }
}
