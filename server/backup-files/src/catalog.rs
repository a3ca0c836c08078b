//! The files in a backup directory, their order, and the histories that they belong to.

use std::cmp::Reverse;
use std::io;
use std::path::{Path, PathBuf};

use postern_backup::{BackupSealer, History, Point};
use postern_core::model::Timestamp;

use super::backup::Backup;
use super::files::{is_journal, is_same_lineage, list_backups};
use super::format::FormatError;
use super::journal::{JournalFile, JournalReader, list_journals};

/// The files in a backup directory. Nothing in it is verified.
#[derive(Debug, Default)]
pub struct BackupCatalog {
    /// Newest first.
    pub(crate) backups: Vec<Backup>,
    pub(crate) journals: Vec<JournalFile>,
    /// The backups whose header cannot be read, so that neither their portal nor their place is known.
    pub unreadable: Vec<(PathBuf, FormatError)>,
}

/// A history that no file continues. Histories that have parted share their earlier backups.
#[derive(Clone, Debug)]
pub struct Branch {
    pub history: History,
    /// The backup or journal file in which it ends.
    pub newest_file: PathBuf,
    pub ends_at: Timestamp,
    /// Newest first.
    pub backups: Vec<Backup>,
}

impl BackupCatalog {
    /// Reads only the headers of the backups in `dir`.
    ///
    /// # Errors
    ///
    /// Fails if the directory cannot be read.
    pub fn of_backups(dir: &Path) -> io::Result<Self> {
        let mut catalog = Self::default();
        for path in list_backups(dir)? {
            match Backup::open(&path) {
                Ok(backup) => catalog.backups.push(backup),
                Err(error) => catalog.unreadable.push((path, error)),
            }
        }

        sort_newest_first(&mut catalog.backups);
        Ok(catalog)
    }

    /// Also lists the journal, and searches offline backups for the checkpoint that their header lacks, which is slow.
    ///
    /// # Errors
    ///
    /// Fails if the directory cannot be read.
    pub fn read(dir: &Path, sealer: &BackupSealer) -> io::Result<Self> {
        let mut catalog = Self { journals: list_journals(dir, sealer)?, ..Self::of_backups(dir)? };
        for backup in catalog.backups.iter_mut().filter(|backup| !backup.header.is_too_old()) {
            backup.end = backup.end.or_else(|| Backup::read_history(&backup.path)?.0.end());
        }
        Ok(catalog)
    }

    /// Returns the highest number of a backup, or 0 if there is none.
    pub(crate) fn highest_number(&self) -> u64 {
        self.backups.first().map_or(0, |backup| backup.header.number)
    }

    /// Returns the newest backup of the store with this identity and history.
    pub fn newest_of(&self, identity: &str, history: &History) -> Option<&Backup> {
        self.backups.iter().find(|backup| backup.fits(identity, history))
    }

    /// Leaves only the ancestors of the store with this identity and history. Returns the other files, sorted by name.
    /// Backups that are too old count as neither, because their history is not read.
    pub fn retain_ancestors(&mut self, identity: &str, history: History) -> Vec<PathBuf> {
        let history = self.complete(history);
        self.backups.retain(|backup| !backup.header.is_too_old());

        let backups = self.backups.extract_if(.., |backup| !backup.fits(identity, &history)).map(|file| file.path);
        let journals = self.journals.extract_if(.., |journal| !journal.fits(&history)).map(|file| file.path);

        let mut others: Vec<_> = backups.chain(journals).collect();
        others.sort_unstable();
        others
    }

    /// Returns the files that end outside of `history`: the journal files and then the backups, each newest first.
    pub(crate) fn files_outside(&self, history: &History) -> Vec<&Path> {
        let mut files: Vec<_> = self.ends().filter(|(_, end)| !history.contains(*end)).map(|(path, _)| path).collect();
        files.sort_by_key(|path| !is_journal(path));
        files
    }

    /// Returns the histories that can be restored.
    pub fn branches(&self) -> Vec<Branch> {
        let mut branches = self.tips();
        branches.retain(|branch| !branch.backups.is_empty());

        // A backup that is too damaged to be placed may be the newest of any history of its portal.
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

    /// Returns the history that ends in a backup or journal file, unless that is unreadable. It may have no backups.
    pub fn branch_ending_in(&self, path: &Path) -> Option<Branch> {
        let (history, ends_at) = self.read_history(path)?;
        let history = self.complete(history);

        let mut backups = self.backups.clone();
        backups.retain(|backup| backup.end.is_some_and(|end| history.contains(end)));
        backups.sort_by_cached_key(|backup| distance(&history, backup.end?));
        Some(Branch { history, newest_file: path.to_owned(), ends_at, backups })
    }

    /// Returns the histories in which the journal continues `backup`, or else its own. The backups of each are that one
    /// and its ancestors.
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

    /// Returns the histories that no file continues, also those without a backup.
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

    /// Adds the old checkpoints that only earlier files still have.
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

    /// Returns the files whose last state is known: the backups and then the journal files, each newest first.
    fn ends(&self) -> impl Iterator<Item = (&Path, Point)> {
        let backups = self.backups.iter().filter_map(|file| Some((&*file.path, file.end?)));
        backups.chain(self.journals.iter().rev().filter_map(|file| Some((&*file.path, file.end?))))
    }
}

impl Branch {
    /// Returns the identity of its store. Panics if it has no backup.
    pub fn identity(&self) -> &str {
        &self.backups[0].header.identity
    }

    /// Returns a history of which nothing is known but one backup.
    fn of(backup: Backup) -> Self {
        let newest_file = backup.path.clone();
        Self { history: History::default(), newest_file, ends_at: backup.header.created_at, backups: vec![backup] }
    }
}

/// Returns the number of checkpoints since `point`.
fn distance(history: &History, point: Point) -> Option<usize> {
    history.checkpoints_after(point.checkpoint).map(<[_]>::len)
}

/// Returns the highest number of a backup in `dir`, or 0 if none can be read.
pub fn highest_number(dir: &Path) -> u64 {
    BackupCatalog::of_backups(dir).unwrap_or_default().highest_number()
}

fn sort_newest_first(backups: &mut [Backup]) {
    backups.sort_by_key(|backup| Reverse((backup.header.number, backup.header.created_at)));
}

#[cfg(test)]
mod tests;
