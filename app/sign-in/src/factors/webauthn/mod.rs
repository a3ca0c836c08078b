//! Security keys and passkeys (WebAuthn Level 3). [`postern_core::factor::security_key`] runs the ceremonies.

pub(crate) mod api;
mod attacks;
mod ceremony_cookie;
mod components;
pub mod demo;
mod explanation;
mod forms;
mod list;
mod page;
mod role_confirmation;
#[cfg(debug_assertions)]
mod samples;
pub mod schemas;
mod service;
mod step;
mod tables;

use async_trait::async_trait;
use postern_core::engine::Result;
use postern_core::factor::security_key::{AuthenticationResponse, SecurityKey};
use postern_core::factor::{Factor, FactorWrapper};
use postern_core::model::Refusal;
use postern_core::rules::limits;
use postern_identity::factor_method::FactorMethod;
use postern_identity::services::IdentityServices;
use postern_identity::verification::{Passed, VerificationRequest};
use postern_web::ui::factor::{ChallengeForm, ChallengeRequest, FactorModule};
use postern_web::ui::prelude::{FactorLabel, IconName, Page, Routes};

use super::recovery::RecoveryCodeService;

pub use ceremony_cookie::CeremonyCookie;
pub use components::{
    CeremonyForm, NoScript, PASSKEYS_SCRIPT, PasskeyLocation, Passkeys, ScriptNotes, create_passkey_form, passkey_form,
};
#[cfg(debug_assertions)]
pub use samples::samples;
pub use service::default_name;
pub use service::{Key, KeyAdded, PasskeyDetails, SecurityKeys};

/// The factor module of security keys and passkeys.
pub(super) struct WebAuthnModule;

impl FactorWrapper for WebAuthnModule {
    fn factor(&self) -> &dyn Factor {
        &SecurityKey
    }
}

#[async_trait]
impl FactorMethod for WebAuthnModule {
    /// `answer` is the `AuthenticationResponseJSON` of the browser (WebAuthn Level 3 §5.1).
    async fn verify_answer(
        &self,
        identity: &IdentityServices,
        request: VerificationRequest<'_>,
        answer: &str,
    ) -> Result<Passed> {
        let answer = AuthenticationResponse::parse(answer).map_err(Refusal::BadAssertion)?;
        SecurityKeys::new(identity).verify_key(request, &answer).await
    }
}

impl FactorModule for WebAuthnModule {
    fn label(&self) -> FactorLabel {
        FactorLabel {
            name: t!("webauthn-label-name"),
            technical: t!("webauthn-label-technical"),
            summary: t!("webauthn-label-summary"),
            requirement: t!("webauthn-label-requirement"),
            set_up: t!("webauthn-label-set-up"),
            continue_to: t!("webauthn-label-continue"),
            after_removal: t!("webauthn-label-after-removal"),
        }
    }

    fn account_label(&self) -> FactorLabel {
        FactorLabel { name: t!("passkey-label-name"), requirement: t!("passkey-label-requirement"), ..self.label() }
    }

    fn walkthrough_label(&self) -> FactorLabel {
        FactorLabel { name: t!("webauthn-label-walkthrough-name"), ..self.label() }
    }

    fn icon(&self) -> IconName {
        IconName::Key
    }

    fn page(&self) -> Option<Page> {
        Some(forms::PAGE)
    }

    fn can_add(&self, count: usize) -> bool {
        count < limits::MAX_KEYS
    }

    fn challenge(&self, request: ChallengeRequest<'_>) -> ChallengeForm {
        components::challenge_form(request)
    }

    fn routes(&self, identity: &IdentityServices) -> Routes {
        let keys = SecurityKeys::new(identity);
        let pages = page::routes(identity).provide(RecoveryCodeService::new(identity)).provide(keys.clone());
        pages.api(api::routes(identity.backend.settings.features.vault).with_state(keys))
    }
}
