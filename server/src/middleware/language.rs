//! Chooses the language of a response: that of the account, otherwise that of the browser's cookie, otherwise the best
//! match for `Accept-Language`, otherwise English. Also handles the form of the language menu.

use axum::extract::{Form, Request, State};
use axum::middleware::Next;
use axum::response::{IntoResponse, Redirect, Response};
use http::uri::PathAndQuery;
use http::{Method, StatusCode, Uri};
use postern_app::session::{CurrentSession, browser, cookies};
use postern_app::web::context::AppState;
use postern_app::web::path::QUERIES;
use postern_core::model::Language;
use serde::Deserialize;

use super::outcome;
use postern_app::i18n;
use postern_app::i18n::Locale;

/// The maximum length of the address that the form redirects to, in bytes.
const MAX_ADDRESS: usize = 2_000;

pub async fn layer(State(app): State<AppState>, request: Request, next: Next) -> Response {
    let language = browser::language(request.headers(), app.is_https());
    let can_be_opened_again = matches!(*request.method(), Method::GET | Method::HEAD);
    let page = can_be_opened_again.then(|| address(request.uri())).flatten();
    i18n::scope(Locale { language, page }, next.run(request)).await
}

/// The form of the language menu.
#[derive(Deserialize)]
pub struct Choice {
    language: String,
    /// Path and query of the page to return to.
    page: String,
}

/// Stores the chosen language in a cookie and, if the browser is signed in, in the account.
pub async fn choose(State(app): State<AppState>, session: CurrentSession, Form(choice): Form<Choice>) -> Response {
    let Ok(language) = choice.language.parse::<Language>() else { return StatusCode::BAD_REQUEST.into_response() };
    let page = if is_local(&choice.page) { &choice.page } else { "/" };
    let chosen = async {
        match session.visit() {
            Some(visit) if visit.is_signed_in() => app.portal.accounts.set_language(&visit, language).await,
            _ => Ok(()),
        }
    };
    // Refusals are ignored: if the session of the account has ended, the language is still stored in the cookie.
    if let Err(error @ postern_core::engine::UseCaseError::InternalError(_)) = chosen.await {
        return outcome::error_page(&error, &app, "/");
    }
    let mut response = Redirect::to(page).into_response();
    cookies::set(response.headers_mut(), &browser::language_cookie(language, app.is_https()));
    response
}

/// Returns path and query, or only the path if no page reads the query.
fn address(uri: &Uri) -> Option<String> {
    let name = uri.query().and_then(|query| query.split_once('=')).map(|(name, _)| name);
    let whole = name.filter(|name| QUERIES.contains(name)).and_then(|_| uri.path_and_query()).map(PathAndQuery::as_str);
    whole.into_iter().chain([uri.path()]).find(|address| is_local(address)).map(str::to_owned)
}

/// Whether an address is a path on this portal, made of harmless characters only. `//host` would lead to another host.
fn is_local(address: &str) -> bool {
    address.len() <= MAX_ADDRESS
        && address.starts_with('/')
        && !address.starts_with("//")
        && address.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"/-_?=&".contains(&byte))
}

#[cfg(test)]
mod tests {
    use super::is_local;

    #[test]
    fn choice_leads_back_to_a_page_of_this_portal_only() {
        for address in ["/", "/totp", "/step-up?with=totp", "/not-me?ticket=a-b_c"] {
            assert!(is_local(address), "{address}");
        }
        for address in [
            "",
            "totp",
            "//example.org",
            "/\\example.org",
            "https://example.org",
            "/a b",
            "/a\r\nb",
            "/sign-in?next=https://example.org",
        ] {
            assert!(!is_local(address), "{address}");
        }
    }
}
