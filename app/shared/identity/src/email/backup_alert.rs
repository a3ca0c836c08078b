//! The email that tells administrators that scheduled backups keep failing.

use postern_core::model::{Email, EmailAddress, Timestamp};

use super::layout::{Content, Envelope, Panel, Sender};

/// The step of a scheduled backup that has failed.
#[derive(Clone, Copy, Debug)]
pub enum BackupStep {
    /// Writing a backup to `backup.dir`.
    Write,
    /// Uploading the backups to `backup.bucket`.
    Upload,
}

/// Renders the email in the current language. It leaves out the error, which can name files, hosts and access keys.
pub fn backup_alert(from: Sender<'_>, to: EmailAddress, step: BackupStep, since: Timestamp, now: Timestamp) -> Email {
    let text = match step {
        BackupStep::Write => t!("mail-backup-alert", "write"),
        BackupStep::Upload => t!("mail-backup-alert", "upload"),
    };
    let details = vec![t!("mail-backup-alert", "since", time = from.day_and_time(since))];

    Content {
        heading: t!("mail-backup-alert"),
        text,
        panel: Panel { details, ..Panel::default() },
        button: Some(from.link(t!("mail-backup-alert", "button"), "/admin")),
        notes: vec![t!("mail-backup-alert", "cause"), t!("mail-backup-alert", "once")],
        ..Content::default()
    }
    .render(from, Envelope::notification(to, now))
}
