//! The queue of outgoing emails, which the server's mail worker delivers, and their rate limits.
//!
//! Only three notifications of one kind are sent to an address within ten minutes. Any more are combined into one
//! email, a *digest*, so that repeated events cannot flood a mailbox.
//!
//! A *service* is a program that has Postern send email codes to its own users, through the MFA API. Each service has
//! its own copy of the rate limits.
//!
//! A demo sends no email, so these rate limits do not apply to it.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use futures::future::try_join_all;
use parking_lot::Mutex;
use postern_core::engine::{InternalError, Result, Transaction, UseCaseError};
use postern_core::factor::email_code::{RESEND_INTERVAL, address_of};
use postern_core::metrics;
use postern_core::model::{
    ApiKeyId, BrowserId, Email, EmailAddress, EventKind, Network, Refusal, SendLimit, ServiceRequest, Timestamp,
};
use postern_core::port::{Count, Key, Lane, LeasedJob, NewJob, Window};
use postern_core::rules::limits::NOTIFICATION_LIFETIME;

use super::delivery::{DeliveryStatus, ServiceDelivery};
use super::held::HeldEmails;
use super::job::EmailJob;
use super::layout::Sender;
use super::notification::{Digest, Notification, NotificationDraft};
use super::outbox::DemoOutbox;
use super::person::Person;
use super::{report_link, tables, template};
use crate::backend::Backend;
use crate::i18n;

/// How long an email stays in the queue after it has expired, so that the worker still finds, counts and drops it.
const EXPIRY_GRACE: Duration = Duration::from_hours(24);

/// The rate limit on notifications of one kind to one address. Notifications over the limit go into a digest.
const LIMIT_PER_KIND: Window = Window::new(3, DIGEST_PERIOD);

/// Tracks the current digest period of an address. The first notification that goes into a digest opens a period, and
/// each period produces one digest.
const DIGEST_WINDOW: Window = Window::new(1, DIGEST_PERIOD);

const DIGEST_PERIOD: Duration = Duration::from_mins(10);

/// The precision of the stored time at which the last email was sent. Each process writes that time at most once in
/// this interval.
const LAST_SENT_PRECISION: Duration = Duration::from_mins(1);

/// How long the time of the last email is kept. This is short enough that backups leave the record out.
const LAST_SENT_LIFETIME: Duration = Duration::from_hours(24);

/// The minimum time between two log warnings about a rate limit. Anybody can trigger such a warning, so they must not
/// flood the log.
const WARNING_INTERVAL: Duration = Duration::from_mins(1);

/// The rate limit that makes a requester wait before asking for another code.
pub const RESEND_LIMIT: Window = Window::new(1, RESEND_INTERVAL).deferred();

const HOUR: Duration = Duration::from_hours(1);
const PER_ADDRESS_AND_NETWORK: Window = Window::new(5, HOUR);
const PER_ADDRESS_AND_DEVICE: Window = Window::new(5, HOUR);
const LIMIT_PER_ADDRESS: Window = Window::new(20, HOUR);

/// How many extra email codes per hour a network may request after it has reached its ordinary limit. The extra codes
/// are sent only to addresses that have an account or an invitation.
const KNOWN_ADDRESSES_PER_NETWORK: Window = Window::new(1_000, HOUR);

/// A service can always send at least this many codes per hour to new browsers in one network, even if the settings
/// allow fewer. This is enough for an office of 100 people, some of whom ask twice.
const MIN_SERVICE_CODES_PER_NETWORK: u32 = 150;

/// Limit on the invitations and reminders to one mailbox.
const INVITATIONS_PER_MAILBOX: Window = Window::new(10, Duration::from_hours(24));

/// A rate limit's kind, counter key and window.
pub(crate) type Limit = (SendLimit, Key, Window);

/// The rate limits that apply when a service requests an email code through the MFA API.
#[derive(Default)]
pub struct ServiceLimits {
    hourly: Vec<Limit>,
    /// The store key of the counter for [`RESEND_LIMIT`].
    resends: Option<Key>,
}

impl ServiceLimits {
    /// Removes the hourly limit that all services share. Use this when the service delivers the code itself. The shared
    /// limit protects the mail provider's quota, and no email is sent in that case.
    #[must_use]
    pub fn without_shared_limit(mut self) -> Self {
        self.hourly.retain(|(limit, ..)| *limit != SendLimit::Portal);
        self
    }

    /// Counts one code against these limits as part of `tx`. The commit conflicts if any of the limits has been
    /// reached.
    pub fn count(&self, tx: &mut Transaction<'_>) {
        for (_, key, window) in &self.hourly {
            tx.count(key.clone(), *window);
        }
        if let Some(key) = &self.resends {
            tx.count(key.clone(), RESEND_LIMIT);
        }
    }
}

/// Queues outgoing emails and enforces their rate limits.
#[derive(Clone)]
pub struct EmailQueue {
    backend: Arc<Backend>,
    on_email_queued: Arc<dyn Fn(Lane) + Send + Sync>,
    /// When this process last wrote the time of the last sent email to the store.
    recorded_at: Arc<Mutex<Option<Timestamp>>>,
    /// When this process last warned of a rate limit.
    warned_at: Arc<Mutex<Option<Timestamp>>>,
    has_outage: Arc<AtomicBool>,
}

impl EmailQueue {
    /// Creates the queue. `on_email_queued` wakes this instance's worker for a lane.
    pub fn new(backend: Arc<Backend>, on_email_queued: Arc<dyn Fn(Lane) + Send + Sync>) -> Self {
        Self {
            backend,
            on_email_queued,
            recorded_at: Arc::default(),
            warned_at: Arc::default(),
            has_outage: Arc::default(),
        }
    }

    /// Queues an email. This succeeds even if the mail server is down.
    ///
    /// # Errors
    /// Fails if the email exceeds its size limit.
    pub async fn enqueue(&self, lane: Lane, email: &Email) -> Result<(), InternalError> {
        // The demo bypasses the queue, so that the page after the form already shows the email.
        if self.backend.settings.is_demo && email.requested_by.is_some() {
            return DemoOutbox::new(Arc::clone(&self.backend)).deliver(email).await;
        }

        let mut tx = Transaction::new(&self.backend.records, email.created_at);
        self.stage_job(&mut tx, lane, &EmailJob::Email(email.clone()), email.expires_at)?;
        tx.commit_once().await
    }

    /// Queues the email with a service's code as part of `tx`. The commit conflicts if any of the `limits` has been
    /// reached.
    ///
    /// # Errors
    /// Fails if the email exceeds its size limit.
    pub fn stage_for_service(
        &self,
        tx: &mut Transaction<'_>,
        request: ServiceRequest,
        email: Email,
        limits: &ServiceLimits,
    ) -> Result<(), InternalError> {
        limits.count(tx);

        let expires_at = email.expires_at;
        let email = Email { service_request: Some(Box::new(request)), ..email };
        self.stage_job(tx, Lane::Service, &EmailJob::Email(email), expires_at)
    }

    /// Records the result of an attempt to deliver a service's code. Does nothing if the service has since requested
    /// another email with the same uuid.
    pub async fn record_status(
        &self,
        request: &ServiceRequest,
        status: DeliveryStatus,
        smtp_status: Option<u16>,
    ) -> Result<(), InternalError> {
        let key = tables::service_delivery(&self.backend.lookup, request.scope, &request.uuid);
        let mut tx = self.backend.begin();
        let Some(delivery) = tx.get(&key).await?.filter(|last| last.number == request.number) else { return Ok(()) };

        let delivery = ServiceDelivery { status, smtp_status, ..delivery };
        tx.put(&key, &delivery, Some(delivery.kept_until()))?;
        // Do not wait for the disk. The status is flushed when the worker next updates the queue.
        tx.defer();
        // A conflict means that the record now belongs to a later email, whose status must not be overwritten.
        tx.commit().await?.ignore_conflict();
        Ok(())
    }

    /// Returns whether this instance holds its emails instead of sending them (`mail.hold`).
    pub fn holds_emails(&self) -> bool {
        self.backend.settings.holds_emails
    }

    /// Returns whether this process's mail worker has been unable to deliver emails for at least a minute.
    pub fn has_outage(&self) -> bool {
        self.has_outage.load(Ordering::Relaxed)
    }

    /// Records, for this instance only, whether deliveries are failing.
    pub fn set_outage(&self, has_outage: bool) {
        self.has_outage.store(has_outage, Ordering::Relaxed);
    }

    /// Queues an invitation or a reminder in the transaction `tx`, which must write to the store's identity slots. This
    /// applies no rate limit; see [`Self::count_invitation`].
    ///
    /// # Errors
    /// Fails if the email exceeds its size limit.
    pub fn stage(&self, tx: &mut Transaction<'_>, email: Email) -> Result<(), InternalError> {
        // Store a held email now instead of leaving that to the mail worker, because `accounts invite` prints the link
        // at once, even if no worker is running.
        if self.backend.settings.holds_emails {
            HeldEmails::new(Arc::clone(&self.backend)).stage(tx, &email)?;
        }

        let expires_at = email.expires_at;
        self.stage_job(tx, Lane::Invitation, &EmailJob::Email(email), expires_at)
    }

    /// Like [`Self::stage`], for an email that must not wait behind invitations.
    ///
    /// # Errors
    /// Fails if the email exceeds its size limit.
    pub fn stage_alert(&self, tx: &mut Transaction<'_>, email: Email) -> Result<(), InternalError> {
        let expires_at = email.expires_at;
        self.stage_job(tx, Lane::Notification, &EmailJob::Email(email), expires_at)
    }

    /// Queues a notification in the same transaction as the change that it describes.
    pub(crate) fn stage_notification(
        &self,
        tx: &mut Transaction<'_>,
        draft: NotificationDraft,
    ) -> Result<(), InternalError> {
        if draft.has_several_changes {
            return self.stage_alert(tx, draft.render(self.sender()).email);
        }

        let notification = draft.render(self.sender());
        if self.backend.settings.is_demo && notification.email.requested_by.is_some() {
            let queue = self.clone();
            tx.after_commit(async move {
                metrics::best_effort("demo outbox", queue.show_in_demo(notification).await);
            });
            return Ok(());
        }
        let expires_at = notification.email.expires_at;
        self.stage_job(tx, Lane::Notification, &EmailJob::Notification(notification), expires_at)
    }

    async fn show_in_demo(&self, notification: Notification) -> Result<(), InternalError> {
        match self.send_now_or_add_to_digest(notification).await? {
            Some(email) => self.enqueue(Lane::Notification, &email).await,
            None => Ok(()),
        }
    }

    fn stage_job(
        &self,
        tx: &mut Transaction<'_>,
        lane: Lane,
        job: &EmailJob,
        expires_at: Timestamp,
    ) -> Result<(), InternalError> {
        let job = self.job(lane, job, tx.now, expires_at)?;
        let lane = job.lane;
        tx.enqueue(job);

        let on_email_queued = Arc::clone(&self.on_email_queued);
        tx.after_commit(async move { on_email_queued(lane) });
        Ok(())
    }

    fn job(&self, lane: Lane, job: &EmailJob, due: Timestamp, expires_at: Timestamp) -> Result<NewJob, InternalError> {
        let lane = if self.holds_emails() { Lane::Held } else { lane };
        let value = self.backend.records.seal(&tables::job(), job)?;
        Ok(NewJob { lane, value, due, expires_at: expires_at + EXPIRY_GRACE })
    }

    /// Decrypts a queued job and returns its email, or `None` if the job is obsolete or has been merged into a digest.
    ///
    /// Call this every time that the job is leased. Only the call for the first lease decides whether a notification
    /// goes into a digest, so a retry is not counted twice.
    ///
    /// # Errors
    ///
    /// Fails if the job cannot be decrypted.
    pub async fn open_job(&self, job: &LeasedJob) -> Result<Option<Email>, InternalError> {
        match self.backend.records.open(&tables::job(), &job.value)? {
            EmailJob::Notification(notification) if job.lease_count == 1 => {
                self.send_now_or_add_to_digest(notification).await
            }
            EmailJob::Email(email) | EmailJob::Notification(Notification { email, .. }) => Ok(Some(email)),
            EmailJob::Digest { to, period_end } => {
                let key = tables::digest(&self.backend.lookup, &to, period_end, job.id.lane == Lane::Held);
                let digest = self.backend.get(&key).await?;
                Ok(digest.map(|digest| digest.render(self.sender(), period_end)))
            }
            EmailJob::RestoreNotice { account, as_of, restored_at } => {
                self.render_restore_notice(account, as_of, restored_at).await
            }
        }
    }

    /// Queues an email that tells the account with this key about a restore. `as_of` is the time of the backup.
    ///
    /// The recipient is looked up only at delivery. After a restore, the operator repeats lost changes before starting
    /// the server, such as disabling somebody who has left, and that person must not be asked to sign in again. Every
    /// account gets this email at once, so it is queued as a bulk email, like an invitation.
    pub async fn enqueue_restore_notice(
        &self,
        account: Key,
        as_of: Timestamp,
        now: Timestamp,
    ) -> Result<(), InternalError> {
        let notice = EmailJob::RestoreNotice { account, as_of, restored_at: now };
        let job = self.job(Lane::Invitation, &notice, now, now + NOTIFICATION_LIFETIME)?;
        self.backend.enqueue_job(job, now).await
    }

    /// Renders the email about a restore, or returns `None` if its account is disabled, deleted or past its end date.
    async fn render_restore_notice(
        &self,
        account: Key,
        as_of: Timestamp,
        restored_at: Timestamp,
    ) -> Result<Option<Email>, InternalError> {
        let now = self.backend.now();
        let Some(user) = self.backend.get(&tables::account(account)).await? else {
            return Ok(None);
        };
        let Some(account) = user.account.as_ref().filter(|_| !user.is_disabled_or_ended(now)) else { return Ok(None) };
        let render =
            |to| i18n::with_language(account.language, || template::restored(self.sender(), to, as_of, restored_at));
        Ok(address_of(&user)?.map(|address| render(Person::new(&user, address))))
    }

    /// Returns a notification's email so that it can be sent now. If the recipient has had too many notifications of
    /// this kind, adds it to a digest instead, and returns `None`.
    async fn send_now_or_add_to_digest(&self, notification: Notification) -> Result<Option<Email>, InternalError> {
        let now = self.backend.now();
        if !bypasses_digest(notification.kind) {
            let key = tables::notifications(&self.backend.lookup, &notification.email.to, notification.kind);
            if let Count::Over(_) = self.backend.count(&key, &LIMIT_PER_KIND, now).await? {
                self.add_to_digest(&notification, now).await?;
                return Ok(None);
            }
        }
        Ok(Some(notification.email))
    }

    async fn add_to_digest(&self, notification: &Notification, now: Timestamp) -> Result<(), InternalError> {
        let to = &notification.email.to;
        let window = tables::digest_period(&self.backend.lookup, to);
        // The end of the window identifies the period, so that all instances write to the same digest.
        let period_end = match self.backend.count(&window, &DIGEST_WINDOW, now).await? {
            Count::Within(_) => now + DIGEST_PERIOD,
            Count::Over(until) => until,
        };

        let key = tables::digest(&self.backend.lookup, to, period_end, self.backend.settings.holds_emails);
        let expires_at = period_end + NOTIFICATION_LIFETIME;
        let created_at = notification.email.created_at;

        Transaction::new(&self.backend.records, now)
            .run(async |tx| {
                let stored = tx.get(&key).await?;
                if stored.is_none() {
                    let job = EmailJob::Digest { to: to.clone(), period_end };
                    tx.enqueue(self.job(Lane::Notification, &job, period_end, expires_at)?);
                }

                let mut digest = stored.unwrap_or_else(|| Digest::new(to.clone(), created_at));
                digest.add(notification, created_at);
                digest.report_link = match (digest.report_link.take(), &notification.report_link) {
                    (Some(earlier), Some(later)) => Some(report_link::merge(&self.backend, &earlier, later)?),
                    (earlier, later) => earlier.or_else(|| later.clone()),
                };

                tx.put(&key, &digest, Some(expires_at))?;
                Ok(())
            })
            .await
    }

    /// Returns the settings that every email needs for rendering.
    pub fn sender(&self) -> Sender<'_> {
        let settings = &self.backend.settings;
        Sender {
            portal: &settings.name,
            origin: &settings.origin,
            branding: &settings.branding,
            time_zone: &settings.time_zone,
            support: settings.support.as_deref(),
        }
    }

    /// Counts an email against all applicable rate limits.
    ///
    /// # Errors
    /// Fails with [`Refusal::TooManySends`] if a limit is exceeded.
    pub async fn count_send(&self, to: &EmailAddress, network: Network, now: Timestamp) -> Result<()> {
        let counted = self.count_against_limits(self.send_limits(to, Some(network)), now).await;
        if let Err(UseCaseError::Refused(Refusal::TooManySends { limit, .. })) = &counted {
            self.warn_of_limit(*limit, network, now);
        }
        counted
    }

    /// Logs a warning that names the setting with which the operator can raise the limit. Limits that have no setting
    /// are not logged.
    fn warn_of_limit(&self, limit: SendLimit, network: Network, now: Timestamp) {
        let setting = match limit {
            SendLimit::Network | SendLimit::Site => "limits.emails_per_network",
            SendLimit::Portal => "limits.emails_per_hour",
            SendLimit::Address | SendLimit::AddressAndNetwork | SendLimit::AddressAndDevice => return,
        };

        let warned_at = *self.warned_at.lock();
        if warned_at.is_none_or(|at| now < at || at + WARNING_INTERVAL <= now) {
            *self.warned_at.lock() = Some(now);
            tracing::warn!(
                target: "postern::mail",
                setting,
                %network,
                "email rate limit reached: if these requests are legitimate, raise the setting"
            );
        }
    }

    /// Counts a code request from a network that is over its ordinary limit. Such a code is sent only if the address is
    /// *known*, which means that it has an account or an invitation. Requests for unknown addresses are counted in the
    /// same way, so that the limits do not reveal which addresses are known.
    ///
    /// # Errors
    /// Fails with [`Refusal::TooManySends`] if a limit is exceeded.
    pub async fn count_known_address_send(&self, to: &EmailAddress, network: Network, now: Timestamp) -> Result<()> {
        self.count_against_limits(self.known_address_limits(to, network), now).await
    }

    /// Returns the rate limits that [`Self::count_known_address_send`] applies to a network that is over its ordinary
    /// limit. Requests from these networks share a separate counter for the global limit. Otherwise a few networks
    /// could use up the global limit for everybody else.
    pub(crate) fn known_address_limits(&self, to: &EmailAddress, network: Network) -> Vec<Limit> {
        let windows = self.backend.network_windows(network, "known-address-sends", KNOWN_ADDRESSES_PER_NETWORK);
        let mut limits: Vec<Limit> = windows.map(|(key, window)| (SendLimit::Network, key, window)).collect();
        let is_per_address = |(limit, ..): &Limit| matches!(limit, SendLimit::AddressAndNetwork | SendLimit::Address);
        limits.extend(self.send_limits(to, Some(network)).into_iter().filter(is_per_address));
        if let Some((_, window)) = self.global_limit() {
            limits.push((SendLimit::Portal, tables::all_known_address_sends(), window));
        }
        limits
    }

    /// Returns whether a network, or its IPv6 /48, has reached its ordinary limit.
    pub(crate) async fn is_network_over_limit(&self, network: Network, now: Timestamp) -> Result<bool, InternalError> {
        Ok(self.backend.network_limited_until(network, "sends", &self.network_window(), now).await?.is_some())
    }

    fn network_window(&self) -> Window {
        Window::new(self.backend.settings.emails_per_network, HOUR)
    }

    /// Counts an email against the per-device rate limit only. Known devices bypass the shared limits so that an
    /// attacker cannot lock the owner out by exhausting them.
    ///
    /// # Errors
    /// Fails with [`Refusal::TooManySends`] if the device is over its limit.
    pub async fn count_device_send(&self, to: &EmailAddress, device: BrowserId, now: Timestamp) -> Result<()> {
        self.count_against_limits(vec![self.device_limit(to, device)], now).await
    }

    /// Returns the rate limit on emails to `to` that are requested from `device`, a browser that the recipient's
    /// account already knows.
    pub fn device_limit(&self, to: &EmailAddress, device: BrowserId) -> Limit {
        let key = tables::sends_from_device(&self.backend.lookup, to, device);
        (SendLimit::AddressAndDevice, key, PER_ADDRESS_AND_DEVICE)
    }

    /// Returns the rate limits that apply when a service requests an email code for `to`. Each service has its own
    /// counters. `network` is the network of the service's user, not of the service itself.
    pub fn service_limits(
        &self,
        service: ApiKeyId,
        to: &EmailAddress,
        network: Option<Network>,
        is_known_browser: bool,
    ) -> ServiceLimits {
        if self.backend.settings.is_demo {
            return ServiceLimits::default();
        }

        let lookup = &self.backend.lookup;
        let requester = match network {
            _ if is_known_browser => tables::sends_from_known_browsers(lookup, to),
            Some(network) => tables::sends_from_network(lookup, to, network),
            None => tables::sends_to_address(lookup, to),
        };
        let resends = tables::for_service(&tables::resends(&requester), service);

        let mut limits = if is_known_browser {
            vec![(SendLimit::AddressAndDevice, requester, PER_ADDRESS_AND_DEVICE)]
        } else {
            let per_network = self.backend.settings.emails_per_network.max(MIN_SERVICE_CODES_PER_NETWORK);
            self.send_limits_with(to, network, Window::new(per_network, HOUR))
        };
        limits.retain(|(limit, ..)| *limit != SendLimit::Portal);
        for (_, key, _) in &mut limits {
            *key = tables::for_service(key, service);
        }

        // All services together get half of the global limit, because they share the mail provider's quota.
        if !is_known_browser && let Some(half) = self.half_of_global_limit() {
            limits.push((SendLimit::Portal, tables::all_service_sends(), half));
        }

        ServiceLimits { hourly: limits, resends: Some(resends) }
    }

    /// Checks the rate limits for a service's code, without counting the code against them.
    ///
    /// # Errors
    /// Fails with [`Refusal::TooManySends`] or [`Refusal::SendTooSoon`].
    pub async fn check_service_limits(&self, limits: &ServiceLimits, now: Timestamp) -> Result<()> {
        try_join_all(limits.hourly.iter().map(|limit| self.check_limit(limit, now))).await?;

        if let Some(key) = &limits.resends
            && let Some(until) = self.backend.limited_until(key, &RESEND_LIMIT, now).await?
        {
            return Err(Refusal::SendTooSoon { until }.into());
        }
        Ok(())
    }

    async fn check_limit(&self, (limit, key, window): &Limit, now: Timestamp) -> Result<()> {
        match self.backend.limited_until(key, window, now).await? {
            Some(until) => Err(Refusal::TooManySends { until, limit: *limit }.into()),
            None => Ok(()),
        }
    }

    /// Counts an email against each of `limits`, and refuses it at the first limit that is exceeded. The counts are
    /// flushed to disk later, when the email is queued.
    async fn count_against_limits(&self, limits: Vec<Limit>, now: Timestamp) -> Result<()> {
        for (limit, key, window) in limits {
            let count = self.count(&key, &window.deferred(), now).await?;
            count.or_refuse(|until| Refusal::TooManySends { until, limit })?;
        }
        Ok(())
    }

    /// Counts an email against one rate limit. A demo counts nothing, and so reaches no limit.
    async fn count(&self, key: &Key, window: &Window, now: Timestamp) -> Result<Count, InternalError> {
        if self.backend.settings.is_demo {
            return Ok(Count::Within(0));
        }
        self.backend.count(key, window, now).await
    }

    /// Returns the rate limits that apply to this recipient and requesting network.
    pub(crate) fn send_limits(&self, to: &EmailAddress, network: Option<Network>) -> Vec<Limit> {
        self.send_limits_with(to, network, self.network_window())
    }

    fn send_limits_with(&self, to: &EmailAddress, network: Option<Network>, per_network: Window) -> Vec<Limit> {
        let mut limits = Vec::new();
        if let Some(network) = network {
            let limit_kinds = [SendLimit::Network, SendLimit::Site].into_iter();
            let windows = limit_kinds.zip(self.backend.network_windows(network, "sends", per_network));
            limits.extend(windows.map(|(limit, (key, window))| (limit, key, window)));
            let key = tables::sends_from_network(&self.backend.lookup, to, network);
            limits.push((SendLimit::AddressAndNetwork, key, PER_ADDRESS_AND_NETWORK));
        }
        limits.push((SendLimit::Address, tables::sends_to_address(&self.backend.lookup, to), LIMIT_PER_ADDRESS));
        limits.extend(self.global_limit().map(|(key, window)| (SendLimit::Portal, key, window)));
        limits
    }

    /// Returns the key and window of the global email rate limit, if one is configured.
    fn global_limit(&self) -> Option<(Key, Window)> {
        let limit = self.backend.settings.emails_per_hour?;
        Some((tables::all_sends(), Window::new(limit, HOUR)))
    }

    /// Returns the hourly limit for a lane of bulk emails, such as invitations, or `None` for any other lane.
    ///
    /// Bulk emails have their own counter, so that they cannot use up the limit for codes. They get only half of the
    /// global limit, so that they do not use up the mail provider's quota either.
    fn bulk_limit(&self, lane: Lane) -> Option<(Key, Window)> {
        let window = self.half_of_global_limit().filter(|_| lane == Lane::Invitation)?;
        Some((tables::all_bulk_sends(), window))
    }

    fn half_of_global_limit(&self) -> Option<Window> {
        self.backend.settings.emails_per_hour.map(|limit| Window::new(limit.div_ceil(2), HOUR))
    }

    /// Counts an invitation or a reminder against the limit of its recipient's mailbox, as part of `tx`. The commit
    /// conflicts if the limit has been reached. A transaction may count each mailbox only once.
    pub fn count_invitation(&self, tx: &mut Transaction<'_>, to: &EmailAddress) {
        if !self.backend.settings.is_demo {
            tx.count(tables::invitation_sends(&self.backend.lookup, to), INVITATIONS_PER_MAILBOX);
        }
    }

    /// Returns when the mailbox `to` can next get an invitation or a reminder, or `None` if it can get one now.
    /// `planned` is the number of invitations and reminders that are about to be sent to the mailbox, and have not been
    /// counted yet.
    pub async fn next_invitation_at(
        &self,
        to: &EmailAddress,
        planned: u32,
    ) -> Result<Option<Timestamp>, InternalError> {
        let key = tables::invitation_sends(&self.backend.lookup, to);
        let window = Window { limit: INVITATIONS_PER_MAILBOX.limit.saturating_sub(planned), ..INVITATIONS_PER_MAILBOX };
        self.backend.limited_until(&key, &window, self.backend.now()).await
    }

    /// Returns when the hourly limit next allows an email from this lane to be delivered, or `None` if it allows one
    /// now. Only bulk emails ever have to wait. Codes are counted when they are requested, and notifications have no
    /// hourly limit.
    pub async fn next_delivery_at(&self, lane: Lane) -> Result<Option<Timestamp>, InternalError> {
        let Some((key, window)) = self.bulk_limit(lane) else { return Ok(None) };
        self.backend.limited_until(&key, &window, self.backend.now()).await
    }

    /// Returns when the mail server last accepted an email, to the minute. Returns `None` if it has accepted none in
    /// the last 24 hours.
    ///
    /// # Errors
    /// Fails if the store cannot be read. An unreadable record is logged and treated as missing.
    pub async fn last_sent_at(&self) -> Result<Option<Timestamp>, InternalError> {
        InternalError::skip_unreadable(self.backend.get(&tables::last_sent()).await)
    }

    /// Notes that the mail server has accepted an email.
    pub async fn record_sent(&self) -> Result<(), InternalError> {
        let recorded_at = *self.recorded_at.lock();
        let now = self.backend.now();
        if recorded_at.is_none_or(|at| now < at || at + LAST_SENT_PRECISION <= now) {
            self.backend.put(&tables::last_sent(), &now, Some(LAST_SENT_LIFETIME)).await?;
            *self.recorded_at.lock() = Some(now);
        }
        Ok(())
    }

    /// Counts a delivered email against the hourly limit for bulk emails, such as invitations. Does nothing for the
    /// other lanes.
    pub async fn count_delivery(&self, lane: Lane) -> Result<(), InternalError> {
        if let Some((key, window)) = self.bulk_limit(lane) {
            self.count(&key, &window, self.backend.now()).await?;
        }
        Ok(())
    }
}

/// Returns whether this event kind is always emailed immediately rather than batched into a digest.
const fn bypasses_digest(kind: EventKind) -> bool {
    matches!(
        kind,
        EventKind::AccountMade
            | EventKind::AddressChanged
            | EventKind::AddressReplaced
            | EventKind::AddressRestored
            | EventKind::Deleted
    )
}
