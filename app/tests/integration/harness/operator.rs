//! Fixtures for the operator use cases.

use std::fmt::Debug;
use std::net::IpAddr;
use std::sync::Arc;
use std::time::Duration;

use postern_app::admin::Reason;
use postern_app::backend::{Adapters, Settings};
use postern_app::email::CodeForm;
use postern_app::maintenance::OpenError;
use postern_app::sign_in::SignInOutcome;
use postern_app::users::SignedIn;
use postern_app::{Services, factors};
use postern_core::engine::{Result, UseCaseError};
use postern_core::factor::totp::Setting;
use postern_core::model::{
    Browser, BrowserName, Code, Email, EmailAddress, Network, Refusal, Secret, SessionContext, Timestamp,
};
use postern_core::port::{Clock, Lane, Store};
use postern_testing::{InlinePool, ManualClock, MemoryStore, SeededEntropy};

use crate::harness::Phone;

pub const ADA: &str = "ada@example.org";
pub const CLIENT_IP: &str = "192.0.2.7";

pub struct TestApp {
    pub store: Arc<MemoryStore>,
    pub clock: Arc<ManualClock>,
    pub portal: Services,
}

/// A simulated browser session.
pub struct BrowserSession<'h> {
    pub app: &'h TestApp,
    pub context: SessionContext,
}

pub fn address(text: &str) -> EmailAddress {
    text.parse().expect("an address")
}

fn code(digits: &str) -> Code {
    digits.parse().expect("a code")
}

pub fn refusal<T: Debug, R: Debug>(result: Result<T, UseCaseError<R>>) -> R {
    match result {
        Err(UseCaseError::Refused(refusal)) => refusal,
        other => panic!("{other:?}"),
    }
}

impl TestApp {
    pub async fn open() -> Self {
        Self::with(Settings::default()).await
    }

    pub async fn with(settings: Settings) -> Self {
        Self::start(Arc::default(), Arc::default(), &[1], settings).await.expect("startup")
    }

    /// Starts a new instance on the same store with the given master keys.
    pub async fn restart(&self, masters: &[u8]) -> Result<Self, OpenError> {
        self.over(Arc::clone(&self.store), masters).await
    }

    /// Starts a new instance on `store`, sharing this instance's clock.
    pub async fn over(&self, store: Arc<MemoryStore>, masters: &[u8]) -> Result<Self, OpenError> {
        Self::start(store, Arc::clone(&self.clock), masters, Settings::default()).await
    }

    async fn start(
        store: Arc<MemoryStore>,
        clock: Arc<ManualClock>,
        masters: &[u8],
        settings: Settings,
    ) -> Result<Self, OpenError> {
        let adapters = Adapters {
            store: store.clone(),
            clock: clock.clone(),
            entropy: Arc::new(SeededEntropy::new(masters.len() as u64 + u64::from(masters[0]))),
            blocking_pool: Arc::new(InlinePool),
            on_email_queued: Arc::new(|| {}),
        };
        let masters: Vec<_> = masters.iter().map(|byte| Secret::new([*byte; 32])).collect();
        let portal = Services::open(adapters, &masters, settings, factors::built_in(1).methods()).await?;
        Ok(Self { store, clock, portal })
    }

    pub fn now(&self) -> Timestamp {
        self.clock.now()
    }

    pub fn advance(&self, duration: Duration) {
        self.clock.advance(duration);
    }

    /// Drains the email queue, oldest first.
    pub async fn emails(&self) -> Vec<Email> {
        let mut emails = Vec::new();
        let until = self.now() + Duration::from_mins(1);
        let now = self.now();
        for lane in [Lane::Urgent, Lane::Bulk, Lane::Mass] {
            while let Some(job) = self.store.lease(lane, until, now).await.expect("a store") {
                emails.extend(self.portal.emails.open_job(&job).await.expect("a readable email"));
                self.store.finish(job.id).await.expect("a store");
            }
        }
        emails
    }

    /// Takes the only queued email.
    pub async fn email(&self) -> Email {
        let mut emails = self.emails().await;
        assert_eq!(emails.len(), 1, "emails");
        emails.remove(0)
    }

    pub async fn person(&self) -> BrowserSession<'_> {
        let network = Network::from(CLIENT_IP.parse::<IpAddr>().expect("an address"));
        let session = self.portal.users.begin_session(network).await.expect("a session");
        let browser = Browser {
            name: BrowserName { browser: Some("Firefox".into()), system: Some("Linux".into()) },
            ..Browser::default()
        };
        BrowserSession { app: self, context: SessionContext::new(session, network, browser) }
    }

    /// Creates an account, signs in and discards the resulting emails.
    pub async fn account(&self, address: &str) -> BrowserSession<'_> {
        let mut person = self.person().await;
        let SignInOutcome::SignedIn(signed_in) = person.sign_in(address).await.expect("sign-in") else {
            panic!("a second factor is asked for")
        };
        person.set_session(signed_in);
        self.emails().await;
        person
    }

    pub async fn diagnose(&self, text: &str) -> Vec<Reason> {
        self.portal.admin.diagnose(&address(text), None, None).await.expect("a valid response").reasons
    }
}

impl BrowserSession<'_> {
    pub async fn request_code(&self, address: &str) -> Result<String> {
        self.app.portal.email_codes.send(&self.context, CodeForm::SignIn, address).await?;
        let emails = self.app.emails().await;
        let text = emails.last().expect("an email").text.expose().clone();
        Ok(text.lines().find(|summary| summary.parse::<Code>().is_ok()).expect("a code").to_owned())
    }

    pub async fn sign_in(&self, address: &str) -> Result<SignInOutcome> {
        let digits = self.request_code(address).await?;
        self.app.portal.sign_in.verify_email_code(&self.context, &code(&digits)).await
    }

    /// Changes the account's address and discards the resulting emails.
    pub async fn change_address(&self, address: &str) {
        let portal = &self.app.portal;
        // Advances the clock past the resend interval.
        self.app.advance(Duration::from_secs(30));
        portal.accounts.begin_address_change(&self.context, address).await.expect("an email");
        let text = self.app.email().await.text.expose().clone();
        let digits = text.lines().find(|summary| summary.parse::<Code>().is_ok()).expect("a code").to_owned();
        portal.accounts.finish_address_change(&self.context, &code(&digits)).await.expect("a correct code");
        self.app.emails().await;
    }

    pub fn set_session(&mut self, signed_in: SignedIn) {
        self.context.session = signed_in.session;
        self.context.browser.devices = signed_in.devices;
        self.context.browser.accounts = signed_in.accounts;
    }

    /// Enrols an authenticator app and discards the resulting emails.
    pub async fn enrol_totp(&self) -> Phone {
        let portal = &self.app.portal;
        let enrolment =
            portal.totp.begin_enrolment(&self.context, Setting::default(), None).await.expect("an enrolment");
        let phone = Phone::scan(&enrolment);
        let correct_code = phone.code(self.app.now());
        portal.totp.verify(&self.context, &code(&correct_code)).await.expect("a correct code");
        self.app.emails().await;
        phone
    }

    pub async fn fail_totp(&self, phone: &Phone) -> Refusal {
        let wrong = code(&phone.wrong_code(self.app.now()));
        refusal(self.app.portal.totp.verify(&self.context, &wrong).await)
    }

    pub async fn is_signed_in(&self) -> bool {
        self.app.portal.users.touch_session(&self.context).await.is_ok()
    }
}
