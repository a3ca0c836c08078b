//! Fixtures for the security key tests.

#![expect(clippy::disallowed_methods, reason = "tests build store keys")]

use postern_core::engine::Result;
use postern_core::factor::passkey::{AuthenticationResponse, RegistrationResponse, VerificationError};
use postern_core::model::{FactorId, PasskeyError, Refusal};
use postern_core::port::Store;
use postern_identity::Passed;
use postern_sign_in::factors::passkey::{EnrolledPasskey, KeyAdded};
use postern_testing::{AssertionDraft, Authenticator, RegistrationDraft};
use serde_json::Value;

use crate::harness::{ORIGIN, ResultExt, TestApp, Visitor};

impl Visitor {
    pub async fn start() -> Self {
        TestApp::open().await.visitor().await
    }

    pub async fn start_registration(&self) -> Value {
        let options = self.app.portal.passkeys.begin_registration(&self.context, None).await.done();
        serde_json::to_value(options).expect("JSON")
    }

    pub async fn start_authentication(&self) -> Value {
        let options = self.app.portal.passkeys.begin_authentication(&self.context).await.done();
        serde_json::to_value(options).expect("JSON")
    }

    pub async fn submit_registration(&self, response: &Value) -> Result<KeyAdded> {
        let response = RegistrationResponse::parse(&response.to_string()).map_err(Refusal::BadRegistration)?;
        self.app.portal.passkeys.finish_registration(&self.context, &response, None).await
    }

    pub async fn submit_assertion(&self, response: &Value) -> Result<Passed> {
        let response = AuthenticationResponse::parse(&response.to_string()).map_err(Refusal::BadAssertion)?;
        self.app.portal.passkeys.finish_authentication(&self.context, &response).await
    }

    /// Attempts a registration, applying `change` to the authenticator's response.
    pub async fn try_register_with(
        &self,
        key: &mut Authenticator,
        change: impl FnOnce(&mut RegistrationDraft),
    ) -> Result<KeyAdded> {
        let options = self.start_registration().await;
        self.submit_registration(&key.create(&options, ORIGIN, change)).await
    }

    /// Attempts a sign-in, applying `change` to the assertion.
    pub async fn try_authenticate(
        &self,
        key: &mut Authenticator,
        change: impl FnOnce(&mut AssertionDraft),
    ) -> Result<Passed> {
        let options = self.start_authentication().await;
        self.submit_assertion(&key.get(&options, ORIGIN, change)).await
    }

    pub async fn authenticate(&self, key: &mut Authenticator) -> Passed {
        self.try_authenticate(key, |_| {}).await.done()
    }

    pub async fn keys(&self) -> Vec<EnrolledPasskey> {
        let state = self.app.portal.identity.sessions.load_state(&self.context).await.done();
        self.app.portal.passkeys.list(&state).done()
    }

    /// Returns the number of events in the activity log.
    pub async fn events(&self) -> usize {
        let log = postern_core::port::Key::new(
            postern_identity::accounts::tables::slot(self.context.session.user),
            "activity",
        );
        self.app.store.recent(&log, 100, self.app.portal.backend.now()).await.expect("a store").len()
    }

    pub async fn remove_key(&self, id: FactorId) {
        self.app.portal.passkeys.remove(&self.context, id).await.done();
    }
}

pub fn passkey_error<T: std::fmt::Debug>(result: Result<T>) -> PasskeyError {
    match result.refusal() {
        Refusal::BadRegistration(passkey_error) | Refusal::BadAssertion(passkey_error) => passkey_error,
        other => panic!("refused for something else: {other:?}"),
    }
}

pub fn response_error(error: VerificationError) -> PasskeyError {
    match error {
        VerificationError::Invalid(passkey_error) => passkey_error,
        VerificationError::Library(error) => panic!("{error}"),
    }
}
