//! Extracts the session for API handlers, and rejects a request without one with a problem document.

use axum::extract::FromRequestParts;
use http::request::Parts;

use super::problem::{Problem, ToProblem};
use crate::session::{ActiveSession, NoSession, StartSession};

impl<S: Sync> FromRequestParts<S> for ActiveSession {
    type Rejection = Problem;

    async fn from_request_parts(request: &mut Parts, _: &S) -> Result<Self, Problem> {
        Ok(Self::extract(request, StartSession::Never).await?)
    }
}

/// Like [`ActiveSession`], for a route that a remembered session may call, such as a step-up or a sign-out.
pub struct EvenIfRemembered(pub ActiveSession);

impl<S: Sync> FromRequestParts<S> for EvenIfRemembered {
    type Rejection = Problem;

    async fn from_request_parts(request: &mut Parts, _: &S) -> Result<Self, Problem> {
        Ok(Self(ActiveSession::extract_even_if_remembered(request, StartSession::Never).await?))
    }
}

impl ToProblem for NoSession {
    fn to_problem(&self) -> Problem {
        match self {
            Self::Missing | Self::SignedOut => Problem::no_session(),
            Self::Failed(error) => error.to_problem(),
        }
    }
}
