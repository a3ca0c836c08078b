//! Records which sets of shares have been replaced ("retired"). Requests, drills and stored shares all look here, so
//! that one write ends everything that belongs to a set.

use std::time::Duration;

use itertools::Itertools as _;
use postern_core::engine::InternalError;
use postern_core::model::{Network, QuorumId};
use postern_core::port::Expect;
use postern_identity::audit::Action;

use super::Quorum;
use super::audit::AuditFacts;
use crate::error::{QuorumRefusal, Result};
use crate::records::Session;
use crate::share::Group;
use crate::tables;

/// A session takes a lock before it revokes old shares. The lock expires after this time, in case the server crashes
/// while holding it.
const CLAIM_LIFETIME: Duration = Duration::from_mins(1);

impl Quorum {
    /// Returns the ID of the quorum session that replaced a [set of shares](Group::set_id), or `None` if they are still
    /// valid.
    pub(super) async fn retired_by(&self, set: QuorumId) -> Result<Option<QuorumId>, InternalError> {
        self.backend.get(&tables::retired(set)).await
    }

    pub(super) async fn check_not_retired(&self, set: QuorumId) -> Result<()> {
        if self.retired_by(set).await?.is_some() { Err(QuorumRefusal::Retired.into()) } else { Ok(()) }
    }

    /// Returns whether shares are retired, if the portal knows only their prefix and their public drill keys.
    ///
    /// Anybody can imitate a prefix, and a custodian can build a set of their own around their share. So the shares
    /// count as retired only if `threshold` of them have approved a replacement.
    pub(super) async fn are_keys_retired(
        &self,
        prefix: &str,
        threshold: u8,
        keys: &[String],
    ) -> Result<bool, InternalError> {
        let keys: Vec<_> = keys.iter().unique().map(|key| tables::set_of_drill_key(prefix, key)).collect();
        let approvals = self.backend.records.load_each(&keys, self.now()).await?.into_iter().flatten().counts();
        let mut retired = 0;
        for (set, count) in approvals {
            retired += self.retired_by(set).await?.map_or(0, |_| count);
        }
        Ok(retired >= threshold.into())
    }

    /// Prepares [`Self::are_keys_retired`]. This has no effect until the shares are retired.
    pub(super) async fn link_drill_keys(&self, group: &Group, keys: &[String]) -> Result<()> {
        for key in keys {
            let link = tables::set_of_drill_key(&group.prefix(), key);
            // A key stays retired. Otherwise its custodian could revive the drills with a set of their own.
            if !self.are_keys_retired(&group.prefix(), 1, std::slice::from_ref(key)).await? {
                self.backend.records.put(&link, &group.set_id(), None, self.now()).await?;
            }
        }
        Ok(())
    }

    /// Retires the shares of session `id`, unless another session has done so or is about to.
    pub(super) async fn retire(&self, id: &QuorumId, network: Network, session: &Session) -> Result<()> {
        let set = session.group.set_id();
        if self.retired_by(set).await?.is_none() && self.claim_retirement(&session.group, id).await? {
            self.record(Action::QuorumRedealt, network, AuditFacts::of(session)).await?;
            let key = tables::retired(set);
            self.backend.records.write(&key, Expect::Absent, id, None, self.now()).await?.ignore_conflict();
        }
        Ok(())
    }

    /// Tries to take the lock for revoking the shares in `group`. Returns whether session `id` now holds the lock.
    ///
    /// Two sessions may race to revoke the same shares, and only the winner should write an audit event. This needs a
    /// lock, because on Redis Cluster one transaction cannot write both the audit event and the revocation.
    pub(super) async fn claim_retirement(&self, group: &Group, id: &QuorumId) -> Result<bool> {
        let key = tables::redeal_claim(group);
        let expires_at = self.backend.time_bounds().latest + CLAIM_LIFETIME;
        self.backend.records.write(&key, Expect::Absent, id, Some(expires_at), self.now()).await?.ignore_conflict();

        Ok(self.backend.get(&key).await? == Some(*id))
    }
}
