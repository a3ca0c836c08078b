//! A change to an account as data, as the API's route takes it.

use std::str::FromStr;

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::error::{AdminRefusal, Result};
use super::service::{AccountRef, AdminService};
use super::views::IssuedRecoveryLink;
use crate::import::non_blank;

/// What to do. `accounts:support` allows all actions except these: `set-address`, `add-group`, `remove-group` and
/// `delete` need `accounts:manage`, and the role actions `roles:manage`. Changing an account that has a role needs
/// `roles:manage` as well. An admin token cannot `grant-role`, nor `approve-key` or `enable` for an account with a
/// role.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "kebab-case")]
pub enum OperationKind {
    Unblock,
    EndSessions,
    SignOutDevice,
    ResetFactors,
    RemoveFactor,
    ApproveKey,
    RecoveryLink,
    AssignToken,
    SetName,
    SetAddress,
    AddGroup,
    RemoveGroup,
    GrantRole,
    RevokeRole,
    Disable,
    Enable,
    Delete,
}

/// A change to an account.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct AccountOperation {
    pub action: OperationKind,
    /// The factor id for `remove-factor`, the device id for `sign-out-device`, the fingerprint for `approve-key`, the
    /// serial number for `assign-token`, the new name or address, the name of an existing group, or the role:
    /// `administrator`, `help-desk` or `auditor`.
    #[schema(example = "staff")]
    pub value: Option<String>,
    /// For `grant-role`: the fingerprint of the key to confirm for the role.
    #[schema(example = "1A2B-3C4D-5E6F-7A8B-9C0D")]
    pub fingerprint: Option<String>,
}

impl AdminService {
    /// Applies a change to an account. Returns the link for [`OperationKind::RecoveryLink`].
    ///
    /// # Errors
    ///
    /// Fails if the operator lacks the permission or needs a step-up, if no account or more than one matches, if a
    /// value is invalid or taken, or if the change would remove the last administrator.
    pub async fn apply(
        &self,
        account: AccountRef<'_>,
        operation: &AccountOperation,
    ) -> Result<Option<IssuedRecoveryLink>> {
        let value = operation.value.as_deref().unwrap_or_default().trim();
        let fingerprint = non_blank(operation.fingerprint.as_ref());
        match operation.action {
            OperationKind::RecoveryLink => return self.issue_recovery_link(account).await.map(Some),
            OperationKind::Unblock => self.unblock(account).await,
            OperationKind::EndSessions => self.end_all_sessions(account).await,
            OperationKind::SignOutDevice => self.sign_out_device(account, parse(value, "device")?).await,
            OperationKind::ResetFactors => self.reset_factors(account).await,
            OperationKind::RemoveFactor => self.remove_factor(account, parse(value, "factor")?).await,
            OperationKind::ApproveKey => self.approve_key(account, value).await,
            OperationKind::AssignToken => self.assign_token(value, Some(account)).await,
            OperationKind::SetName => self.set_display_name(account, value).await,
            OperationKind::SetAddress => self.set_address(account, &parse(value, "address")?).await,
            OperationKind::AddGroup => self.change_groups(account, &[parse(value, "group")?], &[]).await,
            OperationKind::RemoveGroup => self.remove_from_group(account, &parse(value, "group")?).await,
            OperationKind::GrantRole => self.grant_role(account, parse(value, "role")?, fingerprint).await,
            OperationKind::RevokeRole => self.revoke_role(account).await,
            OperationKind::Disable => self.disable(account).await,
            OperationKind::Enable => self.enable(account).await,
            OperationKind::Delete => self.delete_account(account).await,
        }
        .map(|()| None)
    }
}

/// Parses the value of a field.
pub(super) fn parse<T: FromStr>(text: &str, field: &str) -> Result<T, AdminRefusal> {
    text.trim().parse().map_err(|_| AdminRefusal::invalid(field))
}
