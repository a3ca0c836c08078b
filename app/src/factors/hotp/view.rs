//! The form that resynchronizes a token with two consecutive codes (RFC 4226 §7.4).

use leptos::prelude::*;

use crate::factors::oath::view::code_hint;
use crate::pages::parts::{CodeField, Disclosure, Kind, PostForm, Submit};
use crate::web::answer::AnswerState;

/// `answer` is the state after the last two codes. `is_first` focuses this form instead of the field for one code.
pub fn resync(action: &'static str, answer: &AnswerState, is_open: bool, is_first: bool) -> AnyView {
    let refused = answer.is_marked;
    let hint = code_hint(answer, Some(t!("hotp-resync-try").into_any()));
    view! {
        <Disclosure summary=t!("hotp-resync") open=is_open>
            <p class="quiet">{t!("hotp-resync-text")}</p>
            <PostForm once=true action=action class="stack">
                <CodeField label=t!("hotp-resync-first") id="first-code" refused=refused autofocus=is_first />
                <CodeField label=t!("hotp-resync-second") id="next-code" name="next_code" refused=refused hint=hint>
                    <Submit label=t!("hotp-resync-now") kind=Kind::Outlined />
                </CodeField>
            </PostForm>
        </Disclosure>
    }
    .into_any()
}
