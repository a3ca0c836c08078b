//! Prometheus metrics: their names and descriptions, the global recorder, and `/metrics`.
//!
//! Labels have low cardinality. Addresses, ids and request paths are never labels.

use std::sync::OnceLock;
use std::time::{Duration, Instant};

use axum::Router;
use axum::routing::get;
use http::header::{CACHE_CONTROL, CONTENT_TYPE, X_CONTENT_TYPE_OPTIONS};
use metrics::{Counter, Histogram, counter, describe_counter, describe_gauge, describe_histogram, gauge, histogram};
use metrics_exporter_prometheus::{Matcher, PrometheusBuilder, PrometheusHandle};
use postern_core::metrics::{ATTEMPTS, POST_COMMIT_ERRORS, SESSIONS_CREATED, SESSIONS_ENDED};
use postern_core::model::Timestamp;

use crate::process;

/// Declares a constant for each metric name, and `describe`, which registers the help texts.
macro_rules! declare_metrics {
    ($($describe:ident { $($constant:ident = $name:literal, $help:literal;)* })*) => {
        $($(#[doc = $help] pub const $constant: &str = $name;)*)*

        fn describe() {
            $($($describe!($constant, $help);)*)*
        }
    };
}

declare_metrics! {
    describe_counter {
        REQUESTS = "postern_http_requests_total", "HTTP requests, by method, route template (or none) and status";
        UNKNOWN_CLIENTS = "postern_unknown_clients_total",
            "Requests from a trusted proxy whose client address was missing or unreadable, by reason";
        CONNECTIONS_CLOSED = "postern_connections_closed_total",
            "Connections closed by the server, by reason: a timeout, evicted (to make room), rejected (too many are \
             open), malformed (invalid HTTP or oversized headers) or a failed TLS handshake";
        EMAILS = "postern_emails_total",
            "Email delivery attempts, by result: delivered, deferred (will be retried), rejected, expired or corrupt";
        DROPPED_LOG_LINES = "postern_log_lines_dropped_total", "Log lines dropped because the output was blocked";
        STORE_ERRORS = "postern_store_errors_total", "Failed store operations, by operation";
        CORRUPT_VALUES = "postern_store_corrupt_values_total", "Unreadable values that were quarantined, by kind";
        JOBS_REJECTED = "postern_worker_jobs_rejected_total",
            "Requests whose CPU-intensive work was rejected, by reason: `quota_exceeded` (status 429) or \
             `queue_full` (status 503)";
    }
    describe_histogram {
        REQUEST_DURATION = "postern_http_request_duration_seconds", "Time until the response headers, by route";
        STORE_DURATION = "postern_store_duration_seconds",
            "Duration of store operations, by operation (commit for changes to accounts)";
    }
    describe_gauge {
        CONNECTIONS = "postern_connections", "Open connections";
        CHECK_STATUS = "postern_check_status", "The verdict of each check: 0 ok, 1 advice, 2 problem";
        MAIL_UP = "postern_mail_up", "0 while email delivery is failing, otherwise 1";
        LAST_BACKUP = "postern_backup_last_success_timestamp_seconds", "Unix time of the last scheduled backup";
        LAST_UPLOAD = "postern_backup_last_upload_timestamp_seconds", "Unix time of the last upload to the bucket";
        SEALED_RECORDS = "postern_sealed_records", "Records in the last scheduled backup, by master key id";
        STORE_EMPTIED = "postern_store_emptied_timestamp_seconds", "Unix time at which the store was found empty";
        CERTIFICATE_EXPIRY = "postern_certificate_expiry_timestamp_seconds", "Unix time of the certificate's expiry";
        DIRECTORY_HELD = "postern_directory_held", "1 while a directory run waits for an administrator, otherwise 0";
        DIRECTORY_FAILURES = "postern_directory_consecutive_failures",
            "Directory runs in a row that failed or were interrupted, not counting tests and previews";
        DIRECTORY_LAST_SUCCESS = "postern_directory_last_success_timestamp_seconds",
            "Unix time at which the last successful directory run began, even if it waits for an administrator";
        DIRECTORY_INTERVAL = "postern_directory_interval_seconds", "Time between scheduled directory runs";
        BUILD_INFO = "postern_build_info", "Always 1, with the version as a label";
        OPEN_FDS = "process_open_fds", "Open file descriptors";
        MAX_FDS = "process_max_fds", "Maximum number of open file descriptors";
        START_TIME = "process_start_time_seconds", "Unix time at which the process started";
    }
}

/// Request latency buckets in seconds, covering fast pages and slow Argon2 hashing.
const REQUEST_BUCKETS: [f64; 10] = [0.002, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1.0, 2.5];
/// Store latency buckets in seconds, up to the Redis command timeout.
const STORE_BUCKETS: [f64; 10] = [0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.5, 1.5];
const UPKEEP_INTERVAL: Duration = Duration::from_secs(5);

static RECORDER: OnceLock<PrometheusHandle> = OnceLock::new();

/// Installs the global recorder on the first call. Until then, recording a metric does nothing.
pub fn install(started_at: Timestamp) {
    RECORDER.get_or_init(|| {
        PrometheusBuilder::new()
            .set_buckets(&REQUEST_BUCKETS)
            .and_then(|builder| builder.set_buckets_for_metric(Matcher::Full(STORE_DURATION.into()), &STORE_BUCKETS))
            .and_then(PrometheusBuilder::install_recorder)
            .expect("the buckets are not empty and there is no other recorder")
    });
    describe();
    describe_counter!(
        ATTEMPTS,
        "Verification attempts except over RADIUS, by factor and result: passed, wrong, replayed (code already used), \
         throttled (during a wait), blocked (method locked), void (email code guessed at too often), cloned (passkey's \
         counter did not increase), refused (another reason) or fault (internal error)"
    );
    describe_counter!(SESSIONS_CREATED, "Sessions created, by kind: account (signed in) or visitor");
    describe_counter!(SESSIONS_ENDED, "Sessions ended before they expired, by kind");
    describe_counter!(POST_COMMIT_ERRORS, "Steps that failed after a committed change, or to record a last use");
    gauge!(BUILD_INFO, "version" => env!("CARGO_PKG_VERSION")).set(1);
    set(START_TIME, started_at.unix_secs());
}

/// Sets a gauge without labels.
pub fn set(name: &'static str, value: u64) {
    gauge!(name).set(to_f64(value));
}

#[expect(clippy::cast_precision_loss, reason = "counts and Unix times are far below 2^53")]
pub const fn to_f64(value: u64) -> f64 {
    value as f64
}

/// Periodically aggregates histogram samples, which would otherwise accumulate until the next scrape.
pub async fn run_upkeep() {
    let Some(recorder) = RECORDER.get() else { return };
    loop {
        tokio::time::sleep(UPKEEP_INTERVAL).await;
        recorder.run_upkeep();
    }
}

/// Returns the router of the metrics listener. `collect` updates sampled metrics before each scrape.
pub fn router<F: Future<Output = ()> + Send + 'static>(
    collect: impl Fn() -> F + Clone + Send + Sync + 'static,
) -> Router {
    let scrape = move || async move {
        collect().await;
        if let (Some(open), Ok(limit)) = (process::open_descriptors(), process::descriptor_limit()) {
            set(OPEN_FDS, open as u64);
            set(MAX_FDS, limit as u64);
        }
        let headers = [
            (CONTENT_TYPE, "text/plain; version=0.0.4; charset=utf-8"),
            (CACHE_CONTROL, "no-store"),
            (X_CONTENT_TYPE_OPTIONS, "nosniff"),
        ];
        (headers, RECORDER.get().map_or_default(PrometheusHandle::render))
    };
    Router::new().route("/metrics", get(scrape))
}

/// The latency histogram and error counter for a store operation.
#[derive(Clone, Debug)]
pub struct Operation {
    duration: Histogram,
    errors: Counter,
}

impl Operation {
    pub fn new(name: &'static str) -> Self {
        let labels = [("operation", name)];
        Self { duration: histogram!(STORE_DURATION, &labels), errors: counter!(STORE_ERRORS, &labels) }
    }

    /// Runs the operation, and records its duration and whether it failed.
    ///
    /// # Errors
    ///
    /// Fails if `call` does.
    pub async fn timed<T, E>(&self, call: impl Future<Output = Result<T, E>>) -> Result<T, E> {
        let start = Instant::now();
        let result = call.await;
        self.duration.record(start.elapsed());
        self.errors.increment(result.is_err().into());
        result
    }
}
