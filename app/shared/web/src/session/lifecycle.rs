//! The life cycle of a session: loaded before the handler runs, saved or rotated afterwards.

use std::sync::Arc;
use std::time::Duration;

use cookie::Cookie;
use futures::future::join;
use http::HeaderMap;
use parking_lot::Mutex;
use postern_core::engine::{InternalError, Result, UseCaseError};
use postern_core::metrics;
use postern_core::model::{
    Browser, IdRotation, Network, Refusal, Session, SessionContext, SessionHandle, SessionKind, Timestamp,
};
use postern_core::port::{Durability, Expect, StoreError, WriteOutcome};
use postern_core::rules::SESSION_LIFETIME;
use postern_identity::Backend;
use postern_identity::audit::AuditedApplication;
use postern_identity::sessions::{CompletedSignIn, SessionService, SessionState};
use serde_json::Value;
use tower_sessions::session::{Error, Id, Record};
use tower_sessions::{Expiry, Session as TowerSession};

use super::accounts_cookie::{self, AccountsCookie};
use super::repository::{EncryptedSessionStore, hash_id, to_date};
use super::submissions::{Submissions, Submitter, TOKEN_TTL};
use super::tables::FormerId;
use super::{address_cookie, browser, cookies, site_data, tables};

/// The key under which the session is kept in the data map of tower-sessions. The map holds JSON values, so the session
/// is stored as a JSON string, which is the only kind of value that avoids encoding it a second time.
const SESSION_KEY: &str = "session";

/// The session cookie lasts this much longer than the longest session. A browser therefore still sends the cookie after
/// its session has ended, and the page can tell the user that it has ended.
const COOKIE_MARGIN: Duration = Duration::from_hours(1);

/// For this long after a session has been given a new id, requests with the old id are assumed to have been in flight
/// during the change.
const ROTATION_GRACE: Duration = Duration::from_secs(2);

/// The maximum number of session ids that are looked up for one request.
const MAX_IDS: usize = 4;

/// Loads sessions from request cookies and rotates their IDs.
pub struct SessionLoader {
    /// Prevents a form that is submitted twice from taking effect twice.
    pub submissions: Submissions,
    repository: Arc<EncryptedSessionStore>,
    service: Arc<SessionService>,
    backend: Arc<Backend>,
    accounts_cookie: AccountsCookie,
}

impl SessionLoader {
    /// Creates the loader that all requests share. The encryption key of the accounts cookie is derived from the
    /// backend's lookup key.
    pub fn new(backend: Arc<Backend>, service: Arc<SessionService>) -> Self {
        let accounts_cookie = AccountsCookie::new(&backend.lookup);
        Self {
            submissions: Submissions::new(backend.clone()),
            repository: Arc::new(EncryptedSessionStore::new(backend.clone())),
            backend,
            service,
            accounts_cookie,
        }
    }

    /// Returns the distinct, well-formed session ids of a request. There are several if another application has set a
    /// cookie of the same name for another path or domain.
    pub fn ids(&self, headers: &HeaderMap) -> Vec<Id> {
        let mut ids = Vec::new();
        let name = cookies::session_name(&self.backend.origin());
        for id in cookies::values(headers, &name).filter_map(|value| value.parse().ok()) {
            if !ids.contains(&id) && ids.len() < MAX_IDS {
                ids.push(id);
            }
        }
        ids
    }

    /// Loads the session of a request. If the request has several session cookies, the first id that exists in the
    /// store is used. An id that is not in the store is never used for a new session, which prevents session fixation.
    pub async fn load(self: Arc<Self>, headers: &HeaderMap, network: Network) -> Result<SessionControl, InternalError> {
        let ids = self.ids(headers);
        let (stored, session) = self.find(&ids).await?.unzip();
        let https = self.backend.is_https();
        let next_id = Id::default();
        Ok(SessionControl(Arc::new(Inner {
            stored: stored.unwrap_or_else(|| self.open(None)),
            stored_handle: session.as_ref().map(|session| session.handle),
            presented_ids: ids,
            network,
            browser: Browser {
                accounts: self.accounts_cookie.read(headers, https),
                ..browser::from_headers(headers, https)
            },
            next_id,
            rotation: IdRotation::new(hash_id(&next_id)),
            state: Mutex::new(State { session, ..State::default() }),
            sessions: self,
        })))
    }

    /// Returns whether a request has a stored session; `false` if the store is unavailable.
    pub async fn exists(&self, headers: &HeaderMap) -> bool {
        matches!(self.find(&self.ids(headers)).await, Ok(Some(_)))
    }

    async fn find(&self, ids: &[Id]) -> Result<Option<(TowerSession, Session)>, InternalError> {
        for id in ids {
            let stored = self.open(Some(*id));
            // A session in another form has ended. No upgrade can convert those in Redis, whose keys have no prefix.
            if let Some(Value::String(text)) = stored.get_value(SESSION_KEY).await.map_err(to_internal_error)?
                && let Ok(session) = serde_json::from_str::<Session>(&text)
                && self.backend.now() < session.expires_at
            {
                return Ok(Some((stored, session)));
            }
        }
        Ok(None)
    }

    fn open(&self, id: Option<Id>) -> TowerSession {
        TowerSession::new(id, Arc::clone(&self.repository), None)
    }

    /// Stores the data of `session` under a new id, and returns that id.
    async fn create(&self, session: &TowerSession, id: Id, durability: Durability) -> Result<Id, Error> {
        let entry = session.get_value(SESSION_KEY).await?.map(|value| (SESSION_KEY.to_owned(), value));
        let mut record = Record { id, data: entry.into_iter().collect(), expiry_date: session.expiry_date() };
        self.repository.insert(&mut record, durability).await?;
        Ok(record.id)
    }

    async fn former_id(&self, id: &Id) -> Result<Option<FormerId>, InternalError> {
        InternalError::skip_unreadable(self.backend.get(&tables::former_id(hash_id(id))).await)
    }

    async fn was_just_rotated(&self, id: Option<&Id>) -> Result<bool, InternalError> {
        let Some(id) = id else { return Ok(false) };
        let rotated_at = self.former_id(id).await?.and_then(|former| former.rotated_at);
        Ok(rotated_at.is_some_and(|at| at.abs_diff(self.backend.now()) < ROTATION_GRACE))
    }

    /// Returns how long the browser keeps the cookie of `session`, or `None` for as long as it is open. A visitor's
    /// cookie is kept, because a phone may discard the tab while its owner fetches a code.
    fn cookie_max_age(&self, session: &Session) -> Option<Duration> {
        let is_kept = session.stays || session.kind == SessionKind::Visitor;
        let longest = self.backend.settings.session_timeouts.max_lifetime.max(SESSION_LIFETIME);
        is_kept.then(|| self.backend.now().until(session.expires_at).max(longest) + COOKIE_MARGIN)
    }

    fn cookie(&self, value: String, max_age: Option<Duration>) -> Cookie<'static> {
        cookies::build(cookies::session_name(&self.backend.origin()), value, max_age, self.backend.is_https())
    }
}

/// Lets a handler begin, replace or end the session of its request. The request need not have a valid session yet. This
/// also collects the cookies to set on the response.
#[derive(Clone)]
pub struct SessionControl(Arc<Inner>);

struct Inner {
    sessions: Arc<SessionLoader>,
    stored: TowerSession,
    /// The handle of the session with which the request arrived.
    stored_handle: Option<SessionHandle>,
    presented_ids: Vec<Id>,
    network: Network,
    browser: Browser,
    /// The id that the session gets if this request begins or rotates it.
    next_id: Id,
    /// Records whether the session needs a new id. Every [`SessionContext`] of this request shares it, so any use case
    /// can ask for a new id.
    rotation: IdRotation,
    state: Mutex<State>,
}

#[derive(Default)]
#[expect(clippy::struct_excessive_bools, reason = "independent facts about one request")]
struct State {
    session: Option<Session>,
    /// Cookies to set in the response.
    cookies: Vec<Cookie<'static>>,
    /// Whether a concurrent request is moving the session to a new id. This request must then not save the session or
    /// set its cookie.
    is_being_rotated: bool,
    /// Whether the request has a safe method such as `GET`. If a safe request begins a visitor's session, that session
    /// is empty, so saving it need not wait for the disk.
    is_read_only: bool,
    /// Whether the request has the cookie of a session that has ended.
    has_ended: bool,
    /// Whether the response tells the browser to delete its storage.
    clears_storage: bool,
}

/// A valid session. As an extractor, it rejects requests that have none with 401.
#[derive(Clone)]
pub struct ActiveSession {
    /// The session, browser and network, as use cases take them.
    pub context: SessionContext,
    /// Replaces or ends the session.
    pub control: SessionControl,
    /// The account as it was at the start of the request. `None` unless signed in.
    pub state: Option<Arc<SessionState>>,
}

/// Why a request has no [`ActiveSession`].
pub enum NoSession {
    /// There is no session, or an anonymous session has expired.
    Missing,
    /// The session belonged to an account, and has expired or was revoked.
    SignedOut,
    /// A session could not be loaded or started, as when the store is unavailable or the network is rate limited.
    Failed(UseCaseError),
}

impl From<InternalError> for NoSession {
    fn from(error: InternalError) -> Self {
        Self::Failed(error.into())
    }
}

impl SessionControl {
    /// Returns the [`SessionContext`] without checking that its session is still valid.
    pub fn context(&self) -> Option<SessionContext> {
        let session = self.0.state.lock().session.clone()?;
        Some(self.build_context(session))
    }

    /// Returns whether the browser will have no session after this request. Nothing may then be stored for its session.
    pub fn is_transient(&self) -> bool {
        self.0.state.lock().session.is_none()
    }

    /// Returns whether the request arrived without a session, in which case no earlier request can have stored anything
    /// for it.
    pub fn is_new(&self) -> bool {
        self.0.stored_handle.is_none()
    }

    /// Notes that the request has a safe HTTP method, such as `GET`.
    pub(super) fn mark_read_only(&self) {
        self.0.state.lock().is_read_only = true;
    }

    /// Returns whether the request has the cookie of a session that has ended. This is known only after
    /// [`resume`](Self::resume) has run.
    pub(super) fn has_ended(&self) -> bool {
        self.0.state.lock().has_ended
    }

    /// Returns whether `headers` have a session cookie, even a malformed one.
    pub(super) fn has_cookie(&self, headers: &HeaderMap) -> bool {
        cookies::contains(headers, &cookies::session_name(&self.0.sessions.backend.origin()))
    }

    /// Identifies the session that is submitting a form. This also works for a repeated submission whose session id is
    /// outdated, because the first submission has given the session a new id.
    pub(crate) async fn submitter(&self) -> Result<Option<Submitter>, InternalError> {
        let Inner { sessions, stored_handle, presented_ids, .. } = &*self.0;
        if let Some(handle) = *stored_handle {
            return Ok(Some(Submitter::Session(handle)));
        }
        for id in presented_ids {
            if let Some(former) = sessions.former_id(id).await? {
                return Ok(Some(Submitter::Session(former.handle)));
            }
        }
        Ok(None)
    }

    /// Checks that the session is valid, and extends the idle timeout of an account's session.
    pub(super) async fn resume(&self) -> Result<ActiveSession, NoSession> {
        let sessions = &self.0.sessions;
        let Some(context) = self.context() else {
            self.0.state.lock().has_ended = !self.0.presented_ids.is_empty();
            // The session's record has expired, so only the browser's accounts cookie can still show that it was signed
            // in.
            let was_signed_in = !self.0.browser.accounts.is_empty();
            return Err(if was_signed_in { NoSession::SignedOut } else { NoSession::Missing });
        };
        if context.session.check_live(sessions.backend.now()).is_ok() {
            match sessions.service.touch(&context).await {
                Ok(state) => return Ok(ActiveSession { context, control: self.clone(), state: state.map(Arc::new) }),
                Err(UseCaseError::Refused(_)) => {
                    let is_being_rotated = sessions.service.was_just_superseded(&context, ROTATION_GRACE).await?;
                    self.0.state.lock().is_being_rotated = is_being_rotated;
                }
                Err(error) => return Err(NoSession::Failed(error)),
            }
        }
        self.0.state.lock().has_ended = true;
        Err(if context.is_signed_in() { NoSession::SignedOut } else { NoSession::Missing })
    }

    /// Replaces the current session with a new anonymous session.
    ///
    /// # Errors
    ///
    /// Fails if the per-network session rate limit is exceeded.
    pub async fn begin(&self) -> Result<SessionContext> {
        let session = self.0.sessions.service.begin(self.0.network, &self.0.browser.devices).await?;
        self.update(&session).await?;
        metrics::count_session_start(session.kind);
        Ok(self.build_context(session))
    }

    /// Like [`begin`](Self::begin), but never refused. If the network is over its rate limit, this returns a
    /// *transient* session, which is valid for this request only and is not stored.
    pub(crate) async fn begin_or_transient(&self) -> Result<SessionContext> {
        match self.begin().await {
            Err(UseCaseError::Refused(Refusal::TooManySessions { .. })) => {
                self.discard().await?;
                let SessionLoader { service, backend, .. } = &*self.0.sessions;
                Ok(self.build_context(service.visitor_session(backend.now())))
            }
            result => result,
        }
    }

    /// Resumes the session if it is valid, and otherwise begins a new one, which may be transient.
    ///
    /// # Errors
    ///
    /// Fails if the account cannot be read.
    pub async fn resume_or_begin(&self) -> Result<SessionContext> {
        match self.resume().await {
            Ok(session) => Ok(session.context),
            Err(NoSession::SignedOut | NoSession::Missing) => self.begin_or_transient().await,
            Err(NoSession::Failed(error)) => Err(error),
        }
    }

    /// Switches to the signed-in session and sets the device, accounts and address cookies.
    ///
    /// # Errors
    ///
    /// Fails if the session cannot be serialised.
    pub async fn sign_in(&self, signed_in: CompletedSignIn) -> Result<(), InternalError> {
        let CompletedSignIn { session, devices, accounts, address, .. } = signed_in;
        let SessionLoader { backend, accounts_cookie, .. } = &*self.0.sessions;
        let https = backend.is_https();
        let address = address.map(|address| address_cookie::build(&backend.records, &address, https)).transpose()?;
        let accounts = accounts_cookie.build(&accounts, &*backend.entropy, https)?;
        self.update(&session).await?;
        let cookies = address.into_iter().chain([accounts, browser::device_cookie(&devices, https)]);
        self.0.state.lock().cookies.extend(cookies);
        metrics::count_session_start(session.kind);
        Ok(())
    }

    /// Replaces the session's data with `session`, and gives the session a new id. The id stays the same if the only
    /// change is that a pending sign-in was cancelled.
    ///
    /// # Errors
    ///
    /// Fails if the session cannot be serialised.
    pub async fn update(&self, session: &Session) -> Result<(), InternalError> {
        let previous = self.0.state.lock().session.replace(session.clone());
        let keeps_id = previous.is_some_and(|previous| *session == Session { pending: None, ..previous });
        if !keeps_id {
            self.0.rotation.request();
        }
        self.insert(session).await
    }

    async fn insert(&self, session: &Session) -> Result<(), InternalError> {
        let text = serde_json::to_string(session).map_err(to_internal_error)?;
        self.0.stored.insert(SESSION_KEY, text).await.map_err(to_internal_error)
    }

    /// Ends the session and removes its cookie. An anonymous user's factors are deleted with it.
    ///
    /// # Errors
    ///
    /// Fails if the session was already revoked.
    pub async fn end(&self, context: &SessionContext) -> Result<()> {
        self.0.sessions.service.end(context).await?;
        self.clear_browser_storage();
        Ok(self.discard().await?)
    }

    /// Like [`Self::end`], but the browser gets a new anonymous session. The new session is created first, so that a
    /// visitor keeps their factors if the rate limit refuses it.
    ///
    /// # Errors
    ///
    /// Fails if the network is over its limit on new sessions, or the session was already revoked.
    pub async fn restart(&self, context: &SessionContext) -> Result<()> {
        self.begin().await?;
        self.0.sessions.service.end(context).await?;
        self.clear_browser_storage();
        Ok(())
    }

    /// Completes a sign-out in the browser, by [clearing its storage](site_data).
    pub(crate) fn clear_browser_storage(&self) {
        self.0.state.lock().clears_storage = true;
    }

    /// Deletes the session's own record and removes its cookie.
    async fn discard(&self) -> Result<(), InternalError> {
        let Inner { sessions, stored, .. } = &*self.0;
        self.0.state.lock().session = None;
        metrics::best_effort("former session id", self.remember_former_id(None).await);

        // Remove the cookie only if this request deleted the record. If a concurrent request did, the browser may
        // already have a newer cookie, which must be kept.
        if let Some(id) = stored.id()
            && sessions.repository.remove(&id).await.map_err(to_internal_error)?
        {
            self.0.state.lock().cookies.push(sessions.cookie(String::new(), Some(Duration::ZERO)));
        }
        Ok(())
    }

    /// Signs the browser out of every account that it signed in to before its current session, and removes its accounts
    /// cookie. `application` is the application that asked for the sign-out, if there is one.
    ///
    /// # Errors
    /// Fails if an account cannot be updated. The browser then keeps its list.
    pub async fn end_earlier_sign_ins(
        &self,
        context: &SessionContext,
        application: Option<&AuditedApplication>,
    ) -> Result<(), InternalError> {
        let SessionLoader { service, backend, .. } = &*self.0.sessions;
        if context.browser.accounts.is_empty() {
            return Ok(());
        }
        for (id, device) in service.earlier_sign_ins(context).await? {
            service.sign_out_without_session(id, device, context.network, application).await?;
        }
        self.set_cookie(accounts_cookie::COOKIE.removal(backend.is_https()));
        self.clear_browser_storage();
        Ok(())
    }

    /// Adds a cookie to the response. The cookie is left out if the response is a server error.
    pub fn set_cookie(&self, cookie: Cookie<'static>) {
        self.0.state.lock().cookies.push(cookie);
    }

    /// Saves the session and adds its cookies to the `response` headers. A session that gained privileges during the
    /// request gets a new id, which prevents session fixation. The session cookie is set only when the id changes, so
    /// that a late response cannot overwrite a newer cookie.
    ///
    /// # Errors
    ///
    /// Fails if the session cannot be saved. No cookie is set in that case.
    pub async fn commit(self, response: &mut HeaderMap) -> Result<(), InternalError> {
        let State { session, cookies, is_being_rotated, is_read_only, clears_storage, .. } =
            std::mem::take(&mut *self.0.state.lock());
        let max_age = session.as_ref().and_then(|session| self.0.sessions.cookie_max_age(session));
        let new_id = match session {
            Some(session) if !is_being_rotated => self.save(session, is_read_only).await?,
            _ => None,
        };
        let session_cookie = new_id.map(|id| self.0.sessions.cookie(id.to_string(), max_age));
        for cookie in cookies.iter().chain(&session_cookie) {
            cookies::set(response, cookie);
        }
        if clears_storage {
            site_data::clear(response);
        }
        Ok(())
    }

    /// Saves the session if modified. Returns the new ID if one was created.
    async fn save(&self, mut session: Session, is_read_only: bool) -> Result<Option<Id>, InternalError> {
        let Inner { sessions, stored, presented_ids, next_id, rotation, .. } = &*self.0;
        if !stored.is_modified() && !rotation.is_requested() {
            return Ok(None);
        }

        if session.generation < rotation.generation() {
            session.generation = rotation.generation();
            self.insert(&session).await?;
        }

        let expires_at = sessions.backend.settings.session_timeouts.expiry(&session, sessions.backend.now());
        stored.set_expiry(Some(Expiry::AtDateTime(to_date(expires_at))));

        let new_id = match stored.id() {
            Some(id) if rotation.is_requested() => self.rotate(id).await,
            Some(_) => stored.save().await.map(|()| None),
            // A concurrent request has just given the session a new id. Do not create another session, because its
            // cookie would overwrite the cookie with that id.
            None if sessions.was_just_rotated(presented_ids.first()).await? => Ok(None),
            None if is_read_only && session.kind == SessionKind::Visitor => {
                sessions.create(stored, *next_id, Durability::Deferred).await.map(Some)
            }
            None => sessions.create(stored, *next_id, Durability::Immediate).await.map(Some),
        };
        new_id.map_err(to_internal_error)
    }

    /// Gives the session a new id, and returns that id. Returns `None` if a concurrent request has rotated or ended the
    /// session first.
    ///
    /// Unlike [`TowerSession::cycle_id`], this creates the new record before it deletes the old record, so that an
    /// outage in between does not lose the session.
    ///
    /// Only the deletion waits for the disk or a replica, and that wait also makes the new record durable. The
    /// exception is Redis Cluster, where the new record can be on a different primary. There, only requests with an
    /// unsafe method, such as `POST`, wait until the new record has reached a replica.
    async fn rotate(&self, old_id: Id) -> Result<Option<Id>, Error> {
        let Inner { sessions, stored, next_id, .. } = &*self.0;
        let created = sessions.create(stored, *next_id, Durability::Deferred);
        let (new_id, remembered) = join(created, self.remember_former_id(Some(sessions.backend.now()))).await;
        metrics::best_effort("former session id", remembered);

        let new_id = new_id?;
        if sessions.repository.remove(&old_id).await? {
            return Ok(Some(new_id));
        }

        sessions.repository.remove(&new_id).await?;
        Ok(None)
    }

    /// Records which session the current id belonged to, before that id is deleted. A form that is submitted again with
    /// the old id can then still be recognised as a duplicate.
    async fn remember_former_id(&self, rotated_at: Option<Timestamp>) -> Result<(), InternalError> {
        let Some((id, handle)) = self.0.stored.id().zip(self.0.stored_handle) else { return Ok(()) };
        let key = tables::former_id(hash_id(&id));

        let mut tx = self.0.sessions.backend.begin();
        tx.defer();
        // When a session ends, do not overwrite an existing record, because it may say that a concurrent request has
        // just rotated the id.
        tx.expect(&key, if rotated_at.is_some() { Expect::Anything } else { Expect::Absent });
        tx.put(&key, &FormerId { handle, rotated_at }, Some(tx.now + TOKEN_TTL))?;
        tx.commit().await.map(WriteOutcome::ignore_conflict)
    }

    fn build_context(&self, session: Session) -> SessionContext {
        let Inner { network, browser, rotation, .. } = &*self.0;
        SessionContext { session, network: *network, browser: browser.clone(), rotation: rotation.clone() }
    }
}

fn to_internal_error(error: impl Into<Error>) -> InternalError {
    match error.into() {
        Error::Store(error) => StoreError::Unavailable(error.to_string()).into(),
        // Discard serde's message, which could leak session data.
        Error::SerdeJson(_) => {
            InternalError::Unreadable { name: SESSION_KEY.to_owned(), reason: "invalid data".to_owned() }
        }
    }
}
