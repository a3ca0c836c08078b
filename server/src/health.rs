//! `/healthz` says that the process runs, `/readyz` whether the store can serve requests. The state of mail is reported
//! but does not count, since only letters wait for it. No session, no cookie.

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use axum::Json;
use axum::extract::State;
use axum::routing::options;
use http::{HeaderName, StatusCode, header};
use postern_app::Services;
use postern_app::api::refusals::{ErrorResponses, MonitoringRoute};
use postern_app::api::schemas::ServiceStatus;
use postern_app::api::tag;
use postern_app::maintenance::NotReady;
use serde::Serialize;
use tokio::sync::{Mutex, Notify};
use utoipa::ToSchema;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use crate::mail::MailHealth;
use crate::signals::Draining;

/// How often the store is checked.
const LOOK: Duration = Duration::from_secs(2);

/// The paths that monitoring requests.
pub const PATHS: [&str; 2] = ["/healthz", "/readyz"];

#[derive(Clone)]
pub struct Health {
    pub store: Arc<StoreHealth>,
    pub mail: Arc<MailHealth>,
    pub draining: Draining,
}

/// Checks the store for all who ask at once: a request during a check waits for the next one, and all of them share its
/// result.
pub struct StoreHealth {
    portal: Arc<Services>,
    begun: AtomicU64,
    last: Mutex<(u64, Result<(), NotReady>)>,
    moved: Notify,
}

impl StoreHealth {
    pub fn new(portal: Arc<Services>) -> Self {
        Self { portal, begun: AtomicU64::new(0), last: Mutex::new((0, Ok(()))), moved: Notify::new() }
    }

    /// Checks whether the store can serve requests now.
    pub async fn check(&self) -> Result<(), NotReady> {
        let before = self.begun.load(Ordering::SeqCst);
        let mut last = self.last.lock().await;
        if last.0 > before {
            return last.1.clone();
        }
        let number = self.begun.fetch_add(1, Ordering::SeqCst) + 1;
        let result = self.portal.maintenance.check_readiness().await;
        if last.1 != result {
            match &result {
                Ok(()) => tracing::info!("the store is ready again"),
                Err(reason) => tracing::error!(%reason, "the store is not ready"),
            }
        }
        *last = (number, result.clone());
        result
    }

    /// Waits until the store was moved. Nothing may change in it any more.
    pub async fn moved(&self) -> String {
        self.moved.notified().await;
        NotReady::Moved.to_string()
    }

    /// Checks regularly whether the store is still the one that was opened and usable, and logs changes.
    pub async fn watch(self: Arc<Self>, stop: impl Future<Output = ()> + Send) {
        let watching = async {
            let mut seen = Ok(());
            loop {
                tokio::time::sleep(LOOK).await;
                let found = self.portal.maintenance.check_store().await;
                if found == Err(NotReady::Moved) {
                    self.moved.notify_one();
                }
                if found != seen {
                    match &found {
                        Ok(()) => tracing::info!("the store is fit for use again"),
                        Err(reason) => tracing::error!(%reason, "the store is not fit for use"),
                    }
                }
                seen = found;
            }
        };
        tokio::select! {
            () = watching => {}
            () = stop => {}
        }
    }
}

pub fn routes<S: Clone + Send + Sync + 'static>(health: Health) -> OpenApiRouter<S> {
    let router = OpenApiRouter::new().routes(routes!(alive)).routes(routes!(ready)).with_state(health);
    PATHS.into_iter().fold(router, |router, path| router.route(path, options(methods)))
}

/// Some load balancers send OPTIONS to see whether a server answers.
async fn methods() -> (StatusCode, [(HeaderName, &'static str); 1]) {
    (StatusCode::NO_CONTENT, [(header::ALLOW, "GET, HEAD, OPTIONS")])
}

/// The process is running.
#[derive(Serialize, ToSchema)]
struct Alive {
    status: ServiceStatus,
}

/// The status of what the process needs.
#[derive(Serialize, ToSchema)]
struct Ready {
    /// The database. Nothing works without it.
    store: ServiceStatus,
    /// The mail server. While it is down, emails wait in the queue.
    mail: ServiceStatus,
    /// Why the database is down.
    #[serde(skip_serializing_if = "Option::is_none")]
    reason: Option<String>,
    /// The process is shutting down. Send requests to another instance.
    draining: bool,
}

/// Check whether the process is alive
#[utoipa::path(
    get,
    path = "/healthz",
    operation_id = "alive",
    tag = tag::HEALTH,
    security(()),
    responses((status = OK, description = "The process is alive.", body = Alive), ErrorResponses<(MonitoringRoute,)>),
)]
async fn alive() -> Json<Alive> {
    Json(Alive { status: ServiceStatus::Up })
}

/// Check whether the process is ready
#[utoipa::path(
    get,
    path = "/readyz",
    operation_id = "ready",
    tag = tag::HEALTH,
    security(()),
    responses(
        (status = OK, description = "The process can handle requests.", body = Ready),
        (
            status = SERVICE_UNAVAILABLE,
            description = "The database is not available, or the process is shutting down.",
            body = Ready
        ),
        ErrorResponses<(MonitoringRoute,)>,
    ),
)]
async fn ready(State(health): State<Health>) -> (StatusCode, Json<Ready>) {
    let (store, draining) = (health.store.check().await, health.draining.is_on());
    let status = if store.is_ok() && !draining { StatusCode::OK } else { StatusCode::SERVICE_UNAVAILABLE };
    let mail = health.mail.is_up().into();
    let reason = store.as_ref().err().map(ToString::to_string);
    (status, Json(Ready { store: store.is_ok().into(), mail, reason, draining }))
}
