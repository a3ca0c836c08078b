//! Samples of the pages with a single action each, and of recovery codes and "This wasn't me".

use super::sign_in::{NOT_AN_ADDRESS, address_form, sent, too_many_sends, wrong_code};
use super::{at, document, label};
use crate::account::RestoreRequirement;
use crate::holders::ReportEffects;
use crate::pages::activity::AccountEvent;
use crate::pages::views::change_address::{self, ChangeAddressView, NewAddressWording};
use crate::pages::views::delete_account::{self, DeleteAccountView, DeleteWording};
use crate::pages::views::email_code_cards::Actions;
use crate::pages::views::end_sessions::{self, EndSessionsView};
use crate::pages::views::keep::{self, KeepRefusal, KeepView, KeptState, KeptView};
use crate::pages::views::not_me::{self, NotMeView};
use crate::pages::views::remove_factor::{self, RemoveFactorView};
use crate::web::refusals::describe;
use postern_core::factor::{hotp, security_key, totp};
use postern_core::model::{EventKind, FactorKind, Refusal, Timestamp};

const SUPPORT: &str = "the front desk, extension 12";

fn before(secs: i64) -> Timestamp {
    Timestamp::from_secs(1_790_000_000 - secs)
}

pub fn keeps(pages: &mut Vec<(String, String)>) {
    let factor = |id: &str, kind: FactorKind, name: &str, passed: Option<i64>, state| KeptView {
        id: id.to_owned(),
        label: label(&kind),
        name: name.to_owned(),
        passed: passed.map(before),
        state,
    };
    let fresh = || {
        vec![
            factor("k1", security_key::KIND, "The blue key", Some(120), KeptState::Fresh { ticked: true }),
            factor("t1", totp::KIND, "Authenticator app", Some(500), KeptState::Fresh { ticked: false }),
        ]
    };
    let mixed = || {
        let mut all = fresh();
        let first = KeptState::PassFirst { page: "/hotp" };
        all.push(factor("h1", hotp::KIND, "The grey token", Some(2000), first));
        all.push(factor(
            "k2",
            security_key::KIND,
            "The other key",
            None,
            KeptState::PassFirst { page: "/security-keys" },
        ));
        all
    };
    let exists = KeepRefusal::Exists { sign_in: "/sign-in" };
    let none_made = |support: Option<&str>| KeepRefusal::NoneMade { support: support.map(str::to_owned) };
    let stale = || KeepRefusal::AddressStale { prove: "/email-code" };
    let known = || Some("ada@example.org".to_owned());
    for (name, address, factors, refusal) in [
        ("all", known(), fresh(), None),
        ("some-first", known(), mixed(), None),
        ("mail-alone", known(), vec![], None),
        ("exists", known(), fresh(), Some(exists)),
        ("none-made", known(), fresh(), Some(none_made(Some(SUPPORT)))),
        ("none-made-alone", known(), fresh(), Some(none_made(None))),
        ("address-stale", known(), fresh(), Some(stale())),
        ("no-address", None, fresh(), Some(KeepRefusal::NoAddress { prove: "/email-code" })),
        ("factor-stale", known(), mixed(), Some(KeepRefusal::FactorStale)),
    ] {
        let page = KeepView { now: at(), keep: "/forms/keep", back: "/", address, factors, refusal };
        pages.push((format!("keep-{name}"), document("Keep these in an account", "/keep", move || keep::keep(page))));
    }
}

pub fn acts(pages: &mut Vec<(String, String)>) {
    for (name, kind, last, opened_this) in [
        ("app", totp::KIND, false, false),
        ("key", security_key::KIND, false, true),
        ("last", totp::KIND, true, false),
        ("last-of-this", hotp::KIND, true, true),
    ] {
        let page = RemoveFactorView {
            id: "f1".to_owned(),
            label: label(&kind),
            name: "Ada\u{2019}s phone".to_owned(),
            last,
            last_approved_key: false,
            opened_this,
            action: "/forms/account/remove-factor",
            back: "/account",
        };
        let html = document("Remove a factor", "/account/factors", move || remove_factor::remove_factor(page));
        pages.push((format!("remove-{name}"), html));
    }
    for (name, typed, refusal) in [
        ("ask", "", None),
        ("missing", "", Some(Refusal::Missing)),
        ("different", "grace@example.org", Some(Refusal::NotConfirmed)),
    ] {
        let page = DeleteAccountView {
            is_reserved: true,
            address: "ada@example.org".to_owned(),
            typed: typed.to_owned(),
            note: refusal.map(|refusal| describe(&refusal, at(), &DeleteWording)),
            action: "/forms/account/delete",
            export: "/forms/account/export",
            back: "/account",
        };
        let html = document("Delete the account", "/account/delete", move || delete_account::delete_account(page));
        pages.push((format!("delete-{name}"), html));
    }
    for (name, others) in [("none", 0), ("one", 1), ("three", 3)] {
        let page = EndSessionsView { others, action: "/forms/account/end-others", back: "/account" };
        let html = document("End all other sessions", "/account/sessions", move || end_sessions::end_sessions(page));
        pages.push((format!("end-sessions-{name}"), html));
    }
}

pub fn addresses(pages: &mut Vec<(String, String)>) {
    use change_address::Stage;
    let ask = |typed: &str, refusal| Stage::Ask(address_form(typed, refusal, &NewAddressWording));
    for (name, stage) in [
        ("ask", ask("", None)),
        ("ask-bad", ask("ada@", Some(NOT_AN_ADDRESS))),
        ("ask-wait", ask("ada@example.net", Some(too_many_sends()))),
        ("taken", ask("grace@example.org", Some(Refusal::AddressTaken))),
        ("same", ask("ada@example.org", Some(Refusal::AddressOfAccount))),
        ("not-listed", ask("ada@elsewhere.example", Some(Refusal::SignUpClosed))),
        ("sent", Stage::Sent(sent(None))),
        ("sent-wrong", Stage::Sent(sent(Some(wrong_code())))),
        ("sent-expired", Stage::Sent(sent(Some(Refusal::NoCodeAsked)))),
    ] {
        let page = ChangeAddressView {
            current: "ada@example.org".to_owned(),
            actions: Actions {
                send: "/forms/account/address/send",
                check: "/forms/account/address/check",
                resend: "/forms/account/address/resend",
                another: "/forms/account/address/another",
            },
            stage,
            back: "/account",
        };
        let html =
            document("Change the mail address", "/account/address", move || change_address::change_address(page));
        pages.push((format!("change-address-{name}"), html));
    }
}

pub fn not_mes(pages: &mut Vec<(String, String)>) {
    let effects = |needs_recovery| ReportEffects {
        sessions_ended: 3,
        suspended: vec!["The blue key".to_owned(), "Recovery codes".to_owned()],
        app_passwords: 1,
        needs_recovery,
    };
    let ask = |what| not_me::Stage::Ask {
        what,
        at: before(90_000),
        from: "198.51.100.23".to_owned(),
        effects: effects(true),
    };
    for (name, stage, restore) in [
        ("ask", ask(AccountEvent::new(EventKind::Removed, "Ada\u{2019}s phone")), None),
        ("ask-address", ask(AccountEvent::new(EventKind::AddressChanged, "")), Some(RestoreRequirement::Operator)),
        ("done", not_me::Stage::Done(effects(false)), Some(RestoreRequirement::OlderFactor)),
        ("done-alone", not_me::Stage::Done(effects(true)), None),
        ("used", not_me::Stage::Used, Some(RestoreRequirement::Link)),
        ("gone", not_me::Stage::Expired, None),
    ] {
        let page = NotMeView { stage, ticket: "8f2kq9".to_owned(), restore, support: Some(SUPPORT.to_owned()) };
        pages.push((format!("not-me-{name}"), document("Was this you?", "/not-me", move || not_me::not_me(page))));
    }
}
