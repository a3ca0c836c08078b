//! The inventory of hardware tokens, and their confirmation by the holder.

use std::sync::Arc;

use data_encoding::BASE64URL_NOPAD;
use postern_core::assurance::{self, AccountAction};
use postern_core::engine::{InternalError, Result};
use postern_core::factor::hotp;
use postern_core::model::{
    AssignedToken, Code, FactorKind, FactorRecord, Holder, HolderId, NextAttempt, Proof, Refusal, Visit,
};
use postern_core::port::{Key, Order, SideEffects};
use postern_core::rules::limits;
use postern_core::rules::throttle::{Attempt, Policy};
use serde::{Deserialize, Serialize};

use super::seed::TokenState;
use crate::backend::Backend;
use crate::email::AccountChange;
use crate::holders::{AuthEvent, Holders, keys, log_result};
use crate::partitions::{Paged, Partitions};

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
    /// Whether a holder has ever confirmed the token. Until then, an import may correct its seed.
    pub was_used: bool,
    pub holder: Option<HolderId>,
    /// The account that the token is being withdrawn from. Until that is done, nobody can confirm it.
    pub previous_holder: Option<HolderId>,
}

/// Stores hardware tokens, and lets holders confirm them.
#[derive(Clone)]
pub struct HardwareTokens {
    backend: Arc<Backend>,
    holders: Holders,
}

impl HardwareTokens {
    pub(crate) fn new(holders: Holders) -> Self {
        Self { backend: Arc::clone(&holders.backend), holders }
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
    pub(crate) async fn save_states(&self, holder: &Holder) -> Result<(), InternalError> {
        let tokens = holder.account.iter().flat_map(|account| &account.hardware_tokens);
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
    pub fn unconfirmed(holder: &Holder) -> impl Iterator<Item = &AssignedToken> {
        let tokens = holder.account.iter().flat_map(|account| &account.hardware_tokens);
        tokens.filter(|token| !token.is_withdrawn && holder.any_factor(token.factor).is_none())
    }

    /// Makes an assigned token a factor of the account, and returns its name. Two consecutive codes show that the
    /// holder has the token, and where its counter or clock stands.
    ///
    /// # Errors
    ///
    /// Fails if the token is not assigned to the account, the codes are wrong, or a step-up is needed.
    pub async fn confirm(&self, visit: &Visit, serial: &str, first: &Code, second: &Code) -> Result<String> {
        log_result(visit, &CONFIRMATION, AuthEvent::Enrolled, self.try_confirm(visit, serial, first, second).await)
    }

    async fn try_confirm(&self, visit: &Visit, serial: &str, first: &Code, second: &Code) -> Result<String> {
        let (id, handle, state) =
            (visit.session.holder, visit.session.handle, self.holders.load_visit_state(visit).await?);
        // The assignment is checked before the inventory and again in the write, so a reassignment cannot overtake this.
        let factor = Self::unconfirmed(state.holder()).find(|token| token.serial == serial).map(|token| token.factor);
        let factor = factor.ok_or(Refusal::NotEnrolled)?;
        self.holders.check_may_add(visit, &state)?;
        let record = self.load(serial).await?.filter(|it| it.holder == Some(id) && it.previous_holder.is_none());
        let token = record.ok_or(Refusal::NotEnrolled)?.state;
        let attempts = keys::attempts(id, &CONFIRMATION);
        let policy = Policy { blocked_at: u32::MAX, ..limits::FACTOR };
        if let (Attempt::Wait(until), _) = self.backend.store.attempt(&attempts, &policy, &attempts, state.now).await? {
            return Err(Refusal::Throttled { until }.into());
        }
        let (kind, name) = (token.kind(), t!("hardware-token-name", serial = serial));
        let confirmed = self.holders.update(visit, |holder, tx| {
            let authorized_by = self.holders.authorize(AccountAction::AddFactor, visit, holder, tx.now)?;
            let assigned =
                Self::unconfirmed(holder).find(|token| token.factor == factor).ok_or(Refusal::NotEnrolled)?;
            let limit = if kind == hotp::KIND { 1 } else { limits::MAX_APPS };
            if holder.all_factors().filter(|it| it.kind == kind && it.confirmed_at.is_some()).count() >= limit {
                return Err(Refusal::AlreadyEnrolled.into());
            }
            let state = token.clone().merge(&assigned.last_state)?.synchronise(first, second, tx.now);
            let state = state.ok_or(Refusal::Wrong { next: NextAttempt::Left(1), hint: None })?;
            holder.factors.retain(|other| other.kind != kind || other.confirmed_at.is_some());
            let record = FactorRecord::confirmed(factor, kind.clone(), name.clone(), state, tx.now);
            let grade = assurance::add_factor(holder, record, authorized_by, handle, tx.now);
            holder.record_proof(handle, Proof::new(factor, grade, tx.now));
            holder.save_token_state(factor);
            tx.effects.reset = Some(attempts.clone());
            tx.record(holder, visit, &kind, &AccountChange::FactorAdded(name.clone()))
        });
        confirmed.await?;
        self.holders.index.protect_addresses(visit).await;
        Ok(name)
    }
}
