//! The invitation that is stored in an account until the invited person has finished enrolling.

use std::time::Duration;

use serde::{Deserialize, Serialize};

use super::{EnrolmentWindow, Issuer, Timestamp};

/// An invitation to a person who has not finished enrolling yet.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[expect(clippy::struct_excessive_bools, reason = "independent facts, and stored by name")]
pub struct PendingInvitation {
    /// When the invitation expires.
    pub expires_at: Timestamp,
    /// Whether the invitation was revoked, so that the person needs a new one.
    pub is_revoked: bool,
    /// Whether the inviter had the permission `accounts:manage`. The invitation then counts as an administrator's
    /// approval of the person.
    pub is_from_administrator: bool,
    /// Who issued the invitation. If the issuer loses their role, the invitation is revoked. `None` if it was issued on
    /// the command line.
    pub issuer: Option<Issuer>,
    /// Who sent the invitation again, if anybody did. If that sender loses their role, the invitation expires.
    pub resent_by: Option<Issuer>,
    /// The random bytes in the most recently emailed invitation link. If `None`, no link works, and the invitation can
    /// be accepted only by signing in with an email code.
    pub link_nonce: Option<[u8; 16]>,
    /// Whether the mail server rejected the most recent invitation email.
    pub is_rejected: bool,
    /// Whether the account was created from the directory, and its invitation has never been sent.
    pub is_unsent: bool,
}

impl PendingInvitation {
    /// How long an invitation is valid: as long as the enrolment window that it opens.
    pub(crate) const LIFETIME: Duration = EnrolmentWindow::LENGTH;

    /// Returns the invitation for an account that is created from the directory. It cannot be accepted until it has
    /// been sent.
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

    /// Returns whether the invitation was sent, and has neither expired nor been revoked. The caller must also check
    /// that its issuers have not withdrawn it.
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
