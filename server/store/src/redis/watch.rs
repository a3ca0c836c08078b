//! Notices that Redis has lost commits which this process has seen confirmed, in a failover or by starting from older
//! files. Redis cannot tell that itself, so the process keeps witnesses, and compares them with the store's history.

use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, OnceLock};

use parking_lot::{Mutex, RwLock};
use postern_core::engine::{Evidence, History, Loss, Witness};
use postern_core::port::{Class, Classifier, Clock as _, LastCommits};
use postern_platform::{SystemClock, SystemEntropy};

use super::RedisStore;
use super::connections::Pool;
use super::replication::Reads;
use crate::error::Result;

#[derive(Debug, Default)]
pub(crate) struct Watch {
    pub classifier: OnceLock<Classifier>,
    /// The number of the last commit that this process has made or heard of.
    pub(super) last_commit: AtomicU64,
    /// The checkpoints of the last comparison, and the witnesses. One that was lost stays until it is superseded, so
    /// the verdict is recorded again if Redis loses that too.
    seen: Mutex<History>,
    /// The connections of the last comparison, and whether the portal is closed. Newer connections may lead to a
    /// Redis with older data.
    verdict: RwLock<(Option<Pool>, bool)>,
    /// Held from a read of the verdict until it is noted, so that an older one never replaces a newer one.
    pub(super) turn: tokio::sync::Mutex<()>,
}

impl Watch {
    /// Adds witnesses, whose commits must be stored as safely as a confirmed write.
    pub(super) fn add(&self, witnesses: impl IntoIterator<Item = Witness>) {
        let mut seen = self.seen.lock();
        witnesses.into_iter().for_each(|witness| seen.add_witness(witness));
    }

    /// Returns whether the portal is closed, if that is known for these connections.
    fn is_closed(&self, pool: Option<&Pool>) -> Option<bool> {
        let (compared, is_closed) = &*self.verdict.read();
        pool.is_none_or(|pool| compared.as_ref().is_some_and(|it| it.is_same_as(pool))).then_some(*is_closed)
    }
}

/// What a poll has read about the store's history.
pub(super) struct Polled {
    pub pool: Option<Pool>,
    /// The value that [`Watch::last_commit`] had before the poll.
    pub known: u64,
    pub last: LastCommits,
    pub checkpoint: Option<u128>,
    pub loss: Option<Loss>,
    pub reads: Reads,
}

impl RedisStore {
    /// Compares the witnesses of this process with the store's history, and returns the verdict.
    ///
    /// # Errors
    ///
    /// Fails if Redis is unavailable, or refuses to record a loss.
    pub async fn check_loss(&self) -> Result<Option<Loss>> {
        let _turn = self.watch.turn.lock().await;
        Box::pin(self.compare()).await
    }

    /// Returns whether the portal is closed. This asks Redis only after a reconnection, and otherwise relies on the
    /// last poll.
    pub(crate) async fn is_closed(&self) -> bool {
        let known = || self.watch.is_closed(self.primaries.router.data_pool().as_ref());
        if let Some(is_closed) = known() {
            return is_closed;
        }
        let _turn = self.watch.turn.lock().await;
        match known() {
            Some(is_closed) => is_closed,
            // An error counts as a loss, because a Redis that refuses to record the verdict still answers reads.
            None => Box::pin(self.compare()).await.map_or(true, |loss| loss.is_some_and(|loss| loss.is_closed)),
        }
    }

    /// Returns the verdict after a poll, and takes the commits of other processes as witnesses.
    pub(super) async fn follow(&self, polled: Polled) -> Result<Option<Loss>> {
        let Polled { pool, known, last, checkpoint, mut loss, reads } = polled;
        let watch = &self.watch;

        let is_same_checkpoint = || watch.seen.lock().end().map(|end| end.checkpoint) == checkpoint;
        if watch.is_closed(pool.as_ref()).is_some() && is_same_checkpoint() && last.any.unwrap_or(0) >= known {
            watch.last_commit.fetch_max(last.any.unwrap_or(0), Ordering::Relaxed);
            watch.verdict.write().1 = loss.as_ref().is_some_and(|loss| loss.is_closed);
        } else {
            loss = Box::pin(self.compare()).await?;
        }

        let mut witnesses = watch.seen.lock().witnesses_of(&last);
        witnesses.retain(|witness| !watch.seen.lock().witnesses.contains(witness));
        if is_same_checkpoint() && !witnesses.is_empty() {
            // Confirm them in the background, so that a slow replica does not delay the workers.
            let watch = Arc::clone(watch);
            tokio::spawn(async move { reads.confirm().await.map(|()| watch.add(witnesses)) });
        }
        Ok(loss)
    }

    async fn compare(&self) -> Result<Option<Loss>> {
        let watch = &self.watch;
        let pool = self.primaries.router.data_pool();
        let before = watch.seen.lock().clone();

        let judge = |now: &History| Evidence { proven: now.has_lost(&before), ..Evidence::default() };
        let recorded = Loss::record(self, &SystemEntropy, SystemClock.now(), &judge).await;
        let (history, loss) = recorded.inspect_err(|_| watch.verdict.write().0 = None)?;

        let lost = history.has_lost(&before);
        let kept: Vec<_> = before.witnesses.iter().filter(|witness| history.contains(witness.point)).collect();
        let is_newest = |witness: &Witness| {
            kept.iter().filter(|it| it.class == witness.class).max_by_key(|it| it.point.position) == Some(&witness)
        };
        let mut seen = watch.seen.lock();
        seen.witnesses.retain(|it| lost.contains(it) || is_newest(it) || !before.witnesses.contains(it));
        seen.checkpoints = history.checkpoints;
        drop(seen);

        // Keep what has closed the portal, whoever noticed it.
        let closing = loss.iter().filter(|loss| loss.is_closed).flat_map(|loss| &loss.lost);
        watch.add(closing.filter(|witness| witness.class == Class::Access).copied());
        watch.last_commit.store(history.position.unwrap_or(0), Ordering::Relaxed);
        *watch.verdict.write() = (pool, loss.as_ref().is_some_and(|loss| loss.is_closed));
        Ok(loss)
    }
}
