//! `postern restore`: restores a backup and its journal, or only checks them.

mod report;
mod source;
mod target;

use std::fs::File;
use std::io::ErrorKind;
use std::path::{Path, PathBuf};

use anyhow::{Context as _, Result, bail, ensure};
use clap::Args;
use postern_backup::{OfflineBackup, RestorePlan, RestoreReport, Restorer, Snapshot, Values, undo_move};
use postern_backup_files::{is_journal, list_backups, parent_dir, write_offline_backup};
use postern_config::{Config, ConfigSources, HAS_ORGANISATION, MasterKeys, NEEDS_ORGANISATION};
use postern_core::model::Timestamp;
use postern_core::port::{Clock as _, Store};
use postern_core::seal::MasterBytes;
use postern_identity::audit::{Action, ActorKind};
use postern_maintenance::{OpenError, is_of_organisation};
use postern_migrations::is_outdated;
use postern_platform::{SystemClock, process};
use postern_store::{EmbeddedStore, OpenStore};

use self::report::{print_copy_report, print_report, print_undone_changes};
use self::source::{Source, require_partial_flag};
use super::{progress, scratch};
use crate::output::outln;
use crate::portal::Portal;
use crate::safety_copy::{self, BEFORE_RESTORE};

/// Subdirectory of the data directory in which the restored store is built.
const STAGING_DIR: &str = "restoring";

const NOT_EMPTY: &str = "that store already exists. To leave it alone, restore a copy with --copy-to FOLDER. To \
    restore over it, add --replace, which keeps its newer data";

const OUTDATED: &str = "that store is from an earlier version of Postern, so its newer data and revocations cannot be \
    kept. Nothing was changed; run `postern upgrade` first. If that is not possible, add --discard-newer";

const NOT_SAVED: &str =
    "Nothing was changed, because that store cannot be saved first; add --no-save to go on without saving it";

/// How many bytes of disk space the temporary file needs for each byte of a backup.
const SCRATCH_BYTES_PER_BYTE: u64 = 3;

/// The arguments of `postern restore`.
#[derive(Debug, Args)]
#[expect(clippy::struct_excessive_bools, reason = "one for each flag")]
pub struct RestoreArgs {
    /// A backup file, a journal file, or a folder, in which case its newest backup is used. Later changes are replayed
    /// from the journal files in the same folder
    #[arg(required_unless_present = "undo_move")]
    file: Option<PathBuf>,
    /// Restores everything as it was at this time, such as 2027-01-15T08:00:00Z. Needs --copy-to, --check or
    /// --discard-newer
    #[arg(long, value_name = "TIME")]
    at: Option<Timestamp>,
    /// Restores into a new folder, and leaves the portal and its store alone. The copy sends no emails or logouts, and
    /// uses neither the portal's Redis nor its backups. To use it, give any command this folder as --data-dir
    #[arg(long, value_name = "FOLDER", conflicts_with_all = ["check", "replace", "discard_newer"])]
    copy_to: Option<PathBuf>,
    /// Discards everything that is newer than what you restore: the data in the existing store, and any changes after
    /// --at. Newer accounts are lost, and access that was revoked since comes back. A copy of the existing store is
    /// saved first
    #[arg(long)]
    discard_newer: bool,
    /// Does not save a copy of the existing store before replacing it
    #[arg(long, requires = "replace")]
    no_save: bool,
    /// Makes the store usable again after `postern backup --move`. This is only safe if that backup has not been
    /// restored anywhere else
    #[arg(long, exclusive = true)]
    undo_move: bool,
    /// Verifies the backup and its journal, without restoring anything
    #[arg(long)]
    check: bool,
    /// Restores whatever is intact, instead of failing. Skips damaged files, and records that are damaged in every
    /// backup
    #[arg(long)]
    partial: bool,
    /// Restores over an existing store. Accounts, vaults and API keys that are newer in that store are kept
    #[arg(long, conflicts_with = "check")]
    replace: bool,
}

/// Restores or checks a backup. Reads and checks everything before it changes anything.
///
/// # Errors
///
/// Fails if the backup is invalid, a portal is running, or data would be lost without the flag that allows it.
pub async fn restore(portal: &dyn Portal, config: &Config, sources: &ConfigSources, args: RestoreArgs) -> Result<()> {
    let store = target::name(config);
    let Some(path) = &args.file else {
        reopen(config).await.with_context(|| format!("cannot undo the move of {store}"))?;
        outln!("Postern can open {store} again. Delete the backup that was made with --move.");
        return Ok(());
    };

    if args.check {
        return run(portal, config, path, &args).await;
    }
    if let Some(dir) = &args.copy_to {
        let copied = async { run(portal, &target::prepare_copy(config, sources, dir)?, path, &args).await };
        return copied.await.with_context(|| format!("cannot restore a copy into {}", dir.display()));
    }

    let restored = async {
        target::check_data_dir_flag(config, sources)?;
        ensure!(
            args.at.is_none() || args.discard_newer,
            "--at would undo every change that anybody has made since that time, to accounts and to vaults. Nothing \
             was changed. To get something back without that loss, restore a copy with --copy-to FOLDER. To roll \
             everything back, add --replace and --discard-newer"
        );
        run(portal, config, path, &args).await
    };
    restored.await.with_context(|| format!("cannot restore into {store}"))
}

/// Makes a store usable again after `postern backup --move`.
async fn reopen(config: &Config) -> Result<()> {
    // Opening a store that does not exist would create an empty one.
    ensure!(config.store().exists(), "it does not exist; check data_dir and --config");
    let now = SystemClock.now();
    let store = config.store().open().await?;
    ensure!(HAS_ORGANISATION || !is_of_organisation(&*store.store(), now).await?, OpenError::UsedByOrganisation);
    Ok(undo_move(&*store.store(), now).await?)
}

/// Restores the backup at `path` into the store of `config`, or only checks the backup.
async fn run(portal: &dyn Portal, config: &Config, path: &Path, args: &RestoreArgs) -> Result<()> {
    let now = SystemClock.now();
    let store = target::name(config);
    let master_keys = config.required_master_keys()?;
    let restorer = portal.restorer(config, &master_keys, now).ok_or_else(|| config.missing_master_key_error())?;

    // A check or a copy can run beside a running portal, so first make sure that the temporary file will not fill the
    // disk.
    let needed_bytes = if args.check || config.is_copy { SCRATCH_BYTES_PER_BYTE * largest_backup(path) } else { 0 };
    let scratch = scratch::create(config, needed_bytes)?;
    let source = Source::open(config, path, &restorer, scratch, args.partial, args.check, now)?;
    let mut snapshot = source.read(args.at)?;
    snapshot.is_move &= !args.discard_newer && !config.is_copy;
    let latest = args.at.filter(|_| args.discard_newer).and_then(|_| source.latest_values());
    let command = Restore { portal, config, store: &store, args, master_keys, restorer, latest, now };
    if args.check {
        let report = command.plan(snapshot, None).await?.report;
        outln!("Accounts: {}. Vaults: {}.", report.accounts_from_backup, report.vaults_from_backup);
        return Ok(());
    }

    source.check_clock()?;
    drop(source);
    let as_of = snapshot.as_of;
    config.make_data_dir()?;
    let (report, identity) = if config.store().is_shared() {
        command.restore_in_place(snapshot).await?
    } else {
        command.restore_embedded(snapshot).await?
    };
    postern_store::write_marker(&config.data_dir, &identity);
    config.store().chown_files()?;

    if config.is_copy {
        print_copy_report(&report, as_of, &store, &config.data_dir);
    } else {
        print_report(&report, as_of, &store);
    }
    Ok(())
}

/// Returns the size in bytes of the largest backup that a restore from `path` might read. `path` is a backup, a journal
/// file or a folder.
fn largest_backup(path: &Path) -> u64 {
    let files =
        list_backups(if is_journal(path) { parent_dir(path) } else { path }).unwrap_or_else(|_| vec![path.to_owned()]);
    files.iter().filter_map(|file| Some(file.metadata().ok()?.len())).max().unwrap_or(0)
}

struct Restore<'a> {
    portal: &'a dyn Portal,
    config: &'a Config,
    /// How messages refer to the store that is restored.
    store: &'a str,
    args: &'a RestoreArgs,
    master_keys: Vec<MasterBytes>,
    restorer: Restorer,
    /// The latest state in the backups and the journal, if the restore discards their changes after `--at`.
    latest: Option<Values>,
    now: Timestamp,
}

impl Restore<'_> {
    async fn plan(&self, snapshot: Snapshot, existing: Option<&dyn Store>) -> Result<RestorePlan> {
        // Refuse to replace a store that needs the feature `organisation` if this build lacks it. Ignore other errors:
        // they mean that the store is damaged, and a restore must be able to replace a damaged store.
        if let Some(store) = existing.filter(|_| !HAS_ORGANISATION) {
            ensure!(!matches!(is_of_organisation(store, self.now).await, Ok(true)), OpenError::UsedByOrganisation);
        }

        let old_store = existing.filter(|_| !self.args.discard_newer);
        // If this check itself fails, the store is damaged, and `Restorer::plan` handles that case.
        if let Some(store) = old_store {
            ensure!(!matches!(is_outdated(store, self.now).await, Ok(true)), OUTDATED);
        }

        let spinner = progress::spinner("Verifying");
        let plan = self.restorer.plan(snapshot, old_store).await?;
        drop(spinner);

        ensure!(
            self.config.is_demo() || !plan.is_of_demo()?,
            "the backup or the existing store has contained the demo's sample company, so only the demo may restore \
             it. Nothing was changed"
        );
        ensure!(
            HAS_ORGANISATION || !plan.is_of_organisation()?,
            "the backup or the existing store {NEEDS_ORGANISATION}. Nothing was changed"
        );
        let mut has_own_changes = plan.report.has_diverged;
        if (existing.is_some() || self.latest.is_some()) && !plan.report.used_newer_store {
            match plan.undone_changes(existing, self.latest.as_ref(), &self.restorer.backup_sealer()).await {
                Ok(changes) => {
                    print_undone_changes(&changes, self.store);
                    has_own_changes |= changes.events().any(|event| event.actor.kind != ActorKind::System);
                }
                Err(error) => eprintln!("postern: the changes that this restore undoes cannot be listed: {error}"),
            }
        }
        if has_own_changes && !self.args.discard_newer {
            bail!(
                "that store has data, but does not continue this backup: it was changed or upgraded after it went back \
                 or was emptied, or it belongs to another portal or to a later version of Postern. Nothing was changed. \
                 To restore anyway, add --discard-newer. The restore then saves that store and discards its changes, \
                 including those to vaults and to the MFA API's users. To leave the store alone, use --copy-to FOLDER",
            );
        }

        plan.report.problems.iter().try_for_each(|problem| require_partial_flag(self.args.partial, problem))?;
        if plan.report.unlisted_problems > 0 {
            outln!("more records that are left out: {}", plan.report.unlisted_problems);
        }
        if plan.report.dropped_log_entries > 0 {
            outln!("unreadable entries of activity logs that are left out: {}", plan.report.dropped_log_entries);
        }
        if old_store.is_some() && !plan.report.used_newer_store {
            outln!("the backup replaces {}, except that accounts which were deleted there stay deleted", self.store);
        }

        Ok(plan)
    }

    /// Restores into Redis by overwriting its contents. Unlike the embedded store, it cannot be built elsewhere and
    /// swapped in, because Redis cannot rename a set of keys atomically.
    async fn restore_in_place(&self, snapshot: Snapshot) -> Result<(RestoreReport, String)> {
        let open_store = match self.config.store().open().await {
            Err(error) if error.needs_upgrade() => bail!("{error}. If that fails, restore under a new redis.prefix"),
            result => result?,
        };
        let target = open_store.store();
        let as_of = snapshot.as_of;
        postern_store::check_no_instances(&*target).await?;
        let exists = !target.is_empty_except(&[], self.now).await?;
        ensure!(!exists || self.args.replace, NOT_EMPTY);
        let plan = self.plan(snapshot, exists.then_some(&*target)).await?;

        if exists && !plan.report.used_newer_store && !self.args.no_save {
            self.save(&*target).await.context(NOT_SAVED)?;
        }

        self.write(plan, &open_store, as_of).await
    }

    async fn save(&self, store: &dyn Store) -> Result<()> {
        let dir = self.config.safety_copy_dir().join(BEFORE_RESTORE);
        let backup = OfflineBackup::begin(store, self.restorer.backup_sealer(), self.now);
        let path = write_offline_backup(backup, &dir, self.now).await.with_context(|| dir.display().to_string())?;
        outln!("the previous contents of {} are kept as {}", self.store, path.display());

        let uploaded = safety_copy::upload(self.config, BEFORE_RESTORE).await;
        if let Some(url) = uploaded.context("that file was not uploaded")? {
            outln!("that file is also in {url}");
        }
        Ok(())
    }

    /// Builds a new embedded store and renames it into place, so that an interruption leaves the old store intact.
    async fn restore_embedded(&self, mut snapshot: Snapshot) -> Result<(RestoreReport, String)> {
        let dir = &self.config.data_dir;
        let as_of = snapshot.as_of;
        let mut existing = None;

        if self.config.store().exists() {
            ensure!(self.args.replace, NOT_EMPTY);
            // Take the store's lock and release it at once, to fail early if the store is in use or belongs to another
            // user. The next line would otherwise mistake such a store for a damaged one.
            drop(EmbeddedStore::lock(dir)?);
            match EmbeddedStore::open(dir) {
                Ok(store) => existing = Some(store),
                Err(error) if error.needs_upgrade() => ensure!(self.args.discard_newer, OUTDATED),
                Err(error) => eprintln!("postern: {error}"),
            }
            snapshot.is_move &= existing.is_some();
        }

        let plan = self.plan(snapshot, existing.as_ref().map(|store| store as &dyn Store)).await;
        if let Some(existing) = existing {
            // A damaged queue must not prevent the restore.
            if let Ok(plan) = &plan
                && plan.report.used_newer_store
                && let Err(error) = plan.keep_queued_jobs(&existing, &self.restorer.backup_sealer()).await
            {
                eprintln!("postern: left out: any emails and logouts that still wait in {}: {error}", self.store);
            }
            existing.abandon();
        }
        let plan = plan?;

        let lock = (self.args.replace && self.config.store().exists()).then(|| EmbeddedStore::lock(dir));
        let lock = lock.transpose()?;

        let staging = self.staging_config();
        match std::fs::remove_dir_all(&staging.data_dir) {
            Err(error) if error.kind() != ErrorKind::NotFound => return Err(error.into()),
            _ => staging.make_data_dir()?,
        }

        let result = async {
            let outcome = self.write(plan, &staging.store().open().await?, as_of).await?;

            if lock.is_none() {
                ensure!(
                    !self.config.store().exists(),
                    "a portal was started during the restore: stop it, and use --replace"
                );
            } else if !self.args.no_save {
                let current = EmbeddedStore::path_in(dir);
                let kept = current.with_added_extension(format!("replaced-{}", self.now.as_millis()));
                std::fs::hard_link(current, &kept).context(NOT_SAVED)?;
                outln!("the previous contents of {} are kept as {}", self.store, kept.display());
            }
            std::fs::rename(EmbeddedStore::path_in(&staging.data_dir), EmbeddedStore::path_in(dir))?;
            File::open(dir)?.sync_all()?;
            Ok(outcome)
        }
        .await;

        // Ignore a failure to clean up, because the next restore removes the staging directory too.
        let _ = std::fs::remove_dir_all(&staging.data_dir);
        result
    }

    /// Returns a copy of the configuration whose `data_dir` is the staging directory. The real data directory records
    /// the old store's ID, so Postern would reject the restored store there if its ID differs.
    fn staging_config(&self) -> Config {
        let mut config = self.config.clone();
        config.data_dir.push(STAGING_DIR);
        config.master_keys = MasterKeys::Configured(self.master_keys.clone());
        config
    }

    /// Writes the restored data to `target`, records the restore in the audit log and updates the indexes. Returns the
    /// report, and the identity of the restored store.
    async fn write(&self, plan: RestorePlan, target: &OpenStore, as_of: Timestamp) -> Result<(RestoreReport, String)> {
        let report = plan.write(&*target.store(), progress::steps("Restoring")).await?;
        let services = self.portal.open_on_store(&self.staging_config(), target, &self.master_keys).await?;

        let source = match (report.is_move, report.used_newer_store) {
            (true, _) => "migration",
            (false, true) => "backup and newer store",
            (false, false) => "backup",
        };
        let admin = services.admin.for_command(&process::current_actor_name());
        admin.record(Action::StoreRestored, &format!("{source}, as of {as_of}")).await?;

        services.backup.service.complete_restore(&report, as_of, progress::steps("Updating indexes")).await?;
        Ok((report, services.maintenance.store_identity().to_owned()))
    }
}
