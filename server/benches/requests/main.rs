//! Measures throughput, latency and CPU time per request, and prints Markdown tables. Arguments select the rows whose
//! names contain them. `make bench-scale` prints other tables, for stores with many accounts.
//!
//! Server, Redis and load generator share the machine, so throughput depends on all three. CPU time is per process.

mod benchmarks;
mod console;
mod directory;
mod floor;
mod gate;
mod growth;
mod large_directory;
mod lists;
mod load;
mod oidc;
mod portal;
mod radius;
mod reads;
mod recovery;
mod scale;
mod seed;
mod sign_in;
mod vault;

use benchmarks::{BENCHMARKS, Benchmark, GATE, PAGE, RIGHT_CODE, USERINFO, WRONG_CODE};
use load::{Measurement, RequestSequence, Server};
use portal::{Portal, StoreKind};

/// The number of parallel connections.
const CONNECTIONS: usize = 16;

/// Rounds per benchmark, after one for warming up. The tables report the median.
const ROUNDS: usize = 5;

const STORES: [StoreKind; 2] = [StoreKind::Redis, StoreKind::Embedded];

fn main() {
    let args: Vec<String> = std::env::args().skip(1).filter(|arg| arg != "--bench").collect();
    let tokio = tokio::runtime::Runtime::new().expect("a runtime");
    match &args[..] {
        [role, address, redis] if role == floor::ROLE => tokio.block_on(floor::serve(address, redis)),
        [mode, sizes @ ..] if mode == scale::MODE => tokio.block_on(scale::measure(sizes)),
        [mode, store, sizes @ ..] if mode == recovery::MODE => tokio.block_on(recovery::measure(store, sizes)),
        [mode, sizes @ ..] if mode == reads::MODE => tokio.block_on(reads::measure(sizes)),
        [mode] if mode == lists::MODE => tokio.block_on(lists::measure()),
        [mode] if mode == directory::MODE => tokio.block_on(directory::measure()),
        names => tokio.block_on(measure(|title| names.is_empty() || names.iter().any(|name| title.contains(name)))),
    }
}

async fn measure(is_selected: impl Fn(&str) -> bool) {
    print_headings("Request | Per second | Baseline | Ratio | p50 | p99 | CPU time | Baseline | Memory");
    for (store, benchmark) in STORES.iter().flat_map(|store| BENCHMARKS.iter().map(move |row| (*store, row))) {
        let title = format!("{}, {store}", benchmark.name);
        if is_selected(&title) {
            let portal = Portal::start(store, 1, Some(benchmark)).await;
            let floor = floor::start(&portal.redis[0].url()).await;
            compare(&title, &portal, benchmark, &floor, async |requests| floor::retarget(requests, benchmark)).await;
        }
    }
    for store in STORES {
        let title = format!("{}, {store}, against the gate", USERINFO.name);
        if is_selected(&title) {
            let portal = Portal::start(store, 1, None).await;
            let gate = Portal::start(store, 1, Some(&GATE)).await;
            let checks = GATE.prepare(&gate.process, &gate.mail, 0).await;
            compare(&title, &portal, &USERINFO, &gate.server, async |_| checks.clone()).await;
        }
    }
    let title = format!("{}, Redis, against Vault", WRONG_CODE.name);
    if is_selected(&title)
        && let Some(vault) = vault::start().await
    {
        let portal = Portal::start(StoreKind::Redis, 1, None).await;
        compare(&title, &portal, &WRONG_CODE, &vault, async |requests| vault::prepare(&vault, requests).await).await;
    }
    if is_selected("RADIUS") {
        print_headings("Verification | CPU time | Over HTTP | Ratio | Store round trips | Over HTTP");
        for store in STORES {
            radius::measure(store).await;
        }
    }
    if is_selected("growth with history") {
        print_headings("Request | New account | Old account | Ratio");
        for store in STORES {
            growth::measure_history(store).await;
        }
    }
    if is_selected("growth with applications") {
        print_headings(&format!("Request | 1 application | {} applications | Ratio", growth::STORED_APPLICATIONS));
        for store in STORES {
            growth::measure_applications(store).await;
        }
    }
    if is_selected("sign-in") {
        measure_each_store("Complete sign-in", sign_in::measure).await;
    }
    if is_selected("email delivery") {
        let title = format!("Email delivery, {} ms round trip", sign_in::SMTP_ROUND_TRIP.as_millis());
        measure_each_store(&title, sign_in::measure_email_delivery).await;
    }
    if is_selected("arrival rate") {
        measure_arrival_rates().await;
    }
    if is_selected("Cluster") {
        measure_cluster().await;
    }
    if is_selected("idle memory") {
        print_headings("Store | Idle memory");
        for store in STORES {
            let portal = Portal::start(store, 1, None).await;
            portal.server.run_load(vec![Benchmark::first_visit(&portal.process)], 1).await;
            println!("| {store} | {:.1} MB |", portal.server.resident_mb());
        }
    }
}

fn print_headings(headings: &str) {
    println!("\n| {headings} |\n|{}", "---|".repeat(headings.split('|').count()));
}

async fn measure_each_store(title: &str, measure: impl AsyncFn(&Portal) -> Measurement) {
    print_headings(&format!("{title} | Per second | p50 | p99 | CPU time | Redis CPU time | Busy cores"));
    for store in STORES {
        let Measurement { per_second, p50, p99, cpu, redis_cpu, busy_cores, .. } =
            measure(&Portal::start(store, 1, None).await).await;
        println!(
            "| {store} | {per_second:.0} | {p50:.0} ms | {p99:.0} ms | {cpu:.0} µs | {redis_cpu:.0} µs | \
             {busy_cores:.1} |"
        );
    }
}

/// Measures a benchmark and a baseline in alternating rounds, and prints their row.
async fn compare(
    title: &str,
    portal: &Portal,
    benchmark: &Benchmark,
    baseline: &Server,
    equivalent: impl AsyncFn(&[RequestSequence]) -> Vec<RequestSequence>,
) {
    let mut ours = Vec::new();
    let mut theirs = Vec::new();
    for round in 0..=ROUNDS {
        let requests = benchmark.prepare(&portal.process, &portal.mail, round).await;
        let baseline_requests = equivalent(&requests).await;
        ours.push(portal.server.run_load(requests, CONNECTIONS).await);
        theirs.push(baseline.run_load(baseline_requests, CONNECTIONS).await);
    }
    let Measurement { per_second, p50, p99, cpu, .. } = Measurement::median(&ours[1..]);
    let theirs = Measurement::median(&theirs[1..]);
    let ratio = per_second / theirs.per_second;
    let memory = portal.server.resident_mb();
    println!(
        "| {title} | {per_second:.0} | {:.0} | {ratio:.2} | {p50:.1} ms | {p99:.1} ms | {cpu:.0} µs | {:.0} µs | \
         {memory:.0} MB |",
        theirs.per_second, theirs.cpu
    );
}

async fn measure_rounds(portal: &Portal, benchmark: &Benchmark) -> Measurement {
    let mut rounds = Vec::new();
    for round in 0..=ROUNDS {
        let requests = benchmark.prepare(&portal.process, &portal.mail, round).await;
        rounds.push(portal.server.run_load(requests, CONNECTIONS).await);
    }
    Measurement::median(&rounds[1..])
}

/// Requests the front page at fixed rates below and above the closed-loop throughput.
async fn measure_arrival_rates() {
    print_headings("Arrival rate | Sent per second | Served | Rejected with 503 | p50 | p99 | Memory");
    let portal = Portal::start(StoreKind::Redis, 1, None).await;
    let capacity = measure_rounds(&portal, &PAGE).await.per_second;
    let sequences = PAGE.prepare(&portal.process, &portal.mail, ROUNDS + 1).await;
    let requests: Vec<_> = sequences.into_iter().filter_map(|mut sequence| sequence.pop()).collect();
    for factor in [0.5, 0.8, 2.0] {
        let rate = factor * capacity;
        let Measurement { per_second, rejected_per_second, p50, p99, .. } =
            portal.server.run_at_rate(&requests, rate).await;
        println!(
            "| {factor} × {capacity:.0} | {rate:.0} | {per_second:.0} | {rejected_per_second:.0} | {p50:.1} ms | \
             {p99:.1} ms | {:.0} MB |",
            portal.server.resident_mb()
        );
    }
}

/// Prints the CPU time of all instances and of all Redis nodes per request.
async fn measure_cluster() {
    print_headings("On Redis Cluster | Instances | Per second | CPU time | Redis CPU time");
    let print = |name: &str, instances, Measurement { per_second, cpu, redis_cpu, .. }| {
        println!("| {name} | {instances} | {per_second:.0} | {cpu:.0} µs | {redis_cpu:.0} µs |");
    };
    for instances in [1, 2, 4] {
        let start = || Portal::start(StoreKind::Cluster, instances, None);
        for benchmark in [&WRONG_CODE, &RIGHT_CODE] {
            print(benchmark.name, instances, measure_rounds(&start().await, benchmark).await);
        }
        print("Complete sign-in", instances, sign_in::measure(&start().await).await);
    }
}
