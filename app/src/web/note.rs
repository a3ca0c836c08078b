//! The text and the kind of a note on a page.

use crate::i18n::{Message, Pause};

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
    Pause(Pause),
}

impl From<Message> for NoteText {
    fn from(message: Message) -> Self {
        Self::Message(message)
    }
}

impl From<Pause> for NoteText {
    fn from(pause: Pause) -> Self {
        Self::Pause(pause)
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
