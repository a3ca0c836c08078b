//! Applies one action to several people. Each person is one commit of the use case for a single person, which checks the
//! permissions again, so an interrupted action can be repeated.

use std::collections::{HashMap, HashSet};

use postern_core::assurance;
use postern_core::engine::InternalError;
use postern_core::model::Permission::{self, ManageAccounts, ManageRoles, ReadAccounts, SupportAccounts};
use postern_core::model::{FactorStrength, Group, GroupName, Timestamp, User, UserId};
use postern_identity::accounts::{FoundAccount, address_of};
use serde::{Deserialize, Serialize};
use strum::{EnumIter, IntoEnumIterator as _};

use super::error::{BulkRefusal, Result};
use super::service::PeopleService;
use crate::email::Reminder;
use crate::error::{AdminError, RequestRefusal};
use crate::groups::GroupRefusal;
use crate::inspection::AccountQuery;
use crate::invitations::{InvitationRefusal, has_administrators_grants};

/// The most people whom one request changes. A form has a field for each, and a flash message a result.
pub const MAX_BULK: usize = 500;

/// An action on several people. The console offers them in the order of the variants.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, EnumIter)]
pub enum BulkAction {
    AddToGroup,
    /// Asks for a second factor.
    Remind,
    Disable,
    RemoveFromGroup,
    /// Sends the first invitation to joiners from the directory.
    SendInvitation,
    ResendInvitation,
    RevokeInvitation,
    OpenEnrolment,
}

impl BulkAction {
    pub const fn name(self) -> &'static str {
        match self {
            Self::AddToGroup => "add-group",
            Self::RemoveFromGroup => "remove-group",
            Self::SendInvitation => "send-invitation",
            Self::ResendInvitation => "resend-invitation",
            Self::RevokeInvitation => "revoke-invitation",
            Self::Remind => "remind",
            Self::Disable => "disable",
            Self::OpenEnrolment => "open-enrolment",
        }
    }

    pub const fn needs_group(self) -> bool {
        matches!(self, Self::AddToGroup | Self::RemoveFromGroup)
    }

    pub const fn permission(self) -> Permission {
        if self.needs_group() || matches!(self, Self::OpenEnrolment) { ManageAccounts } else { SupportAccounts }
    }
}

/// The people whom an operator has chosen.
#[derive(Clone, Debug)]
pub enum Selection {
    /// Up to [`MAX_BULK`] accounts.
    People(Vec<UserId>),
    /// The next [`MAX_BULK`] accounts of a list.
    Matching { query: AccountQuery, cursor: Option<String> },
}

/// Why an action leaves a person as they are.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Skip {
    AlreadyMember,
    NotMember,
    /// The directory gives the person this group.
    GroupFromDirectory,
    AlreadyDisabled,
    /// The person has signed in, so there is no invitation any more.
    Accepted,
    /// The person has never signed in.
    NotAccepted,
    /// The invitation was revoked, or has ended with its sender's role.
    Revoked,
    /// The person has been sent an invitation before.
    AlreadySent,
    /// The person has never been sent an invitation.
    NotSent,
    /// The person has had an approved key, so an enrolment window would allow nothing.
    HasHadKey,
    /// Operators who disabled themselves could not finish the action.
    OwnAccount,
    /// The account has a role, and the operator may not manage roles.
    HasRole,
    Refused(BulkRefusal),
}

/// A chosen person, and what an action does or did to them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BulkEntry {
    pub id: UserId,
    /// The person's name, or else the user name. For a deleted account, it is the id.
    pub name: String,
    /// The address with its domain in Punycode. Empty for a deleted account.
    pub address: String,
    pub is_invited: bool,
    /// `None` if the action applies.
    pub skip: Option<Skip>,
}

impl BulkEntry {
    fn new(id: UserId, user: Option<&User>, skip: Option<Skip>) -> Self {
        let account = user.and_then(|user| user.account.as_ref());
        let name = account.map(|it| it.name().to_owned());
        let address = user.and_then(|user| address_of(user).ok().flatten());
        Self {
            id,
            name: name.unwrap_or_else(|| id.to_string()),
            address: address.map(|address| address.to_punycode()).unwrap_or_default(),
            is_invited: user.is_some_and(User::is_invited),
            skip,
        }
    }
}

/// What an action would do.
#[derive(Clone, Debug, Default)]
pub struct BulkPreview {
    pub entries: Vec<BulkEntry>,
    /// How many further people match.
    pub remaining: usize,
    /// The cursor that selects them.
    pub next: Option<String>,
}

/// For each person, `None` if the action was applied.
pub type BulkResults = Vec<(UserId, Option<Skip>)>;

impl PeopleService {
    /// Names the chosen people, and says whom an action would skip. Without `group`, memberships are not considered.
    ///
    /// # Errors
    ///
    /// Fails if the operator lacks the action's permission or needs a step-up, if the group does not exist, or if the
    /// selection is invalid or too large.
    pub async fn preview_bulk_action(
        &self,
        action: BulkAction,
        group: Option<&GroupName>,
        selection: Selection,
    ) -> Result<BulkPreview> {
        self.operator.require(action.permission())?;
        let group = self.existing_group(group).await?;

        let mut preview = BulkPreview::default();
        let ids = match selection {
            Selection::People(ids) => distinct(&ids)?,
            Selection::Matching { query, cursor } => {
                let page = self.inspection.find_people(&query, cursor, MAX_BULK).await?;
                preview.remaining = page.total - page.offset - page.ids.len();
                preview.next = page.next;
                page.ids
            }
        };

        let users = self.load_users(&ids).await?;
        for id in ids {
            let user = users.get(&id);
            let skip = match user {
                Some(user) => self.predict_skip(action, group.as_ref(), id, user),
                None => Some(Skip::Refused(BulkRefusal::Request(RequestRefusal::NoAccount))),
            };
            preview.entries.push(BulkEntry::new(id, user, skip));
        }
        Ok(preview)
    }

    /// Applies an action to each of the people. A refusal concerns only its person.
    ///
    /// # Errors
    ///
    /// As [`Self::preview_bulk_action`], or if the action needs a group and there is none. An outage ends the action,
    /// and keeps what was done before.
    pub async fn apply_bulk_action(
        &self,
        action: BulkAction,
        group: Option<&GroupName>,
        people: &[UserId],
    ) -> Result<BulkResults> {
        self.operator.require(action.permission())?;
        let group = self.existing_group(group).await?;
        if action.needs_group() && group.is_none() {
            return Err(BulkRefusal::NoGroupChosen.into());
        }
        let ids = distinct(people)?;
        let users = self.load_users(&ids).await?;
        let mut results = BulkResults::new();
        for id in ids {
            let skip = match self.apply_to_person(action, group.as_ref(), id, users.get(&id)).await {
                Ok(skip) => skip,
                Err(AdminError::Refused(refusal)) => Some(Skip::Refused(refusal)),
                Err(error) => return Err(error),
            };
            results.push((id, skip));
        }
        Ok(results)
    }

    /// Adds the people's names to the results of an action.
    ///
    /// # Errors
    ///
    /// Fails if the operator may not read accounts.
    pub async fn name_bulk_results(&self, results: BulkResults) -> Result<Vec<BulkEntry>> {
        self.operator.require(ReadAccounts)?;
        let ids: Vec<UserId> = results.iter().map(|(id, _)| *id).collect();
        let users = self.load_users(&ids).await?;
        Ok(results.into_iter().map(|(id, skip)| BulkEntry::new(id, users.get(&id), skip)).collect())
    }

    async fn apply_to_person(
        &self,
        action: BulkAction,
        group: Option<&Group>,
        id: UserId,
        user: Option<&User>,
    ) -> Result<Option<Skip>> {
        let user = user.ok_or(RequestRefusal::NoAccount)?;
        if let Some(skip) = self.skip(action, group, id, user) {
            return Ok(Some(skip));
        }
        let group = group.map(|group| &group.name).ok_or(BulkRefusal::NoGroupChosen);
        let address = address_of(user)?.ok_or(RequestRefusal::NoAccount);
        match action {
            BulkAction::AddToGroup => self.groups.change_memberships(&id, std::slice::from_ref(group?), &[]).await?,
            BulkAction::RemoveFromGroup => self.groups.remove_member(&id, group?).await?,
            BulkAction::SendInvitation | BulkAction::ResendInvitation => {
                self.invitations.resend(&address?).await.map(drop)?;
            }
            BulkAction::RevokeInvitation => self.invitations.revoke(&address?).await?,
            BulkAction::Remind => self.email_service.remind(&id, &Reminder::SECOND_FACTOR).await?,
            BulkAction::OpenEnrolment => self.accounts.open_enrolment_window(&id).await?,
            BulkAction::Disable => self.accounts.disable(&id).await?,
        }
        Ok(None)
    }

    /// Returns the actions that this operator may apply to a person, and that would not skip them.
    pub(super) fn applicable_actions(&self, FoundAccount { id, user }: &FoundAccount) -> Vec<BulkAction> {
        let applies = |action: &BulkAction| self.predict_skip(*action, None, *id, user).is_none();
        BulkAction::iter().filter(|action| self.operator.has(action.permission())).filter(applies).collect()
    }

    fn predict_skip(&self, action: BulkAction, group: Option<&Group>, id: UserId, user: &User) -> Option<Skip> {
        self.forbidden(action, user).or_else(|| self.skip(action, group, id, user))
    }

    /// Predicts that the use case will refuse this operator. Unlike the use case, it records no refusal.
    fn forbidden(&self, action: BulkAction, user: &User) -> Option<Skip> {
        if user.role().is_some() && !self.operator.has(ManageRoles) {
            return Some(Skip::HasRole);
        }
        let revokes = action == BulkAction::RevokeInvitation && user.invitation().is_some_and(|it| !it.is_revoked);
        let is_forbidden = revokes && has_administrators_grants(user) && !self.operator.has(ManageAccounts);
        is_forbidden.then_some(Skip::Refused(BulkRefusal::Invitation(InvitationRefusal::FromAdministrator)))
    }

    /// Returns why the action makes no sense for a person.
    fn skip(&self, action: BulkAction, group: Option<&Group>, id: UserId, user: &User) -> Option<Skip> {
        let account = user.account.as_ref()?;
        let is_member = group.map(|group| account.groups.contains(&group.id));
        match action {
            BulkAction::AddToGroup => is_member?.then_some(Skip::AlreadyMember),
            BulkAction::RemoveFromGroup if account.has_group_from_directory(group?.id) => {
                Some(Skip::GroupFromDirectory)
            }
            BulkAction::RemoveFromGroup => (!is_member?).then_some(Skip::NotMember),
            BulkAction::SendInvitation | BulkAction::ResendInvitation | BulkAction::RevokeInvitation => {
                skip_invitation(action, user, self.backend.now())
            }
            BulkAction::Remind => {
                let refusal = self.email_service.check_reminder(user, &Reminder::SECOND_FACTOR).err()?;
                Some(Skip::Refused(refusal.into()))
            }
            BulkAction::OpenEnrolment if user.is_disabled() => Some(Skip::AlreadyDisabled),
            BulkAction::OpenEnrolment if user.is_invited() => Some(Skip::NotAccepted),
            BulkAction::OpenEnrolment => {
                (assurance::required_strength(user) == FactorStrength::Key).then_some(Skip::HasHadKey)
            }
            // An account that only the directory has disabled would be enabled again with its entry.
            BulkAction::Disable if account.disabled_at.is_some() => Some(Skip::AlreadyDisabled),
            BulkAction::Disable => (self.operator.actor().id == Some(id)).then_some(Skip::OwnAccount),
        }
    }

    async fn existing_group(&self, name: Option<&GroupName>) -> Result<Option<Group>> {
        let Some(name) = name else { return Ok(None) };
        let catalog = self.registry.refresh().await?;
        Ok(Some(catalog.groups().find(name).ok_or_else(|| GroupRefusal::NotFound(name.clone()))?.clone()))
    }

    async fn load_users(&self, ids: &[UserId]) -> Result<HashMap<UserId, User>, InternalError> {
        let accounts = self.repository.load_accounts(ids).await?;
        Ok(accounts.into_iter().map(|FoundAccount { id, user }| (id, user)).collect())
    }
}

/// Returns why an action on invitations makes no sense for a person.
fn skip_invitation(action: BulkAction, user: &User, now: Timestamp) -> Option<Skip> {
    match user.invitation() {
        _ if user.is_disabled_or_ended(now) => Some(Skip::AlreadyDisabled),
        None => Some(Skip::Accepted),
        Some(invitation) if invitation.is_revoked => Some(Skip::Revoked),
        Some(invitation) if action == BulkAction::SendInvitation => {
            (!invitation.is_unsent).then_some(Skip::AlreadySent)
        }
        Some(invitation) => invitation.is_unsent.then_some(Skip::NotSent),
    }
}

/// Removes repetitions and keeps the order. Fails for more than [`MAX_BULK`] people.
fn distinct(ids: &[UserId]) -> Result<Vec<UserId>, RequestRefusal> {
    if ids.len() > MAX_BULK {
        return Err(RequestRefusal::invalid("person"));
    }
    let mut seen = HashSet::new();
    Ok(ids.iter().copied().filter(|id| seen.insert(*id)).collect())
}
