//! Redirects paths with a trailing slash or an encoded `#` to their canonical form.

use axum::response::{IntoResponse, Response};
use http::{HeaderValue, StatusCode, Uri, header};
use postern_web::ui::path;

/// Fallback handler: redirects to the canonical path, or returns 404.
#[allow(clippy::unused_async, reason = "an axum handler")]
pub async fn redirect(uri: Uri) -> Response {
    match strip_trailing_slashes(&uri) {
        // 308 keeps method and body (RFC 9110 §15.4.9), so it suits every method.
        Some(location) => (StatusCode::PERMANENT_REDIRECT, [(header::LOCATION, location)]).into_response(),
        None => StatusCode::NOT_FOUND.into_response(),
    }
}

/// Returns the URL of a page whose `#` a mail filter has turned into `%23`, as in `/invitation%23ticket=…`. Returns
/// `None` for any other URL.
pub(crate) fn restore_fragment(uri: &Uri) -> Option<String> {
    let (page, fragment) = uri.path().split_once("%23").filter(|(page, _)| path::is_local(page))?;
    let query = uri.query().map_or_default(|query| format!("?{query}"));
    Some(format!("{page}{query}#{fragment}"))
}

/// Strips trailing slashes. Returns `None` if there are none, or if the path could cause an open redirect (`//host`,
/// `/\host`) or path traversal (`..`).
fn strip_trailing_slashes(uri: &Uri) -> Option<HeaderValue> {
    let path = uri.path();
    let trimmed = path.trim_end_matches('/');
    let is_safe_segment = |name: &str| {
        let is_unreserved = |byte: u8| byte.is_ascii_alphanumeric() || b"-._~".contains(&byte);
        !name.trim_matches('.').is_empty() && name.bytes().all(is_unreserved)
    };
    let is_local = trimmed.strip_prefix('/').is_some_and(|segments| segments.split('/').all(is_safe_segment));
    if trimmed.len() == path.len() || !is_local {
        return None;
    }
    let location = uri.query().map_or_else(|| trimmed.to_owned(), |query| format!("{trimmed}?{query}"));
    HeaderValue::from_str(&location).ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn encoded_fragment_is_restored_without_open_redirect() {
        for (requested, location) in [
            ("/invitation%23ticket=a-B_3", Some("/invitation#ticket=a-B_3")),
            ("/not-me%23ticket%3Da?utm_source=mail", Some("/not-me?utm_source=mail#ticket%3Da")),
            ("/%23ticket=a", Some("/#ticket=a")),
            ("/quorum/a-B_3%23entry", Some("/quorum/a-B_3#entry")),
            ("/invitation", None),
            ("/sign-in?return=%23", None),
            ("//evil.example%23ticket=a", None),
            ("//evil%23ticket=a", None),
            ("/\\evil%23ticket=a", None),
            ("/%2fevil%23ticket=a", None),
        ] {
            assert_eq!(restore_fragment(&requested.parse().expect(requested)).as_deref(), location, "{requested}");
        }
    }

    #[test]
    fn trailing_slashes_are_removed_without_open_redirect() {
        for (requested, location) in [
            ("/totp/", Some("/totp")),
            ("/totp///?a=b/", Some("/totp?a=b/")),
            ("/api/v1/otp/", Some("/api/v1/otp")),
            ("/", None),
            ("//", None),
            ("/totp", None),
            ("//evil.example/", None),
            ("//evil.example/x/", None),
            ("///evil.example/", None),
            ("/totp/../", None),
            ("/%2e%2e/", None),
            ("/a//b/", None),
        ] {
            let uri: Uri = requested.parse().expect(requested);
            assert_eq!(strip_trailing_slashes(&uri).as_ref().and_then(|to| to.to_str().ok()), location, "{requested}");
        }
    }
}
