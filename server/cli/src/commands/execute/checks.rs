//! Runs the checks for `postern doctor` in the serving process.

use postern_admin::status_api::Process;
use tokio::sync::mpsc::Sender;

use super::keep_alive::keep_alive;
use crate::reply::{Output, Reply};

pub async fn execute(process: &dyn Process, replies: &Sender<Reply>) -> Output {
    keep_alive(replies, process.scrub()).await;
    Output::done_with(&process.run_checks().await)
}
