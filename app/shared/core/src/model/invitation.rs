//! The invitation that an account keeps until its person has enrolled.

use std::time::Duration;

use serde::{Deserialize, Serialize};

use super::{EnrolmentWindow, Issuer, Timestamp};

/// An invitation whose person has not finished enrolling.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[expect(clippy::struct_excessive_bools, reason = "independent facts, and stored by name")]
pub struct PendingInvitation {
    /// When the invitation expires.
    pub expires_at: Timestamp,
    /// Whether it was revoked, so that only a new one helps.
    pub is_revoked: bool,
    /// Whether the inviter had `accounts:manage`, and so vouches for the person.
    pub is_from_administrator: bool,
    /// The inviter, with whose role the invitation is revoked. `None` for the command line.
    pub issuer: Option<Issuer>,
    /// Whoever has sent it again, with whose role it expires.
    pub resent_by: Option<Issuer>,
    /// The random bytes in the link that was emailed last. Without them, only an email code accepts the invitation.
    #[serde(default)]
    pub link_nonce: Option<[u8; 16]>,
    /// Whether the mail server has rejected that email.
    #[serde(default)]
    pub is_rejected: bool,
    /// Whether it is that of a joiner from the directory, and has never been sent.
    #[serde(default)]
    pub is_unsent: bool,
}

impl PendingInvitation {
    /// How long an invitation is valid: as long as the enrolment window that it opens.
    pub(crate) const LIFETIME: Duration = EnrolmentWindow::LENGTH;

    /// Returns the invitation of a joiner from the directory. It admits nobody until it is sent.
    pub const fn unsent(now: Timestamp) -> Self {
        Self {
            expires_at: now,
            is_revoked: false,
            is_from_administrator: true,
            issuer: None,
            resent_by: None,
            link_nonce: None,
            is_rejected: false,
            is_unsent: true,
        }
    }

    /// Returns whoever has issued the invitation, and whoever has sent it again.
    pub fn issuers(self) -> impl Iterator<Item = Issuer> {
        self.issuer.into_iter().chain(self.resent_by)
    }

    /// Returns whether the invitation was sent, and has neither expired nor been revoked. Its issuers must be checked too.
    pub fn is_open(&self, now: Timestamp) -> bool {
        !self.is_unsent && !self.is_revoked && now.is_within_last(Self::LIFETIME, self.expires_at)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn unsent_invitation_admits_nobody_even_if_the_clock_is_set_back() {
        assert!(!PendingInvitation::unsent(Timestamp::from_secs(60)).is_open(Timestamp::from_secs(0)));
    }

    #[test]
    fn invitation_from_a_clock_that_was_ahead_is_not_open() {
        let sent_at = Timestamp::from_secs(7_200);
        let expires_at = sent_at + PendingInvitation::LIFETIME;
        let invitation = PendingInvitation { expires_at, is_unsent: false, ..PendingInvitation::unsent(sent_at) };
        assert!(invitation.is_open(sent_at) && !invitation.is_open(Timestamp::from_secs(0)));
    }
}
