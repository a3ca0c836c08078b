//! The layer between HTTP requests and use cases: the request context, sessions, cookies, forms, and what the next page
//! is told.

pub mod answer;
pub mod context;
pub mod factor;
pub mod flash;
pub mod form;
pub mod note;
mod outcome;
pub mod path;
pub mod reference;
pub mod refusal_mark;
pub mod refusals;
pub mod reply;
pub mod submission;
