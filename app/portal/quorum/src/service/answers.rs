//! Approving and declining a request. A person has one answer, and their last one counts.

use std::io::Read as _;

use postern_core::model::{Network, QuorumId};
use postern_identity::audit::Action;

use super::Quorum;
use super::audit::AuditFacts;
use super::limits::{DECLINE_LIMIT, SESSION_SHARE_LIMIT, SHARE_SUBMISSION_LIMIT};
use crate::error::{QuorumRefusal, Result};
use crate::participant::Respondent;
use crate::pasted::normalize_armor;
use crate::records::{Declined, Sender};
use crate::response::Responder;
use crate::share::{Share, ShareError};
use crate::tables;

/// The maximum length of an encrypted share, in bytes.
const MAX_ENCRYPTED_SHARE_BYTES: usize = 4096;

/// An unparsed share submission.
#[derive(Clone, Copy)]
pub enum SubmittedShare<'a> {
    /// A share as `PREFIX$INDEX$DATA`, possibly with line breaks or surrounding text.
    Plain(&'a str),
    /// A share that the custodian encrypted with the session's public key, using `age --armor`.
    Encrypted(&'a str),
}

/// A submitted share that has been parsed, but has not yet been checked against the session.
enum ParsedShare {
    Plain(Share),
    /// An armored age file.
    Encrypted(String),
}

impl ParsedShare {
    fn parse(share: SubmittedShare<'_>) -> Result<Self, QuorumRefusal> {
        match share {
            SubmittedShare::Plain(line) => Ok(Self::Plain(line.parse()?)),
            SubmittedShare::Encrypted(file) => {
                let file = normalize_armor(file.trim());
                check_age_file(&file)?;
                Ok(Self::Encrypted(file))
            }
        }
    }
}

/// Whether a submitted share already counts towards the threshold.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ShareStatus {
    /// The share counts as an approval. It may still prove to be forged when the secret is reconstructed.
    Counted,
    /// The share was submitted encrypted. It cannot count until the requester's private key has decrypted it.
    Waiting,
}

impl Quorum {
    /// Approves a request for TOTP codes by submitting a share. This takes back an earlier decline of the same person.
    ///
    /// # Errors
    ///
    /// Fails if the session has ended or is not for TOTP codes, the share is rejected, or the network is rate limited.
    pub async fn submit_share(
        &self,
        id: &QuorumId,
        network: Network,
        approver: impl Into<Respondent<'_>>,
        share: SubmittedShare<'_>,
    ) -> Result<ShareStatus> {
        self.submit(id, network, approver.into(), share, false).await
    }

    /// Like [`Self::submit_share`], but can also approve a request to replace the custodians. The caller must first
    /// show the proposed custodians to the approver.
    ///
    /// # Errors
    ///
    /// Fails if the session has ended or rejects the share, or the network is rate limited.
    pub async fn submit_share_after_viewing(
        &self,
        id: &QuorumId,
        network: Network,
        approver: impl Into<Respondent<'_>>,
        share: SubmittedShare<'_>,
    ) -> Result<ShareStatus> {
        self.submit(id, network, approver.into(), share, true).await
    }

    async fn submit(
        &self,
        id: &QuorumId,
        network: Network,
        approver: Respondent<'_>,
        share: SubmittedShare<'_>,
        reviewed: bool,
    ) -> Result<ShareStatus> {
        self.check_network_limit(&SHARE_SUBMISSION_LIMIT, network).await?;
        let sender = Sender { network: self.hash_network(id, network), responder: self.responder(id, approver) };
        self.check_session_limit(&SESSION_SHARE_LIMIT, &sender.network).await?;

        let share = ParsedShare::parse(share)?;
        let (status, share_indexes) = match &share {
            ParsedShare::Plain(share) => {
                self.check_not_retired(share.group.set_id()).await?;
                (ShareStatus::Counted, vec![share.index])
            }
            ParsedShare::Encrypted(_) => (ShareStatus::Waiting, Vec::new()),
        };
        let mut unaudited_indexes = Some(share_indexes);

        let now = self.now();
        let key = tables::session(id);
        let mut update = self.backend.records.update(&key, now);
        loop {
            let mut session = self.require_session(id, update.load().await?, now).await?;
            if session.has_new_shares() {
                return Err(QuorumRefusal::Retired.into());
            }
            match &share {
                ParsedShare::Plain(share) => session.require_review(reviewed)?.add_share(share, sender.clone())?,
                ParsedShare::Encrypted(file) => {
                    session.require_review(reviewed)?.add_encrypted_share(file, sender.clone())?;
                }
            }

            // Record the audit event before the first attempt to save the share, so that no share can count as an
            // approval without appearing in the audit log.
            if let Some(share_indexes) = unaudited_indexes.take() {
                let facts = AuditFacts { share_indexes, ..AuditFacts::of_response(&session, approver.account) };
                self.record(Action::QuorumApproved, network, facts).await?;
            }
            if update.write(&session, session.stored_until()).await?.is_done() {
                return Ok(status);
            }
        }
    }

    /// Records that somebody declines a request, and withdraws the shares that the same account or browser has sent.
    /// Returns whether there were any. Anybody who has the link can decline, so declining does not end the request.
    ///
    /// # Errors
    ///
    /// Fails if the session has ended, its secret has been reconstructed, or the network is rate limited.
    pub async fn decline(&self, id: &QuorumId, network: Network, who: impl Into<Respondent<'_>>) -> Result<bool> {
        let who = who.into();
        self.check_network_limit(&DECLINE_LIMIT, network).await?;
        let responder = self.responder(id, who);
        let mut is_audited = false;

        let now = self.now();
        let key = tables::session(id);
        let mut update = self.backend.records.update(&key, now);
        loop {
            let mut session = self.require_session(id, update.load().await?, now).await?;
            // A repeated decline writes nothing, so that it cannot cause conflicts for the approvals of others.
            let Some(Declined { has_withdrawn, share_indexes, is_named }) = session.decline(&responder)? else {
                return Ok(false);
            };

            // On Redis Cluster, one commit cannot write both the event and the session. So the event comes first.
            if !std::mem::replace(&mut is_audited, true) {
                let facts = AuditFacts::of_response(&session, who.account.filter(|_| is_named));
                self.record(Action::QuorumDeclined, network, AuditFacts { share_indexes, ..facts }).await?;
            }
            if update.write(&session, session.stored_until()).await?.is_done() {
                return Ok(has_withdrawn);
            }
        }
    }

    /// Returns what session `id` stores about a person who responds now.
    pub(crate) fn responder(&self, id: &QuorumId, Respondent { account, browser }: Respondent<'_>) -> Responder {
        Responder {
            address: account.and_then(|account| account.address.clone()),
            at: Some(self.now()),
            account: account.and_then(|account| account.actor.id),
            browser: browser.map(|browser| self.backend.lookup.name("quorum browser", &format!("{id} {browser}"))),
        }
    }
}

/// Checks that `text` is the output of `age --armor`, and may be meant for a session's key. Decrypts nothing.
fn check_age_file(text: &str) -> Result<(), QuorumRefusal> {
    let mut file = Vec::new();
    let is_valid = text.len() <= MAX_ENCRYPTED_SHARE_BYTES
        && text.starts_with("-----BEGIN AGE ENCRYPTED FILE-----")
        && age::armor::ArmoredReader::new(text.as_bytes()).read_to_end(&mut file).is_ok()
        && age::Decryptor::new(file.as_slice()).is_ok();
    if !is_valid {
        return Err(QuorumRefusal::NotEncrypted);
    }
    // A session has an X25519 key, so a file for an SSH or hardware key must be the one that its custodian was given.
    if String::from_utf8_lossy(&file).contains("\n-> X25519 ") { Ok(()) } else { Err(ShareError::Encrypted.into()) }
}
