//! The session cookie: attributes, id rotation, expiry and rate limits.

use reqwest::Method;
use serde_json::json;
use testkit::app::TestApp;
use testkit::browser::{Browser, TestResponse};
use testkit::on_each_store;
use testkit::visit::{
    ADDRESS, begin_totp, enrol_totp, forms, level, request_email_code, verify_address, verify_totp, visitor,
};

/// A well-formed session id that was never issued.
const UNKNOWN_ID: &str = "AAAAAAAAAAAAAAAAAAAAAA";

#[tokio::test]
async fn portals_on_two_ports_of_localhost_keep_their_own_sessions_in_one_browser() {
    let open =
        async |origin| TestApp::with(testkit::app::Backend::Embedded, &[("POSTERN_PUBLIC_ORIGIN", origin)]).await;
    let apps = [open("http://localhost:3001").await, open("http://localhost:3002").await];
    let [mut first, mut second] = [apps[0].browser(), apps[1].browser()];
    first.open("/totp").await;
    let session_id = first.session_id().to_owned();

    // Browsers send the cookies of a host to all of its ports (RFC 6265 §8.5).
    second.cookies = first.cookies;
    assert_eq!(second.open("/totp").await.status, 200);
    first.cookies = second.cookies;

    assert_eq!(first.open("/totp").await.status, 200);
    assert!(!session_id.is_empty() && first.session_id() == session_id);
}

/// Returns the name, value and sorted attributes of the only cookie that the response sets.
#[track_caller]
fn cookie(response: &TestResponse) -> (String, String, Vec<String>) {
    let mut cookies = response.cookies();
    cookies.retain(|cookie| !cookie.contains("postern-message=") && !cookie.contains("postern-clear="));
    assert_eq!(cookies.len(), 1, "{cookies:?}");
    let mut parts = cookies[0].split("; ").map(str::to_owned);
    let (name, value) =
        parts.next().and_then(|pair| pair.split_once('=').map(|(n, v)| (n.into(), v.into()))).expect("a pair");
    let mut attributes: Vec<String> = parts.collect();
    attributes.sort();
    (name, value, attributes)
}

async fn is_valid_session(browser: &Browser, id: &str) -> bool {
    let mut browser = browser.clone();
    browser.set_session_id(id);
    let response = browser.api_get("/session").await;
    assert!([200, 401].contains(&response.status), "{response:?}");
    response.status == 200
}

on_each_store! {
    mod redis;

    async fn session_is_found_among_unrelated_and_duplicate_cookies(backend: Backend) {
        let app = TestApp::open(backend).await;
        let browser = visitor(&app).await;
        let id = browser.session_id().to_owned();
        let client = app.api_client();

        for line in [
            format!("postern={id}"),
            format!("a=\u{eb}; postern={id}"),
            format!("postern={id}; a=\u{eb}"),
            format!("postern={UNKNOWN_ID}; postern={id}"),
            format!("postern={id}; postern={UNKNOWN_ID}"),
            format!("postern=x; postern={id}; postern=\u{eb}; postern"),
            format!("postern={id}; postern={id}"),
            format!("postern-device=\u{eb}; postern={id}"),
        ] {
            // Encode as Latin-1, so that non-ASCII characters are invalid UTF-8.
            let bytes: Vec<u8> = line.chars().map(|c| u8::try_from(u32::from(c)).expect("Latin-1")).collect();
            let request = client.request(Method::GET, "/api/v1/totp");

            let response = client.clone().send(request.header("cookie", bytes.as_slice())).await;
            // A missing session would return 401 instead.
            response.problem(405, "method");

            let request = client.request(Method::POST, "/api/v1/totp/verify").header("cookie", bytes.as_slice());
            let response = client.clone().send(request.json(&json!({ "otp": "123456" }))).await;
            response.problem(404, "not-enrolled");
            assert!(response.cookies().is_empty(), "{line:?}");
        }

        let request = client.request(Method::POST, "/api/v1/totp/verify");
        let request = request.header("cookie", format!("postern={UNKNOWN_ID}; postern=x"));
        client.clone().send(request.json(&json!({ "otp": "123456" }))).await.problem(401, "no-session");
    }

    async fn session_cookie_is_host_only_and_http_only(backend: Backend) {
        let app = TestApp::open(backend).await;
        let (name, id, attributes) = cookie(&app.browser().get("/").await);
        assert_eq!((name.as_str(), id.len()), ("postern", 22), "128 bits, base64url");
        assert_eq!(attributes, ["HttpOnly", "Max-Age=46800", "Path=/", "SameSite=Lax"]);
    }

    async fn session_cookie_is_secure_and_host_prefixed_over_https(backend: Backend) {
        let app = TestApp::https(backend).await;
        let mut browser = app.browser();

        let first = browser.get("/").await;
        let (name, _, attributes) = cookie(&first);
        assert_eq!(name, "__Host-postern");
        assert_eq!(attributes, ["HttpOnly", "Max-Age=46800", "Path=/", "SameSite=Lax", "Secure"]);
        assert_eq!(first.header("strict-transport-security"), Some("max-age=63072000"));

        verify_address(&app, &mut browser, 1).await;
        let page = browser.open("/").await;
        let ended = browser.post(&page, forms::END, &[]).await;
        let (name, _, attributes) = cookie(&ended);
        assert_eq!(name, "__Host-postern", "cleared under the same name");
        assert!(attributes.contains(&"Max-Age=0".to_owned()) && attributes.contains(&"Path=/".to_owned()), "{attributes:?}");
    }

    async fn unprefixed_cookie_is_ignored_over_https(backend: Backend) {
        let app = TestApp::https(backend).await;
        let mut browser = app.browser();
        browser.cookies.insert("postern".to_owned(), UNKNOWN_ID.to_owned());
        let (name, _, _) = cookie(&browser.get("/").await);
        assert_eq!(name, "__Host-postern");
    }

    async fn unknown_session_id_is_replaced_to_prevent_fixation(backend: Backend) {
        let app = TestApp::open(backend).await;
        for stale in [UNKNOWN_ID, "x", "", "not an id", "%00", "AAAAAAAAAAAAAAAAAAAAAA==", "\u{fc}"] {
            let mut browser = app.browser();
            browser.set_session_id(stale);
            for path in ["/", "/email-code"] {
                let response = browser.clone().get(path).await;
                response.page(200, "");
                assert_ne!(cookie(&response).1, stale);
            }
            browser.get("/totp").await.page(401, "Your session has ended");
            let response = browser.api_get("/session").await;
            response.problem(401, "no-session");
            assert!(response.cookies().is_empty(), "{stale:?}: {:?}", response.cookies());

            let page = browser.get("/account").await;
            let restarted = browser.post(&page, forms::BEGIN, &[]).await;
            assert_eq!((restarted.status, restarted.location().as_deref()), (303, Some("/")), "{stale:?}");
            let (_, id, _) = cookie(&restarted);
            assert_ne!(id, stale);
            browser.open("/").await.page(200, "Four ways to prove it’s you");
            assert!(!is_valid_session(&browser, UNKNOWN_ID).await);
        }
    }

    async fn starting_session_is_noop_if_session_exists(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut browser = visitor(&app).await;
        verify_address(&app, &mut browser, 1).await;
        let restarted = browser.post_form(forms::BEGIN, &[]).await;
        assert_eq!((restarted.status, restarted.cookies().len()), (303, 0));
        assert_eq!(level(&mut browser).await, 1);
    }

    async fn assurance_level_increase_rotates_session_id(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut browser = visitor(&app).await;
        let first = browser.session_id().to_owned();
        verify_address(&app, &mut browser, 1).await;
        let second = browser.session_id().to_owned();
        assert_ne!(first, second);
        assert!(!is_valid_session(&browser, &first).await);
        let mut stale_browser = browser.clone();
        stale_browser.set_session_id(&first);
        let page = stale_browser.get("/email-code").await;
        assert!(page.cookies().is_empty() && !page.body.contains(ADDRESS), "{page:?}");
        stale_browser.post_form(forms::BEGIN_TOTP, &[]).await.page(401, "Your session has ended");

        let phone = begin_totp(&mut browser).await;
        let page = browser.open("/totp").await;
        let response = browser.post(&page, forms::CHECK_TOTP, &[("code", &phone.code_at(app.unix_time()))]).await;
        let (_, third, _) = cookie(&response);
        assert!(!is_valid_session(&browser, &second).await && is_valid_session(&browser, &third).await);
        assert_eq!(level(&mut browser).await, 2);

        app.advance(30);
        let repeated = verify_totp(&mut browser, &phone.code_at(app.unix_time())).await;
        assert_eq!((repeated.expect(200)["status"].as_bool(), repeated.cookies().len()), (Some(true), 0), "the level is unchanged");
    }

    async fn concurrent_requests_during_rotation_leave_one_valid_session_id(backend: Backend) {
        let app = TestApp::open(backend).await;

        for round in 1..=5 {
            let mut browser = visitor(&app).await;
            let code = request_email_code(&app, &mut browser, round).await;
            let phone = enrol_totp(&app, &mut browser).await;
            app.advance(30);
            let totp_code = phone.code_at(app.unix_time());

            let [mut mail, mut totp, mut page, mut form] = std::array::from_fn(|_| browser.clone());
            let fields = [("name", "Phone")];
            let (mail, totp, page, form) = tokio::join!(
                mail.api_post("/otp/verify", json!({ "otp": code })),
                totp.api_post("/totp/verify", json!({ "otp": totp_code })),
                page.get("/totp"),
                form.post_form(forms::RENAME_TOTP, &fields),
            );

            assert_eq!(mail.expect(200)["status"], true, "the email code is accepted");
            assert!([200, 401].contains(&totp.status) && [200, 401].contains(&page.status), "{totp:?} {page:?}");
            assert!([303, 401].contains(&form.status), "{form:?}");

            let mut ids = vec![browser.session_id().to_owned()];
            for response in [&mail, &totp, &page, &form] {
                if response.cookies().iter().any(|cookie| cookie.starts_with("postern=")) {
                    ids.push(cookie(response).1);
                }
            }

            let mut valid_ids = 0;
            for id in &ids {
                valid_ids += usize::from(is_valid_session(&browser, id).await);
            }
            assert_eq!(valid_ids, 1, "of {}", ids.len());
            assert!(!is_valid_session(&browser, browser.session_id()).await, "not the old one");
            app.advance(3600);
        }
    }

    async fn concurrent_verifications_leave_one_valid_session_id(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut browser = visitor(&app).await;
        let code = request_email_code(&app, &mut browser, 1).await;
        let phone = begin_totp(&mut browser).await;
        let totp = phone.code_at(app.unix_time());
        let [mut mail, mut app] = std::array::from_fn(|_| browser.clone());
        let (mail, app) = tokio::join!(
            mail.api_post("/otp/verify", json!({ "otp": code })),
            app.api_post("/totp/verify", json!({ "otp": totp })),
        );
        let set_cookie: Vec<String> = [&mail, &app].into_iter().flat_map(TestResponse::cookies).collect();

        let mut valid_ids = Vec::new();
        for set_cookie in &set_cookie {
            let id = set_cookie.split(['=', ';']).nth(1).expect("an id");
            if is_valid_session(&browser, id).await {
                valid_ids.push(id.to_owned());
            }
        }

        assert_eq!(valid_ids.len(), 1, "of {set_cookie:?}");
        assert!(!is_valid_session(&browser, browser.session_id()).await);
    }

    async fn ending_visitor_session_deletes_its_factors(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut browser = visitor(&app).await;
        verify_address(&app, &mut browser, 1).await;
        enrol_totp(&app, &mut browser).await;
        let id = browser.session_id().to_owned();
        let page = browser.open("/").await;
        let ended = browser.submit(&page, forms::END, &[]).await;
        ended.page(200, "You ended this session");
        assert!(browser.cookies.is_empty(), "and no new one begins by itself");
        assert!(!is_valid_session(&browser, &id).await);

        let restarted = browser.submit(&ended, forms::BEGIN, &[]).await;
        restarted.page(200, "Four ways to prove it’s you");
        assert_eq!(browser.api_get("/session").await.expect(200)["factors"], json!([]));
    }

    async fn starting_over_replaces_session_with_empty_one(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut browser = visitor(&app).await;
        verify_address(&app, &mut browser, 1).await;
        enrol_totp(&app, &mut browser).await;
        let id = browser.session_id().to_owned();

        let page = browser.open("/").await;
        assert!(!page.has_form(forms::START_OVER), "there is more to do in this session");

        let restarted = browser.post_form(forms::START_OVER, &[]).await;
        assert_eq!((restarted.status, restarted.location().as_deref()), (303, Some("/")));
        assert_ne!(cookie(&restarted).1, id);
        assert!(!is_valid_session(&browser, &id).await);
        browser.follow(restarted).await.page(200, "Four ways to prove it’s you");

        let session = browser.api_get("/session").await.expect(200);
        assert_eq!((&session["factors"], &session["level"]), (&json!([]), &json!(0)));

        // The old session id is no longer accepted.
        let mut stale_browser = browser.clone();
        stale_browser.set_session_id(&id);
        stale_browser.post_form(forms::START_OVER, &[]).await.page(401, "Your session has ended");
    }

    async fn starting_over_does_not_bypass_session_rate_limit(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut browser = visitor(&app).await;
        verify_address(&app, &mut browser, 1).await;
        let id = browser.session_id().to_owned();
        for _ in 1..120 {
            app.browser().get("/").await;
        }

        let rejected = browser.post_form(forms::START_OVER, &[]).await;

        rejected.page(429, "Too many requests");
        assert!(rejected.cookies().is_empty() && is_valid_session(&browser, &id).await);
        assert_eq!(level(&mut browser).await, 1, "and nothing is lost");
    }

    async fn visitor_session_expires_after_sixty_minutes_despite_activity(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut browser = visitor(&app).await;
        verify_address(&app, &mut browser, 1).await;
        let id = browser.session_id().to_owned();
        for _ in 0..3 {
            app.advance(1100);
            browser.open("/totp").await.page(200, "");
        }
        app.advance(299);
        let phone = enrol_totp(&app, &mut browser).await;
        let last = browser.session_id().to_owned();
        app.advance(1);
        for path in ["/account", "/step-up"] {
            let expired = browser.get(path).await;
            expired.page(401, "Your session has ended");
            assert!(expired.cookies().is_empty());
        }
        verify_totp(&mut browser, &phone.code_at(app.unix_time())).await.problem(401, "no-session");
        browser.post_form(forms::SEND, &[("address", ADDRESS)]).await.page(401, "Your session has ended");
        assert_eq!(app.mail.received().len(), 1);

        browser.get("/").await.page(200, "Four ways to prove it’s you");
        assert!(browser.session_id() != last && browser.session_id() != id, "another id, too");
        let session = browser.api_get("/session").await.expect(200);
        assert_eq!((&session["factors"], &session["level"]), (&json!([]), &json!(0)));
    }

    async fn network_is_limited_to_120_new_sessions_per_minute(backend: Backend) {
        let app = TestApp::with(backend, &[("POSTERN_TRUSTED_PROXIES", "127.0.0.1")]).await;
        let request_from = |network: &'static str, path: &'static str, method: Method| {
            let mut browser = app.browser();
            async move {
                let request = browser.request(method, path).header("x-forwarded-for", network);
                browser.send(request).await
            }
        };
        let mut existing_visitor = visitor(&app).await;

        for n in 0..120 {
            let (path, method) = [("/", Method::GET), ("/api/v1/session", Method::GET), ("/totp", Method::HEAD)][n % 3].clone();
            assert_eq!(request_from("203.0.113.9", path, method).await.status, 200, "{n}");
        }

        app.advance(1);
        let rejected = request_from("203.0.113.9", "/", Method::GET).await;
        rejected.page(429, "Too many requests");
        assert_eq!((rejected.retry_after(), rejected.cookies().len()), (59, 0));

        let rejected = request_from("203.0.113.9", "/api/v1/session", Method::GET).await;
        rejected.problem(429, "too-many-sessions");
        assert_eq!(rejected.cookies().len(), 0);
        assert_eq!(request_from("203.0.113.8", "/", Method::GET).await.status, 200, "other IP addresses are unaffected");
        existing_visitor.open("/").await.page(200, "Four ways to prove it’s you");

        app.advance(59);
        assert_eq!(request_from("203.0.113.9", "/", Method::GET).await.status, 200);
    }

    async fn head_request_creates_session_and_has_no_body(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut browser = app.browser();
        let head = browser.send(browser.request(Method::HEAD, "/totp")).await;
        assert_eq!((head.status, head.body.as_str(), head.cookies().len()), (200, "", 1));
        assert_eq!(head.header("content-type"), Some("text/html; charset=utf-8"));
        let head = browser.send(browser.request(Method::HEAD, "/nowhere")).await;
        assert_eq!((head.status, head.body.as_str()), (404, ""));
    }

    async fn sessions_are_created_only_by_pages_and_session_endpoint(backend: Backend) {
        let app = TestApp::open(backend).await;

        for (method, path) in [
            (Method::GET, "/nowhere"),
            (Method::GET, "/api/v1/nowhere"),
            (Method::GET, "/api/nowhere"),
            (Method::GET, "/forms/totp/check"),
            (Method::GET, "/forms/nowhere"),
            (Method::GET, "/healthz"),
            (Method::GET, "/session-ended"),
            (Method::GET, "/api/v1/otp"),
            (Method::POST, "/forms/totp/begin"),
            (Method::OPTIONS, "/"),
        ] {
            let mut browser = app.browser();
            let request = browser.with_browser_headers(browser.request(method.clone(), path), "/");
            let response = browser.send(request).await;
            assert!(response.cookies().is_empty(), "{method} {path}: {response:?}");
        }
    }
}
