//! What anybody who has a request's link may know about it.

use postern_core::model::{EmailAddress, QuorumId, Timestamp};

use super::Quorum;
use crate::deal::display_purpose;
use crate::error::Result;
use crate::records::{Redeal, Session};
use crate::response::{Responder, Response, ResponseKind};

/// The approval progress of a quorum session.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Progress {
    pub prefix: String,
    /// The secret's label, such as "Domain registrar". May be empty.
    pub purpose: String,
    /// The verified email address of the account that started the session.
    pub requested_by: Option<EmailAddress>,
    /// A hash that identifies the session's set of shares, so that the page can find the matching share in a vault. See
    /// [`Group::hash`].
    pub group_hash: String,
    /// The reason that the requester typed. May be empty.
    pub reason: String,
    /// The number of custodians who have submitted a share, including the requester.
    pub provided: usize,
    /// Whether the secret has been reconstructed from the submitted shares. Until it has, any of them may prove to be
    /// forged.
    pub is_reconstructed: bool,
    /// Whether the portal has tried the submitted shares, and too few of them were genuine.
    pub has_failed: bool,
    /// The number of encrypted shares that have not been decrypted yet.
    pub waiting: usize,
    pub threshold: u8,
    pub size: u8,
    /// The session's public key. A custodian can encrypt their share with it before submitting the share.
    pub public_key: String,
    pub expires_at: Timestamp,
    /// Who has made the request, sent a share or declined, in the order in which the request's page lists them.
    pub responses: Vec<Response>,
    /// The proposed replacement, if this session asks to replace all shares with new ones. Its `new_shares` stays
    /// `None` until the old shares have been revoked.
    pub redeal: Option<Redeal>,
    /// Whether the requester can still end the session with [`Quorum::end`]. This is `false` once the session has
    /// created new shares, even if they are not shown yet.
    pub can_end: bool,
}

impl Progress {
    /// Returns whether enough shares have been submitted, as far as the portal knows.
    pub fn is_complete(&self) -> bool {
        self.provided >= usize::from(self.threshold) && !self.has_failed
    }

    /// Returns the answer of a person that counts. A share comes first, because a decline from another device cannot
    /// withdraw a share that was sent without signing in.
    pub(crate) fn answer_of(&self, person: &Responder) -> Option<ResponseKind> {
        use ResponseKind::{Approved, AwaitingDecryption, Declined, Requested};
        let own: Vec<_> = self.responses.iter().filter(|it| it.responder.is_same_person(person)).collect();
        [Approved, AwaitingDecryption, Declined, Requested]
            .into_iter()
            .find(|kind| own.iter().any(|it| it.kind == *kind))
    }

    /// Returns the progress as JSON, for a server-sent event. The JSON changes whenever the request's page needs to be
    /// updated.
    pub(crate) fn to_json(&self) -> String {
        let Self { provided, waiting, responses, has_failed, .. } = self;
        let ticks = responses.iter().filter(|response| response.kind == ResponseKind::Approved).count();
        let counts = format!(r#""provided":{provided},"waiting":{waiting},"approved":{ticks},"failed":{has_failed}"#);
        format!(r#"{{{counts},"responses":{},"complete":{}}}"#, responses.len(), self.is_reconstructed)
    }
}

impl Quorum {
    /// Returns the state of a session.
    ///
    /// # Errors
    ///
    /// Fails if the session has ended or never existed, or its shares were replaced by another session.
    pub async fn progress(&self, id: &QuorumId) -> Result<Progress> {
        let session = self.find(id).await?;
        let has_new_shares = session.has_new_shares();
        // Count the custodians who have approved. Creating the new shares deletes the submitted ones, so from then on,
        // count the share indexes that the session has kept.
        let provided = if has_new_shares { session.verified_indexes().len() } else { session.provided() };
        let (responses, is_reconstructed) = (session.responses(), session.is_reconstructed());
        let Session { group, public_key, requester, reason, expires_at, waiting, mut redeal, search_failed, .. } =
            session;

        // Show the new shares only once this session has revoked the old ones. Until then, another one may do so first.
        if let Some(Redeal { new_shares: new_shares @ Some(_), .. }) = &mut redeal
            && self.retired_by(group.set_id()).await? != Some(*id)
        {
            *new_shares = None;
        }

        Ok(Progress {
            prefix: group.prefix(),
            purpose: display_purpose(&group.purpose),
            requested_by: requester.and_then(|requester| requester.address),
            group_hash: group.hash(),
            reason,
            provided,
            is_reconstructed,
            has_failed: search_failed,
            waiting: waiting.len(),
            threshold: group.threshold,
            size: group.size,
            public_key,
            expires_at,
            responses,
            redeal,
            can_end: !has_new_shares,
        })
    }
}
