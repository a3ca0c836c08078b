//! Carries out an [`AccountAction`] by calling the service method that implements it.

use postern_core::model::EmailAddress;
use postern_core::model::Permission::SupportAccounts;
use postern_identity::accounts::address_of;
use postern_identity::people::LifecycleState;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::account_action::AccountAction;
use crate::accounts::IssuedRecoveryLink;
use crate::admin::Admin;
use crate::end_date::parse_end_date_or_never;
use crate::error::{AdminRefusal, Result, parse};
use crate::field::Field;
use crate::targets::AccountRef;

/// A change to an account.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(example = json!({ "action": "unblock" }))]
pub struct AccountOperation {
    pub action: AccountAction,
    /// The action's argument, if it takes one:
    ///
    /// - `remove-factor`: the factor's id.
    /// - `sign-out-device`: the device's id.
    /// - `approve-key`: the passkey's approval code.
    /// - `assign-token`: the token's serial number.
    /// - `set-name` and `set-address`: the new name or address.
    /// - `add-group` and `remove-group`: the name of an existing group.
    /// - `grant-role`: `administrator`, `help-desk` or `auditor`.
    /// - `set-end-date`: the last day of access in the portal's time zone (such as `2030-03-31`), an RFC 3339 time, or
    ///   `never`.
    #[schema(example = "staff")]
    pub value: Option<String>,
    /// For `grant-role`: the approval code of the passkey that becomes a console passkey.
    #[schema(example = "1A2B-3C4D-5E6F-7A8B-9C0D")]
    #[serde(rename = "fingerprint")]
    pub approval_code: Option<String>,
}

impl AccountOperation {
    /// Returns an operation with this action and value. Pass an empty `value` for an action that takes none.
    pub fn new(action: AccountAction, value: &str) -> Self {
        Self { action, value: Some(value.to_owned()), approval_code: None }
    }
}

/// The result of an action on an account, which the console, the API or the command line then shows.
#[derive(Debug)]
pub enum ActionOutcome {
    Done,
    /// The account's state after the action. Actions such as `enable` return it, because the account may still be
    /// disabled afterwards.
    State(LifecycleState),
    RecoveryLink(IssuedRecoveryLink),
}

/// Takes the actions that every portal offers on an account.
#[derive(Clone, Copy)]
pub struct AccountActions<'a> {
    admin: &'a Admin,
}

impl Admin {
    /// Returns the actions on accounts.
    pub const fn actions(&self) -> AccountActions<'_> {
        AccountActions { admin: self }
    }
}

impl AccountActions<'_> {
    /// Carries out an action on an account, by calling the service method that implements it. That method checks the
    /// admin's permissions.
    ///
    /// The actions on groups, roles, hardware tokens, reminders and the directory are implemented in
    /// `postern-management`, so this method refuses them as invalid.
    ///
    /// # Errors
    ///
    /// Fails if the admin lacks the permission or needs a step-up, if no account or more than one matches, if a value
    /// is invalid or taken, or if the change would remove the last administrator.
    pub async fn apply(self, account: AccountRef<'_>, operation: &AccountOperation) -> Result<ActionOutcome> {
        let value = operation.value.as_deref().unwrap_or_default().trim();
        let accounts = self.admin.accounts();

        match operation.action {
            AccountAction::Unlock => accounts.unlock(account).await?,
            AccountAction::EndSessions => accounts.end_all_sessions(account).await?,
            AccountAction::SignOutDevice => accounts.sign_out_device(account, parse(value, Field::Device)?).await?,
            AccountAction::ResetFactors => accounts.reset_factors(account).await?,
            AccountAction::RemoveFactor => accounts.remove_factor(account, parse(value, Field::Factor)?).await?,
            AccountAction::ApproveKey => accounts.approve_passkey(account, value).await?,
            AccountAction::OpenEnrolment => accounts.open_enrolment_window(account).await?,
            AccountAction::RecoveryLink => {
                return Ok(ActionOutcome::RecoveryLink(accounts.issue_recovery_link(account).await?));
            }
            AccountAction::SetName => accounts.set_display_name(account, value).await?,
            AccountAction::SetAddress | AccountAction::ConfirmAddress => {
                accounts.set_address(account, &parse(value, Field::Address)?).await?;
            }
            AccountAction::SetEndDate => {
                let ends_at = parse_end_date_or_never(value, &self.admin.backend.settings.time_zone)?;
                return Ok(ActionOutcome::State(accounts.set_end_date(account, ends_at).await?));
            }
            AccountAction::Disable => accounts.disable(account).await?,
            AccountAction::Enable => return Ok(ActionOutcome::State(accounts.enable(account).await?)),
            AccountAction::Delete => accounts.delete(account).await?,
            AccountAction::SendInvitation | AccountAction::ResendInvitation => {
                self.admin.invitations().resend(&self.invited_address(account).await?).await?;
            }
            AccountAction::InviteAgain => self.admin.invitations().invite_again(account).await.map(drop)?,
            AccountAction::RevokeInvitation => {
                self.admin.invitations().revoke(&self.invited_address(account).await?).await?;
            }
            AccountAction::AssignToken
            | AccountAction::AddGroup
            | AccountAction::RemoveGroup
            | AccountAction::GrantRole
            | AccountAction::RevokeRole
            | AccountAction::Remind
            | AccountAction::RemindPasskey
            | AccountAction::Unlink => return Err(AdminRefusal::Invalid(Field::Action).into()),
        }
        Ok(ActionOutcome::Done)
    }

    /// Looks up an account and returns its email address, because the invitation service identifies accounts by
    /// address.
    async fn invited_address(self, account: AccountRef<'_>) -> Result<EmailAddress> {
        self.admin.require(SupportAccounts)?;
        let found = self.admin.targets().find_account(account).await?;
        Ok(address_of(&found.user)?.ok_or(AdminRefusal::NoAccount)?)
    }
}
