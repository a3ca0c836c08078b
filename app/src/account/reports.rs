//! "This wasn't me" links, which let users report an unauthorised change from a notification email. Each link carries
//! an encrypted token, and its use is tracked in the account record.

use std::sync::Arc;

use crate::audit::{Action, Actor};
use crate::backend::Backend;
use crate::email::{AccountChange, ReportEffects};
use crate::i18n;
use crate::users::{ReportTicket, UniqueKey, Users, report_ticket_key, restore_address};
use postern_core::assurance;
use postern_core::engine::{Result, UseCaseError};
use postern_core::factor::email_code::{self, KIND as EMAIL};
use postern_core::model::{EventKind, FactorId, PendingSignIn, Refusal, Session, SessionContext, Timestamp, User};
use postern_core::rules::limits;

/// The event behind a "This wasn't me" link, and the effects of reporting it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReportLinkDetails {
    pub kind: EventKind,
    pub at: Timestamp,
    pub network: String,
    pub effects: ReportEffects,
}

/// What a user needs in order to undo an email address change.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RestoreRequirement {
    /// The emailed link is sufficient, because the account has never had a second factor.
    Link,
    /// The user must also verify a factor enrolled before the email address changed.
    OlderFactor,
    /// No factor predating the change is usable, so an operator must restore the email address.
    Operator,
}

/// Handles "This wasn't me" reports and restores replaced addresses.
#[derive(Clone)]
pub struct Reports {
    backend: Arc<Backend>,
    pub(super) users: Users,
}

impl Reports {
    pub(crate) fn new(users: Users) -> Self {
        Self { backend: Arc::clone(&users.backend), users }
    }

    /// Decrypts a link token, checks its expiry and loads its account.
    async fn load_report_ticket(&self, context: &SessionContext, token: &str) -> Result<(ReportTicket, User)> {
        let Some(ticket) = self.users.links.open_ticket::<ReportTicket>(&report_ticket_key(), token) else {
            tracing::info!(target: "postern::auth", result = "forged ticket", network = %context.network);
            return Err(Refusal::LinkExpired.into());
        };
        let now = self.backend.now();
        let found = self.users.repository.load(ticket.user, now).await?.filter(|_| now < ticket.expires_at);
        Ok((ticket, found.ok_or(Refusal::LinkExpired)?.0))
    }

    /// Returns the details of a "This wasn't me" link without consuming it.
    ///
    /// # Errors
    ///
    /// [`Refusal::LinkExpired`] if the link is invalid, void or expired; [`Refusal::LinkUsed`] if it was used.
    pub async fn preview(&self, context: &SessionContext, token: &str) -> Result<ReportLinkDetails> {
        let (ticket, user) = self.load_report_ticket(context, token).await?;
        let effects = ticket.effects(&user, self.backend.settings.session_timeouts, self.backend.now())?;
        Ok(ReportLinkDetails { kind: ticket.kind, at: ticket.at, network: i18n::event_source(&ticket.source), effects })
    }

    /// Reports a change as unauthorised, in one write; see [`assurance::report`].
    ///
    /// # Errors
    ///
    /// As [`Self::preview`].
    pub async fn report(&self, context: &SessionContext, token: &str) -> Result<ReportEffects> {
        let (ticket, user) = self.load_report_ticket(context, token).await?;
        let id = ticket.user;
        self.users.index.renew_entries(id, &user, self.backend.now()).await?;
        let mut reporter = context.clone();
        reporter.session.user = id;
        let reported = self.users.update_account(id, |user, tx| {
            let effects = ticket.effects(user, self.backend.settings.session_timeouts, tx.now)?;
            assurance::report(user, ticket.scope.address, ticket.first_reportable_change(user), tx.now);
            let event = self.users.activity.external_event(id, EventKind::Disowned, context.network.into(), tx.now)?;
            tx.effects.event = Some(event);
            let event = self.users.audit.event(Action::AccountReported, Actor::ANONYMOUS, Some(context.network));
            tx.audit.push(event.about(id, user));
            tx.notify(user, &reporter, &AccountChange::Reported(effects.clone()))?;
            if let Some((former, mut copy)) = ticket.former_address(user, tx.now).zip(tx.notifications.first().cloned())
            {
                copy.email.to = email_code::State::read(&former.record.state)?.address;
                tx.notifications.push(copy);
            }
            Ok(effects)
        });
        let effects = reported.await.map_err(|error| match error {
            // The account was deleted in the meantime.
            UseCaseError::Refused(Refusal::NotEnrolled) => Refusal::LinkExpired.into(),
            other => other,
        })?;
        tracing::info!(target: "postern::auth", user = %id, network = %context.network, "unauthorised change reported");
        Ok(effects)
    }

    /// Returns what is needed to restore the email address that the link was sent to, or `None` if that address was not
    /// replaced. Also works after the change has been reported.
    ///
    /// # Errors
    ///
    /// [`Refusal::LinkExpired`] if the link is invalid or expired.
    pub async fn address_restore_requirement(
        &self,
        context: &SessionContext,
        token: &str,
    ) -> Result<Option<RestoreRequirement>> {
        let (ticket, user) = self.load_report_ticket(context, token).await?;
        let now = self.backend.now();
        Ok(ticket.former_address(&user, now).and_then(|former| restore_requirement(&user, former.record.id, now)))
    }

    /// Starts restoring the email address that the link was sent to. Returns a session with a pending sign-in if a
    /// factor must be verified first, or `None` if the address was restored immediately.
    ///
    /// # Errors
    ///
    /// [`Refusal::LinkExpired`] if the link cannot restore an address.
    pub async fn begin_address_restore(&self, context: &SessionContext, token: &str) -> Result<Option<Session>> {
        let (ticket, user) = self.load_report_ticket(context, token).await?;
        let id = ticket.user;
        let now = self.backend.now();
        let former = &ticket.former_address(&user, now).ok_or(Refusal::LinkExpired)?.record;
        let address = email_code::State::read(&former.state)?.address;
        self.users.index.reserve(UniqueKey::Address(&address), id, now).await?;
        self.users.index.renew_entries(id, &user, now).await?;
        if restore_requirement(&user, former.id, now) == Some(RestoreRequirement::OlderFactor) {
            let epoch = user.sign_in_epoch().unwrap_or_default();
            let session = self.users.with_time_to_sign_in(context).session;
            let expires_at = session.expires_at.min(now + limits::PENDING_SIGN_IN_LIFETIME);
            let pending =
                PendingSignIn { user: id, address, proved_at: now, epoch, expires_at, restores: Some(former.id) };
            return Ok(Some(Session { pending: Some(pending), ..session }));
        }
        let owner = self.users.account_context(context, id, now);
        self.users
            .update_account(id, |user, tx| {
                let former = ticket.former_address(user, tx.now).ok_or(Refusal::LinkExpired)?.record.id;
                if restore_requirement(user, former, tx.now) != Some(RestoreRequirement::Link) {
                    return Err(Refusal::LinkExpired.into());
                }
                restore_address(user, former, &owner, tx)?;
                tx.log(user, &owner, &EMAIL, EventKind::AddressRestored)?;
                Ok(None)
            })
            .await
    }
}

fn restore_requirement(user: &User, address: FactorId, now: Timestamp) -> Option<RestoreRequirement> {
    let account = user.account.as_ref()?;
    let former = account.former_address(address, now)?;
    Some(if !account.has_had_second_factor && !assurance::requires_second_factor(user) {
        RestoreRequirement::Link
    } else if user.factors.iter().any(|factor| assurance::can_restore(factor, former)) {
        RestoreRequirement::OlderFactor
    } else {
        RestoreRequirement::Operator
    })
}
