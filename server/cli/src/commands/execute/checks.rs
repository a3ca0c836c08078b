//! Runs the checks for `postern doctor` in the serving process.

use std::time::Duration;

use postern_admin::status_api::Process;
use tokio::sync::mpsc::Sender;
use tokio::time::timeout;

use crate::commands::protocol::{Output, Reply};

/// Scrubbing a large store can take longer than the command waits for a reply.
const KEEP_ALIVE_INTERVAL: Duration = Duration::from_secs(30);

pub async fn execute(process: &dyn Process, replies: &Sender<Reply>) -> Output {
    let mut scrub = process.scrub();
    while timeout(KEEP_ALIVE_INTERVAL, &mut scrub).await.is_err() {
        // The caller may have disconnected.
        let _ = replies.try_send(Reply::Progress(0));
    }

    Output::done_with(&process.run_checks().await)
}
