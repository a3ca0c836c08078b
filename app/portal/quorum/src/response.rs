//! How people have responded to a request: who approved it, who declined it, and whose share was rejected.

use postern_core::model::{EmailAddress, Timestamp, UserId};
use serde::{Deserialize, Serialize};

use super::error::QuorumRefusal;

/// How many people with an address a request lists as having declined, and how many without one. Anybody who has its
/// link can decline, so the list needs a limit. Strangers cannot use up the room for accounts.
const MAX_LISTED_DECLINES: usize = 10;

/// Who responded to a request, and when.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Responder {
    /// The verified email address of the person's account. `None` if they were not signed in, or have not verified
    /// their address.
    pub address: Option<EmailAddress>,
    /// When the person responded, if that is known.
    pub at: Option<Timestamp>,
    pub(crate) account: Option<UserId>,
    /// A keyed hash of the cookie that identifies the person's browser.
    pub(crate) browser: Option<String>,
}

impl Responder {
    /// Returns whether both responses come from one person. Two accounts are two people, even in the same browser.
    pub(crate) fn is_same_person(&self, other: &Self) -> bool {
        if let (Some(own), Some(other)) = (self.account, other.account) {
            return own == other;
        }
        // A response whose account is unknown may still have an address.
        (self.browser.is_some() && self.browser == other.browser)
            || (self.address.is_some() && self.address == other.address)
    }

    /// Returns whether there is nothing by which to recognise the person again.
    const fn is_unknown(&self) -> bool {
        self.address.is_none() && self.account.is_none() && self.browser.is_none()
    }
}

/// One row in the list of people on a request's page.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Response {
    /// Who responded, and when.
    pub responder: Responder,
    /// How the person responded, and with what result.
    pub kind: ResponseKind,
}

/// How a person responded to a request, and with what result.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ResponseKind {
    /// The person made the request, and submitted their own share with it.
    Requested,
    /// The person sent a share. Until the secret has been reconstructed, the share may still prove to be forged.
    Approved,
    /// The person sent an encrypted share, which cannot be read until the requester next supplies the private key.
    AwaitingDecryption,
    /// The person sent a share that was never checked, because the secret was reconstructed without it.
    NotNeeded,
    /// The person sent a share that was discarded. Holds the reason.
    Rejected(QuorumRefusal),
    /// The person sent a share that was discarded unchecked, because too many other shares claimed the same index.
    Displaced,
    /// The person declined the request.
    Declined,
    /// At least one more person declined the request. This single entry stands for all who have no row of their own.
    OthersDeclined,
}

/// The people whose last answer to a request was to decline it.
#[derive(Clone, Default, Serialize, Deserialize)]
pub(super) struct Declines(Vec<Responder>);

impl Declines {
    /// Records that a person has declined, and returns the new entry. Returns `None` if nothing was added, because the
    /// person is already listed or is covered by the entry for everybody else.
    pub(super) fn add(&mut self, responder: &Responder) -> Option<&Responder> {
        if self.0.iter().any(|entry| entry.is_same_person(responder)) {
            return None;
        }
        let is_alike = |entry: &&Responder| entry.address.is_some() == responder.address.is_some();
        if !responder.is_unknown() && self.0.iter().filter(is_alike).count() < MAX_LISTED_DECLINES {
            return Some(self.0.push_mut(responder.clone()));
        }
        if self.0.iter().any(Responder::is_unknown) {
            return None;
        }
        Some(self.0.push_mut(Responder { at: responder.at, ..Responder::default() }))
    }

    pub(super) fn remove(&mut self, responder: &Responder) {
        self.0.retain(|entry| !entry.is_same_person(responder));
    }

    pub(super) fn responses(&self) -> impl Iterator<Item = Response> {
        self.0.iter().map(|responder| {
            let kind = if responder.is_unknown() { ResponseKind::OthersDeclined } else { ResponseKind::Declined };
            Response { responder: responder.clone(), kind }
        })
    }
}
