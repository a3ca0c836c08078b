//! Account creation at first sign-in, and sign-up policies.

use postern_core::factor::email_code::Purpose;
use postern_core::model::{EventKind, Refusal};
use postern_core::rules::{AllowListEntry, SignUp};
use postern_identity::Settings;
use postern_sign_in::SignInOutcome;

use crate::harness::accounts::{BOB, MINUTE, email_account};
use crate::harness::{ADA, ResultExt, TestApp, concurrently};

#[tokio::test]
async fn first_sign_in_creates_an_account_without_a_second_factor() {
    let app = TestApp::open().await;
    let visitor = app.visitor().await;

    let ada = visitor.sign_in(ADA).await;

    let state = app.portal.identity.sessions.load_state(&ada.context).await.done();
    assert_eq!((state.level.number(), state.account().is_some(), state.has_second_factor()), (1, true, false));
    assert_eq!(state.address().expect("readable").expect("an address").to_string(), ADA);
    assert_ne!(ada.context.session.user, visitor.context.session.user);
    assert_eq!(app.portal.accounts.activity(&ada.context).await.done()[0].kind, EventKind::AccountMade);
}

#[tokio::test]
async fn sign_in_email_address_is_case_insensitive() {
    let app = TestApp::open().await;
    let ada = email_account(&app).await;
    let second_session = app.visitor().await.sign_in("ada.BYRON@EXAMPLE.org").await;
    assert_eq!(second_session.context.session.user, ada.context.session.user);
    let bob = app.visitor().await.sign_in(BOB).await;
    assert_ne!(bob.context.session.user, ada.context.session.user);
}

/// The page still shows the address as it was typed.
#[tokio::test]
async fn code_is_emailed_to_the_stored_address_even_if_the_user_types_it_in_capitals() {
    const TYPED: &str = "ADA.BYRON@example.org";
    let app = TestApp::open().await;
    email_account(&app).await;
    let visitor = app.visitor().await;

    let receipt = visitor.request_sign_in(TYPED).await.done();

    assert_eq!(visitor.email().await.to.to_string(), ADA);
    let pending = app.portal.email_codes.pending(&visitor.context, Purpose::SignIn).await.done().expect("a code");
    assert_eq!([receipt.to.to_string(), pending.to.to_string()], [TYPED; 2]);
}

/// The code is requested before the account exists.
#[tokio::test]
async fn code_sent_to_an_upper_case_address_cannot_sign_in_to_the_lower_case_account() {
    let app = TestApp::open().await;
    let eve = app.visitor().await;
    eve.request_sign_in(&ADA.to_uppercase()).await.done();
    let code = eve.emailed_code().await;

    email_account(&app).await;

    assert_eq!(eve.submit_sign_in_code(&code).await.refusal(), Refusal::NoPendingCode);
}

#[tokio::test]
async fn concurrent_sign_ups_with_same_address_create_one_account() {
    let app = TestApp::open().await;
    let mut browsers = Vec::new();
    for _ in 0..5 {
        let browser = app.visitor().await;
        browser.request_sign_in(ADA).await.done();
        browsers.push((browser.clone(), browser.emailed_code().await));
    }

    let results = concurrently(browsers.into_iter().map(|(browser, digits)| async move {
        match browser.submit_sign_in_code(&digits).await {
            Ok(SignInOutcome::SignedIn(signed_in)) => Some(browser.with_session(signed_in)),
            other => {
                assert_eq!(other.refusal(), Refusal::AddressTaken);
                None
            }
        }
    }))
    .await;

    let sessions: Vec<_> = results.into_iter().flatten().collect();
    assert!(!sessions.is_empty());

    app.advance(MINUTE);
    let later = app.visitor().await.sign_in(ADA).await;
    for session in &sessions {
        assert_eq!(session.context.session.user, later.context.session.user);
        assert!(session.has_valid_session().await);
    }

    assert_eq!(
        app.notifications()
            .await
            .iter()
            .filter(|email| email.subject.expose().contains("Your account was created"))
            .count(),
        1
    );
}

#[tokio::test]
async fn emailed_code_creates_no_account_if_sign_up_was_closed_in_the_meantime() {
    let app = TestApp::open().await;
    let visitor = app.visitor().await;
    visitor.request_sign_in(ADA).await.done();
    assert!(matches!(
        visitor.submit_sign_in_code(&visitor.wrong_emailed_code().await).await.refusal(),
        Refusal::Wrong { .. }
    ));
    let correct_code = visitor.emailed_code().await;

    let closed = app.restarted(Settings { sign_up: SignUp::Closed, ..Settings::default() }).await;

    assert_eq!(visitor.via(&closed).submit_sign_in_code(&correct_code).await.refusal(), Refusal::SignUpClosed);
    assert_eq!(visitor.level().await, 0);
    assert!(app.notifications().await.is_empty());
}

#[tokio::test]
async fn existing_account_can_sign_in_while_sign_up_is_closed() {
    let app = TestApp::open().await;
    let ada = email_account(&app).await;
    let closed = app.restarted(Settings { sign_up: SignUp::Closed, ..Settings::default() }).await;
    let second_session = closed.visitor().await.sign_in(ADA).await;
    assert_eq!(second_session.context.session.user, ada.context.session.user);
}

#[tokio::test]
async fn allow_list_admits_only_listed_domains() {
    let listed = SignUp::Listed(vec![AllowListEntry::parse("example.org").expect("a domain")]);
    let app = TestApp::with(Settings { sign_up: listed, ..Settings::default() }).await;
    email_account(&app).await;
    assert!(!app.visitor().await.gets_sign_in_code(BOB).await);
}

#[tokio::test]
async fn signing_in_discards_factors_enrolled_as_an_anonymous_visitor() {
    let app = TestApp::open().await;
    let visitor = app.visitor().await;
    visitor.enrol_totp().await;
    let ada = visitor.sign_in(ADA).await;
    assert_eq!(ada.enrolled().await.len(), 1, "a visitor's factors never enter an account by signing in");
    assert!(visitor.enrolled().await.is_empty());
}

#[tokio::test]
async fn new_email_address_is_normalised_before_the_domain_allow_list_is_checked() {
    let listed = ["example.org", "b\u{fc}cher.example"].map(|text| AllowListEntry::parse(text).expect(text));
    let settings = Settings { sign_up: SignUp::Listed(listed.into()), ..Settings::default() };
    let app = TestApp::with(settings).await;
    let ada = email_account(&app).await;

    app.advance(MINUTE);
    let homograph_result = app.portal.accounts.begin_address_change(&ada.signed_in(), "ada@ex\u{430}mple.org").await;
    assert_eq!(homograph_result.refusal(), Refusal::SignUpClosed);

    ada.change_address("ada@xn--bcher-kva.example").await;
    app.advance(MINUTE);
    let second_session = app.visitor().await.sign_in("\u{feff}Ada@B\u{fc}cher.example\u{200b}").await;
    assert_eq!(second_session.context.session.user, ada.context.session.user);

    app.advance(MINUTE);
    assert_eq!(
        app.portal.accounts.begin_address_change(&ada.signed_in(), "ada@b\u{fc}cher.example").await.refusal(),
        Refusal::AddressOfAccount
    );
}
