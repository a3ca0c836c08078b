//! Emails the administrators once when scheduled backups have failed for a day.
//!
//! The failure is recorded in the store, so that restarts neither delay nor repeat the email. All instances share that
//! record, so nobody is emailed as long as at least one instance keeps making backups.

use std::time::Duration;

use postern_core::engine::{InternalError, RecordKey};
use postern_core::model::Timestamp;
use postern_identity::accounts::email_administrators;
use postern_identity::email::{BackupStep, backup_alert};
use postern_identity::schedule::tables::failing_backups;
use serde::{Deserialize, Serialize};

use super::backup::Backups;

/// How long backups must have failed before the administrators are emailed.
const ALERT_DELAY: Duration = Duration::from_hours(24);

/// How long the record of failing backups is kept after the last attempt. It expires if, for example, backups are
/// turned off.
const RETENTION: Duration = Duration::from_hours(7 * 24);

/// The record of an unbroken series of failed backups: when it began, and whether the administrators have been emailed.
#[derive(Serialize, Deserialize)]
struct FailingBackups {
    since: Timestamp,
    is_announced: bool,
}

impl Backups {
    /// Records that a step of a scheduled backup has failed. If nothing has succeeded for a day, this also emails the
    /// administrators. The same commit marks the email as sent, so that no other instance repeats it.
    pub async fn record_backup_failure(&self, step: BackupStep) -> Result<(), InternalError> {
        let key: RecordKey<FailingBackups> = failing_backups();
        let tx = self.identity.backend.begin();
        let now = tx.now;
        // Date the failure by the later of the clock and the settled time (the store's own time, which ignores short
        // jumps of the clock). If the clock is behind, the failure would otherwise look older than it is once the clock
        // is corrected.
        let latest = tx.time_bounds().latest;

        tx.run(async |tx| {
            let known = InternalError::skip_unreadable(tx.get(&key).await)?;
            let since = known.as_ref().map_or(latest, |known| known.since.min(latest));
            let mut is_announced = known.is_some_and(|known| known.is_announced);

            if !is_announced && since + ALERT_DELAY <= now {
                let render = |to| backup_alert(self.identity.emails.sender(), to, step, since, now);
                // If there is no administrator yet, the alert is not marked as sent, so a later failure tries again.
                is_announced =
                    email_administrators(&self.identity.repository, &self.identity.emails, tx, None, render).await? > 0;
            }

            tx.put(&key, &FailingBackups { since, is_announced }, Some(latest + RETENTION))?;
            Ok(())
        })
        .await
    }

    /// Records that the newest backup is up to date and, if a bucket is configured, has been uploaded. Earlier failures
    /// are forgotten.
    pub async fn record_backup_success(&self) -> Result<(), InternalError> {
        let key = failing_backups::<FailingBackups>().untyped();
        if self.identity.backend.exists(&key).await? {
            self.identity.backend.remove(&key).await?;
        }
        Ok(())
    }
}
