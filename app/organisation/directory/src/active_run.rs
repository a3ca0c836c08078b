//! A directory run that is in progress. The run holds a lease (a lock in the store that expires unless it is renewed),
//! so that no process starts another run at the same time.

use std::sync::Arc;
use std::time::Duration;

use postern_core::engine::{InternalError, Transaction};
use postern_core::model::Timestamp;
use postern_identity::{Backend, long_job};
use tokio::sync::watch;

use super::connection::{Connection, DirectorySettings};
use super::read_error::ReadError;
use super::reader::Entry;
use super::records::{History, Lease};
use super::report::{Hold, Report};
use super::runs::{Progress, ReadSummary, Run, RunKind};
use super::tables;

/// How long the lease lasts without being renewed. After a crash, the next run has to wait this long.
const LEASE_DURATION: Duration = Duration::from_secs(30);

/// How often a run renews its lease, which also publishes its progress.
const RENEWAL_INTERVAL: Duration = Duration::from_secs(1);

/// A run pauses this long after each change, so that requests get their share of the store and the processor. Without
/// the pause, a first run more than doubles the p99 latency of forward auth.
const PAUSE_BETWEEN_CHANGES: Duration = Duration::from_millis(2);

/// A run that has the lease. If it is dropped before [`Self::end`], the history shows it as interrupted.
pub struct ActiveRun {
    backend: Arc<Backend>,
    connection: Arc<Connection>,
    id: [u8; 16],
    started_at: Timestamp,
    pub progress: watch::Sender<Progress>,
    /// This run's record in the history of runs. The caller fills in the result.
    pub run: Run,
    /// Whether this counts as the first run, which is true until an administrator has confirmed a run.
    pub is_first: bool,
    /// Whether the settings that select people and groups have changed since the last run that held nothing.
    pub has_new_settings: bool,
    /// The digest of the plan that the command line printed most recently.
    pub printed_digest: Option<String>,
}

impl ActiveRun {
    /// Takes the lease. Returns `None` if another run has it, or a scheduled run is not due.
    pub(super) async fn begin(
        backend: &Arc<Backend>,
        connection: &Arc<Connection>,
        kind: RunKind,
        started_by: Option<String>,
    ) -> Result<Option<Self>, InternalError> {
        let id = backend.entropy.id();
        let tx = backend.begin();
        let started_at = tx.now;
        let progress = Progress { kind, started_at: started_at.rfc3339(), done: 0, total: None };
        let run = Run::begun(kind, started_by, started_at);

        tx.run(async |tx| {
            let mut history = load_history(tx).await?;
            let is_early = started_at < history.next_run_at(connection.settings.every, started_at);
            if (kind == RunKind::Scheduled && is_early) || load_lease(tx).await?.is_some() {
                return tx.rollback_with(None);
            }

            let settings = connection.settings.digest();
            let has_new_settings = *history.accepted_settings.get_or_insert(settings) != settings;
            history.begin(run.clone(), started_at);
            tx.put(&tables::history(), &history, None)?;
            let lease = Lease { run: id, progress: progress.clone() };
            tx.put(&tables::lease(), &lease, Some(started_at + LEASE_DURATION))?;

            Ok(Some(Self {
                backend: Arc::clone(backend),
                connection: Arc::clone(connection),
                id,
                started_at,
                progress: watch::Sender::new(progress.clone()),
                run: run.clone(),
                is_first: !history.is_confirmed,
                has_new_settings,
                printed_digest: history.printed_digest,
            }))
        })
        .await
    }

    pub fn settings(&self) -> &DirectorySettings {
        &self.connection.settings
    }

    /// Reads all entries from the directory and summarises them. The summary counts the members of the mapped groups
    /// only if this run is a test.
    ///
    /// # Errors
    /// Fails if the directory cannot be read in full.
    pub async fn read(&self) -> Result<(Vec<Entry>, ReadSummary), ReadError> {
        let entries = self.connection.reader.read().await?;
        let mut summary = ReadSummary::of(&entries, self.backend.now());
        if self.run.kind == RunKind::Test {
            summary.members.extend(self.settings().groups.iter().map(|mapping| (mapping.name.to_string(), 0)));
            for group in entries.iter().flat_map(|entry| &entry.groups) {
                *summary.members.entry(group.to_string()).or_default() += 1;
            }
        }
        Ok((entries, summary))
    }

    /// Counts a change as done, and pauses before the next.
    #[expect(clippy::disallowed_methods, reason = "paces background work")]
    pub async fn finish_change(&self) {
        self.progress.send_modify(|progress| progress.done += 1);
        let Progress { done, total, .. } = *self.progress.borrow();
        long_job::report_part(done, total.unwrap_or(done));
        tokio::time::sleep(PAUSE_BETWEEN_CHANGES).await;
    }

    /// Renews the lease periodically, and returns only if a renewal fails. The caller must then stop the run, because
    /// another run may begin.
    #[expect(clippy::disallowed_methods, reason = "paces background work")]
    pub async fn keep_lease(&self) -> InternalError {
        loop {
            tokio::time::sleep(RENEWAL_INTERVAL).await;
            if let Err(error) = self.renew_lease().await {
                return error;
            }
        }
    }

    async fn renew_lease(&self) -> Result<(), InternalError> {
        self.backend
            .transact(async |tx| {
                self.check_lease(tx).await?;
                let lease = Lease { run: self.id, progress: self.progress.borrow().clone() };
                tx.put(&tables::lease(), &lease, Some(tx.now + LEASE_DURATION))?;
                Ok(())
            })
            .await
    }

    async fn check_lease(&self, tx: &mut Transaction<'_>) -> Result<(), InternalError> {
        let lease = tx.get(&tables::lease()).await?;
        if lease.is_some_and(|lease| lease.run == self.id) { Ok(()) } else { Err(InternalError::Contended) }
    }

    /// Records in `tx` that an administrator has confirmed a plan, so that later runs need not be previewed.
    ///
    /// # Errors
    /// Fails if the history of runs exceeds its size limit.
    pub async fn stage_confirmation(&self, tx: &mut Transaction<'_>) -> Result<(), InternalError> {
        let mut history = load_history(tx).await?;
        history.is_confirmed = true;
        history.hold = None;
        history.accepted_settings = Some(self.settings().digest());
        history.printed_digest = None;
        tx.put(&tables::history(), &history, None)
    }

    /// Records in `tx` that the administrators are emailed about `hold`. Returns `false` if no email is due.
    ///
    /// # Errors
    /// Fails if the history of runs exceeds its size limit.
    pub async fn stage_announcement(&self, tx: &mut Transaction<'_>, hold: Hold) -> Result<bool, InternalError> {
        let mut history = load_history(tx).await?;
        if history.has_announced(hold, tx.now) {
            return Ok(false);
        }
        history.announced_hold = Some((hold, tx.now));
        tx.put(&tables::history(), &history, None)?;
        Ok(true)
    }

    /// Stores the result and releases the lease. `is_printed` says whether the command line shows the report.
    ///
    /// # Errors
    /// Fails with [`InternalError::Contended`] if the run has lost its lease. Also fails if the report exceeds its size
    /// limit.
    pub async fn end(&self, mut run: Run, report: Option<&Report>, is_printed: bool) -> Result<Run, InternalError> {
        let tx = self.backend.begin();
        run.duration_ms = self.started_at.until(tx.now).as_millis().try_into().unwrap_or(u64::MAX);
        let report = report.map(Report::shortened);

        tx.run(async |tx| {
            self.check_lease(tx).await?;
            let mut history = load_history(tx).await?;
            history.end(run.clone());

            if let Some(report) = &report {
                history.hold = report.hold;
                if run.kind.applies_changes() && report.hold.is_none() {
                    history.accepted_settings = Some(self.settings().digest());
                    // Once an admin has dealt with a hold, the next hold is news. A hold that comes and goes by itself
                    // is not, because an unreliable directory would then cause an email at every other run.
                    history.announced_hold.take_if(|_| run.kind != RunKind::Scheduled);
                }
                if is_printed {
                    history.printed_digest.clone_from(&report.digest);
                }
                if InternalError::skip_unreadable(tx.get(&tables::report()).await)?.as_ref() != Some(report) {
                    tx.put(&tables::report(), report, None)?;
                }
            }

            tx.put(&tables::history(), &history, None)?;
            tx.delete(&tables::lease());
            Ok(run.clone())
        })
        .await
    }
}

/// Loads the history of runs. An unreadable history is replaced by an empty one, so the next run counts as a first run
/// and needs confirmation again.
pub(super) async fn load_history(tx: &mut Transaction<'_>) -> Result<History, InternalError> {
    Ok(InternalError::skip_unreadable(tx.get(&tables::history()).await)?.unwrap_or_default())
}

/// Returns the current lease, if there is one. A lease whose run seems to have started in the future is ignored,
/// because it was left behind by a server whose clock was ahead.
pub(super) async fn load_lease(tx: &mut Transaction<'_>) -> Result<Option<Lease>, InternalError> {
    let lease = tx.get(&tables::lease()).await?;
    Ok(lease.filter(|lease| !lease.progress.started_at.time().is_ahead_of(tx.now)))
}
