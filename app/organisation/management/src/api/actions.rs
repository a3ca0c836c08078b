//! The route of the admin API that takes an action on an account.

use postern_web::api::prelude::*;

use super::AccountPath;
use crate::authorizer::Authorizer;
use crate::management::Management;
use crate::problems::{AccountUpdate, MembershipUpdate, TargetAccount, TokenAssignment, TokenRoute};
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
    // If the action is refused, the audit log records its parameters under the same names as in the console's forms.
    let value = operation.action.input().zip(operation.value.as_deref());
    admin.note_parameters([("action", operation.action.name())]);
    admin.note_parameters(value);

    Ok(match admin.apply(&path.account, &operation).await? {
        ActionOutcome::RecoveryLink(link) => Json(link).into_response(),
        ActionOutcome::Done | ActionOutcome::State(_) => StatusCode::NO_CONTENT.into_response(),
    })
}
