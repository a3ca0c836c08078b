//! The queue of outgoing emails, which the server's mail worker delivers.
//!
//! Only three notifications of one kind are sent to an address within ten minutes. Further ones are combined into
//! a digest, so that repeated events cannot flood a mailbox.

use std::sync::Arc;
use std::time::Duration;

use serde::{Deserialize, Serialize};

use crate::backend::Backend;
use crate::i18n;
use crate::letter::{self, Notification, Repeated};
use postern_core::engine::InternalError;
use postern_core::model::{EventKind, Language, Letter, MailAddress, SessionHandle, Timestamp};
use postern_core::port::{Count, Key, Lane, LeasedJob, NewJob, SideEffects, Window};
use postern_core::rules::limits::NOTIFICATION_LIFETIME;

/// How long an email stays in the queue after it has expired, so that the worker still finds, counts and drops it.
const KEPT_BEYOND: Duration = Duration::from_hours(24);

/// How many notifications of one kind are sent to one address at once.
const PER_KIND: Window = Window { limit: 3, span: PERIOD };

/// Begins a period with the first notification that is held back. One digest reports all of a period.
const PERIODS: Window = Window { limit: 1, span: PERIOD };

const PERIOD: Duration = Duration::from_mins(10);

/// The maximum number of networks that a digest names. If there were more, it says so.
const NETWORKS: usize = 5;

/// The notifications that were held back for one address in one period. Its size is bounded by the number of kinds of
/// event.
#[derive(Serialize, Deserialize)]
struct Digest {
    to: MailAddress,
    since: Timestamp,
    until: Timestamp,
    counts: Vec<(EventKind, u32)>,
    networks: Vec<String>,
    has_more_networks: bool,
    /// The link "This wasn't me" that covers all of the notifications.
    link: Option<String>,
    /// The session that caused the newest notification.
    asked_by: Option<SessionHandle>,
    /// The language of the account.
    #[serde(default)]
    language: Language,
}

impl Digest {
    const fn new(to: MailAddress, now: Timestamp) -> Self {
        Self {
            to,
            since: now,
            until: now,
            counts: Vec::new(),
            networks: Vec::new(),
            has_more_networks: false,
            link: None,
            asked_by: None,
            language: Language::English,
        }
    }

    fn add(&mut self, notification: &Notification, now: Timestamp) {
        (self.since, self.until) = (self.since.min(now), self.until.max(now));
        match self.counts.iter_mut().find(|(what, _)| *what == notification.what) {
            Some((_, count)) => *count = count.saturating_add(1),
            None => self.counts.push((notification.what, 1)),
        }
        if !self.networks.contains(&notification.network) {
            if self.networks.len() < NETWORKS {
                self.networks.push(notification.network.clone());
            } else {
                self.has_more_networks = true;
            }
        }
        self.asked_by = notification.letter.asked_by;
        self.language = notification.language;
    }
}

/// A job of the queue that sends a digest.
#[derive(Serialize, Deserialize)]
struct DigestJob {
    slot: String,
    period_ends: Timestamp,
}

/// Queues outgoing emails and enforces their rate limits.
#[derive(Clone)]
pub struct EmailQueue {
    pub(super) backend: Arc<Backend>,
    pub(super) on_email_queued: Arc<dyn Fn() + Send + Sync>,
}

impl EmailQueue {
    pub(crate) fn new(backend: Arc<Backend>, on_email_queued: Arc<dyn Fn() + Send + Sync>) -> Self {
        Self { backend, on_email_queued }
    }

    /// Queues an email. Does not depend on the mail server.
    pub(crate) async fn enqueue(&self, lane: Lane, letter: &Letter) -> Result<(), InternalError> {
        let value = self.backend.records.seal(&email_job_key(), letter)?;
        let job = NewJob { lane, value, due: letter.written_at, ends: letter.ends + KEPT_BEYOND };
        self.backend.store.enqueue(job, letter.written_at).await?;
        (self.on_email_queued)();
        Ok(())
    }

    /// Returns the email of a queued job; `None` if it is a digest that has expired. Jobs of the bulk lane are emails
    /// or digests.
    pub async fn open_job(&self, job: &LeasedJob) -> Result<Option<Letter>, InternalError> {
        match (self.backend.records.open(&email_job_key(), &job.value), job.id.lane) {
            (Err(InternalError::Unreadable { .. }), Lane::Bulk) => self.render_digest(&job.value).await,
            (letter, _) => letter.map(Some),
        }
    }

    /// Queues a notification, or adds it to the digest if too many of its kind were sent. `merge_links` combines
    /// two report links into one.
    pub(crate) async fn enqueue_notification(
        &self,
        notification: &Notification,
        merge_links: impl Fn(&str, &str) -> Result<String, InternalError>,
        now: Timestamp,
    ) -> Result<(), InternalError> {
        let slot = self.backend.lookup.name("address", &notification.letter.to.lookup_form());
        if !is_never_held_back(notification.what) {
            let kind = Key::new(&slot, format_args!("news/{}", notification.what));
            if let Count::Over(_) = self.backend.store.count(&kind, &PER_KIND, now).await? {
                return self.add_to_digest(slot, notification, merge_links, now).await;
            }
        }
        self.enqueue(Lane::Bulk, &notification.letter).await
    }

    async fn add_to_digest(
        &self,
        slot: String,
        notification: &Notification,
        merge_links: impl Fn(&str, &str) -> Result<String, InternalError>,
        now: Timestamp,
    ) -> Result<(), InternalError> {
        let periods = Key::new(&slot, "digests");
        // The end of the window identifies the period, so that all instances write to the same digest.
        let period_ends = match self.backend.store.count(&periods, &PERIODS, now).await? {
            Count::Within(_) => now + PERIOD,
            Count::Over(until) => until,
        };
        let key = digest_key(&slot, period_ends);
        let ends = period_ends + NOTIFICATION_LIFETIME;
        let mut update = self.backend.records.update(&key, now);
        loop {
            let mut digest = if let Some(digest) = update.load::<Digest>().await? {
                digest
            } else {
                // The job is queued before the record is written: if the store fails in between, the next notification
                // queues it again. Two concurrent notifications may both queue it, and the digest may then be sent
                // twice.
                self.queue_digest(slot.clone(), period_ends, ends, now).await?;
                Digest::new(notification.letter.to.clone(), now)
            };
            digest.add(notification, now);
            digest.link = match (digest.link.take(), &notification.link) {
                (Some(earlier), Some(later)) => Some(merge_links(&earlier, later)?),
                (earlier, later) => earlier.or_else(|| later.clone()),
            };
            if update.write(&digest, Some(ends), SideEffects::default()).await?.is_some() {
                return Ok(());
            }
        }
    }

    async fn queue_digest(
        &self,
        slot: String,
        period_ends: Timestamp,
        ends: Timestamp,
        now: Timestamp,
    ) -> Result<(), InternalError> {
        let value = self.backend.records.seal(&digest_job_key(), &DigestJob { slot, period_ends })?;
        Ok(self.backend.store.enqueue(NewJob { lane: Lane::Bulk, value, due: period_ends, ends }, now).await?)
    }

    /// Returns the digest that a job sends; `None` if it has expired. Every attempt returns the same email.
    async fn render_digest(&self, sealed: &[u8]) -> Result<Option<Letter>, InternalError> {
        let DigestJob { slot, period_ends } = self.backend.records.open(&digest_job_key(), sealed)?;
        let now = self.backend.now();
        let Some((digest, _)) = self.backend.records.load::<Digest>(&digest_key(&slot, period_ends), now).await? else {
            return Ok(None);
        };
        let repeated = Repeated {
            counts: &digest.counts,
            since: digest.since,
            until: digest.until,
            written_at: period_ends,
            networks: &digest.networks,
            has_more_networks: digest.has_more_networks,
            link: digest.link.as_deref(),
        };
        let write = || letter::digest(self.sender(), digest.to.clone(), &repeated, digest.asked_by);
        Ok(Some(i18n::write_in(digest.language, write)))
    }

    pub(crate) fn sender(&self) -> letter::LetterSender<'_> {
        letter::LetterSender { portal: &self.backend.settings.name, origin: &self.backend.settings.origin }
    }
}

fn email_job_key() -> Key {
    Key::new("letters", "letter")
}

fn digest_job_key() -> Key {
    Key::new("letters", "digest")
}

fn digest_key(slot: &str, period_ends: Timestamp) -> Key {
    Key::new(slot, format_args!("digest/{}", period_ends.as_millis()))
}

/// Returns whether a notification is always sent at once: for events that need an email code, for a restored address,
/// and for a deleted account.
const fn is_never_held_back(what: EventKind) -> bool {
    matches!(
        what,
        EventKind::AccountMade
            | EventKind::AddressChanged
            | EventKind::AddressReplaced
            | EventKind::AddressRestored
            | EventKind::Deleted
    )
}
