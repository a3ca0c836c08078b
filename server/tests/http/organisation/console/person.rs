//! A person's page, and the changes that it leads to.

use postern_admin::{AccountView, AuditQuery};
use postern_applications::ApplicationFields;
use postern_core::model::{GroupName, Language, Role, Timestamp};
use postern_identity::admission::Invitee;
use reqwest::Method;
use serde_json::{Value, json};
use testkit::account::{ADA, GRACE, Owner, forms, new_recovery_codes, pass_email_step_on};
use testkit::app::{Backend, TestApp};
use testkit::browser::{Browser, TestResponse};
use testkit::smtp::SmtpBehavior;
use testkit::wait::until;

use crate::organisation::admin_api::roles::{
    application_fields, call, create_token, sign_in_admin, sign_in_admin_with_key,
};
use crate::sign_in::step_up::STALE_SECS;

const PAGE: &str = "/admin/people/person?id=grace.hopper";
const SET_GROUPS: &str = "/forms/admin/person/groups";
const CHANGE: &str = "/forms/admin/person/change";

/// Returns a portal, an admin's browser, and Grace, who has an authenticator app.
async fn portal(role: Role) -> (TestApp, Browser, Owner) {
    let app = TestApp::open(Backend::Embedded).await;
    let grace = Owner::sign_up(&app, GRACE).await;
    let browser = sign_in_admin(&app, Some(role)).await;
    (app, browser, grace)
}

async fn account(app: &TestApp) -> AccountView {
    app.services().admin.inspection().account(&GRACE).await.expect("an account")
}

fn group(name: &str) -> GroupName {
    name.parse().expect("a group")
}

fn status(page: &TestResponse) -> String {
    page.texts(".sign-in-status").concat()
}

/// Follows the link whose URL contains `part`.
async fn follow(browser: &mut Browser, page: &TestResponse, part: &str) -> TestResponse {
    let href = page.attribute(&format!("main a[href*='{part}']"), "href").expect(part);
    browser.open(&href).await
}

async fn request_code(app: &TestApp) {
    let mut browser = app.browser();
    let page = browser.open("/sign-in").await;
    browser.submit(&page, forms::SEND, &[("address", GRACE)]).await;
}

async fn wait_for_status(browser: &mut Browser, text: &str) -> String {
    until(text, async || status(&browser.open(PAGE).await).contains(text)).await;
    status(&browser.open(PAGE).await)
}

#[tokio::test(flavor = "multi_thread")]
async fn person_without_a_passkey_cannot_sign_in_while_the_mail_server_is_down() {
    let (mut app, mut browser, _) = portal(Role::HelpDesk).await;
    assert!(status(&browser.open(PAGE).await).contains("grace.hopper can sign in. They have a second factor"));

    app.mail.stop().await;
    // Let an email to somebody else fail. Grace's own record then shows no failure, so the page must learn of the
    // outage from the running process.
    let invitee = Invitee::new("new@example.org".parse().expect("an address"), Language::English);
    app.services().admin.invitations().invite(invitee).await.expect("an invitation");
    app.wait_for_mail_outage().await;

    let grace = wait_for_status(&mut browser, "the mail server is not working").await;
    assert!(grace.contains("grace.hopper cannot sign in."), "{grace}");
    let ada = status(&browser.open(&format!("/admin/people/person?id={ADA}")).await);
    assert!(
        ada.contains("may have trouble signing in") && ada.contains("These ways to sign in can still work: passkey."),
        "{ada}"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn person_whose_address_is_rejected_cannot_sign_in() {
    let (app, mut browser, _) = portal(Role::Auditor).await;
    app.mail.set_behavior(SmtpBehavior::RejectsRecipient(550));
    app.advance(1);
    request_code(&app).await;
    let text = wait_for_status(&mut browser, "rejected the last email").await;
    assert!(text.contains("cannot sign in.") && text.contains("550"), "{text}");
}

#[tokio::test]
async fn rate_limit_of_the_network_of_the_last_sign_in_is_shown() {
    let (app, mut browser, _) = portal(Role::Auditor).await;
    for _ in 0..4 {
        request_code(&app).await;
    }
    let text = status(&browser.open(PAGE).await);
    assert!(
        text.contains("may have trouble") && text.contains("the network where the person last signed in"),
        "{text}"
    );
}

#[tokio::test]
async fn removing_the_only_factor_asks_first_and_says_so() {
    let (app, mut browser, mut grace) = portal(Role::HelpDesk).await;
    let page = browser.open(PAGE).await;
    let question = follow(&mut browser, &page, "action=remove-factor").await;
    let warning = "This is the only second factor of grace.hopper. Without it, they cannot sign in";
    assert!(question.text().contains(warning), "{}", question.text());
    new_recovery_codes(&mut grace.browser).await;
    let question = follow(&mut browser, &page, "action=remove-factor").await;
    assert!(question.text().contains("Without it, they need a recovery code or a recovery link"));
    assert_eq!(account(&app).await.factors.len(), 2);

    let page = browser.submit(&question, CHANGE, &[]).await;
    assert!(page.text().contains("was removed from grace.hopper."));
    assert!(status(&page).contains("They have only recovery codes left."));
    assert!(page.texts(".activity li").concat().contains("Sign-in method removed"));
}

#[tokio::test]
async fn recovery_removes_the_lost_factor_and_shows_the_link_once() {
    let (app, mut browser, _) = portal(Role::HelpDesk).await;
    let AccountView { id, factors, .. } = account(&app).await;
    let action = "/forms/admin/person/recover";
    let unknown = [("id", &*id), ("lost", &factors[0].id), ("lost", &id)];
    assert_eq!(browser.post_form(action, &unknown).await.status, 303);
    assert_eq!(account(&app).await.factors, factors, "a refused recovery changes nothing");

    let issued = browser.post_form(action, &[("id", &id), ("lost", &factors[0].id)]).await;
    let link = issued.texts("#secret").pop().expect("a link");
    assert!(link.contains("ticket=") && account(&app).await.factors.is_empty());
    let page = browser.open(PAGE).await;
    assert!(status(&page).contains("They can only do so with the recovery link") && !page.body.contains(&link));
}

#[tokio::test]
async fn recovery_that_removes_no_factor_names_those_that_remain() {
    let (app, mut browser, _) = portal(Role::HelpDesk).await;
    let AccountView { id, factors, .. } = account(&app).await;
    let issued = browser.post_form("/forms/admin/person/recover", &[("id", &id)]).await;
    let warning = issued.texts("main .banner").concat();
    assert!(
        warning.contains("No sign-in method was removed") && warning.contains(&factors[0].name),
        "{}",
        issued.text()
    );
}

#[tokio::test]
async fn each_application_says_why_it_is_allowed_or_refused() {
    let (app, mut browser, _) = portal(Role::Auditor).await;
    let admin = &app.services().organisation.management;
    admin.groups().add_member(&GRACE, &group("staff")).await.expect("a group");
    admin.groups().add_member(&ADA, &group("it")).await.expect("a group");
    for (name, who, level) in
        [("Chat", "everyone", 1), ("Git", "group:it", 2), ("Payroll", "group:staff", 3), ("Wiki", "group:staff", 2)]
    {
        let fields = ApplicationFields { who: Some(vec![who.into()]), level: Some(level), ..application_fields(name) };
        admin.applications().register(&fields).await.expect("an application");
    }

    let page = browser.open(&format!("{PAGE}&tab=applications&url=shop.example.org")).await;
    let reasons = ["Allowed for everyone with an account", "Not in it", "Needs a passkey", "Allowed through staff"];
    assert_eq!(page.texts("td.second-line"), reasons);
    assert_eq!(page.texts("td.end"), ["Email code", "Second factor", "Passkey", "Second factor"]);
    assert_eq!(page.texts("main .banner"), ["No rule covers the URL"]);
    assert_eq!(browser.open(PAGE).await.texts("td.first-line"), ["Payroll", "Chat", "Wiki"]);
}

#[tokio::test]
async fn groups_form_applies_only_its_own_changes_and_audits_each() {
    let (app, mut browser, _) = portal(Role::Administrator).await;
    let admin = &app.services().organisation.management;
    admin.groups().add_member(&GRACE, &group("interns")).await.expect("a group");
    admin.groups().add_member(&ADA, &group("staff")).await.expect("a group");
    let form = browser.open("/admin/people/person/groups?id=grace.hopper").await;
    assert_eq!(form.attributes("[name=shown]", "value"), ["interns"]);
    admin.groups().add_member(&GRACE, &group("finance")).await.expect("a group");

    let fields = [("id", GRACE), ("shown", "interns"), ("group", "staff")];
    let response = browser.post_form(SET_GROUPS, &fields).await;
    assert!(browser.follow(response).await.text().contains("was added to staff and removed from interns."));
    assert_eq!(account(&app).await.groups, [group("finance"), group("staff")]);
    let events = admin.audit().events(&AuditQuery::default(), None).await.expect("events").items;
    let details: Vec<_> = events.iter().take(2).map(|event| event.detail.as_deref()).collect();
    assert_eq!(details, [Some("staff"), Some("interns")]);
}

#[tokio::test]
async fn invitation_is_resent_revoked_and_sent_anew_on_the_persons_page() {
    let (app, mut browser, _) = portal(Role::Administrator).await;
    let invitee = Invitee::new("new@example.org".parse().expect("an address"), Language::English);

    app.services().admin.invitations().invite(invitee).await.expect("an invitation");
    let page = browser.open("/admin/people/person?id=new@example.org").await;
    assert!(status(&page).contains("The invitation is valid until"));

    let page = browser.submit(&page, CHANGE, &[]).await;
    assert!(page.text().contains("An invitation is on its way to new@example.org."));

    let question = follow(&mut browser, &page, "action=revoke-invitation").await;
    let page = browser.submit(&question, CHANGE, &[]).await;
    assert!(status(&page).contains("cannot sign in. The invitation was revoked."), "{}", status(&page));

    let question = follow(&mut browser, &page, "action=invite-again").await;
    let page = browser.submit(&question, CHANGE, &[]).await;
    assert!(status(&page).contains("The invitation is valid until"));
}

#[tokio::test]
async fn administrator_is_told_how_to_change_her_own_address() {
    let (_app, mut browser, _) = portal(Role::Administrator).await;
    let own = browser.open(&format!("/admin/people/person?id={ADA}")).await;

    let form = follow(&mut browser, &own, "/edit").await;

    assert!(form.attribute("[name=address]", "name").is_none());
    assert!(form.text().contains("postern accounts set-address"), "{}", form.text());
}

#[tokio::test]
async fn each_role_sees_only_the_controls_that_it_can_use() {
    let controls = |page: &TestResponse| {
        let has_link = |part: &&str| page.attribute(&format!("main a[href*='{part}']"), "href").is_some();
        let parts = ["/recovery-link", "=remove-factor", "=disable", "/edit", "/person/groups", "/role", "=delete"];
        parts.into_iter().filter(has_link).count()
    };

    for (role, on_grace, on_self) in [(Role::Administrator, 7, 4), (Role::HelpDesk, 4, 0), (Role::Auditor, 0, 0)] {
        let (_app, mut browser, _) = portal(role).await;
        let page = browser.open(PAGE).await;
        assert_eq!((controls(&page), page.has_form(CHANGE)), (on_grace, role != Role::Auditor), "{role:?}");
        assert_eq!(controls(&browser.open(&format!("/admin/people/person?id={ADA}")).await), on_self, "{role:?}");
    }
}

#[tokio::test]
async fn each_page_below_a_person_has_its_own_title() {
    let (_app, mut browser, _) = portal(Role::Administrator).await;
    let page = browser.open(PAGE).await;
    for part in ["/recovery-link", "=disable", "/edit", "/person/groups", "/role"] {
        let subpage = follow(&mut browser, &page, part).await;
        let title = subpage.texts("head title").concat();
        assert!(title.starts_with(&subpage.texts("h1")[0]), "{part}: {title}");
    }
}

#[tokio::test]
async fn refusal_is_shown_only_on_the_page_of_its_person() {
    let (app, mut browser, _) = portal(Role::Administrator).await;
    let refused = browser.post_form(CHANGE, &[("id", ADA), ("action", "disable")]).await;
    assert!(browser.follow(refused).await.text().contains("This is the last administrator."));
    assert!(!browser.open(PAGE).await.text().contains("last administrator"));
    app.advance(STALE_SECS);
    let question = browser.get("/admin/people/person/confirm?id=grace.hopper&action=disable").await;
    assert_eq!(question.location().as_deref(), Some("/step-up"), "the step-up comes before the question");
}

#[tokio::test(flavor = "multi_thread")]
async fn diagnosis_of_the_api_reports_that_the_mail_server_is_down() {
    let (mut app, mut browser, _) = portal(Role::HelpDesk).await;
    let token = create_token(&mut browser, Role::HelpDesk).await;
    app.mail.stop().await;
    let invitee = Invitee::new("new@example.org".parse().expect("an address"), Language::English);
    app.services().admin.invitations().invite(invitee).await.expect("an invitation");
    app.wait_for_mail_outage().await;

    let response = call(&app, &token, &Method::GET, "/accounts/grace.hopper/diagnosis", &Value::Null).await;

    let diagnosis = response.expect(200);
    assert_eq!(diagnosis["reasons"][0]["reason"], "mail-server-down");
    assert_eq!(diagnosis["sign_in_methods"], json!([]));
}

#[tokio::test]
async fn link_to_a_person_still_names_them_after_signing_in_and_verifying_a_key() {
    let app = TestApp::open(Backend::Embedded).await;
    Owner::sign_up(&app, GRACE).await;
    let (_, mut key) = sign_in_admin_with_key(&app, Some(Role::Auditor)).await;
    let mut browser = app.browser();
    let sign_in = browser.open(PAGE).await;
    let challenge = pass_email_step_on(&app, &mut browser, &sign_in, ADA).await;

    let options = browser.post_form("/forms/sign-in/key-options", &[]).await.expect(200);
    let answer = key.get(&options, &browser.origin, |_| {}).to_string();
    let page = browser.submit(&challenge, "/forms/sign-in/security-key", &[("answer", &answer)]).await;

    page.page(200, "grace.hopper");
}

#[tokio::test]
async fn step_up_names_the_groups_to_join_and_resumes_the_form() {
    let app = TestApp::open(Backend::Embedded).await;
    Owner::sign_up(&app, GRACE).await;
    let (mut browser, mut key) = sign_in_admin_with_key(&app, Some(Role::Administrator)).await;
    app.services().organisation.management.groups().add_member(&ADA, &group("staff")).await.expect("a group");

    app.advance(STALE_SECS);
    let interrupted = browser.post_form(SET_GROUPS, &[("id", GRACE), ("group", "staff")]).await;
    let challenge = browser.follow(interrupted).await;
    let sentence = "ada.byron added grace.hopper@example.org (grace.hopper) to the group staff.";
    assert_eq!(challenge.texts("main dd"), [sentence]);

    let options = browser.api_post("/security-keys/authentication", json!({})).await.expect(200);
    let answer = key.get(&options, &browser.origin, |_| {}).to_string();
    browser.submit(&challenge, "/forms/step-up/security-key", &[("answer", &answer)]).await;
    assert_eq!(account(&app).await.groups, [group("staff")]);
}

#[tokio::test]
async fn leaving_a_group_that_was_renamed_meanwhile_is_refused_and_not_reported_as_done() {
    let (app, mut browser, _) = portal(Role::Administrator).await;
    app.services().organisation.management.groups().add_member(&GRACE, &group("trainees")).await.expect("a group");
    let response = browser.post_form(SET_GROUPS, &[("id", GRACE), ("shown", "interns")]).await;
    let text = browser.follow(response).await.text();
    assert!(text.contains("no group") && !text.contains("was removed"), "{text}");
}

#[tokio::test]
async fn invitation_is_not_offered_again_after_the_end_date() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut browser = sign_in_admin(&app, Some(Role::Administrator)).await;
    let ends_at = Some(Timestamp::from_secs(app.unix_time().cast_signed() + 10));
    let invitee = Invitee { ends_at, ..Invitee::new(GRACE.parse().expect("an address"), Language::English) };
    app.services().admin.invitations().invite(invitee).await.expect("an invitation");
    assert!(browser.open(PAGE).await.text().contains("Resend"));

    app.advance(10);

    let text = browser.open(PAGE).await.text();
    assert!(text.contains("Change end date") && !text.contains("Resend"), "{text}");
}
