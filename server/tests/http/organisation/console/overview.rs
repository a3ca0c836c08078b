//! The console's overview, and the error pages that replace a page to which access is refused.

use std::time::Duration;

use postern_core::model::{Language, Role};
use postern_identity::admission::Invitee;
use postern_identity::audit::Action;
use postern_testing::Authenticator;
use testkit::account::{ADA, GRACE, Owner, request_sign_in_code, signed_in};
use testkit::app::{Backend, TestApp};
use testkit::browser::{Browser, TestResponse};
use testkit::smtp::SmtpBehavior;
use testkit::wait::until;

use crate::organisation::admin_api::roles::{register_application, sign_in_admin};
use crate::organisation::sample_company;
use crate::sign_in::step_up::add_key;

const SINGLE_ADMINISTRATOR: &str = "There is only one administrator";

/// How often a test looks whether a background task has finished.
const POLL_INTERVAL: Duration = Duration::from_millis(10);

async fn problems(browser: &mut Browser) -> Vec<String> {
    browser.open("/admin").await.texts(".overview .item-title")
}

async fn invite(app: &TestApp, address: &str) {
    let invitee = Invitee::new(address.parse().expect("an address"), Language::English);
    app.services().admin.invitations().invite(invitee).await.expect("an invitation");
}

/// Returns the text and the target of each link that matches.
fn links(page: &TestResponse, selector: &str) -> Vec<(String, String)> {
    page.texts(selector).into_iter().zip(page.attributes(selector, "href")).collect()
}

#[tokio::test]
async fn figures_agree_with_the_lists_that_they_link_to() {
    let app = TestApp::open(Backend::Embedded).await;
    invite(&app, "expired@example.org").await;
    app.advance(7 * 24 * 3600);
    invite(&app, "revoked@example.org").await;
    let revoked = "revoked@example.org".parse().expect("an address");
    app.services().admin.invitations().revoke(&revoked).await.expect("an invitation");

    Owner::sign_up(&app, GRACE).await;
    for name in ["bruno", "carmen", "leaver"] {
        signed_in(&app, &format!("{name}@example.org")).await;
    }
    app.services().admin.accounts().disable(&"leaver@example.org").await.expect("an account");
    for name in ["dmitri", "elin", "farah"] {
        invite(&app, &format!("{name}@example.org")).await;
    }
    register_application(&app, "Wiki", false).await;
    let mut stranger = app.browser();
    let (page, code) = request_sign_in_code(&app, &mut stranger, "bruno@example.org").await;
    let wrong_code = (if code.starts_with('0') { "1" } else { "0" }).repeat(code.len());
    stranger.submit(&page, "/forms/sign-in/check", &[("code", &wrong_code)]).await;
    let mut browser = sign_in_admin(&app, Some(Role::Administrator)).await;

    let overview = browser.open("/admin").await;
    let mut rows = Vec::new();
    for (text, href) in links(&overview, ".figures a, .overview .legend a") {
        let list = browser.open(&href).await;
        rows.push((text, list.texts("main tbody tr, main li.event").len()));
    }
    let expected = [
        ("Active people 4", 4),
        ("3 more invited", 3),
        ("Have a passkey 25%", 1),
        ("Sign-ins in 30 days 5", 5),
        ("1 failed attempt", 1),
        ("Applications 1", 1),
        ("1 Passkey", 1),
        ("1 Second factor", 1),
        ("2 Email code", 2),
    ];
    assert_eq!(rows, expected.map(|(text, count)| (text.to_owned(), count)));
    assert_eq!(
        problems(&mut browser).await,
        ["2 people have no second factor", "1 invitation has expired", SINGLE_ADMINISTRATOR]
    );
    assert_eq!(overview.texts(".overview .item-facts p")[0], "bruno, carmen");

    for status in ["expired", "revoked"] {
        let list = browser.open(&format!("/admin/people?status=invitation-{status}")).await;
        assert_eq!(list.texts("main tbody .pill"), [format!("Invitation {status}")]);
    }
}

#[tokio::test]
async fn previous_secret_needs_attention_until_it_is_removed() {
    let app = TestApp::open(Backend::Embedded).await;
    register_application(&app, "Wiki", false).await;
    app.services().organisation.management.applications().replace_secret("Wiki").await.expect("a secret");
    let mut browser = sign_in_admin(&app, Some(Role::Administrator)).await;
    assert_eq!(problems(&mut browser).await, ["1 application’s previous secret still works", SINGLE_ADMINISTRATOR]);

    let href = browser.open("/admin").await.attribute(".overview .item a", "href").expect("a link");
    let application = browser.open(&href).await;
    browser.submit(&application, "/forms/admin/applications/remove-previous-secret", &[]).await;
    assert_eq!(problems(&mut browser).await, [SINGLE_ADMINISTRATOR]);
}

#[tokio::test]
async fn year_old_signing_keys_need_attention_until_they_are_rotated() {
    let app = TestApp::open(Backend::Embedded).await;
    app.services().organisation.management.applications().rotate_signing_keys(true).await.expect("keys");
    app.advance(365 * 24 * 3600);
    let mut browser = sign_in_admin(&app, Some(Role::Administrator)).await;
    assert_eq!(problems(&mut browser).await, [SINGLE_ADMINISTRATOR], "no application uses them");

    register_application(&app, "Wiki", false).await;
    assert_eq!(problems(&mut browser).await, ["The signing keys are over a year old", SINGLE_ADMINISTRATOR]);

    let overview = browser.open("/admin").await;
    browser.submit(&overview, "/forms/admin/applications/rotate-keys", &[]).await;
    assert_eq!(problems(&mut browser).await, [SINGLE_ADMINISTRATOR]);
}

#[tokio::test]
async fn month_without_sign_ins_has_no_chart() {
    let app = TestApp::demo(Backend::Embedded).await;
    app.services().organisation.sample_company.create().await.expect("a company");

    app.advance(31 * 24 * 3600);
    let mut browser = app.browser();
    let page = browser.open("/admin").await;
    let overview = browser.submit(&page, sample_company::CONSOLE, &[]).await;

    assert_eq!(overview.texts(".overview .empty"), ["Nobody has signed in during this time"]);
    assert!(!overview.text().contains("second administrator"), "the demo cannot grant roles");
}

#[tokio::test]
async fn checklist_follows_the_portal_until_it_is_hidden() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut browser = sign_in_admin(&app, Some(Role::Administrator)).await;
    let overview = browser.open("/admin").await;
    assert_eq!(overview.texts(".checklist [aria-current] a"), ["Send a test email"]);
    assert_eq!(overview.texts(".checklist .complete").len(), 0);

    let settings = browser.open("/admin/settings").await;
    let test_form = settings.attribute("main form[method='post']", "action").expect("a form");
    browser.submit(&settings, &test_form, &[]).await;
    register_application(&app, "Wiki", false).await;
    invite(&app, GRACE).await;
    let overview = browser.open("/admin").await;
    assert_eq!(overview.texts(".checklist .complete"), ["Send a test email", "Add an application", "Invite people"]);
    assert_eq!(overview.texts(".checklist [aria-current] a"), ["Add a second administrator"]);

    let overview = browser.submit(&overview, "/forms/admin/hide-checklist", &[]).await;
    assert_eq!(overview.texts(".checklist").len(), 0);
    assert_eq!(problems(&mut browser).await, [SINGLE_ADMINISTRATOR]);
}

#[tokio::test]
async fn steps_without_a_form_of_their_own_lead_to_instructions() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut browser = sign_in_admin(&app, Some(Role::Administrator)).await;
    let links = links(&browser.open("/admin").await, "main a");

    for (label, instruction) in [
        ("Add a second administrator", "“Grant role”"),
        ("Choose another", "“Grant role”"),
        ("Schedule backups", "the setting backup.every"),
    ] {
        let (_, href) = links.iter().find(|(text, _)| text == label).expect(label);
        let path = href.split_once('#').map_or(href.as_str(), |(path, _)| path);
        assert!(browser.open(path).await.text().contains(instruction), "{label}");
    }
}

#[tokio::test]
async fn second_administrator_counts_only_with_a_console_passkey() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut browser = sign_in_admin(&app, Some(Role::Administrator)).await;
    let admin = &app.services().organisation.management;
    let mut grace = signed_in(&app, GRACE).await;
    add_key(&mut grace, &mut Authenticator::new(2)).await;
    admin.roles().grant_role(&GRACE, Role::Administrator, None).await.expect("a role");
    let account = admin.inspection().account(&GRACE).await.expect("an account");
    let expected = ("Approve passkey".to_owned(), format!("/admin/people/person?id={}", account.id));
    assert_eq!(links(&browser.open("/admin").await, ".overview .item a"), [expected]);

    let approval_code = account.factors.iter().find_map(|factor| factor.approval_code.as_deref()).expect("a key");
    admin.accounts().approve_passkey(&GRACE, approval_code).await.expect("a key");
    assert_eq!(problems(&mut browser).await.len(), 0);
    admin.accounts().disable(&GRACE).await.expect("an account");
    assert_eq!(problems(&mut browser).await, [SINGLE_ADMINISTRATOR]);
}

#[tokio::test]
async fn rejected_invitation_needs_attention() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut browser = sign_in_admin(&app, Some(Role::Auditor)).await;
    app.mail.set_behavior(SmtpBehavior::RejectsRecipient(550));
    invite(&app, GRACE).await;

    while app.services().organisation.management.overview().load().await.expect("a store").rejected_invitations.total
        == 0
    {
        tokio::time::sleep(POLL_INTERVAL).await;
    }
    assert_eq!(problems(&mut browser).await, ["An invitation was rejected"]);

    let overview = browser.open("/admin").await;
    assert_eq!(overview.texts(".overview .item-facts p"), [GRACE]);
    let href = overview.attribute(".overview .item a", "href").expect("a link");
    assert!(browser.open(&href).await.text().contains("550"));
}

#[tokio::test]
async fn failed_backup_needs_attention() {
    let settings = [("POSTERN_BACKUP_DIR", "/dev/null/backups"), ("POSTERN_BACKUP_EVERY", "24h")];
    let app = TestApp::with(Backend::redis(), &settings).await;
    let mut browser = sign_in_admin(&app, Some(Role::Auditor)).await;

    until("the first attempt ends", async || problems(&mut browser).await != ["There is no backup yet"]).await;
    assert_eq!(problems(&mut browser).await, ["Backups are not working"]);
}

#[tokio::test]
async fn audit_log_near_its_limit_needs_attention() {
    let app = TestApp::with(Backend::Embedded, &[("POSTERN_AUDIT_MAX_BYTES", "65536")]).await;
    let mut browser = sign_in_admin(&app, Some(Role::Auditor)).await;

    assert_eq!(problems(&mut browser).await.len(), 0);

    let services = app.services();
    while services.audit.usage().await.expect("a store").warning(None).is_none() {
        let events = (0..10).map(|_| services.admin.event(Action::SignedIn)).collect();
        services.audit.record_all(events).await.expect("a store");
        services.audit.chain_pending().await.expect("a store");
    }
    assert_eq!(problems(&mut browser).await, ["The audit log is near its limit"]);
}

#[tokio::test]
async fn refused_page_says_why_within_the_console() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut browser = sign_in_admin(&app, Some(Role::HelpDesk)).await;
    for (path, status, heading) in [
        ("/admin/audit", 403, "You do not have access to this page"),
        ("/admin/people/person?id=nobody", 404, "This page cannot be shown"),
    ] {
        let page = browser.open(path).await;
        page.page(status, heading);
        assert_eq!(page.texts(".sidebar").len(), 1, "{path}");
    }

    app.services().organisation.management.roles().revoke_role(&ADA).await.expect("a role");
    let page = browser.open("/admin").await;
    page.page(403, "You do not have access to this page");
    assert_eq!(page.texts(".sidebar").len(), 0);
}
