//! Signing in to the demo's sample company, opening its applications, and resetting it.

use postern_admin::AccountQuery;
use postern_core::model::EmailAddress;
use postern_identity::audit::Actor;
use testkit::account::forms;
use testkit::app::{Backend, TestApp};
use testkit::browser::{Browser, TestResponse};
use testkit::visit::{ADDRESS, assert_shows, enrol_totp, visitor};
use testkit::{on_each_store, wait};

use crate::organisation::sso::oidc::client::{LEVELS, click, destination, navigate};
use crate::walkthrough::devices::{enrol, shown_code, verify_email};

const EMPLOYEE: &str = "/forms/sample-company/employee";
pub const CONSOLE: &str = "/forms/sample-company/console";
const LEAVE: &str = "/forms/sample-company/leave";
const RESET: &str = "/forms/sample-company/reset";
const DEMO_KEY: &str = "/forms/step-up/demo-key";
const SIGN_IN_DEMO_KEY: &str = "/forms/sign-in/demo-key";
const ZOE: &str = "zoe@alder-finch.example";
const HELLO: &str = "Hello, Zoë Martin";

async fn enter(browser: &mut Browser, form: &str) -> TestResponse {
    let page = browser.open("/sample-company").await;
    browser.submit(&page, form, &[]).await
}

async fn reset(browser: &mut Browser) -> TestResponse {
    let page = browser.open("/sample-company/reset").await;
    browser.submit(&page, RESET, &[]).await
}

/// Follows a response that leads back to an application. Returns any other response unchanged.
async fn arrive(browser: &mut Browser, response: TestResponse) -> TestResponse {
    match destination(&response) {
        Some(url) => navigate(browser, &url).await,
        None => response,
    }
}

async fn open_tile(browser: &mut Browser, slug: &str) -> TestResponse {
    let home = browser.open("/account").await;
    let response = click(browser, &home, &format!("a.tile[href*='id={slug}&']")).await;
    arrive(browser, response).await
}

/// Opens Payroll, and passes its step-up with the button of the demo authenticator.
async fn open_payroll(browser: &mut Browser) -> TestResponse {
    let step_up = open_tile(browser, "payroll").await;
    assert!(step_up.path.starts_with("/step-up"), "{}", step_up.path);
    let step_up = browser.submit(&step_up, "/forms/step-up/switch", &[("kind", "hotp")]).await;
    let code = step_up.attribute(".demo-panel button[name=answer]", "value").expect("a code beside the form");
    let response = browser.submit(&step_up, "/forms/step-up/hotp", &[("code", &code)]).await;
    arrive(browser, response).await
}

async fn figures(browser: &mut Browser) -> Vec<String> {
    enter(browser, CONSOLE).await.texts(".figure strong")
}

on_each_store! {
    async fn employee_opens_applications_of_every_level_without_a_device(backend: Backend) {
        let app = TestApp::demo(backend).await;
        let mut browser = app.browser();
        let home = enter(&mut browser, EMPLOYEE).await;
        assert_eq!(home.texts(".tile-name"), ["Banking", "Canteen", "Chat", "Domain registrar", "Expenses", "Office supplies", "Payroll", "Reports", "Wiki"]);
        let wiki = open_tile(&mut browser, "wiki").await;
        wiki.page(200, HELLO);
        assert_shows(&wiki, "You signed in at level 2");
        let payroll = open_payroll(&mut browser).await;
        payroll.page(200, HELLO);
        assert_shows(&payroll, "pay run");
        open_tile(&mut browser, "chat").await.page(200, HELLO);

        let step_up = open_tile(&mut browser, "banking").await;
        assert!(step_up.texts("button.method, form.ceremony").is_empty(), "only the demo key can answer");
        let response = browser.submit(&step_up, DEMO_KEY, &[]).await;
        assert_shows(&arrive(&mut browser, response).await, "You signed in at level 3");

        let codes = browser.post_form(forms::NEW_CODES, &[]).await;
        assert!(codes.texts("title").concat().contains("Alder & Finch"), "{codes:?}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn one_browser_is_both_employee_and_administrator() {
    let app = TestApp::demo(Backend::Embedded).await;
    let mut browser = app.browser();

    let overview = enter(&mut browser, CONSOLE).await;
    assert_eq!(overview.texts(".overview .item-title"), ["3 people have no second factor"]);
    assert_eq!(overview.texts(".overview .empty"), Vec::<String>::new());

    let home = enter(&mut browser, EMPLOYEE).await;
    for page in [&overview, &home] {
        assert_eq!(page.texts(".demo a[href='/sample-company']"), ["Sample company"]);
    }
    browser.open("/admin").await.page(200, "Overview");
    open_tile(&mut browser, "wiki").await.page(200, HELLO);
}

#[tokio::test(flavor = "multi_thread")]
async fn overview_offers_the_reset_once_the_history_is_old() {
    let app = TestApp::demo(Backend::Embedded).await;
    let mut browser = app.browser();
    let link = ".overview a[href='/sample-company/reset']";
    assert_eq!(enter(&mut browser, CONSOLE).await.texts(link), Vec::<String>::new());
    app.advance(31 * 86_400);
    assert_eq!(enter(&mut browser, CONSOLE).await.texts(link), ["Reset the sample company"]);
}

#[tokio::test(flavor = "multi_thread")]
async fn visitor_keeps_their_language_as_the_employee() {
    let app = TestApp::demo(Backend::Embedded).await;
    let mut browser = app.browser();
    browser.post_form("/forms/language", &[("language", "de"), ("page", "/")]).await;
    assert_eq!(enter(&mut browser, EMPLOYEE).await.attributes("html", "lang"), ["de"]);
}

#[tokio::test(flavor = "multi_thread")]
async fn walkthrough_and_own_session_end_only_after_a_confirmation() {
    let app = TestApp::demo(Backend::Embedded).await;
    let mut walker = visitor(&app).await;
    enrol(&mut walker, "/totp").await;
    let mut owner = visitor(&app).await;
    verify_email(&mut owner, "/sign-in").await;

    for (mut browser, warning, name) in
        [(walker, "This ends your walkthrough", "Zoë Martin"), (owner, ADDRESS, "Zoë Martin 2")]
    {
        let before = browser.api_get("/session").await.expect(200);
        enter(&mut browser, CONSOLE).await.page(200, "Overview");
        let question = enter(&mut browser, EMPLOYEE).await;
        question.page(200, "Sign in as Zoë Martin?");
        assert_shows(&question, warning);
        assert_eq!(browser.api_get("/session").await.expect(200), before);
        assert_eq!(browser.submit(&question, EMPLOYEE, &[]).await.texts(".account-name"), [name]);
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn changed_employee_is_reported_until_a_reset() {
    let app = TestApp::demo(Backend::Embedded).await;
    let admin = &app.services().organisation.management;
    let mut browser = app.browser();
    enter(&mut browser, EMPLOYEE).await;
    let mut assert_reported = async || {
        let page = enter(&mut browser, EMPLOYEE).await;
        assert!(page.flash_message().is_some_and(|note| note.contains("The employee cannot sign in")), "{page:?}");
        assert_eq!(page.texts("a[href='/sample-company/reset']"), ["Reset the sample company"]);
    };
    admin.accounts().disable(&ZOE).await.expect("an account");
    assert_reported().await;
    admin.accounts().enable(&ZOE).await.expect("an account");
    admin.accounts().reset_factors(&ZOE).await.expect("an account");
    assert_reported().await;
    admin.accounts().delete(&ZOE).await.expect("an account");
    assert_reported().await;

    reset(&mut browser).await;
    enter(&mut browser, EMPLOYEE).await;
    open_payroll(&mut browser).await.page(200, HELLO);
}

#[tokio::test(flavor = "multi_thread")]
async fn own_account_signs_in_to_a_sample_application_steps_up_and_signs_out() {
    let app = TestApp::demo(Backend::Embedded).await;
    app.services().organisation.sample_company.create().await.expect("a company");
    let mut browser = app.browser();
    let page = navigate(&mut browser, "/sample-application?id=canteen&sign-in").await;
    let page = browser.submit(&page, forms::SEND, &[("address", ADDRESS)]).await;
    let code = page.texts(".demo-panel .digits").concat().replace(|c: char| !c.is_ascii_digit(), "");
    let back = browser.submit(&page, forms::CHECK, &[("code", &code)]).await;
    let page = arrive(&mut browser, back).await;
    page.page(200, "Hello, ada.byron");
    assert_shows(&page, LEVELS[0]);

    let level_2 = "a[href$='level%3A2']";
    click(&mut browser, &page, level_2).await.page(200, "Add a passkey");
    enrol_totp(&app, &mut browser).await;
    // Only the employee has a demo key, so the level stays 2.
    assert!(!browser.open("/step-up").await.has_form(DEMO_KEY));
    browser.post_form(DEMO_KEY, &[]).await;
    let back = click(&mut browser, &page, level_2).await;
    let page = arrive(&mut browser, back).await;
    assert_shows(&page, LEVELS[1]);
    assert_shows(&page, r#"["mfa","otp"]"#);

    let back = click(&mut browser, &page, "a[href^='/oidc/logout']").await;
    arrive(&mut browser, back).await.page(200, "You are not signed in here");
    assert_eq!(browser.open("/account").await.path, "/sign-in");

    app.services().organisation.management.applications().remove("Canteen").await.expect("an application");
    assert_shows(&browser.open("/sample-application?id=canteen").await, "This sample application was deleted");
}

#[tokio::test(flavor = "multi_thread")]
async fn sample_application_accepts_a_different_account() {
    let app = TestApp::demo(Backend::Embedded).await;
    let mut browser = app.browser();
    enter(&mut browser, EMPLOYEE).await;
    let request = browser.get("/sample-application?id=canteen&sign-in").await.location().expect("a redirect");
    let choice = navigate(&mut browser, &format!("{request}&prompt=select_account")).await;

    let page = browser.submit(&choice, "/forms/oidc/switch-account", &[]).await;
    let page = browser.submit(&page, forms::SEND, &[("address", ADDRESS)]).await;
    let back = browser.submit(&page, forms::CHECK, &[("code", &shown_code(&page).expect("an email"))]).await;

    arrive(&mut browser, back).await.page(200, "Hello, ada.byron");
}

#[tokio::test(flavor = "multi_thread")]
async fn sample_application_refuses_the_code_of_somebody_else() {
    let app = TestApp::demo(Backend::Embedded).await;
    let mut employee = app.browser();
    enter(&mut employee, EMPLOYEE).await;
    let mut url = "/sample-application?id=canteen&sign-in".to_owned();
    while !url.contains("&code=") {
        let response = employee.get(url.trim_start_matches(app.origin.as_str())).await;
        url = destination(&response).expect("a redirect");
    }

    let page = navigate(&mut app.browser(), &url).await;

    page.page(200, "You are not signed in here");
}

#[tokio::test(flavor = "multi_thread")]
async fn looking_at_pages_creates_nothing() {
    let app = TestApp::demo(Backend::Embedded).await;
    let mut browser = app.browser();

    for path in ["/sample-company", "/sample-company/employee", "/sample-application?id=wiki&sign-in"] {
        browser.open(path).await.page(200, "Alder & Finch");
    }
    assert!(browser.open("/admin").await.has_form(CONSOLE));
    assert_eq!(
        app.services().admin.inspection().accounts(&AccountQuery::default(), None).await.expect("a list").total,
        0
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn real_portal_has_no_sample_company() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut browser = visitor(&app).await;

    for path in ["/sample-company", "/sample-company/reset", "/sample-application"] {
        assert_eq!(browser.get(path).await.status, 404, "{path}");
    }

    for form in [EMPLOYEE, CONSOLE, RESET, DEMO_KEY, SIGN_IN_DEMO_KEY] {
        assert_eq!(browser.post_form(form, &[]).await.status, 404, "{form}");
    }
}

mod slow {
    use std::collections::BTreeSet;

    use futures::future::join_all;

    use super::*;

    /// Finishes the walkthrough and opens three applications. Returns the name of the browser's employee.
    async fn follow_the_guide(mut browser: Browser) -> String {
        let front = browser.open("/").await;
        let page = browser.submit(&front, "/forms/email-code/start-demo", &[]).await;
        let code = shown_code(&page).expect("an email");
        browser
            .submit(&page, "/forms/email-code/check", &[("code", &code)])
            .await
            .page(200, "Your email address is confirmed");
        enrol(&mut browser, "/totp").await.page(200, "Your authenticator app works");
        enrol(&mut browser, "/hotp").await;
        let page = browser.open("/passkeys").await;
        browser.submit(&page, "/forms/passkeys/demo-key", &[]).await;
        browser.post_form("/forms/try/attacks", &[]).await;
        browser.open("/try/results").await.page(200, "3 of 8 attacks worked");

        let question = enter(&mut browser, EMPLOYEE).await;
        let home = browser.submit(&question, EMPLOYEE, &[]).await;
        let name = home.texts(".account-name").concat();
        assert_shows(&home, &format!("remove {name} from the group"));

        let hello = format!("Hello, {name}");
        open_tile(&mut browser, "wiki").await.page(200, &hello);
        open_payroll(&mut browser).await.page(200, &hello);
        let step_up = open_tile(&mut browser, "banking").await;
        let response = browser.submit(&step_up, DEMO_KEY, &[]).await;
        arrive(&mut browser, response).await.page(200, &hello);
        name
    }

    #[tokio::test(flavor = "multi_thread")]
    async fn thirty_browsers_at_one_ip_address_follow_the_guide_at_once() {
        let app = TestApp::demo(Backend::Embedded).await;

        let names = join_all((0..30).map(|_| Box::pin(follow_the_guide(app.browser())))).await;

        assert_eq!(BTreeSet::from_iter(names).len(), 30);
    }

    #[tokio::test(flavor = "multi_thread")]
    async fn walkthrough_after_the_employee_has_a_session_of_its_own() {
        let app = TestApp::demo(Backend::Embedded).await;
        let mut browser = app.browser();
        enter(&mut browser, EMPLOYEE).await;

        for step in ["/email-code", "/totp", "/hotp", "/passkeys"] {
            assert_eq!(browser.open(step).await.attributes("main form", "action"), [LEAVE], "{step}");
        }
        let front = browser.open("/").await;
        assert_eq!(front.texts(".door-step"), ["Start here", "Step 2", "Step 3", "Step 4"]);

        assert_eq!(browser.submit(&front, LEAVE, &[]).await.path, "/email-code");
        enrol(&mut browser, "/totp").await;

        // The same button in an older tab keeps the progress.
        browser.submit(&front, LEAVE, &[]).await;
        browser.open("/try/results").await.page(200, "You tried 1 of 4 sign-in methods");
    }

    #[tokio::test(flavor = "multi_thread")]
    async fn walkthrough_form_in_an_older_tab_asks_the_employee_to_sign_out() {
        let app = TestApp::demo(Backend::Embedded).await;
        let mut browser = app.browser();
        let mut tabs = Vec::new();
        for (step, form) in [("/email-code", "send"), ("/totp", "begin"), ("/hotp", "begin"), ("/passkeys", "register")]
        {
            tabs.push((browser.open(step).await, format!("/forms{step}/{form}")));
        }

        enter(&mut browser, EMPLOYEE).await;

        for (page, form) in tabs {
            assert_eq!(browser.submit(&page, &form, &[]).await.attributes("main form", "action"), [LEAVE], "{form}");
        }
    }

    #[tokio::test(flavor = "multi_thread")]
    async fn browser_is_the_same_employee_after_the_idle_hour() {
        let app = TestApp::demo(Backend::Embedded).await;
        let browser = &mut app.browser();

        enter(browser, EMPLOYEE).await;
        assert_eq!(enter(browser, EMPLOYEE).await.path, "/account");

        let stale = browser.open("/sample-company").await;
        app.advance(2 * 3600);
        assert_eq!(browser.submit(&stale, EMPLOYEE, &[]).await.path, "/account");
        open_payroll(browser).await.page(200, HELLO);
    }

    #[tokio::test(flavor = "multi_thread")]
    async fn invitation_is_in_the_outbox_of_the_administrator_only_and_can_be_accepted() {
        let app = TestApp::demo(Backend::Embedded).await;
        let mut browser = app.browser();
        enter(&mut browser, CONSOLE).await;
        let guest = "grace@elsewhere.example";
        browser.post_form("/forms/admin/invitations/invite", &[("address", guest), ("language", "en")]).await;

        wait::until("the invitation is delivered", async || browser.open("/outbox").await.text().contains(guest)).await;
        assert!(app.browser().open("/outbox").await.texts("article").is_empty());

        let outbox = browser.open("/outbox").await;
        let invitation = outbox.attribute("article a[href*='/invitation']", "href").expect("a link");
        let invitation = browser.open(invitation.trim_start_matches(&app.origin)).await;
        browser.submit(&invitation, "/forms/invitation", &[]).await.page(200, "Add a passkey");

        enrol(&mut browser, "/totp").await;
        let back = navigate(&mut browser, "/sample-application?id=canteen&sign-in").await;
        arrive(&mut browser, back).await.page(200, "Hello, grace");
    }

    #[tokio::test(flavor = "multi_thread")]
    async fn spare_token_is_confirmed_with_its_shown_codes_and_joins_the_demo_authenticator() {
        let app = TestApp::demo(Backend::Embedded).await;
        app.services().organisation.sample_company.create().await.expect("a company");
        let mut browser = visitor(&app).await;
        verify_email(&mut browser, "/sign-in").await;
        app.services()
            .organisation
            .management
            .hardware_tokens()
            .assign_free("AF-1004", &ADDRESS)
            .await
            .expect("a spare token");

        let page = browser.open("/account/hardware-token").await;
        assert_eq!(page.texts(".demo-panel .digits").len(), 2);
        browser.post(&page, "/forms/account/hardware-token", &[]).await;

        assert_shows(&browser.open("/phone").await, "AF-1004 (demo)");
    }

    #[tokio::test(flavor = "multi_thread")]
    async fn employee_signs_in_with_her_address_and_the_demo_key_in_a_new_browser() {
        let app = TestApp::demo(Backend::Embedded).await;
        app.services().organisation.sample_company.create().await.expect("a company");
        let mut browser = app.browser();

        let page = browser.open("/sign-in").await;
        let page = browser.submit(&page, forms::SEND, &[("address", ZOE)]).await;
        let code = shown_code(&page).expect("an email");
        let challenge = browser.submit(&page, forms::CHECK, &[("code", &code)]).await;

        assert_eq!(browser.submit(&challenge, SIGN_IN_DEMO_KEY, &[]).await.texts(".account-name"), ["Zoë Martin"]);
    }

    #[tokio::test(flavor = "multi_thread")]
    async fn reset_keeps_the_figures_and_signs_the_employee_out() {
        let app = TestApp::demo(Backend::Embedded).await;
        let mut browser = app.browser();
        enter(&mut browser, EMPLOYEE).await;
        let before = figures(&mut browser).await;

        assert_shows(&reset(&mut browser).await, "The sample company was reset");
        assert_eq!(browser.open("/account").await.path, "/sign-in");
        assert_eq!(figures(&mut browser).await, before);
        assert_shows(&browser.open("/admin/audit").await, "its history was deleted from the audit log");
    }

    #[tokio::test(flavor = "multi_thread")]
    async fn reset_deletes_the_api_keys_of_sample_people_only() {
        let app = TestApp::demo(Backend::Embedded).await;
        let services = app.services();
        services.organisation.sample_company.create().await.expect("a company");
        let owners = [ZOE, ADDRESS].map(|address| address.parse::<EmailAddress>().expect("an address"));
        for owner in &owners {
            services.mfa_api.create_for_admin(owner, &Actor::ANONYMOUS).await.expect("a key");
        }

        services.organisation.sample_company.reset().await.expect("a new company");

        for (owner, count) in owners.iter().zip([0, 1]) {
            assert_eq!(services.mfa_api.list_owned(owner).await.expect("a list").len(), count, "{owner}");
        }
    }
}
