//! Samples of the pages about quorums.

use super::{at, document};
use crate::pages::parts::NoteView;
use crate::pages::views::quorum::{
    self as view, AskView, Checked, CodeView, DealView, DrillView, InBrowser, Over, QuorumNote, RedealView, Role,
    SessionView, ShareView, SharesView,
};
use crate::quorum::{Drill, DrillCustodian, NewCustodian, Progress, QuorumRefusal, Redeal, SecretFlaw, ShareFlaw};
use postern_core::model::{Secret, Timestamp};

const LINE: &str = "K7QV3MZP$2$AVfqmk3Yc0rT1mXcJ9mUuVZ1gAwUC8mHq0o4yTqHk1q9sV2xX0d7bNf1Ae5gPiK6tYxEwq3Zl0VvT9yHkXo2cWm8sJ4bRd7uNf1Ae5gPiK6tYxEw";
const TEK: &str = "age1ql3z7hjy54pw3hyww5ayyfg7zqgvc7w3j2elw8zmrj2kg5sfn9aqmcac8p";
const FILE: &str = "-----BEGIN AGE ENCRYPTED FILE-----\nYWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSBqUmZ2\nS0tqdHZwV2dUZ2pZ\n-----END AGE ENCRYPTED FILE-----\n";

fn secret(text: &str) -> Secret<String> {
    Secret::new(text.to_owned())
}

fn deal(key: &str, note: Option<QuorumNote>, checked: Option<Checked>) -> DealView {
    DealView {
        action: "/quorum",
        ask: "/quorum/ask",
        redeal: "/quorum/redeal",
        drills: "/quorum/drills",
        key: secret(key),
        size: "5".to_owned(),
        max_size: 32,
        threshold: "3".to_owned(),
        names: if key.is_empty() { String::new() } else { "Ada\nByron\nCharles".to_owned() },
        ages: String::new(),
        reader: Some(READER.to_owned()),
        note,
        checked,
        in_browser: InBrowser { origin: ORIGIN.to_owned(), now: at(), scripts: "/assets/copy.js".to_owned() },
    }
}

const ORIGIN: &str = "http://localhost:3000";
const PUBLIC_KEY: &str = "11qYAYKxCrfVS_7TyWQHOg7hcvPapiMlrwIaaPcHURo";

const READER: &str = "/assets/qr.js";

fn progress(provided: usize, waiting: usize, dropped: Vec<QuorumRefusal>) -> Progress {
    Progress {
        prefix: "K7QV3MZP".to_owned(),
        reason: if waiting == 2 { String::new() } else { "The domain has to be renewed today".to_owned() },
        provided,
        waiting,
        threshold: 3,
        size: 5,
        tek: TEK.to_owned(),
        ends_at: Timestamp::from_secs(1_790_002_000),
        dropped,
        redeal: None,
    }
}

pub fn quorums(pages: &mut Vec<(String, String)>) {
    const KEY: &str = "GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ";
    let refused = |refusal: QuorumRefusal| Some(QuorumNote::refused(&refusal, at()));
    let checked = || Some(Checked { code: secret("482913"), left_secs: 17 });
    let ages = DealView { ages: TEK.to_owned(), ..deal(KEY, refused(QuorumRefusal::RecipientCount), None) };
    for (name, view) in [
        ("deal", deal("", None, None)),
        ("deal-checked", deal(KEY, None, checked())),
        ("deal-bad-key", deal("not a key", refused(QuorumRefusal::InvalidSecret(SecretFlaw::Form)), None)),
        ("deal-bad-numbers", deal(KEY, refused(QuorumRefusal::InvalidNumbers), None)),
        ("deal-too-many-shares", deal(KEY, refused(QuorumRefusal::TooManyShares { most: 32 }), None)),
        ("deal-bad-names", deal(KEY, Some(QuorumNote::too_many_names()), None)),
        ("deal-bad-ages", ages),
        (
            "deal-too-many",
            deal(KEY, refused(QuorumRefusal::TooManyRequests { until: Timestamp::from_secs(1_790_000_500) }), None),
        ),
    ] {
        pages.push((format!("quorum-{name}"), document("Quorum", "/quorum", move || view::deal(view))));
    }
    for (name, text, encrypted) in [("shares", LINE, false), ("shares-age", FILE, true)] {
        let share = |(at, name): (usize, &str)| ShareView {
            index: (at + 1).to_string(),
            name: name.to_owned(),
            text: secret(text),
            encrypted,
        };
        let view = SharesView {
            origin: ORIGIN.to_owned(),
            prefix: "K7QV3MZP".to_owned(),
            threshold: "2".to_owned(),
            size: "3".to_owned(),
            dealt: at(),
            shares: ["Ada Lovelace", "Byron", "Custodian 3"].into_iter().enumerate().map(share).collect(),
            kept_until: encrypted.then(at),
            by_browser: false,
            drills: "/quorum/drills",
            custodians: format!("{PUBLIC_KEY} Ada"),
            again: "/quorum",
        };
        pages.push((format!("quorum-{name}"), document("Shares", "/quorum", move || view::shares(view))));
    }
    asks(pages);
    redeals(pages);
    drills(pages);
    sessions(pages);
}

fn redeals(pages: &mut Vec<(String, String)>) {
    let refused = |refusal: QuorumRefusal| Some(QuorumNote::refused(&refusal, at()));
    for (name, note) in [
        ("redeal", None),
        ("redeal-retired", refused(QuorumRefusal::Retired)),
        ("redeal-bad-key", refused(QuorumRefusal::InvalidRecipient(2))),
    ] {
        let view = RedealView {
            action: "/quorum/redeal",
            share: secret(""),
            names: "Dora".to_owned(),
            ages: TEK.to_owned(),
            threshold: "2".to_owned(),
            why: String::new(),
            lasts: "86400".to_owned(),
            note,
        };
        pages
            .push((format!("quorum-{name}"), document("New custodians", "/quorum/redeal", move || view::redeal(view))));
    }
}

fn drills(pages: &mut Vec<(String, String)>) {
    let custodian = |name: &str, has_answered, secs: Option<i64>| DrillCustodian {
        name: name.to_owned(),
        public_key: PUBLIC_KEY.to_owned(),
        has_answered,
        answered_at: secs.map(Timestamp::from_secs),
    };
    let custodians = vec![
        custodian("Ada Lovelace", true, Some(1_789_999_000)),
        custodian("Byron", false, Some(1_760_000_000)),
        custodian("", false, None),
    ];
    for (name, note) in [
        ("drill", None),
        ("drill-answered", Some(NoteView::done(message!("quorum-drill-done")))),
        ("drill-refused", Some(QuorumNote::refused(&QuorumRefusal::WrongSignature, at()).view)),
    ] {
        let drill = Drill {
            prefix: "K7QV3MZP".to_owned(),
            threshold: 2,
            custodians: custodians.clone(),
            challenge: "Zx0bTqj3Q4uYV5n2mJcE1g".to_owned(),
            began_at: Timestamp::from_secs(1_789_990_000),
        };
        let view = DrillView {
            here: "/quorum/drills/a1".to_owned(),
            link: format!("{ORIGIN}/quorum/drills/p9Qmdm3yT0mXcJ9mUuVZ1g"),
            answers: "/quorum/drills/a1/answers".to_owned(),
            id: "p9Qmdm3yT0mXcJ9mUuVZ1g".to_owned(),
            now: at(),
            drill,
            note,
        };
        pages.push((format!("quorum-{name}"), document("Drill", "", move || view::drill(view))));
    }
    let note =
        QuorumNote::refused(&QuorumRefusal::TooManyRequests { until: Timestamp::from_secs(1_790_000_500) }, at());
    pages.push(("quorum-no-new-drill".to_owned(), document("Drill", "", move || view::no_new_drill(note.view))));
}

fn asks(pages: &mut Vec<(String, String)>) {
    let refused = |refusal: QuorumRefusal| Some(QuorumNote::refused(&refusal, at()));
    for (name, share, note) in [
        ("ask", "", None),
        ("ask-bad-share", &LINE[..40], refused(QuorumRefusal::InvalidShare(ShareFlaw::Cut))),
        ("ask-bad-reason", LINE, refused(QuorumRefusal::InvalidReason)),
    ] {
        let (why, lasts) = (String::new(), "3600".to_owned());
        let view =
            AskView { action: "/quorum/ask", share: secret(share), why, lasts, reader: Some(READER.to_owned()), note };
        pages.push((format!("quorum-{name}"), document("Ask for a code", "/quorum/ask", move || view::ask(view))));
    }
}

fn sessions(pages: &mut Vec<(String, String)>) {
    let custodian = |typed: &str| Role::Custodian {
        action: "/quorum/a1/shares".to_owned(),
        typed: secret(typed),
        reader: Some(READER.to_owned()),
    };
    let dealer = |code| Role::Requester {
        link: "http://localhost:3000/quorum/p9Qmdm3yT0mXcJ9mUuVZ1g".to_owned(),
        code,
        redeal: None,
        end: "/quorum/a1/end".to_owned(),
    };
    let of = |refusal: QuorumRefusal| Some(QuorumNote::refused(&refusal, at()).view);
    let joined = || Some(NoteView::done(message!("quorum-joined")));
    let code = || Some(CodeView { digits: secret("59040513"), left_secs: 17, period_secs: 60 });
    let dropped = || {
        vec![
            QuorumRefusal::NotEncrypted,
            QuorumRefusal::DuplicateShare(2),
            QuorumRefusal::OtherGroup,
            QuorumRefusal::ForgedShare(4),
        ]
    };
    let redeal = |provided| {
        let custodian = |name: &str| NewCustodian { name: name.to_owned(), recipient: TEK.to_owned() };
        let custodians = vec![custodian("Dora"), custodian("")];
        Progress { redeal: Some(Redeal { threshold: 2, custodians, dealt: None }), ..progress(provided, 0, vec![]) }
    };
    let replacing = Role::Requester {
        link: format!("{ORIGIN}/quorum/p9Qmdm3yT0mXcJ9mUuVZ1g"),
        code: None,
        redeal: Some("/quorum/a1/redeal".to_owned()),
        end: "/quorum/a1/end".to_owned(),
    };
    for (name, progress, note, role) in [
        ("redeal-agree", redeal(1), None, custodian("")),
        ("redeal-asked", redeal(1), None, dealer(None)),
        ("redeal-ready", redeal(3), None, replacing),
        ("agree", progress(1, 0, vec![]), None, custodian("")),
        ("agree-joined", progress(2, 1, vec![]), joined(), custodian("")),
        ("agree-waits", progress(1, 2, vec![]), Some(NoteView::done(message!("quorum-waits"))), custodian("")),
        ("agree-bad", progress(1, 0, vec![]), of(QuorumRefusal::InvalidShare(ShareFlaw::Damaged)), custodian(LINE)),
        ("agree-twice", progress(2, 0, vec![]), of(QuorumRefusal::DuplicateShare(2)), custodian(LINE)),
        ("agree-complete", progress(3, 0, vec![]), joined(), custodian("")),
        ("asked", progress(1, 0, vec![]), None, dealer(None)),
        ("asked-dropped", progress(2, 0, dropped()), None, dealer(None)),
        ("asked-forged", progress(3, 0, vec![]), of(QuorumRefusal::Forged), dealer(None)),
        ("asked-code", progress(3, 0, dropped()), None, dealer(code())),
    ] {
        let (here, events) = ("/quorum/a1".to_owned(), "/quorum/a1/events".to_owned());
        let view = SessionView { here, events, now: at(), progress, note, role };
        pages.push((format!("quorum-{name}"), document("Quorum session", "", move || view::session(view))));
    }
    for (name, over) in
        [("over", Over::Over), ("ended", Over::Ended), ("unknown", Over::Unknown), ("no-drill", Over::NoDrill)]
    {
        let html = document("Session over", "", move || view::over(over, "/quorum"));
        pages.push((format!("quorum-{name}"), html));
    }
}
