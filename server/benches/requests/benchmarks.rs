//! The measured requests, and the sessions, vaults and API keys that they need.

use std::net::Ipv4Addr;

use axum::body::Bytes;
use futures::{StreamExt as _, stream};
use http::header::{CONTENT_TYPE, COOKIE, HOST};
use http::{Method, Request};
use postern_core::port::Clock as _;
use postern_platform::SystemClock;
use postern_testing::Authenticator;
use serde_json::{Value, json};
use testkit::Phone;
use testkit::browser::{Browser, TestResponse};
use testkit::process::Process;
use testkit::service::Service;
use testkit::smtp::SmtpServer;

use crate::floor::Cryptography;
use crate::load::{Connection, RequestSequence};
use crate::{CONNECTIONS, gate, oidc};

/// One row of the results table.
pub struct Benchmark {
    pub name: &'static str,
    /// The number of Redis round trips that the baseline server makes per request.
    pub round_trips: usize,
    pub cryptography: Cryptography,
    pub bytes: usize,
    scenario: Scenario,
}

#[derive(Clone, Copy)]
enum Scenario {
    /// Wrong TOTP codes, staying below the throttling threshold.
    WrongCode,
    /// Consecutive valid HOTP codes.
    ValidCode,
    /// Wrong TOTP codes sent through the MFA API.
    MfaApiWrongCode,
    /// WebAuthn assertions.
    Passkey,
    /// A page load that creates a session.
    FirstVisit(&'static str),
    Page(&'static str),
    /// Downloads of all vault entries.
    VaultPull,
    /// Forward-auth requests for a signed-in browser.
    ForwardAuth,
    /// OpenID Connect token requests, each of which rotates a refresh token and signs an ID token.
    Refresh,
    Userinfo,
}

pub const WRONG_CODE: Benchmark = Benchmark {
    name: "POST /api/v1/totp/verify, wrong",
    round_trips: 2,
    cryptography: Cryptography::None,
    bytes: 20,
    scenario: Scenario::WrongCode,
};

pub const RIGHT_CODE: Benchmark = Benchmark {
    name: "POST /api/v1/hotp/verify, right",
    round_trips: 3,
    cryptography: Cryptography::None,
    bytes: 30,
    scenario: Scenario::ValidCode,
};

pub const PAGE: Benchmark = Benchmark {
    name: "GET / of a visitor",
    round_trips: 1,
    cryptography: Cryptography::None,
    bytes: 6_000,
    scenario: Scenario::Page("/"),
};

pub const GATE: Benchmark = Benchmark {
    name: "GET /api/v1/forward-auth",
    round_trips: 1,
    cryptography: Cryptography::None,
    bytes: 0,
    scenario: Scenario::ForwardAuth,
};

pub const USERINFO: Benchmark = Benchmark {
    name: "GET /oidc/userinfo",
    round_trips: 2,
    cryptography: Cryptography::None,
    bytes: 170,
    scenario: Scenario::Userinfo,
};

pub const BENCHMARKS: &[Benchmark] = &[
    WRONG_CODE,
    RIGHT_CODE,
    Benchmark {
        name: "POST /api/v1/mfa/totp/{id}/validate, wrong",
        round_trips: 3,
        cryptography: Cryptography::None,
        bytes: 120,
        scenario: Scenario::MfaApiWrongCode,
    },
    Benchmark {
        name: "PUT /api/v1/security-keys/authentication",
        round_trips: 4,
        cryptography: Cryptography::VerifyP256,
        bytes: 60,
        scenario: Scenario::Passkey,
    },
    Benchmark {
        name: "GET /, first visit",
        round_trips: 3,
        cryptography: Cryptography::None,
        bytes: 6_000,
        scenario: Scenario::FirstVisit("/"),
    },
    Benchmark {
        name: "GET /sign-in, first visit",
        round_trips: 2,
        cryptography: Cryptography::None,
        bytes: 6_000,
        scenario: Scenario::FirstVisit("/sign-in"),
    },
    PAGE,
    Benchmark {
        name: "GET /totp of a visitor",
        round_trips: 2,
        cryptography: Cryptography::None,
        bytes: 6_000,
        scenario: Scenario::Page("/totp"),
    },
    Benchmark {
        name: "GET /sign-in of a visitor",
        round_trips: 3,
        cryptography: Cryptography::None,
        bytes: 6_000,
        scenario: Scenario::Page("/sign-in"),
    },
    Benchmark {
        name: "GET /api/v1/vault/totps, 100 entries",
        round_trips: 1,
        cryptography: Cryptography::None,
        bytes: 18_000,
        scenario: Scenario::VaultPull,
    },
    GATE,
    Benchmark {
        name: "POST /oidc/token, refresh",
        round_trips: 5,
        cryptography: Cryptography::SignRs256,
        bytes: 1_200,
        scenario: Scenario::Refresh,
    },
    USERINFO,
];

/// Failed attempts allowed before backoff starts.
pub const FREE_ATTEMPTS: usize = 5;

/// A wrong code. It is correct for about one in 300,000 secrets, which does not affect the results.
pub const WRONG_DIGITS: &str = "000000";

/// Low enough to stay within the per-network rate limits on creating sessions and vaults.
const SESSIONS_PER_NETWORK: usize = 10;

impl Benchmark {
    /// Applies the settings that this benchmark needs. Call before starting the server.
    pub fn configure(&self, postern: &mut Process) {
        if matches!(self.scenario, Scenario::ForwardAuth) {
            gate::configure_with_rules(postern);
        }
    }

    /// Prepares the requests of a round, with new sessions. They take about a second to serve.
    pub async fn prepare(&self, postern: &Process, mail: &SmtpServer, round: usize) -> Vec<RequestSequence> {
        let (sessions, requests) = match self.scenario {
            Scenario::MfaApiWrongCode => return mfa_api_requests(postern, mail, round).await,
            Scenario::ForwardAuth => return auth_requests(postern, mail, round).await,
            Scenario::Refresh => return oidc::refresh_requests(postern, mail, round).await,
            Scenario::Userinfo => return oidc::userinfo_requests(postern, mail, round).await,
            Scenario::WrongCode => (600, FREE_ATTEMPTS),
            Scenario::Passkey => (160, 5),
            Scenario::ValidCode => (96, 20),
            Scenario::FirstVisit(_) => (3_200, 1),
            Scenario::Page(_) => (200, 16),
            Scenario::VaultPull => (32, 60),
        };

        let browser = Browser::api_client(postern.address, &postern.origin());
        let clients = (0..sessions).map(|number| Client::new(browser.clone(), round * sessions + number));
        stream::iter(clients).map(|client| self.sequence(client, requests)).buffered(CONNECTIONS).collect().await
    }

    /// Returns the request with which a new browser opens the front page.
    pub fn first_visit(postern: &Process) -> RequestSequence {
        let browser = Browser::api_client(postern.address, &postern.origin());
        vec![Client::new(browser, 0).request(Method::GET, "/", &Value::Null)]
    }

    async fn sequence(&self, mut client: Client, requests: usize) -> RequestSequence {
        match self.scenario {
            Scenario::WrongCode => {
                let phone = client.enrol("totp").await;
                // Confirms the enrolment first. While it is pending, wrong codes are slower because the server tries to
                // diagnose them.
                let first = phone.code_at(SystemClock.now().unix_secs());
                client.send(Method::POST, "/api/v1/totp/verify", &json!({ "otp": first })).await.expect(200);
                let wrong = json!({ "otp": WRONG_DIGITS });
                vec![client.request(Method::POST, "/api/v1/totp/verify", &wrong); requests]
            }
            Scenario::ValidCode => {
                let codes = client.enrol("hotp").await.first_codes(requests as u64);
                let verify = |code| client.request(Method::POST, "/api/v1/hotp/verify", &json!({ "otp": code }));
                codes.iter().map(verify).collect()
            }
            Scenario::Passkey => client.assertion_requests(requests).await,
            Scenario::FirstVisit(path) => vec![client.request(Method::GET, path, &Value::Null); requests],
            Scenario::Page(path) => {
                client.send(Method::GET, "/", &Value::Null).await;
                vec![client.request(Method::GET, path, &Value::Null); requests]
            }
            Scenario::VaultPull => {
                let entry = |number: usize| json!({ "enc_secret": format!("{number:0>120}"), "name": format!("Shop {number}") });
                let entries: Vec<Value> = (0..100).map(entry).collect();
                client.send(Method::POST, "/api/v1/vault/totps", &json!({ "totps": entries })).await.expect(200);
                vec![client.request(Method::GET, "/api/v1/vault/totps", &Value::Null); requests]
            }
            Scenario::MfaApiWrongCode | Scenario::ForwardAuth | Scenario::Refresh | Scenario::Userinfo => Vec::new(),
        }
    }
}

/// Registers an API key and returns `FREE_ATTEMPTS` wrong-code requests for each of its users.
async fn mfa_api_requests(postern: &Process, mail: &SmtpServer, round: usize) -> Vec<RequestSequence> {
    let api_client = Browser::api_client(postern.address, &postern.origin());
    let service = Service::register(&api_client, mail, &format!("team-{round}@example.org")).await;
    let post = |route: &str, body: Value| {
        Request::post(format!("/api/v1/mfa{route}"))
            .header(HOST, api_client.origin.trim_start_matches("http://"))
            .header("x-mfa-apikey", &service.key)
            .header("x-mfa-apisecret", &service.secret)
            .header(CONTENT_TYPE, "application/json")
            .body(Bytes::from(body.to_string()))
            .expect("a request")
    };

    let mut connection = Connection::open(postern.address).await;
    let mut sequences = Vec::new();
    for _ in 0..240 {
        let response = connection.send(post("/totp", json!({ "label": "Byron" }))).await;
        let user: Value = serde_json::from_slice(response.body()).expect("JSON");
        let route = format!("/totp/{}/validate", user["uuid"].as_str().expect("an id"));
        sequences.push(vec![post(&route, json!({ "code": WRONG_DIGITS })); FREE_ATTEMPTS]);
    }
    sequences
}

/// Returns the forward-auth requests of a new account.
async fn auth_requests(postern: &Process, mail: &SmtpServer, round: usize) -> Vec<RequestSequence> {
    let mut browser = gate::sign_in(postern, mail, &format!("ada-{round}@example.org")).await;
    vec![vec![gate::forward_auth_request(postern, &mut browser).await; 300]; 32]
}

/// A simulated user. Users are spread over IP networks to avoid rate limits.
struct Client {
    browser: Browser,
    network: Ipv4Addr,
    vault: String,
}

impl Client {
    fn new(browser: Browser, number: usize) -> Self {
        let network = u32::try_from(number / SESSIONS_PER_NETWORK * 256).expect("fits in u32");
        Self {
            browser,
            network: Ipv4Addr::from(u32::from(Ipv4Addr::new(10, 0, 0, 1)) + network),
            vault: format!("vault-{number}"),
        }
    }

    /// Begins an enrolment in a new session and returns its authenticator app.
    async fn enrol(&mut self, kind: &str) -> Phone {
        self.send(Method::GET, "/", &Value::Null).await;
        let enrolment = self.send(Method::POST, &format!("/api/v1/{kind}"), &json!({})).await.expect(201);
        Phone::scan(enrolment["uri"].as_str().expect("a link"))
    }

    /// Registers a security key in a new session and returns requests with its assertions.
    async fn assertion_requests(&mut self, requests: usize) -> RequestSequence {
        const REGISTRATION: &str = "/api/v1/security-keys/registration";
        const AUTHENTICATION: &str = "/api/v1/security-keys/authentication";
        let mut key =
            Authenticator { id: self.vault.clone().into_bytes(), increments_counter: false, ..Authenticator::new(1) };
        let origin = self.browser.origin.clone();
        self.send(Method::GET, "/", &Value::Null).await;
        let options = self.send(Method::POST, REGISTRATION, &json!({})).await.expect(200);
        self.send(Method::PUT, REGISTRATION, &key.create(&options, &origin, |_| {})).await.expect(201);
        // The first assertion raises the assurance level, which rotates the session id.
        let options = self.send(Method::POST, AUTHENTICATION, &json!({})).await.expect(200);
        self.send(Method::PUT, AUTHENTICATION, &key.get(&options, &origin, |_| {})).await.expect(200);
        let mut assertions = Vec::with_capacity(requests);
        for _ in 0..requests {
            let options = self.send(Method::POST, AUTHENTICATION, &json!({})).await.expect(200);
            assertions.push(self.request(Method::PUT, AUTHENTICATION, &key.get(&options, &origin, |_| {})));
        }
        assertions
    }

    fn headers(&self) -> [(&'static str, String); 2] {
        [("x-forwarded-for", self.network.to_string()), ("x-user-hash", self.vault.clone())]
    }

    async fn send(&mut self, method: Method, path: &str, body: &Value) -> TestResponse {
        let request = self.browser.request(method, path);
        let request = if body.is_null() { request } else { request.json(body) };
        let request = self.headers().into_iter().fold(request, |request, (name, value)| request.header(name, value));
        self.browser.send(request).await
    }

    /// Builds the request that `send` would send, for the load generator.
    fn request(&self, method: Method, path: &str, body: &Value) -> Request<Bytes> {
        let host = self.browser.origin.trim_start_matches("http://");
        let mut request = Request::builder().method(method).uri(path).header(HOST, host);
        for (name, value) in self.headers() {
            request = request.header(name, value);
        }
        if !self.browser.session_id().is_empty() {
            request =
                request.header(COOKIE, format!("{}={}", self.browser.session_cookie(), self.browser.session_id()));
        }
        let request = if body.is_null() { request } else { request.header(CONTENT_TYPE, "application/json") };
        let body = if body.is_null() { Bytes::new() } else { Bytes::from(body.to_string()) };
        request.body(body).expect("a request")
    }
}
