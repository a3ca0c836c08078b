//! The error that pages, server functions and extractors share. `error_page` turns it into a response.

use std::convert::Infallible;

use axum::extract::rejection::{ExtensionRejection, PathRejection};
use leptos::prelude::{FromServerFnError, ServerFnErrorErr};
use leptos::server_fn::codec::JsonEncoding;
use postern_core::engine::{InternalError, UseCaseError};
use postern_identity::accounts::SessionEnding;
use serde::{Deserialize, Serialize};

use crate::session::NoSession;
use crate::ui::flash::{FlashRefusal, FormRefusal};

/// The error of a page, a server function or an extractor. `#[server]` requires the serde traits, but the error is
/// never serialised.
#[derive(Debug, Serialize, Deserialize)]
pub enum UiError {
    /// The request cannot be parsed.
    BadRequest,
    /// The browser has no session, or the session of a visitor has expired.
    SessionExpired,
    /// The session of an account is over, and no other reason is known than its timeouts.
    SignedOut,
    /// The session of an account was ended from outside.
    Revoked(SessionEnding),
    /// The user has to do something else first, such as signing in, at this URL.
    Redirect(String),
    /// A use case has refused the request. A form shows the reason on its page.
    #[serde(skip)]
    Refused(FormRefusal),
    /// A failure whose cause is logged. The user sees only an error page.
    #[serde(skip)]
    Internal(InternalError),
}

impl UiError {
    /// Says which field a feature's refusal is about, if the refusal alone cannot tell. Among several fields with one
    /// name, `name[position]` is a single one.
    #[must_use]
    pub fn about(mut self, field: String) -> Self {
        if let Self::Refused(FormRefusal::Feature { fields, .. }) = &mut self {
            *fields = vec![field];
        }
        self
    }
}

impl From<NoSession> for UiError {
    fn from(reason: NoSession) -> Self {
        match reason {
            NoSession::Missing => Self::SessionExpired,
            NoSession::SignedOut => Self::SignedOut,
            NoSession::Failed(error) => error.into(),
        }
    }
}

impl<R: FlashRefusal> From<R> for UiError {
    fn from(refusal: R) -> Self {
        Self::Refused(refusal.into())
    }
}

impl<R: FlashRefusal> From<UseCaseError<R>> for UiError {
    fn from(error: UseCaseError<R>) -> Self {
        match error {
            UseCaseError::Refused(refusal) => refusal.into(),
            UseCaseError::InternalError(error) => error.into(),
        }
    }
}

impl From<InternalError> for UiError {
    fn from(error: InternalError) -> Self {
        Self::Internal(error)
    }
}

impl FromServerFnError for UiError {
    type Encoder = JsonEncoding;

    fn from_server_fn_error(_: ServerFnErrorErr) -> Self {
        Self::BadRequest
    }
}

impl From<PathRejection> for UiError {
    fn from(_: PathRejection) -> Self {
        Self::BadRequest
    }
}

impl From<ExtensionRejection> for UiError {
    fn from(_: ExtensionRejection) -> Self {
        Self::BadRequest
    }
}

impl From<Infallible> for UiError {
    fn from(never: Infallible) -> Self {
        match never {}
    }
}
