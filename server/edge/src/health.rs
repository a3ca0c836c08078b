//! Liveness (`/healthz`) and readiness (`/readyz`) probes. The readiness response includes the mail server's status,
//! but an instance stays ready while the mail server is down, because emails are queued.

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use axum::Json;
use axum::extract::State;
use axum::routing::options;
use http::{HeaderName, StatusCode, header};
use postern_mail::MailHealth;
use postern_maintenance::{Maintenance, NotReady};
use postern_store::OpenStore;
use postern_web::api::refusals::{AnyRoute, ErrorResponses};
use postern_web::api::schemas::ServiceStatus;
use postern_web::api::{ApiRouter, Tag, TagGroup};
use postern_web::routes;
use serde::Serialize;
use tokio::sync::Mutex;
use tokio_util::sync::CancellationToken;
use utoipa::ToSchema;

const CHECK_INTERVAL: Duration = Duration::from_secs(2);

pub(crate) const PATHS: [&str; 2] = ["/healthz", "/readyz"];

#[derive(Clone)]
pub struct Health {
    pub store: Arc<StoreHealth>,
    pub mail: Arc<MailHealth>,
    /// Cancelled when shutdown begins.
    pub draining: CancellationToken,
}

/// Checks whether the store is ready, running only one check at a time. All requests that arrive while a check is
/// running share the result of the next check.
pub struct StoreHealth {
    maintenance: Maintenance,
    store: Option<OpenStore>,
    checks_started: AtomicU64,
    last: Mutex<(u64, Result<(), NotReady>)>,
}

impl StoreHealth {
    pub fn new(maintenance: Maintenance) -> Self {
        Self { maintenance, store: None, checks_started: AtomicU64::new(0), last: Mutex::new((0, Ok(()))) }
    }

    /// Makes readiness depend on every shard of `store`, not only on the one with the portal's own records.
    #[must_use]
    pub fn with_shards_of(self, store: OpenStore) -> Self {
        Self { store: Some(store), ..self }
    }

    /// Returns the store that was passed to [`Self::with_shards_of`].
    pub const fn open_store(&self) -> Option<&OpenStore> {
        self.store.as_ref()
    }

    async fn probe(&self) -> Result<(), NotReady> {
        self.maintenance.check_readiness().await?;
        if let Some(store) = &self.store {
            store.probe_shards().await?;
        }
        Ok(())
    }

    /// Checks whether the store can serve requests now.
    ///
    /// # Errors
    ///
    /// Returns the reason why it cannot.
    pub async fn check(&self) -> Result<(), NotReady> {
        let before = self.checks_started.load(Ordering::SeqCst);
        let mut last = self.last.lock().await;
        if last.0 > before {
            return last.1.clone();
        }

        let number = self.checks_started.fetch_add(1, Ordering::SeqCst) + 1;
        let result = self.probe().await;
        if last.1 != result {
            match &result {
                Ok(()) => tracing::info!("the store is ready again"),
                Err(reason) => tracing::error!(%reason, "the store is not ready"),
            }
        }

        *last = (number, result.clone());
        result
    }

    /// Periodically checks the store's availability and ID. Returns the reason once this process must stop using the
    /// store: for example, `postern backup --move` has retired the store, a later version has upgraded it, or this
    /// process is a demo and a real portal has started to use its store.
    pub async fn watch(&self) -> NotReady {
        let mut previous = Ok(());
        loop {
            tokio::time::sleep(CHECK_INTERVAL).await;
            let result = self.maintenance.check_store().await;
            match &result {
                _ if result == previous => {}
                Ok(()) => tracing::info!("the store is usable again"),
                Err(reason) => tracing::error!(%reason, "the store is unusable"),
            }
            if let Err(
                reason @ (NotReady::Moved
                | NotReady::NewerStore
                | NotReady::UsedByPortal
                | NotReady::UsedByOrganisation),
            ) = result
            {
                return reason;
            }
            previous = result;
        }
    }
}

const TAG: Tag = Tag {
    name: "Health",
    description: "For monitoring. These routes respond under any host name and need no session.",
    group: TagGroup::Portal,
    position: 140,
};

pub fn routes<S: Clone + Send + Sync + 'static>(health: Health) -> ApiRouter<S> {
    let router = ApiRouter::tagged(TAG, routes!(alive).merge(routes!(ready))).with_state(health);
    PATHS.into_iter().fold(router, |router, path| router.route(path, options(allowed_methods)))
}

/// Handles `OPTIONS`, which some load balancers use for health checks.
async fn allowed_methods() -> (StatusCode, [(HeaderName, &'static str); 1]) {
    (StatusCode::NO_CONTENT, [(header::ALLOW, "GET, HEAD, OPTIONS")])
}

/// The process is running.
#[derive(Serialize, ToSchema)]
struct Alive {
    status: ServiceStatus,
}

/// The status of the process's dependencies.
#[derive(Serialize, ToSchema)]
struct Ready {
    /// The status of the database. Postern cannot handle requests without it.
    store: ServiceStatus,
    /// The status of the mail server. While it is down, emails wait in the queue, and the process still counts as
    /// ready.
    mail: ServiceStatus,
    /// Why the database is down. Absent while it is up.
    #[serde(skip_serializing_if = "Option::is_none")]
    reason: Option<String>,
    /// Whether the process is shutting down. If it is, send requests to another instance.
    draining: bool,
}

/// Check whether the process is alive
#[utoipa::path(
    get,
    path = "/healthz",
    operation_id = "alive",
    responses((status = OK, description = "The process is alive.", body = Alive), ErrorResponses<AnyRoute>),
)]
async fn alive() -> Json<Alive> {
    Json(Alive { status: ServiceStatus::Up })
}

/// Check whether the process is ready
#[utoipa::path(
    get,
    path = "/readyz",
    operation_id = "ready",
    responses(
        // The common errors come first, so that the 503 response below replaces the generic one.
        ErrorResponses<AnyRoute>,
        (status = OK, description = "The process can handle requests.", body = Ready),
        (
            status = SERVICE_UNAVAILABLE,
            description = "The database is not available, or the process is shutting down.",
            body = Ready
        ),
    ),
)]
async fn ready(State(health): State<Health>) -> (StatusCode, Json<Ready>) {
    let store = health.store.check().await;
    let draining = health.draining.is_cancelled();
    let status = if store.is_ok() && !draining { StatusCode::OK } else { StatusCode::SERVICE_UNAVAILABLE };
    let mail = health.mail.is_up().into();
    let reason = store.as_ref().err().map(ToString::to_string);
    (status, Json(Ready { store: store.is_ok().into(), mail, reason, draining }))
}
