//! Departures on the real stores. The tests of the use cases, in `app/tests`, have the details.

use std::time::Duration;

use postern_admin::{Departures, Ending};
use postern_core::model::{Language, Role};
use postern_directory::{Entry, Hold, Report};
use postern_identity::people::{AccountStatus, LifecycleState};
use postern_management::DirectoryRequest;
use postern_testing::directory::{FakeDirectory, entry};
use reqwest::Method;
use serde_json::json;
use testkit::account::{ADA, GRACE, is_signed_in, signed_in, wait_for_emails};
use testkit::app::TestApp;
use testkit::on_each_store;
use testkit::wait::until;

use super::admin_api::roles::{call, create_token, sign_in_admin, sign_in_admin_with_key};
use super::console::api_keys::create_key;

const SAM: &str = "sam@example.org";
const DAY: u64 = 86_400;

async fn state_of(app: &TestApp, address: &str) -> Option<LifecycleState> {
    app.services().admin.inspection().account(&address).await.ok().map(|account| account.state)
}

async fn run_directory(app: &TestApp, request: DirectoryRequest) -> Report {
    let directory = app.services().organisation.management.directory();
    Box::pin(directory.run(request)).await.expect("a run").report.expect("a report")
}

on_each_store! {
    async fn leavers_list_is_complete_and_her_invitee_keeps_name_and_groups(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut ada = sign_in_admin(&app, Some(Role::Administrator)).await;
        let services = app.services();
        let admin = &services.admin;
        let page = ada.open("/admin/applications/new/shared-account").await;
        let secret = [("name", "Registrar"), ("totp_secret", "GEZDGNBVGY3TQOJQMFRGGZDFMZTWQ2LK")];
        ada.submit(&page, "/forms/admin/applications/add-shared-account", &secret).await;
        for list in [format!("email,groups\n{SAM},finance"), format!("email,name\n{SAM},Sam")] {
            admin.invitations().import(&list, &[], Language::English, None).await.expect("an import");
        }
        let token = create_token(&mut ada, Role::Administrator).await;
        call(&app, &token, &Method::POST, "/invitations", &json!({ "address": SAM })).await.expect(200);
        app.advance(1_800);
        assert!(is_signed_in(&ada, ada.session_id()).await);
        let used_at = services.backend.now().rfc3339();

        let departure = Departures::new(admin).of_account(&ADA, Ending::Account).await.expect("a list");
        admin.accounts().disable(&ADA).await.expect("disabled");

        assert_eq!((departure.invitations, Vec::from_iter(departure.shared_secrets)), (1, vec!["Registrar".to_owned()]));
        assert_eq!(admin.inspection().account(&ADA).await.expect("an account").last_used_at, Some(used_at));
        let sam = async || admin.inspection().account(&SAM).await.expect("an account");
        until("the invitation is revoked", async || sam().await.status == AccountStatus::InvitationRevoked).await;
        let invitation = admin.invitations().invite_again(&SAM).await.expect("an invitation");
        assert_eq!((invitation.user_name.as_str(), invitation.groups.len()), ("sam", 1));
    }

    async fn end_date_survives_a_wrong_clock_and_is_announced_when_it_passes(backend: Backend) {
        let app = TestApp::open(backend).await;
        sign_in_admin_with_key(&app, Some(Role::Administrator)).await;
        signed_in(&app, GRACE).await;
        create_key(&app).await;
        let services = app.services();
        let start = services.backend.now();
        let ends_at = start + Duration::from_secs(200 * DAY);
        services.admin.accounts().set_end_date(&GRACE, Some(ends_at)).await.expect("an end date");

        services.backend.store.settled_time().set(start);
        app.advance(365 * DAY);
        services.upkeep.disable_ended_accounts().await.expect("a store");
        assert_eq!(state_of(&app, GRACE).await, Some(LifecycleState::Active));

        services.backend.store.settled_time().set(services.backend.now());
        services.upkeep.disable_ended_accounts().await.expect("a store");
        assert_eq!(state_of(&app, GRACE).await, Some(LifecycleState::Disabled));
        until("the administrator is told", async || {
            services.upkeep.send_departure_notices().await.expect("a store");
            app.mail.received().iter().any(|email| email.text.contains("MFA API keys: 1"))
        })
        .await;
    }

    async fn shortening_the_period_for_unused_accounts_deletes_none_at_once(backend: Backend) {
        let mut app = TestApp::with(backend, &[("POSTERN_ACCOUNTS_DELETE_UNUSED_AFTER", "365d")]).await;
        signed_in(&app, GRACE).await;
        app.services().upkeep.delete_unused_accounts().await.expect("a store");
        app.advance(180 * DAY);

        app.restart_with("POSTERN_ACCOUNTS_DELETE_UNUSED_AFTER", "30d").await;

        for (days, exists) in [(0, true), (29, true), (2, false)] {
            app.advance(days * DAY);
            app.services().upkeep.delete_unused_accounts().await.expect("a store");
            assert_eq!(state_of(&app, GRACE).await.is_some(), exists, "after {days} more days");
        }
    }

    async fn directory_disables_expired_entries_at_once_and_holds_the_grants_of_new_settings(backend: Backend) {
        let mut app = TestApp::open(backend).await;
        sign_in_admin_with_key(&app, Some(Role::Administrator)).await;
        let directory = FakeDirectory::connect(&app.services().organisation.directory, &["staff"]);
        let address = |number: usize| format!("person{number}@example.org");
        let expires_at = app.services().backend.now() + Duration::from_secs(DAY);
        let entries = |count| {
            (0..count).map(move |number| Entry {
                expires_at: (number < 6).then_some(expires_at),
                ..entry(&address(number), &["staff"])
            })
        };
        directory.set_entries(entries(40));
        run_directory(&app, DirectoryRequest::Preview).await;
        run_directory(&app, DirectoryRequest::ConfirmPrinted).await;

        app.advance(DAY);
        assert_eq!(run_directory(&app, DirectoryRequest::Sync).await.hold, None);
        assert_eq!(state_of(&app, &address(0)).await, Some(LifecycleState::Disabled));

        app.restart().await;
        let mut settings = FakeDirectory::settings(&["staff"]);
        settings.search = vec!["(objectClass=*)".to_owned()];
        directory.serve(&app.services().organisation.directory, settings);
        directory.set_entries(entries(41));
        assert_eq!(run_directory(&app, DirectoryRequest::Sync).await.hold, Some(Hold::NewSettings));
        assert_eq!(state_of(&app, &address(40)).await, None);
        wait_for_emails(&app, ADA, "Changes from the directory", 1).await;
    }
}
