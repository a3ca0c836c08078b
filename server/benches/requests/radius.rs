//! The cost of verifying an account's TOTP code over RADIUS, against the same over HTTP.

use std::net::SocketAddr;
use std::time::{Duration, Instant};

use postern_core::port::Clock as _;
use postern_platform::SystemClock;
use serde_json::{Value, json};
use testkit::prometheus::Scrape;
use testkit::radius::{Outcome, RadiusClient};
use testkit::redis::free_port;

use crate::ROUNDS;
use crate::benchmarks::{Benchmark, FREE_ATTEMPTS, WRONG_DIGITS};
use crate::deployment::{Deployment, Setup, StoreKind};
use crate::load::{Connection, Measurement};
use crate::sign_in::{self, Factor, JSON, User};

/// The number of concurrent clients: enough to keep the server busy while each Access-Reject is delayed, and few enough
/// not to overflow its receive buffer.
const CLIENTS: usize = 128;
const USERS_PER_CLIENT: usize = 3;

#[derive(Clone, Copy)]
enum Protocol {
    Radius,
    Http,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Codes {
    Right,
    Wrong,
}

/// Prints one row for right codes and one for wrong codes.
pub async fn measure(store: StoreKind) {
    let mut bench = Bench::start(store).await;
    for (codes, name) in [(Codes::Right, "right"), (Codes::Wrong, "wrong")] {
        let mut radius = Vec::new();
        let mut http = Vec::new();
        for _ in 0..=ROUNDS {
            radius.push(bench.run_round(Protocol::Radius, codes).await);
            http.push(bench.run_round(Protocol::Http, codes).await);
        }
        let radius = Cost::of(&radius[1..]);
        let http = Cost::of(&http[1..]);
        println!(
            "| RADIUS, {name}, {store} | {:.0} µs | {:.0} µs | {:.2} | {:.1} | {:.1} |",
            radius.cpu,
            http.cpu,
            radius.cpu / http.cpu,
            radius.round_trips,
            http.round_trips
        );
    }
}

struct Round {
    measurement: Measurement,
    requests: u32,
    store_calls: u32,
}

/// What one verification takes.
struct Cost {
    /// The median of the rounds, in microseconds.
    cpu: f64,
    /// The mean, which includes the calls of background tasks.
    round_trips: f64,
}

impl Cost {
    fn of(rounds: &[Round]) -> Self {
        let measurements: Vec<_> = rounds.iter().map(|round| round.measurement).collect();
        let store_calls: u32 = rounds.iter().map(|round| round.store_calls).sum();
        let requests: u32 = rounds.iter().map(|round| round.requests).sum();
        Self { cpu: Measurement::median(&measurements).cpu, round_trips: f64::from(store_calls) / f64::from(requests) }
    }
}

struct Bench {
    portal: Deployment,
    radius: SocketAddr,
    metrics: SocketAddr,
    secret: String,
    accounts: u32,
}

impl Bench {
    async fn start(store: StoreKind) -> Self {
        let radius = SocketAddr::from(([127, 0, 0, 1], free_port()));
        let metrics = SocketAddr::from(([127, 0, 0, 1], free_port()));
        let mut setup = Setup::new(store).await;
        setup.process.set("POSTERN_RADIUS_ADDRESS", &radius.to_string());
        setup.process.set("POSTERN_METRICS_ADDRESS", &metrics.to_string());
        let portal = setup.start(1).await;
        // Send one request first. Once the server has answered it, the server also accepts commands.
        portal.server.run_load(vec![Benchmark::first_visit(&portal.process)], 1).await;
        let mut add = portal.process.command(&[
            "apps",
            "add",
            "SSH",
            "--who",
            "everyone",
            "--radius-client",
            "127.0.0.1",
            "--json",
        ]);
        let output = add.output().expect("the binary is built").stdout;
        let credentials: Value = serde_json::from_slice(&output).expect("JSON");
        let secret = credentials["secret"].as_str().expect("a secret").to_owned();
        Self { portal, radius, metrics, secret, accounts: 0 }
    }

    /// Uses new accounts, because each has only one unused code and a few attempts without backoff.
    async fn run_round(&mut self, protocol: Protocol, codes: Codes) -> Round {
        let mut users = self.sign_up(CLIENTS * USERS_PER_CLIENT).await;
        let repetitions = if codes == Codes::Right { 1 } else { FREE_ATTEMPTS };
        let requests = u32::try_from(users.len() * repetitions).expect("few");
        let mut clients = Vec::new();
        while !users.is_empty() {
            let attempts = users.drain(..USERS_PER_CLIENT).map(|user| Attempt::new(user, codes)).collect();
            clients.push(self.connect(protocol).await.run(attempts, repetitions));
        }
        let calls_before = self.store_calls().await;
        let measurement = self.portal.server.measure(clients.into_iter()).await;
        let store_calls = u32::try_from(self.store_calls().await - calls_before).expect("few");
        Round { measurement, requests, store_calls }
    }

    async fn sign_up(&mut self, count: usize) -> Vec<User> {
        let first = self.accounts;
        self.accounts += u32::try_from(count).expect("few");
        sign_in::sign_up(&self.portal, first..self.accounts, Factor::Totp).await
    }

    async fn connect(&self, protocol: Protocol) -> Client {
        match protocol {
            Protocol::Radius => Client::Radius(RadiusClient::connect(self.radius, &self.secret).await),
            Protocol::Http => Client::Http(Connection::open(self.portal.process.address).await),
        }
    }

    async fn store_calls(&self) -> u64 {
        Scrape::fetch(self.metrics).await.sum("postern_store_duration_seconds_count", &[])
    }
}

struct Attempt {
    user: User,
    code: String,
    is_right: bool,
}

impl Attempt {
    fn new(user: User, codes: Codes) -> Self {
        let code = match codes {
            // The code of the current time step may have been used for the enrolment.
            Codes::Right => user.phone().code_at(SystemClock.now().unix_secs() + 30),
            Codes::Wrong => WRONG_DIGITS.to_owned(),
        };
        Self { user, code, is_right: codes == Codes::Right }
    }
}

enum Client {
    Radius(RadiusClient),
    Http(Connection),
}

impl Client {
    /// Returns the latencies.
    async fn run(mut self, attempts: Vec<Attempt>, repetitions: usize) -> Vec<Option<Duration>> {
        let mut latencies = Vec::new();
        for Attempt { mut user, code, is_right } in attempts {
            for _ in 0..repetitions {
                let sent_at = Instant::now();
                let is_accepted = self.is_accepted(&mut user, &code).await;
                assert!(is_accepted || !is_right, "a right code was refused");
                latencies.push(Some(sent_at.elapsed()));
            }
        }
        latencies
    }

    async fn is_accepted(&mut self, user: &mut User, code: &str) -> bool {
        match self {
            Self::Radius(client) => client.log_in(user.address(), code).await == Outcome::Accept,
            Self::Http(connection) => {
                let body = json!({ "otp": code }).to_string();
                let response = user.send(connection, "/api/v1/totp/verify", Some((JSON, body))).await;
                serde_json::from_str::<Value>(&response).expect("JSON")["status"] == true
            }
        }
    }
}
