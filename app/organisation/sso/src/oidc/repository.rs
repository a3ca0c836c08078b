//! Stores each grant in its own record, maintains each account's index of its grants, and deletes grants that have
//! ended.
//!
//! Revocation does not depend on that deletion, because every use of a grant checks it against the account.

#![expect(clippy::disallowed_fields, reason = "a repository")]

use std::collections::BTreeSet;
use std::sync::Arc;

use postern_applications::{Catalog, OpenIdApplication, Registry};
use postern_core::engine::{InternalError, Transaction};
use postern_core::model::{FactorId, GrantId, SessionHandle, TimeBounds, User, UserId};
use postern_core::port::{Expect, MAX_COMMIT_SIZE, Revision};
use postern_identity::IdentityServices;
use postern_identity::accounts::{self, RecordCache};

use super::grant::{Grant, MAX_LIFETIME};
use super::logout::LogoutQueue;
use super::tables::{self, LogoutJob};

/// The maximum number of grants of one account. It is low enough for a single commit to delete them all and queue their
/// logouts.
const MAX_PER_ACCOUNT: usize = 300;
const MAX_PER_DEVICE: usize = 100;
/// The maximum number of grants for one application on one device, where the application may be open in several tabs.
const MAX_PER_APPLICATION: usize = 20;
/// Once an account's index holds this many client ids, the ids of removed applications are dropped from it.
const MAX_CLIENT_IDS: usize = 1_000;

/// A grant and its account, as they were read together.
pub(super) struct LoadedGrant {
    pub user: User,
    pub user_revision: Revision,
    pub grant: Arc<Grant>,
    pub revision: Revision,
}

pub(super) struct GrantRepository {
    identity: IdentityServices,
    registry: Registry,
    logouts: LogoutQueue,
    cache: RecordCache<Arc<Grant>>,
}

impl GrantRepository {
    pub fn new(identity: &IdentityServices, registry: Registry, logouts: LogoutQueue) -> Self {
        Self { identity: identity.clone(), registry, logouts, cache: RecordCache::default() }
    }

    /// Loads a grant and its account in one round trip. Returns `None` if either is missing.
    pub async fn load(&self, account: UserId, id: GrantId) -> Result<Option<LoadedGrant>, InternalError> {
        let user_key = accounts::tables::user(account);
        let key = tables::grant(account, id);
        let keys = [user_key.untyped(), key.untyped()];
        let mut records = self.identity.backend.store.load_each(&keys, self.identity.now()).await?.into_iter();
        let (Some(Some(user)), Some(Some(grant))) = (records.next(), records.next()) else { return Ok(None) };
        let open = |ciphertext: &[u8]| self.identity.backend.records.open(&key, ciphertext).map(Arc::new);
        Ok(Some(LoadedGrant {
            user: self.identity.repository.decrypt(&user_key, user.value)?,
            user_revision: user.revision,
            grant: self.cache.get_or_open(&key, grant.value, open)?,
            revision: grant.revision,
        }))
    }

    /// Returns an account's redeemed grants, for the application `client_id` or for all applications. The list can
    /// include grants that are no longer valid.
    pub async fn list(&self, account: UserId, client_id: Option<&str>) -> Result<Vec<Grant>, InternalError> {
        let ids = self.identity.repository.grant_index(account).await?.select(None, client_id);
        let (grants, _) = self.load_each(account, &ids).await?;
        Ok(grants)
    }

    /// Loads grants and their revisions. Those that have certainly expired are left out, and so are corrupt ones, which
    /// are logged.
    async fn load_each(&self, account: UserId, ids: &[GrantId]) -> Result<(Vec<Grant>, Vec<Revision>), InternalError> {
        if ids.is_empty() {
            return Ok((Vec::new(), Vec::new()));
        }
        let keys: Vec<_> = ids.iter().map(|id| tables::grant(account, *id)).collect();
        let grants = self
            .identity
            .backend
            .records
            .load_each_readable(&keys, self.identity.backend.time_bounds().earliest)
            .await?;
        Ok(grants.into_iter().flatten().unzip())
    }

    /// Adds a write of `grant` to a transaction, on condition that its stored record matches `expect`.
    pub fn put(tx: &mut Transaction<'_>, account: UserId, grant: &Grant, expect: Expect) -> Result<(), InternalError> {
        let key = tables::grant(account, grant.id);
        tx.expect(&key, expect);
        tx.put(&key, grant, grant.kept_until())
    }

    /// Applies `change` to a grant, and retries after a conflict. Writes nothing if the grant does not exist or is
    /// unchanged.
    pub async fn update(
        &self,
        account: UserId,
        id: GrantId,
        change: impl Fn(&mut Grant) + Sync,
    ) -> Result<(), InternalError> {
        // Use the earliest possible time, so that a revocation also reaches a grant that only looks expired because the
        // clock has jumped ahead.
        let tx = Transaction::new(&self.identity.backend.records, self.identity.backend.time_bounds().earliest);
        tx.run(async |tx| {
            let Some(stored) = tx.get(&tables::grant(account, id)).await? else { return tx.rollback_with(()) };
            let mut grant = stored.clone();
            change(&mut grant);
            if grant == stored {
                return tx.rollback_with(());
            }
            tx.put(&tables::grant(account, id), &grant, grant.kept_until())?;
            Ok(())
        })
        .await
    }

    /// Adds a grant whose code is being redeemed to the account's index. If that would exceed a limit on the number of
    /// grants, another grant is ended to make room.
    pub async fn register(&self, tx: &mut Transaction<'_>, account: UserId, new: &Grant) -> Result<(), InternalError> {
        let key = accounts::tables::grant_index(account);
        let mut index = tx.get(&key).await?.unwrap_or_default();

        let device = Some(new.device());
        for (limit, device, client_id) in [
            (MAX_PER_APPLICATION, device, Some(new.client_id.as_str())),
            (MAX_PER_DEVICE, device, None),
            (MAX_PER_ACCOUNT, None, None),
        ] {
            let ids = index.select(device, client_id);
            if ids.len() >= limit {
                let kept = self.evict(tx, account, &ids, limit - 1, new).await?;
                index.retain(|id| kept.contains(id) || !ids.contains(id));
            }
        }

        if index.client_ids.len() >= MAX_CLIENT_IDS && !index.client_ids.contains(&new.client_id) {
            let catalog = self.registry.current().await?;
            index.client_ids.retain(|id| known_client(&catalog, id).is_some());
        }

        index.insert(new.device(), &new.client_id, new.id);
        tx.put(&key, &index, None)
    }

    /// Makes room by ending grants in `ids` until only `room` are left, and returns the ids of those that are left.
    /// Grants without a working token are ended first, and then the least recently used.
    async fn evict(
        &self,
        tx: &mut Transaction<'_>,
        account: UserId,
        ids: &[GrantId],
        room: usize,
        new: &Grant,
    ) -> Result<Vec<GrantId>, InternalError> {
        let now = tx.now;
        let (mut grants, _) = self.load_each(account, ids).await?;
        let catalog = self.registry.current().await?;
        grants.sort_by_cached_key(|grant| {
            let can_refresh = known_client(&catalog, &grant.client_id).is_some_and(|it| grant.can_refresh(&it, now));
            (can_refresh || grant.access_tokens.iter().any(|token| token.is_live(now)), grant.last_used_at())
        });
        let (evicted, kept) = grants.split_at(grants.len().saturating_sub(room));
        // Send a back-channel logout for an evicted grant, unless a remaining grant has the same `sid`. Without a grant
        // for that `sid`, Postern could not end the application's session later.
        let heirs: Vec<_> = kept.iter().chain([new]).collect();
        self.delete(tx, account, evicted, &heirs, &catalog)?;
        Ok(kept.iter().map(|grant| grant.id).collect())
    }

    /// Deletes grants. The same commit queues their back-channel logouts.
    pub async fn end(&self, account: UserId, grants: &[Grant]) -> Result<(), InternalError> {
        if grants.is_empty() {
            return Ok(());
        }

        let key = accounts::tables::grant_index(account);
        let catalog = self.registry.current().await?;
        self.identity
            .backend
            .transact(async |tx| {
                let Some(mut index) = tx.get(&key).await? else { return tx.rollback_with(()) };
                index.retain(|id| grants.iter().all(|grant| grant.id != *id));
                tx.put(&key, &index, None)?;
                self.delete(tx, account, grants, &[], &catalog)?;
                Ok(())
            })
            .await
    }

    /// Deletes an account's grants that are no longer valid. The same commit queues their back-channel logouts, and
    /// clears the account's list of signed-out devices, which is then no longer needed.
    ///
    /// `new_proofs` lists factors that sessions have just verified. Each factor is first added to the grants of its
    /// session.
    pub async fn end_invalid(
        &self,
        account: UserId,
        new_proofs: &[(SessionHandle, FactorId)],
    ) -> Result<(), InternalError> {
        let key = accounts::tables::grant_index(account);
        let mut tx = self.identity.backend.begin();
        let now = tx.now;

        loop {
            let stored = tx.get(&key).await?.unwrap_or_default();
            let (grants, revisions) = self.load_each(account, &stored.select(None, None)).await?;
            // The account is read last, so that it is at least as new as every grant.
            let (mut user, user_revision) = match self.identity.repository.load(account, now).await? {
                Some((user, revision)) => (user, Expect::Revision(revision)),
                None => (User::default(), Expect::Absent),
            };
            // Read the catalog afresh, because a grant may have been issued under settings that this instance has not
            // seen yet.
            let catalog = self.registry.refresh().await?;

            // Check expiry against the time from before the grants were read. A grant that seems to have expired after
            // that time may have been refreshed by a concurrent request.
            let time = TimeBounds { earliest: tx.time_bounds().earliest, ..self.identity.backend.time_bounds() };
            // If a clock that was ahead recorded the last email code, that time will be corrected later. Apply the
            // correction to a copy now, so that the wrong time does not end a grant.
            let mut corrected = user.clone();
            corrected.correct_email_code_time(time.latest);

            let mut has_changes = false;
            let mut valid = Vec::new();
            let mut ended = Vec::new();
            for (loaded, revision) in grants.into_iter().zip(revisions) {
                let mut grant = loaded.clone();
                grant.add_factors(new_proofs.iter().filter(|it| it.0 == loaded.session).map(|it| it.1));
                if let Some(application) = known_client(&catalog, &grant.client_id) {
                    grant.reconcile(&application, time);

                    // If the grant is still valid, move it to the application's current epoch (version of its
                    // settings). If it stayed in its old epoch, later checks would keep applying stricter settings that
                    // the application no longer has.
                    if catalog.registration(&application.id).is_none()
                        && grant.application_epoch != application.epoch()
                        && (grant.refresh_token.is_none() || grant.can_refresh(&application, time.now))
                        && grant.is_valid(account, &corrected, &catalog, &self.identity.backend.settings, time.now)?
                    {
                        grant.application_epoch = application.epoch();
                    }
                }

                let is_valid = self.may_be_valid(&grant, account, &corrected, &catalog, time)?;
                if is_valid && grant != loaded && loaded.is_kept(now) {
                    Self::put(&mut tx, account, &grant, Expect::Revision(revision))?;
                    has_changes = true;
                }
                if is_valid {
                    valid.push(grant);
                } else {
                    ended.push(grant);
                }
            }

            self.delete(&mut tx, account, &ended, &[], &catalog)?;
            let mut index = stored.clone();
            index.retain(|id| valid.iter().any(|grant| grant.id == *id));
            if index != stored {
                tx.put(&key, &index, None)?;
                has_changes = true;
            }
            if let Some(owner) = user.account.as_mut().filter(|owner| !owner.organisation.signed_out_devices.is_empty())
            {
                owner.organisation.signed_out_devices.clear();
                tx.expect(&accounts::tables::user(account), user_revision);
                self.identity
                    .editor
                    .save_without_refusal(&mut tx, self.identity.editor.edit_of(account, user, now))
                    .await?;
                has_changes = true;
            }

            if !has_changes || tx.commit().await?.is_done() {
                return Ok(());
            }
        }
    }

    /// Returns whether a grant might still be valid. It returns `false` only if that is certain, allowing for an
    /// inaccurate clock and for other instances that have a different configuration.
    fn may_be_valid(
        &self,
        grant: &Grant,
        account: UserId,
        user: &User,
        catalog: &Catalog,
        time: TimeBounds,
    ) -> Result<bool, InternalError> {
        // Do not end a grant just because this process does not know its application, which may be in another
        // instance's configuration file.
        let is_unknown = known_client(catalog, &grant.client_id).is_none();
        if is_unknown || catalog.valid_from > Some(time.earliest) {
            let is_recent = |at| grant.is_proved_within(MAX_LIFETIME, at);
            return Ok(grant.is_upheld(user) && (is_recent(time.earliest) || is_recent(time.latest)));
        }

        let is_valid_at = |at| grant.is_valid(account, user, catalog, &self.identity.backend.settings, at);
        Ok(is_valid_at(time.earliest)? || is_valid_at(time.latest)?)
    }

    /// Deletes the invalid grants of all accounts. Skips corrupt records, and returns the first other failure only
    /// after it has tried every account.
    pub async fn sweep(&self) -> Result<(), InternalError> {
        let mut result = Ok(());
        for slot in self.identity.backend.slots(accounts::tables::GRANT_INDEX).await? {
            if let Some(id) = accounts::tables::owner_of_slot(&slot) {
                let ended = InternalError::skip_unreadable(self.end_invalid(id, &[]).await);
                result = result.and(ended);
            }
        }
        result
    }

    /// Queues a logout without a `sid` for every application that the account has ever signed in to. If the account has
    /// been deleted, also deletes its index of grants.
    pub async fn log_out_everywhere(&self, account: UserId) -> Result<(), InternalError> {
        let client_ids = self.identity.repository.grant_index(account).await?.client_ids;
        let catalog = self.registry.refresh().await?;
        let client_ids = client_ids.into_iter().filter(|client_id| takes_logouts(&catalog, client_id));
        let jobs: Vec<_> = client_ids.map(|client_id| LogoutJob { client_id, account, sid: None }).collect();
        for chunk in jobs.chunks(MAX_COMMIT_SIZE) {
            let mut tx = self.identity.backend.begin();
            chunk.iter().try_for_each(|job| self.logouts.enqueue(&mut tx, job))?;
            tx.commit_once().await?;
        }
        if self.identity.repository.load(account, self.identity.now()).await?.is_none() {
            self.identity.backend.remove(&accounts::tables::grant_index(account)).await?;
        }
        Ok(())
    }

    /// Deletes the `ended` grants, and queues a back-channel logout for each of their sign-ins. A sign-in gets no
    /// logout if one of the remaining grants in `heirs` has the same application and `sid`.
    fn delete(
        &self,
        tx: &mut Transaction<'_>,
        account: UserId,
        ended: &[Grant],
        heirs: &[&Grant],
        catalog: &Catalog,
    ) -> Result<(), InternalError> {
        let mut sign_ins = BTreeSet::new();
        for grant in ended {
            tx.delete(&tables::grant(account, grant.id));
            sign_ins.insert((grant.client_id.clone(), grant.sid()));
        }
        for grant in heirs {
            sign_ins.remove(&(grant.client_id.clone(), grant.sid()));
        }
        for (client_id, sid) in sign_ins {
            if takes_logouts(catalog, &client_id) {
                self.logouts.enqueue(tx, &LogoutJob { client_id, account, sid: Some(sid) })?;
            }
        }
        Ok(())
    }
}

/// Returns the application with this client id, or `None` if it is unknown or its record is corrupt.
pub(super) fn known_client(catalog: &Catalog, client_id: &str) -> Option<Arc<OpenIdApplication>> {
    catalog.client(client_id).ok().flatten()
}

/// Returns whether to queue back-channel logouts for an application. An unknown application counts as accepting them,
/// because it may be in another instance's configuration file.
fn takes_logouts(catalog: &Catalog, client_id: &str) -> bool {
    known_client(catalog, client_id).is_none_or(|application| application.connection.backchannel_logout_uri.is_some())
}
