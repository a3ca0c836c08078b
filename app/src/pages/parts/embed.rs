//! Markup inside a translated sentence.

use leptos::prelude::*;

use crate::i18n::split_at_slot;

/// Renders `sentence` with `content` in place of [`SLOT`](crate::i18n::SLOT).
pub fn embed(sentence: &str, content: impl IntoView + 'static) -> AnyView {
    // Leptos renders an empty string as a space.
    let [before, after] = split_at_slot(sentence).map(|text| (!text.is_empty()).then_some(text));
    (before, content.into_any(), after).into_any()
}
