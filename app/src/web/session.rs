//! The typed session behind the session cookie. The id in the cookie changes; the session that it names stays the same.
//!
//! tower-sessions sets the cookie on too many responses: it removes an id that it does not know, although that may be
//! the new id from a request that is still running. Therefore the process sends a session cookie only if one of these
//! functions allows it through [`CookieChange`].

use std::collections::HashMap;
use std::hash::BuildHasher;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use serde_json::Value;
use tower_sessions::Session as StoredSession;
use tower_sessions::session::{Error, Id};
use tower_sessions::session_store;

use super::path::Page;
use postern_core::engine::InternalError;
use postern_core::figures;
use postern_core::model::{Session, SessionKind};
use postern_core::port::StoreFault;

const SESSION: &str = "session";
const RETURN_PAGE: &str = "return_page";

/// The key of a record's end in its data, in milliseconds since 1970. A record without it ends at its expiry date,
/// which tower-sessions computes anew at each save.
pub const ENDS_AT: &str = "ends_at";

/// How long an account's session is still recognised after it has ended, so that a page can say so. It grants nothing
/// during this time.
const ENDED_SESSION_RETENTION: Duration = Duration::from_hours(1);

/// The error inside `Error::Backend` when a session that is to be deleted does not exist: another request has deleted
/// it.
pub const GONE: &str = "the session is gone";

/// Whether the response to this request sets the session cookie.
#[derive(Clone, Debug, Default)]
pub struct CookieChange(Arc<Mutex<Change>>);

#[derive(Debug, Default)]
struct Change {
    allowed: bool,
    /// The previous id, after the id has changed. The session store takes it when it has written the new record.
    outgoing: Option<Id>,
}

impl CookieChange {
    fn change(&self) -> MutexGuard<'_, Change> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn allow(&self) {
        self.change().allowed = true;
    }

    /// Withdraws the cookie: the new id is not valid.
    pub fn hold_back(&self) {
        self.change().allowed = false;
    }

    pub fn is_allowed(&self) -> bool {
        self.change().allowed
    }

    pub fn outgoing(&self) -> Option<Id> {
        self.change().outgoing
    }

    pub fn take_outgoing(&self) -> Option<Id> {
        self.change().outgoing.take()
    }
}

/// Returns the session that the request's cookie names, if there is one.
pub async fn load(stored: &StoredSession) -> Result<Option<Session>, InternalError> {
    stored.get(SESSION).await.map_err(fault)
}

/// Returns the session in the data of a record.
pub fn of_record<S: BuildHasher>(data: &HashMap<String, Value, S>) -> Option<Session> {
    data.get(SESSION).and_then(|session| serde_json::from_value(session.clone()).ok())
}

/// Begins the browser's session and allows its cookie.
pub async fn begin(stored: &StoredSession, change: &CookieChange, session: &Session) -> Result<(), InternalError> {
    save(stored, session).await?;
    change.allow();
    figures::count_session_begin(session.kind);
    Ok(())
}

/// Stores the changed session.
pub async fn save(stored: &StoredSession, session: &Session) -> Result<(), InternalError> {
    stored.insert(SESSION, session).await.map_err(fault)?;
    let told = if session.kind == SessionKind::Account { ENDED_SESSION_RETENTION } else { Duration::ZERO };
    stored.insert(ENDS_AT, (session.ends_at + told).as_millis()).await.map_err(fault)
}

/// Gives the session a new id if its level `rose`. An id that somebody else had planted in the browser is then useless
/// (session fixation). Every verification of a factor ends with this call.
pub async fn rotate_after_rise(rose: bool, stored: &StoredSession, change: &CookieChange) -> Result<(), InternalError> {
    if rose { rotate(stored, change).await } else { Ok(()) }
}

/// Gives the session a new id. The new record is written, and then the old one deleted, just before the response is
/// sent: until then the browser's old cookie stays valid. If two requests do this at the same time, one changes the id
/// and sets the cookie; both complete their work.
async fn rotate(stored: &StoredSession, change: &CookieChange) -> Result<(), InternalError> {
    change.change().outgoing = stored.id();
    stored.cycle_id().await.map_err(fault)?;
    change.allow();
    Ok(())
}

/// Remembers the page to return to after signing in.
pub async fn set_return_page(stored: &StoredSession, page: Page) -> Result<(), InternalError> {
    stored.insert(RETURN_PAGE, page).await.map_err(fault)
}

/// Returns the page to return to after signing in.
pub async fn return_page(stored: &StoredSession) -> Result<Option<Page>, InternalError> {
    stored.get(RETURN_PAGE).await.map_err(fault)
}

/// Returns the page to return to after signing in, and forgets it.
pub async fn take_return_page(stored: &StoredSession) -> Result<Option<Page>, InternalError> {
    stored.remove(RETURN_PAGE).await.map_err(fault)
}

/// Replaces this session by another one, under a new id.
pub async fn replace(stored: &StoredSession, change: &CookieChange, session: &Session) -> Result<(), InternalError> {
    rotate(stored, change).await?;
    begin(stored, change, session).await
}

/// Ends the session and removes its cookie.
pub async fn end(stored: &StoredSession, change: &CookieChange) -> Result<(), InternalError> {
    match stored.flush().await {
        Ok(()) => {
            change.allow();
            Ok(())
        }
        Err(error) => ignore_missing_session(error),
    }
}

/// Ignores the error if another request has deleted the session.
fn ignore_missing_session(error: Error) -> Result<(), InternalError> {
    match error {
        Error::Store(session_store::Error::Backend(why)) if why == GONE => Ok(()),
        error => Err(fault(error)),
    }
}

/// Converts an error of the session store.
#[expect(clippy::needless_pass_by_value, reason = "shaped for map_err")]
pub fn store_fault(why: session_store::Error) -> InternalError {
    StoreFault(why.to_string()).into()
}

fn fault(error: Error) -> InternalError {
    match error {
        Error::Store(why) => store_fault(why),
        Error::SerdeJson(_) => {
            InternalError::Unreadable { place: SESSION.to_owned(), why: "not in our form".to_owned() }
        }
    }
}
