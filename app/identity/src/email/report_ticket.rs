//! The contents of a "This wasn't me" link.

use postern_core::assurance;
use postern_core::model::{
    ChangeNumber, EventKind, EventSource, FactorLevel, FormerAddress, Refusal, ReportScope, Timestamp, User, UserId,
};
use postern_core::rules::SessionTimeouts;
use serde::{Deserialize, Serialize};

use super::notification::ReportEffects;

/// Token payload of a "This wasn't me" link.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct ReportTicket {
    /// Keeps the name that it has in the links that version 0.1.0 has sent.
    #[serde(rename = "holder")]
    pub user: UserId,
    /// What the notification was about.
    pub kind: EventKind,
    /// When the event happened.
    pub at: Timestamp,
    /// Where the change came from.
    pub source: EventSource,
    /// Which changes a report can undo.
    pub scope: ReportScope,
    /// When the link stops working.
    pub expires_at: Timestamp,
}

impl ReportTicket {
    /// Returns the address that received the link, if it was replaced and can be restored.
    pub fn former_address<'h>(&self, user: &'h User, now: Timestamp) -> Option<&'h FormerAddress> {
        user.account
            .as_ref()
            .filter(|account| !account.changes.is_void(self.scope))?
            .former_address(self.scope.address, now)
    }

    /// Returns the number of the earliest change that this link can still undo.
    pub fn first_reportable_change(&self, user: &User) -> ChangeNumber {
        user.account.as_ref().map_or(self.scope.since, |account| account.changes.first_reportable(self.scope))
    }

    /// Previews the effects of the "This wasn't me" link.
    ///
    /// # Errors
    /// Fails with [`Refusal::LinkUsed`] if the change was already reported, and with [`Refusal::LinkExpired`] if the
    /// link was invalidated or its account or address is gone.
    pub fn effects(&self, user: &User, timeouts: SessionTimeouts, now: Timestamp) -> Result<ReportEffects, Refusal> {
        let account = user.account.as_ref().ok_or(Refusal::LinkExpired)?;
        let is_address_gone = user.factor(self.scope.address).is_none() && self.former_address(user, now).is_none();
        if is_address_gone || account.changes.is_void(self.scope) {
            return Err(Refusal::LinkExpired);
        }
        if account.changes.is_reported(self.scope) {
            return Err(Refusal::LinkUsed);
        }

        let since = self.first_reportable_change(user);
        let [suspended, unconfirmed_keys] = assurance::reported_factors(user, since)
            .map(|factors| factors.into_iter().map(|factor| factor.name.clone()).collect());
        let mut older = user.factors.iter().filter(|factor| !assurance::is_suspect(factor, since));
        let has_older_factor =
            older.any(|factor| factor.confirmed_at.is_some() && assurance::factor_level(factor) > FactorLevel::Mail);
        let sessions = user.sessions.iter().filter_map(|session| session.origin.as_ref());

        Ok(ReportEffects {
            sessions_ended: sessions.filter(|origin| timeouts.is_live(origin, now)).count(),
            suspended,
            unconfirmed_keys,
            app_passwords: account.app_passwords.len(),
            admin_tokens: assurance::valid_admin_tokens(user, now).count(),
            needs_recovery: assurance::requires_second_factor(user) && !has_older_factor,
        })
    }
}
