//! The routes of the admin API for applications.

use axum::extract::Query;
use postern_applications::ApplicationFields;
use postern_web::api::prelude::*;

use crate::applications::ApplicationChange;
use crate::applications::ApplicationCredentials;
use crate::applications::ApplicationDetails;
use crate::applications::ApplicationView;
use crate::authorizer::Authorizer;
use crate::management::Management;
use crate::problems::{
    ApplicationCreation, ApplicationLookup, ApplicationUpdate, SecretCreation, SecretRemoval, StoredApplication,
    TokenRoute,
};

pub(super) fn routes() -> ApiRouter<Authorizer> {
    routes!(list_applications, register_application)
        .merge(routes!(get_application, change_application, remove_application))
        .merge(routes!(replace_secret))
        .merge(routes!(remove_previous_secret))
}

#[derive(Deserialize, IntoParams)]
struct ApplicationPath {
    /// The application's id or name.
    #[param(example = "Wiki")]
    application: String,
}

#[derive(Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
struct DryRun {
    /// If true, reports what the change would do without applying it.
    dry_run: Option<bool>,
}

/// All applications.
#[derive(Serialize, ToSchema)]
struct ApplicationList {
    /// The applications, sorted by name.
    items: Vec<ApplicationView>,
}

/// List applications
///
/// Includes the applications that are defined in configuration files.
#[utoipa::path(
    get,
    path = "/applications",
    operation_id = "listApplications",
    security(("adminToken" = ["accounts:read"])),
    responses(
        (status = OK, description = "The applications.", body = ApplicationList),
        ErrorResponses<TokenRoute>,
    ),
)]
async fn list_applications(admin: Management) -> ApiResult<Json<ApplicationList>> {
    Ok(Json(ApplicationList { items: admin.applications().list().await? }))
}

/// Add an application
#[utoipa::path(
    post,
    path = "/applications",
    operation_id = "addApplication",
    security(("adminToken" = ["applications:manage"])),
    request_body(content = ApplicationFields, description = "The settings of the new application."),
    responses(
        (status = CREATED, description = "The values to enter in the application's own settings, such as its client ID \
            and secret.", body = ApplicationCredentials),
        ErrorResponses<(TokenRoute, ApplicationCreation, StateChange, JsonBody)>,
    ),
)]
async fn register_application(
    mut admin: Management,
    Json(fields): Json<ApplicationFields>,
) -> ApiResult<(StatusCode, Json<ApplicationCredentials>)> {
    admin.note_parameters(fields.name.iter().map(|name| ("name", name)));
    Ok((StatusCode::CREATED, Json(admin.applications().register(&fields).await?)))
}

/// Get an application
#[utoipa::path(
    get,
    path = "/applications/{application}",
    operation_id = "getApplication",
    security(("adminToken" = ["accounts:read"])),
    params(ApplicationPath),
    responses(
        (status = OK, description = "The application, and its most recent requests that Postern \
            refused.", body = ApplicationDetails),
        ErrorResponses<(TokenRoute, ApplicationLookup)>,
    ),
)]
async fn get_application(admin: Management, Path(path): Path<ApplicationPath>) -> ApiResult<Json<ApplicationDetails>> {
    Ok(Json(admin.applications().get(&path.application).await?))
}

/// Change an application
///
/// The response lists who loses access, and who has to add a sign-in method. A dry run needs only the scope
/// `accounts:read`.
#[utoipa::path(
    patch,
    path = "/applications/{application}",
    operation_id = "changeApplication",
    security(("adminToken" = ["applications:manage"])),
    params(ApplicationPath, DryRun),
    request_body(content = ApplicationFields, description = "The settings to change."),
    responses(
        (status = OK, description = "The changed application, and the people whom the change \
            affects.", body = ApplicationChange),
        ErrorResponses<(TokenRoute, StoredApplication, ApplicationUpdate, StateChange, JsonBody)>,
    ),
)]
async fn change_application(
    admin: Management,
    Path(path): Path<ApplicationPath>,
    Query(query): Query<DryRun>,
    Json(fields): Json<ApplicationFields>,
) -> ApiResult<Json<ApplicationChange>> {
    if query.dry_run == Some(true) {
        return Ok(Json(admin.applications().preview_change(&path.application, &fields).await?));
    }
    Ok(Json(admin.applications().change(&path.application, &fields).await?))
}

/// Remove an application
#[utoipa::path(
    delete,
    path = "/applications/{application}",
    operation_id = "removeApplication",
    security(("adminToken" = ["applications:manage"])),
    params(ApplicationPath),
    responses(
        (status = NO_CONTENT, description = "The application was removed."),
        ErrorResponses<(TokenRoute, StoredApplication, StateChange)>,
    ),
)]
async fn remove_application(admin: Management, Path(path): Path<ApplicationPath>) -> ApiResult<StatusCode> {
    admin.applications().remove(&path.application).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// Create a new client secret
///
/// For a RADIUS application, this is its shared secret. The previous secret stops working 7 days after the new one
/// is first used, or when you remove it.
#[utoipa::path(
    post,
    path = "/applications/{application}/secrets",
    operation_id = "createClientSecret",
    security(("adminToken" = ["applications:manage"])),
    params(ApplicationPath),
    responses(
        (status = CREATED, description = "The new secret.", body = ApplicationCredentials),
        ErrorResponses<(TokenRoute, StoredApplication, SecretCreation, StateChange)>,
    ),
)]
async fn replace_secret(
    admin: Management,
    Path(path): Path<ApplicationPath>,
) -> ApiResult<(StatusCode, Json<ApplicationCredentials>)> {
    Ok((StatusCode::CREATED, Json(admin.applications().replace_secret(&path.application).await?)))
}

/// Remove the previous client secret
#[utoipa::path(
    delete,
    path = "/applications/{application}/secrets/previous",
    operation_id = "removePreviousClientSecret",
    security(("adminToken" = ["applications:manage"])),
    params(ApplicationPath),
    responses(
        (status = NO_CONTENT, description = "The previous secret was removed."),
        ErrorResponses<(TokenRoute, StoredApplication, SecretRemoval, StateChange)>,
    ),
)]
async fn remove_previous_secret(admin: Management, Path(path): Path<ApplicationPath>) -> ApiResult<StatusCode> {
    admin.applications().remove_previous_secret(&path.application).await?;
    Ok(StatusCode::NO_CONTENT)
}
