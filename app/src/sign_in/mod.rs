//! Signing in to an account.

pub mod api;
mod service;

pub use service::{PendingSignInState, SignIn, SignInOutcome};
