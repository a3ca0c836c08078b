//! Starts a server in its own process and sends it requests over several connections.

use std::net::SocketAddr;
use std::process::{Child, Command, Stdio};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::{Duration, Instant};

use axum::body::{Body, Bytes, to_bytes};
use http::{Request, StatusCode};
use hyper::client::conn::http1::{SendRequest, handshake};
use hyper_util::rt::TokioIo;
use tokio::net::TcpStream;
use tokio::task::JoinSet;

/// Requests that must be sent in this order, as they belong to one session.
pub type RequestSequence = Vec<Request<Bytes>>;

/// The unit of CPU times in `/proc/<pid>/stat`: one hundredth of a second on Linux (`CLK_TCK`).
const TICK: Duration = Duration::from_millis(10);

pub struct Server {
    child: Child,
    address: SocketAddr,
}

impl Server {
    /// Starts the server and returns when it accepts connections.
    pub async fn start(command: &mut Command, address: SocketAddr) -> Self {
        let child = command.stdout(Stdio::null()).spawn().expect("the program starts");
        while TcpStream::connect(address).await.is_err() {
            tokio::time::sleep(Duration::from_millis(1)).await;
        }
        Self { child, address }
    }

    fn read_proc_file(&self, file: &str) -> String {
        std::fs::read_to_string(format!("/proc/{}/{file}", self.child.id())).expect("the program runs")
    }

    /// Returns the user and system time of all threads of the server.
    fn cpu_time(&self) -> Duration {
        let stat = self.read_proc_file("stat");
        let after_name = stat.rsplit_once(") ").map_or("", |(_, rest)| rest);
        let ticks = after_name.split(' ').skip(11).take(2).map(|ticks| ticks.parse::<u32>().expect("a number"));
        TICK * ticks.sum()
    }

    /// Returns the resident memory of the server, in MiB.
    pub fn resident_mib(&self) -> f64 {
        let status = self.read_proc_file("status");
        let line = status.lines().find_map(|line| line.strip_prefix("VmRSS:")).expect("a line");
        line.trim().trim_end_matches(" kB").parse::<f64>().expect("a number") / 1024.0
    }

    /// Sends all request sequences over the given number of connections and measures the responses.
    pub async fn run_load(&self, sequences: Vec<RequestSequence>, connections: usize) -> Measurement {
        let count = sequences.iter().map(Vec::len).sum::<usize>();
        let pending = Arc::new(Mutex::new(sequences));
        let mut senders = Vec::new();
        for _ in 0..connections {
            senders.push(connect(self.address).await);
        }
        let (started_at, cpu) = (Instant::now(), self.cpu_time());
        let mut running: JoinSet<Vec<Duration>> = JoinSet::new();
        for mut connection in senders {
            let pending = Arc::clone(&pending);
            running.spawn(async move {
                let next = || pending.lock().unwrap_or_else(PoisonError::into_inner).pop();
                let mut latencies = Vec::new();
                while let Some(sequence) = next() {
                    for request in sequence {
                        let sent = Instant::now();
                        send(&mut connection, request).await;
                        latencies.push(sent.elapsed());
                    }
                }
                latencies
            });
        }
        let mut latencies = running.join_all().await.concat();
        let (elapsed, cpu) = (started_at.elapsed(), self.cpu_time().saturating_sub(cpu));
        latencies.sort_unstable();
        let percentile = |percent: usize| latencies[(latencies.len() - 1) * percent / 100];
        let count = f64::from(u32::try_from(count).expect("fits in u32"));
        Measurement {
            per_second: count / elapsed.as_secs_f64(),
            p50: percentile(50).as_secs_f64() * 1e3,
            p99: percentile(99).as_secs_f64() * 1e3,
            max_latency: percentile(100).as_secs_f64() * 1e3,
            cpu: cpu.as_secs_f64() * 1e6 / count,
        }
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        // The process may have exited already.
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

async fn connect(address: SocketAddr) -> SendRequest<Body> {
    let stream = TcpStream::connect(address).await.expect("a connection");
    stream.set_nodelay(true).expect("an open socket");
    let (sender, connection) = handshake(TokioIo::new(stream)).await.expect("HTTP/1.1");
    tokio::spawn(connection);
    sender
}

/// Sends one request and reads the whole response. Panics unless the status is 200 or 401 (wrong code).
async fn send(connection: &mut SendRequest<Body>, request: Request<Bytes>) {
    connection.ready().await.expect("the connection stays open");
    let (path, request) = (request.uri().clone(), request.map(Body::from));
    let response = connection.send_request(request).await.expect("a response");
    let status = response.status();
    let body = to_bytes(Body::new(response.into_body()), usize::MAX).await.expect("a whole response");
    let is_expected = matches!(status, StatusCode::OK | StatusCode::UNAUTHORIZED);
    assert!(is_expected, "{path}: {status}: {}", String::from_utf8_lossy(&body));
}

/// The results of one round.
#[derive(Clone, Copy, Debug)]
pub struct Measurement {
    /// Responses per second.
    per_second: f64,
    /// Median latency in milliseconds.
    p50: f64,
    pub p99: f64,
    /// Maximum latency in milliseconds.
    pub max_latency: f64,
    /// CPU time of the server per request, in microseconds.
    pub cpu: f64,
}

impl Measurement {
    pub const HEADINGS: &str = "| What | per second | floor | ratio | p50 | p99 | CPU per request | floor | factor | memory |\n\
                                |---|---|---|---|---|---|---|---|---|---|";

    /// Returns the median of each metric.
    pub fn median(rounds: &[Self]) -> Self {
        let median = |metric: fn(&Self) -> f64| {
            let mut values: Vec<f64> = rounds.iter().map(metric).collect();
            values.sort_unstable_by(f64::total_cmp);
            values[values.len() / 2]
        };
        Self {
            per_second: median(|round| round.per_second),
            p50: median(|round| round.p50),
            p99: median(|round| round.p99),
            max_latency: median(|round| round.max_latency),
            cpu: median(|round| round.cpu),
        }
    }

    /// Formats a row of the results table.
    pub fn line(&self, title: &str, floor: &Self, resident_mib: f64) -> String {
        let Self { per_second, p50, p99, cpu, .. } = self;
        let (ratio, factor) = (per_second / floor.per_second, cpu / floor.cpu);
        format!(
            "| {title} | {per_second:.0} | {:.0} | {ratio:.2} | {p50:.1} ms | {p99:.1} ms | {cpu:.0} µs | {:.0} µs | \
             {factor:.1} | {resident_mib:.0} MiB |",
            floor.per_second, floor.cpu
        )
    }
}
