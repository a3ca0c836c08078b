//! The mail queue worker. Leases and delivers emails, retrying failures until the email expires.
//!
//! Delivery is *at least once*: if the process dies between the mail server's reply and [`Store::finish`], the lease
//! expires and the email is sent again. Duplicates are accepted, since a lost email could lock a person out.
//!
//! Urgent emails go first: while one is due, no bulk email is leased, and some of the parallel deliveries are reserved
//! for them. The number of parallel deliveries follows the [`ConcurrencyLimit`]. During an outage, [`MailHealth`] sets
//! the pace.

use std::pin::pin;
use std::sync::Arc;
use std::time::Duration;

use async_trait::async_trait;
use data_encoding::HEXLOWER;
use futures::future::BoxFuture;
use metrics::{Counter, counter};
use postern_core::model::{Email, EmailKind, Timestamp};
use postern_core::port::{Clock, DeliveryError, JobId, Lane, LeasedJob, MailServer, Mailer, Store, StoreError};
use postern_platform::telemetry::RateLimit;
use postern_platform::telemetry::metrics::EMAILS;
use sha2::{Digest, Sha256};
use tokio::sync::Notify;
use tokio::task::JoinSet;
use tokio::time::{Instant, sleep, timeout};
use tokio_util::sync::CancellationToken;

use super::concurrency::ConcurrencyLimit;
use super::due_lanes::DueLanes;
use super::health::MailHealth;
use super::source::{EmailSource, OpenEmailError};
use super::transport::Transport;

/// The maximum retry delay for an email that the server has refused on its own.
const MAX_DEFERRAL: Duration = Duration::from_hours(1);

/// How long invitations and reminders wait after one was deferred, so that an import cannot run into a rate limit at
/// full speed.
const INVITATION_PAUSE: Duration = Duration::from_secs(1);

/// How long a code waits for the result of another attempt, where only one should be made at a time: at the start and
/// during an outage. That attempt may take minutes.
const MAX_WAIT_FOR_ATTEMPT: Duration = Duration::from_secs(10);

/// How long all slots may be taken by the same deliveries before the urgent ones give up theirs. Otherwise new codes
/// would expire while older ones wait for a confirmation.
const MAX_STANDSTILL: Duration = Duration::from_mins(1);

/// The most parallel deliveries for services. Strangers choose their recipients, and with slow ones could otherwise take
/// all connections that the mail server allows.
const MAX_SERVICE_DELIVERIES: usize = 6;

/// Timing options for the mail queue worker.
#[derive(Clone, Copy, Debug)]
pub struct QueueOptions {
    /// How often the worker checks its pauses, limits and connections, and repeats a failed update of the store.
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
    /// How often, at most, an unavailable mail server is checked while no email is being delivered.
    pub probe_interval: Duration,
    /// The same for a server that counts as working, which is also checked at the start. `None` disables both.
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
            Lane::Urgent | Lane::Service => self.max_backoff,
            Lane::Notification | Lane::Invitation | Lane::Logout | Lane::FollowUp => self.max_bulk_backoff,
        };
        let factor = 1_u32.checked_shl(job.lease_count.saturating_sub(1)).unwrap_or(u32::MAX);
        self.initial_backoff.saturating_mul(factor).min(max)
    }

    /// Returns the delay after the server has refused this email. It grows faster, because servers count refusals
    /// against a client, and anybody can cause them.
    fn retry_after_refusal(&self, job: &LeasedJob) -> Duration {
        let factor = 3_u32.saturating_pow(job.lease_count.saturating_sub(1));
        self.initial_backoff.saturating_mul(factor).min(MAX_DEFERRAL)
    }
}

/// What a delivery has shown about the mail server's capacity.
#[derive(Clone, Copy, Debug)]
enum Feedback {
    Accepted,
    /// The server failed or refused to serve this portal, possibly because it gets too much from it.
    Objected,
    /// The server has refused an email of this lane for now.
    Deferred(Lane),
    /// The server was not asked, or its reply concerned only this email.
    None,
}

/// The deliveries in progress.
#[derive(Default)]
struct Deliveries {
    urgent: JoinSet<Feedback>,
    notifications: JoinSet<Feedback>,
    services: JoinSet<Feedback>,
    invitations: JoinSet<Feedback>,
    /// When the latest of them began.
    started_at: Option<Timestamp>,
    /// When an invitation or a reminder was last deferred.
    invitation_deferred_at: Option<Timestamp>,
}

impl Deliveries {
    fn len(&self) -> usize {
        self.urgent.len() + self.bulk_len()
    }

    fn bulk_len(&self) -> usize {
        self.notifications.len() + self.services.len() + self.invitations.len()
    }

    fn is_empty(&self) -> bool {
        self.len() == 0
    }

    fn spawn(&mut self, lane: Lane, delivery: impl Future<Output = Feedback> + Send + 'static, now: Timestamp) {
        let tasks = match lane {
            Lane::Urgent => &mut self.urgent,
            Lane::Service => &mut self.services,
            Lane::Invitation => &mut self.invitations,
            _ => &mut self.notifications,
        };
        tasks.spawn(delivery);
        self.started_at = Some(now);
    }

    /// Returns whether it is this lane's turn during an outage, when emails are tried one at a time. A code waits no
    /// longer than [`MAX_WAIT_FOR_ATTEMPT`] for that.
    fn has_turn(&self, lane: Lane, now: Timestamp) -> bool {
        self.is_empty() || (lane == Lane::Urgent && !self.has_started_within(MAX_WAIT_FOR_ATTEMPT, now))
    }

    fn has_started_within(&self, period: Duration, now: Timestamp) -> bool {
        self.started_at.is_some_and(|at| (at..at + period).contains(&now))
    }

    /// Returns whether the share of bulk emails has room for this lane. Other slow emails cannot take it all from
    /// notifications.
    fn has_room_for(&self, lane: Lane, limit: &ConcurrencyLimit) -> bool {
        match lane {
            Lane::Urgent => true,
            Lane::Notification if self.notifications.is_empty() => true,
            Lane::Service if self.services.len() >= MAX_SERVICE_DELIVERIES => false,
            _ => self.bulk_len() < limit.bulk(),
        }
    }

    /// Returns how many deliveries count towards the limit. Slow bulk emails that began under a higher limit do not take
    /// the share of urgent ones.
    fn slots_in_use(&self, limit: &ConcurrencyLimit) -> usize {
        self.urgent.len() + self.bulk_len().min(limit.bulk())
    }

    /// Waits for a delivery to end. Returns `None` if there is none.
    async fn join_next(&mut self) -> Option<Feedback> {
        let result = tokio::select! {
            Some(result) = self.urgent.join_next() => result,
            Some(result) = self.notifications.join_next() => result,
            Some(result) = self.services.join_next() => result,
            Some(result) = self.invitations.join_next() => result,
            else => return None,
        };
        Some(result.unwrap_or(Feedback::None))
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
    /// Ends the urgent deliveries in progress: see [`MAX_STANDSTILL`].
    standstill: Arc<Notify>,
    health: Arc<MailHealth>,
    options: QueueOptions,
}

impl Queue {
    /// Creates a worker. It leases only from lanes that are added to `due`, so the caller must poll the store for
    /// retries and for the emails of other processes.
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
            standstill: Arc::default(),
            health: Arc::default(),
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
            let mut deliveries = Deliveries::default();
            let mut limit = ConcurrencyLimit::new();
            let log_limit = RateLimit::default();
            let mut last_attempt = None;

            // With a wrong password, the waiting emails would otherwise fail several logins at once.
            if self.is_probe_due(last_attempt) {
                deliveries.spawn(Lane::Notification, self.clone().probe(shutdown.clone()), self.clock.now());
                let _ = timeout(MAX_WAIT_FOR_ATTEMPT, deliveries.join_next()).await;
                last_attempt = Some(Instant::now());
            }

            while !shutdown.is_cancelled() {
                self.source.set_outage(self.health.refuses_services(self.clock.now()));

                // The store logs its own failures; this line reports the effect on emails.
                if let Err(error) = self.start_due_deliveries(&mut deliveries, &limit).await
                    && log_limit.permit().is_some()
                {
                    tracing::warn!(target: "postern::mail", %error, "email delivery paused: the store is unavailable");
                }

                if deliveries.is_empty() && self.is_probe_due(last_attempt) {
                    deliveries.spawn(Lane::Notification, self.clone().probe(shutdown.clone()), self.clock.now());
                }
                if !deliveries.is_empty() {
                    last_attempt = Some(Instant::now());
                }
                self.health.set_stalled(self.transport.is_stalled());
                self.transport.close_idle_connections();

                let now = self.clock.now();
                let is_at_limit = deliveries.len() >= limit.total() || deliveries.bulk_len() >= limit.bulk();
                if is_at_limit {
                    limit.raise_if_stalled(now);
                }
                if deliveries.slots_in_use(&limit) >= limit.total()
                    && !deliveries.has_started_within(MAX_STANDSTILL, now)
                {
                    self.standstill.notify_waiters();
                }

                tokio::select! {
                    () = shutdown.cancelled() => break,
                    Some(feedback) = deliveries.join_next() => {
                        limit.record_progress();
                        match feedback {
                            Feedback::Accepted if is_at_limit => limit.raise(self.clock.now()),
                            Feedback::Objected => limit.lower(self.clock.now()),
                            Feedback::Deferred(Lane::Invitation) => deliveries.invitation_deferred_at = Some(self.clock.now()),
                            Feedback::Accepted | Feedback::Deferred(_) | Feedback::None => {}
                        }
                    }
                    () = self.due.wait() => {}
                    () = sleep(self.options.poll_interval) => {}
                }
            }

            let drain = async { while deliveries.join_next().await.is_some() {} };
            if timeout(self.options.grace, drain).await.is_err() {
                tracing::warn!(target: "postern::mail", "stopping during deliveries; unfinished emails are sent again when their leases expire");
            }
        })
    }

    /// Starts the delivery of due emails, up to the limits.
    async fn start_due_deliveries(
        &self,
        deliveries: &mut Deliveries,
        limit: &ConcurrencyLimit,
    ) -> Result<(), StoreError> {
        while deliveries.slots_in_use(limit) < limit.total() {
            let Some(job) = self.lease_next(deliveries, limit).await? else { break };
            deliveries.spawn(job.id.lane, self.clone().process(job), self.clock.now());
        }
        Ok(())
    }

    /// Leases the most urgent email for which there is room.
    async fn lease_next(
        &self,
        deliveries: &Deliveries,
        limit: &ConcurrencyLimit,
    ) -> Result<Option<LeasedJob>, StoreError> {
        for lane in [Lane::Urgent, Lane::Notification, Lane::Service, Lane::Invitation] {
            if deliveries.has_room_for(lane, limit)
                && let Some(job) = self.lease(lane, deliveries).await?
            {
                return Ok(Some(job));
            }
        }
        Ok(None)
    }

    /// Leases a due email, unless its lane has to wait.
    async fn lease(&self, lane: Lane, deliveries: &Deliveries) -> Result<Option<LeasedJob>, StoreError> {
        let now = self.clock.now();
        let is_paused = lane == Lane::Invitation
            && deliveries.invitation_deferred_at.is_some_and(|at| (at..at + INVITATION_PAUSE).contains(&now));
        if is_paused || !self.health.allows_delivery(lane, deliveries.has_turn(lane, now), now) {
            return Ok(None);
        }

        if !self.due.take(lane) {
            return Ok(None);
        }
        let job = self.store.lease(lane, now + self.options.lease, now).await?;
        if job.as_ref().is_some_and(|job| job.has_more) {
            self.due.put_back(lane);
        }
        Ok(job)
    }

    async fn process(self, job: LeasedJob) -> Feedback {
        match self.source.open(&job).await {
            Ok(Some(email)) => return self.attempt(&job, &email).await,
            Ok(None) => self.finish(job.id).await,
            Err(OpenEmailError::Transient(error)) => {
                tracing::warn!(target: "postern::mail", %error, "cannot decrypt a queued email; will retry");
                let due = self.clock.now() + self.options.retry_after(&job);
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

        Feedback::None
    }

    async fn attempt(&self, job: &LeasedJob, email: &Email) -> Feedback {
        let expires_at = email.expires_at.min(job.expires_at);
        if expires_at <= self.clock.now() {
            tracing::warn!(target: "postern::mail", to = ?email.to, "an email expired before it was sent");
            result_counter("expired").increment(1);
            self.finish(job.id).await;
            return Feedback::None;
        }

        let id = message_id(job);
        let result = tokio::select! {
            result = self.with_lease_renewal(job, self.transport.deliver(email, &id)) => result,
            () = self.standstill.notified(), if job.id.lane == Lane::Urgent => {
                Err(DeliveryError::Unattributed("the server has finished no email for a minute".to_owned()))
            }
        };
        // Read once, so that the reported failure and the next attempt are based on the same time.
        let now = self.clock.now();
        self.update_health(email, &result, now).await;

        let feedback = match &result {
            Ok(()) => {
                result_counter("delivered").increment(1);
                self.source.on_sent(job).await;
                tracing::info!(target: "postern::mail", to = ?email.to, attempts = job.lease_count, "email delivered");
                self.finish(job.id).await;
                // A service must not raise the parallel deliveries until the server refuses the portal's connections.
                if job.id.lane == Lane::Service { Feedback::None } else { Feedback::Accepted }
            }
            Err(DeliveryError::Permanent(error)) => {
                result_counter("rejected").increment(1);
                tracing::warn!(target: "postern::mail", to = ?email.to, %error, "email rejected permanently");
                self.finish(job.id).await;
                Feedback::None
            }
            Err(DeliveryError::RecipientDeferred(error) | DeliveryError::Unattributed(error)) => {
                if job.lease_count == 1 {
                    tracing::warn!(target: "postern::mail", to = ?email.to, %error, "email not accepted; will retry");
                }
                self.retry_at(job, email, expires_at, error, now + self.options.retry_after_refusal(job)).await;
                Feedback::Deferred(job.id.lane)
            }
            Err(
                DeliveryError::Transient(error)
                | DeliveryError::LoginRefused(error)
                | DeliveryError::SenderRefused(error),
            ) => {
                self.retry_at(job, email, expires_at, error, now + self.options.retry_after(job)).await;
                Feedback::Objected
            }
        };

        self.source.on_attempted(email, result.as_ref().copied()).await;
        feedback
    }

    async fn update_health(&self, email: &Email, result: &Result<(), DeliveryError>, now: Timestamp) {
        self.health.set_stalled(self.transport.is_stalled());
        match result {
            Ok(()) => self.health.record_delivery(now),
            Err(error @ DeliveryError::Unattributed(_)) if email.kind != EmailKind::ServiceCode => {
                let account = self.source.recipient_account(email).await;
                self.health.record_failed_delivery(error, account, now);
            }
            Err(error) => self.health.record_failed_delivery(error, None, now),
        }
    }

    /// Renews the lease until `work` is done, so that leases can be short. If the store is unavailable, the lease
    /// expires, and another process may deliver the same email.
    async fn with_lease_renewal<T>(&self, job: &LeasedJob, work: impl Future<Output = T>) -> T {
        let mut work = pin!(work);
        loop {
            tokio::select! {
                output = &mut work => return output,
                () = sleep(self.options.renew_interval) => {}
            }
            if let Err(error) = self.store.postpone(job.id, self.clock.now() + self.options.lease).await {
                tracing::debug!(target: "postern::mail", %error, "failed to renew an email's lease");
            }
        }
    }

    async fn retry_at(&self, job: &LeasedJob, email: &Email, expires_at: Timestamp, error: &str, due: Timestamp) {
        tracing::debug!(target: "postern::mail", to = ?email.to, %error, attempts = job.lease_count, "email deferred");
        if due < expires_at {
            result_counter("deferred").increment(1);
            self.retry_store_call(|| self.store.postpone(job.id, due)).await;
        } else {
            result_counter("expired").increment(1);
            tracing::warn!(target: "postern::mail", to = ?email.to, attempts = job.lease_count, "email dropped: it expires before its next attempt");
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

    /// `last_attempt` is when a delivery or a probe was last in progress.
    fn is_probe_due(&self, last_attempt: Option<Instant>) -> bool {
        let interval = if self.health.is_pacing() {
            self.health.pause_before_probe().map(|pause| pause.max(self.options.probe_interval))
        } else {
            self.options.idle_probe_interval
        };
        interval.is_some_and(|interval| last_attempt.is_none_or(|at| at.elapsed() >= interval))
    }

    async fn probe(self, shutdown: CancellationToken) -> Feedback {
        let result = tokio::select! {
            result = self.transport.probe() => result,
            () = shutdown.cancelled() => return Feedback::None,
        };
        self.health.record_probe(result, self.clock.now());
        Feedback::None
    }
}

/// Delivers an email at once, without queueing or retrying it. The result counts for the health of the mail server.
#[async_trait]
impl Mailer for Queue {
    async fn deliver(&self, email: &Email, id: &str) -> Result<(), DeliveryError> {
        let result = self.transport.deliver(email, id).await;
        self.update_health(email, &result, self.clock.now()).await;
        result
    }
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

    #[tokio::test]
    async fn slow_recipients_of_services_leave_connections_for_the_portal() {
        let now = Timestamp::from_secs(0);
        let mut limit = ConcurrencyLimit::new();
        let mut deliveries = Deliveries::default();
        while deliveries.has_room_for(Lane::Service, &limit) {
            deliveries.spawn(Lane::Service, std::future::pending(), now);
            limit.raise(now);
        }

        assert_eq!(deliveries.len(), 6);
        assert!(deliveries.has_room_for(Lane::Invitation, &limit));
    }

    #[test]
    fn backoff_doubles_up_to_per_priority_maximum() {
        let options = QueueOptions::default();
        let backoff_secs = |lane, lease| {
            let id = JobId { lane, number: 1 };
            options
                .retry_after(&LeasedJob {
                    id,
                    value: Vec::new(),
                    lease_count: lease,
                    has_more: false,
                    expires_at: Timestamp::from_secs(0),
                })
                .as_secs()
        };
        assert_eq!([1, 2, 3, 4, 5, 40].map(|lease| backoff_secs(Lane::Urgent, lease)), [1, 2, 4, 8, 15, 15]);
        assert_eq!([1, 5, 10, 11, 40].map(|lease| backoff_secs(Lane::Notification, lease)), [1, 16, 512, 600, 600]);
    }

    #[test]
    fn backoff_of_a_refused_email_triples_up_to_an_hour() {
        let backoff_secs = |lease_count| {
            let id = JobId { lane: Lane::Urgent, number: 1 };
            let job =
                LeasedJob { id, value: Vec::new(), lease_count, has_more: false, expires_at: Timestamp::from_secs(0) };
            QueueOptions::default().retry_after_refusal(&job).as_secs()
        };
        assert_eq!([1, 2, 5, 6, 40].map(backoff_secs), [1, 3, 81, 243, 3_600]);
    }
}
