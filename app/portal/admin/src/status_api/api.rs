//! `/api/v1/admin`: the status of the process and its store, and the log level. Operators authenticate with a name and
//! a password; without configured credentials these routes do not exist. They use neither sessions nor cookies.

use postern_core::model::{Network, Rfc3339};
use postern_core::port::StoreStatus;
use postern_web::api::prelude::*;
use postern_web::api::schemas::ServiceStatus;
use utoipa::openapi::OpenApi;
use utoipa::openapi::security::HttpAuthScheme;

use super::guard::{Authenticated, Operators};
use crate::api::{PREFIX, describe_authentication};
use crate::problems::AdminRoute;

/// The maximum length of a log filter, in bytes.
const MAX_FILTER_BYTES: usize = 1_000;

const TAG: Tag = Tag {
    name: "Operators",
    description: "Status of the server and the database, and the log level.",
    group: TagGroup::Portal,
    position: 160,
};

/// Returns the status routes, which need the password of the operator.
pub fn routes<S: Clone + Send + Sync + 'static>(operators: Operators) -> ApiRouter<S> {
    let routes = routes!(server).merge(routes!(database)).merge(routes!(logging, set_log_filter));
    let routes = ApiRouter::<Operators>::tagged(TAG, routes);
    routes.with_prefix(PREFIX).with_state(operators).describe(description)
}

/// The status of the server.
#[derive(Serialize, ToSchema)]
struct Server {
    /// Always `up`.
    status: ServiceStatus,
    /// The version of Postern.
    #[schema(example = "1.2.3")]
    version: &'static str,
    /// The time on the server.
    #[schema(value_type = String, format = DateTime, example = "2026-11-22T06:00:00Z")]
    datetime: Rfc3339,
    /// Seconds since the start of the process.
    #[schema(minimum = 0, example = 86_400)]
    uptime: u64,
}

/// Get the status of the server
#[utoipa::path(
    get,
    path = "/server",
    operation_id = "aboutServer",
    security(("operator" = [])),
    responses((status = OK, description = "The server is running.", body = Server), ErrorResponses<AdminRoute>),
)]
async fn server(Authenticated(state): Authenticated) -> Json<Server> {
    let now = state.clock.now();
    Json(Server {
        status: ServiceStatus::Up,
        version: env!("CARGO_PKG_VERSION"),
        datetime: now.rfc3339(),
        uptime: state.started_at.secs_until(now),
    })
}

/// The status of the database.
#[derive(Serialize, ToSchema)]
struct Database {
    /// Whether the database responds.
    status: ServiceStatus,
    kind: Kind,
    /// The version of the embedded database or of Redis, or null if Redis does not respond.
    #[schema(example = "7.0.15")]
    version: Option<String>,
    /// The time on the server.
    #[schema(value_type = String, format = DateTime, example = "2026-11-22T06:00:00Z")]
    datetime: Rfc3339,
}

/// The storage backend. `embedded` is a local database file.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "lowercase")]
#[schema(as = StoreKind)]
enum Kind {
    Embedded,
    Redis,
}

/// Get the status of the database
///
/// This route also works while the database is down. During that time, wrong operator passwords are rate limited per
/// process instead of per network.
#[utoipa::path(
    get,
    path = "/database",
    operation_id = "aboutDatabase",
    security(("operator" = [])),
    responses((status = OK, description = "The status of the database.", body = Database), ErrorResponses<AdminRoute>),
)]
async fn database(Authenticated(state): Authenticated) -> Json<Database> {
    let StoreStatus { is_shared, version, is_up } = state.process.store_status().await;
    let kind = if is_shared { Kind::Redis } else { Kind::Embedded };
    Json(Database { status: is_up.into(), kind, version, datetime: state.clock.now().rfc3339() })
}

/// The log level.
#[derive(Serialize, Deserialize, ToSchema)]
struct Logging {
    /// `error`, `warn`, `info`, `debug`, `trace` or `off`, or a comma-separated list of `target=level`. `CRITICAL`,
    /// `ERROR`, `WARNING`, `INFO` and `DEBUG` are accepted too.
    #[schema(max_length = 1_000, example = "info,postern=debug")]
    level: String,
}

/// Get the log level
#[utoipa::path(
    get,
    path = "/logging",
    operation_id = "logging",
    security(("operator" = [])),
    responses((status = OK, description = "The log level.", body = Logging), ErrorResponses<AdminRoute>),
)]
async fn logging(Authenticated(state): Authenticated) -> Json<Logging> {
    Json(Logging { level: state.process.log_filter() })
}

/// Change the log level
///
/// The new level reaches all instances within seconds, and lasts until they restart.
#[utoipa::path(
    put,
    path = "/logging",
    operation_id = "setLogging",
    security(("operator" = [])),
    request_body(content = Logging, description = "The new log level."),
    responses(
        (status = OK, description = "The new log level.", body = Logging),
        ErrorResponses<(AdminRoute, StateChange, JsonBody, BoundedInput)>,
    ),
)]
async fn set_log_filter(
    Authenticated(state): Authenticated,
    Extension(network): Extension<Network>,
    Json(Logging { level }): Json<Logging>,
) -> Result<Json<Logging>, Problem> {
    let invalid = |hint: &str| Problem::new(problem_kind::BAD_SETTING, format!("Invalid level: {hint}."));
    if level.len() > MAX_FILTER_BYTES {
        return Err(invalid("too long"));
    }
    let level = state.process.set_log_filter(&level).map_err(|hint| invalid(&hint))?;
    tracing::warn!(filter = level, "an operator changed the log filter");
    if let Err(error) = state.log_filters.save(&level, state.authenticator.actor(), network).await {
        tracing::error!(?error, "failed to propagate the log filter to other instances");
    }
    Ok(Json(Logging { level }))
}

/// Describes the authentication of operators for the OpenAPI document.
fn description() -> OpenApi {
    let text = "The admin username and password. A network is rate limited after five consecutive failures.";
    describe_authentication("operator", HttpAuthScheme::Basic, text)
}
