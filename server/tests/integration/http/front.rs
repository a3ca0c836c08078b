//! The front page, navigation, `robots.txt` and link previews.

use testkit::app::{Backend, TestApp};
use testkit::browser::TestResponse;

/// Starts a portal with the default front page.
async fn default_portal() -> TestApp {
    TestApp::with(Backend::Embedded, &[("POSTERN_PORTAL_FRONT", ""), ("POSTERN_PORTAL_NAME", "Castle")]).await
}

fn links(page: &TestResponse, container: &str) -> Vec<(String, String)> {
    let selector = format!("{container} a");
    page.texts(&selector).into_iter().zip(page.attributes(&selector, "href")).collect()
}

#[tokio::test(flavor = "multi_thread")]
async fn front_page_describes_portal_and_links_to_sign_in_and_walkthrough() {
    let app = default_portal().await;
    let mut browser = app.browser();
    let page = browser.get("/").await;
    page.page(200, "Castle");
    assert!(page.text().contains("Castle protects your account with a passkey, an authenticator app or a security key, so that access to your mailbox is not enough to sign in."), "{}", page.text());
    let expected = [("Sign in", "/sign-in"), ("Try it without an account", "/try")];
    assert_eq!(links(&page, "main"), expected.map(|(label, path)| (label.to_owned(), path.to_owned())));
    browser.get("/try").await.page(200, "Four ways to prove it’s you");
}

#[tokio::test(flavor = "multi_thread")]
async fn front_page_shows_walkthrough_if_configured() {
    let app = TestApp::with(Backend::Embedded, &[("POSTERN_PORTAL_FRONT", "walkthrough")]).await;
    app.browser().get("/").await.page(200, "Four ways to prove it’s you");
}

#[tokio::test(flavor = "multi_thread")]
async fn tools_are_in_the_navigation_only_where_the_walkthrough_is_the_front_page() {
    let tools = |walkthrough: &str| {
        [("Walkthrough", walkthrough), ("Vault", "/vault"), ("Quorum", "/quorum"), ("API keys", "/clients")]
            .map(|(label, path)| (label.to_owned(), path.to_owned()))
    };
    let organisation = default_portal().await;
    let showcase = TestApp::with(Backend::Embedded, &[("POSTERN_PORTAL_FRONT", "walkthrough")]).await;
    // Pages without a session cannot tell whether the user is signed in, so they have no account link.
    let sign_in = Some("/sign-in");
    for (path, account) in [("/", sign_in), ("/totp", sign_in), ("/vault", sign_in), ("/quorum", None)] {
        let page = showcase.browser().get(path).await;
        assert_eq!(links(&page, ".nav-row"), tools("/"), "{path}");
        assert_eq!(links(&page, ".nav-menu"), tools("/"), "{path}");
        assert_eq!(page.attributes(".nav-person a", "href"), account.as_slice(), "{path}");
        assert_eq!(page.attributes(".footer a", "href"), ["/api/docs"], "{path}");

        let page = organisation.browser().get(path).await;
        assert_eq!(links(&page, ".nav-row"), [], "{path}");
        assert!(links(&page, ".footer").starts_with(&tools("/try")), "{path}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn title_has_error_prefix_after_rejected_form() {
    let app = default_portal().await;
    let mut browser = app.browser();
    let page = browser.get("/email-code").await;
    assert_eq!(page.texts("title"), ["Email code \u{b7} Castle"]);
    let page = browser.submit(&page, "/forms/email-code/send", &[("address", "ada")]).await;
    assert_eq!(page.texts("title"), ["Error: Email code \u{b7} Castle"]);
    assert_eq!(page.attributes("[autofocus]", "id")[0], "refusal", "it takes the focus");
}

#[tokio::test(flavor = "multi_thread")]
async fn wrong_host_gets_421_page_without_subresources() {
    let app = default_portal().await;
    let mut browser = app.browser();
    browser.origin = "http://evil.example".to_owned();
    let page = browser.get("/totp").await;
    page.page(421, "This portal has a different address");
    assert!(page.text().contains(&format!("This portal answers at {}.", app.origin)), "{}", page.text());
    assert!(page.texts("link, script, img, form").is_empty(), "{}", page.body);
}

#[tokio::test(flavor = "multi_thread")]
async fn robots_txt_allows_only_front_page() {
    let app = default_portal().await;
    let robots = app.browser().get("/robots.txt").await;
    assert_eq!((robots.status, robots.header("content-type")), (200, Some("text/plain; charset=utf-8")));
    assert!(robots.body.contains("Allow: /$\n") && robots.body.contains("Disallow: /\n"));
    let page = app.browser().get("/").await;
    let picture = page.attributes("meta[property='og:image']", "content").concat();
    let path = picture.strip_prefix(&app.origin).expect("a same-origin URL");
    assert_eq!(app.browser().get(path).await.header("content-type"), Some("image/png"));
}
