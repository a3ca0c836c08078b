//! Fixtures for the security key tests.

use std::sync::Arc;

use postern_app::backend::{Adapters, Settings};
use postern_app::factors::webauthn::{Key, KeyAdded};
use postern_app::users::Passed;
use postern_app::{Services, factors};
use postern_core::engine::{Result, UseCaseError};
use postern_core::factor::security_key::{AuthenticationResponse, KeyVerificationError, RegistrationResponse};
use postern_core::model::{Browser, FactorId, KeyResponseError, Network, Refusal, Secret, SessionContext};
use postern_core::port::Store;
use postern_testing::{
    AssertionDraft, Authenticator, InlinePool, ManualClock, MemoryStore, RegistrationDraft, SeededEntropy,
};
use serde_json::Value;

pub const ORIGIN: &str = "https://door.example.org";

#[derive(Clone)]
pub struct TestApp {
    pub portal: Arc<Services>,
    pub clock: Arc<ManualClock>,
    pub store: Arc<MemoryStore>,
}

/// A browser session. Clones act as additional tabs.
#[derive(Clone)]
pub struct Visitor {
    pub app: TestApp,
    pub context: SessionContext,
}

impl TestApp {
    pub async fn open() -> Self {
        let store = Arc::new(MemoryStore::default());
        let clock = Arc::new(ManualClock::default());
        let adapters = Adapters {
            store: store.clone(),
            clock: clock.clone(),
            entropy: Arc::new(SeededEntropy::new(1)),
            blocking_pool: Arc::new(InlinePool),
            on_email_queued: Arc::new(|| {}),
        };
        let settings = Settings { origin: ORIGIN.to_owned(), ..Settings::default() };
        let portal = Services::open(adapters, &[Secret::new([1; 32])], settings, factors::built_in(1).methods())
            .await
            .expect("startup");
        Self { portal: Arc::new(portal), clock, store }
    }

    pub async fn visitor(&self) -> Visitor {
        let session = self.portal.users.begin_session(Network::LOCAL).await.expect("a session");
        Visitor { app: self.clone(), context: SessionContext::new(session, Network::LOCAL, Browser::default()) }
    }
}

impl Visitor {
    pub async fn start() -> Self {
        TestApp::open().await.visitor().await
    }

    fn portal(&self) -> &Services {
        &self.app.portal
    }

    pub async fn start_registration(&self) -> Value {
        let options = done(self.portal().security_keys.begin_registration(&self.context, None).await);
        serde_json::to_value(options).expect("JSON")
    }

    pub async fn start_sign_in(&self) -> Value {
        let options = done(self.portal().security_keys.begin_authentication(&self.context).await);
        serde_json::to_value(options).expect("JSON")
    }

    pub async fn submit_registration(&self, response: &Value) -> Result<KeyAdded> {
        let response = RegistrationResponse::parse(&response.to_string()).map_err(Refusal::BadRegistration)?;
        self.portal().security_keys.finish_registration(&self.context, &response, None).await
    }

    pub async fn submit_assertion(&self, response: &Value) -> Result<Passed> {
        let response = AuthenticationResponse::parse(&response.to_string()).map_err(Refusal::BadAssertion)?;
        self.portal().security_keys.finish_authentication(&self.context, &response).await
    }

    /// Attempts a registration, applying `change` to the authenticator's response.
    pub async fn try_register(
        &self,
        key: &mut Authenticator,
        change: impl FnOnce(&mut RegistrationDraft),
    ) -> Result<KeyAdded> {
        let options = self.start_registration().await;
        self.submit_registration(&key.create(&options, ORIGIN, change)).await
    }

    pub async fn register(&self, key: &mut Authenticator) -> FactorId {
        done(self.try_register(key, |_| {}).await).id
    }

    /// Attempts a sign-in, applying `change` to the assertion.
    pub async fn try_sign_in(
        &self,
        key: &mut Authenticator,
        change: impl FnOnce(&mut AssertionDraft),
    ) -> Result<Passed> {
        let options = self.start_sign_in().await;
        self.submit_assertion(&key.get(&options, ORIGIN, change)).await
    }

    pub async fn sign_in(&self, key: &mut Authenticator) -> Passed {
        done(self.try_sign_in(key, |_| {}).await)
    }

    pub async fn keys(&self) -> Vec<Key> {
        let state = done(self.portal().users.load_session_state(&self.context).await);
        done(self.portal().security_keys.list(&state))
    }

    /// Returns the number of events in the activity log.
    pub async fn events(&self) -> usize {
        let log = postern_core::port::Key::new(postern_app::users::tables::slot(self.context.session.user), "activity");
        self.app.store.recent(&log, 100, self.portal().backend.now()).await.expect("a store").len()
    }

    pub async fn remove(&self, id: FactorId) {
        done(self.portal().security_keys.remove(&self.context, id).await);
    }
}

pub fn done<T>(result: Result<T>) -> T {
    match result {
        Ok(done) => done,
        Err(UseCaseError::Refused(refusal)) => panic!("refused: {refusal:?}"),
        Err(UseCaseError::InternalError(error)) => panic!("internal error: {error}"),
    }
}

pub fn refusal<T: std::fmt::Debug>(result: Result<T>) -> Refusal {
    match result {
        Err(UseCaseError::Refused(refusal)) => refusal,
        Err(UseCaseError::InternalError(error)) => panic!("internal error: {error}"),
        Ok(done) => panic!("not refused: {done:?}"),
    }
}

pub fn key_error<T: std::fmt::Debug>(result: Result<T>) -> KeyResponseError {
    match refusal(result) {
        Refusal::BadRegistration(key_error) | Refusal::BadAssertion(key_error) => key_error,
        other => panic!("refused for something else: {other:?}"),
    }
}

pub fn response_error(error: KeyVerificationError) -> KeyResponseError {
    match error {
        KeyVerificationError::Invalid(key_error) => key_error,
        KeyVerificationError::Library(error) => panic!("{error}"),
    }
}
