//! Metrics in Prometheus' format. Each portal has its own recorder, so that several portals in one process do not mix:
//! events in a future that runs `within` a recorder are counted only there.
//!
//! Labels have few possible values. Addresses, ids and request paths are never labels.

mod connections;

use std::collections::BTreeMap;
use std::pin::pin;
use std::sync::Arc;
use std::task::Poll;
use std::time::{Duration, Instant};

use metrics::{Counter, Histogram, Unit, counter, gauge, histogram, with_local_recorder};
use metrics_exporter_prometheus::{Matcher, PrometheusBuilder, PrometheusHandle, PrometheusRecorder};
use postern_core::figures::{ATTEMPTS, FOLLOW_UP_FAULTS, SESSIONS_BEGUN, SESSIONS_ENDED};
use postern_core::model::Timestamp;
use postern_core::port::Clock as _;

use crate::platform::SystemClock;
use crate::process;

pub use connections::ConnectionCounters;

pub const REQUESTS: &str = "postern_http_requests_total";
pub const REQUEST_TIMES: &str = "postern_http_request_duration_seconds";
/// Requests for which a trusted proxy does not report the client's address, by `reason`.
pub const UNKNOWN_CLIENTS: &str = "postern_unknown_clients_total";
const CONNECTIONS: &str = "postern_connections";
const CONNECTIONS_CLOSED: &str = "postern_connections_closed_total";
const LOST_LINES: &str = "postern_log_lines_lost_total";
const OPEN_DESCRIPTORS: &str = "process_open_fds";
const DESCRIPTOR_LIMIT: &str = "process_max_fds";
const STORE_TIMES: &str = "postern_store_duration_seconds";
const STORE_FAULTS: &str = "postern_store_faults_total";
/// Expensive work that was refused, by `reason`: the caller's `share` was used up, or the `queue` was full.
pub const WORK_REFUSED: &str = "postern_work_refused_total";
pub const DAMAGED_VALUES: &str = "postern_damaged_values_total";
pub const LOST_WRITES: &str = "postern_store_lost_writes_total";
/// When the last regular backup was made.
const LAST_BACKUP: &str = "postern_backup_last_success_timestamp_seconds";
/// When the files in `backup.dir` were last copied to the bucket.
const LAST_UPLOAD: &str = "postern_backup_last_upload_timestamp_seconds";
/// The records in the last backup, by the master key that they are sealed with.
const SEALED_RECORDS: &str = "postern_sealed_records";
/// When the store was found to be emptied.
const STORE_EMPTIED: &str = "postern_store_emptied_timestamp_seconds";
/// When the certificate of the portal expires.
const CERTIFICATE: &str = "postern_certificate_expiry_timestamp_seconds";
const LETTERS: &str = "postern_letters_total";
const MAIL_UP: &str = "postern_mail_up";
const BUILD: &str = "postern_build_info";
const STARTED: &str = "process_start_time_seconds";

/// In seconds. A page takes milliseconds, a request that hashes a secret a few hundred.
const REQUEST_BUCKETS: [f64; 10] = [0.002, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1.0, 2.5];

/// In seconds. Calls to Redis time out after 1.5 seconds.
const STORE_BUCKETS: [f64; 10] = [0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.5, 1.5];

/// The metrics of one portal. Cheap to clone.
#[derive(Clone)]
pub struct PortalMetrics {
    recorder: Arc<PrometheusRecorder>,
    handle: PrometheusHandle,
}

impl PortalMetrics {
    pub fn new(started: Timestamp) -> Self {
        let recorder = Arc::new(builder().build_recorder());
        let figures = Self { handle: recorder.handle(), recorder };
        figures.here(|| {
            describe();
            gauge!(BUILD, "version" => env!("CARGO_PKG_VERSION")).set(1.0);
            #[expect(clippy::cast_precision_loss, reason = "whole seconds, far below where rounding begins")]
            gauge!(STARTED).set(started.unix_secs() as f64);
        });
        figures
    }

    /// Returns all metrics in Prometheus' text format 0.0.4.
    pub fn text(&self) -> String {
        self.handle.render()
    }

    /// Aggregates the recorded samples of histograms, which use memory until then.
    pub fn sum_up(&self) {
        self.handle.run_upkeep();
    }

    /// Runs a future and counts its events in these metrics, except those of tasks that it spawns.
    pub async fn within<T>(&self, work: impl Future<Output = T>) -> T {
        let mut work = pin!(work);
        std::future::poll_fn(|context| -> Poll<T> { self.here(|| work.as_mut().poll(context)) }).await
    }

    /// Returns the metrics of one operation of the store.
    pub fn operation(&self, name: &'static str) -> Operation {
        self.here(|| Operation {
            took: histogram!(STORE_TIMES, "operation" => name),
            faults: counter!(STORE_FAULTS, "operation" => name),
        })
    }

    /// Returns the counters of emails.
    pub fn letters(&self) -> Letters {
        let of = |result: &'static str| counter!(LETTERS, "result" => result);
        self.here(|| Letters {
            delivered: of("delivered"),
            deferred: of("deferred"),
            refused: of("refused"),
            expired: of("expired"),
            unreadable: of("unreadable"),
        })
    }

    /// Returns the counters of connections.
    pub fn connections(&self) -> ConnectionCounters {
        self.here(ConnectionCounters::register)
    }

    /// Updates the metrics that are only read when they are requested.
    pub fn record(&self, mail_up: bool, lost_lines: u64) {
        #[expect(clippy::cast_precision_loss, reason = "descriptors are far fewer than where rounding begins")]
        self.here(|| {
            gauge!(MAIL_UP).set(if mail_up { 1.0 } else { 0.0 });
            counter!(LOST_LINES).absolute(lost_lines);
            if let Some(open) = process::open_descriptors() {
                gauge!(OPEN_DESCRIPTORS).set(open as f64);
            }
            if let Ok(limit) = process::descriptor_limit() {
                gauge!(DESCRIPTOR_LIMIT).set(limit as f64);
            }
        });
    }

    /// Records when the last regular backup was made.
    pub fn record_backup(&self, age: Duration) {
        let made = SystemClock.now() - age;
        #[expect(clippy::cast_precision_loss, reason = "whole seconds, far below where rounding begins")]
        self.here(|| gauge!(LAST_BACKUP).set(made.unix_secs() as f64));
    }

    /// Records that all backups are in the bucket.
    pub fn record_upload(&self) {
        #[expect(clippy::cast_precision_loss, reason = "whole seconds, far below where rounding begins")]
        self.here(|| gauge!(LAST_UPLOAD).set(SystemClock.now().unix_secs() as f64));
    }

    /// Records how many records each master key has sealed, by its id.
    pub fn record_master_keys(&self, records: &BTreeMap<String, u64>) {
        #[expect(clippy::cast_precision_loss, reason = "records are far fewer than where rounding begins")]
        self.here(|| {
            for (id, count) in records {
                gauge!(SEALED_RECORDS, "master_key" => id.clone()).set(*count as f64);
            }
        });
    }

    /// Records when the certificate of the portal expires.
    pub fn record_certificate(&self, expires: Timestamp) {
        #[expect(clippy::cast_precision_loss, reason = "whole seconds, far below where rounding begins")]
        self.here(|| gauge!(CERTIFICATE).set(expires.unix_secs() as f64));
    }

    /// Records when the store was found to be emptied.
    pub fn record_emptied_store(&self, time: Timestamp) {
        #[expect(clippy::cast_precision_loss, reason = "whole seconds, far below where rounding begins")]
        self.here(|| gauge!(STORE_EMPTIED).set(time.unix_secs() as f64));
    }

    fn here<T>(&self, work: impl FnOnce() -> T) -> T {
        with_local_recorder(&*self.recorder, work)
    }
}

/// The metrics of one operation of the store.
#[derive(Clone)]
pub struct Operation {
    took: Histogram,
    faults: Counter,
}

impl Operation {
    /// Runs and times the operation; `is_fault` tells which errors count as faults.
    pub async fn timed<T, E>(
        &self,
        work: impl Future<Output = Result<T, E>>,
        is_fault: impl FnOnce(&E) -> bool,
    ) -> Result<T, E> {
        let begun = Instant::now();
        let done = work.await;
        self.took.record(begun.elapsed());
        if done.as_ref().is_err_and(is_fault) {
            self.faults.increment(1);
        }
        done
    }
}

/// Counters of emails by result. The default instance counts nothing.
#[derive(Clone)]
pub struct Letters {
    pub delivered: Counter,
    /// Delivery failed and will be retried.
    pub deferred: Counter,
    /// The mail server refused the email permanently.
    pub refused: Counter,
    /// The email expired before it was delivered.
    pub expired: Counter,
    /// The stored email could not be decrypted with the current keys.
    pub unreadable: Counter,
}

impl Default for Letters {
    fn default() -> Self {
        let [delivered, deferred, refused, expired, unreadable] = std::array::from_fn(|_| Counter::noop());
        Self { delivered, deferred, refused, expired, unreadable }
    }
}

fn builder() -> PrometheusBuilder {
    [(REQUEST_TIMES, &REQUEST_BUCKETS), (STORE_TIMES, &STORE_BUCKETS)].into_iter().fold(
        PrometheusBuilder::new(),
        |builder, (name, buckets)| {
            let Ok(builder) = builder.set_buckets_for_metric(Matcher::Full(name.to_owned()), buckets) else {
                unreachable!("there are buckets");
            };
            builder
        },
    )
}

fn describe() {
    use metrics::{describe_counter, describe_gauge, describe_histogram};
    describe_counter!(REQUESTS, Unit::Count, "Requests answered, by method, route (as a template) and status");
    describe_histogram!(REQUEST_TIMES, Unit::Seconds, "Time from a request to the head of its answer, by route");
    describe_counter!(ATTEMPTS, Unit::Count, "Tries at factors, by factor and what came of them");
    describe_counter!(SESSIONS_BEGUN, Unit::Count, "Sessions begun, of visitors and of accounts");
    describe_counter!(SESSIONS_ENDED, Unit::Count, "Sessions that somebody ended; others end by the clock");
    describe_counter!(FOLLOW_UP_FAULTS, Unit::Count, "Steps that failed after a change that stands and was answered");
    describe_histogram!(STORE_TIMES, Unit::Seconds, "Time that the store took, by operation");
    describe_counter!(STORE_FAULTS, Unit::Count, "Operations that the store did not do, by operation");
    describe_counter!(WORK_REFUSED, Unit::Count, "Heavy work refused: the caller's share used up, or the queue full");
    describe_counter!(
        DAMAGED_VALUES,
        Unit::Count,
        "Values in the store that could not be read and were set aside, by kind"
    );
    describe_counter!(LOST_WRITES, Unit::Count, "Writes that the store lost after it answered them, made again");
    describe_gauge!(LAST_BACKUP, Unit::Seconds, "When the last regular backup was made, in seconds since 1970");
    describe_gauge!(LAST_UPLOAD, Unit::Seconds, "When all backups were last copied to the bucket, since 1970");
    describe_gauge!(SEALED_RECORDS, Unit::Count, "Records in the last regular backup, by the id of their master key");
    describe_gauge!(STORE_EMPTIED, Unit::Seconds, "When the store was found to be emptied, in seconds since 1970");
    describe_gauge!(CERTIFICATE, Unit::Seconds, "When the certificate expires, in seconds since 1970");
    describe_counter!(LETTERS, Unit::Count, "Tries to deliver letters, by what came of them");
    describe_gauge!(MAIL_UP, "1 if the last try to reach the mail server worked or none was made, 0 if it failed");
    describe_gauge!(CONNECTIONS, Unit::Count, "Connections that are open");
    describe_counter!(CONNECTIONS_CLOSED, Unit::Count, "Connections that the portal ended or refused, by reason");
    describe_counter!(UNKNOWN_CLIENTS, Unit::Count, "Requests whose client a trusted proxy does not name, by reason");
    describe_counter!(LOST_LINES, Unit::Count, "Log lines dropped because their reader stood still");
    describe_gauge!(OPEN_DESCRIPTORS, Unit::Count, "Descriptors that are open");
    describe_gauge!(DESCRIPTOR_LIMIT, Unit::Count, "Descriptors that may be open");
    describe_gauge!(BUILD, "1, with the version as a label");
    describe_gauge!(STARTED, Unit::Seconds, "When this process started, in seconds since 1970");
}
