//! Decides which backups and journal files to delete. It reads no clock, and leaves the files of other portals alone.

use std::collections::BTreeSet;
use std::io;
use std::path::Path;

use postern_config::Retention;
use postern_core::model::Timestamp;
use postern_core::port::Key;
use postern_platform::files::remove_if_exists;

use super::catalog::Backup;
use super::files::{is_same_lineage, journals_after, list_journals};
use super::format::Header;

/// Deletes those of a portal's `backups`, newest first, that neither the retention policy nor a repair needs. `verify`
/// returns the damaged records of a backup, or `None` if the file cannot be read.
pub(super) fn prune(
    dir: &Path,
    backups: &[Backup],
    retention: Retention,
    verify: impl Fn(&Backup) -> Option<BTreeSet<Key>>,
) -> io::Result<()> {
    let mut kept = recent(backups, retention.newest);
    kept.extend(last_intact(backups, verify));

    let journals = list_journals(dir)?;
    let needed: BTreeSet<_> = kept.iter().flat_map(|backup| journals_after(&journals, &backup.header)).collect();
    for journal in journals.iter().filter(|journal| !needed.contains(journal)) {
        let mut positions = backups.iter().filter_map(|backup| backup.header.position);
        if positions.any(|position| is_same_lineage(position, journal.first)) {
            remove_if_exists(&journal.path)?;
        }
    }

    // A clock behind the settled time was wrong. Where it was ahead, either may have been right.
    let plausible = backups.iter().filter(|backup| backup.header.created_at == backup.header.latest_time());
    kept.extend(periodic(plausible, retention, |header| header.created_at));
    kept.extend(periodic(backups.iter(), retention, |header| header.settled_at.unwrap_or(header.created_at)));
    backups.iter().filter(|backup| !kept.contains(backup)).try_for_each(|backup| remove_if_exists(&backup.path))
}

/// Returns the `count` newest backups. Those made under a doubtful clock are counted apart, and push out no others.
fn recent(backups: &[Backup], count: usize) -> Vec<&Backup> {
    let mut settled = Vec::new();
    let mut doubtful = Vec::new();
    for backup in backups {
        if settled.len() == count {
            break;
        }
        if backup.header.settled_at.is_none() { settled.push(backup) } else { doubtful.push(backup) }
    }

    doubtful.truncate(count);
    [settled, doubtful].concat()
}

/// Returns the newest readable backup and, for each of its damaged records, the last one from before the damage.
/// Unreadable files on the way are included, because they may only need a former master key.
fn last_intact(backups: &[Backup], verify: impl Fn(&Backup) -> Option<BTreeSet<Key>>) -> Vec<&Backup> {
    let mut kept = Vec::new();
    let mut missing: Option<BTreeSet<Key>> = None;
    for backup in backups {
        let Some(mut damaged) = verify(backup) else {
            kept.push(backup);
            continue;
        };

        damaged.retain(|key| missing.as_ref().is_none_or(|missing| missing.contains(key)));
        if missing.as_ref() != Some(&damaged) {
            kept.push(backup);
        }
        if damaged.is_empty() {
            break;
        }
        missing = Some(damaged);
    }
    kept
}

/// Returns the newest backup of each week and month that the policy covers.
fn periodic<'a>(
    backups: impl Iterator<Item = &'a Backup>,
    retention: Retention,
    time_of: fn(&Header) -> Timestamp,
) -> Vec<&'a Backup> {
    let mut weeks = BTreeSet::new();
    let mut months = BTreeSet::new();
    let mut kept = Vec::new();
    for backup in backups {
        let time = time_of(&backup.header);
        // Weeks begin on Monday, and 1 January 1970 was a Thursday.
        let is_weekly = weeks.len() < retention.weeks && weeks.insert((time.unix_secs() / 86_400 + 3) / 7);
        let is_monthly = months.len() < retention.months && months.insert(time.rfc3339()[..7].to_owned());
        if is_weekly || is_monthly {
            kept.push(backup);
        }
    }
    kept
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::files::new_journal;

    /// Returns 100 daily backups, newest first, which end on Wednesday, 23 December 2026.
    fn daily() -> Vec<Header> {
        (1..=100).rev().map(|number| Header::sample(number, Some(number * 10), 20_710 + number.cast_signed())).collect()
    }

    /// Prunes backups that have a journal file each. Returns the numbers of the remaining backups and journal files.
    fn remaining(
        headers: Vec<Header>,
        retention: Retention,
        damaged_names: fn(u64) -> Option<&'static str>,
    ) -> (Vec<u64>, Vec<u64>) {
        let dir = tempfile::tempdir().expect("a directory");
        let (foreign, _) = new_journal(dir.path(), Timestamp::from_secs(0), 1, 1 << 50).expect("a file");
        let mut backups = Vec::new();
        for header in headers {
            new_journal(dir.path(), header.created_at, header.number, header.number * 10).expect("a file");
            let path = dir.path().join(header.number.to_string());
            std::fs::write(&path, "").expect("a file");
            backups.push(Backup { path, header });
        }

        let verify = |backup: &Backup| {
            damaged_names(backup.header.number).map(|names| names.chars().map(|name| Key::new("", name)).collect())
        };
        prune(dir.path(), &backups, retention, verify).expect("a directory");

        std::fs::remove_file(foreign).expect("the journal of another portal is left");
        let backups = backups.iter().filter(|backup| backup.path.exists()).map(|backup| backup.header.number);
        let journals = list_journals(dir.path()).expect("a directory").into_iter().filter_map(|file| file.backup);
        (backups.collect(), journals.collect())
    }

    #[test]
    fn weekly_and_monthly_backups_are_kept_without_their_journals() {
        let (backups, journals) = remaining(daily(), Retention { newest: 3, weeks: 4, months: 3 }, |_| Some(""));
        // Three Sundays, and the last days of November and October.
        assert_eq!(backups, [100, 99, 98, 97, 90, 83, 77, 47]);
        assert_eq!(journals, [98, 99, 100]);
    }

    #[test]
    fn backup_under_a_wrong_clock_pushes_out_nothing() {
        for day in [0, 24_000] {
            let mut headers = daily();
            let settled_at = Some(headers[0].created_at);
            headers.insert(0, Header { settled_at, ..Header::sample(101, Some(1_010), day) });

            let (backups, journals) = remaining(headers, Retention { newest: 3, weeks: 4, months: 3 }, |_| Some(""));
            assert_eq!(backups, [101, 100, 99, 98, 97, 90, 83, 77, 47]);
            assert_eq!(journals, [98, 99, 100, 101]);
        }
    }

    #[test]
    fn last_intact_copy_of_each_record_is_kept_with_its_journal() {
        let damaged_names = |number: u64| match number {
            100 => None,
            90..=99 => Some("ab"),
            80..=89 => Some("a"),
            _ => Some(""),
        };
        let (backups, journals) = remaining(daily(), Retention { newest: 1, weeks: 0, months: 0 }, damaged_names);
        assert_eq!(backups, [100, 99, 89, 79]);
        assert_eq!(journals, (79..=100).collect::<Vec<_>>());
    }
}
