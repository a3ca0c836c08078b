//! Notes: what happened, then what to do. Their meaning never depends on the colour alone.

use leptos::prelude::*;

use super::Countdown;
use crate::i18n::{Message, Pause};
use crate::web::note::NoteText;
use crate::web::refusal_mark;

pub use crate::web::note::{NoteKind, NoteView};

/// The id of the note that explains a refusal. Refused fields refer to it.
pub const REFUSAL_ID: &str = "refusal";

#[component]
pub fn Note(note: NoteView) -> impl IntoView {
    let (class, role) = class_and_role(note.kind);
    let id = (role == "alert").then_some(REFUSAL_ID);
    let is_refusal = note.kind == NoteKind::Refused;
    if is_refusal {
        refusal_mark::set();
    }
    view! {
        // A refusal gets the focus, so that it is read first. The field that it concerns comes next.
        <div class=class role=role id=id tabindex=is_refusal.then_some("-1") autofocus=is_refusal>
            {text(note.text)}
        </div>
    }
}

const fn class_and_role(kind: NoteKind) -> (&'static str, &'static str) {
    match kind {
        NoteKind::Info => ("note info", "status"),
        NoteKind::Wait => ("note wait", "alert"),
        NoteKind::Refused => ("note refused", "alert"),
        NoteKind::Done => ("note done", "status"),
    }
}

/// A note that a script may show, by the name `when`.
#[component]
pub fn NoteTemplate(when: &'static str, note: NoteView) -> impl IntoView {
    let (class, role) = class_and_role(note.kind);
    view! {
        <template data-when=when>
            <div class=class role=role>{text(note.text)}</div>
        </template>
    }
}

fn text(text: NoteText) -> AnyView {
    match text {
        NoteText::Message(Message { title, text }) => view! {
            <p class="note-title">{title}</p>
            <p>{text}</p>
        }
        .into_any(),
        // Screen readers announce the text once instead of every second.
        NoteText::Pause(Pause { title, text, secs }) => view! {
            <p class="note-title">{title}</p>
            <p aria-live="off"><Countdown text=text secs=secs /></p>
        }
        .into_any(),
    }
}
