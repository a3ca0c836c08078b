//! A directory run: read, plan, apply, and remember the result.

mod administrators;
mod alert;
mod background;
mod confirmation;
mod planning;

use crate::error::{ManagementRefusal, Result};
use postern_core::engine::InternalError;
use postern_core::model::EmailAddress;
use postern_core::model::Permission::ManageAccounts;
use postern_directory::plan::{Entries, Plan};
use postern_directory::{
    ActiveRun, EntryProblem, EntryProblemKind, Failure, Hold, Outcome, Progress, Report, Run, RunKind,
};
use postern_identity::long_job::run_aside;
use serde::{Deserialize, Serialize};
use tokio::sync::watch;

use self::confirmation::Confirmation;
use super::apply::Applier;
use super::service::DirectoryService;

/// The kind of directory run that an admin has requested.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum DirectoryRequest {
    /// Only read the directory, and count its entries.
    Test,
    /// Make a plan, and apply nothing.
    Preview,
    /// Do what a scheduled run does.
    Sync,
    /// Like `Sync`, but also apply the waiting changes, if they still have this [digest](Report::digest).
    Confirm(String),
    /// Like `Confirm`, with the digest of the plan that the command line printed most recently. A scheduled run in
    /// between does not replace that digest.
    ConfirmPrinted,
    /// Like `Sync`, but also resolve a conflict: link the entry with this stable id to the account with this address,
    /// or create an account if there is none.
    Link { entry: String, address: EmailAddress },
}

impl DirectoryRequest {
    const fn kind(&self) -> RunKind {
        match self {
            Self::Test => RunKind::Test,
            Self::Preview => RunKind::Preview,
            Self::Sync => RunKind::Manual,
            Self::Confirm(_) | Self::ConfirmPrinted => RunKind::Confirmation,
            Self::Link { .. } => RunKind::Link,
        }
    }
}

/// The result of a run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RunResult {
    pub run: Run,
    /// The run's report, with none of its lists shortened. Null after a test, or if a failure stopped the run.
    pub report: Option<Report>,
}

/// A run that has begun and holds the lease, so that no other run can start. It borrows nothing, so it can be finished
/// in a separate task.
#[must_use = "a run does nothing until it is finished"]
pub struct DirectoryRun {
    service: DirectoryService,
    request: DirectoryRequest,
    active: ActiveRun,
}

impl DirectoryService {
    /// Begins a run.
    ///
    /// # Errors
    /// `NoDirectory`, or `DirectoryBusy` during another run. Fails if the admin may not manage accounts, or may not
    /// change the account that is to be linked.
    pub async fn begin_run(&self, request: DirectoryRequest) -> Result<DirectoryRun> {
        match request {
            DirectoryRequest::Test | DirectoryRequest::Preview => {
                self.admin.require_without_assertion(ManageAccounts)?;
            }
            _ => self.admin.require(ManageAccounts)?,
        }
        self.sync.settings().ok_or(ManagementRefusal::NoDirectory)?;
        if let DirectoryRequest::Link { address, .. } = &request
            && let Some(found) = self.admin.repository.find_by_address(address, self.admin.now()).await?
        {
            self.admin.check_target(&found.user)?;
        }

        // Ask for the admin's passkey now, if it is needed. The run continues in the background, where it could no
        // longer ask.
        self.admin.require_assertion_if_needed()?;
        let active = self.sync.begin(request.kind(), self.admin.actor().name.clone()).await?;
        Ok(DirectoryRun { service: self.clone(), request, active: active.ok_or(ManagementRefusal::DirectoryBusy)? })
    }

    /// Begins and finishes a run.
    ///
    /// # Errors
    /// As [`Self::begin_run`] and [`DirectoryRun::finish`].
    pub async fn run(&self, request: DirectoryRequest) -> Result<RunResult> {
        Ok(self.begin_run(request).await?.finish().await?)
    }

    /// Carries out a scheduled run, if `ldap.every` has passed since the last run on any instance and no run is in
    /// progress.
    ///
    /// # Errors
    /// As [`DirectoryRun::finish`].
    pub async fn run_if_due(&self) -> Result<Option<RunResult>, InternalError> {
        let Some(active) = self.sync.begin(RunKind::Scheduled, None).await? else { return Ok(None) };

        // No admin started this run, so the audit log attributes all of it to the directory.
        let service = Self { admin: self.as_directory().admin, ..self.clone() };
        DirectoryRun { service, request: DirectoryRequest::Sync, active }.finish().await.map(Some)
    }
}

impl DirectoryRun {
    /// Returns a receiver that follows the run's progress.
    pub fn progress(&self) -> watch::Receiver<Progress> {
        self.active.progress.subscribe()
    }

    /// Carries out the run and stores its result. If the directory cannot be read, that is reported in the result and
    /// not as an error.
    ///
    /// It is safe to drop the future: each account is then either unchanged or fully in line with its entry.
    pub async fn finish(self) -> Result<RunResult, InternalError> {
        let mut run = self.active.run.clone();
        let result = tokio::select! {
            result = run_aside(Box::pin(self.read_and_apply(&mut run))) => result,
            error = self.active.keep_lease() => Err(error),
        };
        let report = result.unwrap_or_else(|error| {
            tracing::error!(%error, "a directory run was stopped by the store");
            run.fail(Failure::Store);
            None
        });
        let run = self.active.end(run, report.as_ref(), self.service.admin.is_command_line()).await?;
        log(&run);
        if let Some(report) = &report
            && let Err(error) = self.announce_hold(report).await
        {
            tracing::error!(%error, "the administrators could not be emailed about a held directory run");
        }
        Ok(RunResult { run, report })
    }

    /// Reads the directory, applies the changes, and records the outcome in `run`. Returns the report, unless the run
    /// is a test or the directory cannot be read.
    async fn read_and_apply(&self, run: &mut Run) -> Result<Option<Report>, InternalError> {
        let (entries, summary) = match self.active.read().await {
            Ok(read) => read,
            Err(error) => {
                run.fail(Failure::Read(error));
                return Ok(None);
            }
        };
        run.read = Some(summary);

        let entries = Entries::new(entries);
        let catalog = self.service.admin.registry.refresh().await?;
        let accounts = self.known_accounts(&catalog).await?;
        if let Err(error) = entries.check_id_attribute(&accounts) {
            run.fail(Failure::Read(error));
            return Ok(None);
        }
        if self.request == DirectoryRequest::Test {
            run.outcome = Outcome::Completed;
            return Ok(None);
        }

        let mut plan = self.plan(&entries, &accounts, catalog.groups()).await?;
        let is_preview = self.request == DirectoryRequest::Preview;
        if is_preview {
            run.outcome = plan.outcome();
        } else {
            self.confirm_and_apply(&mut plan, run).await?;
        }
        plan.problems.extend(self.lost_administrator(&accounts).await?);
        let report = plan.into_report(is_preview);
        run.counts = report.counts;
        Ok(Some(report))
    }

    /// Applies the changes that need no confirmation, and also the waiting changes if the admin has confirmed them.
    /// Sets the outcome of `run`.
    async fn confirm_and_apply(&self, plan: &mut Plan<'_>, run: &mut Run) -> Result<(), InternalError> {
        let confirmation = self.record_confirmation(plan).await?;
        if confirmation == Confirmation::Valid {
            plan.confirm();
        }
        if !plan.hold.is_some_and(Hold::holds_everything) {
            self.service.as_directory().create_mapped_groups(&plan.new_groups).await?;
        }

        if let Some(failure) = self.apply(plan).await? {
            run.fail(failure);
            return Ok(());
        }
        run.outcome = match confirmation {
            _ if self.has_failed_to_link(plan) => Outcome::ChangedSincePreview,
            Confirmation::Outdated => Outcome::ChangedSincePreview,
            Confirmation::Valid => Outcome::Completed,
            Confirmation::Absent => plan.outcome(),
        };
        Ok(())
    }

    fn has_failed_to_link(&self, applied: &Plan<'_>) -> bool {
        matches!(self.request, DirectoryRequest::Link { .. }) && !applied.changes.iter().any(|it| it.is_resolution)
    }

    /// Applies the plan's changes one by one. A change that cannot be applied is moved to the plan's problems. If that
    /// change would have taken access away, the run counts as failed.
    async fn apply(&self, plan: &mut Plan<'_>) -> Result<Option<Failure>, InternalError> {
        let invites = self.active.settings().invites;
        self.active.progress.send_modify(|progress| progress.total = Some(plan.changes.len() + plan.names.len()));

        let as_admin = Applier { admin: self.service.admin.clone() };
        let as_directory = self.service.as_directory();
        let mut failure = None;
        for change in std::mem::take(&mut plan.changes) {
            let actor = if change.is_resolution { &as_admin } else { &as_directory };
            let problem = actor.apply_directory_change(&change, invites).await?;
            if problem == Some(EntryProblemKind::NotApplied) && change.takes_access() {
                failure = Some(Failure::AccessNotEnded);
            }
            match problem {
                None => plan.changes.push(change),
                Some(kind) => plan.problems.push(EntryProblem { kind, person: change.person() }),
            }
            self.active.finish_change().await;
        }

        for change in std::mem::take(&mut plan.names) {
            let problem = as_directory.apply_login_name(&change).await?;
            if problem.is_some() && change.is_dropped {
                failure = Some(Failure::AccessNotEnded);
            }
            match problem {
                None => plan.names.push(change),
                Some(kind) => plan.problems.push(EntryProblem { kind, person: change.person }),
            }
            self.active.finish_change().await;
        }
        Ok(failure)
    }
}

fn log(run: &Run) {
    let changes = run.counts.changes.total();
    let waiting = run.counts.waiting.total();
    let duration_ms = run.duration_ms;
    match (&run.failure, run.outcome) {
        _ if !run.kind.applies_changes() => {}
        (Some(failure), _) => tracing::warn!(error = failure.message(), duration_ms, "directory run failed"),
        (None, Outcome::Completed) => tracing::info!(changes, waiting, duration_ms, "directory run completed"),
        (None, _) => tracing::warn!(changes, waiting, duration_ms, "directory run held for an administrator"),
    }
}
