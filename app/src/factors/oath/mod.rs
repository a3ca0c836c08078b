//! The parts that authenticator apps (TOTP) and counter tokens (HOTP) share: enrolment of a secret, page and texts.

pub(crate) mod api;
pub mod challenge;
pub mod page;
mod use_cases;
pub mod view;
pub mod words;

pub use use_cases::NewSecret;
