//! The verification engine: counts the attempt, loads the user, verifies the code or assertion, and marks it as used
//! with a compare-and-set. Callers customise it through [`VerificationContext`].
//!
//! # Example
//!
//! The context says whose record to load, and what else to commit if the code is right. Of two requests with the same
//! code, only one is accepted, even on different instances.
//!
//! ```
//! use postern_core::engine::{self, InternalError, UseCaseError, VerificationContext};
//! use postern_core::factor::{Submission, totp};
//! use postern_core::model::{Code, Refusal, Timestamp};
//!
//! async fn check_code(
//!     context: &impl VerificationContext<Refusal = Refusal>,
//!     code: &Code,
//!     now: Timestamp,
//! ) -> Result<&'static str, InternalError> {
//!     match engine::count_and_verify(context, &totp::KIND, &Submission::Code(code), now).await {
//!         Ok(_) => Ok("accepted, and now used"),
//!         Err(UseCaseError::Refused(Refusal::Replayed { .. })) => Ok("right, but used before"),
//!         Err(UseCaseError::Refused(Refusal::Throttled { .. } | Refusal::Blocked)) => Ok("not compared"),
//!         Err(UseCaseError::Refused(_)) => Ok("refused"),
//!         Err(UseCaseError::InternalError(error)) => Err(error),
//!     }
//! }
//! ```

#![expect(clippy::disallowed_fields, reason = "defines the typed operations on the store")]

mod attempts;
pub mod ceremony;
mod context;
mod history;
mod loss;
mod outcome;
mod record_key;
pub mod records;
mod transaction;
mod verify;

pub use attempts::AttemptCounter;
pub use context::{VerificationContext, Verified, attempts_key};
pub use history::{History, MAX_COMMIT_DISTANCE, Point, Witness};
pub use loss::{EMAIL_CODE_PREFIX, Evidence, Loss, LostFile};
pub use outcome::{InternalError, ProductRefusal, Result, UseCaseError, none_if_refused};
pub use record_key::KIB;
pub use record_key::RecordKey;
pub use records::Records;
pub use records::{Indexed, MAX_WRITE_ATTEMPTS, Paged, Update};
pub use transaction::{ReturnsFuture, Transaction, TransactionBody};
pub use verify::{
    CountedAttempt, count_and_verify, count_attempt, load_uncounted, refund_if_unverified, reject_not_enrolled, verify,
};
