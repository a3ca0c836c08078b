//! Imports hardware tokens, and assigns them to accounts.

use std::collections::BTreeSet;

use postern_core::engine::{InternalError, Paged, Transaction};
use postern_core::model::Permission::{ManageAccounts, ReadAccounts, SupportAccounts};
use postern_core::model::{AssignedToken, Network, Secret, UserId};
use postern_core::port::{WorkOrder, WorkPriority};

use super::error::{AdminRefusal, Result};
use super::service::{AccountRef, AdminService, Change, account_mut};
use super::views::{HardwareTokenView, TokenImportReport};
use crate::audit::Action;
use crate::email::AccountChange;
use crate::hardware_tokens::{HardwareTokens, InventoryRecord, SeedFile, TokenSeed, read_seed_file, tables};
use crate::i18n;
use crate::import::FileProblem;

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
            let seed_key = tables::seed(&self.backend.lookup, &token.state);
            let seed_owner = self.backend.records.load(&seed_key, self.backend.now()).await?;
            let known = self.hardware_tokens.load(&token.serial).await?;
            let has_same_seed =
                known.as_ref().is_some_and(|known| tables::seed(&self.backend.lookup, &known.state) == seed_key);
            if !serials.insert(token.serial.clone()) || !seeds.insert(seed_key.untyped()) {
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
        let seed_key = tables::seed(&self.backend.lookup, &state);
        let key = tables::token(&serial);
        let mut tx = self.backend.begin();
        let is_seed_free = tx.get(&seed_key).await?.is_none_or(|owner| owner == serial);
        let is_serial_free = tx.get(&key).await?.is_none_or(|known| is_replaceable(&known));
        tx.put(&seed_key, &serial, None)?;
        self.audit.stage(&mut tx, self.event(Action::HardwareTokenImported).detail(&serial))?;
        tx.put(&key, &InventoryRecord { serial, state, was_used: false, user: None }, None)?;
        if is_seed_free && is_serial_free && tx.commit().await? { Ok(()) } else { Err(InternalError::Contended) }
    }

    /// Assigns a token to an account, whose owner then confirms it, or with `None` to nobody. Whoever had it loses the
    /// factor.
    ///
    /// # Errors
    ///
    /// `NoHardwareToken`, or as [`Self::apply`] for either account.
    pub async fn assign_token(&self, serial: &str, account: Option<AccountRef<'_>>) -> Result<()> {
        self.require(SupportAccounts)?;
        let target = match account {
            Some(account) => Some(self.find_target(SupportAccounts, account).await?.id),
            None => None,
        };
        let key = tables::token(serial);
        let mut tx = self.backend.begin();
        loop {
            self.authorise_again(&mut tx).await?;
            let previous = tx.get(&key).await?.ok_or(AdminRefusal::NoHardwareToken)?.user;
            if let Some(previous) = previous.filter(|previous| Some(*previous) != target) {
                self.take_token_from(&mut tx, previous, serial).await?;
            }
            if let Some(target) = target {
                self.give_token_to(&mut tx, target, serial).await?;
            }
            // Read again, because taking the token back has updated its state.
            let record = tx.get(&key).await?.ok_or(AdminRefusal::NoHardwareToken)?;
            tx.put(&key, &InventoryRecord { user: target, ..record }, None)?;
            if tx.commit().await? {
                return Ok(());
            }
        }
    }

    async fn take_token_from(&self, tx: &mut Transaction<'_>, id: UserId, serial: &str) -> Result<()> {
        // After a restore, the inventory can name an account that is gone.
        let Some(mut edit) = self.users.edit(tx, id).await? else { return Ok(()) };
        self.check_target(&edit.user)?;
        let notification =
            HardwareTokens::take_back(tx, &mut edit.user, serial).await?.map(AccountChange::FactorRemoved);
        let event = self.event(Action::HardwareTokenWithdrawn).detail(serial);
        self.save(tx, edit, Change { event, notification }).await
    }

    async fn give_token_to(&self, tx: &mut Transaction<'_>, id: UserId, serial: &str) -> Result<()> {
        let mut edit = self.edit(tx, id).await?;
        let tokens = &mut account_mut(&mut edit.user)?.hardware_tokens;
        if tokens.iter().all(|token| token.serial != serial) {
            if tokens.len() >= MAX_ASSIGNED {
                return Err(AdminRefusal::TooMany.into());
            }
            let factor = self.backend.entropy.id();
            tokens.push(AssignedToken { serial: serial.to_owned(), factor, last_state: Secret::new(Vec::new()) });
        }
        self.save(tx, edit, self.notified_change(AccountChange::TokenAssigned(serial.to_owned()))).await
    }

    /// Returns a page of the inventory, ordered by serial number.
    ///
    /// # Errors
    ///
    /// Fails if the operator may not read accounts.
    pub async fn hardware_tokens(&self, cursor: Option<String>) -> Result<Paged<HardwareTokenView>> {
        self.require(ReadAccounts)?;
        let Paged { items, next } = self.hardware_tokens.page(cursor, PAGE_SIZE).await?;
        let ids: Vec<UserId> = items.iter().filter_map(|record| record.user).collect();
        let accounts = self.repository.load_accounts(&ids).await?;
        let view = |record: InventoryRecord| {
            let account = accounts.iter().find(|found| Some(found.id) == record.user);
            HardwareTokenView::new(record, account.map(|found| &found.user))
        };
        Ok(Paged { items: items.into_iter().map(view).collect(), next })
    }
}

/// Returns whether an import may correct the seed or the settings of a token.
const fn is_replaceable(token: &InventoryRecord) -> bool {
    !token.was_used && token.user.is_none()
}
