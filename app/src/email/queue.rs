//! The queue of outgoing emails, which the server's mail worker delivers, and their rate limits.
//!
//! Only three notifications of one kind are sent to an address within ten minutes. Further ones are combined into
//! a digest, so that repeated events cannot flood a mailbox.

use std::sync::Arc;
use std::time::Duration;

use serde::{Deserialize, Serialize};

use super::notification::{Digest, Notification};
use super::outbox::DemoOutbox;
use super::template::{self, Sender};
use crate::backend::Backend;
use crate::i18n;
use postern_core::engine::{InternalError, Result};
use postern_core::factor::email_code::address_of;
use postern_core::model::{DeviceId, Email, EmailAddress, EventKind, Network, Refusal, SendLimit, Timestamp, User};
use postern_core::port::{Count, Key, Lane, LeasedJob, NewJob, SideEffects, Window};
use postern_core::rules::limits::NOTIFICATION_LIFETIME;

/// How long an email stays in the queue after it has expired, so that the worker still finds, counts and drops it.
const EXPIRY_GRACE: Duration = Duration::from_hours(24);

/// Limit on notifications of one kind to one address. Further ones go into a digest.
const LIMIT_PER_KIND: Window = Window { limit: 3, span: DIGEST_PERIOD };

/// The first deferred notification opens a digest period. Each period produces one digest.
const DIGEST_WINDOW: Window = Window { limit: 1, span: DIGEST_PERIOD };

const DIGEST_PERIOD: Duration = Duration::from_mins(10);

const HOUR: Duration = Duration::from_hours(1);
const PER_ADDRESS_AND_NETWORK: Window = Window { limit: 5, span: HOUR };
const PER_ADDRESS_AND_DEVICE: Window = Window { limit: 5, span: HOUR };
const LIMIT_PER_ADDRESS: Window = Window { limit: 20, span: HOUR };

/// How many more codes a network may request for accounts and invited addresses, once it has reached its ordinary
/// limit.
const INVITEES_PER_NETWORK: Window = Window { limit: 1_000, span: HOUR };

/// A rate limit's kind, counter key and window.
pub(crate) type Limit = (SendLimit, Key, Window);

/// Queued job that sends a digest email.
#[derive(Serialize, Deserialize)]
struct DigestJob {
    slot: String,
    period_end: Timestamp,
}

/// Queued job that tells an account's owner about a restore.
#[derive(Serialize, Deserialize)]
struct RestoreNoticeJob {
    account: Key,
    /// The time of the backup.
    as_of: Timestamp,
    restored_at: Timestamp,
}

/// Queues outgoing emails and enforces their rate limits.
#[derive(Clone)]
pub struct EmailQueue {
    backend: Arc<Backend>,
    on_email_queued: Arc<dyn Fn() + Send + Sync>,
}

impl EmailQueue {
    pub(crate) fn new(backend: Arc<Backend>, on_email_queued: Arc<dyn Fn() + Send + Sync>) -> Self {
        Self { backend, on_email_queued }
    }

    /// Queues an email. Does not depend on the mail server.
    pub(crate) async fn enqueue(&self, lane: Lane, email: &Email) -> Result<(), InternalError> {
        // The demo bypasses the queue, so that the page after the form already shows the email.
        if let Some(session) = email.requested_by.filter(|_| self.backend.settings.is_demo) {
            return DemoOutbox::new(Arc::clone(&self.backend)).deliver(session, email).await;
        }
        let value = self.backend.records.seal(&email_job_key(), email)?;
        let job = NewJob { lane, value, due: email.created_at, expires_at: email.expires_at + EXPIRY_GRACE };
        self.backend.store.enqueue(job, email.created_at).await?;
        (self.on_email_queued)();
        Ok(())
    }

    /// Decrypts a queued job and returns its email, or `None` if the job is obsolete.
    ///
    /// # Errors
    ///
    /// Fails if the store is unavailable or the job cannot be decrypted.
    pub async fn open_job(&self, job: &LeasedJob) -> Result<Option<Email>, InternalError> {
        let records = &self.backend.records;
        match (records.open(&email_job_key(), &job.value), job.id.lane) {
            (Err(InternalError::Unreadable { .. }), Lane::Bulk) => {
                match records.open(&restore_notice_job_key(), &job.value) {
                    Ok(notice) => self.render_restore_notice(notice).await,
                    Err(_) => self.render_digest(&job.value).await,
                }
            }
            (email, _) => email.map(Some),
        }
    }

    /// Queues an email about a restore for the account with this key. `as_of` is the time of the backup.
    ///
    /// The recipient is looked up at delivery. A restore undoes later changes, and the operator repeats them before
    /// starting the server: somebody who has left must not be invited to sign in again.
    pub(crate) async fn enqueue_restore_notice(
        &self,
        account: Key,
        as_of: Timestamp,
        now: Timestamp,
    ) -> Result<(), InternalError> {
        let notice = RestoreNoticeJob { account, as_of, restored_at: now };
        let value = self.backend.records.seal(&restore_notice_job_key(), &notice)?;
        let job = NewJob { lane: Lane::Bulk, value, due: now, expires_at: now + NOTIFICATION_LIFETIME + EXPIRY_GRACE };
        Ok(self.backend.store.enqueue(job, now).await?)
    }

    /// Renders the email about a restore, or returns `None` if its account is disabled or deleted.
    async fn render_restore_notice(&self, notice: RestoreNoticeJob) -> Result<Option<Email>, InternalError> {
        let RestoreNoticeJob { account, as_of, restored_at } = notice;
        let Some((user, _)) = self.backend.records.load::<User>(&account, self.backend.now()).await? else {
            return Ok(None);
        };
        let Some(account) = user.account.as_ref().filter(|_| !user.is_disabled()) else { return Ok(None) };
        let render =
            |to| i18n::with_language(account.language, || template::restored(self.sender(), to, as_of, restored_at));
        Ok(address_of(&user)?.map(render))
    }

    /// Queues a notification, or adds it to the digest if too many of its kind were sent. `merge_links` combines
    /// two report links into one.
    pub(crate) async fn enqueue_notification(
        &self,
        notification: &Notification,
        merge_links: impl Fn(&str, &str) -> Result<String, InternalError>,
        now: Timestamp,
    ) -> Result<(), InternalError> {
        let slot = self.backend.lookup.name("address", &notification.email.to.normalized());
        if !bypasses_digest(notification.kind) {
            let key = Key::new(&slot, format_args!("news/{}", notification.kind));
            if let Count::Over(_) = self.backend.store.count(&key, &LIMIT_PER_KIND, now).await? {
                return self.add_to_digest(slot, notification, merge_links, now).await;
            }
        }
        self.enqueue(Lane::Bulk, &notification.email).await
    }

    async fn add_to_digest(
        &self,
        slot: String,
        notification: &Notification,
        merge_links: impl Fn(&str, &str) -> Result<String, InternalError>,
        now: Timestamp,
    ) -> Result<(), InternalError> {
        let window_key = Key::new(&slot, "digests");
        // The end of the window identifies the period, so that all instances write to the same digest.
        let period_end = match self.backend.store.count(&window_key, &DIGEST_WINDOW, now).await? {
            Count::Within(_) => now + DIGEST_PERIOD,
            Count::Over(until) => until,
        };
        let key = digest_key(&slot, period_end);
        let expires_at = period_end + NOTIFICATION_LIFETIME;
        let mut update = self.backend.records.update(&key, now);
        loop {
            let mut digest = if let Some(digest) = update.load::<Digest>().await? {
                digest
            } else {
                // The job is queued before the record is written: if the store fails in between, the next notification
                // queues it again. Two concurrent notifications may both queue it, and the digest may then be sent
                // twice.
                self.queue_digest(slot.clone(), period_end, expires_at, now).await?;
                Digest::new(notification.email.to.clone(), now)
            };
            digest.add(notification, now);
            digest.report_link = match (digest.report_link.take(), &notification.report_link) {
                (Some(earlier), Some(later)) => Some(merge_links(&earlier, later)?),
                (earlier, later) => earlier.or_else(|| later.clone()),
            };
            if update.write(&digest, Some(expires_at), SideEffects::default()).await?.is_some() {
                return Ok(());
            }
        }
    }

    async fn queue_digest(
        &self,
        slot: String,
        period_end: Timestamp,
        expires_at: Timestamp,
        now: Timestamp,
    ) -> Result<(), InternalError> {
        let value = self.backend.records.seal(&digest_job_key(), &DigestJob { slot, period_end })?;
        Ok(self.backend.store.enqueue(NewJob { lane: Lane::Bulk, value, due: period_end, expires_at }, now).await?)
    }

    /// Renders a digest job's email, or returns `None` if it has expired. Retries produce the same email.
    async fn render_digest(&self, ciphertext: &[u8]) -> Result<Option<Email>, InternalError> {
        let DigestJob { slot, period_end } = self.backend.records.open(&digest_job_key(), ciphertext)?;
        let now = self.backend.now();
        let digest = self.backend.records.load::<Digest>(&digest_key(&slot, period_end), now).await?;
        Ok(digest.map(|(digest, _)| digest.render(self.sender(), period_end)))
    }

    pub(crate) fn sender(&self) -> Sender<'_> {
        let settings = &self.backend.settings;
        Sender { portal: &settings.name, origin: &settings.origin, branding: &settings.branding }
    }

    /// Counts an email against all applicable rate limits. Fails with [`Refusal::TooManySends`] if any is exceeded.
    pub(crate) async fn count_send(&self, to: &EmailAddress, network: Network, now: Timestamp) -> Result<()> {
        self.count_against_limits(self.send_limits(to, Some(network)), now).await
    }

    /// Counts a request from a network that is over its limit, and whose email is sent only if the address is invited.
    /// All addresses are counted alike, so that the limits do not reveal which ones are.
    pub(crate) async fn count_known_address_send(
        &self,
        to: &EmailAddress,
        network: Network,
        now: Timestamp,
    ) -> Result<()> {
        self.count_against_limits(self.invitee_limits(to, network), now).await
    }

    /// Returns the rate limits of [`Self::count_known_address_send`]. The global limit has a separate counter here, because a
    /// few networks could otherwise use up everybody's emails.
    pub(crate) fn invitee_limits(&self, to: &EmailAddress, network: Network) -> Vec<Limit> {
        let windows = self.backend.network_windows(network, "invitee-sends", INVITEES_PER_NETWORK);
        let mut limits: Vec<Limit> = windows.map(|(key, window)| (SendLimit::Network, key, window)).collect();
        let is_per_address = |(limit, ..): &Limit| matches!(limit, SendLimit::AddressAndNetwork | SendLimit::Address);
        limits.extend(self.send_limits(to, Some(network)).into_iter().filter(is_per_address));
        if let Some((_, window)) = self.global_limit() {
            limits.push((SendLimit::Portal, Key::new("letters", "invitee-sends"), window));
        }
        limits
    }

    /// Returns whether a network, or its IPv6 /48, has reached its ordinary limit.
    pub(crate) async fn is_network_over_limit(&self, network: Network, now: Timestamp) -> Result<bool, InternalError> {
        Ok(self.backend.network_limited_until(network, "sends", &self.network_window(), now).await?.is_some())
    }

    fn network_window(&self) -> Window {
        Window { limit: self.backend.settings.emails_per_network, span: HOUR }
    }

    /// Counts an email against the per-device rate limit only. Known devices bypass the shared limits so that an
    /// attacker cannot lock the owner out by exhausting them.
    pub(crate) async fn count_device_send(&self, to: &EmailAddress, device: DeviceId, now: Timestamp) -> Result<()> {
        let slot = self.backend.lookup.name("address and device", &format!("{} {device}", to.without_subaddress()));
        let limit = (SendLimit::AddressAndDevice, Key::new(slot, "sends"), PER_ADDRESS_AND_DEVICE);
        self.count_against_limits(vec![limit], now).await
    }

    async fn count_against_limits(&self, limits: Vec<Limit>, now: Timestamp) -> Result<()> {
        for (limit, key, window) in limits {
            if let Count::Over(until) = self.backend.store.count(&key, &window, now).await? {
                return Err(Refusal::TooManySends { until, limit }.into());
            }
        }
        Ok(())
    }

    /// Returns the rate limits that apply to this recipient and requesting network.
    pub(crate) fn send_limits(&self, to: &EmailAddress, network: Option<Network>) -> Vec<Limit> {
        let mut limits = Vec::new();
        if let Some(network) = network {
            let limit_kinds = [SendLimit::Network, SendLimit::Site].into_iter();
            let windows = limit_kinds.zip(self.backend.network_windows(network, "sends", self.network_window()));
            limits.extend(windows.map(|(limit, (key, window))| (limit, key, window)));
            let pair_slot = self.address_and_network_slot(to, network);
            limits.push((SendLimit::AddressAndNetwork, Key::new(pair_slot, "sends"), PER_ADDRESS_AND_NETWORK));
        }
        let address = self.backend.lookup.name("address", &to.without_subaddress());
        limits.push((SendLimit::Address, Key::new(address, "sends"), LIMIT_PER_ADDRESS));
        limits.extend(self.global_limit().map(|(key, window)| (SendLimit::Portal, key, window)));
        limits
    }

    /// Returns the store slot for the per-recipient, per-network rate limit.
    pub(crate) fn address_and_network_slot(&self, to: &EmailAddress, network: Network) -> String {
        self.backend.lookup.name("address and network", &format!("{} {network}", to.without_subaddress()))
    }

    /// Returns the key and window of the global email rate limit, if one is configured.
    fn global_limit(&self) -> Option<(Key, Window)> {
        let limit = self.backend.settings.emails_per_hour?;
        Some((Key::new("letters", "sends"), Window { limit, span: HOUR }))
    }

    /// Returns when the global rate limit next allows a bulk email, or `None` if it does now. User-requested emails are
    /// limited at request time instead.
    ///
    /// # Errors
    ///
    /// Fails if the store is unavailable.
    pub async fn next_bulk_email_at(&self) -> Result<Option<Timestamp>, InternalError> {
        let Some((key, window)) = self.global_limit() else { return Ok(None) };
        Ok(self.backend.store.full_until(&key, &window, self.backend.now()).await?)
    }

    /// Counts a bulk email that was sent.
    ///
    /// # Errors
    ///
    /// Fails if the store is unavailable.
    pub async fn count_bulk(&self) -> Result<(), InternalError> {
        if let Some((key, window)) = self.global_limit() {
            self.backend.store.count(&key, &window, self.backend.now()).await?;
        }
        Ok(())
    }
}

fn email_job_key() -> Key {
    Key::new("letters", "letter")
}

fn digest_job_key() -> Key {
    Key::new("letters", "digest")
}

fn restore_notice_job_key() -> Key {
    Key::new("letters", "restore-notice")
}

fn digest_key(slot: &str, period_end: Timestamp) -> Key {
    Key::new(slot, format_args!("digest/{}", period_end.as_millis()))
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
