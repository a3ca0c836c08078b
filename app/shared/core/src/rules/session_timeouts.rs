//! When a session ends by itself (NIST SP 800-63B-4 §5.2).

use std::time::Duration;

use crate::model::{OpenedApplications, Session, SessionKind, SessionOrigin, Timestamp, User};

/// The lifetime of a visitor's session and of all factors enrolled in it, and the default idle timeout of a signed-in
/// session.
pub const SESSION_LIFETIME: Duration = Duration::from_hours(1);

/// The timeouts of signed-in sessions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SessionTimeouts {
    /// Time without a request after which a session ends.
    pub idle: Duration,
    /// Time since sign-in after which a session ends, even if it is in use.
    pub max_lifetime: Duration,
    /// Time since sign-in after which a session that stays signed in ends. `None` if no session may stay signed in.
    pub stay: Option<Duration>,
}

/// The defaults of the settings `session.idle_timeout`, `session.max_lifetime` and `session.trust_browser_for`.
impl Default for SessionTimeouts {
    fn default() -> Self {
        Self {
            idle: SESSION_LIFETIME,
            max_lifetime: Duration::from_hours(12),
            stay: Some(Duration::from_hours(30 * 24)),
        }
    }
}

impl SessionTimeouts {
    /// Returns when a session ends unless it is used again. Use does not extend a visitor's session.
    pub fn expiry(self, session: &Session, last_used_at: Timestamp) -> Timestamp {
        if session.kind == SessionKind::Visitor {
            return session.expires_at;
        }

        // Apply the current settings too, because they may have been lowered since the sign-in.
        if let Some(stay) = self.stay.filter(|_| session.stays) {
            return session.expires_at.min(session.started_at + stay);
        }
        let absolute = session.expires_at.min(session.started_at + self.max_lifetime);
        absolute.min(last_used_at + self.idle)
    }

    /// Returns when a session that stays signed in ends, or `None` for any other session.
    pub fn stays_until(self, origin: &SessionOrigin) -> Option<Timestamp> {
        Some(origin.stay?.until.min(origin.at + self.stay?))
    }

    /// Returns whether a session has not timed out. Future timestamps beyond the allowed clock skew invalidate it.
    pub fn is_live(self, origin: &SessionOrigin, now: Timestamp) -> bool {
        match self.stays_until(origin) {
            Some(until) => now < until && !origin.seen_at.is_ahead_of(now),
            None => now.is_within(origin.seen_at, self.idle) && now.is_within(origin.at, self.max_lifetime),
        }
    }

    /// Applies the ordinary timeouts to the sessions that stay signed in: each proof that they would have ended is
    /// [remembered](crate::model::Proof::is_remembered). Call this before a session's level is read, and before its
    /// time of last use moves on.
    ///
    /// The recorded time is that of the timeout and not `now`, so the result is the same whether or not an earlier
    /// request could store it.
    pub fn remember(self, user: &mut User, now: Timestamp) {
        for session in &mut user.sessions {
            let Some(SessionOrigin { stay: Some(stay), seen_at, opened, .. }) = &mut session.origin else { continue };
            let idle_at = session.proofs.iter().map(|proof| proof.at).fold(*seen_at, Timestamp::max) + self.idle;

            let mut lapsed_at = (idle_at <= now).then_some(idle_at);
            for proof in session.proofs.iter_mut().filter(|proof| !proof.is_remembered) {
                let ends_at = idle_at.min(proof.at + self.max_lifetime);
                if ends_at <= now {
                    proof.is_remembered = true;
                    lapsed_at = lapsed_at.max(Some(ends_at));
                }
            }
            if lapsed_at > stay.lapsed_at {
                stay.lapsed_at = lapsed_at;
                // The audit log then records the next use of each application, as it would after a new sign-in.
                *opened = OpenedApplications::default();
            }
        }
    }
}
