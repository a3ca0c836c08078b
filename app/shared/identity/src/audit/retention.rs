//! Drops the oldest segments of the audit log when they are older than `audit.retention`, when the log exceeds
//! `audit.max_bytes`, or when the log would otherwise fill Redis.

use std::time::Duration;

use postern_core::engine::{InternalError, RecordKey, Transaction};
use postern_core::port::{Expect, Order, StoreError, StoreMemory};
use serde::{Deserialize, Serialize};
use strum::IntoEnumIterator as _;

use super::chain::{Class, Head, Segment};
use super::detail::dropped_events;
use super::event::{Action, Actor, first_id_at};
use super::log::AuditLog;
use super::tables;

/// How many of the oldest segments of each chain one round looks at.
const SEGMENTS_PER_READ: usize = 64;

/// A round of pruning stops once it has selected this many segments for deletion.
const SEGMENTS_PER_COMMIT: usize = 500;

/// How long expired events may accumulate before they are deleted. Readers do not see them in the meantime.
const EXPIRY_DELAY: Duration = Duration::from_hours(1);

/// If `audit.max_bytes` is `auto`, the limit of the log is at least this many bytes, however small the store is.
const MIN_AUTOMATIC_BYTES: u64 = 256 << 20;

/// Admins are warned when the log reaches this percentage of a limit.
const WARNING_PERCENT: u64 = 80;

/// When a class of events exceeds its share of the space, old events are dropped until the class takes this percentage
/// of its share. The margin means that the class does not need pruning again at once.
const SHRINK_PERCENT: u64 = 90;

/// The log drops old events to keep the store's memory use below this percentage.
const MEMORY_TARGET_PERCENT: u64 = 80;

/// The percentage of the store's memory that the log may always use, no matter how much other data there is.
const MEMORY_RESERVED_PERCENT: u64 = 25;

/// If a store refuses a write while it uses at least this percentage of its memory, it is treated as full.
const MEMORY_FULL_PERCENT: u64 = 95;

/// The size of the log, in bytes.
#[derive(Clone, Copy, Debug, Default, Serialize, Deserialize)]
pub struct Usage {
    /// The size of all events together.
    pub bytes: u64,
    /// The size of the events that record changes by admins and the directory.
    pub change_bytes: u64,
    /// The size of the events that record people's changes to their own accounts.
    pub self_service_bytes: u64,
    /// The size of failed attempts, and of the other events that somebody can cause without an account.
    pub anonymous_bytes: u64,
    /// The setting `audit.max_bytes`, or the size that `auto` currently stands for.
    pub max_bytes: u64,
}

/// How many bytes the audit log may take at the moment, given `audit.max_bytes` and the store's free memory.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Limit {
    bytes: u64,
    is_store_full: bool,
}

impl Usage {
    /// Works out how large the audit log may be, given how much `memory` the store uses and may use.
    ///
    /// Measure `memory` after measuring this `Usage`, and not before. Otherwise, events that were dropped between the
    /// two measurements would be mistaken for other data.
    pub fn limit(&self, memory: Option<StoreMemory>) -> Limit {
        let Some(StoreMemory { used, max }) = memory else {
            return Limit { bytes: self.max_bytes, is_store_full: false };
        };
        let bytes = self.allowed_bytes(memory);
        let is_store_full = used >= percent(max, MEMORY_FULL_PERCENT);
        // If other data has filled the store, dropping events would not free enough memory to help, so keep them all.
        let is_futile = used >= max && used.saturating_sub(self.bytes) + bytes >= max;
        Limit { bytes: if is_futile { u64::MAX } else { bytes }, is_store_full }
    }

    /// Returns a warning for admins if events are being dropped for lack of space, or soon will be.
    pub fn warning(&self, memory: Option<StoreMemory>) -> Option<String> {
        let setting = if self.is_limited_by_store(memory) { "the maxmemory of Redis" } else { "audit.max_bytes" };
        let (what, bytes, limit) =
            self.parts(memory).into_iter().find(|(_, bytes, max)| *bytes >= percent(*max, WARNING_PERCENT))?;
        Some(format!(
            "{what} take {bytes} of the {limit} bytes at which the oldest are dropped; export them, or raise {setting}"
        ))
    }

    /// Returns how close the log is to dropping events for lack of space, from 0 to 100.
    pub fn percent_used(&self, memory: Option<StoreMemory>) -> u64 {
        let percentages = self.parts(memory).map(|(_, bytes, limit)| 100 * bytes / limit.max(1));
        percentages.into_iter().fold(0, u64::max).min(100)
    }

    /// Returns whether the memory of the store leaves the log less space than `audit.max_bytes` does.
    pub fn is_limited_by_store(&self, memory: Option<StoreMemory>) -> bool {
        self.allowed_bytes(memory) < self.max_bytes
    }

    /// Returns the name, the size and the limit of each part of the log that can fill up.
    fn parts(&self, memory: Option<StoreMemory>) -> [(&'static str, u64, u64); 4] {
        let shares = Shares::of(self.allowed_bytes(memory));
        [
            ("events", self.bytes.saturating_sub(self.anonymous_bytes), shares.authenticated),
            ("administrative actions", self.change_bytes, shares.changes),
            ("people's changes to their own accounts", self.self_service_bytes, shares.self_service),
            ("failed attempts and other anonymous events", self.anonymous_bytes, shares.anonymous),
        ]
    }

    fn allowed_bytes(&self, memory: Option<StoreMemory>) -> u64 {
        let Some(StoreMemory { used, max }) = memory else { return self.max_bytes };
        let room = percent(max, MEMORY_TARGET_PERCENT).saturating_sub(used.saturating_sub(self.bytes));
        room.max(percent(max, MEMORY_RESERVED_PERCENT)).min(self.max_bytes)
    }
}

impl Limit {
    /// Returns whether the store is out of memory, or nearly so.
    pub const fn is_store_full(&self) -> bool {
        self.is_store_full
    }

    /// Returns how many bytes a class may take.
    fn share(&self, class: Class, head: &Head) -> u64 {
        let shares = Shares::of(self.bytes);
        match class {
            Class::Changes => shares.changes,
            Class::SelfService => shares.self_service,
            Class::Anonymous => shares.anonymous,
            Class::Activity => {
                let changes = head.bytes(Class::Changes).min(shares.changes);
                let self_service = head.bytes(Class::SelfService).min(shares.self_service);
                shares.authenticated - changes - self_service
            }
        }
    }
}

/// How the audit log's space is divided among the classes of events, in bytes.
struct Shares {
    /// The share of the anonymous class. Other classes never borrow its unused space. If they did, a stranger could
    /// push their events out of that space by causing anonymous events.
    anonymous: u64,
    /// The share of all other classes together. The activity class gets whatever `changes` and `self_service` leave
    /// unused.
    authenticated: u64,
    changes: u64,
    self_service: u64,
}

impl Shares {
    const fn of(bytes: u64) -> Self {
        let anonymous = bytes / 8;
        Self { anonymous, authenticated: bytes - anonymous, changes: bytes / 2, self_service: bytes / 4 }
    }
}

const fn percent(bytes: u64, percent: u64) -> u64 {
    bytes / 100 * percent
}

/// A segment that may be dropped.
struct Candidate {
    /// The index of its chain in the head.
    chain: usize,
    segment: Segment,
    /// The segment's key, and the keys of any unreadable segments just before it. Those are kept as evidence until this
    /// segment is dropped.
    keys: Vec<RecordKey<Segment>>,
    /// Whether this is the last segment that was read from its chain, and more segments may follow.
    is_last_read: bool,
}

impl AuditLog {
    /// Returns the size of the log, without pending events.
    ///
    /// # Errors
    /// Fails if the head of the log is unreadable.
    pub async fn usage(&self) -> Result<Usage, InternalError> {
        let max_bytes = match self.backend.settings.audit_max_bytes {
            Some(bytes) => bytes,
            None => self.backend.room_for_audit_log().await?.max(MIN_AUTOMATIC_BYTES),
        };
        let head = self.stored_head().await?.unwrap_or_default();
        Ok(Usage {
            bytes: Class::iter().map(|class| head.bytes(class)).sum(),
            change_bytes: head.bytes(Class::Changes),
            self_service_bytes: head.bytes(Class::SelfService),
            anonymous_bytes: head.bytes(Class::Anonymous),
            max_bytes,
        })
    }

    /// Drops the segments that have expired or exceed the limit, oldest first, and records each drop as an audit event.
    ///
    /// # Errors
    /// If this fails, call it again soon, because segments may have been deleted without the drop being recorded yet.
    pub async fn prune(&self, limit: Limit) -> Result<(), InternalError> {
        let mut result = Ok(());
        for class in Class::iter() {
            // If pruning one class fails, still prune the other classes. A full store may have no room to record that
            // this class's events were dropped until another class has been pruned.
            let pruned = self.prune_class(class, limit).await;
            result = result.and(pruned);
        }
        result
    }

    async fn prune_class(&self, class: Class, limit: Limit) -> Result<(), InternalError> {
        let now = self.backend.now();
        let key = tables::head();
        let mut tx = Transaction::new(&self.backend.records, now);
        let mut is_shrinking = false;

        loop {
            let Some((mut head, revision)) = self.backend.records.load(&key, now).await? else { return Ok(()) };
            let before = head.clone();

            self.apply_drops(&mut head, class);
            let share = limit.share(class, &head);
            let keys = self.cut(&mut head, class, share, &mut is_shrinking).await?;
            let (count, newest_id) = dropped_between(&before, &head);
            if count == 0 && keys.is_empty() {
                return Ok(());
            }

            let delete = |tx: &mut Transaction<'_>| {
                tx.expect(&key, Expect::Revision(revision));
                for segment in &keys {
                    tx.delete(segment);
                }
            };
            let detail = dropped_events(count, class.name(), newest_id < self.oldest_kept_id());
            let event = self.event(Action::EventsDropped, Actor::SYSTEM, None);

            delete(&mut tx);
            tx.put(&key, &head, None)?;
            self.stage(&mut tx, event.detail(detail))?;

            match tx.commit().await {
                // A conflict can be ignored, because the next round reads again what is left to drop.
                Ok(outcome) => outcome.ignore_conflict(),
                Err(InternalError::Store(StoreError::Full(_))) if limit.is_store_full && !keys.is_empty() => {
                    // A full Redis accepts only deletions, so delete the segments alone. A later round writes the head,
                    // once there is room.
                    tracing::warn!(class = class.name(), events = count, "dropping audit events from a full store");
                    delete(&mut tx);
                    if tx.commit().await?.is_done() {
                        self.remember_drops(&head);
                    }
                }
                Err(error) => return Err(error),
            }
        }
    }

    /// Chooses the next segments of `class` to drop, and returns their keys. In `head`, the start of each chain is
    /// moved past the chosen segments. Sets `is_shrinking` once the class has exceeded its `share` of bytes.
    async fn cut(
        &self,
        head: &mut Head,
        class: Class,
        share: u64,
        is_shrinking: &mut bool,
    ) -> Result<Vec<RecordKey<Segment>>, InternalError> {
        let earliest = self.backend.time_bounds().earliest;
        let overdue = first_id_at(earliest - self.backend.settings.audit_retention - EXPIRY_DELAY);
        let may_have_expired = head.chains_of(class).any(|chain| !chain.is_empty() && chain.start.last_id < overdue);
        if !may_have_expired && !*is_shrinking && head.bytes(class) <= share {
            return Ok(Vec::new());
        }

        let oldest_kept = self.oldest_kept_id();
        let mut candidates = Vec::new();
        // Add up the sizes of the segments that still exist, instead of trusting the size in the head. If somebody has
        // secretly removed segments, the head's size is too large, and the resulting drop could hide the gap.
        let mut bytes = 0_u64;

        for (index, chain) in head.chains.iter_mut().enumerate() {
            if chain.class != class || chain.is_empty() {
                continue;
            }

            let oldest = self.oldest_segments(index, &chain.name).await?;
            let first_kept = oldest.iter().find(|candidate| candidate.segment.end.sequence > chain.start.sequence);
            let start = first_kept.map_or(&chain.end, |candidate| &candidate.segment.start).clone();

            bytes += chain.end.bytes.saturating_sub(start.bytes);
            if start.last_id < oldest_kept {
                chain.drop_before(&start);
            }
            candidates.extend(oldest);
        }

        *is_shrinking |= bytes > share;
        let max_bytes = if *is_shrinking { percent(share, SHRINK_PERCENT) } else { share };

        candidates.sort_by(|a, b| a.segment.end.last_id.cmp(&b.segment.end.last_id));
        let mut keys = Vec::new();

        for Candidate { chain, segment, keys: own_keys, is_last_read } in candidates {
            let chain = &mut head.chains[chain];
            // A segment before the start of its chain is deleted without further checks. A restore can bring back such
            // segments, if they were dropped while the backup ran.
            if segment.end.sequence > chain.start.sequence {
                if bytes <= max_bytes && segment.end.last_id >= oldest_kept {
                    break;
                }
                bytes = bytes.saturating_sub(segment.end.bytes - segment.start.bytes);
                chain.drop_before(&segment.end);
            }

            keys.extend(own_keys);
            if is_last_read || keys.len() >= SEGMENTS_PER_COMMIT {
                break;
            }
        }
        Ok(keys)
    }

    async fn oldest_segments(&self, index: usize, chain: &str) -> Result<Vec<Candidate>, InternalError> {
        let segments = self.segments(chain, Order::Ascending, None, SEGMENTS_PER_READ).await?;
        let has_more = segments.len() == SEGMENTS_PER_READ;

        let mut candidates = Vec::new();
        let mut keys = Vec::new();
        for stored in segments {
            keys.push(tables::segment(chain, &stored.first_id));
            if let Some(segment) = stored.segment {
                candidates.push(Candidate {
                    chain: index,
                    segment,
                    keys: std::mem::take(&mut keys),
                    is_last_read: false,
                });
            }
        }

        if let Some(last) = candidates.last_mut() {
            last.is_last_read = has_more;
        }
        Ok(candidates)
    }
}

/// Returns how many events were dropped between two states of the head, and the id of the newest dropped event.
fn dropped_between(before: &Head, after: &Head) -> (u64, String) {
    let mut count = 0;
    let mut newest_id = "";
    for (before, after) in before.chains.iter().zip(&after.chains).filter(|(a, b)| a.start != b.start) {
        count += after.start.sequence - before.start.sequence;
        newest_id = newest_id.max(after.start.last_id.as_str());
    }
    (count, newest_id.to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    const fn usage(bytes: u64, change_bytes: u64) -> Usage {
        Usage { bytes, change_bytes, self_service_bytes: 0, anonymous_bytes: 0, max_bytes: 10_000 }
    }

    #[test]
    fn log_gives_way_only_if_that_frees_the_store() {
        let limit = |bytes, used| usage(bytes, 0).limit(Some(StoreMemory { used, max: 1_000 }));
        assert_eq!(limit(300, 400), Limit { bytes: 700, is_store_full: false });
        assert_eq!(limit(900, 1_000), Limit { bytes: 700, is_store_full: true });
        assert_eq!(limit(300, 1_000), Limit { bytes: 250, is_store_full: true });
        assert_eq!(limit(300, 1_100), Limit { bytes: u64::MAX, is_store_full: true });
        assert_eq!(usage(900, 0).limit(None), Limit { bytes: 10_000, is_store_full: false });
    }

    #[test]
    fn percentage_is_that_of_the_nearest_limit() {
        assert_eq!(usage(3_500, 1_000).percent_used(None), 40);
        assert_eq!(usage(4_000, 4_000).percent_used(None), 80);
        assert_eq!(usage(350, 0).percent_used(Some(StoreMemory { used: 450, max: 1_000 })), 57);
        assert_eq!(Usage { self_service_bytes: 1_000, ..usage(1_000, 0) }.percent_used(None), 40);
        assert_eq!(Usage { anonymous_bytes: 1_000, ..usage(1_000, 0) }.percent_used(None), 80);
        assert_eq!(usage(12_000, 0).percent_used(None), 100);
    }

    #[test]
    fn warning_comes_before_any_drop_and_names_the_setting() {
        assert_eq!(usage(6_900, 3_900).warning(None), None);
        assert!(usage(7_000, 0).warning(None).is_some_and(|text| text.ends_with("raise audit.max_bytes")));
        assert!(usage(4_000, 4_000).warning(None).is_some_and(|text| text.starts_with("administrative actions")));
        let memory = Some(StoreMemory { used: 700, max: 1_000 });
        assert!(usage(600, 0).warning(memory).is_some_and(|text| text.contains("maxmemory")));
    }
}
