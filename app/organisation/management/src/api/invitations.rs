//! The routes of the admin API for invitations.

use axum::extract::Query;
use postern_core::engine::Paged;
use postern_core::model::Language;
use postern_identity::long_job::run_aside;
use postern_web::api::prelude::*;

use super::{AddressPath, Cursor};
use crate::authorizer::Authorizer;
use crate::management::Management;
use crate::problems::{InvitationRevocation, InvitationSending, TokenRoute};
use postern_admin::Field;
use postern_admin::Invitation;
use postern_admin::InvitationReport;
use postern_admin::InviteeFields;
use postern_admin::parse;
use postern_admin::parse_groups;

pub(super) fn routes() -> ApiRouter<Authorizer> {
    routes!(list_invitations, invite)
        .merge_with_large_bodies(routes!(import_invitations))
        .merge(routes!(revoke_invitation))
}

/// A page of invitations.
#[derive(Serialize, ToSchema)]
struct InvitationList {
    /// The invitations. A page may be empty even though more pages follow.
    items: Vec<Invitation>,
    /// The `cursor` of the next page, or null at the end.
    next: Option<String>,
}

/// List invitations
///
/// Includes invitations that expired within the last 30 days.
#[utoipa::path(
    get,
    path = "/invitations",
    operation_id = "listInvitations",
    security(("adminToken" = ["accounts:read"])),
    params(Cursor),
    responses(
        (status = OK, description = "A page of invitations.", body = InvitationList),
        ErrorResponses<TokenRoute>,
    ),
)]
async fn list_invitations(admin: Management, Query(query): Query<Cursor>) -> ApiResult<Json<InvitationList>> {
    let Paged { items, next } = admin.invitations().list(query.cursor).await?;
    Ok(Json(InvitationList { items, next }))
}

/// Invite a person
///
/// Sends an invitation, or sends it again. To put the person in groups, the token also needs the scope
/// `accounts:manage`.
#[utoipa::path(
    post,
    path = "/invitations",
    operation_id = "invite",
    security(("adminToken" = ["accounts:support"])),
    request_body(content = InviteeFields, description = "The person to invite."),
    responses(
        (status = OK, description = "The invitation.", body = Invitation),
        ErrorResponses<(TokenRoute, InvitationSending, StateChange, JsonBody)>,
    ),
)]
async fn invite(mut admin: Management, Json(fields): Json<InviteeFields>) -> ApiResult<Json<Invitation>> {
    admin.note_parameters([("address", &fields.address)]);
    Ok(Json(admin.invitations().invite(fields.parse(&[], Language::English, admin.time_zone())?).await?))
}

/// A list of people to invite.
#[derive(Deserialize, ToSchema)]
struct InvitationFile {
    /// CSV with the columns `address`, and optionally `name`, `username`, `groups`, `language` and `end_date`; or a
    /// user export of Google Workspace or Microsoft Entra.
    #[schema(example = "address,name\nada@example.org,Ada Lovelace")]
    file: String,
    /// Groups for everybody in the file, separated by commas.
    #[schema(example = "staff")]
    groups: Option<String>,
}

/// Invite the people in a file
///
/// Nobody is invited unless all rows are valid. If an import is interrupted, send the same file again to complete it.
#[utoipa::path(
    post,
    path = "/invitations/import",
    operation_id = "importInvitations",
    security(("adminToken" = ["accounts:support"])),
    request_body(content = InvitationFile, description = "The file of people to invite, up to 16 MiB."),
    responses(
        (status = OK, description = "A report on the import.", body = InvitationReport),
        ErrorResponses<(TokenRoute, InvitationSending, StateChange, JsonBody, LargeBody)>,
    ),
)]
async fn import_invitations(admin: Management, Json(body): Json<InvitationFile>) -> ApiResult<Json<InvitationReport>> {
    let groups = parse_groups(&body.groups.unwrap_or_default(), &[])?;
    Ok(Json(run_aside(Box::pin(admin.invitations().import(&body.file, &groups, Language::English, None))).await?))
}

/// Revoke an invitation
#[utoipa::path(
    delete,
    path = "/invitations/{address}",
    operation_id = "revokeInvitation",
    security(("adminToken" = ["accounts:support"])),
    params(AddressPath),
    responses(
        (status = NO_CONTENT, description = "The invitation was revoked."),
        ErrorResponses<(TokenRoute, InvitationRevocation, StateChange)>,
    ),
)]
async fn revoke_invitation(admin: Management, Path(path): Path<AddressPath>) -> ApiResult<StatusCode> {
    admin.invitations().revoke(&parse(&path.address, Field::Address)?).await?;
    Ok(StatusCode::NO_CONTENT)
}
