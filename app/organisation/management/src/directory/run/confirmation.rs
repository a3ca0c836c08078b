//! Checks whether the admin has confirmed a plan's waiting changes, and records the confirmation.

use postern_admin::Result;
use postern_core::engine::InternalError;
use postern_directory::plan::Plan;
use postern_identity::audit::Action;

use super::{DirectoryRequest, DirectoryRun};
use postern_admin::AdminError;

/// Whether a request confirms the changes that are waiting.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Confirmation {
    /// The admin has confirmed nothing, or nothing waits any more.
    Absent,
    /// The admin has confirmed exactly these changes.
    Valid,
    /// The confirmation no longer counts. Either the waiting changes differ from those that the admin confirmed, or the
    /// admin has lost their role since the run began.
    Outdated,
}

impl DirectoryRun {
    /// Returns whether the request confirms the waiting changes of `plan`. A valid confirmation is stored and recorded
    /// in the audit log before this returns.
    pub(super) async fn record_confirmation(&self, plan: &Plan<'_>) -> Result<Confirmation, InternalError> {
        let confirmation = self.confirmation_of(plan);
        if confirmation != Confirmation::Valid {
            return Ok(confirmation);
        }
        match self.commit_confirmation(plan.waiting_count()).await {
            Ok(()) => Ok(Confirmation::Valid),
            Err(AdminError::Refused(_)) => Ok(Confirmation::Outdated),
            Err(AdminError::InternalError(error)) => Err(error),
        }
    }

    fn confirmation_of(&self, plan: &Plan<'_>) -> Confirmation {
        let compare_with = |confirmed: Option<&str>| match plan.digest() {
            None => Confirmation::Absent,
            Some(digest) if confirmed == Some(digest.as_str()) => Confirmation::Valid,
            Some(_) => Confirmation::Outdated,
        };
        match &self.request {
            DirectoryRequest::Confirm(digest) => compare_with(Some(digest)),
            DirectoryRequest::ConfirmPrinted => compare_with(self.active.printed_digest.as_deref()),
            // If resolving a conflict is all that the first run does, count that as its confirmation. There are no
            // waiting changes to confirm, so the portal could otherwise never get past its first run.
            DirectoryRequest::Link { .. } if plan.is_first_run_with_only_a_resolution() => Confirmation::Valid,
            _ => Confirmation::Absent,
        }
    }

    async fn commit_confirmation(&self, changes: usize) -> Result<()> {
        let admin = &self.service.admin;
        admin
            .transact(async |tx| {
                admin.authorise_again(tx).await?;
                self.active.stage_confirmation(tx).await?;
                admin.audit_log.stage(tx, admin.event(Action::DirectoryConfirmed).detail(changes))?;
                Ok(())
            })
            .await
    }
}
