//! Signing in with only a passkey.

use postern_core::engine::Result;
use postern_core::factor::passkey::AuthenticationResponse;
use postern_identity::sessions::CompletedSignIn;
use postern_sign_in::factors::passkey::PasskeyDetails;
use postern_testing::{AssertionDraft, Authenticator};

use crate::harness::{ORIGIN, ResultExt, Visitor};

impl Visitor {
    pub async fn passkey_assertion(
        &self,
        key: &mut Authenticator,
        change: impl FnOnce(&mut AssertionDraft),
    ) -> AuthenticationResponse {
        let options = self.app.portal.passkeys.begin_passkey_sign_in(&self.context).await.done();
        let options = serde_json::to_value(options).expect("JSON");
        assert_eq!(options["publicKey"]["allowCredentials"], serde_json::json!([]));
        assert_eq!(options["publicKey"]["userVerification"], "required");
        AuthenticationResponse::parse(&key.get(&options, ORIGIN, change).to_string()).expect("a valid response")
    }

    pub async fn submit_passkey(&self, assertion: &AuthenticationResponse) -> Result<CompletedSignIn> {
        self.app
            .portal
            .passkeys
            .sign_in_with_passkey(&self.context, assertion, None)
            .await
            .map(|(_, signed_in)| signed_in)
    }

    pub async fn sign_in_with_passkey(&self, key: &mut Authenticator) -> Self {
        let assertion = self.passkey_assertion(key, |_| {}).await;
        self.with_session(self.submit_passkey(&assertion).await.done())
    }

    pub async fn passkeys(&self) -> PasskeyDetails {
        let state = self.app.portal.identity.sessions.load_state(&self.context).await.done();
        self.app.portal.passkeys.passkey_details(&state).expect("readable keys").expect("an account")
    }
}
