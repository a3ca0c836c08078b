//! Applications in "My applications".

use postern_applications::ApplicationFields;
use postern_testing::Authenticator;

use super::client::{Client, create_group, portal, settings};
use crate::sign_in::step_up::add_key;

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
