//! "This wasn't me" links, which let users report an unauthorised change from a notification email. Each link carries
//! an encrypted token, and its use is tracked in the account record.

use std::sync::Arc;

use postern_core::assurance;
use postern_core::engine::Result;
use postern_core::factor::email_code::{self, KIND as EMAIL};
use postern_core::model::{
    ChangeNumber, EventKind, FactorId, PendingSignIn, Refusal, Session, SessionContext, Timestamp, User,
};
use postern_core::rules::limits;
use postern_identity::accounts::UserEdit;
use postern_identity::audit::{Action, Actor};
use postern_identity::email::{AccountChange, EarlierFactor, ReportEffects, ReportTicket, report_link};
use postern_identity::{ApiKeys, IdentityServices, Suspension, i18n};

/// The event behind a "This wasn't me" link, and the effects of reporting it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReportLinkDetails {
    pub kind: EventKind,
    pub at: Timestamp,
    pub network: String,
    pub effects: ReportEffects,
    /// Whether the report would suspend every approved passkey of the account. The owner would then need an admin to
    /// review those passkeys. False if the account has no approved passkey.
    pub suspends_last_key: bool,
}

/// What a user needs in order to undo an email address change.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RestoreRequirement {
    /// The emailed link is sufficient, because the account has never had a second factor.
    Link,
    /// The user must also verify a factor enrolled before the email address changed.
    OlderFactor,
    /// Only an admin can restore the email address, because none of the factors that the account had before the change
    /// is still usable.
    Admin,
}

/// Handles "This wasn't me" reports and restores replaced addresses.
#[derive(Clone)]
pub struct Reports {
    pub(super) identity: IdentityServices,
    api_keys: Arc<dyn ApiKeys>,
}

impl Reports {
    pub fn new(identity: &IdentityServices, api_keys: Arc<dyn ApiKeys>) -> Self {
        Self { identity: identity.clone(), api_keys }
    }

    /// Decrypts a link token, checks its expiry and loads its account.
    async fn load_report_ticket(&self, context: &SessionContext, token: &str) -> Result<(ReportTicket, User)> {
        let Some(ticket) = report_link::open(&self.identity.backend, token) else {
            tracing::info!(target: "postern::auth", result = "forged ticket", network = %context.network);
            return Err(Refusal::LinkExpired.into());
        };
        let now = self.identity.now();
        let is_live = now.is_within_last(limits::REPORT_LINK_LIFETIME, ticket.expires_at);
        let found = self.identity.repository.load(ticket.user, now).await?.filter(|_| is_live);
        Ok((ticket, found.ok_or(Refusal::LinkExpired)?.0))
    }

    /// Returns the factors that were added shortly before the change that the email is about. If an intruder added one
    /// of them, the owner can select it, and the report then covers everything from that point on. This also works with
    /// a link that has already been used.
    ///
    /// # Errors
    ///
    /// [`Refusal::LinkExpired`] if the link is invalid, void or expired.
    pub async fn earlier_factors(&self, context: &SessionContext, token: &str) -> Result<Vec<EarlierFactor>> {
        let (ticket, user) = self.load_report_ticket(context, token).await?;
        ticket.check_valid(&user, self.identity.now())?;
        Ok(ticket.earlier_factors(&user))
    }

    /// Returns what [`Self::report`] would do, without consuming the link.
    ///
    /// # Errors
    ///
    /// [`Refusal::LinkExpired`] if the link is invalid, void or expired; [`Refusal::LinkUsed`] if it was used.
    pub async fn preview(
        &self,
        context: &SessionContext,
        token: &str,
        start: Option<ChangeNumber>,
    ) -> Result<ReportLinkDetails> {
        let (ticket, user) = self.load_report_ticket(context, token).await?;
        let ticket = ticket.starting_at(start, &user);
        let effects = ticket.effects(&user, self.identity.backend.settings.session_timeouts, self.identity.now())?;

        let since = ticket.first_reportable_change(&user);
        let keys: Vec<_> =
            user.factors.iter().filter(|factor| assurance::is_approved_passkey(&user, factor.id)).collect();
        let suspends_last_key = !keys.is_empty() && keys.iter().all(|key| assurance::is_suspect(key, since));

        let network = i18n::event_source(&ticket.source);
        Ok(ReportLinkDetails { kind: ticket.kind, at: ticket.at, network, effects, suspends_last_key })
    }

    /// Reports a change as unauthorised, in one transaction. [`assurance::report`] describes the effects.
    ///
    /// With `start` set to `None`, the report begins at the change that the email is about. To begin earlier, pass the
    /// number of the change that added an [earlier factor](Self::earlier_factors).
    ///
    /// # Errors
    ///
    /// As [`Self::preview`].
    pub async fn report(
        &self,
        context: &SessionContext,
        token: &str,
        start: Option<ChangeNumber>,
    ) -> Result<ReportEffects> {
        let (ticket, _) = self.load_report_ticket(context, token).await?;
        let id = ticket.user;

        let effects = self
            .identity
            .backend
            .transact(async |tx| -> Result<_> {
                let mut edit = self.identity.editor.edit(tx, id).await?.ok_or(Refusal::LinkExpired)?;
                let ticket = ticket.starting_at(start, &edit.user);
                let effects = ticket.effects(&edit.user, self.identity.backend.settings.session_timeouts, tx.now)?;

                let since = ticket.first_reportable_change(&edit.user);
                let change = AccountChange::report(&edit.user, since, effects.clone());
                assurance::report(&mut edit.user, ticket.scope.address, since, tx.now);
                self.api_keys.suspend_keys(tx, id, &edit.user, Suspension::Reported(since)).await?;
                self.record_report(&mut edit, context, &ticket, &change)?;

                self.identity.editor.save(tx, edit).await?;
                Ok(effects)
            })
            .await?;

        tracing::info!(target: "postern::auth", user = %id, network = %context.network, "unauthorised change reported");
        Ok(effects)
    }

    /// Logs a report, and emails a confirmation to the account's current address. If the report came from a link that
    /// was sent to a former address, that address gets a copy.
    fn record_report(
        &self,
        UserEdit { id, user, effects, .. }: &mut UserEdit<'_>,
        context: &SessionContext,
        ticket: &ReportTicket,
        change: &AccountChange,
    ) -> Result<()> {
        effects.log_external(EventKind::Disowned, context.network.into())?;
        let event = self.identity.audit.event(Action::AccountReported, Actor::ANONYMOUS, Some(context.network));
        effects.audit.push(event.about(*id, user));
        effects.notify(user, context, change)?;
        if let Some(former) = ticket.former_address(user, effects.now) {
            effects.copy_to(email_code::State::read(&former.record.state)?.address);
        }
        Ok(())
    }

    /// Returns what the owner must do to get back the email address that this link was sent to. Returns `None` if that
    /// address has not been replaced. Also works after the change has been reported.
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
        let now = self.identity.now();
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
        let now = self.identity.now();
        let former = &ticket.former_address(&user, now).ok_or(Refusal::LinkExpired)?.record;
        let address = email_code::State::read(&former.state)?.address;

        // An admin may have released the address, and somebody else may have it now.
        let owner = self.identity.repository.find_by_address(&address, now).await?;
        if owner.is_some_and(|owner| owner.id != id) {
            return Err(Refusal::AddressTaken.into());
        }
        if restore_requirement(&user, former.id, now) == Some(RestoreRequirement::OlderFactor) {
            let epoch = user.sign_in_epoch().unwrap_or_default();
            let session =
                self.identity.sessions.with_time_to_sign_in(context, limits::PENDING_SIGN_IN_LIFETIME).session;
            let expires_at = session.expires_at.min(now + limits::PENDING_SIGN_IN_LIFETIME);
            let pending =
                PendingSignIn { user: id, address, proved_at: now, epoch, expires_at, restores: Some(former.id) };
            return Ok(Some(Session { pending: Some(pending), stays: false, ..session }));
        }

        let owner = self.identity.sessions.account_context(context, id, now);
        self.identity
            .backend
            .transact(async |tx| {
                let mut edit = self.identity.editor.edit(tx, id).await?.ok_or(Refusal::LinkExpired)?;
                let former = ticket.former_address(&edit.user, tx.now).ok_or(Refusal::LinkExpired)?.record.id;
                if restore_requirement(&edit.user, former, tx.now) != Some(RestoreRequirement::Link) {
                    return Err(Refusal::LinkExpired.into());
                }

                edit.restore_address(former, &owner)?;
                edit.effects.log(&edit.user, &owner, &EMAIL, EventKind::AddressRestored)?;

                self.identity.editor.save(tx, edit).await?;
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
        RestoreRequirement::Admin
    })
}
