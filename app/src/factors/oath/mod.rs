//! What authenticator apps (TOTP) and hardware tokens (HOTP) share: the service, the page and its forms, API types.

pub(crate) mod api;
pub(super) mod messages;
pub(super) mod page;
#[cfg(test)]
pub(super) mod samples;
mod service;
pub(super) mod view;

pub use service::{CodeFormat, Enrolment, OathService, OathSetting, Status};
