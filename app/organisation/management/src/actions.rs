//! Carries out the [`AccountAction`]s that exist only in an organisation's portal, and decides whom an action on
//! several people skips.

use crate::error::{ManagementRefusal, Result};
use postern_admin::{AccountAction, AccountOperation, AccountRef, ActionOutcome, Field, parse};
use postern_core::assurance;
use postern_core::model::{FactorLevel, Group, Timestamp, User};
use postern_identity::accounts::FoundAccount;
use postern_identity::import::non_blank;
use serde::{Deserialize, Serialize};

use crate::email::Reminder;
use crate::management::Management;

/// Why an action on several people leaves one of them unchanged.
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
    /// The invitation was revoked, or became invalid when its sender lost their role.
    Revoked,
    /// The person has been sent an invitation before.
    AlreadySent,
    /// The person has never been sent an invitation.
    NotSent,
    /// The person has had an approved passkey, so opening an enrolment window would not let them add anything.
    HasHadKey,
    /// The account is the admin's own. An admin who disabled themselves could not finish the action for the other
    /// people.
    OwnAccount,
    /// The account has a role, and the admin may not manage roles.
    HasRole,
    Refused(ManagementRefusal),
    /// The store failed during this person's change, which may or may not have been saved.
    Interrupted,
    /// The action was interrupted before it was this person's turn.
    NotReached,
}

impl Management {
    /// Carries out any account action by calling its use case, which checks the admin's permissions.
    ///
    /// # Errors
    ///
    /// Fails in the same cases as [`postern_admin::AccountActions::apply`].
    pub async fn apply(&self, account: AccountRef<'_>, operation: &AccountOperation) -> Result<ActionOutcome> {
        let value = operation.value.as_deref().unwrap_or_default().trim();
        let approval_code = non_blank(operation.approval_code.as_ref());

        match operation.action {
            AccountAction::AssignToken => self.hardware_tokens().assign(value, Some(account)).await?,
            AccountAction::AddGroup => {
                self.groups().change_memberships(account, &[parse(value, Field::Group)?], &[]).await?;
            }
            AccountAction::RemoveGroup => self.groups().remove_member(account, &parse(value, Field::Group)?).await?,
            AccountAction::GrantRole => {
                self.roles().grant_role(account, parse(value, Field::Role)?, approval_code).await?;
            }
            AccountAction::RevokeRole => self.roles().revoke_role(account).await?,
            AccountAction::Remind => self.email().remind(account, &Reminder::SECOND_FACTOR).await?,
            AccountAction::RemindPasskey => self.email().remind(account, &Reminder::PASSKEY).await?,
            AccountAction::Unlink => self.directory().unlink(account).await?,
            _ => return Ok(self.admin.actions().apply(account, operation).await?),
        }
        Ok(ActionOutcome::Done)
    }

    /// Returns why an action on several people should skip the account `found`, or `None` if the action applies to it.
    pub(crate) fn skip(&self, action: AccountAction, group: Option<&Group>, found: &FoundAccount) -> Option<Skip> {
        let user = &found.user;
        let account = user.account.as_ref()?;
        let is_member = group.map(|group| account.organisation.groups.contains(&group.id));

        match action {
            AccountAction::AddGroup => is_member?.then_some(Skip::AlreadyMember),
            AccountAction::RemoveGroup if account.organisation.has_group_from_directory(group?.id) => {
                Some(Skip::GroupFromDirectory)
            }
            AccountAction::RemoveGroup => (!is_member?).then_some(Skip::NotMember),
            AccountAction::SendInvitation | AccountAction::ResendInvitation | AccountAction::RevokeInvitation => {
                skip_invitation(action, user, self.admin.now())
            }
            AccountAction::Remind => {
                let refusal = self.email().check_reminder(user, &Reminder::SECOND_FACTOR).err()?;
                Some(Skip::Refused(refusal))
            }
            AccountAction::OpenEnrolment if user.is_disabled() => Some(Skip::AlreadyDisabled),
            AccountAction::OpenEnrolment if user.is_invited() => Some(Skip::NotAccepted),
            AccountAction::OpenEnrolment => {
                (assurance::required_level(user) == FactorLevel::Passkey).then_some(Skip::HasHadKey)
            }
            // Skip only accounts that an admin has disabled. An account that only the directory has disabled still
            // needs this action, or it would be enabled again when its entry comes back.
            AccountAction::Disable if account.disabled_at.is_some() => Some(Skip::AlreadyDisabled),
            AccountAction::Disable => (self.actor().id == Some(found.id)).then_some(Skip::OwnAccount),
            _ => None,
        }
    }
}

/// Returns why sending, resending or revoking an invitation should skip `user`, or `None` if the action applies.
fn skip_invitation(action: AccountAction, user: &User, now: Timestamp) -> Option<Skip> {
    match user.invitation() {
        _ if user.is_disabled_or_ended(now) => Some(Skip::AlreadyDisabled),
        None => Some(Skip::Accepted),
        Some(invitation) if invitation.is_revoked => Some(Skip::Revoked),
        Some(invitation) if action == AccountAction::SendInvitation => {
            (!invitation.is_unsent).then_some(Skip::AlreadySent)
        }
        Some(invitation) => invitation.is_unsent.then_some(Skip::NotSent),
    }
}
