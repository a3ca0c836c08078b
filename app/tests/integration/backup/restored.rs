//! Restoring a backup must not undo later revocations and deletions.

use std::sync::Arc;
use std::time::Duration;

use postern_admin::AccountSummary;
use postern_applications::rules::{Access, HostPattern, Requirement, Rule, Rules};
use postern_applications::{Declarations, GateSettings};
use postern_backup::RestoreReport;
use postern_core::engine::Loss;
use postern_core::engine::records;
use postern_core::factor::hotp;
use postern_core::model::{Language, Secret, SessionContext, User};
use postern_core::port::{Cause, Checkpoint, Content, Expect, Key, Lane, LogEntry, Store as _, Write};
use postern_core::seal::Sealer;
use postern_identity::Settings;
use postern_identity::admission::Invitee;
use postern_identity::schedule::Schedule;
use postern_sign_in::SignInOutcome;
use postern_sso::forward_auth::AppPasswordRequest;
use postern_testing::MemoryStore;

use crate::harness::accounts::email_account;
use crate::harness::oidc::{Client, deliver_logouts, register};
use crate::harness::restore::{Backup, back_up, restore_over};
use crate::harness::{ADA, TestApp, Visitor, address};

const BOB: &str = "bob@example.org";
const EVE: &str = "eve@example.org";

async fn restore(app: &TestApp, backup: &Backup, store: Arc<MemoryStore>) -> (TestApp, RestoreReport) {
    let report = restore_over(&*store, backup, app.now()).await.expect("a restore");
    let restored = app.over(store).await;
    restored.portal.backups.complete_restore(&report, backup.as_of, |_, _| ()).await.expect("a store");
    (restored, report)
}

async fn backup(app: &TestApp) -> Backup {
    back_up(&app.portal, app.now()).await
}

/// Returns all accounts, without their sessions.
async fn accounts(app: &TestApp) -> Vec<AccountSummary> {
    let mut summaries = crate::admin::support::accounts(app).await;
    summaries.sort_by_key(|summary| summary.address.address.clone());
    summaries.into_iter().map(|summary| AccountSummary { sessions: 0, ..summary }).collect()
}

fn user_key(person: &Visitor) -> Key {
    postern_identity::accounts::tables::user(person.context.session.user).untyped()
}

async fn factor_states(app: &TestApp, key: &Key) -> Vec<Vec<u8>> {
    let record = app.store.load(key, app.now()).await.expect("a store").expect("a record");
    let user: User = records::open(&Sealer::with_key(&Secret::new([1; 32])), key, &record.value).expect("a user");
    user.factors.iter().map(|factor| factor.state.expose().clone()).collect()
}

/// Takes a backup, then removes a factor, a group membership and an account, enrols a factor and creates an account.
/// Returns the modified application and the backup.
async fn changed_after_backup() -> (TestApp, Backup) {
    let app = TestApp::open().await;
    let admins = "admins".parse().expect("a group");
    app.account(ADA).await.enrol_totp().await;
    app.portal.organisation.management.groups().add_member(&address(ADA), &admins).await.expect("done");
    let bob = app.account(BOB).await;
    app.account(EVE).await;
    let backup = backup(&app).await;
    app.portal.admin.accounts().reset_factors(&address(ADA)).await.expect("done");
    app.portal.organisation.management.groups().remove_member(&address(ADA), &admins).await.expect("done");
    app.portal.admin.accounts().delete(&address(EVE)).await.expect("done");
    bob.enrol_totp().await;
    app.account("new@example.org").await.enrol_totp().await;
    (app, backup)
}

async fn create_app_password(app: &TestApp, context: &SessionContext) {
    let wiki = HostPattern::parse("wiki.example.org").expect("a host");
    let access = Access::Restricted(Requirement::level(1));
    let rule = Rule { hosts: vec![wiki], paths: Vec::new(), methods: Vec::new(), access };
    let gate = GateSettings { rules: Rules::new(vec![rule]), ..GateSettings::default() };
    app.portal.applications.declare(Declarations { gate, applications: Vec::new() });
    let state = app.portal.identity.sessions.load_state(context).await.expect("a session");
    let hosts = ["wiki.example.org".to_owned()];
    let access = AppPasswordRequest { name: "Calendar", hosts: &hosts, has_highest_level: false, ttl: None };
    app.portal
        .organisation
        .forward_auth
        .create_app_password(&context.require_account().expect("signed in"), &state, access)
        .await
        .expect("an app password");
}

#[tokio::test]
async fn restored_account_has_its_factors_and_no_sessions() {
    let app = TestApp::open().await;
    let ada = app.account(ADA).await;
    ada.enrol_totp().await;
    let visitor = app.visitor().await;
    create_app_password(&app, &ada.context).await;
    let before = app.portal.admin.inspection().account(&address(ADA)).await.expect("an account");
    let (restored, _) = restore(&app, &backup(&app).await, Arc::default()).await;
    let account = restored.portal.admin.inspection().account(&address(ADA)).await.expect("an account");

    assert_eq!((&account.factors, &account.activity), (&before.factors, &before.activity));
    assert_eq!((before.sessions.len(), account.sessions.len()), (1, 0));
    assert_eq!((before.app_passwords, account.app_passwords), (1, 0), "it may have been removed since");
    assert!(restored.portal.identity.sessions.touch(&ada.context).await.is_err(), "the old session does not open it");
    drop(visitor);
}

#[tokio::test]
async fn restore_does_not_revive_the_link_in_an_accepted_invitation() {
    let app = TestApp::open().await;
    app.portal.admin.invitations().invite(Invitee::new(address(ADA), Language::English)).await.expect("done");
    let email = app.take_email().await;
    let ticket = email.text.expose().lines().find_map(|line| line.split_once("ticket=")).expect("a link").1;
    let before = backup(&app).await;
    app.portal.sign_in.accept_invitation(&app.visitor().await.context, ticket).await.expect("a session");
    let (restored, _) = restore(&app, &before, Arc::default()).await;

    assert!(restored.portal.sign_in.read_invitation(ticket).await.is_err());
    restored.account(ADA).await;
}

#[tokio::test]
async fn restored_account_does_not_claim_to_know_the_accesses_since_the_backup() {
    let app = TestApp::open().await;
    let id = app.account(ADA).await.context.session.user;
    let backup = backup(&app).await;
    app.advance(Duration::from_hours(1));

    let (restored, _) = restore(&app, &backup, Arc::default()).await;
    let user = restored.portal.repository.load_or_default(id, app.now()).await.expect("a store");
    assert_eq!(user.account.expect("an account").organisation.last_accesses.complete_since(), Some(app.now()));
}

#[tokio::test]
async fn restore_invalidates_recovery_links() {
    let app = TestApp::open().await;
    app.account(ADA).await.enrol_totp().await;
    let link = app.portal.admin.accounts().issue_recovery_link(&address(ADA)).await.expect("a link");
    let (_, ticket) = link.url.expose().split_once("ticket=").expect("a ticket");
    assert!(app.portal.sign_in.read_recovery_link(ticket).await.is_ok());
    let (restored, _) = restore(&app, &backup(&app).await, Arc::default()).await;
    assert!(restored.portal.sign_in.read_recovery_link(ticket).await.is_err());
}

#[tokio::test]
async fn restore_rebuilds_missing_email_index_entry() {
    let app = TestApp::open().await;
    app.account(ADA).await;
    let mut backup = backup(&app).await;
    backup.values.retain(|value| value.key.name() != "account-of-address");
    let (restored, _) = restore(&app, &backup, Arc::default()).await;
    assert!(restored.portal.admin.inspection().account(&address(ADA)).await.is_ok());
}

#[tokio::test]
async fn restore_keeps_newer_account_records_and_notifies_owners() {
    let (app, backup) = Box::pin(changed_after_backup()).await;
    let expected = accounts(&app).await;
    let activity = app.portal.admin.inspection().account(&address(ADA)).await.expect("an account").activity;
    let (restored, report) = restore(&app, &backup, app.store.clone()).await;

    assert_eq!(accounts(&restored).await, expected);
    assert_eq!(restored.portal.admin.inspection().account(&address(ADA)).await.expect("an account").activity, activity);
    assert_eq!((report.accounts_from_newer_store, report.accounts_from_backup), (3, 0));

    let emails = restored.emails().await;
    assert_eq!(emails.iter().filter(|email| email.text.expose().contains("from a backup")).count(), 3);

    for name in [BOB, "new@example.org"] {
        assert!(
            matches!(restored.visitor().await.try_sign_in(name).await, Ok(SignInOutcome::SecondFactorRequired(_))),
            "{name}"
        );
    }
}

#[tokio::test]
async fn emails_about_a_restore_do_not_hold_up_notifications() {
    let (app, backup) = Box::pin(changed_after_backup()).await;
    let (restored, _) = restore(&app, &backup, Arc::default()).await;

    let lease = async |lane| restored.store.lease(lane, app.now(), app.now()).await.expect("a store");
    assert_eq!(lease(Lane::Notification).await, None);
    assert!(lease(Lane::Invitation).await.is_some());
}

#[tokio::test]
async fn email_about_a_restore_names_the_time_of_the_backup() {
    let app = TestApp::open().await;
    app.account(ADA).await;
    let earlier = backup(&app).await;
    let hour_and_minute = earlier.as_of.to_string()[11..16].to_owned();
    app.advance(Duration::from_hours(5));

    let (restored, _) = restore(&app, &earlier, Arc::default()).await;

    let emails = restored.emails().await;
    let notice = emails.iter().map(|email| email.text.expose()).find(|text| text.contains("from a backup"));
    assert!(notice.is_some_and(|text| text.contains(&hour_and_minute)), "{notice:?}");
}

#[tokio::test]
async fn email_about_a_restore_follows_changes_that_the_operator_repeats() {
    let app = TestApp::open().await;
    for name in [ADA, BOB, EVE, "left-earlier@example.org", "moved@example.org"] {
        app.account(name).await;
    }
    app.portal.admin.accounts().disable(&address("left-earlier@example.org")).await.expect("done");
    let (restored, _) = restore(&app, &backup(&app).await, Arc::default()).await;
    let admin = &restored.portal.organisation.management;
    admin.accounts().disable(&address(BOB)).await.expect("done");
    admin.accounts().delete(&address(EVE)).await.expect("done");

    admin.accounts().set_address(&address("moved@example.org"), &address("new@example.org")).await.expect("done");

    let mut emails = restored.emails().await;
    emails.retain(|email| email.text.expose().contains("from a backup"));
    let mut recipients: Vec<_> = emails.iter().map(|email| email.to.to_string()).collect();
    recipients.sort();
    assert_eq!(recipients, [ADA, "new@example.org"]);
}

#[tokio::test]
async fn restore_interrupted_at_any_store_call_can_be_repeated_without_undoing_revocations() {
    let (app, backup) = Box::pin(changed_after_backup()).await;
    let expected = accounts(&app).await;
    let before = app.store.snapshot();

    for calls in 0.. {
        let failing = MemoryStore::default();
        let recovered = Arc::new(MemoryStore::default());
        failing.restore_snapshot(&before);

        failing.fail_after(calls);
        let outcome = restore_over(&failing, &backup, app.now()).await;
        recovered.restore_snapshot(&failing.snapshot());

        let (restored, _) = restore(&app, &backup, recovered).await;
        assert_eq!(accounts(&restored).await, expected, "interrupted after {calls} calls");

        if outcome.is_ok() {
            assert!(calls > 10, "{calls}");
            break;
        }
    }
}

#[tokio::test]
async fn damaged_and_lost_accounts_are_taken_from_the_backup_and_reported() {
    let app = TestApp::open().await;
    let ada = app.account(ADA).await;
    let bob = app.account(BOB).await;
    app.account(EVE).await;
    let backup = backup(&app).await;
    let expected = accounts(&app).await;

    let damage = Write::new(user_key(&ada), Expect::Anything, vec![0; 99], None);
    assert!(app.store.write(damage, app.now()).await.expect("a store").is_done());

    app.store.remove(&user_key(&bob), app.now()).await.expect("a store");
    let (restored, mut report) = restore(&app, &backup, app.store.clone()).await;
    assert_eq!(accounts(&restored).await, expected);

    report.addresses_from_backup.sort_by_key(ToString::to_string);
    assert_eq!(report.addresses_from_backup, [address(ADA), address(BOB)]);
}

#[tokio::test]
async fn used_invitation_and_expired_account_are_not_restored() {
    let month = Duration::from_hours(30 * 24);
    let app = TestApp::with(Settings { delete_unused_after: Some(month), ..Settings::default() }).await;
    let ada = app.account(ADA).await;
    app.portal.admin.invitations().invite(Invitee::new(address(BOB), Language::English)).await.expect("an invitation");
    let backup = backup(&app).await;
    ada.enrol_totp().await;
    app.account(BOB).await;

    let (restored, _) = restore(&app, &backup, app.store.clone()).await;
    assert!(restored.portal.admin.invitations().list(None).await.expect("a page").items.is_empty());

    for _ in 0..2 {
        app.portal.upkeep.delete_unused_accounts().await.expect("a store");
        app.advance(month);
    }
    let (restored, _) = restore(&app, &backup, app.store.clone()).await;
    assert_eq!(accounts(&restored).await, []);
}

#[tokio::test]
async fn restore_is_rejected_if_store_is_older_than_backup() {
    let (app, first) = Box::pin(changed_after_backup()).await;
    let (standby, _) = restore(&app, &first, Arc::default()).await;
    let rejected = restore_over(&*standby.store, &backup(&app).await, app.now()).await;
    assert_eq!(rejected.expect_err("a refusal").into_reason(), "the store has diverged");
}

#[tokio::test]
async fn restore_is_rejected_if_wiped_store_has_new_account() {
    let (app, backup) = Box::pin(changed_after_backup()).await;
    app.store.restore_snapshot(&MemoryStore::default().snapshot());
    app.account(ADA).await;
    app.portal.maintenance.check_identity().await.expect_err("the store was emptied");
    let rejected = restore_over(&*app.store, &backup, app.now()).await;
    assert_eq!(rejected.expect_err("a refusal").into_reason(), "the store has diverged");
}

#[tokio::test]
async fn interrupted_restore_into_an_empty_store_can_be_repeated() {
    let (app, backup) = Box::pin(changed_after_backup()).await;

    for calls in 0.. {
        let failing = MemoryStore::default();
        let recovered = Arc::new(MemoryStore::default());

        failing.fail_after(calls);
        if restore_over(&failing, &backup, app.now()).await.is_ok() {
            break;
        }
        recovered.restore_snapshot(&failing.snapshot());

        let (restored, _) = restore(&app, &backup, recovered).await;
        assert_eq!(accounts(&restored).await.len(), 3, "interrupted after {calls} calls");
    }
}

#[tokio::test]
async fn restore_is_rejected_if_store_diverged_before_backup_position() {
    for (branched_at, is_restorable) in [(9, false), (10, true)] {
        let (app, backup) = Box::pin(changed_after_backup()).await;
        for position in [branched_at, 99] {
            let checkpoint = Checkpoint::new(&*app.portal.backend.entropy, Some(position), Cause::Routine);
            app.store.append(checkpoint.log_entry(), app.now()).await.expect("a store");
        }
        let backup = Backup { position: Some(10), ..backup };
        assert_eq!(restore_over(&*app.store, &backup, app.now()).await.is_ok(), is_restorable);
    }
}

#[tokio::test]
async fn restore_drops_account_that_backup_marks_as_deleted() {
    let app = TestApp::open().await;
    let key = user_key(&app.account(ADA).await);
    let record = app.store.load(&key, app.now()).await.expect("a store").expect("a record");
    app.portal.admin.accounts().delete(&address(ADA)).await.expect("done");
    let backup = backup(&app).await;
    app.store.put(key, record.value, None, app.now()).await.expect("a store");

    let (restored, _) = restore(&app, &backup, app.store.clone()).await;
    assert_eq!(accounts(&restored).await, []);
}

#[tokio::test]
async fn migration_backup_preserves_all_credentials_only_if_under_a_day_old() {
    let app = TestApp::open().await;
    let ada = app.account(ADA).await;
    ada.enrol_totp().await;
    app.portal.recovery_codes.generate(&ada.signed_in()).await.expect("codes");
    create_app_password(&app, &ada.context).await;
    app.portal.hotp.begin_enrolment(&ada.context, hotp::Setting::default(), None).await.expect("an enrolment");
    let key = user_key(&ada);
    let backup = Backup { is_move: true, ..backup(&app).await };
    let (moved, _) = restore(&app, &backup, Arc::default()).await;
    assert_eq!(factor_states(&moved, &key).await, factor_states(&app, &key).await);
    assert_eq!(accounts(&moved).await[0].app_passwords, 1);
    assert!(moved.emails().await.is_empty());

    app.advance(Duration::from_hours(24));
    let (late, _) = restore(&app, &backup, Arc::default()).await;
    assert_ne!(factor_states(&late, &key).await, factor_states(&app, &key).await);
    assert_eq!(accounts(&late).await[0].app_passwords, 0);
}

#[tokio::test]
async fn restore_keeps_newer_vaults_and_replaces_corrupt_vault_from_backup() {
    let app = TestApp::open().await;
    let long: Vec<_> = (0..100).map(|number| format!("{number:01000}")).collect();
    app.add_entries("damaged", &long.iter().map(String::as_str).collect::<Vec<_>>()).await;
    app.add_entries("changed", &["a", "b"]).await;
    app.add_entries("deleted", &["a"]).await;
    let backup = backup(&app).await;

    app.add_entries("damaged", &["a"]).await;
    app.remove_entries("changed", &["a"]).await;
    app.remove_entries("deleted", &["a"]).await;
    app.add_entries("new", &["c"]).await;
    let page = app.store.keys(app.now()).into_iter().find(|key| key.name().starts_with("vault/")).expect("a page");
    app.store.remove(&page, app.now()).await.expect("a store");

    let (_, report) = restore(&app, &backup, app.store.clone()).await;

    assert_eq!((report.vaults_from_newer_store, report.vaults_from_backup), (2, 1));
    assert_eq!(app.list_entries("damaged").await.expect("a vault"), long);
    assert_eq!(app.list_entries("changed").await.expect("a vault"), ["b"]);
    assert_eq!(app.list_entries("new").await.expect("a vault"), ["c"]);
    assert!(app.list_entries("deleted").await.is_err());
}

#[tokio::test]
async fn emptied_store_admits_no_sign_up_until_a_restore_or_an_accepted_loss() {
    for is_restored in [false, true] {
        let (app, backup) = Box::pin(changed_after_backup()).await;
        app.store.restore_snapshot(&MemoryStore::default().snapshot());
        app.portal.maintenance.check_identity().await.expect_err("the store is empty");
        app.advance(Duration::from_hours(31 * 24));
        let mut app = app.over(app.store.clone()).await;
        assert!(app.visitor().await.try_sign_in("leaver@example.org").await.is_err());

        if is_restored {
            (app, _) = restore(&app, &backup, app.store.clone()).await;
            app.take_emails().await;
        } else {
            Loss::accept(&*app.store, &*app.portal.backend.entropy, app.now()).await.expect("a store");
        }
        app.account("joiner@example.org").await;
    }
}

#[tokio::test]
async fn scheduled_jobs_are_due_after_a_restore() {
    let app = TestApp::open().await;
    let is_run = async || {
        let mut has_run = false;
        let job = async {
            has_run = true;
            true
        };
        Schedule::new(app.portal.backend.clone(), "scrub").run_if_due(Duration::from_hours(6), "", job).await;
        has_run
    };
    assert_eq!([is_run().await, is_run().await], [true, false]);

    restore(&app, &backup(&app).await, app.store.clone()).await;
    assert!(is_run().await);
}

#[tokio::test]
async fn backup_contains_accounts_but_no_visitors() {
    let app = TestApp::with(Settings::default()).await;
    app.account(ADA).await;
    app.visitor().await.enrol_totp().await;

    let backup = backup(&app).await;
    let count = |name: &str| backup.values.iter().filter(|value| value.key.name() == name).count();
    assert_eq!((count("user"), count("account-of-address")), (1, 1));

    let (restored, _) = restore(&app, &backup, Arc::default()).await;
    assert_eq!(accounts(&restored).await, accounts(&app).await);
}

#[tokio::test]
async fn unreadable_log_entry_is_named_and_a_restore_removes_only_that_entry() {
    let app = TestApp::open().await;
    let user = user_key(&app.account(ADA).await);
    let mut values = backup(&app).await.values.into_iter();
    let log = values.find(|value| value.key.slot() == user.slot() && matches!(value.content, Content::Log(..)));
    let log = log.expect("an activity log").key;
    let intact = app.store.recent(&log, 9, app.now()).await.expect("a store");
    let entry = LogEntry { log: log.clone(), value: vec![0; 99], capacity: 9, expires_at: None };
    app.store.append(entry, app.now()).await.expect("a store");

    let damaged = app.portal.maintenance.damaged_records().await.expect("a store");
    assert_eq!(
        damaged.iter().map(ToString::to_string).collect::<Vec<_>>(),
        [format!("{log} of the account {}", address(ADA).normalized())]
    );

    let backup = backup(&app).await;
    for store in [Arc::default(), app.store.clone()] {
        let (restored, report) = restore(&app, &backup, store).await;
        assert_eq!(report.dropped_log_entries, 1);
        assert_eq!(restored.store.recent(&log, 9, app.now()).await.expect("a store"), intact);
    }
}

#[tokio::test]
async fn vault_with_a_damaged_page_is_repaired_as_a_whole_from_an_earlier_backup() {
    let app = TestApp::open().await;
    let long: Vec<_> = (0..100).map(|number| format!("{number:01000}")).collect();
    app.add_entries("damaged", &long.iter().map(String::as_str).collect::<Vec<_>>()).await;
    let earlier = backup(&app).await;
    app.add_entries("damaged", &["a"]).await;
    app.add_entries("new", &["b"]).await;
    let page = app.store.keys(app.now()).into_iter().find(|key| key.name().starts_with("vault/")).expect("a page");
    app.store.put(page.clone(), vec![0; 99], None, app.now()).await.expect("a store");
    let mut later = backup(&app).await;

    let sealer = app.portal.backups.backup_sealer();
    let damaged = later.damaged_keys(&sealer);
    assert!(later.repair_from(&later.clone(), &damaged, &sealer).is_empty());
    assert_eq!(Vec::from_iter(later.repair_from(&earlier, &damaged, &sealer)), [page]);

    let (restored, _) = restore(&app, &later, Arc::default()).await;
    assert_eq!(restored.list_entries("damaged").await.expect("a vault"), long);
    assert_eq!(restored.list_entries("new").await.expect("a vault"), ["b"]);
}

#[tokio::test]
async fn account_that_has_ended_since_the_backup_is_not_emailed() {
    let app = TestApp::open().await;
    let day = Duration::from_hours(24);
    app.account(ADA).await;
    app.account(BOB).await;
    app.portal.admin.accounts().set_end_date(&BOB, Some(app.now() + day)).await.expect("done");
    let backup = backup(&app).await;

    app.advance(day);
    let (restored, _) = restore(&app, &backup, Arc::default()).await;

    let emails = restored.emails().await;
    let notices = emails.iter().filter(|email| email.text.expose().contains("from a backup"));
    assert_eq!(notices.map(|email| email.to.to_string()).collect::<Vec<_>>(), [ADA]);
}

#[tokio::test]
async fn recent_leaver_is_logged_out_everywhere_although_the_queue_is_lost() {
    const NOTES: Client = Client { id: "notes", level: 1, who: None };

    for (days, is_move, is_logged_out) in [(0, false, true), (0, true, true), (31, false, false)] {
        let app = TestApp::open().await;
        register(&app, &[NOTES]).await;
        let ada = email_account(&app).await;
        NOTES.redeem(&app, &NOTES.authorize(&ada).await.expect("a code")).await.expect("tokens");
        app.portal.admin.accounts().disable(&ADA).await.expect("done");
        app.advance(Duration::from_hours(24 * days));
        let backup = Backup { is_move, ..backup(&app).await };

        let (restored, _) = restore(&app, &backup, Arc::default()).await;
        let applications = app.portal.applications.last_known().declarations().applications.clone();
        restored.portal.applications.declare(Declarations { gate: GateSettings::default(), applications });

        let logouts = deliver_logouts(&restored).await;
        assert_eq!(logouts.contains(&(NOTES.id.to_owned(), String::new())), is_logged_out, "{days} {is_move}");
    }
}
