//! The measured requests, and the sessions, vaults and API keys that they need.

use std::net::Ipv4Addr;

use axum::body::Bytes;
use http::header::{CONTENT_TYPE, COOKIE, HOST};
use http::{Method, Request};
use postern::platform::SystemClock;
use postern_core::port::Clock as _;
use postern_core::testing::Authenticator;
use serde_json::{Value, json};
use testkit::browser::{Answer, Browser};
use testkit::phone::Phone;
use testkit::process::Process;
use testkit::service::Service;
use testkit::smtp::SmtpServer;

use crate::load::Conversation;

/// A measured kind of request: a row of the table.
pub struct Subject {
    pub name: &'static str,
    /// How many records the floor loads from Redis, how many signatures it verifies, and how many bytes it responds with.
    pub trips: usize,
    pub signatures: usize,
    pub bytes: usize,
    what: What,
}

#[derive(Clone, Copy)]
enum What {
    /// Wrong codes of a visitor, as many as the throttle allows without a wait.
    Wrong,
    /// Correct codes of a visitor, one after the other.
    Right,
    /// Wrong codes of a client's users.
    ClientWrong,
    /// Answers of a visitor's security key.
    SecurityKey,
    /// A page requested without a session, which starts one.
    FirstVisit,
    Page(&'static str),
    /// All entries of a vault.
    Pull,
    /// What a reverse proxy asks about a request of a signed-in browser.
    Gate,
}

pub const SUBJECTS: &[Subject] = &[
    Subject { name: "POST /api/v1/totp/verify, wrong", trips: 2, signatures: 0, bytes: 20, what: What::Wrong },
    Subject { name: "POST /api/v1/hotp/verify, right", trips: 3, signatures: 0, bytes: 30, what: What::Right },
    Subject {
        name: "POST /api/v1/mfa/totp/{id}/validate, wrong",
        trips: 3,
        signatures: 0,
        bytes: 120,
        what: What::ClientWrong,
    },
    Subject {
        name: "PUT /api/v1/security-keys/authentication",
        trips: 4,
        signatures: 1,
        bytes: 60,
        what: What::SecurityKey,
    },
    Subject { name: "GET /, first visit", trips: 3, signatures: 0, bytes: 6_000, what: What::FirstVisit },
    Subject { name: "GET / of a visitor", trips: 1, signatures: 0, bytes: 6_000, what: What::Page("/") },
    Subject { name: "GET /totp of a visitor", trips: 3, signatures: 0, bytes: 6_000, what: What::Page("/totp") },
    Subject { name: "GET /api/v1/vault/totps, 100 entries", trips: 1, signatures: 0, bytes: 18_000, what: What::Pull },
    Subject { name: "GET /api/v1/forward-auth", trips: 1, signatures: 0, bytes: 0, what: What::Gate },
];

/// The settings of a portal with a gate, and the rules in its folder.
const GATE: [(&str, &str); 3] = [
    ("POSTERN_PUBLIC_ORIGIN", "https://mfa.example.org"),
    ("POSTERN_GATE_COOKIE_DOMAINS", "example.org"),
    ("POSTERN_GATE_RULES_FILE", "gate.toml"),
];
const RULES: &str = "[[rule]]\nhosts = \"*.example.org\"\nlevel = 1\n";

/// The number of wrong codes that the throttle allows without a wait.
const TRIES: usize = 5;

/// A wrong code. It is correct for about one in 300,000 secrets, which does not affect the results.
const WRONG: &str = "000000";

/// The number of sessions from one simulated network, within the limits for new sessions and new vaults.
const SESSIONS_PER_NETWORK: usize = 10;

impl Subject {
    /// Writes what a process needs for these requests, before it starts.
    pub fn configure(&self, postern: &mut Process) {
        if matches!(self.what, What::Gate) {
            std::fs::write(postern.folder().join("gate.toml"), RULES).expect("written");
            for (name, value) in GATE {
                postern.set(name, value);
            }
        }
    }

    /// Prepares the requests of a round, with new sessions for each round.
    pub async fn prepare(&self, postern: &Process, mail: &SmtpServer, round: usize) -> Vec<Conversation> {
        let (sessions, requests) = match self.what {
            What::ClientWrong => return clients_users(postern, mail, round).await,
            What::Gate => return vec![vec![asked_by_proxy(postern, mail, round).await; 500]; 32],
            What::Wrong => (400, TRIES),
            What::SecurityKey => (400, 5),
            What::Right => (200, 20),
            What::FirstVisit => (8_000, 1),
            What::Page(_) => (64, 125),
            What::Pull => (32, 60),
        };
        let mut conversations = Vec::with_capacity(sessions);
        for number in 0..sessions {
            let client = Client::new(postern, round * sessions + number);
            conversations.push(self.conversation(client, requests).await);
        }
        conversations
    }

    async fn conversation(&self, mut client: Client, requests: usize) -> Conversation {
        match self.what {
            What::Wrong => {
                let phone = client.enrol("totp").await;
                // The first code confirms the enrolment. Wrong codes before that cost more, as the portal searches for
                // their cause.
                let first = phone.code_at(SystemClock.now().unix_secs());
                client.send(Method::POST, "/api/v1/totp/verify", &json!({ "otp": first })).await.expect(200);
                let wrong = json!({ "otp": WRONG });
                vec![client.request(Method::POST, "/api/v1/totp/verify", &wrong); requests]
            }
            What::Right => {
                let codes = client.enrol("hotp").await.first_codes(requests as u64);
                let verify = |code| client.request(Method::POST, "/api/v1/hotp/verify", &json!({ "otp": code }));
                codes.iter().map(verify).collect()
            }
            What::SecurityKey => client.answers_of_key(requests).await,
            What::FirstVisit => vec![client.request(Method::GET, "/", &Value::Null); requests],
            What::Page(path) => {
                client.send(Method::GET, "/", &Value::Null).await;
                vec![client.request(Method::GET, path, &Value::Null); requests]
            }
            What::Pull => {
                let entry = |number: usize| json!({ "enc_secret": format!("{number:0>120}"), "name": format!("Shop {number}") });
                let entries: Vec<Value> = (0..100).map(entry).collect();
                client.send(Method::POST, "/api/v1/vault/totps", &json!({ "totps": entries })).await.expect(200);
                vec![client.request(Method::GET, "/api/v1/vault/totps", &Value::Null); requests]
            }
            What::ClientWrong | What::Gate => Vec::new(),
        }
    }
}

/// Creates users of a new client, each with as many wrong codes as the throttle allows without a wait.
async fn clients_users(postern: &Process, mail: &SmtpServer, round: usize) -> Vec<Conversation> {
    let program = Browser::program(postern.address, &postern.origin());
    let mut service = Service::of(&program, mail, &format!("team-{round}@example.org")).await;
    let mut conversations = Vec::new();
    for _ in 0..400 {
        let user = service.post("/totp", json!({ "label": "Byron" })).await.expect(200);
        let request = Request::post(format!("/api/v1/mfa/totp/{}/validate", user["uuid"].as_str().expect("an id")))
            .header(HOST, program.origin.trim_start_matches("http://"))
            .header("x-mfa-apikey", &service.key)
            .header("x-mfa-apisecret", &service.secret)
            .header(CONTENT_TYPE, "application/json")
            .body(Bytes::from(json!({ "code": WRONG }).to_string()));
        conversations.push(vec![request.expect("a request"); TRIES]);
    }
    conversations
}

/// Signs in, and returns what Caddy asks about a request of this browser.
async fn asked_by_proxy(postern: &Process, mail: &SmtpServer, round: usize) -> Request<Bytes> {
    const PATH: &str = "/api/v1/forward-auth";
    let mut headers = vec![
        ("x-forwarded-method", "GET".to_owned()),
        ("x-forwarded-proto", "https".to_owned()),
        ("x-forwarded-host", "wiki.example.org".to_owned()),
        ("x-forwarded-uri", "/page?a=b".to_owned()),
        ("accept", "text/html".to_owned()),
    ];
    let proxy = Browser::program(postern.address, "https://wiki.example.org");
    let ask = async |headers: &[(&str, String)]| {
        let request = proxy.request(Method::GET, PATH);
        proxy.clone().send(headers.iter().fold(request, |request, (name, value)| request.header(*name, value))).await
    };
    let mut browser = Browser::new(postern.address, GATE[0].1);
    let before = mail.received().len();
    let page = browser.open("/sign-in").await;
    let page = browser.submit(&page, "/forms/sign-in/send", &[("address", &format!("ada-{round}@example.org"))]).await;
    let subject = mail.wait_for(before + 1).await.pop().expect("a letter").subject;
    let code = subject.split(' ').find(|word| word.bytes().all(|byte| byte.is_ascii_digit())).expect("a code");
    browser.submit(&page, "/forms/sign-in/check", &[("code", code)]).await;
    let entrance = ask(&headers).await.location().expect("a location");
    browser.open(entrance.strip_prefix(GATE[0].1).expect("the portal")).await;
    let pass = "__Secure-postern-gate";
    headers.push(("cookie", format!("{pass}={}", browser.cookies[pass])));
    assert_eq!(ask(&headers).await.status, 200);
    let request = Request::get(PATH).header(HOST, "wiki.example.org");
    let request = headers.into_iter().fold(request, |request, (name, value)| request.header(name, value));
    request.body(Bytes::new()).expect("a request")
}

/// A simulated caller, in a network that it shares with few others.
struct Client {
    browser: Browser,
    network: Ipv4Addr,
    vault: String,
}

impl Client {
    fn new(postern: &Process, number: usize) -> Self {
        let network = u32::try_from(number / SESSIONS_PER_NETWORK * 256).expect("not so many");
        Self {
            browser: Browser::program(postern.address, &postern.origin()),
            network: Ipv4Addr::from(u32::from(Ipv4Addr::new(10, 0, 0, 1)) + network),
            vault: format!("vault-{number}"),
        }
    }

    /// Begins an enrolment in a new session and returns its authenticator app.
    async fn enrol(&mut self, kind: &str) -> Phone {
        self.send(Method::GET, "/", &Value::Null).await;
        let begun = self.send(Method::POST, &format!("/api/v1/{kind}"), &json!({})).await.expect(201);
        Phone::scan(begun["uri"].as_str().expect("a link"))
    }

    /// Registers a security key in a new session and returns requests with its answers.
    async fn answers_of_key(&mut self, requests: usize) -> Conversation {
        const REGISTRATION: &str = "/api/v1/security-keys/registration";
        const AUTHENTICATION: &str = "/api/v1/security-keys/authentication";
        let mut key = Authenticator { id: self.vault.clone().into_bytes(), counts: false, ..Authenticator::new(1) };
        let origin = self.browser.origin.clone();
        self.send(Method::GET, "/", &Value::Null).await;
        let asked = self.send(Method::POST, REGISTRATION, &json!({})).await.expect(200);
        self.send(Method::PUT, REGISTRATION, &key.create(&asked, &origin, |_| {})).await.expect(201);
        // The first answer raises the level, which gives the session a new id.
        let asked = self.send(Method::POST, AUTHENTICATION, &json!({})).await.expect(200);
        self.send(Method::PUT, AUTHENTICATION, &key.get(&asked, &origin, |_| {})).await.expect(200);
        let mut answers = Vec::with_capacity(requests);
        for _ in 0..requests {
            let asked = self.send(Method::POST, AUTHENTICATION, &json!({})).await.expect(200);
            answers.push(self.request(Method::PUT, AUTHENTICATION, &key.get(&asked, &origin, |_| {})));
        }
        answers
    }

    fn headers(&self) -> [(&'static str, String); 2] {
        [("x-forwarded-for", self.network.to_string()), ("x-user-hash", self.vault.clone())]
    }

    async fn send(&mut self, method: Method, path: &str, body: &Value) -> Answer {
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
            request = request.header(COOKIE, format!("postern={}", self.browser.session_id()));
        }
        let request = if body.is_null() { request } else { request.header(CONTENT_TYPE, "application/json") };
        let body = if body.is_null() { Bytes::new() } else { Bytes::from(body.to_string()) };
        request.body(body).expect("a request")
    }
}
