//! Email priorities, parallel deliveries and lease renewal.

use std::sync::{Arc, Mutex};
use std::time::Duration;

use async_trait::async_trait;
use postern_core::model::Email;
use postern_core::port::{Clock, DeliveryError, Lane, Mailer, Store};
use postern_mail::{QueueOptions, Transport};
use postern_testing::{ManualClock, MemoryStore};
use testkit::wait::until;
use tokio::sync::Semaphore;

use crate::mail::email;
use crate::mail::queue::{OPTIONS, Worker, enqueue, enqueue_in, is_empty, wait_for_polls};

/// A mailer whose deliveries block until the test releases them.
#[derive(Clone)]
struct BlockingMailer {
    /// The subject and id of every delivery that has started, in order.
    started: Arc<Mutex<Vec<(String, String)>>>,
    /// Each permit completes one delivery.
    permits: Arc<Semaphore>,
}

impl BlockingMailer {
    fn new() -> Self {
        Self { started: Arc::default(), permits: Arc::new(Semaphore::new(0)) }
    }

    fn subjects(&self) -> Vec<String> {
        self.started.lock().expect("no panic").iter().map(|(subject, _)| subject.clone()).collect()
    }

    async fn wait_for_started(&self, count: usize) {
        until("deliveries start", async || self.subjects().len() >= count).await;
    }
}

#[async_trait]
impl Mailer for BlockingMailer {
    async fn deliver(&self, email: &Email, id: &str) -> Result<(), DeliveryError> {
        self.started.lock().expect("no panic").push((email.subject.expose().clone(), id.to_owned()));
        self.permits.acquire().await.expect("never closed").forget();
        Ok(())
    }
}

#[async_trait]
impl Transport for BlockingMailer {
    async fn probe(&self) -> Result<(), DeliveryError> {
        Ok(())
    }
}

fn email_with_subject(subject: &str, clock: &ManualClock) -> Email {
    Email { subject: subject.to_owned().into(), ..email(clock) }
}

#[tokio::test]
async fn notification_overtakes_queued_invitations() {
    let store = Arc::new(MemoryStore::default());
    let clock = Arc::new(ManualClock::default());
    for _ in 0..20 {
        enqueue_in(&*store, Lane::Invitation, &email_with_subject("invitation", &clock), &clock).await;
    }
    enqueue_in(&*store, Lane::Notification, &email_with_subject("news", &clock), &clock).await;
    let mailer = BlockingMailer::new();
    let worker = Worker::start(&store, mailer.clone(), &clock);
    mailer.wait_for_started(3).await;
    assert_eq!(mailer.subjects(), ["news", "invitation", "invitation"]);
    mailer.permits.add_permits(21);
    worker.stop().await;
}

#[tokio::test]
async fn urgent_email_overtakes_queued_bulk_email() {
    let store = Arc::new(MemoryStore::default());
    let clock = Arc::new(ManualClock::default());
    for _ in 0..4_800 {
        enqueue_in(&*store, Lane::Notification, &email_with_subject("news", &clock), &clock).await;
    }
    let mailer = BlockingMailer::new();
    let worker = Worker::start(&store, mailer.clone(), &clock);
    mailer.wait_for_started(3).await;
    wait_for_polls(&store).await;
    assert_eq!(mailer.subjects(), ["news"; 3], "bulk email never takes every delivery");
    // An urgent delivery starts while the bulk deliveries are still blocked.
    for _ in 0..5 {
        enqueue(&*store, &email_with_subject("code", &clock), &clock).await;
    }
    mailer.wait_for_started(4).await;
    assert_eq!(mailer.subjects(), ["news", "news", "news", "code"]);
    // Deliveries that become free go to urgent emails first.
    mailer.permits.add_permits(4);
    mailer.wait_for_started(12).await;
    assert_eq!(mailer.subjects()[4..8], ["code"; 4]);
    assert_eq!(mailer.subjects()[8..], ["news"; 4]);
    mailer.permits.add_permits(4_800);
    worker.stop().await;
}

#[tokio::test]
async fn flood_of_a_service_adds_no_deliveries_and_holds_up_neither_a_code_nor_a_notification() {
    let store = Arc::new(MemoryStore::default());
    let clock = Arc::new(ManualClock::default());
    for _ in 0..50 {
        enqueue_in(&*store, Lane::Service, &email_with_subject("shop", &clock), &clock).await;
    }
    let mailer = BlockingMailer::new();
    let worker = Worker::start(&store, mailer.clone(), &clock);
    mailer.permits.add_permits(10);
    mailer.wait_for_started(13).await;

    enqueue_in(&*store, Lane::Notification, &email_with_subject("news", &clock), &clock).await;
    mailer.wait_for_started(14).await;
    enqueue(&*store, &email_with_subject("code", &clock), &clock).await;
    mailer.wait_for_started(15).await;

    assert_eq!(mailer.subjects()[13..], ["news", "code"]);
    mailer.permits.add_permits(50);
    worker.stop().await;
}

#[tokio::test]
async fn code_gets_past_stalled_deliveries() {
    let store = Arc::new(MemoryStore::default());
    let clock = Arc::new(ManualClock::default());
    for _ in 0..6 {
        enqueue(&*store, &email(&clock), &clock).await;
    }
    let mailer = BlockingMailer::new();
    let worker = Worker::start(&store, mailer.clone(), &clock);
    mailer.wait_for_started(4).await;
    wait_for_polls(&store).await;

    clock.advance(Duration::from_secs(1));
    mailer.wait_for_started(6).await;
    mailer.permits.add_permits(6);
    worker.stop().await;
}

#[tokio::test]
async fn stalled_deliveries_that_fill_their_share_hold_up_neither_a_code_nor_a_notification() {
    for (stalled_lane, share, lane) in [(Lane::Urgent, 32, Lane::Urgent), (Lane::Invitation, 24, Lane::Notification)] {
        let store = Arc::new(MemoryStore::default());
        let clock = Arc::new(ManualClock::default());
        for _ in 0..share {
            enqueue_in(&*store, stalled_lane, &email(&clock), &clock).await;
        }
        let mailer = BlockingMailer::new();
        let options = QueueOptions { lease: Duration::from_mins(2), grace: Duration::ZERO, ..OPTIONS };
        let worker = Worker::with_options(&store, mailer.clone(), &clock, options);
        mailer.wait_for_started(3).await;
        wait_for_polls(&store).await;
        clock.advance(Duration::from_secs(1));
        mailer.wait_for_started(share).await;

        enqueue_in(&*store, lane, &email_with_subject("new", &clock), &clock).await;
        clock.advance(Duration::from_mins(1));

        mailer.wait_for_started(share + 1).await;
        assert_eq!(mailer.subjects()[share], "new");
        worker.stop().await;
    }
}

#[tokio::test]
async fn parallel_deliveries_double_while_emails_are_waiting() {
    for (lane, rounds) in [(Lane::Urgent, [4, 8, 16, 32, 32]), (Lane::Notification, [3, 5, 9, 15, 24])] {
        let store = Arc::new(MemoryStore::default());
        let clock = Arc::new(ManualClock::default());
        for _ in 0..200 {
            enqueue_in(&*store, lane, &email(&clock), &clock).await;
        }
        let mailer = BlockingMailer::new();
        let worker = Worker::start(&store, mailer.clone(), &clock);
        let mut started = 0;
        for parallel in rounds {
            started += parallel;
            mailer.wait_for_started(started).await;
            wait_for_polls(&store).await;
            assert_eq!(mailer.subjects().len(), started, "{lane:?}");
            mailer.permits.add_permits(parallel);
        }
        mailer.permits.add_permits(200);
        worker.stop().await;
    }
}

#[tokio::test]
async fn emails_that_do_not_have_to_wait_add_no_parallel_deliveries() {
    let store = Arc::new(MemoryStore::default());
    let clock = Arc::new(ManualClock::default());
    let mailer = BlockingMailer::new();
    let worker = Worker::start(&store, mailer.clone(), &clock);
    mailer.permits.add_permits(10);
    for count in 1..=10 {
        enqueue(&*store, &email(&clock), &clock).await;
        mailer.wait_for_started(count).await;
    }
    wait_for_polls(&store).await;
    for _ in 0..20 {
        enqueue(&*store, &email(&clock), &clock).await;
    }
    mailer.wait_for_started(14).await;
    wait_for_polls(&store).await;
    assert_eq!(mailer.subjects().len(), 14);
    mailer.permits.add_permits(20);
    worker.stop().await;
}

#[tokio::test]
async fn lease_is_renewed_during_delivery_and_expires_ten_seconds_after_a_crash() {
    assert_eq!(QueueOptions::default().lease, Duration::from_secs(10));
    let store = Arc::new(MemoryStore::default());
    let clock = Arc::new(ManualClock::default());
    let mailer = BlockingMailer::new();
    let worker = Worker::start(&store, mailer.clone(), &clock);
    enqueue(&*store, &email(&clock), &clock).await;
    mailer.wait_for_started(1).await;
    let is_due = async || store.lease(Lane::Urgent, clock.now(), clock.now()).await.expect("the store is up").is_some();
    for _ in 0..6 {
        clock.advance(OPTIONS.lease.saturating_sub(Duration::from_secs(1)));
        wait_for_polls(&store).await;
        wait_for_polls(&store).await;
        assert!(!is_due().await, "the lease is renewed during delivery");
    }
    worker.running.abort();
    let _ = worker.running.await;
    clock.advance(OPTIONS.lease.saturating_sub(Duration::from_millis(1)));
    assert!(!is_due().await);
    clock.advance(Duration::from_millis(1));
    let other = Worker::start(&store, mailer.clone(), &clock);
    mailer.wait_for_started(2).await;
    let started = mailer.started.lock().expect("no panic").clone();
    assert_eq!(started[0], started[1], "a retried email keeps its id");
    mailer.permits.add_permits(1);
    other.stop().await;
    assert!(is_empty(&*store, &clock).await);
}
