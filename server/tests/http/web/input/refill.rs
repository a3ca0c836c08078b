//! Goes through every form in which something can be typed or ticked. Each is refused once, has its step-up cancelled
//! once, succeeds, and is opened again.

use std::collections::BTreeSet;

use postern_admin::AuditQuery;
use postern_core::model::Role;
use postern_testing::Authenticator;
use serde_json::json;
use testkit::Phone;
use testkit::account::{
    ADA, GRACE, Owner, SECURITY, codes_sent_to, factor_id, forms, pass_email_step, pending_sign_in, signed_in,
    wait_for_code,
};
use testkit::app::{Backend, TestApp};
use testkit::browser::{Browser, TestResponse};
use testkit::visit::{enrol_totp, visitor};

use crate::mfa_api::page::{activate_new_key, request_key, verified_visitor};
use crate::organisation::admin_api::roles::{Fields, REDIRECT_URI, admin_key};
use crate::organisation::console::roles::PopulatedConsole;
use crate::organisation::console::setup::issue_link;
use crate::sign_in::step_up::{STALE_SECS, add_key};

/// The fields whose values must never come back.
const SECRETS: [&str; 9] =
    ["code", "answer", "seed", "file", "password", "secret", "old_secret", "new_secret", "totp_secret"];

const TOO_LONG: &str = "0123456789012345678901234567890123456789012345678901234567890123456789";

const NO_MISTAKE: (&str, &str) = ("", "");

/// A form, what somebody enters in it, and the one mistake that they make at first.
#[derive(Clone, Copy)]
struct Case<'a> {
    page: &'a str,
    form: &'a str,
    inputs: Fields<'a>,
    mistake: (&'a str, &'a str),
}

const fn case<'a>(page: &'a str, form: &'a str, inputs: Fields<'a>, mistake: (&'a str, &'a str)) -> Case<'a> {
    Case { page, form, inputs, mistake }
}

/// Submits the form on `page`. Each field in `inputs` replaces all fields of its name.
async fn submit(browser: &mut Browser, page: &TestResponse, form: &str, inputs: Fields<'_>) -> TestResponse {
    let shown = page.form(form);
    let kept = shown.iter().filter(|(name, _)| inputs.iter().all(|(other, _)| other != name));
    let fields: Vec<_> =
        kept.map(|(name, value)| (name.as_str(), value.as_str())).chain(inputs.iter().copied()).collect();
    browser.post_form(&page.form_url(form).expect("the form"), &fields).await
}

#[track_caller]
fn assert_filled_in(page: &TestResponse, form: &str, inputs: Fields<'_>) {
    assert!(page.has_form(form), "{form} is not on {}: {}", page.path, page.text());
    let shown = page.form(form);
    for (name, value) in inputs {
        if SECRETS.contains(name) {
            assert!(!page.body.contains(value), "{form} shows its {name}");
        } else if !value.is_empty() {
            let entered: BTreeSet<_> = inputs.iter().filter(|it| it.0 == *name).map(|it| it.1).collect();
            let values: BTreeSet<_> = shown.iter().filter(|it| it.0 == *name).map(|it| it.1.as_str()).collect();
            assert_eq!(values, entered, "{form}: {name}");
        }
    }
}

/// Records which forms have been tried.
#[derive(Default)]
struct Journey(BTreeSet<String>);

impl Journey {
    /// Makes the mistake, and returns the page that shows the form again.
    async fn refuse(&mut self, browser: &mut Browser, Case { page, form, inputs, mistake }: Case<'_>) -> TestResponse {
        self.0.insert(form.to_owned());
        let page = browser.open(page).await;
        if mistake == NO_MISTAKE {
            return page;
        }
        let wrong: Vec<_> = inputs.iter().copied().filter(|(name, _)| *name != mistake.0).chain([mistake]).collect();

        let response = submit(browser, &page, form, &wrong).await;
        let page = browser.follow(response).await;

        assert_eq!(page.texts("#refusal").len(), 1, "{form} was not refused: {}", page.text());
        assert_filled_in(&page, form, &wrong);
        let is_text =
            page.attribute(&format!("input.input[name={0}], textarea[name={0}]", mistake.0), "name").is_some();
        let invalid = page.attributes("[aria-invalid]", "name");
        assert!(
            !is_text || SECRETS.contains(&mistake.0) || invalid.iter().any(|it| it == mistake.0),
            "{form}: {invalid:?}"
        );
        page
    }

    /// Goes through a form that needs no step-up.
    async fn complete(&mut self, browser: &mut Browser, case: Case<'_>) {
        let page = self.refuse(browser, case).await;
        let response = submit(browser, &page, case.form, case.inputs).await;
        assert_succeeded(browser, response, case).await;
    }

    /// Goes through a form that asks for `key`, because its owner has taken 11 minutes to correct the mistake.
    async fn confirm(&mut self, app: &TestApp, browser: &mut Browser, key: &mut Authenticator, case: Case<'_>) {
        let Case { form, inputs, .. } = case;
        let page = self.refuse(browser, case).await;
        app.advance(STALE_SECS);
        let before = newest_change(app).await;

        let response = submit(browser, &page, form, inputs).await;
        let step_up = browser.follow(response).await;
        assert_eq!(step_up.texts(".action-summary").len(), 1, "{form}: {}", step_up.text());
        let page = browser.submit(&step_up, "/forms/step-up/cancel", &[]).await;

        assert_filled_in(&page, form, inputs);
        assert_eq!(page.texts("#refusal, [aria-invalid]"), [""; 0], "{form}");
        assert_eq!(newest_change(app).await, before, "{form} has changed something without the passkey");

        submit(browser, &page, form, inputs).await;
        let response = browser.answer_step_up(key).await;
        assert_eq!(response.path, form, "the form is resumed");
        assert_succeeded(browser, response, case).await;
    }
}

async fn newest_change(app: &TestApp) -> String {
    let audit = app.services().admin.audit();
    audit.events(&AuditQuery::default(), None).await.expect("a store").items[0].id.clone()
}

async fn assert_succeeded(
    browser: &mut Browser,
    response: TestResponse,
    Case { page, form, inputs, mistake }: Case<'_>,
) {
    // A refusal always redirects. A page that answers directly shows a secret, below a warning.
    let is_direct = response.status == 200;
    let result = browser.follow(response).await;
    assert!(result.status == 200 && result.path != "/step-up", "{form}: {}", result.text());
    assert!(is_direct || result.texts("#refusal").is_empty(), "{form}: {}", result.text());

    // The address of a review holds a draft, which the change has outdated.
    if page.contains("version=") {
        return;
    }
    let again = browser.open(page).await;
    assert_eq!(again.texts("#refusal, [aria-invalid]"), [""; 0], "{form}");
    if again.has_form(form) {
        let shown = again.form(form);
        let is_shown = |(name, value): &(&str, &str)| shown.iter().any(|it| it.0 == *name && it.1 == *value);
        assert!(mistake.1.is_empty() || !is_shown(&mistake), "{form} shows its mistake again");
        // A form that changes something shows what it has saved. One that adds something is empty again.
        let adds = ["new", "invite", "app-password", "api-keys"]
            .iter()
            .any(|end| page.split('/').any(|it| it.starts_with(end)));
        let is_edit = page.starts_with("/admin/api-keys");
        assert!(!adds || is_edit || !inputs.iter().any(is_shown), "{form} shows {shown:?}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn every_form_keeps_what_was_entered_until_it_succeeds() {
    let mut journey = Journey::default();
    Box::pin(console_forms(&mut journey)).await;
    Box::pin(visitor_forms(&mut journey)).await;
    Box::pin(sign_in_forms(&mut journey)).await;
    Box::pin(recovery_forms(&mut journey)).await;
    Box::pin(api_key_forms(&mut journey)).await;

    let all = testkit::portal::session_forms().await;
    let has_input = |form: &&String| !NOTHING_TO_KEEP.iter().any(|end| form.ends_with(end));
    let missed: Vec<_> = all.difference(&journey.0).filter(has_input).collect();
    assert!(missed.is_empty(), "these forms need a case: {missed:?}");
    println!("{} of {} forms have something to keep", journey.0.len(), all.len());
}

/// The endings of the forms that have only buttons, hidden fields and secrets. `refusals.rs` submits them.
#[rustfmt::skip]
const NOTHING_TO_KEEP: &[&str] = &[
    // Codes, passkeys, links and files
    "/check", "/resync", "/passkey", "/authenticate", "/approval-code", "/verify", "/import", "/upload-icon",
    "/hardware-token", "/keep/totp", "/keep/hotp", "/keep/security-key", "/sign-in/recovery", "/invitation", "/not-me",
    "/not-me/restore", "/forms/recover", "/account/add", "/add/device", "/add/soon", "/step-up/email", "/step-up/totp",
    "/step-up/hotp", "/step-up/recovery", "/step-up/security-key",
    // Buttons
    "/resend", "/another", "/remove", "/delete", "/start-over", "/confirm", "/dismiss-suggestion",
    "/end-others", "/export", "/account/totp/begin", "/account/hotp/begin", "/keep-codes", "/keep-factor", "/keep/skip",
    "/recovery-codes", "/remove-app-password", "/sign-out-device", "/unlock-application", "/resume", "/suspend",
    "/remove-icon", "/remove-previous-secret", "/replace-secret", "/rotate-keys", "/directory/link", "/directory/run",
    "/unassign", "/hide-checklist", "/people/test-email", "/person/change", "/remove-end-date", "/revoke", "/ask",
    "/disable", "/disable/send", "/api-keys/keep", "/options", "/saved", "/continue", "/logout", "/switch-account",
    "/session/end", "/sign-out", "/cancel", "/email/send", "/switch", "/attacks", "/demo-key", "/replay", "/phishing",
];

#[rustfmt::skip]
async fn console_forms(journey: &mut Journey) {
    let mut portal = PopulatedConsole::open(Some(Role::Administrator)).await;
    let services = portal.app.services();
    let id_of = async |account: &str| services.admin.inspection().account(&account).await.expect("an account").id;
    let (grace, colleague, unenrolled) = (id_of(GRACE).await, id_of("colleague").await, id_of("unenrolled").await);
    let wiki = services.organisation.management.applications().get("Wiki").await.expect("Wiki").application.id;
    let passkey = factor_id(&mut portal.browser, "security-key").await;

    add_key(&mut signed_in(&portal.app, "colleague@example.org").await, &mut Authenticator::new(7)).await;
    let factors = services.admin.inspection().account(&"colleague").await.expect("an account").factors;
    let approval_code = factors.iter().find_map(|factor| factor.approval_code.as_deref()).expect("a passkey");
    let colleagues_passkey = &factors.last().expect("a passkey").id;

    let person = |page: &str| format!("/admin/people/person/{page}?id={grace}");
    let access = [("group", "interns"), ("everyone", "true"), ("level", "3"), ("enrol", "yes")];
    let with_access = |fields: Fields<'static>| [fields, &access].concat();
    let openid =
        with_access(&[("name", "Chat"), ("redirect_uris", REDIRECT_URI), ("kind", "public"), ("allow_http", "yes")]);
    let proxy = with_access(&[("name", "Mail"), ("hosts", "mail.example.org")]);
    let recipe = with_access(&[("name", "Cloud"), ("url", "cloud.example.org"), ("administrators", "staff")]);
    let shared = [("name", "Registrar"), ("url", "https://example.com"), ("totp_secret", "GEZDGNBVGY3TQOJQ"), ("level", "2"), access[0]];
    let radius =
        [("name", "SSH"), ("radius_clients", "192.0.2.7"), ("allow_missing_message_authenticator", "yes"), access[0]];
    let seed = "3132333435363738393031323334353637383932";
    let [draft, group, key] = ["{draft}", "{group}", "{key}"].map(|name| portal.fill_in(name));
    let draft = draft.replace("level=2", "level=3");
    let PopulatedConsole { app, browser, .. } = &mut portal;
    browser.console_passkey = None;

    for case in [
        case("/admin/applications/new/openid-connect", "/forms/admin/applications/add-openid", &openid, ("redirect_uris", "chat")),
        case("/admin/applications/new/reverse-proxy", "/forms/admin/applications/add-proxy", &proxy, ("hosts", "a b/c")),
        case("/admin/applications/new/radius", "/forms/admin/applications/add-radius", &radius, ("radius_clients", "ssh")),
        case("/admin/applications/new/shared-account", "/forms/admin/applications/add-shared-account", &shared, ("url", "example")),
        case("/admin/applications/new/recipe?id=nextcloud", "/forms/admin/applications/add-from-recipe", &recipe, ("name", "wiki")),
        case(&format!("/admin/applications/settings?id={wiki}"), "/forms/admin/applications/change", &[("description", "Notes"), ("allow_http", "yes"), ("scope", "profile"), ("algorithm", "ES256"), ("url", "")], ("url", "wiki")),
        case(&format!("/admin/applications/application?id={wiki}&tab=connection"), "/forms/admin/applications/groups", &[("new_group", "staff"), ("new_name", "user")], ("new_name", "a,b")),
        case(&format!("/admin/applications/review?{draft}"), "/forms/admin/applications/access", &[("start", "date"), ("date", "2099-03-22"), ("enrol", "yes")], ("date", "1999-03-22")),
        case("/admin/groups/new", "/forms/admin/groups/create", &[("name", "sales"), ("description", "Upstairs")], ("name", "a b")),
        case(&format!("/admin/groups/edit?id={group}"), "/forms/admin/groups/change", &[("name", "trainees"), ("description", "Downstairs")], ("name", "sales")),
        case("/admin/people/invite", "/forms/admin/invitations/invite", &[("address", "new@example.org"), ("name", "New"), ("username", "newcomer"), ("groups", "staff"), ("end_date", "2099-03-22"), ("note", "Hello"), ("language", "fr")], ("end_date", "1999-03-22")),
        case("/admin/hardware-tokens/new", "/forms/admin/hardware-tokens/add", &[("serial", "TK3"), ("seed", seed), ("encoding", "hex"), ("kind", "hotp"), ("digits", "8")], ("seed", "not-a-seed")),
        case("/admin/hardware-tokens/assign", "/forms/admin/hardware-tokens/assign", &[("account", &unenrolled), ("serial", "TK3")], ("serial", "")),
        case(&format!("/admin/api-keys/email-codes?id={key}"), "/forms/admin/api-keys/email-codes", &[("name", "Shop"), ("per_day", "500"), ("return_codes", "yes")], ("per_day", "many")),
        case("/admin/tokens/new", "/forms/admin/tokens/create", &[("name", "Reports"), ("scope", "audit:read"), ("scope", "accounts:read"), ("days", "90")], ("name", TOO_LONG)),
        case("/admin/settings", "/forms/admin/settings/test-email", &[("address", GRACE)], ("address", "grace")),
        case(&person("edit"), "/forms/admin/person/details", &[("name", "Grace"), ("address", "hopper@example.org")], ("address", ADA)),
        case(&person("end-date"), "/forms/admin/person/end-date", &[("end_date", "2099-03-22")], ("end_date", "1999-03-22")),
        case(&person("role"), "/forms/admin/person/role", &[("role", "auditor"), ("approval_code", "")], ("approval_code", "1A2B")),
        case(&format!("/admin/people/person/approve-key?id={colleague}"), "/forms/admin/person/approve-key", &[("approval_code", approval_code)], ("approval_code", "1A2B")),
        case("/admin/people/release", "/forms/admin/release-address", &[("address", GRACE)], ("address", "nobody@example.org")),
        case("/account/profile", "/forms/account/name", &[("display_name", "Ada")], ("display_name", TOO_LONG)),
        case(&format!("/account/rename?factor={passkey}"), "/forms/account/rename", &[("name", "Blue")], ("name", TOO_LONG)),
        case("/passkeys", "/forms/passkeys/rename", &[("name", "Red")], ("name", TOO_LONG)),
        case("/account/app-password", "/forms/account/app-password", &[("name", "Calendar"), ("host", "shop.example.net"), ("lifetime", "30")], ("name", TOO_LONG)),
        case("/api-keys", "/forms/api-keys/create", &[("name", "Reports")], ("name", TOO_LONG)),
        case("/account/address", "/forms/account/address/send", &[("address", "lovelace@example.org")], ("address", "ada")),
    ] {
        journey.confirm(app, browser, &mut admin_key(), case).await;
    }

    // Nothing that these forms offer can be wrong, so the mistake, if any, is in a hidden field.
    let recipient = [("account", colleague.as_str())];
    for case in [
        case(&person("groups"), "/forms/admin/person/groups", &[("group", "sales"), ("shown", "staff")], ("shown", "a b")),
        case(&format!("/admin/people/person/recovery-link?id={colleague}"), "/forms/admin/person/recover", &[("lost", colleagues_passkey)], NO_MISTAKE),
        case(&format!("/admin/people/change?action=add-group&person={colleague}"), "/forms/admin/people/change", &[("to", "sales")], NO_MISTAKE),
        case(&format!("/admin/api-keys/hand-over?id={key}"), "/forms/admin/api-keys/hand-over", &recipient, ("account", "")),
    ] {
        journey.confirm(app, browser, &mut admin_key(), case).await;
    }

    let import = [("groups", "sales"), ("file", "email\nzoe@example.org")];
    let preview = case("/admin/people/import", "/forms/admin/invitations/preview", &import, ("file", "email\nzoe@"));
    journey.complete(browser, preview).await;
}

async fn visitor_forms(journey: &mut Journey) {
    let app = TestApp::open(Backend::Embedded).await;
    let settings = [("algorithm", "SHA256"), ("digits", "8")];
    let totp = [settings[0], settings[1], ("period", "60")];
    let hotp = [settings[0], settings[1], ("counter", "7"), ("look_ahead", "6")];
    let address = [("address", ADA)];
    for case in [
        case("/totp", "/forms/totp/begin", &totp, ("period", "0")),
        case("/hotp", "/forms/hotp/begin", &hotp, ("look_ahead", "9999")),
        case("/email-code", "/forms/email-code/send", &address, ("address", "ada")),
        case("/api-keys", "/forms/api-keys/send", &address, ("address", "ada")),
        case("/sign-in", "/forms/sign-in/send", &address, ("address", "ada")),
        case("/recover", "/forms/recover/address", &address, ("address", "ada")),
    ] {
        journey.complete(&mut visitor(&app).await, case).await;
    }

    let mut browser = visitor(&app).await;
    enrol_totp(&app, &mut browser).await;
    journey.complete(&mut browser, case("/totp", "/forms/totp/rename", &[("name", "Blue")], ("name", TOO_LONG))).await;
    enrol_hotp(&mut browser).await;
    journey.complete(&mut browser, case("/hotp", "/forms/hotp/rename", &[("name", "Grey")], ("name", TOO_LONG))).await;

    let send = case("/account/keep", "/forms/account/keep/send", &[("address", GRACE)], ("address", "grace"));
    journey.complete(&mut browser, send).await;
    browser.post_form("/forms/account/keep/check", &[("code", &wait_for_code(&app, GRACE, 0).await)]).await;
    let page = browser.open("/account/keep").await;
    let ticked = page.attribute("[name=keep]", "value").expect("a method");
    let inputs = [("keep", ticked.as_str()), ("shown_address", GRACE)];
    submit(&mut browser, &page, forms::KEEP, &[inputs[0], ("shown_address", ADA)]).await;
    let page = browser.open("/account/keep").await;
    assert_filled_in(&page, forms::KEEP, &inputs);
    journey.0.insert(forms::KEEP.to_owned());

    let mut browser = visitor(&app).await;
    add_key(&mut browser, &mut Authenticator::new(2)).await;
    let options = browser.api_post("/security-keys/registration", json!({})).await.expect(200);
    let answer = Authenticator::new(3).create(&options, &browser.origin, |_| {}).to_string();
    let inputs = [("name", "Green"), ("answer", answer.as_str())];
    journey.complete(&mut browser, case("/passkeys", "/forms/passkeys/register", &inputs, ("name", TOO_LONG))).await;

    let mut browser = app.browser();
    browser.open(&issue_link(&app).await).await;
    let details = [("display_name", "Ada"), ("address", ADA), ("username", "countess")];
    journey.complete(&mut browser, case("/setup", "/forms/setup/details", &details, ("username", "a b"))).await;
}

async fn sign_in_forms(journey: &mut Journey) {
    let app = TestApp::open(Backend::Embedded).await;
    let mut owner = Owner::sign_up(&app, ADA).await;
    let token_code = enrol_hotp(&mut owner.browser).await;
    let mut key = Authenticator::new(1);
    add_key(&mut owner.browser, &mut key).await;

    for kind in ["totp", "hotp", "security-key"] {
        app.advance(30);
        let mut browser = pending_sign_in(&app, ADA).await;
        let (field, answer, wrong) = match kind {
            "totp" => ("code", owner.next_code(&app), owner.phone.wrong_code_at(app.unix_time())),
            "hotp" => ("code", token_code.clone(), "1234567".to_owned()),
            _ => {
                let options = browser.post_form("/forms/sign-in/key-options", &[]).await.json();
                ("answer", key.get(&options, &browser.origin, |_| {}).to_string(), "not-an-answer".to_owned())
            }
        };
        let (page, form) = (format!("/sign-in?with={kind}"), format!("/forms/sign-in/{kind}"));
        journey.complete(&mut browser, case(&page, &form, &[(field, &answer)], (field, &wrong))).await;
    }

    // A passkey that is added after signing in with a code waits for the approval of the first one.
    app.advance(30);
    add_key(&mut owner.sign_in_again(&app, ADA).await, &mut Authenticator::new(4)).await;
    let factors = app.services().admin.inspection().account(&ADA).await.expect("an account").factors;
    let inputs = [("approval_code", factors.last().and_then(|it| it.approval_code.as_deref()).expect("a passkey"))];
    let approve = case(SECURITY, "/forms/account/approve-key", &inputs, ("approval_code", "1A2B"));
    journey.confirm(&app, &mut owner.browser, &mut key, approve).await;

    let before = codes_sent_to(&app, "lovelace@example.org").len();
    owner.browser.post_form(forms::ADDRESS_SEND, &[("address", "lovelace@example.org")]).await;
    let code = wait_for_code(&app, "lovelace@example.org", before).await;
    owner.browser.post_form(forms::ADDRESS_CHECK, &[("code", &code)]).await;
    let release =
        case("/account/release-address", "/forms/account/release-address", &[("address", ADA)], ("address", "ada"));
    app.advance(8 * 24 * 3600);
    let mut browser = owner.sign_in_again(&app, "lovelace@example.org").await;
    browser.answer_step_up(&mut key).await;
    journey.confirm(&app, &mut browser, &mut key, release).await;

    let mut browser = signed_in(&app, GRACE).await;
    let mut key = Authenticator::new(2);
    add_key(&mut browser, &mut key).await;
    let inputs = [("release", "yes"), ("address", GRACE)];
    let delete = case("/account/delete", "/forms/account/delete", &inputs, ("address", "grace@example.org"));
    journey.confirm(&app, &mut browser, &mut key, delete).await;
}

async fn recovery_forms(journey: &mut Journey) {
    let app = TestApp::open(Backend::Embedded).await;
    Owner::sign_up(&app, ADA).await;
    let link = app.services().admin.accounts().issue_recovery_link(&ADA).await.expect("a link");
    app.advance(30);

    let mut browser = app.browser();
    pass_email_step(&app, &mut browser, ADA).await;
    let inputs = [("access_code", link.code.expose().as_str())];
    let access = case("/sign-in", "/forms/sign-in/access-code", &inputs, ("access_code", "AAAA"));
    journey.complete(&mut browser, access).await;

    // Ticking both is the mistake.
    let page = browser.open("/sign-in").await;
    let lost = page.attribute("[name=lost]", "value").expect("a method");
    let inputs = [("lost", lost.as_str()), ("all_mine", "")];
    journey.complete(&mut browser, case("/sign-in", "/forms/sign-in/review", &inputs, ("all_mine", "yes"))).await;
}

async fn api_key_forms(journey: &mut Journey) {
    let app = TestApp::open(Backend::Embedded).await;
    let mut browser = verified_visitor(&app, ADA).await;
    let inactive = request_key(&app, &mut browser, ADA).await;
    let inputs = [("key", inactive.as_str())];
    // Once it is active, the key's own row has the same form, with the key in a hidden field.
    let page = journey.refuse(&mut browser, case("/api-keys", "/forms/api-keys/activate", &inputs, ("key", "x"))).await;
    submit(&mut browser, &page, "/forms/api-keys/activate", &inputs).await.page(200, "Your new API key");
    assert_eq!(browser.open("/api-keys").await.attributes("input.input[name=key]", "value"), [""]);

    let mut browser = verified_visitor(&app, GRACE).await;
    let (old_key, old_secret) = activate_new_key(&app, &mut browser, GRACE).await;
    let (key, secret) = activate_new_key(&app, &mut browser, GRACE).await;

    let rotation = [("old_key", &*old_key), ("old_secret", &old_secret), ("new_key", &key), ("new_secret", &secret)];
    for case in [
        case("/api-keys/rotate", "/forms/api-keys/rotate", &rotation, ("new_key", "short")),
        case(
            "/api-keys/disable-by-secret",
            "/forms/api-keys/disable-by-secret",
            &[("key", &key), ("secret", &secret)],
            ("key", "short"),
        ),
    ] {
        journey.complete(&mut browser, case).await;
    }
}

/// Returns the token's next code.
async fn enrol_hotp(browser: &mut Browser) -> String {
    let enrolment = browser.api_post("/hotp", json!({})).await.expect(201);
    let token = Phone::scan(enrolment["uri"].as_str().expect("a link"));
    browser.api_post("/hotp/verify", json!({ "otp": token.hotp_code(token.counter()) })).await.expect(200);
    token.hotp_code(token.counter() + 1)
}
