//! Samples of the page for security keys.

use leptos::prelude::*;

use super::cards::{next_of, session, walk};
use super::{at, document};
use crate::factors::webauthn::{
    self as view, Actions, BadName, KeyView, KeyWording, SecurityKeysView, verified_message,
};
use crate::i18n::Message;
use crate::pages::parts::{Beside, FactorCardState, NoteView};
use crate::web::refusals::describe;
use postern_core::model::{FactorId, Refusal};

const ACTIONS: Actions = Actions {
    register: "/forms/security-keys/register",
    authenticate: "/forms/security-keys/authenticate",
    rename: "/forms/security-keys/rename",
    remove: "/forms/security-keys/remove",
    registration_options: "/api/v1/security-keys/registration",
    authentication_options: "/api/v1/security-keys/authentication",
    overview: "/",
};

fn key(n: usize, used: bool) -> KeyView {
    KeyView {
        id: format!("k{n}"),
        name: format!("Security key {n}"),
        transports: vec!["usb".to_owned(), "nfc".to_owned()],
        added: at(),
        last_used: used.then(at),
        verified: n == 1,
        is_passkey: Some(n == 1),
    }
}

pub fn security_keys(pages: &mut Vec<(String, String)>) {
    let (one, two) = (|| vec![key(1, true)], || vec![key(1, true), key(2, false)]);
    let bad = |key: Option<&str>| BadName { key: key.map(str::to_owned), typed: "x".repeat(50) };
    let refused = |refusal| Some(describe(&refusal, at(), &KeyWording::on_page(|_| "Security key 1".to_owned())));
    let bad_name = || refused(Refusal::BadSetting("name".to_owned()));
    let wait = at() + std::time::Duration::from_secs(30);
    for (name, keys, note, bad_name) in [
        ("empty", vec![], None, None),
        ("empty-name", vec![], bad_name(), Some(bad(None))),
        ("empty-already", vec![], refused(Refusal::AlreadyEnrolled), None),
        (
            "registered",
            vec![key(1, false)],
            Some(NoteView::done(Message::new(
                t!("webauthn-registered", key = "Security key 1"),
                t!("webauthn-registered", "text"),
            ))),
            None,
        ),
        ("passed", one(), Some(NoteView::done(verified_message("Security key 1", true))), None),
        ("two", two(), Some(NoteView::done(message!("webauthn-removed"))), None),
        ("cloned", two(), refused(Refusal::Cloned { factor: FactorId::from([1; 16]) }), None),
        ("throttled", one(), refused(Refusal::Throttled { until: wait }), None),
        ("rename", two(), bad_name(), Some(bad(Some("k2")))),
        ("name", two(), bad_name(), Some(bad(None))),
        ("full", (1..=20).map(|n| key(n, true)).collect(), refused(Refusal::TooManyKeys), None),
    ] {
        let mut cards = walk(FactorCardState::Passed(at()), FactorCardState::Passed(at()), FactorCardState::Closed);
        let proved = keys.iter().any(|key| key.last_used.is_some());
        cards[3].state = if proved { FactorCardState::Passed(at()) } else { FactorCardState::Next };
        cards[3].just_passed = name == "passed";
        if name == "two" {
            cards[1].state = FactorCardState::Next;
        }
        let page = SecurityKeysView {
            actions: ACTIONS,
            next: next_of(&cards, "/security-keys"),
            origin: "http://localhost:3000".to_owned(),
            room_for_more: keys.len() < 20,
            keys,
            note,
            bad_name,
            passkeys: None,
        };
        let html = document("Security key", "/security-keys", move || {
            let content = view::security_keys(page);
            view! { <Beside cards=cards session=session(if proved { 3 } else { 2 }) here="/security-keys">{content}</Beside> }
        });
        pages.push((format!("security-keys-{name}"), html));
    }
}
