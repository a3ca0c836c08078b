//! The forward auth endpoints, which reverse proxies call to authorise each request to an application.
//!
//! Each family of proxies has its own route, which reads only the headers that this family sets. A client could forge
//! the other family's headers, because its proxy would pass them on unchanged.

use std::sync::Arc;

use http::request::Parts;
use http::uri::Authority;
use http::{HeaderMap, HeaderName, HeaderValue, header};
use postern_applications::rules::{Method, Shortfall};
use postern_core::engine::InternalError;
use postern_core::model::Target;
use postern_core::model::{AppPasswordValue, Network, Secret};
use postern_core::rules::level::PASSKEY;
use postern_web::api::header::basic_credentials;
use postern_web::api::prelude::*;
use postern_web::protocols::{AUTH_REQUEST, FORWARD_AUTH, ProxyTrust};
use postern_web::session::cookies;
use postern_web::ui::path::Page;
use postern_web::ui::{ApplicationRequest, Destination, ReturnAddress, Site};

use super::error::{AppPasswordRefusal, CookieState, ForwardAuthRefusal, UseCaseError};
use super::page;
use super::prefetch::START_PATH;
use super::problems::{self, AppPasswordRateLimit, ForwardAuthRoute};
use super::service::{ForwardAuth, Identity, ProxiedRequest, RefusedUser};
use super::tokens::{CODE_PATH, HOST_COOKIE, SHARED_COOKIE, nonce_cookie, without_gate_cookies};

/// The maximum length of the path and query of the URL to return to after sign-in, in bytes. This URL and a form's
/// target URL are encrypted into one query parameter, which must fit into a request line of 8,000 bytes (RFC 9110
/// §4.1).
const MAX_RETURN_PATH_BYTES: usize = 4_000;
const MAX_FORM_ACTION_BYTES: usize = 400;

/// State shared by the forward auth handlers.
pub struct ForwardAuthState {
    pub forward_auth: ForwardAuth,
    pub site: Site,
    pub proxies: Box<dyn ProxyTrust>,
}

/// Why a request is not passed to the application.
enum Denial {
    /// The proxy's subrequest is untrusted or malformed. Contains the error message.
    Proxy(&'static str),
    /// The request begins a [prefetch](super::prefetch) of the gate cookie.
    Prefetch(Target),
    /// The request redeems a one-time code for the gate cookie.
    CodeExchange(Target),
    Browser(Box<BrowserDenial>),
    AppPassword(Target, AppPasswordRefusal),
    Internal(InternalError),
}

/// The details of a denied request that was checked by its cookies, because it had no app password.
struct BrowserDenial {
    target: Target,
    method: Method,
    refusal: ForwardAuthRefusal,
    user: Option<RefusedUser>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum ProxyFamily {
    /// Caddy, Traefik and HAProxy: send `X-Forwarded-*` headers and relay any error response to the client.
    Forwarded,
    /// nginx: sends `X-Original-*` headers and relays only 401 and 403, not redirects.
    Original,
}

impl ProxyFamily {
    /// Parses the original request from the proxy's headers. Each must occur exactly once.
    fn parse_request(self, headers: &HeaderMap) -> Option<(Target, Method)> {
        let single_value = |name: &str| {
            let mut values = headers.get_all(name).iter();
            let value = values.next().filter(|_| values.next().is_none())?;
            // Some clients send raw non-ASCII bytes. Lossy decoding is safe here, because the canonical form of these
            // values contains only ASCII.
            Some(String::from_utf8_lossy(value.as_bytes()))
        };

        let (target, method) = match self {
            Self::Forwarded => {
                let scheme = single_value("x-forwarded-proto")?;
                let authority = single_value("x-forwarded-host")?;
                let path = single_value("x-forwarded-uri")?;
                (Target::new(&scheme, &authority, &path), single_value("x-forwarded-method")?)
            }
            Self::Original => (single_value("x-original-url")?.parse(), single_value("x-original-method")?),
        };

        Some((target.ok()?, Method::parse(&method).ok()?))
    }

    fn redirect(self, location: String, cookie: Option<HeaderValue>) -> Response {
        let status = match self {
            Self::Forwarded => StatusCode::FOUND,
            Self::Original => StatusCode::UNAUTHORIZED,
        };
        // Allow same-site loading, because the portal's page may follow this redirect as an image when it prefetches
        // the gate cookie.
        let policy = [("cross-origin-resource-policy", "same-site")];
        let mut response = (status, policy, [(header::LOCATION, location)]).into_response();
        response.headers_mut().extend(cookie.map(|cookie| (header::SET_COOKIE, cookie)));
        response
    }
}

const TAG: Tag = Tag {
    name: "Gate",
    description: "Reverse proxies ask these routes whether to let a request through to an application. The routes \
        answer only the proxies that are listed in `trusted_proxies`. They ignore their own query string, and the \
        proxy may call them under any internal host name.",
    group: TagGroup::Portal,
    position: 120,
};

/// Returns the forward auth routes.
pub fn routes() -> ApiRouter<Arc<ForwardAuthState>> {
    ApiRouter::tagged(TAG, routes!(forward_auth).merge(routes!(auth_request))).problems(problems::ALL)
}

/// Authorize a request for Caddy, Traefik or HAProxy
///
/// Reads `X-Forwarded-Method`, `X-Forwarded-Proto`, `X-Forwarded-Host` and `X-Forwarded-Uri`. The caller must be in
/// `trusted_proxies`. Non-browser clients send an app password in `Authorization`, as the HTTP Basic password or as a
/// bearer token.
#[utoipa::path(
    get,
    path = FORWARD_AUTH,
    operation_id = "forwardAuth",
    responses(
        (status = OK, description = "Let the request through. `Remote-User`, `Remote-Email`, `Remote-Name`, \
            `Remote-Groups` and `Remote-Level` say who sent the request. All of these headers are empty if the page is \
            public."),
        (
            status = FOUND,
            description = "The person has to sign in or verify another factor. Redirect their browser to `Location`.",
        ),
        ErrorResponses<(ForwardAuthRoute, AppPasswordRateLimit)>,
    ),
)]
async fn forward_auth(auth: State<Arc<ForwardAuthState>>, network: Extension<Network>, request: Parts) -> Response {
    auth.respond(ProxyFamily::Forwarded, *network, &request).await
}

/// Authorize a request for nginx
///
/// Reads `X-Original-Method` and `X-Original-URL`, and answers only proxies in `trusted_proxies`.
#[utoipa::path(
    get,
    path = AUTH_REQUEST,
    operation_id = "authRequest",
    responses(
        (status = OK, description = "Let the request through. The headers are the same as for `/api/v1/forward-auth`. \
            If a browser has to be redirected instead, the response has status 401 and a `Location` header."),
        ErrorResponses<(ForwardAuthRoute,)>,
    ),
)]
async fn auth_request(auth: State<Arc<ForwardAuthState>>, network: Extension<Network>, request: Parts) -> Response {
    auth.respond(ProxyFamily::Original, *network, &request).await
}

impl ForwardAuthState {
    async fn respond(&self, family: ProxyFamily, network: Network, request: &Parts) -> Response {
        match self.decide(family, network, request).await {
            Ok(identity) => allow(&identity, &request.headers).into_response(),
            Err(denial) => self.deny(family, &denial, &request.headers).await.into_response(),
        }
    }

    async fn decide(&self, family: ProxyFamily, network: Network, parts: &Parts) -> Result<Identity, Denial> {
        let Parts { headers, uri, .. } = parts;
        if !self.proxies.is_trusted(parts) {
            return Err(Denial::Proxy("Forward auth answers only trusted proxies."));
        }
        // Refuse calls to the portal's public host name. Such calls also arrive through a trusted proxy, so anybody on
        // the internet could use them to probe the access rules. With HTTP/2, the host is in the URI (RFC 9113 §8.3.1).
        let hosts = headers.get_all(header::HOST).iter().filter_map(|host| host.to_str().ok());
        if hosts.chain(uri.authority().map(Authority::as_str)).any(|host| self.forward_auth.is_portal(host)) {
            return Err(Denial::Proxy(
                "The proxy called forward auth under the portal's public host name. Configure the proxy to call \
                 Postern under an internal address instead.",
            ));
        }

        let Some((target, method)) = family.parse_request(headers) else {
            self.proxies.report_malformed(uri.path());
            return Err(Denial::Proxy(
                "The proxy's headers that describe the original request are missing or can't be read.",
            ));
        };
        if method.is_get() && target.path().starts_with(START_PATH) {
            return Err(Denial::Prefetch(target));
        }
        if method.is_get() && target.path().starts_with(CODE_PATH) {
            return Err(Denial::CodeExchange(target));
        }

        let host_cookies: Vec<&str> = cookies::values(headers, HOST_COOKIE).collect();
        let shared_cookies: Vec<&str> = cookies::values(headers, SHARED_COOKIE).collect();
        let request = ProxiedRequest {
            target: &target,
            method: &method,
            host_cookies: &host_cookies,
            shared_cookies: &shared_cookies,
            network,
        };

        match app_password(headers) {
            Some(password) => {
                self.forward_auth.check_app_password(request, password.expose()).await.map_err(|error| match error {
                    UseCaseError::Refused(refusal) => Denial::AppPassword(target, refusal),
                    UseCaseError::InternalError(error) => Denial::Internal(error),
                })
            }
            None => match self.forward_auth.check(request).await {
                Ok(identity) => Ok(identity),
                Err(UseCaseError::Refused(refusal)) => {
                    if !is_navigation(headers) {
                        Box::pin(self.forward_auth.record_missing_cookie(request, refusal.cookie_state(), headers))
                            .await;
                    }

                    let has_session = refusal.cookie_state() == CookieState::Valid;
                    let user = if has_session { self.forward_auth.find_refused_user(request).await } else { None };
                    Err(Denial::Browser(Box::new(BrowserDenial { target, method, refusal, user })))
                }
                Err(UseCaseError::InternalError(error)) => Err(Denial::Internal(error)),
            },
        }
    }

    async fn deny(&self, family: ProxyFamily, denial: &Denial, headers: &HeaderMap) -> ApiResult<Response> {
        match denial {
            Denial::Proxy(detail) => Err(forbidden(detail)),
            Denial::Internal(error) => Err(error.to_problem()),
            Denial::Prefetch(target) => self.start_prefetch(family, target, headers),
            Denial::CodeExchange(target) => self.exchange_code(family, target, headers).await,
            Denial::AppPassword(target, refusal) => Ok(deny_app_password(family, target, *refusal)),
            Denial::Browser(denial) => {
                let BrowserDenial { target, method, refusal, .. } = &**denial;
                if !refusal.is_resolvable() {
                    tracing::info!(target: "postern::gate", host = target.host(), reason = refusal.name(), "refused");
                }
                if is_navigation(headers) && (method.is_get() || *method == Method::post()) {
                    self.deny_navigation(family, denial, headers)
                } else {
                    Ok(self.deny_with_problem(denial, headers))
                }
            }
        }
    }

    /// Handles a refused page load by redirecting to the portal. Shows an explanation instead if signing in cannot
    /// help, or if a redirect would discard a submitted form.
    fn deny_navigation(&self, family: ProxyFamily, denial: &BrowserDenial, headers: &HeaderMap) -> ApiResult<Response> {
        let Self { forward_auth, site, .. } = self;
        let BrowserDenial { target, method, refusal, user } = denial;
        let host = target.host();
        if let ForwardAuthRefusal::Unmatched(unmatched) = refusal {
            return Ok(page::no_rule(site, *unmatched, host).into_response());
        }

        let nonce = forward_auth.needs_code(target, method).then(|| forward_auth.tokens.nonce(headers));
        let cookie = nonce.clone().and_then(nonce_cookie);

        let (url, form_action) = if method.is_get() {
            (target.clone(), None)
        } else {
            (form_page(target, headers), Some(target.clone().shortened(MAX_FORM_ACTION_BYTES).to_string()))
        };
        let url = url.shortened(MAX_RETURN_PATH_BYTES).to_string();
        let name = forward_auth.registry.last_known().name_at(target.host());
        let request = ApplicationRequest { url, form_action, nonce, name: name.clone() };
        if method.is_get() && refusal.is_resolvable() {
            let ticket = forward_auth.tokens.issue_ticket(request, refusal.cookie_state())?;
            return Ok(family.redirect(format!("{}{}?ticket={ticket}", site.origin(), Page::FORWARD_AUTH), cookie));
        }

        let address = ReturnAddress::new(site, Destination::Application(request))?;
        let page =
            page::RefusalPage { site, host: name.as_deref().unwrap_or(host), user: user.as_ref(), address: &address };
        let reply = if refusal.is_resolvable() {
            page.form_not_sent(*refusal, headers.get("sec-fetch-site").is_some_and(|site| site == "same-origin"))
        } else {
            page.not_allowed()
        };
        Ok(reply.cookie(cookie).into_response())
    }

    /// Answers a script, a WebSocket or a non-browser client with a problem document.
    fn deny_with_problem(&self, denial: &BrowserDenial, headers: &HeaderMap) -> Response {
        let BrowserDenial { target, refusal, user, .. } = denial;
        let origin = self.site.origin();
        let who = user.as_ref().map_or_default(|user| format!("Signed in as {}. ", user.address));
        let groups = user.as_ref().map_or_default(|user| user.missing_groups.join(", "));

        let reason = match refusal {
            ForwardAuthRefusal::Unmatched(_) => "No rule allows this request.".to_owned(),
            ForwardAuthRefusal::Session(Shortfall::Account) if groups.is_empty() => {
                "The account is not on the access list for this request.".to_owned()
            }
            ForwardAuthRefusal::Session(Shortfall::Account) => {
                format!("This request needs one of these groups: {groups}.")
            }
            ForwardAuthRefusal::Session(Shortfall::Mailbox) => {
                "The account's email address must be verified. Reload the page to verify it.".to_owned()
            }
            ForwardAuthRefusal::Session(Shortfall::Level(level)) => {
                format!("This request needs level {level}. Reload the page to verify another factor.")
            }
            ForwardAuthRefusal::Session(Shortfall::Fresh(_)) => {
                "This request needs a factor that was verified recently. Reload the page to verify one.".to_owned()
            }
            ForwardAuthRefusal::SecondFactorNeeded => {
                format!("The account needs a second factor. Add one at {origin}.")
            }
            ForwardAuthRefusal::SignIn(_) => format!("Open the application in a browser to sign in at {origin}."),
        };

        let kind = if refusal.is_resolvable() { problems::SIGN_IN_NEEDED } else { problems::GATE_CLOSED };
        let response = Problem::new(kind, format!("{who}{reason}")).into_response();
        let may_have_password = refusal.cookie_state() == CookieState::Missing && is_non_browser(headers);
        if may_have_password { with_basic_challenge(response, target) } else { response }
    }

    /// Sets the nonce cookie, and redirects to the portal for a one-time code.
    fn start_prefetch(&self, family: ProxyFamily, target: &Target, headers: &HeaderMap) -> ApiResult<Response> {
        if headers.get("sec-fetch-site").is_none_or(|site| site != "same-site") {
            return Err(forbidden("Only a portal on the same site can fetch the gate cookie in the background."));
        }

        let nonce = self.forward_auth.tokens.nonce(headers);
        let Some(path) = self.forward_auth.prefetch_code_path(target, &nonce)? else {
            return Err(forbidden("The ticket is not for this host."));
        };
        Ok(family.redirect(format!("{}{path}", self.site.origin()), nonce_cookie(nonce)))
    }

    /// Exchanges a one-time code for the gate cookie. Redirects to the application's root if the code is invalid.
    async fn exchange_code(&self, family: ProxyFamily, target: &Target, headers: &HeaderMap) -> ApiResult<Response> {
        let code = target.path().strip_prefix(CODE_PATH).unwrap_or_default();
        let Some(grant) = self.forward_auth.tokens.redeem_code(code).await?.filter(|grant| grant.is_at(target.host()))
        else {
            return Ok(family.redirect(target.clone().with_path("/").to_string(), None));
        };

        match (grant.is_prefetch, grant.is_for(headers)) {
            (false, true) => Ok(family.redirect(grant.return_to, grant.cookie.header())),
            // The nonce does not match, so set no cookie. This happens when tabs that open together overwrite each
            // other's nonce, so still send the tab on to its own URL.
            (false, false) => Ok(family.redirect(grant.return_to, None)),
            (true, true) => {
                let icon = format!("{}{}", self.site.origin(), self.site.assets.icon);
                Ok(family.redirect(icon, grant.cookie.header()))
            }
            (true, false) => Err(forbidden("The code is not for this browser.")),
        }
    }
}

/// Returns the URL of the page that submitted a form to `action`. That is the `Referer` if it has the same origin as
/// `action`, and otherwise the root of that origin.
fn form_page(action: &Target, headers: &HeaderMap) -> Target {
    let root = action.clone().with_path("/");
    let referer = headers.get(header::REFERER).and_then(|referer| referer.to_str().ok()?.parse::<Target>().ok());
    referer.filter(|referer| referer.clone().with_path("/") == root).unwrap_or(root)
}

fn forbidden(detail: &str) -> Problem {
    Problem::new(problems::GATE_CLOSED, detail)
}

fn accepts_html(headers: &HeaderMap) -> bool {
    let mut accepted = headers.get_all(header::ACCEPT).iter();
    accepted.any(|kinds| kinds.to_str().is_ok_and(|kinds| kinds.contains("text/html")))
}

/// Returns whether this is a browser navigation, as opposed to a script's or WebSocket request.
fn is_navigation(headers: &HeaderMap) -> bool {
    // Exclude the modes that scripts use rather than requiring `navigate`, because a navigation that a service worker
    // passes on has the mode `same-origin` (Fetch §5.4).
    let is_fetch = headers.get("sec-fetch-mode").is_some_and(|mode| mode == "cors" || mode == "no-cors");
    accepts_html(headers)
        && !is_fetch
        && !headers.contains_key("x-requested-with")
        && !headers.contains_key(header::SEC_WEBSOCKET_KEY)
}

/// Builds the 200 response with identity headers for the upstream application. Every header is set, even if empty, so
/// that clients cannot spoof it. `Cookie` and `Authorization` are echoed with Postern's own credentials removed.
fn allow(identity: &Identity, headers: &HeaderMap) -> Result<Response, StatusCode> {
    let Identity { user, email, name, groups, level } = identity;
    let groups = groups.join(",");
    let level = if user.is_empty() { String::new() } else { level.to_string() };

    let mut response = StatusCode::OK.into_response();
    for (name, value) in [
        ("remote-user", user),
        ("remote-email", email),
        ("remote-name", name),
        ("remote-groups", &groups),
        ("remote-level", &level),
    ] {
        let value = HeaderValue::from_bytes(value.as_bytes()).map_err(|_| StatusCode::INTERNAL_SERVER_ERROR)?;
        response.headers_mut().insert(HeaderName::from_static(name), value);
    }

    response.headers_mut().insert(header::CACHE_CONTROL, HeaderValue::from_static("no-store"));
    response.headers_mut().insert(header::COOKIE, without_gate_cookies(headers));
    response.headers_mut().insert(header::AUTHORIZATION, without_app_password(headers));
    Ok(response)
}

/// Extracts an app password from HTTP Basic credentials (RFC 7617 §2) or a bearer token (RFC 6750 §2.1). An app
/// password in place of the user name (`https://postern_…@host`) is recognised too, so that it is removed before the
/// application can log it.
fn app_password(headers: &HeaderMap) -> Option<Secret<String>> {
    let credential = |(user, password): (_, Secret<String>)| if password.expose().is_empty() { user } else { password };
    let password = basic_credentials(headers).map(credential).or_else(|| bearer_token(headers))?;
    let text = password.expose();
    let is_access_token = text.starts_with(crate::ACCESS_TOKEN_PREFIX) && text.parse::<AppPasswordValue>().is_err();
    (text.starts_with(AppPasswordValue::PREFIX) && !is_access_token).then_some(password)
}

fn bearer_token(headers: &HeaderMap) -> Option<Secret<String>> {
    let (scheme, token) = headers.get(header::AUTHORIZATION)?.to_str().ok()?.split_once(' ')?;
    scheme.eq_ignore_ascii_case("bearer").then(|| token.trim().to_owned().into())
}

/// Returns the `Authorization` header to pass on to the application. It is empty if the request's header contains an
/// app password, or occurs more than once.
fn without_app_password(headers: &HeaderMap) -> HeaderValue {
    let mut values = headers.get_all(header::AUTHORIZATION).iter();
    let single = values.next().filter(|_| values.next().is_none() && app_password(headers).is_none());
    single.cloned().unwrap_or_else(|| HeaderValue::from_static(""))
}

/// Returns whether the request comes from a client that is not a browser. Only such clients get a Basic challenge: Git
/// and calendar apps need one before they send credentials, but it would make a browser open a password dialog.
fn is_non_browser(headers: &HeaderMap) -> bool {
    let is_from_page = |site: &HeaderValue| site != "none";
    let is_from_script =
        headers.get("sec-fetch-site").is_some_and(is_from_page) || headers.contains_key("x-requested-with");
    !is_from_script && !headers.contains_key(header::SEC_WEBSOCKET_KEY) && !accepts_html(headers)
}

/// Adds a `WWW-Authenticate: Basic` header. The realm is the host, since app passwords are scoped by host.
fn with_basic_challenge(mut response: Response, target: &Target) -> Response {
    let challenge = format!("Basic realm=\"{}\", charset=\"UTF-8\"", target.host());
    if let Ok(challenge) = HeaderValue::from_str(&challenge) {
        response.headers_mut().insert(header::WWW_AUTHENTICATE, challenge);
    }
    response
}

/// Builds the error response for a rejected app password. Never redirects.
fn deny_app_password(family: ProxyFamily, target: &Target, refusal: AppPasswordRefusal) -> Response {
    let reason = match refusal {
        AppPasswordRefusal::Wrong => {
            let detail = "The app password is wrong, has expired or was removed, or is not for this host.";
            return with_basic_challenge(Problem::new(problems::APP_PASSWORD, detail).into_response(), target);
        }
        AppPasswordRefusal::TooMany { until } => {
            let detail = "There were too many requests with a wrong app password from this network.";
            let problem = match family {
                ProxyFamily::Forwarded => Problem::new(problem_kind::TOO_MANY_REFUSALS, detail).retry_at(until),
                // Use 403 instead of 429, because nginx relays only 401 and 403.
                ProxyFamily::Original => forbidden(detail),
            };
            return problem.into_response();
        }
        AppPasswordRefusal::ForwardAuth(reason) => reason,
    };

    tracing::info!(target: "postern::gate", host = target.host(), reason = reason.name(), "refused");

    let detail = match reason {
        ForwardAuthRefusal::Session(Shortfall::Level(PASSKEY)) => {
            "This request needs level 3. An app password counts as level 3 only if it was created at that level and \
             the application sets allow_app_passwords."
                .to_owned()
        }
        ForwardAuthRefusal::Session(Shortfall::Level(level)) => {
            format!("This request needs level {level}, which the app password does not have.")
        }
        ForwardAuthRefusal::Session(Shortfall::Fresh(_)) => {
            "This request needs a factor that was verified recently. No app password can replace that.".to_owned()
        }
        ForwardAuthRefusal::Session(Shortfall::Mailbox) => {
            "The account's email address must be verified. Open the application in a browser.".to_owned()
        }
        ForwardAuthRefusal::SecondFactorNeeded => "The account needs a second factor first.".to_owned(),
        ForwardAuthRefusal::SignIn(_)
        | ForwardAuthRefusal::Unmatched(_)
        | ForwardAuthRefusal::Session(Shortfall::Account) => "No rule allows this request.".to_owned(),
    };
    forbidden(&detail).into_response()
}

#[cfg(test)]
mod tests {
    use axum::body::to_bytes;

    use super::*;

    fn headers(lines: &[(&'static str, &str)]) -> HeaderMap {
        let mut headers = HeaderMap::new();
        for (name, value) in lines {
            headers.append(*name, value.parse().expect("valid header"));
        }
        headers
    }

    #[test]
    fn authorization_header_is_stripped_only_for_app_passwords() {
        // Base64 of `ada:postern_x`, `postern_x:` and `postern_x:ada`.
        for (value, is_app_password) in [
            ("Basic YWRhOnBvc3Rlcm5feA==", true),
            ("Basic cG9zdGVybl94Og==", true),
            ("bearer postern_x", true),
            ("Bearer  postern_x", true),
            ("Basic cG9zdGVybl94OmFkYQ==", false),
            ("Bearer eyJhbGciOiJub25lIn0.e30.", false),
            (&format!("Bearer postern_at_{}", "A".repeat(61)), true),
            (&format!("Bearer postern_at_{}", "A".repeat(86)), false),
            ("Token postern_x", false),
            ("postern_x", false),
        ] {
            let headers = headers(&[("authorization", value)]);
            assert_eq!(app_password(&headers).is_some(), is_app_password, "{value}");
            assert_eq!(without_app_password(&headers), if is_app_password { "" } else { value });
        }

        let twice = headers(&[("authorization", "Bearer a"), ("authorization", "Bearer postern_x")]);
        assert_eq!(without_app_password(&twice), "");
        assert_eq!(without_app_password(&HeaderMap::new()), "");
    }

    #[tokio::test]
    async fn denied_app_password_returns_403_with_reason() {
        let target: Target = "https://wiki.example.org/".parse().expect("valid address");

        for (refusal, part) in [
            (ForwardAuthRefusal::Session(Shortfall::Level(3)), "needs level 3"),
            (
                ForwardAuthRefusal::Session(Shortfall::Fresh(postern_core::model::FactorLevel::Code)),
                "verified recently",
            ),
            (ForwardAuthRefusal::SecondFactorNeeded, "needs a second factor"),
            (ForwardAuthRefusal::Session(Shortfall::Account), "No rule allows"),
        ] {
            let response = deny_app_password(ProxyFamily::Original, &target, AppPasswordRefusal::ForwardAuth(refusal));
            assert_eq!((response.status(), response.headers().get("www-authenticate")), (StatusCode::FORBIDDEN, None));
            let body = to_bytes(response.into_body(), 10_000).await.expect("readable body");
            assert!(String::from_utf8_lossy(&body).contains(part), "{refusal:?}");
        }
    }

    #[test]
    fn browsers_get_no_basic_auth_challenge() {
        for (lines, expected) in [
            (&[][..], true),
            (&[("accept", "*/*"), ("user-agent", "git/2.47.3")], true),
            // Calendar apps that are built on a browser's engine.
            (&[("accept", "text/xml"), ("sec-fetch-site", "none")], true),
            (&[("accept", "*/*"), ("sec-fetch-site", "same-origin")], false),
            (&[("accept", "image/avif"), ("sec-fetch-site", "cross-site")], false),
            (&[("x-requested-with", "XMLHttpRequest")], false),
            (&[("sec-websocket-key", "dGhlIHNhbXBsZSBub25jZQ==")], false),
            (&[("accept", "text/html,*/*")], false),
        ] {
            assert_eq!(is_non_browser(&headers(lines)), expected, "{lines:?}");
        }
    }
}
