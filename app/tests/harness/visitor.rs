//! A simulated browser.

use std::net::IpAddr;
use std::time::Duration;

use postern_core::engine::Result;
use postern_core::factor::email_code::Purpose;
use postern_core::factor::hotp;
use postern_core::factor::totp::Setting;
use postern_core::model::{
    Browser, Code, Email, EmailAddress, FactorId, FactorKind, Hint, Network, NextAttempt, Refusal, Session,
    SessionContext,
};
use postern_identity::Passed;
use postern_identity::email::CodeForm;
use postern_sign_in::factors::email::SendReceipt;
use postern_sign_in::factors::totp::TotpEnrolment;

use super::{Phone, ResultExt, TestApp, Token};

pub const ADA: &str = "Ada.Byron@Example.org";

/// A browser session. Clones act as additional tabs.
#[derive(Clone)]
pub struct Visitor {
    pub app: TestApp,
    pub context: SessionContext,
}

pub fn address(text: &str) -> EmailAddress {
    text.parse().expect("an address")
}

/// Returns the network of `192.0.2.host`.
pub fn network(host: u8) -> Network {
    IpAddr::from([192, 0, 2, host]).into()
}

pub fn code(digits: &str) -> Code {
    digits.parse().expect("a code")
}

impl TestApp {
    /// Starts a session from a new IP address.
    pub async fn visitor(&self) -> Visitor {
        self.visitor_from(self.new_ip_address()).await
    }

    pub async fn visitor_from(&self, address: IpAddr) -> Visitor {
        let network = address.into();
        let session = self.portal.identity.sessions.begin(network, &[]).await.expect("a session");
        Visitor::new(self.clone(), session, network)
    }

    /// Starts a 30-day session, since the total backoff for 50 wrong codes exceeds the default session lifetime.
    pub async fn long_lived_visitor(&self) -> Visitor {
        let mut visitor = self.visitor().await;
        visitor.context.session.expires_at = self.now() + Duration::from_hours(30 * 24);
        visitor
    }
}

impl Visitor {
    pub fn new(app: TestApp, session: Session, network: Network) -> Self {
        Self { app, context: SessionContext::new(session, network, Browser::default()) }
    }

    /// Returns another browser that has a copy of this browser's session cookie, as a thief would. Unlike a clone, the
    /// copy does not receive the new session ID when the ID is rotated.
    pub fn with_copied_cookie(&self) -> Self {
        let session = Session { generation: self.context.generation(), ..self.context.session.clone() };
        Self::new(self.app.clone(), session, self.context.network)
    }

    /// Returns the same session, served by another instance.
    pub fn via(&self, app: &TestApp) -> Self {
        Self { app: app.clone(), ..self.clone() }
    }

    /// Returns the same session, used from another IP address.
    pub fn with_ip(&self, address: &str) -> Self {
        let network = address.parse::<IpAddr>().expect("an address").into();
        Self { context: SessionContext { network, ..self.context.clone() }, ..self.clone() }
    }

    pub async fn request_code(&self, address: &str) -> Result<SendReceipt> {
        self.app.portal.email_codes.send(&self.context, CodeForm::ConfirmAddress, address).await
    }

    /// Returns the latest email that this session requested.
    pub async fn email(&self) -> Email {
        let emails = self.app.emails().await;
        let requested = emails.into_iter().rev().find(|email| email.requested_by == Some(self.context.session.handle));
        requested.expect("an email")
    }

    /// Returns the latest email code that this session requested.
    pub async fn emailed_code(&self) -> String {
        let emails = self.app.emails().await;
        let mut requested = emails.iter().rev().filter(|email| email.requested_by == Some(self.context.session.handle));
        let codes =
            |email: &Email| email.text.expose().lines().find(|line| line.parse::<Code>().is_ok()).map(str::to_owned);
        requested.find_map(codes).expect("a code")
    }

    /// Returns a wrong code of the correct length.
    pub async fn wrong_emailed_code(&self) -> String {
        let correct_code = self.emailed_code().await;
        let first = if correct_code.starts_with('0') { "1" } else { "0" };
        format!("{first}{}", &correct_code[1..])
    }

    pub async fn submit_email_code(&self, digits: &str) -> Result<Passed> {
        self.app.portal.email_codes.verify(&self.context, &code(digits)).await
    }

    /// Requests an email code and submits it.
    pub async fn verify_address(&self, address: &str) -> Passed {
        self.request_code(address).await.done();
        self.submit_email_code(&self.emailed_code().await).await.done()
    }

    pub async fn fail_email_code(&self) -> NextAttempt {
        next(self.submit_email_code(&self.wrong_emailed_code().await).await.refusal())
    }

    /// Returns the attempts left for the pending email code.
    pub async fn email_attempts(&self) -> NextAttempt {
        self.app
            .portal
            .email_codes
            .pending(&self.context, Purpose::Prove)
            .await
            .done()
            .expect("a pending code")
            .next_attempt
    }

    pub async fn start_totp(&self) -> Phone {
        self.start_totp_with(Setting::default()).await
    }

    pub async fn start_totp_with(&self, setting: Setting) -> Phone {
        Phone::scan(self.try_start_totp(setting).await.done().provisioning.uri.expose())
    }

    pub async fn try_start_totp(&self, setting: Setting) -> Result<TotpEnrolment> {
        self.app.portal.totp.begin_enrolment(&self.context, setting, None).await
    }

    pub async fn submit_totp(&self, digits: &str) -> Result<Passed> {
        self.app.portal.totp.verify(&self.context, &code(digits)).await
    }

    /// Enrols and confirms a TOTP factor, then advances the clock to the next time step.
    pub async fn enrol_totp(&self) -> Phone {
        let phone = self.start_totp().await;
        assert!(self.submit_totp(&phone.code(self.app.now())).await.done().confirmed_now);
        self.app.advance(Duration::from_secs(phone.period));
        phone
    }

    pub async fn submit_current_totp(&self, phone: &Phone) -> Result<Passed> {
        self.submit_totp(&phone.code(self.app.now())).await
    }

    pub async fn fail_totp(&self, phone: &Phone) -> NextAttempt {
        next(self.submit_totp(&phone.wrong_code(self.app.now())).await.refusal())
    }

    /// Submits a wrong TOTP code and returns the hint.
    pub async fn hint_for(&self, digits: &str) -> Option<Hint> {
        match self.submit_totp(digits).await.refusal() {
            Refusal::Wrong { hint, .. } => hint,
            other => panic!("not wrong: {other:?}"),
        }
    }

    pub async fn start_hotp(&self) -> Token {
        self.start_hotp_with(hotp::Setting::default()).await
    }

    pub async fn start_hotp_with(&self, setting: hotp::Setting) -> Token {
        Token::scan(&self.app.portal.hotp.begin_enrolment(&self.context, setting, None).await.done())
    }

    pub async fn submit_hotp(&self, digits: &str) -> Result<Passed> {
        self.app.portal.hotp.verify(&self.context, &code(digits)).await
    }

    /// Resynchronises the HOTP counter with two consecutive codes.
    pub async fn resync(&self, first: &str, second: &str) -> Result<Passed> {
        self.app.portal.hotp.resync(&self.context, &code(first), &code(second)).await
    }

    /// Returns when this kind of factor may next be tried.
    pub async fn next_attempt(&self, kind: &FactorKind) -> NextAttempt {
        let verifier = &self.app.portal.identity.verifier;
        verifier.next_attempt(self.context.session.user, kind, self.app.now()).await.expect("a store")
    }

    pub async fn level(&self) -> u8 {
        self.app.portal.identity.sessions.load_state(&self.context).await.done().level.number()
    }

    /// Returns the kinds of the confirmed factors.
    pub async fn enrolled(&self) -> Vec<FactorKind> {
        self.app
            .portal
            .identity
            .sessions
            .load_state(&self.context)
            .await
            .done()
            .enrolled()
            .map(|factor| factor.kind.clone())
            .collect()
    }

    /// Returns the ID of the first factor of this kind, including pending enrolments.
    pub async fn factor(&self, kind: &FactorKind) -> Option<FactorId> {
        let state = self.app.portal.identity.sessions.load_state(&self.context).await.done();
        state.factors().find(|factor| factor.kind == *kind).map(|factor| factor.id)
    }
}

fn next(refusal: Refusal) -> NextAttempt {
    match refusal {
        Refusal::Wrong { next, .. } => next,
        other => panic!("not wrong: {other:?}"),
    }
}
