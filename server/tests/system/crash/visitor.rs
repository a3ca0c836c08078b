//! A simulated visitor that enrols and verifies factors until the server dies, and records what was acknowledged.

use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};

use reqwest::Method;
use reqwest::header::HeaderName;
use serde_json::{Value, json};
use testkit::Phone;
use testkit::browser::{Browser, TestResponse};

/// The number of HOTP codes that each visitor uses under load, excluding the post-crash checks.
const CODES_PER_VISITOR: usize = 12;
const PRECOMPUTED_CODE_COUNT: u64 = 400;
/// One below the throttling threshold, because a request interrupted by a crash may count as a failure.
const FREE_ATTEMPTS: usize = 4;

const FORWARDED_FOR: HeaderName = HeaderName::from_static("x-forwarded-for");

/// The request that was in flight during a crash. Its outcome is unknown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum InFlight {
    None,
    Begin,
    ConfirmHotp,
    VerifyHotp,
    ConfirmTotp,
    VerifyTotp,
}

enum Reply {
    Received(TestResponse),
    Lost,
}

pub struct Visitor {
    browser: Browser,
    network: String,
    hotp_codes: Option<Vec<String>>,
    /// The next HOTP counter, based on acknowledged responses.
    next_counter: usize,
    hotp_confirmed: bool,
    totp_app: Option<Phone>,
    totp_confirmed: bool,
    /// Accepted TOTP codes, oldest first.
    totp_used: Vec<String>,
    /// The last TOTP code sent, which may be unacknowledged.
    totp_last_sent: String,
    /// The number of accepted TOTP codes that have been replayed.
    totp_replayed: usize,
    totp_rejected: usize,
    /// The number of accepted HOTP codes that have been replayed.
    replayed: usize,
    in_flight: InFlight,
    session_lost: bool,
}

/// Counts summed over all visitors.
#[derive(Clone, Copy, Debug, Default)]
pub struct Totals {
    pub accepted: usize,
    pub confirmed: usize,
    pub in_doubt: usize,
    pub replayed: usize,
    pub sessions_lost: usize,
}

impl Visitor {
    /// Creates a visitor with its own IP address, to avoid rate limits.
    pub fn new(browser: Browser, number: usize) -> Self {
        Self {
            browser,
            network: format!("10.0.{}.{}", number / 250, number % 250 + 1),
            hotp_codes: None,
            next_counter: 0,
            hotp_confirmed: false,
            totp_app: None,
            totp_confirmed: false,
            totp_used: Vec::new(),
            totp_last_sent: String::new(),
            totp_replayed: 0,
            totp_rejected: 0,
            replayed: 0,
            in_flight: InFlight::None,
            session_lost: false,
        }
    }

    pub fn has_session(&self) -> bool {
        !self.session_lost && !self.browser.cookies.is_empty()
    }

    pub fn is_done(&self) -> bool {
        self.session_lost || self.next_counter >= CODES_PER_VISITOR
    }

    pub fn add_to(&self, totals: &mut Totals) {
        totals.accepted += self.next_counter + self.totp_used.len();
        totals.confirmed += usize::from(self.hotp_confirmed) + usize::from(self.totp_confirmed);
        totals.sessions_lost += usize::from(self.session_lost);
    }

    async fn send(&mut self, method: Method, path: &str, body: Value) -> Reply {
        let request = self.browser.request(method, &format!("/api/v1{path}")).header(FORWARDED_FOR, &self.network);
        let request = if body.is_null() { request } else { request.json(&body) };
        match self.browser.try_execute(request.build().expect("a request")).await {
            // The store was killed, so the outcome is unknown.
            Ok(response) if response.status == 503 => Reply::Lost,
            Ok(response) => Reply::Received(response),
            Err(_) => Reply::Lost,
        }
    }

    /// Runs until done, stopped or a response is lost. Counts acknowledged steps.
    pub async fn run(&mut self, stop: &AtomicBool, steps: &AtomicUsize) {
        while !self.is_done() && !stop.load(Ordering::Relaxed) && self.step().await {
            steps.fetch_add(1, Ordering::Relaxed);
        }
    }

    /// Sends the next request. Returns whether it was acknowledged.
    async fn step(&mut self) -> bool {
        if self.browser.cookies.is_empty() {
            return self.send_tracked(InFlight::Begin, Method::GET, "/session", Value::Null, 200).await.is_some();
        }
        let Some(codes) = &self.hotp_codes else {
            let body = json!({ "digits": 8, "initial_count": 0 });
            let enrolment = self.send_tracked(InFlight::Begin, Method::POST, "/hotp", body, 201).await;
            self.hotp_codes = enrolment.as_ref().map(|enrolment| phone(enrolment).first_codes(PRECOMPUTED_CODE_COUNT));
            return enrolment.is_some();
        };
        if self.hotp_confirmed && self.next_counter >= 3 && self.totp_used.len() < 2 {
            return self.step_totp().await;
        }
        let in_flight = if self.hotp_confirmed { InFlight::VerifyHotp } else { InFlight::ConfirmHotp };
        let otp = codes[self.next_counter].clone();
        let verified = self.send_tracked(in_flight, Method::POST, "/hotp/verify", json!({ "otp": otp }), 200).await;
        let Some(verified) = verified else { return false };
        self.next_counter += 1;
        self.hotp_confirmed = true;
        assert_eq!(verified, json!({ "status": true, "counter": self.next_counter }));
        true
    }

    /// Begins a TOTP enrolment, confirms it with the current code, or verifies the code of the next time step.
    async fn step_totp(&mut self) -> bool {
        let Some(totp_app) = &self.totp_app else {
            let enrolment =
                self.send_tracked(InFlight::Begin, Method::POST, "/totp", json!({ "digits": 8 }), 201).await;
            self.totp_app = enrolment.as_ref().map(phone);
            return enrolment.is_some();
        };
        let (in_flight, offset_secs) =
            if self.totp_confirmed { (InFlight::VerifyTotp, 30) } else { (InFlight::ConfirmTotp, 0) };
        let otp = totp_app.code_at(unix_time() + offset_secs);
        self.totp_last_sent.clone_from(&otp);
        let verified = self.send_tracked(in_flight, Method::POST, "/totp/verify", json!({ "otp": otp }), 200).await;
        let Some(verified) = verified else { return false };
        assert_eq!(verified, json!({ "status": true }));
        self.totp_confirmed = true;
        self.totp_used.push(otp);
        true
    }

    /// Returns the response body. If the response is lost, records the request as in flight.
    async fn send_tracked(
        &mut self,
        in_flight: InFlight,
        method: Method,
        path: &str,
        body: Value,
        status: u16,
    ) -> Option<Value> {
        match self.send(method, path, body).await {
            Reply::Received(response) => Some(response.expect(status)),
            Reply::Lost => {
                self.in_flight = in_flight;
                None
            }
        }
    }

    /// Asserts after a restart that acknowledged writes survived and that used codes are rejected.
    pub async fn check(&mut self, totals: &mut Totals) {
        self.browser = self.browser.with_new_connections();
        let in_flight = std::mem::replace(&mut self.in_flight, InFlight::None);
        totals.in_doubt += usize::from(in_flight != InFlight::None);
        let session = self.browser.api_get("/session").await;
        if session.status == 401 && matches!(in_flight, InFlight::ConfirmHotp | InFlight::ConfirmTotp) {
            // The session id rotated, and the response with the new id was lost.
            self.session_lost = true;
            return;
        }
        if session.status == 401 && self.hotp_codes.is_none() {
            // A crash may lose a session in which nothing has been stored.
            self.session_lost = true;
            return;
        }
        let session = session.expect(200);
        let factors = session["factors"].as_array().expect("a list");
        let [has_hotp, has_totp] = ["hotp", "totp"].map(|kind| factors.iter().any(|factor| factor["kind"] == kind));
        assert!(has_hotp || !self.hotp_confirmed, "the token is lost: {session}");
        assert!(has_totp || !self.totp_confirmed, "the app is lost: {session}");
        if self.hotp_codes.is_some() {
            let may_be_used = has_hotp && matches!(in_flight, InFlight::ConfirmHotp | InFlight::VerifyHotp);
            self.check_hotp(may_be_used, totals).await;
        }
        if has_totp {
            self.check_totp(in_flight, totals).await;
        }
    }

    /// Checks that the counter has its acknowledged value, or one more if a response was lost.
    async fn check_hotp(&mut self, may_be_used: bool, totals: &mut Totals) {
        if !self.verify_next_hotp().await {
            assert!(may_be_used, "code {} is lost", self.next_counter);
            self.next_counter += 1;
            assert!(
                self.verify_next_hotp().await,
                "codes {} and {} are lost",
                self.next_counter - 1,
                self.next_counter
            );
        }
        let used = self.next_counter;
        while self.replayed < used {
            let batch = self.replayed..(self.replayed + FREE_ATTEMPTS).min(used);
            for code in batch.clone() {
                assert!(!self.verify_hotp(code).await, "code {code} is accepted twice");
                totals.replayed += 1;
            }
            self.replayed = batch.end;
            // A valid code resets the throttle.
            assert!(self.verify_next_hotp().await, "code {} is lost", self.next_counter);
        }
    }

    /// Replays every code that was ever accepted.
    pub async fn replay_everything(&mut self, totals: &mut Totals) {
        self.replayed = 0;
        self.totp_replayed = 0;
        self.check(totals).await;
    }

    async fn verify_next_hotp(&mut self) -> bool {
        let accepted = self.verify_hotp(self.next_counter).await;
        self.next_counter += usize::from(accepted);
        self.hotp_confirmed |= accepted;
        accepted
    }

    async fn verify_hotp(&mut self, code: usize) -> bool {
        let otp = &self.hotp_codes.as_ref().expect("a token")[code];
        let response = self.browser.api_post("/hotp/verify", json!({ "otp": otp })).await.expect(200);
        response["status"].as_bool().expect("a boolean")
    }

    async fn check_totp(&mut self, in_flight: InFlight, totals: &mut Totals) {
        let last_sent = self.totp_last_sent.clone();
        if in_flight == InFlight::ConfirmTotp {
            self.totp_confirmed = true;
            self.totp_used.push(last_sent);
        } else if in_flight == InFlight::VerifyTotp {
            // After this request the code is unusable: it was accepted earlier, is accepted now, or has expired.
            let response = self.verify_totp(&last_sent).await;
            self.totp_rejected += usize::from(response.expect(200)["status"] == false);
            self.totp_used.push(last_sent);
        }
        for otp in self.totp_used.clone().into_iter().skip(self.totp_replayed) {
            let response = self.verify_totp(&otp).await;
            if response.status == 429 && self.totp_rejected >= FREE_ATTEMPTS {
                return;
            }
            assert_eq!(response.expect(200), json!({ "status": false }), "a code of the app is accepted twice");
            self.totp_rejected += 1;
            totals.replayed += 1;
        }
        self.totp_replayed = self.totp_used.len();
    }

    async fn verify_totp(&mut self, otp: &str) -> TestResponse {
        self.browser.api_post("/totp/verify", json!({ "otp": otp })).await
    }
}

fn phone(enrolment: &Value) -> Phone {
    Phone::scan(enrolment["uri"].as_str().expect("a link"))
}

fn unix_time() -> u64 {
    let since = std::time::SystemTime::UNIX_EPOCH.elapsed();
    since.expect("after 1970").as_secs()
}
