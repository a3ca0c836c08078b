//! Stores the grants of an account in one record, and ends those that a change to the account has invalidated.
//!
//! Revocation does not depend on that record: every use of a grant checks it against the account.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use async_trait::async_trait;
use postern_core::engine::{InternalError, Update};
use postern_core::metrics;
use postern_core::model::{User, UserId};
use postern_core::port::{Key, SideEffects};

use super::grant::Grant;
use super::logout::LogoutQueue;
use super::registry::Registry;
use crate::backend::Backend;
use crate::users::{AccountFollower, RecordCache, UserRepository, keys};

const KEY_NAME: &str = "oidc-grants";

const MAX_PER_ACCOUNT: usize = 100;
/// The limit for one application in one session, which may have several tabs.
const MAX_PER_SIGN_IN: usize = 5;
/// Any site can make a browser ask for codes, so these are limited separately and never displace a redeemed grant.
const MAX_UNREDEEMED: usize = 20;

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
        let keys = [keys::user(id), key(id)];
        let mut records = self.backend.store.load_each(&keys, self.backend.now()).await?.into_iter();
        let (Some(Some(user)), Some(Some(record))) = (records.next(), records.next()) else { return Ok(None) };
        let user = self.repository.decrypt(&keys[0], user.value)?;
        if let Some(grants) = self.cache.get(&keys[1], &record.value) {
            return Ok(Some((user, grants)));
        }
        let grants = self.backend.records.open::<Vec<Grant>>(&keys[1], &record.value)?.into();
        self.cache.insert(&keys[1], record.value, &grants);
        Ok(Some((user, grants)))
    }

    /// Applies `change` to the grants of an account by compare-and-set. Writes nothing if it leaves them unchanged.
    pub async fn update<T>(
        &self,
        id: UserId,
        mut change: impl FnMut(&mut Vec<Grant>, &User) -> T,
    ) -> Result<T, InternalError> {
        let key = key(id);
        let now = self.backend.now();
        let mut update = self.backend.records.update(&key, now);
        loop {
            let stored = self.load_for(&mut update).await?;
            let mut grants = stored.clone();
            let outcome = change(&mut grants, &self.repository.load_or_default(id, now).await?);
            if grants == stored {
                return Ok(outcome);
            }
            let (kept, mut evicted) = apply_limits(grants);
            // Without its last grant, an application's session could not be ended later.
            evicted.retain(|grant| !kept.iter().any(|other| other.is_redeemed() && is_same_sign_in(grant, other)));
            self.queue_logouts(id, &evicted).await?;
            if save(&update, kept).await? {
                return Ok(outcome);
            }
        }
    }

    async fn load_for(&self, update: &mut Update<'_>) -> Result<Vec<Grant>, InternalError> {
        let mut grants: Vec<Grant> = update.load().await?.unwrap_or_default();
        grants.retain(|grant| self.backend.now() < grant.ends_at());
        Ok(grants)
    }

    /// Removes the grants that are no longer valid. Their back-channel logouts are queued first, so that a crash can
    /// repeat a logout but not lose it.
    async fn end_invalid(&self, id: UserId) -> Result<(), InternalError> {
        let key = key(id);
        let now = self.backend.now();
        let mut update = self.backend.records.update(&key, now);
        loop {
            let grants = self.load_for(&mut update).await?;
            if grants.is_empty() {
                return Ok(());
            }
            // The account is read second, so that it has the session of every grant that was read.
            let user = self.repository.load_or_default(id, now).await?;
            let mut applications = BTreeMap::new();
            for client_id in grants.iter().map(|grant| grant.client_id.clone()).collect::<BTreeSet<_>>() {
                let application = InternalError::skip_unreadable(self.registry.find(&client_id).await)?;
                applications.extend(application.map(|application| (client_id, application)));
            }
            // An application that this process does not know may be in the configuration file of another.
            let (valid, ended): (Vec<_>, Vec<_>) = grants.into_iter().partition(|grant| {
                applications.get(&grant.client_id).map_or(grant.has_session(&user), |application| {
                    grant.is_valid(&user, application, &self.backend.settings, now)
                })
            });
            if ended.is_empty() {
                return Ok(());
            }
            self.queue_logouts(id, &ended).await?;
            if save(&update, valid).await? {
                return Ok(());
            }
        }
    }

    /// Removes the invalid grants of all accounts. A failure for one account is only logged.
    pub async fn sweep(&self) -> Result<(), InternalError> {
        for slot in self.backend.store.slots(KEY_NAME, self.backend.now()).await? {
            if let Ok(id) = slot.parse() {
                metrics::best_effort("grant sweep", self.end_invalid(id).await);
            }
        }
        Ok(())
    }

    async fn queue_logouts(&self, id: UserId, ended: &[Grant]) -> Result<(), InternalError> {
        let sessions = ended.iter().filter(|grant| grant.is_redeemed()).map(|grant| (&grant.client_id, grant.sid()));
        for (client_id, sid) in sessions.collect::<BTreeSet<_>>() {
            let application = InternalError::skip_unreadable(self.registry.find(client_id).await)?;
            if application.is_none_or(|it| it.settings.backchannel_logout_uri.is_some()) {
                self.logouts.enqueue(client_id, id, sid).await?;
            }
        }
        Ok(())
    }
}

#[async_trait]
impl AccountFollower for Grants {
    async fn on_account_changed(&self, id: UserId) -> Result<(), InternalError> {
        InternalError::skip_unreadable(self.end_invalid(id).await.map(Some)).map(drop)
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

/// Writes the grants, or deletes the record if there are none. Returns `false` on a conflict.
async fn save(update: &Update<'_>, grants: Vec<Grant>) -> Result<bool, InternalError> {
    match grants.iter().map(Grant::ends_at).max() {
        Some(expires_at) => Ok(update.write(&grants, Some(expires_at), SideEffects::default()).await?.is_some()),
        None => update.delete().await,
    }
}

fn key(id: UserId) -> Key {
    Key::new(id, KEY_NAME)
}
