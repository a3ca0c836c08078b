//! Reads the audit log: merges the pending events and the chains by id. A cursor is a bound on ids, so it stays valid
//! when events move to a chain.

use std::collections::BTreeMap;

use postern_core::engine::{InternalError, Paged};
use postern_core::model::Timestamp;
use postern_core::port::Order;

use super::chain::{COUNTED_DAYS, Chain, DailyCounts};
use super::event::{AuditEvent, first_id_at};
use super::filter::AuditFilter;
use super::log::AuditLog;
use super::packed::PackedEvent;

/// After this number of segments, a call returns what it has found, with a cursor.
const MAX_SEGMENTS: usize = 512;

/// The same for a search and for the events of an application, whose requests also go through the list of people.
const MAX_SEARCHED_SEGMENTS: usize = 256;

/// The maximum number of segments in one read. Reads of a chain start with one, and double.
const MAX_SEGMENTS_PER_READ: usize = 32;

/// How many pending events one call reads at most.
const MAX_PENDING: usize = 1_000;

/// If the log changes during this many reads, the daily counts leave out the pending events.
const MAX_COUNT_ATTEMPTS: usize = 3;

/// Sorts after every id.
const AFTER_ALL_IDS: &str = "g";

/// The ids between two texts, both exclusive.
#[derive(Clone)]
struct IdRange {
    low: String,
    high: String,
}

impl IdRange {
    fn contains(&self, id: &str) -> bool {
        self.low.as_str() < id && id < self.high.as_str()
    }

    fn is_empty(&self) -> bool {
        self.low >= self.high
    }

    /// Returns the bound at which reading starts.
    fn front(&self, order: Order) -> &str {
        match order {
            Order::Ascending => &self.low,
            Order::Descending => &self.high,
        }
    }

    /// Removes the ids up to and including `cursor`, in the direction of reading.
    fn skip_to(&mut self, order: Order, cursor: &str) {
        match order {
            Order::Ascending => self.low = self.low.as_str().max(cursor).to_owned(),
            Order::Descending => self.high = self.high.as_str().min(cursor).to_owned(),
        }
    }
}

/// Returns a text that sorts after `id`, and before all later ids.
fn just_after(id: &str) -> String {
    format!("{id}0")
}

/// Returns whether `a` comes before `b` in the direction of reading.
fn precedes(order: Order, a: &str, b: &str) -> bool {
    match order {
        Order::Ascending => a < b,
        Order::Descending => a > b,
    }
}

/// How far a call has read a chain.
struct ChainReader<'a> {
    chain: &'a str,
    unread: IdRange,
    /// The number of segments that were asked for last time, or 0 before the first read.
    last_read: usize,
}

impl<'a> ChainReader<'a> {
    fn new(chain: &'a Chain, range: &IdRange) -> Self {
        let mut unread = range.clone();
        unread.skip_to(Order::Ascending, &chain.start.last_id);
        unread.skip_to(Order::Descending, &just_after(&chain.end.last_id));
        Self { chain: &chain.name, unread, last_read: 0 }
    }

    /// Reads the next segments, and returns those of their events that were unread.
    async fn read(&mut self, log: &AuditLog, order: Order) -> Result<Vec<AuditEvent>, InternalError> {
        let wanted = self.unread.clone();
        let is_seek = order == Order::Ascending && self.last_read == 0;
        let limit = (self.last_read * 2).clamp(1, MAX_SEGMENTS_PER_READ);
        self.last_read = limit;
        let segments = if is_seek {
            // The lower bound may lie within a segment that begins before it.
            log.segments(self.chain, Order::Descending, Some(just_after(&wanted.low)), limit).await?
        } else {
            log.segments(self.chain, order, Some(wanted.front(order).to_owned()), limit).await?
        };
        let is_exhausted = !is_seek && segments.len() < limit;

        let mut events = Vec::new();
        for stored in segments {
            self.unread.skip_to(order, &stored.first_id);
            let Some(segment) = stored.segment else { continue };
            self.unread.skip_to(order, &segment.end.last_id);
            let unpacked = segment.events.iter().filter_map(PackedEvent::unpack);
            events.extend(unpacked.filter(|event| wanted.contains(&event.id)));
        }
        if is_exhausted {
            self.unread.high.clear();
        }
        Ok(events)
    }
}

impl AuditLog {
    /// Returns up to `limit` events that match, ordered by time. `cursor` comes from the previous page. The cost is
    /// bounded, so a filter that few events match gives short or empty pages with a cursor.
    ///
    /// # Errors
    /// Fails if the head of the log is unreadable.
    pub async fn page(
        &self,
        filter: &AuditFilter,
        order: Order,
        cursor: Option<String>,
        limit: usize,
    ) -> Result<Paged<AuditEvent>, InternalError> {
        let mut range = IdRange {
            low: self.oldest_kept_id().max(filter.since.map(first_id_at).unwrap_or_default()),
            high: filter.until.map_or_else(|| AFTER_ALL_IDS.to_owned(), first_id_at),
        };
        if let Some(cursor) = cursor {
            range.skip_to(order, &cursor);
        }
        self.read_range(range, filter, order, limit).await
    }

    async fn read_range(
        &self,
        mut range: IdRange,
        filter: &AuditFilter,
        order: Order,
        limit: usize,
    ) -> Result<Paged<AuditEvent>, InternalError> {
        // Pending events are read before the head. One that is chained in between is then found twice, and not missed.
        let pending = self.pending(order, Some(range.front(order).to_owned()), MAX_PENDING).await?;
        let mut next = None;
        if let Some(last) = pending.next.filter(|last| range.contains(last)) {
            // The page must end where the pending events that were read end.
            next = Some(match order {
                Order::Ascending => {
                    range.high = just_after(&last);
                    last
                }
                Order::Descending => {
                    range.low = last;
                    just_after(&range.low)
                }
            });
        }

        let mut found = BTreeMap::<String, AuditEvent>::new();
        let entry = |event: AuditEvent| filter.matches(&event).then(|| (event.id.clone(), event));
        let pending = pending.items.into_iter().filter_map(|stored| stored.event);
        found.extend(pending.filter(|event| range.contains(&event.id)).filter_map(entry));

        let head = self.head().await?;
        let chains = head.chains.iter().filter(|chain| !chain.is_empty());
        let mut readers: Vec<_> = chains.map(|chain| ChainReader::new(chain, &range)).collect();

        let is_search = filter.search.is_some() || filter.application.is_some();
        let max_segments = if is_search { MAX_SEARCHED_SEGMENTS } else { MAX_SEGMENTS };
        let mut segments_read = 0;

        while let Some(reader) = furthest_behind(&mut readers, order) {
            // All chains were read up to here.
            let front = reader.unread.front(order);
            let is_certain = |id: &str| !precedes(order, front, id);
            if segments_read >= max_segments || found.keys().filter(|id| is_certain(id)).count() >= limit {
                found.retain(|id, _| is_certain(id));
                next = Some(front.to_owned());
                break;
            }

            found.extend(reader.read(self, order).await?.into_iter().filter_map(entry));
            segments_read += reader.last_read;
        }

        let mut items: Vec<AuditEvent> = found.into_values().collect();
        if order == Order::Descending {
            items.reverse();
        }
        if items.len() > limit {
            items.truncate(limit);
            next = items.last().map(|event| event.id.clone());
        }
        Ok(Paged { items, next })
    }

    /// Returns the counts of the last 30 days, oldest first, with the start of each day.
    ///
    /// # Errors
    /// Fails if the head of the log is unreadable.
    pub async fn daily_counts(&self) -> Result<Vec<(Timestamp, DailyCounts)>, InternalError> {
        let zone = &self.backend.settings.time_zone;
        let mut head = self.head().await?;
        for _ in 0..MAX_COUNT_ATTEMPTS {
            let pending = self.pending(Order::Descending, None, MAX_PENDING).await?;
            let before = std::mem::replace(&mut head, self.head().await?);
            // Events that were chained between the reads would be missed, or counted twice.
            if before.days == head.days {
                for event in pending.items.into_iter().filter_map(|stored| stored.event) {
                    head.count(&event, zone);
                }
                break;
            }
        }

        let today = zone.epoch_day(self.backend.now());
        let counts = |day: i64| Some((zone.start_of_epoch_day(day)?, head.counts_of(day)));
        Ok((today + 1 - COUNTED_DAYS..=today).filter_map(counts).collect())
    }
}

/// Returns the reader whose unread events come first, or `None` if all have finished.
fn furthest_behind<'r, 'a>(readers: &'r mut [ChainReader<'a>], order: Order) -> Option<&'r mut ChainReader<'a>> {
    let unfinished = readers.iter_mut().filter(|reader| !reader.unread.is_empty());
    unfinished.reduce(|a, b| if precedes(order, b.unread.front(order), a.unread.front(order)) { b } else { a })
}
