//! Notifications are rate limited: repeated events are combined into a digest.

use postern_core::factor::totp as app;
use postern_core::model::Email;
use postern_identity::Settings;

use crate::harness::accounts::{BOB, STEP_UP_WINDOW, email_account, report, with_totp};
use crate::harness::{ADA, ResultExt, TestApp, Visitor};

async fn rename_repeatedly(ada: &Visitor, times: u32) {
    let id = ada.factor(&app::KIND).await.expect("an app");
    for n in 0..times {
        ada.app.portal.identity.factor_editor.rename_factor(&ada.context, id, &format!("Phone {n}")).await.done();
    }
}

fn with_subject<'a>(emails: &'a [Email], subject: &str) -> Vec<&'a Email> {
    emails.iter().filter(|email| email.subject.expose().contains(subject)).collect()
}

#[tokio::test]
async fn repeated_event_sends_three_notifications_then_digest() {
    let app = TestApp::open().await;
    let (ada, _) = with_totp(&app).await;

    let emails = app.notifications_sent_by(rename_repeatedly(&ada, 50)).await;
    assert_eq!(with_subject(&emails, "A sign-in method of your account was renamed").len(), 3);
    assert_eq!(emails.len(), 3);

    let later = app
        .notifications_sent_by(async {
            app.portal.accounts.export(&ada.signed_in()).await.done();
            app.deliver_and_wait_for_digest().await;
        })
        .await;
    assert_eq!(with_subject(&later, "The data of your account was exported").len(), 1, "another kind is not held back");
    let digests = with_subject(&later, "More changes to your account");
    assert_eq!((digests.len(), later.len()), (1, 2));
    let text = digests[0].text.expose();
    assert_eq!(digests[0].to.to_string(), ADA);

    let renamed = "A sign-in method of your account was renamed: 47 times";
    for part in [renamed, "ticket=", &ada.context.network.to_string()] {
        assert!(text.contains(part), "{part} in {text}");
    }

    let link = text.lines().find_map(|line| line.split_once("ticket=")).expect("a link").1;
    report(&app, link).await;
    assert!(!ada.has_valid_session().await, "the link in it works");
}

#[tokio::test]
async fn notification_just_after_connecting_a_mail_server_does_not_join_a_held_digest() {
    let app = TestApp::open().await;
    let (ada, _) = with_totp(&app).await;
    let holding = app.restarted(Settings { holds_emails: true, ..Settings::default() }).await;
    holding.notifications_sent_by(rename_repeatedly(&ada.via(&holding), 5)).await;

    let sent = app
        .notifications_sent_by(async {
            rename_repeatedly(&ada, 1).await;
            app.deliver_and_wait_for_digest().await;
        })
        .await;

    assert_eq!(with_subject(&sent, "More changes to your account").len(), 1);
}

#[tokio::test]
async fn digest_is_sent_after_store_failure_at_any_call() {
    for calls in 0..14 {
        let app = TestApp::open().await;
        let (ada, _) = with_totp(&app).await;
        rename_repeatedly(&ada, 3).await;
        let id = ada.factor(&app::KIND).await.expect("an app");

        app.store.fail_after(calls);
        // The rename may or may not succeed, depending on which store call fails.
        let _ = app.portal.identity.factor_editor.rename_factor(&ada.context, id, "Broken phone").await;
        app.store.set_down(false);

        let later = app
            .notifications_sent_by(async {
                rename_repeatedly(&ada, 1).await;
                app.deliver_and_wait_for_digest().await;
            })
            .await;

        assert!(!with_subject(&later, "More changes to your account").is_empty(), "after {calls} calls");
    }
}

#[tokio::test]
async fn digest_combines_all_event_kinds_across_instances() {
    let app = TestApp::open().await;
    let other = app.second_instance().await;
    let (ada, phone) = with_totp(&app).await;

    let emails = app
        .notifications_sent_by(async {
            rename_repeatedly(&ada, 5).await;
            rename_repeatedly(&ada.via(&other), 5).await;
            for _ in 0..4 {
                app.portal.accounts.export(&ada.signed_in()).await.done();
            }
        })
        .await;
    assert_eq!(
        (
            with_subject(&emails, "A sign-in method of your account was renamed").len(),
            with_subject(&emails, "The data of your account was exported").len()
        ),
        (3, 3)
    );

    app.advance(STEP_UP_WINDOW);
    let digest = app.notifications().await.pop().expect("an email");
    for part in ["A sign-in method of your account was renamed: 7 times", "The data of your account was exported: once"]
    {
        assert!(digest.text.expose().contains(part), "{part} in {}", digest.text.expose());
    }

    ada.submit_current_totp(&phone).await.done();
    let emails = app
        .notifications_sent_by(async {
            rename_repeatedly(&ada, 5).await;
            app.deliver_and_wait_for_digest().await;
        })
        .await;
    let digests = with_subject(&emails, "More changes to your account");
    assert_eq!((digests.len(), emails.len()), (1, 4));
    assert!(digests[0].text.expose().contains("A sign-in method of your account was renamed: 2 times"));
}

#[tokio::test]
async fn using_not_me_link_100_times_sends_at_most_four_emails() {
    let app = TestApp::open().await;
    let ada = email_account(&app).await;
    app.portal.accounts.export(&ada.signed_in()).await.done();
    let email = app.notifications().await.pop().expect("an email");
    let link = email.text.expose().lines().find_map(|line| line.split_once("ticket=")).expect("a link").1.to_owned();
    let emails = app
        .notifications_sent_by(async {
            for _ in 0..100 {
                // Errors are ignored here; `reports.rs` tests that the link is single-use.
                let _ = app.portal.reports.report(&app.visitor().await.context, &link, None).await;
            }
            app.deliver_and_wait_for_digest().await;
        })
        .await;

    assert!((1..=4).contains(&emails.len()), "{} emails", emails.len());
}

#[tokio::test]
async fn address_change_notification_bypasses_rate_limit() {
    let app = TestApp::open().await;
    let ada = email_account(&app).await;
    for _ in 0..20 {
        app.portal.accounts.export(&ada.signed_in()).await.done();
    }
    let emails = app.notifications_sent_by(ada.change_address(BOB)).await;
    let to: Vec<_> = with_subject(&emails, "The email address of your account was changed")
        .iter()
        .map(|email| email.to.to_string())
        .collect();

    assert_eq!(to, [ADA, BOB]);
}

#[tokio::test]
async fn new_account_and_digest_say_that_a_browser_stays_signed_in() {
    let app = TestApp::open().await;
    let sign_in = async || drop(app.visitor().await.staying().sign_in(ADA).await);

    let emails = app.notifications_sent_by(sign_in()).await;
    assert!(with_subject(&emails, "Your account was created")[0].text.expose().contains("stays signed in until"));

    let emails = app
        .notifications_sent_by(async {
            for _ in 0..4 {
                sign_in().await;
            }
            app.deliver_and_wait_for_digest().await;
        })
        .await;
    assert!(with_subject(&emails, "More changes to your account")[0].text.expose().contains("stays signed in until"));
}
