//! Simulations for the demo, separate for each session: an authenticator app that "scans" QR codes and shows their
//! codes, and an outbox with the emails that the session requested.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::backend::Backend;
use crate::holders::{Holders, keys};
use postern_core::engine::{InternalError, Result};
use postern_core::factor::{Unreadable, hotp, totp};
use postern_core::model::{Email, FactorId, FactorRecord, Refusal, Secret, Timestamp, Visit};
use postern_core::port::{Expect, LogEntry, Write};
use postern_core::rules::limits;

/// The maximum number of emails in an outbox.
const MAX_EMAILS: usize = 20;

#[derive(Serialize, Deserialize)]
struct Entry {
    factor: FactorId,
    state: ScannedSecret,
}

/// The contents of a scanned QR code. The simulated app keeps its own HOTP counter, independent of the server's.
#[derive(Serialize, Deserialize)]
enum ScannedSecret {
    Totp(totp::State),
    Hotp(hotp::State),
}

impl ScannedSecret {
    /// Extracts the OTP secret from a TOTP or HOTP factor. Returns `None` for other factor kinds.
    fn from_record(record: &FactorRecord) -> Result<Option<Self>, Unreadable> {
        if record.kind == totp::KIND {
            return Ok(Some(Self::Totp(totp::State::read(&record.state)?)));
        }
        if record.kind == hotp::KIND {
            return Ok(Some(Self::Hotp(hotp::State::read(&record.state)?)));
        }
        Ok(None)
    }
}

/// A code shown in the simulated authenticator app.
#[derive(Debug)]
pub struct PhoneCode {
    pub factor: FactorId,
    pub account: String,
    pub code: Secret<String>,
    pub moving_factor: MovingFactor,
}

/// The OTP moving factor: time or a counter (RFC 4226 §5.1).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MovingFactor {
    Time { period: u64, expires_at: Timestamp },
    Counter { counter: u64 },
}

impl PhoneCode {
    fn new(Entry { factor, state }: Entry, now: Timestamp) -> Self {
        match state {
            ScannedSecret::Totp(state) => {
                let moving_factor = MovingFactor::Time { period: state.period, expires_at: state.step_ends_at(now) };
                Self { factor, code: state.code_at(now), moving_factor, account: state.account }
            }
            ScannedSecret::Hotp(state) => {
                let moving_factor = MovingFactor::Counter { counter: state.counter };
                Self { factor, code: state.code(), moving_factor, account: state.account }
            }
        }
    }
}

/// The simulated authenticator app and mailbox of the demo.
#[derive(Clone)]
pub struct Demo {
    backend: Arc<Backend>,
    holders: Holders,
}

impl Demo {
    pub(crate) fn new(holders: Holders) -> Self {
        Self { backend: Arc::clone(&holders.backend), holders }
    }

    /// Stores an email in the requesting session's outbox. Emails without a session are ignored.
    ///
    /// # Errors
    ///
    /// Fails if the store is unavailable.
    pub async fn deliver(&self, email: &Email) -> Result<(), InternalError> {
        let Some(handle) = email.requested_by else { return Ok(()) };
        let (log, now) = (keys::outbox(handle), self.backend.now());
        let value = self.backend.records.seal(&log, email)?;
        let entry =
            LogEntry { log, value, capacity: MAX_EMAILS, expires_at: Some(now + limits::VISITOR_SESSION_LIFETIME) };
        Ok(self.backend.store.append(entry, now).await?)
    }

    /// Returns the emails that this session requested, newest first.
    ///
    /// # Errors
    ///
    /// Fails if the store is unavailable.
    pub async fn outbox(&self, visit: &Visit) -> Result<Vec<Email>> {
        let log = keys::outbox(visit.session.handle);
        let encrypted = self.backend.store.recent(&log, MAX_EMAILS, self.backend.now()).await?;
        Ok(encrypted.iter().map(|encrypted| self.backend.records.open(&log, encrypted)).collect::<Result<_, _>>()?)
    }

    /// Returns the current codes in the simulated authenticator app.
    ///
    /// # Errors
    ///
    /// Fails if the store is unavailable.
    pub async fn phone_codes(&self, visit: &Visit) -> Result<Vec<PhoneCode>> {
        let now = self.backend.now();
        Ok(self.phone_entries(visit, now).await?.into_iter().map(|entry| PhoneCode::new(entry, now)).collect())
    }

    /// Adds all pending TOTP and HOTP enrolments to the simulated authenticator app.
    ///
    /// # Errors
    ///
    /// [`Refusal::NotEnrolled`] if there are none.
    pub async fn phone_scan(&self, visit: &Visit) -> Result<()> {
        let state = self.holders.load_visit_state(visit).await?;
        let mut entries = self.phone_entries(visit, state.now).await?;
        let mut scanned = false;
        for pending in state.factors().filter(|factor| factor.confirmed_at.is_none()) {
            let Some(state) = ScannedSecret::from_record(pending)? else { continue };
            scanned = true;
            if entries.iter().all(|entry| entry.factor != pending.id) {
                entries.push(Entry { factor: pending.id, state });
            }
        }
        if !scanned {
            return Err(Refusal::NotEnrolled.into());
        }
        self.save_phone(visit, &entries, state.now).await
    }

    /// Advances an HOTP entry's counter, simulating a button press.
    ///
    /// # Errors
    ///
    /// Fails if the store is unavailable.
    pub async fn phone_press(&self, visit: &Visit, factor: FactorId) -> Result<()> {
        let now = self.backend.now();
        let mut entries = self.phone_entries(visit, now).await?;
        for entry in entries.iter_mut().filter(|entry| entry.factor == factor) {
            if let ScannedSecret::Hotp(state) = &mut entry.state {
                state.counter = state.counter.saturating_add(1);
            }
        }
        self.save_phone(visit, &entries, now).await
    }

    /// Removes an entry from the simulated authenticator app.
    pub(super) async fn phone_remove(&self, visit: &Visit, factor: FactorId) -> Result<()> {
        let now = self.backend.now();
        let mut entries = self.phone_entries(visit, now).await?;
        entries.retain(|entry| entry.factor != factor);
        self.save_phone(visit, &entries, now).await
    }

    async fn phone_entries(&self, visit: &Visit, now: Timestamp) -> Result<Vec<Entry>> {
        let record = self.backend.records.load(&keys::phone(visit.session.handle), now).await?;
        Ok(record.map(|(entries, _)| entries).unwrap_or_default())
    }

    /// Saves the simulated app's entries. Last write wins, since a session has only one user.
    async fn save_phone(&self, visit: &Visit, entries: &[Entry], now: Timestamp) -> Result<()> {
        let key = keys::phone(visit.session.handle);
        let encrypted = self.backend.records.seal(&key, &entries)?;
        self.backend
            .store
            .write(Write::new(key, Expect::Anything, encrypted, Some(visit.session.expires_at)), now)
            .await?;
        Ok(())
    }
}
