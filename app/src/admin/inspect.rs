//! Read-only admin operations: listing accounts, showing details and diagnosing sign-in problems.

use std::net::IpAddr;

use futures::stream::{self, Stream};

use super::service::AdminService;
use super::views::{AccountSummary, AccountView, Diagnosis, EventView, FactorView, Reason, SessionView};
use crate::holders::address_of;
use crate::holders::keys::HOLDER;
use postern_core::assurance;
use postern_core::engine::{InternalError, Result};
use postern_core::factor::{email_code, recovery_codes, security_key};
use postern_core::model::{
    EmailAddress, Event, FactorRecord, Grade, Holder, HolderId, Network, NextAttempt, Refusal, SessionOrigin,
    Timestamp, summarize,
};
use postern_core::port::{Scope, StoredValue};
use postern_core::rules::limits;
use postern_core::rules::session_timeouts::SessionTimeouts;

/// The maximum number of events in the details of an account.
const MAX_EVENTS: usize = 10;

/// Maximum number of events per kind in the account details.
const MAX_EVENTS_PER_KIND: usize = 5;

impl AdminService {
    /// Streams all accounts in unordered batches, skipping corrupt records. Scans the whole store.
    ///
    /// # Errors
    ///
    /// Fails if the store is unavailable.
    pub async fn list_accounts(&self) -> Result<impl Stream<Item = Result<Vec<AccountSummary>>>> {
        let now = self.backend.now();
        let scan = self.backend.store.scan(Scope::Named(HOLDER.to_owned()), now).await?;
        Ok(stream::try_unfold(scan, move |mut scan| async move {
            let Some(values) = scan.next().await? else { return Ok(None) };
            let summaries = values.into_iter().filter_map(|value| self.summarize_value(&value, now).transpose());
            Ok(Some((summaries.collect::<Result<_, _>>()?, scan)))
        }))
    }

    fn summarize_value(&self, value: &StoredValue, now: Timestamp) -> Result<Option<AccountSummary>, InternalError> {
        let holder: Option<Holder> = self.backend.records.decrypt_scanned(value)?;
        holder.map_or(Ok(None), |holder| {
            InternalError::skip_unreadable(summarize_account(&holder, self.backend.settings.session_timeouts, now))
        })
    }

    /// Returns the details of an account.
    ///
    /// # Errors
    ///
    /// [`Refusal::NotEnrolled`] if no account has this address.
    pub async fn account(&self, address: &EmailAddress) -> Result<AccountView> {
        let now = self.backend.now();
        let found = self.find_account(address).await?;
        let AccountSummary { address, created_at, last_used_at, app_passwords, .. } =
            summarize_account(&found.holder, self.backend.settings.session_timeouts, now)?
                .ok_or(Refusal::NotEnrolled)?;
        let usable = second_factors(&found.holder).map(|record| factor(record, false));
        let suspended = found.holder.suspended().map(|record| factor(record, true));
        let factors = usable.chain(suspended).collect::<Result<_, InternalError>>()?;
        let sessions =
            sessions(&found.holder, self.backend.settings.session_timeouts, now).into_iter().map(session).collect();
        let activity = self.holders.activity.list(found.id, now).await?;
        let activity = summarize(&activity, MAX_EVENTS, MAX_EVENTS_PER_KIND).into_iter().map(event).collect();
        Ok(AccountView { address, created_at, last_used_at, factors, sessions, app_passwords, activity })
    }

    /// Diagnoses why a user cannot sign in. `source` is their IP address, if known.
    ///
    /// # Errors
    ///
    /// Fails if the store is unavailable or the account is unreadable.
    pub async fn diagnose(&self, address: &EmailAddress, source: Option<IpAddr>) -> Result<Diagnosis> {
        let now = self.backend.now();
        let mut reasons = match self.holders.index.find_by_address(address, now).await? {
            Some(found) => self.reasons_with_account(found.id, &found.holder, now).await?,
            None => vec![self.reason_without_account(address, now).await?],
        };
        reasons.extend(self.reasons_for_missing_code(address, source.map(Network::from), now).await?);
        Ok(Diagnosis { address: address.into(), reasons })
    }

    async fn reason_without_account(&self, address: &EmailAddress, now: Timestamp) -> Result<Reason, InternalError> {
        if self.holders.index.is_protected(address).await? {
            return Ok(Reason::AddressReserved);
        }
        if let Some(until) = self.holders.index.invited_until(address, now).await? {
            return Ok(Reason::Invited { until: until.rfc3339() });
        }
        Ok(if self.backend.settings.sign_up.allows(address) { Reason::NoAccount } else { Reason::SignUpClosed })
    }

    async fn reasons_with_account(&self, id: HolderId, holder: &Holder, now: Timestamp) -> Result<Vec<Reason>> {
        let mut reasons = Vec::new();
        for kind in self.holders.factors.kinds() {
            if !second_factors(holder).any(|record| record.kind == kind) {
                continue;
            }
            let factor = kind.to_string();
            match self.holders.next_attempt_for_user(id, &kind, now).await? {
                NextAttempt::At(until) => reasons.push(Reason::FactorWaits { factor, until: until.rfc3339() }),
                NextAttempt::Never => reasons.push(Reason::FactorBlocked { factor }),
                NextAttempt::Left(_) => {}
            }
        }
        let required = assurance::required_grade(holder);
        if assurance::kinds_with_grade(holder, required.min(Grade::Code)).is_empty() {
            reasons.push(Reason::RecoveryLinkNeeded);
        } else if assurance::kinds_with_grade(holder, required).is_empty() {
            reasons.push(Reason::ApprovedKeyNeeded);
        }
        if holder.suspended().next().is_some() {
            reasons.push(Reason::FactorsSuspended);
        }
        if self.holders.lacks_second_factor(holder) {
            reasons.push(Reason::SecondFactorNeeded);
        }
        if let Some(codes) = holder.find_by_kind(&recovery_codes::KIND)
            && recovery_codes::State::read(&codes.state)?.remaining() == 0
        {
            reasons.push(Reason::NoRecoveryCodeLeft);
        }
        Ok(reasons)
    }

    async fn reasons_for_missing_code(
        &self,
        address: &EmailAddress,
        source: Option<Network>,
        now: Timestamp,
    ) -> Result<Vec<Reason>> {
        let mut reasons = Vec::new();
        for (limit, key, window) in self.emails.send_limits(address, source) {
            if let Some(until) = self.backend.store.full_until(&key, &window, now).await? {
                reasons.push(Reason::SendsUsedUp { limit, until: until.rfc3339() });
            }
        }
        let throttle = self.backend.store.throttle_state(&self.email_codes.failures_key(address), now).await?;
        if throttle.failures >= limits::FAILURES_FOR_LONG_CODES {
            reasons.push(Reason::LongerCodes);
        }
        Ok(reasons)
    }
}

/// Returns the summary of an account; `None` for an anonymous user.
fn summarize_account(
    holder: &Holder,
    timeouts: SessionTimeouts,
    now: Timestamp,
) -> Result<Option<AccountSummary>, InternalError> {
    let (Some(account), Some(address)) = (&holder.account, address_of(holder)?) else { return Ok(None) };
    let sessions = sessions(holder, timeouts, now);
    let last_seen = sessions.iter().map(|origin| origin.seen_at).max();
    Ok(Some(AccountSummary {
        address: (&address).into(),
        created_at: account.created_at.rfc3339(),
        last_used_at: last_seen.unwrap_or(account.last_sign_in).max(account.last_sign_in).rfc3339(),
        factors: second_factors(holder).map(|record| record.kind.to_string()).collect(),
        sessions: sessions.len(),
        app_passwords: account.app_passwords.len(),
        groups: account.groups.clone(),
    }))
}

/// Returns the confirmed factors except the email address, including recovery codes.
fn second_factors(holder: &Holder) -> impl Iterator<Item = &FactorRecord> {
    holder.factors.iter().filter(|record| record.confirmed_at.is_some() && record.kind != email_code::KIND)
}

fn sessions(holder: &Holder, timeouts: SessionTimeouts, now: Timestamp) -> Vec<&SessionOrigin> {
    let origins = holder.sessions.iter().filter_map(|session| session.origin.as_ref());
    let mut live: Vec<_> = origins.filter(|origin| timeouts.is_live(origin, now)).collect();
    live.sort_by_key(|origin| std::cmp::Reverse(origin.seen_at));
    live
}

fn factor(record: &FactorRecord, suspended: bool) -> Result<FactorView, InternalError> {
    let is_recovery_codes = record.kind == recovery_codes::KIND;
    let left = is_recovery_codes.then(|| recovery_codes::State::read(&record.state)).transpose()?;
    Ok(FactorView {
        id: record.id.to_string(),
        kind: record.kind.to_string(),
        name: record.name.clone(),
        added_at: record.added_at.rfc3339(),
        last_used_at: record.last_used_at.map(Timestamp::rfc3339),
        left: left.map(|codes| codes.remaining()),
        fingerprint: security_key::fingerprint(record),
        needs_approval: record.provenance.needs_approval,
        suspended,
    })
}

fn session(origin: &SessionOrigin) -> SessionView {
    SessionView {
        browser: origin.browser.to_string(),
        network: origin.network.clone(),
        begun_at: origin.at.rfc3339(),
        last_seen_at: origin.seen_at.rfc3339(),
    }
}

fn event(event: &Event) -> EventView {
    EventView {
        at: event.at.rfc3339(),
        what: event.kind.to_string(),
        factor: event.factor.to_string(),
        network: event.source.to_string(),
    }
}
