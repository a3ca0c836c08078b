//! Collects what the planner needs to know of the portal.

use std::collections::HashSet;

use postern_applications::{Catalog, Groups};
use postern_core::engine::InternalError;
use postern_core::model::{User, UserId};
use postern_directory::plan::{self, Entries, KnownAccount, Plan, Resolution, Situation};
use postern_identity::people::PersonRow;

use super::{DirectoryRequest, DirectoryRun};
use postern_admin::privileges;

impl DirectoryRun {
    /// Returns what a plan needs to know about all accounts. The data comes from the list of people, so that a run
    /// without changes does not have to load any account's record. Each change is checked against the account's own
    /// record when it is applied.
    pub(super) async fn known_accounts(&self, catalog: &Catalog) -> Result<Vec<KnownAccount>, InternalError> {
        self.service.admin.people.check_complete().await?;
        let groups = catalog.groups();

        let mut accounts = Vec::new();
        let add = |id, row: &PersonRow| {
            accounts.push(KnownAccount {
                id,
                address: row.addresses.first().cloned().unwrap_or_default(),
                user_name: row.user_name.clone(),
                login_names: row.login_name.iter().chain(&row.principal_name).cloned().collect(),
                display_name: row.display_name.clone(),
                has_unverified_address: row.has_unverified_address,
                has_role: row.has_role,
                is_privileged: privileges::exceed_directory(catalog, id, row),
                has_undecided_return: row.has_undecided_return,
                groups: groups.names(&row.groups),
                entry: row.entry.as_ref().map(|entry| entry.with_groups(groups.names(&entry.groups))),
            });
        };
        self.service.admin.people.for_each(add).await?;
        Ok(accounts)
    }

    /// Returns the plan of changes that make `accounts` match the directory's `entries`. `groups` are the portal's
    /// existing groups.
    pub(super) async fn plan<'a>(
        &self,
        entries: &Entries,
        accounts: &'a [KnownAccount],
        groups: &Groups,
    ) -> Result<Plan<'a>, InternalError> {
        let reserved = self.service.admin.repository.in_use(&plan::unclaimed_addresses(entries, accounts)).await?;
        let mapped_groups = self.active.settings().groups.iter().map(|mapping| &mapping.name);
        let time = self.service.admin.backend.time_bounds();
        let situation = Situation {
            accounts,
            reserved,
            missing_groups: mapped_groups.filter(|name| groups.find(name).is_none()).cloned().collect(),
            // If no account is linked, treat this as a first run again, because the portal may now be connected to a
            // different directory.
            is_first_run: self.active.is_first || accounts.iter().all(|account| account.entry.is_none()),
            has_new_settings: self.active.has_new_settings,
            resolution: self.resolution(),
            now: time.latest,
            earliest: time.earliest,
        };

        let mut plan = plan::plan(entries, &situation);
        plan.kept_disabled = self.kept_disabled(&plan.returning_accounts()).await?;
        Ok(plan)
    }

    /// Returns the accounts in `ids` that stay disabled even if the directory enables them, because an admin has
    /// disabled them or their end date has passed.
    async fn kept_disabled(&self, ids: &[UserId]) -> Result<HashSet<UserId>, InternalError> {
        let now = self.service.admin.now();
        let is_kept =
            |user: &User| user.has_ended(now) || user.account.as_ref().is_some_and(|it| it.disabled_at.is_some());
        let accounts = self.service.admin.repository.load_accounts(ids).await?;
        Ok(accounts.iter().filter(|found| is_kept(&found.user)).map(|found| found.id).collect())
    }

    fn resolution(&self) -> Option<Resolution> {
        let DirectoryRequest::Link { entry, address } = &self.request else { return None };
        Some(Resolution { entry: entry.clone(), address: address.clone() })
    }
}
