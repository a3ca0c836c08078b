//! Sends RADIUS requests to a portal without a socket.

use std::net::SocketAddr;
use std::time::Duration;

use postern_applications::ApplicationFields;
use postern_core::model::RadiusRefusal;
use postern_management::ApplicationCredentials;
pub use postern_testing::radius::Outcome;
use postern_testing::radius::{ACCESS_REQUEST, Message, STATE, STATUS_SERVER, USER_NAME};
use serde_json::{Value, json};

use crate::harness::accounts::with_totp;
use crate::harness::{ADA, Phone, ResultExt, TestApp, Visitor};

/// The time step of an authenticator app.
pub const STEP: Duration = Duration::from_secs(30);
pub const DAY: Duration = Duration::from_hours(24);
/// The number of wrong codes that can be tried before the back-off begins.
pub const FREE_ATTEMPTS: usize = 5;

/// A client of one application.
#[derive(Clone)]
pub struct Client {
    pub app: TestApp,
    /// The id of the application.
    pub id: String,
    pub source: SocketAddr,
    pub secret: String,
}

/// Stores an application that admits everyone, unless `settings` say otherwise.
pub async fn register(
    app: &TestApp,
    name: &str,
    mut settings: Value,
) -> Result<ApplicationCredentials, postern_management::ManagementError> {
    settings["name"] = json!(name);
    settings.as_object_mut().expect("an object").entry("who").or_insert(json!(["everyone"]));
    let fields: ApplicationFields = serde_json::from_value(settings).expect("settings");
    app.portal.organisation.management.applications().register(&fields).await
}

/// Returns the client of the application "SSH", and Ada with her authenticator app.
pub async fn ssh_and_ada() -> (Client, Visitor, Phone) {
    let app = TestApp::open().await;
    let (ada, phone) = with_totp(&app).await;
    (Client::ssh(&app).await, ada, phone)
}

/// Returns the names of the refusals in an account's activity, sorted.
pub async fn refusals(owner: &Visitor) -> Vec<&'static str> {
    let events = owner.app.portal.accounts.activity(&owner.context).await.done();
    let mut names: Vec<_> = events.into_iter().filter_map(|event| event.refusal.map(RadiusRefusal::name)).collect();
    names.sort_unstable();
    names
}

impl Client {
    /// Registers an application whose only client is `address`, unless `settings` name others.
    pub async fn add(app: &TestApp, name: &str, address: &str, mut settings: Value) -> Self {
        settings.as_object_mut().expect("an object").entry("radius_clients").or_insert(json!([address]));
        let credentials = register(app, name, settings).await.done();
        let secret = credentials.secret.expect("a shared secret").expose().clone();
        Self { app: app.clone(), id: credentials.id, source: source(address), secret }
    }

    pub async fn ssh(app: &TestApp) -> Self {
        Self::add(app, "SSH", "192.0.2.1", json!({})).await
    }

    pub async fn vpn(app: &TestApp) -> Self {
        Self::add(app, "VPN", "192.0.2.2", json!({})).await
    }

    /// Registers an application that does not require a Message-Authenticator.
    pub async fn legacy(app: &TestApp) -> Self {
        Self::add(app, "Legacy", "192.0.2.3", json!({ "require_message_authenticator": false })).await
    }

    /// Returns the same client, served by another instance.
    pub fn via(&self, app: &TestApp) -> Self {
        Self { app: app.clone(), ..self.clone() }
    }

    pub fn with_ip(&self, address: &str) -> Self {
        Self { source: source(address), ..self.clone() }
    }

    pub fn with_secret(&self, secret: &str) -> Self {
        Self { secret: secret.to_owned(), ..self.clone() }
    }

    /// Returns a new request without attributes.
    pub fn empty_request(&self, code: u8) -> Message {
        Message::new(code, self.app.random_bytes())
    }

    /// Returns a new Access-Request, which is not signed yet.
    pub fn request(&self, name: &str, password: impl AsRef<[u8]>) -> Message {
        self.empty_request(ACCESS_REQUEST).with(USER_NAME, name).with_password(password.as_ref(), &self.secret)
    }

    /// Returns a request with Ada's current code, which is not signed yet.
    pub fn right_request(&self, phone: &Phone) -> Message {
        self.request(ADA, phone.code(self.app.now()))
    }

    /// Sends a request as it is, and checks the response.
    pub async fn exchange(&self, request: &Message) -> Option<Message> {
        let response = self.app.portal.organisation.radius.respond(self.source, &request.encode()).await?;
        let message = request.check_response(&response.datagram, &self.secret);
        assert_eq!(response.is_reject, Outcome::of(Some(&message)) == Outcome::Reject);
        Some(message)
    }

    pub async fn send_unsigned(&self, request: &Message) -> Outcome {
        Outcome::of(self.exchange(request).await.as_ref())
    }

    /// Signs a request and sends it.
    pub async fn send(&self, request: &Message) -> Outcome {
        self.send_unsigned(&request.clone().signed(&self.secret)).await
    }

    pub async fn log_in(&self, name: &str, password: impl AsRef<[u8]>) -> Outcome {
        self.send(&self.request(name, password)).await
    }

    /// Sends Ada's current code.
    pub async fn log_in_with(&self, phone: &Phone) -> Outcome {
        self.send(&self.right_request(phone)).await
    }

    /// Sends wrong codes for Ada, without waiting in between.
    pub async fn guess(&self, phone: &Phone, times: usize) {
        for _ in 0..times {
            assert_eq!(self.log_in(ADA, phone.wrong_code(self.app.now())).await, Outcome::Reject);
        }
    }

    pub async fn status(&self) -> Outcome {
        self.send(&self.empty_request(STATUS_SERVER)).await
    }

    /// Sends an empty password, and returns the Access-Challenge.
    pub async fn challenge(&self, name: &str) -> Message {
        let response = self.exchange(&self.request(name, "").signed(&self.secret)).await;
        assert_eq!(Outcome::of(response.as_ref()), Outcome::Challenge);
        response.expect("a challenge")
    }

    /// Returns the request that answers a challenge, which is not signed yet.
    pub fn answer(&self, challenge: &Message, name: &str, code: &str) -> Message {
        self.request(name, code).with(STATE, challenge.values(STATE)[0])
    }

    /// Returns the errors in the application's list of refusals, sorted.
    pub async fn errors(&self) -> Vec<String> {
        let refusals = self.app.portal.organisation.management.applications().get(&self.id).await.done().refusals;
        let mut errors: Vec<_> = refusals.into_iter().map(|refusal| refusal.error).collect();
        errors.sort_unstable();
        errors
    }
}

fn source(address: &str) -> SocketAddr {
    SocketAddr::new(address.parse().expect("an address"), 49_152)
}
