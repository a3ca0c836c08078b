//! Floods the real binary with wrong API secrets: they are rejected, then throttled. Other requests still succeed and
//! memory stays bounded.

use std::io::{Read as _, Write as _};
use std::net::{SocketAddr, TcpStream};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::thread::JoinHandle;

use reqwest::Method;
use serde_json::json;
use testkit::browser::Browser;
use testkit::process::Process;
use testkit::service::{ADA, Service};
use testkit::smtp::SmtpServer;
use tokio::task::JoinSet;

const CONCURRENCY: usize = 64;
/// Sent before memory is measured, to exclude one-time allocations.
const WARM_UP_REQUESTS: usize = 1_000;
const ROUNDS: usize = 4;
const REQUESTS_PER_ROUND: usize = 2_500;
const FLOOD_REQUESTS: usize = ROUNDS * REQUESTS_PER_ROUND;
/// At least one round must grow by less than this. The allocator and the store's cache grow in occasional steps,
/// whereas a leak of about 400 bytes per request would show in every round.
const MAX_GROWTH_KIB: u64 = 1_024;

#[derive(Debug, Default)]
struct StatusCounts {
    rejected: AtomicUsize,
    throttled: AtomicUsize,
}

/// Sends requests until `total` is reached, alternating between an existing key and unknown keys.
async fn send_wrong_secrets(
    browser: Browser,
    key: String,
    next_number: Arc<AtomicUsize>,
    total: usize,
    counts: Arc<StatusCounts>,
) {
    let secret = data_encoding::BASE64.encode(&[9; 32]);
    loop {
        let number = next_number.fetch_add(1, Ordering::Relaxed);
        if number >= total {
            return;
        }
        let (key, client_ip) =
            if number.is_multiple_of(2) { (key.clone(), "192.0.2.7") } else { (format!("{number:040x}"), "192.0.2.8") };
        let request = browser.request(Method::POST, "/api/v1/mfa/totp/00000000-0000-4000-8000-000000000000/validate");
        let request = request.header("x-forwarded-for", client_ip).json(&json!({ "code": "123456" }));
        let response = request.header("x-mfa-apikey", key).header("x-mfa-apisecret", &secret).send().await;
        let response = response.expect("a response");
        let has_retry_after = response.headers().contains_key("retry-after");
        let count = match (response.status().as_u16(), has_retry_after) {
            (401, false) => &counts.rejected,
            (429, true) => &counts.throttled,
            _ => panic!("{response:?}"),
        };
        count.fetch_add(1, Ordering::Relaxed);
        response.bytes().await.expect("a body");
    }
}

async fn flood(service: &Service, total: usize, counts: &Arc<StatusCounts>) {
    let next_number = Arc::new(AtomicUsize::new(0));
    let mut workers = JoinSet::new();
    for _ in 0..CONCURRENCY {
        workers.spawn(send_wrong_secrets(
            service.http.clone(),
            service.key.clone(),
            Arc::clone(&next_number),
            total,
            Arc::clone(counts),
        ));
    }
    workers.join_all().await;
}

/// Polls `/healthz` from its own thread until stopped, like a load balancer. Returns the number of checks.
fn poll_health(address: SocketAddr, stop: Arc<AtomicBool>) -> JoinHandle<usize> {
    std::thread::spawn(move || {
        let mut checks = 0;
        while !stop.load(Ordering::Relaxed) {
            let mut stream = TcpStream::connect(address).expect("a connection");
            let request =
                format!("GET /healthz HTTP/1.1\r\nHost: localhost:{}\r\nConnection: close\r\n\r\n", address.port());
            stream.write_all(request.as_bytes()).expect("the write succeeds");
            let mut response = String::new();
            stream.read_to_string(&mut response).expect("a response");
            assert!(response.starts_with("HTTP/1.1 200"), "{response}");
            checks += 1;
        }
        checks
    })
}

#[tokio::test(flavor = "multi_thread")]
async fn flood_of_wrong_secrets_is_rate_limited_in_bounded_memory() {
    let mail = SmtpServer::start().await;
    let postern = Process::start(&[
        ("POSTERN_SMTP_URL", &mail.url()),
        ("POSTERN_MAIL_FROM", "Postern <mfa@example.org>"),
        ("POSTERN_TRUSTED_PROXIES", "127.0.0.1/32"),
        ("POSTERN_SIGN_UP", "open"),
    ]);
    let mut service = Service::register(&Browser::api_client(postern.address, &postern.origin()), &mail, ADA).await;
    let counts = Arc::new(StatusCounts::default());
    flood(&service, WARM_UP_REQUESTS, &counts).await;

    let mut resident = vec![postern.resident_kib()];
    let stop = Arc::new(AtomicBool::new(false));
    let poller = poll_health(postern.address, Arc::clone(&stop));
    for _ in 0..ROUNDS {
        flood(&service, REQUESTS_PER_ROUND, &counts).await;
        resident.push(postern.resident_kib());
    }
    stop.store(true, Ordering::Relaxed);
    let checks = poller.join().expect("all health checks pass");
    assert!(checks > 10, "{checks} health checks while {FLOOD_REQUESTS} others were refused");
    // The limits per ten minutes are 20 for the existing key and 200 for unknown keys.
    assert_eq!(counts.rejected.load(Ordering::Relaxed), 220);
    assert_eq!(counts.throttled.load(Ordering::Relaxed), WARM_UP_REQUESTS + FLOOD_REQUESTS - 220);
    assert!(
        resident.windows(2).any(|round| round[1] < round[0] + MAX_GROWTH_KIB),
        "after each round, in KiB: {resident:?}"
    );
    for network in ["192.0.2.7", "192.0.2.8", "192.0.2.9"] {
        service.network = Some(network.to_owned());
        assert!(service.is_authorized().await, "valid credentials are not throttled");
    }
}
