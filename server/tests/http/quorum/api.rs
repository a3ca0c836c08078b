//! `/api/v1/quorum`: splitting a TOTP secret, collecting shares and generating codes without storing plaintext.

use std::net::SocketAddr;
use std::sync::Arc;

use data_encoding::{BASE32_NOPAD, BASE64URL_NOPAD};
use reqwest::Method;
use serde_json::{Value, json};
use testkit::Phone;
use testkit::app::{Backend, TestApp};
use testkit::browser::{Browser, TestResponse};
use testkit::faulty_store::{FailureMode, FaultyStore};
use testkit::on_each_store;
use testkit::portal::TestPortal;
use tokio::task::JoinSet;

pub const KEY: &str = "GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ";
pub const URI: &str = "otpauth://totp/Cloud:root?secret=GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ&issuer=Cloud&algorithm=SHA256&digits=8&period=60";

/// Returns an authenticator app with [`KEY`] and further parameters of its URI.
pub fn phone_with(parameters: &str) -> Phone {
    Phone::scan(&format!("otpauth://totp/root?secret={KEY}&{parameters}"))
}

/// Returns the expected TOTP code for [`URI`] at `unix_time`.
pub fn expected_totp(unix_time: u64) -> String {
    Phone::scan(URI).code_at(unix_time)
}

/// Encrypts text to an armored age file with the library. The system tests use the `age` program instead.
#[expect(deprecated, reason = "quorums use X25519 keys, which age deprecates")]
pub fn age_encrypt(text: &str, tek: &str) -> String {
    let recipient: age::x25519::Recipient = tek.parse().expect("a recipient");
    age::encrypt_and_armor(&recipient, text.as_bytes()).expect("a file")
}

/// A client of the quorum API, which sends JSON or forms.
#[derive(Clone)]
pub struct Custodian {
    pub http: Browser,
    pub forms: bool,
    /// The value of `X-Forwarded-For`.
    pub network: Option<String>,
}

/// The id and key pair returned when a quorum session is created.
#[derive(Clone)]
pub struct Session {
    pub id: String,
    pub private: String,
    pub tek: String,
}

impl Custodian {
    pub fn new(app: &TestApp) -> Self {
        Self { http: app.api_client(), forms: false, network: None }
    }

    fn at(&self, address: SocketAddr) -> Self {
        Self { http: self.http.at(address), ..self.clone() }
    }

    pub async fn send(&mut self, method: Method, route: &str, body: &Value) -> TestResponse {
        let path = format!("/api/v1/quorum{route}");
        let request = self.http.request(method.clone(), &path);
        let request = match body {
            Value::Null => request,
            body if self.forms => request.form(&fields(body)),
            body => request.json(body),
        };
        let request = self.network.iter().fold(request, |request, from| request.header("x-forwarded-for", from));
        let response = self.http.send(request).await;
        assert!(response.cookies().is_empty(), "unexpected cookie: {response:?}");
        self.http.assert_documented(&method, &path, &response).await;
        response
    }

    pub async fn post(&mut self, route: &str, body: Value) -> TestResponse {
        self.send(Method::POST, route, &body).await
    }

    pub async fn deal(&mut self, threshold: u64, size: u64) -> Vec<String> {
        let split = self.post("/shares", json!({ "secret_key": URI, "shares": size, "threshold": threshold })).await;
        let split = split.expect(200);
        let shares: Vec<String> = serde_json::from_value(split["shares"].clone()).expect("lines");
        let prefix = split["prefix"].as_str().expect("a prefix");
        for (index, share) in shares.iter().enumerate() {
            assert!(share.starts_with(&format!("{prefix}${}$", index + 1)), "{share}");
        }
        shares
    }

    pub async fn open_session(&mut self, first: &str) -> Session {
        let creation = self.post("/sessions", json!({ "first_share": first })).await.expect(200);
        let text = |name: &str| creation[name].as_str().unwrap_or_else(|| panic!("no {name}: {creation}")).to_owned();
        Session { id: text("id"), private: text("private"), tek: text("tek") }
    }

    pub async fn join(&mut self, session: &Session, share: &str) -> TestResponse {
        self.post(&format!("/sessions/{}/shares", session.id), json!({ "share": share })).await
    }

    pub async fn join_encrypted(&mut self, session: &Session, text: &str) -> TestResponse {
        let body = json!({ "encrypted_share": age_encrypt(text, &session.tek) });
        self.post(&format!("/sessions/{}/shares", session.id), body).await
    }

    pub async fn progress(&mut self, session: &Session) -> TestResponse {
        self.send(Method::GET, &format!("/sessions/{}", session.id), &Value::Null).await
    }

    pub async fn code(&mut self, session: &Session) -> TestResponse {
        self.post(&format!("/sessions/{}/totp", session.id), json!({ "private": session.private })).await
    }

    pub async fn end(&mut self, session: &Session) -> TestResponse {
        let body = json!({ "private": session.private });
        self.send(Method::DELETE, &format!("/sessions/{}", session.id), &body).await
    }
}

/// Converts a JSON object to form fields. Arrays become repeated fields.
fn fields(body: &Value) -> Vec<(String, String)> {
    let text = |value: &Value| value.as_str().map_or_else(|| value.to_string(), str::to_owned);
    let members = body.as_object().expect("an object").iter();
    let pairs = members.flat_map(|(name, value)| match value {
        Value::Array(items) => items.iter().map(|item| (name.clone(), text(item))).collect(),
        value => vec![(name.clone(), text(value))],
    });
    pairs.collect()
}

#[track_caller]
pub fn assert_joined(response: &TestResponse) {
    assert_eq!((response.status, response.body.as_str()), (200, "share joined"));
}

#[track_caller]
pub fn assert_queued(response: &TestResponse) {
    assert_eq!((response.status, response.body.as_str()), (202, "share waiting"));
}

/// Asserts that the store contains neither the TOTP key, a share nor the session's private key.
fn assert_not_stored(app: &TestApp, shares: &[String], session: Option<&Session>, step: &str) {
    let stored = app.dump_store();
    let mut secrets = vec![KEY.as_bytes().to_vec(), BASE32_NOPAD.decode(KEY.as_bytes()).expect("a key")];
    for share in shares {
        let data = share.rsplit('$').next().expect("data");
        secrets.push(data.as_bytes()[80..].to_vec());
        let bytes = BASE64URL_NOPAD.decode(data.as_bytes()).expect("base64url");
        secrets.push(bytes[52..bytes.len() - 4].to_vec());
    }
    secrets.extend(session.map(|session| session.private.clone().into_bytes()));
    for secret in secrets {
        let found = stored.windows(secret.len()).any(|window| window == secret);
        assert!(!found, "after {step}: {}", String::from_utf8_lossy(&secret));
    }
}

async fn run_quorum(app: &TestApp, forms: bool) {
    let mut ada = Custodian { forms, ..Custodian::new(app) };
    let shares = ada.deal(3, 5).await;
    assert_not_stored(app, &shares, None, "the deal");
    let creation = json!({ "first_share": shares[4], "ttl": 600, "shares": 5, "threshold": 3 });
    let creation = ada.post("/sessions", creation).await.expect(200);
    assert_eq!(creation["threshold"], 3);
    let text = |name: &str| creation[name].as_str().expect("text").to_owned();
    let session = Session { id: text("id"), private: text("private"), tek: text("tek") };
    assert_not_stored(app, &shares, Some(&session), "the session creation");
    let rejected = ada.code(&session).await.problem(409, "incomplete");
    assert_eq!(rejected["detail"], "1 of 3 custodians have approved.");
    assert_joined(&ada.join(&session, &shares[0]).await);
    assert_not_stored(app, &shares, Some(&session), "a share");
    assert_queued(&ada.join_encrypted(&session, &shares[2]).await);
    assert_not_stored(app, &shares, Some(&session), "an encrypted share");
    let progress = ada.progress(&session).await.expect(200);
    let expected = json!({
        "complete": false, "prefix": shares[0][..8], "provided": 2, "waiting": 1, "threshold": 3,
        "expires_at": creation["expires_at"],
    });
    assert_eq!(progress, expected);
    let code = ada.code(&session).await.expect(200);
    assert_eq!(code["totp"], expected_totp(app.unix_time()));
    assert_eq!(code["expires_in"], 60 - app.unix_time() % 60);
    assert_not_stored(app, &shares, Some(&session), "the code");
    assert_eq!(ada.progress(&session).await.expect(200)["complete"], true);
    app.advance(60);
    assert_eq!(ada.code(&session).await.expect(200)["totp"], expected_totp(app.unix_time()), "a fresh one");
    ada.end(&session).await.expect(204);
    assert_not_stored(app, &shares, Some(&session), "the end");
    ada.code(&session).await.problem(410, "quorum-over");
    ada.progress(&session).await.problem(410, "quorum-over");
    ada.join(&session, &shares[1]).await.problem(410, "quorum-over");
    app.advance(2 * 86_400);
    ada.progress(&session).await.problem(404, "no-quorum-session");
}

on_each_store! {
    async fn quorum_flow_with_json_bodies_stores_no_plaintext_secrets(backend: Backend) {
        run_quorum(&TestApp::open(backend).await, false).await;
    }

    async fn quorum_flow_with_form_bodies_stores_no_plaintext_secrets(backend: Backend) {
        run_quorum(&TestApp::open(backend).await, true).await;
    }

    async fn invalid_shares_are_rejected_and_valid_ones_complete_quorum(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut ada = Custodian::new(&app);
        let shares = ada.deal(2, 3).await;
        let others = ada.deal(2, 3).await;
        let session = ada.open_session(&shares[0]).await;

        // Corrupt an inner character. Changing the last one could produce invalid base64 instead.
        let (start, end) = shares[1].split_at(shares[1].len() - 8);
        let damaged = format!("{start}{}{}", if end.starts_with('A') { 'B' } else { 'A' }, &end[1..]);
        for (bad, status, code, message) in [
            (damaged.as_str(), 400, "not-a-share", "a character is wrong"),
            (&shares[1][..60], 400, "not-a-share", "seems to be missing"),
            (&shares[1].replace("$2$", "$0$"), 400, "not-a-share", "between 1 and 255"),
            (&shares[1].replace("$2$", "$3$"), 400, "not-a-share", "inconsistent"),
            ("", 400, "not-a-share", "Expected a share"),
            (&shares[0], 409, "share-twice", "Share 1 was already submitted"),
            (&others[1], 409, "other-group", "different groups"),
        ] {
            for forms in [false, true] {
                let rejected = Custodian { forms, ..ada.clone() }.join(&session, bad).await.problem(status, code);
                assert!(rejected["detail"].as_str().expect("a string").contains(message), "{bad}: {rejected}");
            }
        }

        let route = format!("/sessions/{}/shares", session.id);
        for body in [json!({}), json!({ "share": shares[1], "encrypted_share": "x" }), json!({ "share": null })] {
            ada.post(&route, body).await.problem(400, "malformed");
        }
        for file in ["", "junk", "-----BEGIN AGE ENCRYPTED FILE-----\nAAAA\n-----END AGE ENCRYPTED FILE-----"] {
            ada.post(&route, json!({ "encrypted_share": file })).await.problem(400, "not-a-share");
        }

        // Invalid encrypted shares are detected and dropped only at decryption.
        for text in ["junk", others[1].as_str(), shares[0].as_str()] {
            let from = Some(format!("192.0.2.{}", text.len() % 250));
            assert_queued(&Custodian { network: from, ..ada.clone() }.join_encrypted(&session, text).await);
        }
        ada.code(&session).await.problem(409, "incomplete");
        let progress = ada.progress(&session).await.expect(200);
        assert_eq!((&progress["provided"], &progress["waiting"]), (&json!(1), &json!(0)));

        assert_joined(&ada.join(&session, &shares[2]).await);
        assert_eq!(ada.code(&session).await.expect(200)["totp"], expected_totp(app.unix_time()));
    }

    async fn invalid_parameters_for_splitting_a_secret_or_starting_a_session_are_rejected(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut ada = Custodian::new(&app);
        let key = "age1ql3z7hjy54pw3hyww5ayyfg7zqgvc7w3j2elw8zmrj2kg5sfn9aqmcac8p";
        let body = |secret: &str, shares: u64, threshold: u64, recipients: Value| {
            json!({ "secret_key": secret, "shares": shares, "threshold": threshold, "recipients": recipients })
        };

        for (body, code) in [
            (body(KEY, 5, 1, json!([])), "bad-setting"),
            (body(KEY, 256, 2, json!([])), "bad-setting"),
            (body(KEY, 1, 1, json!([])), "bad-setting"),
            (body(KEY, 2, 3, json!([])), "bad-setting"),
            (body("otpauth://hotp/A?secret=GEZDGNBVGY3TQOJQ&counter=0", 2, 2, json!([])), "not-a-secret"),
            (body("1", 2, 2, json!([])), "not-a-secret"),
            (body(KEY, 2, 2, json!([key])), "not-a-recipient"),
            (body(KEY, 2, 2, json!([key, "age1nobody"])), "not-a-recipient"),
        ] {
            for forms in [false, true] {
                Custodian { forms, ..ada.clone() }.post("/shares", body.clone()).await.problem(400, code);
            }
        }

        let with_note = json!({ "secret_key": KEY, "shares": 2, "threshold": 2, "note": "a\nb" });
        ada.post("/shares", with_note).await.problem(400, "bad-setting");

        let shares = ada.deal(2, 3).await;
        for ttl in [59, 86_401] {
            ada.post("/sessions", json!({ "first_share": shares[0], "ttl": ttl })).await.problem(400, "bad-setting");
        }

        let other = json!({ "first_share": shares[0], "shares": 5, "threshold": 2 });
        let rejected = ada.post("/sessions", other).await.problem(422, "other-numbers");
        assert_eq!(rejected["detail"], "The share belongs to a group of 3 with a threshold of 2.");
    }

    async fn form_bodies_are_validated_as_strictly_as_json(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut ada = Custodian::new(&app);
        let session = ada.open_session(&ada.clone().deal(2, 2).await[0]).await;
        let join = format!("/sessions/{}/shares", session.id);
        let code = format!("/sessions/{}/totp", session.id);

        for (route, body, code) in [
            ("/shares", "secret_key=A&shares=5&threshold=3&shares=5", "malformed"),
            ("/shares", "secret_key=A&secret_key=A&shares=5&threshold=3", "malformed"),
            ("/shares", "secret_key=A&shares=five&threshold=3", "malformed"),
            ("/shares", "secret_key=A&shares=&threshold=3", "malformed"),
            ("/shares", "secret_key=A&threshold=3", "malformed"),
            ("/shares", "", "malformed"),
            ("/shares", "{\"secret_key\":\"A\"}", "malformed"),
            ("/shares", "secret_key=%00&shares=5&threshold=3", "not-a-secret"),
            ("/sessions", "first_share=%ff", "malformed"),
            ("/sessions", "first_share=a&first_share=a", "malformed"),
            ("/sessions", "first_share[]=a", "malformed"),
            ("/sessions", "first_share=a&ttl=60.0", "malformed"),
            (&join, "share=a&share=a", "malformed"),
            (&join, "share=a&encrypted_share=a", "malformed"),
            (&code, "private=a&private=a", "malformed"),
            (&code, "other=a", "malformed"),
        ] {
            let request = ada.http.request(Method::POST, &format!("/api/v1/quorum{route}")).body(body);
            let response = ada.http.send(request.header("content-type", "application/x-www-form-urlencoded")).await;
            response.problem(400, code);
        }

        let request = ada.http.request(Method::POST, "/api/v1/quorum/shares").body("secret_key=A");
        let rejected = ada.http.send(request.header("content-type", "multipart/form-data; boundary=x")).await;
        let rejected = rejected.problem(415, "media-type");
        assert!(rejected["detail"].as_str().expect("a string").contains("x-www-form-urlencoded"), "{rejected}");
        assert_eq!(ada.progress(&session).await.expect(200)["provided"], 1);
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn shares_sent_concurrently_to_two_processes_count_once_each() {
    let mut app = TestApp::open(Backend::redis()).await;
    let second = app.spawn_process();
    let mut ada = Custodian::new(&app);
    let shares = ada.deal(20, 20).await;
    let session = ada.open_session(&shares[0]).await;

    let mut tasks = JoinSet::new();
    for (index, share) in shares.iter().enumerate().skip(1) {
        let mut custodian = if index % 2 == 0 { ada.clone() } else { ada.at(second) };
        let session = session.clone();
        let share = share.clone();
        // Each share is sent twice and counts once.
        tasks.spawn(async move {
            assert_joined(&custodian.join(&session, &share).await);
            custodian.join(&session, &share).await.problem(409, "share-twice");
        });
    }
    tasks.join_all().await;

    assert_eq!(ada.progress(&session).await.expect(200)["provided"], 20);
    let expected = expected_totp(app.unix_time());
    for custodian in [ada.clone(), ada.at(second)] {
        assert_eq!(custodian.clone().code(&session).await.expect(200)["totp"], expected);
    }

    ada.at(second).end(&session).await.expect(204);
    ada.code(&session).await.problem(410, "quorum-over");
}

mod slow {
    use super::*;

    #[tokio::test]
    async fn retried_share_is_counted_once_after_store_failure() {
        for mode in [FailureMode::Unavailable, FailureMode::ReplyLost] {
            for call in 0.. {
                let store = Arc::new(FaultyStore::default());
                let portal = TestPortal::new(store.clone(), false).await;
                let http = portal.browser().await;
                let mut ada = Custodian { http, forms: false, network: None };
                let shares = ada.deal(3, 3).await;
                let session = ada.open_session(&shares[0]).await;
                assert_queued(&ada.join_encrypted(&session, &shares[1]).await);

                store.fail_at(call, mode);
                let joined = ada.join(&session, &shares[2]).await;
                let code = ada.code(&session).await;
                let triggered = store.disarm();

                for response in [&joined, &code] {
                    assert!([200, 409, 503].contains(&response.status), "{mode:?} at {call}: {response:?}");
                }
                assert_eq!(triggered, joined.status == 503 || code.status == 503, "{mode:?} at {call}");

                let repeated = ada.join(&session, &shares[2]).await;
                assert!(repeated.status == 200 || repeated.body.contains("share-twice"), "{repeated:?}");
                let expected = expected_totp(portal.now());
                assert_eq!(ada.code(&session).await.expect(200)["totp"], expected, "{mode:?} at {call}");
                assert_eq!(ada.progress(&session).await.expect(200)["provided"], 3);

                if !triggered {
                    break;
                }
            }
        }
    }
}
