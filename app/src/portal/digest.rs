//! Limits the number of notifications for one address. The first three of a kind within ten minutes are sent at once.
//! Further ones are held back and reported together in one email, a digest, so that repeated events cannot flood the
//! owner's mailbox.

use std::time::Duration;

use serde::{Deserialize, Serialize};

use super::{InternalError, Portal};
use crate::letter::{self, Notification, Repeated};
use crate::words::language;
use postern_core::model::{EventKind, Language, Letter, MailAddress, SessionHandle, Timestamp};
use postern_core::port::{Count, Key, Lane, NewJob, SideEffects, Window};
use postern_core::rules::limits::NOTIFICATION_LIFETIME;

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

    fn add(&mut self, piece: &Notification, now: Timestamp) {
        (self.since, self.until) = (self.since.min(now), self.until.max(now));
        match self.counts.iter_mut().find(|(what, _)| *what == piece.what) {
            Some((_, count)) => *count = count.saturating_add(1),
            None => self.counts.push((piece.what, 1)),
        }
        if !self.networks.contains(&piece.network) {
            if self.networks.len() < NETWORKS {
                self.networks.push(piece.network.clone());
            } else {
                self.has_more_networks = true;
            }
        }
        self.asked_by = piece.letter.asked_by;
        self.language = piece.language;
    }
}

/// A job of the queue that sends a digest.
#[derive(Serialize, Deserialize)]
struct DigestJob {
    slot: String,
    period_ends: Timestamp,
}

fn queue() -> Key {
    Key::new("letters", "digest")
}

fn place(slot: &str, period_ends: Timestamp) -> Key {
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

impl Portal {
    /// Queues a notification, or adds it to the digest if too many of its kind were sent.
    pub(super) async fn queue_notification(&self, piece: &Notification, now: Timestamp) -> Result<(), InternalError> {
        let slot = self.backend.lookup.name("address", &piece.letter.to.lookup_form());
        if !is_never_held_back(piece.what) {
            let kind = Key::new(&slot, format_args!("news/{}", piece.what));
            if let Count::Over(_) = self.backend.store.count(&kind, &PER_KIND, now).await? {
                return self.hold_back(slot, piece, now).await;
            }
        }
        self.post(Lane::Bulk, &piece.letter).await
    }

    async fn hold_back(&self, slot: String, piece: &Notification, now: Timestamp) -> Result<(), InternalError> {
        let periods = Key::new(&slot, "digests");
        // The end of the window identifies the period, so that all instances write to the same digest.
        let period_ends = match self.backend.store.count(&periods, &PERIODS, now).await? {
            Count::Within(_) => now + PERIOD,
            Count::Over(until) => until,
        };
        let key = place(&slot, period_ends);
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
                Digest::new(piece.letter.to.clone(), now)
            };
            digest.add(piece, now);
            digest.link = match (digest.link.take(), &piece.link) {
                (Some(earlier), Some(later)) => Some(self.merge_report_links(&earlier, later)?),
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
        let value = self.backend.records.seal(&queue(), &DigestJob { slot, period_ends })?;
        Ok(self.backend.store.enqueue(NewJob { lane: Lane::Bulk, value, due: period_ends, ends }, now).await?)
    }

    /// Returns the digest that a job sends; `None` if it has expired. Every attempt returns the same email.
    pub(super) async fn write_digest(&self, sealed: &[u8]) -> Result<Option<Letter>, InternalError> {
        let DigestJob { slot, period_ends } = self.backend.records.open(&queue(), sealed)?;
        let now = self.backend.clock.now();
        let Some((digest, _)) = self.backend.records.load::<Digest>(&place(&slot, period_ends), now).await? else {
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
        let write = || letter::digest(self.letter_sender(), digest.to.clone(), &repeated, digest.asked_by);
        Ok(Some(language::write_in(digest.language, write)))
    }
}
