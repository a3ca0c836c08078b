//! "This wasn't me": the link in notifications by which an owner reports an unauthorised change. The link contains a
//! sealed ticket; the account's record shows whether it was used.

use data_encoding::BASE64URL_NOPAD;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use crate::portal::notifications::{ChangeOrigin, language_of};
use crate::portal::visit_state::is_live;
use crate::portal::{Answer, InternalError, Portal, UseCaseError};
use crate::words::{language, not_me};
use postern_core::assurance;
use postern_core::factor::email_code::{self, KIND as EMAIL};
use postern_core::model::{
    ChangeNumber, EventKind, FactorRecord, FormerAddress, Grade, Holder, HolderId, Refusal, ReportScope, Timestamp,
    Visit,
};
use postern_core::port::{Key, SideEffects};
use postern_core::rules::limits;

/// The maximum length of a ticket, in characters. Real tickets have about 350.
const MAX_TICKET_LEN: usize = 800;

/// The content of a report link.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(in crate::portal) struct ReportTicket {
    pub holder: HolderId,
    what: EventKind,
    at: Timestamp,
    network: String,
    scope: ReportScope,
    expires_at: Timestamp,
}

/// The event that a link is about, and what reporting it would do.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TicketDetails {
    pub what: EventKind,
    pub at: Timestamp,
    pub network: String,
    pub effects: ReportEffects,
}

/// What a report does to an account.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReportEffects {
    /// The number of live sessions that end.
    pub sessions_ended: usize,
    /// The names of the factors that are suspended, including recovery codes.
    pub suspended: Vec<String>,
    /// The number of app passwords that are revoked.
    pub app_passwords: usize,
    /// Whether no usable second factor is left, so that signing in needs a recovery link.
    pub needs_recovery: bool,
}

impl ReportTicket {
    /// Returns the address that received the link, if it was replaced and can be restored.
    pub fn former_address<'h>(&self, holder: &'h Holder, now: Timestamp) -> Option<&'h FormerAddress> {
        holder
            .account
            .as_ref()
            .filter(|account| !account.changes.is_void(self.scope))?
            .former_address(self.scope.address, now)
    }

    fn since(&self, holder: &Holder) -> ChangeNumber {
        holder.account.as_ref().map_or(self.scope.since, |account| account.changes.first_reportable(self.scope))
    }

    /// Returns what a report would do, or refuses a link that was used or voided.
    fn effects(&self, holder: &Holder, now: Timestamp) -> Result<ReportEffects, Refusal> {
        let account = holder.account.as_ref().ok_or(Refusal::TicketOver)?;
        let is_displaced = holder.factor(self.scope.address).is_none() && self.former_address(holder, now).is_none();
        if is_displaced || account.changes.is_void(self.scope) {
            return Err(Refusal::TicketOver);
        }
        if account.changes.is_reported(self.scope) {
            return Err(Refusal::TicketUsed);
        }
        let (suspect, older): (Vec<&FactorRecord>, _) =
            holder.factors.iter().partition(|factor| assurance::is_suspect(factor, self.since(holder)));
        let has_older =
            older.iter().any(|factor| factor.confirmed_at.is_some() && assurance::grade(factor) > Grade::Mail);
        let sessions = holder.sessions.iter().filter_map(|session| session.opened.as_ref());
        Ok(ReportEffects {
            sessions_ended: sessions.filter(|origin| is_live(origin, now)).count(),
            suspended: suspect.into_iter().map(|factor| factor.name.clone()).collect(),
            app_passwords: account.app_passwords.len(),
            needs_recovery: assurance::requires_second_factor(holder) && !has_older,
        })
    }
}

fn ticket_key() -> Key {
    Key::new("letters", "this-was-not-me")
}

impl Portal {
    /// Returns the report link for an email to the account's current address. `holder` is the state after the change.
    pub(in crate::portal) fn report_link(
        &self,
        holder: &Holder,
        origin: &ChangeOrigin<'_>,
        what: EventKind,
        now: Timestamp,
    ) -> Result<Option<String>, InternalError> {
        let (Some(account), Some(email)) = (&holder.account, holder.only(&EMAIL)) else { return Ok(None) };
        let issued = account.changes.latest();
        let since = if what.adds_factor() { issued } else { account.changes.upcoming() };
        let ticket = ReportTicket {
            holder: origin.holder,
            what,
            at: now,
            network: origin.network.to_owned(),
            scope: ReportScope { address: email.id, since, issued },
            expires_at: now + limits::REPORT_LINK_LIFETIME,
        };
        self.seal_link("/not-me", &ticket_key(), &ticket).map(Some)
    }

    /// Returns one link that reports everything that two links do, for a digest.
    pub(in crate::portal) fn merge_report_links(&self, one: &str, other: &str) -> Result<String, InternalError> {
        let open = |link: &str| self.open_ticket::<ReportTicket>(&ticket_key(), link.rsplit_once('=')?.1);
        match (open(one), open(other)) {
            (Some(one), Some(other)) if one.scope.address == other.scope.address => {
                let scope = ReportScope {
                    since: one.scope.since.min(other.scope.since),
                    issued: one.scope.issued.max(other.scope.issued),
                    ..other.scope
                };
                self.seal_link("/not-me", &ticket_key(), &ReportTicket { scope, ..other })
            }
            _ => Ok(other.to_owned()),
        }
    }

    /// Returns the URL of a page with a ticket that is sealed for `key`.
    pub(super) fn seal_link(&self, path: &str, key: &Key, ticket: &impl Serialize) -> Result<String, InternalError> {
        let ticket = BASE64URL_NOPAD.encode(&self.backend.records.seal(key, ticket)?);
        Ok(format!("{}{path}?ticket={ticket}", self.settings.origin))
    }

    /// Opens the ticket of a link from [`seal_link`](Self::seal_link).
    pub(super) fn open_ticket<T: DeserializeOwned>(&self, key: &Key, text: &str) -> Option<T> {
        if text.len() > MAX_TICKET_LEN {
            return None;
        }
        self.backend.records.open(key, &BASE64URL_NOPAD.decode(text.as_bytes()).ok()?).ok()
    }

    /// Returns an unexpired ticket with its account.
    pub(super) async fn load_report_ticket(&self, visit: &Visit, text: &str) -> Answer<(ReportTicket, Holder)> {
        let Some(ticket) = self.open_ticket::<ReportTicket>(&ticket_key(), text) else {
            tracing::info!(target: "postern::auth", result = "forged ticket", network = %visit.network);
            return Err(Refusal::TicketOver.into());
        };
        let now = self.now();
        let found = self.holder_of(ticket.holder, now).await?.filter(|_| now < ticket.expires_at);
        Ok((ticket, found.ok_or(Refusal::TicketOver)?.0))
    }

    /// Returns what a link is about, without using it.
    ///
    /// # Errors
    ///
    /// [`Refusal::TicketOver`] if the link is invalid, void or expired; [`Refusal::TicketUsed`] if it was used.
    pub async fn read_ticket(&self, visit: &Visit, text: &str) -> Answer<TicketDetails> {
        let (ticket, holder) = self.load_report_ticket(visit, text).await?;
        let effects = ticket.effects(&holder, self.now())?;
        Ok(TicketDetails { what: ticket.what, at: ticket.at, network: ticket.network, effects })
    }

    /// Reports a change as unauthorised, in one write; see [`assurance::report`].
    ///
    /// # Errors
    ///
    /// As [`read_ticket`](Self::read_ticket).
    pub async fn report_unauthorized(&self, visit: &Visit, text: &str) -> Answer<ReportEffects> {
        let (ticket, holder) = self.load_report_ticket(visit, text).await?;
        let id = ticket.holder;
        self.renew_entries(id, &holder, self.now()).await?;
        let mut reporter = visit.clone();
        reporter.session.holder = id;
        let reported = self.change_account(id, |holder, now| {
            let effects = ticket.effects(holder, now)?;
            assurance::report(holder, ticket.scope.address, ticket.since(holder), now);
            let event = self.event_from(id, EventKind::Disowned, visit.network.to_string(), now)?;
            let summary = language::write_in(language_of(holder), || {
                let done = not_me::done(effects.sessions_ended, &effects.suspended, effects.app_passwords);
                [done, not_me::steps(effects.needs_recovery, self.settings.support.as_deref())].concat().join(" ")
            });
            let mut notifications = self.notification(holder, &reporter, EventKind::Disowned, &summary, now)?;
            if let Some((former, mut copy)) = ticket.former_address(holder, now).zip(notifications.first().cloned()) {
                copy.letter.to = email_code::State::read(&former.record.state)?.address;
                notifications.push(copy);
            }
            Ok((effects, SideEffects::event(Some(event)), notifications))
        });
        let effects = reported.await.map_err(|error| match error {
            // The account was deleted in the meantime.
            UseCaseError::Refused(Refusal::NotEnrolled) => Refusal::TicketOver.into(),
            other => other,
        })?;
        tracing::info!(target: "postern::auth", holder = %id, network = %visit.network, "unauthorised change reported");
        Ok(effects)
    }
}
