//! The fields of forms. After a refusal, each shows what was entered, and marks itself if the error is about it.

use leptos::prelude::*;
use postern_core::model::pasted_text::MAX_PASTED_CHARS;

use super::note::REFUSAL_ID;
use super::text::with_addresses;
use crate::ui::FormField;
use crate::ui::site::Site;

/// An input for a one-time code. It accepts more characters than a code has, because people may paste a code together
/// with the text around it.
#[component]
pub fn CodeField(
    /// The text above the field.
    #[prop(into)]
    label: String,
    /// The id of the field, by default `code`.
    #[prop(optional, into)]
    id: Option<String>,
    /// The field of the form.
    #[prop(into)]
    field: FormField,
    /// Whether the code comes by email, so that password managers should not fill in a TOTP code.
    #[prop(optional)]
    emailed: bool,
    /// Whether the field has the focus when the page loads.
    #[prop(optional)]
    autofocus: bool,
    /// The text below the field.
    #[prop(optional_no_strip, into)]
    hint: Option<AnyView>,
    /// The button beside the field.
    #[prop(optional)]
    children: Option<Children>,
) -> impl IntoView {
    let id = id.unwrap_or_else(|| "code".to_owned());
    let refused = field.is_invalid() || field.is_missing();
    let hint_id = format!("{id}-hint");
    let described_by = described_by(hint.is_some(), &hint_id, refused);

    // An emailed code needs `one-time-code`, so that Safari offers the code from Mail. The `section-inbox` prefix stops
    // KeePassXC from filling in a TOTP code: KeePassXC has no attribute for ignoring a field, but recognises
    // `one-time-code` only when it stands alone.
    let autocomplete = if emailed { "section-inbox one-time-code" } else { "one-time-code" };
    let ignore = emailed.then_some("true");

    view! {
        <div class="field">
            <label for=id.clone()>{label}</label>
            <div class="field-row">
                <input
                    class="input code"
                    dir="ltr"
                    id=id
                    name=field
                    type="text"
                    inputmode="numeric"
                    autocomplete=autocomplete
                    data-1p-ignore=ignore
                    data-bwignore=ignore
                    data-lpignore=ignore
                    data-protonpass-ignore=ignore
                    data-form-type=emailed.then_some("other")
                    autocapitalize="off"
                    spellcheck="false"
                    maxlength=MAX_PASTED_CHARS.to_string()
                    required=true
                    autofocus=autofocus
                    aria-invalid=refused.then_some("true")
                    aria-describedby=described_by
                />
                {children.map(|children| children())}
            </div>
            {hint.map(|hint| view! { <p class="hint" id=hint_id>{hint}</p> })}
        </div>
    }
}

/// Whether a field must be filled in.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Presence {
    /// The form needs a value.
    #[default]
    Required,
    /// The field may stay empty.
    Optional,
}

/// A single-line text input.
#[component]
pub fn TextField(
    /// The text above the field.
    #[prop(into)]
    label: String,
    /// The field of the form.
    #[prop(into)]
    field: FormField,
    /// The id of the field. The default is its name, which must then be unique on the page.
    #[prop(optional, into)]
    id: Option<String>,
    /// The text before anything has been entered.
    #[prop(optional, into)]
    value: String,
    /// The `type` attribute, such as `email`.
    #[prop(default = "text")]
    kind: &'static str,
    /// What the browser may fill in, such as `username`.
    #[prop(optional, into)]
    autocomplete: Option<&'static str>,
    /// The on-screen keyboard, such as `numeric`.
    #[prop(optional, into)]
    inputmode: Option<&'static str>,
    /// The browser's limit, in UTF-16 code units. The server must check the length too.
    #[prop(default = 254)]
    maxlength: usize,
    /// The text below the field.
    #[prop(optional, into)]
    hint: Option<String>,
    /// Whether the field has the focus when the page loads.
    #[prop(optional)]
    autofocus: bool,
    /// Whether the field is marked as required.
    #[prop(optional)]
    presence: Presence,
    /// Uses a monospaced font, for text that is compared character by character.
    #[prop(optional)]
    mono: bool,
    /// The names of the errors that concern this field. If the page's script shows one of these errors, it also marks
    /// the field as invalid.
    #[prop(optional, into)]
    errors: Option<&'static str>,
    /// The button beside the field.
    #[prop(optional)]
    children: Option<Children>,
) -> impl IntoView {
    let id = id.unwrap_or_else(|| field.name.to_owned());
    let value = field.value_or(value);
    let refused = field.is_invalid() || (presence == Presence::Required && field.is_missing());
    let hint_id = format!("{id}-hint");
    let described_by = described_by(hint.is_some(), &hint_id, refused);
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
                    name=field
                    type=kind
                    value=value
                    autocomplete=autocomplete
                    inputmode=inputmode
                    autocapitalize="off"
                    spellcheck="false"
                    maxlength=maxlength.to_string()
                    required=presence == Presence::Required
                    autofocus=autofocus
                    aria-invalid=refused.then_some("true")
                    aria-describedby=described_by
                    data-errors=errors
                />
                {children.map(|children| children())}
            </div>
            {hint.map(|hint| view! { <p class="hint" id=hint_id>{hint}</p> })}
        </div>
    }
}

/// Builds `aria-describedby` from the error message and hint IDs.
fn described_by(has_hint: bool, hint_id: &str, refused: bool) -> Option<String> {
    match (has_hint, refused) {
        (true, true) => Some(format!("{REFUSAL_ID} {hint_id}")),
        (true, false) => Some(hint_id.to_owned()),
        (false, true) => Some(REFUSAL_ID.to_owned()),
        (false, false) => None,
    }
}

/// A multi-line text input.
#[component]
#[expect(clippy::disallowed_methods, reason = "escape_textarea escapes the text")]
pub fn TextArea(
    /// The text above the field.
    #[prop(into)]
    label: String,
    /// The field of the form, whose name is also the id.
    #[prop(into)]
    field: FormField,
    /// The text before anything has been entered.
    #[prop(optional, into)]
    value: String,
    /// The height, in lines.
    #[prop(default = 3)]
    rows: u8,
    /// The browser's limit, in UTF-16 code units. The server must check the length too.
    #[prop(default = 4096)]
    maxlength: usize,
    /// The text below the field.
    #[prop(optional, into)]
    hint: Option<String>,
    /// Uses a monospaced font, for text that is compared character by character.
    #[prop(optional)]
    mono: bool,
    /// The names of the errors that concern this field. If the page's script shows one of these errors, it also marks
    /// the field as invalid.
    #[prop(optional, into)]
    errors: Option<&'static str>,
    /// Content below the field.
    #[prop(optional)]
    children: Option<Children>,
) -> impl IntoView {
    let name = field.name;
    let value = field.value_or(value);
    let refused = field.is_invalid();
    let hint_id = format!("{name}-hint");
    let described_by = described_by(hint.is_some(), &hint_id, refused);

    view! {
        <div class="field">
            <label for=name>{label}</label>
            <textarea
                class="input area"
                class:mono=mono
                id=name
                name=name
                rows=rows.to_string()
                maxlength=maxlength.to_string()
                autocomplete="off"
                autocapitalize="off"
                spellcheck="false"
                aria-invalid=refused.then_some("true")
                aria-describedby=described_by
                data-errors=errors
            >
                {escape_textarea(&value)}
            </textarea>
            {children.map(|children| children())}
            {hint.map(|hint| view! { <p class="hint" id=hint_id>{hint}</p> })}
        </div>
    }
}

/// Escapes the content of a `<textarea>`, because Leptos does not escape it. If the text begins with a newline, adds
/// another, because HTML parsers drop the first newline (HTML Standard §13.2.6.4.7).
pub fn escape_textarea(text: &str) -> String {
    // Escape `>` too. HTML does not require that, but simpler parsers may.
    let escaped = text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;");
    if text.starts_with(['\n', '\r']) { format!("\n{escaped}") } else { escaped }
}

/// A checkbox, with `children` as its label.
#[component]
pub fn Tick(
    /// The field of the form.
    field: FormField,
    /// What is submitted if the box is checked.
    #[prop(default = "yes".to_owned(), into)]
    value: String,
    /// Whether the box is checked before anything has been entered.
    #[prop(optional)]
    checked: bool,
    /// The CSS classes of the label.
    #[prop(default = "tick")]
    class: &'static str,
    children: Children,
) -> impl IntoView {
    let checked = field.is_checked(&value, checked);
    view! { <label class=class><input type="checkbox" name=field value=value checked=checked />{children()}</label> }
        .into_any()
}

/// Radio buttons side by side.
#[component]
pub fn RadioButtons(
    /// The field of the form.
    field: FormField,
    /// The text above the buttons.
    legend: String,
    /// The value and the label of each button.
    options: Vec<(String, String)>,
    /// The value that is chosen before anything has been entered.
    #[prop(into)]
    chosen: String,
) -> impl IntoView {
    let chosen = field.value_or(chosen);
    let button = |(value, label): (String, String)| {
        let checked = value == chosen;
        view! { <label class="choice"><input type="radio" name=field value=value checked=checked /><span>{label}</span></label> }
    };
    let buttons = options.into_iter().map(button).collect_view();
    view! { <fieldset><legend>{legend}</legend><div class="choices">{buttons}</div></fieldset> }.into_any()
}

/// The box "Stay signed in". Renders nothing if the operator has turned that off.
#[component]
pub fn StaySignedIn(
    /// The checkbox's field.
    field: FormField,
    /// The id of its form, if the box stands outside that form.
    #[prop(optional)]
    form: Option<&'static str>,
    /// Whether the box is checked before anything has been entered.
    #[prop(optional)]
    checked: bool,
) -> impl IntoView {
    let days = use_context::<Site>()?.session_timeouts().stay?.as_secs() / (24 * 60 * 60);
    let checked = field.is_checked("yes", checked);
    Some(view! {
        <label class="tick stay">
            <input type="checkbox" name=field value="yes" form=form checked=checked />
            {t!("stay-signed-in", count = days)}
        </label>
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn textarea_escapes_markup_and_character_references() {
        let escaped = escape_textarea("</textarea><h1>a &amp; b</h1>");
        assert_eq!(escaped, "&lt;/textarea&gt;&lt;h1&gt;a &amp;amp; b&lt;/h1&gt;");
    }

    #[test]
    fn textarea_leading_newline_is_doubled() {
        assert_eq!(escape_textarea("\na\nb"), "\n\na\nb");
        assert_eq!(escape_textarea("\r\na"), "\n\r\na");
        assert_eq!(escape_textarea("a\n"), "a\n");
    }
}
