//! The backups in a directory, and their order.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::fs::File;
use std::io::{self, BufReader};
use std::path::{Path, PathBuf};
use std::time::Duration;

use postern_backup::BackupSealer;
use postern_core::model::Timestamp;
use postern_core::port::{Clock as _, Key, StoredValue};
use postern_platform::SystemClock;

use super::files::{is_same_lineage, list_backups};
use super::format::{Decoder, FormatError, Header, read_header};

/// The tolerated clock skew between machines that share the directory.
const MAX_CLOCK_SKEW: Duration = Duration::from_mins(5);

/// A backup file and its header, which is not verified until the file is [read](Self::read).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Backup {
    pub path: PathBuf,
    pub header: Header,
}

impl Backup {
    /// Returns the time since the backup was made, or `None` if it is dated in the future.
    pub fn age(&self, now: Timestamp) -> Option<Duration> {
        let created_at = self.header.created_at;
        (created_at <= now + MAX_CLOCK_SKEW).then(|| created_at.until(now))
    }

    /// Passes each page of values to `on_page`. They can be trusted only if this succeeds. `verify_hash` receives the
    /// computed and the encrypted hash.
    ///
    /// # Errors
    ///
    /// Fails if the file is unreadable, incomplete or not authentic.
    pub fn read(
        &self,
        verify_hash: impl Fn(&[u8; 32], &[u8]) -> bool,
        mut on_page: impl FnMut(Vec<StoredValue>),
    ) -> Result<(), FormatError> {
        let (mut decoder, header) = Decoder::begin(BufReader::new(File::open(&self.path)?))?;
        while let Some(page) = decoder.next_values()? {
            on_page(page);
        }

        let (hash, encrypted_hash) = decoder.end()?;
        let is_authentic = header == self.header && verify_hash(&hash, &encrypted_hash);
        if is_authentic { Ok(()) } else { Err(FormatError::NotAuthentic) }
    }

    /// Reads the file and decrypts its records. Returns the keys of those that were damaged in the store already.
    ///
    /// # Errors
    ///
    /// As [`Self::read`].
    pub fn verify(&self, sealer: &BackupSealer) -> Result<BTreeSet<Key>, FormatError> {
        let mut damaged = BTreeSet::new();
        let on_page = |page: Vec<StoredValue>| {
            damaged.extend(page.into_iter().filter(|value| sealer.is_damaged_record(value)).map(|value| value.key));
        };
        self.read(|hash, encrypted_hash| sealer.is_authentic(hash, encrypted_hash), on_page)?;
        Ok(damaged)
    }
}

/// The backups in a directory.
///
/// Commit numbers cannot order all backups of a portal: Redis has none, and a restore starts them afresh. So backups are
/// numbered by a Lamport clock: each number is higher than the store's last one, and than any at the destination.
#[derive(Debug, Default)]
pub struct Catalog {
    /// The backups of each portal by its store identity, newest first. No list is empty.
    pub portals: BTreeMap<String, Vec<Backup>>,
    /// The files whose header cannot be read, so that neither their portal nor their place is known.
    pub unreadable: Vec<(PathBuf, FormatError)>,
}

impl Catalog {
    /// Reads the headers of the backups in `dir`.
    ///
    /// # Errors
    ///
    /// Fails if the directory cannot be read.
    pub fn read(dir: &Path) -> io::Result<Self> {
        let mut catalog = Self::default();
        for path in list_backups(dir)? {
            match read_header(&path) {
                Ok(header) => catalog.portals.entry(header.identity.clone()).or_default().push(Backup { path, header }),
                Err(error) => catalog.unreadable.push((path, error)),
            }
        }

        for backups in catalog.portals.values_mut() {
            sort_newest_first(backups, SystemClock.now());
        }
        Ok(catalog)
    }

    /// Returns the backups of one portal, newest first.
    pub fn into_backups_of(mut self, identity: &str) -> Vec<Backup> {
        self.portals.remove(identity).unwrap_or_default()
    }
}

/// Returns the newest backup in `dir` of the portal with this store identity.
pub fn newest_backup(dir: &Path, identity: &str) -> Option<Backup> {
    Catalog::read(dir).ok()?.into_backups_of(identity).into_iter().next()
}

/// Returns the highest number of a backup in `dir`, or 0 if none can be read.
pub fn highest_number(dir: &Path) -> u64 {
    let backups = Catalog::read(dir).unwrap_or_default().portals.into_values().flatten();
    backups.map(|backup| backup.header.number).max().unwrap_or(0)
}

/// Sorts by number. Backups of Postern 0.2.0 have none, so commit numbers order them within a lineage. Only between
/// lineages, and for Redis, is nothing left but their dates, of which those in the future count least.
fn sort_newest_first(backups: &mut [Backup], now: Timestamp) {
    let date = |backup: &Backup| (backup.age(now).is_some(), backup.header.created_at);
    let dates: Vec<_> = backups.iter().filter_map(|backup| Some((backup.header.position?, date(backup)))).collect();
    let date_of_lineage =
        |position| dates.iter().filter(|(other, _)| is_same_lineage(position, *other)).map(|(_, date)| *date).max();

    backups.sort_by_cached_key(|backup| {
        let Header { number, position, .. } = backup.header;
        Reverse((number, position.and_then(date_of_lineage).unwrap_or_else(|| date(backup)), position))
    });
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Asserts the order of backups, given as (number, commit, day), on day 100.
    fn assert_newest_first(backups: &[(u64, Option<u64>, i64)]) {
        let headers = backups.iter().map(|(number, position, day)| Header::sample(*number, *position, *day));
        let expected: Vec<_> = headers.map(|header| Backup { path: PathBuf::new(), header }).collect();

        let mut sorted: Vec<_> = expected.iter().rev().cloned().collect();
        sort_newest_first(&mut sorted, Timestamp::from_secs(100 * 86_400));
        assert_eq!(sorted, expected);
    }

    #[test]
    fn numbers_order_backups_across_wrong_clocks_restores_and_stores() {
        assert_newest_first(&[(3, None, 0), (2, Some(5), 50), (1, Some(1 << 50), 9_999), (0, Some(1 << 60), 99)]);
    }

    #[test]
    fn backups_of_0_2_0_are_ordered_by_commit_within_a_lineage() {
        assert_newest_first(&[(0, Some(9), 0), (0, Some(8), 60), (0, Some(7), 9_999), (0, Some(1 << 50), 50)]);
        assert_newest_first(&[(0, None, 60), (0, None, 50), (0, None, 9_999)]);
    }
}
