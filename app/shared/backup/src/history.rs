//! The history of a store, which is also written into its backups and journal files. It shows whether a file comes from
//! an earlier state of this store, or from a copy that has since been changed separately.
//!
//! Commit numbers alone cannot tell two copies of a store apart, because both keep counting from the same number. So a
//! store logs a random id, called a *checkpoint*, at each backup and restore, and before its first change after a
//! restart or a failover. Two histories have *parted* if neither [contains](History::contains) the latest state of the
//! other.

use std::collections::HashSet;

use postern_core::model::Timestamp;
use postern_core::port::{
    Cause, Checkpoint, Content, MAX_CHECKPOINTS, Scope, Store, StoreError, StoredValue, checkpoints_key,
};

/// Commit numbers further apart than this belong to different stores, since each store starts at a random number.
pub const MAX_COMMIT_DISTANCE: u64 = 1 << 40;

/// A state of a store: the id of its last checkpoint, and the number of its last commit.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Point {
    pub checkpoint: u128,
    pub position: Option<u64>,
}

/// How a backup or journal file differs from a store, when the file is not simply an earlier state of that store.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Divergence {
    /// The file continues from the store's latest state, so the store is behind.
    Ahead,
    /// The file and the store have each continued separately from a shared state.
    Parted,
    /// The file and the store have no checkpoint in common.
    Unrelated,
}

/// The past of a store: its checkpoints and the number of its last commit.
#[derive(Clone, Debug, Default)]
pub struct History {
    /// The checkpoints, newest first.
    pub checkpoints: Vec<Checkpoint>,
    /// The number of the last commit.
    pub position: Option<u64>,
}

impl History {
    /// Reads the history of a store. A damaged log is treated as empty, so that it prevents neither a start nor a
    /// backup.
    pub async fn load(store: &dyn Store, now: Timestamp) -> Result<Self, StoreError> {
        Self::load_until(store, last_commit(store, now).await?, now).await
    }

    /// Reads the history that a store had after the commit `position`. Later checkpoints are left out.
    pub async fn load_until(store: &dyn Store, position: Option<u64>, now: Timestamp) -> Result<Self, StoreError> {
        // The log can be longer than its capacity, because restores append to it without trimming it.
        let entries = match store.recent(&checkpoints_key(), 2 * MAX_CHECKPOINTS, now).await {
            Err(StoreError::Corrupt(_)) => Vec::new(),
            entries => entries?,
        };

        let mut history = Self::from_log(&entries, position);
        let is_later = |checkpoint: &&Checkpoint| {
            checkpoint.position.zip(position).is_some_and(|(at, end)| at.wrapping_sub(end) < MAX_COMMIT_DISTANCE)
        };
        let later = history.checkpoints.iter().take_while(is_later).count();
        history.checkpoints.drain(..later);
        Ok(history)
    }

    pub fn from_log(entries: &[Vec<u8>], position: Option<u64>) -> Self {
        Self { checkpoints: entries.iter().filter_map(|entry| Checkpoint::parse(entry)).collect(), position }
    }

    pub(super) fn to_log(&self) -> StoredValue {
        let entries = self.checkpoints.iter().map(|checkpoint| checkpoint.log_entry().value).collect();
        StoredValue { key: checkpoints_key(), content: Content::Log(entries, None) }
    }

    /// Returns the latest state, or `None` before the first checkpoint.
    pub fn end(&self) -> Option<Point> {
        Some(Point { checkpoint: self.checkpoints.first()?.id, position: self.position })
    }

    /// Returns the checkpoints after the one with this id, newest first. Returns `None` if the history has no
    /// checkpoint with this id.
    pub fn checkpoints_after(&self, id: u128) -> Option<&[Checkpoint]> {
        let index = self.checkpoints.iter().position(|checkpoint| checkpoint.id == id)?;
        Some(&self.checkpoints[..index])
    }

    /// Returns whether `point` is the store's current state or one of its earlier states.
    pub fn contains(&self, point: Point) -> bool {
        let Some(later) = self.checkpoints_after(point.checkpoint) else { return false };
        let Some(position) = point.position else { return true };

        // Having the checkpoint is not enough, because this store may have branched off between the checkpoint and the
        // commit of `point`.
        let reached = later.last().map_or(self.position, |next| next.position);
        reached.is_some_and(|reached| reached.wrapping_sub(position) < MAX_COMMIT_DISTANCE)
    }

    /// Returns whether this history includes the latest state of `other`, so that it equals or continues `other`.
    pub fn descends_from(&self, other: &Self) -> bool {
        other.end().is_some_and(|end| self.contains(end))
    }

    /// Returns whether the store that was at `point` went on to later states, as recorded in this history. A copy that
    /// was restored from `point` does not count, because it is a different store.
    pub fn goes_beyond(&self, point: Point) -> bool {
        let next = self.checkpoints_after(point.checkpoint).and_then(<[_]>::last);
        let has_more = match next {
            Some(next) => next.cause != Cause::Copy || next.position > point.position,
            None => self.position > point.position,
        };
        has_more && self.contains(point)
    }

    /// Compares the history of a backup or journal file with this store's history, and returns how they diverge.
    /// Returns `None` if the file is just an earlier state of the store, or if a restore or an accepted loss of data
    /// explains the difference.
    pub fn divergence_of(&self, file: &Self) -> Option<Divergence> {
        let ids: HashSet<_> = file.checkpoints.iter().map(|checkpoint| checkpoint.id).collect();
        let own_count = self.checkpoints.iter().take_while(|checkpoint| !ids.contains(&checkpoint.id)).count();
        let (own, shared) = self.checkpoints.split_at(own_count);
        if own.iter().any(|checkpoint| checkpoint.cause != Cause::Routine) {
            return None;
        }

        let Some(last_shared) = shared.first() else { return Some(Divergence::Unrelated) };
        let (position, divergence) = match own.last() {
            Some(next) => (next.position, Divergence::Parted),
            None => (self.position, Divergence::Ahead),
        };
        file.goes_beyond(Point { checkpoint: last_shared.id, position }).then_some(divergence)
    }

    /// Returns whether both histories continue from a shared checkpoint, without a restore or an accepted loss in either.
    pub fn has_only_gone_back_from(&self, other: &Self) -> bool {
        let is_routine = |later: &[Checkpoint]| later.iter().all(|checkpoint| checkpoint.cause == Cause::Routine);
        let mut own = self.checkpoints.iter().enumerate();
        let later = own.find_map(|(index, own)| Some((&self.checkpoints[..index], other.checkpoints_after(own.id)?)));
        later.is_some_and(|(own, others)| is_routine(own) && is_routine(others))
    }

    /// Adds the oldest checkpoints back to this history. The log of checkpoints has a limited length, so an `ancestor`
    /// can still have checkpoints that this history has dropped. Returns whether any were added.
    pub fn extend_back(&mut self, ancestor: &Self) -> bool {
        let Some(shared) = self.checkpoints.last().and_then(|oldest| ancestor.checkpoints_after(oldest.id)) else {
            return false;
        };

        let older = &ancestor.checkpoints[shared.len() + 1..];
        // Never add a checkpoint twice, or a damaged file could make the caller loop for ever.
        let are_new = older.last().is_some_and(|oldest| self.checkpoints_after(oldest.id).is_none());
        if are_new {
            self.checkpoints.extend(older);
        }
        are_new
    }
}

pub(super) async fn last_commit(store: &dyn Store, now: Timestamp) -> Result<Option<u64>, StoreError> {
    Ok(store.scan(Scope::Everything, now).await?.position())
}
