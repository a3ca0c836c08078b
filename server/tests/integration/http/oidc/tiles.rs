//! Applications in "My applications" and in the demo.

use postern_app::applications::ApplicationFields;
use postern_core::testing::Authenticator;
use testkit::app::{Backend, TestApp};
use testkit::browser::{Browser, TestResponse};

use super::client::{Client, LEVELS, click, create_group, destination, navigate, portal, settings};
use crate::http::accounts::forms;
use crate::http::accounts_step_up::add_key;
use crate::http::helpers::{ADDRESS, enrol_totp};

#[track_caller]
fn assert_shows(page: &TestResponse, expected: &str) {
    assert!(page.text().contains(expected), "{expected:?} is not in {}", page.text());
}

#[tokio::test]
async fn my_applications_lists_those_with_a_start_page_that_admit_the_account() {
    let (app, _, mut browser) = portal().await;
    create_group(&app, "payroll").await;
    for fields in [
        ApplicationFields { url: Some("https://code.example.org/login".into()), level: Some(3), ..settings("Code") },
        ApplicationFields { who: Some(vec!["group:payroll".into()]), ..settings("Payroll") },
        ApplicationFields { redirect_uris: Some(vec!["app.immich:///callback".into()]), ..settings("Photos") },
    ] {
        Client::register(&app, fields).await;
    }
    let page = browser.open("/account").await;
    assert_eq!(page.texts(".tile-name"), ["Code", "Wiki"]);
    assert_eq!(page.attributes(".tile", "href"), ["/account/add/passkey", "https://wiki.example.org/"]);
    add_key(&mut browser, &mut Authenticator::new(1)).await;
    let page = browser.open("/account").await;
    assert_eq!(page.attributes(".tile", "href"), ["https://code.example.org/login", "https://wiki.example.org/"]);
}

#[tokio::test]
async fn sample_application_of_the_demo_shows_sign_in_step_up_and_sign_out() {
    let app = TestApp::demo(Backend::Embedded).await;
    let mut browser = app.browser();
    let go_back = async |browser: &mut Browser, response: &TestResponse| {
        navigate(browser, &destination(response).unwrap_or_else(|| panic!("{}", response.text()))).await
    };
    let front = browser.open("/").await;
    let start = click(&mut browser, &front, "a[href='/sample-application']").await;
    let page = click(&mut browser, &start, ".next-step a").await;
    let page = browser.submit(&page, forms::SEND, &[("address", ADDRESS)]).await;
    let code = page.texts(".demo-panel .digits").concat().replace(|c: char| !c.is_ascii_digit(), "");
    let back = browser.submit(&page, forms::CHECK, &[("code", &code)]).await;
    let page = go_back(&mut browser, &back).await;
    assert_shows(&page, LEVELS[0]);
    assert_shows(&page, ADDRESS);

    let level_2 = "a[href$='level%3A2']";
    click(&mut browser, &page, level_2).await.page(200, "Add a passkey");
    enrol_totp(&app, &mut browser).await;
    let back = click(&mut browser, &page, level_2).await;
    let page = go_back(&mut browser, &back).await;
    assert_shows(&page, LEVELS[1]);
    assert_shows(&page, r#"["mfa","otp"]"#);

    let back = click(&mut browser, &page, "a[href^='/oidc/logout']").await;
    assert_shows(&go_back(&mut browser, &back).await, "Sign in with OpenID Connect");
    assert_eq!(browser.open("/account").await.path, "/sign-in");
}
