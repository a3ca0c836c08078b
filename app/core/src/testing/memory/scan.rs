//! Scans and imports of the in-memory store.

use async_trait::async_trait;

use super::{Log, Result, Rows, lives};
use crate::model::Timestamp;
use crate::port::{Content, Key, LoadedRecord, Revision, Scan, Scope, StoredValue};

/// Returns its values in small pages, so that callers are tested with several.
pub(super) struct MemoryScan(pub Vec<StoredValue>);

#[async_trait]
impl Scan for MemoryScan {
    async fn next(&mut self) -> Result<Option<Vec<StoredValue>>> {
        let page = self.0.split_off(self.0.len().saturating_sub(3));
        Ok(Some(page).filter(|page| !page.is_empty()))
    }
}

impl Rows {
    pub(super) fn live_values(&self, scope: &Scope, now: Timestamp) -> Vec<StoredValue> {
        let value = |(key, content): (&Key, Content)| StoredValue { key: key.clone(), content };
        let records = self.records.iter().filter(|(_, (_, ends))| lives(*ends, now));
        let records = records.map(|(key, (record, ends))| (key, Content::Record(record.clone(), *ends)));
        if let Scope::Named(name) = scope {
            return records.filter(|(key, _)| key.name() == name).map(value).collect();
        }
        let counts = self.counts.iter().filter(|(_, (_, forgotten))| *forgotten > now);
        let counts = counts.map(|(key, (state, forgotten))| (key, Content::Attempts(*state, *forgotten)));
        let logs = self.logs.iter().filter(|(_, log)| lives(log.ends, now) && !log.newest_first.is_empty());
        let logs = logs.map(|(key, log)| (key, Content::Log(log.newest_first.iter().cloned().collect(), log.ends)));
        let sums = self.tallies.iter().filter(|(_, sum)| **sum > 0).map(|(key, sum)| (key, Content::Sum(*sum)));
        records.chain(counts).chain(logs).chain(sums).map(value).collect()
    }

    pub(super) fn import(&mut self, values: Vec<StoredValue>, now: Timestamp) {
        for StoredValue { key, content } in values {
            match content {
                Content::Record(record, ends) => {
                    let revision = Revision(self.next_number());
                    self.records.insert(key, (LoadedRecord { revision, ..record }, ends));
                }
                Content::Attempts(state, forgotten) => _ = self.counts.insert(key, (state, forgotten)),
                Content::Log(entries, _) if entries.is_empty() => {}
                Content::Log(mut entries, ends) => {
                    let existing = self.logs.remove(&key).filter(|log| lives(log.ends, now));
                    entries.extend(existing.into_iter().flat_map(|log| log.newest_first));
                    self.logs.insert(key, Log { newest_first: entries.into(), ends });
                }
                Content::Sum(sum) => _ = self.tallies.insert(key, sum),
            }
        }
    }
}
