//! The state of mail delivery, for `/readyz` and as a circuit breaker: during an outage, the worker tries one email at
//! a time with growing pauses, however many are waiting. Changes are logged.

use std::time::Duration;

use parking_lot::Mutex;
use postern_core::model::{Timestamp, UserId};
use postern_core::port::{DeliveryError, Lane};

const STALLED: &str = "the mail server (smtp.url) has made no progress for a minute or more";

/// Mail server health, updated by the queue worker.
#[derive(Debug, Default)]
pub struct MailHealth(Mutex<MailState>);

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct MailState {
    /// When the mail server last accepted an email or a connection.
    pub last_success: Option<Timestamp>,
    /// The time and message of the last failure.
    pub last_failure: Option<(Timestamp, String)>,
    outage: Option<Outage>,
    /// Whether the server hangs. This is reported, but pauses no email.
    is_stalled: bool,
    /// The first account with an unattributed refusal since the last delivery.
    refused_account: Option<UserId>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Outage {
    cause: Cause,
    /// Whether only a delivery ends the outage, because a probe stops before the step that may be refused.
    needs_delivery: bool,
    /// How many pauses have ended with another failure of this cause.
    retries: usize,
    paused_at: Option<Timestamp>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Cause {
    Unavailable,
    Login,
    Sender,
    /// The emails of several accounts were refused in a row.
    Refusals,
}

impl Cause {
    /// Returns `None` if the error concerns one email.
    const fn of(error: &DeliveryError) -> Option<Self> {
        match error {
            DeliveryError::Transient(_) => Some(Self::Unavailable),
            DeliveryError::LoginRefused(_) => Some(Self::Login),
            DeliveryError::SenderRefused(_) => Some(Self::Sender),
            DeliveryError::Unattributed(_) => Some(Self::Refusals),
            DeliveryError::RecipientDeferred(_) | DeliveryError::Permanent(_) => None,
        }
    }

    /// Returns the most urgent lane that has pauses.
    const fn first_paused_lane(self) -> Lane {
        if self.pauses(Lane::Urgent).is_empty() { Lane::Notification } else { Lane::Urgent }
    }

    /// Returns the successive pauses in seconds. The last one repeats.
    const fn pauses(self, lane: Lane) -> &'static [u64] {
        match (self, lane) {
            // By default, fail2ban bans a client after 5 failed logins in 10 minutes.
            (Self::Login, _) => &[15, 60, 240, 600],
            (Self::Unavailable, Lane::Urgent | Lane::Service) => &[0, 1, 2, 4, 8, 15],
            (Self::Unavailable, _) => &[0, 1, 2, 4, 8, 15, 30, 60],
            (Self::Sender, Lane::Urgent | Lane::Service) => &[1, 4, 15, 60],
            // This outage is only inferred, from emails that others can cause. So no code waits for it.
            (Self::Refusals, Lane::Urgent | Lane::Service) => &[],
            (Self::Sender | Self::Refusals, _) => &[1, 4, 15, 60, 240, 600],
        }
    }
}

impl Outage {
    /// Returns `None` if the outage does not restrict the lane.
    fn pause(&self, lane: Lane) -> Option<Duration> {
        let pauses = self.cause.pauses(lane);
        pauses.get(self.retries).or(pauses.last()).copied().map(Duration::from_secs)
    }

    fn is_paused(&self, lane: Lane, now: Timestamp) -> bool {
        self.paused_at.zip(self.pause(lane)).is_some_and(|(at, pause)| (at..at + pause).contains(&now))
    }
}

impl MailState {
    /// Returns whether mail works. It counts as working until the first failure.
    pub const fn is_up(&self) -> bool {
        self.outage.is_none() && !self.is_stalled
    }

    fn record_success(&mut self, now: Timestamp) {
        self.last_success = Some(now);
        if self.outage.take().is_some() && self.is_up() {
            tracing::info!(target: "postern::mail", "mail delivery works again");
        }
    }

    fn record_failure(&mut self, cause: Cause, error: &str, needs_delivery: bool, now: Timestamp) {
        if self.outage.is_none() {
            tracing::warn!(target: "postern::mail", %error, "mail delivery fails; emails are retried until they expire");
        }
        self.last_failure = Some((now, error.to_owned()));

        let needs_delivery = needs_delivery || self.outage.is_some_and(|outage| outage.needs_delivery);
        let (retries, paused_at) = match self.outage.filter(|outage| outage.cause == cause) {
            None => (0, Some(now)),
            // Parallel deliveries fail together, and codes that keep failing must not starve the other lanes.
            Some(outage) if outage.is_paused(cause.first_paused_lane(), now) => (outage.retries, outage.paused_at),
            Some(outage) => (outage.retries + 1, Some(now)),
        };
        self.outage = Some(Outage { cause, needs_delivery, retries, paused_at });
    }
}

impl MailHealth {
    pub fn state(&self) -> MailState {
        self.0.lock().clone()
    }

    pub fn is_up(&self) -> bool {
        self.0.lock().is_up()
    }

    /// Returns why mail does not work, or `None` if it does.
    pub fn failure(&self) -> Option<String> {
        let state = self.state();
        match state.outage {
            Some(_) => state.last_failure.map(|(_, reason)| reason),
            None => state.is_stalled.then(|| STALLED.to_owned()),
        }
    }

    /// Returns whether failures have opened the circuit breaker.
    pub(super) fn is_pacing(&self) -> bool {
        self.0.lock().outage.is_some()
    }

    /// Returns whether the codes of services should be refused. If only a delivery can end the outage, they are accepted
    /// after each pause, because there may be no other email.
    pub(super) fn refuses_services(&self, now: Timestamp) -> bool {
        self.0.lock().outage.is_some_and(|outage| !outage.needs_delivery || outage.is_paused(Lane::Service, now))
    }

    pub(super) fn set_stalled(&self, is_stalled: bool) {
        let mut state = self.0.lock();
        let was_up = state.is_up();
        state.is_stalled = is_stalled;

        match (was_up, state.is_up()) {
            (true, false) => tracing::warn!(target: "postern::mail", error = STALLED, "mail delivery hangs"),
            (false, true) => tracing::info!(target: "postern::mail", "mail delivery no longer hangs"),
            _ => {}
        }
    }

    /// Allows the next attempt at once. Call it when the mail settings have been reloaded.
    pub fn end_pause(&self) {
        if let Some(outage) = &mut self.0.lock().outage {
            outage.paused_at = None;
        }
    }

    /// Returns whether a delivery may start. `has_turn` says that there is no other to wait for.
    pub(super) fn allows_delivery(&self, lane: Lane, has_turn: bool, now: Timestamp) -> bool {
        let outage = self.0.lock().outage.filter(|outage| outage.pause(lane).is_some());
        outage.is_none_or(|outage| has_turn && !outage.is_paused(lane, now))
    }

    /// Returns the minimum time from the last attempt to a probe, if there is an outage that a probe can end.
    pub(super) fn pause_before_probe(&self) -> Option<Duration> {
        let outage = self.0.lock().outage.filter(|outage| !outage.needs_delivery)?;
        if outage.paused_at.is_some() { outage.pause(Lane::Notification) } else { Some(Duration::ZERO) }
    }

    pub(super) fn record_delivery(&self, now: Timestamp) {
        let mut state = self.0.lock();
        state.refused_account = None;
        state.record_success(now);
    }

    /// Records a failed delivery. An unattributed refusal counts only if its recipient has an `account`, and another
    /// account's email has been refused since the last delivery.
    pub(super) fn record_failed_delivery(&self, error: &DeliveryError, account: Option<UserId>, now: Timestamp) {
        let mut state = self.0.lock();
        let Some(cause) = Cause::of(error) else {
            // The server is reachable. A burst of invented addresses may have exceeded its limit on connections.
            if state.outage.is_some_and(|outage| outage.cause == Cause::Unavailable && !outage.needs_delivery) {
                state.record_success(now);
            }
            return;
        };
        if cause == Cause::Refusals && account.is_none_or(|id| *state.refused_account.get_or_insert(id) == id) {
            return;
        }

        state.record_failure(cause, error.reason(), matches!(cause, Cause::Sender | Cause::Refusals), now);
    }

    pub(super) fn record_probe(&self, result: Result<(), DeliveryError>, now: Timestamp) {
        let mut state = self.0.lock();
        match result {
            Ok(()) if state.outage.is_some_and(|outage| outage.needs_delivery) => {}
            Ok(()) => state.record_success(now),
            Err(error) => {
                state.record_failure(Cause::of(&error).unwrap_or(Cause::Unavailable), error.reason(), false, now);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const NOW: Timestamp = Timestamp::from_secs(1_000);

    /// Returns how many emails of an endless queue are tried, if all fail.
    fn attempts(error: fn(String) -> DeliveryError, lane: Lane, minutes: i64) -> usize {
        let health = MailHealth::default();
        let mut count = 0;
        for now in (0..minutes * 60).map(Timestamp::from_secs) {
            if health.allows_delivery(lane, true, now) {
                health.record_failed_delivery(&error(String::new()), None, now);
                count += 1;
            }
        }
        count
    }

    fn refuse(health: &MailHealth, account: Option<u8>) {
        let account = account.map(|id| UserId::from([id; 16]));
        health.record_failed_delivery(&DeliveryError::Unattributed(String::new()), account, NOW);
    }

    #[test]
    fn attempts_during_an_outage_are_bounded() {
        assert_eq!(attempts(DeliveryError::LoginRefused, Lane::Urgent, 10), 4);
        assert_eq!(attempts(DeliveryError::SenderRefused, Lane::Urgent, 60), 63);
        assert_eq!(attempts(DeliveryError::SenderRefused, Lane::Invitation, 60), 11);
        assert_eq!(attempts(DeliveryError::Transient, Lane::Invitation, 60), 66);
    }

    #[test]
    fn refusals_are_an_outage_only_for_two_accounts_in_a_row_and_hold_up_no_code() {
        let health = MailHealth::default();
        refuse(&health, Some(2));
        health.record_delivery(NOW);
        for account in [None, Some(1), None, Some(1)] {
            refuse(&health, account);
        }
        health.record_probe(Ok(()), NOW);
        assert!(health.is_up());

        refuse(&health, Some(2));
        assert!(!health.is_up() && !health.allows_delivery(Lane::Invitation, true, NOW));
        assert!(health.allows_delivery(Lane::Urgent, false, NOW));
        assert!(health.allows_delivery(Lane::Service, false, NOW) && !health.refuses_services(NOW));
    }

    #[test]
    fn services_are_refused_until_a_probe_succeeds_or_their_email_is_needed() {
        let later = NOW + Duration::from_secs(1);
        let health = MailHealth::default();
        health.record_probe(Err(DeliveryError::Transient(String::new())), NOW);
        assert!(health.refuses_services(later));
        health.record_probe(Ok(()), NOW);
        assert!(!health.refuses_services(NOW));

        health.record_failed_delivery(&DeliveryError::SenderRefused(String::new()), None, NOW);
        assert!(health.refuses_services(NOW));
        assert!(!health.refuses_services(later) && health.allows_delivery(Lane::Service, true, later));
    }

    #[test]
    fn rejection_of_one_email_shows_that_the_server_is_reachable() {
        let health = MailHealth::default();
        health.record_failed_delivery(&DeliveryError::Transient(String::new()), None, NOW);
        health.record_failed_delivery(&DeliveryError::Permanent(String::new()), None, NOW);
        assert!(health.is_up());
    }

    #[test]
    fn probe_after_a_lost_connection_does_not_hide_a_quota() {
        let health = MailHealth::default();
        health.record_failed_delivery(&DeliveryError::SenderRefused(String::new()), None, NOW);
        health.record_failed_delivery(&DeliveryError::Transient(String::new()), None, NOW);
        health.record_probe(Ok(()), NOW);
        assert!(!health.is_up());
    }

    #[test]
    fn pause_ends_with_a_reload_or_if_the_clock_was_set_back() {
        let health = MailHealth::default();
        health.record_probe(Err(DeliveryError::LoginRefused(String::new())), NOW);
        assert_eq!(health.pause_before_probe(), Some(Duration::from_secs(15)));
        assert!(!health.allows_delivery(Lane::Urgent, true, NOW));
        assert!(health.allows_delivery(Lane::Urgent, true, NOW - Duration::from_mins(5)));

        health.end_pause();
        assert!(health.allows_delivery(Lane::Urgent, true, NOW));
        assert!(!health.allows_delivery(Lane::Urgent, false, NOW), "one at a time");
    }
}
