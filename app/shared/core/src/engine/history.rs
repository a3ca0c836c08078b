//! The history of a store, which is also written into its backups and journal files. It shows whether a file comes from
//! an earlier state of this store, or from a copy that has since been changed separately.
//!
//! Commit numbers alone cannot tell two copies of a store apart, because both keep counting from the same number. So a
//! store logs a random id, called a *checkpoint*, at each backup and restore, and before its first change after a
//! restart or a failover. Two histories have *parted* if neither [contains](History::contains) the latest state of the
//! other.

use std::collections::{BTreeMap, HashSet};

use serde::{Deserialize, Serialize};

use crate::model::Timestamp;
use crate::port::{
    Cause, Checkpoint, Class, Content, LastCommits, MAX_CHECKPOINTS, Store, StoreError, StoredValue, checkpoints_key,
};

/// Commit numbers further apart than this belong to different stores, since each store starts at a random number.
pub const MAX_COMMIT_DISTANCE: u64 = 1 << 40;

/// A state of a store.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Point {
    /// The id of the last checkpoint.
    pub checkpoint: u128,
    /// The number of the last commit. `None` stands for the checkpoint itself.
    pub position: Option<u64>,
}

/// The state that a confirmed commit has led to. A store that lacks this state has lost the commit.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Witness {
    /// The class of the commit.
    pub class: Class,
    /// The state after it.
    pub point: Point,
}

/// The past of a store, as the store itself, a process or a file knows it.
#[derive(Clone, Debug, Default)]
pub struct History {
    /// The checkpoints, newest first.
    pub checkpoints: Vec<Checkpoint>,
    /// The number of the last commit.
    pub position: Option<u64>,
    /// The newest commits of each class that are known.
    pub witnesses: Vec<Witness>,
}

impl History {
    /// Reads the history of a store. A damaged log is treated as empty, so that it prevents neither a start nor a
    /// backup.
    pub async fn load(store: &dyn Store, now: Timestamp) -> Result<Self, StoreError> {
        let last = store.last_commits().await?;
        let mut history = Self::load_until(store, last.any, now).await?;
        history.witnesses = history.witnesses_of(&last);
        Ok(history)
    }

    /// Reads the history that a store had after the commit `position`, without witnesses.
    pub async fn load_until(store: &dyn Store, position: Option<u64>, now: Timestamp) -> Result<Self, StoreError> {
        // The log can be longer than its capacity, because restores append to it without trimming it.
        let entries = match store.recent(&checkpoints_key(), 2 * MAX_CHECKPOINTS, now).await {
            Err(StoreError::Corrupt(_)) => Vec::new(),
            entries => entries?,
        };

        let mut history = Self::from_log(&entries, position);
        let later = history.checkpoints.iter().take_while(|it| has_reached(it.position, position)).count();
        history.checkpoints.drain(..later);
        Ok(history)
    }

    /// Decodes the log of checkpoints.
    pub fn from_log(entries: &[Vec<u8>], position: Option<u64>) -> Self {
        let checkpoints = entries.iter().filter_map(|entry| Checkpoint::parse(entry)).collect();
        Self { checkpoints, position, witnesses: Vec::new() }
    }

    /// Encodes the log of checkpoints.
    pub fn to_log(&self) -> StoredValue {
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

        // Having the checkpoint is not enough, because this store may have branched off between the checkpoint and the
        // commit of `point`.
        let reached = later.last().map_or(self.position, |next| next.position);
        point.position.is_none() || has_reached(reached, point.position)
    }

    /// Returns whether this history includes the latest state of `other`, so that it equals or continues `other`.
    pub fn descends_from(&self, other: &Self) -> bool {
        other.end().is_some_and(|end| self.contains(end))
    }

    /// Returns the witness of each class, for commits that are part of this history.
    pub fn witnesses_of(&self, last: &LastCommits) -> Vec<Witness> {
        let point_of = |number: u64| match self.checkpoints.iter().find(|it| !has_reached(it.position, Some(number))) {
            Some(checkpoint) => Some(Point { checkpoint: checkpoint.id, position: Some(number) }),
            // The commit is older than the log, so whoever has the oldest checkpoint has the commit too.
            None => Some(Point { checkpoint: self.checkpoints.last()?.id, position: None }),
        };
        let mut points: BTreeMap<_, _> =
            last.by_class.iter().filter_map(|(class, number)| Some((*class, point_of(*number)?))).collect();

        // A restore writes everything, and then starts the numbers again.
        if let Some(restore) = self.checkpoints.iter().find(|checkpoint| checkpoint.cause != Cause::Routine) {
            points.entry(Class::Access).or_insert(Point { checkpoint: restore.id, position: None });
        }
        points.into_iter().map(|(class, point)| Witness { class, point }).collect()
    }

    /// Adds a witness. It replaces only one of the same class and checkpoint, because the store may have gone back
    /// between two checkpoints.
    pub fn add_witness(&mut self, new: Witness) {
        let is_alike =
            |known: &&mut Witness| known.class == new.class && known.point.checkpoint == new.point.checkpoint;
        match self.witnesses.iter_mut().find(is_alike) {
            Some(known) => *known = new.max(*known),
            None => self.witnesses.push(new),
        }
    }

    /// Returns where this history parts from `other`: its later checkpoints, and the newest one that both have.
    pub fn parting_from(&self, other: &Self) -> (&[Checkpoint], Option<u128>) {
        let others: HashSet<_> = other.checkpoints.iter().map(|checkpoint| checkpoint.id).collect();
        let own = self.checkpoints.iter().take_while(|checkpoint| !others.contains(&checkpoint.id)).count();
        (&self.checkpoints[..own], self.checkpoints.get(own).map(|shared| shared.id))
    }

    /// Returns the witnesses of `other` whose commits this history lacks.
    pub fn lacks(&self, other: &Self) -> Vec<Witness> {
        let start = self.checkpoints.last().map_or(self.position, |oldest| oldest.position);
        let (_, shared) = self.parting_from(other);
        let has = |point: Point| {
            if self.checkpoints_after(point.checkpoint).is_some() {
                return self.contains(point);
            }
            // Logs have a limited length, so the commit may be from before this one's start.
            let later = other.checkpoints_after(point.checkpoint).unwrap_or_default();
            has_reached(start, point.position) || later.iter().any(|checkpoint| Some(checkpoint.id) == shared)
        };
        other.witnesses.iter().filter(|witness| !has(witness.point)).copied().collect()
    }

    /// Returns the witnesses of `other` that prove a loss: this history lacks their commits, and no restore or
    /// accepted loss has superseded them.
    pub fn has_lost(&self, other: &Self) -> Vec<Witness> {
        let (own, _) = self.parting_from(other);
        let mut lost = self.lacks(other);
        lost.retain(|witness| are_routine(own.iter().take_while(|it| it.id != witness.point.checkpoint)));
        lost
    }

    /// Returns whether an operator has restored this store, or accepted a loss, since it parted from `other`.
    pub fn supersedes(&self, other: &Self) -> bool {
        !are_routine(self.parting_from(other).0.iter())
    }

    /// Returns whether `other` has nothing worth keeping of its own: only bookkeeping, or changes whose loss this
    /// history has accepted.
    pub fn is_complete_beside(&self, other: &Self) -> bool {
        let (own, shared) = self.parting_from(other);
        let has_accepted = own.iter().any(|checkpoint| checkpoint.cause == Cause::Recovery);
        shared.is_some() && (has_accepted || self.lacks(other).is_empty())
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

/// Returns whether `reached` is the commit `number`, or a later commit of the same store.
fn has_reached(reached: Option<u64>, number: Option<u64>) -> bool {
    reached.zip(number).is_some_and(|(reached, number)| reached.wrapping_sub(number) < MAX_COMMIT_DISTANCE)
}

fn are_routine<'a>(mut checkpoints: impl Iterator<Item = &'a Checkpoint>) -> bool {
    checkpoints.all(|checkpoint| checkpoint.cause == Cause::Routine)
}
