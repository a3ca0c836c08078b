//! The challenge for a code in sign-in and step-up.

use leptos::prelude::*;

use super::messages::{CodeSettings, CodeWording};
use super::view::code_hint;
use crate::i18n::Message;
use crate::pages::parts::{CodeField, Note, PostForm, Submit, TrustBrowser};
use crate::web::factor::{ChallengeForm, ChallengeRequest};

/// Renders the challenge for a code. `wrong` is the message after a wrong code.
pub fn code(request: ChallengeRequest<'_>, label: String, wrong: Message) -> ChallengeForm {
    // A challenge reveals only the number of digits of a confirmed factor.
    let digits = request.choice.digits;
    let settings = CodeSettings { algorithm: "", digits: digits.unwrap_or(6), period: None };
    let answer = request.state(&CodeWording::new(settings, wrong));
    let hint = code_hint(&answer, Some(t!("challenge-code-hint").into_any()));
    let form = view! {
        <PostForm once=true action=request.action>
            <CodeField label=label digits=digits refused=answer.is_marked autofocus=true hint=hint>
                <Submit label=t!("challenge-confirm") />
            </CodeField>
            <TrustBrowser days=request.trust_days />
        </PostForm>
    };
    ChallengeForm { above: answer.note.map(|note| view! { <Note note=note /> }).into_any(), form: form.into_any() }
}
