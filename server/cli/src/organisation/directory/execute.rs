//! Executes `postern directory …` in the process that has the store.

use std::time::Duration;

use postern_core::engine::InternalError;
use postern_management::Management;
use postern_management::{DirectoryRequest, DirectoryRun, RunResult};
use serde_json::json;
use tokio::sync::mpsc::Sender;
use tokio::time::sleep;

use super::protocol::{DirectorySummary, FinishedRun, RunMessage};
use crate::organisation::arguments::{DirectoryCommand, sync_request};
use crate::reply::{Output, Reply};

/// How often a run reports its progress, which also keeps the connection alive while it waits for the directory.
const PROGRESS_INTERVAL: Duration = Duration::from_millis(250);

/// Executes a `directory` command. The result of a sync is sent to `replies` instead of being returned. The sync
/// continues even if the caller disconnects.
pub async fn execute(
    admin: &Management,
    command: DirectoryCommand,
    replies: &Sender<Reply>,
) -> postern_management::Result<Output> {
    let request = match command {
        DirectoryCommand::Status => {
            return Ok(Output::done_with(&admin.directory().details().await?));
        }
        DirectoryCommand::Unlink(account) => {
            admin.directory().unlink(&account.name).await?;
            return Ok(Output::done());
        }
        DirectoryCommand::Test => DirectoryRequest::Test,
        DirectoryCommand::Sync { dry_run, confirm } => sync_request(dry_run, confirm),
        DirectoryCommand::Link { entry, address } => DirectoryRequest::Link { entry, address },
    };

    let result = finish_with_progress(admin.directory().begin_run(request).await?, replies).await?;

    let invites = admin.directory().settings().is_some_and(|settings| settings.invites);
    // Ignore a failure to send, because the command may have disconnected.
    let _ = replies.send(Reply::Message(json!(RunMessage::Finished(Box::new(FinishedRun { result, invites }))))).await;
    Ok(Output::done())
}

async fn finish_with_progress(run: DirectoryRun, replies: &Sender<Reply>) -> Result<RunResult, InternalError> {
    let progress = run.progress();
    let mut finishing = Box::pin(run.finish());
    loop {
        tokio::select! {
            result = &mut finishing => return result,
            () = sleep(PROGRESS_INTERVAL) => {
                let _ = replies.try_send(Reply::Message(json!(RunMessage::Progress(progress.borrow().clone()))));
            }
        }
    }
}

/// Collects the facts about the directory that `doctor` needs, and returns them as a [`DirectorySummary`].
pub async fn summarize(admin: &Management) -> postern_management::Result<Output> {
    let summary = DirectorySummary {
        is_connected: admin.directory().status().await?.is_some(),
        linked_accounts: admin.directory().linked_accounts().await?,
        contested_names: admin.directory().contested_names().await?,
        problems: admin.directory().report().await?.map_or_default(|report| report.problems),
    };
    Ok(Output::done_with(&summary))
}
