//! Keeps the [settled time](postern_core::rules::settling) of the store, also across restarts.

use std::sync::Arc;
use std::time::Duration;

use postern_core::rules::settling::Settling;
use postern_identity::Backend;
use postern_identity::audit::AuditLog;

use super::tables;

/// How often the settled time is saved while the clock agrees with it. Short enough for a restart not to be a jump.
const SAVE_INTERVAL: Duration = Duration::from_mins(10);

/// How long after its start a process first saves it.
const FIRST_SAVE_DELAY: Duration = Duration::from_mins(1);

/// Advances the settled time. Each instance judges its own clock, and reads the stored time only at its start.
pub struct Timekeeper {
    backend: Arc<Backend>,
    state: Settling,
    /// Whether the time rests on nothing but one reading of the clock, as in a new store.
    is_provisional: bool,
    until_save: Duration,
}

impl Timekeeper {
    /// Sets the settled time of the store, without writing. If its record is missing or damaged, the audit log tells
    /// how far the store has come.
    pub async fn load(backend: Arc<Backend>, audit: &AuditLog) -> Self {
        let now = backend.now();
        let known = match backend.records.load(&tables::clock(), now).await {
            Ok(Some((state, _))) => Some(state),
            _ => audit.last_event_at().await.ok().flatten().map(Settling::at),
        };

        let state = known.unwrap_or(Settling::at(now));
        backend.store.settled_time().set(state.time());
        Self { backend, state, is_provisional: known.is_none(), until_save: FIRST_SAVE_DELAY }
    }

    /// Compares the clock with the settled time, after the portal has run for another `elapsed` by the monotonic clock.
    /// A failure to save the result is only logged: the next start then deletes later.
    pub async fn advance(&mut self, elapsed: Duration) {
        let now = self.backend.now();
        // A first start on a clock that was ahead must not date the next hours in the future.
        if self.is_provisional && now < self.state.time() {
            self.state = Settling::at(now);
        }
        self.is_provisional &= elapsed.is_zero();

        let had_jump = self.state.has_jump();
        self.state = self.state.advance(elapsed, now);
        let settled = self.state.time();
        self.backend.store.settled_time().set(settled);
        if self.state.has_jump() && !had_jump {
            tracing::info!(%now, %settled, "the portal was stopped or the clock has jumped; deletion by age is delayed");
        }

        self.until_save = self.until_save.saturating_sub(elapsed);
        if self.until_save.is_zero() || had_jump || self.state.has_jump() {
            self.until_save = SAVE_INTERVAL;
            if let Err(error) = self.backend.records.put(&tables::clock(), &self.state, None, now).await {
                // The health check reports store errors.
                tracing::debug!(%error, "the settled time could not be saved");
            }
        }
    }
}
