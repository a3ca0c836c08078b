//! The route of the admin API that takes an action on an account.

use postern_identity::import::non_blank;
use postern_web::api::prelude::*;

use super::AccountPath;
use crate::authorizer::Authorizer;
use crate::management::Management;
use crate::problems::{AccountUpdate, MembershipUpdate, TargetAccount, TokenAssignment, TokenRoute};
use postern_admin::AccountAction::{GrantRole, RemoveFactor, SignOutDevice};
use postern_admin::AccountOperation;
use postern_admin::ActionOutcome;
use postern_admin::IssuedRecoveryLink;

pub(super) fn routes() -> ApiRouter<Authorizer> {
    routes!(change_account)
}

/// Change an account
#[utoipa::path(
    post,
    path = "/accounts/{account}/actions",
    operation_id = "changeAccount",
    security(("adminToken" = ["accounts:support"])),
    params(AccountPath),
    request_body(content = AccountOperation, description = "The action to perform on the account."),
    responses(
        (
            status = OK,
            description = "The recovery link and its code, if the action was `recovery-link`.",
            body = IssuedRecoveryLink,
        ),
        (status = NO_CONTENT, description = "The action was performed."),
        ErrorResponses<(TokenRoute, TargetAccount, AccountUpdate, MembershipUpdate, TokenAssignment, StateChange, JsonBody)>,
    ),
)]
async fn change_account(
    mut admin: Management,
    Path(path): Path<AccountPath>,
    Json(operation): Json<AccountOperation>,
) -> ApiResult<Response> {
    refuse_unused(&operation)?;
    // If the action is refused, the audit log records its parameters under the same names as in the console's forms.
    let value = operation.action.input().zip(operation.value.as_deref());
    admin.note_parameters([("action", operation.action.name())]);
    admin.note_parameters(value);

    Ok(match admin.apply(&path.account, &operation).await? {
        ActionOutcome::RecoveryLink(link) => Json(link).into_response(),
        ActionOutcome::Done | ActionOutcome::State(_) => StatusCode::NO_CONTENT.into_response(),
    })
}

/// Refuses a member that the action would ignore. A caller who sends a date with `disable` expects the account to work
/// until then.
fn refuse_unused(AccountOperation { action, value, approval_code }: &AccountOperation) -> ApiResult<()> {
    let takes_value = action.input().is_some() || matches!(action, RemoveFactor | SignOutDevice);
    for (name, given, is_used) in [("value", value, takes_value), ("fingerprint", approval_code, *action == GrantRole)]
    {
        if !is_used && non_blank(given.as_ref()).is_some() {
            return Err(Problem::invalid(name, format!("left out if action is {}", action.name())));
        }
    }
    Ok(())
}
