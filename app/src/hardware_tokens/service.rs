//! The inventory of hardware tokens, and their confirmation by the user.

use std::sync::Arc;

use data_encoding::BASE64URL_NOPAD;
use postern_core::assurance::{self, AccountAction};
use postern_core::engine::{InternalError, Result};
use postern_core::factor::hotp;
use postern_core::model::{
    AssignedToken, Code, FactorKind, FactorRecord, NextAttempt, Proof, Refusal, SessionContext, User, UserId,
};
use postern_core::port::{Key, Order, SideEffects};
use postern_core::rules::limits;
use postern_core::rules::throttle::{Attempt, Policy};
use serde::{Deserialize, Serialize};

use super::seed::TokenState;
use crate::backend::Backend;
use crate::email::AccountChange;
use crate::partitions::{Paged, Partitions};
use crate::users::{AuthEvent, Users, keys, log_result};

const PARTITIONS: Partitions = Partitions("hardware-tokens");
const INDEX: &str = "hardware-token";

/// The name under which attempts to confirm a token are counted.
const CONFIRMATION: FactorKind = FactorKind::new("hardware-token");

/// A token in the inventory.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct InventoryRecord {
    pub serial: String,
    /// The state when the token was imported or last withdrawn.
    pub state: TokenState,
    /// Whether a user has ever confirmed the token. Until then, an import may correct its seed.
    pub was_used: bool,
    #[serde(rename = "holder")]
    pub user: Option<UserId>,
    /// The account that the token is being withdrawn from. Until that is done, nobody can confirm it.
    #[serde(rename = "previous_holder")]
    pub previous_user: Option<UserId>,
}

/// Stores hardware tokens, and lets users confirm them.
#[derive(Clone)]
pub struct HardwareTokens {
    backend: Arc<Backend>,
    users: Users,
}

impl HardwareTokens {
    pub(crate) fn new(users: Users) -> Self {
        Self { backend: Arc::clone(&users.backend), users }
    }

    /// Returns the store key of a token. Serial numbers are printed on tokens, so they need no hashing.
    pub(crate) fn key(&self, serial: &str) -> Key {
        let selector = self.backend.lookup.hash("serial number", &[serial.as_bytes()])[0];
        Key::ordered(PARTITIONS.slot(selector), INDEX, serial)
    }

    /// Returns the store key of the serial number that has a seed. Two tokens with one seed would accept codes twice.
    pub(crate) fn seed_key(&self, state: &TokenState) -> Key {
        let hash = self.backend.lookup.hash("token seed", &[state.key().secret.expose()]);
        Key::new(BASE64URL_NOPAD.encode(&hash), "hardware-token-seed")
    }

    pub(crate) async fn load(&self, serial: &str) -> Result<Option<InventoryRecord>, InternalError> {
        Ok(self.backend.records.load(&self.key(serial), self.backend.now()).await?.map(|(record, _)| record))
    }

    /// Returns a page of the inventory, ordered by serial number.
    pub(crate) async fn page(
        &self,
        after: Option<String>,
        limit: usize,
    ) -> Result<Paged<InventoryRecord>, InternalError> {
        PARTITIONS.page(&self.backend, INDEX, Order::Ascending, after, limit).await?.decrypt(&self.backend)
    }

    /// Copies the state of an account's tokens to the inventory, so that used codes stay used after its deletion.
    pub(crate) async fn save_states(&self, user: &User) -> Result<(), InternalError> {
        let tokens = user.account.iter().flat_map(|account| &account.hardware_tokens);
        for token in tokens.filter(|token| !token.last_state.expose().is_empty()) {
            let key = self.key(&token.serial);
            let mut update = self.backend.records.update(&key, self.backend.now());
            while let Some(mut record) = update.load::<InventoryRecord>().await? {
                record.state = record.state.merge(&token.last_state)?;
                if update.write(&record, None, SideEffects::default()).await?.is_some() {
                    break;
                }
            }
        }
        Ok(())
    }

    /// Returns the tokens that are assigned to an account and wait for its confirmation.
    pub fn unconfirmed(user: &User) -> impl Iterator<Item = &AssignedToken> {
        let tokens = user.account.iter().flat_map(|account| &account.hardware_tokens);
        tokens.filter(|token| !token.is_withdrawn && user.any_factor(token.factor).is_none())
    }

    /// Makes an assigned token a factor of the account, and returns its name. Two consecutive codes show that the
    /// user has the token, and where its counter or clock stands.
    ///
    /// # Errors
    ///
    /// Fails if the token is not assigned to the account, the codes are wrong, or a step-up is needed.
    pub async fn confirm(&self, context: &SessionContext, serial: &str, first: &Code, second: &Code) -> Result<String> {
        log_result(context, &CONFIRMATION, AuthEvent::Enrolled, self.try_confirm(context, serial, first, second).await)
    }

    async fn try_confirm(&self, context: &SessionContext, serial: &str, first: &Code, second: &Code) -> Result<String> {
        let id = context.session.user;
        let handle = context.session.handle;
        let state = self.users.load_session_state(context).await?;
        // The assignment is checked before the inventory and again in the write, so a reassignment cannot overtake this.
        let factor = Self::unconfirmed(state.user()).find(|token| token.serial == serial).map(|token| token.factor);
        let factor = factor.ok_or(Refusal::NotEnrolled)?;
        self.users.check_may_add(context, &state)?;
        let record = self.load(serial).await?.filter(|it| it.user == Some(id) && it.previous_user.is_none());
        let token = record.ok_or(Refusal::NotEnrolled)?.state;
        let attempts = keys::attempts(id, &CONFIRMATION);
        let policy = Policy { blocked_at: u32::MAX, ..limits::FACTOR };
        if let (Attempt::Wait(until), _) = self.backend.store.attempt(&attempts, &policy, &attempts, state.now).await? {
            return Err(Refusal::Throttled { until }.into());
        }
        let kind = token.kind();
        let name = t!("hardware-token-name", serial = serial);
        let confirmed = self.users.update(context, |user, tx| {
            let authorized_by = self.users.authorize(AccountAction::AddFactor, context, user, tx.now)?;
            let assigned = Self::unconfirmed(user).find(|token| token.factor == factor).ok_or(Refusal::NotEnrolled)?;
            let limit = if kind == hotp::KIND { 1 } else { limits::MAX_APPS };
            if user.all_factors().filter(|it| it.kind == kind && it.confirmed_at.is_some()).count() >= limit {
                return Err(Refusal::AlreadyEnrolled.into());
            }
            let state = token.clone().merge(&assigned.last_state)?.synchronise(first, second, tx.now);
            let state = state.ok_or(Refusal::Wrong { next: NextAttempt::Left(1), hint: None })?;
            user.factors.retain(|other| other.kind != kind || other.confirmed_at.is_some());
            let record = FactorRecord::confirmed(factor, kind.clone(), name.clone(), state, tx.now);
            let strength = assurance::add_factor(user, record, authorized_by, handle, tx.now);
            user.record_proof(handle, Proof::new(factor, strength, tx.now));
            user.save_token_state(factor);
            tx.effects.reset = Some(attempts.clone());
            tx.record(user, context, &kind, &AccountChange::FactorAdded(name.clone()))
        });
        confirmed.await?;
        self.users.index.protect_addresses(context).await;
        Ok(name)
    }
}
