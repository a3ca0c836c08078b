//! Recovery codes: ten single-use codes for a user who has lost their second factor.
//! [`postern_core::factor::recovery_codes`] verifies them.

mod page;
mod service;

use async_trait::async_trait;
use postern_core::engine::Result;
use postern_core::factor::recovery_codes::{RecoveryCode, RecoveryCodes};
use postern_core::factor::{Factor, FactorWrapper};
use postern_core::model::Hint;
use postern_core::model::pasted_text::MAX_PASTED_CHARS;
use postern_identity::factor_method::FactorMethod;
use postern_identity::{Passed, VerificationRequest};
use postern_web::ui::factor::{ChallengeForm, ChallengeRequest, FactorModule};
use postern_web::ui::prelude::*;

use super::code_hint::code_hint;

pub use page::{RecoverySheet, SHEET_SCRIPTS, activation_form, after_setup, saved_form};
pub use service::{NewRecoveryCodes, RecoveryCodeService};

/// The messages for rejected recovery codes.
struct RecoveryWording;

impl Wording for RecoveryWording {
    fn missing(&self) -> Message {
        message!("recovery-codes-missing")
    }

    fn malformed(&self) -> Message {
        message!("recovery-codes-malformed")
    }

    fn wrong(&self, _hint: Option<&Hint>) -> Message {
        message!("recovery-codes-wrong")
    }

    fn used(&self, _fresh_in_secs: Option<u64>) -> NoteText {
        message!("recovery-codes-used").into()
    }
}

/// Plugs recovery codes into sign-in, step-up and the account pages.
pub(super) struct RecoveryModule;

impl FactorWrapper for RecoveryModule {
    fn factor(&self) -> &dyn Factor {
        &RecoveryCodes
    }
}

#[async_trait]
impl FactorMethod for RecoveryModule {
    async fn verify_answer(
        &self,
        identity: &IdentityServices,
        request: VerificationRequest<'_>,
        answer: &str,
    ) -> Result<Passed> {
        let code = RecoveryCode::from_pasted(answer)?;
        RecoveryCodeService::new(identity).verify(request, &code).await
    }
}

impl FactorModule for RecoveryModule {
    fn label(&self) -> FactorLabel {
        FactorLabel {
            name: t!("recovery-codes-label-name"),
            requirement: t!("recovery-codes-label-requirement"),
            ..FactorLabel::default()
        }
    }

    fn icon(&self) -> IconName {
        IconName::FileText
    }

    /// Returns `false`: users generate recovery codes on the security page, instead of adding them like other factors.
    fn can_add(&self, _count: usize) -> bool {
        false
    }

    /// Renders the form that asks for a recovery code. After an error the field is left empty, because a mistyped code
    /// on the screen would reveal most of a valid code.
    fn challenge(&self, request: ChallengeRequest<'_>) -> ChallengeForm {
        let answer = request.state(&RecoveryWording);
        let attempts_hint = code_hint(&answer).map(|hint| view! { <p class="hint">{hint}</p> });
        let field = FormField::of(&request.action, "code");
        let form = view! {
            <PostForm action=request.action class="stacked-form">
                <TextField
                    label=t!("recovery-codes-label-name")
                    field
                    autocomplete="off"
                    maxlength=MAX_PASTED_CHARS
                    mono=true
                    autofocus=true
                >
                    <Submit label=t!("challenge-verify") />
                </TextField>
                {attempts_hint}
            </PostForm>
        };
        ChallengeForm { note: view! { <Note note=answer.note /> }.into_any(), form: form.into_any() }
    }

    fn pages(&self, identity: &IdentityServices) -> Router {
        page::routes().with_state(RecoveryCodeService::new(identity))
    }
}
