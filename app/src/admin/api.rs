//! The routes of `/api/v1/admin` that take an admin token.

use std::sync::Arc;

use axum::body::Body;
use axum::extract::{FromRequestParts, Query};
use http::header;
use http::request::Parts;
use postern_core::model::{Language, Network, Secret};
use utoipa::openapi::security::{HttpAuthScheme, HttpBuilder, SecurityScheme};
use utoipa::openapi::{ComponentsBuilder, OpenApi, OpenApiBuilder};

use super::access::Authorizer;
use super::audit::{AuditQuery, ExportFormat};
use super::error::{AdminRefusal, Result};
use super::inspect::AccountQuery;
use super::invitees::{InviteeFields, parse_groups};
use super::operation::{AccountOperation, parse};
use super::problems::{self, AdminObject, FileImport, TokenRoute};
use super::service::AdminService;
use super::status_api::Process;
use super::views::{
    AccountPage, AccountView, Diagnosis, HardwareTokenView, Invitation, InvitationReport, IssuedRecoveryLink,
    TokenImportReport,
};
use crate::api::header::bearer_token;
use crate::api::prelude::*;
use crate::applications::AccessVerdict;
use crate::audit::{AuditRecord, Verification};
use postern_core::engine::Paged;

pub(super) const PREFIX: &str = "/api/v1/admin";

pub(super) const TAG: Tag = Tag {
    name: "Administration",
    description: "Accounts, invitations, hardware tokens and the audit log. These routes take a bearer token, which a person with a \
         role creates at `/admin/api-tokens`. A token has those of its scopes that its creator's role has now.",
    position: 130,
};

pub fn routes(process: Arc<dyn Process>) -> ApiRouter<Authorizer> {
    ApiRouter::tagged(TAG)
        .problems(problems::ALL)
        .merge(routes!(list_accounts))
        .merge(routes!(get_account))
        .merge(routes!(diagnose).map(|router| router.route_layer(Extension(process))))
        .merge(routes!(check_access))
        .merge(routes!(change_account))
        .merge(routes!(release_address))
        .merge(routes!(list_invitations, invite))
        .merge(routes!(import_invitations))
        .merge(routes!(revoke_invitation))
        .merge(routes!(list_tokens))
        .merge(routes!(import_tokens))
        .merge(routes!(unassign_token))
        .merge(routes!(list_events))
        .merge(routes!(export_events))
        .merge(routes!(verify_events))
        .with_prefix(PREFIX)
        .describe(description)
}

fn description() -> OpenApi {
    let text = "A token from `/admin/api-tokens`. Each route names the scope that it needs.";
    let bearer = HttpBuilder::new().scheme(HttpAuthScheme::Bearer).description(Some(text)).build();
    let components = ComponentsBuilder::new().security_scheme("adminToken", SecurityScheme::Http(bearer)).build();
    OpenApiBuilder::new().components(Some(components)).build()
}

impl FromRequestParts<Authorizer> for AdminService {
    type Rejection = Response;

    async fn from_request_parts(request: &mut Parts, authorizer: &Authorizer) -> Result<Self, Response> {
        let network = request.extensions.get().copied().unwrap_or(Network::LOCAL);
        let admin = match bearer_token(&request.headers) {
            Some(token) => authorizer.for_token(token, network).await,
            None => Err(AdminRefusal::InvalidToken.into()),
        };
        admin.map_err(|error| ([(header::WWW_AUTHENTICATE, "Bearer")], error.to_problem()).into_response())
    }
}

#[derive(Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
struct Cursor {
    /// The `next` of the previous page.
    cursor: Option<String>,
}

#[derive(Deserialize, IntoParams)]
pub(super) struct AccountPath {
    /// An id, a user name or an address. A former address works only to show, disable or delete the account.
    #[param(example = "ada@example.org")]
    pub account: String,
}

#[derive(Deserialize, IntoParams)]
struct AddressPath {
    /// An email address.
    #[param(example = "ada@example.org")]
    address: String,
}

/// List accounts
///
/// Returns up to 50 accounts, including invited ones, and how many match in all.
#[utoipa::path(
    get,
    path = "/accounts",
    operation_id = "listAccounts",
    tag = TAG.name,
    security(("adminToken" = ["accounts:read"])),
    params(AccountQuery, Cursor),
    responses(
        (status = OK, description = "A page of accounts.", body = AccountPage),
        ErrorResponses<TokenRoute>,
    ),
)]
async fn list_accounts(
    admin: AdminService,
    Query(query): Query<AccountQuery>,
    Query(Cursor { cursor }): Query<Cursor>,
) -> ApiResult<Json<AccountPage>> {
    Ok(Json(admin.accounts(&query, cursor).await?))
}

/// Get an account
#[utoipa::path(
    get,
    path = "/accounts/{account}",
    operation_id = "getAccount",
    tag = TAG.name,
    security(("adminToken" = ["accounts:read"])),
    params(AccountPath),
    responses(
        (status = OK, description = "The account.", body = AccountView),
        ErrorResponses<(TokenRoute, AdminObject)>,
    ),
)]
async fn get_account(admin: AdminService, Path(path): Path<AccountPath>) -> ApiResult<Json<AccountView>> {
    Ok(Json(admin.account(&path.account).await?))
}

/// Explain why somebody cannot sign in
///
/// Also works for an address that has no account.
#[utoipa::path(
    get,
    path = "/accounts/{account}/diagnosis",
    operation_id = "diagnoseAccount",
    tag = TAG.name,
    security(("adminToken" = ["accounts:read"])),
    params(AccountPath),
    responses(
        (status = OK, description = "The diagnosis.", body = Diagnosis),
        ErrorResponses<(TokenRoute, AdminObject)>,
    ),
)]
async fn diagnose(
    admin: AdminService,
    Extension(process): Extension<Arc<dyn Process>>,
    Path(path): Path<AccountPath>,
) -> ApiResult<Json<Diagnosis>> {
    Ok(Json(admin.diagnose(&path.account, None, process.mail_failure()).await?))
}

#[derive(Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
struct AccessQuery {
    /// The URL of an application behind the gate.
    #[param(example = "https://wiki.example.org/")]
    url: String,
}

/// Whether an account can open a URL.
#[derive(Serialize, ToSchema)]
struct AccessCheck {
    /// Whether it can, with its strongest factor.
    allowed: bool,
    /// Why. Its `verdict` is `public`, `allowed`, `no-rule`, `disabled`, `not-listed`, `level-too-low` or
    /// `mailbox-not-verified`.
    #[schema(value_type = Object)]
    access: AccessVerdict,
}

/// Check whether an account can open a URL
#[utoipa::path(
    get,
    path = "/accounts/{account}/access",
    operation_id = "checkAccess",
    tag = TAG.name,
    security(("adminToken" = ["accounts:read"])),
    params(AccountPath, AccessQuery),
    responses(
        (status = OK, description = "The verdict of the gate.", body = AccessCheck),
        ErrorResponses<(TokenRoute, AdminObject)>,
    ),
)]
async fn check_access(
    admin: AdminService,
    Path(path): Path<AccountPath>,
    Query(query): Query<AccessQuery>,
) -> ApiResult<Json<AccessCheck>> {
    let access = admin.check_access(&path.account, &query.url).await?;
    Ok(Json(AccessCheck { allowed: access.is_allowed(), access }))
}

/// Change an account
#[utoipa::path(
    post,
    path = "/accounts/{account}/actions",
    operation_id = "changeAccount",
    tag = TAG.name,
    security(("adminToken" = ["accounts:support"])),
    params(AccountPath),
    request_body(content = AccountOperation, description = "The change."),
    responses(
        (status = OK, description = "For `recovery-link`: the link.", body = IssuedRecoveryLink),
        (status = NO_CONTENT, description = "Done."),
        ErrorResponses<(TokenRoute, AdminObject, StateChange, JsonBody)>,
    ),
)]
async fn change_account(
    admin: AdminService,
    Path(path): Path<AccountPath>,
    Json(operation): Json<AccountOperation>,
) -> ApiResult<Response> {
    let link = admin.apply(&path.account, &operation).await?;
    Ok(link.map_or_else(|| StatusCode::NO_CONTENT.into_response(), |link| Json(link).into_response()))
}

/// Release a reserved address
///
/// Lets somebody sign up with the former address of an account.
#[utoipa::path(
    delete,
    path = "/reserved-addresses/{address}",
    operation_id = "releaseAddress",
    tag = TAG.name,
    security(("adminToken" = ["accounts:manage"])),
    params(AddressPath),
    responses(
        (status = NO_CONTENT, description = "Done."),
        ErrorResponses<(TokenRoute, AdminObject, StateChange)>,
    ),
)]
async fn release_address(admin: AdminService, Path(path): Path<AddressPath>) -> ApiResult<StatusCode> {
    admin.release_address(&parse(&path.address, "address")?).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// A page of invitations.
#[derive(Serialize, ToSchema)]
struct InvitationList {
    /// The invitations. A page may be empty and still have a successor.
    items: Vec<Invitation>,
    /// The `cursor` of the next page, or null at the end.
    next: Option<String>,
}

/// List invitations
///
/// Includes those that expired within the last 30 days.
#[utoipa::path(
    get,
    path = "/invitations",
    operation_id = "listInvitations",
    tag = TAG.name,
    security(("adminToken" = ["accounts:read"])),
    params(Cursor),
    responses(
        (status = OK, description = "A page of invitations.", body = InvitationList),
        ErrorResponses<TokenRoute>,
    ),
)]
async fn list_invitations(admin: AdminService, Query(query): Query<Cursor>) -> ApiResult<Json<InvitationList>> {
    let Paged { items, next } = admin.invitations(query.cursor).await?;
    Ok(Json(InvitationList { items, next }))
}

/// Invite a person
///
/// Sends an invitation, or sends it again. Groups need the scope `accounts:manage` as well.
#[utoipa::path(
    post,
    path = "/invitations",
    operation_id = "invite",
    tag = TAG.name,
    security(("adminToken" = ["accounts:support"])),
    request_body(content = InviteeFields, description = "The person."),
    responses(
        (status = OK, description = "The invitation.", body = Invitation),
        ErrorResponses<(TokenRoute, AdminObject, StateChange, JsonBody)>,
    ),
)]
async fn invite(admin: AdminService, Json(fields): Json<InviteeFields>) -> ApiResult<Json<Invitation>> {
    Ok(Json(admin.invite(fields.parse(&[], Language::English)?).await?))
}

/// A list of people to invite.
#[derive(Deserialize, ToSchema)]
struct InvitationFile {
    /// CSV with the columns `address`, and optionally `name`, `username`, `groups` and `language`; or a user export
    /// of Google Workspace or Microsoft Entra.
    #[schema(example = "address,name\nada@example.org,Ada Lovelace")]
    file: String,
    /// Groups for everybody in the file, separated by commas.
    #[schema(example = "staff")]
    groups: Option<String>,
}

/// Invite the people in a file
///
/// Nothing is written unless all rows are valid. Repeating an interrupted import completes it.
#[utoipa::path(
    post,
    path = "/invitations/import",
    operation_id = "importInvitations",
    tag = TAG.name,
    security(("adminToken" = ["accounts:support"])),
    request_body(content = InvitationFile, description = "The file. At most 4.5 MiB."),
    responses(
        (status = OK, description = "What was done.", body = InvitationReport),
        ErrorResponses<(TokenRoute, StateChange, JsonBody, LargeBody, FileImport)>,
    ),
)]
async fn import_invitations(
    admin: AdminService,
    Json(body): Json<InvitationFile>,
) -> ApiResult<Json<InvitationReport>> {
    let groups = parse_groups(&body.groups.unwrap_or_default(), &[])?;
    Ok(Json(admin.import_invitations(&body.file, &groups, Language::English).await?))
}

/// Revoke an invitation
#[utoipa::path(
    delete,
    path = "/invitations/{address}",
    operation_id = "revokeInvitation",
    tag = TAG.name,
    security(("adminToken" = ["accounts:support"])),
    params(AddressPath),
    responses(
        (status = NO_CONTENT, description = "Done."),
        ErrorResponses<(TokenRoute, AdminObject, StateChange)>,
    ),
)]
async fn revoke_invitation(admin: AdminService, Path(path): Path<AddressPath>) -> ApiResult<StatusCode> {
    admin.revoke_invitation(&parse(&path.address, "address")?).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// A page of hardware tokens.
#[derive(Serialize, ToSchema)]
struct HardwareTokenList {
    /// The hardware tokens. A page may be empty and still have a successor.
    items: Vec<HardwareTokenView>,
    /// The `cursor` of the next page, or null at the end.
    next: Option<String>,
}

/// List hardware tokens
#[utoipa::path(
    get,
    path = "/hardware-tokens",
    operation_id = "listHardwareTokens",
    tag = TAG.name,
    security(("adminToken" = ["accounts:read"])),
    params(Cursor),
    responses(
        (status = OK, description = "A page of tokens, by serial number.", body = HardwareTokenList),
        ErrorResponses<TokenRoute>,
    ),
)]
async fn list_tokens(admin: AdminService, Query(query): Query<Cursor>) -> ApiResult<Json<HardwareTokenList>> {
    let Paged { items, next } = admin.hardware_tokens(query.cursor).await?;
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
/// Nothing is written unless the whole file is valid. Known tokens keep their counters.
#[utoipa::path(
    post,
    path = "/hardware-tokens/import",
    operation_id = "importHardwareTokens",
    tag = TAG.name,
    security(("adminToken" = ["accounts:manage"])),
    request_body(content = KeyFile, description = "The file. At most 4.5 MiB."),
    responses(
        (status = OK, description = "What was done.", body = TokenImportReport),
        ErrorResponses<(TokenRoute, StateChange, JsonBody, LargeBody, FileImport)>,
    ),
)]
async fn import_tokens(admin: AdminService, Json(body): Json<KeyFile>) -> ApiResult<Json<TokenImportReport>> {
    Ok(Json(admin.import_tokens(body.file, body.password.unwrap_or_else(|| String::new().into())).await?))
}

#[derive(Deserialize, IntoParams)]
struct SerialPath {
    /// The serial number.
    #[param(example = "TK0001")]
    serial: String,
}

/// Take a hardware token back
///
/// The user loses the factor. To assign a token, change the account with `assign-token`.
#[utoipa::path(
    delete,
    path = "/hardware-tokens/{serial}/holder",
    operation_id = "unassignHardwareToken",
    tag = TAG.name,
    security(("adminToken" = ["accounts:support"])),
    params(SerialPath),
    responses(
        (status = NO_CONTENT, description = "Done."),
        ErrorResponses<(TokenRoute, AdminObject, StateChange)>,
    ),
)]
async fn unassign_token(admin: AdminService, Path(path): Path<SerialPath>) -> ApiResult<StatusCode> {
    admin.assign_token(&path.serial, None).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// A page of audit events.
#[derive(Serialize, ToSchema)]
struct AuditEventList {
    /// The audit events. A page may be empty and still have a successor.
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
    tag = TAG.name,
    security(("adminToken" = ["audit:read"])),
    params(AuditQuery, Cursor),
    responses(
        (status = OK, description = "A page of events.", body = AuditEventList),
        ErrorResponses<(TokenRoute, AdminObject)>,
    ),
)]
async fn list_events(
    admin: AdminService,
    Query(query): Query<AuditQuery>,
    Query(Cursor { cursor }): Query<Cursor>,
) -> ApiResult<Json<AuditEventList>> {
    let Paged { items, next } = admin.audit_events(&query, cursor).await?;
    Ok(Json(AuditEventList { items, next }))
}

#[derive(Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
pub(super) struct ExportQuery {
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
    tag = TAG.name,
    security(("adminToken" = ["audit:read"])),
    params(AuditQuery, ExportQuery),
    responses(
        (status = OK, description = "The events.", content((String = "application/jsonl"), (String = "text/csv"))),
        ErrorResponses<(TokenRoute, AdminObject)>,
    ),
)]
async fn export_events(
    admin: AdminService,
    Query(query): Query<AuditQuery>,
    Query(export): Query<ExportQuery>,
) -> ApiResult<Response> {
    Ok(export_response(&admin, &query, export).await?)
}

/// Returns a download. If the store fails midway, the response is aborted, so that it cannot pass for complete.
pub(super) async fn export_response(admin: &AdminService, query: &AuditQuery, export: ExportQuery) -> Result<Response> {
    let format = export.format.unwrap_or_default();
    let (media_type, extension) = format.file_type();
    let disposition = format!("attachment; filename=\"audit-log.{extension}\"");
    let body = Body::from_stream(admin.export_audit_log(query, format).await?);
    Ok(([(header::CONTENT_TYPE, media_type), (header::CONTENT_DISPOSITION, &disposition)], body).into_response())
}

/// Verify the audit log
///
/// Reads every event, and checks the hash chains and indexes.
#[utoipa::path(
    get,
    path = "/audit/verification",
    operation_id = "verifyAuditLog",
    tag = TAG.name,
    security(("adminToken" = ["audit:read"])),
    responses(
        (status = OK, description = "The result.", body = Verification),
        ErrorResponses<TokenRoute>,
    ),
)]
async fn verify_events(admin: AdminService) -> ApiResult<Json<Verification>> {
    Ok(Json(admin.verify_audit_log().await?))
}
