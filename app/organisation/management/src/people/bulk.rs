//! Applies one action to several people. For each person, it calls the ordinary use case for a single account, which
//! checks the permissions again and makes its own commit. An interrupted action can therefore simply be repeated.

use std::collections::HashMap;

use crate::error::{ManagementError, ManagementRefusal, Result};
use itertools::Itertools;
use postern_core::engine::InternalError;
use postern_core::metrics::best_effort;
use postern_core::model::Permission::{ManageAccounts, ManageRoles, ReadAccounts};
use postern_core::model::{Group, GroupName, Permission, User, UserId};
use postern_identity::accounts::{FoundAccount, address_of};

use super::service::PeopleService;
use crate::actions::Skip;
use postern_admin::AccountAction;
use postern_admin::AccountOperation;
use postern_admin::AccountQuery;
use postern_admin::AdminRefusal;
use postern_admin::Field;
use postern_admin::NamedPerson;
use postern_admin::has_administrators_grants;
use postern_admin::privileges::is_outside;

/// The maximum number of people whom one request can change. The limit exists because the form has to carry every
/// person's id, and the flash message has to hold every person's result.
pub const MAX_BULK: usize = 500;

/// The people whom an admin has chosen.
#[derive(Clone, Debug)]
pub enum Selection {
    /// Up to [`MAX_BULK`] accounts.
    People(Vec<UserId>),
    /// The next [`MAX_BULK`] accounts that match `query`, starting at `cursor`.
    Matching { query: AccountQuery, cursor: Option<String> },
}

/// One selected person in a bulk action, and whether the action skips them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BulkEntry {
    /// The person. If the account has been deleted, its id is used as the name.
    pub person: NamedPerson,
    /// The address with its domain in Punycode. Empty for a deleted account.
    pub address: String,
    pub has_role: bool,
    /// Why the action skips this person, or `None` if it applies to them.
    pub skip: Option<Skip>,
}

impl BulkEntry {
    fn new(id: UserId, found: Option<&FoundAccount>, skip: Option<Skip>) -> Self {
        let deleted = || NamedPerson { id, display_name: None, user_name: id.to_string(), is_invited: false };
        let address = found.and_then(|found| address_of(&found.user).ok().flatten());
        Self {
            person: found.and_then(NamedPerson::of).unwrap_or_else(deleted),
            address: address.map_or_default(|address| address.to_punycode()),
            has_role: found.is_some_and(|found| found.user.role().is_some()),
            skip,
        }
    }
}

/// What an action would do.
#[derive(Clone, Debug, Default)]
pub struct BulkPreview {
    pub entries: Vec<BulkEntry>,
    /// How many more people match the query, beyond `entries`.
    pub remaining: usize,
    /// The cursor that selects the remaining people.
    pub next: Option<String>,
}

/// For each person, why the action skipped them, or `None` if it was applied.
pub type BulkResults = Vec<(UserId, Option<Skip>)>;

impl PeopleService {
    /// Lists the chosen people, and says whom an action would skip. If `group` is `None`, nobody is skipped because of
    /// their memberships.
    ///
    /// # Errors
    ///
    /// Fails if the admin lacks the action's permission, if the group does not exist, or if the action or the selection
    /// is invalid.
    pub async fn preview_bulk_action(
        &self,
        action: AccountAction,
        group: Option<&GroupName>,
        selection: Selection,
    ) -> Result<BulkPreview> {
        // A preview changes nothing, and the page that asks for the passkey shows it, so it needs no step-up itself.
        match self.require_bulk_action(action) {
            Err(refusal) if !refusal.is_step_up() => return Err(refusal.into()),
            _ => {}
        }
        let group = self.existing_group(group).await?;

        let mut preview = BulkPreview::default();
        let ids = match selection {
            Selection::People(ids) => distinct(&ids)?,
            Selection::Matching { query, cursor } => {
                let page = self.admin.summaries().find_people(&query, cursor, MAX_BULK).await?;
                preview.remaining = page.total - page.offset - page.ids.len();
                preview.next = page.next;
                page.ids
            }
        };

        let accounts = self.load_accounts(&ids).await?;
        for id in ids {
            let found = accounts.get(&id);
            let skip = match found {
                Some(found) => self.predict_skip(action, group.as_ref(), found),
                None => Some(Skip::Refused(AdminRefusal::NoAccount.into())),
            };
            preview.entries.push(BulkEntry::new(id, found, skip));
        }
        Ok(preview)
    }

    /// Applies an action to each of the people. If the action is refused for one person, it still continues with the
    /// others.
    ///
    /// # Errors
    ///
    /// Fails in the same cases as [`Self::preview_bulk_action`], if the admin needs a step-up, or if the action needs
    /// a group and none is given. An outage after the first person is no error: it stops the action, and the results
    /// say how far it got.
    pub async fn apply_bulk_action(
        &self,
        action: AccountAction,
        group: Option<&GroupName>,
        people: &[UserId],
    ) -> Result<BulkResults> {
        self.require_bulk_action(action)?;
        let group = self.existing_group(group).await?;
        if action.needs_group() && group.is_none() {
            return Err(ManagementRefusal::NoGroupChosen.into());
        }

        let ids = distinct(people)?;
        let accounts = self.load_accounts(&ids).await?;

        // One passkey confirmation covers the whole action. Collect all the permissions that the action will use, so
        // that the admin is asked before anybody is changed.
        for found in accounts.values().filter(|found| self.predict_skip(action, group.as_ref(), found).is_none()) {
            if let Some(permission) = further_permission(action, &found.user) {
                self.admin.require(permission)?;
            }
            if action == AccountAction::ResendInvitation && self.is_invited_from_outside(&found.user)? {
                self.admin.use_if_held(ManageAccounts);
            }
        }
        self.admin.require_assertion_if_needed()?;

        let mut results = BulkResults::new();
        for &id in &ids {
            let skip = match self.apply_to_person(action, group.as_ref(), accounts.get(&id)).await {
                Ok(skip) => skip,
                Err(ManagementError::Refused(refusal)) if !refusal.is_step_up() => Some(Skip::Refused(refusal)),
                Err(error) if results.is_empty() => return Err(error),
                Err(error) => {
                    let is_refused = best_effort("rest of a list", error.into_refusal()).is_some();
                    results.push((id, Some(if is_refused { Skip::NotReached } else { Skip::Interrupted })));
                    break;
                }
            };
            results.push((id, skip));
        }
        results.extend(ids[results.len()..].iter().map(|id| (*id, Some(Skip::NotReached))));
        Ok(results)
    }

    /// Adds the people's names to the results of an action.
    ///
    /// # Errors
    ///
    /// Fails if the admin may not read accounts.
    pub async fn name_bulk_results(&self, results: BulkResults) -> Result<Vec<BulkEntry>> {
        self.admin.require(ReadAccounts)?;
        let ids: Vec<UserId> = results.iter().map(|(id, _)| *id).collect();
        let accounts = self.load_accounts(&ids).await?;
        Ok(results.into_iter().map(|(id, skip)| BulkEntry::new(id, accounts.get(&id), skip)).collect())
    }

    /// Checks that the action can be applied to several people at once, and that the admin may use it now.
    fn require_bulk_action(&self, action: AccountAction) -> Result<(), AdminRefusal> {
        if !AccountAction::BULK.contains(&action) {
            return Err(AdminRefusal::Invalid(Field::Action));
        }
        self.admin.require(action.permission())
    }

    async fn apply_to_person(
        &self,
        action: AccountAction,
        group: Option<&Group>,
        found: Option<&FoundAccount>,
    ) -> Result<Option<Skip>> {
        let found = found.ok_or(AdminRefusal::NoAccount)?;
        if let Some(skip) = self.management.skip(action, group, found) {
            return Ok(Some(skip));
        }

        let operation = AccountOperation::new(action, group.map_or("", |group| group.name.as_str()));
        Box::pin(self.management.apply(&found.id, &operation)).await?;
        Ok(None)
    }

    /// Returns the bulk actions that this admin can apply to a person. Actions that would skip the person are left out.
    pub(super) fn applicable_actions(&self, found: &FoundAccount) -> Vec<AccountAction> {
        let applies = |action: &AccountAction| self.predict_skip(*action, None, found).is_none();
        AccountAction::BULK.into_iter().filter(|action| self.admin.has(action.permission())).filter(applies).collect()
    }

    fn predict_skip(&self, action: AccountAction, group: Option<&Group>, found: &FoundAccount) -> Option<Skip> {
        self.forbidden(action, &found.user).or_else(|| self.management.skip(action, group, found))
    }

    /// Predicts whether the action would be refused because the admin lacks an extra permission that this account
    /// needs. Returns the reason if so. Nothing is recorded in the audit log.
    fn forbidden(&self, action: AccountAction, user: &User) -> Option<Skip> {
        match further_permission(action, user).filter(|permission| !self.admin.has(*permission))? {
            ManageRoles => Some(Skip::HasRole),
            _ => Some(Skip::Refused(AdminRefusal::AdministratorsInvitation.into())),
        }
    }

    /// Returns whether the help desk invited this person at an address that is now outside the organisation. Only an
    /// administrator may resend such an invitation.
    fn is_invited_from_outside(&self, user: &User) -> Result<bool, InternalError> {
        let is_from_help_desk = user.invitation().is_some_and(|invitation| !invitation.is_from_administrator);
        Ok(is_from_help_desk && address_of(user)?.is_some_and(|address| is_outside(&self.admin.backend, &address)))
    }

    async fn existing_group(&self, name: Option<&GroupName>) -> Result<Option<Group>> {
        let Some(name) = name else { return Ok(None) };
        let catalog = self.admin.registry.refresh().await?;
        Ok(Some(catalog.groups().find(name).ok_or_else(|| ManagementRefusal::NoGroup(name.clone()))?.clone()))
    }

    async fn load_accounts(&self, ids: &[UserId]) -> Result<HashMap<UserId, FoundAccount>, InternalError> {
        let accounts = self.admin.repository.load_accounts(ids).await?;
        Ok(accounts.into_iter().map(|found| (found.id, found)).collect())
    }
}

/// Returns `ids` without duplicates, in the same order. Fails for more than [`MAX_BULK`] people.
fn distinct(ids: &[UserId]) -> Result<Vec<UserId>, AdminRefusal> {
    if ids.len() > MAX_BULK {
        return Err(AdminRefusal::Invalid(Field::Person));
    }
    Ok(ids.iter().copied().unique().collect())
}

/// Returns the extra permission that an action needs for this particular account, if any. For example, changing an
/// account that has a role needs the permission to manage roles.
fn further_permission(action: AccountAction, user: &User) -> Option<Permission> {
    if user.role().is_some() {
        return Some(ManageRoles);
    }
    let revokes = action == AccountAction::RevokeInvitation && user.invitation().is_some_and(|it| !it.is_revoked);
    (revokes && has_administrators_grants(user)).then_some(ManageAccounts)
}
