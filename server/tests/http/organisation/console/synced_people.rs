//! The pages about people and groups that follow the directory.

use postern_admin::{AccountView, DisabledBy};
use postern_core::model::Role;
use postern_directory::Entry;
use postern_management::DirectoryRequest;
use postern_testing::directory::{FakeDirectory, entry};
use testkit::account::{GRACE, Owner};
use testkit::app::{Backend, TestApp};
use testkit::browser::{Browser, TestResponse};

use crate::organisation::admin_api::roles::{sign_in_admin, submit_with_key};

const PAGE: &str = "/admin/people/person?id=grace.hopper";
const CHANGE: &str = "/forms/admin/person/change";
const PROPOSED: &str = "amazing.grace@example.org";

struct SyncedPersonConsole {
    app: TestApp,
    directory: FakeDirectory,
    administrator: Browser,
    grace: Owner,
}

impl SyncedPersonConsole {
    /// Opens a portal in which Grace has an account that follows [`graces_entry`].
    async fn open() -> Self {
        let app = TestApp::open(Backend::Embedded).await;
        let grace = Owner::sign_up(&app, GRACE).await;
        let administrator = sign_in_admin(&app, Some(Role::Administrator)).await;
        let directory = FakeDirectory::connect(&app.services().organisation.directory, &["staff"]);
        let portal = Self { app, directory, administrator, grace };
        portal.sync([graces_entry()]).await;
        portal
    }

    async fn sync<const N: usize>(&self, entries: [Entry; N]) {
        self.directory.set_entries(entries);
        for request in [DirectoryRequest::Preview, DirectoryRequest::ConfirmPrinted] {
            Box::pin(self.app.services().organisation.management.directory().run(request)).await.expect("a run");
        }
    }

    async fn account(&self) -> AccountView {
        self.app.services().admin.inspection().account(&"grace.hopper").await.expect("an account")
    }

    /// Opens the confirmation of an action on Grace, if her page links to one.
    async fn ask(&mut self, action: &str) -> Option<TestResponse> {
        let page = self.administrator.open(PAGE).await;
        let href = page.attribute(&format!("main a[href*='action={action}']"), "href")?;
        Some(self.administrator.open(&href).await)
    }
}

fn graces_entry() -> Entry {
    Entry { display_name: Some("Grace Hopper".to_owned()), ..entry(GRACE, &["staff"]) }
}

fn entry_with_address(address: &str) -> Entry {
    Entry { addresses: vec![address.to_owned()], ..graces_entry() }
}

#[tokio::test]
async fn groups_form_keeps_the_groups_from_the_directory_and_changes_the_others() {
    const SET_GROUPS: &str = "/forms/admin/person/groups";
    let mut portal = SyncedPersonConsole::open().await;
    portal
        .app
        .services()
        .organisation
        .management
        .groups()
        .add_member(&GRACE, &"local".parse().expect("a group"))
        .await
        .expect("a member");
    let page = portal.administrator.open("/admin/people/person/groups?id=grace.hopper").await;
    assert_eq!(page.attributes("input[name=group]", "value"), ["local"]);
    assert_eq!(page.attributes("input[name=shown]", "value"), ["local"]);
    assert!(page.texts("label:has(input[disabled])").concat().contains("staff"));

    let page = portal.administrator.submit(&page, SET_GROUPS, &[]).await;
    assert!(page.text().contains("The groups of Grace Hopper are unchanged."), "{}", page.text());
}

#[tokio::test]
async fn name_has_no_form_until_the_account_is_unlinked() {
    const EDIT: &str = "/admin/people/person/edit?id=grace.hopper";
    let mut portal = SyncedPersonConsole::open().await;
    assert!(portal.administrator.open(EDIT).await.attribute("#name", "value").is_none());
    assert!(!portal.grace.browser.open("/account/profile").await.has_form("/forms/account/name"));

    let question = portal.ask("unlink").await.expect("a link");
    portal.administrator.submit(&question, CHANGE, &[]).await;
    assert!(portal.administrator.open(EDIT).await.attribute("#name", "value").is_some());
    assert!(portal.grace.browser.open("/account/profile").await.has_form("/forms/account/name"));
}

#[tokio::test]
async fn admin_can_add_and_lift_only_their_own_mark_of_disabling() {
    let mut portal = SyncedPersonConsole::open().await;
    portal.sync([Entry { is_disabled: true, ..graces_entry() }]).await;
    assert!(portal.ask("enable").await.is_none());

    let question = portal.ask("disable").await.expect("a link");
    portal.administrator.submit(&question, CHANGE, &[]).await;
    assert_eq!(portal.account().await.disabled_by, [DisabledBy::Admin, DisabledBy::Directory]);

    let question = portal.ask("enable").await.expect("a link");
    assert!(question.text().contains("stays disabled until the person is also enabled in the directory"));
    let page = portal.administrator.submit(&question, CHANGE, &[]).await;
    assert!(page.text().contains("Grace Hopper stays disabled"), "{}", page.text());
}

#[tokio::test]
async fn returned_leaver_with_a_role_needs_attention_and_is_enabled_after_a_warning() {
    let mut portal = SyncedPersonConsole::open().await;
    portal
        .app
        .services()
        .organisation
        .management
        .roles()
        .grant_role(&GRACE, Role::Auditor, None)
        .await
        .expect("a role");
    portal.sync([Entry { is_disabled: true, ..graces_entry() }]).await;
    portal.sync([graces_entry()]).await;
    assert!(
        portal.administrator.open("/admin").await.text().contains("1 person who had left is back in the directory")
    );

    let question = portal.ask("enable").await.expect("a link");
    assert!(question.text().contains("This account has a role"), "{}", question.text());
    let page = submit_with_key(&mut portal.administrator, &question, CHANGE, &[]).await;

    assert!(page.text().contains("Grace Hopper was enabled."), "{}", page.text());
    assert_eq!(portal.account().await.disabled_by, []);
}

#[tokio::test]
async fn deletion_is_explained_while_the_entry_is_enabled_and_offered_afterwards() {
    let mut portal = SyncedPersonConsole::open().await;
    let page = portal.ask("delete").await.expect("a link");
    assert!(!page.has_form(CHANGE) && page.text().contains("still enabled in the directory"));

    portal.sync([Entry { is_disabled: true, ..graces_entry() }]).await;
    assert!(portal.ask("delete").await.expect("a link").has_form(CHANGE));
}

#[tokio::test]
async fn administrator_confirms_the_address_that_was_shown_even_if_the_entry_has_changed_since() {
    let mut portal = SyncedPersonConsole::open().await;
    portal.sync([entry_with_address(PROPOSED)]).await;
    let question = portal.ask("confirm-address").await.expect("a link");
    assert!(question.text().contains(PROPOSED) && question.text().contains("edit their own entry"));

    portal.sync([entry_with_address("mallory@example.org")]).await;
    submit_with_key(&mut portal.administrator, &question, CHANGE, &[]).await;
    assert_eq!(portal.account().await.address.address, PROPOSED);
}

#[tokio::test]
async fn link_cannot_pass_off_another_address_as_proposed() {
    let mut portal = SyncedPersonConsole::open().await;
    portal.sync([entry_with_address(PROPOSED)]).await;
    let link = "/admin/people/person/confirm?id=grace.hopper&action=confirm-address&item=mallory@example.org";
    assert!(!portal.administrator.open(link).await.text().contains("mallory"));
}

#[tokio::test]
async fn profile_sends_a_code_to_the_proposed_address() {
    let mut portal = SyncedPersonConsole::open().await;
    portal.sync([entry_with_address(PROPOSED)]).await;

    // Signing up has just sent a code.
    portal.app.advance(60);
    let browser = &mut portal.grace.browser;
    let profile = browser.open("/account/profile").await;
    let page = browser.submit(&profile, "/forms/account/address/send", &[]).await;

    assert!(page.has_form("/forms/account/address/check") && page.text().contains(PROPOSED), "{}", page.text());
}

#[tokio::test]
async fn list_offers_to_send_an_invitation_that_was_never_sent() {
    const SEND: &str = "button[value=send-invitation]";
    let mut portal = SyncedPersonConsole::open().await;
    portal.sync([graces_entry(), entry("joiner@example.org", &[])]).await;
    let page = portal.administrator.open("/admin/people?status=invited").await;
    assert!(page.texts("tbody tr").concat().contains("Not sent"), "{}", page.text());
    assert!(page.attribute(SEND, "name").is_some());
    assert!(portal.administrator.open("/admin/people?status=has-role").await.attribute(SEND, "name").is_none());
}
