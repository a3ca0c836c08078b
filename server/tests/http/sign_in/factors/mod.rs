//! Enrolling and verifying each kind of factor.

mod codes;
mod extra_kind;
pub mod hotp;
mod pages_and_api;
mod passkeys;
mod races;
