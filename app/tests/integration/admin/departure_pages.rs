//! What the console says that a departure ends.

use postern_applications::ApplicationFields;
use postern_core::model::Permission::{ManageAccounts, SupportAccounts};
use postern_core::model::{Language, Role};
use postern_identity::admission::Invitee;

use crate::harness::{CookieJar, Pages, ResultExt, TestApp, Visitor, address, sign_in_admin};
use crate::organisation::management::roles::with_scopes;
use crate::organisation::sso::app_passwords::{CALENDAR, WIKI, send};

const ADA: &str = "ada@example.org";
const ROOT: &str = "root@example.org";

async fn open(browser: &Visitor, path: &str) -> String {
    let page = Pages::new(&browser.app).get(browser, &mut CookieJar::default(), path).await;
    assert_eq!(page.status, 200, "{path}");
    page.body
}

async fn ask(browser: &Visitor, account: &str, action: &str) -> String {
    open(browser, &format!("/admin/people/person/confirm?id={account}&action={action}")).await
}

fn invitee(name: &str) -> Invitee {
    let groups = vec!["finance".parse().expect("a group")];
    Invitee { groups, ..Invitee::new(address(&format!("{name}@example.org")), Language::English) }
}

fn shared_account(secret: &str) -> ApplicationFields {
    let totp_secret = Some(secret.to_owned().into());
    ApplicationFields { name: Some("Registrar".to_owned()), totp_secret, ..ApplicationFields::default() }
}

#[tokio::test]
async fn each_page_counts_the_invitations_that_it_ends_and_names_who_is_still_enrolling() {
    let app = TestApp::open().await;
    let (root, _) = sign_in_admin(&app, ROOT, Role::Administrator).await;
    let (ada, _) = sign_in_admin(&app, ADA, Role::Administrator).await;
    let script = with_scopes(&ada, &[SupportAccounts, ManageAccounts]).await;
    ada.as_admin_with_assertion().await.invitations().invite(invitee("sam")).await.done();
    for name in ["ben", "joy", "kim", "lee"] {
        script.invitations().invite(invitee(name)).await.done();
    }
    app.account("kim@example.org").await;
    app.account("lee@example.org").await.enrol_totp().await;

    let id = ada.context.session.user;
    let token = script.actor().token.as_ref().expect("a token").id;
    for (page, invitations) in [
        (ask(&root, "ada", "disable").await, 3),
        (ask(&root, "ada", "delete").await, 3),
        (ask(&root, "ada", "revoke-role").await, 3),
        (open(&root, "/admin/people/person/role?id=ada").await, 3),
        (open(&root, &format!("/admin/people/change?action=disable&person={id}")).await, 3),
        (ask(&root, "ada", "end-sessions").await, 2),
        (open(&ada, &format!("/admin/tokens/revoke?id={token}")).await, 2),
    ] {
        assert!(page.contains(&format!("{invitations} open invitations that they sent stop working")), "{page}");
        assert!(page.contains("until someone enables them: kim@example.org."), "{page}");
    }
}

#[tokio::test]
async fn page_names_the_app_passwords_that_are_in_use() {
    let app = TestApp::open().await;
    let (root, _) = sign_in_admin(&app, ROOT, Role::Administrator).await;
    let password = app.account(ADA).await.try_create_password(CALENDAR, &["wiki.example.org"]).await.done();
    assert!(!ask(&root, "ada", "disable").await.contains("Calendar"));

    send(&app, WIKI, &password).await.expect("allowed");

    assert!(ask(&root, "ada", "disable").await.contains("stop working: Calendar."));
}

#[tokio::test]
async fn page_names_the_shared_accounts_whose_current_secret_the_leaver_entered() {
    let app = TestApp::open().await;
    let (root, _) = sign_in_admin(&app, ROOT, Role::Administrator).await;
    let (ada, _) = sign_in_admin(&app, ADA, Role::Administrator).await;
    ada.as_admin_with_assertion().await.applications().register(&shared_account("GEZDGNBVGY3TQOJQ")).await.done();
    let applications = root.as_admin_with_assertion().await.applications();
    let description = ApplicationFields { description: Some("Domains".to_owned()), ..ApplicationFields::default() };
    applications.change("Registrar", &description).await.done();
    let warning = "replace those secrets: Registrar.";
    assert!(ask(&root, "ada", "disable").await.contains(warning));

    app.portal.admin.accounts().disable(&ADA).await.done();
    assert!(open(&root, "/admin/people/person?id=ada").await.contains(warning));

    applications.change("Registrar", &shared_account("MFRGGZDFMZTWQ2LK")).await.done();
    assert!(!open(&root, "/admin/people/person?id=ada").await.contains(warning));
}

#[tokio::test]
async fn inviting_again_first_shows_the_groups_that_a_leaver_chose() {
    let app = TestApp::open().await;
    let (root, _) = sign_in_admin(&app, ROOT, Role::Administrator).await;
    let (ada, _) = sign_in_admin(&app, ADA, Role::Administrator).await;
    ada.as_admin_with_assertion().await.invitations().invite(invitee("sam")).await.done();
    app.portal.admin.accounts().disable(&ADA).await.done();
    app.portal.upkeep.catch_up().await.expect("a store");

    assert!(open(&root, "/admin/people/person?id=sam").await.contains("action=invite-again"));
    let page = ask(&root, "sam", "invite-again").await;
    assert!(page.contains("the user name sam.") && page.contains("in these groups: finance."), "{page}");
}
