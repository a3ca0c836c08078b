//! What the status routes, test emails and the overview store.

use postern_core::engine::{KIB, RecordKey};
use postern_core::model::{Network, Timestamp, UserId};
use postern_core::port::{Key, PORTAL_SLOT};
use serde::{Deserialize, Serialize};

use crate::backend::Backend;

/// A log filter that an operator has set for all instances.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LogFilter {
    pub filter: String,
    pub set_at: Timestamp,
}

/// The latest log filter.
pub(super) fn log_filter() -> RecordKey<LogFilter> {
    RecordKey::new(PORTAL_SLOT, "log-filter", 2 * KIB)
}

/// Exists once an administrator has hidden the set-up checklist.
pub(super) fn checklist_hidden() -> RecordKey<()> {
    RecordKey::new(PORTAL_SLOT, "checklist-hidden", KIB)
}

/// The counter of a network's attempts at the admin password.
pub(super) fn password_attempts(backend: &Backend, network: Network) -> Key {
    Key::new(backend.lookup.name("network", &network.to_string()), "tries/admin")
}

/// When the mail server last accepted a test email.
pub(super) fn email_tested() -> RecordKey<Timestamp> {
    RecordKey::new(PORTAL_SLOT, "email-tested", KIB)
}

/// The window of an operator's test emails. Operators without an account share one.
pub(super) fn test_emails(operator: Option<UserId>) -> Key {
    Key::new(operator.map_or_else(|| PORTAL_SLOT.to_owned(), |id| id.to_string()), "test-emails")
}
