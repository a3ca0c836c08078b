//! Tells the administrators about departures that none of them has confirmed, such as those by an end date. Notices wait
//! in one record, and go out together in at most one email an hour.

use std::cmp::Reverse;
use std::time::Duration;

use postern_core::engine::{InternalError, Transaction};
use postern_core::model::{AppPassword, Timestamp, User};

use super::administrators::email_administrators;
use super::records::WaitingNotices;
use super::repository::UserRepository;
use super::tables;
use crate::audit::{Action, ActorKind, AuditEvent};
use crate::email::{self, DepartureNotice, EmailQueue, ProgramCredentials};

const EMAIL_INTERVAL: Duration = Duration::from_hours(1);

/// How many people one email names.
const MAX_NAMED: usize = 50;

/// For how long after its last use an app password counts as being in use. That covers a job that runs monthly.
const RECENT_USE: Duration = Duration::from_hours(35 * 24);

pub(super) fn count_credentials(user: &User, now: Timestamp) -> ProgramCredentials {
    ProgramCredentials {
        app_passwords: app_passwords_in_use(user, now).count(),
        admin_tokens: user.admin_tokens().iter().filter(|token| token.is_live(now)).count(),
    }
}

/// Returns the app passwords that are valid and were used lately.
pub fn app_passwords_in_use(user: &User, now: Timestamp) -> impl Iterator<Item = &AppPassword> {
    let passwords = user.account.iter().flat_map(|account| &account.organisation.app_passwords);
    passwords.filter(move |it| it.is_live(now) && it.last_use.as_ref().is_some_and(|used| now < used.at + RECENT_USE))
}

/// Returns whether `user` was disabled without a page or a command that showed somebody what this ends. `events` are
/// those of the change. The directory's page never shows that, whoever confirms the run.
pub(super) fn is_unattended(user: &User, events: &[AuditEvent]) -> bool {
    let is_by_hand = |event: &AuditEvent| {
        event.action == Action::AccountDisabled
            && matches!(event.actor.kind, ActorKind::Session | ActorKind::CommandLine | ActorKind::Demo)
    };
    user.account.as_ref().is_some_and(|account| account.disabled_at.is_none()) || !events.iter().any(is_by_hand)
}

/// Adds a notice to the next email, unless that has it already.
pub async fn queue_departure_notice(tx: &mut Transaction<'_>, notice: &DepartureNotice) -> Result<(), InternalError> {
    let mut waiting = load(tx).await?;
    if !waiting.named.iter().any(|other| (&other.address, other.cause) == (&notice.address, notice.cause)) {
        waiting.named.push(notice.clone());
    }

    // If there are too many, keep those that stop a service.
    waiting.named.sort_by_key(|notice| Reverse((notice.api_keys, notice.credentials.app_passwords)));
    waiting.others += waiting.named.len().saturating_sub(MAX_NAMED);
    waiting.named.truncate(MAX_NAMED);
    tx.put(&tables::departure_notices(), &waiting, None)
}

/// Emails the waiting notices to the administrators, unless the last such email is less than an hour old.
pub async fn send_departure_notices(
    repository: &UserRepository,
    emails: &EmailQueue,
    tx: &mut Transaction<'_>,
) -> Result<(), InternalError> {
    let now = tx.now;
    let WaitingNotices { named, others, last_sent_at } = load(tx).await?;
    if named.is_empty() || last_sent_at.is_some_and(|at| now.is_within(at, EMAIL_INTERVAL)) {
        return tx.rollback_with(());
    }

    let render = |to| email::departure_alert(emails.sender(), to, &named, others, now);
    email_administrators(repository, emails, tx, None, render).await?;
    tx.put(&tables::departure_notices(), &WaitingNotices { last_sent_at: Some(now), ..WaitingNotices::default() }, None)
}

async fn load(tx: &mut Transaction<'_>) -> Result<WaitingNotices, InternalError> {
    Ok(InternalError::skip_unreadable(tx.get(&tables::departure_notices()).await)?.unwrap_or_default())
}
