//! End dates of accounts. `server/tests/http/revocation` checks them against every kind of credential.

use postern_admin::{AdminRefusal, DisabledBy, Reason, parse_end_date_or_never};
use postern_core::model::Permission::{ManageRoles, SupportAccounts};
use postern_core::model::{Language, Network, Refusal, Role, TimeZone, Timestamp};
use postern_identity::Settings;
use postern_identity::admission::Invitee;
use postern_identity::people::LifecycleState;

use crate::harness::accounts::{BOB, DECADE, HOUR, MILLISECOND, MINUTE, email_account, invitation_token};
use crate::harness::oidc::{Client, deliver_logouts, has_access, register};
use crate::harness::{ADA, ResultExt, TestApp, address, sign_in_admin};
use crate::organisation::management::roles::with_scopes;
use crate::organisation::sso::app_passwords::{CALENDAR, WIKI, send};

const NOTES: Client = Client { id: "notes", level: 1, who: None };

async fn set_end_date(app: &TestApp, ends_at: Timestamp) {
    app.portal.admin.accounts().set_end_date(&ADA, Some(ends_at)).await.done();
}

async fn state_after_upkeep(app: &TestApp) -> LifecycleState {
    app.portal.upkeep.disable_ended_accounts().await.expect("a store");
    app.portal.admin.inspection().account(&ADA).await.done().state
}

fn invitee(ends_at: Option<Timestamp>) -> Invitee {
    Invitee { ends_at, ..Invitee::new(address(ADA), Language::English) }
}

#[tokio::test]
async fn access_stops_on_time_and_the_upkeep_then_disables_with_logouts() {
    let app = TestApp::open().await;
    let admin = &app.portal.organisation.management;
    register(&app, &[NOTES]).await;
    let ada = email_account(&app).await;
    let tokens = NOTES.redeem(&app, &NOTES.authorize(&ada).await.expect("a code")).await.expect("tokens");
    set_end_date(&app, app.now() + MINUTE).await;

    app.advance_to_just_before(MINUTE);
    assert_eq!(state_after_upkeep(&app).await, LifecycleState::Active);
    assert!(ada.has_valid_session().await && has_access(&app, &tokens).await);

    app.advance(MILLISECOND);
    assert!(!ada.has_valid_session().await && !has_access(&app, &tokens).await);
    let reasons = admin.diagnosis().diagnose(&ADA, None, None).await.done().reasons;
    assert_eq!(reasons, [Reason::Ended { at: app.now().rfc3339() }]);

    assert_eq!(state_after_upkeep(&app).await, LifecycleState::Disabled);
    assert!(deliver_logouts(&app).await.contains(&(NOTES.id.to_owned(), String::new())));
    assert_eq!(admin.accounts().enable(&ADA).await.refusal(), AdminRefusal::EndDatePassed);
}

#[tokio::test]
async fn admin_is_named_only_if_they_disabled_the_account_before_its_end_date() {
    let app = TestApp::open().await;
    let admin = &app.portal.organisation.management;
    for account in [ADA, BOB] {
        app.account(account).await;
        admin.accounts().set_end_date(&account, Some(app.now() + MINUTE)).await.done();
    }
    admin.accounts().disable(&BOB).await.done();

    app.advance(MINUTE);
    assert_eq!(state_after_upkeep(&app).await, LifecycleState::Disabled);

    assert_eq!(admin.inspection().account(&ADA).await.done().disabled_by, [DisabledBy::EndDate]);
    assert_eq!(admin.inspection().account(&BOB).await.done().disabled_by, [DisabledBy::Admin, DisabledBy::EndDate]);
}

#[tokio::test]
async fn moving_a_passed_date_before_the_upkeep_revives_nothing() {
    let app = TestApp::open().await;
    let accounts = app.portal.admin.accounts();
    let ada = email_account(&app).await;
    set_end_date(&app, app.now() + MINUTE).await;
    app.advance(MINUTE);

    assert_eq!(accounts.set_end_date(&ADA, None).await.done(), LifecycleState::Disabled);
    accounts.enable(&ADA).await.done();

    assert!(!ada.has_valid_session().await);
}

#[tokio::test]
async fn api_key_that_is_issued_later_ends_with_its_owner() {
    let app = TestApp::open().await;
    let mfa_api = &app.portal.mfa_api;
    email_account(&app).await;
    set_end_date(&app, app.now() + MINUTE).await;
    let (key, secret) = mfa_api.create_for_admin(&address(ADA), app.portal.admin.actor()).await.expect("a key");
    let secret = secret.to_text();
    let works = async || mfa_api.authenticate(Network::LOCAL, key.as_str(), secret.expose()).await.is_ok();

    assert!(works().await);
    app.advance(MINUTE);
    assert!(!works().await);
}

#[tokio::test]
async fn api_key_that_an_address_already_had_ends_with_its_new_owner() {
    for key_address in [ADA, BOB] {
        let app = TestApp::open().await;
        let admin = &app.portal.organisation.management;
        let mfa_api = &app.portal.mfa_api;
        let (key, secret) = mfa_api.create_for_admin(&address(key_address), admin.actor()).await.expect("a key");
        let secret = secret.to_text();
        let works = async || mfa_api.authenticate(Network::LOCAL, key.as_str(), secret.expose()).await.is_ok();
        app.take_emails().await;

        admin.invitations().invite(invitee(Some(app.now() + HOUR))).await.done();
        let token = invitation_token(&app).await;
        let _session = app.visitor().await.accept_invitation(&token).await.done();
        app.portal.upkeep.run_follow_ups().await.expect("a store");
        if key_address == BOB {
            admin.accounts().set_address(&ADA, &address(BOB)).await.done();
            app.portal.upkeep.run_follow_ups().await.expect("a store");
        }

        assert!(works().await, "{key_address}");
        app.advance(HOUR);
        assert!(!works().await, "{key_address}");
    }
}

#[tokio::test]
async fn account_is_disabled_once_the_portal_has_run_for_a_day_after_long_downtime() {
    let app = TestApp::open().await;
    email_account(&app).await;
    let stopped_at = app.now();
    set_end_date(&app, stopped_at + HOUR * 24 * 200).await;
    let started_at = stopped_at + HOUR * 24 * 365;

    for (hours, state) in [(0, LifecycleState::Active), (23, LifecycleState::Active), (24, LifecycleState::Disabled)] {
        app.clock.set(started_at + HOUR * hours);
        app.portal.backend.store.settled_time().set(stopped_at + HOUR * hours * 2);
        assert_eq!(state_after_upkeep(&app).await, state, "after {hours} hours");
    }
}

#[tokio::test]
async fn clock_that_is_a_year_ahead_now_and_then_ends_nothing() {
    let app = TestApp::open().await;
    let password = email_account(&app).await.try_create_password(CALENDAR, &["wiki.example.org"]).await.done();
    set_end_date(&app, app.now() + HOUR * 24 * 200).await;

    for _ in 0..3 {
        let upkeep = async {
            assert!(send(&app, WIKI, &password).await.is_err(), "the end date refuses by the clock");
            state_after_upkeep(&app).await
        };
        let state = app.with_wrong_clock(app.now() + HOUR * 24 * 365, Box::pin(upkeep)).await;
        assert_eq!(state, LifecycleState::Active);
        app.advance(HOUR * 24 * 3);
    }

    assert!(send(&app, WIKI, &password).await.is_ok());
}

#[tokio::test]
async fn clock_that_is_ahead_disables_nobody() {
    let app = TestApp::open().await;
    register(&app, &[NOTES]).await;
    let ada = email_account(&app).await;
    let tokens = NOTES.redeem(&app, &NOTES.authorize(&ada).await.expect("a code")).await.expect("tokens");
    set_end_date(&app, app.now() + HOUR * 24).await;

    let upkeep = async {
        app.portal.upkeep.disable_ended_accounts().await.expect("a store");
        app.portal.organisation.oidc.end_invalid_grants().await.expect("a store");
    };
    app.with_wrong_clock(app.now() + DECADE, Box::pin(upkeep)).await;

    assert!(ada.has_valid_session().await && has_access(&app, &tokens).await);
}

#[tokio::test]
async fn owner_cannot_shed_the_date_by_signing_up_again() {
    let month = HOUR * 24 * 30;
    let app = TestApp::with(Settings { delete_unused_after: Some(month), ..Settings::default() }).await;
    let portal = &app.portal;
    let ada = email_account(&app).await;
    set_end_date(&app, app.now() + DECADE).await;

    assert_eq!(portal.accounts.delete(&ada.signed_in(), ADA, true).await.refusal(), Refusal::AdminOnly);
    ada.change_address(BOB).await;
    portal.upkeep.delete_unused_accounts().await.expect("a store");
    app.advance(month * 2);
    portal.upkeep.delete_unused_accounts().await.expect("a store");

    let owner = Some(ada.context.session.user);
    let released = portal.identity.editor.release_address(&mut portal.backend.begin(), &address(ADA), owner).await;
    assert_eq!(released.refusal(), Refusal::AdminOnly);
    assert_eq!(app.visitor().await.try_sign_in(ADA).await.refusal(), Refusal::AddressReserved);
    assert!(portal.admin.inspection().account(&BOB).await.done().ends_at.is_some());
}

#[tokio::test]
async fn help_desk_shortens_but_does_not_extend_what_it_could_not_grant() {
    let app = TestApp::open().await;
    let help_desk = sign_in_admin(&app, "help@example.org", Role::HelpDesk).await.0.as_admin().await.expect("a role");
    let accounts = help_desk.accounts();
    let soon = Some(app.now() + HOUR);
    let later = Some(app.now() + DECADE);
    help_desk.invitations().invite(invitee(soon)).await.done();
    accounts.set_end_date(&ADA, later).await.done();

    app.portal.organisation.management.groups().add_member(&ADA, &"finance".parse().expect("a group")).await.done();
    accounts.set_end_date(&ADA, soon).await.done();
    for ends_at in [later, None] {
        assert_eq!(accounts.set_end_date(&ADA, ends_at).await.refusal(), AdminRefusal::Forbidden);
    }
    assert_eq!(help_desk.invitations().invite(invitee(later)).await.refusal(), AdminRefusal::AdministratorsInvitation);
}

#[tokio::test]
async fn one_administrator_has_no_end_date_and_nobody_extends_their_own() {
    let app = TestApp::open().await;
    let command_line = app.portal.admin.accounts();
    let later = Some(app.now() + DECADE);
    let (ada, _) = sign_in_admin(&app, ADA, Role::Administrator).await;
    assert_eq!(command_line.set_end_date(&ADA, later).await.refusal(), AdminRefusal::LastAdministrator);

    sign_in_admin(&app, BOB, Role::Administrator).await;
    set_end_date(&app, app.now() + HOUR).await;
    let by_session = ada.as_admin().await.expect("a role").accounts();
    assert_eq!(by_session.set_end_date(&ADA, later).await.refusal(), AdminRefusal::OwnEndDate);
    assert_eq!(by_session.set_end_date(&ADA, None).await.refusal(), AdminRefusal::OwnEndDate);
    assert_eq!(by_session.set_end_date(&BOB, later).await.refusal(), AdminRefusal::LastAdministrator);

    let by_token = with_scopes(&ada, &[SupportAccounts, ManageRoles]).await.accounts();
    for accounts in [by_session, by_token] {
        assert_eq!(accounts.disable(&BOB).await.refusal(), AdminRefusal::LastAdministrator);
    }
}

#[tokio::test]
async fn administrators_who_all_have_end_dates_can_remove_each_other() {
    const FOUNDER: &str = "founder@example.org";
    let app = TestApp::open().await;
    let command_line = app.portal.admin.accounts();
    sign_in_admin(&app, FOUNDER, Role::Administrator).await;
    sign_in_admin(&app, BOB, Role::Administrator).await;
    let (ada, _) = sign_in_admin(&app, ADA, Role::Administrator).await;
    for account in [ADA, BOB] {
        command_line.set_end_date(&account, Some(app.now() + DECADE)).await.done();
    }
    command_line.disable(&FOUNDER).await.done();

    let accounts = ada.as_admin_with_assertion().await.accounts();
    accounts.set_end_date(&BOB, Some(app.now() + MINUTE)).await.done();
    app.advance(MINUTE);

    assert_eq!(accounts.disable(&ADA).await.refusal(), AdminRefusal::LastAdministrator);
    accounts.disable(&BOB).await.done();
}

#[tokio::test]
async fn first_administrator_cannot_be_somebody_with_an_end_date() {
    let app = TestApp::open().await;
    email_account(&app).await;
    set_end_date(&app, app.now() + HOUR).await;

    let granted = app.portal.organisation.management.roles().grant_role(&ADA, Role::Administrator, None).await;

    assert_eq!(granted.refusal(), AdminRefusal::LastAdministrator.into());
}

#[tokio::test]
async fn new_invitation_keeps_the_date_and_ends_with_it() {
    let app = TestApp::open().await;
    let invitations = app.portal.admin.invitations();
    invitations.invite(invitee(Some(app.now() + HOUR))).await.done();
    app.take_emails().await;
    invitations.invite(invitee(None)).await.done();
    let token = invitation_token(&app).await;

    app.advance(HOUR);

    assert_eq!(app.visitor().await.accept_invitation(&token).await.refusal(), Refusal::LinkExpired);
    assert_eq!(invitations.invite(invitee(Some(app.now() + HOUR))).await.refusal(), Refusal::AccountDisabled.into());
}

#[tokio::test]
async fn import_reads_last_days_in_the_portals_time_zone() {
    let time_zone = "Europe/Berlin".parse().expect("a time zone");
    let app = TestApp::with(Settings { time_zone, ..Settings::default() }).await;
    let invitations = app.portal.admin.invitations();
    let preview = async |day: &str| {
        invitations.preview_import(&format!("email,End date\n{ADA},{day}\n{BOB},"), &[], Language::English).await
    };

    let summer = preview("2099-06-30").await.done();
    let dates: Vec<_> = summer.people.iter().map(|person| person.invitation.ends_at.map(String::from)).collect();
    assert_eq!(dates, [Some("2099-06-30T22:00:00Z".to_owned()), None]);
    assert_ne!(summer.digest, preview("2099-07-01").await.done().digest);

    for day in ["30.06.2099", "30/06/2099", "6/30/2099", "2099/06/30", "30 Jun 2099"] {
        assert_eq!(preview(day).await.done().digest, summer.digest, "{day}");
    }

    for (day, reason) in [("06/07/2099", "more than one date"), ("31/06/2099", "end date"), ("2001-01-01", "end date")]
    {
        let problems = preview(day).await.refusal().details().concat();
        assert!(problems.starts_with("Line 2") && problems.contains(reason), "{problems}");
    }
}

#[test]
fn blank_and_unrepresentable_dates_are_refused() {
    for text in ["", "2030-03", "20300-03-31", "9999-12-31", "9999-12-31T23:00:00-05:00"] {
        let refusal = AdminRefusal::InvalidEndDate(text.to_owned());
        assert_eq!(parse_end_date_or_never(text, &TimeZone::UTC), Err(refusal));
    }
}

#[tokio::test]
async fn end_date_needs_attention_during_its_last_14_days() {
    let app = TestApp::open().await;
    email_account(&app).await;
    set_end_date(&app, app.now() + HOUR * 24 * 15).await;

    for (days, people) in [(0, 0), (1, 1), (14, 0)] {
        app.advance(HOUR * 24 * days);
        assert_eq!(app.portal.organisation.management.overview().load().await.done().ending_soon.total, people);
    }
}
