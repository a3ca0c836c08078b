//! The set-up link, and the first administrator that it creates.

use std::time::Duration;

use postern_admin::{AccountQuery, AuditQuery};
use postern_core::engine::Result;
use postern_core::factor::passkey::RegistrationResponse;
use postern_core::factor::{email_code, passkey};
use postern_core::model::{Language, PasskeyError, Refusal, RequestField, Role};
use postern_core::rules::SignUp;
use postern_identity::Settings;
use postern_identity::admission::Invitee;
use postern_setup::NewAdministrator;
use postern_testing::Authenticator;
use serde_json::{Value, json};

use crate::harness::accounts::{BOB, HOUR, MILLISECOND, MINUTE, email_account, link_token_in, ticket, with_key};
use crate::harness::oidc::{Client, register};
use crate::harness::restore::{back_up, restore_over};
use crate::harness::{ADA, ORIGIN, ResultExt, TestApp, Visitor, after};

pub const LINK_LIFETIME: Duration = Duration::from_mins(30);

impl TestApp {
    /// Returns the ticket of a new set-up link, unless the portal has an administrator.
    pub async fn try_issue_setup_link(&self) -> Option<String> {
        let root = self.portal.organisation.management.for_admin(self.portal.admin.for_command("root"));
        let link = self.portal.organisation.setup.issue_link(root.actor()).await.expect("a store")?;
        let ticket = link.url.expose().strip_prefix("https://door.example.org/setup#ticket=");
        Some(ticket.expect("a link to /setup").to_owned())
    }

    async fn issue_setup_link(&self) -> String {
        self.try_issue_setup_link().await.expect("no administrator")
    }

    async fn passkey_options(&self, ticket: &str, address: &str) -> Result<Value> {
        let details = self.portal.organisation.setup.check_details(ticket, "Ada Byron", address, None).await?;
        Ok(json!(self.portal.organisation.setup.begin_passkey(ticket, details).await?))
    }

    /// Takes all steps of the set-up except the last, which stores the administrator.
    pub async fn prepare_administrator(
        &self,
        ticket: &str,
        address: &str,
        key: &mut Authenticator,
    ) -> Result<NewAdministrator> {
        let options = self.passkey_options(ticket, address).await?;
        self.portal.organisation.setup.verify_passkey(ticket, &parse(&key.create(&options, ORIGIN, |_| {}))).await
    }

    async fn account_count(&self) -> usize {
        self.portal.admin.inspection().accounts(&AccountQuery::default(), None).await.done().total
    }
}

impl Visitor {
    pub async fn create_administrator(&self, new: NewAdministrator) -> Result<Self> {
        Ok(self.with_session(self.app.portal.organisation.setup.create_administrator(&self.context, new).await?))
    }

    /// Takes all steps, and returns the browser of the administrator.
    pub async fn set_up(&self, ticket: &str, address: &str, key: &mut Authenticator) -> Result<Self> {
        self.create_administrator(self.app.prepare_administrator(ticket, address, key).await?).await
    }
}

fn parse(answer: &Value) -> RegistrationResponse {
    RegistrationResponse::parse(&answer.to_string()).expect("a valid response")
}

async fn first_administrator(app: &TestApp, address: &str) -> (Visitor, Authenticator) {
    let mut key = Authenticator::new(1);
    let browser = app.visitor().await.set_up(&app.issue_setup_link().await, address, &mut key).await.done();
    (browser, key)
}

#[tokio::test]
async fn link_creates_an_administrator_whose_role_works_at_once_on_a_closed_portal() {
    let app =
        TestApp::with(Settings { sign_up: SignUp::Closed, require_second_factor: true, ..Settings::default() }).await;
    let (ada, mut key) = first_administrator(&app, "ada@elsewhere.test").await;
    let console = ada.as_admin_with_assertion().await;
    console.invitations().invite(Invitee::new(BOB.parse().expect("an address"), Language::English)).await.done();

    let account = app.portal.admin.inspection().account(&"ada@elsewhere.test").await.done();
    assert_eq!(account.user_name, "ada");
    assert_eq!(account.display_name.as_deref(), Some("Ada Byron"));
    assert_eq!(account.role, Some(Role::Administrator));
    app.advance(HOUR * 24);
    assert!(app.visitor().await.sign_in_with_passkey(&mut key).await.as_admin().await.is_ok());
}

#[tokio::test]
async fn link_can_be_read_many_times_and_used_once() {
    let app = TestApp::open().await;
    let ticket = app.issue_setup_link().await;
    for _ in 0..2 {
        assert_eq!(app.portal.organisation.setup.read_link(&ticket).await.done(), app.now() + LINK_LIFETIME);
    }
    app.visitor().await.set_up(&ticket, ADA, &mut Authenticator::new(1)).await.done();
    assert_eq!(app.try_issue_setup_link().await, None);

    app.portal.organisation.management.roles().revoke_role(&ADA).await.done();
    assert_eq!(app.portal.organisation.setup.read_link(&ticket).await.refusal(), Refusal::LinkExpired);
    assert!(app.try_issue_setup_link().await.is_some());
}

#[tokio::test]
async fn every_step_refuses_a_link_that_was_replaced_meanwhile() {
    let app = TestApp::open().await;
    let setup = &app.portal.organisation.setup;
    let old = app.issue_setup_link().await;
    let details = setup.check_details(&old, "Ada", ADA, None).await.done();
    let answer = parse(&Authenticator::new(1).create(&app.passkey_options(&old, ADA).await.done(), ORIGIN, |_| {}));
    let prepared = app.prepare_administrator(&old, ADA, &mut Authenticator::new(2)).await.done();

    let new = app.issue_setup_link().await;
    for ticket in [old.as_str(), "", &new[1..]] {
        assert_eq!(setup.check_details(ticket, "Ada", ADA, None).await.refusal(), Refusal::LinkExpired);
        assert_eq!(setup.begin_passkey(ticket, details.clone()).await.refusal(), Refusal::LinkExpired);
        assert_eq!(setup.verify_passkey(ticket, &answer).await.refusal(), Refusal::LinkExpired);
    }
    assert_eq!(app.visitor().await.create_administrator(prepared).await.refusal(), Refusal::LinkExpired);
    let no_ceremony = Refusal::BadRegistration(PasskeyError::NoCeremony);
    assert_eq!(setup.verify_passkey(&new, &answer).await.refusal(), no_ceremony);
    assert_eq!(app.account_count().await, 0);
}

#[tokio::test]
async fn link_expires_after_30_minutes_even_before_the_last_step() {
    let app = TestApp::open().await;
    let ticket = app.issue_setup_link().await;
    app.advance_to_just_before(LINK_LIFETIME);
    let prepared = app.prepare_administrator(&ticket, ADA, &mut Authenticator::new(1)).await.done();
    app.advance(MILLISECOND);
    assert_eq!(app.visitor().await.create_administrator(prepared).await.refusal(), Refusal::LinkExpired);
}

#[tokio::test]
async fn link_from_a_clock_that_was_ahead_does_not_work() {
    let app = TestApp::open().await;
    let true_time = app.now();
    app.advance(HOUR * 24);
    let ticket = app.issue_setup_link().await;
    app.clock.set(true_time);
    assert_eq!(app.portal.organisation.setup.read_link(&ticket).await.refusal(), Refusal::LinkExpired);
}

#[tokio::test]
async fn link_stays_void_after_an_administrator_has_come_and_gone() {
    let app = TestApp::open().await;
    email_account(&app).await;
    let ticket = app.issue_setup_link().await;
    app.portal.organisation.management.roles().grant_role(&ADA, Role::Auditor, None).await.done();
    app.portal.organisation.setup.read_link(&ticket).await.done();

    app.portal.organisation.management.roles().grant_role(&ADA, Role::Administrator, None).await.done();
    app.portal.organisation.management.roles().revoke_role(&ADA).await.done();
    assert_eq!(app.portal.organisation.setup.read_link(&ticket).await.refusal(), Refusal::LinkExpired);
}

#[tokio::test]
async fn no_backup_contains_the_link_and_a_restore_voids_it() {
    let app = TestApp::open().await;
    let ticket = app.issue_setup_link().await;
    assert!(!app.store.contains_bytes(ticket.as_bytes()));
    let backup = back_up(&app.portal, app.now()).await;
    assert!(backup.values.iter().all(|value| value.key.name() != "setup-link"));
    restore_over(&*app.store, &backup, app.now()).await.expect("a restore");
    assert_eq!(app.portal.organisation.setup.read_link(&ticket).await.refusal(), Refusal::LinkExpired);
}

#[tokio::test]
async fn one_of_two_racing_browsers_becomes_the_administrator() {
    for delay in 0..8 {
        let app = TestApp::open().await;
        let ticket = app.issue_setup_link().await;
        let ada = app.prepare_administrator(&ticket, ADA, &mut Authenticator::new(1)).await.done();
        let bob = app.prepare_administrator(&ticket, BOB, &mut Authenticator::new(2)).await.done();
        let first = app.visitor().await;
        let second = app.visitor().await;
        let results = tokio::join!(
            Box::pin(first.create_administrator(ada)),
            after(delay, Box::pin(second.create_administrator(bob)))
        );

        let refused: Vec<_> =
            [results.0, results.1].into_iter().filter(Result::is_err).map(ResultExt::refusal).collect();
        assert_eq!(refused, [Refusal::LinkExpired], "delay {delay}");
        assert_eq!(app.account_count().await, 1);
    }
}

#[tokio::test]
async fn attempts_have_different_user_handles_so_that_none_overwrites_the_passkey_of_another() {
    let app = TestApp::open().await;
    let ticket = app.issue_setup_link().await;
    let first = app.passkey_options(&ticket, ADA).await.done();
    let second = app.passkey_options(&ticket, ADA).await.done();
    assert_ne!(first["publicKey"]["user"]["id"], second["publicKey"]["user"]["id"]);
}

#[tokio::test]
async fn key_that_cannot_sign_in_alone_is_refused_and_the_link_still_works() {
    let app = TestApp::open().await;
    let ticket = app.issue_setup_link().await;
    let not_a_passkey = Refusal::BadRegistration(PasskeyError::UserNotVerified);
    let mut without_pin = Authenticator { verifies_user: false, ..Authenticator::new(1) };
    assert_eq!(app.prepare_administrator(&ticket, ADA, &mut without_pin).await.refusal(), not_a_passkey);

    let options = app.passkey_options(&ticket, ADA).await.done();
    let selection = &options["publicKey"]["authenticatorSelection"];
    assert_eq!([&selection["residentKey"], &selection["userVerification"]], ["required", "required"]);
    let not_discoverable = Authenticator::new(2).create(&options, ORIGIN, |draft| {
        draft.envelope["clientExtensionResults"] = json!({ "credProps": { "rk": false } });
    });
    assert_eq!(
        app.portal.organisation.setup.verify_passkey(&ticket, &parse(&not_discoverable)).await.refusal(),
        Refusal::BadRegistration(PasskeyError::NotDiscoverable)
    );

    app.visitor().await.set_up(&ticket, ADA, &mut Authenticator::new(3)).await.done();
}

#[tokio::test]
async fn address_of_another_account_is_refused_while_it_is_used_or_reserved() {
    let app = TestApp::open().await;
    let setup = &app.portal.organisation.setup;
    let ticket = app.issue_setup_link().await;
    let prepared = app.prepare_administrator(&ticket, ADA, &mut Authenticator::new(2)).await.done();
    with_key(&app).await;
    assert_eq!(setup.check_details(&ticket, "Ada", &ADA.to_lowercase(), None).await.refusal(), Refusal::AddressTaken);
    assert_eq!(app.visitor().await.create_administrator(prepared).await.refusal(), Refusal::AddressTaken);
    assert_eq!(app.portal.admin.inspection().account(&ADA).await.done().role, None);

    app.portal.admin.accounts().delete(&ADA).await.done();
    assert_eq!(setup.check_details(&ticket, "Ada", ADA, None).await.refusal(), Refusal::AddressReserved);
}

#[tokio::test]
async fn user_name_of_another_account_is_refused_and_never_replaced() {
    let app = TestApp::open().await;
    let ticket = app.issue_setup_link().await;
    let prepared = app.prepare_administrator(&ticket, "ada@example.org", &mut Authenticator::new(1)).await.done();
    let bob = Invitee::new(BOB.parse().expect("an address"), Language::English);
    app.portal.admin.invitations().invite(Invitee { user_name: "ada".parse().ok(), ..bob }).await.done();

    let taken = Refusal::BadSetting(RequestField::Username);
    assert_eq!(app.portal.organisation.setup.check_details(&ticket, "Ada", ADA, Some("Ada")).await.refusal(), taken);
    assert_eq!(app.visitor().await.create_administrator(prepared).await.refusal(), taken);
}

#[tokio::test]
async fn factors_of_the_visitor_are_not_adopted() {
    let app = TestApp::open().await;
    let visitor = app.visitor().await;
    visitor.enrol_totp().await;
    let ada = visitor.set_up(&app.issue_setup_link().await, ADA, &mut Authenticator::new(1)).await.done();
    assert_eq!(ada.enrolled().await, [email_code::KIND, passkey::KIND]);
}

#[tokio::test]
async fn no_application_opens_until_an_email_code_proves_the_address() {
    let app = TestApp::open().await;
    let wiki = Client { id: "wiki", level: 3, who: None };
    register(&app, &[wiki]).await;
    let (ada, _) = first_administrator(&app, ADA).await;
    assert!(wiki.authorize(&ada).await.is_none());
    ada.verify_address(ADA).await;
    assert!(wiki.authorize(&ada).await.is_some());
}

#[tokio::test]
async fn mistyped_address_gives_a_stranger_nothing_and_can_be_corrected() {
    let app = TestApp::open().await;
    let typo = "adda@example.org";
    let (ada, _) = first_administrator(&app, typo).await;
    app.portal.recovery_codes.generate_after_enrolment(&ada.signed_in()).await.done();
    let emails = app.notifications().await;
    assert_eq!(emails.iter().map(link_token_in).collect::<Vec<_>>(), [None], "one email, without a link");
    app.visitor().await.begin_sign_in(typo).await;

    app.advance(MINUTE);
    ada.change_address(ADA).await;
    assert_eq!(app.portal.admin.inspection().account(&ADA).await.done().role, Some(Role::Administrator));
    assert!(ada.as_admin().await.is_ok());
}

#[tokio::test]
async fn first_administrator_is_not_told_that_somebody_else_changed_the_role() {
    let app = TestApp::open().await;
    first_administrator(&app, ADA).await;

    let email = app.take_email().await;
    let text = email.text.expose();
    assert!(text.contains("set-up link") && !text.contains("help desk") && !text.contains("Contact"), "{text}");
}

#[tokio::test]
async fn passkey_that_signed_the_first_administrator_in_counts_as_used() {
    let app = TestApp::open().await;
    first_administrator(&app, ADA).await;

    let factors = app.portal.admin.inspection().account(&ADA).await.done().factors;
    assert!(factors.last().expect("a passkey").last_used_at.is_some());
}

#[tokio::test]
async fn audit_log_names_who_issued_the_link_and_who_used_it() {
    let app = TestApp::open().await;
    let ticket = app.issue_setup_link().await;
    app.visitor().await.set_up(&ticket, "ada@example.org", &mut Authenticator::new(1)).await.done();
    let events = app.portal.admin.audit().events(&AuditQuery::default(), None).await.done().items;

    assert!(!json!(events).to_string().contains(&ticket));

    let mut actors: Vec<_> = events.iter().map(|event| (event.action.as_str(), event.actor.as_deref())).collect();
    actors.sort_unstable();
    let expected = [
        ("account.created", Some("ada")),
        ("factor.added", Some("ada")),
        ("role.granted", Some("root")),
        ("role.key_confirmed", Some("root")),
        ("setup.link_issued", Some("root")),
        ("setup.link_redeemed", Some("ada")),
    ];
    assert_eq!(actors, expected);
}

#[tokio::test]
async fn later_notification_cannot_report_the_first_administrators_passkey() {
    let app = TestApp::open().await;
    let (_, mut key) = first_administrator(&app, ADA).await;
    app.visitor().await.sign_in_with_passkey(&mut key).await;

    let stranger = app.visitor().await;
    assert!(app.portal.reports.earlier_factors(&stranger.context, &ticket(&app).await).await.done().is_empty());
}
