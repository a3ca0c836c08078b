//! Imports hardware tokens, and assigns them to accounts.

use std::collections::BTreeSet;

use futures::future::try_join_all;
use postern_core::assurance;
use postern_core::engine::InternalError;
use postern_core::model::Permission::{ManageAccounts, ReadAccounts, SupportAccounts};
use postern_core::model::{AssignedToken, FactorState, Network, Secret, User, UserId};
use postern_core::port::{Expect, SideEffects, WorkOrder, WorkPriority};

use super::error::{AdminRefusal, Result};
use super::service::{AccountRef, AdminService, Change, account_mut};
use super::views::{HardwareTokenView, TokenImportReport};
use crate::audit::Action;
use crate::email::AccountChange;
use crate::hardware_tokens::{InventoryRecord, SeedFile, TokenSeed, TokenState, read_seed_file};
use crate::i18n;
use crate::import::FileProblem;
use crate::partitions::Paged;
use crate::users::{FoundAccount, Transaction};

/// The number of tokens on a page.
const PAGE_SIZE: usize = 100;

/// The maximum number of tokens that are assigned to one account.
const MAX_ASSIGNED: usize = 5;

impl AdminService {
    /// Imports the tokens of a PSKC or CSV file; see [`read_seed_file`] and [`Self::add_tokens`].
    ///
    /// # Errors
    ///
    /// `InvalidFile` with the problems of the file.
    pub async fn import_tokens(&self, file: Secret<String>, password: Secret<String>) -> Result<TokenImportReport> {
        self.require(ManageAccounts)?;
        let language = i18n::current();
        let now = self.backend.now();
        let read = move || i18n::with_language(language, || read_seed_file(file.expose(), password.expose(), now));
        let order = WorkOrder::new(WorkPriority::Creation, Network::LOCAL);
        self.add_tokens(self.backend.blocking_pool.execute(order, read).await?.map_err(AdminRefusal::from)?).await
    }

    /// Adds tokens to the inventory. Nothing is written unless all of them are valid. Known tokens are left as they
    /// are, so that an import can be repeated and never resets a counter. Another seed or other settings correct a
    /// token that is not assigned and was never used.
    ///
    /// # Errors
    ///
    /// `InvalidFile` if a serial number or a seed belongs to another token, or a token cannot be corrected.
    pub async fn add_tokens(
        &self,
        SeedFile { tokens, skipped, ignored_columns }: SeedFile,
    ) -> Result<TokenImportReport> {
        self.require(ManageAccounts)?;
        let mut report = TokenImportReport { skipped, ignored_columns, ..TokenImportReport::default() };
        let mut problems = Vec::new();
        let mut serials = BTreeSet::new();
        let mut seeds = BTreeSet::new();
        let mut new_tokens = Vec::new();
        for token in tokens {
            let seed_key = self.hardware_tokens.seed_key(&token.state);
            let seed_owner = self.backend.records.load::<String>(&seed_key, self.backend.now()).await?;
            let known = self.hardware_tokens.load(&token.serial).await?;
            let has_same_seed =
                known.as_ref().is_some_and(|known| self.hardware_tokens.seed_key(&known.state) == seed_key);
            if !serials.insert(token.serial.clone()) || !seeds.insert(seed_key.clone()) {
                problems.push(FileProblem::new(&token.serial, t!("import-duplicate")));
            } else if let Some((other, _)) = seed_owner.filter(|(serial, _)| *serial != token.serial) {
                problems.push(FileProblem::new(&token.serial, t!("import-seed-in-use", serial = other)));
            } else if has_same_seed && known.as_ref().is_some_and(|known| known.state.has_same_settings(&token.state)) {
                report.already_known += 1;
            } else if known.as_ref().is_some_and(|known| !is_replaceable(known)) {
                let reason = if has_same_seed { t!("import-settings-differ") } else { t!("import-serial-in-use") };
                problems.push(FileProblem::new(&token.serial, reason));
            } else {
                new_tokens.push(token);
            }
        }
        if !problems.is_empty() {
            return Err(AdminRefusal::from(problems).into());
        }
        for token in new_tokens {
            self.add_token(token).await?;
            report.imported += 1;
        }
        Ok(report)
    }

    /// Fails with `Contended` if a concurrent import has taken the seed or the serial number.
    async fn add_token(&self, TokenSeed { serial, state }: TokenSeed) -> Result<(), InternalError> {
        let records = &self.backend.records;
        let now = self.backend.now();
        let seed_key = self.hardware_tokens.seed_key(&state);
        let key = self.hardware_tokens.key(&serial);
        records.write(&seed_key, Expect::Absent, &serial, None, SideEffects::default(), now).await?;
        let owns_seed = records.load::<String>(&seed_key, now).await?.is_some_and(|(owner, _)| owner == serial);
        let mut update = records.update(&key, now);
        let is_free = update.load().await?.is_none_or(|known| is_replaceable(&known));
        let event = self.event(Action::HardwareTokenImported).detail(&serial);
        let record = InventoryRecord { serial, state, was_used: false, user: None, previous_user: None };
        let is_added = owns_seed && is_free && self.users.audit.write(&update, &record, None, Some(event)).await?;
        if is_added { Ok(()) } else { Err(InternalError::Contended) }
    }

    /// Assigns a token to an account, whose owner then confirms it, or with `None` to nobody. The previous user loses
    /// the factor. If this is interrupted, repeating it completes it.
    ///
    /// # Errors
    ///
    /// `NoHardwareToken`, or as [`Self::apply`] for either account.
    pub async fn assign_token(&self, serial: &str, account: Option<AccountRef<'_>>) -> Result<()> {
        self.require(SupportAccounts)?;
        let target = match account {
            Some(account) => Some(self.find_target(SupportAccounts, account).await?),
            None => None,
        };
        if target.as_ref().is_some_and(|found| other_tokens(&found.user, serial) >= MAX_ASSIGNED) {
            return Err(AdminRefusal::TooMany.into());
        }
        let key = self.hardware_tokens.key(serial);
        let mut update = self.backend.records.update(&key, self.backend.now());
        loop {
            let mut record: InventoryRecord = update.load().await?.ok_or(AdminRefusal::NoHardwareToken)?;
            let previous = record.previous_user.take();
            if let Some(previous) = previous {
                let last_state = self.withdraw(previous, serial).await?;
                record.was_used |= last_state.as_ref().is_none_or(|state| !state.expose().is_empty());
                record.state = last_state.iter().try_fold(record.state, TokenState::merge)?;
            } else if record.user == target.as_ref().map(|found| found.id) {
                break;
            } else {
                if let Some(found) = self.load_account(record.user).await? {
                    self.check_target(&found.user)?;
                }
                record.previous_user = std::mem::replace(&mut record.user, target.as_ref().map(|found| found.id));
            }
            if update.write(&record, None, SideEffects::default()).await?.is_some()
                && let Some(previous) = self.load_account(previous).await?
            {
                // The inventory has the token's state now, so the account can forget it.
                let forget = |user: &mut User, _: &mut Transaction<'_>| -> Result<()> {
                    account_mut(user)?.hardware_tokens.retain(|token| token.serial != serial || !token.is_withdrawn);
                    Ok(())
                };
                self.users.update_account_with(previous.id, forget).await?;
            }
        }
        let Some(target) = target else { return Ok(()) };
        self.update_account(&target, |user| {
            let tokens = &mut account_mut(user)?.hardware_tokens;
            tokens.retain(|token| token.serial != serial || !token.is_withdrawn);
            if tokens.iter().all(|token| token.serial != serial) {
                let factor = self.backend.entropy.id();
                let last_state = Secret::new(Vec::new());
                tokens.push(AssignedToken { serial: serial.to_owned(), factor, last_state, is_withdrawn: false });
            }
            Ok(self.notify(AccountChange::TokenAssigned(serial.to_owned())))
        })
        .await
    }

    /// Returns an account's tokens to the inventory, so that their counters outlive the account.
    pub(super) async fn take_back_tokens(&self, FoundAccount { id, user }: &FoundAccount) -> Result<()> {
        for token in user.account.iter().flat_map(|account| &account.hardware_tokens) {
            let user = self.hardware_tokens.load(&token.serial).await?.and_then(|record| record.user);
            if user == Some(*id) {
                Box::pin(self.assign_token(&token.serial, None)).await?;
            }
        }
        Ok(())
    }

    /// Removes a token's factor from an account. Returns its last state, or `None` if the account no longer exists.
    async fn withdraw(&self, id: UserId, serial: &str) -> Result<Option<FactorState>> {
        let Some(found) = self.load_account(Some(id)).await? else { return Ok(None) };
        let mut last_state = Secret::new(Vec::new());
        self.update_account(&found, |user| {
            let mut change = Change::from(self.event(Action::HardwareTokenWithdrawn).detail(serial));
            let mut tokens = account_mut(user)?.hardware_tokens.iter_mut();
            let Some(token) = tokens.find(|token| token.serial == serial) else { return Ok(change) };
            token.is_withdrawn = true;
            last_state = token.last_state.clone();
            let id = token.factor;
            if let Some(factor) = user.any_factor(id) {
                change.notification = Some(AccountChange::FactorRemoved(factor.name.clone()));
                assurance::revoke_factors(user, None, |factor| factor.id == id);
            }
            Ok(change)
        })
        .await?;
        Ok(Some(last_state))
    }

    /// Returns a page of the inventory, ordered by serial number.
    ///
    /// # Errors
    ///
    /// Fails if the operator may not read accounts.
    pub async fn hardware_tokens(&self, cursor: Option<String>) -> Result<Paged<HardwareTokenView>> {
        self.require(ReadAccounts)?;
        let Paged { items, next } = self.hardware_tokens.page(cursor, PAGE_SIZE).await?;
        let users = try_join_all(items.iter().map(|record| self.load_account(record.user))).await?;
        let views = items.into_iter().zip(users).map(|(record, user)| HardwareTokenView::new(record, user));
        Ok(Paged { items: views.collect(), next })
    }

    async fn load_account(&self, id: Option<UserId>) -> Result<Option<FoundAccount>, InternalError> {
        let Some(id) = id else { return Ok(None) };
        Ok(self.users.repository.load(id, self.backend.now()).await?.map(|(user, _)| FoundAccount { id, user }))
    }
}

/// Returns whether an import may correct the seed or the settings of a token.
const fn is_replaceable(token: &InventoryRecord) -> bool {
    !token.was_used && token.user.is_none() && token.previous_user.is_none()
}

fn other_tokens(user: &User, serial: &str) -> usize {
    user.account.iter().flat_map(|account| &account.hardware_tokens).filter(|token| token.serial != serial).count()
}
