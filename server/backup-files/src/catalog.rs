//! Lists and orders the files in a backup directory, and works out which history each file belongs to.
//!
//! A *history* is the sequence of states that a store has gone through. A directory can contain files from several
//! histories, for example after the store was replaced with an older copy, or if a copy of the portal shares the
//! directory. The files from a store's own history are called its *ancestors*.

use std::cmp::Reverse;
use std::io;
use std::path::{Path, PathBuf};

use postern_backup::BackupSealer;
use postern_core::engine::{History, Point};
use postern_core::model::Timestamp;

use super::backup::Backup;
use super::files::{is_journal, is_same_lineage, list_backups};
use super::format::{FormatError, MAGIC, has_earlier_format};
use super::journal::{JournalFile, JournalReader, list_journals};

/// The backups and journal files in a backup directory. Their contents have not been verified.
#[derive(Debug, Default)]
pub struct BackupCatalog {
    /// Newest first.
    pub(crate) backups: Vec<Backup>,
    pub(crate) journals: Vec<JournalFile>,
    /// The backups whose header cannot be read. It is not known which portal they belong to, or how old they are.
    pub unreadable: Vec<(PathBuf, FormatError)>,
}

/// One history of a store, up to its newest file in the directory. If a store was copied and both copies were used,
/// there are two branches, and both list the backups from before the copy.
#[derive(Clone, Debug)]
pub struct Branch {
    pub history: History,
    /// The backup or journal file in which the history ends.
    pub newest_file: PathBuf,
    pub ends_at: Timestamp,
    /// Newest first.
    pub backups: Vec<Backup>,
}

impl BackupCatalog {
    /// Reads only the headers of the backups in `dir`. Backups of an earlier format are left out.
    ///
    /// # Errors
    ///
    /// Fails if the directory cannot be read.
    pub fn of_backups(dir: &Path) -> io::Result<Self> {
        let mut catalog = Self::default();
        for path in list_backups(dir)? {
            match Backup::open(&path) {
                Ok(backup) => catalog.backups.push(backup),
                Err(_) if has_earlier_format(&path, MAGIC) => {}
                Err(error) => catalog.unreadable.push((path, error)),
            }
        }

        sort_newest_first(&mut catalog.backups);
        Ok(catalog)
    }

    /// Reads the headers of the backups in `dir` and lists the journal files. This is slower than `of_backups`, because
    /// the header of an offline backup has no checkpoint, so the backup's contents are searched for it.
    ///
    /// # Errors
    ///
    /// Fails if the directory cannot be read.
    pub fn read(dir: &Path, sealer: &BackupSealer) -> io::Result<Self> {
        let mut catalog = Self { journals: list_journals(dir, sealer)?, ..Self::of_backups(dir)? };
        for backup in catalog.backups.iter_mut().filter(|backup| !backup.header.is_opaque()) {
            backup.end = backup.end.or_else(|| Backup::read_history(&backup.path)?.0.end());
        }
        Ok(catalog)
    }

    /// Adds a backup that was left out because of its format, so that a restore can use it.
    pub fn add(&mut self, backup: Backup) {
        self.backups.push(backup);
        sort_newest_first(&mut self.backups);
    }

    /// Returns the highest backup number in the catalog, or 0 if there is no backup.
    pub(crate) fn highest_number(&self) -> u64 {
        self.backups.first().map_or(0, |backup| backup.header.number)
    }

    /// Returns the newest backup of the store with this identity and history.
    pub fn newest_of(&self, identity: &str, history: &History) -> Option<&Backup> {
        self.backups.iter().find(|backup| !backup.header.is_opaque() && backup.fits(identity, history))
    }

    /// Removes from the catalog every file that does not come from the store with this identity and history. Returns
    /// the paths of the removed files, sorted by name.
    ///
    /// Opaque backups are removed too, but are not returned, because it is not known which history they belong to.
    pub fn retain_ancestors(&mut self, identity: &str, history: History) -> Vec<PathBuf> {
        let history = self.complete(history);
        self.backups.retain(|backup| !backup.header.is_opaque());

        let backups = self.backups.extract_if(.., |backup| !backup.fits(identity, &history)).map(|file| file.path);
        let journals = self.journals.extract_if(.., |journal| !journal.fits(&history)).map(|file| file.path);

        let mut others: Vec<_> = backups.chain(journals).collect();
        others.sort_unstable();
        others
    }

    /// Returns the files whose last state is not part of `history`, which means that they may contain changes that the
    /// store lacks. Journal files come first and then backups, each newest first.
    pub(crate) fn files_outside(&self, history: &History) -> Vec<&Path> {
        let mut files: Vec<_> = self.ends().filter(|(_, end)| !history.contains(*end)).map(|(path, _)| path).collect();
        files.sort_by_key(|path| !is_journal(path));
        files
    }

    /// Returns the histories that can be restored.
    pub fn branches(&self) -> Vec<Branch> {
        let mut branches = self.tips();
        branches.retain(|branch| !branch.backups.is_empty());

        // A backup whose history cannot be read may be the newest backup of any branch of its portal, so add it to all
        // of those branches.
        for backup in &self.backups {
            if branches.iter().any(|branch| branch.backups.contains(backup)) {
                continue;
            }
            let is_of_portal = |branch: &Branch| branch.identity() == backup.header.identity;
            for branch in branches.iter_mut().filter(|branch| is_of_portal(branch)) {
                branch.backups.push(backup.clone());
                sort_newest_first(&mut branch.backups);
            }
            if !branches.iter().any(is_of_portal) {
                branches.push(Branch::of(backup.clone()));
            }
        }
        branches
    }

    /// Returns the one of several `branches` that has everything worth keeping.
    pub fn complete_branch(&self, branches: &[Branch], sealer: &BackupSealer) -> Option<Branch> {
        let is_complete = |Branch { history, .. }: &&Branch| {
            let mut others = self.ends().filter(|(_, end)| !history.contains(*end));
            others.all(|(path, end)| {
                !branches.iter().any(|branch| branch.history.contains(end))
                    || read_witnesses(path, is_journal(path), sealer)
                        .is_some_and(|(file, _)| history.is_complete_beside(&file))
            })
        };
        let are_known = branches.iter().all(|branch| branch.history.end().is_some());
        branches.iter().filter(|_| are_known).filter(is_complete).max_by_key(|branch| branch.ends_at).cloned()
    }

    /// Returns the branch that ends in the backup or journal file at `path`, or `None` if that file is unreadable. The
    /// branch's list of backups may be empty.
    pub fn branch_ending_in(&self, path: &Path) -> Option<Branch> {
        let (history, ends_at) = self.read_history(path)?;
        let history = self.complete(history);

        let mut backups = self.backups.clone();
        backups.retain(|backup| backup.end.is_some_and(|end| history.contains(end)));
        backups.sort_by_cached_key(|backup| distance(&history, backup.end?));
        Some(Branch { history, newest_file: path.to_owned(), ends_at, backups })
    }

    /// Returns the branches that a restore can follow if it starts from `backup`. There is one branch for each sequence
    /// of journal files that continues the backup. If no journal file does, the only branch ends in the backup itself.
    /// Each branch lists `backup` and the earlier backups of its history.
    pub fn branches_from(&self, backup: Backup) -> Vec<Branch> {
        let Some(mut own) = self.branch_ending_in(&backup.path) else { return vec![Branch::of(backup)] };
        let mut journals = self.journals.clone();
        journals.retain(|file| backup.header.position.is_some_and(|position| is_same_lineage(position, file.first)));
        own.backups.retain(|other| other.header != backup.header);
        own.backups.insert(0, backup);

        let mut branches = Self { journals, ..Self::default() }.tips();
        branches.retain(|branch| branch.history.descends_from(&own.history));
        for branch in &mut branches {
            branch.backups.clone_from(&own.backups);
        }
        if branches.is_empty() { vec![own] } else { branches }
    }

    /// Finds the newest file of each history in the catalog, and returns the branch that ends in that file. Unlike
    /// `branches`, this includes branches that have no backup.
    fn tips(&self) -> Vec<Branch> {
        let mut branches = Vec::<Branch>::new();
        for (path, end) in self.ends() {
            if !branches.iter().any(|known| known.history.contains(end))
                && let Some(branch) = self.branch_ending_in(path)
                && !branches.iter().any(|known| known.history.descends_from(&branch.history))
            {
                branches.retain(|known| !branch.history.descends_from(&known.history));
                branches.push(branch);
            }
        }
        branches
    }

    /// Extends `history` into the past. A file records only a limited number of checkpoints, so older checkpoints are
    /// taken from the earlier files of the same history.
    fn complete(&self, mut history: History) -> History {
        loop {
            let ancestors = self.ends().filter_map(|(path, end)| Some((distance(&history, end)?, path)));
            let oldest = ancestors.max().and_then(|(_, path)| self.read_history(path));
            if !oldest.is_some_and(|(older, _)| history.extend_back(&older)) {
                return history;
            }
        }
    }

    fn read_history(&self, path: &Path) -> Option<(History, Timestamp)> {
        match self.journals.iter().find(|journal| journal.path.file_name() == path.file_name()) {
            Some(journal) => JournalReader::read_history(path, journal.end?.position, |_, _| true),
            None => Backup::read_history(path),
        }
    }

    /// Returns the path of each file, with the last checkpoint and commit that the file contains. Files are left out if
    /// these are unknown. Backups come first and then journal files, each newest first.
    fn ends(&self) -> impl Iterator<Item = (&Path, Point)> {
        let backups = self.backups.iter().filter_map(|file| Some((&*file.path, file.end?)));
        backups.chain(self.journals.iter().rev().filter_map(|file| Some((&*file.path, file.end?))))
    }
}

impl Branch {
    /// Returns the identity of the branch's store. Panics if the branch has no backup.
    pub fn identity(&self) -> &str {
        &self.backups[0].header.identity
    }

    /// Returns a branch that consists of a single backup whose history is unknown.
    fn of(backup: Backup) -> Self {
        let newest_file = backup.path.clone();
        Self { history: History::default(), newest_file, ends_at: backup.header.created_at, backups: vec![backup] }
    }
}

/// Returns the history of a file with its witnesses, and the time at which it ends. A backup is not read beyond its
/// first page. Returns `None` if the file is unreadable, or has no witnesses that a master key vouches for.
pub(crate) fn read_witnesses(path: &Path, is_journal: bool, sealer: &BackupSealer) -> Option<(History, Timestamp)> {
    if is_journal {
        return JournalReader::read_history(path, None, |hash, sealed| sealer.is_authentic(hash, sealed));
    }
    let witnesses = sealer.open_witnesses(&Backup::open(path).ok()?.header.witnesses?)?;
    Backup::read_history(path).map(|(history, time)| (History { witnesses, ..history }, time))
}

/// Returns the number of checkpoints that `history` has after `point`, or `None` if it lacks the checkpoint of `point`.
fn distance(history: &History, point: Point) -> Option<usize> {
    history.checkpoints_after(point.checkpoint).map(<[_]>::len)
}

/// Returns the highest backup number in `dir`, or 0 if no backup can be read.
pub fn highest_number(dir: &Path) -> u64 {
    BackupCatalog::of_backups(dir).unwrap_or_default().highest_number()
}

fn sort_newest_first(backups: &mut [Backup]) {
    backups.sort_by_key(|backup| Reverse((backup.header.number, backup.header.created_at)));
}

#[cfg(test)]
mod tests;
