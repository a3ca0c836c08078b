//! The verification engine: counts the attempt, loads the holder, verifies the answer, and consumes it in one
//! conditional write. Every answer to an enrolled factor goes through it; what differs between the callers is a
//! [`VerificationContext`].

pub mod ceremony;
mod context;
mod outcome;
pub mod records;
mod verify;

pub use context::{Committed, VerificationContext, Verified};
pub use outcome::{Answer, InternalError, ProductRefusal, UseCaseError};
pub use records::{Records, TRIES, Update};
pub use verify::{
    CountedAttempt, answer, count, judge, load_uncounted, refuse_not_enrolled, take_back_if_unjudged,
    take_back_on_fault, tries, write_holder,
};

#[cfg(test)]
mod tests;
