//! Sets the security headers of every response: no inline code, no foreign content, no frames, no caching.

use axum::extract::{Request, State};
use axum::middleware::Next;
use axum::response::Response;
use http::{HeaderMap, HeaderName, HeaderValue, header};
use postern_app::ui::path::API_REFERENCE;
use postern_app::ui::path::{DELETE_ACCOUNT, Page, SIGN_OUT, VAULT_OFFLINE, VAULT_WORKER};

use crate::listener::FORWARD_AUTH_PATHS;

const DEFAULT_CSP: &str = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; \
                      form-action 'self'; frame-ancestors 'none'; base-uri 'none'";

/// Content Security Policy for pages that make same-origin `fetch` requests.
const FETCH_CSP: &str = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; \
                      connect-src 'self'; form-action 'self'; frame-ancestors 'none'; base-uri 'none'";

/// Content Security Policy for the vault, an installable web app with offline support. It renders QR codes in SVG
/// files as `blob:` images.
const VAULT_CSP: &str = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' blob:; \
                      connect-src 'self'; manifest-src 'self'; worker-src 'self'; form-action 'self'; \
                      frame-ancestors 'none'; base-uri 'none'";

/// Paths served with [`FETCH_CSP`].
const FETCH_PATHS: [&str; 6] = [
    Page::SecurityKeys.path(),
    Page::PasskeyOffer.path(),
    Page::SignIn.path(),
    Page::StepUp.path(),
    VAULT_WORKER,
    API_REFERENCE,
];

/// Path prefix for quorum session pages, which need [`FETCH_CSP`] for live updates.
const QUORUM_PREFIX: &str = "/quorum/";

/// A `Permissions-Policy` that denies every unused feature. `$camera` is the allowlist of the camera.
macro_rules! permissions {
    ($camera:literal) => {
        concat!(
            "accelerometer=(), autoplay=(), camera=",
            $camera,
            ", clipboard-read=(), clipboard-write=(self), display-capture=(), fullscreen=(), geolocation=(), \
             gyroscope=(), hid=(), microphone=(), midi=(), payment=(), publickey-credentials-create=(self), \
             publickey-credentials-get=(self), serial=(), usb=(), xr-spatial-tracking=()"
        )
    };
}

const PERMISSIONS: &str = permissions!("()");
/// The vault reads QR codes with the camera.
const VAULT_PERMISSIONS: &str = permissions!("(self)");

/// Two years, in seconds. The preload lists of browsers require at least one year.
const HSTS: &str = "max-age=63072000";

/// Header that clears the browser's site storage, including offline vault copies.
const CLEAR_STORAGE: (HeaderName, HeaderValue) =
    (HeaderName::from_static("clear-site-data"), HeaderValue::from_static("\"storage\""));

/// Whether the public origin is https.
#[derive(Clone, Copy, Debug)]
pub struct Https(pub bool);

pub async fn layer(State(Https(https)): State<Https>, request: Request, next: Next) -> Response {
    let path = request.uri().path();
    let (policy, may_sign_out) = (csp_for(path), [SIGN_OUT, DELETE_ACCOUNT].contains(&path));
    // Omit HSTS from forward auth responses, which proxies relay under other host names.
    let https = https && !FORWARD_AUTH_PATHS.contains(&path);
    let mut response = next.run(request).await;
    add_common(response.headers_mut(), https, policy);
    // These forms redirect to the sign-in page only if they succeed.
    let location = response.headers().get(header::LOCATION).and_then(|location| location.to_str().ok());
    if may_sign_out && location.and_then(|location| location.split('?').next()) == Some(Page::SignIn.path()) {
        response.headers_mut().extend([CLEAR_STORAGE]);
    }
    response
}

fn csp_for(path: &str) -> &'static str {
    if [Page::Vault.path(), VAULT_OFFLINE].contains(&path) {
        VAULT_CSP
    } else if FETCH_PATHS.contains(&path) || path.starts_with(QUORUM_PREFIX) {
        FETCH_CSP
    } else {
        DEFAULT_CSP
    }
}

/// Returns the security headers for responses that bypass the router.
pub fn common(https: bool) -> HeaderMap {
    let mut headers = HeaderMap::new();
    add_common(&mut headers, https, DEFAULT_CSP);
    headers
}

/// Sets the headers that every response has.
fn add_common(headers: &mut HeaderMap, https: bool, policy: &'static str) {
    let mut set = |name: HeaderName, value: &'static str| {
        headers.insert(name, HeaderValue::from_static(value));
    };
    set(header::X_CONTENT_TYPE_OPTIONS, "nosniff");
    set(header::REFERRER_POLICY, "same-origin");
    set(HeaderName::from_static("cross-origin-opener-policy"), "same-origin");
    set(HeaderName::from_static("cross-origin-resource-policy"), "same-origin");
    let permissions = if policy == VAULT_CSP { VAULT_PERMISSIONS } else { PERMISSIONS };
    set(HeaderName::from_static("permissions-policy"), permissions);
    if https {
        set(header::STRICT_TRANSPORT_SECURITY, HSTS);
    }
    headers.entry(header::CONTENT_SECURITY_POLICY).or_insert(HeaderValue::from_static(policy));
    // Only responses that never change set their own `Cache-Control`.
    headers.entry(header::CACHE_CONTROL).or_insert(HeaderValue::from_static("no-store"));
}
