//! Unwraps the results of use cases.

use postern_core::engine::{InternalError, Result, UseCaseError};
use postern_core::model::Refusal;

pub trait ResultExt<T> {
    fn done(self) -> T;
    fn refusal(self) -> Refusal;
    fn internal_error(self) -> InternalError;
}

impl<T> ResultExt<T> for Result<T> {
    #[track_caller]
    fn done(self) -> T {
        match self {
            Ok(done) => done,
            Err(error) => panic!("expected success: {error:?}"),
        }
    }

    #[track_caller]
    fn refusal(self) -> Refusal {
        match self {
            Err(UseCaseError::Refused(refusal)) => refusal,
            Err(UseCaseError::InternalError(error)) => panic!("internal error: {error}"),
            Ok(_) => panic!("expected a refusal, got success"),
        }
    }

    #[track_caller]
    fn internal_error(self) -> InternalError {
        match self {
            Err(UseCaseError::InternalError(error)) => error,
            Err(UseCaseError::Refused(refusal)) => panic!("a refusal: {refusal:?}"),
            Ok(_) => panic!("expected an internal error, got success"),
        }
    }
}
