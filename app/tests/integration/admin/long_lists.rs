//! Lists of people that are stored in several batches.

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

use postern_admin::batches::BATCH_SIZE;
use postern_admin::{AccountQuery, AdminRefusal};
use postern_core::model::{Language, Refusal, Timestamp};
use postern_core::port::{Commit, Store, StoreDecorator, StoreError, WriteOutcome};
use postern_identity::admission::Invitee;
use postern_testing::MemoryStore;
use postern_web::api::ToProblem as _;
use tokio::task::yield_now;

use super::invitations::{closed_portal, import, staff};
use crate::harness::accounts::email_account;
use crate::harness::{ADA, Options, ResultExt, TestApp};

/// A store whose second commit with emails fails.
struct SecondBatchFails(Arc<MemoryStore>, AtomicUsize);

impl StoreDecorator for SecondBatchFails {
    fn inner(&self) -> &dyn Store {
        &*self.0
    }

    async fn commit(&self, commit: Commit, now: Timestamp) -> Result<WriteOutcome, StoreError> {
        if !commit.jobs.is_empty() && self.1.fetch_add(1, Ordering::SeqCst) == 1 {
            return Err(StoreError::Unavailable("the connection was lost".to_owned()));
        }
        self.0.commit(commit, now).await
    }
}

fn addresses(numbers: std::ops::Range<usize>) -> String {
    numbers.map(|number| format!("person{number}@example.org")).collect::<Vec<_>>().join(", ")
}

async fn count_accounts(app: &TestApp) -> usize {
    app.portal.admin.inspection().accounts(&AccountQuery::default(), None).await.done().total
}

#[tokio::test]
async fn interrupted_import_says_who_was_invited_and_is_completed_by_repeating_it() {
    let decorate = |store, _| Arc::new(SecondBatchFails(store, AtomicUsize::new(0))) as _;
    let app = TestApp::start(Options { decorate, ..Options::default() }).await;
    let file = staff(2 * BATCH_SIZE + 1);

    let refusal = import(&app, &file).await.refusal();

    assert!(refusal.message().contains(&format!("stopped at person{BATCH_SIZE}@")), "{}", refusal.message());
    assert!(refusal.message().contains("was done: 40 of 81."), "{}", refusal.message());
    let details = refusal.details();
    assert!(details[0].ends_with(&format!("were saved: {}", addresses(BATCH_SIZE..2 * BATCH_SIZE))), "{details:?}");
    assert_eq!(details[1], format!("Done: {}", addresses(0..BATCH_SIZE)));
    assert_eq!(details[2], format!("Not done: person{}@example.org", 2 * BATCH_SIZE));
    assert_eq!(refusal.to_problem().status(), 503, "a program must know that it can try again");

    let report = import(&app, &file).await.done();
    assert_eq!((report.already_invited, report.invited), (BATCH_SIZE, BATCH_SIZE + 1));
    assert_eq!(app.emails().await.len(), 2 * BATCH_SIZE + 1);
}

#[tokio::test]
async fn person_who_is_disabled_during_an_import_stops_it_exactly_at_their_row() {
    let app = closed_portal().await;
    let position = 6 * BATCH_SIZE + 5;
    let address = format!("person{position}@example.org");
    app.portal.admin.invitations().import(&address, &[], Language::English, None).await.done();

    let records = app.store.records().len();
    let disable = async {
        while app.store.records().len() == records {
            yield_now().await;
        }
        app.portal.admin.accounts().disable(&address).await.done();
    };
    let file = staff(position + 3);
    let refusal = tokio::join!(import(&app, &file), disable).0.refusal();

    assert!(refusal.message().contains(&format!("stopped at {address}")), "{}", refusal.message());
    let details = refusal.details();
    assert_eq!(details[0], AdminRefusal::from(Refusal::AccountDisabled).message());
    assert_eq!(details[2], format!("Not done: {}", addresses(position + 1..position + 3)));
    assert_eq!(count_accounts(&app).await, position + 1);
}

#[tokio::test]
async fn import_with_a_new_group_in_each_row_needs_few_store_calls_and_creates_each_group_once() {
    let app = TestApp::with(postern_identity::Settings { is_demo: true, ..Default::default() }).await;
    let rows = 3 * BATCH_SIZE;
    let people = (0..rows).map(|number| format!("p{number}@example.org,team-{number}\n"));
    let file = format!("email,groups\n{}last@example.org,TEAM-0", people.collect::<String>());
    let invitations = app.portal.admin.invitations();

    let preview = invitations.preview_import(&file, &[], Language::English).await.done();
    let before = app.store.calls();
    let report = invitations.import_as_previewed(&file, &[], Language::English, &preview.digest).await.done();
    let calls = app.store.calls() - before;

    assert_eq!(report, preview.report);
    assert_eq!((report.invited, report.created_groups.len(), report.groups["team-0"]), (rows + 1, rows, 2));
    assert_eq!(app.portal.applications.last_known().groups().count(), rows);
    assert!(calls < 3 * rows as u64, "{calls}");
}

#[tokio::test]
async fn every_subaddress_in_a_batch_counts_against_the_limit_of_its_mailbox() {
    let app = closed_portal().await;
    let file: String = (0..10).map(|number| format!("bob+{number}@example.org\n")).collect::<Vec<_>>().concat();
    assert_eq!(import(&app, &file).await.done().invited, 10);

    let eleventh = Invitee::new("bob@example.org".parse().expect("an address"), Language::English);
    let refusal = app.portal.admin.invitations().invite(eleventh).await.refusal();

    assert!(matches!(refusal, AdminRefusal::TooManyEmails { .. }), "{refusal:?}");
    assert_eq!(app.emails().await.len(), 10);
}

#[tokio::test]
async fn account_is_found_by_a_former_address_without_loading_the_other_accounts() {
    let app = TestApp::open().await;
    email_account(&app).await;
    app.portal.admin.accounts().set_address(&ADA, &"new@example.org".parse().expect("an address")).await.done();
    let calls_of_new_process = async || {
        let other = app.second_instance().await;
        let before = app.store.calls();
        assert_eq!(other.portal.admin.inspection().account(&ADA).await.done().address.address, "new@example.org");
        app.store.calls() - before
    };

    let alone = calls_of_new_process().await;
    import(&app, &staff(20)).await.done();

    assert_eq!(calls_of_new_process().await, alone);
}

#[tokio::test]
async fn deleted_account_leaves_no_trace_of_its_former_address() {
    let app = TestApp::open().await;
    let count_entries = || app.store.records().iter().filter(|(key, _)| key.name().starts_with("past-address")).count();
    email_account(&app).await;
    app.portal.admin.accounts().set_address(&ADA, &"new@example.org".parse().expect("an address")).await.done();
    assert_eq!(count_entries(), 1);

    app.portal.admin.accounts().delete(&ADA).await.done();

    assert_eq!(count_entries(), 0);
}
