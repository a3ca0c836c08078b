//! Complete sign-ins from a returning browser, and the delivery of email codes alone, to a distant mail server.

use std::collections::BTreeMap;
use std::net::Ipv4Addr;
use std::ops::Range;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::{Duration, Instant};

use axum::body::Bytes;
use http::header::{CONTENT_TYPE, COOKIE, HOST, LOCATION, SET_COOKIE};
use http::{Method, Request, Response, StatusCode};
use postern_core::port::Clock as _;
use postern_platform::SystemClock;
use postern_testing::Authenticator;
use postern_web::session::cookies;
use serde_json::{Value, json};
use testkit::Phone;
use testkit::process::Process;
use testkit::smtp::{Inbox, SmtpBehavior, SmtpServer};
use tokio::time::sleep;
use url::form_urlencoded;

use crate::deployment::Deployment;
use crate::load::{Connection, Measurement};
use crate::{CONNECTIONS, SETTLING_TIME};

const USERS_PER_ROUND: u32 = 192;
const EMAILS_PER_ROUND: u32 = 640;
/// More than an instance delivers at a time, so that emails are always waiting.
const PENDING_EMAILS: usize = 64;
pub const SMTP_ROUND_TRIP: Duration = Duration::from_millis(20);
pub const FORM: &str = "application/x-www-form-urlencoded";
pub const JSON: &str = "application/json";

/// What an account has besides its email address.
#[derive(Clone, Copy)]
pub enum Factor {
    /// A sign-in takes four pages, three forms and an email.
    Totp,
    /// A sign-in takes two pages, the request for options and one form.
    Passkey,
}

/// Measures one round with new accounts. In the result, each whole sign-in counts as one request.
pub async fn measure(portal: &Deployment, factor: Factor, round: usize) -> Measurement {
    let users = sign_up(portal, user_numbers(round, USERS_PER_ROUND), factor).await;
    for_each(portal, users, Step::SignIn(factor), CONNECTIONS).await.1
}

/// Runs a round, and returns the Redis commands per sign-in, including those of background tasks.
pub async fn count_commands(portal: &Deployment, factor: Factor, round: usize) -> f64 {
    let users = sign_up(portal, user_numbers(round, USERS_PER_ROUND), factor).await;
    sleep(SETTLING_TIME).await;

    let sign_ins = async {
        for_each(portal, users, Step::SignIn(factor), CONNECTIONS).await;
        sleep(SETTLING_TIME).await;
    };
    f64::from(portal.count_commands(sign_ins).await) / f64::from(USERS_PER_ROUND)
}

/// Measures one round. In the result, one "request" lasts from asking for a code until the mail server has the email.
pub async fn measure_email_delivery(portal: &Deployment, round: usize) -> Measurement {
    portal.mail.set_behavior(SmtpBehavior::RepliesAfter(SMTP_ROUND_TRIP));
    let users = start_sessions(portal, user_numbers(round, EMAILS_PER_ROUND)).await;
    for_each(portal, users, Step::ReceiveCode, PENDING_EMAILS).await.1
}

/// Returns a visitor for each number.
pub async fn start_sessions(portal: &Deployment, numbers: Range<u32>) -> Vec<User> {
    for_each(portal, new_users(portal, numbers), Step::StartSession, CONNECTIONS).await.0
}

/// Creates an account for each number.
pub async fn sign_up(portal: &Deployment, numbers: Range<u32>, factor: Factor) -> Vec<User> {
    let (mut users, _) = for_each(portal, new_users(portal, numbers), Step::SignUp(factor), CONNECTIONS).await;
    for user in &mut users {
        user.wait_for_notifications().await;
    }
    users
}

pub fn user_numbers(round: usize, per_round: u32) -> Range<u32> {
    let first = u32::try_from(round).expect("few") * per_round;
    first..first + per_round
}

fn new_users(portal: &Deployment, numbers: Range<u32>) -> Vec<User> {
    numbers.map(|number| User::new(&portal.process, &portal.mail, number)).collect()
}

#[derive(Clone, Copy)]
pub enum Step {
    StartSession,
    ReceiveCode,
    VerifyCode,
    SignUp(Factor),
    SignIn(Factor),
}

pub async fn for_each(
    portal: &Deployment,
    users: Vec<User>,
    step: Step,
    connections: usize,
) -> (Vec<User>, Measurement) {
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
                    Step::ReceiveCode => drop(user.receive_code(&mut connection).await),
                    Step::VerifyCode => user.verify_code(&mut connection).await,
                    Step::SignUp(factor) => user.sign_up(&mut connection, factor).await,
                    Step::SignIn(Factor::Totp) => user.sign_in_with_codes(&mut connection).await,
                    Step::SignIn(Factor::Passkey) => user.sign_in_with_passkey(&mut connection).await,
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

/// A simulated user whose browser does not parse HTML, because parsing would take more CPU time than the portal itself
/// needs.
pub struct User {
    origin: String,
    address: String,
    network: Ipv4Addr,
    inbox: Inbox,
    cookies: BTreeMap<String, String>,
    phone: Option<Phone>,
    passkey: Authenticator,
}

impl User {
    pub fn new(postern: &Process, mail: &SmtpServer, number: u32) -> Self {
        let address = format!("user-{number}@example.org");
        Self {
            origin: postern.origin(),
            network: Ipv4Addr::from(u32::from(Ipv4Addr::new(10, 0, 0, 1)) + number),
            inbox: mail.inbox(&address),
            passkey: Authenticator { id: address.clone().into_bytes(), ..Authenticator::new(1) },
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

    pub async fn sign_up(&mut self, connection: &mut Connection, factor: Factor) {
        self.verify_email(connection).await;
        match factor {
            Factor::Totp => self.enrol_totp(connection).await,
            Factor::Passkey => self.register_passkey(connection).await,
        }
    }

    /// Waits for the emails about the new account and its factor, so that they are not sent during a measurement.
    pub async fn wait_for_notifications(&mut self) {
        self.inbox.next().await;
        self.inbox.next().await;
    }

    async fn enrol_totp(&mut self, connection: &mut Connection) {
        let enrolment = self.call(connection, Method::POST, "/api/v1/totp", &json!({})).await;
        let phone = Phone::scan(enrolment["uri"].as_str().expect("a link"));
        let code = json!({ "otp": phone.code_at(SystemClock.now().unix_secs()) });
        self.call(connection, Method::POST, "/api/v1/totp/verify", &code).await;
        self.phone = Some(phone);
    }

    async fn register_passkey(&mut self, connection: &mut Connection) {
        let path = "/api/v1/security-keys/registration";
        let options = self.call(connection, Method::POST, path, &json!({})).await;
        let credential = self.passkey.create(&options, &self.origin, |_| {});
        self.call(connection, Method::PUT, path, &credential).await;
    }

    pub async fn sign_in_with_passkey(&mut self, connection: &mut Connection) {
        self.cookies.remove(&*cookies::session_name(&self.origin));
        let page = self.send(connection, "/sign-in", None).await;
        let options = self.call(connection, Method::POST, "/api/v1/passkeys/authentication", &json!({})).await;

        let answer = self.passkey.get(&options, &self.origin, |_| {}).to_string();
        let answer: String = form_urlencoded::byte_serialize(answer.as_bytes()).collect();
        let page = self.submit(connection, &page, "/forms/sign-in/passkey", &format!("answer={answer}")).await;
        assert!(page.contains("Your applications"), "a sign-in with a passkey ends at the account: {page}");
    }

    async fn sign_in_with_codes(&mut self, connection: &mut Connection) {
        self.cookies.remove(&*cookies::session_name(&self.origin));
        let page = self.verify_email(connection).await;
        // The code of the current time step may have been used for the enrolment.
        let code = self.phone().code_at(SystemClock.now().unix_secs() + 30);
        let page = self.submit(connection, &page, "/forms/sign-in/totp", &format!("code={code}")).await;
        assert!(
            page.contains("/forms/account/passkey"),
            "a sign-in with codes ends with the offer of a passkey: {page}"
        );
    }

    async fn receive_code(&mut self, connection: &mut Connection) -> String {
        let body = json!({ "email": self.address }).to_string();
        self.send(connection, "/api/v1/otp", Some((JSON, body))).await;
        self.inbox.next_code().await
    }

    async fn verify_code(&mut self, connection: &mut Connection) {
        let code = self.receive_code(connection).await;
        self.call(connection, Method::POST, "/api/v1/otp/verify", &json!({ "otp": code })).await;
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

    /// Posts `body` (a media type and its content), or sends a GET request if `body` is `None`. Follows redirects
    /// within the portal. Returns the final response body, or the URL of a redirect to another site.
    pub async fn send(&mut self, connection: &mut Connection, path: &str, mut body: Option<(&str, String)>) -> String {
        let mut path = path.to_owned();
        loop {
            let method = if body.is_some() { Method::POST } else { Method::GET };
            let response = self.exchange(connection, method, &path, body.take()).await;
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

    /// Calls a JSON API.
    async fn call(&mut self, connection: &mut Connection, method: Method, path: &str, body: &Value) -> Value {
        let response = self.exchange(connection, method, path, Some((JSON, body.to_string()))).await;
        assert!(response.status().is_success(), "{path}: {response:?}");
        serde_json::from_slice(response.body()).expect("JSON")
    }

    /// Sends one request, and keeps the cookies of its response.
    async fn exchange(
        &mut self,
        connection: &mut Connection,
        method: Method,
        path: &str,
        body: Option<(&str, String)>,
    ) -> Response<Bytes> {
        let cookies: Vec<_> = self.cookies.iter().map(|(name, value)| format!("{name}={value}")).collect();
        let request = Request::builder()
            .method(method)
            .uri(path)
            .header(HOST, self.origin.trim_start_matches("http://"))
            .header(COOKIE, cookies.join("; "))
            .header("x-forwarded-for", self.network.to_string())
            .header("sec-fetch-site", "none");
        let request = match body {
            Some((media_type, body)) => request.header(CONTENT_TYPE, media_type).body(body.into()),
            None => request.body(Bytes::new()),
        };
        let response = connection.send(request.expect("a request")).await;

        let lines = response.headers().get_all(SET_COOKIE).iter();
        let cookies = lines.filter_map(|line| line.to_str().ok()?.split(';').next()?.split_once('='));
        self.cookies.extend(cookies.map(|(name, value)| (name.to_owned(), value.to_owned())));
        response
    }
}
