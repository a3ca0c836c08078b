//! The verification engine: counts the attempt, loads the user, verifies the code or assertion, and marks it as used
//! with a compare-and-set. Callers customise it through [`VerificationContext`].

pub mod ceremony;
mod context;
mod outcome;
pub mod records;
mod verify;

pub use context::{Committed, VerificationContext, Verified};
pub use outcome::{InternalError, ProductRefusal, Result, UseCaseError};
pub use records::{MAX_WRITE_ATTEMPTS, Records, Update};
pub use verify::{
    CountedAttempt, attempts_key, count_and_verify, count_attempt, load_uncounted, refund_if_unverified,
    refund_on_error, reject_not_enrolled, verify, write_user,
};

#[cfg(test)]
mod tests;
