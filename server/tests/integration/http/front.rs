//! The front page, the navigation that every page has, and what search engines and messengers are told.

use testkit::app::{Backend, TestApp};
use testkit::browser::Answer;

/// As operators have it unless they choose otherwise.
async fn usual_portal() -> TestApp {
    TestApp::with(Backend::Embedded, &[("POSTERN_PORTAL_FRONT", ""), ("POSTERN_PORTAL_NAME", "Castle")]).await
}

fn links(page: &Answer, of: &str) -> Vec<(String, String)> {
    let selector = format!("{of} a");
    page.texts(&selector).into_iter().zip(page.attributes(&selector, "href")).collect()
}

#[tokio::test(flavor = "multi_thread")]
async fn front_page_says_what_the_portal_is_for_and_leads_to_sign_in_and_walkthrough() {
    let app = usual_portal().await;
    let mut browser = app.browser();
    let page = browser.get("/").await;
    page.page(200, "Castle");
    assert!(page.text().contains("Castle protects your account with a second factor, such as an authenticator app or a security key, so that a stolen password or mailbox is not enough to sign in."), "{}", page.text());
    let expected = [("Sign in", "/sign-in"), ("Try it without an account", "/try")];
    assert_eq!(links(&page, "main"), expected.map(|(label, path)| (label.to_owned(), path.to_owned())));
    browser.get("/try").await.page(200, "Four ways to prove it’s you");
}

#[tokio::test(flavor = "multi_thread")]
async fn front_page_is_the_walkthrough_where_the_operator_says_so() {
    let app = TestApp::with(Backend::Embedded, &[("POSTERN_PORTAL_FRONT", "walkthrough")]).await;
    app.browser().get("/").await.page(200, "Four ways to prove it’s you");
}

#[tokio::test(flavor = "multi_thread")]
async fn navigation_is_the_same_on_every_page() {
    let app = usual_portal().await;
    let mut browser = app.browser();
    let expected = [("Walkthrough", "/try"), ("Vault", "/vault"), ("Quorum", "/quorum"), ("API", "/clients")]
        .map(|(label, path)| (label.to_owned(), path.to_owned()));
    for (path, account) in
        [("/", "/sign-in"), ("/totp", "/sign-in"), ("/vault", "/sign-in"), ("/quorum", "/account"), ("/no", "/account")]
    {
        let page = browser.get(path).await;
        assert_eq!(links(&page, ".nav-row"), expected, "{path}");
        assert_eq!(links(&page, ".nav-menu"), expected, "{path}");
        assert_eq!(page.attributes(".nav-person a", "href"), [account], "{path}");
        assert!(page.attributes(".footer a", "href").contains(&"/api/docs".to_owned()), "{path}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn title_says_first_that_something_was_refused() {
    let app = usual_portal().await;
    let mut browser = app.browser();
    let page = browser.get("/email-code").await;
    assert_eq!(page.texts("title"), ["Email code \u{b7} Castle"]);
    let page = browser.submit(&page, "/forms/email-code/send", &[("address", "ada")]).await;
    assert_eq!(page.texts("title"), ["Error: Email code \u{b7} Castle"]);
    assert_eq!(page.attributes("[autofocus]", "id")[0], "refusal", "it takes the focus");
}

#[tokio::test(flavor = "multi_thread")]
async fn another_host_gets_a_page_that_loads_nothing() {
    let app = usual_portal().await;
    let mut browser = app.browser();
    browser.origin = "http://evil.example".to_owned();
    let page = browser.get("/totp").await;
    page.page(421, "This portal has a different address");
    assert!(page.text().contains(&format!("This portal answers at {}.", app.origin)), "{}", page.text());
    assert!(page.texts("link, script, img, form").is_empty(), "{}", page.body);
}

#[tokio::test(flavor = "multi_thread")]
async fn search_engines_may_list_the_front_page_alone() {
    let app = usual_portal().await;
    let robots = app.browser().get("/robots.txt").await;
    assert_eq!((robots.status, robots.header("content-type")), (200, Some("text/plain; charset=utf-8")));
    assert!(robots.body.contains("Allow: /$\n") && robots.body.contains("Disallow: /\n"));
    let page = app.browser().get("/").await;
    let picture = page.attributes("meta[property='og:image']", "content").concat();
    let path = picture.strip_prefix(&app.origin).expect("it is ours");
    assert_eq!(app.browser().get(path).await.header("content-type"), Some("image/png"));
}
