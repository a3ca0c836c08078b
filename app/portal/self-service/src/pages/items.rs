//! Badges and facts for the rows of the security, activity and profile pages.

use postern_web::ui::prelude::*;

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
