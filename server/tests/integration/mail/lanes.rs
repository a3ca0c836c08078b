//! Email priorities and lease renewal.

use std::sync::{Arc, Mutex};
use std::time::Duration;

use async_trait::async_trait;
use postern::mail::{QueueOptions, Transport};
use postern_core::model::Email;
use postern_core::port::{Clock, DeliveryError, Lane, Mailer, Store};
use postern_core::testing::{ManualClock, MemoryStore};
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
async fn urgent_email_overtakes_queued_bulk_email() {
    let (store, clock) = (Arc::new(MemoryStore::default()), Arc::new(ManualClock::default()));
    for _ in 0..4_800 {
        enqueue_in(&*store, Lane::Bulk, &email_with_subject("news", &clock), &clock).await;
    }
    let mailer = BlockingMailer::new();
    let worker = Worker::start(&store, mailer.clone(), &clock);
    mailer.wait_for_started(2).await;
    wait_for_polls(&store).await;
    assert_eq!(mailer.subjects(), ["news", "news"], "bulk email never takes every permit");
    // Urgent deliveries start while the bulk deliveries are still blocked.
    for _ in 0..2 {
        enqueue(&*store, &email_with_subject("code", &clock), &clock).await;
    }
    worker.wake.notify_one();
    mailer.wait_for_started(4).await;
    assert_eq!(mailer.subjects(), ["news", "news", "code", "code"]);
    // Released permits go to urgent emails first.
    for _ in 0..4 {
        enqueue(&*store, &email_with_subject("code", &clock), &clock).await;
    }
    mailer.permits.add_permits(4);
    mailer.wait_for_started(8).await;
    assert_eq!(mailer.subjects()[4..], ["code"; 4]);
    mailer.permits.add_permits(4);
    mailer.wait_for_started(10).await;
    assert_eq!(mailer.subjects()[8..], ["news"; 2]);
    worker.stop().await;
}

#[tokio::test]
async fn lease_is_renewed_during_delivery_and_expires_ten_seconds_after_a_crash() {
    assert_eq!(QueueOptions::default().lease, Duration::from_secs(10));
    let (store, clock) = (Arc::new(MemoryStore::default()), Arc::new(ManualClock::default()));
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
