//! The state of the directory, and the link between an account and its entry.

use std::collections::HashSet;

use crate::error::{ManagementRefusal, Result};
use postern_core::model::Permission::ReadAccounts;
use postern_directory::DirectorySync;
use postern_directory::{DirectorySettings, DirectoryStatus, Report};
use postern_identity::audit::{Action, ActorKind};
use postern_identity::people::PersonRow;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::apply::Applier;
use crate::management::Management;
use postern_admin::AccountAction;
use postern_admin::AccountRef;
use postern_admin::Admin;
use postern_admin::admin::Identity;
use postern_admin::targets::account_mut;

/// The state of the directory runs, and their latest plan.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct DirectoryDetails {
    pub status: DirectoryStatus,
    /// The report of the latest run or preview that was able to read the directory.
    pub report: Option<Report>,
}

/// Shows the state of the directory, starts its runs and unlinks accounts.
#[derive(Clone)]
pub struct DirectoryService {
    pub(super) admin: Admin,
    pub(super) sync: DirectorySync,
}

impl Management {
    /// Returns the use cases for the directory.
    pub fn directory(&self) -> DirectoryService {
        DirectoryService { admin: self.admin.clone(), sync: self.sync.clone() }
    }
}

impl DirectoryService {
    /// Applies the changes that the admin has not decided on. The audit log names the directory as their actor.
    pub(super) fn as_directory(&self) -> Applier {
        Applier { admin: self.admin.acting_as(Identity::unrestricted(ActorKind::Directory, None)) }
    }

    /// Returns the settings of the directory, or `None` if the portal has none.
    pub fn settings(&self) -> Option<&DirectorySettings> {
        self.sync.settings()
    }

    /// Returns the state of the directory runs, or `None` if the portal has no directory.
    ///
    /// # Errors
    /// Fails if the admin may not read accounts.
    pub async fn status(&self) -> Result<Option<DirectoryStatus>> {
        self.admin.require(ReadAccounts)?;
        Ok(self.sync.status().await?)
    }

    /// Returns the report of the latest run or preview that could read the directory.
    ///
    /// # Errors
    /// Fails if the admin may not read accounts.
    pub async fn report(&self) -> Result<Option<Report>> {
        self.admin.require(ReadAccounts)?;
        Ok(self.sync.report().await?)
    }

    /// Returns both the status and the report.
    ///
    /// # Errors
    /// `NoDirectory`. Fails if the admin may not read accounts.
    pub async fn details(&self) -> Result<DirectoryDetails> {
        let status = self.status().await?.ok_or(ManagementRefusal::NoDirectory)?;
        Ok(DirectoryDetails { status, report: self.report().await? })
    }

    /// Counts the accounts that are linked to an entry, even if the portal has no directory any more.
    ///
    /// # Errors
    /// Fails if the admin may not read accounts.
    pub async fn linked_accounts(&self) -> Result<usize> {
        self.admin.require(ReadAccounts)?;
        let mut count = 0;
        self.admin.people.for_each(|_, row| count += usize::from(row.entry.is_some())).await?;
        Ok(count)
    }

    /// Finds the principal names (Active Directory's `userPrincipalName`) that clash with another account's email
    /// address. Each returned pair has the principal name, and the email address of the account that it belongs to.
    ///
    /// # Errors
    /// Fails if the admin may not read accounts.
    pub async fn contested_names(&self) -> Result<Vec<(String, String)>> {
        self.admin.require(ReadAccounts)?;

        let mut addresses = HashSet::new();
        let mut names: Vec<(String, String)> = Vec::new();
        let add = |_, row: &PersonRow| {
            let address = row.addresses.first();
            addresses.extend(address.cloned());
            names.extend(row.principal_name.clone().zip(address.cloned()));
        };
        self.admin.people.for_each(add).await?;

        names.retain(|(name, holder)| name != holder && addresses.contains(name));
        Ok(names)
    }

    /// Unlinks an account from its directory entry. The account keeps its name and its groups. If the directory has
    /// disabled the account, it stays disabled until an admin enables it. If the entry still exists, it can be linked
    /// to the account again later.
    ///
    /// # Errors
    /// Fails with `NotLinked` or `OwnAccount`. Unlinking an account with a role lets the role outlast the directory
    /// entry, so that may ask for a step-up, and fails with `NotWithToken` for an admin token. Also fails if the
    /// account is not found, or the admin may not change it.
    pub async fn unlink(&self, account: AccountRef<'_>) -> Result<()> {
        let id = self.admin.targets().find_for(AccountAction::Unlink, account).await?.id;
        self.admin
            .transact(async |tx| {
                let mut edit = self.admin.changes().edit(tx, id).await?;
                let account = account_mut(&mut edit.user)?;
                account.disabled_at = account.disabled_since();
                let link = account.organisation.directory.take().ok_or(ManagementRefusal::NotLinked)?;
                let event = self.admin.event(Action::DirectoryUnlinked).detail(link.entry.dn);
                Ok(self.admin.changes().save_change(tx, edit, event.into()).await?)
            })
            .await
    }
}
