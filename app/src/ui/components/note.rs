//! Notes: what happened, then what to do. Their meaning never depends on the colour alone.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use leptos::prelude::*;

use super::time::Countdown;
use crate::i18n::{CountdownMessage, Message};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NoteKind {
    Info,
    /// Something takes time, or has to wait.
    Wait,
    Refused,
    Done,
}

/// The text of a note, fixed or with a countdown in it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum NoteText {
    Message(Message),
    CountdownMessage(CountdownMessage),
}

impl From<Message> for NoteText {
    fn from(message: Message) -> Self {
        Self::Message(message)
    }
}

impl From<CountdownMessage> for NoteText {
    fn from(pause: CountdownMessage) -> Self {
        Self::CountdownMessage(pause)
    }
}

/// A note. A page shows at most one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NoteView {
    pub kind: NoteKind,
    pub text: NoteText,
}

impl NoteView {
    pub fn new(kind: NoteKind, text: impl Into<NoteText>) -> Self {
        Self { kind, text: text.into() }
    }

    pub fn done(message: Message) -> Self {
        Self::new(NoteKind::Done, message)
    }

    pub fn info(message: Message) -> Self {
        Self::new(NoteKind::Info, message)
    }

    pub fn refused(text: impl Into<NoteText>) -> Self {
        Self::new(NoteKind::Refused, text)
    }

    pub fn wait(text: impl Into<NoteText>) -> Self {
        Self::new(NoteKind::Wait, text)
    }

    /// Returns whether the note says that something was not done.
    pub const fn is_alert(&self) -> bool {
        matches!(self.kind, NoteKind::Wait | NoteKind::Refused)
    }
}

/// The id of the note that explains a refusal. Refused fields refer to it.
pub const REFUSAL_ID: &str = "refusal";

#[component]
pub fn Note(note: NoteView) -> impl IntoView {
    let (class, role) = class_and_role(note.kind);
    let id = (role == "alert").then_some(REFUSAL_ID);
    let is_refusal = note.kind == NoteKind::Refused;
    if is_refusal && let Some(ShowsRefusal(flag)) = use_context() {
        flag.store(true, Ordering::Relaxed);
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
        NoteText::CountdownMessage(CountdownMessage { title, text, secs }) => view! {
            <p class="note-title">{title}</p>
            <p aria-live="off"><Countdown text=text secs=secs /></p>
        }
        .into_any(),
    }
}

/// Context that records whether the page shows a refusal, which its title then announces.
#[derive(Clone, Default)]
pub(in crate::ui) struct ShowsRefusal(pub Arc<AtomicBool>);
