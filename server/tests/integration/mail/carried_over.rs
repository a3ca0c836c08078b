//! Emails and logouts that are still waiting when a portal is moved or restored.

use std::time::Duration;

use postern_core::port::{Clock as _, Lane, NewJob};
use postern_platform::SystemClock;
use testkit::commands::{ADA, Postern};
use testkit::smtp::SmtpServer;

use crate::cli::backup::{back_up, restore};

/// Adds a passkey while no mail server is reachable, so that its alert waits for a retry in an hour.
async fn with_waiting_alert(postern: Postern) -> Postern {
    let postern = postern.with_passkey().await;
    let now = SystemClock.now();
    let store = postern.process.store().await;
    let mut alerts = 0;
    while store.lease(Lane::Notification, now + Duration::from_hours(1), now).await.expect("a store").is_some() {
        alerts += 1;
    }
    assert!(alerts > 0);
    // Unlike a lease, this write waits for the disk.
    let logout = NewJob { lane: Lane::Logout, value: vec![7], due: now, expires_at: now + Duration::from_hours(1) };
    store.enqueue(logout, now).await.expect("a store");
    drop(store);
    postern
}

async fn assert_alert_and_logout_are_left(mut postern: Postern) {
    let now = SystemClock.now();
    let logout = postern.process.store().await.lease(Lane::Logout, now, now).await.expect("a store");
    assert_eq!(logout.map(|job| job.value), Some(vec![7]));

    let mail = SmtpServer::start().await;
    let mut inbox = mail.inbox(ADA);
    postern.process.set("POSTERN_SMTP_URL", &mail.url());
    postern.process.set("POSTERN_MAIL_FROM", "mfa@example.org");
    postern.process.start_again();
    while !inbox.next().await.subject.to_lowercase().contains("passkey") {}
}

fn move_portal(from: &Postern, to: &Postern) {
    let file = from.process.data_dir().join("move.backup");
    let (status, output) = from.run(&["backup", &file.to_string_lossy(), "--move"], &[], &[]);
    assert_eq!(status, 0, "{output}");
    let (status, output) = restore(to, &file, &[]);
    assert_eq!(status, 0, "{output}");
}

#[tokio::test(flavor = "multi_thread")]
async fn move_takes_waiting_emails_and_logouts_along() {
    for (from, to) in [(Postern::embedded().await, Postern::redis()), (Postern::redis(), Postern::without_store())] {
        let from = Box::pin(with_waiting_alert(from)).await;

        move_portal(&from, &to);

        assert_alert_and_logout_are_left(to).await;
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn move_that_is_undone_leaves_them_in_the_old_store() {
    for from in [Postern::embedded().await, Postern::redis()] {
        let from = Box::pin(with_waiting_alert(from)).await;

        move_portal(&from, &Postern::without_store());
        assert_eq!(from.run(&["restore", "--undo-move"], &[], &[]).0, 0);

        let store = from.process.store().await;
        for (id, job) in store.jobs(Lane::Notification, 0).await.expect("a store").expect("an alert") {
            assert!(job.due > SystemClock.now(), "the backup has changed the time of the retry");
            let due = SystemClock.now();
            store.enqueue(NewJob { due, ..job }, due).await.expect("a store");
            store.finish(id).await.expect("a store");
        }
        drop(store);
        assert_alert_and_logout_are_left(from).await;
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn restore_over_the_embedded_store_keeps_its_waiting_emails_and_logouts() {
    let postern = Box::pin(with_waiting_alert(Postern::embedded().await)).await;

    let (status, output) = restore(&postern, &back_up(&postern), &["--replace"]);
    assert_eq!(status, 0, "{output}");

    assert_alert_and_logout_are_left(postern).await;
}

#[test]
fn move_takes_held_emails_along() {
    let [from, to] = [Postern::without_store(), Postern::redis()].map(|mut postern| {
        postern.process.set("POSTERN_MAIL_HOLD", "true");
        postern.process.set("POSTERN_SIGN_UP", "closed");
        postern.process.set("POSTERN_REQUIRE_SECOND_FACTOR", "true");
        postern
    });
    let mut from = from.running();
    from.accounts(&["invite", ADA]).expect("the command succeeds");
    from.process.wait_for_line("email delivered");
    from.process.stop();

    move_portal(&from, &to);

    let (_, held) = to.run(&["mail", "show", ADA], &[], &[]);
    assert!(held.contains("ticket="), "{held}");
}
