//! The mail workers of each lane (a queue of one priority), codes that wait for a worker, and the renewal of leases.

use std::sync::{Arc, Mutex};
use std::time::Duration;

use async_trait::async_trait;
use postern_core::model::{ApiKeyId, Email, ServiceRequest, SubjectId};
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
async fn each_lane_has_its_own_workers_however_full_the_others_are() {
    let store = Arc::new(MemoryStore::default());
    let clock = Arc::new(ManualClock::default());
    let mailer = BlockingMailer::new();
    let options = QueueOptions { grace: Duration::ZERO, ..OPTIONS };
    let worker = Worker::with_options(&store, mailer.clone(), &clock, options);

    let mut expected = Vec::new();
    for (lane, subject, workers) in [
        (Lane::Invitation, "invitation", 3),
        (Lane::Service, "shop", 6),
        (Lane::Urgent, "code", 32),
        (Lane::Notification, "news", 6),
    ] {
        for _ in 0..50 {
            enqueue_in(&*store, lane, &email_with_subject(subject, &clock), &clock).await;
        }
        expected.extend([subject].repeat(workers));

        mailer.wait_for_started(expected.len()).await;
        worker.wait_for_rounds().await;
        assert_eq!(mailer.subjects(), expected);
    }
    worker.stop().await;
}

#[tokio::test]
async fn backlog_that_keeps_moving_is_a_problem_once_its_codes_have_waited_a_minute() {
    for (lane, workers) in [(Lane::Urgent, 32), (Lane::Service, 6)] {
        let store = Arc::new(MemoryStore::default());
        let clock = Arc::new(ManualClock::default());
        for _ in 0..50 {
            enqueue_in(&*store, lane, &email(&clock), &clock).await;
        }
        let mailer = BlockingMailer::new();
        let options = QueueOptions { lease: Duration::from_mins(2), ..OPTIONS };
        let worker = Worker::with_options(&store, mailer.clone(), &clock, options);
        mailer.wait_for_started(workers).await;

        for delivered in 1..=3 {
            assert_eq!(worker.health.problem(), None);
            clock.advance(Duration::from_secs(20));
            mailer.permits.add_permits(1);
            mailer.wait_for_started(workers + delivered).await;
            worker.wait_for_rounds().await;
        }
        assert!(worker.health.problem().is_some());
        assert_eq!(worker.health.is_up(), lane == Lane::Service, "pages announce only the portal's own delays");

        mailer.permits.add_permits(50);
        until("the backlog has gone", async || worker.health.problem().is_none()).await;
        worker.stop().await;
    }
}

#[tokio::test]
async fn code_that_waits_for_its_service_stays_leased_until_the_worker_stops() {
    let store = Arc::new(MemoryStore::default());
    let clock = Arc::new(ManualClock::default());
    for _ in 0..7 {
        enqueue_in(&*store, Lane::Service, &email(&clock), &clock).await;
    }
    let mailer = BlockingMailer::new();
    let options = QueueOptions { lease: Duration::from_mins(2), grace: Duration::ZERO, ..OPTIONS };
    let worker = Worker::with_options(&store, mailer.clone(), &clock, options);
    mailer.wait_for_started(6).await;

    for _ in 0..4 {
        worker.wait_for_rounds().await;
        // The first attempt at each renewal fails.
        store.set_down(true);
        clock.advance(Duration::from_secs(25));
        worker.wait_for_rounds().await;
        store.set_down(false);
    }
    worker.stop().await;

    let job = store.lease(Lane::Service, clock.now(), clock.now()).await.expect("the store is up");
    assert_eq!(job.expect("the seventh code is due").lease_count, 2, "the worker has leased it only once");
}

/// Returns the subject of the email that starts next, when one of `workers` busy workers becomes free.
async fn next_subject(
    store: &Arc<MemoryStore>,
    clock: &Arc<ManualClock>,
    workers: usize,
    meanwhile: impl Future,
) -> String {
    let mailer = BlockingMailer::new();
    let options = QueueOptions { grace: Duration::ZERO, ..OPTIONS };
    let worker = Worker::with_options(store, mailer.clone(), clock, options);
    mailer.wait_for_started(workers).await;
    meanwhile.await;
    // The worker leases one waiting code in each round.
    for _ in 0..4 {
        worker.wait_for_rounds().await;
    }

    mailer.permits.add_permits(1);
    mailer.wait_for_started(workers + 1).await;
    worker.stop().await;
    mailer.subjects().remove(workers)
}

#[tokio::test]
async fn retry_of_an_old_code_does_not_overtake_a_new_code_of_the_same_service() {
    let store = Arc::new(MemoryStore::default());
    let clock = Arc::new(ManualClock::default());
    enqueue_in(&*store, Lane::Service, &email_with_subject("retry", &clock), &clock).await;
    let retry_at = clock.now() + Duration::from_secs(1);
    store.lease(Lane::Service, retry_at, clock.now()).await.expect("the store is up");
    for _ in 0..7 {
        enqueue_in(&*store, Lane::Service, &email_with_subject("new", &clock), &clock).await;
    }
    clock.advance(Duration::from_secs(1));

    assert_eq!(next_subject(&store, &clock, 6, async {}).await, "new");
}

#[tokio::test]
async fn code_of_a_quiet_service_overtakes_the_backlog_of_a_busy_one() {
    let store = Arc::new(MemoryStore::default());
    let clock = Arc::new(ManualClock::default());
    for (id, subject) in [(1, "shop")].repeat(200).into_iter().chain([(2, "library")]) {
        let (scope, uuid) = (ApiKeyId::from([id; 16]), SubjectId::from([id; 16]));
        let request = ServiceRequest { api_key: scope, scope, uuid, number: 1, request_id: None };
        let email = Email { service_request: Some(Box::new(request)), ..email_with_subject(subject, &clock) };
        enqueue_in(&*store, Lane::Service, &email, &clock).await;
    }

    let mailer = BlockingMailer::new();
    let _worker = Worker::start(&store, mailer.clone(), &clock);
    mailer.wait_for_started(2).await;

    assert!(mailer.subjects()[..2].contains(&"library".to_owned()), "{:?}", mailer.subjects());
}

#[tokio::test]
async fn free_worker_goes_to_a_third_service_if_two_have_occupied_all_workers() {
    let store = Arc::new(MemoryStore::default());
    let clock = Arc::new(ManualClock::default());
    let enqueue_for = async |id: u8, subject: &str| {
        let (scope, uuid) = (ApiKeyId::from([id; 16]), SubjectId::from([id; 16]));
        let request = ServiceRequest { api_key: scope, scope, uuid, number: 1, request_id: None };
        let email = Email { service_request: Some(Box::new(request)), ..email_with_subject(subject, &clock) };
        enqueue_in(&*store, Lane::Service, &email, &clock).await;
    };
    for (id, subject) in [(1, "shop"), (2, "bank")].repeat(6) {
        enqueue_for(id, subject).await;
    }

    assert_eq!(next_subject(&store, &clock, 8, enqueue_for(3, "library")).await, "library");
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
