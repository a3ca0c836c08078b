//! The session cookie. tower-sessions creates it, but this layer sends it only if a handler began, rotated or ended the
//! session. Otherwise a late response could replace a newer cookie with an old one.

use axum::extract::{Request, State};
use axum::middleware::Next;
use axum::response::Response;
use http::{HeaderMap, HeaderValue, header};
use postern_app::web::cookies::{pairs, session_name, values};
use postern_app::web::session::CookieChange;
use time::Duration;
use tower_sessions::cookie::SameSite;
use tower_sessions::session::Id;
use tower_sessions::{Expiry, SessionManagerLayer, SessionStore};

use crate::store::sessions::handover::with_handover;

/// How long browsers keep the cookie. It outlives every session, so that a page can report that the session has ended.
/// The expiry of the session itself is stored in the session.
const KEPT: Duration = Duration::hours(13);

/// The maximum number of sessions that are loaded for one request.
const SESSIONS: usize = 4;

/// The prefixes of the names of this portal's cookies.
const PREFIXES: [&str; 3] = ["postern", "__Host-postern", "__Secure-postern"];

pub fn sessions<S: SessionStore>(store: S, https: bool) -> SessionManagerLayer<S> {
    SessionManagerLayer::new(store)
        .with_name(session_name(https))
        .with_secure(https)
        .with_http_only(true)
        .with_same_site(SameSite::Lax)
        .with_path("/")
        .with_expiry(Expiry::OnInactivity(KEPT))
}

/// Returns the distinct session ids in the cookies of a request, at most `SESSIONS`.
pub fn session_ids(headers: &HeaderMap, https: bool) -> Vec<Id> {
    let mut ids: Vec<Id> = Vec::new();
    for id in values(headers, session_name(https)).filter_map(|value| value.parse().ok()) {
        if !ids.contains(&id) && ids.len() < SESSIONS {
            ids.push(id);
        }
    }
    ids
}

/// Whether a request has a session cookie, valid or not.
pub fn has_session_cookie(headers: &HeaderMap, https: bool) -> bool {
    pairs(headers).any(|(found, _)| found == session_name(https).as_bytes())
}

/// Has to run outside of the session layer.
pub async fn layer<S: SessionStore>(
    State(Cookies { store, https }): State<Cookies<S>>,
    mut request: Request,
    next: Next,
) -> Response {
    let chosen = choose(request.headers(), &store, https).await;
    remove_foreign_cookies(request.headers_mut(), chosen, https);
    let change = CookieChange::default();
    request.extensions_mut().insert(change.clone());
    let mut response = with_handover(change.clone(), next.run(request)).await;
    if response.status().is_server_error() {
        // A failed request changes nothing, so it sets no cookie either.
        response.headers_mut().remove(header::SET_COOKIE);
    } else if !change.is_allowed() {
        hold_back(&mut response);
    }
    response
}

/// The state of the layer.
#[derive(Clone)]
pub struct Cookies<S> {
    pub store: S,
    pub https: bool,
}

/// Chooses among the session ids of a request: the first one with an existing session, otherwise the first one.
async fn choose(headers: &HeaderMap, store: &impl SessionStore, https: bool) -> Option<Id> {
    let ids = session_ids(headers, https);
    if ids.len() > 1 {
        for id in &ids {
            // If the store fails, loading the session reports it.
            if !matches!(store.load(id).await, Ok(None)) {
                return Some(*id);
            }
        }
    }
    ids.first().copied()
}

/// Removes all cookies but this portal's, and puts each on a line of its own, since the session layer skips a whole
/// line if one of its cookies is unreadable. If a session is chosen, the other session cookies are removed too.
fn remove_foreign_cookies(headers: &mut HeaderMap, chosen: Option<Id>, https: bool) {
    let session = session_name(https).as_bytes();
    let ours = pairs(headers).filter(|(found, _)| PREFIXES.iter().any(|prefix| found.starts_with(prefix.as_bytes())));
    let mut kept: Vec<Vec<u8>> = ours
        .filter(|(found, _)| chosen.is_none() || *found != session)
        .map(|(found, value)| [found, b"=", value].concat())
        .collect();
    kept.extend(chosen.map(|id| format!("{}={id}", session_name(https)).into_bytes()));
    headers.remove(header::COOKIE);
    for pair in kept {
        if let Ok(mut pair) = HeaderValue::from_bytes(&pair) {
            pair.set_sensitive(true);
            headers.append(header::COOKIE, pair);
        }
    }
}

fn hold_back(response: &mut Response) {
    let is_session = |cookie: &HeaderValue| {
        let bytes = cookie.as_bytes();
        [session_name(true), session_name(false)]
            .iter()
            .any(|name| bytes.strip_prefix(name.as_bytes()).is_some_and(|rest| rest.starts_with(b"=")))
    };
    let cookies: Vec<HeaderValue> = response.headers().get_all(header::SET_COOKIE).iter().cloned().collect();
    response.headers_mut().remove(header::SET_COOKIE);
    for cookie in cookies.into_iter().filter(|cookie| !is_session(cookie)) {
        response.headers_mut().append(header::SET_COOKIE, cookie);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn session_id_that_is_repeated_takes_the_place_of_one() {
        let cookies = [7, 7, 7, 7, 9].map(|id| format!("postern={}", Id(id))).join("; ");
        let mut headers = HeaderMap::new();
        headers.append(header::COOKIE, HeaderValue::from_str(&cookies).expect("a header"));
        assert_eq!(session_ids(&headers, false), [Id(7), Id(9)]);
    }

    #[test]
    fn only_our_cookies_stay_and_of_sessions_the_chosen_one() {
        let mut headers = HeaderMap::new();
        let line = b"a=\xeb; postern=x; postern-device=d; b; __Host-postern=y; postern=\xff";
        headers.append(header::COOKIE, HeaderValue::from_bytes(line).expect("a header"));
        let lines = |headers: &HeaderMap| -> Vec<Vec<u8>> {
            headers.get_all(header::COOKIE).iter().map(|line| line.as_bytes().to_owned()).collect()
        };
        assert!(has_session_cookie(&headers, false) && has_session_cookie(&headers, true));
        let mut unread = headers.clone();
        remove_foreign_cookies(&mut unread, None, false);
        assert_eq!(
            lines(&unread),
            [b"postern=x".as_slice(), b"postern-device=d", b"__Host-postern=y", b"postern=\xff"]
        );
        remove_foreign_cookies(&mut headers, Some(Id(7)), false);
        let chosen = format!("postern={}", Id(7));
        assert_eq!(lines(&headers), [b"postern-device=d".as_slice(), b"__Host-postern=y", chosen.as_bytes()]);
    }
}
