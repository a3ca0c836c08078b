//! Tells the operator what a restore undoes, and what it has done.

use std::path::Path;

use postern_backup::RestoreReport;
use postern_config::{HAS_ORGANISATION, listener_flags};
use postern_core::model::Timestamp;
use postern_identity::audit::AuditDifference;
use postern_platform::shell;

use crate::launch;
use crate::output::{change_line, outln};

pub(super) fn print_undone_changes(changes: &AuditDifference, store: &str) {
    match changes.events().len() {
        0 => outln!("The audit log of {store} shows no change that this restore undoes."),
        AuditDifference::CAPACITY => {
            outln!("This restore undoes the following changes in {store}, and earlier ones that are not listed:");
        }
        _ => outln!("This restore undoes the following changes in {store}:"),
    }
    for event in changes.events() {
        outln!("{}", change_line(event));
    }
}

pub(super) fn print_report(report: &RestoreReport, as_of: Timestamp, store: &str) {
    outln!("Restored. The data is now in {store}. All users must sign in again.");
    if report.is_move {
        outln!(
            "Recovery codes, app passwords and HOTP counters are unchanged. Delete the backup that was made with \
             --move."
        );
        return;
    }
    outln!("Every enabled account gets an email when the portal starts.");

    outln!("Vaults kept as they are in the newer store: {}", report.vaults_from_newer_store);
    outln!("Vaults taken from the backup, as of {as_of}: {}", report.vaults_from_backup);
    outln!("Records that stay deleted: {}", report.deleted_records);

    if report.used_newer_store {
        outln!("Accounts kept as they are in the newer store: {}", report.accounts_from_newer_store);
        if report.accounts_from_backup > 0 || !report.records_from_backup.is_empty() {
            outln!("Missing or unreadable in the newer store, and taken from the backup:");
        } else if !report.repeats_restore {
            outln!("API keys and their users were kept too. No revocation in that store was undone.");
            return;
        }
        for address in &report.addresses_from_backup {
            outln!("  account {}", address.normalized());
        }
        if let more @ 1.. = report.accounts_from_backup - report.addresses_from_backup.len() {
            outln!("  more accounts: {more}");
        }
        for (kind, count) in &report.records_from_backup {
            outln!("  {kind} records: {count}");
        }
    }
    if report.repeats_restore {
        outln!("That store was itself restored from a backup. Check that you have repeated the changes listed below.");
    }

    outln!(
        "Accounts taken from the backup: {}. Their recovery codes, recovery links, invitation links, app passwords \
         and admin tokens are revoked.\n\
         For everything taken from the backup, changes after {as_of} are lost (for a damaged record, see above):\n\
         - Accounts that were disabled later are enabled again, and revoked roles are granted again.\n\
         - End dates are as they were then, and so are the console passkeys.\n\
         - Deleted accounts, removed or suspended methods, removed groups and replaced addresses may have come \
         back.\n\
         - An account that added its first second factor later can sign in with an email code alone.\n\
         - Disabled, rotated or deleted API keys, their removed users, and used or revoked invitations may work \
         again.\n\
         - Suspended API keys may work again. Keys may have their former owner and permission to send email codes.\n\
         - Removed applications, their replaced secrets, and OpenID Connect signing keys that were rotated are in \
         use again.\n\
         Repeat these changes before you start the portal, so that people who have left get no access and no email.\n\
         `{}` shows the current state, as {}.",
        report.accounts_from_backup,
        launch::command("accounts list"),
        if HAS_ORGANISATION { "do `api-keys list` and `apps list`" } else { "does `api-keys list`" }
    );
    if !report.used_newer_store {
        outln!("Accounts that were created later are lost, and their addresses are free for sign-up.");
    }
}

/// Says how to use the copy that was restored into `dir`. `store` is its name.
pub(super) fn print_copy_report(report: &RestoreReport, as_of: Timestamp, store: &str, dir: &Path) {
    let dir = shell::quote(&dir.to_string_lossy());
    let listener_flags = listener_flags();
    let left_out: Vec<_> = listener_flags.iter().map(String::as_str).chain(["--data-dir"]).collect();
    let command = |arguments| launch::command_without(&left_out, &format!("{arguments} --data-dir={dir}"));
    outln!(
        "Restored. The data as of {as_of} is in {store}. Accounts: {}. Vaults: {}.\n\
         The copy sends no emails or logouts, and uses neither the portal's Redis nor its backups.\n\
         To look at the copy, run `{}`.\n\
         To open it in a browser, run `{}`.\n\
         Delete the folder when you have finished.",
        report.accounts_from_backup,
        report.vaults_from_backup,
        command("accounts list"),
        command("serve --port 3001")
    );
}
