//! Runs the tests' OpenID Connect client against the use cases, without HTTP.

#![expect(clippy::disallowed_methods, reason = "tests build store keys")]

use std::collections::BTreeSet;
use std::fmt::Debug;
use std::sync::Arc;

use postern_applications::{
    Application, ApplicationFields, Declarations, GateSettings, OpenIdApplication, Source, tables,
};
use postern_core::engine::UseCaseError;
use postern_core::model::Network;
use postern_core::port::{Expect, Key, Store as _, Write};
use postern_sso::oidc::{Authorization, ClientCredentials, Parameters, TokenResponse};
pub use postern_testing::oidc::claims_of;
use postern_testing::oidc::{PKCE, VERIFIER, authorization, redemption, renewal};
use tokio::sync::OnceCell;

use crate::harness::{ResultExt, TestApp, Visitor};

pub const REDIRECT_URI: &str = "https://app.example.org/callback";
const SECRET: &str = "0123456789abcdef0123456789abcdef";

/// An application, and what it requires of a session.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Client {
    /// The application's name. If the application is declared in the configuration file, this is also its client ID.
    pub id: &'static str,
    pub level: u8,
    /// The one entry of its allow list, if it has one.
    pub who: Option<&'static str>,
}

/// Returns the result of a use case, or `None` if it was rejected.
pub fn accepted<T, R: Debug>(answer: impl ResultExt<T, R>) -> Option<T> {
    answer.or_refusal().ok()
}

/// Declares the applications, and no rules for forward auth.
pub async fn register(app: &TestApp, clients: &[Client]) {
    declare(app, GateSettings::default(), clients).await;
}

/// Declares the rules of forward auth and the applications, as the configuration files do. All stores get the same
/// signing keys, because generating an RSA key is slow.
pub async fn declare(app: &TestApp, gate: GateSettings, clients: &[Client]) {
    static KEYS: OnceCell<Vec<u8>> = OnceCell::const_new();
    let key = Key::new(Key::identity_slot("oidc"), "oidc-keys");
    let generate = async || {
        let other = TestApp::open().await;
        other.portal.organisation.management.applications().rotate_signing_keys(true).await.done();
        other.store.load(&key, other.now()).await.expect("a store").expect("signing keys").value
    };
    let keys = KEYS.get_or_init(generate).await.clone();
    assert!(app.store.write(Write::new(key, Expect::Absent, keys, None), app.now()).await.expect("a store").is_done());
    let applications = clients.iter().map(|client| client.application_with(SECRET)).collect();
    app.portal.applications.declare(Declarations { gate, applications });
}

/// Stores an application whose record is unreadable.
pub async fn store_damaged_application(app: &TestApp) {
    let key = tables::application("damaged").untyped();
    app.store.put(key, b"damaged".to_vec(), None, app.now()).await.expect("a store");

    // Store a second application, because the catalog of applications is only loaded again after a change.
    Client { id: "intact", level: 1, who: None }.store(app, REDIRECT_URI).await;
}

impl Client {
    fn fields(self) -> ApplicationFields {
        ApplicationFields {
            name: Some(self.id.to_owned()),
            redirect_uris: Some(vec![REDIRECT_URI.to_owned()]),
            backchannel_logout_uri: Some("https://app.example.org/logout".to_owned()),
            level: Some(self.level),
            who: Some(vec![self.who.unwrap_or("everyone").to_owned()]),
            algorithm: Some("ES256".to_owned()),
            ..ApplicationFields::default()
        }
    }

    /// Returns the application as the configuration file declares it.
    pub fn application_with(self, secret: &str) -> Application {
        self.fields().create(self.id.to_owned(), Source::ConfigFile, Some(secret)).expect("valid fields")
    }

    /// Declares only this application, with these redirect URIs, as a reload of the configuration file does.
    pub fn declare_with(self, app: &TestApp, redirect_uris: &[&str]) {
        let redirect_uris = Some(redirect_uris.iter().map(ToString::to_string).collect());
        let fields = ApplicationFields { redirect_uris, ..self.fields() };
        let application = fields.create(self.id.to_owned(), Source::ConfigFile, Some(SECRET)).expect("valid fields");

        let applications = vec![application];
        app.portal.applications.declare(Declarations { gate: GateSettings::default(), applications });
    }

    /// Adds the application to the store, as a public client.
    pub async fn store(self, app: &TestApp, redirect_uri: &str) {
        let redirect_uris = Some(vec![redirect_uri.to_owned()]);
        let fields = ApplicationFields { public: Some(true), redirect_uris, ..self.fields() };
        app.portal.organisation.management.applications().register(&fields).await.done();
    }

    pub fn registration(self, app: &TestApp) -> Arc<OpenIdApplication> {
        let catalog = app.portal.applications.last_known();
        let id = &catalog.find(self.id).expect("an application").id;
        catalog.client(id).expect("a readable application").expect("a client")
    }

    /// Requests an authorization code with offline access, and confirms the request of a native program.
    pub async fn authorize(self, browser: &Visitor) -> Option<String> {
        self.authorize_at(browser, &self.registration(&browser.app).connection.redirect_uris[0]).await
    }

    /// Like [`Self::authorize`], but with the given redirect URI instead of the application's first.
    pub async fn authorize_at(self, browser: &Visitor, redirect_uri: &str) -> Option<String> {
        let oidc = &browser.app.portal.organisation.oidc;
        let context = &browser.context;
        let registration = self.registration(&browser.app);
        let changes = [PKCE[0], PKCE[1], ("scope", "openid offline_access")];
        let query = Parameters::from_iter(authorization(&registration.id, redirect_uri, &changes));
        let (application, callback) = oidc.find_callback(&query, context.network).await.expect("an application");
        let mut request = oidc.read_request(&query, &application, &callback).await.expect("a valid request");
        request.confirm();
        let state = accepted(browser.app.portal.identity.sessions.load_state(context).await)?;
        match accepted(oidc.authorize(context, &state, &application, &request, browser.app.now()).await)? {
            Authorization::Code(code) => Some(code.expose().clone()),
            Authorization::NeedsConfirmation | Authorization::RateLimited { .. } => None,
        }
    }

    pub async fn redeem(self, app: &TestApp, code: &str) -> Option<TokenResponse> {
        self.redeem_at(app, code, &self.registration(app).connection.redirect_uris[0]).await
    }

    pub async fn redeem_at(self, app: &TestApp, code: &str, redirect_uri: &str) -> Option<TokenResponse> {
        self.exchange(app, &redemption(code, redirect_uri, &[VERIFIER])).await
    }

    pub async fn refresh(self, app: &TestApp, tokens: &TokenResponse) -> Option<TokenResponse> {
        let token = tokens.refresh_token.as_ref().expect("a refresh token");
        self.exchange(app, &renewal(token.expose())).await
    }

    async fn exchange(self, app: &TestApp, form: &[(&str, &str)]) -> Option<TokenResponse> {
        let form = form.iter().copied().collect();
        let registration = self.registration(app);
        let secret = if registration.connection.is_public() { "" } else { SECRET };
        let credentials =
            ClientCredentials { basic: Some((registration.id.as_str(), secret)), form: &form, network: Network::LOCAL };
        accepted(app.portal.organisation.oidc.issue_tokens(credentials).await)
    }
}

pub async fn has_access(app: &TestApp, tokens: &TokenResponse) -> bool {
    accepted(app.portal.organisation.oidc.userinfo(tokens.access_token.expose()).await).is_some()
}

/// Returns the level that the ID token's `acr` names.
pub fn reported_level(tokens: &TokenResponse) -> u8 {
    let acr = claim(&tokens.id_token, "acr").expect("a level");
    acr.strip_prefix("urn:postern:level:").and_then(|level| level.parse().ok()).expect("a level")
}

/// Returns the handle of the browser session or native program that a token's `sid` claim names, or an empty string if
/// the token has no `sid`.
pub fn handle_in(token: &str) -> String {
    claim(token, "sid").unwrap_or_default().split('.').next().expect("a handle").to_owned()
}

/// Delivers all back-channel logouts that are due, and returns the client ID and the [handle](handle_in) of each.
pub async fn deliver_logouts(app: &TestApp) -> BTreeSet<(String, String)> {
    app.portal.upkeep.catch_up().await.expect("a store");
    let queue = &app.portal.organisation.oidc.logouts;
    let mut delivered = BTreeSet::new();
    while let Some(logout) = queue.lease().await.expect("a store") {
        let token = queue.sign(&logout).await.expect("a token");
        delivered.insert((claim(&token, "aud").expect("an audience"), handle_in(&token)));
        queue.record_attempt(logout, Ok(())).await.expect("a store");
    }
    delivered
}

fn claim(token: &str, name: &str) -> Option<String> {
    claims_of(token)[name].as_str().map(str::to_owned)
}
