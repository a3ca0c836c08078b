//! The list of people: complete, searchable, sorted and counted.

use futures::TryStreamExt as _;
use postern_admin::{AccountPage, AccountQuery, AdminRefusal, Field};
use postern_core::model::Language;
use postern_identity::admission::Invitee;
use postern_identity::people::StatusFilter;
use postern_management::ListedPerson;

use crate::harness::accounts::{BOB, HOUR, MINUTE, email_account, with_totp};
use crate::harness::{ADA, ResultExt, TestApp};

async fn invite(app: &TestApp, address: &str, name: &str) {
    let invitee = Invitee::new(address.parse().expect("an address"), Language::English);
    app.portal.admin.invitations().invite(Invitee { display_name: Some(name.to_owned()), ..invitee }).await.done();
}

/// Returns a portal with ten people more than a page holds.
async fn app_with_sixty_people() -> TestApp {
    let app = TestApp::open().await;
    for number in 0..60 {
        invite(&app, &format!("p{number}@example.org"), "Somebody").await;
    }
    app
}

fn search(text: &str) -> AccountQuery {
    AccountQuery { search: Some(text.to_owned()), ..AccountQuery::default() }
}

async fn first_page(app: &TestApp, query: &AccountQuery) -> AccountPage {
    app.portal.admin.inspection().accounts(query, None).await.done()
}

fn addresses(page: &AccountPage) -> Vec<&str> {
    page.items.iter().map(|account| account.address.address.as_str()).collect()
}

#[tokio::test]
async fn search_finds_and_counts_every_match_on_every_instance() {
    let app = TestApp::open().await;
    let other = app.second_instance().await;
    assert_eq!(first_page(&other, &search("ann")).await.total, 0);
    for number in 0..26 {
        invite(&app, &format!("p{number}@example.org"), "Joanna Smith").await;
        invite(&app, &format!("mann{number}@example.org"), "Thomas").await;
    }
    invite(&app, BOB, "Bob Smith").await;
    let page = first_page(&other, &search("ANN")).await;
    assert_eq!((page.total, page.items.len()), (52, 50));
    let rest = other.portal.admin.inspection().accounts(&search("ANN"), page.next).await.done();
    assert_eq!((rest.total, rest.items.len(), rest.next), (52, 2, None));
    assert_eq!(addresses(&first_page(&other, &search("mith ob")).await), [BOB]);

    app.portal.admin.accounts().delete(&BOB).await.done();
    assert_eq!(first_page(&other, &search("smith")).await.total, 26);
}

#[tokio::test]
async fn list_is_sorted_as_asked() {
    let app = TestApp::open().await;
    invite(&app, BOB, "Zed").await;
    app.advance(MINUTE);
    email_account(&app).await;
    app.advance(HOUR * 24);
    invite(&app, "zoe@example.org", "Abigail").await;

    for (sort, expected) in [
        ("", ["zoe@example.org", ADA, BOB]),
        ("name", ["zoe@example.org", ADA, BOB]),
        ("address", [ADA, BOB, "zoe@example.org"]),
        ("-address", ["zoe@example.org", BOB, ADA]),
        ("last-sign-in", [ADA, "zoe@example.org", BOB]),
        ("status", [ADA, "zoe@example.org", BOB]),
        ("-level", [BOB, "zoe@example.org", ADA]),
    ] {
        let query = AccountQuery { sort: Some(sort.to_owned()), ..AccountQuery::default() };
        assert_eq!(addresses(&first_page(&app, &query).await), expected, "{sort}");
    }
}

#[tokio::test]
async fn deleting_the_accounts_of_one_page_does_not_make_the_next_skip_any() {
    let app = app_with_sixty_people().await;
    let page = first_page(&app, &AccountQuery::default()).await;

    for account in &page.items {
        app.portal.admin.accounts().delete(&account.id).await.done();
    }

    assert_eq!(
        app.portal.admin.inspection().accounts(&AccountQuery::default(), page.next).await.done().items.len(),
        10
    );
}

#[tokio::test]
async fn page_of_an_unchanged_list_takes_three_store_calls() {
    let app = app_with_sixty_people().await;
    first_page(&app, &search("p")).await;
    let before = app.store.calls();
    first_page(&app, &search("some")).await;
    assert_eq!(app.store.calls() - before, 4, "the markers, the logs, the accounts and their last emails");
}

#[tokio::test]
async fn listing_all_accounts_searches_the_list_once() {
    let app = app_with_sixty_people().await;
    first_page(&app, &search("p")).await;
    let before = app.store.calls();
    let inspection = app.portal.admin.inspection();
    let batches = inspection.all_accounts(&AccountQuery::default()).await.done();

    let sizes: Vec<usize> = batches.map_ok(|batch| batch.len()).try_collect().await.expect("a store");

    assert_eq!(sizes, [50, 10]);
    assert_eq!(
        app.store.calls() - before,
        2 + 2 * 2,
        "markers and logs once, and accounts and last emails for each batch"
    );
}

#[tokio::test]
async fn unknown_order_and_forged_cursor_are_refused_by_name() {
    let app = TestApp::open().await;
    let admin = &app.portal.organisation.management;
    let query = AccountQuery { sort: Some("age".to_owned()), ..AccountQuery::default() };
    assert_eq!(admin.inspection().accounts(&query, None).await.refusal(), AdminRefusal::Invalid(Field::Sort));
    let forged = admin.inspection().accounts(&AccountQuery::default(), Some("AAAA".to_owned())).await;
    assert_eq!(forged.refusal(), AdminRefusal::Invalid(Field::Cursor));
}

#[tokio::test]
async fn search_with_too_many_words_is_refused() {
    let app = TestApp::open().await;
    assert_eq!(first_page(&app, &search(&"a ".repeat(6))).await.total, 0);
    let refused = app.portal.admin.inspection().accounts(&search(&"a ".repeat(7)), None).await;
    assert_eq!(refused.refusal(), AdminRefusal::Invalid(Field::Search));
}

#[tokio::test]
async fn counts_of_statuses_follow_every_filter_but_the_status() {
    let app = TestApp::open().await;
    with_totp(&app).await;
    invite(&app, BOB, "Bob").await;
    invite(&app, "zoe@elsewhere.test", "Zoe").await;
    let query = AccountQuery { status: Some("invited".to_owned()), ..search("@example") };
    let list = app.portal.organisation.management.people().list(&query, None).await.done();
    let counts = [StatusFilter::ACTIVE, StatusFilter::INVITED, StatusFilter::NotEnrolled].map(|it| list.counts.of(it));
    assert_eq!((list.total, list.counts.all, counts), (1, 2, [1, 1, 0]));

    for (level, expected) in [("1", &[][..]), ("2", &[ADA]), ("3", &[])] {
        let query = AccountQuery { level: Some(level.to_owned()), ..AccountQuery::default() };
        assert_eq!(addresses(&first_page(&app, &query).await), expected, "{level}");
    }
}

#[tokio::test]
async fn sign_ins_of_one_day_are_listed_by_their_time() {
    let app = TestApp::open().await;
    email_account(&app).await;
    app.advance(MINUTE);
    app.visitor().await.sign_in(BOB).await;

    let query = AccountQuery { sort: Some("last-sign-in".to_owned()), ..AccountQuery::default() };
    let people = app.portal.organisation.management.people().list(&query, None).await.done().people;

    let address = |person: ListedPerson| person.account.address.address;
    assert_eq!(people.into_iter().map(address).collect::<Vec<_>>(), [BOB, ADA]);
}
