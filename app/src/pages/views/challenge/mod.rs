//! The challenge for a factor in sign-in and step-up, with links to the other factors.

mod choices;
mod mail;

use leptos::prelude::*;

use crate::i18n::{Message, support_contact};
use crate::pages::parts::{Card, Note, NoteView};
use crate::web::factor::{ChallengeForm, FactorLabel};

pub use choices::ChoiceView;
pub use mail::{MailChallenge, MailStage};

/// The scripts of `public/` that a page with a challenge loads.
pub const SCRIPTS: &[&str] = &["local-time.js", "countdown.js", "security-key.js", "submit-code.js"];

pub struct ChallengeView {
    pub current: Current,
    /// The other factors of the account, the strongest first.
    pub others: Vec<ChoiceView>,
    /// The contact for users who cannot use any factor.
    pub support: Option<String>,
}

/// The requested factor.
pub enum Current {
    Factor {
        label: FactorLabel,
        /// The name that the owner gave the factor, if it differs from the kind's.
        name: Option<String>,
        form: ChallengeForm,
    },
    /// A factor that is locked after too many wrong answers.
    Locked,
    /// The account has a second factor, but this version supports none of its kinds.
    Unsupported,
    /// The email code, for accounts without a second factor.
    Mail(MailChallenge),
}

/// Renders everything below the heading of the page.
pub fn challenge(page: ChallengeView) -> AnyView {
    let ChallengeView { current, others, support } = page;
    let is_second = !matches!(current, Current::Mail(_) | Current::Unsupported);
    let middle = match current {
        Current::Factor { label, name, form } => factor(label, name, form),
        Current::Locked => {
            let has_alternatives = others.iter().any(|choice| !choice.is_locked);
            let text = if has_alternatives { t!("challenge-locked", "text") } else { t!("challenge-locked", "only-factor") };
view! { <Note note=NoteView::refused(Message::new(t!("challenge-locked"), text)) /> }.into_any()
        }
        Current::Unsupported => {
            view! { <Note note=NoteView::refused(Message::new(t!("challenge-unsupported"), t!("challenge-unsupported", "text", contact = support_contact(support.as_deref())))) /> }.into_any()
        }
        Current::Mail(mail) => mail::mail(mail),
    };
    view! {
        {middle}
        {choices::others(others, is_second, support)}
    }
    .into_any()
}

fn factor(label: FactorLabel, name: Option<String>, form: ChallengeForm) -> AnyView {
    let ChallengeForm { above, form } = form;
    let name = name.map(|name| view! { <span class="quiet">{name}</span> });
    view! {
        {above}
        <Card class="challenge">
            <div class="challenge-head">
                <h2>{label.name}</h2>
                {name}
            </div>
            {form}
        </Card>
    }
    .into_any()
}
