//! HTML injection: markup in any form field is escaped when echoed.

use std::collections::BTreeSet;

use postern_core::model::Role;
use postern_testing::Authenticator;
use scraper::Selector;
use serde_json::json;
use testkit::account::{
    ADA, GRACE, Owner, factor_id, forms, open_rename_page, pending_sign_in, request_sign_in_code, signed_in,
};
use testkit::app::TestApp;
use testkit::browser::{Browser, TestResponse};
use testkit::on_each_store;
use testkit::visit::{begin_totp, enrol_totp, request_email_code, verify_address, visitor};

use crate::mfa_api::page::{activate_new_key, verified_visitor};
use crate::organisation::admin_api::roles::{register_application, sign_in_admin};

const OWNER: &str = "owner@example.org";

/// HTML injection payloads, short enough to fit every field.
const PAYLOADS: [&str; 5] = [
    "</textarea><b id=planted>",
    "</title></script><b id=planted>",
    "\"'><b id=planted>",
    "a &amp; b &lt;b&gt;",
    "\n\n</textarea><b id=planted>",
];

/// Actions and field names of forms that the crawler cannot reach. These are posted directly.
const UNLINKED_FORMS: [(&str, &[&str]); 34] = [
    ("/forms/account/keep", &["keep", "shown", "shown_address"]),
    ("/forms/account/keep/send", &["address"]),
    ("/forms/account/keep/check", &["code"]),
    ("/forms/account/keep/totp", &["code"]),
    ("/forms/account/keep/hotp", &["code"]),
    ("/forms/account/keep/security-key", &["answer"]),
    ("/forms/account/add", &["answer"]),
    ("/forms/account/add/device", &["answer"]),
    ("/forms/account/console-passkey/verify", &["id", "answer"]),
    ("/forms/account/console-passkey/confirm", &["id", "answer"]),
    ("/forms/account/add/passkey", &["answer"]),
    ("/forms/account/add/soon", &["answer"]),
    ("/forms/account/hotp/resync", &["code", "next_code"]),
    ("/forms/account/approval-code", &["answer"]),
    ("/forms/account/passkey", &["answer"]),
    ("/forms/account/app-password", &["name", "host", "lifetime"]),
    ("/forms/step-up/totp", &["code"]),
    ("/forms/sign-in/hotp", &["code"]),
    ("/forms/sign-in/security-key", &["answer"]),
    ("/forms/step-up/hotp", &["code"]),
    ("/forms/step-up/recovery", &["code"]),
    ("/forms/step-up/security-key", &["answer"]),
    ("/forms/step-up/email", &["code"]),
    ("/forms/passkeys/authenticate", &["answer"]),
    ("/forms/api-keys/check", &["code"]),
    ("/forms/not-me", &["ticket"]),
    ("/forms/not-me/restore", &["ticket"]),
    ("/forms/recover", &["ticket"]),
    ("/forms/sign-in/review", &["lost", "disown", "all_mine", "as_of"]),
    ("/forms/invitation", &["ticket"]),
    ("/forms/setup/details", &["display_name", "address", "username"]),
    ("/forms/setup/passkey", &["answer"]),
    ("/forms/api-keys/disable/check", &["code", "id"]),
    // This form comes last, because it signs the browser out.
    ("/forms/oidc/logout", &["id_token_hint", "client_id", "post_logout_redirect_uri", "state"]),
];

/// The forms that an administrator posts directly, because most of them need other fields to be valid.
const ADMIN_FORMS: [(&str, &[&str]); 34] = [
    ("/forms/account/hardware-token", &["serial", "code", "next_code"]),
    ("/forms/admin/api-keys/email-codes", &["id", "name", "per_day"]),
    ("/forms/admin/api-keys/hand-over", &["id", "account"]),
    ("/forms/admin/api-keys/resume", &["id"]),
    ("/forms/admin/api-keys/suspend", &["id"]),
    ("/forms/admin/tokens/create", &["name", "scope", "days"]),
    ("/forms/admin/tokens/revoke", &["token"]),
    ("/forms/admin/applications/add-proxy", &["name", "hosts", "level", "group"]),
    ("/forms/admin/applications/remove", &["id"]),
    ("/forms/admin/applications/remove-icon", &["id"]),
    ("/forms/admin/applications/upload-icon", &["id", "file"]),
    ("/forms/admin/applications/replace-secret", &["id"]),
    ("/forms/admin/hardware-tokens/add", &["serial", "seed", "kind"]),
    ("/forms/admin/hardware-tokens/assign", &["serial", "account"]),
    ("/forms/admin/hardware-tokens/import", &["file", "password"]),
    ("/forms/admin/hardware-tokens/unassign", &["serial", "account"]),
    ("/forms/admin/hardware-tokens/delete", &["serial"]),
    ("/forms/admin/directory/run", &["action"]),
    ("/forms/admin/directory/confirm", &["digest"]),
    ("/forms/admin/directory/link", &["entry", "address"]),
    ("/forms/admin/groups/create", &["name", "description"]),
    ("/forms/admin/groups/change", &["id", "name", "description"]),
    ("/forms/admin/groups/delete", &["group"]),
    ("/forms/admin/invitations/import", &["file"]),
    ("/forms/admin/invitations/invite", &["address", "name", "username", "groups", "end_date", "note"]),
    ("/forms/admin/invitations/preview", &["file", "groups"]),
    ("/forms/admin/people/change", &["action", "to", "people", "page", "next"]),
    ("/forms/admin/release-address", &["address"]),
    ("/forms/admin/applications/access", &["draft", "start", "date"]),
    ("/forms/admin/people/test-email", &["id"]),
    ("/forms/admin/person/end-date", &["id", "end_date"]),
    ("/forms/admin/person/remove-end-date", &["id"]),
    ("/forms/admin/person/recover", &["id", "lost"]),
    ("/forms/admin/settings/test-email", &["address"]),
];

/// Forms without user-editable fields.
const BUTTON_ONLY_FORMS: [&str; 34] = [
    "/forms/account/keep/another",
    "/forms/account/keep/resend",
    "/forms/account/keep/skip",
    "/forms/account/totp/begin",
    "/forms/account/hotp/begin",
    "/forms/admin/applications/rotate-keys",
    "/forms/admin/applications/remove-previous-secret",
    "/forms/oidc/continue",
    "/forms/oidc/switch-account",
    "/forms/admin/audit/verify",
    "/forms/admin/hide-checklist",
    "/forms/account/keep-factor",
    "/forms/account/approve-key",
    "/forms/account/remove-app-password",
    "/forms/account/unlock-application",
    "/forms/api-keys/keep",
    "/forms/api-keys/options",
    "/forms/api-keys/saved",
    "/forms/session/start-over",
    "/forms/account/keep-codes",
    "/forms/step-up/cancel",
    "/forms/step-up/switch",
    "/forms/step-up/email/send",
    "/forms/sign-in/resend",
    "/forms/account/address/resend",
    "/forms/api-keys/resend",
    "/forms/api-keys/disable/resend",
    "/forms/api-keys/disable/send",
    "/forms/try/attacks",
    "/forms/try/email/replay",
    "/forms/try/totp/replay",
    "/forms/try/hotp/replay",
    "/forms/try/security-key/phishing",
    "/forms/try/security-key/replay",
];

/// The forms submitted so far, and the fields that were echoed.
#[derive(Default)]
struct Crawler {
    actions: BTreeSet<String>,
    echoed_fields: BTreeSet<String>,
}

fn form_actions(page: &TestResponse) -> BTreeSet<String> {
    page.attributes("form[method='post']", "action").into_iter().collect()
}

#[track_caller]
fn assert_no_live_markup(response: &TestResponse, context: &str) {
    assert!(response.status < 500, "{context}: {response:?}");
    let html = response.html();
    let count = |selector: &str| html.select(&Selector::parse(selector).expect("a selector")).count();
    assert_eq!(count("#planted, meta[http-equiv], script:not([src])"), 0, "{context}: {}", response.body);
}

impl Crawler {
    /// Submits every payload in every form field on the page at `path`.
    async fn page(&mut self, browser: &mut Browser, path: &str) {
        let page = browser.open(path).await;
        assert_eq!(page.status, 200, "{path}: {}", page.text());
        for action in form_actions(&page) {
            self.actions.insert(action.clone());
            let fields: BTreeSet<String> = page.form(&action).into_iter().map(|(name, _)| name).collect();
            // Leave out the form's `baseline` field, which would be out of date as soon as one payload has been saved.
            let no_baseline = fields.contains("baseline").then_some(("baseline", ""));
            for field in &fields {
                for payload in PAYLOADS {
                    let inputs: Vec<_> = no_baseline.into_iter().chain([(field.as_str(), payload)]).collect();
                    let response = browser.post(&page, &action, &inputs).await;
                    self.assert_escaped(browser, response, (&action, field), payload).await;
                }
            }
        }
    }

    /// Submits every payload to each form, in all of its fields at once.
    async fn post_forms(&mut self, browser: &mut Browser, forms: &[(&str, &[&str])]) {
        for &(action, fields) in forms {
            self.actions.insert(action.to_owned());
            for payload in PAYLOADS {
                let inputs: Vec<(&str, &str)> = fields.iter().map(|field| (*field, payload)).collect();
                let response = browser.post_form(action, &inputs).await;
                self.assert_escaped(browser, response, (action, ""), payload).await;
            }
        }
    }

    /// Submits every payload to the admin console: in forms, in filters, and as a name that its pages show.
    async fn admin_console(&mut self, app: &TestApp) {
        let mut browser = sign_in_admin(app, Some(Role::Administrator)).await;
        self.post_forms(&mut browser, &ADMIN_FORMS).await;
        let id = app.services().admin.inspection().account(&ADA).await.expect("an account").id;
        let client_id = register_application(app, "Wiki", false).await;
        self.page(&mut browser, "/admin/applications/new/openid-connect").await;
        self.page(&mut browser, "/admin/applications/new/radius").await;
        self.page(&mut browser, "/admin/applications/new/shared-account").await;
        self.page(&mut browser, "/admin/applications/new/recipe?id=nextcloud").await;
        for payload in PAYLOADS {
            for (form, field) in [
                ("change", "item"),
                ("details", "name"),
                ("details", "address"),
                ("groups", "group"),
                ("role", "approval_code"),
                ("approve-key", "approval_code"),
            ] {
                let action = format!("/forms/admin/person/{form}");
                let fields = [("id", &*id), ("action", "remove-factor"), (field, payload)];
                let response = browser.post_form(&action, &fields).await;
                self.assert_escaped(&mut browser, response, (&action, ""), payload).await;
                self.actions.insert(action);
            }
            let text: String = url::form_urlencoded::byte_serialize(payload.as_bytes()).collect();
            // The application's page lists this refused request.
            let refused = browser.get(&format!("/oidc/authorize?client_id={client_id}&redirect_uri={text}")).await;
            assert_no_live_markup(&refused, "the redirect URI");
            for path in [
                "people".to_owned(),
                "people/change?action=disable&all=yes".to_owned(),
                format!("people?search={text}&group={text}"),
                format!("people/person?id={id}&tab=applications&url={text}"),
                format!("people/person/confirm?id={id}&action=delete&item={text}"),
                format!("audit?account={text}&application={text}&since={text}"),
                format!("applications?search={text}&show={text}"),
                format!("applications/application?id={client_id}"),
                format!("applications/application?id={client_id}&tab=people&search={text}"),
                format!("applications/check?id={client_id}&search={text}&person={text}"),
                format!("applications/check?id={client_id}&person={id}"),
                format!("applications/delete?id={client_id}"),
            ] {
                assert_no_live_markup(&browser.open(&format!("/admin/{path}")).await, &path);
            }
        }
        self.page(&mut browser, &format!("/admin/applications/application?id={client_id}&tab=connection")).await;
        self.page(&mut browser, &format!("/admin/applications/settings?id={client_id}")).await;
    }

    async fn assert_escaped(
        &mut self,
        browser: &mut Browser,
        response: TestResponse,
        (action, field): (&str, &str),
        payload: &str,
    ) {
        let context = format!("{action} {field}={payload:?}");
        assert_no_live_markup(&response, &context);
        let page = browser.follow(response).await;
        assert_no_live_markup(&page, &context);
        if !form_actions(&page).contains(action) {
            return;
        }
        let echoed = page.form(action).into_iter().find(|(name, _)| name == field);
        // Skips fields that do not echo the payload.
        let Some((_, text)) = echoed.filter(|(_, text)| ["planted", "&", "<"].iter().any(|part| text.contains(part)))
        else {
            return;
        };
        // Single-line inputs strip line breaks, so ignore leading newlines.
        assert_eq!(text.replace("\r\n", "\n").trim_start_matches('\n'), payload.trim_start_matches('\n'), "{context}");
        if page.texts(&format!("form[action='{action}'] textarea[name='{field}']")).len() == 1 {
            assert_eq!(text, payload, "{context}: nothing of it is lost");
        }
        self.echoed_fields.insert(format!("{action} {field}"));
    }
}

on_each_store! {
    async fn markup_in_portal_name_is_escaped_in_title(backend: Backend) {
        let app = TestApp::with(backend, &[("POSTERN_PORTAL_NAME", "A</title><b id=planted>&amp;")]).await;
        let page = app.browser().open("/").await;
        assert_no_live_markup(&page, "the name");
        assert!(page.texts("title").concat().ends_with("A</title><b id=planted>&amp;"), "{}", page.body);
    }
}

mod slow {
    use super::*;

    on_each_store! {
        async fn markup_in_every_form_field_is_escaped(backend: Backend) {
            let app = TestApp::open(backend).await;
            let mut crawler = Crawler::default();

            let mut stranger = app.browser();
            for path in ["/quorum", "/quorum/split", "/quorum/ask", "/quorum/redeal"] {
                crawler.page(&mut stranger, path).await;
            }
            let inputs = [("key", crate::quorum::api::KEY), ("size", "3"), ("threshold", "2")];
            let split = stranger.post_form("/quorum/split", &inputs).await;
            split.page(200, "Give each person their share");
            let share = split.texts("article code[role=group]")[0].trim().to_owned();
            let reason = "<b id=planted>";
            let created =
                stranger.post_form("/quorum/ask", &[("share", &share), ("why", reason), ("lifetime", "600")]).await;
            let session = created.location().expect("a session");
            crawler.page(&mut app.browser(), &session).await;
            assert_no_live_markup(&stranger.get(&session).await, "the reason");

            let mut guest = visitor(&app).await;
            for path in ["/", "/sign-in", "/email-code", "/totp", "/hotp", "/passkeys", "/api-keys"] {
                crawler.page(&mut guest, path).await;
            }
            crawler.page(&mut guest, "/api-keys/disable-by-secret").await;
            request_email_code(&app, &mut guest, 1).await;
            begin_totp(&mut guest).await;
            guest.api_post("/hotp", json!({})).await.expect(201);
            for path in ["/email-code", "/totp", "/hotp"] {
                crawler.page(&mut guest, path).await;
            }

            crawler.page(&mut app.browser(), "/recover").await;
            let mut sign_in_browser = visitor(&app).await;
            request_sign_in_code(&app, &mut sign_in_browser, GRACE).await;
            crawler.page(&mut sign_in_browser, "/sign-in").await;

            let mut enrolled = visitor(&app).await;
            app.advance(61);
            verify_address(&app, &mut enrolled, app.mail.received().len() + 1).await;
            enrol_totp(&app, &mut enrolled).await;
            let phone = crate::sign_in::factors::hotp::begin(&mut enrolled, json!({})).await;
            crate::sign_in::factors::hotp::verify(&mut enrolled, &phone.hotp_code(0)).await.expect(200);
            let options = enrolled.api_post("/security-keys/registration", json!({})).await.expect(200);
            let response = Authenticator::new(1).create(&options, &enrolled.origin, |_| {});
            enrolled.api(reqwest::Method::PUT, "/security-keys/registration", response).await.expect(201);
            for path in ["/", "/email-code", "/totp", "/hotp", "/passkeys", "/account/keep"] {
                crawler.page(&mut enrolled, path).await;
            }

            let mut owner = Owner::sign_up(&app, OWNER).await;
            testkit::account::new_recovery_codes(&mut owner.browser).await;
            let mut pending_browser = pending_sign_in(&app, OWNER).await;
            for path in ["/sign-in", "/sign-in?with=recovery", "/sign-in?with=access-code"] {
                crawler.page(&mut pending_browser, path).await;
            }
            owner.sign_in_again(&app, OWNER).await;
            owner.refresh(&app).await;
            let id = factor_id(&mut owner.browser, "totp").await;
            for path in [
                "/account", "/account/security", "/account/profile", "/account/address", "/account/delete",
                "/account/sessions", "/account/release-address",
            ] {
                crawler.page(&mut owner.browser, path).await;
            }
            for (kind, path) in [("totp", "/account/add/app"), ("hotp", "/account/add/token")] {
                owner.browser.post_form(&format!("/forms/account/{kind}/begin"), &[]).await;
                crawler.page(&mut owner.browser, path).await;
            }
            crawler.page(&mut owner.browser, &format!("/account/rename?factor={id}")).await;
            // A saved name leads to another page, so the crawler does not see it in its field.
            let name = "\"'><b id=planted>";
            owner.browser.post_form("/forms/account/rename", &[("factor", &id), ("name", name)]).await;
            let renamed = open_rename_page(&mut owner.browser).await;
            assert_no_live_markup(&renamed, "the factor's name");
            assert_eq!(renamed.attribute("input[name=name]", "value").as_deref(), Some(name));
            crawler.page(&mut owner.browser, &format!("/account/remove?factor={id}")).await;
            let page = owner.browser.open("/account/address").await;
            owner.browser.submit(&page, forms::ADDRESS_SEND, &[("address", "ada@new.example.org")]).await;
            crawler.page(&mut owner.browser, "/account/address").await;
            app.advance(721);
            owner.browser.open("/account").await;
            crawler.page(&mut owner.browser, "/step-up").await;
            crawler.post_forms(&mut owner.browser, &UNLINKED_FORMS).await;

            let mut service = verified_visitor(&app, "service@example.org").await;
            crawler.page(&mut service, "/api-keys").await;
            let first = activate_new_key(&app, &mut service, "service@example.org").await;
            assert!(!first.1.is_empty());
            crawler.page(&mut service, "/api-keys").await;
            let disable =
                service.open("/api-keys").await.attribute("a[href^='/api-keys/disable?']", "href").expect("a link");
            crawler.page(&mut service, &disable).await;
            crawler.page(&mut service, "/api-keys/rotate").await;
            let mut third = signed_in(&app, "third@example.org").await;
            crawler.post_forms(&mut third, &[("/forms/api-keys/create", &["name"])]).await;
            assert_no_live_markup(&third.open("/api-keys").await, "the names of keys");
            crawler.page(&mut third, "/account").await;

            crawler.admin_console(&app).await;

            let all_forms = testkit::portal::session_forms().await;
            let uncovered: Vec<&String> = all_forms
                .iter()
                .filter(|path| !crawler.actions.contains(*path) && !BUTTON_ONLY_FORMS.contains(&path.as_str()))
                .filter(|path| !path.starts_with("/forms/phone/"))
                .collect();
            assert!(uncovered.is_empty(), "forms that the walk does not fill in: {uncovered:?}");
            for field in [
                "/quorum/split key", "/quorum/split names", "/quorum/split ages", "/quorum/ask share",
                "/forms/sign-in/send address",
                "/forms/email-code/send address", "/forms/account/address/send address",
                "/forms/account/name display_name",
                "/forms/admin/applications/add-openid redirect_uris", "/forms/admin/applications/change url",
            ] {
                let echoed = &crawler.echoed_fields;
                assert!(echoed.contains(field), "{field} was not given back: {echoed:?}");
            }
            assert!(crawler.echoed_fields.contains(&format!("{session}/shares share")), "{:?}", crawler.echoed_fields);
        }
    }
}
