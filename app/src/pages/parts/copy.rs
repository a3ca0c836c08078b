//! A text to be copied, which is selected as a whole, and the button that copies it.

use leptos::prelude::*;

/// Hidden until `public/copy.js` shows it.
#[component]
pub fn CopyButton(
    /// The id of the element to be copied.
    #[prop(into)]
    of: String,
    #[prop(into)] copy: String,
    #[prop(into)] copied: String,
    #[prop(into)] not_copied: String,
) -> impl IntoView {
    view! {
        <p class="copy" hidden=true data-copy=of data-copied=copied data-not-copied=not_copied>
            <button type="button" class="button outlined small">{copy}</button>
            <span class="copy-said" role="status"></span>
        </p>
    }
}

/// A box for a text without groups, of any length.
#[component]
pub fn CopyBox(
    id: &'static str,
    #[prop(into)] text: String,
    #[prop(into)] label: String,
    #[prop(into)] copy: String,
    #[prop(into)] copied: String,
    #[prop(into)] not_copied: String,
) -> impl IntoView {
    let label_id = format!("{id}-label");
    view! {
        <div class="key-box">
            <p class="label" id=label_id.clone()>{label}</p>
            <p class="key one-piece" dir="ltr">
                <code id=id aria-labelledby=label_id role="group">{text}</code>
            </p>
            <CopyButton of=id copy=copy copied=copied not_copied=not_copied />
        </div>
    }
}
