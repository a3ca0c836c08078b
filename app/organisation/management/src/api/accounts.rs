//! The routes of the admin API for changes to accounts.

use postern_web::api::prelude::*;

use super::AddressPath;
use crate::authorizer::Authorizer;
use crate::management::Management;
use crate::problems::{AddressRelease, TokenRoute};
use postern_admin::Field;
use postern_admin::parse;

pub(super) fn routes() -> ApiRouter<Authorizer> {
    routes!(release_address)
}

/// Release a reserved address
///
/// An account's former email address stays reserved for that account. Releasing the address lets somebody else sign up
/// with it.
#[utoipa::path(
    delete,
    path = "/reserved-addresses/{address}",
    operation_id = "releaseAddress",
    security(("adminToken" = ["accounts:manage"])),
    params(AddressPath),
    responses(
        (status = NO_CONTENT, description = "The address is no longer reserved."),
        ErrorResponses<(TokenRoute, AddressRelease, StateChange)>,
    ),
)]
async fn release_address(admin: Management, Path(path): Path<AddressPath>) -> ApiResult<StatusCode> {
    admin.accounts().release_address(&parse(&path.address, Field::Address)?).await?;
    Ok(StatusCode::NO_CONTENT)
}
