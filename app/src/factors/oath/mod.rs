//! The parts that authenticator apps (TOTP) and counter tokens (HOTP) share: enrolment of a secret, page and texts.

pub(crate) mod api;
pub mod challenge;
pub mod messages;
pub mod page;
mod service;
pub mod view;

pub use service::NewSecret;
pub use service::OathEnrolments;
