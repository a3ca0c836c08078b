//! The account pages in each of their states.

use super::change_address::ChangeAddressPage;
use super::delete::DeletePage;
use super::end_sessions::EndSessionsPage;
use super::flash::AccountOutcome;
use super::overview::{AccountPage, CodesLeft, EnrolmentRequiredPage, FactorItem, Overview};
use super::remove_factor::RemoveFactorPage;
use super::report::{ReportPage, Stage};
use super::save_session::SaveSessionPage;
use crate::account::from_session::ClaimableFactor;
use crate::account::reports::{ReportLinkDetails, RestoreRequirement};
use crate::applications::{AccessVerdict, ApplicationVerdict};
use crate::email::ReportEffects;
use crate::factors::built_in;
use crate::factors::email::EmailCode;
use crate::factors::samples::account_session;
use crate::factors::webauthn::PasskeyDetails;
use crate::oidc::Device;
use crate::ui::enrolment_cards;
use crate::ui::prelude::*;
use crate::ui::samples::{Samples, at};
use postern_core::factor::{email_code, hotp, security_key, totp};
use postern_core::model::{
    AddressError, AdminToken, AdminTokenValue, AppPassword, AppPasswordValue, BrowserName, Event, EventKind,
    EventSource, FactorKind, FactorRecord, LastUse, NextAttempt, Permission, Refusal, Secret, SendLimit, Timestamp,
    TrustedBrowser,
};
use postern_core::rules::session_timeouts::SessionTimeouts;

const ADDRESS: &str = "ada@example.org";
const PHONE: &str = "Ada\u{2019}s phone";
const SUPPORT: &str = "the front desk, extension 12";

pub(crate) fn samples(samples: &mut Samples) {
    overview(samples);
    confirmations(samples);
    change_address(samples);
    save_session(samples);
    report(samples);
}

fn ago(secs: i64) -> Timestamp {
    Timestamp::from_millis(at().as_millis() - secs * 1000)
}

fn refused(refusal: Refusal, address: &str) -> FlashMessage {
    FlashMessage::from(refusal).with("address", address)
}

fn record(id: u8, kind: FactorKind, name: &str) -> FactorRecord {
    FactorRecord::confirmed([id; 16].into(), kind, name.to_owned(), Secret::new(Vec::new()), ago(40_000_000))
}

fn factor(id: u8, kind: FactorKind, name: &str, used: Option<i64>) -> FactorItem {
    let mut record = FactorRecord { last_used_at: used.map(ago), ..record(id, kind, name) };
    record.provenance.needs_approval = record.kind == security_key::KIND && used.is_none();
    let is_used_here = record.kind == security_key::KIND && used.is_some();
    let fingerprint = is_used_here.then(|| "1A2B-3C4D-5E6F-7A8B-9C0D".to_owned());
    FactorItem { kind_name: built_in(1).label(&record.kind).name, record, fingerprint }
}

fn events() -> Vec<Event> {
    use EventKind::*;
    let kinds = [SignedIn, Reset, Enrolled, CodesRenewed, Unblocked, Passed, Renamed, Removed, Cloned]
        .into_iter()
        .chain([AddressChanged, SessionsEnded, SessionsEnded, Exported, Disowned, KeyApproved, RecoveryLinkIssued])
        .chain([RecoveryLinkRedeemed, AddressReleased, AddressRestored, WrongAnswers, FactorLocked, SignedOut])
        .map(|kind| (kind, if kind == Cloned { security_key::KIND } else { totp::KIND }))
        .chain([SignedIn, AppPasswordCreated, AppPasswordRemoved, AccountMade].map(|kind| (kind, email_code::KIND)));
    let source = || EventSource::Network("192.0.2.7".to_owned());
    let event = |((kind, factor), n): (_, i64)| Event { kind, factor, at: ago(400 + n * n * 4000), source: source() };
    kinds.zip(0..).map(event).collect()
}

fn app_password(name: &str, hosts: &[&str], expired: Option<i64>, used: Option<i64>) -> AppPassword {
    let value = AppPasswordValue::new([0; 16].into(), [1; 16].into(), Default::default());
    let mut password = AppPassword::new(&value, name.to_owned(), ago(5_000_000));
    password.levels = hosts.iter().map(|host| (host.to_string(), 2)).collect();
    password.expires_at = expired.map(ago);
    password.last_use = used.map(|used| LastUse { at: ago(used), network: "192.0.2.7".to_owned() });
    password
}

fn admin_token() -> AdminToken {
    let value = AdminTokenValue(AppPasswordValue::new([0; 16].into(), [1; 16].into(), Default::default()));
    let scopes = vec![Permission::ReadAccounts, Permission::SupportAccounts];
    AdminToken::new(&value, "Personnel system".to_owned(), scopes, [1; 16].into(), ago(-2_000_000))
}

fn full_account(flash: impl Into<FlashMessage>) -> Overview {
    let [firefox, safari] = [("Firefox", "Linux"), ("Safari", "iOS")]
        .map(|(browser, system)| BrowserName { browser: Some(browser.into()), system: Some(system.into()) });
    let device = |id: u8, browser, network: &str, used, applications: &[&str]| Device {
        handle: [id; 16].into(),
        is_program: false,
        browser,
        network: network.to_owned(),
        last_used_at: ago(used),
        applications: applications.iter().map(ToString::to_string).collect(),
    };
    let trusted = |id: u8, browser, used| {
        let session = [id; 16].into();
        let device = [id; 16].into();
        TrustedBrowser {
            session,
            device,
            handle: None,
            browser,
            since: ago(used),
            last_used: ago(used),
            expires_at: ago(-2_000_000),
        }
    };
    Overview {
        address: ADDRESS.to_owned(),
        user_name: "ada".to_owned(),
        display_name: Some("Ada Lovelace".to_owned()),
        applications: vec![ApplicationVerdict {
            name: "wiki.example.org".to_owned(),
            url: "https://wiki.example.org/".to_owned(),
            access: AccessVerdict::Allowed { level: 2 },
            needs_factor_by: None,
        }],
        tokens: Vec::new(),
        may_change_address: true,
        may_delete: true,
        level: 3,
        created_at: ago(41_000_000),
        flash: flash.into(),
        application: None,
        suspended: Vec::new(),
        factors: vec![
            factor(1, security_key::KIND, "The blue key", Some(2400)),
            factor(2, totp::KIND, PHONE, Some(900_000)),
            factor(3, hotp::KIND, "Hardware token", None),
        ],
        codes: Some(CodesLeft { left: 9, total: 10, created_at: ago(39_000_000) }),
        current_device: Some([1; 16].into()),
        devices: vec![
            device(1, firefox.clone(), "192.0.2.7", 0, &["Chat", "Wiki"]),
            device(2, safari.clone(), "2001:db8:85a3:8d3::/64", 900, &["Chat"]),
            device(3, BrowserName::default(), "198.51.100.23", 4000, &[]),
            Device { is_program: true, ..device(4, firefox.clone(), "192.0.2.7", 9000, &["Deploy tool"]) },
        ],
        timeouts: SessionTimeouts::default(),
        trusted: vec![trusted(1, firefox, 2400), trusted(2, safari, 900_000)],
        app_passwords: Some(vec![
            app_password("Calendar", &["calendar.example.org"], Some(-20_000_000), Some(240)),
            app_password("Backup script", &["wiki.example.org", "*.apps.example.org"], None, None),
            app_password("Old tablet", &["calendar.example.org"], Some(9_000), Some(10_000)),
        ]),
        admin_tokens: Vec::new(),
        events: events(),
        passkeys: Some(PasskeyDetails {
            user: "p9Qmdm3yT0mXcJ9mUuVZ1g".to_owned(),
            name: ADDRESS.to_owned(),
            removed: vec!["3q2-7w".to_owned()],
        }),
    }
}

fn new_account(flash: impl Into<FlashMessage>) -> Overview {
    let mut account = full_account(flash);
    account.devices.truncate(1);
    account.events.drain(..22);
    Overview { level: 1, factors: Vec::new(), codes: None, trusted: Vec::new(), app_passwords: None, ..account }
}

fn overview(samples: &mut Samples) {
    let default_account = || full_account(FlashMessage::default());
    let after = |outcome: AccountOutcome| full_account(FlashMessage::custom(&outcome));
    let with_codes = |left, flash| Overview {
        codes: default_account().codes.map(|all| CodesLeft { left, ..all }),
        flash,
        ..default_account()
    };
    let application = Some(("wiki.example.org".to_owned(), Page::Gate));
    let factors = vec![factor(2, totp::KIND, "Authenticator app", Some(20))];
    let added = FlashMessage::from(Outcome::FactorAdded).with("name", "Authenticator app");
    let bad_name = FlashMessage::from(Refusal::BadSetting("name".to_owned()))
        .with("factor", factors[0].record.id.to_string())
        .with("name", "x".repeat(50));
    let devices = default_account().devices[..1].to_vec();
    for (name, account) in [
        ("mail-only", new_account(FlashMessage::default())),
        ("made", new_account(Outcome::AccountCreated)),
        ("made-for-application", Overview { application, ..new_account(Outcome::AccountCreated) }),
        ("first-factor", Overview { level: 2, factors, ..new_account(added) }),
        ("usual", default_account()),
        ("admin-token", Overview { admin_tokens: vec![admin_token()], ..default_account() }),
        (
            "unapproved-key",
            Overview { factors: vec![factor(4, security_key::KIND, "New key", None)], ..default_account() },
        ),
        ("few-codes", with_codes(3, FlashMessage::default())),
        ("one-code", with_codes(1, Outcome::RecoveryUsed.into())),
        ("no-codes", with_codes(0, Outcome::RecoveryUsed.into())),
        (
            "suspended",
            Overview { suspended: vec![factor(4, security_key::KIND, "Unknown key", None)], ..default_account() },
        ),
        ("renamed", after(AccountOutcome::FactorRenamed)),
        ("bad-name", full_account(bad_name)),
        ("removed", after(AccountOutcome::FactorRemoved("The old phone".to_owned()))),
        ("factor-gone", full_account(Refusal::NotEnrolled)),
        ("last-needed", full_account(Refusal::SecondFactorNeeded)),
        ("codes-renewed", full_account(Outcome::CodesRenewed)),
        ("too-many-renewals", full_account(Refusal::TooManyRenewals { until: ago(-1800) })),
        ("session-ended", after(AccountOutcome::SessionEnded)),
        (
            "trust-ended",
            Overview { trusted: default_account().trusted.split_off(1), ..after(AccountOutcome::TrustRevoked) },
        ),
        ("app-password-removed", after(AccountOutcome::AppPasswordRemoved)),
        ("no-app-passwords", Overview { app_passwords: Some(Vec::new()), ..default_account() }),
        ("others-ended", Overview { devices, ..after(AccountOutcome::OtherSessionsEnded) }),
        ("address-changed", after(AccountOutcome::AddressChanged("ada@example.net".to_owned()))),
    ] {
        let page = || view! { <AccountPage account catalog=built_in(1) now=at() /> };
        samples.add(format!("account-{name}"), Page::Account, page);
    }
    let cards = enrolment_cards(&built_in(1), |_| None);
    let page = || view! { <EnrolmentRequiredPage cards tokens=vec!["TK0001".to_owned()] session=account_session(1) is_recovery=false /> };
    samples.add("account-required", Page::Account, page);
}

fn confirmations(samples: &mut Samples) {
    for (name, kind, is_last, ends_session) in [
        ("app", totp::KIND, false, false),
        ("key", security_key::KIND, false, true),
        ("last", totp::KIND, true, false),
        ("last-of-this", hotp::KIND, true, true),
    ] {
        let label = built_in(1).label(&kind);
        let warning = is_last.then(|| message!("remove-factor-is-last"));
        let page = || view! { <RemoveFactorPage id=[1; 16].into() name=PHONE.to_owned() label warning ends_session /> };
        samples.add(format!("remove-{name}"), Page::RemoveFactor, page);
    }
    for (name, flash) in [
        ("ask", FlashMessage::default()),
        ("missing", refused(Refusal::Missing, "")),
        ("different", refused(Refusal::NotConfirmed, "grace@example.org")),
    ] {
        let page = || view! { <DeletePage address=ADDRESS.to_owned() is_reserved=true flash now=at() /> };
        samples.add(format!("delete-{name}"), Page::DeleteAccount, page);
    }
    for (name, others) in [("none", 0), ("one", 1), ("three", 3)] {
        samples.add(format!("end-sessions-{name}"), Page::EndSessions, || view! { <EndSessionsPage others /> });
    }
}

fn change_address(samples: &mut Samples) {
    let to = ADDRESS.parse().expect("valid address");
    let next = NextAttempt::Left(4);
    let code = EmailCode { to, digits: 6, expires_at: ago(-272), resend_at: ago(-18), next_attempt: next };
    let too_many = Refusal::TooManySends { until: ago(-2400), limit: SendLimit::Network };
    for (name, flash) in [
        ("ask", FlashMessage::default()),
        ("ask-bad", refused(Refusal::NotAnAddress(AddressError::Malformed), "ada@")),
        ("ask-wait", refused(too_many, "ada@example.net")),
        ("taken", refused(Refusal::AddressTaken, "grace@example.org")),
        ("same", refused(Refusal::AddressOfAccount, ADDRESS)),
        ("not-listed", refused(Refusal::SignUpClosed, "ada@elsewhere.example")),
        ("sent", FlashMessage::default()),
        ("sent-wrong", Refusal::Wrong { next, hint: None }.into()),
        ("sent-expired", Refusal::NoPendingCode.into()),
    ] {
        let pending = name.starts_with("sent").then(|| code.clone());
        let page = || view! { <ChangeAddressPage current=ADDRESS.to_owned() pending flash now=at() /> };
        samples.add(format!("change-address-{name}"), Page::ChangeAddress, page);
    }
}

fn save_session(samples: &mut Samples) {
    let factor = |id, kind, name, verified: Option<i64>| ClaimableFactor {
        record: record(id, kind, name),
        verified_at: verified.map(ago),
        is_fresh: verified.is_some_and(|secs| secs <= 600),
    };
    let all = [
        factor(0, email_code::KIND, ADDRESS, Some(60)),
        factor(1, security_key::KIND, "The blue key", Some(120)),
        factor(2, totp::KIND, "Authenticator app", Some(500)),
        factor(3, hotp::KIND, "The grey token", Some(2000)),
        factor(4, security_key::KIND, "The other key", None),
    ];
    for (name, factors, refusal, support) in [
        ("all", &all[..3], None, None),
        ("some-first", &all[..], None, None),
        ("mail-alone", &all[..1], None, None),
        ("exists", &all[..], Some(Refusal::AddressTaken), None),
        ("none-made", &all[..], Some(Refusal::SignUpClosed), Some(SUPPORT.to_owned())),
        ("none-made-alone", &all[..], Some(Refusal::SignUpClosed), None),
        ("address-stale", &[factor(0, email_code::KIND, ADDRESS, Some(2000))][..], None, None),
        ("no-address", &all[1..], None, None),
        ("factor-stale", &all[..], Some(Refusal::NotRecentlyVerified), None),
    ] {
        let factors = factors.to_vec();
        let flash = refusal.map(FlashMessage::from).unwrap_or_default();
        let page =
            || view! { <SaveSessionPage factors flash catalog=built_in(1) support back=Page::Overview now=at() /> };
        samples.add(format!("keep-{name}"), "/keep", page);
    }
}

fn report(samples: &mut Samples) {
    let suspended = || vec!["The blue key".to_owned(), "Recovery codes".to_owned()];
    let effects = |needs_recovery| ReportEffects {
        sessions_ended: 3,
        suspended: suspended(),
        app_passwords: 1,
        admin_tokens: 1,
        needs_recovery,
    };
    let details =
        |kind| ReportLinkDetails { kind, at: ago(90_000), network: "198.51.100.23".to_owned(), effects: effects(true) };
    for (name, stage, restore) in [
        ("ask", Stage::Confirm(details(EventKind::Removed)), None),
        ("ask-address", Stage::Confirm(details(EventKind::AddressChanged)), Some(RestoreRequirement::Operator)),
        ("done", Stage::Done(effects(false)), Some(RestoreRequirement::OlderFactor)),
        ("done-alone", Stage::Done(effects(true)), None),
        ("used", Stage::AlreadyReported, Some(RestoreRequirement::Link)),
        ("gone", Stage::Expired, None),
    ] {
        let page =
            || view! { <ReportPage stage ticket="8f2kq9".to_owned() restore support=Some(SUPPORT.to_owned()) /> };
        samples.add(format!("not-me-{name}"), Page::ReportChange, page);
    }
}
