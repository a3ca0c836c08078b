//! Fixtures that render the account pages in each of their states, for snapshot tests.

use std::time::Duration;

use postern_applications::{AccessVerdict, ApplicationVerdict, UpcomingLevel};
use postern_core::factor::{email_code, hotp, passkey, totp};
use postern_core::model::{
    AddressError, AdminToken, AdminTokenValue, AppPassword, AppPasswordValue, BrowserName, ChangeNumber, Event,
    EventKind, EventSource, FactorRecord, LastUse, NextAttempt, PasskeyError, Permission, RadiusRefusal, RequestField,
    Secret, SendLimit, TrustedBrowser, User,
};
use postern_core::rules::Features;
use postern_identity::Device;
use postern_identity::email::{EarlierFactor, FactorSummary, ReportEffects};
use postern_identity::factor_method::Choice;
use postern_sign_in::InvitationOffer;
use postern_sign_in::factors::built_in;
use postern_sign_in::factors::email::EmailCode;
use postern_sign_in::factors::passkey::PasskeyDetails;
use postern_web::ui::path::NEW_RECOVERY_CODES;
use postern_web::ui::prelude::*;
use postern_web::ui::samples::{Samples, at};
use postern_web::ui::tools;

use super::activity::ActivityPage;
use super::add_factor::{AddFactorCard, Reason};
use super::change_address::ChangeAddressPage;
use super::confirm_token::ConfirmTokenPage;
use super::delete::DeletePage;
use super::end_sessions::EndSessionsPage;
use super::flash::AccountOutcome;
use super::home::{Home, HomePage};
use super::invitation::{ExpiredLinkPage, InvitationPage, UsedLinkPage};
use super::lost_device::{LostDevice, LostDevicePage};
use super::method::{Authenticator, Method, history};
use super::profile::{FromDirectory, Profile, ProfilePage};
use super::release_address::ReleaseAddressPage;
use super::remove_factor::RemoveFactorPage;
use super::rename_factor::RenameFactorPage;
use super::report::{ReportPage, Stage};
use super::save_session::{SaveSession, Step as SaveStep};
use super::security::devices::{Access, ListedAppPassword};
use super::security::{CodesLeft, InactiveCodes, Security, SecurityPage, SignInMethod};
use crate::from_session::ClaimableFactor;
use crate::paths;
use crate::reports::{ReportLinkDetails, RestoreRequirement};
use crate::suggestion::Suggestion;

const ADDRESS: &str = "ada@example.org";
const PHONE: &str = "Ada\u{2019}s phone";
const SUPPORT: &str = "the front desk, extension 12";

pub fn samples(samples: &mut Samples) {
    invitation(samples);
    confirm_token(samples);
    home(samples);
    add_factor(samples);
    security(samples);
    activity_and_profile(samples);
    lost_device(samples);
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

fn method(id: u8, authenticator: Authenticator, name: &str, used: Option<i64>) -> Method {
    let kind = match authenticator {
        Authenticator::App => totp::KIND,
        Authenticator::Token => hotp::KIND,
        _ => passkey::KIND,
    };
    let is_key = kind == passkey::KIND;
    let kind_name = built_in(1).label(&kind).name;
    let mut record = FactorRecord { last_used_at: used.map(ago), ..record(id, kind, name) };
    record.added_in = is_key.then(|| BrowserName { browser: Some("Firefox".into()), system: Some("Linux".into()) });
    record.last_used_in = record.added_in.clone().filter(|_| used.is_some());
    record.provenance.needs_approval = is_key && used.is_none();
    let is_used_here = is_key && used.is_none_or(|secs| secs < 3600);
    let approval_code = is_used_here.then(|| "1A2B-3C4D-5E6F-7A8B-9C0D".to_owned());
    Method { record, kind_name, authenticator, is_passkey: is_key, approval_code, is_console_passkey: None }
}

fn events() -> Vec<Event> {
    #[allow(clippy::enum_glob_use, reason = "the sample lists the kinds")]
    use EventKind::*;
    let kinds = [SignedIn, Reset, Enrolled, CodesRenewed, Unblocked, Passed, Renamed, Removed, Cloned]
        .into_iter()
        .chain([AddressChanged, SessionsEnded, SessionsEnded, Exported, Disowned, KeyApproved, RecoveryLinkIssued])
        .chain([RecoveryLinkRedeemed, AddressReleased, AddressRestored, WrongAnswers, FactorLocked, SignedOut])
        .map(|kind| (kind, if kind == Cloned { passkey::KIND } else { totp::KIND }))
        .chain([SignedIn, AppPasswordCreated, AppPasswordRemoved, AccountMade].map(|kind| (kind, email_code::KIND)));
    let source = || EventSource::Network("192.0.2.7".to_owned());
    let event = |((kind, factor), n): (_, i64)| Event::new(ago(400 + n * n * 4000), kind, factor, source());
    kinds.zip(0..).map(event).collect()
}

fn radius_events() -> Vec<Event> {
    use EventKind::{ApplicationLocked, ApplicationUnlocked, RadiusAccepted, RadiusRefused};
    let event = |kind| Event::of_application(ago(400), kind, EventSource::Network("192.0.2.7".to_owned()), "VPN");
    let refusals = [
        RadiusRefusal::WrongCode,
        RadiusRefusal::ReplayedCode,
        RadiusRefusal::Throttled { until: ago(-1800) },
        RadiusRefusal::Locked,
        RadiusRefusal::NotAllowed,
        RadiusRefusal::Disabled,
        RadiusRefusal::NoAuthenticator,
        RadiusRefusal::MailboxNotVerified,
    ];
    let refused = refusals.map(|refusal| Event { refusal: Some(refusal), ..event(RadiusRefused) });
    [RadiusAccepted, ApplicationUnlocked, ApplicationLocked].map(event).into_iter().chain(refused).collect()
}

fn app_password(name: &str, applications: &[&str], expired: Option<i64>, used: Option<i64>) -> ListedAppPassword {
    let value = AppPasswordValue::new([0; 16].into(), [1; 16].into(), Default::default());
    let mut password = AppPassword::new(&value, name.to_owned(), ago(5_000_000));
    password.expires_at = expired.map(ago);
    password.last_use = used.map(|used| LastUse { at: ago(used), network: "192.0.2.7".to_owned() });
    ListedAppPassword { password, applications: applications.iter().map(ToString::to_string).collect() }
}

fn admin_token() -> AdminToken {
    let value = AdminTokenValue::new([0; 16].into(), [1; 16].into(), Default::default());
    let scopes = vec![Permission::ReadAccounts, Permission::SupportAccounts];
    AdminToken::new(&value, "Personnel system".to_owned(), scopes, [1; 16].into(), ago(0)..ago(-2_000_000))
}

fn access() -> Access {
    let [firefox, safari] = [("Firefox", "Linux"), ("Safari", "iPhone")]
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
            handle: (id == 1).then(|| [id; 16].into()),
            browser,
            since: ago(used),
            last_used: ago(used),
            expires_at: ago(-2_000_000),
        }
    };

    Access {
        current: Some([1; 16].into()),
        expires_at: at() + Duration::from_hours(1),
        devices: vec![
            device(1, firefox.clone(), "192.0.2.7", 0, &["Chat", "Wiki"]),
            device(2, safari.clone(), "2001:db8:85a3:8d3::/64", 900, &["Chat"]),
            device(3, BrowserName::default(), "198.51.100.23", 4000, &[]),
            Device { is_program: true, ..device(4, firefox.clone(), "192.0.2.7", 9000, &["Deploy tool"]) },
        ],
        trusted: vec![trusted(1, firefox, 2400), trusted(2, safari, 900_000)],
        app_passwords: vec![
            app_password("Thunderbird", &["Calendar"], Some(-20_000_000), Some(240)),
            app_password("Backup script", &["*.apps.example.org", "Wiki"], None, None),
            app_password("Old tablet", &["Calendar"], Some(9_000), Some(10_000)),
        ],
        offers_app_passwords: true,
    }
}

fn usual_account(flash: impl Into<FlashMessage>) -> Security {
    let mut access = access();
    access.devices.truncate(2);
    access.trusted.clear();
    access.app_passwords.truncate(1);

    Security {
        address: ADDRESS.to_owned(),
        origin: "http://localhost:3000".to_owned(),
        support: Some(SUPPORT.to_owned()),
        signed_in_with: SignInMethod::Passkey,
        level: 3,
        flash: flash.into(),
        methods: vec![
            method(1, Authenticator::Synced, "iCloud Keychain", Some(2400)),
            method(2, Authenticator::SecurityKey, "The blue key", Some(1_800_000)),
            method(3, Authenticator::App, PHONE, Some(900_000)),
        ],
        suspended: Vec::new(),
        tokens: Vec::new(),
        codes: Some(CodesLeft { left: 8, total: 10, created_at: ago(39_000_000), is_unsaved: false, inactive: None }),
        access,
        admin_tokens: Vec::new(),
        passkeys: Some(PasskeyDetails {
            user: "p9Qmdm3yT0mXcJ9mUuVZ1g".to_owned(),
            name: ADDRESS.to_owned(),
            removed: vec!["3q2-7w".to_owned()],
        }),
    }
}

fn security(samples: &mut Samples) {
    let usual = || usual_account(FlashMessage::default());
    let after = |outcome: AccountOutcome| usual_account(FlashMessage::custom(&outcome));
    let with_codes = |left| Security { codes: usual().codes.map(|all| CodesLeft { left, ..all }), ..usual() };
    let with_inactive_codes = |set| {
        let inactive = Some(InactiveCodes { created_at: ago(150), set });
        Security { codes: usual().codes.map(|all| CodesLeft { inactive, ..all }), ..usual() }
    };
    let with_methods =
        |methods, signed_in_with, level| Security { methods, signed_in_with, level, codes: None, ..usual() };
    let token = method(4, Authenticator::Token, "Hardware token", None);
    let new_key = || method(5, Authenticator::Platform, "Windows Hello", None);
    let mut with_new_key = usual();
    with_new_key.methods.push(new_key());
    let mut with_role = usual();
    with_role.methods[0].is_console_passkey = Some(true);
    with_role.methods[1].is_console_passkey = Some(false);
    let added = FlashMessage::from(Outcome::FactorAdded).with("name", "iCloud Keychain");
    let mut too_many_renewals = FlashMessage::from(Refusal::TooManyChanges { until: ago(-1800) });
    too_many_renewals.form = Some(NEW_RECOVERY_CODES.to_owned());

    for (name, security) in [
        ("usual", usual()),
        ("mail-only", with_methods(Vec::new(), SignInMethod::Email, 1)),
        ("token", with_methods(vec![token], SignInMethod::Code, 2)),
        ("assigned-token", Security { tokens: vec!["TK0001".to_owned()], ..usual() }),
        ("many-devices", Security { access: access(), admin_tokens: vec![admin_token()], ..usual() }),
        ("unapproved-key", with_new_key),
        ("role", with_role),
        ("suspended", Security { suspended: vec![new_key()], ..usual() }),
        ("few-codes", with_codes(3)),
        ("no-codes", with_codes(0)),
        ("codes-to-confirm", with_inactive_codes(Some([0; 16].into()))),
        ("codes-not-confirmed", with_inactive_codes(None)),
        ("added", usual_account(added)),
        ("key-verified", after(AccountOutcome::KeyVerified([1; 16].into(), "iCloud Keychain".to_owned()))),
        ("removed", after(AccountOutcome::FactorRemoved("The old phone".to_owned()))),
        ("last-needed", usual_account(Refusal::SecondFactorNeeded)),
        ("codes-renewed", usual_account(Outcome::CodesRenewed)),
        ("too-many-renewals", usual_account(too_many_renewals)),
    ] {
        samples.add(format!("security-{name}"), Page::SECURITY, || view! { <SecurityPage security now=at() /> });
    }

    samples.add("rename-ask", paths::RENAME_FACTOR, || view! { <RenameFactorPage id="1".into() name=PHONE.into() /> });
}

fn activity_and_profile(samples: &mut Samples) {
    for (name, events) in [("activity", events()), ("activity-radius", radius_events())] {
        samples.add(name, Page::ACTIVITY, || view! { <ActivityPage events catalog=built_in(1) now=at() /> });
    }
    for (name, is_self_service, flash) in [
        ("usual", true, FlashMessage::default()),
        ("managed", false, FlashMessage::default()),
        ("synced", false, FlashMessage::default()),
        ("address-changed", true, FlashMessage::custom(&AccountOutcome::AddressChanged(ADDRESS.to_owned()))),
    ] {
        let profile = Profile {
            address: ADDRESS.to_owned(),
            user_name: "ada".to_owned(),
            display_name: Some("Ada Lovelace".to_owned()),
            created_at: ago(41_000_000),
            may_change_address: is_self_service,
            may_delete: is_self_service,
            directory: (name == "synced")
                .then(|| FromDirectory { sets_name: true, proposed_address: Some("ada.king@example.org".to_owned()) }),
            flash,
        };
        samples.add(format!("profile-{name}"), Page::PROFILE, || view! { <ProfilePage profile now=at() /> });
    }

    samples.add("release-ask", paths::RELEASE_ADDRESS, || view! { <ReleaseAddressPage /> });
}

fn lost_device(samples: &mut Samples) {
    let with = |methods: Vec<Method>| LostDevice {
        new_passkey_needs_approval: methods.iter().any(Method::is_approved_passkey),
        has_assigned_token: methods.iter().any(|method| method.authenticator == Authenticator::Token),
        methods,
        codes_left: 7,
        is_confirmed: true,
        has_fresh_key: false,
        devices: access().devices[1..2].to_vec(),
        app_passwords: Vec::new(),
        support: Some(SUPPORT.to_owned()),
        flash: FlashMessage::default(),
        next: Page::SECURITY,
        return_address: None,
    };
    let all = || usual_account(FlashMessage::default()).methods;
    let key = || method(1, Authenticator::SecurityKey, "The blue key", Some(900_000));

    for (name, lost) in [
        ("confirm", LostDevice { is_confirmed: false, ..with(all()) }),
        ("several", with(all())),
        ("bound-passkey", with(vec![method(1, Authenticator::Platform, "Windows Hello", Some(900_000))])),
        ("only-key", LostDevice { flash: Outcome::RecoveryUsed.into(), next: Page::FORWARD_AUTH, ..with(vec![key()]) }),
        ("new-key", with(vec![key(), method(2, Authenticator::SecurityKey, "The red key", None)])),
        ("token", with(vec![method(1, Authenticator::Token, "Hardware token", Some(900_000))])),
        ("mail-only", LostDevice { devices: Vec::new(), ..with(Vec::new()) }),
    ] {
        samples.add(format!("lost-{name}"), Page::LOST_DEVICE, || view! { <LostDevicePage lost now=at() /> });
    }
}

fn confirmations(samples: &mut Samples) {
    for (name, kind, is_last, ends_session) in [
        ("app", totp::KIND, false, false),
        ("key", passkey::KIND, false, true),
        ("last", totp::KIND, true, false),
        ("last-of-this", hotp::KIND, true, true),
    ] {
        let label = built_in(1).label(&kind);
        let warnings = Vec::from_iter(is_last.then(|| message!("remove-factor-is-last")));
        let history = history(&record(1, kind, PHONE), at());
        let page = || view! { <RemoveFactorPage id=[1; 16].into() name=PHONE.to_owned() history label warnings ends_session /> };
        samples.add(format!("remove-{name}"), Page::REMOVE_FACTOR, page);
    }

    let page = || view! { <DeletePage address=ADDRESS.to_owned() is_reserved=true warnings=Vec::new() /> };
    samples.add("delete-ask", paths::DELETE_ACCOUNT, page);

    for (name, others) in [("none", 0), ("one", 1), ("three", 3)] {
        samples.add(format!("end-sessions-{name}"), paths::END_SESSIONS, || view! { <EndSessionsPage others /> });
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
        samples.add(format!("change-address-{name}"), Page::CHANGE_ADDRESS, page);
    }
}

fn save_session(samples: &mut Samples) {
    let key = ClaimableFactor { record: record(1, passkey::KIND, "The blue key"), is_fresh: true };
    let app = ClaimableFactor { record: record(2, totp::KIND, "Authenticator app"), is_fresh: false };
    let choice = Choice {
        kind: totp::KIND,
        is_token: false,
        name: None,
        digits: Some(6),
        delivery: None,
        next_attempt: NextAttempt::Left(5),
    };
    let usual = || SaveSession {
        address: Some(ADDRESS.to_owned()),
        factors: vec![key.clone(), app.clone()],
        skipped: Vec::new(),
        has_demo_key: false,
        flash: FlashMessage::default(),
        catalog: built_in(1),
        origin: "http://localhost:3000".to_owned(),
        support: Some(SUPPORT.to_owned()),
        back: Page::OVERVIEW,
        expires_at: ago(-300),
        now: at(),
    };
    let without_factors = SaveSession { factors: Vec::new(), has_demo_key: true, ..usual() };

    for (name, step, page) in [
        ("address", SaveStep::Address, SaveSession { flash: Refusal::NotConfirmed.into(), ..usual() }),
        ("proof", SaveStep::Proof(Box::new(app.clone()), choice), usual()),
        ("selection", SaveStep::Selection, SaveSession { skipped: vec![app.record.id], ..usual() }),
        (
            "address-changed",
            SaveStep::Selection,
            SaveSession { flash: Refusal::BadSetting(RequestField::ShownAddress).into(), ..usual() },
        ),
        ("mail-alone", SaveStep::Selection, without_factors),
        ("exists", SaveStep::SignIn, usual()),
        ("closed", SaveStep::SignUpClosed, usual()),
    ] {
        samples.add(format!("keep-{name}"), "/keep", || page.view(step));
    }
}

fn report(samples: &mut Samples) {
    let suspended = || vec!["The blue key".to_owned(), "Recovery codes".to_owned()];
    let effects = |needs_recovery| ReportEffects {
        sessions_ended: 3,
        suspended: suspended(),
        unconfirmed_keys: vec!["The spare key".to_owned()],
        app_passwords: 1,
        admin_tokens: 1,
        needs_recovery,
        signed_in_with: Vec::new(),
        used_removed_factor: false,
    };
    let details = |kind| ReportLinkDetails {
        kind,
        at: ago(90_000),
        network: "198.51.100.23".to_owned(),
        effects: effects(true),
        suspends_last_key: true,
    };
    let earlier = |id, kind| EarlierFactor {
        factor: FactorSummary::new(&User::default(), &record(id, kind, "Chosen by the intruder")),
        start: ChangeNumber::first_at(ago(90_000)),
    };

    let signed_in_with = vec![earlier(2, passkey::KIND).factor];

    for (name, stage, restore) in [
        ("earlier", Stage::ChooseStart(vec![earlier(1, totp::KIND), earlier(2, passkey::KIND)]), None),
        ("ask", Stage::Confirm(details(EventKind::Removed), None), None),
        (
            "ask-address",
            Stage::Confirm(details(EventKind::AddressChanged), None),
            Some(RestoreRequirement::OlderFactor),
        ),
        ("ask-earlier", Stage::Confirm(details(EventKind::Removed), Some(ChangeNumber::default())), None),
        ("done", Stage::Done(effects(false)), Some(RestoreRequirement::OlderFactor)),
        ("done-sign-in", Stage::Done(ReportEffects { signed_in_with, ..effects(false) }), None),
        ("done-alone", Stage::Done(effects(true)), None),
        ("done-address", Stage::Done(effects(true)), Some(RestoreRequirement::Admin)),
        ("used", Stage::AlreadyReported, Some(RestoreRequirement::Link)),
        ("gone", Stage::Expired, None),
    ] {
        let page =
            || view! { <ReportPage stage ticket="8f2kq9".to_owned() restore support=Some(SUPPORT.to_owned()) /> };
        samples.add(format!("not-me-{name}"), paths::REPORT_CHANGE, page);
    }
}

fn invitation(samples: &mut Samples) {
    let offer = |display_name: Option<&str>, inviter: Option<&str>| InvitationOffer {
        id: [1; 16].into(),
        address: "zoe@example.org".parse().expect("an address"),
        display_name: display_name.map(str::to_owned),
        inviter: inviter.map(str::to_owned),
        expires_at: at(),
        user: postern_core::model::User::default(),
    };
    let few = ["Wiki", "Chat", "Files", "Expenses"].map(str::to_owned).to_vec();
    let many = (1..=11).map(|number| format!("Application {number}")).collect();

    for (name, offer, applications, signed_in_as) in [
        ("invitation", offer(Some("Zoë"), Some("Ada Okafor")), few, None),
        ("invitation-command-line", offer(None, None), Vec::new(), None),
        ("invitation-other-account", offer(None, Some("ada@example.org")), many, Some("ada@example.org".to_owned())),
    ] {
        let ticket = "8f2kq9".to_owned();
        samples.add(
            name,
            paths::INVITATION,
            || view! { <InvitationPage offer applications signed_in_as ticket portal="Postern" /> },
        );
    }

    let support = || Some("help@example.org".to_owned());
    samples.add("invitation-used", paths::INVITATION, || view! { <UsedLinkPage support=support() /> });
    samples.add("invitation-expired", paths::INVITATION, || view! { <ExpiredLinkPage support=support() /> });
}

fn confirm_token(samples: &mut Samples) {
    let page = || view! { <ConfirmTokenPage serial="TK0001".to_owned() demo_codes=None /> };
    samples.add("hardware-token-new", paths::CONFIRM_TOKEN, page);
}

fn home(samples: &mut Samples) {
    let application = |name: &str, description: &str, access| ApplicationVerdict {
        id: name.to_lowercase(),
        name: name.to_owned(),
        description: Some(description.to_owned()),
        url: Some(format!("https://{}.example.org/", name.to_lowercase())),
        uses_radius: false,
        access,
        needs_factor_by: None,
    };
    let applications = vec![
        application("Payroll", "Salaries", AccessVerdict::LevelTooLow { level: 3, reachable: 2 }),
        application("Wiki", "Handbook", AccessVerdict::Allowed { level: 2 }),
    ];
    let upcoming = UpcomingLevel { level: 3, from: at() };

    for (name, suggestion) in [
        ("passkey", Suggestion::AddPasskey { needed_by: Some("Payroll".to_owned()) }),
        ("factor", Suggestion::AddSecondFactor),
        ("device", Suggestion::SetUpAnotherDevice),
        ("codes", Suggestion::GetRecoveryCodes { left: 2 }),
        ("address", Suggestion::ConfirmAddress { address: "ada.king@example.org".to_owned() }),
        ("suspended", Suggestion::ReviewSuspended),
        ("token", Suggestion::ConfirmToken { serial: "TK0001".to_owned() }),
        ("upcoming", Suggestion::MeetUpcomingLevel { application: "Wiki".to_owned(), upcoming }),
    ] {
        let home = Home { suggestion: Some(suggestion), applications: applications.clone(), ..Home::default() };
        samples.add(format!("home-{name}"), Page::ACCOUNT, || view! { <HomePage home /> });
    }

    let verdicts = [
        AccessVerdict::Allowed { level: 2 },
        AccessVerdict::NoAuthenticator,
        AccessVerdict::MailboxNotVerified,
        AccessVerdict::Locked,
    ];
    let tools = tools(Features::default(), Page::OVERVIEW, true);
    let home = Home { applications: verdicts.map(radius_application).into(), tools, ..Home::default() };
    samples.add("home-radius", Page::ACCOUNT, || view! { <HomePage home /> });
    samples.add("home-empty", Page::ACCOUNT, || view! { <HomePage home=Home::default() /> });
}

fn radius_application(access: AccessVerdict) -> ApplicationVerdict {
    ApplicationVerdict {
        id: "vpn".to_owned(),
        name: "VPN".to_owned(),
        description: None,
        url: None,
        uses_radius: true,
        access,
        needs_factor_by: None,
    }
}

fn add_factor(samples: &mut Samples) {
    let first = |reason| AddFactorCard {
        page: Page::ADD_FACTOR,
        reason,
        kinds: vec![passkey::KIND, totp::KIND, hotp::KIND],
        tokens: Vec::new(),
        address: "ada@example.org".to_owned(),
        has_second_factor: false,
        has_recovery_codes: false,
        approver: None,
        flash: FlashMessage::default(),
    };
    let another = |reason| AddFactorCard { has_second_factor: true, has_recovery_codes: true, ..first(reason) };
    let passkey = |reason| AddFactorCard { kinds: vec![passkey::KIND], ..another(reason) };
    let late = Refusal::BadRegistration(PasskeyError::NoCeremony).into();

    for (name, card) in [
        ("first", first(Reason::Choice)),
        ("required", AddFactorCard { tokens: vec!["TK0001".to_owned()], ..first(Reason::Required) }),
        ("token-taken-back", AddFactorCard { flash: Refusal::NotEnrolled.into(), ..first(Reason::Required) }),
        ("recovery", another(Reason::Recovery)),
        ("another", another(Reason::Choice)),
        ("device", another(Reason::AnotherDevice)),
        ("for-application", first(Reason::Application("Wiki".to_owned()))),
        ("passkey-for-application", passkey(Reason::Application("Payroll".to_owned()))),
        ("passkey-upcoming", passkey(Reason::UpcomingLevel("Payroll".to_owned(), at()))),
        ("passkey-needs-approval", AddFactorCard { approver: Some("IT".to_owned()), ..passkey(Reason::Choice) }),
        ("passkey-offer", passkey(Reason::Offer)),
        ("passkey-offer-late", AddFactorCard { flash: late, ..passkey(Reason::Offer) }),
    ] {
        let page = || card.view(&built_in(1), "http://localhost:3000", at());
        samples.add(format!("add-{name}"), Page::ADD_FACTOR, page);
    }
}
