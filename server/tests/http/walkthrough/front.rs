//! The front page, the page about the installation, navigation, `robots.txt` and link previews.

use testkit::account::signed_in;
use testkit::app::{Backend, TestApp};
use testkit::browser::{Browser, TestResponse};

const SAMPLE_COMPANY_FORMS: [&str; 2] = ["/forms/sample-company/employee", "/forms/sample-company/console"];

/// Starts a portal with the default front page.
async fn default_portal() -> TestApp {
    TestApp::with(Backend::Embedded, &[("POSTERN_PORTAL_FRONT", "sign-in"), ("POSTERN_PORTAL_NAME", "Castle")]).await
}

fn links(page: &TestResponse, container: &str) -> Vec<(String, String)> {
    let selector = format!("{container} a");
    page.texts(&selector).into_iter().zip(page.attributes(&selector, "href")).collect()
}

fn owned(links: &[(&str, &str)]) -> Vec<(String, String)> {
    links.iter().map(|&(label, path)| (label.to_owned(), path.to_owned())).collect()
}

#[tokio::test(flavor = "multi_thread")]
async fn front_page_redirects_to_sign_in_by_default() {
    let app = default_portal().await;
    let mut browser = app.browser();
    let page = browser.open("/").await;
    assert_eq!(page.path, "/sign-in");
    assert_eq!(page.attributes(".footer a", "href"), ["/try", "/vault", "/quorum", "/api-keys"]);
    browser.get("/try").await.page(200, "Four ways to prove it’s you");
}

#[tokio::test(flavor = "multi_thread")]
async fn front_page_redirects_a_signed_in_user_to_their_applications() {
    let app = default_portal().await;
    let mut browser = signed_in(&app, "ada@example.org").await;
    assert_eq!(browser.open("/").await.path, "/account");
}

#[tokio::test(flavor = "multi_thread")]
async fn front_page_shows_walkthrough_if_configured() {
    let app = TestApp::with(Backend::Embedded, &[("POSTERN_PORTAL_FRONT", "walkthrough")]).await;
    app.browser().get("/").await.page(200, "Four ways to prove it’s you");
}

#[tokio::test(flavor = "multi_thread")]
async fn header_has_navigation_links_only_if_the_walkthrough_is_the_front_page() {
    let header = owned(&[("Walkthrough", "/"), ("Vault", "/vault"), ("Quorum", "/quorum"), ("API", "/api/docs")]);
    let organisation = default_portal().await;
    let showcase = TestApp::with(Backend::Embedded, &[("POSTERN_PORTAL_FRONT", "walkthrough")]).await;
    // Pages without a session cannot tell whether the user is signed in, so they have no account link.
    let sign_in = Some("/sign-in");
    for (path, account) in [("/try", sign_in), ("/totp", sign_in), ("/vault", sign_in), ("/quorum", None)] {
        let page = showcase.browser().get(path).await;
        assert_eq!(links(&page, ".nav-row"), header, "{path}");
        assert_eq!(links(&page, ".nav-menu"), header, "{path}");
        // Ignores the query, because the sign-in link on the vault page has a return address there.
        let account_links = page.attributes(".nav-person a", "href");
        let account_paths: Vec<_> = account_links.iter().filter_map(|link| link.split('?').next()).collect();
        assert_eq!(account_paths, account.as_slice(), "{path}");
        assert_eq!(links(&page, ".footer"), owned(&[("MFA API keys", "/api-keys")]), "{path}");

        let page = organisation.browser().get(path).await;
        assert_eq!(links(&page, ".nav-row"), [], "{path}");
        assert_eq!(page.attributes(".footer a", "href"), ["/try", "/vault", "/quorum", "/api-keys", "/api/docs"]);
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn demo_front_page_offers_the_walkthrough_and_the_sample_company() {
    let app = TestApp::demo(Backend::Embedded).await;

    let page = app.browser().get("/").await;

    assert!(page.texts(".lede").concat().ends_with("then attack it."), "{}", page.text());
    assert_eq!(page.texts(".nav-row a"), ["Walkthrough", "Vault", "Quorum", "API", "Install"]);
    assert_eq!(page.texts(".next-step button"), ["Start the walkthrough"]);
    assert_eq!(page.texts(".door-step"), ["Start here", "Step 2", "Step 3", "Step 4"]);
    assert_eq!(page.attributes(".other-systems a", "href"), ["/api/docs", "/vault", "/quorum"]);
    assert_eq!(page.attributes(".offer form", "action"), SAMPLE_COMPANY_FORMS);
}

#[tokio::test(flavor = "multi_thread")]
async fn front_page_does_not_link_to_a_system_that_is_turned_off() {
    let app = TestApp::with(Backend::Embedded, &[("POSTERN_FEATURES_VAULT", "off")]).await;
    assert_eq!(app.browser().get("/try").await.attributes(".other-systems a", "href"), ["/api/docs", "/quorum"]);
}

#[tokio::test(flavor = "multi_thread")]
async fn starting_the_demo_sends_a_code_to_a_unique_address_for_each_visitor() {
    const START: &str = "/forms/email-code/start-demo";
    let app = TestApp::demo(Backend::Embedded).await;
    let start = async |browser: &mut Browser| {
        let front = browser.open("/").await;
        let page = browser.submit(&front, START, &[]).await;
        page.page(200, "Check the demo inbox");
        assert_eq!(page.flash_message(), None);
        page.texts(".heading bdi, .demo-panel .digits")
    };
    let mut browser = app.browser();

    let first = start(&mut browser).await;
    assert!(first[0].ends_with("@example.org"), "{first:?}");
    assert_eq!(start(&mut browser).await, first);
    assert_ne!(start(&mut app.browser()).await[0], first[0]);
}

#[tokio::test(flavor = "multi_thread")]
async fn last_page_of_the_demo_offers_the_sample_company_and_the_install_page() {
    let app = TestApp::demo(Backend::Embedded).await;
    let page = app.browser().open("/try/results").await;
    assert!(SAMPLE_COMPANY_FORMS.iter().all(|form| page.has_form(form)));
    assert_eq!(page.attributes("a.entry-card", "href"), ["/install"]);
}

#[tokio::test(flavor = "multi_thread")]
async fn sample_company_and_install_page_are_offered_only_in_demo_mode() {
    let app = TestApp::with(Backend::Embedded, &[("POSTERN_PORTAL_FRONT", "walkthrough")]).await;

    for path in ["/", "/try"] {
        let page = app.browser().get(path).await;
        page.page(200, "Four ways to prove it’s you");
        for text in ["sample-company", "sample company", "/install", "start-demo"] {
            assert!(!page.body.contains(text), "{path}: {text}");
        }
    }

    assert_eq!(app.browser().get("/install").await.status, 404);
}

#[tokio::test(flavor = "multi_thread")]
async fn install_page_commands_match_the_installation_guides() {
    let app = TestApp::demo(Backend::Embedded).await;
    let page = app.browser().get("/install").await;
    let guide = include_str!("../../../../docs/operate/install.md");

    for (section, count) in [("#package", 4), ("#compose", 5)] {
        let commands = page.texts(&format!("{section} .command"));
        assert_eq!(commands.len(), count, "{section}");
        for command in commands {
            assert!(guide.split(['\n', '`']).any(|code| code.trim() == command), "the guide lacks `{command}`");
        }
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn page_title_gets_an_error_prefix_after_a_form_is_rejected() {
    let app = default_portal().await;
    let mut browser = app.browser();
    let page = browser.get("/email-code").await;
    assert_eq!(page.texts("title"), ["Email code \u{b7} Castle"]);
    let page = browser.submit(&page, "/forms/email-code/send", &[("address", "ada")]).await;
    assert_eq!(page.texts("title"), ["Error: Email code \u{b7} Castle"]);
    assert_eq!(page.attributes("[autofocus]", "id")[0], "refusal", "it takes the focus");
}

#[tokio::test(flavor = "multi_thread")]
async fn request_for_the_wrong_hostname_gets_a_421_page_that_loads_no_assets() {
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

    let page = app.browser().open("/").await;
    let picture = page.attributes("meta[property='og:image']", "content").concat();
    let path = picture.strip_prefix(&app.origin).expect("a same-origin URL");
    assert_eq!(app.browser().get(path).await.header("content-type"), Some("image/png"));
}
