//! The verification engine: counts the attempt, loads the user, verifies the code or assertion, and marks it as used
//! with a compare-and-set. Callers customise it through [`VerificationContext`].

mod attempts;
pub mod ceremony;
mod context;
mod outcome;
mod record_key;
pub mod records;
mod transaction;
mod verify;

pub use attempts::AttemptCounter;
pub use context::{VerificationContext, Verified, attempts_key};
pub use outcome::{InternalError, ProductRefusal, Result, UseCaseError, none_if_refused};
pub use record_key::{KIB, RecordKey};
pub use records::{Indexed, MAX_WRITE_ATTEMPTS, Paged, Records, Update};
pub use transaction::Transaction;
pub use verify::{
    CountedAttempt, count_and_verify, count_attempt, load_uncounted, refund_if_unverified, reject_not_enrolled, verify,
};
