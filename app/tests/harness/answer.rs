//! Unwraps the results of use cases.

use std::fmt::Debug;

use postern_core::engine::{InternalError, Result, UseCaseError};
use postern_management::{ManagementError, ManagementRefusal};

pub trait ResultExt<T, R> {
    fn done(self) -> T;
    fn refusal(self) -> R;
    /// Returns the value or the refusal as a plain `Result`. Panics on an internal error.
    fn or_refusal(self) -> Result<T, R>;
    fn internal_error(self) -> InternalError;
}

/// An error that is either a refusal of the type `R` or an internal error.
pub trait Failure<R>: Debug {
    fn split(self) -> Result<R, InternalError>;
}

impl<R: Debug> Failure<R> for UseCaseError<R> {
    fn split(self) -> Result<R, InternalError> {
        self.into_refusal()
    }
}

impl Failure<ManagementRefusal> for ManagementError {
    fn split(self) -> Result<ManagementRefusal, InternalError> {
        self.into_refusal()
    }
}

impl<T, R: Debug, E: Failure<R>> ResultExt<T, R> for Result<T, E> {
    #[track_caller]
    fn done(self) -> T {
        match self {
            Ok(done) => done,
            Err(error) => panic!("expected success: {error:?}"),
        }
    }

    #[track_caller]
    fn refusal(self) -> R {
        self.or_refusal().err().expect("a refusal")
    }

    #[track_caller]
    fn or_refusal(self) -> Result<T, R> {
        match self.map_err(E::split) {
            Ok(done) => Ok(done),
            Err(Ok(refusal)) => Err(refusal),
            Err(Err(error)) => panic!("internal error: {error}"),
        }
    }

    #[track_caller]
    fn internal_error(self) -> InternalError {
        match self.map_err(E::split) {
            Err(Err(error)) => error,
            Err(Ok(refusal)) => panic!("a refusal: {refusal:?}"),
            Ok(_) => panic!("expected an internal error, got success"),
        }
    }
}
