//! The elements that `public/security-key.js` uses: forms that it fills in, and messages that it shows.

use leptos::prelude::*;

use crate::factors::webauthn::messages::script_messages;
use crate::pages::parts::{Note, NoteTemplate, NoteView, submission_token};

/// A form with a field that only a script can fill in. It is hidden until the script shows it.
#[component]
pub fn CeremonyForm(
    #[prop(into)] action: String,
    /// The URL from which the script requests the options of the ceremony.
    options: &'static str,
    /// `create` or `get`.
    ceremony: &'static str,
    /// Whether the browser also offers its passkeys in a field with `autocomplete="webauthn"`.
    #[prop(optional)]
    offered: bool,
    children: Children,
) -> impl IntoView {
    view! {
        <form
            method="post"
            action=action
            class="ceremony"
            novalidate=true
            hidden=true
            data-ceremony=ceremony
            data-options=options
            data-offered=offered.then_some("")
        >
            {submission_token()}
            <input type="hidden" name="answer" value="" />
            {children()}
        </form>
    }
}

/// The note of the last form. The script shows its own notes in its place.
#[component]
pub fn ScriptNote(note: Option<NoteView>) -> impl IntoView {
    view! { <div class="says" data-says="">{note.map(|note| view! { <Note note=note /> })}</div> }
}

/// Templates of the notes that the script can show.
#[component]
pub fn NoteTemplates(
    origin: String,
    /// Whether the page registers keys, which can fail in more ways.
    #[prop(optional)]
    registers: bool,
) -> impl IntoView {
    script_messages(&origin, registers)
        .into_iter()
        .map(|(when, message)| {
            let note = if when == "waiting" { NoteView::info(message) } else { NoteView::refused(message) };
            view! { <NoteTemplate when=when note=note /> }
        })
        .collect_view()
}

/// The note for browsers without scripts, with an alternative.
#[component]
pub fn WithoutScripts(
    text: String,
    /// The label and the target of a link after the text.
    #[prop(optional, into)]
    way: Option<(String, &'static str)>,
) -> impl IntoView {
    view! {
        <noscript>
            <div class="note wait">
                <p class="note-title">{t!("webauthn-no-scripts")}</p>
                <p>{text}{way.map(|(label, href)| view! { " "<a href=href>{label}</a> })}</p>
            </div>
        </noscript>
    }
}
