//! Counters that a client's owner sees: users with a confirmed factor, and refused answers.

use super::Clients;
use super::keys::UserKind;
use postern_core::engine::InternalError;
use postern_core::figures;
use postern_core::model::{Timestamp, Usage};
use postern_core::port::{Expect, Key, Tally};

/// A counter of one client.
#[derive(Clone, Copy)]
pub(super) enum Counter {
    /// Users with a confirmed factor.
    Users(UserKind),
    /// Answers that were refused.
    Failures,
}

impl Counter {
    const ALL: [Self; 3] = [Self::Users(UserKind::Totp), Self::Users(UserKind::SecurityKeys), Self::Failures];

    /// Returns its name in the store and in the log.
    const fn name(self) -> &'static str {
        match self {
            Self::Users(UserKind::Totp) => "usage/totp",
            Self::Users(UserKind::SecurityKeys) => "usage/keys",
            Self::Failures => "usage/failures",
        }
    }
}

impl Clients {
    /// Returns the counters of the client at `place`.
    pub(super) async fn usage(&self, place: &Key, now: Timestamp) -> Result<Usage, InternalError> {
        // Earlier versions stored all counters in one record. Its values are added once.
        if let Some(earlier) = self.backend.records.take::<Usage>(&Key::new(place.slot(), "usage"), now).await? {
            for (counter, sum) in Counter::ALL.into_iter().zip([earlier.totp, earlier.keys, earlier.failures]) {
                self.count_usage(place, counter, i64::try_from(sum).unwrap_or(i64::MAX)).await?;
            }
        }
        let [totp, keys, failures] = Counter::ALL.map(|counter| self.count_usage(place, counter, 0));
        Ok(Usage { totp: totp.await?, keys: keys.await?, failures: failures.await? })
    }

    /// Adds `by` to a counter in one atomic step of the store, and returns the sum.
    pub(super) async fn count_usage(&self, client: &Key, counter: Counter, by: i64) -> Result<u64, InternalError> {
        let tally = Tally { key: Key::new(client.slot(), counter.name()), by, most: u64::MAX };
        Ok(self.backend.store.tally(&tally).await?.unwrap_or_default())
    }

    /// As [`count_usage`](Self::count_usage), after a completed change. A failure is logged and not returned.
    pub(super) async fn note_usage(&self, client: &Key, counter: Counter, by: i64) {
        figures::follow_up(counter.name(), self.count_usage(client, counter, by).await);
    }

    /// Sets all counters of a client to zero.
    pub(super) async fn forget_usage(&self, client: &Key, now: Timestamp) -> Result<(), InternalError> {
        self.backend.store.delete(&Key::new(client.slot(), "usage"), Expect::Anything, now).await?;
        for counter in Counter::ALL {
            self.count_usage(client, counter, i64::MIN).await?;
        }
        Ok(())
    }
}
