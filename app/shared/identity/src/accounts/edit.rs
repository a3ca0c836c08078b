//! A user record while it is being changed.

use postern_core::assurance;
use postern_core::engine::Result;
use postern_core::factor::{email_code, is_second_factor, passkey};
use postern_core::model::{
    Account, AdminTokenId, ChangeNumber, EmailAddress, FactorId, Refusal, Session, SessionContext, SessionEntry,
    SessionHandle, Timestamp, User, UserId,
};

use super::addresses::add_address_to_history;
use super::departure_notices::count_credentials;
use super::effects::Effects;
use super::role_alerts::RoleAccess;
use super::unique::UniqueKeys;
use crate::audit::{Action, AuditEvent};
use crate::email::{AccountChange, ProgramCredentials};
use crate::people::{LifecycleState, PersonRow};

/// A working copy of a user record. Change it, and then pass it to [`AccountEditor::save`](super::AccountEditor::save).
pub struct UserEdit<'a> {
    /// The id under which the record is saved.
    pub id: UserId,
    /// The record, with the changes so far.
    pub user: User,
    /// The activity log entries, audit events and notifications that are committed together with the record.
    pub effects: Effects<'a>,
    /// Set if a session is changing its own user: the session's handle and its expiry time. A visitor's record expires
    /// at that time too.
    pub(super) session: Option<(SessionHandle, Timestamp)>,
    /// A summary of the record before the edit. It is boxed because one future can hold several edits, and would
    /// otherwise be very large.
    pub(super) before: Box<Derived>,
    /// Set if this edit undoes a change of address. It holds the number of the change that is undone.
    pub(super) restored_since: Option<ChangeNumber>,
}

/// A summary of the parts of a user record that are also stored elsewhere, such as in the address index and the list of
/// people. Saving a user compares the summaries from before and after the change, to find out which other records must
/// be updated.
#[derive(Default)]
pub(crate) struct Derived {
    pub(super) unique_keys: UniqueKeys,
    pub(super) row: Option<PersonRow>,
    pub(super) is_administrator: bool,
    pub(super) has_grants: bool,
    pub(super) second_factors: usize,
    /// The signed-in sessions, each with the time until which it stays signed in, if it does.
    pub(super) sessions: Vec<(SessionHandle, Option<Timestamp>)>,
    /// The factors that each session has verified. This is empty unless the account has OpenID Connect grants, because
    /// nothing else needs it.
    pub(super) proofs: Vec<(SessionHandle, FactorId)>,
    pub(super) disabled_at: Option<Timestamp>,
    pub(super) credentials: ProgramCredentials,
    pub(super) last_report: Option<ChangeNumber>,
    pub(super) role: Option<RoleAccess>,
    pub(super) last_withdrawal: Option<ChangeNumber>,
    pub(super) last_revoked_token: Option<AdminTokenId>,
}

impl Derived {
    pub(crate) fn of(user: &User, now: Timestamp) -> Self {
        let account = user.account.as_ref();
        let has_grants = account.is_some_and(|account| account.organisation.has_grants);
        let sessions = if has_grants { user.sessions.as_slice() } else { &[] };
        let proofs = sessions.iter().flat_map(|it| it.proofs.iter().map(|proof| (it.handle, proof.factor)));
        let stays_until = |it: &SessionEntry| Some((it.handle, it.origin.as_ref()?.stay.map(|stay| stay.until)));

        Self {
            unique_keys: UniqueKeys::of(user, now),
            row: PersonRow::of(user),
            is_administrator: user.is_administrator(),
            has_grants,
            second_factors: count_second_factors(user),
            sessions: user.sessions.iter().filter_map(stays_until).collect(),
            proofs: proofs.collect(),
            disabled_at: account.and_then(Account::disabled_since),
            credentials: count_credentials(user, now),
            last_report: account.and_then(|account| account.changes.last_report()),
            role: RoleAccess::of(user),
            last_withdrawal: account.and_then(|account| account.changes.last_withdrawal()),
            last_revoked_token: account.and_then(|account| account.changes.last_revoked_token()),
        }
    }

    /// Returns each pair of a session and a factor that the session has verified since the summary `before` was taken.
    /// Sessions that began after `before` are left out, because they have no OpenID Connect grants yet.
    pub(super) fn proofs_since(&self, before: &Self) -> Vec<(SessionHandle, FactorId)> {
        let existed = |session: SessionHandle| before.proofs.iter().any(|(other, _)| *other == session);
        self.proofs.iter().copied().filter(|proof| existed(proof.0) && !before.proofs.contains(proof)).collect()
    }

    /// Returns whether invitations or recovery links that this account issued may have become invalid since `before`,
    /// for example because one of its admin tokens was revoked.
    pub(super) fn has_withdrawn_since(&self, before: &Self) -> bool {
        self.last_withdrawal != before.last_withdrawal || self.last_revoked_token != before.last_revoked_token
    }

    /// Returns whether the account has gained an address since `before`, by changing its address or by signing in for
    /// the first time. An invited account's address does not count as its own until that first sign-in.
    pub(super) fn has_gained_address_since(&self, before: &Self) -> bool {
        self.own_address().is_some() && self.own_address() != before.own_address()
    }

    /// Returns the former address that has dropped out of the account's history since `before`.
    pub(super) fn forgotten_address_since(&self, before: &Self) -> Option<EmailAddress> {
        let known = &self.row.as_ref()?.addresses;
        let earlier = before.row.as_ref()?;
        // Skip the first entry, which was the current address rather than a former one. When the current address is
        // replaced, it normally joins the history. It only disappears if the account is still invited.
        let mut former = earlier.addresses.iter().skip(1);
        EmailAddress::parse_existing(former.find(|address| !known.contains(address))?).ok()
    }

    fn own_address(&self) -> Option<&str> {
        self.row.as_ref().filter(|row| row.standing.state != LifecycleState::Invited).map(|row| row.address.as_str())
    }

    /// Returns whether, since `before`, the account was disabled or its owner reported a change with "This wasn't me".
    pub(super) fn is_locked_since(&self, before: &Self) -> bool {
        self.is_disabled_since(before) || self.last_report != before.last_report
    }

    pub(super) const fn is_disabled_since(&self, before: &Self) -> bool {
        self.disabled_at.is_some() && before.disabled_at.is_none()
    }
}

impl<'a> UserEdit<'a> {
    /// Wraps a change that a session has already made to its own user, so that it can be saved. `before` summarises the
    /// record as it was before that change.
    pub(crate) fn of_session(session: &Session, user: User, before: Derived, effects: Effects<'a>) -> Self {
        Self {
            id: session.user,
            user,
            effects,
            session: Some((session.handle, session.expires_at)),
            before: Box::new(before),
            restored_since: None,
        }
    }

    /// Counts this edit's audited actions against the rate limit, and refuses the edit if the limit is exceeded. The
    /// counts are stored in the account, so starting a new session does not reset them.
    pub(super) fn count_actions(&mut self) -> Result<(), Refusal> {
        let Some((handle, _)) = self.session else { return Ok(()) };

        for event in self.effects.audit.iter().filter(|event| is_limited(event)) {
            // Verifications are counted per session, and all other actions per account. The owner may have to verify a
            // factor again (a step-up) before revoking a thief's access, so the thief's session must not be able to use
            // up the owner's verifications.
            let counts = if event.action == Action::FactorVerified {
                self.user.session_origin_mut(handle).map(|origin| &mut origin.actions)
            } else {
                self.user.account.as_mut().map(|account| &mut account.actions)
            };
            if let Some(counts) = counts {
                counts.count(event.action.name(), self.effects.now)?;
            }
        }
        Ok(())
    }

    /// Undoes a change of address that the owner did not make. The former address `id` becomes the account's address
    /// again, and both addresses are notified.
    ///
    /// Links that were sent to any address that the account had after the restored address stop working.
    ///
    /// # Errors
    /// Fails with [`Refusal::LinkExpired`] if the account is disabled or can no longer restore the address. Also fails
    /// if a stored address is unreadable.
    pub fn restore_address(&mut self, id: FactorId, context: &SessionContext) -> Result<()> {
        let Self { user, effects, .. } = self;
        if user.is_disabled_or_ended(effects.now) {
            return Err(Refusal::LinkExpired.into());
        }
        let former = user.account.as_mut().and_then(|account| account.take_former_address(id, effects.now));
        let former = former.ok_or(Refusal::LinkExpired)?;
        let address = email_code::State::read(&former.record.state)?.address;
        effects.notify(user, context, &AccountChange::AddressRestored(address.masked()))?;
        effects.copy_to(address);
        assurance::report(user, id, former.replaced_by, effects.now);
        add_address_to_history(user)?;
        user.factors.retain(|factor| factor.kind != email_code::KIND);
        user.factors.insert(0, former.record);
        self.restored_since = Some(former.replaced_by);
        Ok(())
    }
}

pub(super) fn count_second_factors(user: &User) -> usize {
    user.factors.iter().filter(|factor| is_second_factor(factor)).count()
}

/// Returns whether an action is rate limited. Revoking access, signing in and opening an application are never limited,
/// because a thief could otherwise use up the limit and stop the owner from doing these things.
///
/// Nor is verifying a passkey, which an administrator does for every change. The limit on challenges bounds that.
fn is_limited(event: &AuditEvent) -> bool {
    if event.action == Action::FactorVerified && event.factor == Some(passkey::KIND) {
        return false;
    }
    !matches!(
        event.action,
        Action::SignedIn
            | Action::SignedOut
            | Action::ApplicationOpened
            | Action::SessionsEnded
            | Action::FactorRemoved
            | Action::AppPasswordRemoved
            | Action::ApiKeyDisabled
            | Action::AddressRestored
            | Action::AdminTokenRevoked
            | Action::FactorAnomaly
    )
}
