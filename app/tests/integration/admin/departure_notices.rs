//! The email that tells administrators what a departure ends, if none of them has seen that list.

use std::time::Duration;

use postern_core::model::Permission::{ManageAccounts, SupportAccounts};
use postern_core::model::{Language, Role};
use postern_identity::admission::Invitee;
use postern_sso::forward_auth::AppPasswordRequest;

use crate::harness::accounts::{BOB, HOUR, MINUTE};
use crate::harness::{FakeDirectory, ResultExt, TestApp, Visitor, address, sign_in_admin};
use crate::organisation::management::roles::with_scopes;
use crate::organisation::sso::app_passwords::{CALENDAR, WIKI, send};

const ADA: &str = "ada@example.org";
const ROOT: &str = "root@example.org";
const DAY: Duration = Duration::from_hours(24);

async fn portal() -> (TestApp, Visitor) {
    let app = TestApp::open().await;
    let (root, _) = sign_in_admin(&app, ROOT, Role::Administrator).await;
    (app, root)
}

/// Creates an account that owns an MFA API key.
async fn developer(app: &TestApp, owner: &str) -> Visitor {
    let browser = app.account(owner).await;
    app.portal.mfa_api.create_for_admin(&address(owner), app.portal.admin.actor()).await.expect("a key");
    browser
}

async fn end_access_in(app: &TestApp, account: &str, duration: Duration) {
    app.portal.admin.accounts().set_end_date(&account, Some(app.now() + duration)).await.done();
}

/// Runs the background work, and returns the texts of the emails about departures that it has sent.
async fn notices(app: &TestApp) -> Vec<String> {
    let upkeep = &app.portal.upkeep;
    upkeep.disable_ended_accounts().await.expect("a store");
    upkeep.run_follow_ups().await.expect("a store");
    upkeep.announce_end_dates().await.expect("a store");
    upkeep.send_departure_notices().await.expect("a store");

    let mut emails = app.take_emails().await;
    emails.retain(|email| email.subject.expose().contains("people who leave"));
    assert!(emails.iter().all(|email| email.to == address(ROOT)));
    emails.iter().map(|email| email.text.expose().clone()).collect()
}

async fn notice(app: &TestApp) -> String {
    let [text] = notices(app).await.try_into().expect("one email");
    text
}

#[tokio::test]
async fn end_date_is_announced_once_a_week_ahead_and_again_when_it_passes() {
    let (app, _) = portal().await;
    let ada = developer(&app, ADA).await;
    for name in ["Call 555 0100", "Never used"] {
        let request = AppPasswordRequest { name, ..CALENDAR };
        let password = ada.try_create_password(request, &["wiki.example.org"]).await.done();
        if name != "Never used" {
            send(&app, WIKI, &password).await.expect("allowed");
        }
    }
    end_access_in(&app, ADA, DAY * 8).await;
    assert!(notices(&app).await.is_empty());

    app.advance(DAY);
    let warning = notice(&app).await;
    assert!(warning.contains("ada@example.org has access until"), "{warning}");
    assert!(warning.contains("MFA API keys: 1 · App passwords in use: 1") && !warning.contains("555"), "{warning}");

    app.advance(DAY);
    assert!(notices(&app).await.is_empty());

    app.advance(DAY * 6);
    let text = notice(&app).await;
    assert!(text.contains("ada@example.org was disabled · MFA API keys: 1 · App passwords in use: 1"), "{text}");
}

#[tokio::test]
async fn warning_under_a_wrong_clock_does_not_replace_the_real_one() {
    let (app, _) = portal().await;
    developer(&app, ADA).await;
    end_access_in(&app, ADA, DAY * 200).await;
    app.with_wrong_clock(app.now() + DAY * 199, Box::pin(notices(&app))).await;

    app.advance(DAY * 193);

    assert!(notice(&app).await.contains("ada@example.org has access until"));
}

#[tokio::test]
async fn departures_by_the_admin_api_share_one_email_an_hour() {
    const KIM: &str = "kim@example.org";
    let (app, root) = portal().await;
    let script = with_scopes(&root, &[SupportAccounts, ManageAccounts]).await.accounts();
    for leaver in [ADA, BOB, KIM] {
        developer(&app, leaver).await;
    }

    script.disable(&ADA).await.done();
    assert!(notice(&app).await.contains("ada@example.org was disabled · MFA API keys: 1"));

    script.disable(&BOB).await.done();
    script.delete(&KIM).await.done();
    app.advance(MINUTE * 59);
    assert!(notices(&app).await.is_empty());

    app.advance(MINUTE);
    let text = notice(&app).await;
    assert!(text.contains("bob@example.net was disabled") && text.contains("kim@example.org was deleted"), "{text}");
    assert!(!text.contains(ADA), "{text}");
}

#[tokio::test]
async fn departure_by_the_directory_is_announced() {
    let (app, _) = portal().await;
    developer(&app, ADA).await;
    let directory = FakeDirectory::connect(&app.portal.organisation.directory, &["staff"]);
    directory.add(FakeDirectory::entry("ada", ADA, &["staff"]));
    directory.add(FakeDirectory::entry("bob", BOB, &["staff"]));
    app.confirm_directory().await;

    directory.remove("ada");
    app.sync_directory().await;

    assert!(notice(&app).await.contains("ada@example.org was disabled · MFA API keys: 1"));
}

#[tokio::test]
async fn notice_counts_the_tokens_and_invitations_that_have_just_ended() {
    let (app, _) = portal().await;
    let (ada, _) = sign_in_admin(&app, ADA, Role::Administrator).await;
    let script = with_scopes(&ada, &[SupportAccounts, ManageAccounts]).await;
    for invitee in [BOB, "kim@example.org", "sam@example.org"] {
        script.invitations().invite(Invitee::new(address(invitee), Language::English)).await.done();
    }
    app.account(BOB).await;
    end_access_in(&app, ADA, HOUR).await;

    app.advance(HOUR);

    let text = notice(&app).await;
    assert!(
        text.contains("Admin tokens: 1 · Open invitations: 2 · Invited people") && text.contains("too: 1"),
        "{text}"
    );
}

#[tokio::test]
async fn nobody_is_told_of_a_departure_that_they_confirmed_or_that_ends_only_sessions() {
    let (app, root) = portal().await;
    developer(&app, ADA).await;
    developer(&app, BOB).await;
    app.account("kim@example.org").await;

    root.as_admin().await.expect("a role").accounts().disable(&ADA).await.done();
    app.portal.admin.accounts().disable(&BOB).await.done();
    with_scopes(&root, &[SupportAccounts]).await.accounts().disable(&"kim").await.done();

    assert!(notices(&app).await.is_empty());
}

#[tokio::test]
async fn email_about_many_departures_counts_those_that_it_does_not_name() {
    let (app, root) = portal().await;
    let script = with_scopes(&root, &[SupportAccounts]).await.accounts();
    for number in 0..52 {
        let leaver = format!("person{number}@example.org");
        developer(&app, &leaver).await;
        script.disable(&leaver).await.done();
    }

    let text = notice(&app).await;

    assert_eq!(text.matches("was disabled").count(), 50);
    assert!(text.contains("The same applies to 2 more people."), "{text}");
}
