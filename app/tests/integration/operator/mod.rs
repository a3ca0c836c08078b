//! The operators' use cases: seeing how accounts stand, and helping those who are locked out.

mod admission;
mod app;
mod master_keys;
mod restored;

use std::time::Duration;

use app::{ADA, HOME, TestApp, address, refusal};
use futures::TryStreamExt as _;
use postern_app::admin::{AccountSummary, Reason};
use postern_app::backend::Settings;
use postern_app::sign_in::SignInOutcome;
use postern_core::factor::totp::Setting;
use postern_core::model::{Language, NextTry, Refusal, SendLimit};
use postern_core::rules::sign_up::SignUp;

const EVE: &str = "eve@example.net";

async fn accounts(app: &TestApp) -> Vec<AccountSummary> {
    app.portal.admin.list_accounts().await.expect("a list").try_concat().await.expect("a list")
}

#[tokio::test]
async fn accounts_are_listed_and_visitors_are_not() {
    let app = TestApp::open().await;
    app.account("zoe@example.org").await;
    let ada = app.account("Ada@Example.org").await;
    ada.pairs_app().await;
    let visitor = app.person().await;
    visitor
        .app
        .portal
        .totp
        .begin_enrolment(&visitor.visit, Setting::default(), None)
        .await
        .expect("a visitor's enrolment");
    let mut accounts = accounts(&app).await;
    accounts.sort_by(|one, other| one.address.address.cmp(&other.address.address));
    let shown: Vec<_> =
        accounts.iter().map(|line| (line.address.address.as_str(), line.factors.join(","), line.sessions)).collect();
    assert_eq!(shown, [("Ada@Example.org", "totp".to_owned(), 1), ("zoe@example.org", String::new(), 1)]);
    assert_eq!(accounts[0].created_at, "2001-09-09T01:46:40Z");
}

#[tokio::test]
async fn an_account_is_shown_with_factors_sessions_and_activity_but_no_secret() {
    let app = TestApp::open().await;
    let phone = app.account(ADA).await.pairs_app().await;
    app.advance(Duration::from_mins(5));
    let view = app.portal.admin.account(&address("ADA@example.org")).await.expect("an account");
    assert_eq!(view.address.address, ADA);
    assert_eq!(view.factors.iter().map(|factor| factor.kind.as_str()).collect::<Vec<_>>(), ["totp"]);
    assert_eq!((view.sessions[0].browser.as_str(), view.sessions[0].network.as_str()), ("Firefox on Linux", HOME));
    assert_eq!(view.activity.iter().map(|event| event.what.as_str()).collect::<Vec<_>>(), ["Enrolled", "AccountMade"]);
    let key = data_encoding::BASE32_NOPAD.encode(&phone.secret);
    assert!(!format!("{view:?}").contains(&key));
    app.advance(Duration::from_hours(1));
    let view = app.portal.admin.account(&address(ADA)).await.expect("an account");
    assert!(view.sessions.is_empty(), "what is over is no session: {view:?}");
    assert_eq!(refusal(app.portal.admin.account(&address(EVE)).await), Refusal::NotEnrolled);
}

#[tokio::test]
async fn nothing_is_in_the_way_of_somebody_who_gets_in() {
    let app = TestApp::open().await;
    app.account(ADA).await.pairs_app().await;
    assert_eq!(app.why(ADA).await, []);
}

#[tokio::test]
async fn why_names_the_factor_that_waits_and_until_when_and_unblocking_ends_the_wait() {
    let app = TestApp::open().await;
    let ada = app.account(ADA).await;
    let phone = ada.pairs_app().await;
    for _ in 0..5 {
        ada.mistypes(&phone).await;
    }
    let until = (app.now() + Duration::from_secs(30)).rfc3339();
    assert_eq!(app.why(ADA).await, [Reason::FactorWaits { factor: "totp".to_owned(), until }]);
    assert!(matches!(ada.mistypes(&phone).await, Refusal::Throttled { .. }));
    assert!(app.letter().await.subject.expose().contains("Five failed attempts to sign in to your account"));
    app.portal.admin.unblock(&address(ADA)).await.expect("done");
    assert_eq!(app.why(ADA).await, []);
    assert!(matches!(ada.mistypes(&phone).await, Refusal::Wrong { next: NextTry::Left(4), .. }));
    assert!(app.letter().await.subject.expose().contains("An operator unlocked your account"));
    assert!(ada.is_signed_in().await, "sessions go on");
}

#[tokio::test]
async fn a_factor_that_is_shut_is_named_and_opened() {
    let app = TestApp::open().await;
    let ada = app.account(ADA).await;
    let phone = ada.pairs_app().await;
    for _ in 0..50 {
        let Refusal::Wrong { next, .. } = ada.mistypes(&phone).await else { panic!("it is judged") };
        if let NextTry::At(until) = next {
            app.clock.set(until);
        }
        assert!(ada.is_signed_in().await, "it is used all the while");
    }
    assert_eq!(ada.mistypes(&phone).await, Refusal::Blocked);
    assert_eq!(app.why(ADA).await, [Reason::FactorBlocked { factor: "totp".to_owned() }]);
    app.portal.admin.unblock(&address(ADA)).await.expect("done");
    assert_eq!(app.why(ADA).await, []);
    assert!(matches!(ada.mistypes(&phone).await, Refusal::Wrong { .. }));
}

#[tokio::test]
async fn wrong_guesses_at_email_codes_are_told_and_forgiven() {
    let app = TestApp::open().await;
    app.account(ADA).await;
    for _ in 0..2 {
        let eve = app.person().await;
        let right = eve.asks_for_code(ADA).await.expect("a letter");
        let wrong = format!("{}{}", if right.starts_with('0') { "1" } else { "0" }, &right[1..]);
        for _ in 0..5 {
            eve.app
                .portal
                .sign_in
                .verify_email_code(&eve.visit, &wrong.parse().expect("a code"))
                .await
                .expect_err("wrong");
        }
    }
    assert_eq!(app.why(ADA).await, [Reason::LongerCodes]);
    app.portal.admin.unblock(&address(ADA)).await.expect("done");
    assert_eq!(app.why(ADA).await, []);
    app.letters().await;
    assert_eq!(app.person().await.asks_for_code(ADA).await.expect("a letter").len(), 6);
}

#[tokio::test]
async fn letters_that_are_used_up_are_told_and_asking_why_uses_up_none() {
    let app = TestApp::open().await;
    for _ in 0..5 {
        app.why(ADA).await;
        app.portal.admin.diagnose(&address(ADA), Some(HOME.parse().expect("an address"))).await.expect("an answer");
        app.person().await.asks_for_code(ADA).await.expect("a letter");
    }
    let until = (app.now() + Duration::from_hours(1)).rfc3339();
    let why =
        app.portal.admin.diagnose(&address(ADA), Some(HOME.parse().expect("an address"))).await.expect("an answer");
    let limit = SendLimit::AddressAndNetwork;
    assert_eq!(why.reasons, [Reason::NoAccount, Reason::SendsUsedUp { limit, until }]);
    assert_eq!(app.why(ADA).await, [Reason::NoAccount], "from elsewhere letters still go out");
}

#[tokio::test]
async fn reset_account_needs_a_recovery_link_and_the_email_says_so() {
    let app = TestApp::open().await;
    let ada = app.account(ADA).await;
    let phone = ada.pairs_app().await;
    app.portal.recovery_codes.generate(&ada.visit).await.expect("codes");
    for _ in 0..5 {
        ada.mistypes(&phone).await;
    }
    app.letters().await;
    let at_the_door = app.person().await;
    assert!(matches!(at_the_door.signs_in(ADA).await, Ok(SignInOutcome::Second(_))));
    app.advance(Duration::from_secs(1));
    app.portal.admin.reset_factors(&address(ADA)).await.expect("done");
    let letter = app.letter().await;
    assert!(letter.subject.expose().contains("An operator removed the second factors of your account"));
    assert!(letter.text.expose().contains("an operator of the portal"));
    assert!(!ada.is_signed_in().await);
    let view = app.portal.admin.account(&address(ADA)).await.expect("an account");
    assert!(view.factors.is_empty() && view.sessions.is_empty());
    assert_eq!(view.activity[0].what, "Reset");
    assert_eq!(app.why(ADA).await, [Reason::RecoveryLinkNeeded]);
    assert!(letter.text.expose().contains("recovery link") && !letter.text.expose().contains("ticket="));
    assert!(matches!(app.person().await.signs_in(ADA).await, Ok(SignInOutcome::Second(_))));
}

#[tokio::test]
async fn ended_sessions_open_nothing_and_factors_stay() {
    let app = TestApp::open().await;
    let ada = app.account(ADA).await;
    ada.pairs_app().await;
    app.portal.admin.end_all_sessions(&address(ADA)).await.expect("done");
    assert!(!ada.is_signed_in().await);
    assert!(app.letter().await.subject.expose().contains("Sessions of your account were ended"));
    assert_eq!(app.portal.admin.account(&address(ADA)).await.expect("an account").factors.len(), 1);
}

#[tokio::test]
async fn deleted_account_leaves_only_a_reservation_of_its_address() {
    let app = TestApp::open().await;
    let ada = app.account(ADA).await;
    ada.pairs_app().await;
    app.portal.admin.delete_account(&address(ADA)).await.expect("done");
    assert!(app.letter().await.subject.expose().contains("Your account was deleted"));
    assert!(accounts(&app).await.is_empty());
    assert!(!ada.is_signed_in().await);
    assert_eq!(app.why(ADA).await, [Reason::AddressReserved]);
    app.portal.admin.release_address(&address(ADA)).await.expect("released");
    assert_eq!(app.why(ADA).await, [Reason::NoAccount]);
    let again = app.account(ADA).await;
    assert!(again.is_signed_in().await);
    assert!(app.portal.admin.account(&address(ADA)).await.expect("an account").factors.is_empty());
}

#[tokio::test]
async fn deletion_by_an_operator_is_told_to_every_address_that_could_be_restored() {
    let app = TestApp::open().await;
    let ada = app.account(ADA).await;
    ada.moves_to("new@example.net").await;
    app.portal.admin.delete_account(&address("new@example.net")).await.expect("done");
    let notifications = app.letters().await;
    let notifications =
        notifications.iter().filter(|letter| letter.subject.expose().contains("Your account was deleted"));
    assert_eq!(notifications.map(|letter| letter.to.to_string()).collect::<Vec<_>>(), ["new@example.net", ADA]);
}

#[tokio::test]
async fn what_is_no_account_is_refused_by_everything_that_changes_one() {
    let app = TestApp::open().await;
    let (portal, eve) = (&app.portal, address(EVE));
    assert_eq!(refusal(portal.admin.unblock(&eve).await), Refusal::NotEnrolled);
    assert_eq!(refusal(portal.admin.reset_factors(&eve).await), Refusal::NotEnrolled);
    assert_eq!(refusal(portal.admin.end_all_sessions(&eve).await), Refusal::NotEnrolled);
    assert_eq!(refusal(portal.admin.delete_account(&eve).await), Refusal::NotEnrolled);
    assert!(app.letters().await.is_empty());
}

#[tokio::test]
async fn an_invitation_opens_a_closed_portal_for_one_address_for_seven_days() {
    let app = TestApp::with(Settings { sign_up: SignUp::Closed, ..Settings::default() }).await;
    assert_eq!(app.why(ADA).await, [Reason::SignUpClosed]);
    assert_eq!(refusal(app.person().await.signs_in(ADA).await), Refusal::SignUpClosed);
    let invited = app.portal.admin.invite(&address(ADA), Language::English).await.expect("done");
    assert_eq!(invited.until, (app.now() + Duration::from_hours(7 * 24)).rfc3339());
    let letter = app.letter().await;
    assert_eq!(letter.to, address(ADA));
    assert!(letter.text.expose().contains("http://localhost:3000/sign-in"));
    assert_eq!(app.why(ADA).await, [Reason::Invited { until: invited.until }]);
    app.account(ADA).await;
    assert_eq!(refusal(app.portal.admin.invite(&address(ADA), Language::English).await), Refusal::AddressTaken);
    assert_eq!(refusal(app.person().await.signs_in(EVE).await), Refusal::SignUpClosed);
    app.portal.admin.delete_account(&address(ADA)).await.expect("done");
    assert_eq!(app.why(ADA).await, [Reason::SignUpClosed], "it lets an account be made once");

    app.portal.admin.invite(&address(EVE), Language::English).await.expect("done");
    app.advance(Duration::from_hours(7 * 24));
    assert_eq!(app.why(EVE).await, [Reason::SignUpClosed]);
}

#[tokio::test]
async fn an_account_without_the_second_factor_that_is_asked_for_is_told() {
    let app = TestApp::with(Settings { require_second_factor: true, ..Settings::default() }).await;
    let ada = app.account(ADA).await;
    assert_eq!(app.why(ADA).await, [Reason::SecondFactorNeeded]);
    ada.pairs_app().await;
    assert_eq!(app.why(ADA).await, []);
}

#[tokio::test]
async fn an_invitation_is_written_in_the_language_that_the_operator_chose() {
    let app = TestApp::with(Settings { sign_up: SignUp::Closed, ..Settings::default() }).await;
    for (language, subject) in [(Language::German, "eingeladen"), (Language::English, "invited")] {
        app.portal.admin.invite(&address(ADA), language).await.expect("done");
        let letter = app.letter().await;
        assert!(letter.subject.expose().contains(subject), "{}", letter.subject.expose());
    }
}

#[tokio::test]
async fn an_invitation_shows_no_address_in_the_store() {
    let app = TestApp::open().await;
    app.portal.admin.invite(&address(ADA), Language::English).await.expect("done");
    assert!(!app.store.holds(b"ada@example") && !app.store.holds(b"example.org"));
}
