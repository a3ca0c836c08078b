//! HTML `<template>` elements for entry rows and status messages, instantiated in JavaScript.

use postern_core::factor::passkey;
use postern_identity::i18n::time;
use postern_web::ui::prelude::*;

/// Badge text for entries in the legacy open2fa format.
const LEGACY_BADGE: &str = "open2fa";

#[component]
pub fn RowTemplate() -> impl IntoView {
    let errors = [
        ("changed", t!("vault-entry-error-changed")),
        ("shape", t!("vault-entry-error-shape")),
        ("content", t!("vault-entry-error-content")),
        ("superseded", t!("vault-entry-error-superseded")),
    ]
    .map(|(when, text)| view! { <template data-error=when>{text}</template> })
    .collect_view();
    view! {
        <template
            data-row=""
            data-copy-code=t!("vault-copy-code", code = "{code}", name = "{name}")
            data-next=t!("vault-next", code = "{code}")
            data-seconds=t!("duration-seconds-short", count = "{n}")
            data-press=t!("vault-press-label", name = "{name}")
            data-edit=t!("vault-edit-label", name = "{name}")
            data-no-name=t!("vault-no-name")
            data-broken=t!("vault-broken")
        >
            <li class="vault-row" translate="no">
                <div class="vault-label">
                    <span class="monogram wash" data-initials="" aria-hidden="true"></span>
                    <div>
                        <p class="vault-name" data-name=""></p>
                        <p class="quiet small" data-account=""></p>
                        <span class="pill" data-badge="" hidden=true>{LEGACY_BADGE}</span>
                        <span class="pill" data-pinned="" hidden=true>{t!("vault-pinned")}</span>
                        <span class="pill" data-has-note="" hidden=true>{t!("vault-entry-note")}</span>
                    </div>
                </div>
                <div class="vault-code">
                    <button type="button" class="code-button" data-code="">
                        <span data-digits=""></span>
                        <Icon name=IconName::Copy />
                    </button>
                    <span class="quiet next-code" data-next-code=""></span>
                </div>
                <svg class="ring" viewBox="0 0 36 36" width="30" height="30" aria-hidden="true" focusable="false" data-ring="">
                    <circle class="ring-ground" cx="18" cy="18" r="15" />
                    <circle
                        class="ring-left"
                        cx="18"
                        cy="18"
                        r="15"
                        pathLength="100"
                        stroke-dasharray="100"
                        stroke-dashoffset="0"
                        transform="rotate(-90 18 18)"
                        data-left=""
                    />
                </svg>
                <span class="quiet seconds-left" data-seconds-left=""></span>
                <button type="button" class="button outlined small" data-next-press="" hidden=true>{t!("vault-press")}</button>
                <button type="button" class="button quiet small" data-edit="">{t!("vault-edit")}</button>
            </li>
        </template>
        {errors}
    }
}

#[component]
pub fn NoteTemplates() -> impl IntoView {
    let notes = script_notes()
        .into_iter()
        .chain(lock_status_notes())
        .chain(import_notes())
        .map(|(when, kind, message)| view! { <NoteTemplate when=when note=NoteView::new(kind, message) /> })
        .collect_view();
    let actions = [("undo", t!("vault-undo")), ("start", t!("vault-start"))].map(|(action, label)| {
        view! {
            <template data-act=action>
                <p><button type="button" class=Kind::Outlined.class()>{label}</button></p>
            </template>
        }
    });
    let step_up = format!("{}?with={}", Page::STEP_UP.path(), passkey::KIND);
    view! {
        <template data-forms=time::Units::Long.script_patterns()></template>
        {notes}
        {actions.collect_view()}
        <template data-act="step-up">
            <p><a class=Kind::Outlined.class() href=step_up target="_blank">{t!("vault-step-up")}</a></p>
        </template>
    }
}

/// Returns the status messages that the page's script can show, each with the name by which the script finds it.
fn script_notes() -> [(&'static str, NoteKind, Message); 48] {
    use NoteKind::{Done, Info, Refused, Wait};
    [
        ("unsupported", Refused, message!("vault-note-unsupported")),
        ("insecure", Wait, message!("vault-note-insecure")),
        ("opening", Info, Message::title_only(t!("vault-note-opening"))),
        ("uuid", Refused, message!("vault-note-no-id")),
        ("mistyped", Refused, message!("vault-note-mistyped")),
        ("nothing-stored", Wait, message!("vault-note-nothing-stored")),
        ("copied", Done, message!("vault-note-copied", name = "{name}")),
        ("not-copied", Refused, message!("vault-note-not-copied")),
        ("added", Done, message!("vault-note-added", count = "{n}")),
        ("added-some", Done, message!("vault-note-added-some", count = "{n}", doubles = "{doubles}")),
        ("nothing-new", Info, message!("vault-note-nothing-new")),
        ("changed", Done, message!("vault-note-changed", name = "{name}")),
        ("deleted", Done, message!("vault-note-deleted", name = "{name}")),
        ("restored", Done, message!("vault-note-restored", name = "{name}")),
        ("converted", Done, message!("vault-note-converted", count = "{n}")),
        ("reloaded", Info, Message::title_only(t!("vault-note-reloaded"))),
        ("conflict", Wait, message!("vault-note-conflict")),
        (
            "clock-ahead",
            Wait,
            Message::new(t!("vault-note-clock-ahead", span = "{span}"), t!("vault-note-clock-ahead", "text")),
        ),
        (
            "clock-behind",
            Wait,
            Message::new(t!("vault-note-clock-behind", span = "{span}"), t!("vault-note-clock-behind", "text")),
        ),
        ("secret", Refused, message!("vault-note-no-key")),
        ("missing", Refused, message!("vault-note-missing")),
        ("setting", Refused, message!("vault-note-setting")),
        ("type", Refused, message!("vault-note-kind")),
        ("scheme", Refused, message!("vault-note-scheme")),
        ("too-long", Refused, message!("vault-note-too-long")),
        ("migration", Refused, message!("vault-note-migration")),
        ("old", Refused, message!("vault-note-not-for-open2fa")),
        ("short-password", Refused, message!("vault-note-short-password")),
        ("encrypting", Info, message!("vault-note-encrypting")),
        ("encrypted", Done, message!("vault-note-encrypted")),
        ("no-passkeys", Refused, message!("vault-note-no-passkeys")),
        ("no-vault-passkey", Refused, message!("vault-note-no-vault-passkey")),
        ("passkey-waiting", Info, Message::title_only(t!("vault-note-passkey-waiting"))),
        ("passkey-cancelled", Refused, message!("vault-note-passkey-cancelled")),
        ("passkey-unsuitable", Refused, message!("vault-note-passkey-unsuitable")),
        ("passkey-changed", Refused, message!("vault-note-passkey-changed")),
        ("step-up", Refused, message!("vault-note-step-up")),
        ("passkey-added", Done, message!("vault-note-passkey-added")),
        ("copy", Info, message!("vault-note-copy")),
        ("offline-on", Done, message!("vault-note-offline-on")),
        ("offline-off", Done, Message::title_only(t!("vault-note-offline-off"))),
        ("no-offline", Refused, message!("vault-note-no-offline")),
        ("offline", Refused, message!("vault-note-offline")),
        ("unconfirmed", Wait, message!("vault-note-unconfirmed")),
        ("busy", Wait, message!("vault-note-busy", span = "{span}")),
        ("full", Refused, message!("vault-note-full", contact = contact())),
        ("down", Refused, message!("vault-note-unavailable")),
        ("failed", Refused, message!("vault-note-failed")),
    ]
}

/// Returns the status messages that the page can show when the vault is locked or unlocked.
fn lock_status_notes() -> [(&'static str, NoteKind, Message); 6] {
    use NoteKind::{Done, Info, Refused};
    [
        ("vault-locked", Info, Message::title_only(t!("vault-note-vault-locked"))),
        ("draft-kept", Info, Message::new(t!("vault-note-vault-locked"), t!("vault-note-vault-locked", "draft"))),
        ("choose-again", Info, Message::title_only(t!("vault-note-choose-again"))),
        ("other-secret", Refused, Message::title_only(t!("vault-note-other-secret"))),
        ("other-passkey", Refused, Message::title_only(t!("vault-note-other-passkey"))),
        ("passkey-forgotten", Done, Message::title_only(t!("vault-note-passkey-forgotten"))),
    ]
}

/// Returns the status messages that the page can show when importing entries from files, pictures or links.
fn import_notes() -> [(&'static str, NoteKind, Message); 29] {
    use NoteKind::{Done, Info, Refused, Wait};
    [
        ("no-lines", Refused, message!("vault-note-no-lines")),
        ("read", Done, message!("vault-note-read")),
        ("no-code", Refused, message!("vault-note-no-code")),
        ("other-code", Refused, message!("vault-note-other-code")),
        ("no-camera", Refused, message!("vault-note-no-camera")),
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
        ("long-note", Refused, message!("vault-note-long-note")),
        ("old-format", Refused, message!("vault-note-old-format")),
        ("merged", Done, message!("vault-note-merged", count = "{n}", updated = "{updated}")),
        ("some-omitted", Wait, message!("vault-note-some-omitted")),
        ("some-refused", Wait, message!("vault-note-some-refused")),
        ("all-refused", Refused, message!("vault-note-all-refused")),
    ]
}
