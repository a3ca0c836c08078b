//! The current reservation. It is kept in memory, because only one process has the file open.

use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use async_trait::async_trait;
use postern_core::port::{Commit, Key, ReservationId};

use crate::error::Result;
use crate::reservations::ReservationTable;

/// Clones share the reservation.
#[derive(Clone, Default)]
pub(super) struct CurrentReservation(Arc<Mutex<Option<ReservedKeys>>>);

struct ReservedKeys {
    id: ReservationId,
    keys: Vec<Key>,
}

impl CurrentReservation {
    /// Returns whether a commit has to wait.
    pub fn blocks(&self, commit: &Commit) -> bool {
        let current = self.lock();
        let Some(other) = current.as_ref().filter(|it| commit.reservation != Some(it.id)) else { return false };
        commit.records.iter().any(|change| change.respects_reservations() && other.keys.contains(&change.key))
    }

    fn lock(&self) -> MutexGuard<'_, Option<ReservedKeys>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

#[async_trait]
impl ReservationTable for CurrentReservation {
    async fn acquire(&self, id: ReservationId, keys: Vec<Key>) -> Result<()> {
        *self.lock() = Some(ReservedKeys { id, keys });
        Ok(())
    }

    async fn release(&self, _: ReservationId) {
        *self.lock() = None;
    }
}
