//! The routes of the admin API for listing and showing accounts.

use axum::extract::Query;
use postern_web::api::prelude::*;

use super::{AccountPath, Cursor};
use crate::authorizer::Authorizer;
use crate::management::Management;
use crate::problems::{NamedAccount, TokenRoute};
use postern_admin::AccountPage;
use postern_admin::AccountQuery;
use postern_admin::AccountView;

pub(super) fn routes() -> ApiRouter<Authorizer> {
    routes!(list_accounts).merge(routes!(get_account))
}

/// List accounts
///
/// Returns up to 50 accounts, including invited ones, and the total number of accounts that match.
#[utoipa::path(
    get,
    path = "/accounts",
    operation_id = "listAccounts",
    security(("adminToken" = ["accounts:read"])),
    params(AccountQuery, Cursor),
    responses(
        (status = OK, description = "A page of accounts.", body = AccountPage),
        ErrorResponses<TokenRoute>,
    ),
)]
async fn list_accounts(
    admin: Management,
    Query(query): Query<AccountQuery>,
    Query(Cursor { cursor }): Query<Cursor>,
) -> ApiResult<Json<AccountPage>> {
    Ok(Json(admin.inspection().accounts(&query, cursor).await?))
}

/// Get an account
#[utoipa::path(
    get,
    path = "/accounts/{account}",
    operation_id = "getAccount",
    security(("adminToken" = ["accounts:read"])),
    params(AccountPath),
    responses(
        (status = OK, description = "The account.", body = AccountView),
        ErrorResponses<(TokenRoute, NamedAccount)>,
    ),
)]
async fn get_account(admin: Management, Path(path): Path<AccountPath>) -> ApiResult<Json<AccountView>> {
    Ok(Json(admin.inspection().account(&path.account).await?))
}
