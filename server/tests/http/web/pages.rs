//! Rendered pages: no inline code or hydration, flash messages, and demo mode.

use serde_json::json;
use testkit::Phone;
use testkit::app::TestApp;
use testkit::browser::TestResponse;
use testkit::on_each_store;
use testkit::visit::{ADDRESS, begin_totp, enrol_totp, forms, verify_address, visitor};

/// Inline event handler attributes.
const HANDLERS: [&str; 6] = ["onclick", "onload", "onerror", "onsubmit", "onfocus", "onchange"];

#[track_caller]
fn assert_clean(page: &TestResponse) {
    for script in page.texts("script") {
        assert_eq!(script, "", "{}: an inline script", page.path);
    }
    assert!(page.attributes("script", "src").iter().all(|source| source.starts_with("/assets/")), "{}", page.path);
    assert_eq!(page.texts("script").len(), page.attributes("script", "src").len());
    assert!(page.texts("style, [style], iframe, object, embed, base").is_empty(), "{}", page.path);
    for handler in HANDLERS {
        assert!(page.texts(&format!("[{handler}]")).is_empty(), "{}: {handler}", page.path);
    }
    for marker in
        ["__RESOLVED", "__INCOMPLETE", "__SERIALIZED", "_leptos", "hydrat", "data-hk", "wasm", "<!>", "javascript:"]
    {
        assert!(!page.body.contains(marker), "{}: {marker}", page.path);
    }
    assert_eq!(page.attribute("html", "lang").as_deref(), Some("en"), "{}", page.path);
    for action in page.attributes("form", "action") {
        assert!(action.starts_with("/forms/") || action == "/totp#experiment", "{}: {action}", page.path);
    }
    assert_eq!(page.texts("h1").len(), 1, "{}: one heading", page.path);
}

on_each_store! {
    async fn pages_have_no_inline_code_or_hydration_markers(backend: Backend) {
        let app = TestApp::demo(backend).await;
        let mut browser = visitor(&app).await;

        let mut pages = Vec::new();
        for path in ["/", "/email-code", "/totp", "/outbox", "/phone", "/install", "/session-ended", "/nowhere"] {
            pages.push(browser.open(path).await);
        }

        let page = browser.open("/email-code").await;
        pages.push(browser.submit(&page, forms::SEND, &[("address", "no address")]).await);
        pages.push(browser.submit(&page, forms::SEND, &[("address", ADDRESS)]).await);
        let page = browser.open("/email-code").await;
        pages.push(browser.submit(&page, forms::CHECK, &[("code", "x")]).await);
        pages.push(browser.submit(&page, forms::RESEND, &[]).await);

        let page = browser.open("/totp").await;
        let page = browser.submit(&page, forms::BEGIN_TOTP, &[]).await;
        pages.push(browser.submit(&page, forms::CHECK_TOTP, &[("code", "000000")]).await);
        let phone = Phone::scan(&page.attribute("a[href^='otpauth:']", "href").expect("an otpauth link"));
        pages.push(browser.open("/phone").await);
        pages.push(browser.open("/hotp").await);
        let code = phone.code_at(app.unix_time());
        pages.push(browser.submit(&page, forms::CHECK_TOTP, &[("code", &code)]).await);
        pages.push(page);

        for path in ["/", "/email-code", "/totp", "/outbox", "/phone"] {
            pages.push(browser.open(path).await);
        }
        pages.push(browser.post_form(forms::CHECK_TOTP, &[("code", "1"), ("code", "2")]).await);
        pages.push(browser.send(browser.request(reqwest::Method::POST, forms::END)).await);
        browser.set_session_id("x");
        pages.push(browser.get("/").await);

        assert!(pages.len() > 20);
        for page in &pages {
            assert_clean(page);
        }
    }

    async fn demo_routes_return_404_outside_demo_mode(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut browser = visitor(&app).await;

        for path in ["/outbox", "/phone"] {
            browser.get(path).await.page(404, "Page not found");
        }

        for path in ["/forms/phone/press", "/forms/phone/forget"] {
            browser.post_form(path, &[]).await.page(404, "Page not found");
        }

        for path in ["/", "/email-code", "/totp"] {
            let page = browser.open(path).await;
            assert!(!page.body.contains("/outbox") && !page.body.contains("/phone"), "{path}");
        }
    }

    async fn flash_message_is_scoped_to_page_and_session(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut browser = visitor(&app).await;
        let page = browser.open("/email-code").await;
        let rejected = browser.post(&page, forms::SEND, &[("address", "\"><b>no</b>")]).await;
        assert_eq!(rejected.location().as_deref(), Some("/email-code"));
        assert!(browser.open("/totp").await.flash_message().is_none(), "another page leaves it alone");
        let with_error = browser.open("/email-code").await;
        assert!(with_error.flash_message().is_some());
        assert_eq!(with_error.attribute("input[name='address']", "value").as_deref(), Some("\"><b>no</b>"), "input is kept");
        assert!(!with_error.body.contains("<b>no</b>"));

        let mut other = visitor(&app).await;
        browser.post(&page, forms::SEND, &[("address", "")]).await;
        assert!(other.open("/email-code").await.flash_message().is_none(), "it is for one session");
        assert!(browser.open("/email-code").await.flash_message().is_some());
    }

    async fn submitted_code_is_never_echoed(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut browser = visitor(&app).await;
        let phone = begin_totp(&mut browser).await;
        let page = browser.open("/totp").await;
        let wrong = phone.wrong_code_at(app.unix_time());

        let page = browser.submit(&page, forms::CHECK_TOTP, &[("code", &wrong)]).await;
        assert!(page.flash_message().is_some() && !page.body.contains(&wrong));

        let page = browser.submit(&page, forms::CHECK_TOTP, &[("code", "12345678901")]).await;
        assert!(page.flash_message().is_some() && !page.body.contains("12345678901"));
    }

    async fn totp_secret_appears_only_on_enrolment_page(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut browser = visitor(&app).await;
        verify_address(&app, &mut browser, 1).await;
        let phone = begin_totp(&mut browser).await;

        let page = browser.open("/totp").await;
        let bare = page.body.replace(' ', "").replace("<spanclass=\"key-group\">", "").replace("</span>", "");
        assert_eq!(bare.matches(phone.secret()).count(), 3, "the key, and the two links to the app");
        for path in ["/", "/email-code"] {
            assert!(!browser.open(path).await.body.contains(phone.secret()), "{path}");
        }

        let code = phone.code_at(app.unix_time());
        let paired = browser.submit(&page, forms::CHECK_TOTP, &[("code", &code)]).await;
        assert!(!paired.body.contains(phone.secret()) && !paired.body.contains("otpauth:"), "shown until confirmed");

        let session = browser.api_get("/session").await;
        assert!(!session.body.contains(phone.secret()));
        assert_eq!(session.json()["level"], json!(2));
    }

    async fn overview_shows_assurance_level_and_next_step(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut browser = visitor(&app).await;
        let next = |page: &TestResponse| page.attributes("main a.button", "href");

        assert_eq!(next(&browser.open("/").await), ["/email-code"]);

        verify_address(&app, &mut browser, 1).await;
        let page = browser.open("/").await;
        assert_eq!(page.attributes(".next-step form", "action"), [forms::BEGIN_TOTP]);
        assert_eq!(next(&page), ["/account/keep"], "sign-up is offered");

        enrol_totp(&app, &mut browser).await;
        let page = browser.open("/").await;
        assert!(page.text().contains("You have verified 2 of 4 methods."), "{}", page.text());
    }
}
