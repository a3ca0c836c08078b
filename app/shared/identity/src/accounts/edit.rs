//! A user record while it is being changed.

use postern_core::assurance;
use postern_core::engine::Result;
use postern_core::factor::{email_code, is_second_factor};
use postern_core::model::{
    Account, AdminTokenId, ChangeNumber, EmailAddress, FactorId, Refusal, Session, SessionContext, SessionHandle,
    Timestamp, User, UserId,
};

use super::addresses::add_address_to_history;
use super::effects::Effects;
use super::role_alerts::RoleAccess;
use super::unique::UniqueKeys;
use crate::audit::Action;
use crate::email::AccountChange;
use crate::people::{LifecycleState, PersonRow};

/// A copy of a user record to change, and to pass to [`AccountEditor::save`](super::AccountEditor::save).
pub struct UserEdit<'a> {
    /// The id under which the record is saved.
    pub id: UserId,
    /// The record, with the changes so far.
    pub user: User,
    /// What is committed together with the record.
    pub effects: Effects<'a>,
    /// The session that changes its own user, and when a visitor's record expires with it.
    pub(super) session: Option<(SessionHandle, Timestamp)>,
    /// Boxed, because the future of a use case holds several edits.
    pub(super) before: Box<Derived>,
    /// The change of address that this edit reverts.
    pub(super) restored_since: Option<ChangeNumber>,
}

/// What other records need to know about a user record. Comparing it before and after a change tells which of them
/// change too.
#[derive(Default)]
pub(crate) struct Derived {
    pub(super) unique_keys: UniqueKeys,
    pub(super) row: Option<PersonRow>,
    pub(super) is_administrator: bool,
    pub(super) has_grants: bool,
    pub(super) second_factors: usize,
    /// The factors that each session has proved. Only grants need them.
    pub(super) proofs: Vec<(SessionHandle, FactorId)>,
    pub(super) disabled_at: Option<Timestamp>,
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

        Self {
            unique_keys: UniqueKeys::of(user, now),
            row: PersonRow::of(user),
            is_administrator: user.is_administrator(),
            has_grants,
            second_factors: count_second_factors(user),
            proofs: proofs.collect(),
            disabled_at: account.and_then(Account::disabled_since),
            last_report: account.and_then(|account| account.changes.last_report()),
            role: RoleAccess::of(user),
            last_withdrawal: account.and_then(|account| account.changes.last_withdrawal()),
            last_revoked_token: account.and_then(|account| account.changes.last_revoked_token()),
        }
    }

    /// Returns the proofs that were added since `before`, without those of new sessions, which have no grants yet.
    pub(super) fn proofs_since(&self, before: &Self) -> Vec<(SessionHandle, FactorId)> {
        let existed = |session: SessionHandle| before.proofs.iter().any(|(other, _)| *other == session);
        self.proofs.iter().copied().filter(|proof| existed(proof.0) && !before.proofs.contains(proof)).collect()
    }

    /// Returns whether something that the account has issued may have become void since `before`.
    pub(super) fn has_withdrawn_since(&self, before: &Self) -> bool {
        self.last_withdrawal != before.last_withdrawal || self.last_revoked_token != before.last_revoked_token
    }

    /// Returns whether an address has become the account's since `before`. An invited account has none of its own.
    pub(super) fn has_gained_address_since(&self, before: &Self) -> bool {
        self.own_address().is_some() && self.own_address() != before.own_address()
    }

    /// Returns the former address that has dropped out of the account's history since `before`.
    pub(super) fn forgotten_address_since(&self, before: &Self) -> Option<EmailAddress> {
        let known = &self.row.as_ref()?.addresses;
        let earlier = before.row.as_ref()?;
        // The first was the current address, which only an invited account forgets.
        let mut former = earlier.addresses.iter().skip(1);
        EmailAddress::parse_existing(former.find(|address| !known.contains(address))?).ok()
    }

    fn own_address(&self) -> Option<&str> {
        self.row.as_ref().filter(|row| row.standing.state != LifecycleState::Invited).map(|row| row.address.as_str())
    }

    /// Returns whether the account was disabled or reported since `before`.
    pub(super) fn is_locked_since(&self, before: &Self) -> bool {
        (self.disabled_at.is_some() && before.disabled_at.is_none()) || self.last_report != before.last_report
    }
}

impl<'a> UserEdit<'a> {
    /// Continues a change that a session has made to its own user, whose record was `before`.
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

    /// Counts a session's audited actions against the rate limit of its account, which a new session does not reset.
    pub(super) fn count_actions(&mut self) -> Result<(), Refusal> {
        let Some((handle, _)) = self.session else { return Ok(()) };

        for event in self.effects.audit.iter().filter(|event| is_limited(event.action)) {
            // Revoking access can need a step-up, which another session must not be able to use up.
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

    /// Reverts a change of address as unauthorised, and notifies the address that is removed. Links that were sent to
    /// later addresses become invalid.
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
        let masked = email_code::State::read(&former.record.state)?.address.masked();
        effects.notify(user, context, &AccountChange::AddressRestored(masked))?;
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

/// Returns whether an action can be repeated too often. Taking access away, signing in and opening an application are
/// never refused, because a thief could otherwise keep the owner from them.
const fn is_limited(action: Action) -> bool {
    !matches!(
        action,
        Action::SignedIn
            | Action::SignedOut
            | Action::ApplicationOpened
            | Action::SessionsEnded
            | Action::TrustRevoked
            | Action::FactorRemoved
            | Action::AppPasswordRemoved
            | Action::ApiKeyDisabled
            | Action::AddressRestored
            | Action::AdminTokenRevoked
            | Action::FactorAnomaly
    )
}
