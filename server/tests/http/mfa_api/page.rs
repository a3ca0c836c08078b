//! `/api-keys` without JavaScript: visitors and accounts create, request, activate, list and disable API keys.

use postern_core::port::Order;
use postern_identity::audit::{Action, ActorKind, AuditFilter};
use reqwest::Method;
use testkit::account::{ADA, GRACE, Owner, codes_sent_to, emailed_link, pass_totp_step, signed_in, wait_for_code};
use testkit::app::{Backend, TestApp};
use testkit::browser::{Browser, TestResponse};
use testkit::on_each_store;
use testkit::visit::visitor;

use crate::account::pages::assert_page;
use crate::web::headers::assert_headers;

pub mod forms {
    pub const SEND: &str = "/forms/api-keys/send";
    pub const CHECK: &str = "/forms/api-keys/check";
    pub const SWITCH_EMAIL: &str = "/forms/api-keys/another";
    pub const REQUEST_KEY: &str = "/forms/api-keys/ask";
    pub const CREATE: &str = "/forms/api-keys/create";
    pub const ACTIVATE: &str = "/forms/api-keys/activate";
    pub const SAVED: &str = "/forms/api-keys/saved";
    pub const KEEP: &str = "/forms/api-keys/keep";
    pub const ROTATE: &str = "/forms/api-keys/rotate";
    pub const DISABLE: &str = "/forms/api-keys/disable";
    pub const DISABLE_SEND: &str = "/forms/api-keys/disable/send";
    pub const DISABLE_CHECK: &str = "/forms/api-keys/disable/check";
    pub const BY_SECRET: &str = "/forms/api-keys/disable-by-secret";
}

/// One second past the step-up window.
const STALE_SECS: u64 = 601;

/// Returns the API keys emailed to `address` so far, oldest first.
fn keys_sent_to(app: &TestApp, address: &str) -> Vec<String> {
    let is_key = |line: &&str| line.len() == 40 && line.bytes().all(|b| b.is_ascii_hexdigit());
    let received = app.mail.received().into_iter().filter(|email| email.to.iter().any(|to| to.contains(address)));
    received.filter_map(|email| email.text.lines().find(is_key).map(str::to_owned)).collect()
}

/// Verifies an email address on `/api-keys`.
async fn verify_email(app: &TestApp, browser: &mut Browser, address: &str) -> TestResponse {
    let before = codes_sent_to(app, address).len();
    let page = browser.open("/api-keys").await;
    browser.submit(&page, forms::SEND, &[("address", address)]).await;
    let code = wait_for_code(app, address, before).await;
    let page = browser.open("/api-keys").await;
    browser.submit(&page, forms::CHECK, &[("code", &code)]).await
}

/// Returns a visitor who has verified `address` on `/api-keys`.
pub async fn verified_visitor(app: &TestApp, address: &str) -> Browser {
    let mut browser = visitor(app).await;
    verify_email(app, &mut browser, address).await.page(200, "MFA API keys");
    browser
}

/// Requests an API key on the page and reads it from the email.
pub async fn request_key(app: &TestApp, browser: &mut Browser, address: &str) -> String {
    let before = keys_sent_to(app, address).len();
    app.advance(31);
    let page = browser.open("/api-keys").await;
    let page = browser.submit(&page, forms::REQUEST_KEY, &[]).await;
    assert!(page.flash_message().expect("a message").contains("We sent you a key."), "{}", page.text());
    loop {
        let received = app.mail.received().len();
        if let Some(key) = keys_sent_to(app, address).into_iter().nth(before) {
            return key;
        }
        app.mail.wait_for(received + 1).await;
    }
}

/// Requests and activates an API key. Returns the key and its secret.
pub async fn activate_new_key(app: &TestApp, browser: &mut Browser, address: &str) -> (String, String) {
    let key = request_key(app, browser, address).await;
    let page = browser.open("/api-keys").await;
    let result_page = browser.post(&page, forms::ACTIVATE, &[("key", &key)]).await;
    result_page.page(200, "Your new API key");
    (key, result_page.texts("#api-secret").concat())
}

/// Creates an API key for the account that is signed in. Returns the key and its secret.
async fn create_key(browser: &mut Browser) -> (String, String) {
    let page = browser.open("/api-keys").await;
    let page = browser.post(&page, forms::CREATE, &[("name", "Shop")]).await;
    page.page(200, "Your key for Shop");
    (page.texts("#api-key").concat(), page.texts("#api-secret").concat())
}

/// Makes an MFA API request with these credentials.
pub async fn call(app: &TestApp, key: &str, secret: &str) -> TestResponse {
    let mut client = app.api_client();
    let request = client.request(Method::POST, "/api/v1/mfa/totp").json(&serde_json::json!({}));
    client.send(request.header("x-mfa-apikey", key).header("x-mfa-apisecret", secret)).await
}

/// Returns the "Disable" link for the first API key on `/api-keys`.
async fn disable_link(browser: &mut Browser) -> String {
    let page = browser.open("/api-keys").await;
    page.attribute("a[href^='/api-keys/disable?id=']", "href").expect("a key that can be disabled")
}

/// Asserts that neither headers nor body contain the secret, plain or URL-encoded.
#[track_caller]
pub fn assert_no_secret(response: &TestResponse, secret: &str) {
    let dump = format!("{:?} {}", response.headers, response.body);
    let encoded: String = url::form_urlencoded::byte_serialize(secret.as_bytes()).collect();
    assert!(!dump.contains(secret) && !dump.contains(&encoded), "{}: {dump}", response.path);
}

pub fn contains_text(store: &[u8], text: &str) -> bool {
    store.windows(text.len()).any(|part| part == text.as_bytes())
}

on_each_store! {
    async fn page_offers_no_new_api_keys_if_they_must_be_requested_through_an_api_gateway(backend: Backend) {
        let app = TestApp::with(backend, &[("POSTERN_MFA_API_GATEWAY_KEY", "hunter2hunter2hunter2"), ("POSTERN_SUPPORT_CONTACT", "it@example.org")]).await;
        let mut browser = verified_visitor(&app, ADA).await;
        let page = browser.open("/api-keys").await;
        assert!(page.text().contains("Ask it@example.org for a key.") && !page.has_form(forms::REQUEST_KEY), "{}", page.text());
        let received = app.mail.received().len();
        browser.post_form(forms::REQUEST_KEY, &[]).await;
        app.advance(31);
        let mut gateway = app.api_client();
        let request = gateway.request(Method::POST, "/api/v1/mfa/api-key").json(&serde_json::json!({ "email": ADA }));
        gateway.send(request.header("x-api-key", "hunter2hunter2hunter2")).await.expect(204);
        app.mail.wait_for(received + 1).await;
        assert_eq!(keys_sent_to(&app, ADA).len(), 1, "the gateway's own and no other");

        let mut account = signed_in(&app, GRACE).await;
        let refused = account.post_form(forms::CREATE, &[("name", "Shop")]).await;
        let page = account.follow(refused).await;
        assert!(page.text().contains("You have no active keys.") && !page.has_form(forms::CREATE), "{}", page.text());
    }

    async fn creating_an_api_key_or_regenerating_its_secret_requires_step_up(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut owner = Owner::sign_up(&app, ADA).await;
        app.advance(STALE_SECS);
        let page = owner.browser.open("/api-keys").await;
        let page = owner.browser.submit(&page, forms::CREATE, &[("name", " ")]).await;
        assert_eq!(page.attribute("#name", "aria-invalid").as_deref(), Some("true"));

        let page = owner.browser.submit(&page, forms::CREATE, &[("name", "Shop")]).await;
        page.page(200, "Confirm it’s you");
        assert!(page.text().contains("Create API key") && page.text().contains("Shop"), "{}", page.text());
        let code = owner.next_code(&app);
        let page = owner.browser.post(&page, testkit::account::forms::STEP_UP, &[("code", &code)]).await;
        page.page(200, "Your key for Shop");

        app.advance(STALE_SECS);
        let page = owner.browser.open("/api-keys").await;
        assert_eq!(page.texts(".item-title strong"), ["Shop"]);
        owner.browser.submit(&page, forms::ACTIVATE, &[]).await.page(200, "Confirm it’s you");
    }

    async fn visitor_with_a_verified_email_can_request_activate_and_disable_an_api_key(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut browser = visitor(&app).await;
        let page = browser.open("/").await;
        assert_eq!(page.attribute("footer a[href^='/api-keys']", "href").as_deref(), Some("/api-keys"));
        let page = assert_page(&mut browser, "/api-keys", "MFA API keys").await;
        assert!(page.text().contains("With an API key, your own service can use this portal to check its users’ second factors.") && !page.has_form(forms::REQUEST_KEY), "{}", page.text());
        let page = verify_email(&app, &mut browser, ADA).await;
        assert!(page.flash_message().expect("a message").contains("Email address confirmed."), "{}", page.text());
        assert!(page.text().contains("You have no active keys.") && page.text().contains(ADA), "{}", page.text());

        let key = request_key(&app, &mut browser, ADA).await;
        let page = browser.open("/api-keys").await;
        assert!(!page.body.contains(&key), "an unactivated key appears only in the email");
        let input = format!(" {} ", key.to_uppercase());
        let response = browser.post(&page, forms::ACTIVATE, &[("key", &input)]).await;
        response.page(200, "Your new API key");
        assert!(response.location().is_none() && response.cookies().is_empty());
        assert_headers(&response, forms::ACTIVATE);
        let secret = response.texts("#api-secret").concat();
        assert_eq!((secret.len(), response.body.matches(&secret).count()), (44, 1), "{secret}");
        assert_eq!(response.texts("#api-key").concat(), key);
        assert_eq!(response.texts(".pill"), ["Shown only once"]);
        assert!(!contains_text(&app.dump_store(), &secret));

        call(&app, &key, &secret).await.expect(200);
        for path in ["/api-keys", "/", "/api-keys", "/api-keys/rotate"] {
            assert_no_secret(&browser.open(path).await, &secret);
        }
        let page = assert_page(&mut browser, "/api-keys", "MFA API keys").await;
        let row = page.texts(".items > li").concat();
        for part in [&format!("{}\u{2026}", &key[..8]), &key, "Used just now", "0 users"] {
            assert!(row.contains(part), "{part}: {row}");
        }

        let page = browser.submit(&page, forms::ACTIVATE, &[("key", &key)]).await;
        assert!(page.flash_message().expect("a message").contains("This key is already active."), "{}", page.text());
        assert_no_secret(&page, &secret);
        let disable_path = disable_link(&mut browser).await;
        let page = assert_page(&mut browser, &disable_path, "Disable key").await;
        assert!(page.text().contains("lose the second factors that they set up with it. You can’t undo this."), "{}", page.text());
        let page = browser.submit(&page, forms::DISABLE, &[]).await;
        assert_eq!((page.path.as_str(), page.texts(".pill")), ("/api-keys", vec!["Disabled".to_owned()]));
        assert!(page.flash_message().expect("a message").contains("The key was disabled."));
        assert!(page.attribute("a[href^='/api-keys/disable?id=']", "href").is_none());
        call(&app, &key, &secret).await.problem(401, "no-client");
    }

    async fn disabling_an_api_key_requires_an_email_verification_within_the_last_ten_minutes(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut browser = verified_visitor(&app, ADA).await;
        let (key, secret) = activate_new_key(&app, &mut browser, ADA).await;
        let disable_path = disable_link(&mut browser).await;
        let confirm = browser.open(&disable_path).await;
        app.advance(STALE_SECS);
        let late = browser.submit(&confirm, forms::DISABLE, &[]).await;
        late.page(200, "Confirm your email address again");
        assert!(late.flash_message().expect("a message").contains("Confirm your email address first."), "{}", late.text());
        call(&app, &key, &secret).await.expect(200);

        let page = assert_page(&mut browser, &disable_path, "Confirm your email address again").await;
        assert!(!page.has_form(forms::DISABLE));
        let before = codes_sent_to(&app, ADA).len();
        let page = browser.submit(&page, forms::DISABLE_SEND, &[]).await;
        page.page(200, "Check your email");
        let code = wait_for_code(&app, ADA, before).await;
        let wrong = browser.submit(&page, forms::DISABLE_CHECK, &[("code", "12")]).await;
        assert!(wrong.flash_message().expect("a message").contains("not a code from the email"), "{}", wrong.text());
        let page = browser.submit(&wrong, forms::DISABLE_CHECK, &[("code", &code)]).await;
        page.page(200, "Disable key");
        let page = browser.submit(&page, forms::DISABLE, &[]).await;
        assert_eq!(page.texts(".pill"), ["Disabled"]);
        call(&app, &key, &secret).await.problem(401, "no-client");
    }

    async fn api_keys_cannot_be_viewed_or_disabled_by_other_users(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut ada = verified_visitor(&app, ADA).await;
        let (key, secret) = activate_new_key(&app, &mut ada, ADA).await;
        let disable_path = disable_link(&mut ada).await;
        let id = disable_path.split_once('=').expect("an id").1.to_owned();
        let mut grace = verified_visitor(&app, GRACE).await;

        assert!(!grace.open("/api-keys").await.body.contains(&key[..8]));
        assert_eq!(grace.get(&disable_path).await.location().as_deref(), Some("/api-keys"));

        for id in [id.as_str(), "", "AAAAAAAAAAAAAAAAAAAAAA", "../x"] {
            for form in [forms::DISABLE, forms::DISABLE_SEND] {
                let page = grace.post_form(form, &[("id", id)]).await;
                let page = grace.follow(page).await;
                assert_eq!(page.path, "/api-keys", "{form} {id}");
                assert_no_secret(&page, &key);
            }
        }

        let page = grace.post_form(forms::DISABLE, &[("id", &id)]).await;
        let page = grace.follow(page).await;
        assert!(page.flash_message().expect("a message").contains("This key no longer exists."), "{}", page.text());

        // An API key emailed to someone else cannot be activated.
        let fresh = request_key(&app, &mut ada, ADA).await;
        let page = grace.open("/api-keys").await;
        let page = grace.submit(&page, forms::ACTIVATE, &[("key", &fresh)]).await;
        assert!(page.flash_message().expect("a message").contains("This key isn’t valid for your email address."), "{}", page.text());
        call(&app, &key, &secret).await.expect(200);
    }

    async fn verifying_the_email_of_a_deleted_account_does_not_reveal_the_accounts_api_keys(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut owner = Owner::sign_up(&app, ADA).await;
        let (key, _) = create_key(&mut owner.browser).await;

        let page = owner.browser.open("/account/delete").await;
        owner.browser.submit(&page, testkit::account::forms::DELETE, &[("address", ADA)]).await.page(200, "Sign in");

        app.advance(STALE_SECS);
        let page = verified_in_walkthrough(&app).await.open("/api-keys").await;
        page.page(200, "Sign in to manage these keys");
        assert!(!page.body.contains(&key[..8]));
    }

    // Verifying the account's email address is not enough. Disabling a key also requires step-up.
    async fn viewing_an_accounts_api_keys_requires_signing_in(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut owner = Owner::sign_up(&app, ADA).await;
        let (key, secret) = create_key(&mut owner.browser).await;

        app.advance(STALE_SECS);
        let mut outsider = verified_in_walkthrough(&app).await;
        let page = outsider.open("/api-keys").await;
        page.page(200, "Sign in to manage these keys");
        assert!(!page.body.contains(&key[..8]) && !page.has_form(forms::REQUEST_KEY));
        for (form, fields) in [(forms::REQUEST_KEY, vec![]), (forms::ACTIVATE, vec![("key", key.as_str())])] {
            let response = outsider.post_form(form, &fields).await;
            assert_eq!(response.location().as_deref(), Some("/api-keys"), "{form}");
        }
        assert_eq!(outsider.post_form(forms::CREATE, &[("name", "Shop")]).await.status, 303);
        assert!(keys_sent_to(&app, ADA).is_empty());
        let page = outsider.open(&page.attribute("main a[href^='/sign-in']", "href").expect("a link")).await;
        page.page(200, "Sign in");
        app.advance(31);
        let before = codes_sent_to(&app, ADA).len();
        let page = outsider.submit(&page, testkit::account::forms::SEND, &[("address", ADA)]).await;
        let code = wait_for_code(&app, ADA, before).await;
        let page = outsider.submit(&page, testkit::account::forms::CHECK, &[("code", &code)]).await;
        let code = owner.next_code(&app);
        let page = pass_totp_step(&mut outsider, &page, &code).await;
        assert_eq!((page.status, page.path.as_str()), (200, "/api-keys"), "returns after sign-in");
        assert!(page.text().contains(&key[..8]), "{}", page.text());

        app.advance(STALE_SECS);
        let disable_path = disable_link(&mut owner.browser).await;
        let page = owner.browser.open(&disable_path).await;
        let page = owner.browser.submit(&page, forms::DISABLE, &[]).await;
        page.page(200, "Confirm it’s you");
        assert!(page.text().contains("Disable"), "{}", page.text());
        call(&app, &key, &secret).await.expect(200);
        let code = owner.next_code(&app);
        let page = owner.browser.submit(&page, testkit::account::forms::STEP_UP, &[("code", &code)]).await;
        assert_eq!(page.texts(".pill"), ["Disabled"]);
        call(&app, &key, &secret).await.problem(401, "no-client");
    }

    // The key was suspended because the account was reported as compromised.
    async fn owner_needs_step_up_to_resume_a_suspended_api_key(backend: Backend) {
        use testkit::account::forms::STEP_UP;
        let app = TestApp::open(backend).await;
        let mut owner = Owner::sign_up(&app, ADA).await;
        let (key, secret) = create_key(&mut owner.browser).await;
        let link = emailed_link(&app, ADA, "An MFA API key was created").await;
        let mut reporter = app.browser();
        let page = testkit::account::open_report(&mut reporter, &link).await;
        reporter.submit(&page, "/forms/not-me", &[]).await.page(200, "Everyone has been signed out");
        call(&app, &key, &secret).await.problem(401, "no-client");

        app.advance(60);
        let mut browser = owner.sign_in_again(&app, ADA).await;
        app.advance(STALE_SECS);
        let page = browser.open("/api-keys").await;
        assert_eq!(page.texts(".pill"), ["Suspended"]);
        assert!(page.text().contains("Keep the key only if you created it yourself."), "{}", page.text());
        let page = browser.submit(&page, forms::KEEP, &[]).await;
        page.page(200, "Confirm it’s you");
        call(&app, &key, &secret).await.problem(401, "no-client");
        let code = owner.next_code(&app);
        let page = browser.submit(&page, STEP_UP, &[("code", &code)]).await;
        page.page(200, "MFA API keys");
        call(&app, &key, &secret).await.expect(200);
    }

    async fn owner_needs_step_up_to_replace_a_suspended_api_key(backend: Backend) {
        use testkit::account::forms::STEP_UP;
        let app = TestApp::open(backend).await;
        let mut owner = Owner::sign_up(&app, ADA).await;
        let (old_key, old_secret) = create_key(&mut owner.browser).await;
        let (key, secret) = create_key(&mut owner.browser).await;
        let fields = [("old_key", &*old_key), ("old_secret", &*old_secret), ("new_key", &*key), ("new_secret", &*secret)];
        let keys = app.services().admin.api_keys();
        keys.suspend(&keys.handle(&old_key.parse().expect("a key"))).await.expect("it is suspended");
        app.advance(STALE_SECS);

        let page = owner.browser.open("/api-keys/rotate").await;
        let page = owner.browser.submit(&page, forms::ROTATE, &fields).await;
        page.page(200, "Confirm it’s you");
        let code = owner.next_code(&app);
        let page = owner.browser.submit(&page, STEP_UP, &[("code", &code)]).await;
        assert!(page.text().contains("Enter both secrets again."), "{}", page.text());
        owner.browser.post(&page, forms::ROTATE, &fields).await.page(200, "Your key was rotated");
    }

    async fn api_keys_are_listed_per_verified_email_address(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut browser = verified_visitor(&app, ADA).await;
        let (key, _) = activate_new_key(&app, &mut browser, ADA).await;

        let page = browser.open("/api-keys").await;
        let page = browser.submit(&page, forms::SWITCH_EMAIL, &[]).await;
        let page = browser.submit(&page, forms::SEND, &[("address", GRACE)]).await;
        page.page(200, "Check your email");

        let code = wait_for_code(&app, GRACE, 0).await;
        let page = browser.submit(&page, forms::CHECK, &[("code", &code)]).await;
        assert!(page.text().contains(GRACE) && !page.body.contains(&key[..8]), "{}", page.text());
    }

    async fn rate_limited_key_request_shows_wait_time(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut browser = verified_visitor(&app, ADA).await;
        request_key(&app, &mut browser, ADA).await;

        let page = browser.open("/api-keys").await;
        let page = browser.submit(&page, forms::REQUEST_KEY, &[]).await;

        let note = page.flash_message().expect("a message");
        assert!(note.contains("We sent you a key a moment ago.") && note.contains("30 seconds"), "{note}");
        assert_eq!(keys_sent_to(&app, ADA).len(), 1);
    }

    async fn account_cannot_get_an_api_key_until_it_enrols_a_required_second_factor(backend: Backend) {
        let app = TestApp::with(backend, &[("POSTERN_REQUIRE_SECOND_FACTOR", "true")]).await;
        let mut browser = app.browser();

        testkit::account::pass_email_step(&app, &mut browser, ADA).await.page(200, "Add a passkey");
        assert_eq!(browser.get("/api-keys").await.location().as_deref(), Some("/account/add"));

        for (form, fields) in [(forms::REQUEST_KEY, vec![]), (forms::CREATE, vec![("name", "Shop")]), (forms::ACTIVATE, vec![("key", "ab")]), (forms::DISABLE, vec![("id", "x")])] {
            let response = browser.post_form(form, &fields).await;
            assert_eq!(response.status, 303, "{form}");
            browser.follow(response).await.page(200, "Add a passkey");
        }
        assert!(keys_sent_to(&app, ADA).is_empty());
    }

    async fn email_only_account_can_manage_api_keys(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut browser = signed_in(&app, ADA).await;
        let (key, secret) = create_key(&mut browser).await;
        let disable_path = disable_link(&mut browser).await;
        let page = browser.open(&disable_path).await;
        browser.submit(&page, forms::DISABLE, &[]).await.page(200, "MFA API keys");
        call(&app, &key, &secret).await.problem(401, "no-client");
    }
}

#[tokio::test]
async fn audit_log_names_the_signed_in_account_that_activates_rotates_or_disables_a_key() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut browser = signed_in(&app, ADA).await;
    let (old_key, old_secret) = create_key(&mut browser).await;
    let (key, _) = create_key(&mut browser).await;

    let secret = browser.post_form(forms::ACTIVATE, &[("key", &key)]).await.texts("#api-secret").concat();
    let fields = [("old_key", &*old_key), ("old_secret", &*old_secret), ("new_key", &*key), ("new_secret", &*secret)];
    browser.post_form(forms::ROTATE, &fields).await.page(200, "Your key was rotated");
    browser.post_form(forms::BY_SECRET, &[("key", &key), ("secret", &secret)]).await;

    let audit = &app.services().audit;
    audit.chain_pending().await.expect("a store");
    let events = audit.page(&AuditFilter::default(), Order::Ascending, None, 100).await.expect("a store").items;
    let actors = |action| events.iter().filter(|it| it.action == action).map(|it| it.actor.kind).collect::<Vec<_>>();
    assert_eq!(
        [Action::ApiKeyActivated, Action::ApiKeyRotated, Action::ApiKeyDisabled].map(actors),
        [3, 1, 1].map(|count| vec![ActorKind::Session; count])
    );
}

#[tokio::test]
async fn error_is_gone_after_a_later_attempt_has_responded_with_a_page() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut browser = verified_visitor(&app, ADA).await;
    let key = request_key(&app, &mut browser, ADA).await;
    let page = browser.open("/api-keys").await;
    let page = browser.submit(&page, forms::ACTIVATE, &[("key", "ab")]).await;
    assert!(page.flash_message().is_some());

    browser.post(&page, forms::ACTIVATE, &[("key", &key)]).await.page(200, "Your new API key");

    assert_eq!(browser.open("/api-keys").await.flash_message(), None);
}

/// Returns a visitor who has verified [`ADA`] on `/email-code`, without signing in.
async fn verified_in_walkthrough(app: &TestApp) -> Browser {
    use testkit::visit::forms::{CHECK, SEND};
    let before = codes_sent_to(app, ADA).len();
    let mut browser = visitor(app).await;
    let page = browser.open("/email-code").await;
    let page = browser.submit(&page, SEND, &[("address", ADA)]).await;
    let code = wait_for_code(app, ADA, before).await;
    browser.submit(&page, CHECK, &[("code", &code)]).await.page(200, "Your email address is confirmed");
    browser
}
