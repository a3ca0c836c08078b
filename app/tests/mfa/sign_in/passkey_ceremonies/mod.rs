//! WebAuthn and U2F ceremonies and response validation.

mod appid;
mod ceremonies;
mod internal_errors;
mod ownership;
mod registration;
mod setup;
mod sign_count;
mod sign_in;
mod u2f;
mod vectors;
