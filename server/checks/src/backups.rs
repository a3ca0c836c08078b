//! Checks whether the scheduled backups are recent and can be restored.

use postern_admin::checks::Severity::{Advice, Good, Problem};
use postern_admin::checks::{Check, Finding};
use postern_backup::BackupSealer;
use postern_backup_files::{Backup, BackupCatalog, BackupFailures};
use postern_config::BackupSettings;
use postern_core::model::Timestamp;
use postern_platform::files::check_writable;

/// Returns the advice for a portal that makes no scheduled backups, because it is a demo or they are turned off.
pub fn unscheduled() -> Finding {
    Check::Backup.finding(Advice, "backups are not scheduled, because this is a demo or backup.every is never")
}

/// Reports a directory that this process cannot write to. A serving portal reports its failed attempts instead.
pub(crate) fn judge_directory(settings: &BackupSettings) -> Option<Finding> {
    let error = check_writable(&settings.dir).err()?;
    let dir = settings.dir.display();
    Some(Check::Backup.finding(Problem, format!("cannot write to {dir}: {error}; set backup.dir to a writable folder")))
}

/// Reports the backups whose header cannot be read.
pub(crate) fn judge_headers(catalog: &BackupCatalog) -> impl Iterator<Item = Finding> {
    catalog.unreadable.iter().map(|(path, error)| {
        Check::Backup.finding(
            Problem,
            format!("{} cannot be read: {error}; move it away from the other backups", path.display()),
        )
    })
}

/// Reports backup and journal files that share no history with this store.
pub(crate) fn judge_other_portal(files: &[String]) -> Option<Finding> {
    let text = format!(
        "{} is of another portal (such files: {}). Give each portal its own backup.dir, and run `postern accept-loss`, \
         which moves these files aside",
        files.last()?,
        files.len()
    );
    Some(Check::Backup.finding(Problem, text))
}

/// Reports files whose changes a restore has left behind.
pub(crate) fn judge_undone(files: &[String]) -> Option<Finding> {
    let text = format!(
        "{} has changes that a restore has undone (such files: {}), so the next restore will ask which history you \
         want. Once you no longer need them, run `postern accept-loss`, which moves these files aside",
        files.last()?,
        files.len()
    );
    Some(Check::Backup.finding(Advice, text))
}

pub(crate) fn journal_gap() -> Finding {
    Check::Backup
        .finding(Problem, "the journal has a gap, so a restore would lose changes until the next backup is made")
}

/// Reports the age of the newest backup. It is a problem if the backup is older than twice `backup.every`.
pub(crate) fn judge_age(settings: &BackupSettings, newest: Option<&Backup>, now: Timestamp) -> Finding {
    let dir = settings.dir.display();
    let Some(backup) = newest else {
        return Check::Backup.finding(
            Advice,
            format!("{dir} has no backup of this portal yet; the portal makes one when it starts, or run `postern backup {dir}`"),
        );
    };
    let Some(age) = backup.age(now) else {
        return Check::Backup
            .finding(Problem, format!("the latest backup in {dir} is dated in the future; check the clock"));
    };

    let text = format!("the latest backup in {dir} is {} h old", age.as_secs() / 3_600);
    if age > 2 * settings.interval {
        return Check::Backup
            .finding(Problem, text + ", which is more than twice backup.every; search the log for \"backup failed\"");
    }
    Check::Backup.finding(Good, text)
}

pub(crate) fn judge_attempts(settings: &BackupSettings, failures: BackupFailures) -> impl Iterator<Item = Finding> {
    let backup =
        failures.backup.map(|error| Check::Backup.finding(Problem, format!("the last attempt failed: {error}")));
    let upload = settings.bucket.as_ref().map(|bucket| match failures.upload {
        Some(error) => Check::BackupUpload.finding(Problem, format!("cannot upload to {bucket}: {error}")),
        None => Check::BackupUpload.finding(Good, format!("no failure to upload to {bucket} has been noticed")),
    });

    let journal = failures.journal.map(|error| {
        Check::Backup
            .finding(Problem, format!("the journal cannot be written, so a restore would lose changes: {error}"))
    });

    backup.into_iter().chain(journal).chain(upload)
}

/// Verifies a backup by reading the whole file, with blocking I/O. Returns a finding if any part of the backup cannot
/// be restored.
pub(crate) fn verify(backup: &Backup, sealer: &BackupSealer) -> Option<Finding> {
    let fault = match backup.verify(sealer) {
        Ok(damaged) => {
            let example = damaged.first()?;
            format!(
                "has unreadable records ({}), such as {example}. Either they need a master key that was removed, or \
                 they are damaged and must first be repaired in the store",
                damaged.len()
            )
        }
        Err(error) => format!("cannot be restored: {error}"),
    };

    let text = format!("{} {fault}; make a new backup with `postern backup BACKUP_DIR`", backup.path.display());
    Some(Check::Backup.finding(Problem, text))
}
