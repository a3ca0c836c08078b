//! The circuit breaker. While the server itself fails, emails are tried with growing pauses, however many are waiting.

use std::time::Duration;

use postern_core::model::Timestamp;
use postern_core::port::DeliveryError;

use super::outcomes::MAX_WAIT;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Cause {
    Unavailable,
    Login,
    Sender,
}

impl Cause {
    /// Returns `None` if the error may concern only one email.
    pub const fn of(error: &DeliveryError) -> Option<Self> {
        match error {
            DeliveryError::Transient(_) => Some(Self::Unavailable),
            DeliveryError::LoginRefused(_) => Some(Self::Login),
            DeliveryError::SenderRefused(_) => Some(Self::Sender),
            DeliveryError::Unattributed(_) | DeliveryError::RecipientDeferred(_) | DeliveryError::Permanent(_) => None,
        }
    }
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Outage {
    pub since: Timestamp,
    /// Whether only a delivery ends the outage, because a probe stops before the step that may be refused.
    pub needs_delivery: bool,
    /// How long to wait after `failed_at`.
    pub pause: Duration,
    failed_at: Timestamp,
}

impl Outage {
    pub const fn new(now: Timestamp) -> Self {
        Self { since: now, needs_delivery: false, pause: Duration::ZERO, failed_at: now }
    }

    /// Doubles the pause, within the bounds for this cause.
    pub fn record_failure(&mut self, cause: Cause, now: Timestamp) {
        let (min_secs, max_secs) = match cause {
            Cause::Unavailable => (1, 15),
            Cause::Sender => (1, 60),
            // By default, fail2ban bans a client after 5 failed logins in 10 minutes.
            Cause::Login => (45, 600),
        };

        // Parallel deliveries fail together, and count once.
        if !self.is_paused(now) {
            self.pause = Duration::from_secs((2 * self.pause.as_secs()).clamp(min_secs, max_secs));
            self.failed_at = now;
        }
    }

    pub fn is_paused(&self, now: Timestamp) -> bool {
        (self.failed_at..self.failed_at + self.pause).contains(&now)
    }

    /// If only a delivery can end the outage, services are admitted after each pause: there may be no other email.
    pub fn refuses_services(&self, now: Timestamp) -> bool {
        self.since.abs_diff(now) >= MAX_WAIT && (!self.needs_delivery || self.is_paused(now))
    }
}
