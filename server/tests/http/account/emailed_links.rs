//! Emailed links and public pages work with a missing, valid, expired or revoked session cookie.

use postern_core::model::Network;
use testkit::account::{ADA, GRACE, Owner, emailed_link, forms, open_report, signed_in, wait_for_code};
use testkit::app::{Backend, TestApp};
use testkit::browser::Browser;

#[derive(Clone, Copy, Debug)]
enum Cookie {
    None,
    Live,
    Expired,
    Revoked,
}

const COOKIES: [Cookie; 4] = [Cookie::None, Cookie::Live, Cookie::Expired, Cookie::Revoked];

/// Returns a browser whose session cookie is in the given state.
async fn with_cookie(app: &TestApp, owner: &Owner, address: &str, cookie: Cookie) -> Browser {
    match cookie {
        Cookie::None => return app.browser(),
        Cookie::Live => {}
        Cookie::Expired => app.advance(2 * 3600),
        Cookie::Revoked => _ = owner.sign_in_again(app, address).await.post_form(forms::END_OTHERS, &[]).await,
    }
    owner.browser.clone()
}

#[tokio::test(flavor = "multi_thread")]
async fn public_pages_and_not_me_link_work_in_any_session_state() {
    for cookie in COOKIES {
        let app = TestApp::open(Backend::Embedded).await;
        let browser = with_cookie(&app, &Owner::sign_up(&app, ADA).await, ADA, cookie).await;
        let link = emailed_link(&app, ADA, "Welcome").await;
        let forms = ["/email-code", "/sign-in", "/step-up", "/account/address", "/api-keys", "/api-keys/disable"];

        for path in ["/", "/vault", "/recover", &link].into_iter().chain(forms) {
            let page = browser.clone().open(path).await;
            let needs_account = path.starts_with("/account") || path == "/step-up";
            let offers_sign_in = needs_account && page.has_form("/forms/session/begin");
            assert!(page.status == 200 || offers_sign_in, "{path}, {cookie:?}: {}", page.text());
            app.advance(3);
        }

        let mut browser = browser;
        let page = browser.open(&link).await;
        browser.submit(&page, "/forms/not-me", &[]).await.page(200, "Everyone has been signed out");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn not_me_form_succeeds_after_session_is_revoked() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut victim = signed_in(&app, ADA).await;
    let page = victim.open(&emailed_link(&app, ADA, "account was created").await).await;
    signed_in(&app, ADA).await.post_form(forms::END_OTHERS, &[]).await;
    victim.submit(&page, "/forms/not-me", &[]).await.page(200, "Everyone has been signed out");
}

#[tokio::test(flavor = "multi_thread")]
async fn not_me_link_works_in_a_network_that_may_start_no_session() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut thief = signed_in(&app, ADA).await;
    let link = emailed_link(&app, ADA, "account was created").await;
    while app.services().identity.sessions.begin(Network::LOCAL, &[]).await.is_ok() {}
    let mut victim = app.browser();
    assert_eq!(victim.get("/recover").await.status, 429);

    let page = victim.open(&link).await;
    victim.post(&page, "/forms/not-me", &[]).await.page(200, "Everyone has been signed out");
    assert_eq!(thief.get("/account").await.status, 401);
}

#[tokio::test(flavor = "multi_thread")]
async fn not_me_form_works_on_a_page_that_was_open_for_hours() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut victim = signed_in(&app, ADA).await;
    let page = victim.open(&emailed_link(&app, ADA, "account was created").await).await;
    app.advance(2 * 3600);
    victim.submit(&page, "/forms/not-me", &[]).await.page(200, "Everyone has been signed out");
}

#[tokio::test(flavor = "multi_thread")]
async fn previous_email_address_can_be_restored_in_any_session_state() {
    for cookie in COOKIES {
        let app = TestApp::open(Backend::Embedded).await;
        let mut owner = Owner::sign_up(&app, ADA).await;
        app.advance(30);
        owner.browser.post_form(forms::ADDRESS_SEND, &[("address", GRACE)]).await;
        owner.browser.post_form(forms::ADDRESS_CHECK, &[("code", &wait_for_code(&app, GRACE, 0).await)]).await;
        let mut browser = with_cookie(&app, &owner, GRACE, cookie).await;

        let page = open_report(&mut browser, &emailed_link(&app, ADA, "was changed").await).await;
        assert!(!page.text().contains("Restore address"), "the report comes first");

        let page = browser.submit(&page, "/forms/not-me", &[]).await;
        let page = browser.submit(&page, "/forms/not-me/restore", &[]).await;
        let account = testkit::account::pass_totp_step(&mut browser, &page, &owner.next_code(&app)).await;
        assert!(account.path == "/account" && account.text().contains(ADA), "{cookie:?}: {}", account.text());
        assert!(account.text().contains("Your email address has been restored."), "{}", account.text());
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn report_page_names_a_recovery_code() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut owner = Owner::sign_up(&app, ADA).await;
    let codes = testkit::account::new_recovery_codes(&mut owner.browser).await;
    owner.browser.post_form("/forms/step-up/recovery", &[("code", &codes[0])]).await;

    let page = open_report(&mut app.browser(), &emailed_link(&app, ADA, "recovery code was used").await).await;

    assert_eq!(page.texts("dd strong"), ["A recovery code was used"]);
}

#[tokio::test(flavor = "multi_thread")]
async fn pasted_link_survives_a_change_of_language_and_its_ticket_enters_no_url() {
    let app = TestApp::open(Backend::Embedded).await;
    signed_in(&app, ADA).await;
    let link = emailed_link(&app, ADA, "account was created").await;
    let (path, ticket) = link.split_once("#ticket=").expect("a ticket after the #");

    for link in [link.clone(), link.replace('#', "?")] {
        let mut browser = app.browser();
        let page = browser.get(&link).await;
        page.page(200, "Open your link");
        assert!(!page.body.contains(ticket));

        let opened = browser.post(&page, "/forms/link", &[("link", &format!("{}{link}", app.origin))]).await;
        let url = opened.location().expect("a redirect");
        assert!(url.starts_with(path) && !url.contains(ticket), "{url}");

        let page = browser.follow(opened).await;
        let switched = browser.post_form("/forms/language", &[("language", "de"), ("page", &url)]).await;
        assert_eq!(page.form("/forms/language"), [("page".to_owned(), url)]);
        browser.follow(switched).await.page(200, "Waren Sie das?");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn tab_never_shows_another_link_or_the_result_of_another_report() {
    let app = TestApp::open(Backend::Embedded).await;
    signed_in(&app, ADA).await;
    signed_in(&app, GRACE).await;
    let adas = emailed_link(&app, ADA, "account was created").await;
    let graces = emailed_link(&app, GRACE, "account was created").await;
    let mut browser = app.browser();
    let first_tab = browser.post_form("/forms/link", &[("page", "/not-me"), ("link", &adas)]).await;

    let second_tab = browser.open(&graces).await;
    browser.follow(first_tab).await.page(200, "Open your link");

    browser.submit(&second_tab, "/forms/not-me", &[]).await.page(200, "Everyone has been signed out");
    browser.get(&adas).await.page(200, "Open your link");
    browser.open(&adas).await.page(200, "Was this you?");
}

#[tokio::test(flavor = "multi_thread")]
async fn link_form_leads_only_to_pages_of_the_portal() {
    let app = TestApp::open(Backend::Embedded).await;

    for page in ["//evil.example", "https://evil.example/", "/not-me?ticket=a", ""] {
        let response = app.browser().post_form("/forms/link", &[("page", page), ("link", "a")]).await;
        assert!(response.location().is_some_and(|url| url.starts_with("/?id=")), "{response:?}");
    }
}
