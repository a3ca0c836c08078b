//! The form that asks for a TOTP or HOTP code during sign-in or step-up.

use postern_core::factor::oath::Algorithm;
use postern_web::ui::factor::{ChallengeForm, ChallengeRequest};
use postern_web::ui::prelude::*;

use super::messages::CodeWording;
use super::service::CodeFormat;
use crate::factors::code_hint::code_hint;
use crate::hooks::hooks;

/// Renders the form that asks for a TOTP or HOTP code. `wrong` is the error message for an incorrect code.
pub fn challenge_form(request: ChallengeRequest<'_>, label: String, wrong: Message) -> ChallengeForm {
    // This form's error messages mention only the code length, so the algorithm and period below are placeholders.
    let digits = request.choice.digits.unwrap_or(6);
    let format = CodeFormat { algorithm: Algorithm::default(), digits, period: None };
    let kind = request.choice.described_kind();
    let answer = request.state(&CodeWording { kind, format, wrong });

    let hint = code_hint(&answer);
    let panel = hooks().and_then(|hooks| hooks.authenticator_panel(&request.choice.kind));
    let code = FormField::of(&request.action, "code");
    let field = view! {
        <CodeField field=code label=label autofocus=true hint=hint>
            <Submit label=t!("challenge-verify") />
        </CodeField>
    };
    let form = view! {
        <PostForm action=request.action>
            {with_demo_panel(field, panel)}
        </PostForm>
    };
    ChallengeForm { note: view! { <Note note=answer.note /> }.into_any(), form: form.into_any() }
}
