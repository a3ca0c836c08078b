//! Reads the audit log, by merging the pending events and all chains in order of id.
//!
//! A page's cursor is an id and not a position in a record, so it stays valid when pending events move into a chain.

use std::collections::BTreeMap;

use postern_core::engine::{InternalError, Paged};
use postern_core::model::Timestamp;
use postern_core::port::Order;

use super::chain::{COUNTED_DAYS, Chain, DailyCounts};
use super::event::{AuditEvent, first_id_at};
use super::filter::AuditFilter;
use super::log::AuditLog;
use super::packed::PackedEvent;

/// The maximum number of segments that one call reads. The call then returns what it has found so far, with a cursor.
const MAX_SEGMENTS: usize = 512;

/// The maximum number of segments that one call reads for a text search or an application filter. It is lower than
/// `MAX_SEGMENTS`, because those requests also have to read the list of people.
const MAX_SEARCHED_SEGMENTS: usize = 256;

/// The maximum number of segments in one read from the store. The first read of a chain fetches one segment, and each
/// further read fetches twice as many.
const MAX_SEGMENTS_PER_READ: usize = 32;

/// How many pending events one call reads at most.
const MAX_PENDING: usize = 1_000;

/// How many times `daily_counts` tries to read the pending events without the head changing meanwhile. If every try
/// fails, the counts leave out the pending events.
const MAX_COUNT_ATTEMPTS: usize = 3;

/// A string that sorts after every event id, because ids are hexadecimal.
const AFTER_ALL_IDS: &str = "g";

/// A range of event ids. Both bounds are exclusive.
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

/// The progress of one query through one chain.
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

    /// Reads the chain's next segments, and returns the events in them that have not been returned yet.
    async fn read(&mut self, log: &AuditLog, order: Order) -> Result<Vec<AuditEvent>, InternalError> {
        let wanted = self.unread.clone();
        let is_seek = order == Order::Ascending && self.last_read == 0;
        let limit = (self.last_read * 2).clamp(1, MAX_SEGMENTS_PER_READ);
        self.last_read = limit;
        let segments = if is_seek {
            // Read backwards first, to find the segment that contains the lower bound. That segment may begin before
            // the bound.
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
    /// Returns up to `limit` matching events, ordered by time. `cursor` comes from the previous page.
    ///
    /// Each call reads only a limited part of the log. If few events match the filter, a page can therefore be short or
    /// even empty, and still have a cursor for the next page.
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
            low: self.oldest_kept_id().max(filter.since.map_or_default(first_id_at)),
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
        // Read the pending events before the head. An event that is chained between the two reads is then found twice,
        // which is harmless, instead of being missed.
        let pending = self.pending(order, Some(range.front(order).to_owned()), MAX_PENDING).await?;
        let mut next = None;
        if let Some(last) = pending.next.filter(|last| range.contains(last)) {
            // There are more pending events than were read, so end the page at the last one that was read.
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
            // This reader is the furthest behind of all chains' readers, so every chain has been read at least up to
            // the id `front`.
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

    /// Returns the sign-ins and failures of each of the last 30 days, oldest first, each with the time at which the day
    /// starts.
    ///
    /// # Errors
    /// Fails if the head of the log is unreadable.
    pub async fn daily_counts(&self) -> Result<Vec<(Timestamp, DailyCounts)>, InternalError> {
        let zone = &self.backend.settings.time_zone;
        let mut head = self.head().await?;
        for _ in 0..MAX_COUNT_ATTEMPTS {
            let pending = self.pending(Order::Descending, None, MAX_PENDING).await?;
            let before = std::mem::replace(&mut head, self.head().await?);
            // Add the pending events only if the head did not change meanwhile. Otherwise, events that were chained
            // between the reads would be missed or counted twice.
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

/// Returns the chain reader that has made the least progress in the direction of reading, or `None` if all readers have
/// finished.
fn furthest_behind<'r, 'a>(readers: &'r mut [ChainReader<'a>], order: Order) -> Option<&'r mut ChainReader<'a>> {
    let unfinished = readers.iter_mut().filter(|reader| !reader.unread.is_empty());
    unfinished.reduce(|a, b| if precedes(order, b.unread.front(order), a.unread.front(order)) { b } else { a })
}
