//! The routes of `/api/v1/admin` for applications and groups.

use axum::extract::Query;

use super::access::Authorizer;
use super::api::{PREFIX, TAG};
use super::applications::{ApplicationChange, ApplicationCredentials, ApplicationDetails, ApplicationView};
use super::groups::{GroupFields, GroupView};
use super::operation::parse;
use super::problems::{AdminObject, TokenRoute};
use super::service::AdminService;
use crate::api::prelude::*;
use crate::applications::ApplicationFields;

pub fn routes() -> ApiRouter<Authorizer> {
    routes!(list_applications, register_application)
        .merge(routes!(get_application, change_application, remove_application))
        .merge(routes!(replace_secret))
        .merge(routes!(remove_previous_secret))
        .merge(routes!(list_groups, create_group))
        .merge(routes!(change_group, delete_group))
        .with_prefix(PREFIX)
}

#[derive(Deserialize, IntoParams)]
struct ApplicationPath {
    /// An id or a name.
    #[param(example = "Wiki")]
    application: String,
}

#[derive(Deserialize, IntoParams)]
struct GroupPath {
    /// The name, in any case.
    #[param(example = "staff")]
    group: String,
}

#[derive(Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
#[serde(deny_unknown_fields)]
struct DryRun {
    /// Whether to only say what would happen.
    dry_run: Option<bool>,
}

/// Refuses every query parameter, so that `dry_run` is not ignored by a route that has no dry run.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct NoParameters {}

/// All applications.
#[derive(Serialize, ToSchema)]
struct ApplicationList {
    /// The applications, by name.
    items: Vec<ApplicationView>,
}

/// All groups.
#[derive(Serialize, ToSchema)]
struct GroupList {
    /// The groups, by name.
    items: Vec<GroupView>,
}

/// List applications
///
/// Includes those of the configuration files.
#[utoipa::path(
    get,
    path = "/applications",
    operation_id = "listApplications",
    tag = TAG.name,
    security(("adminToken" = ["accounts:read"])),
    responses(
        (status = OK, description = "The applications.", body = ApplicationList),
        ErrorResponses<TokenRoute>,
    ),
)]
async fn list_applications(admin: AdminService) -> ApiResult<Json<ApplicationList>> {
    Ok(Json(ApplicationList { items: admin.applications().await? }))
}

/// Add an application
#[utoipa::path(
    post,
    path = "/applications",
    operation_id = "addApplication",
    tag = TAG.name,
    security(("adminToken" = ["accounts:manage"])),
    request_body(content = ApplicationFields, description = "The settings."),
    responses(
        (status = CREATED, description = "What the application is configured with.", body = ApplicationCredentials),
        ErrorResponses<(TokenRoute, AdminObject, StateChange, JsonBody)>,
    ),
)]
async fn register_application(
    admin: AdminService,
    _: Query<NoParameters>,
    Json(fields): Json<ApplicationFields>,
) -> ApiResult<(StatusCode, Json<ApplicationCredentials>)> {
    Ok((StatusCode::CREATED, Json(admin.register_application(&fields).await?)))
}

/// Get an application
#[utoipa::path(
    get,
    path = "/applications/{application}",
    operation_id = "getApplication",
    tag = TAG.name,
    security(("adminToken" = ["accounts:read"])),
    params(ApplicationPath),
    responses(
        (status = OK, description = "The application and its last refusals.", body = ApplicationDetails),
        ErrorResponses<(TokenRoute, AdminObject)>,
    ),
)]
async fn get_application(
    admin: AdminService,
    Path(path): Path<ApplicationPath>,
) -> ApiResult<Json<ApplicationDetails>> {
    Ok(Json(admin.application(&path.application).await?))
}

/// Change an application
///
/// Says who loses access, and who has to add a factor. A dry run needs only `accounts:read`.
#[utoipa::path(
    patch,
    path = "/applications/{application}",
    operation_id = "changeApplication",
    tag = TAG.name,
    security(("adminToken" = ["accounts:manage"])),
    params(ApplicationPath, DryRun),
    request_body(content = ApplicationFields, description = "The settings that change."),
    responses(
        (status = OK, description = "The changed application, and whom the change affects.", body = ApplicationChange),
        ErrorResponses<(TokenRoute, AdminObject, StateChange, JsonBody)>,
    ),
)]
async fn change_application(
    admin: AdminService,
    Path(path): Path<ApplicationPath>,
    Query(query): Query<DryRun>,
    Json(fields): Json<ApplicationFields>,
) -> ApiResult<Json<ApplicationChange>> {
    if query.dry_run == Some(true) {
        return Ok(Json(admin.preview_change(&path.application, &fields).await?));
    }
    Ok(Json(admin.change_application(&path.application, &fields).await?))
}

/// Remove an application
#[utoipa::path(
    delete,
    path = "/applications/{application}",
    operation_id = "removeApplication",
    tag = TAG.name,
    security(("adminToken" = ["accounts:manage"])),
    params(ApplicationPath),
    responses(
        (status = NO_CONTENT, description = "Done."),
        ErrorResponses<(TokenRoute, AdminObject, StateChange)>,
    ),
)]
async fn remove_application(
    admin: AdminService,
    _: Query<NoParameters>,
    Path(path): Path<ApplicationPath>,
) -> ApiResult<StatusCode> {
    admin.remove_application(&path.application).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// Create a new client secret
///
/// For a RADIUS application, this is its shared secret. The previous secret works until it is removed.
#[utoipa::path(
    post,
    path = "/applications/{application}/secrets",
    operation_id = "createClientSecret",
    tag = TAG.name,
    security(("adminToken" = ["accounts:manage"])),
    params(ApplicationPath),
    responses(
        (status = CREATED, description = "The new secret.", body = ApplicationCredentials),
        ErrorResponses<(TokenRoute, AdminObject, StateChange)>,
    ),
)]
async fn replace_secret(
    admin: AdminService,
    _: Query<NoParameters>,
    Path(path): Path<ApplicationPath>,
) -> ApiResult<(StatusCode, Json<ApplicationCredentials>)> {
    Ok((StatusCode::CREATED, Json(admin.replace_application_secret(&path.application).await?)))
}

/// Remove the previous client secret
#[utoipa::path(
    delete,
    path = "/applications/{application}/secrets/previous",
    operation_id = "removePreviousClientSecret",
    tag = TAG.name,
    security(("adminToken" = ["accounts:manage"])),
    params(ApplicationPath),
    responses(
        (status = NO_CONTENT, description = "Done."),
        ErrorResponses<(TokenRoute, AdminObject, StateChange)>,
    ),
)]
async fn remove_previous_secret(
    admin: AdminService,
    _: Query<NoParameters>,
    Path(path): Path<ApplicationPath>,
) -> ApiResult<StatusCode> {
    admin.remove_previous_secret(&path.application).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// List groups
///
/// For the members of a group, list the accounts with `group`.
#[utoipa::path(
    get,
    path = "/groups",
    operation_id = "listGroups",
    tag = TAG.name,
    security(("adminToken" = ["accounts:read"])),
    responses(
        (status = OK, description = "The groups.", body = GroupList),
        ErrorResponses<TokenRoute>,
    ),
)]
async fn list_groups(admin: AdminService) -> ApiResult<Json<GroupList>> {
    Ok(Json(GroupList { items: admin.groups().await? }))
}

/// Create a group
#[utoipa::path(
    post,
    path = "/groups",
    operation_id = "createGroup",
    tag = TAG.name,
    security(("adminToken" = ["accounts:manage"])),
    request_body(content = GroupFields, description = "The name and the description."),
    responses(
        (status = CREATED, description = "The group.", body = GroupView),
        ErrorResponses<(TokenRoute, AdminObject, StateChange, JsonBody)>,
    ),
)]
async fn create_group(
    admin: AdminService,
    _: Query<NoParameters>,
    Json(fields): Json<GroupFields>,
) -> ApiResult<(StatusCode, Json<GroupView>)> {
    Ok((StatusCode::CREATED, Json(admin.create_group(&fields).await?)))
}

/// Rename or describe a group
///
/// Applications get the new name from now on. A name that is in a configuration file cannot be given or given up.
#[utoipa::path(
    patch,
    path = "/groups/{group}",
    operation_id = "changeGroup",
    tag = TAG.name,
    security(("adminToken" = ["accounts:manage"])),
    params(GroupPath),
    request_body(content = GroupFields, description = "The settings that change."),
    responses(
        (status = OK, description = "The group.", body = GroupView),
        ErrorResponses<(TokenRoute, AdminObject, StateChange, JsonBody)>,
    ),
)]
async fn change_group(
    admin: AdminService,
    _: Query<NoParameters>,
    Path(path): Path<GroupPath>,
    Json(fields): Json<GroupFields>,
) -> ApiResult<Json<GroupView>> {
    Ok(Json(admin.change_group(&parse(&path.group, "group")?, &fields).await?))
}

/// Delete a group
///
/// A group that an application uses cannot be deleted.
#[utoipa::path(
    delete,
    path = "/groups/{group}",
    operation_id = "deleteGroup",
    tag = TAG.name,
    security(("adminToken" = ["accounts:manage"])),
    params(GroupPath),
    responses(
        (status = NO_CONTENT, description = "Done."),
        ErrorResponses<(TokenRoute, AdminObject, StateChange)>,
    ),
)]
async fn delete_group(
    admin: AdminService,
    _: Query<NoParameters>,
    Path(path): Path<GroupPath>,
) -> ApiResult<StatusCode> {
    admin.delete_group(&parse(&path.group, "group")?).await?;
    Ok(StatusCode::NO_CONTENT)
}
