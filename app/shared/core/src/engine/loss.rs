//! The verdict on a loss of confirmed commits. Whoever notices the loss records it in the store, where every process
//! sees it until a restore or `postern accept-loss`.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use super::history::{History, Witness};
use crate::model::Timestamp;
use crate::port::{
    Cause, Checkpoint, Class, Commit, Entropy, Expect, Key, LoadedRecord, Operation, PORTAL_SLOT, RecordChange, Scope,
    Store, StoreError, Write,
};

/// How the name of each record with a waiting email code begins.
pub const EMAIL_CODE_PREFIX: &str = "mail-code/";

/// What a store has lost.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Loss {
    /// The proof of it.
    pub lost: BTreeSet<Witness>,
    /// Whether the portal admits nobody, because revoked access would work again.
    pub is_closed: bool,
    /// Whether the store has lost everything. Sign-ups and scheduled backups then stop.
    pub is_emptied: bool,
    /// Where the lost commits are.
    pub file: Option<LostFile>,
}

/// The backup or journal file from which lost commits can be restored.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LostFile {
    /// A path, or a name in `bucket`.
    pub name: String,
    /// The URL of the bucket that has the file.
    pub bucket: Option<String>,
    /// The time of its last commit.
    pub ends_at: Timestamp,
    /// The number of the newest lost commit that it restores.
    pub reaches: Option<u64>,
}

/// What one process, folder or bucket shows a store to have lost.
#[derive(Debug, Default)]
pub struct Evidence {
    /// The witnesses of the store's own commits that it lacks.
    pub proven: Vec<Witness>,
    /// The witnesses whose commits may be those of a copy of the portal. They never close it.
    pub suspected: Vec<Witness>,
    /// Whether the store has nothing left.
    pub is_emptied: bool,
    /// Where the lost commits are.
    pub file: Option<LostFile>,
}

impl Loss {
    /// Returns the key of the verdict, which is JSON.
    #[expect(clippy::disallowed_methods, reason = "defines a store key")]
    pub fn key() -> Key {
        Key::new(PORTAL_SLOT, "data-loss")
    }

    /// Decodes the verdict. A damaged one closes the portal, because nobody knows what it said.
    pub fn decode(record: Option<&LoadedRecord>) -> Option<Self> {
        serde_json::from_slice(&record?.value).unwrap_or_else(|_| Some(Self { is_closed: true, ..Self::default() }))
    }

    /// Returns the verdict, unless the store is fine.
    pub async fn load(store: &dyn Store, now: Timestamp) -> Result<Option<Self>, StoreError> {
        Ok(Self::decode(store.load(&Self::key(), now).await?.as_ref()))
    }

    /// Returns whether a commit of this class was lost.
    pub fn has(&self, class: Class) -> bool {
        self.lost.iter().any(|witness| witness.class == class)
    }

    /// Returns the verdict that follows from this one and `evidence`.
    #[must_use]
    pub fn with(mut self, Evidence { proven, suspected, is_emptied, file }: Evidence) -> Self {
        self.is_closed |= proven.iter().any(|witness| witness.class == Class::Access);
        self.lost.extend(proven);
        for witness in suspected {
            // A copy keeps making commits, and they are no further losses.
            if !self.has(witness.class) {
                self.lost.insert(witness);
            }
        }
        self.is_emptied |= is_emptied;

        let known = self.file.as_ref().and_then(|file| file.reaches);
        self.file = file.filter(|file| file.reaches >= known).or(self.file);
        self
    }

    /// Adds the evidence that `judge` finds in the store's history to the verdict. Returns that history, and the
    /// verdict. Writes only if the verdict changes.
    pub async fn record(
        store: &dyn Store,
        entropy: &dyn Entropy,
        now: Timestamp,
        judge: &(dyn Fn(&History) -> Evidence + Sync),
    ) -> Result<(History, Option<Self>), StoreError> {
        loop {
            // Read the verdict first, so that the write conflicts with an acceptance that the history lacks.
            let stored = store.load(&Self::key(), now).await?;
            let history = History::load(store, now).await?;
            let known = Self::decode(stored.as_ref());
            let before = known.clone().unwrap_or_default();
            let after = before.clone().with(judge(&history));
            if after == before {
                return Ok((history, known));
            }

            // The store may now reuse the numbers of the lost commits. A checkpoint tells its own commits from those.
            let is_new_loss = after.lost != before.lost;
            if is_new_loss {
                void_email_codes(store, now).await?;
            }
            let expect = stored.map_or(Expect::Absent, |stored| Expect::Revision(stored.revision));
            let commit = commit(Some(&after), expect, is_new_loss.then_some(Cause::Routine), entropy);
            if store.commit(commit, now).await?.is_done() {
                return Ok((history, Some(after)));
            }
        }
    }

    /// Ends the verdict, and supersedes all evidence of it.
    pub async fn accept(store: &dyn Store, entropy: &dyn Entropy, now: Timestamp) -> Result<(), StoreError> {
        // An unconditional commit cannot conflict.
        store.commit(commit(None, Expect::Anything, Some(Cause::Recovery), entropy), now).await?.ignore_conflict();
        Ok(())
    }
}

fn commit(loss: Option<&Loss>, expect: Expect, checkpoint: Option<Cause>, entropy: &dyn Entropy) -> Commit {
    let write = Write::new(Loss::key(), expect, serde_json::to_vec(&loss).unwrap_or_default(), None);
    let entries = Vec::from_iter(checkpoint.map(|cause| Checkpoint::new(entropy, None, cause).log_entry()));
    Commit { entries, may_exceed_memory: true, ..write.into() }
}

/// Deletes every waiting email code, because any of them may have been used in the lost commits. The commit of the
/// verdict makes the deletions durable.
async fn void_email_codes(store: &dyn Store, now: Timestamp) -> Result<(), StoreError> {
    let mut scan = store.scan(Scope::Named(EMAIL_CODE_PREFIX.to_owned()), now).await?;
    while let Some(codes) = scan.next().await? {
        for code in codes {
            let deletion = RecordChange { key: code.key, expect: Expect::Anything, operation: Operation::Delete };
            store.commit(Commit::deferred(deletion), now).await?.ignore_conflict();
        }
    }
    Ok(())
}
