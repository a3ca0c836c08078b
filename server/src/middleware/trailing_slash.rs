//! Redirects paths with a trailing slash, which no route has.

use axum::response::{IntoResponse, Response};
use http::{HeaderValue, StatusCode, Uri, header};

/// Answers requests that match no route.
pub async fn redirect(uri: Uri) -> Response {
    match without_slash(&uri) {
        // 308 keeps method and body (RFC 9110 §15.4.9), so it suits every method.
        Some(location) => (StatusCode::PERMANENT_REDIRECT, [(header::LOCATION, location)]).into_response(),
        None => StatusCode::NOT_FOUND.into_response(),
    }
}

/// Returns the location without trailing slashes. `None` where there are none, and for paths that a browser could take
/// for another host (`//host`, `/\host`) or for a parent folder (`..`).
fn without_slash(uri: &Uri) -> Option<HeaderValue> {
    let path = uri.path();
    let trimmed = path.trim_end_matches('/');
    let is_plain = |name: &str| {
        let is_unreserved = |byte: u8| byte.is_ascii_alphanumeric() || b"-._~".contains(&byte);
        !name.trim_matches('.').is_empty() && name.bytes().all(is_unreserved)
    };
    let is_local = trimmed.strip_prefix('/').is_some_and(|names| names.split('/').all(is_plain));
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
            assert_eq!(without_slash(&uri).as_ref().and_then(|to| to.to_str().ok()), location, "{requested}");
        }
    }
}
