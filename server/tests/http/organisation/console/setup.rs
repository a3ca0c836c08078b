//! The pages behind a set-up link.

use postern_testing::Authenticator;
use postern_web::ui::path::Page;
use reqwest::Method;
use testkit::account::{ADA, GRACE, is_signed_in, signed_in};
use testkit::app::{Backend, TestApp};
use testkit::browser::{Browser, TestResponse};
use testkit::on_each_store;

const DETAILS: &str = "/forms/setup/details";
const PASSKEY: &str = "/forms/setup/passkey";
const NEEDS_LINK: &str = "You need a valid set-up link";

/// Returns the path and the ticket of a new link.
pub async fn issue_link(app: &TestApp) -> String {
    let services = app.services();
    let link = services
        .organisation
        .setup
        .issue_link(services.admin.actor())
        .await
        .expect("a store")
        .expect("no administrator");
    link.url.expose().strip_prefix(&app.origin).expect("a link to the portal").to_owned()
}

/// Opens a link and submits the first step. Returns the page of the second.
async fn enter_details(browser: &mut Browser, link: &str, address: &str) -> TestResponse {
    let page = browser.open(link).await;
    browser.submit(&page, DETAILS, &[("display_name", "Ada Okafor"), ("address", address)]).await
}

/// Requests the options for the authenticator, as the script of `page` does.
async fn request_options(browser: &mut Browser, page: &TestResponse) -> TestResponse {
    let url = page.attribute("form[data-ceremony]", "data-options").expect("a passkey form");
    let request = browser.request(Method::POST, &url).json(&serde_json::json!({}));
    browser.send(browser.with_browser_headers(request, &page.path)).await
}

async fn create_passkey(browser: &mut Browser, page: &TestResponse) -> String {
    let options = request_options(browser, page).await.expect(200);
    Authenticator::new(1).create(&options, &browser.origin, |_| {}).to_string()
}

/// Submits the second step, and returns the response without following it.
async fn add_passkey(browser: &mut Browser, page: &TestResponse) -> TestResponse {
    let answer = create_passkey(browser, page).await;
    browser.post(page, PASSKEY, &[("answer", &answer)]).await
}

on_each_store! {
    mod redis;

    async fn link_leads_to_the_checklist_of_a_closed_portal_without_a_sign_in(backend: Backend) {
        let settings = [
            ("POSTERN_SIGN_UP", "closed"),
            ("POSTERN_REQUIRE_SECOND_FACTOR", "true"),
            ("POSTERN_FEATURES_WALKTHROUGH", "off"),
            ("POSTERN_PORTAL_FRONT", "sign-in"),
        ];
        let app = TestApp::with(backend, &settings).await;
        let link = issue_link(&app).await;
        app.browser().open(&link).await.page(200, "Create the first administrator");
        let mut ada = app.browser();
        let page = enter_details(&mut ada, &link, ADA).await;
        let visitor_id = ada.session_id().to_owned();
        let codes = add_passkey(&mut ada, &page).await;
        assert_eq!(codes.texts("#codes code").len(), 10);
        assert_ne!(ada.session_id(), visitor_id);
        assert!(!ada.cookies.contains_key("postern-link"));

        let overview = ada.submit(&codes, testkit::account::forms::KEEP_CODES, &[]).await;
        overview.page(200, "Overview");
        assert_eq!(overview.texts(".checklist").len(), 1);
        app.browser().open(&link).await.page(200, NEEDS_LINK);
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn ticket_moves_into_a_cookie_and_appears_in_no_page() {
    let app = TestApp::https(Backend::Embedded).await;
    let link = issue_link(&app).await;
    let (_, ticket) = link.split_once('=').expect("a ticket");
    let mut browser = app.browser();

    browser.open(&link).await;
    assert_eq!(browser.cookies["__Host-postern-link"], ticket);

    let first = browser.open(postern_setup::paths::SETUP.path()).await;
    let second = enter_details(&mut browser, &link, ADA).await;
    assert!(!first.body.contains(ticket) && !second.body.contains(ticket));
}

#[tokio::test(flavor = "multi_thread")]
async fn first_step_shows_the_state_of_the_server() {
    let app = TestApp::https(Backend::Embedded).await;
    let checks = app.browser().open(&issue_link(&app).await).await.texts(".setup-check.positive").concat();
    for text in ["Passkeys will belong to door.example.org", "No accounts yet", "Mail server is set up"] {
        assert!(checks.contains(text), "{checks}");
    }

    let app = TestApp::open(Backend::Embedded).await;
    signed_in(&app, GRACE).await;
    let page = app.browser().open(&issue_link(&app).await).await;
    assert!(page.texts(".setup-check.warning").concat().contains("Address does not use HTTPS"));
    assert!(page.texts(".setup-checks").concat().contains("1 account"));
}

#[tokio::test(flavor = "multi_thread")]
async fn stranger_sees_the_same_page_whether_a_link_or_an_administrator_exists() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut stranger = app.browser();
    let before = stranger.open(postern_setup::paths::SETUP.path()).await;
    before.page(200, NEEDS_LINK);
    assert!(before.text().contains("postern setup-link"));

    let link = issue_link(&app).await;
    for path in ["/setup", "/setup#ticket=%00", "/setup/passkey"] {
        assert_eq!(stranger.open(path).await.texts("main"), before.texts("main"), "{path}");
    }
    let refused = stranger.post_form(DETAILS, &[("display_name", "Eve"), ("address", GRACE)]).await;
    assert_eq!(stranger.follow(refused).await.texts("main"), before.texts("main"));

    let mut ada = app.browser();
    let page = enter_details(&mut ada, &link, ADA).await;
    add_passkey(&mut ada, &page).await.page(200, "recovery codes");
    assert_eq!(stranger.open(postern_setup::paths::SETUP.path()).await.texts("main"), before.texts("main"));
}

#[tokio::test(flavor = "multi_thread")]
async fn copy_of_the_session_cookie_cannot_go_on_without_the_link() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut ada = app.browser();
    let page = enter_details(&mut ada, &issue_link(&app).await, ADA).await;
    let answer = create_passkey(&mut ada, &page).await;
    let mut thief = app.browser();
    thief.set_session_id(ada.session_id());

    thief.open(Page::SETUP_PASSKEY.path()).await.page(200, NEEDS_LINK);
    assert_eq!(request_options(&mut thief, &page).await.status, 409);
    thief.submit(&page, PASSKEY, &[("answer", &answer)]).await.page(200, NEEDS_LINK);
}

#[tokio::test(flavor = "multi_thread")]
async fn administrator_whose_address_gives_no_user_name_chooses_one() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut browser = app.browser();
    let refused = enter_details(&mut browser, &issue_link(&app).await, "admin@example.org").await;
    assert_eq!(refused.attributes("[aria-invalid]", "name"), ["username"]);

    let page = browser.submit(&refused, DETAILS, &[("username", " Admin ")]).await;
    assert!(page.text().contains("User name: admin"));
    add_passkey(&mut browser, &page).await.page(200, "recovery codes");

    let account = app.services().admin.inspection().account(&"admin@example.org").await.expect("an account");
    assert_eq!(account.user_name, "admin");
}

#[tokio::test(flavor = "multi_thread")]
async fn refused_address_is_marked_and_going_back_shows_the_accepted_details() {
    let app = TestApp::open(Backend::Embedded).await;
    signed_in(&app, GRACE).await;
    let link = issue_link(&app).await;
    let mut browser = app.browser();
    let refused = enter_details(&mut browser, &link, GRACE).await;
    assert!(refused.flash_message().expect("a message").contains("This address already has an account"));
    assert_eq!(refused.attributes("[aria-invalid]", "value"), [GRACE]);

    browser.submit(&refused, DETAILS, &[("address", ADA)]).await.page(200, "Add a passkey");
    let back = browser.open(postern_setup::paths::SETUP.path()).await;
    assert_eq!(back.attributes("main input.input", "value"), ["Ada Okafor", ADA, ""]);
    assert_eq!(back.flash_message().filter(|note| note.contains("already has")), None);
}

#[tokio::test(flavor = "multi_thread")]
async fn tab_gets_no_options_after_another_tab_has_changed_the_details() {
    let app = TestApp::open(Backend::Embedded).await;
    let link = issue_link(&app).await;
    let mut browser = app.browser();
    let first_tab = enter_details(&mut browser, &link, GRACE).await;
    let second_tab = enter_details(&mut browser, &link, ADA).await;
    assert_eq!(request_options(&mut browser, &first_tab).await.status, 409);
    assert_eq!(request_options(&mut browser, &second_tab).await.expect(200)["publicKey"]["user"]["name"], ADA);
}

#[tokio::test(flavor = "multi_thread")]
async fn link_that_expires_between_steps_asks_for_a_new_one_which_then_works() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut browser = app.browser();
    let page = enter_details(&mut browser, &issue_link(&app).await, ADA).await;
    app.advance(29 * 60);
    let answer = create_passkey(&mut browser, &page).await;
    app.advance(60);
    browser.submit(&page, PASSKEY, &[("answer", &answer)]).await.page(200, NEEDS_LINK);

    let page = enter_details(&mut browser, &issue_link(&app).await, ADA).await;
    assert_eq!(page.texts("#refusal"), Vec::<String>::new());
    add_passkey(&mut browser, &page).await.page(200, "recovery codes");
}

#[tokio::test(flavor = "multi_thread")]
async fn repeated_submission_shows_the_same_codes_and_later_says_where_to_get_new_ones() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut browser = app.browser();
    let page = enter_details(&mut browser, &issue_link(&app).await, ADA).await;
    let answer = create_passkey(&mut browser, &page).await;
    let mut double_click = browser.clone();
    let codes = browser.post(&page, PASSKEY, &[("answer", &answer)]).await.texts("#codes code");
    assert_eq!(codes.len(), 10);
    assert_eq!(double_click.post(&page, PASSKEY, &[("answer", &answer)]).await.texts("#codes code"), codes);
    double_click.open(Page::ADMIN.path()).await.page(200, "Overview");

    let back = browser.open(Page::SETUP_PASSKEY.path()).await;
    back.page(200, "You are an administrator");
    assert_eq!(back.attributes("main a", "href"), [Page::ADMIN.path(), Page::SECURITY.path()]);
}

#[tokio::test(flavor = "multi_thread")]
async fn browser_of_another_account_is_told_and_signed_out_only_by_a_valid_passkey() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut browser = signed_in(&app, GRACE).await;
    let earlier_id = browser.session_id().to_owned();
    let page = enter_details(&mut browser, &issue_link(&app).await, ADA).await;
    assert!(page.text().contains(&format!("This browser is signed in as {GRACE}")), "{}", page.text());
    let options = request_options(&mut browser, &page).await.expect(200);
    let mut without_pin = Authenticator { verifies_user: false, ..Authenticator::new(2) };
    let answer = without_pin.create(&options, &browser.origin, |_| {}).to_string();
    let page = browser.submit(&page, PASSKEY, &[("answer", &answer)]).await;
    assert!(
        page.texts("#refusal").concat().contains("can’t be used for an administrator’s passkey"),
        "{}",
        page.text()
    );
    assert!(is_signed_in(&browser, &earlier_id).await);

    let codes = add_passkey(&mut browser, &page).await;
    assert!(codes.header("clear-site-data").is_some());
    assert!(!is_signed_in(&browser, &earlier_id).await);
    assert!(browser.open(Page::PROFILE.path()).await.text().contains(ADA));
}
