//! The routes of the admin API for groups.

use postern_web::api::prelude::*;

use crate::authorizer::Authorizer;
use crate::groups::GroupFields;
use crate::groups::GroupView;
use crate::management::Management;
use crate::problems::{GroupCreation, GroupDeletion, GroupUpdate, TokenRoute};
use postern_admin::Field;
use postern_admin::parse;

pub(super) fn routes() -> ApiRouter<Authorizer> {
    routes!(list_groups, create_group).merge(routes!(change_group, delete_group))
}

#[derive(Deserialize, IntoParams)]
struct GroupPath {
    /// The group's name, which is not case-sensitive.
    #[param(example = "staff")]
    group: String,
}

/// All groups.
#[derive(Serialize, ToSchema)]
struct GroupList {
    /// The groups, sorted by name.
    items: Vec<GroupView>,
}

/// List groups
///
/// To get the members of a group, list the accounts with the `group` parameter.
#[utoipa::path(
    get,
    path = "/groups",
    operation_id = "listGroups",
    security(("adminToken" = ["accounts:read"])),
    responses(
        (status = OK, description = "The groups.", body = GroupList),
        ErrorResponses<TokenRoute>,
    ),
)]
async fn list_groups(admin: Management) -> ApiResult<Json<GroupList>> {
    Ok(Json(GroupList { items: admin.groups().list().await? }))
}

/// Create a group
#[utoipa::path(
    post,
    path = "/groups",
    operation_id = "createGroup",
    security(("adminToken" = ["accounts:manage"])),
    request_body(content = GroupFields, description = "The name and description of the new group."),
    responses(
        (status = CREATED, description = "The new group.", body = GroupView),
        ErrorResponses<(TokenRoute, GroupCreation, StateChange, JsonBody)>,
    ),
)]
async fn create_group(
    mut admin: Management,
    Json(fields): Json<GroupFields>,
) -> ApiResult<(StatusCode, Json<GroupView>)> {
    admin.note_parameters(fields.name.iter().map(|name| ("name", name)));
    Ok((StatusCode::CREATED, Json(admin.groups().create(&fields).await?)))
}

/// Rename or describe a group
///
/// After a rename, Postern sends the new name to applications. A group cannot be renamed if a configuration file uses
/// its old name or its new name.
#[utoipa::path(
    patch,
    path = "/groups/{group}",
    operation_id = "changeGroup",
    security(("adminToken" = ["accounts:manage"])),
    params(GroupPath),
    request_body(content = GroupFields, description = "The settings to change."),
    responses(
        (status = OK, description = "The changed group.", body = GroupView),
        ErrorResponses<(TokenRoute, GroupUpdate, StateChange, JsonBody)>,
    ),
)]
async fn change_group(
    admin: Management,
    Path(path): Path<GroupPath>,
    Json(fields): Json<GroupFields>,
) -> ApiResult<Json<GroupView>> {
    Ok(Json(admin.groups().change(&parse(&path.group, Field::Group)?, &fields).await?))
}

/// Delete a group
///
/// A group that an application uses cannot be deleted.
#[utoipa::path(
    delete,
    path = "/groups/{group}",
    operation_id = "deleteGroup",
    security(("adminToken" = ["accounts:manage"])),
    params(GroupPath),
    responses(
        (status = NO_CONTENT, description = "The group was deleted."),
        ErrorResponses<(TokenRoute, GroupDeletion, StateChange)>,
    ),
)]
async fn delete_group(admin: Management, Path(path): Path<GroupPath>) -> ApiResult<StatusCode> {
    admin.groups().delete(&parse(&path.group, Field::Group)?).await?;
    Ok(StatusCode::NO_CONTENT)
}
