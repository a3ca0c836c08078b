//! The state of mail delivery for `/readyz`. Changes are logged.

use std::sync::{Mutex, MutexGuard, PoisonError};

use postern_core::model::Timestamp;

/// Mail server health, updated by the queue worker.
#[derive(Debug, Default)]
pub struct MailHealth(Mutex<MailState>);

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct MailState {
    /// When the mail server last accepted an email or a connection.
    pub last_success: Option<Timestamp>,
    /// The time and message of the last failure.
    pub last_failure: Option<(Timestamp, String)>,
    /// The event that marks the server as up again; `None` while it is up.
    awaited_recovery: Option<Recovery>,
}

/// The event that shows that mail works again after a failure.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Recovery {
    /// The mail server accepts connections.
    Probe,
    /// An email was delivered. Required after a sender rejection, which a connection probe may not detect.
    Delivery,
}

impl MailState {
    /// Returns whether mail works. It counts as working until the first failure.
    pub const fn is_up(&self) -> bool {
        self.awaited_recovery.is_none()
    }
}

impl MailHealth {
    pub fn state(&self) -> MailState {
        self.lock().clone()
    }

    pub fn is_up(&self) -> bool {
        self.lock().is_up()
    }

    /// Returns why mail does not work, or `None` if it does.
    pub fn failure(&self) -> Option<String> {
        let state = self.state();
        if state.is_up() { None } else { state.last_failure.map(|(_, reason)| reason) }
    }

    pub(super) fn record_success(&self, now: Timestamp) {
        let mut state = self.lock();
        state.last_success = Some(now);
        if state.awaited_recovery.take().is_some() {
            tracing::info!(target: "postern::mail", "mail delivery works again");
        }
    }

    /// Records a successful probe, unless only a delivery can show that mail works again.
    pub(super) fn record_probe_success(&self, now: Timestamp) {
        let awaits_delivery = self.lock().awaited_recovery == Some(Recovery::Delivery);
        if !awaits_delivery {
            self.record_success(now);
        }
    }

    /// Returns whether delivery is down and a successful probe would mark it as up.
    pub(super) fn needs_probe(&self) -> bool {
        self.lock().awaited_recovery == Some(Recovery::Probe)
    }

    pub(super) fn record_failure(&self, now: Timestamp, error: String, until: Recovery) {
        let mut state = self.lock();
        if state.awaited_recovery.replace(until).is_none() {
            tracing::warn!(target: "postern::mail", %error, "mail delivery fails; emails are retried until they expire");
        }
        state.last_failure = Some((now, error));
    }

    fn lock(&self) -> MutexGuard<'_, MailState> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
