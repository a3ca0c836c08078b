//! Samples of the pages about API keys.

use super::sign_in::{NOT_AN_ADDRESS, address_form, sent, void, wrong_code};
use super::{at, document};
use crate::clients::ClientRefusal;
use crate::i18n::Message;
use crate::pages::parts::NoteView;
use crate::pages::views::clients::{
    self as view, Actions, BySecretView, ClientsView, DisableStage, DisableView, KeyField, KeyRow, KeyState, OwnView,
    RotateView, RotatedView, SecretView, Stage, Typed,
};
use crate::pages::views::email_code_cards::{self, AddressWording, SentActions};
use postern_core::model::{Refusal, Secret, SendLimit, Timestamp};

const KEY: &str = "3f9a12c4e07b5d6688aa10fe23cd45b79081a6f2";
const OTHER: &str = "c07d55e1b2a3948fd6e7081b9c2a3f4450617283";

const ACTIONS: Actions = Actions {
    code: email_code_cards::Actions {
        send: "/forms/clients/send",
        check: "/forms/clients/check",
        resend: "/forms/clients/resend",
        another: "/forms/clients/another",
    },
    sign_in: "/forms/clients/sign-in",
    ask: "/forms/clients/ask",
    activate: "/forms/clients/activate",
    options: "/forms/clients/options",
    rotate: "/clients/rotate",
    by_secret: "/clients/disable-by-secret",
};

/// Returns the time that is `secs` seconds before the time of the samples.
fn before(secs: i64) -> Timestamp {
    Timestamp::from_secs(1_790_000_000 - secs)
}

fn row(key: &str, state: KeyState, used: Option<i64>, (apps, keys, failures): (u64, u64, u64)) -> KeyRow {
    KeyRow {
        id: "a1".to_owned(),
        refuses_with_401: false,
        key: key.to_owned(),
        state,
        asked: before(9_000_000),
        activated: Some(before(8_999_000)),
        last_used: used.map(before),
        apps,
        keys,
        failures,
        waiting: usize::from(failures > 1) * 2,
        disable: "/clients/disable?client=a1".to_owned(),
    }
}

fn rows() -> Vec<KeyRow> {
    vec![
        row(KEY, KeyState::Active, Some(70), (1_204, 87, 31)),
        row(&OTHER.replace('c', "2"), KeyState::Unsaved, None, (0, 0, 0)),
        row(OTHER, KeyState::Rotating, Some(4_000), (1, 0, 1)),
        row(&OTHER.replace('c', "8"), KeyState::Rotated, Some(400_000), (0, 0, 0)),
        row(&OTHER.replace('c', "5"), KeyState::Disabled(before(600)), None, (0, 0, 0)),
    ]
}

fn own(keys: Vec<KeyRow>) -> OwnView {
    OwnView {
        now: at(),
        address: "ada@example.org".to_owned(),
        is_account: false,
        by_gateway: false,
        keys,
        typed: String::new(),
        key_field: KeyField::Optional,
    }
}

/// Returns the message for a refusal.
fn refused(refusal: impl Into<ClientRefusal>, typed: Typed) -> NoteView {
    view::refused(&refusal.into(), typed, at())
}

fn in_secs(secs: i64) -> Timestamp {
    before(-secs)
}

pub fn clients(pages: &mut Vec<(String, String)>) {
    let ask = |typed: &str, refusal| Stage::Ask(address_form(typed, refusal, &AddressWording));
    let none = || Stage::Own(own(vec![]));
    let some = || Stage::Own(own(rows()));
    let key_sent = Stage::Own(OwnView { key_field: KeyField::Expected, ..own(vec![]) });
    let typed =
        |typed: &str, keys| Stage::Own(OwnView { typed: typed.to_owned(), key_field: KeyField::Refused, ..own(keys) });
    let of_key = |refusal: ClientRefusal| Some(refused(refusal, Typed::Key));
    let (too_soon, too_many) = (
        Refusal::SendTooSoon { until: in_secs(20) },
        Refusal::TooManySends { until: in_secs(2_000), limit: SendLimit::Network },
    );
    let account = Stage::Own(OwnView { is_account: true, ..own(rows()) });
    let by_gateway = Stage::Own(OwnView { by_gateway: true, ..own(rows()) });
    let there = || Stage::HasAccount { address: "ada@example.org".to_owned() };
    for (name, note, stage) in [
        ("ask", None, ask("", None)),
        ("ask-bad", None, ask("ada@", Some(NOT_AN_ADDRESS))),
        ("ask-disabled", Some(NoteView::done(message!("clients-key-disabled"))), ask("", None)),
        ("sent", None, Stage::Sent(sent(None))),
        ("sent-wrong", None, Stage::Sent(sent(Some(wrong_code())))),
        ("has-account", None, there()),
        ("none", Some(NoteView::done(message!("clients-address-verified"))), none()),
        (
            "key-sent",
            Some(NoteView::done(Message::new(
                t!("clients-key-sent"),
                t!("clients-key-sent", "text", address = "a\u{2026}@example.org"),
            ))),
            key_sent,
        ),
        ("some", None, some()),
        ("account", None, account),
        ("by-gateway", None, by_gateway),
        ("too-soon", of_key(too_soon.into()), some()),
        ("too-many", of_key(too_many.into()), some()),
        ("no-key-typed", of_key(Refusal::Missing.into()), typed("", vec![])),
        ("no-such-key", of_key(ClientRefusal::NoApiKey), typed("3f9a12", rows())),
        ("already-activated", of_key(ClientRefusal::AlreadyActivated), typed(KEY, rows())),
        ("too-many-keys", of_key(ClientRefusal::TooManyApiKeys), some()),
        ("too-many-refusals", of_key(ClientRefusal::TooManyRefusals { until: in_secs(500) }), some()),
        ("disabled", Some(NoteView::done(message!("clients-key-disabled"))), some()),
        ("key-gone", Some(NoteView::info(message!("clients-key-gone"))), some()),
    ] {
        let page = ClientsView { actions: ACTIONS, note, stage };
        pages.push((format!("clients-{name}"), document("API keys", "/clients", move || view::clients(page))));
    }
    secrets(pages);
    disables(pages);
}

fn secrets(pages: &mut Vec<(String, String)>) {
    let page = SecretView {
        key: KEY.to_owned(),
        secret: Secret::new("q3Zl0VvT9yHkXo2cWm8sJ4bRd7uNf1Ae5gPiK6tYxEw=".to_owned()),
        origin: "http://localhost:3000".to_owned(),
        now: at(),
        save: "/forms/clients/saved",
        fingerprint: "wKq3".to_owned(),
    };
    pages.push(("clients-secret".to_owned(), document("API secret", "/clients", move || view::secret(page))));
    for (name, apps, keys) in [("done", (1_204, 0), (87, 0)), ("partly", (1_000, 204), (0, 1))] {
        let page = RotatedView { apps, keys, again: "/clients/rotate", back: "/clients" };
        let html = document("Moved to a new key", "/clients/rotate", move || view::rotated(page));
        pages.push((format!("clients-rotated-{name}"), html));
    }
    for (name, refusal) in [
        ("ask", None),
        ("missing", Some(Refusal::Missing.into())),
        ("wrong", Some(ClientRefusal::NoClient)),
        ("elsewhere", Some(ClientRefusal::RotatedElsewhere)),
        ("unfinished", Some(ClientRefusal::RotationUnfinished)),
    ] {
        let typed = if refusal.is_some() { KEY } else { "" };
        let page = RotateView {
            action: "/forms/clients/rotate",
            old_key: typed.to_owned(),
            new_key: typed.to_owned(),
            refused: refusal.as_ref().is_some_and(view::concerns_fields),
            note: refusal.map(|refusal| refused(refusal, Typed::Pairs)),
            back: "/clients",
        };
        let html = document("Move to a new key", "/clients/rotate", move || view::rotate(page));
        pages.push((format!("clients-rotate-{name}"), html));
    }
}

fn disables(pages: &mut Vec<(String, String)>) {
    let actions =
        SentActions { check: "/forms/clients/disable/check", resend: "/forms/clients/disable/resend", another: None };
    let confirm = || DisableStage::Confirm { action: "/forms/clients/disable" };
    let prove = || DisableStage::Prove { address: "ada@example.org".to_owned(), send: "/forms/clients/disable/send" };
    for (name, note, stage) in [
        ("confirm", None, confirm()),
        ("confirmed", Some(NoteView::done(message!("clients-confirmed"))), confirm()),
        ("suspended", Some(refused(Refusal::Suspended, Typed::Key)), confirm()),
        ("prove", None, prove()),
        ("prove-late", Some(refused(ClientRefusal::AddressNotProved, Typed::Key)), prove()),
        ("sent", None, DisableStage::Sent { sent: sent(None), actions }),
        ("sent-void", None, DisableStage::Sent { sent: void(), actions }),
    ] {
        let page = DisableView {
            id: "a1".to_owned(),
            key: KEY.to_owned(),
            note,
            stage,
            rotate: "/clients/rotate",
            back: "/clients",
        };
        let html = document("Disable an API key", "/clients/disable", move || view::disable(page));
        pages.push((format!("clients-disable-{name}"), html));
    }
    for (name, refusal) in [
        ("ask", None),
        ("missing", Some(Refusal::Missing.into())),
        ("wrong", Some(ClientRefusal::NoClient)),
        ("wait", Some(ClientRefusal::TooManyRefusals { until: in_secs(500) })),
    ] {
        let page = BySecretView {
            action: "/forms/clients/disable-by-secret",
            key: if refusal.is_some() { KEY.to_owned() } else { String::new() },
            refused: refusal.as_ref().is_some_and(view::concerns_fields),
            note: refusal.map(|refusal| refused(refusal, Typed::Pair)),
            back: "/clients",
        };
        let html = document("Disable by secret", "/clients/disable-by-secret", move || view::by_secret(page));
        pages.push((format!("clients-by-secret-{name}"), html));
    }
}
