//! Emails the administrators when a run holds changes, because leavers may be waiting behind them.

use postern_core::engine::InternalError;
use postern_directory::{Hold, Report};
use postern_identity::accounts::email_administrators;
use postern_identity::email::directory_alert;

use super::DirectoryRun;

impl DirectoryRun {
    /// Emails the administrators if `report` has held changes, unless they have had that email within the last day. A
    /// first run is not announced, because whoever connects a directory expects it.
    pub(super) async fn announce_hold(&self, report: &Report) -> Result<(), InternalError> {
        let waiting = report.counts.waiting.total();
        let hold = report.hold.filter(|hold| *hold != Hold::FirstRun && !report.is_preview && waiting > 0);
        let Some(hold) = hold else { return Ok(()) };

        let admin = &self.service.admin;
        admin
            .backend
            .transact(async |tx| {
                if !self.active.stage_announcement(tx, hold).await? {
                    return tx.rollback_with(());
                }
                let now = tx.now;
                let render = |to| directory_alert(admin.emails.sender(), to, waiting, now);
                email_administrators(&admin.repository, &admin.emails, tx, None, render).await.map(drop)
            })
            .await
    }
}
