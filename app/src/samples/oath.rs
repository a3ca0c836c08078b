//! Samples of the pages for authenticator apps and counter tokens.

use std::time::Duration;

use data_encoding::BASE32_NOPAD;
use leptos::prelude::*;

use super::cards::{account_session, next_of, session, walk};
use super::{at, document};
use crate::factors::hotp::{self, HotpEnrolment, HotpStatus};
use crate::factors::oath::page::PageState;
use crate::factors::totp::{self, EnrolledApp, TotpEnrolment, TotpStatus};
use crate::pages::parts::{Beside, CardView, FactorCardState, SessionView};
use crate::web::flash::{FlashContent, FlashMessage, Outcome};
use postern_core::factor::oath::{Algorithm, OathKey};
use postern_core::factor::otpauth::Provisioning;
use postern_core::factor::{hotp as hotp_rule, totp as totp_rule};
use postern_core::model::{FactorId, FactorKind, FactorRecord, Hint, NextTry, Refusal, Secret};

const SECRET: &str = "JBSWY3DPEHPK3PXPJBSWY3DPEHPK3PXP";
const ACCOUNT: &str = "ada@example.org";

fn key() -> OathKey {
    let secret = BASE32_NOPAD.decode(SECRET.as_bytes()).expect("base32");
    OathKey { secret: Secret::new(secret), algorithm: Algorithm::SHA1, digits: 6 }
}

fn record(kind: FactorKind) -> FactorRecord {
    FactorRecord {
        last_used_at: Some(at()),
        ..FactorRecord::confirmed(
            FactorId::from([1; 16]),
            kind,
            "Ada\u{2019}s phone".to_owned(),
            Secret::new(Vec::new()),
            at(),
        )
    }
}

/// The message of the last form, with the text that was entered in it.
#[derive(Clone)]
pub struct Last {
    said: Option<FlashContent>,
    typed: Vec<(&'static str, String)>,
    pub next: NextTry,
}

pub fn nothing() -> Last {
    Last { said: None, typed: Vec::new(), next: NextTry::Left(5) }
}

fn done(outcome: Outcome) -> Last {
    Last { said: Some(FlashContent::Done(outcome)), ..nothing() }
}

pub fn refused(refusal: Refusal, next: NextTry) -> Last {
    Last { said: Some(FlashContent::Refused(refusal.into())), next, ..nothing() }
}

fn wrong(left: u32, hint: Option<Hint>) -> Last {
    refused(Refusal::Wrong { next: NextTry::Left(left), hint }, NextTry::Left(left))
}

fn typed(last: Last, field: &'static str, text: &str) -> Last {
    Last { typed: vec![(field, text.to_owned())], ..last }
}

fn bad_setting(member: &str) -> Last {
    refused(Refusal::BadSetting(member.to_owned()), NextTry::Left(5))
}

fn throttled() -> Last {
    Last { next: NextTry::At(at() + Duration::from_secs(30)), ..nothing() }
}

fn replayed(secs: Option<u64>) -> Last {
    let fresh_at = secs.map(|secs| at() + Duration::from_secs(secs));
    refused(Refusal::Replayed { fresh_at, next: NextTry::Left(5) }, NextTry::Left(5))
}

impl Last {
    pub fn flash(&self) -> Option<FlashMessage> {
        let typed = self.typed.iter().map(|(field, text)| ((*field).into(), text.clone())).collect();
        Some(FlashMessage::new(self.said.clone()?, typed))
    }
}

/// States of both kinds before there is a secret.
fn choosing() -> Vec<(&'static str, Last)> {
    vec![
        ("choose", nothing()),
        ("choose-bad", bad_setting("digits")),
        ("choose-expired", refused(Refusal::NotEnrolled, NextTry::Left(5))),
        ("choose-removed", done(Outcome::Removed)),
        ("choose-suspended", refused(Refusal::Suspended, NextTry::Left(5))),
    ]
}

/// States of both kinds with a secret that waits for its first code.
fn scanning() -> Vec<(&'static str, Last)> {
    let setting = Hint::Setting { algorithm: "SHA256".to_owned(), digits: 6, period: None };
    vec![
        ("scan", nothing()),
        ("scan-missing", refused(Refusal::Missing, NextTry::Left(5))),
        ("scan-malformed", refused(Refusal::NotACode, NextTry::Left(5))),
        ("scan-wrong", wrong(4, None)),
        ("scan-throttled", throttled()),
        ("scan-ignored", wrong(3, Some(setting))),
    ]
}

/// States of both kinds with a confirmed factor.
fn confirmed() -> Vec<(&'static str, Last)> {
    vec![
        ("confirmed", done(Outcome::FactorConfirmed)),
        ("confirmed-later", nothing()),
        ("confirmed-verified", done(Outcome::FactorVerified)),
        ("confirmed-wrong", wrong(1, None)),
        ("confirmed-throttled", throttled()),
        ("confirmed-blocked", Last { next: NextTry::Never, ..nothing() }),
        ("confirmed-renamed", done(Outcome::Renamed)),
        ("confirmed-name", typed(bad_setting("name"), "name", &"x".repeat(50))),
    ]
}

fn page(last: &Last, cards: &[CardView], here: &str) -> PageState {
    PageState { flash: last.flash(), next: last.next, now: at(), is_account: false, next_step: next_of(cards, here) }
}

fn beside(cards: Vec<CardView>, session: SessionView, here: &'static str, content: AnyView) -> impl IntoView {
    view! { <Beside cards=cards session=session here=here>{content}</Beside> }
}

pub fn totps(pages: &mut Vec<(String, String)>) {
    let state = totp_rule::State { key: key(), period: 30, account: ACCOUNT.to_owned(), last_step: None };
    let step_ends = at() + Duration::from_secs(17);
    let waiting = || {
        TotpStatus::Waiting(TotpEnrolment {
            id: FactorId::from([1; 16]),
            setting: state.setting(),
            provisioning: Provisioning::of_totp(&state, "Postern"),
            lapses_at: at() + Duration::from_mins(9),
            step_ends,
        })
    };
    let app = || EnrolledApp { record: record(totp_rule::KIND), setting: state.setting(), step_ends };
    let enrolled = || TotpStatus::Enrolled(vec![app()]);
    let clock = Some(Hint::Clock { ahead_secs: 120 });
    let mut states: Vec<(&str, TotpStatus, Last)> =
        choosing().into_iter().map(|(name, last)| (name, TotpStatus::None, last)).collect();
    let more = [("scan-replayed", replayed(Some(12))), ("scan-clock", wrong(3, clock))];
    states.extend(scanning().into_iter().chain(more).map(|(name, last)| (name, waiting(), last)));
    states.extend(confirmed().into_iter().map(|(name, last)| (name, enrolled(), last)));
    for (name, status, last) in states {
        let passed = matches!(status, TotpStatus::Enrolled(_));
        let app = if passed { FactorCardState::Passed(at()) } else { FactorCardState::Next };
        let mut cards = walk(FactorCardState::Passed(at()), app, FactorCardState::Closed);
        if name == "confirmed-verified" {
            cards[0].state = FactorCardState::Next;
        }
        cards[1].just_passed = name == "confirmed";
        let page = page(&last, &cards, "/totp");
        let session = session(if passed { 2 } else { 1 });
        let html = document("Authenticator app", "/totp", move || {
            beside(cards, session, "/totp", totp::content(&status, &page))
        });
        pages.push((format!("totp-{name}"), html));
    }
    // The same pages for a signed-in account.
    let spare = FactorRecord { name: "Spare phone".to_owned(), ..record(totp_rule::KIND) };
    let several = TotpStatus::Enrolled(vec![app(), EnrolledApp { record: spare, ..app() }]);
    let states = [
        ("choose", 1, TotpStatus::None, nothing()),
        ("confirmed", 2, enrolled(), nothing()),
        ("several", 2, several, nothing()),
        ("another-name", 2, enrolled(), typed(bad_setting("name"), "app", &"x".repeat(50))),
        ("scan-other-app", 2, waiting(), done(Outcome::OtherAppVerified)),
    ];
    for (name, level, status, last) in states {
        let cards = walk(FactorCardState::Passed(at()), FactorCardState::Next, FactorCardState::Closed);
        let page = PageState { is_account: true, ..page(&last, &cards, "/totp") };
        let html = document("Authenticator app", "/totp", move || {
            beside(cards, account_session(level), "/totp", totp::content(&status, &page))
        });
        pages.push((format!("account-totp-{name}"), html));
    }
}

pub fn hotps(pages: &mut Vec<(String, String)>) {
    let state = |counter| hotp_rule::State { key: key(), counter, threshold: 10, account: ACCOUNT.to_owned() };
    let waiting = || {
        HotpStatus::Waiting(HotpEnrolment {
            id: FactorId::from([1; 16]),
            setting: state(36).setting(),
            provisioning: Provisioning::of_hotp(&state(36), "Postern"),
            lapses_at: at() + Duration::from_mins(9),
        })
    };
    let enrolled =
        || HotpStatus::Enrolled { record: record(hotp_rule::KIND), setting: state(9_007_199_254_740_993).setting() };
    let pair = |last| typed(last, hotp::PAIR, "");
    let counter = |app_at| Some(Hint::Counter { app_at, expected: 36 });
    let mut states: Vec<(&str, HotpStatus, Last)> =
        choosing().into_iter().map(|(name, last)| (name, HotpStatus::None, last)).collect();
    states.extend([
        ("choose-counter", HotpStatus::None, typed(bad_setting(hotp_rule::INITIAL_COUNT), "counter", "-1")),
        ("choose-look-ahead", HotpStatus::None, typed(bad_setting(hotp_rule::RESYNC_THRESHOLD), "look_ahead", "99")),
    ]);
    let more = [
        ("scan-spent", replayed(None)),
        ("scan-ahead", wrong(3, counter(59))),
        ("scan-not-in-step", pair(wrong(2, None))),
        ("scan-counter", wrong(3, counter(0))),
    ];
    states.extend(scanning().into_iter().chain(more).map(|(name, last)| (name, waiting(), last)));
    let more = [
        ("confirmed-spent", replayed(None)),
        ("confirmed-in-step", done(Outcome::FactorInStep)),
        ("confirmed-not-in-step", pair(wrong(2, None))),
        ("confirmed-pair-spent", pair(replayed(None))),
    ];
    states.extend(confirmed().into_iter().chain(more).map(|(name, last)| (name, enrolled(), last)));
    for (name, status, last) in states {
        let passed = matches!(status, HotpStatus::Enrolled { .. });
        let token = if passed { FactorCardState::Passed(at()) } else { FactorCardState::Next };
        let mut cards = walk(FactorCardState::Passed(at()), FactorCardState::Passed(at()), token);
        cards[2].just_passed = name == "confirmed";
        let page = page(&last, &cards, "/hotp");
        let html = document("Counter token", "/hotp", move || {
            beside(cards, session(2), "/hotp", hotp::content(&status, &page))
        });
        pages.push((format!("hotp-{name}"), html));
    }
}
