//! The routes of the admin API for hardware tokens.

use axum::extract::Query;
use postern_core::engine::Paged;
use postern_core::model::Secret;
use postern_identity::long_job::run_aside;
use postern_web::api::prelude::*;

use super::Cursor;
use crate::authorizer::Authorizer;
use crate::hardware_tokens::HardwareTokenView;
use crate::hardware_tokens::TokenImportReport;
use crate::management::Management;
use crate::problems::{TokenLookup, TokenRoute};

pub(super) fn routes() -> ApiRouter<Authorizer> {
    routes!(list_tokens).merge_with_large_bodies(routes!(import_tokens)).merge(routes!(unassign_token))
}

/// A page of hardware tokens.
#[derive(Serialize, ToSchema)]
struct HardwareTokenList {
    /// The hardware tokens. A page may be empty even though more pages follow.
    items: Vec<HardwareTokenView>,
    /// The `cursor` of the next page, or null at the end.
    next: Option<String>,
}

/// List hardware tokens
#[utoipa::path(
    get,
    path = "/hardware-tokens",
    operation_id = "listHardwareTokens",
    security(("adminToken" = ["accounts:read"])),
    params(Cursor),
    responses(
        (status = OK, description = "A page of hardware tokens, sorted by serial number.", body = HardwareTokenList),
        ErrorResponses<TokenRoute>,
    ),
)]
async fn list_tokens(admin: Management, Query(query): Query<Cursor>) -> ApiResult<Json<HardwareTokenList>> {
    let Paged { items, next } = admin.hardware_tokens().list(query.cursor).await?;
    Ok(Json(HardwareTokenList { items, next }))
}

/// A vendor's key file.
#[derive(Deserialize, ToSchema)]
struct KeyFile {
    /// PSKC (RFC 6030), or CSV with the columns `serial`, `seed` (hexadecimal), `type`, `digits`, `period` and `counter`.
    #[schema(value_type = String, example = "serial,seed\nTK0001,3132333435363738393031323334353637383930")]
    file: Secret<String>,
    /// The password of an encrypted file, or its transport key in hexadecimal digits.
    #[schema(value_type = Option<String>, example = "qwerty")]
    password: Option<Secret<String>>,
}

/// Import hardware tokens
///
/// Nothing is imported unless the whole file is valid. Tokens that were imported before keep their counters.
#[utoipa::path(
    post,
    path = "/hardware-tokens/import",
    operation_id = "importHardwareTokens",
    security(("adminToken" = ["accounts:manage"])),
    request_body(content = KeyFile, description = "The file of tokens to import, up to 16 MiB."),
    responses(
        (status = OK, description = "A report on the import.", body = TokenImportReport),
        ErrorResponses<(TokenRoute, StateChange, JsonBody, LargeBody)>,
    ),
)]
async fn import_tokens(admin: Management, Json(body): Json<KeyFile>) -> ApiResult<Json<TokenImportReport>> {
    let password = body.password.unwrap_or_default();
    Ok(Json(run_aside(Box::pin(admin.hardware_tokens().import(body.file, password))).await?))
}

#[derive(Deserialize, IntoParams)]
struct SerialPath {
    /// The serial number.
    #[param(example = "TK0001")]
    serial: String,
}

/// Take a hardware token back
///
/// The token's holder can no longer sign in with it. To assign a token, change the account with the action
/// `assign-token`.
#[utoipa::path(
    delete,
    path = "/hardware-tokens/{serial}/holder",
    operation_id = "unassignHardwareToken",
    security(("adminToken" = ["accounts:support"])),
    params(SerialPath),
    responses(
        (status = NO_CONTENT, description = "The hardware token is no longer assigned."),
        ErrorResponses<(TokenRoute, TokenLookup, StateChange)>,
    ),
)]
async fn unassign_token(admin: Management, Path(path): Path<SerialPath>) -> ApiResult<StatusCode> {
    admin.hardware_tokens().assign(&path.serial, None).await?;
    Ok(StatusCode::NO_CONTENT)
}
