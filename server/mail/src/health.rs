//! This instance's verdicts on mail delivery. Changes are logged.
//!
//! Strangers choose recipients, so only a failure of the server itself pauses codes and notifications.

use std::time::Duration;

use parking_lot::Mutex;
use postern_core::model::{Timestamp, UserId};
use postern_core::port::{DeliveryError, Lane};

use super::outage::{Cause, Outage};
use super::outcomes::{MAX_WAIT, Outcomes};

/// How long another instance counts as delivering after its last email. It stores that time once a minute.
const SENT_RECENTLY: Duration = Duration::from_mins(2);

/// Mail server health, updated by the queue worker.
#[derive(Debug, Default)]
pub struct MailHealth(Mutex<MailState>);

#[derive(Clone, Debug, Default)]
pub struct MailState {
    /// When the mail server last accepted an email or a connection.
    pub last_success: Option<Timestamp>,
    /// The time and message of the last failure that seemed to concern all emails.
    pub last_failure: Option<(Timestamp, String)>,
    outage: Option<Outage>,
    /// When unattributed failures last suggested that the server accepts no email.
    suspected_at: Option<Timestamp>,
    /// The first account with an unattributed failure since the last delivery.
    refused_account: Option<UserId>,
    invitation_deferred_at: Option<Timestamp>,
    pub(super) portal_codes: Outcomes,
    pub(super) service_codes: Outcomes,
}

impl MailHealth {
    pub fn state(&self) -> MailState {
        self.0.lock().clone()
    }

    /// Returns whether there is no [`failure`](Self::failure). Anybody may learn this.
    pub fn is_up(&self) -> bool {
        self.failure().is_none()
    }

    /// Returns why the portal's own emails are held up, if they are.
    pub fn failure(&self) -> Option<String> {
        self.0.lock().failure()
    }

    /// Returns the verdict of the check `mail`: a failure, or a bad outcome of codes. It is not public, because a
    /// stranger can cause it with invented addresses, and its end would reveal that another address gets codes.
    pub fn problem(&self) -> Option<String> {
        self.0.lock().problem()
    }

    /// Allows the next attempt at once. Call it when the mail settings have been reloaded.
    pub fn end_pause(&self) {
        if let Some(outage) = &mut self.0.lock().outage {
            outage.pause = Duration::ZERO;
        }
    }

    pub(super) fn outage(&self) -> Option<Outage> {
        self.0.lock().outage
    }

    pub(super) fn is_paused(&self, lane: Lane, now: Timestamp) -> bool {
        let state = self.0.lock();

        // An import must not run into a rate limit or a quota at full speed.
        let pause = Duration::from_secs(if state.suspected_at.is_some() { 60 } else { 1 });
        let was_deferred = state.invitation_deferred_at.is_some_and(|at| (at..at + pause).contains(&now));

        (lane == Lane::Invitation && was_deferred) || state.outage.is_some_and(|outage| outage.is_paused(now))
    }

    /// Changes the state, and logs the beginning or the end of a problem.
    pub(super) fn update(&self, change: impl FnOnce(&mut MailState)) {
        let mut state = self.0.lock();
        let had_problem = state.problem().is_some();
        change(&mut state);

        match state.problem() {
            Some(error) if !had_problem => {
                tracing::warn!(target: "postern::mail", %error, "mail delivery fails; emails are retried until they expire");
            }
            None if had_problem => tracing::info!(target: "postern::mail", "mail delivery works again"),
            _ => {}
        }
    }

    /// Changes the outcomes of a lane, if it carries codes.
    pub(super) fn update_outcomes(&self, lane: Lane, change: impl FnOnce(&mut Outcomes)) {
        self.update(|state| match lane {
            Lane::Urgent => change(&mut state.portal_codes),
            Lane::Service => change(&mut state.service_codes),
            _ => {}
        });
    }
}

impl MailState {
    fn failure(&self) -> Option<String> {
        if self.outage.is_some() || self.suspected_at.is_some() {
            return self.last_failure.as_ref().map(|(_, reason)| reason.clone());
        }
        self.portal_codes.problem("codes").filter(|_| self.portal_codes.late_at.is_some())
    }

    fn problem(&self) -> Option<String> {
        self.failure()
            .or_else(|| self.portal_codes.problem("codes"))
            .or_else(|| self.service_codes.problem("services' codes"))
    }

    /// Returns whether services should get 503. `sent_at` is when any instance last delivered an email.
    ///
    /// Only a failure of the server itself counts. One service can cause a backlog, and would then stop the others.
    pub(super) fn refuses_services(&self, sent_at: Option<Timestamp>, now: Timestamp) -> bool {
        let others_deliver = |since| sent_at.is_some_and(|at| at > since && at.abs_diff(now) < SENT_RECENTLY);
        self.outage.is_some_and(|outage| outage.refuses_services(now) && !others_deliver(outage.since))
    }

    pub(super) const fn record_delivery(&mut self, now: Timestamp) {
        self.last_success = Some(now);
        self.outage = None;
        self.suspected_at = None;
        self.refused_account = None;
    }

    /// Ends a suspicion that is older than the last delivery of any instance.
    pub(super) fn record_last_sent(&mut self, sent_at: Option<Timestamp>) {
        if self.suspected_at.take_if(|at| sent_at > Some(*at)).is_some() {
            self.refused_account = None;
        }
    }

    pub(super) const fn record_deferred_invitation(&mut self, now: Timestamp) {
        self.invitation_deferred_at = Some(now);
    }

    /// Records a failed delivery. An unattributed failure counts only if the server hung, or if the recipient has an
    /// `account` and another account's email has failed since the last delivery.
    pub(super) fn record_failed_delivery(
        &mut self,
        error: &DeliveryError,
        account: Option<UserId>,
        duration: Duration,
        now: Timestamp,
    ) {
        if let Some(cause) = Cause::of(error) {
            self.record_outage(cause, error, now).needs_delivery |= cause == Cause::Sender;
            return;
        }

        // The delivery got as far as a probe does.
        self.record_probe(Ok(()), now);

        let is_second_account = account.is_some_and(|id| *self.refused_account.get_or_insert(id) != id);
        if matches!(error, DeliveryError::Unattributed(_)) && (is_second_account || duration >= MAX_WAIT) {
            self.suspected_at = Some(now);
            self.last_failure = Some((now, error.reason().to_owned()));
        }
    }

    pub(super) fn record_probe(&mut self, result: Result<(), DeliveryError>, now: Timestamp) {
        if let Err(error) = result {
            self.record_outage(Cause::of(&error).unwrap_or(Cause::Unavailable), &error, now);
        } else {
            self.last_success = Some(now);
            self.outage.take_if(|outage| !outage.needs_delivery);
        }
    }

    fn record_outage(&mut self, cause: Cause, error: &DeliveryError, now: Timestamp) -> &mut Outage {
        self.last_failure = Some((now, error.reason().to_owned()));

        // One lost connection is no reason to pause.
        let needs_pause = self.outage.is_some() || cause != Cause::Unavailable;
        let outage = self.outage.get_or_insert(Outage::new(now));
        if needs_pause {
            outage.record_failure(cause, now);
        }
        outage
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const NOW: Timestamp = Timestamp::from_secs(1_000);

    fn fail(health: &MailHealth, error: fn(String) -> DeliveryError, account: Option<u8>, now: Timestamp) {
        let account = account.map(|id| UserId::from([id; 16]));
        health.update(|state| state.record_failed_delivery(&error(String::new()), account, Duration::ZERO, now));
    }

    /// Returns how many emails of an endless queue are tried, if all fail.
    fn attempts(error: fn(String) -> DeliveryError, minutes: i64) -> usize {
        let health = MailHealth::default();
        let times = (0..minutes * 60).map(Timestamp::from_secs).filter(|now| !health.is_paused(Lane::Urgent, *now));
        times.inspect(|now| fail(&health, error, None, *now)).count()
    }

    #[test]
    fn attempts_during_an_outage_are_bounded() {
        assert_eq!(attempts(DeliveryError::LoginRefused, 10), 4);
        assert_eq!(attempts(DeliveryError::SenderRefused, 60), 65);
    }

    #[test]
    fn refusals_of_two_accounts_are_reported_until_any_instance_delivers_and_pause_only_invitations() {
        let health = MailHealth::default();
        for account in [None, Some(1), None, Some(1)] {
            fail(&health, DeliveryError::Unattributed, account, NOW);
        }
        assert!(health.is_up());

        fail(&health, DeliveryError::Unattributed, Some(2), NOW);
        health.update(|state| state.record_deferred_invitation(NOW));
        assert!(!health.is_up() && health.is_paused(Lane::Invitation, NOW + MAX_WAIT / 2));
        assert!(!health.is_paused(Lane::Notification, NOW) && !health.state().refuses_services(None, NOW + MAX_WAIT));

        health.update(|state| state.record_last_sent(Some(NOW + MAX_WAIT)));
        assert!(health.is_up());
    }

    #[test]
    fn quota_outlasts_a_probe_and_admits_services_after_each_pause() {
        let health = MailHealth::default();
        fail(&health, DeliveryError::SenderRefused, None, NOW);
        fail(&health, DeliveryError::Transient, None, NOW + MAX_WAIT);
        health.update(|state| state.record_probe(Ok(()), NOW + MAX_WAIT));

        assert!(health.state().refuses_services(None, NOW + MAX_WAIT));
        assert!(!health.state().refuses_services(None, NOW + 2 * MAX_WAIT));
    }

    #[test]
    fn rejection_of_one_email_shows_that_the_server_is_reachable() {
        let health = MailHealth::default();
        fail(&health, DeliveryError::Transient, None, NOW);
        fail(&health, DeliveryError::Permanent, None, NOW);
        assert!(health.is_up());
    }

    #[test]
    fn pause_ends_with_a_reload_or_if_the_clock_was_set_back() {
        let health = MailHealth::default();
        fail(&health, DeliveryError::LoginRefused, None, NOW);
        assert!(health.is_paused(Lane::Urgent, NOW) && !health.is_paused(Lane::Urgent, NOW - MAX_WAIT));

        health.end_pause();
        assert!(!health.is_paused(Lane::Urgent, NOW));
    }
}
