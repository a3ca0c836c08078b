//! Exports who can open which application, why, with which method, and when they last did.

mod format;
mod row;
mod sections;
mod service;

pub use format::ReviewFormat;
pub use service::{AccessReview, AccessReviewService};
