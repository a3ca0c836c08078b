//! Browser sessions.

mod notes;
mod seal;
mod submissions;

pub use notes::Notes;
pub use seal::SessionSealer;
pub use submissions::{
    Begun, LARGEST_OUTCOME, Lease, OUTCOME_LASTS, Submission, SubmissionToken, Submissions, Submitter, TOKEN_LASTS,
};
