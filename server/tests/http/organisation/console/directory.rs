//! The directory's page, and what the overview says about the directory.

use postern_core::model::Role;
use postern_directory::{Entry, ReadError, ReadErrorKind};
use postern_identity::people::LifecycleState;
use postern_management::DirectoryRequest;
use postern_testing::directory::{FakeDirectory, entry};
use testkit::account::{ADA, GRACE, signed_in};
use testkit::app::{Backend, TestApp};
use testkit::browser::{Browser, TestResponse};
use testkit::wait;

use super::import_progress::reloads_itself;
use crate::organisation::admin_api::roles::{sign_in_admin, submit_with_key};
use crate::sign_in::step_up::STALE_SECS;

const PAGE: &str = "/admin/directory";
const RUN: &str = "/forms/admin/directory/run";
const CONFIRM: &str = "/forms/admin/directory/confirm";
const LINK: &str = "/forms/admin/directory/link";

const BRUNO: &str = "bruno@example.org";
const CARMEN: &str = "carmen@example.org";

/// A portal whose directory maps the group `staff`, and Ada's browser.
struct DirectoryConsole {
    app: TestApp,
    directory: FakeDirectory,
    browser: Browser,
}

impl DirectoryConsole {
    async fn open(role: Role, entries: impl IntoIterator<Item = Entry>) -> Self {
        let app = TestApp::open(Backend::Embedded).await;
        let browser = sign_in_admin(&app, Some(role)).await;
        let directory = FakeDirectory::connect(&app.services().organisation.directory, &["staff"]);
        directory.set_entries(entries);
        Self { app, directory, browser }
    }

    /// Like [`Self::open`], for an administrator who has confirmed the first run.
    async fn confirmed(entries: impl IntoIterator<Item = Entry>) -> Self {
        let mut portal = Self::open(Role::Administrator, entries).await;
        let preview = portal.run("preview").await;
        portal.submit(&preview, CONFIRM).await;
        portal
    }

    async fn run(&mut self, action: &str) -> TestResponse {
        assert_eq!(self.browser.post_form(RUN, &[("action", action)]).await.status, 303);
        self.result().await
    }

    async fn submit(&mut self, page: &TestResponse, form: &str) -> TestResponse {
        assert_eq!(self.browser.post(page, form, &[]).await.status, 303);
        self.result().await
    }

    /// Returns the page once no run is in progress.
    async fn result(&mut self) -> TestResponse {
        let status =
            async || self.app.services().organisation.directory.status().await.expect("a store").expect("a directory");
        wait::until("the end of the run", async || status().await.running.is_none()).await;
        self.browser.open(PAGE).await
    }

    async fn state(&self, address: &str) -> Option<LifecycleState> {
        self.app.services().admin.inspection().account(&address).await.ok().map(|account| account.state)
    }

    /// Returns the titles of the overview's items that lead to the directory.
    async fn needs_attention(&mut self) -> Vec<String> {
        let overview = self.browser.open("/admin").await;
        let items = overview.texts(".overview .item").into_iter().zip(overview.texts(".overview .item-title"));
        items.filter(|(text, _)| text.contains("Open the directory")).map(|(_, title)| title).collect()
    }
}

fn staff(count: usize) -> Vec<Entry> {
    (0..count).map(|number| entry(&format!("person{number}@example.org"), &["staff"])).collect()
}

#[track_caller]
fn assert_says(page: &TestResponse, text: &str) {
    assert!(page.text().contains(text), "{text:?} is not in {}", page.text());
}

#[tokio::test]
async fn sidebar_has_the_directory_only_if_one_is_connected() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut browser = sign_in_admin(&app, Some(Role::Administrator)).await;
    let has_link = |page: TestResponse| page.attributes("nav a", "href").contains(&PAGE.to_owned());

    assert!(!has_link(browser.open("/admin").await));
    for path in [PAGE, "/admin/settings"] {
        assert_says(&browser.open(path).await, "Set ldap.url");
    }

    FakeDirectory::connect(&app.services().organisation.directory, &[]);
    assert!(has_link(browser.open("/admin").await));
}

#[tokio::test]
async fn first_run_is_previewed_and_then_confirmed() {
    let mut portal = DirectoryConsole::open(Role::Administrator, [entry(BRUNO, &["staff"])]).await;
    assert_eq!(portal.browser.open(PAGE).await.texts("main .button.filled"), ["Preview"]);
    assert_eq!(portal.needs_attention().await, ["Accounts are not synced with the directory yet"]);

    let preview = portal.run("preview").await;
    for text in ["1 joiner", BRUNO, "Joins staff", "New groups: staff", "ldap.invite is off"] {
        assert_says(&preview, text);
    }
    assert_eq!(preview.texts("main .button.filled"), ["Apply 1 change"]);
    assert_eq!(portal.state(BRUNO).await, None);

    let page = portal.submit(&preview, CONFIRM).await;
    assert_says(&page, "Changed by the last run");
    assert!(!page.has_form(CONFIRM));
    assert_eq!(portal.state(BRUNO).await, Some(LifecycleState::Invited));
    assert!(portal.needs_attention().await.is_empty());
}

#[tokio::test]
async fn confirmation_of_an_outdated_preview_applies_nothing_and_says_so() {
    let mut portal = DirectoryConsole::open(Role::Administrator, [entry(BRUNO, &[])]).await;
    let preview = portal.run("preview").await;
    portal.directory.set_entries([entry(BRUNO, &[]), entry(CARMEN, &[])]);

    let page = portal.submit(&preview, CONFIRM).await;
    assert_says(&page, "The confirmation was not applied");
    assert_says(&page, "Apply 2 changes");
    assert_eq!(portal.state(BRUNO).await, None);
}

#[tokio::test]
async fn long_run_outlives_its_request_and_the_page_follows_it() {
    let mut portal = DirectoryConsole::open(Role::Administrator, [entry(BRUNO, &[])]).await;
    portal.directory.hold();
    let response = portal.browser.post_form(RUN, &[("action", "preview")]).await;
    let page = portal.browser.follow(response).await;
    assert_eq!((reloads_itself(&page), page.texts("progress").len()), (true, 1));
    assert!(!page.has_form(RUN));

    let second = portal.browser.post_form(RUN, &[("action", "sync")]).await;
    assert_says(&portal.browser.follow(second).await, "Postern is syncing with the directory right now");

    portal.directory.release();
    let page = portal.result().await;
    assert!(!reloads_itself(&page));
    assert!(page.has_form(CONFIRM));
}

#[tokio::test]
async fn page_does_not_reload_while_a_scheduled_run_reads() {
    let mut portal = DirectoryConsole::open(Role::Administrator, []).await;
    portal.directory.hold();
    let admin = portal.app.services().organisation.management.clone();
    let run = tokio::spawn(async move { admin.directory().run_if_due().await });
    portal.directory.wait_for_reads(1).await;

    let page = portal.browser.open(PAGE).await;
    assert_says(&page, "A scheduled run is reading the directory");
    assert!(!reloads_itself(&page));
    run.abort();
}

#[tokio::test]
async fn connection_test_names_the_setting_that_helps() {
    let mut portal = DirectoryConsole::open(Role::Administrator, []).await;
    let bruno = || entry(BRUNO, &["staff"]);
    let cases = [
        (vec![], "The search found nobody. Check the settings ldap.base_dn"),
        (
            vec![Entry { id: None, ..bruno() }],
            "No entry has a stable ID, which Postern needs to recognise a person. Check the setting ldap.kind",
        ),
        (
            vec![Entry { addresses: Vec::new(), ..bruno() }],
            "No entry has an email address. Check that the account in ldap.bind_dn",
        ),
        (vec![entry(BRUNO, &[])], "No members were found for staff. Check the setting ldap.groups"),
    ];

    for (entries, expected) in cases {
        portal.directory.set_entries(entries);
        let banners = portal.run("test").await.texts(".directory .banner");
        assert!(matches!(&banners[..], [_, warning] if warning.starts_with(expected)), "{banners:?}");
    }

    portal.directory.set_entries([bruno()]);
    assert_eq!(portal.run("test").await.texts(".directory .banner"), ["The connection works."]);
}

#[tokio::test]
async fn failure_is_explained_at_once_and_needs_attention_from_the_third() {
    let mut portal = DirectoryConsole::confirmed([entry(BRUNO, &[])]).await;
    let error = ReadError::new(ReadErrorKind::Unreachable, "connection refused");
    portal.directory.set_error(Some(error));

    let banners = portal.run("sync").await.texts(".banner");
    assert!(matches!(&banners[..], [banner] if banner.contains("connection refused")), "{banners:?}");
    portal.run("sync").await;
    assert!(portal.needs_attention().await.is_empty());
    portal.run("sync").await;
    assert_eq!(portal.needs_attention().await, ["Syncing with the directory keeps failing"]);
}

#[tokio::test]
async fn held_changes_need_attention_and_their_button_says_what_it_does() {
    let mut portal = DirectoryConsole::confirmed(staff(7)).await;
    let without_groups = staff(7).into_iter().map(|entry| Entry { groups: Vec::new(), ..entry }).collect();
    let cases = [
        (staff(0), "The directory returned nobody", "Disable 7 accounts"),
        (without_groups, "Unusually many people would lose access", "Take access away and apply 7 changes"),
        (staff(1), "Unusually many people would lose access", "Disable 6 accounts"),
    ];

    for (entries, reason, button) in cases {
        portal.directory.set_entries(entries);
        let page = portal.run("sync").await;
        assert_says(&page, reason);
        assert_eq!(page.texts("main .button.danger"), [button]);
        assert_eq!(portal.needs_attention().await, [reason]);
    }

    let page = portal.browser.open(PAGE).await;
    portal.submit(&page, CONFIRM).await;
    assert_eq!(portal.state("person6@example.org").await, Some(LifecycleState::Disabled));
}

#[tokio::test]
async fn held_run_is_not_announced_as_done() {
    let mut portal = DirectoryConsole::confirmed(staff(7)).await;
    portal.directory.set_entries([entry(BRUNO, &[])]);
    let page = portal.run("sync").await;
    assert_says(&page, "Changed by the last run");
    assert_eq!(page.flash_message(), None);
}

#[tokio::test]
async fn long_list_is_collapsed_and_says_where_the_rest_is() {
    let mut portal = DirectoryConsole::open(Role::Administrator, staff(503)).await;
    let page = portal.run("preview").await;
    assert_eq!(page.texts(".directory details:not([open]) > summary"), ["503 joiners"]);
    assert_says(&page, "And 3 more.");
    assert_says(&page, "postern directory sync --dry-run");
}

#[tokio::test]
async fn waiting_adoption_shows_its_entry_and_needs_attention() {
    let mut portal = DirectoryConsole::confirmed([entry(BRUNO, &[])]).await;
    signed_in(&portal.app, GRACE).await;
    portal.directory.set_entries([entry(BRUNO, &[]), entry(GRACE, &[])]);

    let page = portal.run("sync").await;
    assert_says(&page, &entry(GRACE, &[]).dn);
    assert_eq!(page.texts("main .button.filled"), ["Link 1 account"]);
    assert_eq!(portal.needs_attention().await, ["1 account is waiting to be linked to the directory"]);
}

#[tokio::test]
async fn conflict_is_resolved_on_a_page_that_names_entry_and_account() {
    let mut portal = DirectoryConsole::confirmed([entry(BRUNO, &[])]).await;
    let ada = entry(ADA, &[]);
    portal.directory.set_entries([entry(BRUNO, &[]), ada.clone()]);
    let page = portal.run("sync").await;
    assert_says(&page, "The account with this address has an administrative role");
    assert_eq!(portal.needs_attention().await, ["1 directory entry has a conflict"]);

    let url = page.attribute("a[href^='/admin/directory/link']", "href").expect("a link");
    let question = portal.browser.open(&url).await;
    assert_says(&question, &ada.dn);
    assert_says(&question, "(ada.byron)");
    submit_with_key(&mut portal.browser, &question, LINK, &[]).await;
    assert!(portal.needs_attention().await.is_empty());
    assert_eq!(portal.browser.open(&url).await.path, PAGE);

    portal.directory.set_entries([entry(BRUNO, &[])]);
    assert_says(&portal.run("sync").await, "because they are the last administrator");
    assert_eq!(portal.needs_attention().await, ["The last administrator has left"]);
}

#[tokio::test]
async fn release_page_is_filled_in_from_its_link() {
    let mut portal = DirectoryConsole::open(Role::Administrator, []).await;
    let page = portal.browser.open("/admin/people/release?address=bruno%40example.org").await;
    assert_eq!(page.attribute("input[name='address']", "value").as_deref(), Some(BRUNO));
}

#[tokio::test]
async fn help_desk_and_auditor_see_the_report_without_controls() {
    for role in [Role::HelpDesk, Role::Auditor] {
        let mut portal = DirectoryConsole::open(role, [entry(BRUNO, &[]), entry(ADA, &[])]).await;
        portal
            .app
            .services()
            .organisation
            .management
            .directory()
            .run(DirectoryRequest::Preview)
            .await
            .expect("a preview");

        let page = portal.browser.open(PAGE).await;
        for text in [BRUNO, "Conflicts", "Only an administrator can confirm"] {
            assert_says(&page, text);
        }
        assert!(page.texts("main form, a[href^='/admin/directory/link']").is_empty(), "{role:?}");
    }
}

#[tokio::test]
async fn step_up_names_the_action_and_its_target() {
    let ada = entry(ADA, &[]);
    let mut portal = DirectoryConsole::open(Role::Administrator, [entry(BRUNO, &[]), ada.clone()]).await;
    let preview = portal.run("preview").await;
    let url = preview.attribute("a[href^='/admin/directory/link']", "href").expect("a link");
    let question = portal.browser.open(&url).await;
    portal.browser.console_passkey = None;
    portal.app.advance(STALE_SECS);

    let server = "ldaps://ldap.example.com";
    let cases = [
        (&preview, RUN, vec!["Test connection", server]),
        (&preview, CONFIRM, vec!["Apply 1 change", server, "1 joiner"]),
        (&question, LINK, vec!["Link entry", &ada.dn]),
    ];
    for (page, form, expected) in cases {
        let details = portal.browser.submit(page, form, &[]).await.texts("main dd");
        assert_eq!(details[..expected.len()], expected, "{form}");
    }
    assert_eq!(portal.directory.reads(), 1);
}
