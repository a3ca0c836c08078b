//! Verification errors: an invalid response, or an internal failure.

use std::fmt::Display;

use crate::model::PasskeyError;

/// Error returned when a response was not accepted.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum VerificationError {
    /// The response is invalid.
    #[error(transparent)]
    Invalid(#[from] PasskeyError),
    /// An internal failure prevented the verification.
    #[error(transparent)]
    Library(#[from] LibraryError),
}

/// Error returned when the WebAuthn library behaves unexpectedly, or a stored key cannot be read.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("the WebAuthn library failed at {step}: {cause}")]
pub struct LibraryError {
    step: &'static str,
    cause: String,
}

impl LibraryError {
    pub(super) fn new(step: &'static str, cause: &(impl Display + ?Sized)) -> Self {
        Self { step, cause: cause.to_string() }
    }
}

pub(super) const fn ensure(condition: bool, otherwise: PasskeyError) -> Result<(), PasskeyError> {
    if condition { Ok(()) } else { Err(otherwise) }
}
