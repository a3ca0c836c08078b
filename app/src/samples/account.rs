//! Samples of the account page in each of its states.

use super::cards::{account_session, walk};
use super::{at, document, label};
use crate::factors::webauthn::PasskeyDetails;
use crate::i18n::Message;
use crate::pages::account::outcome;
use crate::pages::activity::AccountEvent;
use crate::pages::parts::{FactorCardState, NoteView};
use crate::pages::views::account::{
    self as view, AccountView, Actions, AddLink, AppPasswordRow, AppPasswordsView, ApplicationLink, BadName, CodesView,
    EventView, FactorView, RequiredView, SessionRow, TrustedRow,
};
use crate::web::flash::Outcome;
use crate::web::refusals::{General, describe};
use postern_core::factor::{hotp, security_key, totp};
use postern_core::model::{EventKind, FactorKind, LastUse, Refusal, Timestamp};

const ACTIONS: Actions = Actions {
    rename: "/forms/account/rename",
    new_codes: "/forms/account/recovery-codes",
    end_session: "/forms/account/end-session",
    distrust: "/forms/account/distrust",
    export: "/forms/account/export",
    end_others: "/account/sessions",
    change_address: "/account/address",
    delete: "/account/delete",
    keep_factor: "/forms/account/keep-factor",
    approve_key: "/forms/account/approve-key",
    release_address: "/forms/account/release-address",
};

/// Returns the time that is `secs` seconds before the time of the samples.
fn before(secs: i64) -> Timestamp {
    Timestamp::from_secs(1_790_000_000 - secs)
}

fn factor(id: &str, kind: FactorKind, name: &str, used: Option<i64>) -> FactorView {
    FactorView {
        id: id.to_owned(),
        label: label(&kind),
        name: name.to_owned(),
        added: before(40_000_000),
        last_used: used.map(before),
        fingerprint: (kind == security_key::KIND).then(|| "1A2B-3C4D-5E6F-7A8B-9C0D".to_owned()),
        needs_approval: used.is_none(),
        is_used_here: true,
        remove: format!("/account/factors/{id}/remove"),
    }
}

fn sessions(others: bool) -> Vec<SessionRow> {
    let row = |id: &str, browser: &str, network: &str, begun, seen, this| SessionRow {
        id: id.to_owned(),
        browser: browser.to_owned(),
        network: network.to_owned(),
        begun: before(begun),
        seen: before(seen),
        this,
    };
    let mut rows = vec![row("a", "Firefox on Linux", "192.0.2.7", 2400, 0, true)];
    if others {
        rows.push(row("b", "Safari on an iPhone", "2001:db8:85a3:8d3::/64", 30_000, 900, false));
        rows.push(row("c", "A browser that says nothing of itself", "198.51.100.23", 9000, 4000, false));
    }
    rows
}

fn events() -> Vec<EventView> {
    let named = |name: &str| name.to_owned();
    let app = || named("Ada\u{2019}s phone");
    [
        AccountEvent::new(EventKind::SignedIn, app()),
        AccountEvent::new(EventKind::Reset, ""),
        AccountEvent::new(EventKind::Enrolled, named("The blue key")),
        AccountEvent::new(EventKind::CodesRenewed, ""),
        AccountEvent::new(EventKind::Unblocked, ""),
        AccountEvent::new(EventKind::Passed, app()),
        AccountEvent::new(EventKind::Renamed, app()),
        AccountEvent::new(EventKind::Removed, named("The old phone")),
        AccountEvent::new(EventKind::Cloned, named("The blue key")),
        AccountEvent::new(EventKind::AddressChanged, ""),
        AccountEvent::new(EventKind::SessionsEnded, ""),
        AccountEvent::new(EventKind::SessionsEnded, ""),
        AccountEvent::new(EventKind::Exported, ""),
        AccountEvent::new(EventKind::Disowned, ""),
        AccountEvent::new(EventKind::KeyApproved, ""),
        AccountEvent::new(EventKind::RecoveryLinkIssued, ""),
        AccountEvent::new(EventKind::RecoveryLinkRedeemed, ""),
        AccountEvent::new(EventKind::AddressReleased, ""),
        AccountEvent::new(EventKind::AddressRestored, ""),
        AccountEvent::new(EventKind::WrongAnswers, app()),
        AccountEvent::new(EventKind::FactorLocked, app()),
        AccountEvent::new(EventKind::SignedOut, ""),
        AccountEvent::new(EventKind::SignedIn, ""),
        AccountEvent::new(EventKind::AppPasswordCreated, ""),
        AccountEvent::new(EventKind::AppPasswordRemoved, ""),
        AccountEvent::new(EventKind::AccountMade, ""),
    ]
    .into_iter()
    .zip(0..)
    .map(|(what, n)| EventView { what, at: before(400 + n * n * 4000), from: "192.0.2.7, Firefox on Linux".to_owned() })
    .collect()
}

fn add(kinds: &[(FactorKind, &'static str)]) -> Vec<AddLink> {
    let link = |(kind, path): &(FactorKind, &'static str)| AddLink {
        label: label(kind),
        path,
        is_suggested: *kind == totp::KIND,
    };
    kinds.iter().map(link).collect()
}

fn usual() -> AccountView {
    AccountView {
        now: at(),
        actions: ACTIONS,
        address: "ada@example.org".to_owned(),
        level: 3,
        made: before(41_000_000),
        note: None,
        application: None,
        suspended: Vec::new(),
        factors: vec![
            factor("k1", security_key::KIND, "The blue key", Some(2400)),
            factor("t1", totp::KIND, "Ada\u{2019}s phone", Some(900_000)),
            factor("h1", hotp::KIND, "Counter token", None),
        ],
        add: add(&[(security_key::KIND, "/security-keys")]),
        bad_name: None,
        codes: Some(CodesView { left: 9, of: 10, made: before(39_000_000) }),
        sessions: sessions(true),
        events: events(),
        trusted: trusted(),
        app_passwords: Some(app_passwords()),
        passkeys: Some(PasskeyDetails {
            user: "p9Qmdm3yT0mXcJ9mUuVZ1g".to_owned(),
            name: "ada@example.org".to_owned(),
            credentials: vec!["3q2-7w".to_owned()],
        }),
    }
}

fn app_passwords() -> AppPasswordsView {
    let row = |id: &str, name: &str, hosts: &[&str], expires, used: Option<i64>| AppPasswordRow {
        id: id.to_owned(),
        name: name.to_owned(),
        hosts: hosts.iter().map(ToString::to_string).collect(),
        created: before(5_000_000),
        expires,
        last_use: used.map(|used| LastUse { at: before(used), network: "192.0.2.7".to_owned() }),
    };
    let rows = vec![
        row("a", "Calendar", &["calendar.example.org"], Some(before(-20_000_000)), Some(240)),
        row("b", "Backup script", &["wiki.example.org", "*.apps.example.org"], None, None),
        row("c", "Old tablet", &["calendar.example.org"], Some(before(9_000)), Some(10_000)),
    ];
    AppPasswordsView { rows, create: "/account/app-password", remove: "/forms/account/remove-app-password" }
}

fn trusted() -> Vec<TrustedRow> {
    let row = |id: &str, browser: &str, used| TrustedRow {
        id: id.to_owned(),
        browser: browser.to_owned(),
        last_used: before(used),
        ends: before(-2_000_000),
    };
    vec![row("a", "Firefox on Linux", 2400), row("b", "Safari on an iPhone", 900_000)]
}

fn mail_only() -> AccountView {
    AccountView {
        level: 1,
        factors: vec![],
        add: add(&[(security_key::KIND, "/security-keys"), (totp::KIND, "/totp"), (hotp::KIND, "/hotp")]),
        codes: None,
        trusted: Vec::new(),
        app_passwords: None,
        sessions: sessions(false),
        events: events().split_off(22),
        ..usual()
    }
}

fn first_factor() -> AccountView {
    AccountView {
        level: 2,
        factors: vec![factor("t1", totp::KIND, "Authenticator app", Some(20))],
        add: add(&[(security_key::KIND, "/security-keys"), (hotp::KIND, "/hotp")]),
        note: outcome(Outcome::FactorAdded, "Authenticator app").map(NoteView::done),
        ..mail_only()
    }
}

pub fn accounts(pages: &mut Vec<(String, String)>) {
    let done = |done, name: &str| outcome(done, name).map(NoteView::done);
    let noted = |it| AccountView { note: done(it, ""), ..usual() };
    let refused = |refusal| AccountView { note: Some(describe(&refusal, at(), &General)), ..usual() };
    let used = |left: usize| {
        Some(NoteView::wait(Message::new(
            t!("account-recovery-used"),
            t!("account-recovery-used", "text", count = left),
        )))
    };
    let few = |left| AccountView { codes: Some(CodesView { left, of: 10, made: before(39_000_000) }), ..usual() };
    let application = Some(ApplicationLink { host: "wiki.example.org".to_owned(), path: "/gate" });
    let bad = BadName { factor: "t1".to_owned(), typed: "x".repeat(50) };
    for (name, page) in [
        ("mail-only", mail_only()),
        ("made", AccountView { note: done(Outcome::AccountMade, ""), ..mail_only() }),
        ("made-for-application", AccountView { note: done(Outcome::AccountMade, ""), application, ..mail_only() }),
        ("first-factor", first_factor()),
        ("usual", usual()),
        ("few-codes", few(3)),
        ("one-code", AccountView { note: used(1), ..few(1) }),
        ("no-codes", AccountView { note: used(0), ..few(0) }),
        ("suspended", AccountView { suspended: vec![factor("s", security_key::KIND, "Unknown key", None)], ..usual() }),
        ("renamed", noted(Outcome::Renamed)),
        ("bad-name", AccountView { bad_name: Some(bad), ..refused(Refusal::BadSetting("name".to_owned())) }),
        ("removed", AccountView { note: done(Outcome::Removed, "The old phone"), ..usual() }),
        ("factor-gone", refused(Refusal::NotEnrolled)),
        ("last-needed", refused(Refusal::SecondFactorNeeded)),
        ("codes-renewed", noted(Outcome::CodesRenewed)),
        ("too-many-renewals", refused(Refusal::TooManyRenewals { until: at() + std::time::Duration::from_mins(30) })),
        ("session-ended", noted(Outcome::SessionEnded)),
        ("trust-ended", AccountView { trusted: trusted().split_off(1), ..noted(Outcome::TrustEnded) }),
        ("app-password-removed", noted(Outcome::AppPasswordRemoved)),
        (
            "no-app-passwords",
            AccountView { app_passwords: Some(AppPasswordsView { rows: vec![], ..app_passwords() }), ..usual() },
        ),
        ("others-ended", AccountView { sessions: sessions(false), ..noted(Outcome::OthersEnded) }),
        ("address-changed", AccountView { note: done(Outcome::AddressChanged, "ada@example.net"), ..usual() }),
    ] {
        pages.push((format!("account-{name}"), document("Account", "/account", move || view::account(page))));
    }
    let cards = walk(FactorCardState::Passed(at()), FactorCardState::Next, FactorCardState::Closed).split_off(1);
    let page = RequiredView { is_recovery: false, cards, session: account_session(1) };
    pages.push(("account-required".to_owned(), document("Account", "/account", move || view::required(page))));
}
