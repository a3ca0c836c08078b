//! Chooses the backup to restore, replays its journal, and makes up for damage with earlier backups.

use std::path::Path;
use std::time::Duration;

use anyhow::{Result, anyhow, bail, ensure};
use postern_backup::{BackupSealer, Restorer, STORE_VERSION_OF_0_1_0, Snapshot, pending_migrations};
use postern_backup_files::{Backup, Catalog, Header, Replay, ReplayError, parent_dir, read_header};
use postern_core::model::Timestamp;

use crate::output::outln;
use crate::progress;

/// A clock that is further than this from every backup is probably wrong. Leaves room for twelve monthly backups.
const MAX_CLOCK_DISTANCE: Duration = Duration::from_hours(400 * 24);

/// The backups that a restore may use.
pub(super) struct Source<'a> {
    /// Of one portal, newest first.
    backups: Vec<Backup>,
    /// Whether the operator has named the first of them, so that the others only supply damaged records.
    is_named: bool,
    is_partial: bool,
    restorer: &'a Restorer,
    sealer: BackupSealer,
    now: Timestamp,
}

/// A backup with as much of its journal as can be replayed.
struct Loaded {
    snapshot: Snapshot,
    journal_error: Option<ReplayError>,
    is_truncated: bool,
}

impl<'a> Source<'a> {
    /// Lists the backups for `path`, which is a file or a directory.
    pub fn open(path: &Path, restorer: &'a Restorer, is_partial: bool, now: Timestamp) -> Result<Self> {
        let is_named = !path.is_dir();
        let sealer = restorer.backup_sealer();
        let mut source = Self { backups: Vec::new(), is_named, is_partial, restorer, sealer, now };
        source.backups = if is_named { named_and_earlier(path)? } else { source.choose_portal(path)? };
        Ok(source)
    }

    /// Fails without `--partial` if the clock seems wrong, because a restore expires and dates values by it.
    pub fn check_clock(&self) -> Result<()> {
        let now = self.now;
        let made_at = |backup: &Backup| backup.header.settled_at.unwrap_or(backup.header.created_at);
        if self.backups.iter().any(|backup| made_at(backup).abs_diff(now) <= MAX_CLOCK_DISTANCE) {
            return Ok(());
        }

        let newest = made_at(&self.backups[0]);
        let problem = format!("data may have expired, since the backup is from {newest} and the clock shows {now}");
        require_partial_flag(self.is_partial, &format!("{problem}. Check the clock"))
    }

    /// Returns the state at the time `at`, or the latest.
    pub fn read(&self, at: Option<Timestamp>) -> Result<Snapshot> {
        let backups = self.backups_before(at)?;
        let (index, loaded) = self.load_first_readable(backups, at)?;
        let Loaded { mut snapshot, journal_error, is_truncated } = loaded;
        let as_of = snapshot.as_of;
        if let Some(error) = journal_error {
            require_partial_flag(self.is_partial, &format!("{error}. Changes after {as_of} cannot be replayed"))?;
        }

        let Backup { path, header: Header { created, version, position, .. } } = &backups[index];
        outln!("{}: complete, {} values, made {created} by Postern {version}", path.display(), snapshot.values.len());
        if snapshot.position != *position {
            outln!("the journal continues it until {as_of}");
        }
        if is_truncated {
            outln!("the last journal entry is incomplete, as after a crash, and is left out");
        }

        self.repair(&mut snapshot, &backups[index + 1..], at);
        Ok(snapshot)
    }

    /// Returns the backups of the only portal in `dir`. An empty portal beside another does not count: a new machine
    /// leaves one if it is started before the restore.
    fn choose_portal(&self, dir: &Path) -> Result<Vec<Backup>> {
        let Catalog { portals, unreadable } = Catalog::read(dir)?;
        for (path, error) in unreadable {
            let problem = format!("{}: {error}. Move it away, unless it is the newest backup", path.display());
            require_partial_flag(self.is_partial, &problem)?;
        }

        let mut portals: Vec<_> = portals.into_values().collect();
        let newest: Vec<_> = portals.iter().map(|backups| backups[0].path.display().to_string()).collect();
        ensure!(!portals.is_empty(), "{} has no backup", dir.display());
        if portals.len() > 1 {
            portals.retain(|backups| !self.is_empty(&backups[0]));
        }

        ensure!(
            portals.len() == 1,
            "{} has backups of several portals, so name a file. The newest of each are {}",
            dir.display(),
            newest.join(", ")
        );
        Ok(portals.swap_remove(0))
    }

    /// Returns whether a backup and its journal are known to have no accounts, vaults or API keys. They are not
    /// authenticated, because the portal may have had a master key of its own.
    fn is_empty(&self, backup: &Backup) -> bool {
        self.load_with(backup, None, |_, _| true).is_ok_and(|Loaded { snapshot, journal_error, .. }| {
            journal_error.is_none() && !snapshot.values.iter().any(|value| self.restorer.is_user_data(value))
        })
    }

    /// Returns the backup from which to reach `at`, and the earlier ones.
    fn backups_before(&self, at: Option<Timestamp>) -> Result<&[Backup]> {
        let Some(at) = at else { return Ok(&self.backups) };

        let choices = if self.is_named { &self.backups[..1] } else { &self.backups[..] };
        let times = choices.iter().map(|backup| backup.header.latest_time()).enumerate().rev();
        let Some((index, _)) = times.filter(|(_, time)| *time <= at).max_by_key(|(_, time)| *time) else {
            bail!("there is no backup that was made before {at}");
        };
        ensure!(choices[index].header.position.is_some(), "--at needs a journal, which only the embedded store has");
        Ok(&self.backups[index..])
    }

    /// Returns the first readable backup and its index. Skipping others needs `--partial`, unless the journal has all
    /// of their commits.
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

    /// Takes each damaged record from the newest of the `earlier` backups in which it is intact. The plan reports those
    /// that remain.
    fn repair(&self, snapshot: &mut Snapshot, earlier: &[Backup], at: Option<Timestamp>) {
        let mut damaged = snapshot.damaged_keys(&self.sealer);
        for backup in earlier {
            if damaged.is_empty() {
                return;
            }
            let Ok(Loaded { snapshot: copy, .. }) = self.load(backup, at) else { continue };

            let effect = if copy.position.is_some() && copy.position == snapshot.position {
                "the journal has all later changes".to_owned()
            } else {
                format!("its changes after {} are lost, so repeat any revocation", copy.as_of)
            };
            for key in snapshot.repair_from(copy, &damaged, &self.sealer) {
                outln!("the damaged record {key} is taken from {}: {effect}", backup.path.display());
                damaged.remove(&key);
            }
        }
    }

    fn load(&self, backup: &Backup, at: Option<Timestamp>) -> Result<Loaded> {
        let header = &backup.header;
        ensure!(
            header.store_version != STORE_VERSION_OF_0_1_0,
            "it is from Postern 0.1.0: restore it with Postern 0.2.0, and then install this version again"
        );
        let Some(pending) = pending_migrations(header.store_version) else {
            bail!("it needs Postern {}", header.version)
        };

        let mut loaded = self.load_with(backup, at, |hash, sealed| self.sealer.is_authentic(hash, sealed))?;
        self.restorer.migrate(&mut loaded.snapshot.values, pending)?;
        Ok(loaded)
    }

    fn load_with(
        &self,
        backup: &Backup,
        at: Option<Timestamp>,
        verify_hash: impl Fn(&[u8; 32], &[u8]) -> bool,
    ) -> Result<Loaded> {
        let _spinner = progress::spinner("Reading");
        let mut values = Vec::new();
        backup.read(&verify_hash, |page| values.extend(page))?;

        let Backup { path, header } = backup;
        let (replay, journal_error) = Replay::read(parent_dir(path), header, at, self.now, &verify_hash);
        let Replay { as_of, position, is_truncated, .. } = replay;
        let is_move = header.is_move && position == header.position;
        let snapshot = Snapshot { values: replay.apply_to(values), as_of, position, is_move, rolls_back_vaults: false };
        Ok(Loaded { snapshot, journal_error, is_truncated })
    }
}

/// Returns the backup at `path`, followed by the earlier ones of its portal in the same directory.
fn named_and_earlier(path: &Path) -> Result<Vec<Backup>> {
    let header = read_header(path).map_err(|error| anyhow!("{} cannot be restored: {error}", path.display()))?;
    let mut backups = Catalog::read(parent_dir(path)).unwrap_or_default().into_backups_of(&header.identity);

    match backups.iter().position(|backup| backup.header == header) {
        Some(index) => backups = backups.split_off(index + 1),
        // The catalog lacks files that the operator has named.
        None => backups.retain(|backup| backup.header.number < header.number),
    }
    backups.insert(0, Backup { path: path.to_owned(), header });
    Ok(backups)
}

/// Fails unless the operator accepts losses with `--partial`.
pub(super) fn require_partial_flag(is_partial: bool, problem: &str) -> Result<()> {
    ensure!(is_partial, "{problem}. Nothing was changed; use --partial to restore the rest");
    eprintln!("postern: left out: {problem}");
    Ok(())
}
