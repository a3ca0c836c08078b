//! Replaces the shares of a secret (a "redeal"): splits the same secret into new shares, and revokes the old ones. The
//! new shares are stored before the old ones are revoked, so an interrupted request is safe to retry.

use std::sync::Arc;

use postern_core::engine::InternalError;
use postern_core::model::{Network, QuorumId, Secret};
use postern_core::port::{WorkOrder, WorkPriority};

use super::limits::{REQUEST_FORM_LIMIT, SHARE_SUBMISSION_LIMIT};
use super::quota::Allowance;
use super::{NewQuorumSession, Quorum, QuorumSessionRequest};
use crate::deal::{ShareSet, create_shares, validate_threshold};
use crate::drill::DrillKey;
use crate::error::{QuorumRefusal, Result};
use crate::recipient::{normalize_key, parse_recipients};
use crate::records::{NewCustodian, Redeal};
use crate::share::Share;
use crate::tables;

/// A request to split the same secret into new shares, which replace the current ones.
#[derive(Clone, Debug)]
pub struct RedealRequest<'a> {
    /// The parameters that every quorum session needs, such as the requester's own share.
    pub session: QuorumSessionRequest<'a>,
    /// The number of new shares required to reconstruct the secret.
    pub threshold: u64,
    /// The new custodians' names, in the order of `recipients`. Names at the end of the list may be omitted.
    pub names: Vec<String>,
    /// The public keys (`age` or SSH) to encrypt the new shares with, one per new custodian.
    pub recipients: Vec<String>,
}

impl Quorum {
    /// Starts a session that asks the current custodians to approve splitting the secret among new custodians.
    ///
    /// # Errors
    ///
    /// Fails if the threshold is invalid, or a recipient is invalid or missing. See also [`Self::begin_session`].
    pub async fn begin_redeal(&self, network: Network, request: RedealRequest<'_>) -> Result<NewQuorumSession> {
        self.check_network_limit(&REQUEST_FORM_LIMIT, network).await?;
        let RedealRequest { session, threshold, names, recipients } = request;
        if recipients.is_empty() || recipients.len() < names.len() {
            return Err(QuorumRefusal::MissingRecipient.into());
        }
        parse_recipients(&recipients, recipients.len())?;
        self.check_size(recipients.len())?;
        let (threshold, _) = validate_threshold(threshold, recipients.len())?;

        let mut names = names.into_iter();
        let custodian =
            |key: &String| NewCustodian { name: names.next().unwrap_or_default(), recipient: normalize_key(key) };
        let custodians = recipients.iter().map(custodian).collect();
        self.begin(network, session, Some(Redeal { threshold, custodians, new_shares: None })).await
    }

    /// Checks that the requester can now replace the shares, which requires that enough custodians have approved. Also
    /// succeeds if [`Self::redeal`] was interrupted after creating the new shares, so that it can be run again.
    pub(crate) async fn check_redeal(&self, id: &QuorumId, network: Network, private_key: &str) -> Result<()> {
        let session = self.find(id).await?;
        if session.has_new_shares() {
            return self.authorize(id, &session, network, private_key).await.map(drop);
        }
        self.recover_secret(id, network, private_key, true).await.map(drop)
    }

    /// Creates the new shares and revokes the old ones. Idempotent.
    ///
    /// # Errors
    ///
    /// Fails for the same reasons as [`Self::code`], if another session has replaced the shares first,
    /// or if the storage is full.
    pub async fn redeal(&self, id: &QuorumId, network: Network, private_key: &str) -> Result<()> {
        let session = self.find(id).await?;
        self.authorize(id, &session, network, private_key).await?;
        let new_shares = match session.redeal.ok_or(QuorumRefusal::NoSession)? {
            Redeal { new_shares: Some(stored), .. } => stored,
            redeal => self.create_new_shares(id, network, private_key, redeal).await?,
        };

        // Take the lock first. A session with new shares never expires, so the loser of a race must not store any.
        if !self.claim_retirement(&session.group, id).await? {
            return Err(QuorumRefusal::Retired.into());
        }
        let session = self
            .update_session(id, |session| {
                session.store_new_shares(&new_shares);
                Ok(session.clone())
            })
            .await?;

        self.retire(id, network, &session).await?;
        if self.retired_by(session.group.set_id()).await? != Some(*id) {
            return Err(QuorumRefusal::Retired.into());
        }
        // The record now stays for good, and only the audit event needed to know who asked and why.
        self.update_session(id, |session| {
            session.requester = None;
            session.reason.clear();
            Ok(())
        })
        .await
    }

    /// Splits the secret again, and prepares the store for the result.
    async fn create_new_shares(
        &self,
        id: &QuorumId,
        network: Network,
        private_key: &str,
        redeal: Redeal,
    ) -> Result<ShareSet> {
        let secret = self.recover_secret(id, network, private_key, true).await?;
        let mut session = self.find(id).await?;
        let identity = self.authorize(id, &session, network, private_key).await?;

        let entropy = Arc::clone(&self.backend.entropy);
        let keys: Vec<_> = redeal.custodians.into_iter().map(|custodian| custodian.recipient).collect();
        let threshold_and_size = validate_threshold(redeal.threshold.into(), keys.len())?;
        let split = move || -> Result<_> {
            let new_shares = create_shares(&secret, threshold_and_size, &session.group.purpose, &keys, &*entropy)?;
            let old_keys = session.drill_keys(&identity)?;
            session.store_new_shares(&new_shares);
            Ok((session, old_keys, new_shares))
        };
        let order = WorkOrder::new(WorkPriority::Creation, network);
        let (session, old_keys, new_shares) = self.backend.blocking_pool.execute(order, split).await??;

        let allowance = if session.requester.is_some() { Allowance::AccountsShares } else { Allowance::VisitorsShares };
        self.reserve(&tables::session(id), &session, allowance).await?;
        self.link_drill_keys(&session.group, &old_keys).await?;
        Ok(new_shares)
    }

    /// Deletes the stored copy of a new share. Its owner enters the decrypted share, which proves that they have saved
    /// it: the former custodians know the link too, and must not be able to destroy the new shares.
    ///
    /// The session is deleted with its last share. Once its shares have been replaced in turn, `share` is ignored and
    /// all of them are deleted.
    ///
    /// # Errors
    ///
    /// Fails if the session has no new shares, `share` is not one of them, or the network is rate limited.
    pub async fn remove_new_share(&self, id: &QuorumId, network: Network, share: &str) -> Result<()> {
        self.check_network_limit(&SHARE_SUBMISSION_LIMIT, network).await?;
        let now = self.now();
        let key = tables::session(id);
        let mut update = self.backend.records.update(&key, now);
        loop {
            let mut session = self.require_session(id, update.load().await?, now).await?;
            let Some(Redeal { threshold, new_shares: Some(set), .. }) = &mut session.redeal else {
                return Err(QuorumRefusal::NoSession.into());
            };
            if self.are_retired(set, *threshold).await? {
                set.shares.clear();
            } else {
                let own = DrillKey::from_share(&share.parse::<Share>().map_err(QuorumRefusal::from)?).public_key();
                let position = set.public_keys.iter().position(|key| *key == own);
                set.shares[position.ok_or(QuorumRefusal::UnknownShare)?] = Secret::default();
            }

            let is_done = if set.shares.iter().all(|share| share.expose().is_empty()) {
                update.delete().await?.is_done()
            } else {
                update.write(&session, None).await?.is_done()
            };
            if is_done {
                return Ok(());
            }
        }
    }

    /// Returns whether the new shares of a replacement have been replaced in turn.
    pub(crate) async fn are_retired(&self, set: &ShareSet, threshold: u8) -> Result<bool, InternalError> {
        self.are_keys_retired(&set.prefix, threshold, &set.public_keys).await
    }
}
