//! Decides which backups and journal files to delete. It uses only the times in the backups' headers, and never the
//! current time.

use std::collections::{BTreeMap, BTreeSet};
use std::io;

use postern_config::{BackupSettings, Retention};
use postern_core::model::Timestamp;
use postern_core::port::Key;
use postern_platform::files::remove_if_exists;

use super::backup::Backup;
use super::catalog::BackupCatalog;
use super::files::{is_locked, is_same_lineage, is_scheduled};
use super::format::Header;
use super::journal::{JournalFile, journals_after, last_gap};

/// The most backups that are kept from one period of `backup.every`. Retention normally keeps an extra backup for each
/// gap in the journal, because a restore cannot replay across a gap. A server that keeps crashing can leave a gap at
/// every start, so the number needs a limit.
const MAX_RUNS_PER_PERIOD: usize = 8;

type TimeOf = fn(&Header) -> Option<Timestamp>;

/// Two functions that each give the time of a backup. Retention runs once with each, and keeps a backup if either run
/// needs it, so that a wrong clock cannot cause good backups to be deleted.
///
/// The first function prefers the store's settled time, which catches up with a jump of the clock only slowly.
/// The second uses the system clock, but skips a backup if the clock was behind the settled time and therefore wrong.
/// If the clock was ahead, either time may have been right.
const TIMES: [TimeOf; 2] = [
    |header| Some(header.settled_at.unwrap_or(header.created_at)),
    |header| (header.created_at == header.latest_time()).then_some(header.created_at),
];

/// Deletes old backups and journal files. `ancestors` lists the files from the store's own history. A file is kept if
/// the retention policy needs it, or if it is needed to repair a damaged record. Backups that an operator made or
/// renamed are never deleted.
///
/// `verify` returns the keys of the damaged records in a backup, or `None` if the file cannot be read.
pub(super) fn prune(
    ancestors: &BackupCatalog,
    settings: &BackupSettings,
    verify: impl Fn(&Backup) -> Option<BTreeSet<Key>>,
) -> io::Result<()> {
    let BackupCatalog { backups, journals, .. } = ancestors;
    let mut kept = last_intact(backups, &verify);
    for period in TIMES.into_iter().flat_map(|time_of| recent_periods(backups, settings, time_of)) {
        // Split the period's backups at each restore, and apply `MAX_RUNS_PER_PERIOD` to each part separately. A
        // restore starts new commit numbers, so a replay would not notice if all files between two restores were
        // missing.
        let lineages = period.chunk_by(|newer, older| !is_restore_between(newer, older));
        for run in lineages.flat_map(|lineage| unbroken_runs(lineage, journals)) {
            // Keep the oldest readable backup of the run, so that a newer backup made by a restart or by a copy of the
            // portal does not displace it.
            let first_readable = run[1..].iter().rfind(|backup| verify(backup).is_some());
            kept.push(first_readable.unwrap_or(&run[0]));
        }
    }

    let needed = kept.iter().flat_map(|backup| journals_after(journals, &backup.header));
    let needed: BTreeSet<_> = needed.map(|journal| &journal.path).collect();
    for journal in journals.iter().filter(|journal| !needed.contains(&journal.path) && !is_locked(&journal.path)) {
        // A journal file whose checkpoints cannot be read may belong to another portal. Delete it only if its commit
        // numbers match those of one of this store's backups.
        let mut positions = backups.iter().filter_map(|backup| backup.header.position);
        if journal.end.is_some() || positions.any(|position| is_same_lineage(position, journal.first)) {
            remove_if_exists(&journal.path)?;
        }
    }

    kept.extend(TIMES.into_iter().flat_map(|time_of| weekly_and_monthly(backups, settings.retention, time_of)));
    kept.extend(backups.iter().filter(|backup| !is_scheduled(&backup.path)));
    backups.iter().filter(|backup| !kept.contains(backup)).try_for_each(|backup| remove_if_exists(&backup.path))
}

/// Groups backups by periods of `backup.every`, and returns the last `backup.keep` groups. Each is newest first.
fn recent_periods<'a>(backups: &'a [Backup], settings: &BackupSettings, time_of: TimeOf) -> Vec<Vec<&'a Backup>> {
    let mut periods = BTreeMap::<u64, Vec<_>>::new();
    for backup in backups {
        let Some(time) = time_of(&backup.header) else { continue };
        let period = time.unix_secs() / settings.interval.as_secs();
        if periods.len() < settings.retention.newest || periods.contains_key(&period) {
            periods.entry(period).or_default().push(backup);
        }
    }
    periods.into_values().collect()
}

fn is_restore_between(newer: &Backup, older: &Backup) -> bool {
    newer.header.position.zip(older.header.position).is_some_and(|(newer, older)| !is_same_lineage(newer, older))
}

/// Splits `backups` into groups (*runs*), starting a new run wherever the journal has a gap between two backups. If
/// there are more than `MAX_RUNS_PER_PERIOD` runs, returns only that many: the earliest runs and the very latest.
fn unbroken_runs<'a>(backups: &[&'a Backup], journals: &[JournalFile]) -> Vec<Vec<&'a Backup>> {
    let mut runs =
        backups.chunk_by(|newer, older| last_gap(journals, &newer.header) == last_gap(journals, &older.header));
    let latest = runs.next();
    runs.rev().take(MAX_RUNS_PER_PERIOD - 1).chain(latest).map(<[_]>::to_vec).collect()
}

/// Returns the backups that are needed to recover every record. The first is the newest readable backup. If a record is
/// damaged in that backup, the last backup from before the damage is needed too. Any unreadable backup that the search
/// passes is also returned, because it may just be encrypted with a former master key.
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
fn weekly_and_monthly(backups: &[Backup], retention: Retention, time_of: TimeOf) -> Vec<&Backup> {
    let mut weeks = BTreeSet::new();
    let mut months = BTreeSet::new();
    let mut kept = Vec::new();
    for backup in backups {
        let Some(time) = time_of(&backup.header) else { continue };
        // Weeks begin on Monday, and 1 January 1970 was a Thursday.
        let is_weekly = weeks.len() < retention.weeks && weeks.insert((time.unix_secs() / 86_400 + 3) / 7);
        let is_monthly = months.len() < retention.months && months.insert(time.to_string()[..7].to_owned());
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
    use crate::journal::list_journals;
    use crate::journal::tests::{FakeStore, sealer};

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
        let (foreign, _) = new_journal(dir.path(), Timestamp::from_secs(0), 1 << 50).expect("a file");
        let mut backups = Vec::new();
        for header in headers {
            new_journal(dir.path(), header.created_at, header.number * 10).expect("a file");
            let path = dir.path().join(format!("postern-2027-01-15T080000.000Z-0a1b2c3d-n{}.backup", header.number));
            std::fs::write(&path, "").expect("a file");
            backups.push(Backup { path, header, end: None });
        }

        let verify = |backup: &Backup| {
            damaged_names(backup.header.number).map(|names| names.chars().map(|name| Key::new("", name)).collect())
        };
        let journals = list_journals(dir.path(), &sealer()).expect("a directory");
        let interval = std::time::Duration::from_hours(24);
        let settings =
            BackupSettings { dir: dir.path().to_owned(), data_dir: "data".into(), interval, retention, bucket: None };
        prune(&BackupCatalog { backups: backups.clone(), journals, unreadable: Vec::new() }, &settings, verify)
            .expect("a directory");

        std::fs::remove_file(foreign).expect("the journal of another portal is left");
        let backups = backups.iter().filter(|backup| backup.path.exists()).map(|backup| backup.header.number);
        let journals =
            list_journals(dir.path(), &sealer()).expect("a directory").into_iter().map(|file| file.first / 10);
        (backups.collect(), journals.collect())
    }

    #[test]
    fn weekly_and_monthly_backups_are_kept_without_their_journals() {
        let (backups, journals) = remaining(daily(), Retention { newest: 3, weeks: 4, months: 3 }, |_| Some(""));
        // Besides the three newest backups, retention keeps those of three Sundays and of the last days of November and
        // October.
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
    fn backups_are_kept_by_both_times_while_the_settled_time_catches_up() {
        let mut headers = daily();
        for day in 1..=10 {
            let settled_at = Some(Header::sample(0, None, 20_810 + 2 * day).created_at);
            let number = 100 + day.cast_unsigned();
            headers.insert(0, Header { settled_at, ..Header::sample(number, Some(number * 10), 21_540 + day) });
        }

        let (backups, journals) = remaining(headers, Retention { newest: 3, weeks: 0, months: 3 }, |_| Some(""));
        // By the settled time, 104 and 77 end December and November. By the clock, 100 ends that December.
        assert_eq!(backups, [110, 109, 108, 104, 100, 77]);
        assert_eq!(journals, [108, 109, 110]);
    }

    #[test]
    fn restarts_and_days_without_a_backup_use_no_places() {
        let restarts = (101..=116).rev().map(|number| Header::sample(number, Some(number * 10), 20_900));
        let headers: Vec<_> = restarts.chain(daily()).collect();
        let retention = Retention { newest: 3, weeks: 0, months: 0 };

        assert_eq!(remaining(headers.clone(), retention, |_| Some("")).0, [116, 101, 100, 99]);
        assert_eq!(remaining(headers, retention, |number| (number != 101).then_some("")).0, [116, 102, 100, 99]);
    }

    /// For each number in `gaps`, skips that many commits in the journal, restarts the store and makes a backup. All
    /// backups fall into one period. Returns the numbers of the backups that remain after pruning.
    fn remaining_after_gaps(gaps: &[u64]) -> Vec<u64> {
        let dir = tempfile::tempdir().expect("a directory");
        let catalog = || BackupCatalog::read(dir.path(), &sealer()).expect("a directory");
        let interval = std::time::Duration::from_hours(24);
        let retention = Retention { newest: 1, weeks: 0, months: 0 };
        let settings =
            BackupSettings { dir: dir.path().to_owned(), data_dir: "data".into(), interval, retention, bucket: None };

        let mut store = FakeStore::new(dir.path());
        for gap in gaps {
            store.history.position = store.history.position.map(|position| position + gap);
            store.back_up();
            store.run("a");
            prune(&catalog(), &settings, |_| Some(BTreeSet::new())).expect("a directory");
        }
        catalog().backups.iter().map(|backup| backup.header.number).collect()
    }

    #[test]
    fn first_backup_after_a_gap_in_the_journal_is_kept() {
        assert_eq!(remaining_after_gaps(&[0, 0, 0, 0]), [4, 1], "restarts");
        assert_eq!(remaining_after_gaps(&[0, 1, 0, 0]), [4, 2, 1], "a lost commit");
        assert_eq!(remaining_after_gaps(&[0, 1 << 50, 0, 0]), [4, 2, 1], "a restore");
    }

    #[test]
    fn crash_loop_keeps_a_limited_number_of_backups() {
        assert_eq!(remaining_after_gaps(&[1; 10]), [10, 7, 6, 5, 4, 3, 2, 1]);
    }

    #[test]
    fn first_backup_after_a_restore_is_kept_after_a_crash_loop() {
        let gaps = [1, 1, 1, 1, 1, 1, 1, 1 << 50, 1];
        assert_eq!(remaining_after_gaps(&gaps), [9, 8, 7, 6, 5, 4, 3, 2, 1]);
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
