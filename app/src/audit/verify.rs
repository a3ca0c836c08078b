//! Checks that no audit event was changed, removed or hidden from an index.

use data_encoding::HEXLOWER;
use postern_core::engine::InternalError;
use postern_core::port::Key;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::chain::{BATCH, Head, PARTITIONS, indexed_sequence};
use super::outbox::AuditLog;

/// How many problems are reported.
const MAX_PROBLEMS: usize = 100;

/// The result of checking the audit log.
#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
#[schema(as = AuditVerification)]
pub struct Verification {
    /// The number of events that were checked.
    pub events: u64,
    /// What is wrong, at most 100 findings. Empty if the log is intact.
    pub problems: Vec<String>,
    /// The newest entry of each chain. Comparing them with the process log shows whether a chain was rolled back.
    pub heads: Vec<ChainHead>,
}

/// The newest entry of a hash chain.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct ChainHead {
    /// The name of the chain.
    pub partition: String,
    /// The number of the entry.
    pub sequence: u64,
    /// Its SHA-256 hash in hexadecimal digits.
    pub hash: String,
}

impl Verification {
    fn report(&mut self, partition: &str, sequence: u64, problem: &str) {
        if self.problems.len() < MAX_PROBLEMS {
            self.problems.push(format!("{partition}, entry {sequence}: {problem}"));
        }
    }
}

impl AuditLog {
    /// Walks all chains, in constant memory. Events may be appended and pruned meanwhile.
    pub(crate) async fn verify(&self) -> Result<Verification, InternalError> {
        let mut result = Verification::default();
        for slot in PARTITIONS.slots() {
            match InternalError::skip_unreadable(self.head(slot.clone()).await.map(Some))? {
                Some(head) => self.verify_chain(&slot, &head, &mut result).await?,
                None => result.problems.push(format!("{slot}: the head was modified")),
            }
        }
        Ok(result)
    }

    async fn verify_chain(&self, slot: &str, head: &Head, result: &mut Verification) -> Result<(), InternalError> {
        let mut expected = head.first;
        let mut previous = None;
        let mut after = head.first.checked_sub(1);
        loop {
            let entries = self.entries(slot, after).await?;
            after = entries.last().map(|(sequence, _)| *sequence);
            // Loaded after the entries, so that it covers all that were appended or pruned meanwhile.
            let current = self.head(slot.to_owned()).await?;
            if let Some(sequence) = after.filter(|sequence| *sequence >= current.next) {
                result.report(slot, sequence, "is after the head, which was rolled back");
            }
            let mut indexed = Vec::new();
            for (sequence, record) in entries.iter().filter(|(sequence, _)| *sequence < head.next) {
                let opened = self.open_entry(slot, *sequence, record);
                let is_expired = opened.as_ref().is_ok_and(|(_, event)| event.at < self.oldest_kept());
                let has_gap = std::mem::replace(&mut expected, sequence + 1) != *sequence;
                if has_gap && !is_expired && *sequence > current.first {
                    result.report(slot, sequence - 1, "is missing");
                }
                let previous_hash = previous.take().filter(|_| !has_gap);
                let Ok((entry, event)) = opened else {
                    result.report(slot, *sequence, "was modified");
                    continue;
                };
                if previous_hash.is_some_and(|hash| hash != entry.previous) {
                    result.report(slot, *sequence, "does not continue the chain");
                }
                indexed.extend(self.index_keys(slot, &event).filter(|_| !is_expired).map(|key| (key, *sequence)));
                previous = Some(entry.hash());
                result.events += 1;
            }
            self.verify_indexes(slot, &indexed, result).await?;
            if entries.len() < BATCH || expected >= head.next {
                break;
            }
        }
        let Some(last) = head.next.checked_sub(1) else { return Ok(()) };
        if expected < head.next && self.head(slot.to_owned()).await?.first < head.next {
            result.report(slot, last, "is missing");
        } else if previous.is_some_and(|hash| expected == head.next && hash != head.hash) {
            result.report(slot, last, "does not match the head");
        }
        result.heads.push(ChainHead { partition: slot.to_owned(), sequence: last, hash: HEXLOWER.encode(&head.hash) });
        Ok(())
    }

    async fn verify_indexes(
        &self,
        slot: &str,
        expected: &[(Key, u64)],
        result: &mut Verification,
    ) -> Result<(), InternalError> {
        let keys: Vec<Key> = expected.iter().map(|(key, _)| key.clone()).collect();
        for ((_, sequence), record) in
            expected.iter().zip(self.backend.store.load_each(&keys, self.backend.now()).await?)
        {
            if record.as_ref().and_then(indexed_sequence) != Some(*sequence) {
                result.report(slot, *sequence, "is missing from an index");
            }
        }
        Ok(())
    }
}
