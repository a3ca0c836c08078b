//! Selects the response language. Precedence: account setting, cookie, `Accept-Language`, English.

use http::request::Parts;
use http::uri::PathAndQuery;
use http::{Method, Uri};
use postern_core::model::TimeZone;
use postern_identity::i18n::Locale;
use postern_web::session::browser;
use postern_web::ui::path::{Page, QUERY_PARAMETERS, is_local};

/// Returns the locale of a request, based on its headers. If the request later loads an account's session, the
/// account's language replaces this one.
pub fn locale(request: &Parts, https: bool, time_zone: TimeZone) -> Locale {
    let is_safe_method = matches!(request.method, Method::GET | Method::HEAD);
    let page = is_safe_method.then(|| return_path(&request.uri)).flatten();
    Locale { language: browser::language(&request.headers, https), time_zone, page }
}

/// Returns the URL that the user comes back to after switching the language on this page. The query string is kept only
/// if its first parameter is in `QUERY_PARAMETERS`, if the page is in the admin console, where queries hold searches,
/// selections and drafts, or if it is the page of forward auth, whose query names the application.
fn return_path(uri: &Uri) -> Option<String> {
    let name = uri.query().and_then(|query| query.split_once('=')).map(|(name, _)| name);
    let keeps_any = uri.path().starts_with(Page::ADMIN.path()) || uri.path() == Page::FORWARD_AUTH.path();
    let with_query = name
        .filter(|name| keeps_any || QUERY_PARAMETERS.contains(name))
        .and_then(|_| uri.path_and_query())
        .map(PathAndQuery::as_str);
    with_query.into_iter().chain([uri.path()]).find(|path| is_local(path)).map(str::to_owned)
}
