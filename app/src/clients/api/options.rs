//! What a client chooses for itself, and a route that says that the service is there.

use postern_core::model::{ClientOptions, Refusal};
use serde_json::json;
use utoipa::openapi::schema::{Object, ObjectBuilder, SchemaType, Type};

use super::AuthenticatedClient;
use crate::api::prelude::*;
use crate::clients::Clients;

pub fn routes() -> OpenApiRouter<Clients> {
    OpenApiRouter::new().routes(routes!(status)).routes(routes!(options, change_options))
}

/// Check whether the service is there
#[utoipa::path(
    get,
    path = "/status",
    operation_id = "clientStatus",
    tag = tag::API_KEYS,
    security(()),
    responses((status = NO_CONTENT, description = "It is."), ErrorResponses<MonitoringRoute>),
)]
async fn status() -> StatusCode {
    StatusCode::NO_CONTENT
}

/// What a client has chosen for itself.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(as = ClientOptions)]
struct Options {
    /// The status with which a code is refused that is malformed or comes too early: 429 stands for the usual ones, 400 and
    /// 429, and 401 for clients that know no other.
    #[schema(minimum = 401, maximum = 429, example = 429)]
    throttled_status: u16,
    /// The hours for which a user is kept without a confirmed factor.
    #[schema(minimum = 24, maximum = 168, example = 24)]
    enrolment_hours: u16,
}

impl From<ClientOptions> for Options {
    fn from(options: ClientOptions) -> Self {
        let throttled = if options.refuses_with_401 { StatusCode::UNAUTHORIZED } else { StatusCode::TOO_MANY_REQUESTS };
        Self { throttled_status: throttled.as_u16(), enrolment_hours: options.enrolment_hours }
    }
}

/// The options to change. Others stay.
#[derive(Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
struct ChangeOptions {
    #[serde(default, deserialize_with = "whole")]
    #[schema(schema_with = status_of_refusals)]
    throttled_status: Option<u16>,
    #[serde(default, deserialize_with = "whole")]
    #[schema(minimum = 24, maximum = 168, example = 72)]
    enrolment_hours: Option<u16>,
}

fn status_of_refusals() -> Object {
    ObjectBuilder::new()
        .schema_type(SchemaType::from_iter([Type::Integer, Type::Null]))
        .enum_values(Some([json!(401), json!(429), json!(null)]))
        .description(Some("401 or 429."))
        .build()
}

/// Get the options of a client
#[utoipa::path(
    get,
    path = "/options",
    operation_id = "clientOptions",
    tag = tag::API_KEYS,
    security(("apiKey" = [], "apiSecret" = [])),
    responses((status = OK, description = "The options.", body = Options), ErrorResponses<ClientRoute>),
)]
async fn options(AuthenticatedClient(caller): AuthenticatedClient) -> Json<Options> {
    Json((*caller.options()).into())
}

/// Change the options of a client
///
/// They move to the new key in a rotation.
#[utoipa::path(
    put,
    path = "/options",
    operation_id = "changeClientOptions",
    tag = tag::API_KEYS,
    security(("apiKey" = [], "apiSecret" = [])),
    request_body(content = ChangeOptions, description = "The options to change."),
    responses(
        (status = OK, description = "All options.", body = Options),
        ErrorResponses<(ClientRoute, StateChange, JsonBody, BoundedInput)>,
    ),
)]
async fn change_options(
    State(clients): State<Clients>,
    AuthenticatedClient(caller): AuthenticatedClient,
    Json(ChangeOptions { throttled_status, enrolment_hours }): Json<ChangeOptions>,
) -> ApiResult<Json<Options>> {
    let refused = |name: &str| Refusal::BadSetting(name.to_owned());
    if throttled_status.is_some_and(|status| !matches!(status, 401 | 429)) {
        return Err(refused("throttledStatus").into());
    }
    if enrolment_hours.is_some_and(|hours| !(24..=168).contains(&hours)) {
        return Err(refused("enrolmentHours").into());
    }
    let change = |options: &mut ClientOptions| {
        options.refuses_with_401 = throttled_status.map_or(options.refuses_with_401, |status| status == 401);
        options.enrolment_hours = enrolment_hours.unwrap_or(options.enrolment_hours);
    };
    let options = clients.change_caller_options(&caller, change).await?;
    Ok(Json(options.into()))
}
