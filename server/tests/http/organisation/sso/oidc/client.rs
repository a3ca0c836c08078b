//! Runs the tests' OpenID Connect client over HTTP.

use std::collections::BTreeMap;
use std::net::SocketAddr;

use axum::routing::post;
use postern_applications::{ApplicationFields, Declarations, Source};
use postern_management::{ApplicationCredentials, GroupFields};
use postern_testing::oidc::{self, claims_of, merge};
pub use postern_testing::oidc::{PKCE, STATE, VERIFIER, decode, text, verify};
use reqwest::{Method, StatusCode};
use serde_json::Value;
use sha2::{Digest as _, Sha256};
use testkit::account::{ADA, signed_in};
use testkit::app::{Backend, TestApp};
use testkit::browser::{Browser, TestResponse};
use testkit::wait::within;
use tokio::net::TcpListener;
use tokio::sync::{Mutex, mpsc, watch};
use url::form_urlencoded;

pub const DISCOVERY: &str = "/.well-known/openid-configuration";
pub const AUTHORIZE: &str = "/oidc/authorize";
pub const TOKEN: &str = "/oidc/token";
pub const USERINFO: &str = "/oidc/userinfo";
pub const JWKS: &str = "/oidc/jwks";
pub const INTROSPECT: &str = "/oidc/introspect";
pub const REVOKE: &str = "/oidc/revoke";
pub const LOGOUT: &str = "/oidc/logout";

/// The form with which a person confirms an application and an account.
pub const CONFIRM: &str = "/forms/oidc/continue";

pub const CALLBACK: &str = "https://wiki.example.org/callback";
pub const SIGNED_OUT: &str = "https://wiki.example.org/signed-out";
pub const LEVELS: [&str; 3] = ["urn:postern:level:1", "urn:postern:level:2", "urn:postern:level:3"];

pub const ALL_SCOPES: (&str, &str) = ("scope", "openid profile email groups offline_access");
pub const SILENT: (&str, &str) = ("prompt", "none");

/// A minute in seconds, which is also the unit of the constants below.
pub const MINUTE: u64 = 60;
pub const HOUR: u64 = 60 * MINUTE;
pub const DAY: u64 = 24 * HOUR;

/// Selects the link with which the account page goes on to the application.
pub const CONTINUE_LINK: &str = "a[href^='/oidc/continue']";

pub type Pairs<'a> = &'a [(&'a str, &'a str)];
pub type Fields = BTreeMap<String, String>;

/// Declares one application, as `[[apps]]` does. Without a secret, it is public.
pub fn declare(app: &TestApp, id: &str, secret: Option<&str>, fields: ApplicationFields) {
    let fields = ApplicationFields { public: Some(secret.is_none()), ..fields };
    let application = fields.create(id.to_owned(), Source::ConfigFile, secret).expect("valid settings");
    app.services().applications.declare(Declarations { applications: vec![application], ..Declarations::default() });
}

/// Creates a group without members.
pub async fn create_group(app: &TestApp, name: &str) {
    let fields = GroupFields { name: Some(name.to_owned()), description: None };
    app.services().organisation.management.groups().create(&fields).await.expect("a new group");
}

/// Returns the settings of an application that admits every account at level 1, and gets only the scopes that it asks
/// for.
pub fn settings(name: &str) -> ApplicationFields {
    ApplicationFields {
        name: Some(name.to_owned()),
        redirect_uris: Some(vec![CALLBACK.to_owned()]),
        post_logout_redirect_uris: Some(vec![SIGNED_OUT.to_owned()]),
        who: Some(vec!["everyone".to_owned()]),
        level: Some(1),
        scopes: Some(Vec::new()),
        ..ApplicationFields::default()
    }
}

/// Returns a portal with the application "Wiki", and a browser in which Ada has signed in with an email code.
pub async fn portal() -> (TestApp, Client, Browser) {
    portal_on(Backend::Embedded).await
}

pub async fn portal_on(backend: Backend) -> (TestApp, Client, Browser) {
    let app = TestApp::open(backend).await;
    let client = Client::register(&app, settings("Wiki")).await;
    let browser = signed_in(&app, ADA).await;
    (app, client, browser)
}

pub fn url(path: &str, parameters: Pairs<'_>) -> String {
    format!("{path}?{}", form_urlencoded::Serializer::new(String::new()).extend_pairs(parameters).finish())
}

/// Loads a page and follows the redirects that stay on the portal.
pub async fn navigate(browser: &mut Browser, url: &str) -> TestResponse {
    let mut response = browser.get(url.trim_start_matches(&browser.origin)).await;
    for _ in 0..5 {
        let Some(next) = response.location().filter(|next| next.starts_with('/')) else { return response };
        response = browser.get(&next).await;
    }
    panic!("redirect loop: {response:?}");
}

pub async fn click(browser: &mut Browser, page: &TestResponse, selector: &str) -> TestResponse {
    navigate(browser, &page.attribute(selector, "href").unwrap_or_else(|| panic!("no {selector}: {}", page.body))).await
}

/// Returns where a response sends the browser: by a redirect, or by a page that goes on by itself.
pub fn destination(response: &TestResponse) -> Option<String> {
    response.location().or_else(|| response.attribute("a[data-automatic]", "href"))
}

/// Asserts that a response is an error page that leads nowhere but to the portal.
#[track_caller]
pub fn assert_error_page(response: &TestResponse) {
    response.page(400, "This sign-in link does not work");
    assert_eq!((response.header("location"), response.texts("form, meta[http-equiv]").len()), (None, 0));
    assert!(response.attributes("a", "href").iter().all(|href| href.starts_with("http://localhost")), "{response:?}");
}

/// Asserts that a response is an error in OAuth's format (RFC 6749 §5.2).
#[track_caller]
pub fn assert_error(response: &TestResponse, status: u16, error: &str) {
    let body = response.expect(status);
    assert_eq!((body["error"].as_str(), response.header("content-type")), (Some(error), Some("application/json")));
    let is_allowed = |byte: u8| matches!(byte, 0x20..=0x7e) && !b"\"\\".contains(&byte);
    assert!(body["error_description"].as_str().is_some_and(|text| text.bytes().all(is_allowed)), "{body}");
    assert_eq!(response.header("cache-control"), Some("no-store"));
}

/// A token response whose ID token was verified.
pub struct Tokens {
    pub body: Value,
    pub access: String,
    /// The refresh token. Empty if none was issued.
    pub refresh: String,
    pub id_token: String,
    pub header: Value,
    pub claims: Value,
}

#[derive(Clone)]
pub struct Client {
    pub http: Browser,
    pub id: String,
    /// The client secret. Empty for a public client.
    pub secret: String,
    pub redirect_uri: String,
    /// The `response_mode` to request. Empty for the default.
    pub response_mode: &'static str,
}

impl Client {
    pub fn new(http: Browser, id: &str, secret: &str) -> Self {
        Self {
            http,
            id: id.to_owned(),
            secret: secret.to_owned(),
            redirect_uri: CALLBACK.to_owned(),
            response_mode: "",
        }
    }

    pub async fn register(app: &TestApp, fields: ApplicationFields) -> Self {
        app.preload_signing_keys().await;
        Self::register_without_signing_keys(app, fields).await
    }

    pub async fn register_without_signing_keys(app: &TestApp, fields: ApplicationFields) -> Self {
        let ApplicationCredentials { id, client_secret, .. } =
            app.services().organisation.management.applications().register(&fields).await.expect("valid settings");
        let secret = client_secret.as_ref().map_or("", |secret| secret.expose());
        let redirect_uri = fields.redirect_uris.expect("redirect URIs").remove(0);
        Self { redirect_uri, ..Self::new(app.api_client(), &id, secret) }
    }

    pub async fn register_public(app: &TestApp, fields: ApplicationFields) -> Self {
        Self::register(app, ApplicationFields { public: Some(true), ..fields }).await
    }

    /// Registers a command-line program: a public client on loopback.
    pub async fn register_program(app: &TestApp, fields: ApplicationFields) -> Self {
        let redirect_uris = Some(vec!["http://127.0.0.1/callback".to_owned()]);
        Self::register_public(app, ApplicationFields { redirect_uris, ..fields }).await
    }

    /// Returns a copy that sends its requests to another instance.
    pub fn at(&self, address: SocketAddr) -> Self {
        Self { http: self.http.at(address), ..self.clone() }
    }

    /// Returns a copy for `query` and one for `form_post`.
    pub fn in_both_modes(&self) -> [Self; 2] {
        ["", "form_post"].map(|response_mode| Self { response_mode, ..self.clone() })
    }

    pub fn parameters<'a>(&'a self, changes: &[(&'a str, &'a str)]) -> Vec<(&'a str, &'a str)> {
        merge(&oidc::authorization(&self.id, &self.redirect_uri, &[("response_mode", self.response_mode)]), changes)
    }

    /// Sends a browser to the authorization endpoint. Returns the last response of the portal.
    pub async fn authorize(&self, browser: &mut Browser, changes: Pairs<'_>) -> TestResponse {
        navigate(browser, &url(AUTHORIZE, &self.parameters(changes))).await
    }

    /// Returns what a response delivers to the redirect URI, in the client's response mode.
    #[track_caller]
    pub fn callback(&self, response: &TestResponse) -> Fields {
        let fields: Fields = if self.response_mode == "form_post" {
            response.form(&self.redirect_uri).into_iter().collect()
        } else {
            let Some(target) = destination(response) else { panic!("no way back: {}", response.text()) };
            let prefix = format!("{}{}", self.redirect_uri, if self.redirect_uri.contains('?') { '&' } else { '?' });
            let Some(query) = target.strip_prefix(&prefix) else { panic!("{target} is not below {prefix}") };
            form_urlencoded::parse(query.as_bytes()).into_owned().collect()
        };
        assert_eq!(fields["iss"], self.http.origin, "RFC 9207");
        assert_ne!(fields.contains_key("code"), fields.contains_key("error"), "{fields:?}");
        fields
    }

    /// Returns the error that an authorization request delivers to the redirect URI.
    pub async fn error(&self, browser: &mut Browser, changes: Pairs<'_>) -> String {
        let mut fields = self.callback(&self.authorize(browser, changes).await);
        assert_eq!(fields["state"], STATE);
        fields.remove("error").unwrap_or_else(|| panic!("{changes:?} got a code"))
    }

    #[track_caller]
    pub fn code_in(&self, response: &TestResponse) -> String {
        let mut fields = self.callback(response);
        assert_eq!(fields["state"], STATE);
        let Some(code) = fields.remove("code") else { panic!("{fields:?}") };
        code
    }

    pub async fn code(&self, browser: &mut Browser, changes: Pairs<'_>) -> String {
        self.code_in(&self.authorize(browser, changes).await)
    }

    /// Runs the whole flow in a browser that is signed in.
    pub async fn sign_in(&self, browser: &mut Browser, changes: Pairs<'_>) -> Tokens {
        self.finish(&self.authorize(browser, changes).await).await
    }

    /// Gets a refresh token for a public client in a browser that is signed in, and confirms if the portal asks.
    pub async fn sign_in_public(&self, browser: &mut Browser) -> Tokens {
        let mut page = self.authorize(browser, &[PKCE[0], PKCE[1], ALL_SCOPES]).await;
        if page.has_form(CONFIRM) {
            page = browser.post(&page, CONFIRM, &[]).await;
        }
        self.accept(&self.redeem(&self.code_in(&page), &[VERIFIER]).await).await
    }

    /// Redeems the code that a response delivers.
    pub async fn finish(&self, response: &TestResponse) -> Tokens {
        self.accept(&self.redeem(&self.code_in(response), &[]).await).await
    }

    /// Posts a form with exactly these Basic credentials and fields.
    pub async fn post_as(&self, basic: Option<(&str, &str)>, path: &str, form: Pairs<'_>) -> TestResponse {
        let request = self.http.request(Method::POST, path).form(form);
        let request = basic.iter().fold(request, |request, (id, secret)| request.basic_auth(id, Some(secret)));
        self.http.clone().send(request).await
    }

    /// Posts a form with the client's own credentials.
    pub async fn post(&self, path: &str, form: Pairs<'_>) -> TestResponse {
        if self.secret.is_empty() {
            self.post_as(None, path, &merge(&[("client_id", &self.id)], form)).await
        } else {
            self.post_as(Some((&self.id, &self.secret)), path, form).await
        }
    }

    pub fn redemption<'a>(&'a self, code: &'a str, changes: &[(&'a str, &'a str)]) -> Vec<(&'a str, &'a str)> {
        oidc::redemption(code, &self.redirect_uri, changes)
    }

    pub async fn redeem(&self, code: &str, changes: Pairs<'_>) -> TestResponse {
        self.post(TOKEN, &self.redemption(code, changes)).await
    }

    pub async fn refresh(&self, token: &str) -> TestResponse {
        self.post(TOKEN, &oidc::renewal(token)).await
    }

    pub async fn renew(&self, tokens: &Tokens) -> Tokens {
        self.accept(&self.refresh(&tokens.refresh).await).await
    }

    pub async fn userinfo(&self, token: &str) -> TestResponse {
        self.http.clone().send(self.http.request(Method::GET, USERINFO).bearer_auth(token)).await
    }

    pub async fn get(&self, path: &str) -> Value {
        self.http.clone().get(path).await.expect(200)
    }

    /// Validates a token response (OpenID Connect Core §3.1.3.7 and §3.1.3.8).
    pub async fn accept(&self, response: &TestResponse) -> Tokens {
        let body = response.expect(200);
        assert_eq!((response.header("cache-control"), text(&body["token_type"])), (Some("no-store"), "Bearer"));
        let [access, id_token] = ["access_token", "id_token"].map(|name| text(&body[name]).to_owned());
        let (header, claims) = verify(&self.get(JWKS).await, &id_token).expect("a valid signature");
        assert_eq!((text(&claims["iss"]), text(&claims["aud"])), (&*self.http.origin, &*self.id));
        assert_eq!(decode(text(&claims["at_hash"])), Sha256::digest(&access)[..16]);
        let refresh = body["refresh_token"].as_str().unwrap_or_default().to_owned();
        Tokens { body, access, refresh, id_token, header, claims }
    }

    /// Asserts that neither the access token nor the refresh token works.
    pub async fn assert_revoked(&self, tokens: &Tokens) {
        assert_error(&self.userinfo(&tokens.access).await, 401, "invalid_token");
        assert_error(&self.refresh(&tokens.refresh).await, 400, "invalid_grant");
    }
}

/// An application's back-channel logout endpoint.
pub struct LogoutReceiver {
    pub uri: String,
    /// The HTTP status with which the endpoint responds. The endpoint keeps only the logout tokens that it accepts.
    pub status: watch::Sender<StatusCode>,
    of_sessions: Mutex<Inbox>,
    of_accounts: Mutex<Inbox>,
}

/// The logout tokens of one kind.
struct Inbox {
    tokens: mpsc::UnboundedReceiver<String>,
    /// The `sub` and `sid` of each logout that was expected so far.
    seen: Vec<[Value; 2]>,
}

impl LogoutReceiver {
    pub async fn start() -> Self {
        let (status, current) = watch::channel(StatusCode::OK);
        let [(to_sessions, of_sessions), (to_accounts, of_accounts)] = [(); 2].map(|()| {
            let (sender, tokens) = mpsc::unbounded_channel();
            (sender, Mutex::new(Inbox { tokens, seen: Vec::new() }))
        });
        let receive = move |headers: http::HeaderMap, body: String| {
            assert!(headers["user-agent"].as_bytes().starts_with(b"Postern/"), "firewalls demand a name");
            let form: Fields = form_urlencoded::parse(body.as_bytes()).into_owned().collect();
            let status = *current.borrow();
            if status.is_success() {
                let token = &form["logout_token"];
                let sender = if claims_of(token).get("sid").is_some() { &to_sessions } else { &to_accounts };
                let _ = sender.send(token.clone());
            }
            std::future::ready(status)
        };
        let listener = TcpListener::bind("127.0.0.1:0").await.expect("a free port");
        let uri = format!("http://{}/logout", listener.local_addr().expect("bound"));
        tokio::spawn(axum::serve(listener, axum::Router::new().route("/logout", post(receive))).into_future());
        Self { uri, status, of_sessions, of_accounts }
    }

    /// Returns the settings of an application that has this endpoint.
    pub fn settings(&self, name: &str) -> ApplicationFields {
        ApplicationFields { backchannel_logout_uri: Some(self.uri.clone()), ..settings(name) }
    }

    /// Waits for the next logout token, and asserts that it is valid and ends the session of `tokens` (OpenID Connect
    /// Back-Channel Logout §2.6). Returns the token.
    pub async fn expect_logout(&self, app: &TestApp, client: &Client, tokens: &Tokens) -> String {
        self.of_sessions.lock().await.expect(app, client, tokens, &["iss", "aud", "sub", "sid"]).await
    }

    /// Like [`Self::expect_logout`], for a token without `sid`, which ends all sessions of the account.
    pub async fn expect_account_logout(&self, app: &TestApp, client: &Client, tokens: &Tokens) {
        self.of_accounts.lock().await.expect(app, client, tokens, &["iss", "aud", "sub"]).await;
    }
}

impl Inbox {
    /// Returns the next token, which must share the claims of these names with the ID token in `tokens`.
    async fn expect(&mut self, app: &TestApp, client: &Client, tokens: &Tokens, shared: &[&str]) -> String {
        app.services().upkeep.catch_up().await.expect("a store");
        // A logout is delivered again if the test advanced the clock before the worker had removed its job.
        let (token, header, claims) = loop {
            let token = within("a logout arrives", self.tokens.recv()).await.expect("a token");
            let (header, claims) = verify(&client.get(JWKS).await, &token).expect("a valid signature");
            let subject = ["sub", "sid"].map(|name| claims[name].clone());
            if !self.seen.contains(&subject) {
                self.seen.push(subject);
                break (token, header, claims);
            }
        };
        assert_eq!((text(&header["typ"]), &header["alg"]), ("logout+jwt", &tokens.header["alg"]));
        for &name in shared {
            assert_eq!(text(&claims[name]), tokens.claims[name], "{name}");
        }
        assert_eq!(claims["events"], serde_json::json!({ "http://schemas.openid.net/event/backchannel-logout": {} }));
        assert_eq!(["iat", "exp"].map(|name| claims[name].as_u64()), [0, 120].map(|secs| Some(app.unix_time() + secs)));
        assert!(claims["jti"].is_string() && claims.get("nonce").is_none(), "{claims}");
        token
    }
}
