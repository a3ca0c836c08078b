//! Executes `postern accept-loss`: lists the changes that the store has lost, and moves the backup and journal files
//! that contain them out of the way.

use anyhow::Result;
use postern_backup_files::BackupDirectory;
use postern_core::engine::{InternalError, Loss};
use postern_identity::audit::AuditDifference;
use postern_platform::SystemEntropy;

use crate::output::change_line;
use crate::portal::CommandServices;
use crate::reply::{Failure, Output, Reply};

pub async fn accept(services: &CommandServices) -> Result<Reply, InternalError> {
    Loss::accept(services.maintenance.store(), &SystemEntropy, services.backend.now()).await?;
    services.backup.store.check_loss().await?;
    Ok(abandon_other_histories(services).await)
}

async fn abandon_other_histories(services: &CommandServices) -> Reply {
    let mut lines = vec![
        "Postern continues with the store as it is. If you revoked anybody's access in the lost changes, revoke \
         it again."
            .to_owned(),
    ];

    if let Some(directory) = &services.backup.directory {
        match list_lost_changes(services, directory).await {
            Ok(list) => lines.extend(list),
            Err(error) => lines.push(format!("The lost changes cannot be listed: {error}")),
        }

        match directory.abandon_other_histories().await {
            Ok(None) => {}
            Ok(Some(target)) => {
                lines.push(format!("The backup and journal files of other histories are now in {}.", target.display()));
            }
            Err(error) => {
                lines.push(format!("The files in {} cannot be moved: {error}", directory.path.display()));
                return Reply::Failed(Failure(lines.join("\n")));
            }
        }
    }

    lines.push(
        "Lost changes that reached no backup or journal cannot be listed here. Look for them in the logs of your \
         instances."
            .to_owned(),
    );
    Reply::Done(Output::new(&lines, |lines| lines.join("\n") + "\n"))
}

async fn list_lost_changes(services: &CommandServices, directory: &BackupDirectory) -> Result<Vec<String>> {
    let (changes, problems) = directory.read_other_histories().await?;
    let changes = changes.finish(services.maintenance.store(), services.backend.now()).await?;

    let heading = match changes.events().len() {
        0 => "The audit logs in the backups show no change that the store lacks.",
        AuditDifference::CAPACITY => "This gives up the following changes, and earlier ones that are not listed:",
        _ => "This gives up the following changes:",
    };
    let mut lines = vec![heading.to_owned()];
    lines.extend(changes.events().map(change_line));
    lines.extend(problems.iter().map(|problem| format!("More changes may be lost: {problem}")));
    Ok(lines)
}
