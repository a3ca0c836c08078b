//! Explains whether somebody can sign in, and what they can open.

mod person;
mod service;
mod views;

pub use person::Person;
pub use service::{DiagnosisService, Findings};
pub use views::{Diagnosis, Reason, SignInMethod};
