//! The mail queue worker. Leases and delivers emails, retrying failures until the email expires. A *lease* hides an
//! email from other workers for a limited time.
//!
//! Delivery is *at least once*: if the process dies between the mail server's reply and [`Store::finish`], the lease
//! expires and the email is sent again. Duplicates are accepted, since a lost email could lock a person out.
//!
//! Each lane (a separate queue for one kind of email) has a fixed number of workers, so a backlog in one lane does not
//! delay another. During an outage, and while the server throttles, [`MailHealth`] decides when the next attempt may
//! start.

use std::pin::pin;
use std::sync::Arc;
use std::time::Duration;

use async_trait::async_trait;
use data_encoding::HEXLOWER;
use futures::future::BoxFuture;
use metrics::{Counter, counter};
use parking_lot::Mutex;
use postern_core::model::{Email, EmailKind, ServiceRequest, Timestamp};
use postern_core::port::{Clock, DeliveryError, JobId, Lane, LeasedJob, MailServer, Mailer, Store, StoreError};
use postern_identity::email::DeliveryStatus;
use postern_platform::telemetry::RateLimit;
use postern_platform::telemetry::metrics::EMAILS;
use sha2::{Digest, Sha256};
use tokio::sync::{OwnedSemaphorePermit, Semaphore};
use tokio::task::JoinSet;
use tokio::time::{Instant, sleep, timeout};
use tokio_util::sync::CancellationToken;
use tracing::{Instrument as _, Span};

use super::due_lanes::DueLanes;
use super::health::{MailHealth, MailState};
use super::outage::Cause;
use super::outcomes::MAX_WAIT;
use super::service_codes::{ServiceCodes, WAITING_LEASE};
use super::source::{EmailSource, OpenEmailError};
use super::transport::Transport;

/// The maximum retry delay for an email that the server has refused, when there is no general outage.
const MAX_DEFERRAL: Duration = Duration::from_hours(1);

/// The maximum retry delay for a code that the server has deferred with a 4xx reply, as it does for greylisting.
const MAX_CODE_DEFERRAL: Duration = Duration::from_secs(30);

/// How long before its expiry a refused email gets its last attempt. A code that arrived any later could not be typed
/// in time.
const LAST_ATTEMPT_MARGIN: Duration = Duration::from_secs(10);

/// The lanes, most urgent first, with their number of workers. Postfix accepts 50 connections from a client by default.
const WORKERS: [(Lane, usize); 4] =
    [(Lane::Urgent, 32), (Lane::Notification, 6), (Lane::Service, 8), (Lane::Invitation, 3)];

/// The lane and the number of workers of an instance that holds its emails.
const HOLDING_WORKERS: [(Lane, usize); 1] = [(Lane::Held, 6)];

/// At start-up and during an outage, only one attempt to reach the mail server should run at a time. An attempt can
/// hang for minutes, however, so the next one starts anyway after this time.
const MAX_WAIT_FOR_ATTEMPT: Duration = Duration::from_secs(10);

/// Timing options for the mail queue worker.
#[derive(Clone, Copy, Debug)]
pub struct QueueOptions {
    /// How often the worker checks for ended pauses, updates the mail server's health and closes idle connections. This
    /// is also the delay before a failed update of the store is retried.
    pub poll_interval: Duration,
    /// Initial retry delay, doubled after each failure.
    pub initial_backoff: Duration,
    /// Maximum retry delay for urgent emails, most of which expire after 5 minutes.
    pub max_backoff: Duration,
    /// Maximum retry delay for bulk emails.
    pub max_bulk_backoff: Duration,
    /// Job lease duration. Leases are renewed during delivery, so this bounds the retry delay after a crash.
    pub lease: Duration,
    /// How often a lease is renewed.
    pub renew_interval: Duration,
    /// How long to retry recording a delivery's result while the store fails.
    pub ack_timeout: Duration,
    /// How long a stopping worker waits for deliveries in progress.
    pub grace: Duration,
    /// The minimum time between two probes of a mail server that is unavailable. Probes run only while no email is
    /// being delivered.
    pub probe_interval: Duration,
    /// How often a mail server that seems to work is checked while no email is being delivered. It is also checked once
    /// at start-up. `None` disables both checks.
    pub idle_probe_interval: Option<Duration>,
}

impl Default for QueueOptions {
    fn default() -> Self {
        Self {
            poll_interval: Duration::from_secs(1),
            initial_backoff: Duration::from_secs(1),
            max_backoff: Duration::from_secs(15),
            max_bulk_backoff: Duration::from_mins(10),
            lease: Duration::from_secs(10),
            renew_interval: Duration::from_secs(3),
            ack_timeout: Duration::from_secs(30),
            grace: Duration::from_secs(10),
            probe_interval: Duration::from_secs(15),
            idle_probe_interval: Some(Duration::from_mins(1)),
        }
    }
}

impl QueueOptions {
    /// Returns the exponential backoff delay for the job's next attempt.
    fn retry_after(&self, job: &LeasedJob) -> Duration {
        let max = match job.id.lane {
            Lane::Urgent | Lane::Service | Lane::Held => self.max_backoff,
            Lane::Notification | Lane::Invitation | Lane::Logout | Lane::FollowUp => self.max_bulk_backoff,
        };
        let factor = 1_u32.checked_shl(job.lease_count.saturating_sub(1)).unwrap_or(u32::MAX);
        self.initial_backoff.saturating_mul(factor).min(max)
    }

    /// Returns the retry delay after the server has refused this email. `lifetime` is the time until the email expires.
    ///
    /// The delay grows faster than after other failures, because servers count refusals against a client, and anybody
    /// can cause refusals by entering a bad address.
    fn retry_after_refusal(
        &self,
        job: &LeasedJob,
        kind: EmailKind,
        reply_code: Option<u16>,
        lifetime: Duration,
    ) -> Duration {
        let is_code = matches!(kind, EmailKind::Code | EmailKind::ServiceCode);
        let max = if is_code && matches!(reply_code, Some(400..500)) { MAX_CODE_DEFERRAL } else { MAX_DEFERRAL };
        let factor = 3_u32.saturating_pow(job.lease_count.saturating_sub(1));
        let delay = self.initial_backoff.saturating_mul(factor).min(max);

        let until_last_attempt = lifetime.saturating_sub(LAST_ATTEMPT_MARGIN);
        if until_last_attempt.is_zero() { delay } else { delay.min(until_last_attempt) }
    }
}

/// The deliveries and probes in progress.
#[derive(Default)]
struct Attempts {
    tasks: JoinSet<()>,
    /// When the latest attempt began.
    started_at: Option<Timestamp>,
    /// When an attempt last began or ended.
    changed_at: Option<Instant>,
}

impl Attempts {
    fn spawn(&mut self, attempt: impl Future<Output = ()> + Send + 'static, now: Timestamp) {
        self.tasks.spawn(attempt);
        self.started_at = Some(now);
        self.changed_at = Some(Instant::now());
    }

    /// Returns whether another attempt may begin during an outage.
    fn has_turn(&self, now: Timestamp) -> bool {
        self.tasks.is_empty() || self.started_at.is_none_or(|at| at.abs_diff(now) >= MAX_WAIT_FOR_ATTEMPT)
    }

    /// Waits until at least one attempt has ended. Returns `None` if no attempt is in progress.
    async fn join(&mut self) -> Option<()> {
        let _ = self.tasks.join_next().await?;
        while self.tasks.try_join_next().is_some() {}
        self.changed_at = Some(Instant::now());
        Some(())
    }
}

/// The mail queue worker. Cheap to clone.
#[derive(Clone)]
pub struct Queue {
    store: Arc<dyn Store>,
    transport: Arc<dyn Transport>,
    clock: Arc<dyn Clock>,
    source: Arc<dyn EmailSource>,
    due: Arc<DueLanes>,
    health: Arc<MailHealth>,
    service_codes: Arc<Mutex<ServiceCodes>>,
    options: QueueOptions,
}

impl Queue {
    /// Creates a worker. It looks for emails only in the lanes that are added to `due`. The caller must therefore poll
    /// the store, and add a lane when a retry is due or another process has queued an email.
    pub fn new(
        store: Arc<dyn Store>,
        transport: Arc<dyn Transport>,
        clock: Arc<dyn Clock>,
        source: impl EmailSource,
        due: Arc<DueLanes>,
        options: QueueOptions,
    ) -> Self {
        // Initialise every counter to zero, so that Prometheus sees the first increment.
        drop(["delivered", "deferred", "rejected", "expired", "corrupt"].map(result_counter));
        Self {
            store,
            transport,
            clock,
            source: Arc::new(source),
            due,
            health: Arc::default(),
            service_codes: Arc::default(),
            options,
        }
    }

    pub fn health(&self) -> Arc<MailHealth> {
        self.health.clone()
    }

    /// Returns the mail server in use, if there is one.
    pub fn server(&self) -> Option<MailServer> {
        self.transport.server()
    }

    /// Delivers emails until `shutdown`, then leases no more and waits a limited time for deliveries in progress.
    /// Unfinished emails are sent again after their leases have expired.
    pub fn run(self, shutdown: CancellationToken) -> BoxFuture<'static, ()> {
        Box::pin(async move {
            let lanes: Vec<_> =
                self.workers().iter().map(|&(lane, count)| (lane, Arc::new(Semaphore::new(count)))).collect();
            let mut attempts = Attempts::default();
            let log_limit = RateLimit::default();

            // Probe the server before delivering anything. If the password is wrong, the waiting emails would otherwise
            // cause several failed logins at once.
            self.start_probe_if_due(&mut attempts, &shutdown);
            let _ = timeout(MAX_WAIT_FOR_ATTEMPT, attempts.join()).await;

            while !shutdown.is_cancelled() {
                self.renew_waiting_code().await;
                for (lane, workers) in &lanes {
                    // Log that emails are held up. The store has already logged the failure itself.
                    if let Err(error) = self.start_delivery(*lane, workers, &mut attempts).await
                        && log_limit.permit().is_some()
                    {
                        tracing::warn!(target: "postern::mail", %error, "email delivery paused: the store is unavailable");
                    }
                }

                self.start_probe_if_due(&mut attempts, &shutdown);
                self.update_verdicts().await;
                self.transport.close_idle_connections();

                tokio::select! {
                    () = shutdown.cancelled() => break,
                    Some(()) = attempts.join() => {}
                    () = self.due.wait() => {}
                    () = sleep(self.options.poll_interval) => {}
                }
            }

            let drain = async {
                self.release_waiting_codes().await;
                while attempts.join().await.is_some() {}
            };
            if timeout(self.options.grace, drain).await.is_err() {
                tracing::warn!(target: "postern::mail", "stopping during deliveries; unfinished emails are sent again when their leases expire");
            }
        })
    }

    /// Returns the lanes from which this instance takes emails, with their number of workers.
    fn workers(&self) -> &'static [(Lane, usize)] {
        if self.source.holds_emails() { &HOLDING_WORKERS } else { &WORKERS }
    }

    /// Returns whether an email in `lane` is waiting for this instance.
    fn has_backlog(&self, lane: Lane) -> bool {
        self.due.contains(lane) && self.workers().iter().any(|(own, _)| *own == lane)
    }

    /// Starts to deliver one due email, if its lane has a free worker and does not have to wait.
    async fn start_delivery(
        &self,
        lane: Lane,
        workers: &Arc<Semaphore>,
        attempts: &mut Attempts,
    ) -> Result<(), StoreError> {
        let Ok(worker) = Arc::clone(workers).try_acquire_owned() else {
            if lane == Lane::Service && self.health.outage().is_none() {
                self.lease_service_code(self.clock.now()).await?;
            }
            return Ok(());
        };
        if lane != Lane::Service || !self.service_codes.lock().has_blocked() {
            self.health.update_outcomes(lane, |outcomes| outcomes.blocked_since = None);
        }

        let now = self.clock.now();
        let has_turn = self.health.outage().is_none() || attempts.has_turn(now);
        if !has_turn || self.health.is_paused(lane, now) {
            return Ok(());
        }
        if lane == Lane::Service {
            return self.start_service_delivery(worker, attempts, now).await;
        }

        let Some(job) = self.lease(lane, self.options.lease, now).await? else { return Ok(()) };
        let queue = self.clone();
        let delivery = async move {
            if let Some(email) = queue.open(&job).await {
                queue.attempt(&job, &email).await;
            }
            drop(worker);
        };
        attempts.spawn(delivery, now);
        Ok(())
    }

    /// Leases one due email code of the MFA API, and adds it to the waiting codes in [`ServiceCodes`]. Once the store
    /// has no further one, starts to deliver the waiting code whose turn it is.
    async fn start_service_delivery(
        &self,
        worker: OwnedSemaphorePermit,
        attempts: &mut Attempts,
        now: Timestamp,
    ) -> Result<(), StoreError> {
        self.lease_service_code(now).await?;
        // Another service's code may be behind this one's backlog. During an outage, other instances keep their chance.
        if self.due.contains(Lane::Service) && self.health.outage().is_none() {
            return Ok(());
        }

        let Some((job, email)) = self.service_codes.lock().start_delivery(self.clock.now()) else { return Ok(()) };
        // Start the next round at once, because more codes may be waiting.
        self.due.wake();

        let queue = self.clone();
        let delivery = async move {
            queue.renew_lease(job.id, queue.options.lease).await;
            queue.attempt(&job, &email).instrument(span_of(&email)).await;
            queue.service_codes.lock().end_delivery(job.id);
            drop(worker);
        };
        attempts.spawn(delivery, now);
        Ok(())
    }

    async fn lease_service_code(&self, now: Timestamp) -> Result<(), StoreError> {
        if let Some(job) = self.lease(Lane::Service, WAITING_LEASE, now).await?
            && let Some(email) = self.open(&job).await
        {
            self.service_codes.lock().insert(job, email, now + WAITING_LEASE);
        }
        Ok(())
    }

    async fn lease(&self, lane: Lane, duration: Duration, now: Timestamp) -> Result<Option<LeasedJob>, StoreError> {
        if !self.due.take(lane) {
            return Ok(None);
        }

        let job = self.store.lease(lane, now + duration, now).await?;
        if job.as_ref().is_some_and(|job| job.has_more) {
            self.due.add(lane);
        }
        Ok(job)
    }

    async fn renew_lease(&self, job: JobId, duration: Duration) {
        if let Err(error) = self.store.postpone(job, self.clock.now() + duration).await {
            tracing::debug!(target: "postern::mail", %error, "failed to renew an email's lease");
        }
    }

    /// Renews the lease of one waiting service code. Only one lease is renewed per round, so that a backlog does not
    /// delay the other lanes. During an outage the leases are left to expire, because another instance may be able to
    /// deliver the codes.
    async fn renew_waiting_code(&self) {
        let now = self.clock.now();
        self.service_codes.lock().prune(now);
        if self.health.outage().is_some() {
            return;
        }

        let Some(job) = self.service_codes.lock().next_renewal(now) else { return };
        // If the store fails, ignore the error. The worker's next round tries to renew the lease again.
        if self.store.postpone(job, now + WAITING_LEASE).await.is_ok() {
            self.service_codes.lock().record_renewal(job, now + WAITING_LEASE);
            self.due.wake();
        }
    }

    /// Gives up the leases of the MFA API's codes that are waiting on this instance, so that another worker can send
    /// them without waiting for the leases to expire.
    async fn release_waiting_codes(&self) {
        let jobs = self.service_codes.lock().leased(self.clock.now());
        for job in jobs {
            self.renew_lease(job, Duration::ZERO).await;
        }
    }

    /// Updates the parts of the mail server's health that depend on the time or on other instances.
    async fn update_verdicts(&self) {
        let sent_at = if self.health.seems_to_fail() { self.source.last_sent_at().await } else { None };
        let now = self.clock.now();
        let has_waiting_codes = self.service_codes.lock().has_waiting();

        self.health.update(|state| {
            state.portal_codes.update(self.has_backlog(Lane::Urgent), now);
            state.service_codes.update(has_waiting_codes || self.has_backlog(Lane::Service), now);
            state.record_last_sent(sent_at);
            state.confirm_lasting_failure(now);
            self.source.set_outage(state.refuses_services(sent_at, now));
        });
    }

    /// Decrypts and returns the job's email. If the email is obsolete, unreadable or cannot be sent yet, this finishes
    /// or postpones the job and returns `None`.
    async fn open(&self, job: &LeasedJob) -> Option<Email> {
        match self.source.open(job).await {
            Ok(Some(email)) => return Some(email),
            Ok(None) => self.finish(job.id).await,
            Err(OpenEmailError::Transient(error)) => {
                tracing::warn!(target: "postern::mail", %error, "cannot decrypt a queued email; will retry");
                let due = self.clock.now() + self.options.retry_after(job);
                self.retry_store_call(|| self.store.postpone(job.id, due)).await;
            }
            Err(OpenEmailError::RateLimited(until)) => {
                tracing::debug!(target: "postern::mail", job = job.id.number, "email deferred: hourly rate limit reached");
                self.retry_store_call(|| self.store.postpone(job.id, until)).await;
            }
            Err(OpenEmailError::Unreadable(error)) => {
                tracing::error!(target: "postern::mail", job = job.id.number, %error, "dropped an unreadable queued email");
                result_counter("corrupt").increment(1);
                self.finish(job.id).await;
            }
        }
        None
    }

    async fn attempt(&self, job: &LeasedJob, email: &Email) {
        let lane = job.id.lane;
        let started_at = self.clock.now();
        let is_first = job.lease_count == 1;
        let is_late = is_first && email.created_at.until(started_at) >= MAX_WAIT;
        if is_late && job.has_more {
            self.health.update_outcomes(lane, |outcomes| outcomes.late_at = Some(started_at));
        }

        // Drop an email that has waited long if it has less than a minute left. In a long backlog, every code would
        // otherwise be sent in its last seconds, and arrive too late to be used.
        let margin = if is_late { MAX_WAIT } else { Duration::ZERO };
        let expires_at = email.expires_at.min(job.expires_at);
        if expires_at <= started_at + margin {
            tracing::warn!(target: "postern::mail", to = ?email.to, "an email expired before it was sent");
            result_counter("expired").increment(1);
            self.source.on_status(email, DeliveryStatus::Expired, None).await;
            self.finish(job.id).await;
            return;
        }

        let id = message_id(job);
        let result = self.with_lease_renewal(job, self.transport.deliver(email, &id)).await;
        // Read the clock once, so that the reported failure and the next attempt are based on the same time.
        let now = self.clock.now();
        self.update_health(email, &result, started_at, now).await;
        self.health.update_outcomes(lane, |outcomes| match &result {
            Ok(()) => outcomes.record_delivery(),
            Err(error) if is_first && Cause::of(error).is_none() => outcomes.record_failure(&email.to, error, now),
            Err(_) => {}
        });

        match &result {
            Ok(()) => {
                result_counter("delivered").increment(1);
                self.source.on_sent(job).await;
                tracing::info!(target: "postern::mail", to = ?email.to, attempts = job.lease_count, "email delivered");
                self.source.on_status(email, DeliveryStatus::Sent, None).await;
                self.finish(job.id).await;
            }
            Err(failure @ DeliveryError::Permanent(error)) => {
                result_counter("rejected").increment(1);
                tracing::warn!(target: "postern::mail", to = ?email.to, %error, "email rejected permanently");
                self.source.on_status(email, DeliveryStatus::Rejected, Some(failure)).await;
                self.finish(job.id).await;
            }
            Err(failure @ (DeliveryError::RecipientDeferred(error) | DeliveryError::Unattributed(error))) => {
                if is_first {
                    tracing::warn!(target: "postern::mail", to = ?email.to, %error, "email not accepted; will retry");
                }
                let delay =
                    self.options.retry_after_refusal(job, email.kind, failure.reply_code(), now.until(expires_at));
                self.health.update(|state| state.record_deferral(lane, failure, delay, now));
                self.retry_at(job, email, expires_at, failure, now + delay).await;
            }
            Err(
                failure @ (DeliveryError::Transient(_)
                | DeliveryError::LoginRefused(_)
                | DeliveryError::SenderRefused(_)),
            ) => {
                self.retry_at(job, email, expires_at, failure, now + self.options.retry_after(job)).await;
            }
        }

        self.source.on_attempted(email, result.as_ref().copied()).await;
    }

    async fn update_health(&self, email: &Email, result: &Result<(), DeliveryError>, start: Timestamp, now: Timestamp) {
        let needs_account =
            matches!(result, Err(DeliveryError::Unattributed(_))) && email.kind != EmailKind::ServiceCode;
        let account = if needs_account { self.source.recipient_account(email).await } else { None };

        self.health.update(|state| match result {
            Ok(()) => state.record_delivery(now),
            Err(error) => state.record_failed_delivery(error, account, start.until(now), now),
        });
    }

    /// Runs `work`, and renews the job's lease at regular intervals until `work` is done. This allows leases to be
    /// short. If the store is unavailable, the lease expires, and another process may deliver the same email.
    async fn with_lease_renewal<T>(&self, job: &LeasedJob, work: impl Future<Output = T>) -> T {
        let mut work = pin!(work);
        loop {
            tokio::select! {
                output = &mut work => return output,
                () = sleep(self.options.renew_interval) => {}
            }
            self.renew_lease(job.id, self.options.lease).await;
        }
    }

    async fn retry_at(
        &self,
        job: &LeasedJob,
        email: &Email,
        expires_at: Timestamp,
        failure: &DeliveryError,
        due: Timestamp,
    ) {
        let error = failure.reason();
        tracing::debug!(target: "postern::mail", to = ?email.to, %error, attempts = job.lease_count, "email deferred");
        if due < expires_at {
            result_counter("deferred").increment(1);
            self.source.on_status(email, DeliveryStatus::Queued, Some(failure)).await;
            self.retry_store_call(|| self.store.postpone(job.id, due)).await;
        } else {
            result_counter("expired").increment(1);
            tracing::warn!(target: "postern::mail", to = ?email.to, %error, attempts = job.lease_count, "email dropped: it expires before its next attempt");
            self.source.on_status(email, DeliveryStatus::Expired, Some(failure)).await;
            self.finish(job.id).await;
        }
    }

    async fn finish(&self, job: JobId) {
        self.retry_store_call(|| self.store.finish(job)).await;
    }

    /// Retries a store update for up to `ack_timeout`, because losing it could cause a duplicate delivery.
    async fn retry_store_call<F: Future<Output = Result<(), StoreError>>>(&self, call: impl Fn() -> F) {
        let retries = async {
            while call().await.is_err() {
                sleep(self.options.poll_interval).await;
            }
        };
        if timeout(self.options.ack_timeout, retries).await.is_err() {
            tracing::warn!(target: "postern::mail", "the store was unavailable for too long: an email may be sent twice");
        }
    }

    fn start_probe_if_due(&self, attempts: &mut Attempts, shutdown: &CancellationToken) {
        let interval = match self.health.outage() {
            Some(outage) if outage.needs_delivery => None,
            Some(outage) => Some(outage.pause.max(self.options.probe_interval)),
            None => self.options.idle_probe_interval,
        };

        let now = self.clock.now();
        let is_due = interval.is_some_and(|interval| attempts.changed_at.is_none_or(|at| at.elapsed() >= interval));
        if is_due && attempts.has_turn(now) {
            attempts.spawn(self.clone().probe(shutdown.clone()), now);
        }
    }

    async fn probe(self, shutdown: CancellationToken) {
        if let Some(result) = shutdown.run_until_cancelled(self.transport.probe()).await {
            self.health.update(|state| state.record_probe(result, self.clock.now()));
        }
    }
}

/// Delivers an email at once, without queueing or retrying it. The result updates the health of the mail server, and a
/// failure is reported without the usual delay of a minute, so that the console agrees with the test that an
/// administrator has just run.
#[async_trait]
impl Mailer for Queue {
    async fn deliver(&self, email: &Email, id: &str) -> Result<(), DeliveryError> {
        let started_at = self.clock.now();
        let result = self.transport.deliver(email, id).await;

        self.update_health(email, &result, started_at, self.clock.now()).await;
        self.health.update(MailState::confirm_failure);
        result
    }
}

/// Returns a tracing span for an email code from the MFA API, so that its log lines name the API request that asked for
/// the code. The span is enabled at every log level. Other emails get no span.
fn span_of(email: &Email) -> Span {
    let Some(ServiceRequest { api_key, uuid, request_id, .. }) = email.service_request.as_deref() else {
        return Span::none();
    };
    tracing::error_span!(target: "postern::mail", "email", request_id, api_key_id = %api_key, %uuid)
}

fn result_counter(result: &'static str) -> Counter {
    counter!(EMAILS, "result" => result)
}

/// Returns the left side of the Message-ID (RFC 5322 §3.6.4). It is a hash of the encrypted job, which begins with a
/// random nonce. So it is the same for all attempts and reveals nothing about the email.
fn message_id(job: &LeasedJob) -> String {
    let hash = Sha256::digest(&job.value);
    HEXLOWER.encode(hash.get(..16).unwrap_or_default())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn job(lane: Lane, lease_count: u32) -> LeasedJob {
        let id = JobId { lane, number: 1 };
        LeasedJob { id, value: Vec::new(), lease_count, has_more: false, expires_at: Timestamp::from_secs(0) }
    }

    #[test]
    fn backoff_doubles_up_to_per_priority_maximum() {
        let backoff_secs = |lane, lease| QueueOptions::default().retry_after(&job(lane, lease)).as_secs();
        assert_eq!([1, 2, 3, 4, 5, 40].map(|lease| backoff_secs(Lane::Urgent, lease)), [1, 2, 4, 8, 15, 15]);
        assert_eq!([1, 5, 10, 11, 40].map(|lease| backoff_secs(Lane::Notification, lease)), [1, 16, 512, 600, 600]);
    }

    #[test]
    fn backoff_of_a_refused_email_triples_up_to_an_hour() {
        let backoff = |lease| {
            let job = job(Lane::Notification, lease);
            QueueOptions::default().retry_after_refusal(&job, EmailKind::Notification, Some(450), Duration::MAX)
        };
        assert_eq!([1, 2, 5, 6, 40].map(|lease| backoff(lease).as_secs()), [1, 3, 81, 243, 3_600]);
    }

    #[test]
    fn refused_code_is_retried_for_its_whole_lifetime_and_more_often_if_it_is_greylisted() {
        let attempt_secs = |reply_code| {
            let mut attempts = Vec::new();
            let mut secs = 0;
            for lease in 1..100 {
                let Some(lifetime) = 300_u64.checked_sub(secs).map(Duration::from_secs) else { break };
                attempts.push(secs);
                let job = job(Lane::Urgent, lease);
                secs +=
                    QueueOptions::default().retry_after_refusal(&job, EmailKind::Code, reply_code, lifetime).as_secs();
            }
            attempts
        };

        assert_eq!(attempt_secs(Some(450)), [0, 1, 4, 13, 40, 70, 100, 130, 160, 190, 220, 250, 280, 290]);
        assert_eq!(attempt_secs(None), [0, 1, 4, 13, 40, 121, 290]);
    }
}
