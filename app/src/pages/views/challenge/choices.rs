//! The other factors that a challenge offers.

use leptos::prelude::*;

use crate::i18n::support_contact;
use crate::pages::parts::{Disclosure, Door, FactorCardState};
use crate::web::factor::FactorLabel;

/// A factor that may be asked for.
#[derive(Clone, Debug)]
pub struct ChoiceView {
    pub label: FactorLabel,
    /// The name that the owner gave the factor, if there is only one of this kind and the name differs from the kind's.
    pub name: Option<String>,
    /// The URL of the same page that asks for this factor.
    pub href: String,
    /// Whether the factor is locked after too many wrong answers.
    pub is_locked: bool,
}

/// Renders the links to the other factors, if any. In a challenge for a second factor, also renders help for users who
/// cannot use any.
pub(super) fn others(choices: Vec<ChoiceView>, is_second: bool, support: Option<String>) -> AnyView {
    let list = (!choices.is_empty()).then(|| {
        let items = choices.into_iter().map(choice).collect_view();
        view! {
            <section class="ways" aria-labelledby="ways">
                <h2 id="ways">{t!("challenge-others")}</h2>
                <ul>{items}</ul>
            </section>
        }
    });
    let stuck = is_second.then(|| {
        view! {
            <Disclosure summary=t!("challenge-no-factor")>
                <p class="quiet">{t!("challenge-no-factor-text", contact = support_contact(support.as_deref()))}</p>
            </Disclosure>
        }
    });
    view! {
        {list}
        {stuck}
    }
    .into_any()
}

fn choice(choice: ChoiceView) -> impl IntoView {
    let ChoiceView { label, name, href, is_locked } = choice;
    let small = if is_locked { t!("challenge-locked-label") } else { name.unwrap_or(label.requirement) };
    let inside = view! {
        <Door state=FactorCardState::Closed />
        <span class="way-words">
            <span class="way-name">{label.name}</span>
            <span class="way-small">{small}</span>
        </span>
    };
    if is_locked {
        view! { <li><span class="way shut">{inside}</span></li> }.into_any()
    } else {
        view! { <li><a class="way" href=href>{inside}</a></li> }.into_any()
    }
}
