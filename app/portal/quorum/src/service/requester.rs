//! What only the requester can do, with the session's private key: get codes, and end the session.

use age::x25519::Identity;
use postern_core::factor::shared_secret::SharedSecret;
use postern_core::model::{Network, QuorumId, Secret};
use postern_core::port::{WorkOrder, WorkPriority};
use postern_identity::audit::Action;

use super::Quorum;
use super::audit::AuditFacts;
use crate::error::{QuorumRefusal, Result};
use crate::participant::{Access, Participant};
use crate::records::Session;
use crate::tables;

/// A TOTP code generated from the reconstructed secret.
#[derive(Debug)]
pub struct Code {
    pub digits: Secret<String>,
    /// Seconds until the code expires.
    pub expires_in: u64,
    /// The TOTP period in seconds.
    pub period: u64,
}

impl Quorum {
    /// Returns the current TOTP code if enough custodians have approved. Decrypts and verifies pending shares first.
    ///
    /// # Errors
    ///
    /// Fails if the session has ended, the key is wrong, the requester has signed out, too few shares are genuine,
    /// or a rate limit is reached.
    pub async fn code(&self, id: &QuorumId, network: Network, private_key: &str) -> Result<Code> {
        let secret = self.recover_secret(id, network, private_key, false).await?;
        // Read the clock only now, because the reconstruction may have waited for a worker thread.
        let (digits, expires_in) = secret.code(self.now());
        Ok(Code { digits, expires_in, period: secret.period.into() })
    }

    /// Authenticates the requester and reconstructs the secret from the submitted shares.
    pub(super) async fn recover_secret(
        &self,
        id: &QuorumId,
        network: Network,
        private_key: &str,
        is_redeal: bool,
    ) -> Result<SharedSecret> {
        let now = self.now();
        let key = tables::session(id);
        // The loop repeats after a write conflict, but the request must count towards the rate limits only once.
        let mut is_counted = false;
        let mut is_audited = false;
        let mut update = self.backend.records.update(&key, now);

        loop {
            let mut session = self.require_session(id, update.load().await?, now).await?;
            let identity = self.authorize(id, &session, network, private_key).await?;
            if session.redeal.is_some() != is_redeal {
                return Err(QuorumRefusal::ReplacesShares.into());
            }
            // Count a request towards the rate limits only if it can get the secret. The requester's page reloads
            // whenever somebody submits a share, so if every request counted, anybody with the link could use up the
            // requester's limits.
            if session.is_reconstructed() && !std::mem::replace(&mut is_counted, true) {
                self.check_code_limits(id, network).await?;
            }
            if let Some(refusal) = session.known_refusal() {
                return Err(refusal.into());
            }

            let recover = move || {
                let before = session.search_state();
                let secret = session.decrypt_waiting(&identity).and_then(|()| session.recover_secret(&identity));
                let changed = session.search_state() != before;
                (session, secret, changed)
            };
            let order = WorkOrder::new(WorkPriority::Creation, network).for_subject(format!("quorum {id}"));
            let (mut session, secret, mut changed) = self.backend.blocking_pool.execute(order, recover).await?;

            if secret.is_ok() && !std::mem::replace(&mut is_counted, true) {
                self.check_code_limits(id, network).await?;
            }

            // An open page fetches each new code, which would flood the audit log. So record only the first code, and
            // the first code after the requester's IP network has changed.
            let source = Some(self.hash_network(id, network));
            if secret.is_ok() && !is_redeal && session.audited_network != source {
                if !std::mem::replace(&mut is_audited, true) {
                    self.record(Action::QuorumCodeShown, network, AuditFacts::of(&session)).await?;
                }
                session.audited_network = source;
                changed = true;
            }
            if !changed || update.write(&session, session.stored_until()).await?.is_done() {
                return secret;
            }
        }
    }

    /// Ends a session immediately.
    ///
    /// # Errors
    ///
    /// Fails if the session does not exist or the private key is wrong. Also fails if the session holds replacement
    /// shares, because they may be the only copy.
    pub async fn end(&self, id: &QuorumId, network: Network, private_key: &str) -> Result<()> {
        // A session whose shares were replaced can still be ended, so that the requester can have the old ones deleted.
        let session = self.require_record(id, self.backend.get(&tables::session(id)).await?).await?;
        self.check_requester(&session).await?;
        self.authenticate(id, &session, network, private_key).await?;

        // New shares are of no use if another session has replaced the old ones after this one was interrupted.
        let has_lost = self.retired_by(session.group.set_id()).await?.is_some_and(|winner| winner != *id);
        let key = tables::session(id);
        self.backend
            .transact(async |tx| {
                let Some(current) = tx.get(&key).await? else { return tx.rollback_with(()) };
                if current.has_new_shares() && !has_lost {
                    return Err(QuorumRefusal::SessionEnded.into());
                }
                tx.delete(&key);
                Ok(())
            })
            .await
    }

    /// Lets a requester who has signed out continue, now that they are signed in as `account`.
    ///
    /// # Errors
    ///
    /// Fails with `SignedOut` if another account made the request. Also fails if the key is wrong.
    pub async fn resume(
        &self,
        id: &QuorumId,
        network: Network,
        private_key: &str,
        account: &Participant,
    ) -> Result<()> {
        self.authenticate(id, &self.find(id).await?, network, private_key).await?;
        self.update_session(id, |session| {
            let requester = session.requester.as_mut().filter(|requester| requester.actor.id == account.actor.id);
            requester.ok_or(QuorumRefusal::SignedOut)?.session = account.session;
            Ok(())
        })
        .await
    }

    /// Like [`Self::authenticate`], for a use of the secret. The key stays in the browser after signing out, so it must
    /// not be enough for the next person at that computer.
    pub(super) async fn authorize(
        &self,
        id: &QuorumId,
        session: &Session,
        network: Network,
        private_key: &str,
    ) -> Result<Identity> {
        let identity = self.authenticate(id, session, network, private_key).await?;
        if self.requesters_access(session).await? == Access::SignedIn {
            Ok(identity)
        } else {
            Err(QuorumRefusal::SignedOut.into())
        }
    }

    /// Checks that the caller has the session's private key, and returns the parsed key.
    async fn authenticate(
        &self,
        id: &QuorumId,
        session: &Session,
        network: Network,
        private_key: &str,
    ) -> Result<Identity> {
        if let Some(identity) = session.parse_private_key(private_key) {
            return Ok(identity);
        }
        self.count_wrong_key(id, network).await?;
        tracing::info!(target: "postern::auth", result = "wrong private key", %network, "quorum");
        Err(QuorumRefusal::WrongPrivateKey.into())
    }
}
