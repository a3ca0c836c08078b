//! The route that takes a change to an account as data, and passes it to its area.

use postern_identity::import::non_blank;
use postern_web::api::prelude::*;

use super::access::Authorizer;
use super::accounts::{AccountUpdate, IssuedRecoveryLink};
use super::administration::Administration;
use super::api::{ACCOUNTS_TAG, AccountPath};
use super::end_date::parse_end_date_or_never;
use super::error::parse;
use super::groups::MembershipUpdate;
use super::hardware_tokens::TokenAssignment;
use super::problems::{TargetAccount, TokenRoute};
use super::refusal::Result;
use super::targets::AccountRef;

pub(crate) fn routes() -> ApiRouter<Authorizer> {
    routes!(change_account)
}

/// What to do. `accounts:support` allows all actions except these: `set-address`, `add-group`, `remove-group`,
/// `open-enrolment` and `delete` need `accounts:manage`, and the role actions `roles:manage`.
/// Changing an account that has a role needs `roles:manage` as well. An admin token cannot `grant-role`, nor
/// `approve-key` or `enable` for an account with a role. `enable` also needs `accounts:manage` for an account with a
/// group or an outside address, and `applications:manage` for one that an access rule names. `set-end-date` needs
/// the same as `enable` to extend or remove a date.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema, strum::IntoStaticStr)]
#[serde(rename_all = "kebab-case")]
#[strum(serialize_all = "kebab-case")]
pub enum OperationKind {
    Unblock,
    EndSessions,
    SignOutDevice,
    ResetFactors,
    RemoveFactor,
    ApproveKey,
    OpenEnrolment,
    RecoveryLink,
    AssignToken,
    SetName,
    SetAddress,
    SetEndDate,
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
    /// `administrator`, `help-desk` or `auditor`. For `set-end-date`: the last day of access in the portal's time zone,
    /// such as `2030-03-31`, an RFC 3339 time, or `never`.
    #[schema(example = "staff")]
    pub value: Option<String>,
    /// For `grant-role`: the fingerprint of the key to confirm for the role.
    #[schema(example = "1A2B-3C4D-5E6F-7A8B-9C0D")]
    pub fingerprint: Option<String>,
}

impl AccountOperation {
    /// Returns the action and its value, named as in the console's forms.
    fn parameters(&self) -> [(&str, &str); 2] {
        let name = match self.action {
            OperationKind::AssignToken => "serial",
            OperationKind::SetName => "name",
            OperationKind::SetAddress => "address",
            OperationKind::AddGroup | OperationKind::RemoveGroup => "group",
            OperationKind::SetEndDate => "end_date",
            OperationKind::GrantRole => "role",
            _ => "item",
        };
        let action: &'static str = self.action.into();
        [("action", action), (name, self.value.as_deref().unwrap_or_default())]
    }
}

impl Administration {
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
            OperationKind::RecoveryLink => return Ok(Some(self.accounts().issue_recovery_link(account).await?)),
            OperationKind::Unblock => self.accounts().unblock(account).await?,
            OperationKind::EndSessions => self.accounts().end_all_sessions(account).await?,
            OperationKind::SignOutDevice => self.accounts().sign_out_device(account, parse(value, "device")?).await?,
            OperationKind::ResetFactors => self.accounts().reset_factors(account).await?,
            OperationKind::RemoveFactor => self.accounts().remove_factor(account, parse(value, "factor")?).await?,
            OperationKind::ApproveKey => self.accounts().approve_key(account, value).await?,
            OperationKind::OpenEnrolment => self.accounts().open_enrolment_window(account).await?,
            OperationKind::AssignToken => self.hardware_tokens().assign(value, Some(account)).await?,
            OperationKind::SetName => self.accounts().set_display_name(account, value).await?,
            OperationKind::SetAddress => self.accounts().set_address(account, &parse(value, "address")?).await?,
            OperationKind::SetEndDate => {
                self.accounts().set_end_date(account, parse_end_date_or_never(value, self.time_zone())?).await?;
            }
            OperationKind::AddGroup => {
                self.groups().change_memberships(account, &[parse(value, "group")?], &[]).await?;
            }
            OperationKind::RemoveGroup => self.groups().remove_member(account, &parse(value, "group")?).await?,
            OperationKind::GrantRole => self.accounts().grant_role(account, parse(value, "role")?, fingerprint).await?,
            OperationKind::RevokeRole => self.accounts().revoke_role(account).await?,
            OperationKind::Disable => self.accounts().disable(account).await?,
            OperationKind::Enable => self.accounts().enable(account).await.map(drop)?,
            OperationKind::Delete => self.accounts().delete(account).await?,
        }
        Ok(None)
    }
}

/// Change an account
#[utoipa::path(
    post,
    path = "/accounts/{account}/actions",
    operation_id = "changeAccount",
    tag = ACCOUNTS_TAG.name,
    security(("adminToken" = ["accounts:support"])),
    params(AccountPath),
    request_body(content = AccountOperation, description = "The change."),
    responses(
        (status = OK, description = "For `recovery-link`: the link and its code.", body = IssuedRecoveryLink),
        (status = NO_CONTENT, description = "Done."),
        ErrorResponses<(TokenRoute, TargetAccount, AccountUpdate, MembershipUpdate, TokenAssignment, StateChange, JsonBody)>,
    ),
)]
async fn change_account(
    admin: Administration,
    Path(path): Path<AccountPath>,
    Json(operation): Json<AccountOperation>,
) -> ApiResult<Response> {
    let admin = admin.with_parameters(operation.parameters());
    let link = admin.apply(&path.account, &operation).await?;
    Ok(link.map_or_else(|| StatusCode::NO_CONTENT.into_response(), |link| Json(link).into_response()))
}
