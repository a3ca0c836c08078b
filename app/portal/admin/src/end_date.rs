//! Parses and applies the end dates of accounts. Invitations, changes to accounts and the periodic upkeep all use this.

use std::time::Duration;

use postern_core::assurance;
use postern_core::engine::{InternalError, Transaction};
use postern_core::metrics;
use postern_core::model::{TimeZone, Timestamp};
use postern_core::rules::settling::ClockReading;
use postern_identity::accounts::{UserEdit, tables};
use postern_identity::audit::{Action, Actor, AuditEvent, AuditLog};
use postern_identity::import::quoted;
use postern_identity::{ApiKeys, Backend, Suspension};

use crate::admin::Admin;
use crate::error::AdminRefusal;

/// How long the portal must run past an end date that the settled time has not reached, before it disables the account.
const CLOCK_CONFIRMATION: Duration = Duration::from_hours(24);

/// Parses an end date, and returns the moment at which access ends. The text is either the last day of access, in the
/// time zone `zone`, or an exact time (RFC 3339 §5.6).
///
/// # Errors
///
/// `InvalidEndDate` for any other text, including a blank one.
pub fn parse_end_date(text: &str, zone: &TimeZone) -> Result<Timestamp, AdminRefusal> {
    let ends_at = zone.parse_end(text.trim()).ok().filter(|ends_at| ends_at.fits_rfc3339());
    ends_at.ok_or_else(|| AdminRefusal::InvalidEndDate(quoted(text.trim())))
}

/// Parses an end date like [`parse_end_date`], but returns `None` for the text `never`.
///
/// # Errors
///
/// Fails with `InvalidEndDate` for any other text. That includes blank text, so that a missing value cannot remove a
/// date by accident.
pub fn parse_end_date_or_never(text: &str, zone: &TimeZone) -> Result<Option<Timestamp>, AdminRefusal> {
    if text.trim() == "never" { Ok(None) } else { parse_end_date(text, zone).map(Some) }
}

/// A change of an account's end date, from `old` to `new`. `None` means that there is no end date.
#[derive(Clone, Copy)]
pub(crate) struct EndDateChange {
    pub old: Option<Timestamp>,
    pub new: Option<Timestamp>,
}

impl EndDateChange {
    /// Returns whether the change gives the account access for longer.
    pub fn is_extension(self) -> bool {
        Timestamp::is_extension(self.old, self.new)
    }

    /// Fails if the new end date is in the past. This keeps a mistyped year from disabling the account.
    pub fn check_in_future(self, now: Timestamp) -> Result<(), AdminRefusal> {
        if self.new.is_some_and(|new| new <= now) { Err(AdminRefusal::EndDateInPast) } else { Ok(()) }
    }

    /// Returns the audit event of this change.
    pub fn event(self, admin: &Admin) -> AuditEvent {
        let [old, new] = [self.old, self.new].map(|time| time.map(|time| time.to_string()));
        admin.event(Action::EndDateChanged).change("ends_at", old.as_deref(), new.as_deref())
    }
}

/// Returns the time up to which end dates disable accounts. Disabling destroys app passwords and tokens, so it goes by
/// the settled time, which a wrong clock cannot move. That time lags after downtime, however, and applications should
/// not wait long for their logouts. So a date also counts once the portal has run past it for a day.
pub(crate) async fn disabling_time(backend: &Backend) -> Result<Timestamp, InternalError> {
    let time = backend.time_bounds();
    if time.earliest == time.now {
        return Ok(time.now);
    }

    let key = tables::clock_reading();
    let reading = InternalError::skip_unreadable(backend.get(&key).await)?;
    match reading.and_then(|reading| reading.running_time(time)) {
        Some(elapsed) if elapsed >= CLOCK_CONFIRMATION => return Ok(time.earliest.max(time.now - CLOCK_CONFIRMATION)),
        Some(_) => {}
        // A full store must not keep the settled time from disabling anybody.
        None => _ = metrics::best_effort("clock reading", backend.put(&key, &ClockReading::at(time), None).await),
    }
    Ok(time.earliest)
}

/// Disables an account if its end date has passed at `time`. This sets `disabled_at`, as an admin would, so only an
/// admin can enable the account again. Returns whether the account has changed.
pub(crate) async fn disable_if_ended(
    tx: &mut Transaction<'_>,
    edit: &mut UserEdit<'_>,
    time: Timestamp,
    api_keys: &dyn ApiKeys,
    audit: &AuditLog,
) -> Result<bool, InternalError> {
    let is_marked = edit.user.account.as_ref().is_some_and(|account| account.disabled_at.is_some());
    if is_marked || !edit.user.has_ended(time) {
        return Ok(false);
    }

    assurance::disable(&mut edit.user, tx.now);
    api_keys.suspend_keys(tx, edit.id, &edit.user, Suspension::Disabled).await?;

    let event = audit.event(Action::AccountDisabled, Actor::SYSTEM, None).detail("end date");
    edit.effects.audit.push(event.about(edit.id, &edit.user));
    Ok(true)
}
