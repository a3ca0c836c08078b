//! No refusal is silent. Every form is sent in each way in which it is refused, also from a page that was left open too
//! long, and the page that follows says so: each refusal of a form in words of its own.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::json;
use testkit::app::{Backend, TestApp};
use testkit::browser::Browser;
use testkit::phone::Phone;

use crate::http::accounts::{ADA, GRACE, Owner, code_after, factor, pending, signed_in};
use crate::http::journey::{enrol_totp, visitor};

type Row<'a> = (&'a str, &'static str, &'a [(&'a str, &'a str)]);

/// Forms that go back, begin anew or end something. They are refused to nobody whose session is valid and fresh.
const NEVER_REFUSED: [&str; 15] = [
    "/forms/account/address/another",
    "/forms/account/distrust",
    "/forms/account/end-others",
    "/forms/account/end-session",
    "/forms/account/export",
    "/forms/account/remove-app-password",
    "/forms/clients/another",
    "/forms/clients/sign-in",
    "/forms/email-code/another",
    "/forms/hotp/start-over",
    "/forms/session/end",
    "/forms/session/start-over",
    "/forms/sign-in/another",
    "/forms/sign-out",
    "/forms/totp/start-over",
];

const LONG: &str = "0123456789012345678901234567890123456789!";

/// What pages said of each form, by its path and the reason.
#[derive(Default)]
struct Walk {
    said: BTreeMap<String, BTreeMap<String, &'static str>>,
    failures: Vec<String>,
}

impl Walk {
    async fn refused(&mut self, browser: &mut Browser, rows: &[Row<'_>]) {
        for (form, why, fields) in rows {
            let answer = browser.post_form(form, fields).await;
            if answer.status != 303 {
                self.failures.push(format!("{form}, {why}: answered with {}", answer.status));
                continue;
            }
            let page = browser.follow(answer).await;
            let mut said = page.texts(".note:not(.done)").concat();
            if form.starts_with("/forms/not-me") || *form == "/forms/recover" {
                said = page.texts("h1").concat();
            }
            if said.is_empty() {
                self.failures.push(format!("{form}, {why}: {} says nothing: {}", page.path, page.text()));
            }
            let of_form = self.said.entry((*form).to_owned()).or_default();
            if let Some(other) = of_form.insert(said.clone(), *why).filter(|other| other != why) {
                self.failures.push(format!("{form}: {why} and {other} are told alike: {said}"));
            }
        }
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn every_refusal_of_every_form_is_told_on_the_page_that_follows() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut walk = Walk::default();
    nothing_begun(&app, &mut walk).await;
    codes_sent(&app, &mut walk).await;
    factors_of_a_visit(&app, &mut walk).await;
    account_with_email_alone(&app, &mut walk).await;
    app.advance(3600);
    account_with_an_app(&app, &mut walk).await;
    assert!(walk.failures.is_empty(), "{:#?}", walk.failures);

    let all = super::wired::session_forms().await;
    let seen: BTreeSet<String> = walk.said.into_keys().chain(NEVER_REFUSED.map(str::to_owned)).collect();
    assert_eq!(all, seen);
}

/// A visitor who has begun nothing, or whose pages are from before something was removed.
async fn nothing_begun(app: &TestApp, walk: &mut Walk) {
    let mut browser = visitor(app).await;
    for form in ["/forms/email-code/send", "/forms/sign-in/send", "/forms/clients/send"] {
        let rows: [Row<'_>; 4] = [
            (form, "missing", &[("address", "")]),
            (form, "malformed", &[("address", "ada")]),
            (form, "not ASCII", &[("address", "\u{e9}va@example.org")]),
            (form, "too long", &[("address", &format!("{}@example.org", "a".repeat(65)))]),
        ];
        walk.refused(&mut browser, &rows).await;
    }
    for form in ["/forms/email-code", "/forms/sign-in", "/forms/clients"] {
        let (check, resend) = (format!("{form}/check"), format!("{form}/resend"));
        walk.refused(&mut browser, &[(&check, "no code", &[("code", "123456")]), (&resend, "no code", &[])]).await;
    }
    let both = [("code", "123456"), ("next_code", "123456")];
    let pairs = [("old_key", "a"), ("old_secret", "b"), ("new_key", "c"), ("new_secret", "d")];
    walk.refused(
        &mut browser,
        &[
            ("/forms/totp/begin", "setting", &[("algorithm", "MD5")]),
            ("/forms/totp/check", "gone", &[("code", "123456")]),
            ("/forms/totp/rename", "gone", &[("name", "Phone")]),
            ("/forms/totp/remove", "gone", &[]),
            ("/forms/hotp/begin", "setting", &[("digits", "9")]),
            ("/forms/hotp/check", "gone", &[("code", "123456")]),
            ("/forms/hotp/resync", "gone", &both),
            ("/forms/hotp/rename", "gone", &[("name", "Token")]),
            ("/forms/hotp/remove", "gone", &[]),
            ("/forms/security-keys/register", "name", &[("name", LONG), ("answer", "")]),
            ("/forms/security-keys/register", "missing", &[("name", "Key"), ("answer", "")]),
            ("/forms/security-keys/register", "malformed", &[("name", "Key"), ("answer", "{}")]),
            ("/forms/security-keys/authenticate", "missing", &[("answer", "")]),
            ("/forms/security-keys/authenticate", "malformed", &[("answer", "{}")]),
            ("/forms/security-keys/rename", "gone", &[("key", "x"), ("name", "Key")]),
            ("/forms/security-keys/remove", "gone", &[("key", "x")]),
            ("/forms/sign-in/passkey", "malformed", &[("answer", "{}")]),
            ("/forms/sign-in/totp", "no sign-in", &[("code", "123456")]),
            ("/forms/sign-in/hotp", "no sign-in", &[("code", "123456")]),
            ("/forms/account/keep", "no address", &[("keep", "x")]),
            ("/forms/clients/ask", "no address", &[]),
            ("/forms/clients/activate", "no address", &[("key", "x")]),
            ("/forms/clients/saved", "no address", &[("key", "x"), ("fingerprint", "y")]),
            ("/forms/clients/rotate", "missing", &[]),
            ("/forms/clients/rotate", "wrong", &pairs),
            ("/forms/clients/options", "no address", &[("client", "x"), ("status", "401")]),
            ("/forms/clients/disable", "gone", &[("client", "x")]),
            ("/forms/clients/disable/send", "no address", &[("client", "x")]),
            ("/forms/clients/disable/check", "no code", &[("code", "123456")]),
            ("/forms/clients/disable/resend", "no code", &[]),
            ("/forms/clients/disable-by-secret", "missing", &[]),
            ("/forms/clients/disable-by-secret", "wrong", &[("key", "x"), ("secret", "y")]),
            ("/forms/not-me", "expired", &[("ticket", "x")]),
        ],
    )
    .await;
}

/// While a code is on its way, and once it was answered wrongly too often.
async fn codes_sent(app: &TestApp, walk: &mut Walk) {
    for (page, address) in [("email-code", "a@example.org"), ("sign-in", "b@example.org"), ("clients", "c@example.org")]
    {
        let mut browser = visitor(app).await;
        let [send, check, resend] = ["send", "check", "resend"].map(|form| format!("/forms/{page}/{form}"));
        browser.post_form(&send, &[("address", address)]).await;
        let code = code_after(app, address, 0).await;
        let wrong = if code == "000000" { "000001" } else { "000000" };
        let rows: [Row<'_>; 5] = [
            (&send, "too soon", &[("address", address)]),
            (&resend, "too soon", &[]),
            (&check, "missing", &[("code", "")]),
            (&check, "malformed", &[("code", "12345")]),
            (&check, "wrong", &[("code", wrong)]),
        ];
        walk.refused(&mut browser, &rows).await;
        for _ in 0..4 {
            browser.post_form(&check, &[("code", wrong)]).await;
        }
        walk.refused(&mut browser, &[(&check, "too many", &[("code", &code)])]).await;
    }
}

async fn factors_of_a_visit(app: &TestApp, walk: &mut Walk) {
    let mut browser = visitor(app).await;
    let phone = enrol_totp(app, &mut browser).await;
    let begun = browser.api_post("/hotp", json!({})).await.expect(201);
    let token = Phone::scan(begun["uri"].as_str().expect("a link"));
    let first = token.code_of(token.counter());
    assert_eq!(browser.api_post("/hotp/verify", json!({ "otp": first })).await.expect(200)["status"], true);
    let (used, wrong) = (phone.code_at(app.unix_time()), phone.wrong_code_at(app.unix_time()));
    for (kind, used) in [("totp", &used), ("hotp", &first)] {
        let [begin, check, rename] = ["begin", "check", "rename"].map(|form| format!("/forms/{kind}/{form}"));
        let rows: [Row<'_>; 6] = [
            (&begin, "exists", &[]),
            (&rename, "name", &[("name", LONG)]),
            (&check, "missing", &[("code", "")]),
            (&check, "malformed", &[("code", "12345")]),
            (&check, "used", &[("code", used)]),
            (&check, "wrong", &[("code", &wrong)]),
        ];
        walk.refused(&mut browser, &rows).await;
        for _ in 0..4 {
            browser.post_form(&check, &[("code", &wrong)]).await;
        }
        // Nor where a page was open since before the wait began.
        walk.refused(&mut browser, &[(&check, "throttled", &[("code", &wrong)])]).await;
    }
}

async fn account_with_email_alone(app: &TestApp, walk: &mut Walk) {
    let mut browser = signed_in(app, GRACE).await;
    walk.refused(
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

async fn account_with_an_app(app: &TestApp, walk: &mut Walk) {
    let mut owner = Owner::of(app, ADA).await;
    let (email, id) = (factor(&mut owner.browser, "email").await, factor(&mut owner.browser, "totp").await);
    app.advance(31);
    let wrong = owner.phone.wrong_code_at(app.unix_time());
    let browser = &mut owner.browser;
    walk.refused(
        browser,
        &[
            ("/forms/account/rename", "name", &[("factor", &id), ("name", LONG)]),
            ("/forms/account/rename", "gone", &[("factor", "x"), ("name", "Phone")]),
            ("/forms/account/rename", "email", &[("factor", &email), ("name", "Phone")]),
            ("/forms/account/remove", "gone", &[("factor", "x")]),
            ("/forms/account/keep-factor", "not suspended", &[("factor", &id)]),
            ("/forms/account/approve-key", "unknown", &[("fingerprint", "x")]),
            ("/forms/account/release-address", "not reserved", &[("address", GRACE)]),
            ("/forms/not-me/restore", "invalid", &[("ticket", "x")]),
            ("/forms/recover", "invalid", &[("ticket", "x")]),
            ("/forms/account/keep-codes", "not the newest", &[("set", "x")]),
            ("/forms/account/app-password", "duration", &[("name", "Calendar"), ("lasts", "1")]),
            ("/forms/account/app-password", "name", &[("name", LONG), ("lasts", "30")]),
            ("/forms/account/app-password", "application", &[("name", "Calendar"), ("lasts", "30")]),
            ("/forms/account/delete", "missing", &[("address", "")]),
            ("/forms/account/delete", "other address", &[("address", GRACE)]),
            ("/forms/account/address/send", "missing", &[("address", "")]),
            ("/forms/account/address/send", "malformed", &[("address", "ada")]),
            ("/forms/account/address/send", "the same", &[("address", ADA)]),
            ("/forms/account/address/check", "no code", &[("code", "123456")]),
            ("/forms/account/address/resend", "no code", &[]),
            ("/forms/security-keys/remove", "gone", &[("key", "00000000000000000000000000")]),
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
    let mut waiting = pending(app, ADA).await;
    walk.refused(
        &mut waiting,
        &[
            ("/forms/sign-in/totp", "missing", &[("code", "")]),
            ("/forms/sign-in/totp", "malformed", &[("code", "12345")]),
            ("/forms/sign-in/totp", "wrong", &[("code", &wrong)]),
            ("/forms/sign-in/hotp", "gone", &[("code", "123456")]),
            ("/forms/sign-in/security-key", "missing", &[("answer", "")]),
            ("/forms/sign-in/recovery", "malformed", &[("code", "x")]),
        ],
    )
    .await;
}
