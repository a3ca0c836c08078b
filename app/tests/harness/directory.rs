//! Runs of the directory synchronisation.

use postern_directory::{Outcome, Report};
use postern_management::{DirectoryRequest, RunResult};

use super::{ResultExt, TestApp};

impl TestApp {
    /// Runs a directory synchronisation as the command line would.
    pub async fn run_directory(&self, request: DirectoryRequest) -> RunResult {
        Box::pin(self.portal.organisation.management.directory().run(request)).await.done()
    }

    /// Runs an ordinary synchronisation, which does not apply the changes that need an administrator's confirmation.
    pub async fn sync_directory(&self) -> Report {
        self.run_directory(DirectoryRequest::Sync).await.report.expect("a report")
    }

    /// Previews a synchronisation and confirms it, so that no change is left waiting for confirmation.
    pub async fn confirm_directory(&self) -> Report {
        self.run_directory(DirectoryRequest::Preview).await;
        let result = self.run_directory(DirectoryRequest::ConfirmPrinted).await;
        assert_ne!(result.run.outcome, Outcome::ChangedSincePreview);
        result.report.expect("a report")
    }
}
