//! The hint shown below a code input.

use postern_web::ui::factor::AnswerState;
use postern_web::ui::prelude::*;

/// Renders the backoff countdown, or the remaining attempts followed by `hint`.
pub fn code_hint(answer: &AnswerState, hint: Option<AnyView>) -> AnyView {
    if let Some(secs) = answer.wait_secs {
        return view! { <Countdown text=countdown!("oath-try-in") secs=secs /> }.into_any();
    }
    let left = answer.attempts_left.map(|left| view! { <strong>{t!("oath-attempts-left", count = left)}</strong>" " });
    view! {
        {left}
        {hint}
    }
    .into_any()
}
