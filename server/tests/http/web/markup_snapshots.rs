//! The markup of a dozen real pages, so that a change to a shared component shows in a review.

use postern_core::model::Role;
use testkit::account::{GRACE, signed_in};
use testkit::app::{Backend, TestApp};
use testkit::browser::TestResponse;
use testkit::visit::visitor;

use crate::organisation::admin_api::roles::sign_in_admin;

/// Returns the `<main>` element with one block on each line, without images and without what differs between runs.
fn main_element(app: &TestApp, page: &TestResponse) -> String {
    const BLOCKS: [&str; 11] =
        ["<p", "<h", "<div", "<li", "<form", "<input", "<button", "<section", "<label", "<dt", "<tr"];

    let html = page.body_without_token().replace(&app.origin, "ORIGIN");
    let main = &html[html.find("<main").expect("<main>")..html.find("</main>").expect("</main>")];
    let parts = main.split("<svg").map(|part| part.split_once("</svg>").map_or(part, |(_, rest)| rest));
    let main = parts.collect::<Vec<_>>().join("<svg/>");
    BLOCKS.iter().fold(main, |html, tag| html.replace(tag, &format!("\n{tag}")))
}

#[tokio::test]
async fn pages_match_their_snapshots() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut pages = Vec::new();

    let mut browser = visitor(&app).await;
    for path in ["/", "/email-code", "/totp", "/hotp", "/sign-in", "/nowhere"] {
        pages.push(browser.open(path).await);
    }
    let mut browser = signed_in(&app, GRACE).await;
    for path in ["/account/profile", "/account/delete"] {
        pages.push(browser.open(path).await);
    }
    let page = browser.open("/account/address").await;
    pages.push(browser.submit(&page, "/forms/account/address/send", &[("address", GRACE)]).await);

    let mut browser = sign_in_admin(&app, Some(Role::Administrator)).await;
    for path in ["/admin/people/invite", "/admin/applications/new/radius"] {
        pages.push(browser.open(path).await);
    }
    let page = browser.open("/admin/groups/new").await;
    pages.push(browser.submit(&page, "/forms/admin/groups/create", &[("name", "a b")]).await);

    insta::with_settings!({ prepend_module_to_snapshot => false, omit_expression => true }, {
        for page in pages {
            insta::assert_snapshot!(format!("page{}", page.path.replace('/', "-")), main_element(&app, &page));
        }
    });
}
