//! Measures throughput, latency and CPU time per request, and compares them with a floor: a bare axum handler that
//! sends as many commands to Redis and responds with as many bytes. `make bench` prints the table. Arguments select the
//! rows whose names contain them. `make bench-scale` prints another table, for stores with many accounts.
//!
//! Closed-loop load: each connection sends its next request after it has received a response. Server, Redis and load
//! generator share the machine, so throughput depends on all three. CPU time per request counts the server's process
//! only.

mod benchmarks;
mod floor;
mod load;
mod scale;

use benchmarks::{BENCHMARKS, Benchmark};
use load::{Measurement, Server};
use testkit::process::{MASTER_KEY, Process};
use testkit::redis::RedisServer;
use testkit::smtp::SmtpServer;

/// The number of parallel connections.
const CONNECTIONS: usize = 16;

/// Rounds per benchmark. The table reports the median.
const ROUNDS: usize = 5;

fn main() {
    let args: Vec<String> = std::env::args().skip(1).filter(|arg| arg != "--bench").collect();
    let tokio = tokio::runtime::Runtime::new().expect("a runtime");
    match &args[..] {
        [role, address, redis] if role == floor::ROLE => tokio.block_on(floor::serve(address, redis)),
        [mode, sizes @ ..] if mode == scale::MODE => tokio.block_on(scale::measure(sizes)),
        names => tokio.block_on(measure(names)),
    }
}

async fn measure(names: &[String]) {
    println!("{}", Measurement::HEADINGS);
    for store in ["Redis", "embedded"] {
        for benchmark in BENCHMARKS {
            let title = format!("{}, {store}", benchmark.name);
            if names.is_empty() || names.iter().any(|name| title.contains(name)) {
                compare(&title, benchmark, store == "Redis").await;
            }
        }
    }
}

/// Measures one benchmark and prints its row.
async fn compare(title: &str, benchmark: &Benchmark, on_redis: bool) {
    let (redis, mail) = (RedisServer::start(), SmtpServer::start().await);
    let mut postern = Process::new(&[
        ("POSTERN_MASTER_KEY", MASTER_KEY),
        ("POSTERN_TRUSTED_PROXIES", "127.0.0.1/32"),
        ("POSTERN_REDIS_URL", if on_redis { redis.url() } else { String::new() }.as_str()),
        ("POSTERN_SMTP_URL", &mail.url()),
        ("POSTERN_MAIL_FROM", "Postern <mfa@example.org>"),
        ("POSTERN_PORTAL_FRONT", "walkthrough"),
    ]);
    benchmark.configure(&mut postern);
    let server = Server::start(&mut postern.command(&[]), postern.address).await;
    let floor = floor::start(&redis.url()).await;
    let (mut measured, mut floors) = (Vec::new(), Vec::new());
    for round in 0..=ROUNDS {
        let sequences = benchmark.prepare(&postern, &mail, round).await;
        let floor_sequences = floor::retarget(&sequences, benchmark);
        let result = server.run_load(sequences, CONNECTIONS).await;
        let floor_result = floor.run_load(floor_sequences, CONNECTIONS).await;
        // Round 0 is for warming up.
        if round > 0 {
            measured.push(result);
            floors.push(floor_result);
        }
    }
    println!("{}", Measurement::median(&measured).line(title, &Measurement::median(&floors), server.resident_mib()));
}
