//! Submits every form with each kind of invalid or stale input. The next page must show a distinct error for each.

use std::collections::{BTreeMap, BTreeSet};

use postern_core::model::Role;
use postern_core::rules::limits::MAX_APPS;
use postern_management::GroupFields;
use postern_testing::Authenticator;
use serde_json::json;
use testkit::Phone;
use testkit::account::{ADA, GRACE, Owner, factor_id, pending_sign_in, signed_in, wait_for_code};
use testkit::app::{Backend, TestApp};
use testkit::browser::Browser;
use testkit::visit::{enrol_totp, visitor};

use crate::organisation::admin_api::roles::{REDIRECT_URI, application_fields, register_application, sign_in_admin};
use crate::organisation::console::api_keys::create_key;
use crate::organisation::sso::oidc::client::{declare, settings};
use crate::sign_in::step_up::add_key;

type Row<'a> = (&'a str, &'static str, &'a [(&'a str, &'a str)]);

/// Forms that always succeed in a valid, recently verified session.
const INFALLIBLE_FORMS: [&str; 27] = [
    "/forms/account/keep/another",
    "/forms/account/keep/skip",
    "/forms/account/address/another",
    "/forms/account/delete/export",
    "/forms/account/dismiss-suggestion",
    "/forms/account/end-others",
    "/forms/account/export",
    "/forms/account/remove-app-password",
    "/forms/account/sign-out-device",
    "/forms/account/unlock-application",
    "/forms/admin/applications/rotate-keys",
    "/forms/admin/audit/verify",
    "/forms/admin/hide-checklist",
    "/forms/api-keys/another",
    "/forms/email-code/another",
    "/forms/hotp/start-over",
    "/forms/oidc/continue",
    "/forms/oidc/logout",
    "/forms/oidc/switch-account",
    "/forms/session/end",
    "/forms/session/start-over",
    "/forms/sign-in/another",
    "/forms/sign-out",
    "/forms/step-up/cancel",
    "/forms/step-up/switch",
    "/forms/totp/start-over",
    "/forms/try/attacks",
];

const OVERLONG_NAME: &str = "0123456789012345678901234567890123456789!";

/// The error messages seen for each form, with their causes.
#[derive(Default)]
struct ErrorCollector {
    messages: BTreeMap<String, BTreeMap<String, &'static str>>,
    failures: Vec<String>,
}

impl ErrorCollector {
    async fn expect_errors(&mut self, browser: &mut Browser, rows: &[Row<'_>]) {
        for (form, reason, fields) in rows {
            let response = browser.post_form(form, fields).await;
            if response.status != 303 {
                self.failures.push(format!("{form}, {reason}: answered with {}", response.status));
                continue;
            }
            let page = browser.follow(response).await;
            let mut messages = page.texts(".note:not(.done)").concat();
            if form.starts_with("/forms/not-me") || ["/forms/recover", "/forms/invitation"].contains(form) {
                messages = page.texts("h1").concat();
            }
            if messages.is_empty() {
                self.failures.push(format!("{form}, {reason}: {} says nothing: {}", page.path, page.text()));
            }
            let form_messages = self.messages.entry((*form).to_owned()).or_default();
            if let Some(other) = form_messages.insert(messages.clone(), *reason).filter(|other| other != reason) {
                self.failures.push(format!("{form}: {reason} and {other} have the same message: {messages}"));
            }
        }
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn every_form_rejection_shows_a_distinct_message() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut collector = ErrorCollector::default();
    check_new_visitor(&app, &mut collector).await;
    check_pending_codes(&app, &mut collector).await;
    check_visitor_factors(&app, &mut collector).await;
    check_email_only_account(&app, &mut collector).await;
    app.advance(3600);
    check_totp_account(&app, &mut collector).await;
    Box::pin(check_administrator(&mut collector)).await;
    check_own_end_date(&mut collector).await;
    check_adding_methods(&mut collector).await;
    check_setup(&mut collector).await;
    assert!(collector.failures.is_empty(), "{:#?}", collector.failures);

    let all_forms = testkit::portal::session_forms().await;
    let seen: BTreeSet<String> = collector.messages.into_keys().chain(INFALLIBLE_FORMS.map(str::to_owned)).collect();
    assert_eq!(all_forms, seen);
}

/// Checks the form with which an admin would remove their own end date.
async fn check_own_end_date(collector: &mut ErrorCollector) {
    let app = TestApp::open(Backend::Embedded).await;
    let mut browser = sign_in_admin(&app, Some(Role::Administrator)).await;
    let admin = &app.services().organisation.management;

    // Add a second administrator, because the last administrator cannot be given an end date.
    add_key(&mut signed_in(&app, GRACE).await, &mut Authenticator::new(2)).await;
    let factors = admin.inspection().account(&GRACE).await.expect("an account").factors;
    let approval_code = factors.iter().find_map(|factor| factor.approval_code.as_deref());
    admin.roles().grant_role(&GRACE, Role::Administrator, approval_code).await.expect("a role");
    let ends_at = "2100-01-01T00:00:00Z".parse().expect("a time");
    admin.accounts().set_end_date(&ADA, Some(ends_at)).await.expect("an end date");

    let id = admin.inspection().account(&ADA).await.expect("an account").id;
    collector.expect_errors(&mut browser, &[("/forms/admin/person/remove-end-date", "own", &[("id", &id)])]).await;
}

/// Checks the forms behind a set-up link.
async fn check_setup(collector: &mut ErrorCollector) {
    let app = TestApp::open(Backend::Embedded).await;
    signed_in(&app, GRACE).await;
    let mut browser = app.browser();
    browser.open(&crate::organisation::console::setup::issue_link(&app).await).await;
    browser.post_form("/forms/setup/details", &[("display_name", "Ada"), ("address", ADA)]).await;
    let rows: [Row<'_>; 6] = [
        ("/forms/setup/details", "no name", &[("address", ADA)]),
        ("/forms/setup/details", "no address", &[("display_name", "Ada")]),
        ("/forms/setup/details", "malformed", &[("display_name", "Ada"), ("address", "ada")]),
        ("/forms/setup/details", "user name", &[("display_name", "Ada"), ("address", ADA), ("username", "a b")]),
        ("/forms/setup/details", "taken", &[("display_name", "Ada"), ("address", GRACE)]),
        ("/forms/setup/passkey", "no answer", &[]),
    ];
    collector.expect_errors(&mut browser, &rows).await;
}

/// Checks the cards on which an account adds sign-in methods.
async fn check_adding_methods(collector: &mut ErrorCollector) {
    let app = TestApp::open(Backend::Embedded).await;
    let mut browser = signed_in(&app, ADA).await;
    let admin = &app.services().organisation.management;
    admin.applications().register(&settings("Wiki")).await.expect("valid settings");
    let stricter = serde_json::from_value(json!({ "level": 3, "level_from": "2002-03-22" })).expect("settings");
    admin.applications().change("Wiki", &stricter).await.expect("valid settings");
    for (kind, limit) in [("totp", MAX_APPS), ("hotp", 1)] {
        for _ in 0..limit {
            let begun = browser.post_form(&format!("/forms/account/{kind}/begin"), &[]).await;
            let page = browser.follow(begun).await;
            let phone = Phone::scan(&page.attribute("a[href^='otpauth:']", "href").expect("a link"));
            let code = if kind == "totp" { phone.code_at(app.unix_time()) } else { phone.hotp_code(phone.counter()) };
            browser.post(&page, &format!("/forms/account/{kind}/check"), &[("code", &code)]).await;
        }
    }
    let rows: [Row<'_>; 9] = [
        ("/forms/account/add", "no answer", &[]),
        ("/forms/account/add/device", "no answer", &[]),
        ("/forms/account/add/passkey", "no answer", &[]),
        ("/forms/account/add/soon", "no answer", &[]),
        ("/forms/account/totp/begin", "too many", &[]),
        ("/forms/account/totp/check", "not begun", &[("code", "000000")]),
        ("/forms/account/hotp/begin", "too many", &[]),
        ("/forms/account/hotp/check", "not begun", &[("code", "000000")]),
        ("/forms/account/hotp/resync", "wrong", &[("code", "000000"), ("next_code", "000000")]),
    ];
    collector.expect_errors(&mut browser, &rows).await;
}

/// Checks the forms of the admin console, and those for names and hardware tokens.
async fn check_administrator(collector: &mut ErrorCollector) {
    let app = TestApp::open(Backend::Embedded).await;
    let mut browser = sign_in_admin(&app, Some(Role::Administrator)).await;
    let interns = GroupFields { name: Some("interns".into()), description: None };
    let interns = app.services().organisation.management.groups().create(&interns).await.expect("a group");
    let id = &*app.services().admin.inspection().account(&ADA).await.expect("an account").id;
    let change = |action| [("id", id), ("action", action)];
    let key = create_key(&app).await;
    let rows: [Row<'_>; 41] = [
        ("/forms/account/name", "too long", &[("display_name", &OVERLONG_NAME.repeat(2))]),
        (
            "/forms/account/hardware-token",
            "not assigned",
            &[("serial", "x"), ("code", "123456"), ("next_code", "123456")],
        ),
        ("/forms/admin/person/groups", "bad group", &[("id", id), ("group", "a b")]),
        ("/forms/admin/person/details", "too long", &[("id", id), ("name", &OVERLONG_NAME.repeat(2))]),
        ("/forms/admin/person/details", "malformed", &[("id", id), ("address", "ada")]),
        ("/forms/admin/person/end-date", "incomplete", &[("id", id), ("end_date", "")]),
        ("/forms/admin/person/role", "no role", &[("id", id)]),
        ("/forms/admin/person/approve-key", "own account", &[("id", id), ("approval_code", "1A2B")]),
        ("/forms/admin/person/change", "own account", &change("reset-factors")),
        ("/forms/admin/person/change", "last administrator", &change("disable")),
        ("/forms/admin/person/recover", "own account", &[("id", id)]),
        ("/forms/admin/people/test-email", "gone", &[("id", "nobody")]),
        ("/forms/admin/settings/test-email", "malformed", &[("address", "ada")]),
        ("/forms/admin/release-address", "not reserved", &[("address", GRACE)]),
        ("/forms/admin/invitations/invite", "malformed", &[("address", "ada")]),
        ("/forms/admin/invitations/invite", "has an account", &[("address", ADA)]),
        ("/forms/admin/invitations/invite", "name taken", &[("address", GRACE), ("username", "ada.byron")]),
        ("/forms/admin/invitations/import", "bad row", &[("file", "address\nada")]),
        ("/forms/admin/invitations/preview", "bad row", &[("file", "address\nada")]),
        ("/forms/admin/people/change", "no group", &[("action", "add-group"), ("people", id)]),
        ("/forms/admin/hardware-tokens/import", "not XML", &[("file", "<")]),
        ("/forms/admin/hardware-tokens/add", "no seed", &[("serial", "TK1")]),
        ("/forms/admin/hardware-tokens/assign", "no account", &[("serial", "TK1"), ("account", "nobody")]),
        ("/forms/admin/hardware-tokens/assign", "no token", &[("serial", "TK1"), ("account", ADA)]),
        ("/forms/admin/hardware-tokens/assign", "nobody chosen", &[("serial", "TK1")]),
        ("/forms/admin/hardware-tokens/unassign", "no token", &[("serial", "TK1"), ("account", ADA)]),
        ("/forms/admin/hardware-tokens/delete", "no token", &[("serial", "TK1")]),
        ("/forms/admin/api-keys/suspend", "no key", &[("id", "x")]),
        ("/forms/admin/api-keys/resume", "no key", &[("id", "x")]),
        ("/forms/admin/api-keys/email-codes", "no limit", &[("id", &key), ("name", "Shop")]),
        ("/forms/admin/api-keys/hand-over", "nobody chosen", &[("id", &key)]),
        ("/forms/admin/directory/run", "no directory", &[("action", "test")]),
        ("/forms/admin/directory/confirm", "no directory", &[("digest", "x")]),
        ("/forms/admin/directory/link", "malformed", &[("entry", "x"), ("address", "ada")]),
        ("/forms/admin/groups/create", "bad name", &[("name", "a b")]),
        ("/forms/admin/groups/create", "name taken", &[("name", "Interns")]),
        ("/forms/admin/groups/change", "bad name", &[("id", &interns.id), ("name", "a b")]),
        ("/forms/admin/groups/delete", "gone", &[("group", "x")]),
        ("/forms/admin/tokens/create", "no scope", &[("name", "Reports"), ("days", "30")]),
        ("/forms/admin/tokens/create", "no name", &[("scope", "audit:read"), ("days", "30")]),
        ("/forms/admin/tokens/revoke", "malformed", &[("token", "x")]),
    ];
    collector.expect_errors(&mut browser, &rows).await;
    check_applications(&app, &mut browser, collector).await;
}

async fn check_applications(app: &TestApp, browser: &mut Browser, collector: &mut ErrorCollector) {
    let id = register_application(app, "Wiki", false).await;
    let public_id = register_application(app, "App", true).await;
    let [add_openid, add_proxy, add_radius, add_shared, change, replace, remove] =
        ["add-openid", "add-proxy", "add-radius", "add-shared-account", "change", "replace-secret", "remove"]
            .map(|form| format!("/forms/admin/applications/{form}"));
    for (form, reason, field, value) in [
        (&add_openid, "no name", "name", ""),
        (&add_openid, "name taken", "name", "APP"),
        (&add_openid, "redirect URI", "redirect_uris", "http://wiki.example.org/callback"),
        (&add_openid, "level", "level", "4"),
        (&add_openid, "unknown group", "group", "nobody"),
        (&add_proxy, "no host", "hosts", ""),
        (&add_proxy, "foreign host", "hosts", "chat.example.com"),
        (&add_radius, "source address", "radius_clients", "10.0.0.5/8"),
        (&add_shared, "secret", "totp_secret", "123456"),
        (&change, "no name", "name", ""),
        (&change, "name taken", "name", "APP"),
        (&change, "redirect URI", "redirect_uris", "http://wiki.example.org/callback"),
        (&change, "post-logout URI", "post_logout_redirect_uris", "/"),
        (&change, "back-channel URI", "backchannel_logout_uri", "/"),
        (&change, "start page", "url", "javascript:alert(1)"),
        (&change, "algorithm", "algorithm", "none"),
        (&change, "outdated", "baseline", "old"),
    ] {
        let valid = [("id", id.as_str()), ("name", "Chat"), ("redirect_uris", REDIRECT_URI), ("level", "2")];
        let fields: Vec<_> = valid.into_iter().filter(|(name, _)| *name != field).chain([(field, value)]).collect();
        collector.expect_errors(browser, &[(form, reason, &fields)]).await;
    }
    declare(app, "forge", None, application_fields("Forge"));
    let rows: [Row<'_>; 10] = [
        ("/forms/admin/applications/upload-icon", "no image", &[("id", &id), ("file", "https://example.org/a.png")]),
        ("/forms/admin/applications/remove-icon", "read-only", &[("id", "forge")]),
        ("/forms/admin/applications/add-from-recipe", "no address", &[("id", "nextcloud"), ("level", "2")]),
        ("/forms/admin/applications/groups", "no name", &[("id", &id), ("new_group", "*")]),
        ("/forms/admin/applications/access", "outdated", &[("draft", &format!("id={id}&version=old&level=3"))]),
        ("/forms/admin/applications/remove-previous-secret", "none", &[("id", &id)]),
        (&replace, "public", &[("id", &public_id)]),
        (&replace, "read-only", &[("id", "forge")]),
        (&change, "read-only", &[("id", "forge")]),
        (&remove, "read-only", &[("id", "forge")]),
    ];
    collector.expect_errors(browser, &rows).await;
}

/// Checks form errors for a new anonymous session with no factors or pending codes.
async fn check_new_visitor(app: &TestApp, collector: &mut ErrorCollector) {
    let mut browser = visitor(app).await;
    for form in ["/forms/email-code/send", "/forms/sign-in/send", "/forms/api-keys/send"] {
        let rows: [Row<'_>; 4] = [
            (form, "missing", &[("address", "")]),
            (form, "malformed", &[("address", "ada")]),
            (form, "not ASCII", &[("address", "\u{e9}va@example.org")]),
            (form, "too long", &[("address", &format!("{}@example.org", "a".repeat(65)))]),
        ];
        collector.expect_errors(&mut browser, &rows).await;
    }
    for form in ["/forms/email-code", "/forms/sign-in", "/forms/api-keys"] {
        let check = format!("{form}/check");
        let resend = format!("{form}/resend");
        collector
            .expect_errors(&mut browser, &[(&check, "no code", &[("code", "123456")]), (&resend, "no code", &[])])
            .await;
    }
    let code_pair = [("code", "123456"), ("next_code", "123456")];
    let pairs = [("old_key", "a"), ("old_secret", "b"), ("new_key", "c"), ("new_secret", "d")];
    collector
        .expect_errors(
            &mut browser,
            &[
                ("/forms/totp/begin", "setting", &[("algorithm", "MD5")]),
                ("/forms/totp/check", "gone", &[("code", "123456")]),
                ("/forms/totp/rename", "gone", &[("name", "Phone")]),
                ("/forms/totp/remove", "gone", &[]),
                ("/forms/hotp/begin", "setting", &[("digits", "9")]),
                ("/forms/hotp/check", "gone", &[("code", "123456")]),
                ("/forms/hotp/resync", "gone", &code_pair),
                ("/forms/hotp/rename", "gone", &[("name", "Token")]),
                ("/forms/hotp/remove", "gone", &[]),
                ("/forms/passkeys/register", "name", &[("name", OVERLONG_NAME), ("answer", "")]),
                ("/forms/passkeys/register", "missing", &[("name", "Key"), ("answer", "")]),
                ("/forms/passkeys/register", "malformed", &[("name", "Key"), ("answer", "{}")]),
                ("/forms/passkeys/authenticate", "missing", &[("answer", "")]),
                ("/forms/passkeys/authenticate", "malformed", &[("answer", "{}")]),
                ("/forms/passkeys/rename", "gone", &[("key", "x"), ("name", "Key")]),
                ("/forms/passkeys/remove", "gone", &[("key", "x")]),
                ("/forms/try/security-key/replay", "gone", &[]),
                ("/forms/try/security-key/phishing", "gone", &[]),
                ("/forms/try/email/replay", "gone", &[]),
                ("/forms/try/email/phishing", "gone", &[]),
                ("/forms/try/totp/replay", "gone", &[]),
                ("/forms/try/totp/phishing", "gone", &[]),
                ("/forms/try/hotp/replay", "gone", &[]),
                ("/forms/try/hotp/phishing", "gone", &[]),
                ("/forms/sign-in/passkey", "malformed", &[("answer", "{}")]),
                ("/forms/sign-in/totp", "no sign-in", &[("code", "123456")]),
                ("/forms/sign-in/hotp", "no sign-in", &[("code", "123456")]),
                ("/forms/account/keep", "no address", &[("keep", "x")]),
                ("/forms/account/keep/send", "missing", &[]),
                ("/forms/account/keep/check", "no code", &[("code", "123456")]),
                ("/forms/account/keep/resend", "no code", &[]),
                ("/forms/account/keep/totp", "gone", &[("code", "123456")]),
                ("/forms/account/keep/hotp", "gone", &[("code", "123456")]),
                ("/forms/account/keep/security-key", "malformed", &[("answer", "{}")]),
                ("/forms/api-keys/ask", "no address", &[]),
                ("/forms/api-keys/create", "no account", &[("name", "Shop")]),
                ("/forms/api-keys/activate", "no address", &[("key", "x")]),
                ("/forms/api-keys/saved", "no address", &[("key", "x"), ("fingerprint", "y")]),
                ("/forms/api-keys/rotate", "missing", &[]),
                ("/forms/api-keys/rotate", "wrong", &pairs),
                ("/forms/api-keys/options", "no address", &[("id", "x"), ("status", "401")]),
                ("/forms/api-keys/keep", "no address", &[("id", "x")]),
                ("/forms/api-keys/disable", "gone", &[("id", "x")]),
                ("/forms/api-keys/disable/send", "no address", &[("id", "x")]),
                ("/forms/api-keys/disable/check", "no code", &[("code", "123456")]),
                ("/forms/api-keys/disable/resend", "no code", &[]),
                ("/forms/api-keys/disable-by-secret", "missing", &[]),
                ("/forms/api-keys/disable-by-secret", "wrong", &[("key", "x"), ("secret", "y")]),
                ("/forms/not-me", "expired", &[("ticket", "x")]),
            ],
        )
        .await;
}

/// Checks form errors while an email code is pending, before and after the attempt limit is reached.
async fn check_pending_codes(app: &TestApp, collector: &mut ErrorCollector) {
    for (page, address) in
        [("email-code", "a@example.org"), ("sign-in", "b@example.org"), ("api-keys", "c@example.org")]
    {
        let mut browser = visitor(app).await;
        let [send, check, resend] = ["send", "check", "resend"].map(|form| format!("/forms/{page}/{form}"));
        browser.post_form(&send, &[("address", address)]).await;
        let code = wait_for_code(app, address, 0).await;
        let wrong = if code == "000000" { "000001" } else { "000000" };
        let rows: [Row<'_>; 5] = [
            (&send, "too soon", &[("address", address)]),
            (&resend, "too soon", &[]),
            (&check, "missing", &[("code", "")]),
            (&check, "malformed", &[("code", "12345")]),
            (&check, "wrong", &[("code", wrong)]),
        ];
        collector.expect_errors(&mut browser, &rows).await;
        for _ in 0..4 {
            browser.post_form(&check, &[("code", wrong)]).await;
        }
        collector.expect_errors(&mut browser, &[(&check, "too many", &[("code", &code)])]).await;
    }
}

async fn check_visitor_factors(app: &TestApp, collector: &mut ErrorCollector) {
    let mut browser = visitor(app).await;
    let phone = enrol_totp(app, &mut browser).await;
    let enrolment = browser.api_post("/hotp", json!({})).await.expect(201);
    let token = Phone::scan(enrolment["uri"].as_str().expect("a link"));
    let first = token.hotp_code(token.counter());
    assert_eq!(browser.api_post("/hotp/verify", json!({ "otp": first })).await.expect(200)["status"], true);
    let used = phone.code_at(app.unix_time());
    let wrong = phone.wrong_code_at(app.unix_time());
    for (kind, used) in [("totp", &used), ("hotp", &first)] {
        let [begin, check, rename] = ["begin", "check", "rename"].map(|form| format!("/forms/{kind}/{form}"));
        let rows: [Row<'_>; 6] = [
            (&begin, "exists", &[]),
            (&rename, "name", &[("name", OVERLONG_NAME)]),
            (&check, "missing", &[("code", "")]),
            (&check, "malformed", &[("code", "12345")]),
            (&check, "used", &[("code", used)]),
            (&check, "wrong", &[("code", &wrong)]),
        ];
        collector.expect_errors(&mut browser, &rows).await;
        for _ in 0..4 {
            browser.post_form(&check, &[("code", &wrong)]).await;
        }
        // Submitting the form during the backoff shows a rate limit error.
        collector.expect_errors(&mut browser, &[(&check, "throttled", &[("code", &wrong)])]).await;
    }
}

async fn check_email_only_account(app: &TestApp, collector: &mut ErrorCollector) {
    let mut browser = signed_in(app, GRACE).await;
    collector
        .expect_errors(
            &mut browser,
            &[
                ("/forms/account/recovery-codes", "no second factor", &[]),
                ("/forms/step-up/email/send", "too soon", &[]),
                ("/forms/step-up/email", "no code", &[("code", "123456")]),
                ("/forms/step-up/email", "missing", &[("code", "")]),
            ],
        )
        .await;
}

async fn check_totp_account(app: &TestApp, collector: &mut ErrorCollector) {
    let mut owner = Owner::sign_up(app, ADA).await;
    let id = factor_id(&mut owner.browser, "totp").await;
    app.advance(31);
    let wrong = owner.phone.wrong_code_at(app.unix_time());
    let browser = &mut owner.browser;
    collector
        .expect_errors(
            browser,
            &[
                ("/forms/account/rename", "name", &[("factor", &id), ("name", OVERLONG_NAME)]),
                ("/forms/account/rename", "gone", &[("factor", "x"), ("name", "Phone")]),
                ("/forms/account/passkey", "missing", &[("answer", "")]),
                ("/forms/account/passkey", "malformed", &[("answer", "{}")]),
                ("/forms/account/remove", "gone", &[("factor", "x")]),
                ("/forms/account/approval-code", "missing", &[]),
                ("/forms/account/console-passkey/verify", "gone", &[("id", "x")]),
                ("/forms/account/console-passkey/confirm", "gone", &[("id", "x")]),
                ("/forms/account/keep-factor", "not suspended", &[("factor", &id)]),
                ("/forms/account/approve-key", "unknown", &[("approval_code", "x")]),
                ("/forms/account/release-address", "not reserved", &[("address", GRACE)]),
                ("/forms/not-me/restore", "invalid", &[("ticket", "x")]),
                ("/forms/recover", "invalid", &[("ticket", "x")]),
                ("/forms/recover/address", "missing", &[("address", "")]),
                ("/forms/recover/address", "malformed", &[("address", "ada")]),
                ("/forms/invitation", "invalid", &[("ticket", "x")]),
                ("/forms/account/keep-codes", "not the newest", &[("set", "x")]),
                ("/forms/account/app-password", "duration", &[("name", "Calendar"), ("lifetime", "1")]),
                ("/forms/account/app-password", "name", &[("name", OVERLONG_NAME), ("lifetime", "30")]),
                ("/forms/account/app-password", "application", &[("name", "Calendar"), ("lifetime", "30")]),
                ("/forms/account/delete", "missing", &[("address", "")]),
                ("/forms/account/delete", "other address", &[("address", GRACE)]),
                ("/forms/account/address/send", "missing", &[("address", "")]),
                ("/forms/account/address/send", "malformed", &[("address", "ada")]),
                ("/forms/account/address/send", "the same", &[("address", ADA)]),
                ("/forms/account/address/check", "no code", &[("code", "123456")]),
                ("/forms/account/address/resend", "no code", &[]),
                ("/forms/passkeys/remove", "gone", &[("key", "00000000000000000000000000")]),
                ("/forms/hotp/remove", "gone", &[]),
                ("/forms/step-up/totp", "missing", &[("code", "")]),
                ("/forms/step-up/totp", "malformed", &[("code", "12345")]),
                ("/forms/step-up/totp", "wrong", &[("code", &wrong)]),
                ("/forms/step-up/hotp", "gone", &[("code", "123456")]),
                ("/forms/step-up/security-key", "missing", &[("answer", "")]),
                ("/forms/step-up/recovery", "malformed", &[("code", "x")]),
            ],
        )
        .await;
    let mut pending_browser = pending_sign_in(app, ADA).await;
    collector
        .expect_errors(
            &mut pending_browser,
            &[
                ("/forms/sign-in/totp", "missing", &[("code", "")]),
                ("/forms/sign-in/totp", "malformed", &[("code", "12345")]),
                ("/forms/sign-in/totp", "wrong", &[("code", &wrong)]),
                ("/forms/sign-in/hotp", "gone", &[("code", "123456")]),
                ("/forms/sign-in/security-key", "missing", &[("answer", "")]),
                ("/forms/sign-in/recovery", "malformed", &[("code", "x")]),
                ("/forms/sign-in/review", "missing", &[]),
                ("/forms/sign-in/access-code", "missing", &[("access_code", "")]),
                ("/forms/sign-in/access-code", "malformed", &[("access_code", "123456")]),
                ("/forms/sign-in/access-code", "wrong", &[("access_code", "1234 5678 9012 3456 7890")]),
            ],
        )
        .await;
}
