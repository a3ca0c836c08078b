//! The messages and texts that the page's scripts show, rendered as `<template>` elements. A script fills in
//! placeholders such as `{name}`.
//!
//! Scripts cannot choose between plural forms, so a text that contains a number is rendered twice. For example, the
//! template `imported-one` is for the number 1, and `imported` is for any other number.

use NoteKind::{Done, Info, Refused, Wait};
use postern_core::factor::passkey;
use postern_identity::i18n::time;
use postern_web::ui::prelude::*;

/// Returns the singular and the plural of a text, each with the name by which the script finds it.
macro_rules! plural {
    ($name:literal, $id:literal) => {
        [(concat!($name, "-one"), t!($id, count = 1)), ($name, t!($id, count = "{n}"))]
    };
}

type NamedMessage = (&'static str, NoteKind, Message);

fn note_templates(notes: impl IntoIterator<Item = NamedMessage>) -> AnyView {
    let template = |(when, kind, message)| view! { <NoteTemplate when note=NoteView::new(kind, message) /> };
    notes.into_iter().map(template).collect_view().into_any()
}

fn line(when: &'static str, kind: NoteKind, text: String) -> NamedMessage {
    (when, kind, Message::title_only(text))
}

/// A template for a button that a script can show below a message.
#[component]
fn Action(name: &'static str, label: String) -> impl IntoView {
    view! { <template data-act=name><p><button type="button" class=Kind::Outlined.class()>{label}</button></p></template> }
}

/// A template for a link that a script can show below a message. The link opens a new tab, so that the vault's tab
/// keeps whatever the user has entered.
#[component]
fn LinkAction(name: &'static str, href: String, label: String) -> impl IntoView {
    view! { <template data-act=name><p><a class=Kind::Outlined.class() href=href target="_blank">{label}</a></p></template> }
}

/// The messages that can appear while a vault is being unlocked.
#[component]
pub fn UnlockMessages() -> impl IntoView {
    let notes = note_templates([
        ("unsupported", Refused, message!("vault-note-unsupported")),
        ("insecure", Wait, message!("vault-note-insecure")),
        line("opening", Info, t!("vault-note-opening")),
        line("removed", Done, t!("vault-note-removed")),
        line("passkey-waiting", Info, t!("vault-note-passkey-waiting")),
        ("no-vault-passkey", Refused, message!("vault-note-no-vault-passkey")),
        ("passkey-other-answer", Refused, message!("vault-note-passkey-other-answer")),
        ("passkey-cancelled", Refused, message!("vault-note-passkey-cancelled")),
        ("passkey-unsuitable", Refused, message!("vault-note-passkey-unsuitable")),
        ("offline", Refused, message!("vault-note-offline")),
        ("down", Refused, message!("vault-note-unavailable")),
        ("failed", Refused, message!("vault-note-failed")),
    ]);
    view! { <template data-forms=time::Units::Long.script_patterns()></template>{notes} }
}

/// The messages about a vault's secret and its passkeys, and the errors that any write to a vault can cause.
#[component]
pub fn KeyMessages() -> impl IntoView {
    let notes = note_templates([
        ("uuid", Refused, message!("vault-note-no-id")),
        ("mistyped", Refused, message!("vault-note-mistyped")),
        ("nothing-stored", Wait, message!("vault-note-nothing-stored")),
        ("emptied", Wait, message!("vault-note-emptied")),
        ("ended-replaced", Wait, message!("vault-note-replaced")),
        ("ended-deleted", Wait, message!("vault-note-was-deleted")),
        ("no-room", Refused, Message::new(t!("vault-note-no-room", room = "{room}"), t!("vault-note-no-room", "text"))),
        ("no-camera", Refused, message!("vault-note-no-camera")),
        ("no-passkeys", Refused, message!("vault-note-no-passkeys")),
        ("not-allowed", Refused, message!("vault-note-not-allowed", contact = contact())),
        ("passkey-changed", Refused, message!("vault-note-passkey-changed")),
        ("step-up", Refused, message!("vault-note-step-up")),
        ("passkey-added", Done, message!("vault-note-passkey-added")),
        ("account-required", Refused, message!("vault-note-account-required")),
        ("unconfirmed", Wait, message!("vault-note-unconfirmed")),
        ("busy", Wait, message!("vault-note-busy", span = "{span}")),
        ("full", Refused, message!("vault-note-full", contact = contact())),
    ]);
    let step_up = format!("{}?with={}", Page::STEP_UP.path(), passkey::KIND);
    view! {
        {notes}
        <Action name="use-anyway" label=t!("vault-use-anyway") />
        <LinkAction name="step-up" href=step_up label=t!("vault-step-up") />
        <LinkAction name="sign-in" href=Page::SIGN_IN.to_string() label=t!("vault-sign-in-tab") />
    }
}

/// The messages and texts that can appear once a vault is unlocked.
#[component]
pub fn OpenMessages() -> impl IntoView {
    let counted = [
        plural!("imported", "vault-note-imported"),
        plural!("converted", "vault-note-converted"),
        plural!("deleted", "vault-note-deleted"),
        plural!("uploaded", "vault-note-uploaded"),
    ];
    let counted = counted.into_iter().flatten().map(|(when, text)| line(when, Done, text));
    let notes = note_templates(vault_notes().into_iter().chain(entry_notes()).chain(import_notes()).chain(counted));
    let texts = texts().into_iter().chain(counted_texts());

    view! {
        {notes}
        {texts.map(|(name, text)| view! { <template data-text=name>{text}</template> }).collect_view()}
        <Action name="undo" label=t!("vault-undo") />
        <Action name="remove-others" label=t!("vault-other-copies", "remove") />
        <template data-act="remnant">
            <p>{t!("vault-remnant")}</p>
            <p class="actions">
                <button type="button" class=Kind::Outlined.class()>{t!("vault-remnant", "open")}</button>
                <button type="button" class=Kind::Outlined.class()>{t!("vault-remnant", "remove")}</button>
            </p>
        </template>
        <Action name="retry" label=t!("vault-retry") />
    }
}

fn vault_notes() -> Vec<NamedMessage> {
    let clock = |title| Message::new(title, t!("vault-note-clock"));
    vec![
        line("vault-locked", Info, t!("vault-note-vault-locked")),
        line("draft-kept", Info, t!("vault-note-draft-kept")),
        line("choose-again", Info, t!("vault-note-choose-again")),
        line("other-secret", Refused, t!("vault-note-other-secret")),
        line("other-passkey", Refused, t!("vault-note-other-passkey")),
        line("passkey-removed", Done, t!("vault-note-passkey-removed")),
        line("offline-off", Done, t!("vault-note-offline-off")),
        line("offline-on", Done, t!("vault-note-offline-on")),
        line("others-removed", Done, t!("vault-note-others-removed")),
        line("vault-deleted", Done, t!("vault-note-vault-deleted")),
        ("clock-ahead", Wait, clock(t!("vault-note-clock-ahead", span = "{span}"))),
        ("clock-behind", Wait, clock(t!("vault-note-clock-behind", span = "{span}"))),
        ("other-copies", Info, message!("vault-other-copies")),
        ("remnant", Refused, message!("vault-note-remnant")),
        ("missing-first", Wait, message!("vault-note-missing-first")),
        ("counter-offline", Refused, message!("vault-note-counter-offline")),
        ("no-offline", Refused, message!("vault-note-no-offline")),
        ("not-new-secret", Refused, message!("vault-note-not-new-secret")),
        ("not-replaced", Wait, message!("vault-note-not-replaced")),
        ("not-deleted", Wait, message!("vault-note-not-deleted")),
        ("short-password", Refused, message!("vault-note-short-password")),
        ("encrypting", Info, message!("vault-note-encrypting")),
        ("encrypted", Done, message!("vault-note-encrypted")),
    ]
}

fn entry_notes() -> Vec<NamedMessage> {
    vec![
        line("added", Done, t!("vault-note-added", name = "{name}")),
        line("known", Info, t!("vault-note-known", name = "{name}")),
        line("changed", Done, t!("vault-note-changed", name = "{name}")),
        line("moved-to-trash", Done, t!("vault-note-moved-to-trash", name = "{name}")),
        line("restored", Done, t!("vault-note-restored", name = "{name}")),
        ("added-share", Done, message!("vault-note-added-share")),
        ("conflict", Wait, message!("vault-note-conflict")),
        ("edit-conflict", Wait, Message::new(t!("vault-note-conflict"), t!("vault-note-conflict", "editing"))),
        line("gone", Wait, t!("vault-note-edit-deleted")),
        ("edit-deleted", Wait, message!("vault-note-edit-deleted")),
        ("differs", Info, message!("vault-note-differs")),
        ("secret", Refused, message!("vault-note-no-key")),
        ("share", Refused, message!("vault-note-bad-share")),
        ("missing", Refused, message!("vault-note-missing")),
        ("setting", Refused, message!("vault-note-setting")),
        ("type", Refused, message!("vault-note-kind")),
        ("scheme", Refused, message!("vault-note-scheme")),
        ("too-long", Refused, message!("vault-note-too-long")),
        ("long-note", Refused, message!("vault-note-long-note")),
        ("migration", Refused, message!("vault-note-migration")),
        ("old", Refused, message!("vault-note-not-for-open2fa")),
    ]
}

/// Returns the messages about files, pictures and links that are imported.
fn import_notes() -> Vec<NamedMessage> {
    vec![
        ("no-lines", Refused, message!("vault-note-no-lines")),
        ("read", Done, message!("vault-note-read")),
        ("read-share", Done, message!("vault-note-read-share")),
        ("no-code", Refused, message!("vault-note-no-code")),
        ("other-code", Refused, message!("vault-note-other-code")),
        ("heic", Refused, message!("vault-note-heic")),
        ("pdf", Refused, message!("vault-note-pdf")),
        ("too-large", Refused, message!("vault-note-too-large")),
        ("several-files", Refused, message!("vault-note-several-files")),
        ("unknown", Refused, message!("vault-note-unknown-file")),
        (
            "use-csv",
            Refused,
            Message::new(t!("vault-note-use-csv", name = "{name}"), t!("vault-note-use-csv", "text", name = "{name}")),
        ),
        (
            "use-export",
            Refused,
            Message::new(t!("vault-note-use-export", name = "{name}"), t!("vault-note-use-export", "text")),
        ),
        (
            "decrypt-first",
            Refused,
            Message::new(t!("vault-note-decrypt-first", name = "{name}"), t!("vault-note-decrypt-first", "text")),
        ),
        ("unpack", Refused, message!("vault-note-unpack")),
        ("trashed", Info, message!("vault-note-trashed")),
        ("damaged", Refused, message!("vault-note-damaged")),
        ("not-utf-8", Refused, message!("vault-note-not-utf-8")),
        ("not-json", Refused, message!("vault-note-not-json")),
        ("quotes", Refused, Message::new(t!("vault-note-quotes", line = "{line}"), t!("vault-note-quotes", "text"))),
        ("columns", Refused, message!("vault-note-columns")),
        ("too-many", Refused, message!("vault-note-too-many")),
        ("locked", Info, Message::new(t!("vault-note-locked", app = "{app}"), t!("vault-note-locked", "text"))),
        ("decrypting", Info, message!("vault-note-decrypting")),
        ("password", Refused, message!("vault-note-wrong-password")),
        ("costly", Refused, message!("vault-note-too-costly")),
        ("account-bound", Refused, message!("vault-note-account-bound")),
        (
            "parts",
            Wait,
            Message::new(t!("vault-note-parts", read = "{read}", all = "{all}"), t!("vault-note-parts", "text")),
        ),
        ("all-refused", Refused, message!("vault-note-all-refused")),
        ("nothing-new", Info, message!("vault-note-nothing-new")),
    ]
}

fn texts() -> Vec<(&'static str, String)> {
    vec![
        ("no-name", t!("vault-no-name")),
        ("share", t!("vault-share")),
        ("broken", t!("vault-broken")),
        ("error-changed", t!("vault-entry-error-changed")),
        ("error-shape", t!("vault-entry-error-shape")),
        ("error-content", t!("vault-entry-error-content")),
        ("error-superseded", t!("vault-entry-error-superseded")),
        ("copy-code", t!("vault-copy-code", code = "{code}", name = "{name}")),
        ("copied", t!("vault-code-copied", name = "{name}")),
        ("not-copied", t!("vault-code-not-copied", name = "{name}")),
        ("next", t!("vault-next", code = "{code}")),
        ("seconds", t!("duration-seconds-short", count = "{n}")),
        ("press", t!("vault-press-label", name = "{name}")),
        ("more", t!("vault-more-label", name = "{name}")),
        ("restore", t!("vault-restore-label", name = "{name}")),
        ("use-passkey", t!("vault-use-passkey-label", name = "{name}")),
        ("stop-using", t!("vault-stop-using-label", name = "{name}")),
        ("entries", t!("vault-entries")),
        ("other-entries", t!("vault-other-entries")),
        ("none-found", t!("vault-none-found")),
        ("found", t!("vault-found", count = "{n}", all = "{all}")),
        ("deleted-today", t!("vault-deleted-today")),
        ("deleted-on", t!("vault-deleted-on", day = "{day}")),
        ("losing-nothing", t!("vault-losing-nothing")),
        ("import", t!("vault-import")),
        ("qr-codes", t!("vault-export-codes")),
        ("exported-from", t!("vault-exported-from", app = "{app}")),
        ("refused", t!("vault-refused", name = "{name}")),
        ("refused-at", t!("vault-refused-at", position = "{position}")),
        ("unreachable", t!("vault-note-offline")),
        ("replaced", t!("vault-note-replaced")),
        ("deleted", t!("vault-note-was-deleted")),
        ("other-copies", t!("vault-other-copies")),
        ("copy-from", t!("vault-copy-from", time = "{time}")),
        ("copy-undated", t!("vault-copy-from", "undated")),
        ("differs", t!("vault-differs", aspect = "{aspect}", known = "{known}", given = "{given}")),
        ("choice-for", t!("vault-choice-for", name = "{name}")),
        ("aspect-name", t!("vault-differs", "name")),
        ("aspect-type", t!("vault-kind")),
        ("aspect-algorithm", t!("vault-algorithm")),
        ("aspect-digits", t!("vault-digits")),
        ("aspect-period", t!("vault-period")),
        ("aspect-counter", t!("vault-counter")),
        ("aspect-tags", t!("vault-tags")),
        ("aspect-note", t!("vault-differs", "note")),
        ("aspect-pinned", t!("vault-differs", "pinned")),
        ("more-names", t!("vault-more-names", names = "{names}", count = "{n}")),
    ]
}

fn counted_texts() -> impl Iterator<Item = (&'static str, String)> {
    let texts = [
        plural!("in-trash", "vault-in-trash"),
        plural!("losing-entries", "vault-losing-entries"),
        plural!("losing-shares", "vault-losing-shares"),
        plural!("ready", "vault-ready"),
        plural!("ready-annotated", "vault-ready-annotated"),
        plural!("restoring", "vault-restoring"),
        plural!("updating", "vault-updating"),
        plural!("known", "vault-known"),
        plural!("repeated", "vault-repeated"),
        plural!("missing", "vault-missing"),
        plural!("import-count", "vault-import-count"),
    ];
    texts.into_iter().flatten()
}
