//! How people have responded to a request: who approved it, who declined it, and whose share was rejected.

use postern_core::model::{EmailAddress, Timestamp};
use serde::{Deserialize, Serialize};

use super::error::QuorumRefusal;
use super::participant::Participant;

/// The maximum number of accounts that a request lists as having declined. Anybody who has its link can decline, so
/// the list needs a limit.
const MAX_NAMED_DECLINES: usize = 10;

/// Who responded to a request, and when.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Responder {
    /// The verified email address of their account, or `None` for anybody else.
    pub address: Option<EmailAddress>,
    /// `None` for a share that was submitted before Postern 0.7.0.
    pub at: Option<Timestamp>,
}

impl Responder {
    pub(super) fn new(participant: Option<&Participant>, at: Timestamp) -> Self {
        Self { address: participant.and_then(|participant| participant.address.clone()), at: Some(at) }
    }
}

/// One row in the list of people on a request's page.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Response {
    /// Who responded, and when.
    pub responder: Responder,
    /// What they did, and what came of it.
    pub kind: ResponseKind,
}

/// What somebody did with a request, and what came of it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ResponseKind {
    /// They made the request, with their own share.
    Requested,
    /// They sent a share. Until the secret has been reconstructed, it may still prove to be forged.
    Approved,
    /// They sent an encrypted share, which waits for the requester's private key.
    AwaitingDecryption,
    /// They sent a share that was never checked, because the secret was reconstructed without it.
    NotNeeded,
    /// They sent a share that was discarded for this reason.
    Rejected(QuorumRefusal),
    /// They declined.
    Declined,
    /// Stands for everybody who declined without being named, once ten accounts are listed.
    OthersDeclined,
}

/// The people who have declined a request: the first accounts by name, and one entry for everybody else.
#[derive(Clone, Default, Serialize, Deserialize)]
pub(super) struct Declines(Vec<Responder>);

impl Declines {
    /// Adds a person and returns their entry, or returns `None` if an existing entry stands for them already.
    pub(super) fn add(&mut self, responder: Responder) -> Option<Responder> {
        if self.has(responder.address.as_ref()) {
            return None;
        }
        let entry = if self.is_full() { Responder { address: None, ..responder } } else { responder };
        (!self.has(entry.address.as_ref())).then(|| self.0.push_mut(entry).clone())
    }

    pub(super) fn responses(&self) -> impl Iterator<Item = Response> {
        self.0.iter().map(|responder| {
            let is_for_others = responder.address.is_none() && self.is_full();
            let kind = if is_for_others { ResponseKind::OthersDeclined } else { ResponseKind::Declined };
            Response { responder: responder.clone(), kind }
        })
    }

    fn has(&self, address: Option<&EmailAddress>) -> bool {
        self.0.iter().any(|entry| entry.address.as_ref() == address)
    }

    fn is_full(&self) -> bool {
        self.0.iter().filter(|entry| entry.address.is_some()).count() >= MAX_NAMED_DECLINES
    }
}
