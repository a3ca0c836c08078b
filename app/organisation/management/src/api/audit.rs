//! The routes of the admin API for the audit log.

use crate::error::Result;
use axum::body::Body;
use axum::extract::Query;
use http::header;
use postern_core::engine::Paged;
use postern_identity::audit::{AuditRecord, Verification};
use postern_web::api::prelude::*;

use super::Cursor;
use crate::authorizer::Authorizer;
use crate::management::Management;
use crate::problems::{NamedAccount, TokenRoute};
use postern_admin::AuditQuery;
use postern_admin::ExportFormat;

pub(super) fn routes() -> ApiRouter<Authorizer> {
    routes!(list_events).merge(routes!(export_events)).merge(routes!(verify_events))
}

/// A page of audit events.
#[derive(Serialize, ToSchema)]
struct AuditEventList {
    /// The audit events. A page may be empty even though more pages follow.
    items: Vec<AuditRecord>,
    /// The `cursor` of the next page, or null at the end.
    next: Option<String>,
}

/// List audit events
///
/// Returns up to 50 events, newest first.
#[utoipa::path(
    get,
    path = "/audit/events",
    operation_id = "listAuditEvents",
    security(("adminToken" = ["audit:read"])),
    params(AuditQuery, Cursor),
    responses(
        (status = OK, description = "A page of events.", body = AuditEventList),
        ErrorResponses<(TokenRoute, NamedAccount)>,
    ),
)]
async fn list_events(
    admin: Management,
    Query(query): Query<AuditQuery>,
    Query(Cursor { cursor }): Query<Cursor>,
) -> ApiResult<Json<AuditEventList>> {
    let Paged { items, next } = admin.audit().events(&query, cursor).await?;
    Ok(Json(AuditEventList { items, next }))
}

#[derive(Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
pub struct ExportQuery {
    /// `jsonl` (the default) or `csv`.
    #[param(value_type = Option<String>)]
    format: Option<ExportFormat>,
}

/// Export audit events
///
/// Streams all matching events, oldest first.
#[utoipa::path(
    get,
    path = "/audit/export",
    operation_id = "exportAuditEvents",
    security(("adminToken" = ["audit:read"])),
    params(AuditQuery, ExportQuery),
    responses(
        (
            status = OK,
            description = "The exported audit events.",
            content((String = "application/jsonl"), (String = "text/csv")),
        ),
        ErrorResponses<(TokenRoute, NamedAccount)>,
    ),
)]
async fn export_events(
    admin: Management,
    Query(query): Query<AuditQuery>,
    Query(export): Query<ExportQuery>,
) -> ApiResult<Response> {
    Ok(export_response(&admin, &query, export).await?)
}

/// Returns the matching audit events as a file download. If the store fails partway through, the response is aborted,
/// so that a partial file cannot be mistaken for a complete one.
///
/// # Errors
///
/// Fails if the admin may not read the audit log, or a member of the query is invalid.
pub async fn export_response(admin: &Management, query: &AuditQuery, export: ExportQuery) -> Result<Response> {
    let format = export.format.unwrap_or_default();
    let (media_type, extension) = format.file_type();
    let disposition = format!("attachment; filename=\"audit-log.{extension}\"");
    let body = Body::from_stream(admin.audit().export(query, format).await?);
    Ok(([(header::CONTENT_TYPE, media_type), (header::CONTENT_DISPOSITION, &disposition)], body).into_response())
}

/// Verify the audit log
///
/// Reads every event, and checks the hash chains and indexes.
#[utoipa::path(
    get,
    path = "/audit/verification",
    operation_id = "verifyAuditLog",
    security(("adminToken" = ["audit:read"])),
    responses(
        (status = OK, description = "The result of verifying the audit log.", body = Verification),
        ErrorResponses<TokenRoute>,
    ),
)]
async fn verify_events(admin: Management) -> ApiResult<Json<Verification>> {
    Ok(Json(admin.audit().verify().await?))
}
