//! Unwraps the results of use cases.

use std::fmt::Debug;

use postern_app::admin::AdminRefusal;
use postern_core::engine::{InternalError, Result, UseCaseError};
use postern_core::model::Refusal;

pub trait ResultExt<T, R = Refusal> {
    fn done(self) -> T;
    fn refusal(self) -> R;
    fn internal_error(self) -> InternalError;
}

/// The refusals that [`ResultExt`] unwraps. The other products have traits of their own.
pub trait Unwrapped: Debug {}

impl Unwrapped for Refusal {}
impl Unwrapped for AdminRefusal {}

impl<T, R: Unwrapped> ResultExt<T, R> for Result<T, UseCaseError<R>> {
    #[track_caller]
    fn done(self) -> T {
        match self {
            Ok(done) => done,
            Err(error) => panic!("expected success: {error:?}"),
        }
    }

    #[track_caller]
    fn refusal(self) -> R {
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
