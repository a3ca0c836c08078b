//! Advances and saves the store's [settled time](postern_core::rules::settling).
//!
//! The settled time normally equals the clock, but catches up with a jump of the clock only slowly. Deleting old data
//! goes by the settled time, so that a wrong clock cannot destroy data.

use std::sync::Arc;
use std::time::Duration;

use postern_core::engine::{InternalError, records};
use postern_core::model::Timestamp;
use postern_core::port::{Expect, Store, StoreError};
use postern_core::rules::settling::Settling;
use postern_core::seal::Sealer;
use postern_identity::Backend;
use postern_identity::audit::AuditLog;

use super::service::Maintenance;
use super::tables;

/// How often the settled time is saved while the clock agrees with it. The interval is short enough that a quick
/// restart does not look like a jump of the clock.
const SAVE_INTERVAL: Duration = Duration::from_mins(10);

/// How long after a process starts it saves the settled time for the first time.
const FIRST_SAVE_DELAY: Duration = Duration::from_mins(1);

/// Advances the settled time. Each instance advances its own copy, and never adds to what another instance has saved
/// in the meantime, so several instances catch up no faster than one.
pub struct Timekeeper {
    backend: Arc<Backend>,
    state: Settling,
    /// Whether the settled time has just been copied from the clock and has not been confirmed yet, as in a new store.
    is_provisional: bool,
    /// Whether the settled time differed from the clock after the last step.
    did_differ: bool,
    until_save: Duration,
}

impl Timekeeper {
    /// Loads the settled time of the store, without writing anything. If its record is missing or damaged, the time of
    /// the last audit event is used instead.
    pub async fn load(backend: Arc<Backend>, audit: &AuditLog) -> Self {
        let now = backend.now();
        let known = match backend.records.load(&tables::clock(), now).await {
            Ok(Some((state, _))) => Some(state),
            _ => audit.last_event_at().await.ok().flatten().map(Settling::at),
        };

        let state = known.unwrap_or(Settling::at(now));
        backend.store.settled_time().set(state.time());
        Self { backend, state, is_provisional: known.is_none(), did_differ: false, until_save: FIRST_SAVE_DELAY }
    }

    /// Advances the settled time by `elapsed`, as measured by the monotonic clock, and compares it with the system
    /// clock.
    ///
    /// If the new time cannot be saved, the error is only logged. At worst, the portal deletes old data a little late
    /// after its next start.
    pub async fn advance(&mut self, elapsed: Duration) {
        let now = self.backend.now();
        // If the clock was ahead at the very first start and has now been corrected, follow it at once. Otherwise
        // everything in the next hours would be dated in the future.
        if self.is_provisional && now < self.state.time() {
            self.state = Settling::at(now);
        }
        self.is_provisional &= elapsed.is_zero();

        self.state = self.state.advance(elapsed, now);

        self.until_save = self.until_save.saturating_sub(elapsed);
        if self.until_save.is_zero() || self.state.differs_from(now) {
            self.until_save = SAVE_INTERVAL;
            if let Err(error) = self.save(now).await {
                // The debug level is enough here, because the health check reports store errors.
                tracing::debug!(%error, "the settled time could not be saved");
            }
        }

        let settled = self.state.time();
        self.backend.store.settled_time().set(settled);
        if self.state.differs_from(now) && !self.did_differ {
            tracing::info!(%now, %settled, "the portal was stopped or the clock has jumped; deletion by age is delayed");
        }
        self.did_differ = self.state.differs_from(now);
    }

    /// Saves the settled time, unless only the stored time agrees with the clock. In that case, an operator has
    /// accepted the clock on another instance, and this instance takes over the stored time.
    async fn save(&mut self, now: Timestamp) -> Result<(), InternalError> {
        let records = &self.backend.records;
        let expect = match records.load(&tables::clock(), now).await {
            Ok(Some((stored, _))) if self.state.differs_from(now) && !stored.differs_from(now) => {
                self.state = stored;
                return Ok(());
            }
            Ok(Some((_, revision))) => Expect::Revision(revision),
            Ok(None) => Expect::Absent,
            Err(InternalError::Store(error @ StoreError::Unavailable(_))) => return Err(error.into()),
            // Replace a damaged record.
            Err(_) => return records.put(&tables::clock(), &self.state, None, now).await,
        };
        // A conflict can be ignored, because the next save looks at what the other writer has stored.
        records.write(&tables::clock(), expect, &self.state, None, now).await?.ignore_conflict();
        Ok(())
    }
}

impl Maintenance {
    /// Sets the settled time to the clock, and returns that time. Other instances follow within a minute.
    pub async fn accept_clock(&self) -> Result<Timestamp, InternalError> {
        let backend = &self.identity.backend;
        let now = backend.now();
        backend.records.put(&tables::clock(), &Settling::at(now), None, now).await?;
        backend.store.settled_time().set(now);
        Ok(now)
    }
}

/// Gives a store that no portal has opened its settled time. There is none until a portal has served the store.
pub async fn load_settled_time(store: &dyn Store, sealer: &Sealer, now: Timestamp) {
    if let Ok(Some(record)) = store.load(&tables::clock(), now).await
        && let Ok(settling) = records::open::<Settling>(sealer, &tables::clock(), &record.value)
    {
        store.settled_time().set(settling.time());
    }
}
