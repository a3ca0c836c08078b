//! The routes of the admin API for diagnosing sign-ins.

use std::sync::Arc;

use axum::extract::Query;
use postern_applications::AccessVerdict;
use postern_web::api::prelude::*;

use super::AccountPath;
use crate::authorizer::Authorizer;
use crate::management::Management;
use crate::problems::{NamedAccount, TokenRoute};
use postern_admin::Diagnosis;
use postern_admin::status_api::Process;

pub(super) fn routes(process: Arc<dyn Process>) -> ApiRouter<Authorizer> {
    routes!(diagnose).map(|router| router.route_layer(Extension(process))).merge(routes!(check_access))
}

/// Explain why somebody cannot sign in
///
/// Also works for an address that has no account.
#[utoipa::path(
    get,
    path = "/accounts/{account}/diagnosis",
    operation_id = "diagnoseAccount",
    security(("adminToken" = ["accounts:read"])),
    params(AccountPath),
    responses(
        (status = OK, description = "What, if anything, prevents the person from signing in.", body = Diagnosis),
        ErrorResponses<(TokenRoute, NamedAccount)>,
    ),
)]
async fn diagnose(
    admin: Management,
    Extension(process): Extension<Arc<dyn Process>>,
    Path(path): Path<AccountPath>,
) -> ApiResult<Json<Diagnosis>> {
    Ok(Json(admin.diagnosis().diagnose(&path.account, None, process.mail_failure()).await?))
}

#[derive(Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
struct AccessQuery {
    /// The URL of an application behind forward auth.
    #[param(example = "https://wiki.example.org/")]
    url: String,
}

/// Whether an account can open a URL.
#[derive(Serialize, ToSchema)]
struct AccessCheck {
    /// Whether the account can open the URL after signing in with its strongest factor.
    allowed: bool,
    /// The reason for the result. Its `verdict` is `public`, `allowed`, `no-rule`, `disabled`, `not-listed`,
    /// `level-too-low` or `mailbox-not-verified`.
    #[schema(value_type = Object)]
    access: AccessVerdict,
}

/// Check whether an account can open a URL
#[utoipa::path(
    get,
    path = "/accounts/{account}/access",
    operation_id = "checkAccess",
    security(("adminToken" = ["accounts:read"])),
    params(AccountPath, AccessQuery),
    responses(
        (status = OK, description = "Whether forward auth would allow the request.", body = AccessCheck),
        ErrorResponses<(TokenRoute, NamedAccount)>,
    ),
)]
async fn check_access(
    admin: Management,
    Path(path): Path<AccountPath>,
    Query(query): Query<AccessQuery>,
) -> ApiResult<Json<AccessCheck>> {
    let access = admin.diagnosis().check_access(&path.account, &query.url).await?;
    Ok(Json(AccessCheck { allowed: access.is_allowed(), access }))
}
