//! The routes of the admin API for changes to accounts.

use postern_web::api::prelude::*;

use crate::access::Authorizer;
use crate::administration::Administration;
use crate::api::AddressPath;
use crate::error::parse;
use crate::field::Field;
use crate::problems::{AddressRelease, TokenRoute};

pub(crate) fn routes() -> ApiRouter<Authorizer> {
    routes!(release_address)
}

/// Release a reserved address
///
/// Lets somebody sign up with the former address of an account.
#[utoipa::path(
    delete,
    path = "/reserved-addresses/{address}",
    operation_id = "releaseAddress",
    security(("adminToken" = ["accounts:manage"])),
    params(AddressPath),
    responses(
        (status = NO_CONTENT, description = "Done."),
        ErrorResponses<(TokenRoute, AddressRelease, StateChange)>,
    ),
)]
async fn release_address(admin: Administration, Path(path): Path<AddressPath>) -> ApiResult<StatusCode> {
    admin.accounts().release_address(&parse(&path.address, Field::Address)?).await?;
    Ok(StatusCode::NO_CONTENT)
}
