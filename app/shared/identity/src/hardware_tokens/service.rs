//! The inventory of hardware tokens, and their confirmation by the user.

use postern_core::assurance::{self, OwnerAction};
use postern_core::engine::{InternalError, Paged, Result, Transaction};
use postern_core::factor::hotp;
use postern_core::model::{
    AccountContext, AssignedToken, Code, FactorId, FactorKind, FactorRecord, NextAttempt, Proof, Refusal,
    SessionContext, User, UserId,
};
use postern_core::rules::limits;
use postern_core::rules::throttle::{Attempt, Policy};

use super::tables::{self, InventoryRecord};
use crate::accounts::{self, AuthEvent, last_written, log_result};
use crate::email::{AccountChange, FactorSummary};
use crate::services::IdentityServices;

/// The name under which attempts to confirm a token are counted.
const CONFIRMATION: FactorKind = FactorKind::new("hardware-token");

/// Stores hardware tokens, and lets users confirm them.
#[derive(Clone)]
pub struct HardwareTokens {
    identity: IdentityServices,
}

impl HardwareTokens {
    /// Creates the service. It keeps no state outside the store.
    pub fn new(identity: &IdentityServices) -> Self {
        Self { identity: identity.clone() }
    }

    /// Loads the token with this serial number from the inventory.
    pub async fn load(&self, serial: &str) -> Result<Option<InventoryRecord>, InternalError> {
        self.identity.backend.get(&tables::token(serial)).await
    }

    /// Returns a page of the inventory, ordered by serial number.
    ///
    /// # Errors
    /// Fails if the store cannot be read. A single unreadable record is logged and skipped instead.
    pub async fn page(&self, after: Option<String>, limit: usize) -> Result<Paged<InventoryRecord>, InternalError> {
        self.identity.backend.records.page(&tables::tokens(after, limit), self.identity.now()).await
    }

    /// Takes a token away from an account and returns it to the inventory. If the user had confirmed the token, its
    /// factor is removed, and a summary of that factor is returned.
    ///
    /// The token's current counter or time step is saved in the inventory, so that codes that were already used cannot
    /// be used again.
    pub async fn take_back(
        tx: &mut Transaction<'_>,
        user: &mut User,
        serial: &str,
    ) -> Result<Option<FactorSummary>, InternalError> {
        let mut tokens = user.account.iter().flat_map(|account| &account.organisation.hardware_tokens);
        let factor = tokens.find(|token| token.serial == serial).and_then(|token| user.any_factor(token.factor));
        let removed = factor.map(|factor| FactorSummary::new(user, factor));

        let Some(account) = &mut user.account else { return Ok(None) };
        let Some(token) = account.organisation.hardware_tokens.extract_if(.., |token| token.serial == serial).next()
        else {
            return Ok(None);
        };

        let key = tables::token(serial);
        if let Some(record) = tx.get(&key).await? {
            let was_used = record.was_used || !token.last_state.expose().is_empty();
            let state = record.state.merge(&token.last_state)?;
            tx.put(&key, &InventoryRecord { serial: record.serial, state, was_used, user: None }, None)?;
        }

        if removed.is_some() {
            assurance::revoke_factors(user, None, |factor| factor.id == token.factor);
        }
        Ok(removed)
    }

    /// Updates the inventory to agree with an account that was restored from a backup. If two accounts have the same
    /// token, the account that was written last keeps it.
    ///
    /// # Errors
    /// Fails if an account or a token is unreadable, or the account that loses a token cannot be saved.
    pub async fn rebuild(&self, tx: &mut Transaction<'_>, id: UserId) -> Result<()> {
        let Some(mut edit) = self.identity.editor.edit(tx, id).await? else { return Ok(()) };
        let mut has_lost_token = false;

        for serial in assigned_serials(&edit.user) {
            let key = tables::token(&serial);
            let Some(record) = tx.get(&key).await?.filter(|record| record.user != Some(id)) else { continue };

            let mut winner = id;
            if let Some(other_id) = record.user
                && let Some(mut other) = self.identity.editor.edit(tx, other_id).await?
                && assigned_serials(&other.user).contains(&serial)
            {
                if last_written(&edit.user) > last_written(&other.user) {
                    Self::take_back(tx, &mut other.user, &serial).await?;
                    self.identity.editor.save(tx, other).await?;
                } else {
                    Self::take_back(tx, &mut edit.user, &serial).await?;
                    has_lost_token = true;
                    winner = other_id;
                }
            }

            let record = tx.get(&key).await?.unwrap_or(record);
            tx.put(&key, &InventoryRecord { user: Some(winner), ..record }, None)?;
        }

        if has_lost_token { self.identity.editor.save(tx, edit).await } else { Ok(()) }
    }

    /// Returns the tokens that are assigned to an account and wait for its confirmation.
    pub fn unconfirmed(user: &User) -> impl Iterator<Item = &AssignedToken> {
        let tokens = user.account.iter().flat_map(|account| &account.organisation.hardware_tokens);
        tokens.filter(|token| user.any_factor(token.factor).is_none())
    }

    /// Turns an assigned token into a factor of the account, and returns the factor's id. The two consecutive codes
    /// prove that the user has the token, and reveal the position of its counter or clock.
    ///
    /// # Errors
    ///
    /// Fails if the token is not assigned to the account, the codes are wrong, or a step-up is needed.
    pub async fn confirm(
        &self,
        context: &AccountContext,
        serial: &str,
        first: &Code,
        second: &Code,
    ) -> Result<FactorId> {
        log_result(context, &CONFIRMATION, AuthEvent::Enrolled, self.try_confirm(context, serial, first, second).await)
    }

    async fn try_confirm(
        &self,
        context: &SessionContext,
        serial: &str,
        first: &Code,
        second: &Code,
    ) -> Result<FactorId> {
        let id = context.session.user;
        let handle = context.session.handle;
        let state = self.identity.sessions.load_state(context).await?;

        // The assignment is checked here, before the inventory is read, and again in the write below. If an admin
        // reassigns the token in between, the confirmation therefore fails.
        let factor = Self::unconfirmed(state.user()).find(|token| token.serial == serial).map(|token| token.factor);
        let factor = factor.ok_or(Refusal::NotEnrolled)?;
        self.identity.policy.authorize(OwnerAction::AddFactor, context, state.user(), state.now)?;
        let record = self.load(serial).await?.filter(|it| it.user == Some(id));
        let token = record.ok_or(Refusal::NotEnrolled)?.state;

        let attempts = self.identity.backend.records.attempts(accounts::tables::attempts(id, &CONFIRMATION));
        let policy = Policy { blocked_at: u32::MAX, ..limits::FACTOR };
        if let Attempt::Wait(until) = attempts.count(&policy, state.now).await? {
            return Err(Refusal::Throttled { until }.into());
        }

        let kind = token.kind();
        let name = t!("hardware-token-name", serial = serial);

        let confirmed = self.identity.editor.update(context, |user, effects| {
            let authorized_by = self.identity.policy.authorize(OwnerAction::AddFactor, context, user, effects.now)?;
            let assigned = Self::unconfirmed(user).find(|token| token.factor == factor).ok_or(Refusal::NotEnrolled)?;
            let limit = if kind == hotp::KIND { 1 } else { limits::MAX_APPS };
            if user.all_factors().filter(|it| it.kind == kind && it.confirmed_at.is_some()).count() >= limit {
                return Err(Refusal::AlreadyEnrolled.into());
            }

            let state = token.clone().merge(&assigned.last_state)?.synchronise(first, second, effects.now);
            let state = state.ok_or(Refusal::Wrong { next: NextAttempt::Left(1), hint: None })?;

            user.factors.retain(|other| other.kind != kind || other.confirmed_at.is_some());
            let record = FactorRecord::confirmed(factor, kind.clone(), name.clone(), state, effects.now)
                .with_browser(&context.browser)
                .used_at_once();
            let change = AccountChange::enrolment(user, &record, None, effects.now);
            let level = assurance::add_factor(user, record, authorized_by, handle, effects.now);
            user.record_proof(handle, Proof::new(factor, level, effects.now));
            user.save_token_state(factor);

            effects.resets.push(attempts.key.clone());
            effects.record(user, context, &kind, &change)
        });

        confirmed.await?;
        Ok(factor)
    }
}

/// Returns the serial numbers of the tokens that are assigned to an account.
pub fn assigned_serials(user: &User) -> Vec<String> {
    user.account
        .iter()
        .flat_map(|account| &account.organisation.hardware_tokens)
        .map(|token| token.serial.clone())
        .collect()
}
