//! Which codes are accepted, and that each is accepted once.

use postern_core::model::Refusal;
use postern_testing::radius::{ACCESS_REQUEST, CHAP_PASSWORD, EAP_MESSAGE, USER_NAME, VENDOR_SPECIFIC};

use super::setup::Outcome::{Accept, Reject};
use super::setup::{Client, FREE_ATTEMPTS, STEP, refusals, ssh_and_ada};
use crate::harness::accounts::{BOB, email_account, hotp, plain_codes, totp, with_hotp};
use crate::harness::{ADA, ResultExt, TestApp, concurrently};

#[tokio::test]
async fn right_code_is_accepted_once() {
    let (ssh, ada, phone) = ssh_and_ada().await;
    ssh.guess(&phone, 1).await;
    assert_eq!(ssh.log_in_with(&phone).await, Accept);
    assert_eq!(ssh.log_in_with(&phone).await, Reject);
    assert_eq!(refusals(&ada).await, ["replayed_code", "wrong_code"]);
}

#[tokio::test]
async fn account_is_found_by_its_user_name_or_its_address() {
    let (ssh, _, phone) = ssh_and_ada().await;
    let user_name = ssh.app.portal.admin.inspection().account(&ADA).await.done().user_name;
    for name in [user_name, ADA.to_lowercase()] {
        assert_eq!(ssh.log_in(&name, phone.code(ssh.app.now())).await, Accept, "{name}");
        ssh.app.advance(STEP);
    }
}

#[tokio::test]
async fn code_of_another_account_is_refused() {
    let (ssh, _, _) = ssh_and_ada().await;
    let bobs_phone = ssh.app.visitor().await.sign_in(BOB).await.enrol_totp().await;
    assert_eq!(ssh.log_in_with(&bobs_phone).await, Reject);
    assert_eq!(ssh.log_in(BOB, bobs_phone.code(ssh.app.now())).await, Accept);
}

#[tokio::test]
async fn code_is_accepted_once_across_radius_and_sign_in() {
    let (ssh, _, phone) = ssh_and_ada().await;
    let app = &ssh.app;
    let browser = app.visitor().await.begin_sign_in(ADA).await;
    assert_eq!(ssh.log_in_with(&phone).await, Accept);
    let refusal = browser.submit_factor(&totp(&phone.code(app.now()))).await.refusal();
    assert!(matches!(refusal, Refusal::Replayed { .. }), "{refusal:?}");

    app.advance(STEP);
    browser.submit_factor(&totp(&phone.code(app.now()))).await.done();
    assert_eq!(ssh.log_in_with(&phone).await, Reject);
}

#[tokio::test]
async fn one_of_concurrent_logins_at_two_applications_and_instances_is_accepted() {
    let (ssh, _, phone) = ssh_and_ada().await;
    let vpn = Client::vpn(&ssh.app).await.via(&ssh.app.second_instance().await);
    let logins = [&ssh, &vpn, &ssh, &vpn].into_iter().map(|client| {
        let client = client.clone();
        let request = client.right_request(&phone);
        async move { client.send(&request).await }
    });

    let mut outcomes = concurrently(logins).await;

    outcomes.sort_unstable();
    assert_eq!(outcomes, [Accept, Reject, Reject, Reject]);
}

#[tokio::test]
async fn code_of_a_token_is_accepted_once() {
    let app = TestApp::open().await;
    let (_, mut token) = with_hotp(&app).await;
    let ssh = Client::ssh(&app).await;
    let code = token.press();
    assert_eq!(ssh.log_in(ADA, &code).await, Accept);
    assert_eq!(ssh.log_in(ADA, &code).await, Reject);

    app.advance(STEP);
    let browser = app.visitor().await.begin_sign_in(ADA).await;
    browser.submit_factor(&hotp(&code)).await.refusal();
    browser.submit_factor(&hotp(&token.press())).await.done();
}

#[tokio::test]
async fn comparing_with_an_app_and_a_token_is_one_attempt() {
    let (ssh, ada, phone) = ssh_and_ada().await;
    let mut token = ada.enrol_hotp().await;
    ssh.guess(&phone, FREE_ATTEMPTS - 1).await;
    assert_eq!(ssh.log_in(ADA, token.press()).await, Accept);
    ssh.guess(&phone, FREE_ATTEMPTS - 1).await;
    assert_eq!(ssh.log_in_with(&phone).await, Accept);
    assert_eq!(refusals(&ada).await, ["wrong_code"; 2 * (FREE_ATTEMPTS - 1)]);

    ssh.guess(&phone, FREE_ATTEMPTS).await;
    assert_eq!(ssh.log_in(ADA, token.press()).await, Reject);
}

#[tokio::test]
async fn email_codes_and_recovery_codes_are_refused() {
    let (ssh, ada, _) = ssh_and_ada().await;
    let recovery_codes = plain_codes(&ssh.app.portal.recovery_codes.generate(&ada.signed_in()).await.done());
    assert_eq!(ssh.log_in(ADA, &recovery_codes[0]).await, Reject);

    let browser = ssh.app.visitor().await;
    browser.request_sign_in(ADA).await.done();
    let email_code = browser.emailed_code().await;
    assert_eq!(ssh.log_in(ADA, &email_code).await, Reject);
    browser.submit_sign_in_code(&email_code).await.done();
}

#[tokio::test]
async fn enrolment_cannot_be_confirmed() {
    let app = TestApp::open().await;
    let ssh = Client::ssh(&app).await;
    let ada = email_account(&app).await;
    assert_eq!(ssh.log_in_with(&ada.start_totp().await).await, Reject);
    assert_eq!(refusals(&ada).await, ["no_authenticator"]);

    ada.enrol_totp().await;
    let mut unconfirmed = ada.start_hotp().await;
    assert_eq!(ssh.log_in(ADA, unconfirmed.press()).await, Reject);
    assert_eq!(refusals(&ada).await, ["no_authenticator", "wrong_code"]);
}

#[tokio::test]
async fn what_cannot_be_a_code_is_not_counted_and_the_admin_is_told_once() {
    let (ssh, ada, phone) = ssh_and_ada().await;
    assert_eq!(ssh.log_in(ADA, format!("Winter.2026{}", phone.code(ssh.app.now()))).await, Reject);
    let shown = ssh.app.portal.organisation.management.applications().get(&ssh.id).await.done().refusals;
    assert_eq!(shown[0].error, "not_a_code");
    assert!(!format!("{shown:?}").contains("Winter"));

    let sshd_filler = b"\x08\n\r\x7fINCORRECT";
    let passwords: [&[u8]; 6] = [b"correct horse", b"12345", b"1234567", sshd_filler, &[0xff; 16], &[b'1'; 200]];
    let calls = ssh.app.store.calls();
    for password in passwords.repeat(10) {
        assert_eq!(ssh.log_in(ADA, password).await, Reject);
    }
    assert!(ssh.app.store.calls() - calls <= 1, "more than the catalog was read");
    assert_eq!(ssh.log_in_with(&phone).await, Accept);
    assert!(refusals(&ada).await.is_empty());
}

#[tokio::test]
async fn chap_ms_chap_and_eap_are_rejected_and_the_admin_is_told() {
    let ms_chap = |vendor_type: u8| [[0, 0, 1, 55, vendor_type, 52].as_slice(), &[0; 50]].concat();
    let methods = [
        (CHAP_PASSWORD, vec![1; 17]),
        (VENDOR_SPECIFIC, ms_chap(1)),
        (VENDOR_SPECIFIC, ms_chap(25)),
        (EAP_MESSAGE, vec![2, 1, 0, 5, 1]),
    ];

    for (kind, value) in methods {
        let ssh = Client::ssh(&TestApp::open().await).await;
        let request = ssh.empty_request(ACCESS_REQUEST).with(USER_NAME, ADA).with(kind, value);
        assert_eq!(ssh.send(&request).await, Reject);
        assert_eq!(ssh.errors().await, ["not_pap"]);
    }
}

#[tokio::test]
async fn unknown_attributes_are_ignored() {
    let (ssh, _, phone) = ssh_and_ada().await;
    let request = ssh.right_request(&phone).with(VENDOR_SPECIFIC, [0, 0, 0, 9, 1, 3, 0]).with(200, "anything");
    assert_eq!(ssh.send(&request).await, Accept);
}

#[tokio::test]
async fn login_takes_at_most_four_store_calls() {
    let (ssh, _, phone) = ssh_and_ada().await;
    // Send one wrong code before counting. It loads the catalog of applications and stores a refusal, which an
    // application records only once in 10 minutes.
    ssh.guess(&phone, 1).await;
    let now = ssh.app.now();

    for (code, outcome) in [(phone.wrong_code(now), Reject), (phone.code(now), Accept)] {
        let before = ssh.app.store.calls();
        assert_eq!(ssh.log_in(ADA, code).await, outcome);
        let calls = ssh.app.store.calls() - before;
        assert!(calls <= 4, "{outcome:?} took {calls} calls");
    }
}
