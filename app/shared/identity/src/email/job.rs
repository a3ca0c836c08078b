//! The jobs in the email queue.

use postern_core::model::{Email, EmailAddress, Timestamp};
use postern_core::port::Key;
use serde::{Deserialize, Serialize};

use super::notification::Notification;

/// A job for the mail worker.
#[derive(Serialize, Deserialize)]
pub(crate) enum EmailJob {
    Email(Email),
    /// A notification about a change to an account. If the recipient has recently had too many notifications of the
    /// same kind, the worker adds it to a digest (a summary email) instead of sending it.
    Notification(Notification),
    /// Sends one email with the notifications that were collected for `to` until `period_end`.
    Digest {
        to: EmailAddress,
        period_end: Timestamp,
    },
    /// Tells an account's owner that the portal was restored from a backup that was made at `as_of`.
    RestoreNotice {
        account: Key,
        as_of: Timestamp,
        restored_at: Timestamp,
    },
}
