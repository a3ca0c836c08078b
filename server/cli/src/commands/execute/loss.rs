//! Lists the changes that `postern accept-loss` gives up, and sets their files aside.

use anyhow::Result;
use postern_backup_files::BackupDirectory;
use postern_identity::audit::AuditDifference;
use tokio::sync::mpsc::Sender;

use super::keep_alive::keep_alive;
use crate::output::change_line;
use crate::portal::CommandServices;
use crate::reply::{Failure, Output, Reply};

pub async fn abandon_other_histories(services: &CommandServices, replies: &Sender<Reply>) -> Reply {
    let mut lines = vec!["The store goes on as it is. Repeat any revocation that it has lost.".to_owned()];

    if let Some(directory) = &services.backup.directory {
        match keep_alive(replies, list_lost_changes(services, directory)).await {
            Ok(list) => lines.extend(list),
            Err(error) => lines.push(format!("The lost changes cannot be listed: {error}")),
        }

        match directory.abandon_other_histories().await {
            Ok(None) => {}
            Ok(Some(target)) => lines.push(format!(
                "The files of other histories are now in {}. Move them aside in the bucket and other copies too.",
                target.display()
            )),
            Err(error) => {
                return Reply::Failed(Failure(format!("cannot move files in {}: {error}", directory.path.display())));
            }
        }
    }

    lines.push("Changes that reached no backup or journal are only in the logs of the instances.".to_owned());
    Reply::Done(Output::new(&lines, |lines| lines.join("\n") + "\n"))
}

async fn list_lost_changes(services: &CommandServices, directory: &BackupDirectory) -> Result<Vec<String>> {
    let (changes, problems) = directory.read_other_histories(services.backup_bucket.as_ref()).await?;
    let changes = changes.finish(services.maintenance.store(), services.backend.now()).await?;

    let heading = match changes.events().len() {
        0 => "The audit logs in the backups show no change that the store lacks.",
        AuditDifference::CAPACITY => "This gives up the following changes, and earlier ones:",
        _ => "This gives up the following changes:",
    };
    let mut lines = vec![heading.to_owned()];
    lines.extend(changes.events().map(change_line));
    lines.extend(problems.iter().map(|problem| format!("More changes may be lost: {problem}")));
    Ok(lines)
}
