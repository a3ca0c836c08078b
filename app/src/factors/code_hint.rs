//! The hint below a field for a code.

use crate::ui::factor::AnswerState;
use crate::ui::prelude::*;

/// Renders the hint below a code field: the time to wait, or the attempts left and `hint`.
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
