//! Account fixtures and sign-in helpers.

use std::time::Duration;

use postern_core::engine::Result;
use postern_core::factor::passkey::RegistrationResponse;
use postern_core::factor::{hotp, passkey, recovery_codes, totp};
use postern_core::model::{AccountContext, DeviceHandle, Email, FactorId, FactorKind, Refusal, Timestamp};
use postern_identity::email::{CodeForm, ReportEffects};
use postern_identity::factor_method::FactorAnswer;
use postern_identity::sessions::CompletedSignIn;
use postern_sign_in::SignInOutcome;
use postern_sign_in::factors::email::SendReceipt;
use postern_sign_in::factors::recovery::NewRecoveryCodes;
use postern_testing::Authenticator;

use crate::harness::{ADA, ORIGIN, Phone, ResultExt, TestApp, Token, Visitor, code};

pub const BOB: &str = "bob@example.net";
pub const WRONG_ACCESS_CODE: &str = "1234 5678 9012 3456 7890";
pub const MINUTE: Duration = Duration::from_mins(1);
pub const HOUR: Duration = Duration::from_hours(1);
pub const DECADE: Duration = Duration::from_hours(3_650 * 24);
/// How long a verification counts as recent.
pub const STEP_UP_WINDOW: Duration = Duration::from_mins(10);
pub const MILLISECOND: Duration = Duration::from_millis(1);

pub fn totp(digits: &str) -> FactorAnswer {
    FactorAnswer::new(totp::KIND, digits)
}

pub fn hotp(digits: &str) -> FactorAnswer {
    FactorAnswer::new(hotp::KIND, digits)
}

pub fn recovery(text: &str) -> FactorAnswer {
    FactorAnswer::new(recovery_codes::KIND, text)
}

pub fn plain_codes(set: &NewRecoveryCodes) -> Vec<String> {
    set.codes.iter().map(|code| code.expose().clone()).collect()
}

/// Signs in as Ada with an email code, creating the account if necessary.
pub async fn email_account(app: &TestApp) -> Visitor {
    app.visitor().await.sign_in(ADA).await
}

/// Creates an account with a TOTP factor whose current code is unused.
pub async fn with_totp(app: &TestApp) -> (Visitor, Phone) {
    let ada = email_account(app).await;
    let phone = ada.enrol_totp().await;
    (ada, phone)
}

pub async fn with_hotp(app: &TestApp) -> (Visitor, Token) {
    let ada = email_account(app).await;
    let token = ada.enrol_hotp().await;
    (ada, token)
}

pub async fn with_key(app: &TestApp) -> (Visitor, Authenticator) {
    let ada = email_account(app).await;
    let mut key = Authenticator::new(1);
    ada.register(&mut key).await;
    // Sign with the passkey once. Registration has no attestation, so only an assertion proves that the browser holds
    // the key.
    ada.step_up_with(&mut key).await;
    (ada, key)
}

/// Creates an account with a TOTP factor and recovery codes.
pub async fn with_recovery_codes(app: &TestApp) -> (Visitor, Phone, Vec<String>) {
    let (ada, phone) = with_totp(app).await;
    let set = app.portal.recovery_codes.generate(&ada.signed_in()).await.done();
    app.portal.recovery_codes.mark_saved(&ada.signed_in()).await.done();
    (ada, phone, plain_codes(&set))
}

/// Extracts the token from an email's "This wasn't me" link.
pub fn link_token_in(email: &Email) -> Option<String> {
    let text = email.text.expose();
    text.lines().find_map(|line| line.strip_prefix("https://door.example.org/not-me#ticket=")).map(str::to_owned)
}

/// Returns the token of the link in the latest invitation.
pub async fn invitation_token(app: &TestApp) -> String {
    let token_in = |email: &Email| {
        let mut lines = email.text.expose().lines();
        lines.find_map(|line| line.strip_prefix("https://door.example.org/invitation#ticket=")).map(str::to_owned)
    };
    app.emails().await.iter().rev().find_map(token_in).expect("an invitation")
}

/// Returns the most recently emailed "This wasn't me" link token.
pub async fn ticket(app: &TestApp) -> String {
    app.notifications().await.iter().rev().find_map(link_token_in).expect("a link in an email")
}

/// Returns the latest "This wasn't me" link token sent to `address`.
pub async fn link_token_sent_to(app: &TestApp, address: &str) -> String {
    let notifications = app.notifications().await;
    let mut to = notifications.iter().rev().filter(|email| email.to.to_string() == address);
    to.find_map(link_token_in).expect("a link in an email")
}

/// Follows a "This wasn't me" link in a new browser.
pub async fn report(app: &TestApp, link: &str) -> ReportEffects {
    app.portal.reports.report(&app.visitor().await.context, link, None).await.done()
}

pub async fn report_latest(app: &TestApp) -> ReportEffects {
    report(app, &ticket(app).await).await
}

impl TestApp {
    /// Runs `action` while the clock has jumped to `wrong`, and then sets the clock right again.
    pub async fn with_wrong_clock<T>(&self, wrong: Timestamp, action: impl Future<Output = T>) -> T {
        let right = self.now();
        self.portal.backend.store.settled_time().set(right);
        self.clock.set(wrong);
        let output = action.await;
        self.clock.set(right);
        output
    }

    /// Creates an account, signs in and discards all emails so far.
    pub async fn account(&self, address: &str) -> Visitor {
        let owner = self.visitor().await.sign_in(address).await;
        self.take_emails().await;
        owner
    }

    /// Delivers the queued emails, which collects notifications over the rate limit in a digest. Then advances the
    /// clock to the time when that digest is due.
    pub async fn deliver_and_wait_for_digest(&self) {
        self.emails().await;
        self.advance(MINUTE * 10);
    }

    /// Advances the clock by one millisecond less than `duration`.
    pub fn advance_to_just_before(&self, duration: Duration) {
        self.clock.set(self.now() + duration - MILLISECOND);
    }

    /// Returns all notification emails, oldest first.
    pub async fn notifications(&self) -> Vec<Email> {
        let notifications = |email: &Email| !email.subject.expose().contains("is your code");
        self.emails().await.into_iter().filter(notifications).collect()
    }

    /// Returns the notification emails sent while `action` runs.
    pub fn notifications_sent_by<T>(&self, action: impl Future<Output = T>) -> impl Future<Output = Vec<Email>> {
        let action = Box::pin(action);
        async move {
            let before = self.notifications().await.len();
            action.await;
            self.notifications().await.split_off(before)
        }
    }
}

impl Visitor {
    /// Starts a new session in the same browser.
    pub async fn new_session(&self) -> Self {
        let mut next = self.app.visitor().await;
        next.context.browser = self.context.browser.clone();
        next
    }

    /// Returns this browser with the box "Stay signed in" ticked.
    pub fn staying(&self) -> Self {
        let mut browser = self.clone();
        browser.context = self.context.staying(true);
        browser
    }

    pub async fn accept_invitation(&self, token: &str) -> Result<CompletedSignIn> {
        self.app.portal.sign_in.accept_invitation(&self.context, token).await
    }

    pub async fn request_sign_in(&self, address: &str) -> Result<SendReceipt> {
        self.app.portal.email_codes.send(&self.context, CodeForm::SignIn, address).await
    }

    /// Requests a sign-in code, which must succeed, and returns whether an email was sent.
    pub async fn gets_sign_in_code(&self, address: &str) -> bool {
        let before = self.app.emails().await.len();
        self.request_sign_in(address).await.done();
        self.app.emails().await.len() > before
    }

    pub async fn submit_sign_in_code(&self, digits: &str) -> Result<SignInOutcome> {
        self.app.portal.sign_in.verify_email_code(&self.context, &code(digits)).await
    }

    /// Requests a sign-in code and submits it.
    pub async fn try_sign_in(&self, address: &str) -> Result<SignInOutcome> {
        self.request_sign_in(address).await.done();
        self.submit_sign_in_code(&self.emailed_code().await).await
    }

    /// Returns the `AccountContext` that use cases require as evidence of a signed-in account. Panics if this browser
    /// is not signed in.
    pub fn signed_in(&self) -> AccountContext {
        self.context.require_account().expect("signed in")
    }

    /// Returns a copy of this browser that uses the session and device IDs from `signed_in`.
    pub fn with_session(&self, signed_in: CompletedSignIn) -> Self {
        let mut browser = self.clone();
        browser.context.session = signed_in.session;
        browser.context.browser.devices = signed_in.devices;
        browser.context.browser.accounts = signed_in.accounts;
        browser
    }

    /// Returns the device handle that this browser was given at its last sign-in.
    pub fn device(&self) -> DeviceHandle {
        self.context.browser.accounts[0].1
    }

    /// Signs in with only an email code.
    pub async fn sign_in(&self, address: &str) -> Self {
        match self.try_sign_in(address).await.done() {
            SignInOutcome::SignedIn(signed_in) => self.with_session(signed_in),
            SignInOutcome::SecondFactorRequired(_) => panic!("a second factor is asked for"),
        }
    }

    /// Completes the email step of sign-in and returns a browser that still needs a second factor.
    pub async fn begin_sign_in(&self, address: &str) -> Self {
        let SignInOutcome::SecondFactorRequired(session) = self.try_sign_in(address).await.done() else {
            panic!("no second factor was required")
        };
        let mut pending_browser = self.clone();
        pending_browser.context.session = session;
        pending_browser
    }

    pub async fn submit_factor(&self, answer: &FactorAnswer) -> Result<CompletedSignIn> {
        self.app.portal.sign_in.verify_second_factor(&self.context, answer).await
    }

    /// Redeems a temporary access code. If the recovery asks the user to review their factors, keeps all that are
    /// usable.
    pub async fn submit_access_code(&self, text: &str) -> Result<CompletedSignIn> {
        let sign_in = &self.app.portal.sign_in;
        match sign_in.verify_access_code(&self.context, &text.parse().expect("an access code")).await? {
            Some(signed_in) => Ok(signed_in),
            None => sign_in.finish_recovery(&self.context, self.review_factors(|_| false).await?).await,
        }
    }

    pub async fn sign_in_with(&self, address: &str, answer: &FactorAnswer) -> Self {
        let pending_browser = self.begin_sign_in(address).await;
        pending_browser.with_session(pending_browser.submit_factor(answer).await.done())
    }

    /// Signs in with a TOTP code and advances the clock to the next time step.
    pub async fn sign_in_with_totp(&self, phone: &Phone) -> Self {
        let browser = self.sign_in_with(ADA, &totp(&phone.code(self.app.now()))).await;
        self.app.advance(Duration::from_secs(phone.period));
        browser
    }

    /// Returns a WebAuthn assertion for the pending sign-in.
    pub async fn key_assertion(&self, key: &mut Authenticator) -> FactorAnswer {
        let options = self.app.portal.passkeys.begin_sign_in_authentication(&self.context).await.done();
        let options = serde_json::to_value(options).expect("JSON");
        assertion(key, &options)
    }

    pub async fn step_up_with(&self, key: &mut Authenticator) {
        let options = self.app.portal.passkeys.begin_authentication(&self.context).await.done();
        let options = serde_json::to_value(options).expect("JSON");
        self.app.portal.sign_in.step_up(&self.context, &assertion(key, &options)).await.done();
    }

    pub async fn try_register(&self, key: &mut Authenticator) -> Result<FactorId> {
        let options = self.app.portal.passkeys.begin_registration(&self.context, None).await?;
        let options = serde_json::to_value(options).expect("JSON");
        let answer = key.create(&options, ORIGIN, |_| {}).to_string();
        let answer = RegistrationResponse::parse(&answer).map_err(Refusal::BadRegistration)?;
        Ok(self.app.portal.passkeys.finish_registration(&self.context, &answer, None).await?.id)
    }

    pub async fn register(&self, key: &mut Authenticator) -> FactorId {
        self.try_register(key).await.done()
    }

    pub async fn enrol_hotp(&self) -> Token {
        let mut token = self.start_hotp().await;
        assert!(self.submit_hotp(&token.press()).await.done().confirmed_now);
        token
    }

    /// Advances the clock past the resend interval and changes the account's email address.
    pub async fn change_address(&self, address: &str) {
        self.app.advance(MINUTE / 2);
        self.app.portal.accounts.begin_address_change(&self.signed_in(), address).await.done();
        let digits = code(&self.emailed_code().await);
        self.app.portal.accounts.finish_address_change(&self.signed_in(), &digits).await.done();
    }

    pub async fn remove(&self, kind: &FactorKind) -> Result<()> {
        let id = self.factor(kind).await.expect("a factor");
        self.app.portal.identity.factor_editor.remove_factor(&self.context, id).await
    }

    /// Returns whether the session is still valid.
    pub async fn has_valid_session(&self) -> bool {
        match self.app.portal.identity.sessions.touch(&self.context).await {
            Ok(_) => true,
            rejected => {
                assert_eq!(rejected.refusal(), Refusal::NoSession);
                false
            }
        }
    }

    /// Returns the account's session count.
    pub async fn sessions(&self) -> usize {
        let state = self.app.portal.identity.sessions.load_state(&self.context).await.done();
        let origins = state.user.sessions.iter().filter_map(|session| session.origin.as_ref());
        origins.filter(|origin| state.timeouts.is_live(origin, state.now)).count()
    }
}

fn assertion(key: &mut Authenticator, options: &serde_json::Value) -> FactorAnswer {
    FactorAnswer::new(passkey::KIND, key.get(options, ORIGIN, |_| {}).to_string())
}
