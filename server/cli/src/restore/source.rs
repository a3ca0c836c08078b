//! Chooses the backup to restore and replays its journal. If the backup is damaged, earlier backups fill the gaps.
//!
//! A *history* is one unbroken sequence of changes to a store. Rolling a store back or running a copy of it starts a
//! separate history, so one folder can hold files of several histories. A restore uses only one of them.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::time::Duration;

use anyhow::{Context as _, Result, bail, ensure};
use itertools::Itertools as _;
use postern_backup::{BackupSealer, Restorer, Scratch, Snapshot, Values};
use postern_backup_files::{
    Backup, BackupCatalog, Branch, Header, HistoryCommits, Replay, ReplayError, ReplayOutcome, VerifyHash, is_journal,
    is_same_lineage, parent_dir,
};
use postern_config::Config;
use postern_core::engine::History;
use postern_core::model::Timestamp;
use postern_migrations::files::{AllCommits, is_old_journal, open_backup, read_backup, read_catalog};
use postern_migrations::{is_known_version, migrate};

use crate::output::outln;
use crate::{progress, upgrade};

/// If the clock differs from the time of every backup by more than this, the clock is probably wrong. The value is over
/// a year, so that the oldest of twelve monthly backups can still be restored.
const MAX_CLOCK_DISTANCE: Duration = Duration::from_hours(400 * 24);

/// The backups that a restore may use.
pub(super) struct Source {
    loader: Loader,
    history: History,
    /// The backups that belong to `history`, newest first.
    backups: Vec<Backup>,
    /// Whether the operator has named the first backup explicitly. If that file is damaged, the restore then fails
    /// instead of falling back to an earlier backup.
    is_named: bool,
    is_partial: bool,
    /// Whether `--check` was given, so that the backup is verified but not restored.
    is_check: bool,
    sealer: BackupSealer,
}

/// A backup with as much of its journal as can be replayed.
struct Loaded {
    snapshot: Snapshot,
    journal_error: Option<ReplayError>,
    torn_bytes: u64,
}

impl Source {
    /// Finds the backups to restore from, and the history that they belong to. `path` is a backup, a journal file or a
    /// directory.
    pub fn open(
        config: &Config,
        path: &Path,
        restorer: &Restorer,
        scratch: Scratch,
        is_partial: bool,
        is_check: bool,
        now: Timestamp,
    ) -> Result<Self> {
        let sealer = restorer.backup_sealer();
        let dir = if path.is_dir() { path } else { parent_dir(path) };
        let catalog = read_catalog(dir, &sealer).with_context(|| format!("{} cannot be read", dir.display()))?;
        let mut branches = find_branches(&catalog, path, is_partial)?;
        let loader = Loader { config: config.clone(), dir: dir.to_owned(), catalog, scratch, now };

        let newest: Vec<_> =
            branches.iter().map(|branch| format!("  {}  {}", branch.ends_at, branch.newest_file.display())).collect();
        // If the files come from several portals, ignore the portals that have no user data. Such files appear when
        // Postern is started on a new machine before the restore.
        if !branches.iter().map(Branch::identity).all_equal() {
            let in_use = branches.iter().filter(|branch| !loader.is_empty(branch, restorer));
            let in_use: BTreeSet<_> = in_use.map(|branch| branch.identity().to_owned()).collect();
            branches.retain(|branch| in_use.contains(branch.identity()));
        }

        if branches.len() > 1
            && let Some(branch) = loader.catalog.complete_branch(&branches, &sealer)
        {
            branches = vec![branch];
        }

        let Ok([Branch { history, backups, .. }]) = <[_; 1]>::try_from(branches) else {
            bail!(
                "the folder has files of several histories, which happens after a rollback, or if a copy or another \
                 portal writes to the same folder. Nothing was changed. The newest file of each history is listed \
                 below: repeat the command with the one that you want. To see how many accounts a file has, add \
                 --check.\n\
                 {}",
                newest.join("\n")
            );
        };
        let is_named = path == backups[0].path;
        Ok(Self { loader, history, backups, is_named, is_partial, is_check, sealer })
    }

    /// Fails if the clock seems wrong, unless `--partial` was given. A restore uses the clock to decide which values
    /// have expired, so a wrong clock could lose data.
    pub fn check_clock(&self) -> Result<()> {
        let now = self.loader.now;
        let made_at = |backup: &Backup| backup.header.settled_at.unwrap_or(backup.header.created_at);
        if self.backups.iter().any(|backup| made_at(backup).abs_diff(now) <= MAX_CLOCK_DISTANCE) {
            return Ok(());
        }

        let newest = made_at(&self.backups[0]);
        let problem = format!("data may have expired, since the backup is from {newest} and the clock shows {now}");
        require_partial_flag(self.is_partial, &format!("{problem}. Check the clock"))
    }

    /// Returns the contents of the store as they were at the time `at`, or the latest contents if `at` is `None`.
    pub fn read(&self, at: Option<Timestamp>) -> Result<Snapshot> {
        let backups = self.backups_before(at)?;
        let (index, loaded) = self.load_first_readable(backups, at)?;
        let is_checked_alone = self.is_check && self.is_named && at.is_none() && self.is_superseded(&loaded);
        let Loaded { mut snapshot, journal_error, torn_bytes } = loaded;
        let as_of = snapshot.as_of;
        if is_checked_alone {
            outln!("only later backups have the changes after {as_of}, so restoring this one needs --partial");
        } else if let Some(error) = journal_error {
            require_partial_flag(self.is_partial, &format!("{error}. Changes after {as_of} cannot be replayed"))?;
        } else if at.is_none() && index == 0 && !self.reaches_end(&snapshot) {
            let problem =
                format!("the journal has more changes after {as_of}, but the backup that it continues is missing");
            require_partial_flag(self.is_partial, &problem)?;
        }

        let Backup { path, header: Header { created, version, position, .. }, .. } = &backups[index];
        outln!("{}: complete, made {created} by Postern {version}", path.display());
        if snapshot.position != *position {
            outln!("the journal adds the later changes until {as_of}");
        }
        if torn_bytes > 0 {
            outln!("the last journal entry is incomplete, as after a power cut: {torn_bytes} bytes are left out");
        }

        self.repair(&mut snapshot, &backups[index + 1..], at)?;
        Ok(snapshot)
    }

    /// Returns the latest contents of the store that can be read, without reporting any problems.
    pub fn latest_values(&self) -> Option<Values> {
        self.backups.iter().find_map(|backup| Some(self.load(backup, None).ok()?.snapshot.values))
    }

    /// Returns whether the replay has stopped at a gap in the journal, and a later backup has the changes beyond that
    /// gap. This is normal for manual, weekly and monthly backups, which are kept for longer than their journal files.
    fn is_superseded(&self, loaded: &Loaded) -> bool {
        let newest = self.loader.catalog.newest_of(&self.backups[0].header.identity, &self.history);

        matches!(loaded.journal_error, Some(ReplayError::Gap(..)))
            && newest.is_some_and(|newest| newest.header.position > loaded.snapshot.position)
    }

    /// Returns whether the snapshot was taken after the history's most recent restore. An older snapshot cannot be
    /// brought up to date from the journal, because commit numbers start afresh at each restore.
    fn reaches_end(&self, snapshot: &Snapshot) -> bool {
        self.history.position.is_none_or(|end| snapshot.position.is_some_and(|position| is_same_lineage(position, end)))
    }

    /// Returns the newest backup that was made before `at`, followed by all earlier backups. Without `at`, returns all
    /// backups.
    fn backups_before(&self, at: Option<Timestamp>) -> Result<&[Backup]> {
        let Some(at) = at else { return Ok(&self.backups) };

        let times = self.backups.iter().map(|backup| backup.header.latest_time()).enumerate().rev();
        let Some((index, _)) = times.filter(|(_, time)| *time <= at).max_by_key(|(_, time)| *time) else {
            bail!("there is no backup that was made before {at}");
        };
        ensure!(
            self.backups[index].header.position.is_some(),
            "--at needs a journal, and {} was made without one",
            self.backups[index].path.display()
        );
        Ok(&self.backups[index..])
    }

    /// Loads the first readable backup, and returns it with its index. Skipping a damaged backup needs `--partial`,
    /// unless an earlier backup and the journal together contain all of its changes.
    fn load_first_readable(&self, backups: &[Backup], at: Option<Timestamp>) -> Result<(usize, Loaded)> {
        let problem = match self.load(&backups[0], at) {
            Ok(loaded) => return Ok((0, loaded)),
            Err(error) => format!("{} cannot be restored: {error}", backups[0].path.display()),
        };
        ensure!(!self.is_named, "{problem}");

        let earlier = (1..backups.len()).find_map(|index| Some((index, self.load(&backups[index], at).ok()?)));
        let Some((index, loaded)) = earlier else { bail!("{problem}") };

        let replayed = backups[index].header.position..=loaded.snapshot.position;
        let skipped = backups[0].header.position;
        if skipped.is_some() && replayed.contains(&skipped) {
            eprintln!("postern: {problem}. An earlier backup and the journal have all of its changes");
        } else {
            let as_of = loaded.snapshot.as_of;
            require_partial_flag(self.is_partial, &format!("{problem}. Earlier backups only reach {as_of}"))?;
        }
        Ok((index, loaded))
    }

    /// Replaces each damaged record with its copy from the newest of the `earlier` backups in which that record is
    /// intact. Records that stay damaged are reported later, by the restore plan.
    fn repair(&self, snapshot: &mut Snapshot, earlier: &[Backup], at: Option<Timestamp>) -> Result<()> {
        if earlier.is_empty() {
            return Ok(());
        }
        let spinner = progress::spinner("Decrypting");
        let mut damaged = snapshot.damaged_keys(&self.sealer)?;
        drop(spinner);

        for backup in earlier {
            if damaged.is_empty() {
                break;
            }
            let Ok(Loaded { snapshot: copy, .. }) = self.load(backup, at) else { continue };

            let effect = if copy.position.is_some() && copy.position == snapshot.position {
                "the journal has all later changes".to_owned()
            } else {
                format!("its changes after {} are lost, so repeat any revocation", copy.as_of)
            };
            for key in snapshot.repair_from(&copy, &damaged, &self.sealer)? {
                outln!("the damaged record {key} is taken from {}: {effect}", backup.path.display());
                damaged.remove(&key);
            }
        }
        Ok(())
    }

    fn load(&self, backup: &Backup, at: Option<Timestamp>) -> Result<Loaded> {
        self.loader.load(backup, &self.history, at, &|hash, sealed| self.sealer.is_authentic(hash, sealed))
    }
}

/// Reads backups and their journal into the scratch database, and migrates them to the current store version.
struct Loader {
    config: Config,
    dir: PathBuf,
    catalog: BackupCatalog,
    scratch: Scratch,
    now: Timestamp,
}

impl Loader {
    fn load(
        &self,
        backup: &Backup,
        history: &History,
        at: Option<Timestamp>,
        verify_hash: VerifyHash<'_>,
    ) -> Result<Loaded> {
        let header = &backup.header;
        ensure!(is_known_version(header.store_version), "it needs Postern {}", header.version);

        let spinner = progress::spinner("Reading");
        let values = self.scratch.values();
        read_backup(backup, verify_hash, |page| {
            values.extend(&page)?;
            spinner.set_message(format!("{} values", values.count()?));
            anyhow::Ok(())
        })?;

        let current = HistoryCommits { catalog: &self.catalog, history, verify_hash };
        let replay = Replay { backup: header, commits: &AllCommits { dir: &self.dir, current } };
        let ReplayOutcome { as_of, position, torn_bytes, error } = replay.apply(&values, at, self.now)?;
        drop(spinner);

        let _spinner = progress::spinner("Migrating");
        // Migrate as of the snapshot's time. Otherwise a step would drop what has expired since, although later
        // activity may have renewed it.
        let context = upgrade::context(&self.config, &self.config.required_master_keys()?, as_of)?;
        migrate(&values, header.store_version, &context)?;

        let is_move = header.is_move && position == header.position;
        let snapshot = Snapshot { values, as_of, position, is_move };
        Ok(Loaded { snapshot, journal_error: error, torn_bytes })
    }

    /// Returns whether a history is known to end without any accounts, vaults or API keys. Its files are read without
    /// authenticating them, because the portal that wrote them may have had another master key.
    fn is_empty(&self, branch: &Branch, restorer: &Restorer) -> bool {
        let Ok(loaded) = self.load(&branch.backups[0], &branch.history, None, &|_, _| true) else { return false };
        let mut values = loaded.snapshot.values.select(|_| true);
        loaded.journal_error.is_none() && values.all(|value| value.is_ok_and(|value| !restorer.is_user_data(&value)))
    }
}

/// Returns the histories that a restore from `path` could use. The result is never empty, and each history in it has a
/// backup.
fn find_branches(catalog: &BackupCatalog, path: &Path, is_partial: bool) -> Result<Vec<Branch>> {
    if !path.is_dir() && !is_journal(path) {
        let backup = open_backup(path).with_context(|| format!("{} cannot be restored", path.display()))?;
        return Ok(catalog.branches_from(backup));
    }

    for (path, error) in &catalog.unreadable {
        let problem = format!("{}: {error}. Move it away, unless it is the newest backup", path.display());
        require_partial_flag(is_partial, &problem)?;
    }
    let mut branches = catalog.branches();
    // A journal file of an old format does not say which history it belongs to.
    if is_journal(path) && !is_old_journal(path) {
        let named = catalog.branch_ending_in(path).with_context(|| format!("{} cannot be read", path.display()))?;
        branches.retain(|branch| branch.history.descends_from(&named.history));
    }

    ensure!(!branches.is_empty(), "{} has no backup", path.display());
    Ok(branches)
}

/// Handles a problem that would make the restore incomplete. With `--partial`, it prints the problem and carries on.
/// Otherwise it fails.
pub(super) fn require_partial_flag(is_partial: bool, problem: &str) -> Result<()> {
    ensure!(is_partial, "{problem}. Nothing was changed; use --partial to restore the rest");
    eprintln!("postern: left out: {problem}");
    Ok(())
}
