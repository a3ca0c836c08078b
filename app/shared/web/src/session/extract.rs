//! The session extractor. The session is loaded when a handler first asks for it, and saved after the handler.

use std::convert::Infallible;
use std::sync::Arc;

use axum::extract::FromRequestParts;
use axum::response::Response;
use http::header;
use http::request::Parts;
use parking_lot::Mutex;
use postern_core::engine::{InternalError, UseCaseError};
use postern_core::model::{EmailAddress, Network, Refusal};
use postern_core::rules::Availability;
use postern_identity::i18n;
use postern_identity::sessions::SessionState;

use super::lifecycle::{ActiveSession, NoSession, SessionControl, SessionLoader};

/// The request extension from which the session is extracted. The server inserts it, and calls
/// [`commit`](Self::commit) after the handler.
#[derive(Clone)]
pub struct LazySession(Arc<Inner>);

struct Inner {
    sessions: Arc<SessionLoader>,
    network: Network,
    loaded: Mutex<Option<SessionControl>>,
}

/// A response extension. It marks a response that tells the user about a change, such as the end of their session. The
/// server delays a marked response until the change has reached the store's replicas, so that a failover cannot undo
/// what the user was told.
#[derive(Clone, Copy)]
pub struct ReportsChange;

impl LazySession {
    /// Prepares the session of one request from `network`, without reading the store.
    pub fn new(sessions: Arc<SessionLoader>, network: Network) -> Self {
        Self(Arc::new(Inner { sessions, network, loaded: Mutex::default() }))
    }

    pub(crate) fn extract(request: &Parts) -> Result<&Self, InternalError> {
        request.extensions.get().ok_or(InternalError::MissingSession)
    }

    pub(crate) fn sessions(&self) -> &SessionLoader {
        &self.0.sessions
    }

    /// Discards the session that this request has loaded, so that the next use loads it from the store again. Call this
    /// only if the request has not changed the session.
    pub(crate) fn forget(&self) {
        self.0.loaded.lock().take();
    }

    /// Saves the session and sets its cookies on the response. If the response is a server error, nothing is saved and
    /// all its cookies are removed instead. Does nothing unless the session has been loaded since the last call.
    pub async fn commit(&self, response: &mut Response) -> Result<(), InternalError> {
        let Some(session) = self.0.loaded.lock().take() else { return Ok(()) };
        if response.status().is_server_error() {
            response.headers_mut().remove(header::SET_COOKIE);
            return Ok(());
        }
        if session.has_ended() {
            response.extensions_mut().insert(ReportsChange);
        }
        session.commit(response.headers_mut()).await
    }
}

impl SessionControl {
    /// Returns the session of a request. The first call loads the session from the store, and later calls reuse it.
    pub(crate) async fn extract(request: &Parts) -> Result<Self, InternalError> {
        let lazy = LazySession::extract(request)?;
        if let Some(session) = lazy.0.loaded.lock().clone() {
            return Ok(session);
        }
        let session = Arc::clone(&lazy.0.sessions).load(&request.headers, lazy.0.network).await?;
        if request.method.is_safe() {
            session.mark_read_only();
        }
        Ok(lazy.0.loaded.lock().get_or_insert(session).clone())
    }
}

/// Says whether to start a new session for a request that has no valid session.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StartSession {
    /// Never start a session. The request is handled without one.
    Never,
    /// Start a session only if the request has no session cookie, so that a client with an old cookie learns that its
    /// session has ended.
    IfNoCookie,
    /// Start a session whenever the request has no valid session, even if it has the cookie of a session that has
    /// ended.
    Always,
    /// Like `Always`, but never refused. If the network is over its rate limit, the request gets a *transient* session,
    /// which exists for this request only and for which nothing may be stored. Other people on the same network can
    /// therefore not block a sign-out, a "This wasn't me" report or a passkey sign-in.
    OrTransient,
}

impl ActiveSession {
    /// Resumes or starts the session of a request. If the session is signed in, the rest of the request uses the
    /// account's language.
    ///
    /// A remembered session may only read. Every extractor that hands out a session comes through here, so a route
    /// that changes something is guarded unless it [opts out](Self::extract_even_if_remembered).
    ///
    /// # Errors
    /// Fails if there is no valid session and `start` does not allow starting one. Asks for a step-up if the session is
    /// remembered and the request has an unsafe method, such as `POST`.
    pub async fn extract(request: &Parts, start: StartSession) -> Result<Self, NoSession> {
        let session = Self::extract_even_if_remembered(request, start).await?;
        if let Some(state) = session.state.as_ref().filter(|_| !request.method.is_safe()) {
            state.check_not_remembered().map_err(|step_up| NoSession::Failed(step_up.into()))?;
        }
        Ok(session)
    }

    /// Like [`Self::extract`], for a request that a remembered session may make, such as a step-up or a sign-out.
    ///
    /// # Errors
    /// Fails if there is no valid session and `start` does not allow starting one.
    pub async fn extract_even_if_remembered(request: &Parts, start: StartSession) -> Result<Self, NoSession> {
        let control = SessionControl::extract(request).await?;
        let may_start = || match start {
            StartSession::Never => false,
            StartSession::IfNoCookie => !control.has_cookie(&request.headers),
            StartSession::Always | StartSession::OrTransient => true,
        };

        let begun = match control.resume().await {
            Ok(session) => {
                if let Some(account) = session.state.as_ref().and_then(|state| state.account()) {
                    i18n::set_language(account.language);
                }
                return Ok(session);
            }
            Err(NoSession::Failed(error)) => Err(error),
            Err(_) if start == StartSession::OrTransient => control.begin_or_transient().await,
            Err(_) if may_start() => control.begin().await,
            Err(reason) => return Err(reason),
        };
        Ok(Self { context: begun.map_err(NoSession::Failed)?, control, state: None })
    }

    /// Resumes the session of a request if it belongs to an account that may make the request. Never starts one.
    pub(crate) async fn signed_in(request: &Parts) -> Result<Option<Self>, InternalError> {
        Self::if_signed_in(Self::extract(request, StartSession::Never).await)
    }

    fn if_signed_in(extracted: Result<Self, NoSession>) -> Result<Option<Self>, InternalError> {
        match extracted {
            Err(NoSession::Failed(UseCaseError::InternalError(error))) => Err(error),
            extracted => Ok(extracted.ok().filter(|session| session.state.is_some())),
        }
    }
}

/// An extractor for routes that create an item such as a vault or an API key. It checks whether the person who sent the
/// request may use that feature. The session is loaded only if the feature requires an account.
pub struct Creator(Parts);

impl Creator {
    /// Checks that the person who sent the request may use a feature, such as the vault. `availability` is the
    /// feature's setting, which makes it available to everyone, only to accounts, or to nobody. A remembered session
    /// passes, because the caller gets no account in whose name it could act.
    ///
    /// # Errors
    ///
    /// Fails with `AccountRequired` if the sender may not.
    pub async fn check(&self, availability: Availability) -> Result<(), UseCaseError> {
        if availability == Availability::Everyone {
            return Ok(());
        }
        Ok(availability.check(self.even_if_remembered().await?.is_some())?)
    }

    /// Like [`Self::check`], for creating an item that is owned by an email address, such as an API key. If the feature
    /// requires an account, `address` must be the address of the signed-in account. Disabling that account then also
    /// affects the item.
    ///
    /// # Errors
    ///
    /// Fails with `AccountRequired` if the sender may not create it.
    pub async fn check_owner(&self, availability: Availability, address: &str) -> Result<(), UseCaseError> {
        if availability == Availability::Everyone {
            return Ok(());
        }
        let account = self.signed_in().await?.ok_or(Refusal::AccountRequired)?;
        let requested = address.parse::<EmailAddress>().map_err(Refusal::from)?.normalized();
        Ok(availability.check(account.address()?.is_some_and(|own| own.normalized() == requested))?)
    }

    /// Returns the account in whose name the sender may act. Returns `None` if the sender is not signed in, is only
    /// remembered, or still has to add a required second factor.
    pub async fn signed_in(&self) -> Result<Option<Arc<SessionState>>, UseCaseError> {
        Ok(self.even_if_remembered().await?.filter(|state| state.check_not_remembered().is_ok()))
    }

    /// Like [`Self::signed_in`], for a page that only shows something about the account.
    pub async fn even_if_remembered(&self) -> Result<Option<Arc<SessionState>>, UseCaseError> {
        let extracted = ActiveSession::extract_even_if_remembered(&self.0, StartSession::Never).await;
        let state = ActiveSession::if_signed_in(extracted)?.and_then(|session| session.state);
        Ok(state.filter(|state| !state.must_enrol))
    }
}

impl<S: Sync> FromRequestParts<S> for Creator {
    type Rejection = Infallible;

    async fn from_request_parts(request: &mut Parts, _: &S) -> Result<Self, Infallible> {
        Ok(Self(request.clone()))
    }
}
