//! The hint shown below a code input.

use postern_web::ui::factor::AnswerState;
use postern_web::ui::prelude::*;

/// Renders the hint below a code input: a countdown if the user must wait, or else the number of attempts left.
pub fn code_hint(answer: &AnswerState) -> Option<AnyView> {
    if let Some(secs) = answer.wait_secs {
        return Some(view! { <Countdown text=countdown!("oath-try-in") secs=secs /> }.into_any());
    }
    answer.attempts_left.map(|left| view! { <strong>{t!("oath-attempts-left", count = left)}</strong> }.into_any())
}
