//! The verification engine: counts the attempt, loads the holder, verifies the answer, and consumes it in one
//! conditional write. Every answer to an enrolled factor goes through it; what differs between the callers is a
//! [`VerificationContext`].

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
    refund_on_error, refuse_not_enrolled, verify, write_holder,
};

#[cfg(test)]
mod tests;
