//! The use cases for a directory: its status, runs, and the link between an account and its entry.
//!
//! | file | contents |
//! |---|---|
//! | `run` | a run from its request to its result: planning, the confirmation, and finishing in the background |
//! | `apply` | bringing one account in line with its entry |

mod apply;
mod run;

use postern_core::model::Permission::{ManageAccounts, ReadAccounts};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

pub use run::{DirectoryRequest, DirectoryRun, RunResult};

use super::error::{AdminRefusal, Result};
use super::service::{AccountRef, AdminService, account_mut};
use crate::audit::Action;
use crate::directory::{DirectoryStatus, Report};

/// The state of the directory runs, and their latest plan.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct DirectoryDetails {
    pub status: DirectoryStatus,
    /// Of the latest run or preview that could read the directory.
    pub report: Option<Report>,
}

impl AdminService {
    /// Returns the state of the directory runs, or `None` if the portal has no directory.
    ///
    /// # Errors
    /// Fails if the operator may not read accounts.
    pub async fn directory_status(&self) -> Result<Option<DirectoryStatus>> {
        self.require(ReadAccounts)?;
        Ok(self.directory.status().await?)
    }

    /// Returns the report of the latest run or preview that could read the directory.
    ///
    /// # Errors
    /// Fails if the operator may not read accounts.
    pub async fn directory_report(&self) -> Result<Option<Report>> {
        self.require(ReadAccounts)?;
        Ok(self.directory.report().await?)
    }

    /// Returns both the status and the report.
    ///
    /// # Errors
    /// `NoDirectory`. Fails if the operator may not read accounts.
    pub async fn directory_details(&self) -> Result<DirectoryDetails> {
        let status = self.directory_status().await?.ok_or(AdminRefusal::NoDirectory)?;
        Ok(DirectoryDetails { status, report: self.directory_report().await? })
    }

    /// Counts the accounts that are linked to an entry, even if the portal has no directory any more.
    ///
    /// # Errors
    /// Fails if the operator may not read accounts.
    pub async fn linked_accounts(&self) -> Result<usize> {
        self.require(ReadAccounts)?;
        let mut count = 0;
        self.people.for_each(|_, row| count += usize::from(row.entry.is_some())).await?;
        Ok(count)
    }

    /// Makes an account independent of the directory. It keeps its name and its groups. If the directory has disabled it,
    /// it stays disabled until an operator enables it. An entry that still exists can adopt it again.
    ///
    /// # Errors
    /// `NotLinked`. Otherwise see [`Self::apply`].
    pub async fn unlink_from_directory(&self, account: AccountRef<'_>) -> Result<()> {
        let id = self.find_target(ManageAccounts, account).await?.id;
        self.update_account(id, |edit| {
            let account = account_mut(&mut edit.user)?;
            account.disabled_at = account.disabled_since();
            let link = account.directory.take().ok_or(AdminRefusal::NotLinked)?;
            Ok(self.event(Action::DirectoryUnlinked).detail(link.entry.dn).into())
        })
        .await
    }
}
