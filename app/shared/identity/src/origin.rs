//! The origin in the browser's address bar, which links, cookies and WebAuthn must match.
//!
//! On a real portal it is always the configured public origin. A demo may be behind a forwarded port or a tunnel, so
//! there each request has its own. What must not vary, such as the issuer, uses `Settings::origin` instead.

tokio::task_local! {
    static REQUEST_ORIGIN: Option<String>;
}

/// Runs a request that has reached a demo at `origin`. With `None`, the configured origin applies.
pub fn with_request_origin<F: Future>(origin: Option<String>, request: F) -> impl Future<Output = F::Output> {
    REQUEST_ORIGIN.scope(origin, request)
}

pub(crate) fn request_origin() -> Option<String> {
    REQUEST_ORIGIN.try_with(Clone::clone).ok().flatten()
}
