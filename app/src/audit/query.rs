//! Reads the audit log through its indexes.

use std::collections::BTreeMap;

use futures::future::try_join_all;
use postern_core::engine::InternalError;
use postern_core::model::{Timestamp, UserId};
use postern_core::port::{Key, LoadedRecord, Order};

use super::chain::{BY_TIME, PARTITIONS, entry_key, indexed_sequence};
use super::event::AuditEvent;
use super::outbox::{AuditLog, first_id_at};
use crate::partitions::{Paged, position};

/// How many events one call examines at most. A filter that few events match gives short pages with a cursor.
const MAX_EXAMINED: usize = 2_000;

/// Selects events. All conditions must hold.
#[derive(Clone, Debug, Default)]
pub struct AuditFilter {
    /// The actor or the subject.
    pub account: Option<UserId>,
    pub application: Option<String>,
    /// The name of an action, or the part before its dot.
    pub action: Option<String>,
    /// The earliest time, inclusive.
    pub since: Option<Timestamp>,
    /// The latest time, exclusive.
    pub until: Option<Timestamp>,
}

impl AuditFilter {
    fn matches(&self, event: &AuditEvent) -> bool {
        self.account.is_none_or(|id| [event.actor.id, event.subject_id()].contains(&Some(id)))
            && (self.application.is_none() || self.application == event.application)
            && self.action.as_deref().is_none_or(|action| event.action.is_selected_by(action))
    }
}

impl AuditLog {
    /// Returns up to `limit` events that match, ordered by time. `cursor` comes from the previous page.
    pub(crate) async fn page(
        &self,
        filter: &AuditFilter,
        order: Order,
        cursor: Option<String>,
        limit: usize,
    ) -> Result<Paged<AuditEvent>, InternalError> {
        let index = match (filter.account, &filter.application) {
            (Some(id), _) => self.by_account(id),
            (None, Some(name)) => self.by_application(name),
            (None, None) => BY_TIME.to_owned(),
        };
        let since = first_id_at(filter.since.map_or(self.oldest_kept(), |since| since.max(self.oldest_kept())));
        let until = filter.until.map(first_id_at);
        let is_in_period = |id: &str| *since <= *id && until.as_deref().is_none_or(|until| id < until);
        let mut after = cursor.or_else(|| if order == Order::Ascending { Some(since.clone()) } else { until.clone() });
        let mut items = Vec::new();
        for _ in 0..MAX_EXAMINED.div_ceil(limit) {
            let mut page = PARTITIONS.page(&self.backend, &index, order, after, limit).await?;
            page.items.retain(|(key, _)| is_in_period(position(key)));
            after = page.next.filter(|next| is_in_period(next));
            let mut events = self.load_events(page.items).await?;
            if order == Order::Descending {
                events.reverse();
            }
            items.extend(events.into_iter().filter(|event| filter.matches(event)));
            if items.len() > limit {
                items.truncate(limit);
                after = items.last().map(|event| event.id.clone());
            }
            if after.is_none() || items.len() == limit {
                break;
            }
        }
        Ok(Paged { items, next: after })
    }

    /// Loads the events that index records refer to, oldest first. Missing and corrupt ones are skipped.
    async fn load_events(&self, indexed: Vec<(Key, LoadedRecord)>) -> Result<Vec<AuditEvent>, InternalError> {
        let mut by_slot = BTreeMap::<String, Vec<u64>>::new();
        for (key, record) in indexed {
            by_slot.entry(key.slot().to_owned()).or_default().extend(indexed_sequence(&record));
        }
        let loads: Vec<_> = by_slot.into_iter().map(|(slot, sequences)| self.load_from(slot, sequences)).collect();
        let mut events: Vec<AuditEvent> = try_join_all(loads).await?.into_iter().flatten().collect();
        events.sort_by(|a, b| a.id.cmp(&b.id));
        Ok(events)
    }

    async fn load_from(&self, slot: String, sequences: Vec<u64>) -> Result<Vec<AuditEvent>, InternalError> {
        let keys: Vec<Key> = sequences.iter().map(|sequence| entry_key(&slot, *sequence)).collect();
        let mut events = Vec::new();
        for (sequence, record) in
            sequences.into_iter().zip(self.backend.store.load_each(&keys, self.backend.now()).await?)
        {
            let entry = record.map(|record| self.open_entry(&slot, sequence, &record)).transpose();
            events.extend(InternalError::skip_unreadable(entry)?.map(|(_, event)| event));
        }
        Ok(events)
    }
}
