//! The accounts that an admin acts on: finding them, and checking that the admin may change them.

use std::fmt::Display;

use postern_applications::{Catalog, Principal};
use postern_core::assurance;
use postern_core::model::{Account, EmailAddress, FactorRecord, Permission, User, UserId};
use postern_identity::accounts::FoundAccount;

use super::admin::Admin;
use crate::account_action::AccountAction;
use crate::error::{AdminRefusal, Result};

/// Names an account by its id, its user name or its email address. A former address can be used only to show, disable
/// or delete the account.
pub type AccountRef<'a> = &'a (dyn Display + Sync);

/// Finds the accounts that an admin names.
#[derive(Clone, Copy)]
pub struct Targets<'a> {
    admin: &'a Admin,
}

impl Admin {
    /// Returns the ways to find an account.
    pub const fn targets(&self) -> Targets<'_> {
        Targets { admin: self }
    }
}

impl Targets<'_> {
    /// Converts an account into a `Principal`, the form in which access rules evaluate it.
    pub fn principal(self, found: &FoundAccount, catalog: &Catalog) -> Result<Principal> {
        let principal = Principal::of(found.id, &found.user, catalog.groups(), &self.admin.backend.settings)?;
        Ok(principal.ok_or(AdminRefusal::NoAccount)?)
    }

    /// Resolves an id, a user name or an email address to an account's id. The account may have been deleted since.
    pub async fn find_id(self, account: AccountRef<'_>) -> Result<UserId> {
        let text = account.to_string();
        let mut ids = Vec::new();

        if let Ok(address) = EmailAddress::parse_existing(&text) {
            ids.extend(self.admin.people.with_past_address(&address).await?);
            let current = self.admin.repository.find_by_address(&address, self.admin.backend.now()).await?;
            ids.extend(current.map(|found| found.id).filter(|id| !ids.contains(id)));
        } else if let Ok(name) = text.trim().parse() {
            ids.extend(self.admin.repository.find_by_name(&name).await?);
        } else {
            ids.extend(text.trim().parse::<UserId>());
        }

        match ids[..] {
            [] => Err(AdminRefusal::NoAccount.into()),
            [id] => Ok(id),
            _ => Err(AdminRefusal::AmbiguousAccount.into()),
        }
    }

    /// Loads the account that `account` names. It checks no permission.
    pub async fn find_account(self, account: AccountRef<'_>) -> Result<FoundAccount> {
        let id = self.find_id(account).await?;
        let found = self.admin.repository.load(id, self.admin.backend.now()).await?;
        let (user, _) = found.filter(|(user, _)| user.account.is_some()).ok_or(AdminRefusal::NoAccount)?;
        Ok(FoundAccount { id, user })
    }

    /// Finds an account on which the admin may take this action.
    pub async fn find_for(self, action: AccountAction, account: AccountRef<'_>) -> Result<FoundAccount> {
        let found = self.find_target(action.permission(), account).await?;
        self.admin.check_own_account(action, found.id)?;
        Ok(found)
    }

    /// Finds an account that the admin may change with this permission. An address matches only the account that has it
    /// now, so that a change meant for the new holder of `cfo@example.org` is never applied to the previous holder.
    pub async fn find_target(self, permission: Permission, account: AccountRef<'_>) -> Result<FoundAccount> {
        self.admin.require(permission)?;
        let found = match EmailAddress::parse_existing(&account.to_string()) {
            Ok(address) => self.find_by_current_address(&address).await?,
            Err(_) => self.find_account(account).await?,
        };
        self.admin.check_target(&found.user)?;
        Ok(found)
    }

    async fn find_by_current_address(self, address: &EmailAddress) -> Result<FoundAccount> {
        if let Some(found) = self.admin.repository.find_by_address(address, self.admin.backend.now()).await? {
            return Ok(found);
        }
        // No account has this address now, so work out which error to return. `find_id` fails with `NoAccount` if no
        // account has ever had the address. Otherwise it is a former address.
        self.find_id(address).await?;
        Err(AdminRefusal::FormerAddress.into())
    }

    /// Like [`Self::find_for`], but also finds an account by a former address.
    pub(crate) async fn find_leaver(self, action: AccountAction, account: AccountRef<'_>) -> Result<UserId> {
        self.admin.require(action.permission())?;
        let id = self.find_id(account).await?;
        self.admin.check_own_account(action, id)?;
        Ok(id)
    }
}

/// Returns the confirmed factors except the email address, including recovery codes.
pub fn second_factors(user: &User) -> impl Iterator<Item = &FactorRecord> {
    user.factors.iter().filter(|record| assurance::is_reviewable(record))
}

/// Returns the account in a user's record. Fails with `NoAccount` if the user is only a visitor.
pub fn account_mut(user: &mut User) -> Result<&mut Account, AdminRefusal> {
    user.account.as_mut().ok_or(AdminRefusal::NoAccount)
}

/// Returns whether the account has a usable console passkey, without which it cannot use its role.
pub fn has_console_passkey(user: &User) -> bool {
    assurance::console_passkeys(user).next().is_some()
}
