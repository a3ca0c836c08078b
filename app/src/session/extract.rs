//! The session extractor. The session is loaded when a handler first asks for it, and saved after the handler.

use std::sync::{Arc, OnceLock};

use axum::extract::FromRequestParts;
use axum::response::Response;
use http::request::Parts;
use http::{Method, header};
use postern_core::engine::{InternalError, UseCaseError};
use postern_core::model::{Network, Visit};

use super::lifecycle::{CurrentSession, SessionStatus, Sessions};
use crate::api::{Problem, ToProblem};
use crate::holders::VisitState;
use crate::i18n;

/// The request extension from which the session is extracted. The server inserts it, and calls
/// [`commit`](Self::commit) after the handler.
#[derive(Clone)]
pub struct LazySession(Arc<Inner>);

struct Inner {
    sessions: Arc<Sessions>,
    network: Network,
    loaded: OnceLock<CurrentSession>,
}

impl LazySession {
    pub fn new(sessions: Arc<Sessions>, network: Network) -> Self {
        Self(Arc::new(Inner { sessions, network, loaded: OnceLock::new() }))
    }

    pub(crate) fn of(request: &Parts) -> Result<&Self, InternalError> {
        request.extensions.get().ok_or(InternalError::MissingSession)
    }

    pub(crate) fn sessions(&self) -> &Sessions {
        &self.0.sessions
    }

    /// Saves the session, if it was loaded, and sets its cookies. After a server error, no cookie is set. Further calls
    /// do nothing.
    ///
    /// # Errors
    ///
    /// Fails if the store is unavailable.
    pub async fn commit(&self, method: &Method, response: &mut Response) -> Result<(), InternalError> {
        let Some(session) = self.0.loaded.get() else { return Ok(()) };
        if response.status().is_server_error() {
            response.headers_mut().remove(header::SET_COOKIE);
            return Ok(());
        }
        session.commit(method, response.headers_mut()).await
    }
}

impl CurrentSession {
    /// Returns the session of a request, which is loaded only once.
    pub(crate) async fn of(request: &Parts) -> Result<Self, InternalError> {
        let Inner { sessions, network, loaded } = &*LazySession::of(request)?.0;
        if let Some(session) = loaded.get() {
            return Ok(session.clone());
        }
        let session = Arc::clone(sessions).load(&request.headers, *network).await?;
        Ok(loaded.get_or_init(|| session).clone())
    }
}

/// When a request without a valid session starts a new one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum StartSession {
    Never,
    /// Only if it has no session cookie, so that a client learns that its session has ended.
    WithoutCookie,
    Always,
}

/// A valid session. As an extractor, it rejects requests that have none with 401.
#[derive(Clone)]
pub struct ActiveSession {
    pub visit: Visit,
    pub current: CurrentSession,
    /// The account as it was at the start of the request. `None` unless signed in.
    pub(crate) state: Option<Arc<VisitState>>,
}

/// Why a request has no [`ActiveSession`].
pub(crate) enum NoSession {
    /// There is no session, or an anonymous session has expired.
    Missing,
    /// The session belonged to an account, and has expired or was revoked.
    SignedOut,
    Failed(UseCaseError),
}

impl ActiveSession {
    /// Resumes or starts the session of a request. The rest of the request uses the language of its account.
    pub(crate) async fn of(request: &Parts, start: StartSession) -> Result<Self, NoSession> {
        let current = CurrentSession::of(request).await.map_err(|error| NoSession::Failed(error.into()))?;
        let may_start = || match start {
            StartSession::Never => false,
            StartSession::WithoutCookie => !current.has_cookie(&request.headers),
            StartSession::Always => true,
        };
        let (visit, state) = match current.resume().await.map_err(NoSession::Failed)? {
            SessionStatus::Active(visit, state) => (visit, state),
            _ if may_start() => (current.begin().await.map_err(NoSession::Failed)?, None),
            SessionStatus::SignedOut => return Err(NoSession::SignedOut),
            SessionStatus::Missing => return Err(NoSession::Missing),
        };
        if let Some(account) = state.as_ref().and_then(|state| state.account()) {
            i18n::set_language(account.language);
        }
        Ok(Self { visit, current, state })
    }
}

impl<S: Sync> FromRequestParts<S> for ActiveSession {
    type Rejection = Problem;

    async fn from_request_parts(request: &mut Parts, _: &S) -> Result<Self, Problem> {
        Ok(Self::of(request, StartSession::Never).await?)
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
