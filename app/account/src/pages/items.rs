//! The sections and rows of which the security, activity and profile pages consist.

use postern_core::model::Timestamp;
use postern_web::ui::prelude::*;

/// A heading and its explanation, beside a card.
#[component]
pub(super) fn Topic(id: &'static str, title: String, text: String, children: Children) -> impl IntoView {
    view! {
        <section class="topic" id=id aria-labelledby=format!("{id}-title")>
            <div class="topic-head">
                <h2 id=format!("{id}-title")>{title}</h2>
                <p>{text}</p>
            </div>
            <div class="topic-body">{children()}</div>
        </section>
    }
}

/// The icon and the text of a row. It is phrasing content, so that it can be the summary of a `<details>`.
#[component]
pub(super) fn ItemLabel(
    icon: IconName,
    name: String,
    #[prop(optional)] badges: Vec<AnyView>,
    /// Short statements, shown on one line.
    facts: Vec<AnyView>,
    /// The names of the applications that the item opens.
    #[prop(optional)]
    applications: Vec<String>,
) -> impl IntoView {
    let facts = facts.into_iter().enumerate().map(|(index, fact)| ((index > 0).then_some(" · "), fact));
    let applications = (!applications.is_empty()).then(|| {
        let application = |name: String| view! { <span><Monogram name=name.clone() /><span>{name}</span></span>" " };
        view! { <span class="item-applications">{applications.into_iter().map(application).collect_view()}</span> }
    });
    view! {
        <span class="item-icon"><Icon name=icon /></span>
        <span class="item-words">
            <span class="item-title"><strong>{name}</strong>" "{badges}</span>" "
            <span class="item-facts">{facts.collect_view()}</span>" "
            {applications}
        </span>
    }
    .into_any()
}

pub(super) fn badge(text: String) -> AnyView {
    view! { <Badge text /> }.into_any()
}

pub(super) fn positive_badge(text: String) -> AnyView {
    view! { <Badge text tone=Tone::Positive /> }.into_any()
}

pub(super) fn embed_time(sentence: &str, at: Timestamp, now: Timestamp) -> AnyView {
    embed(sentence, view! { <RelativeTime at now /> })
}

pub(super) fn embed_date(sentence: &str, at: Timestamp) -> AnyView {
    embed(sentence, view! { <Day at /> })
}
