//! The walkthrough steps for an authenticator app (`totp`) and a hardware token (`hotp`), and the code that they share.

mod cards;
mod drawing;
mod explanation;
mod forms;
pub mod hotp;
mod page;
pub mod totp;

pub use page::TotpSkew;
