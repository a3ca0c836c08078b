//! The invariants that the tests' browser checks on every page: that each can fail, and that every page is put to them.

use postern_core::model::Role;
use postern_web::ui::path::VAULT_MARKUP;
use reqwest::Method;
use testkit::account::{ADA, signed_in};
use testkit::app::{Backend, TestApp};
use testkit::browser::TestResponse;
use testkit::invariants::violations;
use testkit::portal::route_table;
use testkit::visit::visitor;

use crate::organisation::console::roles::{PAGES, PopulatedConsole};

#[tokio::test]
async fn each_invariant_catches_a_planted_fault() {
    let app = TestApp::open(Backend::Embedded).await;
    let page = app.browser().open("/sign-in").await;

    for (fault, invariant) in [
        ("<h1>Again</h1>", "one h1"),
        ("<script>alert(1)</script>", "no inline script"),
        (r#"<p onclick="go()">Go</p>"#, "no inline script"),
        (r#"<p id="page">Twice</p>"#, "unique IDs"),
        (r#"<p aria-describedby="nothing">Text</p>"#, "references to IDs"),
        (r#"<input name="nameless">"#, "a label"),
        ("<p>Hello {$name}</p>", "no untranslated message"),
        (r#"<p id="refusal" class="refused">No</p>"#, "a title"),
        (r#"<a class="button filled">One</a><a class="button filled">Two</a>"#, "at most one primary"),
        (r#"<form action="/search"></form>"#, "forms that can be submitted"),
        (r#"<form method="post" action="/forms/x"><button type="submit">Go</button></form>"#, "a submission token"),
        (r#"<label for="note">Note (optional)</label><input id="note" required>"#, "fields that behave"),
        (r#"<p class="share-body">Hidden</p>"#, "markup that translators"),
    ] {
        let body = page.body.replace("</main>", &format!("{fault}</main>"));
        let found = violations(&TestResponse { body, ..page.clone() });
        assert!(matches!(&found[..], [only] if only.starts_with(invariant)), "{fault}: {found:?}");
    }

    let body = page.body.replace(r#"<html lang="en""#, r#"<html lang="de""#);
    assert!(violations(&TestResponse { body, ..page }).concat().starts_with("no untranslated message"));
}

/// Returns the paths outside the APIs that answer a `GET`.
async fn page_paths(is_demo: bool) -> Vec<String> {
    let routes = route_table(is_demo).await.into_iter().filter(|(_, methods)| methods.contains(&Method::GET));
    let is_page = |path: &String| !["/api/", "/forms/", "/assets/"].iter().any(|prefix| path.starts_with(prefix));
    routes.map(|(path, _)| path).filter(is_page).collect()
}

#[tokio::test(flavor = "multi_thread")]
async fn every_page_is_translated_and_lets_somebody_who_is_signed_in_sign_out() {
    const SIGN_OUT: &str = "[action^='/forms/sign-out'], [action^='/forms/oidc/logout'], [href^='/sign-out']";
    let mut portal = PopulatedConsole::open(Some(Role::Administrator)).await;
    let mut paths = page_paths(false).await;
    paths.extend(PAGES.iter().map(|(url, _)| portal.fill_in(&format!("/admin{url}"))));

    for language in ["de", "fr"] {
        portal.browser.post_form("/forms/language", &[("language", language), ("page", "/")]).await;
        let (mut seen, mut without_sign_out) = (0, Vec::new());
        for path in &paths {
            let page = portal.browser.get(path).await;
            // A notice has no style sheet, and needs nothing from the session.
            if page.body.starts_with("<!DOCTYPE") && page.attribute("link[rel=stylesheet]", "href").is_some() {
                assert_eq!(page.attribute("html", "lang").as_deref(), Some(language), "{path}");
                without_sign_out.extend((page.status == 200 && page.texts(SIGN_OUT).is_empty()).then_some(path));
                seen += 1;
            }
        }
        assert!(seen > 80, "{seen}");
        assert_eq!(
            without_sign_out,
            ["/session-ended", "/sign-in/help", "/vault/offline"],
            "only these do not read the session"
        );
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn every_page_of_the_demo_is_translated() {
    let app = TestApp::demo(Backend::Embedded).await;
    let mut browser = visitor(&app).await;
    browser.post_form(crate::organisation::sample_company::CONSOLE, &[]).await;
    browser.post_form("/forms/language", &[("language", "de"), ("page", "/")]).await;

    for path in page_paths(true).await {
        let language = browser.get(&path).await.attribute("html", "lang");
        assert!(language.is_none_or(|language| language == "de"), "{path}");
    }
}

/// Unnamed fields cannot leak secrets if a form is submitted by accident.
#[tokio::test]
async fn vault_fields_have_no_name_and_only_the_secret_allows_autofill() {
    const FIELDS: &str = ":is(input, textarea, select):not([type=hidden])";
    let app = TestApp::open(Backend::Embedded).await;

    let mut browser = signed_in(&app, ADA).await;

    // The page's script inserts the markup of an open vault.
    let fragment = browser.open(VAULT_MARKUP).await.body;
    let page = browser.open("/vault").await;
    let page = TestResponse { body: page.body.replace("</main>", &format!("{fragment}</main>")), ..page };

    assert_eq!(violations(&page), [""; 0]);
    // The radio buttons for the format of an export need a name to form a group.
    assert!(page.attributes(FIELDS, "name").iter().all(|name| name == "format"));
    let autofill = page.attributes(FIELDS, "autocomplete");
    assert!(autofill.len() > 15 && autofill.len() == page.texts(FIELDS).len(), "{autofill:?}");
    assert!(autofill.iter().all(|kind| kind == "off" || kind == "current-password"), "{autofill:?}");
    assert_eq!(page.texts("form:not([method=dialog], [action^='/forms/']), form[method=dialog][action]"), [""; 0]);
}
