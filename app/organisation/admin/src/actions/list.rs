//! Runs the use case of each [`AccountAction`].

use postern_core::assurance;
use postern_core::model::Permission::SupportAccounts;
use postern_core::model::{EmailAddress, FactorLevel, Group, Timestamp, User};
use postern_identity::accounts::{FoundAccount, address_of};
use postern_identity::import::non_blank;
use postern_identity::people::LifecycleState;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::account_action::AccountAction;
use crate::accounts::IssuedRecoveryLink;
use crate::administration::Administration;
use crate::email::Reminder;
use crate::end_date::parse_end_date_or_never;
use crate::error::{AdminRefusal, Result, parse};
use crate::field::Field;
use crate::targets::AccountRef;

/// A change to an account.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct AccountOperation {
    pub action: AccountAction,
    /// The factor id for `remove-factor`, the device id for `sign-out-device`, the approval code for `approve-key`, the
    /// serial number for `assign-token`, the new name or address, the name of an existing group, or the role:
    /// `administrator`, `help-desk` or `auditor`. For `set-end-date`: the last day of access in the portal's time zone,
    /// such as `2030-03-31`, an RFC 3339 time, or `never`.
    #[schema(example = "staff")]
    pub value: Option<String>,
    /// For `grant-role`: the approval code of the passkey that becomes a console passkey.
    #[schema(example = "1A2B-3C4D-5E6F-7A8B-9C0D")]
    #[serde(rename = "fingerprint")]
    pub approval_code: Option<String>,
}

impl AccountOperation {
    /// `value` is empty for an action that takes none.
    pub fn new(action: AccountAction, value: &str) -> Self {
        Self { action, value: Some(value.to_owned()), approval_code: None }
    }
}

/// What an action has to report.
#[derive(Debug)]
pub enum ActionOutcome {
    Done,
    /// The state of an account that may still be disabled after the action.
    State(LifecycleState),
    RecoveryLink(IssuedRecoveryLink),
}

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
    /// The invitation was revoked, or has ended with its sender's role.
    Revoked,
    /// The person has been sent an invitation before.
    AlreadySent,
    /// The person has never been sent an invitation.
    NotSent,
    /// The person has had an approved key, so an enrolment window would allow nothing.
    HasHadKey,
    /// Admins who disabled themselves could not finish the action.
    OwnAccount,
    /// The account has a role, and the admin may not manage roles.
    HasRole,
    Refused(AdminRefusal),
}

impl Administration {
    /// Runs the use case of an action, which checks the admin's permissions.
    ///
    /// # Errors
    ///
    /// Fails if the admin lacks the permission or needs a step-up, if no account or more than one matches, if a
    /// value is invalid or taken, or if the change would remove the last administrator.
    pub async fn apply(&self, account: AccountRef<'_>, operation: &AccountOperation) -> Result<ActionOutcome> {
        let value = operation.value.as_deref().unwrap_or_default().trim();
        let approval_code = non_blank(operation.approval_code.as_ref());
        let accounts = self.accounts();

        match operation.action {
            AccountAction::Unblock => accounts.unblock(account).await?,
            AccountAction::EndSessions => accounts.end_all_sessions(account).await?,
            AccountAction::SignOutDevice => accounts.sign_out_device(account, parse(value, Field::Device)?).await?,
            AccountAction::ResetFactors => accounts.reset_factors(account).await?,
            AccountAction::RemoveFactor => accounts.remove_factor(account, parse(value, Field::Factor)?).await?,
            AccountAction::ApproveKey => accounts.approve_key(account, value).await?,
            AccountAction::OpenEnrolment => accounts.open_enrolment_window(account).await?,
            AccountAction::RecoveryLink => {
                return Ok(ActionOutcome::RecoveryLink(accounts.issue_recovery_link(account).await?));
            }
            AccountAction::AssignToken => self.hardware_tokens().assign(value, Some(account)).await?,
            AccountAction::SetName => accounts.set_display_name(account, value).await?,
            AccountAction::SetAddress | AccountAction::ConfirmAddress => {
                accounts.set_address(account, &parse(value, Field::Address)?).await?;
            }
            AccountAction::SetEndDate => {
                let ends_at = parse_end_date_or_never(value, self.time_zone())?;
                return Ok(ActionOutcome::State(accounts.set_end_date(account, ends_at).await?));
            }
            AccountAction::AddGroup => {
                self.groups().change_memberships(account, &[parse(value, Field::Group)?], &[]).await?;
            }
            AccountAction::RemoveGroup => self.groups().remove_member(account, &parse(value, Field::Group)?).await?,
            AccountAction::GrantRole => {
                accounts.grant_role(account, parse(value, Field::Role)?, approval_code).await?;
            }
            AccountAction::RevokeRole => accounts.revoke_role(account).await?,
            AccountAction::Disable => accounts.disable(account).await?,
            AccountAction::Enable => return Ok(ActionOutcome::State(accounts.enable(account).await?)),
            AccountAction::Delete => accounts.delete(account).await?,
            AccountAction::Remind => self.email().remind(account, &Reminder::SECOND_FACTOR).await?,
            AccountAction::RemindPasskey => self.email().remind(account, &Reminder::PASSKEY).await?,
            AccountAction::SendInvitation | AccountAction::ResendInvitation => {
                self.invitations().resend(&self.invited_address(account).await?).await?;
            }
            AccountAction::InviteAgain => self.invitations().invite_again(account).await.map(drop)?,
            AccountAction::RevokeInvitation => self.invitations().revoke(&self.invited_address(account).await?).await?,
            AccountAction::Unlink => self.directory().unlink(account).await?,
        }
        Ok(ActionOutcome::Done)
    }

    /// Returns the address by which the use cases for invitations find an account.
    async fn invited_address(&self, account: AccountRef<'_>) -> Result<EmailAddress> {
        self.caller().require(SupportAccounts)?;
        let found = self.targets().find_account(account).await?;
        Ok(address_of(&found.user)?.ok_or(AdminRefusal::NoAccount)?)
    }

    /// Returns why an action on several people makes no sense for one of them.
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
                skip_invitation(action, user, self.shared.backend.now())
            }
            AccountAction::Remind => {
                let refusal = self.email().check_reminder(user, &Reminder::SECOND_FACTOR).err()?;
                Some(Skip::Refused(refusal))
            }
            AccountAction::OpenEnrolment if user.is_disabled() => Some(Skip::AlreadyDisabled),
            AccountAction::OpenEnrolment if user.is_invited() => Some(Skip::NotAccepted),
            AccountAction::OpenEnrolment => {
                (assurance::required_level(user) == FactorLevel::Key).then_some(Skip::HasHadKey)
            }
            // An account that only the directory has disabled would be enabled again with its entry.
            AccountAction::Disable if account.disabled_at.is_some() => Some(Skip::AlreadyDisabled),
            AccountAction::Disable => (self.caller().actor().id == Some(found.id)).then_some(Skip::OwnAccount),
            _ => None,
        }
    }
}

/// Returns why an action on invitations makes no sense for a person.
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
