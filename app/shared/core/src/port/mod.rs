//! The traits that the domain needs from outside: a store, a clock, randomness, mail delivery, and threads for
//! expensive work. Their implementations are in `server/`, those for tests in `app/testkit`.

mod decorator;
mod reservation;
mod sessions;
mod status;
mod store;
mod work;

use async_trait::async_trait;
use data_encoding::BASE64URL_NOPAD;

use crate::model::{Email, Timestamp};

pub use decorator::{STORE_OPERATIONS, StoreDecorator};
pub use reservation::{Reservation, ReservationId};
pub use sessions::SessionRecords;
pub use status::{MailServer, StoreMemory, StoreStatus};
pub use store::Key;
pub use store::{
    Cause, Checkpoint, Class, Classifier, Commit, Content, Count, Durability, Expect, IndexRange, JOBS_PER_PAGE, JobId,
    Lane, LastCommits, LeasedJob, LoadedRecord, LogEntry, MAX_CHECKPOINTS, MAX_COMMIT_SIZE, MAX_POSTPONEMENT, NewJob,
    Operation, Order, PORTAL_SLOT, Quota, RecordChange, Revision, Scan, Scope, Store, StoreError, StoredValue, Tally,
    Window, Write, WriteOutcome, checkpoints_key, is_long_lived,
};
pub use work::{BlockingPool, Work, WorkError, WorkOrder, WorkPriority, WorkSlot};

/// The system clock. Rules do not use it: they get `now` as an argument.
pub trait Clock: Send + Sync + 'static {
    /// Returns the current time.
    fn now(&self) -> Timestamp;
}

/// A cryptographically secure random number generator. An implementation aborts the process if it cannot fill the
/// buffer, because nothing can continue without randomness.
pub trait Entropy: Send + Sync + 'static {
    /// Fills the buffer with random bytes.
    fn fill(&self, bytes: &mut [u8]);
}

impl dyn Entropy {
    /// Returns a random identifier of 128 bits.
    pub fn id<T: From<[u8; 16]>>(&self) -> T {
        let mut bytes = [0; 16];
        self.fill(&mut bytes);
        bytes.into()
    }

    /// Returns 128 random bits as 22 characters of base64url (RFC 4648 §5).
    pub fn token(&self) -> String {
        BASE64URL_NOPAD.encode(&self.id::<[u8; 16]>())
    }
}

/// Delivers emails, one at a time. The caller queues and retries them.
#[async_trait]
pub trait Mailer: Send + Sync + 'static {
    /// Delivers an email. `id` is stable across retries, so that mail clients can deduplicate.
    ///
    /// # Errors
    /// Fails if the mail server is unreachable or does not accept the email.
    async fn deliver(&self, email: &Email, id: &str) -> Result<(), DeliveryError>;
}

/// Error returned when an email was not delivered.
#[derive(Debug, thiserror::Error)]
pub enum DeliveryError {
    /// No email can be delivered at the moment: no connection, a timeout, or a failing server. A later attempt may
    /// succeed.
    #[error("temporary failure: {0}")]
    Transient(String),
    /// The server rejects this portal's login. Servers ban clients that keep trying.
    #[error("login refused: {0}")]
    LoginRefused(String),
    /// The server accepts no email from this portal, for example because of its sender address or a quota. A later
    /// attempt may succeed.
    #[error("sender refused: {0}")]
    SenderRefused(String),
    /// The server refuses this email or does not confirm it, and it is unknown whether it would accept others. A later
    /// attempt may succeed.
    #[error("not accepted: {0}")]
    Unattributed(String),
    /// The server defers this recipient only, with a 4xx reply (RFC 5321 §4.2.1), or does not relay to it. A later
    /// attempt may succeed.
    #[error("recipient deferred: {0}")]
    RecipientDeferred(String),
    /// The server rejects the email permanently, with a 5xx reply.
    #[error("permanent failure: {0}")]
    Permanent(String),
}

impl DeliveryError {
    /// Returns the mail server's reply, or the reason why there was no reply. The text never includes the email's
    /// content or its recipient.
    pub fn reason(&self) -> &str {
        let (Self::Transient(reason)
        | Self::LoginRefused(reason)
        | Self::SenderRefused(reason)
        | Self::Unattributed(reason)
        | Self::RecipientDeferred(reason)
        | Self::Permanent(reason)) = self;
        reason
    }

    /// Returns the SMTP reply code (RFC 5321 §4.2) if the server refused this particular email. In that case the reason
    /// begins with the code.
    pub fn reply_code(&self) -> Option<u16> {
        self.reason().split(' ').next()?.parse().ok()
    }
}
