//! Recovery codes and the data export, which are returned only in the response to the form POST.

use postern_core::port::Clock as _;
use postern_platform::SystemClock;
use reqwest::{Method, header};
use serde_json::{Value, json};
use testkit::Phone;
use testkit::account::{ADA, GRACE, Owner, forms, new_recovery_codes, pending_sign_in, signed_in, wait_for_emails};
use testkit::app::TestApp;
use testkit::browser::Browser;
use testkit::on_each_store;
use testkit::process::Process;
use testkit::smtp::SmtpServer;
use testkit::visit::forms::{CHECK_HOTP, CHECK_TOTP};
use testkit::visit::{begin_totp, verify_totp, visitor};

const SHOW_ONCE_FORMS: [&str; 2] = [forms::NEW_CODES, forms::EXPORT];

/// Returns the code with and without hyphens, in lowercase and uppercase.
fn spellings(code: &str) -> [String; 4] {
    let bare = code.replace('-', "");
    [code.to_owned(), bare.clone(), code.to_uppercase(), bare.to_uppercase()]
}

#[track_caller]
fn assert_no_code(codes: &[String], haystack: &[u8], context: &str) {
    for spelling in codes.iter().flat_map(|code| spellings(code)) {
        assert!(
            !haystack.windows(spelling.len()).any(|part| part == spelling.as_bytes()),
            "{spelling} appears in {context}"
        );
    }
}

on_each_store! {
    async fn recovery_codes_appear_only_in_the_form_response(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut owner = Owner::sign_up(&app, ADA).await;
        let page = owner.browser.open("/account/security").await;
        let response = owner.browser.post(&page, forms::NEW_CODES, &[]).await;
        response.page(200, "Save your recovery codes");
        assert!(response.location().is_none() && response.cookies().is_empty());
        assert_eq!(response.header("cache-control"), Some("no-store"));
        let codes = response.texts("#codes code");
        let distinct: std::collections::BTreeSet<&String> = codes.iter().collect();
        assert_eq!(distinct.len(), 10, "{codes:?}");
        assert!(codes.iter().all(|code| code.len() == 24 && code.matches('-').count() == 4), "{codes:?}");

        assert_no_code(&codes, &app.dump_store(), "the store");
        for path in ["/account/security", "/", "/step-up", "/account"] {
            let page = owner.browser.open(path).await;
            assert_no_code(&codes, format!("{page:?}").as_bytes(), path);
        }
        let export = owner.browser.post_form(forms::EXPORT, &[]).await;
        assert_no_code(&codes, export.body.as_bytes(), "the export");
        wait_for_emails(&app, ADA, "recovery codes", 1).await;
        for email in app.mail.received() {
            assert_no_code(&codes, format!("{email:?}").as_bytes(), "an email");
        }
    }

    async fn recovery_codes_are_generated_only_on_first_mfa_enrolment(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut browser = signed_in(&app, ADA).await;
        let phone = begin_totp(&mut browser).await;
        let page = browser.open("/totp").await;
        let result_page = browser.post(&page, CHECK_TOTP, &[("code", &phone.code_at(app.unix_time()))]).await;
        result_page.page(200, "Save your recovery codes");
        let codes = result_page.texts("#codes code");
        assert_eq!(codes.len(), 10, "{codes:?}");
        let page = browser.submit(&result_page, forms::KEEP_CODES, &[]).await;
        assert_eq!(page.path, "/account");
        let added = "Authenticator app has been added.";
        assert!(page.flash_message().expect("a message").contains(added), "{:?}", page.flash_message());
        let page = browser.open("/account/security").await;
        assert!(page.text().contains("10 of 10 codes left"), "{}", page.text());

        let enrolment = browser.api_post("/hotp", json!({})).await.expect(201);
        let token = Phone::scan(enrolment["uri"].as_str().expect("a link"));
        let page = browser.open("/hotp").await;
        let page = browser.submit(&page, CHECK_HOTP, &[("code", &token.hotp_code(token.counter()))]).await;
        page.page(200, "Your applications");

        let mut second_browser = pending_sign_in(&app, ADA).await;
        let page = second_browser.open("/sign-in?with=recovery").await;
        second_browser.submit(&page, forms::RECOVERY, &[("code", &codes[0])]).await.page(200, "Lost a phone or passkey?");
    }

    async fn restored_tab_says_that_its_key_has_expired(backend: Backend) {
        let app = TestApp::open(backend).await;
        for (address, path) in [(ADA, "/account/add/app"), (GRACE, "/totp")] {
            let mut browser = signed_in(&app, address).await;
            begin_totp(&mut browser).await;
            app.advance(31 * 60);
            let page = browser.open(path).await;
            assert!(page.text().contains("continue where you left off"), "{}", page.text());

            app.advance(30 * 60);
            let page = browser.open(path).await;
            assert!(page.text().contains("delete the old entry from your app"), "{path}: {}", page.text());
        }
    }

    async fn key_that_waits_for_a_step_up_is_not_reported_as_expired(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut browser = signed_in(&app, ADA).await;
        app.advance(500);
        let phone = begin_totp(&mut browser).await;
        let page = browser.open("/account/add/app").await;
        app.advance(150);

        let wrong = phone.wrong_code_at(app.unix_time());
        let page = browser.submit(&page, "/forms/account/totp/check", &[("code", &wrong)]).await;
        assert!(page.text().contains("That code is not correct."), "{}", page.text());
    }

    async fn used_or_replaced_recovery_code_is_rejected(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut owner = Owner::sign_up(&app, ADA).await;
        let old = new_recovery_codes(&mut owner.browser).await;
        app.advance(721);
        owner.refresh(&app).await;
        let codes = new_recovery_codes(&mut owner.browser).await;
        assert!(old.iter().all(|code| !codes.contains(code)));
        let mut browser = pending_sign_in(&app, ADA).await;
        let page = browser.open("/sign-in?with=recovery").await;
        let page = browser.submit(&page, forms::RECOVERY, &[("code", &old[0])]).await;
        page.page(200, "Confirm with a second method");
        assert!(page.flash_message().is_some() && !page.body.contains(&old[0]), "{}", page.text());
        let input = format!(" {} ", codes[9].to_uppercase().replace('-', " "));
        let page = browser.submit(&page, forms::RECOVERY, &[("code", &input)]).await;
        page.page(200, "Lost a phone or passkey?");
        assert!(page.flash_message().expect("a message").contains("recovery code"), "{:?}", page.flash_message());
        wait_for_emails(&app, ADA, "recovery code was used", 1).await;

        app.advance(721);
        let mut browser = pending_sign_in(&app, ADA).await;
        let page = browser.open("/sign-in?with=recovery").await;
        let page = browser.submit(&page, forms::RECOVERY, &[("code", &codes[9])]).await;
        assert!(page.flash_message().expect("a message").contains("That recovery code has already been used."), "{:?}", page.flash_message());
    }

    async fn old_recovery_codes_work_until_new_ones_are_confirmed(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut owner = Owner::sign_up(&app, ADA).await;
        let old = new_recovery_codes(&mut owner.browser).await;
        let page = owner.browser.open("/account/security").await;
        let result_page = owner.browser.post(&page, forms::NEW_CODES, &[]).await;
        result_page.page(200, "Save your recovery codes");
        assert!(result_page.has_form(forms::KEEP_CODES) && result_page.text().contains("Your old codes keep working"), "{}", result_page.text());
        app.advance(721);
        let mut browser = pending_sign_in(&app, ADA).await;
        let page = browser.open("/sign-in?with=recovery").await;
        browser.submit(&page, forms::RECOVERY, &[("code", &old[0])]).await.page(200, "Lost a phone or passkey?");
        let elsewhere = browser.open("/account/security").await;
        assert!(elsewhere.text().contains("did not confirm that") && !elsewhere.has_form(forms::KEEP_CODES));

        let restored = owner.browser.open(forms::NEW_CODES).await;
        assert!(restored.text().contains("Your new recovery codes are not active yet."), "{}", restored.text());
        let step_up = owner.browser.submit(&restored, forms::KEEP_CODES, &[]).await;
        let code = owner.next_code(&app);
        let page = owner.browser.submit(&step_up, forms::STEP_UP, &[("code", &code)]).await;
        assert!(page.flash_message().expect("a message").contains("Your new recovery codes are active."), "{}", page.text());
        let late = owner.browser.post_form(forms::KEEP_CODES, &[("set", "x")]).await;
        let page = owner.browser.follow(late).await;
        assert!(page.flash_message().expect("a message").contains("not activated"), "{}", page.text());
    }

    async fn export_contains_account_data_and_no_secrets(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut owner = Owner::sign_up(&app, ADA).await;
        let other = owner.sign_in_again(&app, ADA).await;
        let codes = new_recovery_codes(&mut owner.browser).await;

        let page = owner.browser.open("/account/profile").await;
        let export = owner.browser.post(&page, forms::EXPORT, &[]).await;
        assert_eq!((export.status, export.header("content-type")), (200, Some("application/json")));
        assert_eq!(export.header("cache-control"), Some("no-store"));
        assert!(export.header("content-disposition").expect("a file").starts_with("attachment; filename="));
        let data = export.json();
        assert_eq!(data["address"], ADA);
        assert_eq!((data["factors"].as_array().map(Vec::len), data["devices"].as_array().map(Vec::len)), (Some(3), Some(2)));
        assert!(data["activity"].as_array().is_some_and(|events| events.len() >= 4), "{data}");

        let ids = [&owner.browser, &other].map(Browser::session_id);
        let devices = [&owner.browser, &other].map(Browser::device);
        let secrets = ids.into_iter().chain(devices.into_iter().flatten()).chain([owner.phone.secret()]);
        for secret in secrets.chain(codes.iter().map(String::as_str)) {
            assert!(!export.body.contains(secret), "{secret}: {data}");
        }
        wait_for_emails(&app, ADA, "exported", 1).await;
    }

    async fn export_and_recovery_codes_require_signed_in_same_origin_post(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut owner = Owner::sign_up(&app, ADA).await;
        let before = app.mail.received().len();

        for form in SHOW_ONCE_FORMS {
            for (name, value) in [("sec-fetch-site", "cross-site"), ("sec-fetch-site", "same-site"), ("origin", "https://evil.example")] {
                let request = owner.browser.request(Method::POST, form).header(name, value);
                owner.browser.send(request).await.page(403, "This request did not come from this portal");
            }
            let bare = owner.browser.request(Method::POST, form);
            owner.browser.send(bare).await.page(403, "This request did not come from this portal");
            for method in [Method::PUT, Method::DELETE, Method::PATCH] {
                let request = owner.browser.with_browser_headers(owner.browser.request(method.clone(), form), "/account");
                let response = owner.browser.send(request).await;
                assert_eq!((response.status, response.header("allow")), (405, Some("GET,HEAD,POST")), "{method} {form}");
            }
            app.browser().post_form(form, &[]).await.page(401, "");
            let mut stranger = visitor(&app).await;
            assert_eq!(stranger.post_form(form, &[]).await.location().as_deref(), Some("/sign-in"));
        }

        app.advance(721);
        let mut pending_browser = pending_sign_in(&app, ADA).await;
        for form in SHOW_ONCE_FORMS {
            assert_eq!(pending_browser.post_form(form, &[]).await.location().as_deref(), Some("/sign-in"));
        }

        owner.refresh(&app).await;
        let page = owner.browser.open("/account/security").await;
        assert!(!page.text().contains("of 10"), "{}", page.text());
        assert!(app.mail.received().iter().skip(before).all(|email| !email.subject.contains("recovery")));
    }

    async fn export_form_ignores_fields_but_rejects_malformed_bodies(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut owner = Owner::sign_up(&app, ADA).await;

        for (content_type, body, status, response_type) in [
            ("application/x-www-form-urlencoded", "", 200, "application/json"),
            ("application/x-www-form-urlencoded", "{", 200, "application/json"),
            ("application/x-www-form-urlencoded", "factor[]=1", 200, "application/json"),
            ("application/x-www-form-urlencoded", "act=%00&act=%ff", 400, "text/html; charset=utf-8"),
            ("text/plain", "", 415, "text/html; charset=utf-8"),
            ("application/json", "{}", 415, "text/html; charset=utf-8"),
            ("\u{fc}", "", 415, "text/html; charset=utf-8"),
        ] {
            let request = owner.browser.request(Method::POST, forms::EXPORT).header(header::CONTENT_TYPE, content_type.as_bytes()).body(body);
            let response = owner.browser.send(owner.browser.with_browser_headers(request, "/account")).await;
            assert_eq!((response.status, response.header("content-type")), (status, Some(response_type)), "{content_type} {body}");
        }

        for form in SHOW_ONCE_FORMS {
            let request = owner.browser.request(Method::POST, form).body("x".repeat(1_000_000));
            owner.browser.send(owner.browser.with_browser_headers(request, "/account")).await.page(413, "The form contains too much data");
        }
    }

    async fn email_only_account_gets_no_recovery_codes(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut browser = signed_in(&app, ADA).await;
        let response = browser.post_form(forms::NEW_CODES, &[]).await;
        assert_eq!((response.status, response.location().as_deref()), (303, Some("/account/security")));
        let page = browser.follow(response).await;
        assert!(!page.text().contains("of 10"));
    }

    async fn trace_log_contains_no_recovery_codes(backend: Backend) {
        let mail = SmtpServer::start().await;
        let url = mail.url();
        let redis = backend.redis_url();
        let mut process = Process::start(&[
            ("POSTERN_LOG", "trace"),
            ("POSTERN_SMTP_URL", &url),
            ("POSTERN_MAIL_FROM", "mfa@example.org"),
            ("POSTERN_REDIS_URL", &redis),
        ]);
        let mut browser = Browser::new(process.address, &process.origin());
        let page = browser.open("/sign-in").await;
        let page = browser.submit(&page, forms::SEND, &[("address", ADA)]).await;
        let subject = mail.wait_for(1).await.remove(0).subject;
        let code = subject.split(' ').find(|word| word.bytes().all(|b| b.is_ascii_digit())).expect("a code").to_owned();
        browser.submit(&page, forms::CHECK, &[("code", &code)]).await.page(200, "Your applications");
        let mut secrets = vec![browser.session_id().to_owned(), browser.device().expect("a device cookie").to_owned(), ADA.to_owned()];
        let phone = begin_totp(&mut browser).await;
        let now = SystemClock.now().unix_secs();
        assert_eq!(verify_totp(&mut browser, &phone.code_at(now)).await.expect(200)["status"], true);
        let codes = new_recovery_codes(&mut browser).await;
        let export = browser.post_form(forms::EXPORT, &[]).await;
        assert_eq!(export.status, 200);
        secrets.extend([browser.session_id().to_owned(), phone.secret().to_owned()]);
        let mut pending_browser = Browser::new(process.address, &process.origin());
        pending_browser.cookies.extend(browser.cookies.iter().filter(|(name, _)| name.ends_with("-device")).map(|(a, b)| (a.clone(), b.clone())));
        let page = pending_browser.open("/sign-in").await;
        let page = pending_browser.submit(&page, forms::SEND, &[("address", ADA)]).await;
        let code = loop {
            let emails = mail.received();
            let found = emails.iter().skip(1).find_map(|email| email.subject.split(' ').find(|word| word.len() >= 6 && word.bytes().all(|b| b.is_ascii_digit())));
            if let Some(code) = found {
                break code.to_owned();
            }
            mail.wait_for(emails.len() + 1).await;
        };
        pending_browser.submit(&page, forms::CHECK, &[("code", &code)]).await.page(200, "Confirm with a second method");
        let page = pending_browser.open("/sign-in?with=recovery").await;
        pending_browser.submit(&page, forms::RECOVERY, &[("code", &codes[0])]).await.page(200, "Lost a phone or passkey?");
        secrets.push(pending_browser.session_id().to_owned());

        let log = process.stop();
        assert!(log.iter().filter(|line| line.contains("postern::auth")).count() >= 5);
        for line in &log {
            serde_json::from_str::<Value>(line).unwrap_or_else(|error| panic!("{error}: {line}"));
            assert_no_code(&codes, line.as_bytes(), "the log");
            for secret in &secrets {
                assert!(!line.contains(secret.as_str()), "{secret} appears in the log: {line}");
            }
        }
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn secret_created_with_a_copied_cookie_is_not_offered_to_the_owner() {
    let app = TestApp::open(testkit::app::Backend::Embedded).await;
    let mut ada = signed_in(&app, ADA).await;
    let mut thief = app.browser();
    thief.cookies = ada.cookies.clone();
    let planted = begin_totp(&mut thief).await;

    assert!(!ada.open("/totp").await.body.contains("otpauth://"));
    let page = ada.open("/account/add/app").await;
    assert!(!page.body.contains("otpauth://"));

    let page = ada.submit(&page, "/forms/account/totp/begin", &[]).await;
    assert!(page.body.contains("otpauth://"));
    let verified = verify_totp(&mut ada, &planted.code_at(app.unix_time())).await;
    assert_eq!(verified.expect(200)["status"], false);
}
