//! Decides from when on accounts and vaults may be deleted for being unused.

use std::time::Duration;

use postern_core::engine::{InternalError, RecordKey};
use postern_core::model::{TimeBounds, Timestamp};
use serde::{Deserialize, Serialize};

use crate::backend::Backend;

/// A setting that deletes what is unused for `period`, and when it was turned on or last shortened.
#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct UnusedPeriod {
    period: Duration,
    since: Timestamp,
}

/// Returns a time such that whatever has not been used since then may be deleted, or `None` if nothing may be yet.
/// `period` is the setting, and `key` is where its history is kept.
///
/// A whole period must pass after the setting was turned on or shortened, so that a mistake in it can be noticed before
/// it deletes anything.
pub async fn unused_cutoff(
    backend: &Backend,
    key: &RecordKey<UnusedPeriod>,
    period: Option<Duration>,
) -> Result<Option<Timestamp>, InternalError> {
    let TimeBounds { earliest, latest, .. } = backend.time_bounds();
    let stored = backend.get(key).await?;
    let Some(period) = period else {
        if stored.is_some() {
            backend.remove(key).await?;
        }
        return Ok(None);
    };

    let since = stored.filter(|it| it.period <= period).map_or(latest, |it| it.since.min(latest));
    let current = UnusedPeriod { period, since };
    if stored != Some(current) {
        backend.put(key, &current, None).await?;
    }
    Ok((since + period <= earliest).then(|| earliest - period))
}
