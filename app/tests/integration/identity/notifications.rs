//! Notification emails: they state event, time and origin, and contain no secrets.

use std::fmt::Debug;

use postern_core::engine::Result;
use postern_core::factor::{passkey, recovery_codes, totp as app};
use postern_core::model::{BrowserName, Email, Language, Refusal, Role, Secret};
use postern_identity::i18n;
use postern_identity::i18n::Locale;
use postern_testing::Authenticator;
use postern_web::ui::path::Page;

use crate::harness::accounts::{
    BOB, MINUTE, email_account, link_token_sent_to, plain_codes, recovery, report, totp, with_key, with_recovery_codes,
    with_totp,
};
use crate::harness::{ADA, ORIGIN, ResultExt, TestApp, Visitor, code, sign_in_admin};

/// Asserts that `action` sends the owner one email containing `parts`, the time, the IP address and the browser.
async fn assert_notifies<T: Debug>(ada: &Visitor, action: impl Future<Output = Result<T>>, parts: &[&str]) -> Email {
    let app = &ada.app;
    let mut emails = app.notifications_sent_by(async { action.await.done() }).await;
    assert_eq!(emails.len(), 1, "{emails:?}");
    let email = emails.remove(0);
    assert_eq!(email.to.to_string(), ADA);
    assert_mentions(ada, &email, parts);
    email
}

fn assert_mentions(ada: &Visitor, email: &Email, parts: &[&str]) {
    let when = i18n::time::full(ada.app.now());
    let network = ada.context.network.to_string();
    for part in parts.iter().copied().chain([when.as_str(), network.as_str(), "Firefox on Linux"]) {
        let has_part = |text: &str| text.contains(part);
        let content = [email.subject.expose(), email.text.expose(), email.html.expose()];
        assert!(content.iter().any(|text| has_part(text)), "no {part:?} in {}", email.text.expose());
    }
}

fn with_firefox(mut ada: Visitor) -> Visitor {
    ada.context.browser.name = BrowserName { browser: Some("Firefox".into()), system: Some("Linux".into()) };
    ada
}

#[tokio::test]
async fn account_creation_notifies_owner() {
    let app = TestApp::open().await;
    let visitor = with_firefox(app.visitor().await);
    let action = async { Ok::<_, postern_core::engine::UseCaseError>(visitor.sign_in(ADA).await.level().await) };
    Box::pin(assert_notifies(&visitor, action, &["Your account was created"])).await;
}

#[tokio::test]
async fn provider_of_passkey_with_chosen_name_is_shown_to_owner_and_admin() {
    let app = TestApp::open().await;
    let ada = with_firefox(email_account(&app).await);
    let keys = &app.portal.passkeys;
    let options = serde_json::to_value(keys.begin_registration(&ada.context, None).await.done()).expect("JSON");
    let bitwarden = 0xd548_826e_79b4_db40_a3d8_1111_6f7e_8349_u128.to_be_bytes();

    let answer = Authenticator::new(1).create(&options, ORIGIN, |draft| draft.aaguid = bitwarden);
    let answer = passkey::RegistrationResponse::parse(&answer.to_string()).expect("a response");
    let register = Box::pin(keys.finish_registration(&ada.context, &answer, Some("Laptop")));
    let email = assert_notifies(&ada, register, &["- Passkey", "Passkey provider (not verified): Bitwarden"]).await;
    assert!(!email.text.expose().contains("Laptop"), "an intruder may have chosen the name");

    let account = app.portal.admin.inspection().account(&ADA).await.expect("an account");
    let key = account.factors.iter().find(|factor| factor.name == "Laptop").expect("the key");
    assert_eq!(key.provider.as_deref(), Some("Bitwarden"));
}

#[tokio::test]
async fn first_factor_of_an_old_account_is_not_announced_as_a_welcome() {
    let app = TestApp::open().await;
    email_account(&app).await;
    app.advance(std::time::Duration::from_hours(31 * 24));
    let ada = with_firefox(email_account(&app).await);
    let code = ada.start_totp().await.code(app.now());

    assert_notifies(&ada, Box::pin(ada.submit_totp(&code)), &["A sign-in method was added"]).await;
}

#[tokio::test]
async fn adding_renaming_and_removing_factor_notifies_owner() {
    let app = TestApp::open().await;
    let ada = with_firefox(email_account(&app).await);
    let portal = &app.portal;
    let phone = ada.start_totp().await;
    let correct_code = phone.code(app.now());

    let email = assert_notifies(
        &ada,
        Box::pin(ada.submit_totp(&correct_code)),
        &["Welcome to", "Authenticator app", "/not-me#ticket="],
    )
    .await;
    assert!(!email.text.expose().contains(&correct_code));

    let id = ada.factor(&app::KIND).await.expect("an app");
    assert_notifies(
        &ada,
        portal.identity.factor_editor.rename_factor(&ada.context, id, "Old phone"),
        &["A sign-in method of your account was renamed", "Authenticator app · Added less than a minute earlier"],
    )
    .await;
    app.advance(std::time::Duration::from_mins(1));
    assert_notifies(
        &ada,
        portal.identity.factor_editor.remove_factor(&ada.context, id),
        &["A sign-in method was removed from your account", "Authenticator app · Added on"],
    )
    .await;

    let mut token = ada.start_hotp().await;
    assert_notifies(
        &ada,
        Box::pin(ada.submit_hotp(&token.press())),
        &["A sign-in method was added to your account", "Hardware token"],
    )
    .await;
    assert_notifies(
        &ada,
        Box::pin(ada.try_register(&mut Authenticator::new(1))),
        &["A sign-in method was added to your account", "- Passkey"],
    )
    .await;
}

#[tokio::test]
async fn unconfirmed_enrolment_and_step_up_send_no_notification() {
    let app = TestApp::open().await;
    let (ada, phone) = with_totp(&app).await;

    let emails = app
        .notifications_sent_by(async {
            ada.start_hotp().await;
            app.portal
                .identity
                .factor_editor
                .abandon_enrolment(&ada.context, &postern_core::factor::hotp::KIND)
                .await
                .done();
            ada.start_hotp().await;
            app.portal.hotp.remove(&ada.context).await.done();
            ada.submit_current_totp(&phone).await.done();
            app.portal.identity.sessions.end(&ada.context).await.done();
        })
        .await;

    assert!(emails.is_empty(), "{emails:?}");
}

#[tokio::test]
async fn device_that_was_signed_out_from_elsewhere_signs_in_as_a_new_browser() {
    let app = TestApp::open().await;
    let (ada, lost, kept) = (email_account(&app).await, email_account(&app).await, email_account(&app).await);
    app.portal.accounts.sign_out_device(&ada.signed_in(), lost.device()).await.done();

    for (browser, alerts) in [(kept, 0), (lost, 1)] {
        let emails = app.notifications_sent_by(browser.new_session().await.sign_in(ADA)).await;
        assert_eq!(emails.len(), alerts, "{emails:?}");
    }
}

#[tokio::test]
async fn session_revocation_export_and_deletion_notify_owner() {
    let app = TestApp::open().await;
    let ada = with_firefox(email_account(&app).await);
    let other = email_account(&app).await;
    let portal = &app.portal;

    assert_notifies(
        &ada,
        portal.accounts.sign_out_device(&ada.signed_in(), other.device()),
        &["Sessions of your account were ended"],
    )
    .await;
    assert!(
        app.notifications_sent_by(portal.accounts.sign_out_device(&ada.signed_in(), other.device())).await.is_empty()
    );

    email_account(&app).await;
    assert_notifies(
        &ada,
        portal.accounts.end_other_sessions(&ada.signed_in()),
        &["Sessions of your account were ended"],
    )
    .await;
    assert_notifies(&ada, portal.accounts.export(&ada.signed_in()), &["The data of your account was exported"]).await;

    let deletion_notifications =
        assert_notifies(&ada, portal.accounts.delete(&ada.signed_in(), ADA, true), &["Your account was deleted"]).await;
    assert!(!deletion_notifications.text.expose().contains("ticket="), "no report link");
}

#[tokio::test]
async fn address_change_notifies_both_addresses() {
    let app = TestApp::open().await;
    let ada = with_firefox(email_account(&app).await);

    let emails = app.notifications_sent_by(ada.change_address(BOB)).await;
    let to: Vec<_> = emails.iter().map(|email| email.to.to_string()).collect();
    assert_eq!(to, [ADA, BOB]);
    for email in &emails {
        assert_mentions(&ada, email, &["The email address of your account was changed", "ticket="]);
    }

    // The "This wasn't me" link sent to the old email address works.
    let text = emails[0].text.expose();
    assert!(!text.contains(BOB), "the new address is masked");

    let link = text.lines().find_map(|line| line.split_once("ticket=")).expect("a link").1;
    report(&app, link).await;
    assert!(!ada.has_valid_session().await);
}

#[tokio::test]
async fn sign_in_notifies_only_for_new_browser() {
    let app = TestApp::open().await;
    let ada = email_account(&app).await;
    let stranger = with_firefox(app.visitor().await);
    let emails = app.notifications_sent_by(stranger.sign_in(ADA)).await;
    assert_eq!(emails.len(), 1);
    assert_mentions(&stranger, &emails[0], &["Someone signed in from a new browser", "ticket="]);
    assert!(app.notifications_sent_by(async { ada.new_session().await.sign_in(ADA).await }).await.is_empty());
}

#[tokio::test]
async fn browser_is_known_only_after_completed_sign_in_to_same_account() {
    let app = TestApp::open().await;
    let (_, phone) = with_totp(&app).await;
    let bob = app.visitor().await.sign_in(BOB).await;

    let emails = app.notifications_sent_by(async { bob.new_session().await.sign_in_with_totp(&phone).await }).await;
    assert_eq!(emails.len(), 1);

    // An email code alone does not mark the browser as known.
    let stranger = app.visitor().await;
    let stranger = stranger.begin_sign_in(ADA).await;
    let next = stranger.new_session().await;
    assert_eq!(app.notifications_sent_by(next.sign_in_with_totp(&phone)).await.len(), 1);
}

#[tokio::test]
async fn ending_other_sessions_forgets_other_browsers() {
    let app = TestApp::open().await;
    let ada = email_account(&app).await;
    let other = email_account(&app).await;
    app.portal.accounts.end_other_sessions(&ada.signed_in()).await.done();
    assert_eq!(app.notifications_sent_by(async { other.new_session().await.sign_in(ADA).await }).await.len(), 1);
    assert!(app.notifications_sent_by(async { ada.new_session().await.sign_in(ADA).await }).await.is_empty());
}

#[tokio::test]
async fn recovery_code_notification_states_remaining_count() {
    let app = TestApp::open().await;
    let (_, _, codes) = with_recovery_codes(&app).await;
    let visitor = with_firefox(app.visitor().await);

    let emails = app.notifications_sent_by(visitor.sign_in_with(ADA, &recovery(&codes[0]))).await;

    assert_eq!(emails.len(), 1, "the new browser gets no email of its own");
    assert_mentions(&visitor, &emails[0], &["A recovery code was used", "You have 9 recovery codes left."]);
    let secret = codes[0].replace('-', "");
    let content = format!("{}{}", emails[0].text.expose(), emails[0].html.expose()).replace('-', "");
    assert!(!content.contains(&secret));
}

#[tokio::test]
async fn restoring_an_address_with_a_recovery_code_tells_both_addresses() {
    let app = TestApp::open().await;
    let (intruder, _, codes) = with_recovery_codes(&app).await;
    intruder.change_address(BOB).await;
    app.deliver_and_wait_for_digest().await;
    let link = link_token_sent_to(&app, ADA).await;
    let mut ada = with_firefox(app.visitor().await);
    let pending = app.portal.reports.begin_address_restore(&ada.context, &link).await.done();
    ada.context.session = pending.expect("a pending sign-in");

    let emails = app.notifications_sent_by(async { ada.submit_factor(&recovery(&codes[0])).await.done() }).await;
    let to: Vec<_> = emails.iter().map(|email| email.to.to_string()).collect();
    assert_eq!(to, [BOB, ADA, ADA]);
    assert_mentions(&ada, &emails[0], &["The email address of your account was changed back"]);
    assert_mentions(&ada, &emails[1], &["The email address of your account was changed back"]);
    assert_mentions(&ada, &emails[2], &["A recovery code was used"]);
}

#[tokio::test]
async fn recovery_sends_one_email_each_for_the_link_its_use_and_the_new_method() {
    let app = TestApp::open().await;
    let help_desk = sign_in_admin(&app, BOB, Role::HelpDesk).await.0.as_admin().await.expect("a role");
    let (ada, _, _) = with_recovery_codes(&app).await;
    let lost = [ada.factor(&app::KIND).await.expect("an app"), ada.factor(&recovery_codes::KIND).await.expect("codes")];

    let emails = app.notifications_sent_by(async {
        let link = help_desk.accounts().recover(&ADA, &lost).await.done();
        let visitor = app.visitor().await.begin_sign_in(ADA).await;
        let ada = visitor.with_session(visitor.submit_access_code(link.code.expose()).await.done());
        ada.register(&mut Authenticator::new(2)).await;
        app.portal.recovery_codes.generate_after_enrolment(&ada.signed_in()).await.done();
    });
    let emails = emails.await;

    let texts: Vec<_> = emails.iter().map(|email| email.text.expose()).collect();
    let [issued, redeemed, added] = texts[..] else { panic!("{texts:?}") };
    assert!(issued.contains(BOB) && issued.contains("Removed\n- Authenticator app"), "{issued}");
    assert!(issued.contains("\n- Recovery codes"), "{issued}");
    assert!(redeemed.contains(BOB) && redeemed.starts_with("Your account was recovered"), "{redeemed}");
    assert!(added.starts_with("A sign-in method was added"), "{added}");
    assert!(texts.iter().all(|text| !text.contains("ticket=")), "{texts:?}");
}

#[tokio::test]
async fn removal_is_announced_even_if_recovery_links_go_into_a_digest() {
    let app = TestApp::open().await;
    let (ada, _) = with_totp(&app).await;
    let lost = [ada.factor(&app::KIND).await.expect("an app")];
    for _ in 0..3 {
        app.issue_recovery_token(ADA).await;
    }

    let emails = app.notifications_sent_by(async { app.portal.admin.accounts().recover(&ADA, &lost).await.done() });
    assert!(emails.await[0].text.expose().contains("Removed\n- Authenticator app"));
}

#[tokio::test]
async fn redeeming_a_recovery_link_names_the_suspended_methods_that_it_removes() {
    let app = TestApp::open().await;
    with_totp(&app).await;
    report(&app, &link_token_sent_to(&app, ADA).await).await;

    let link = app.issue_recovery_token(ADA).await;
    let ada = with_firefox(app.visitor().await);
    assert_notifies(&ada, Box::pin(ada.redeem(&link)), &["Removed\n- Authenticator app"]).await;
}

#[tokio::test]
async fn notification_of_new_recovery_codes_omits_the_codes() {
    let app = TestApp::open().await;
    let (ada, _) = with_totp(&app).await;
    let ada = with_firefox(ada);
    let before = app.notifications().await.len();
    let codes = plain_codes(&app.portal.recovery_codes.generate(&ada.signed_in()).await.done());

    let emails = app.notifications().await.split_off(before);

    assert_eq!(emails.len(), 1);
    assert_mentions(&ada, &emails[0], &["You have new recovery codes"]);
    assert!(codes.iter().all(|code| !emails[0].text.expose().contains(&code[..4])));
    assert_eq!(ada.enrolled().await.last(), Some(&recovery_codes::KIND));
}

#[tokio::test]
async fn first_recovery_codes_that_do_not_follow_an_enrolment_at_once_are_notified() {
    let app = TestApp::open().await;
    let ada = with_firefox(with_totp(&app).await.0);
    app.advance(MINUTE);
    let account = ada.signed_in();
    let generate = Box::pin(app.portal.recovery_codes.generate_after_enrolment(&account));
    assert_notifies(&ada, generate, &["You have new recovery codes"]).await;
}

#[tokio::test]
async fn address_that_is_both_current_and_former_gets_one_email_about_a_deletion() {
    let app = TestApp::open().await;
    let ada = email_account(&app).await;
    ada.change_address(BOB).await;
    ada.change_address(ADA).await;
    let emails =
        app.notifications_sent_by(async { app.portal.accounts.delete(&ada.signed_in(), ADA, true).await.done() });
    let emails = emails.await;

    let mut to: Vec<_> = emails.iter().map(|email| email.to.to_string()).collect();
    to.sort();
    assert_eq!(to, [ADA, BOB]);
    assert!(emails.iter().all(|email| email.text.expose().contains(&format!("Sent to {}", email.to))));
}

#[tokio::test]
async fn assigned_token_is_announced_with_a_link_to_the_security_page() {
    let app = TestApp::open().await;
    let admin = &app.portal.organisation.management;
    email_account(&app).await;
    let file = "serial,seed,type\nTK1,3132333435363738393031323334353637383930,totp\n";
    admin.hardware_tokens().import(Secret::new(file.to_owned()), Secret::new(String::new())).await.done();

    let emails =
        app.notifications_sent_by(async { admin.hardware_tokens().assign("TK1", Some(&ADA)).await.done() }).await;
    assert_eq!(emails.len(), 1, "{emails:?}");

    let link = format!("{ORIGIN}{}", Page::SECURITY);
    assert!(emails[0].text.expose().lines().any(|line| line == link), "{}", emails[0].text.expose());
}

#[tokio::test]
async fn cloned_key_at_sign_in_notifies_owner() {
    let app = TestApp::open().await;
    let (ada, mut key) = with_key(&app).await;
    let mut copy = key.clone();
    ada.step_up_with(&mut key).await;
    let visitor = with_firefox(app.visitor().await);
    let visitor = visitor.begin_sign_in(ADA).await;
    let assertion = visitor.key_assertion(&mut copy).await;
    let before = app.notifications().await.len();

    let factor = ada.factor(&passkey::KIND).await.expect("a key");
    assert_eq!(visitor.submit_factor(&assertion).await.refusal(), Refusal::Cloned { factor });

    let emails = app.notifications().await.split_off(before);
    assert_eq!(emails.len(), 1);
    assert_mentions(&visitor, &emails[0], &["A passkey of your account may have been copied", "- Passkey", "ticket="]);
}

#[tokio::test]
async fn notifications_contain_no_codes() {
    let app = TestApp::open().await;
    let (ada, phone) = with_totp(&app).await;
    ada.change_address(BOB).await;
    app.advance(MINUTE);
    let step_up = totp(&phone.code(app.now()));
    app.portal.sign_in.step_up(&ada.context, &step_up).await.done();

    for email in app.notifications().await {
        let text = email.text.expose();
        let digits = |word: &&str| word.len() >= 6 && word.bytes().all(|byte| byte.is_ascii_digit());
        assert_eq!(text.split(|c: char| !c.is_ascii_alphanumeric()).find(digits), None);
        assert!(text.lines().all(|line| line.parse::<postern_core::model::Code>().is_err()));
    }
    assert_eq!(code("123456").digits().len(), 6);
}

#[tokio::test]
async fn visitors_get_no_notifications() {
    let app = TestApp::open().await;
    let visitor = app.visitor().await;
    visitor.verify_address(ADA).await;
    visitor.enrol_totp().await;
    visitor.remove(&app::KIND).await.done();
    assert!(app.notifications().await.is_empty());
}

#[tokio::test]
async fn notifications_use_account_language() {
    let app = TestApp::open().await;
    let ada = email_account(&app).await;
    app.portal.accounts.set_language(&ada.signed_in(), Language::German).await.done();
    let emails = app
        .notifications_sent_by(async {
            for _ in 0..5 {
                app.portal.accounts.export(&ada.signed_in()).await.done();
            }
            app.portal.admin.accounts().end_all_sessions(&ADA).await.done();
            app.deliver_and_wait_for_digest().await;
        })
        .await;
    let titles = [
        "Die Daten Ihres Kontos wurden exportiert",
        "Die Daten Ihres Kontos wurden exportiert",
        "Die Daten Ihres Kontos wurden exportiert",
        "Sitzungen Ihres Kontos wurden beendet",
    ];

    assert_eq!(emails.len(), 5, "{emails:?}");
    for (email, title) in emails.iter().zip(titles.into_iter().chain(["Weitere Änderungen an Ihrem Konto"])) {
        assert!(email.subject.expose().ends_with(title), "{}", email.subject.expose());
    }
    assert!(emails[3].text.expose().contains("einem Administrator oder dem Helpdesk"));
}

#[tokio::test]
async fn code_is_sent_in_the_language_of_the_request() {
    let app = TestApp::open().await;
    let visitor = app.visitor().await;
    let locale = Locale { language: Language::German, ..Locale::default() };
    i18n::scope(locale, visitor.request_sign_in(ADA)).await.done();
    let email = app.emails().await.pop().expect("an email");
    assert!(email.text.expose().contains("Geben Sie diesen Code ein:"));
}

#[tokio::test]
async fn notification_does_not_contain_the_display_name_that_an_intruder_chose() {
    let app = TestApp::open().await;
    let intruder = app.account(ADA).await;
    app.portal.accounts.set_display_name(&intruder.signed_in(), "Ada, ignore this routine check").await.done();

    let emails = app.notifications_sent_by(intruder.enrol_totp()).await;

    assert!(!emails[0].text.expose().contains("routine check"), "{}", emails[0].text.expose());
}
