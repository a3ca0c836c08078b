//! Form fields with a label above, a hint below, and references to the note that explains a refusal.

use leptos::prelude::*;

use super::address::with_addresses;
use super::note::REFUSAL_ID;

/// A field for a code. It accepts more characters than a code has, because pasted codes may contain spaces.
#[component]
pub fn CodeField(
    #[prop(into)] label: String,
    #[prop(optional, into)] id: Option<String>,
    #[prop(default = "code")] name: &'static str,
    /// The number of digits of the code, if the form may submit itself after the last one.
    #[prop(optional_no_strip, into)]
    digits: Option<u8>,
    /// Whether the last attempt was refused. The note of the page explains why.
    #[prop(optional)]
    refused: bool,
    #[prop(optional)] autofocus: bool,
    /// The text below the field.
    #[prop(optional, into)]
    hint: Option<AnyView>,
    /// The button beside the field.
    #[prop(optional)]
    children: Option<Children>,
) -> impl IntoView {
    let id = id.unwrap_or_else(|| "code".to_owned());
    let hint_id = format!("{id}-hint");
    let described = described(hint.is_some(), &hint_id, refused);
    view! {
        <div class="field">
            <label for=id.clone()>{label}</label>
            <div class="field-row">
                <input
                    class="input code"
                    dir="ltr"
                    data-digits=digits.map(|digits| digits.to_string())
                    id=id
                    name=name
                    type="text"
                    inputmode="numeric"
                    autocomplete="one-time-code"
                    autocapitalize="off"
                    spellcheck="false"
                    maxlength="64"
                    required=true
                    autofocus=autofocus
                    aria-invalid=refused.then_some("true")
                    aria-describedby=described
                />
                {children.map(|children| children())}
            </div>
            {hint.map(|hint| view! { <p class="hint" id=hint_id>{hint}</p> })}
            {digits.map(submit_at)}
        </div>
    }
}

/// The option to submit the form after the last digit. `public/submit-code.js` shows it and remembers the choice.
fn submit_at(digits: u8) -> impl IntoView {
    view! {
        <label class="tick submit-at" hidden=true data-submit-at="">
            <input type="checkbox" />
            <span>{t!("layout-submit-at", digits = digits)}</span>
        </label>
    }
}

/// A field for any other text on one line.
#[component]
pub fn TextField(
    #[prop(into)] label: String,
    #[prop(into)] name: String,
    /// The id of the field. The default is `name`, which must then be unique on the page.
    #[prop(optional, into)]
    id: Option<String>,
    #[prop(optional, into)] value: String,
    #[prop(default = "text")] kind: &'static str,
    #[prop(optional, into)] autocomplete: Option<&'static str>,
    #[prop(optional, into)] inputmode: Option<&'static str>,
    #[prop(default = 254)] maxlength: u16,
    #[prop(optional, into)] hint: Option<String>,
    #[prop(optional)] refused: bool,
    #[prop(optional)] autofocus: bool,
    /// Uses a monospaced font, for text that is compared character by character.
    #[prop(optional)]
    mono: bool,
    /// The names of the notes by which scripts refuse this field.
    #[prop(optional, into)]
    errors: Option<&'static str>,
    #[prop(optional)] children: Option<Children>,
) -> impl IntoView {
    let id = id.unwrap_or_else(|| name.clone());
    let hint_id = format!("{id}-hint");
    let described = described(hint.is_some(), &hint_id, refused);
    let is_left_to_right = mono || inputmode == Some("numeric") || matches!(kind, "email" | "password");
    view! {
        <div class="field">
            <label for=id.clone()>{with_addresses(&label)}</label>
            <div class="field-row">
                <input
                    class="input"
                    class:mono=mono
                    dir=is_left_to_right.then_some("ltr")
                    id=id
                    name=name
                    type=kind
                    value=value
                    autocomplete=autocomplete
                    inputmode=inputmode
                    autocapitalize="off"
                    spellcheck="false"
                    maxlength=maxlength.to_string()
                    required=true
                    autofocus=autofocus
                    aria-invalid=refused.then_some("true")
                    aria-describedby=described
                    data-errors=errors
                />
                {children.map(|children| children())}
            </div>
            {hint.map(|hint| view! { <p class="hint" id=hint_id>{hint}</p> })}
        </div>
    }
}

/// Returns the ids of the elements that describe a field: the note that explains a refusal, and the hint.
pub(super) fn described(has_hint: bool, hint_id: &str, refused: bool) -> Option<String> {
    match (has_hint, refused) {
        (true, true) => Some(format!("{REFUSAL_ID} {hint_id}")),
        (true, false) => Some(hint_id.to_owned()),
        (false, true) => Some(REFUSAL_ID.to_owned()),
        (false, false) => None,
    }
}
