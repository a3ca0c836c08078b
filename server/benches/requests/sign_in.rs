//! A complete sign-in from a returning browser: three forms and four pages, with an email code over SMTP and a TOTP
//! code. Also the delivery of email codes alone, to a distant mail server.

use std::collections::BTreeMap;
use std::net::Ipv4Addr;
use std::ops::Range;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::{Duration, Instant};

use axum::body::Bytes;
use http::header::{CONTENT_TYPE, COOKIE, HOST, LOCATION, SET_COOKIE};
use http::{Method, Request, StatusCode};
use postern_core::port::Clock as _;
use postern_platform::SystemClock;
use serde_json::{Value, json};
use testkit::phone::Phone;
use testkit::process::Process;
use testkit::smtp::{Inbox, SmtpBehavior, SmtpServer};

use crate::load::{Connection, Measurement};
use crate::portal::Portal;
use crate::{CONNECTIONS, ROUNDS};

const USERS_PER_ROUND: u32 = 320;
const EMAILS_PER_ROUND: u32 = 1_000;
/// More than an instance delivers at a time, so that emails are always waiting.
const PENDING_EMAILS: usize = 64;
pub const SMTP_ROUND_TRIP: Duration = Duration::from_millis(20);
pub const FORM: &str = "application/x-www-form-urlencoded";
pub const JSON: &str = "application/json";

/// Returns the median of several rounds, each with new accounts. One request of the result is a whole sign-in.
pub async fn measure(portal: &Portal) -> Measurement {
    let mut rounds = Vec::new();
    for round in (0..).take(1 + ROUNDS) {
        let users = sign_up(portal, round * USERS_PER_ROUND..(round + 1) * USERS_PER_ROUND).await;
        rounds.push(for_each(portal, users, Step::SignIn, CONNECTIONS).await.1);
    }
    Measurement::median(&rounds[1..])
}

/// Returns the median of several rounds. One request of the result runs from asking for a code until the mail server
/// has the email.
pub async fn measure_email_delivery(portal: &Portal) -> Measurement {
    portal.mail.set_behavior(SmtpBehavior::RepliesAfter(SMTP_ROUND_TRIP));
    let mut rounds = Vec::new();
    for round in (0..).take(1 + ROUNDS) {
        let numbers = round * EMAILS_PER_ROUND..(round + 1) * EMAILS_PER_ROUND;
        let users: Vec<_> = numbers.map(|number| User::new(&portal.process, &portal.mail, number)).collect();
        let (users, _) = for_each(portal, users, Step::StartSession, CONNECTIONS).await;
        rounds.push(for_each(portal, users, Step::ReceiveCode, PENDING_EMAILS).await.1);
    }
    Measurement::median(&rounds[1..])
}

/// Creates an account with an authenticator app for each number.
pub async fn sign_up(portal: &Portal, numbers: Range<u32>) -> Vec<User> {
    let users = numbers.map(|number| User::new(&portal.process, &portal.mail, number)).collect();
    for_each(portal, users, Step::SignUp, CONNECTIONS).await.0
}

#[derive(Clone, Copy)]
enum Step {
    StartSession,
    ReceiveCode,
    SignUp,
    SignIn,
}

async fn for_each(portal: &Portal, users: Vec<User>, step: Step, connections: usize) -> (Vec<User>, Measurement) {
    let pending = Arc::new(Mutex::new(users));
    let done = Arc::new(Mutex::new(Vec::new()));
    let client = |mut connection: Connection| {
        let pending = Arc::clone(&pending);
        let done = Arc::clone(&done);
        async move {
            let next = || pending.lock().unwrap_or_else(PoisonError::into_inner).pop();
            let mut latencies = Vec::new();
            while let Some(mut user) = next() {
                let start = Instant::now();
                match step {
                    Step::StartSession => drop(user.send(&mut connection, "/", None).await),
                    Step::ReceiveCode => user.receive_code(&mut connection).await,
                    Step::SignUp => user.sign_up(&mut connection).await,
                    Step::SignIn => user.sign_in(&mut connection).await,
                }
                latencies.push(Some(start.elapsed()));
                done.lock().unwrap_or_else(PoisonError::into_inner).push(user);
            }
            latencies
        }
    };
    let measurement = portal.server.measure(portal.server.connect(connections).await.into_iter().map(client)).await;
    let users = std::mem::take(&mut *done.lock().unwrap_or_else(PoisonError::into_inner));
    (users, measurement)
}

/// A browser that does not parse HTML, which would take more CPU time than the portal needs.
pub struct User {
    host: String,
    address: String,
    network: Ipv4Addr,
    inbox: Inbox,
    cookies: BTreeMap<String, String>,
    phone: Option<Phone>,
}

impl User {
    pub fn new(postern: &Process, mail: &SmtpServer, number: u32) -> Self {
        let address = format!("user-{number}@example.org");
        Self {
            host: postern.origin().replace("http://", ""),
            network: Ipv4Addr::from(u32::from(Ipv4Addr::new(10, 0, 0, 1)) + number),
            inbox: mail.inbox(&address),
            address,
            cookies: BTreeMap::new(),
            phone: None,
        }
    }

    pub fn address(&self) -> &str {
        &self.address
    }

    pub fn phone(&self) -> &Phone {
        self.phone.as_ref().expect("an enrolment")
    }

    pub async fn sign_up(&mut self, connection: &mut Connection) {
        self.verify_email(connection).await;
        let enrolment = self.send(connection, "/api/v1/totp", Some((JSON, "{}".to_owned()))).await;
        let enrolment: Value = serde_json::from_str(&enrolment).expect("JSON");
        let phone = Phone::scan(enrolment["uri"].as_str().expect("a link"));
        let code = json!({ "otp": phone.code_at(SystemClock.now().unix_secs()) }).to_string();
        self.send(connection, "/api/v1/totp/verify", Some((JSON, code))).await;
        // Waits for the notifications about the account and the factor, so that they are not sent during the measurement.
        self.inbox.next().await;
        self.inbox.next().await;
        self.phone = Some(phone);
    }

    async fn sign_in(&mut self, connection: &mut Connection) {
        self.cookies.remove("postern");
        let page = self.verify_email(connection).await;
        // The code of the current time step may have been used for the enrolment.
        let code = self.phone().code_at(SystemClock.now().unix_secs() + 30);
        let page = self.submit(connection, &page, "/forms/sign-in/totp", &format!("code={code}")).await;
        assert!(
            page.contains("/forms/account/passkey"),
            "a sign-in with codes ends with the offer of a passkey: {page}"
        );
    }

    async fn receive_code(&mut self, connection: &mut Connection) {
        let body = json!({ "email": self.address }).to_string();
        self.send(connection, "/api/v1/otp", Some((JSON, body))).await;
        self.inbox.next().await;
    }

    async fn verify_email(&mut self, connection: &mut Connection) -> String {
        let page = self.send(connection, "/sign-in", None).await;
        let page = self.submit(connection, &page, "/forms/sign-in/send", &format!("address={}", self.address)).await;
        let code = self.inbox.next_code().await;
        self.submit(connection, &page, "/forms/sign-in/check", &format!("code={code}")).await
    }

    async fn submit(&mut self, connection: &mut Connection, page: &str, action: &str, field: &str) -> String {
        let token = page.split_once(r#"name="submission" value=""#).and_then(|(_, rest)| rest.split('"').next());
        let body = format!("submission={}&{field}", token.expect("a submission token"));
        self.send(connection, action, Some((FORM, body))).await
    }

    /// Posts a body with its media type, or else gets a page. Follows redirects within the portal, and
    /// returns the body, or the URL of a redirect to another site.
    pub async fn send(&mut self, connection: &mut Connection, path: &str, mut body: Option<(&str, String)>) -> String {
        let mut path = path.to_owned();
        loop {
            let cookies: Vec<_> = self.cookies.iter().map(|(name, value)| format!("{name}={value}")).collect();
            let request = Request::builder().uri(&path).header(HOST, &self.host).header(COOKIE, cookies.join("; "));
            let request = request.header("x-forwarded-for", self.network.to_string()).header("sec-fetch-site", "none");
            let request = match body.take() {
                Some((media_type, body)) => {
                    request.method(Method::POST).header(CONTENT_TYPE, media_type).body(body.into())
                }
                None => request.body(Bytes::new()),
            };
            let response = connection.send(request.expect("a request")).await;
            let lines = response.headers().get_all(SET_COOKIE).iter();
            let cookies = lines.filter_map(|line| line.to_str().ok()?.split(';').next()?.split_once('='));
            self.cookies.extend(cookies.map(|(name, value)| (name.to_owned(), value.to_owned())));
            if response.status() != StatusCode::SEE_OTHER {
                assert!(response.status().is_success(), "{path}: {response:?}");
                return String::from_utf8_lossy(response.body()).into_owned();
            }
            response.headers()[LOCATION].to_str().expect("a path").clone_into(&mut path);
            if !path.starts_with('/') {
                return path;
            }
        }
    }
}
