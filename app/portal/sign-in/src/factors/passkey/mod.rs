//! Security keys and passkeys (WebAuthn Level 3). [`postern_core::factor::passkey`] runs the ceremonies.

pub(crate) mod api;
mod ceremony_cookie;
mod components;
mod role_confirmation;
pub mod schemas;
mod service;
mod tables;

use async_trait::async_trait;
use postern_core::engine::Result;
use postern_core::factor::passkey::{AuthenticationResponse, Passkey};
use postern_core::factor::{Factor, FactorWrapper};
use postern_core::model::Refusal;
use postern_core::rules::limits;
use postern_identity::factor_method::FactorMethod;
use postern_identity::{IdentityServices, Passed, VerificationRequest};
use postern_web::api::ApiRouter;
use postern_web::ui::Site;
use postern_web::ui::factor::{ChallengeForm, ChallengeRequest, FactorModule};
use postern_web::ui::prelude::{FactorLabel, IconName, Page};

pub(crate) use components::passkey_form;
pub use components::{
    CeremonyForm, NoScriptNote, PASSKEYS_SCRIPT, PasskeyLocation, PasskeyWording, Passkeys, ScriptNotes,
    WithoutPasskey, create_passkey_form,
};
pub use service::{EnrolledPasskey, KeyAdded, PasskeyDetails, PasskeyService, default_name, parse_id};

/// Plugs passkeys and security keys into sign-in, step-up and the API.
pub(super) struct PasskeyModule;

impl FactorWrapper for PasskeyModule {
    fn factor(&self) -> &dyn Factor {
        &Passkey
    }
}

#[async_trait]
impl FactorMethod for PasskeyModule {
    /// Verifies a passkey's response. `answer` is the browser's `AuthenticationResponseJSON` (WebAuthn Level 3 §5.1).
    async fn verify_answer(
        &self,
        identity: &IdentityServices,
        request: VerificationRequest<'_>,
        answer: &str,
    ) -> Result<Passed> {
        let answer = AuthenticationResponse::parse(answer).map_err(Refusal::BadAssertion)?;
        PasskeyService::new(identity).verify_key(request, &answer).await
    }
}

impl FactorModule for PasskeyModule {
    fn label(&self) -> FactorLabel {
        FactorLabel {
            name: t!("webauthn-label-name"),
            requirement: t!("webauthn-label-requirement"),
            set_up: String::new(),
            after_removal: t!("webauthn-label-after-removal"),
        }
    }

    fn icon(&self) -> IconName {
        IconName::Key
    }

    fn page(&self) -> Option<Page> {
        Some(Page::PASSKEYS)
    }

    fn can_add(&self, count: usize) -> bool {
        count < limits::MAX_PASSKEYS
    }

    fn challenge(&self, request: ChallengeRequest<'_>) -> ChallengeForm {
        components::challenge_form(request)
    }

    fn api(&self, identity: &IdentityServices) -> ApiRouter<Site> {
        api::routes(identity.backend.settings.features.vault).with_state(PasskeyService::new(identity))
    }
}
