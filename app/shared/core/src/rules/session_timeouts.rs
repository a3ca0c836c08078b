//! When a session ends by itself (NIST SP 800-63B-4 §5.2).

use std::time::Duration;

use serde::{Deserialize, Serialize};

use crate::model::{OpenedApplications, Session, SessionKind, SessionOrigin, Timestamp, User};

/// The lifetime of a visitor's session and of all factors enrolled in it, and the default idle timeout of a signed-in
/// session.
pub const SESSION_LIFETIME: Duration = Duration::from_hours(1);

/// The timeouts of signed-in sessions.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SessionTimeouts {
    /// Time without a request after which a session ends.
    pub idle: Duration,
    /// Time since sign-in after which a session ends, even if it is in use.
    pub max_lifetime: Duration,
    /// Time since sign-in after which a session that stays signed in ends. `None` if no session may stay signed in.
    pub stay: Option<Duration>,
    /// What had timed out when these timeouts [replaced](Self::replacing) others. Raising a timeout revives none of it.
    pub earlier: Option<TimedOut>,
}

/// Says which sessions had timed out at one moment.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TimedOut {
    at: Timestamp,
    ordinary: Cutoff,
    staying: Cutoff,
}

/// A session has timed out unless it was both used and begun after these times.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct Cutoff {
    used_at: Timestamp,
    began_at: Timestamp,
}

impl Cutoff {
    fn max(self, other: Self) -> Self {
        Self { used_at: self.used_at.max(other.used_at), began_at: self.began_at.max(other.began_at) }
    }
}

/// The defaults of the settings `session.idle_timeout`, `session.max_lifetime` and `session.trust_browser_for`.
impl Default for SessionTimeouts {
    fn default() -> Self {
        Self {
            idle: SESSION_LIFETIME,
            max_lifetime: Duration::from_hours(12),
            stay: Some(Duration::from_hours(30 * 24)),
            earlier: None,
        }
    }
}

impl SessionTimeouts {
    /// Returns these timeouts as the successors of `previous`, which were in force until `now`.
    #[must_use]
    pub fn replacing(self, previous: Self, now: Timestamp) -> Self {
        let kept = Self { earlier: previous.earlier, ..self };
        if kept == previous { kept } else { Self { earlier: Some(previous.timed_out(now)), ..self } }
    }

    /// Ignores a change that lies in the future. It was dated by a wrong clock, and would end every new session.
    fn earlier(self, now: Timestamp) -> Option<TimedOut> {
        self.earlier.filter(|earlier| earlier.at <= now)
    }

    fn timed_out(self, now: Timestamp) -> TimedOut {
        let ordinary = Cutoff { used_at: now - self.idle, began_at: now - self.max_lifetime };
        let staying = self.stay.map_or(ordinary, |stay| Cutoff { used_at: now - stay, began_at: now - stay });
        let earlier = self.earlier(now).unwrap_or(TimedOut { at: now, ordinary, staying });
        TimedOut { at: now, ordinary: ordinary.max(earlier.ordinary), staying: staying.max(earlier.staying) }
    }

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
        let TimedOut { ordinary, staying, .. } = self.timed_out(now);
        let cutoff = if origin.stay.is_some() { staying } else { ordinary };
        origin.seen_at > cutoff.used_at
            && origin.at > cutoff.began_at
            && !origin.seen_at.is_ahead_of(now)
            && origin.stay.is_none_or(|stay| now < stay.until)
    }

    /// Returns whether the ordinary period is over in which a session issued a credential, such as a gate cookie.
    pub fn has_lapsed(self, origin: &SessionOrigin, issued_at: Timestamp, now: Timestamp) -> bool {
        origin.lapsed_at() > Some(issued_at) || issued_at <= self.timed_out(now).ordinary.began_at
    }

    /// Applies the ordinary timeouts to the sessions that stay signed in: each proof that they would have ended is
    /// [remembered](crate::model::Proof::is_remembered). Call this before a session's level is read, and before its
    /// time of last use moves on.
    ///
    /// The recorded time is that of the timeout and not `now`, so the result is the same whether or not an earlier
    /// request could store it.
    pub fn remember(self, user: &mut User, now: Timestamp) {
        let timeout_at = |since: Timestamp, timeout: Duration, cutoff: fn(Cutoff) -> Timestamp| {
            let earlier = self.earlier(now).filter(|earlier| since <= cutoff(earlier.ordinary));
            earlier.map_or(since + timeout, |earlier| earlier.at.min(since + timeout))
        };
        for session in &mut user.sessions {
            let Some(SessionOrigin { stay: Some(stay), seen_at, opened, .. }) = &mut session.origin else { continue };
            let used_at = session.proofs.iter().map(|proof| proof.at).fold(*seen_at, Timestamp::max);
            let idle_at = timeout_at(used_at, self.idle, |cutoff| cutoff.used_at);

            let mut lapsed_at = (idle_at <= now).then_some(idle_at);
            for proof in session.proofs.iter_mut().filter(|proof| !proof.is_remembered) {
                let began_at = proof.period_start.unwrap_or(proof.at);
                let ends_at = idle_at.min(timeout_at(began_at, self.max_lifetime, |cutoff| cutoff.began_at));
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
