//! Stores the grants of an account in one record, and ends those that a change to the account has invalidated.
//!
//! Revocation does not depend on that record: every use of a grant checks it against the account.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use postern_core::engine::{InternalError, Transaction};
use postern_core::metrics;
use postern_core::model::{User, UserId};

use super::application::Application;
use super::grant::Grant;
use super::logout::LogoutQueue;
use super::registry::Registry;
use super::tables::{self, LogoutJob};
use crate::backend::Backend;
use crate::users::{self, RecordCache, UserRepository};

const MAX_PER_ACCOUNT: usize = 100;
/// The limit for one application in one session, which may have several tabs.
const MAX_PER_SIGN_IN: usize = 5;
/// Any site can make a browser ask for codes, so these are limited separately and never displace a redeemed grant.
const MAX_UNREDEEMED: usize = 20;

/// Applications by client id.
type Applications = BTreeMap<String, Arc<Application>>;

pub(super) struct Grants {
    backend: Arc<Backend>,
    repository: UserRepository,
    registry: Arc<Registry>,
    logouts: LogoutQueue,
    cache: RecordCache<Arc<[Grant]>>,
}

impl Grants {
    pub fn new(
        backend: Arc<Backend>,
        repository: UserRepository,
        registry: Arc<Registry>,
        logouts: LogoutQueue,
    ) -> Self {
        Self { backend, repository, registry, logouts, cache: RecordCache::default() }
    }

    /// Loads an account and its grants in one round trip. Returns `None` if either is missing.
    pub async fn load(&self, id: UserId) -> Result<Option<(User, Arc<[Grant]>)>, InternalError> {
        let user_key = users::tables::user(id);
        let grants_key = tables::grants(id);
        let keys = [user_key.untyped(), grants_key.untyped()];
        let mut records = self.backend.store.load_each(&keys, self.backend.now()).await?.into_iter();
        let (Some(Some(user)), Some(Some(grants))) = (records.next(), records.next()) else { return Ok(None) };
        let user = self.repository.decrypt(&user_key, user.value)?;
        let grants = self.cache.get_or_open(&grants_key, grants.value, |ciphertext| {
            self.backend.records.open(&grants_key, ciphertext).map(Arc::from)
        })?;
        Ok(Some((user, grants)))
    }

    /// Reads the unexpired grants of an account in a transaction.
    pub async fn get(tx: &mut Transaction<'_>, id: UserId) -> Result<Vec<Grant>, InternalError> {
        let mut grants = tx.get(&tables::grants(id)).await?.unwrap_or_default();
        grants.retain(|grant| tx.now < grant.ends_at());
        Ok(grants)
    }

    /// Replaces the grants of an account in a transaction. Those beyond the limits end.
    pub async fn put(&self, tx: &mut Transaction<'_>, id: UserId, grants: Vec<Grant>) -> Result<(), InternalError> {
        let (kept, mut evicted) = apply_limits(grants);
        // Without its last grant, an application's session could not be ended later.
        evicted.retain(|grant| {
            grant.is_redeemed() && !kept.iter().any(|other| other.is_redeemed() && is_same_sign_in(grant, other))
        });
        let applications = self.applications_of(&evicted).await?;
        self.queue_logouts(tx, id, &evicted, &applications)?;
        save(tx, id, &kept)
    }

    /// Applies `change` to the grants of an account, again after a conflict. Writes nothing if it leaves them unchanged.
    pub async fn update(&self, id: UserId, mut change: impl FnMut(&mut Vec<Grant>)) -> Result<(), InternalError> {
        let mut tx = Transaction::new(&self.backend.records, self.backend.now());
        loop {
            let stored = Self::get(&mut tx, id).await?;
            let mut grants = stored.clone();
            change(&mut grants);
            if grants == stored {
                return Ok(());
            }
            self.put(&mut tx, id, grants).await?;
            if tx.commit().await? {
                return Ok(());
            }
        }
    }

    /// Removes the grants that are no longer valid, and queues their back-channel logouts in the same commit.
    pub async fn end_invalid(&self, id: UserId) -> Result<(), InternalError> {
        let now = self.backend.now();
        let mut tx = Transaction::new(&self.backend.records, now);
        loop {
            let grants = Self::get(&mut tx, id).await?;
            if grants.is_empty() {
                return Ok(());
            }
            // The account is read second, so that it has the session of every grant that was read.
            let user = self.repository.load_or_default(id, now).await?;
            let applications = self.applications_of(&grants).await?;
            // An application that this process does not know may be in the configuration file of another.
            let (valid, ended): (Vec<_>, Vec<_>) = grants.into_iter().partition(|grant| {
                applications.get(&grant.client_id).map_or(grant.has_session(&user), |application| {
                    grant.is_valid(&user, application, &self.backend.settings, now)
                })
            });
            if ended.is_empty() {
                return Ok(());
            }
            self.queue_logouts(&mut tx, id, &ended, &applications)?;
            save(&mut tx, id, &valid)?;
            if tx.commit().await? {
                return Ok(());
            }
        }
    }

    /// Removes the invalid grants of all accounts. A failure for one account is only logged.
    pub async fn sweep(&self) -> Result<(), InternalError> {
        for slot in self.backend.store.slots(tables::GRANTS, self.backend.now()).await? {
            if let Some(id) = tables::owner_of_grants(&slot) {
                metrics::best_effort("grant sweep", self.end_invalid(id).await);
            }
        }
        Ok(())
    }

    /// Returns the applications of the grants, without those that are unknown or corrupt.
    async fn applications_of(&self, grants: &[Grant]) -> Result<Applications, InternalError> {
        let client_ids: BTreeSet<String> = grants.iter().map(|grant| grant.client_id.clone()).collect();
        let mut applications = Applications::new();
        for client_id in client_ids {
            if let Some(application) = InternalError::skip_unreadable(self.registry.find(&client_id).await)? {
                applications.insert(client_id, application);
            }
        }
        Ok(applications)
    }

    fn queue_logouts(
        &self,
        tx: &mut Transaction<'_>,
        account: UserId,
        ended: &[Grant],
        applications: &Applications,
    ) -> Result<(), InternalError> {
        let sessions = ended.iter().filter(|grant| grant.is_redeemed()).map(|grant| (&grant.client_id, grant.sid()));
        for (client_id, sid) in sessions.collect::<BTreeSet<_>>() {
            if applications.get(client_id).is_none_or(|it| it.settings.backchannel_logout_uri.is_some()) {
                self.logouts.enqueue(tx, &LogoutJob { client_id: client_id.clone(), account, sid })?;
            }
        }
        Ok(())
    }
}

fn is_same_sign_in(a: &Grant, b: &Grant) -> bool {
    (&a.client_id, a.session, a.epoch) == (&b.client_id, b.session, b.epoch)
}

/// Splits grants into those that are kept, in the order of their last use, and the least recently used beyond the limits.
fn apply_limits(mut grants: Vec<Grant>) -> (Vec<Grant>, Vec<Grant>) {
    grants.sort_by_key(|grant| grant.last_exchange.map_or(grant.code.expires_at, |exchange| exchange.at));
    let mut kept = Vec::<Grant>::new();
    let mut evicted = Vec::new();
    for grant in grants.into_iter().rev() {
        let peers = || kept.iter().filter(|other| other.is_redeemed() == grant.is_redeemed());
        let has_room = if grant.is_redeemed() {
            let of_session = peers().filter(|other| is_same_sign_in(&grant, other));
            peers().count() < MAX_PER_ACCOUNT && of_session.count() < MAX_PER_SIGN_IN
        } else {
            peers().count() < MAX_UNREDEEMED
        };
        if has_room { &mut kept } else { &mut evicted }.push(grant);
    }
    kept.reverse();
    (kept, evicted)
}

/// Puts the grants, or deletes their record if there are none.
fn save(tx: &mut Transaction<'_>, id: UserId, grants: &Vec<Grant>) -> Result<(), InternalError> {
    let key = tables::grants(id);
    match grants.iter().map(Grant::ends_at).max() {
        Some(expires_at) => tx.put(&key, grants, Some(expires_at))?,
        None => tx.delete(&key),
    }
    Ok(())
}
