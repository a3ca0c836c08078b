//! Samples of every page in every state with made-up contents, for tests.

#![allow(clippy::needless_pass_by_value, reason = "samples are made on the spot")]

mod account;
mod acts;
mod cards;
mod clients;
mod keys;
mod oath;
mod quorum;
mod sign_in;
mod tests;
mod vault;

use leptos::prelude::*;

use crate::factors::FactorModules;
use crate::pages::views::{front, outbox, phone};
use crate::ui::samples::{Samples, at};
use crate::web::factor::FactorLabel;
use postern_core::model::FactorKind;

const LETTER: &str = "Your code is\n\n    482 913\n\nIt proves your mail address to Postern and lasts 5 minutes.\nType it here: http://localhost:3000/email-code\n\nWas it not you? Then do nothing: without the code, nobody gets in.\n";

/// Returns the name and the whole document of each sample.
pub fn all() -> Vec<(String, String)> {
    let mut pages = Vec::new();
    cards::overviews(&mut pages);
    cards::email_codes(&mut pages);
    oath::totps(&mut pages);
    oath::hotps(&mut pages);
    keys::security_keys(&mut pages);
    sign_in::sign_ins(&mut pages);
    sign_in::step_ups(&mut pages);
    account::accounts(&mut pages);
    acts::keeps(&mut pages);
    acts::recovery_codes(&mut pages);
    acts::acts(&mut pages);
    acts::addresses(&mut pages);
    acts::not_mes(&mut pages);
    clients::clients(&mut pages);
    vault::vaults(&mut pages);
    quorum::quorums(&mut pages);
    helpers(&mut pages);
    let mut samples = Samples(pages);
    crate::ui::samples::error_pages(&mut samples);
    crate::gate::samples(&mut samples);
    samples.0
}

/// Returns the label of a kind of factor.
fn label(kind: &FactorKind) -> FactorLabel {
    FactorModules::built_in(1).catalog().label(kind)
}

fn document<V: IntoAny>(_: impl Into<String>, here: &str, page: impl FnOnce() -> V) -> String {
    let mut samples = Samples::default();
    samples.add("", here, page);
    samples.0.remove(0).1
}

fn helpers(pages: &mut Vec<(String, String)>) {
    for (name, is_signed_in) in [("front", false), ("front-signed-in", true)] {
        let view = front::FrontView {
            portal: "Postern".to_owned(),
            is_signed_in,
            sign_in: "/sign-in",
            account: "/account",
            walkthrough: "/try",
        };
        pages.push((name.to_owned(), document("Home", "/", move || front::front(view))));
    }
    let letter = |subject: &str| outbox::LetterView {
        subject: subject.to_owned(),
        to: "ada@example.org".to_owned(),
        at: at(),
        text: LETTER.to_owned(),
    };
    for (name, letters) in
        [("outbox", vec![letter("482 913 is your code"), letter("110 224 is your code")]), ("outbox-empty", vec![])]
    {
        let origin = "http://localhost:3000/".to_owned();
        let view = outbox::OutboxView { letters, origin, email_code: "/email-code" };
        pages.push((name.to_owned(), document("Outbox", "/outbox", move || outbox::outbox(view))));
    }
    let entry = |id: &str, code: &str, moves| phone::EntryView {
        id: id.to_owned(),
        issuer: "Postern".to_owned(),
        account: "ada@example.org".to_owned(),
        code: code.to_owned(),
        moves,
    };
    let timed = |left_secs| phone::EntryMoves::Time { left_secs, period_secs: 30 };
    let actions = phone::Actions {
        scan: "/forms/phone/scan",
        press: "/forms/phone/press",
        remove: "/forms/phone/forget",
        here: "/phone",
        totp: "/totp",
        hotp: "/hotp",
    };
    let token = || entry("3", "003784", phone::EntryMoves::Press { counter: 36 });
    let entries = || vec![entry("1", "073512", timed(17)), entry("2", "94287082", timed(9))];
    let all = || [entries(), vec![token()]].concat();
    let of = |totp, hotp| phone::WaitingCodes { totp, hotp };
    for (name, waiting, entries, note) in [
        ("phone-empty", of(false, false), vec![], None),
        ("phone-waiting", of(true, false), vec![], None),
        ("phone-waiting-token", of(false, true), entries(), None),
        ("phone-waiting-both", of(true, true), vec![], None),
        ("phone", of(false, false), entries(), Some(phone::PhoneNote::Scanned)),
        ("phone-token", of(false, false), vec![token()], Some(phone::PhoneNote::Scanned)),
        ("phone-both", of(true, false), all(), Some(phone::PhoneNote::NothingToScan)),
    ] {
        let view = phone::PhoneView { actions, waiting, entries, note };
        pages.push((name.to_owned(), document("Demo authenticator", "/phone", move || phone::phone(view))));
    }
}
