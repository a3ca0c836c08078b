//! The account's activity log.

use postern_core::factor::{email_code, recovery_codes, totp as app};
use postern_core::model::{ActivityCategory, EventKind, FactorKind, Refusal};
use postern_core::port::{LogEntry, Store as _};
use postern_identity::Settings;
use postern_identity::accounts::tables;

use crate::harness::accounts::{BOB, HOUR, MILLISECOND, MINUTE, email_account, plain_codes, recovery, totp, with_totp};
use crate::harness::{ADA, ResultExt, TestApp, Visitor};

async fn activity(ada: &Visitor) -> Vec<(EventKind, FactorKind)> {
    let events = ada.app.portal.accounts.activity(&ada.context).await.done();
    assert!(events.is_sorted_by(|newer, older| newer.at >= older.at));
    events.into_iter().map(|event| (event.kind, event.factor)).collect()
}

#[tokio::test]
async fn activity_lists_all_events_newest_first() {
    let app = TestApp::open().await;
    let first = email_account(&app).await;

    app.advance(MILLISECOND);
    let phone = first.enrol_totp().await;
    let codes = plain_codes(&app.portal.recovery_codes.generate(&first.signed_in()).await.done());
    app.advance(MILLISECOND);
    let id = first.factor(&app::KIND).await.expect("an app");
    app.portal.identity.factor_editor.rename_factor(&first.context, id, "Phone").await.done();
    app.advance(MILLISECOND);

    let ada = app.visitor().await.sign_in_with_totp(&phone).await;
    app.portal.sign_in.step_up(&ada.context, &totp(&phone.code(app.now()))).await.done();
    app.portal.accounts.sign_out_device(&ada.signed_in(), first.device()).await.done();
    app.advance(MILLISECOND);
    app.visitor().await.sign_in_with(ADA, &recovery(&codes[0])).await;
    app.advance(MILLISECOND);

    app.portal.accounts.export(&ada.signed_in()).await.done();
    ada.change_address(BOB).await;
    app.advance(MILLISECOND);
    ada.remove(&app::KIND).await.done();

    let mut expected = [
        (EventKind::AccountMade, email_code::KIND),
        (EventKind::Enrolled, app::KIND),
        (EventKind::CodesRenewed, recovery_codes::KIND),
        (EventKind::Renamed, app::KIND),
        (EventKind::SignedIn, app::KIND),
        (EventKind::Passed, app::KIND),
        (EventKind::SessionsEnded, email_code::KIND),
        (EventKind::SignedIn, recovery_codes::KIND),
        (EventKind::Exported, email_code::KIND),
        (EventKind::AddressChanged, email_code::KIND),
        (EventKind::Removed, app::KIND),
    ];
    expected.reverse();
    assert_eq!(activity(&ada).await, expected);
}

#[tokio::test]
async fn event_records_time_and_network() {
    let app = TestApp::open().await;
    let ada = email_account(&app).await;

    app.advance(MINUTE);
    let remote = ada.with_ip("2001:db8::7");
    app.portal.accounts.export(&remote.signed_in()).await.done();

    let events = app.portal.accounts.activity(&ada.context).await.done();
    assert_eq!((events[0].at, events[0].source.to_string().as_str()), (app.now(), "2001:db8::/64"));
    assert_eq!((events[1].at, &events[1].source.to_string()), (app.now() - MINUTE, &ada.context.network.to_string()));
}

#[tokio::test]
async fn events_past_retention_are_hidden() {
    let app = TestApp::with(Settings { activity_retention: HOUR * 48, ..Settings::default() }).await;
    let start = app.now();
    email_account(&app).await;
    app.advance(HOUR * 24);
    email_account(&app).await;
    app.clock.set(start + HOUR * 48 - MILLISECOND);
    let ada = email_account(&app).await;

    let created = (EventKind::AccountMade, email_code::KIND);
    assert_eq!(activity(&ada).await.last(), Some(&created));

    app.advance(MILLISECOND);
    assert_eq!(activity(&ada).await, vec![(EventKind::SignedIn, email_code::KIND); 2]);
    assert_eq!(app.portal.accounts.export(&ada.signed_in()).await.done().activity.len(), 3);
}

#[tokio::test]
async fn upkeep_erases_events_past_retention_from_a_log_in_use() {
    let app = TestApp::with(Settings { activity_retention: HOUR * 48, ..Settings::default() }).await;
    let id = email_account(&app).await.context.session.user;
    let log = tables::activity(id, ActivityCategory::SignIns).untyped();
    let stored = async || app.store.recent(&log, usize::MAX, app.now()).await.expect("a store");
    let unreadable = LogEntry { log: log.clone(), value: b"newer version".to_vec(), capacity: 10, expires_at: None };
    app.store.append(unreadable, app.now()).await.expect("a store");
    for _ in 0..2 {
        email_account(&app).await;
        app.advance(HOUR * 24);
    }
    let [recent, _expired, unreadable]: [Vec<u8>; 3] = stored().await.try_into().expect("three entries");

    app.portal.upkeep.erase_expired_activity().await.expect("a store");

    assert_eq!(stored().await, [recent, unreadable]);
}

#[tokio::test]
async fn activity_of_other_account_is_not_visible() {
    let app = TestApp::open().await;
    let ada = email_account(&app).await;
    let bob = app.visitor().await.sign_in(BOB).await;

    app.portal.accounts.export(&ada.signed_in()).await.done();
    assert_eq!(activity(&bob).await.len(), 1);

    let mut mixed = bob.clone();
    mixed.context.session.user = ada.context.session.user;
    assert_eq!(app.portal.accounts.activity(&mixed.context).await.refusal(), Refusal::NoSession);
}

#[tokio::test]
async fn account_created_from_visitor_session_keeps_its_activity_log() {
    let app = TestApp::open().await;
    let visitor = app.visitor().await;
    visitor.verify_address(ADA).await;
    let ada =
        visitor.with_session(app.portal.accounts.create_from_session(&visitor.context, ADA, &[], &[]).await.done());

    app.advance(HOUR);
    let ada = ada.new_session().await.sign_in(ADA).await;
    let kinds: Vec<_> = activity(&ada).await.into_iter().map(|(kind, _)| kind).collect();

    assert_eq!(kinds, [EventKind::SignedIn, EventKind::AccountMade, EventKind::Enrolled]);
}

#[tokio::test]
async fn repeatable_events_are_capped_and_do_not_evict_other_events() {
    let app = TestApp::open().await;
    let (ada, _) = with_totp(&app).await;

    let id = ada.factor(&app::KIND).await.expect("an app");
    for number in 0..100 {
        app.portal.identity.factor_editor.rename_factor(&ada.context, id, &number.to_string()).await.done();
        app.portal.accounts.export(&ada.signed_in()).await.done();
    }

    let events = activity(&ada).await;
    assert_eq!(events.len(), 52, "{events:?}");
    assert!(
        events.contains(&(EventKind::AccountMade, email_code::KIND))
            && events.contains(&(EventKind::Enrolled, app::KIND))
    );
}

#[tokio::test]
async fn unreadable_event_is_skipped() {
    let app = TestApp::open().await;
    let ada = email_account(&app).await;
    let before = activity(&ada).await;

    // Simulates an entry written by a newer version.
    let log = tables::activity(ada.context.session.user, ActivityCategory::Account).untyped();
    let entry = LogEntry { log, value: b"something else".to_vec(), capacity: 10, expires_at: None };
    app.store.append(entry, app.now()).await.expect("a store");

    assert_eq!(activity(&ada).await, before);
    app.portal.accounts.export(&ada.signed_in()).await.done();
}
