//! Security keys and passkeys (WebAuthn Level 3). [`postern_core::factor::security_key`] verifies their answers.

pub mod api;
pub mod messages;
mod page;
mod passkey;
pub(crate) mod schemas;
mod use_cases;
mod vault_id;
mod view;

use async_trait::async_trait;
use leptos::prelude::*;

use super::FactorModule;
use crate::holders::{FactorMethod, Holders, Passed, VerificationRequest};
use crate::pages::parts::{Kind, NoteView, Submit, TrustBrowser};
use crate::web::factor::{ChallengeForm, ChallengeRequest, FactorLabel, SoleChallengeRequest};
use crate::web::form::FormRoute;
use crate::web::path::Page;
use postern_core::engine::Answer;
use postern_core::factor::security_key::{AssertionAnswer, SecurityKey};
use postern_core::model::Refusal;
use postern_core::rules::limits;
use view::{CeremonyForm, NoteTemplates, ScriptNote, WithoutScripts};

pub use use_cases::{Key, KeyAdded};
pub use use_cases::{PasskeyDetails, SecurityKeys};

pub use messages::{KeyWording, verified_message};
#[cfg(test)]
pub use view::{Actions, BadName, KeyView, SecurityKeysView, security_keys};

#[async_trait]
impl FactorMethod for SecurityKey {
    /// `answer` is the `AuthenticationResponseJSON` of the browser (WebAuthn Level 3 §5.1).
    async fn verify(&self, holders: &Holders, request: VerificationRequest<'_>, answer: &str) -> Answer<Passed> {
        let answer = AssertionAnswer::read(answer).map_err(Refusal::BadAssertion)?;
        SecurityKeys::new(holders.clone()).verify_key(request, &answer).await
    }
}

impl FactorModule for SecurityKey {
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

    fn page(&self) -> Option<Page> {
        Some(page::HERE)
    }

    fn has_room(&self, count: usize) -> bool {
        count < limits::MAX_KEYS
    }

    fn challenge(&self, request: ChallengeRequest<'_>) -> ChallengeForm {
        let name = request.choice.name.clone().unwrap_or_else(|| t!("webauthn-this-key"));
        let note = request.state(&KeyWording::in_challenge(&name)).note;
        let without =
            if request.has_alternatives { t!("webauthn-no-scripts-others") } else { t!("webauthn-no-scripts-alone") };
        let above = view! {
            <WithoutScripts text=without />
            <ScriptNote note=note />
            <NoteTemplates origin=request.origin.to_owned() />
        };
        let form = view! {
            <p>{t!("webauthn-challenge-text")}</p>
            <CeremonyForm action=request.action options=request.key_options ceremony="get">
                <Submit label=t!("webauthn-challenge") />
                <TrustBrowser days=request.trust_days />
            </CeremonyForm>
        };
        ChallengeForm { above: above.into_any(), form: form.into_any() }
    }

    fn sole_challenge(&self, request: &SoleChallengeRequest<'_>) -> Option<ChallengeForm> {
        Some(passkey_form(request.note.clone(), request.is_unknown, request.action, request.origin))
    }

    fn view(&self) -> Option<fn() -> AnyView> {
        Some(|| page::view().into_any())
    }

    fn routes(&self, _: &Holders) -> crate::ui::Routes {
        crate::ui::Routes::new().form::<page::Register>(page::HERE, &["name"])
    }

    fn forms(&self) -> Vec<FormRoute> {
        page::forms()
    }
}

/// Returns the form that signs in with a passkey alone. With `is_unknown`, the script tells the password manager that no
/// account has the passkey that was just used.
pub fn passkey_form(note: Option<NoteView>, is_unknown: bool, action: &'static str, origin: &str) -> ChallengeForm {
    let above = view! {
        <ScriptNote note />
        <NoteTemplates origin=origin.to_owned() />
        {is_unknown.then(|| view! { <template data-unknown-passkey=""></template> })}
    };
    let form = view! {
        <CeremonyForm action options="/api/v1/passkeys/authentication" ceremony="get" offered=true>
            <Submit label=t!("webauthn-passkey") kind=Kind::Outlined />
        </CeremonyForm>
    };
    ChallengeForm { above: above.into_any(), form: form.into_any() }
}

/// The script that reads [`Passkeys`].
pub const PASSKEYS_SCRIPT: &str = "passkeys.js";

/// The passkeys of an account, for the browser's password managers.
#[component]
pub fn Passkeys(details: Option<PasskeyDetails>) -> impl IntoView {
    details.map(|PasskeyDetails { user, name, credentials }| {
        view! { <template data-passkeys=credentials.join(" ") data-user=user data-name=name></template> }
    })
}
