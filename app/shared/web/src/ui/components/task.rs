//! The cards with which a tool offers its tasks.

use leptos::prelude::*;
use postern_identity::i18n::{Message, SLOT};

use super::icon::{Emblem, IconName};
use super::text::embed;

/// A task, what it needs, and the controls that start it. It belongs in an element with the class `tasks`.
#[component]
pub fn TaskCard(
    /// A decoration beside the text.
    icon: IconName,
    /// The heading and the description.
    words: Message,
    /// What a person must have before they start.
    needs: String,
    children: Children,
) -> impl IntoView {
    let Message { title, text } = words;
    let needs = embed(&t!("layout-task-needs", what = SLOT), view! { <span>{needs}</span> });

    view! {
        <section class="card">
            <Emblem icon />
            <h2>{title}</h2>
            <p class="quiet">{text}</p>
            <p class="needs quiet small">{needs}</p>
            <div class="actions">{children()}</div>
        </section>
    }
}
