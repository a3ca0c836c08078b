//! Status and error banners. They never rely on colour alone.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use derive_more::From;
use leptos::prelude::*;
use postern_identity::i18n::{CountdownMessage, Message};

use super::time::Countdown;
use crate::ui::Site;

/// What a banner means, which decides its colour and icon.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NoteKind {
    /// Something to know, which is neither success nor failure.
    Info,
    /// The user has to wait or retry.
    Wait,
    /// The action was not carried out.
    Refused,
    /// The action has succeeded.
    Done,
}

/// Banner text, either static or with a countdown.
#[derive(Clone, Debug, PartialEq, Eq, From)]
pub enum NoteText {
    /// A text that does not change.
    #[from]
    Message(Message),
    /// A text with a timer, which a script counts down.
    #[from]
    CountdownMessage(CountdownMessage),
}

/// View model for a status or error banner. A page shows at most one, besides [`EmailDelayNote`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NoteView {
    /// Decides the colour and the icon.
    pub kind: NoteKind,
    /// The translated title and body.
    pub text: NoteText,
}

impl NoteView {
    /// Creates a banner from a [`Message`] or a [`CountdownMessage`].
    pub fn new(kind: NoteKind, text: impl Into<NoteText>) -> Self {
        Self { kind, text: text.into() }
    }

    /// Creates a banner that confirms a success.
    pub fn done(message: Message) -> Self {
        Self::new(NoteKind::Done, message)
    }

    /// Creates a banner that only informs.
    pub fn info(message: Message) -> Self {
        Self::new(NoteKind::Info, message)
    }

    /// Creates a banner that says why an action was refused.
    pub fn refused(text: impl Into<NoteText>) -> Self {
        Self::new(NoteKind::Refused, text)
    }

    /// Creates a banner that asks the user to wait or retry.
    pub fn wait(text: impl Into<NoteText>) -> Self {
        Self::new(NoteKind::Wait, text)
    }
}

/// Element ID of the error banner, referenced by invalid fields' `aria-describedby`.
pub const REFUSAL_ID: &str = "refusal";

/// The banner of a page, if it has one.
#[component]
pub fn Note(
    /// The banner to show, or `None` to render nothing. An error banner takes the keyboard focus.
    #[prop(into)]
    note: Option<NoteView>,
) -> impl IntoView {
    let note = note?;
    let (class, role) = class_and_role(note.kind);
    let id = (role == "alert").then_some(REFUSAL_ID);
    let is_refusal = note.kind == NoteKind::Refused;
    if is_refusal && let Some(ShowsRefusal(flag)) = use_context() {
        flag.store(true, Ordering::Relaxed);
    }

    Some(view! {
        // Focus the error banner so that screen readers announce it before the invalid field.
        <div class=class role=role id=id tabindex=is_refusal.then_some("-1") autofocus=is_refusal>
            {text(note.text)}
        </div>
    })
}

/// A banner that says that emails are delayed, shown while the mail server is down. It never says anything about one
/// particular email, because that would reveal which addresses have an account.
#[component]
pub fn EmailDelayNote() -> impl IntoView {
    let note = use_context::<Site>()
        .is_some_and(|site| site.is_mail_delayed())
        .then(|| NoteView::info(message!("email-delayed")));
    view! { <Note note /> }.into_any()
}

const fn class_and_role(kind: NoteKind) -> (&'static str, &'static str) {
    match kind {
        NoteKind::Info => ("note info", "status"),
        NoteKind::Wait => ("note wait", "alert"),
        NoteKind::Refused => ("note refused", "alert"),
        NoteKind::Done => ("note done", "status"),
    }
}

/// A hidden banner in a `<template>` element. A script finds the template by its `when` name, and shows the banner when
/// that situation occurs.
#[component]
pub fn NoteTemplate(
    /// The value of `data-when`.
    when: &'static str,
    /// The banner that the script shows.
    note: NoteView,
) -> impl IntoView {
    let (class, role) = class_and_role(note.kind);
    view! { <template data-when=when><div class=class role=role>{text(note.text)}</div></template> }.into_any()
}

fn text(text: NoteText) -> AnyView {
    match text {
        NoteText::Message(Message { title, text }) => view! {
            <p class="note-title">{title}</p>
            {(!text.is_empty()).then(|| view! { <p>{text}</p> })}
        }
        .into_any(),
        // Turn `aria-live` off for the countdown, so that screen readers announce the text once instead of every
        // second.
        NoteText::CountdownMessage(CountdownMessage { title, text, secs }) => view! {
            <p class="note-title">{title}</p>
            <p aria-live="off"><Countdown text=text secs=secs /></p>
        }
        .into_any(),
    }
}

/// A flag in the Leptos context that is set when the page renders an error banner. The page's title then begins with a
/// word that announces the error.
#[derive(Clone, Default)]
pub(in crate::ui) struct ShowsRefusal(pub Arc<AtomicBool>);
