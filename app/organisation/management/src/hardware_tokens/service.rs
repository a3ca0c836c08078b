//! Imports hardware tokens, and assigns them to accounts.

use std::collections::BTreeSet;

use crate::error::{ManagementRefusal, Result};
use postern_core::engine::{InternalError, Paged, Transaction};
use postern_core::factor::hotp;
use postern_core::model::Permission::{ManageAccounts, ReadAccounts, SupportAccounts};
use postern_core::model::{AssignedToken, FactorKind, Network, Refusal, Secret, User, UserId};
use postern_core::port::{WorkOrder, WorkPriority};
use postern_core::rules::limits::MAX_APPS;
use postern_identity::accounts;
use postern_identity::audit::Action;
use postern_identity::email::AccountChange;
use postern_identity::hardware_tokens::{HardwareTokens, InventoryRecord, TokenSeed, assigned_serials, tables};
use postern_identity::i18n;
use postern_identity::import::FileProblem;

use super::key_file::read_seed_file;
use super::seed::SeedFile;
use super::views::{HardwareTokenView, InventoryToken, TokenImportReport};
use crate::management::Management;
use postern_admin::AccountAction;
use postern_admin::AccountRef;
use postern_admin::Admin;
use postern_admin::AdminRefusal;
use postern_admin::batches::{BATCH_SIZE, Batches};
use postern_admin::changes::Change;
use postern_admin::targets::account_mut;

/// The number of tokens on a page.
const PAGE_SIZE: usize = 100;

/// The maximum number of pages of the inventory that one search reads.
const MAX_SEARCHED_PAGES: usize = 100;

/// The maximum number of tokens that are assigned to one account.
const MAX_ASSIGNED: usize = 5;

/// A filter for hardware tokens. The default matches all tokens.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct TokenFilter {
    /// Text that the serial number must contain, ignoring case.
    pub search: String,
    pub is_assigned: Option<bool>,
}

impl TokenFilter {
    fn matches(&self, record: &InventoryRecord) -> bool {
        self.is_assigned.is_none_or(|is_assigned| is_assigned == record.user.is_some())
            && record.serial.to_ascii_lowercase().contains(&self.search.trim().to_ascii_lowercase())
    }
}

/// Imports hardware tokens, and assigns them to accounts.
#[derive(Clone)]
pub struct HardwareTokenService {
    admin: Admin,
    inventory: HardwareTokens,
}

impl Management {
    /// Returns the use cases for hardware tokens.
    pub fn hardware_tokens(&self) -> HardwareTokenService {
        HardwareTokenService { admin: self.admin.clone(), inventory: self.inventory.clone() }
    }
}

impl HardwareTokenService {
    /// Imports the tokens of a PSKC or CSV file; see [`Self::add_tokens`].
    ///
    /// # Errors
    ///
    /// `InvalidFile` with the problems of the file.
    pub async fn import(&self, file: Secret<String>, password: Secret<String>) -> Result<TokenImportReport> {
        self.add_tokens(self.read_file(file, password).await?).await
    }

    /// Reads the tokens of a file as [`Self::import`] does, and changes nothing.
    ///
    /// # Errors
    ///
    /// `InvalidFile` with the problems of the file.
    pub async fn read_file(&self, file: Secret<String>, password: Secret<String>) -> Result<SeedFile> {
        self.admin.require(ManageAccounts)?;
        let language = i18n::current();
        let now = self.admin.now();
        let read = move || i18n::with_language(language, || read_seed_file(file.expose(), password.expose(), now));
        let order = WorkOrder::new(WorkPriority::Creation, Network::LOCAL);
        Ok(self.admin.backend.blocking_pool.execute(order, read).await?.map_err(AdminRefusal::invalid_file)?)
    }

    /// Adds tokens to the inventory. Nothing is written unless all of them are valid.
    ///
    /// A token that is already in the inventory is left unchanged, so that repeating an import never resets a counter.
    /// If the file has a different seed or different settings for a known serial number, the token is corrected, but
    /// only if it is unassigned and has never been used. A token that was used and then deleted is skipped.
    ///
    /// # Errors
    ///
    /// Fails with `InvalidFile` if a serial number or a seed belongs to another token, or a token cannot be corrected.
    /// Fails with `Interrupted` if only some of the tokens were stored.
    pub async fn add_tokens(
        &self,
        SeedFile { tokens, skipped, ignored_columns }: SeedFile,
    ) -> Result<TokenImportReport> {
        self.admin.require(ManageAccounts)?;

        let mut report = TokenImportReport { skipped, ignored_columns, ..TokenImportReport::default() };
        let mut problems = Vec::new();
        let mut serials = BTreeSet::new();
        let mut seeds = BTreeSet::new();
        let mut new_tokens = Vec::new();

        for batch in tokens.chunks(BATCH_SIZE) {
            let mut tx = self.admin.backend.begin();
            self.prefetch(&mut tx, batch).await?;
            for token in batch {
                let seed_key = tables::seed(&self.admin.backend.lookup, &token.state);
                let seed_owner = tx.get(&seed_key).await?;
                let known = tx.get(&tables::token(&token.serial)).await?;
                let has_same_seed = known
                    .as_ref()
                    .is_some_and(|known| tables::seed(&self.admin.backend.lookup, &known.state) == seed_key);

                if !serials.insert(token.serial.clone()) || !seeds.insert(seed_key.untyped()) {
                    problems.push(FileProblem::new(&token.serial, t!("import-duplicate")));
                } else if seed_owner.as_ref().is_some_and(|owner| owner == tables::RETIRED_SEED) {
                    report.skipped.push(FileProblem::new(&token.serial, t!("import-seed-retired")));
                } else if let Some(other) = seed_owner.filter(|serial| *serial != token.serial) {
                    problems.push(FileProblem::new(&token.serial, t!("import-seed-in-use", serial = other)));
                } else if has_same_seed
                    && known.as_ref().is_some_and(|known| known.state.has_same_settings(&token.state))
                {
                    report.already_known += 1;
                } else if known.as_ref().is_some_and(|known| !is_replaceable(known)) {
                    let reason = if has_same_seed { t!("import-settings-differ") } else { t!("import-serial-in-use") };
                    problems.push(FileProblem::new(&token.serial, reason));
                } else {
                    report.replaced.extend(known.map(|known| known.serial));
                    new_tokens.push(token.clone());
                }
            }
        }

        if !problems.is_empty() {
            return Err(AdminRefusal::invalid_file(problems).into());
        }

        let mut batches = Batches::new(new_tokens.iter().map(|token| token.serial.clone()).collect());
        while let Some(batch) = batches.current() {
            report.imported += batches.advance(self.store_tokens(&new_tokens[batch]).await)?.len();
        }
        Ok(report)
    }

    /// Loads what is known about these tokens' seeds and serial numbers, in one round trip.
    async fn prefetch(&self, tx: &mut Transaction<'_>, tokens: &[TokenSeed]) -> Result<(), InternalError> {
        let mut keys = Vec::new();
        for TokenSeed { serial, state } in tokens {
            keys.extend([tables::seed(&self.admin.backend.lookup, state).untyped(), tables::token(serial).untyped()]);
        }
        tx.prefetch(keys).await
    }

    /// Stores tokens in one commit, and returns their serial numbers. Fails with `Contended` if a concurrent import has
    /// taken a seed or a serial number.
    async fn store_tokens(&self, tokens: &[TokenSeed]) -> postern_admin::Result<Vec<String>> {
        self.admin
            .transact(async |tx| {
                // The import may outlast its request, and must stop if the admin loses their role meanwhile.
                self.admin.authorise_again(tx).await?;
                self.prefetch(tx, tokens).await?;
                let mut serials = Vec::new();
                for token in tokens {
                    serials.push(self.stage_token(tx, token.clone()).await?);
                }
                Ok(serials)
            })
            .await
    }

    async fn stage_token(&self, tx: &mut Transaction<'_>, token: TokenSeed) -> Result<String, InternalError> {
        let TokenSeed { serial, state } = token;
        let seed_key = tables::seed(&self.admin.backend.lookup, &state);
        let key = tables::token(&serial);

        let is_seed_free = tx.get(&seed_key).await?.is_none_or(|owner| owner == serial);
        let is_serial_free = tx.get(&key).await?.is_none_or(|known| is_replaceable(&known));
        if !is_seed_free || !is_serial_free {
            return Err(InternalError::Contended);
        }
        tx.put(&seed_key, &serial, None)?;
        tx.put(&key, &InventoryRecord { serial: serial.clone(), state, was_used: false, user: None }, None)?;
        self.admin.audit_log.stage(tx, self.admin.event(Action::HardwareTokenImported).detail(&serial))?;
        Ok(serial)
    }

    /// Assigns a token to an account, whose owner then has to confirm it. With `None`, the token becomes unassigned. In
    /// either case, its previous holder can no longer sign in with it.
    ///
    /// # Errors
    ///
    /// Fails with `NoHardwareToken` if there is no such token. Also fails if the account is not found, or the admin may
    /// not change that account or the previous holder's. A token that its owner could not confirm is refused with
    /// `NoRoomForToken` or [`Refusal::AccountDisabled`].
    pub async fn assign(&self, serial: &str, account: Option<AccountRef<'_>>) -> Result<()> {
        self.admin.require(SupportAccounts)?;
        let target = match account {
            Some(account) => Some(self.admin.targets().find_for(AccountAction::AssignToken, account).await?.id),
            None => None,
        };
        self.move_token(serial, target, |_| Ok(())).await
    }

    /// Assigns a token like [`Self::assign`], but only if nobody has it yet.
    ///
    /// # Errors
    ///
    /// Also fails with `HardwareTokenAssigned` if somebody has the token.
    pub async fn assign_free(&self, serial: &str, account: AccountRef<'_>) -> Result<()> {
        let target = self.admin.targets().find_for(AccountAction::AssignToken, account).await?.id;
        let check =
            |assignee: Option<UserId>| assignee.map_or(Ok(()), |_| Err(ManagementRefusal::HardwareTokenAssigned));
        self.move_token(serial, Some(target), check).await
    }

    /// Takes a token back from this account, whose owner can then no longer sign in with it.
    ///
    /// # Errors
    ///
    /// Fails with `NotAssignee` if the account does not have the token, and in the same cases as [`Self::assign`].
    pub async fn take_back(&self, serial: &str, account: AccountRef<'_>) -> Result<()> {
        let expected = self.admin.targets().find_target(SupportAccounts, account).await?.id;
        let check = |assignee| if assignee == Some(expected) { Ok(()) } else { Err(ManagementRefusal::NotAssignee) };
        self.move_token(serial, None, check).await
    }

    /// Assigns a token to the account `target`, or unassigns it if `target` is `None`. First, `check` is called with
    /// the token's current holder, and can refuse the change.
    async fn move_token(
        &self,
        serial: &str,
        target: Option<UserId>,
        check: impl Fn(Option<UserId>) -> Result<(), ManagementRefusal> + Sync,
    ) -> Result<()> {
        let key = tables::token(serial);

        self.admin
            .transact(async |tx| {
                self.admin.authorise_again(tx).await?;
                let record = tx.get(&key).await?.ok_or(ManagementRefusal::NoHardwareToken)?;
                check(assignee(tx, &record).await?)?;

                if let Some(previous) = record.user.filter(|previous| Some(*previous) != target) {
                    self.take_token_from(tx, previous, serial).await?;
                }
                if let Some(target) = target {
                    self.give_token_to(tx, target, &record).await?;
                }

                // Read again, because taking the token back has updated its state.
                let record = tx.get(&key).await?.ok_or(ManagementRefusal::NoHardwareToken)?;
                tx.put(&key, &InventoryRecord { user: target, ..record }, None)?;
                Ok(())
            })
            .await
    }

    async fn take_token_from(&self, tx: &mut Transaction<'_>, id: UserId, serial: &str) -> Result<()> {
        // Do nothing if the account no longer exists. That can happen after a backup has been restored.
        let Some(mut edit) = self.admin.editor.edit(tx, id).await? else { return Ok(()) };
        self.admin.check_target(&edit.user)?;
        let notification =
            HardwareTokens::take_back(tx, &mut edit.user, serial).await?.map(AccountChange::FactorRemoved);
        if notification.is_some() {
            self.admin.check_own_account(AccountAction::RemoveFactor, id)?;
        }

        let event = self.admin.event(Action::HardwareTokenWithdrawn).detail(serial);
        Ok(self.admin.changes().save_change(tx, edit, Change { event, notification }).await?)
    }

    async fn give_token_to(&self, tx: &mut Transaction<'_>, id: UserId, token: &InventoryRecord) -> Result<()> {
        let serial = token.serial.as_str();
        let mut edit = self.admin.changes().edit(tx, id).await?;
        if edit.user.is_disabled_or_ended(tx.now) {
            return Err(Refusal::AccountDisabled.into());
        }
        let has_room = has_room_for(tx, &edit.user, &token.state.kind()).await?;

        let tokens = &mut account_mut(&mut edit.user)?.organisation.hardware_tokens;
        if tokens.iter().all(|token| token.serial != serial) {
            if tokens.len() >= MAX_ASSIGNED {
                return Err(ManagementRefusal::TooManyHardwareTokens.into());
            }
            if !has_room {
                return Err(ManagementRefusal::NoRoomForToken.into());
            }
            let factor = self.admin.backend.entropy.id();
            tokens.push(AssignedToken { serial: serial.to_owned(), factor, last_state: Secret::new(Vec::new()) });
        }
        let change = self.admin.changes().notified_change(AccountChange::TokenAssigned(serial.to_owned()));
        Ok(self.admin.changes().save_change(tx, edit, change).await?)
    }

    /// Deletes an unassigned token and its seed. If the token was ever used, a hash of its seed is kept so that it
    /// cannot be imported again, which would reset its counter.
    ///
    /// # Errors
    ///
    /// Fails if the admin may not manage accounts, there is no such token, or somebody has it.
    pub async fn delete(&self, serial: &str) -> Result<()> {
        self.admin.require(ManageAccounts)?;
        let key = tables::token(serial);

        self.admin
            .transact(async |tx| {
                self.admin.authorise_again(tx).await?;
                let record = tx.get(&key).await?.ok_or(ManagementRefusal::NoHardwareToken)?;
                if assignee(tx, &record).await?.is_some() {
                    return Err(ManagementRefusal::HardwareTokenAssigned.into());
                }

                let seed_key = tables::seed(&self.admin.backend.lookup, &record.state);
                if is_replaceable(&record) {
                    tx.delete(&seed_key);
                } else {
                    tx.put(&seed_key, &tables::RETIRED_SEED.to_owned(), None)?;
                }
                tx.delete(&key);

                self.admin.audit_log.stage(tx, self.admin.event(Action::HardwareTokenDeleted).detail(serial))?;
                Ok(())
            })
            .await
    }

    /// Returns the token with this serial number.
    ///
    /// # Errors
    ///
    /// Fails if the admin may not read accounts, or there is no such token.
    pub async fn get(&self, serial: &str) -> Result<InventoryToken> {
        self.admin.require(ReadAccounts)?;
        let record = self.inventory.load(serial).await?.ok_or(ManagementRefusal::NoHardwareToken)?;
        let accounts = self.admin.repository.load_accounts(record.user.as_slice()).await?;
        Ok(InventoryToken::new(record, &accounts))
    }

    /// Returns a page of the inventory, ordered by serial number.
    ///
    /// # Errors
    ///
    /// Fails if the admin may not read accounts.
    pub async fn list(&self, cursor: Option<String>) -> Result<Paged<HardwareTokenView>> {
        Ok(self.find(&TokenFilter::default(), cursor).await?.map(HardwareTokenView::from))
    }

    /// Returns a page of the tokens that match `filter`. One call searches at most 10,000 tokens, so more pages may
    /// follow even if this page is not full.
    ///
    /// # Errors
    ///
    /// Fails if the admin may not read accounts.
    pub async fn find(&self, filter: &TokenFilter, cursor: Option<String>) -> Result<Paged<InventoryToken>> {
        self.admin.require(ReadAccounts)?;

        let mut records = Vec::new();
        let mut next = cursor;
        for _ in 0..MAX_SEARCHED_PAGES {
            let page = self.inventory.page(next, PAGE_SIZE).await?;
            records.extend(page.items.into_iter().filter(|record| filter.matches(record)));
            next = page.next;
            if next.is_none() || records.len() > PAGE_SIZE {
                break;
            }
        }

        if records.len() > PAGE_SIZE {
            records.truncate(PAGE_SIZE);
            next = records.last().map(|record| record.serial.clone());
        }

        let ids: Vec<UserId> = records.iter().filter_map(|record| record.user).collect();
        let accounts = self.admin.repository.load_accounts(&ids).await?;
        Ok(Paged { items: records.into_iter().map(|record| InventoryToken::new(record, &accounts)).collect(), next })
    }
}

/// Returns the account that has a token. The account's record is checked too, because after a restore the inventory can
/// name an account that does not have the token.
async fn assignee(tx: &mut Transaction<'_>, token: &InventoryRecord) -> Result<Option<UserId>, InternalError> {
    let Some(id) = token.user else { return Ok(None) };
    let user = tx.get(&accounts::tables::user(id)).await?.unwrap_or_default();
    Ok(assigned_serials(&user).contains(&token.serial).then_some(id))
}

/// Returns whether the account could use another factor of this kind, after confirming the tokens that it already has.
async fn has_room_for(tx: &mut Transaction<'_>, user: &User, kind: &FactorKind) -> Result<bool, InternalError> {
    let mut count = user.all_factors().filter(|factor| factor.kind == *kind && factor.confirmed_at.is_some()).count();
    let waiting: Vec<_> = HardwareTokens::unconfirmed(user).map(|token| tables::token(&token.serial)).collect();
    for key in waiting {
        count += usize::from(tx.get(&key).await?.is_some_and(|token| token.state.kind() == *kind));
    }
    Ok(count < if *kind == hotp::KIND { 1 } else { MAX_APPS })
}

/// Returns whether an import may correct the seed or the settings of a token.
const fn is_replaceable(token: &InventoryRecord) -> bool {
    !token.was_used && token.user.is_none()
}
