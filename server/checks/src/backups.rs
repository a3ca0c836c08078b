//! Judges the scheduled backups.

use postern_admin::checks::Severity::{Advice, Good, Problem};
use postern_admin::checks::{Check, Finding};
use postern_backup::Maintenance;
use postern_backup_files::{Backup, BackupFailures, Catalog};
use postern_config::BackupSettings;
use postern_core::model::Timestamp;

/// Returns the finding for a portal without `backup.dir`.
pub fn unscheduled() -> Finding {
    Check::Backup.finding(Advice, "not scheduled; set backup.dir, or run `postern backup` from cron")
}

/// Judges the headers of the files in `backup.dir`. `identity` is that of the portal's store.
pub(crate) fn judge_files(
    settings: &BackupSettings,
    mut catalog: Catalog,
    identity: &str,
    now: Timestamp,
) -> Vec<Finding> {
    let own = catalog.portals.remove(identity).unwrap_or_default();
    let mut findings = vec![judge_age(settings, own.first(), now)];

    // This is what a new machine looks like if it was started before its restore.
    for backups in catalog.portals.values() {
        let newest = backups[0].path.display();
        let text = format!(
            "{newest} is the newest backup of another portal; restore it if accounts are missing here, and otherwise \
             move that portal's files away"
        );
        findings.push(Check::Backup.finding(Problem, text));
    }
    for (path, error) in catalog.unreadable {
        let text = format!("{} cannot be read: {error}; move it away", path.display());
        findings.push(Check::Backup.finding(Problem, text));
    }
    findings
}

/// Reports a newest backup that is more than two intervals old.
fn judge_age(settings: &BackupSettings, newest: Option<&Backup>, now: Timestamp) -> Finding {
    let dir = settings.dir.display();
    let Some(backup) = newest else {
        return Check::Backup
            .finding(Advice, format!("none of this portal in {dir} yet; it makes the first at startup"));
    };
    let Some(age) = backup.age(now) else {
        return Check::Backup.finding(Problem, format!("the latest in {dir} is dated in the future; check the clock"));
    };

    let text = format!("the latest in {dir} is {} h old", age.as_secs() / 3_600);
    if age > 2 * settings.interval {
        return Check::Backup.finding(Problem, text + "; search the log for \"backup failed\"");
    }
    Check::Backup.finding(Good, text)
}

pub(crate) fn judge_attempts(settings: &BackupSettings, failures: BackupFailures) -> impl Iterator<Item = Finding> {
    let backup =
        failures.backup.map(|error| Check::Backup.finding(Problem, format!("the last attempt failed: {error}")));
    let upload = settings.bucket.as_ref().map(|bucket| match failures.upload {
        Some(error) => Check::BackupUpload.finding(Problem, format!("cannot upload to {bucket}: {error}")),
        None => Check::BackupUpload.finding(Good, format!("no upload to {bucket} is failing")),
    });

    backup.into_iter().chain(upload)
}

/// Reads the whole file, which blocks. Returns a finding if it cannot be restored completely.
pub(crate) fn verify(backup: &Backup, maintenance: &Maintenance) -> Option<Finding> {
    let fault = match backup.verify(&maintenance.backup_sealer()) {
        Ok(damaged) => {
            let example = damaged.first()?;
            format!(
                "has damaged records ({}), such as {example}, which must be repaired in the store first",
                damaged.len()
            )
        }
        Err(error) => format!("cannot be restored: {error}"),
    };

    let text = format!("{} {fault}; make a new one in that directory with `postern backup`", backup.path.display());
    Some(Check::Backup.finding(Problem, text))
}
