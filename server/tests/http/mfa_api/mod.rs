//! The MFA API for other services, and the page for its keys.

mod drop_in;
mod email_codes;
mod headers;
mod keys;
pub mod page;
mod page_secrets;
mod races;
mod totp;
mod u2f;
mod webauthn;
