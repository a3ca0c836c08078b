//! The email codes of a service: what they cost, and whether they delay those of the portal.

use std::cell::Cell;
use std::net::Ipv4Addr;
use std::ops::Range;
use std::time::Instant;

use futures::future::join_all;
use http::header::{CONTENT_TYPE, HOST};
use http::{Request, StatusCode};
use serde_json::{Value, json};
use testkit::browser::Browser;
use testkit::service::Service;
use testkit::smtp::SmtpBehavior;

use crate::load::{Connection, Measurement};
use crate::portal::{Build, Portal, StoreKind};
use crate::sign_in::{self, JSON, SMTP_ROUND_TRIP, Step};
use crate::{CONNECTIONS, ROUNDS};

const CODES_PER_ROUND: u32 = 192;
const CODES_DURING_FLOOD: u32 = 100;

/// Prints the CPU time of a service's code and of the portal's own, which are measured in alternating rounds.
pub async fn compare_cpu_time(store: StoreKind) {
    let portal = Build::this().start(store, None).await;
    let shop = Shop::register(&portal).await;

    let mut shop_rounds = Vec::new();
    let mut own_rounds = Vec::new();
    for round in 0..=ROUNDS {
        let numbers = sign_in::user_numbers(round, CODES_PER_ROUND);
        shop_rounds.push(shop.sign_in_customers(&portal, numbers.clone()).await);
        let visitors = sign_in::start_sessions(&portal, numbers).await;
        own_rounds.push(sign_in::for_each(&portal, visitors, Step::VerifyCode, CONNECTIONS).await.1);
    }

    let Measurement { cpu, redis_cpu, .. } = Measurement::median(&shop_rounds[1..]);
    let own = Measurement::median(&own_rounds[1..]);
    let ratio = cpu / own.cpu;
    println!(
        "| A service's code, {store} | {cpu:.0} µs | {:.0} µs | {ratio:.2} | {redis_cpu:.0} µs | {:.0} µs |",
        own.cpu, own.redis_cpu
    );
}

/// Prints how long the portal's codes take to reach a distant mail server while a service sends as fast as it can.
pub async fn measure_flood(store: StoreKind) {
    let portal = Build::this().start(store, None).await;
    let shop = Shop::register(&portal).await;
    let visitors = sign_in::start_sessions(&portal, 0..CODES_DURING_FLOOD).await;
    portal.mail.set_behavior(SmtpBehavior::RepliesAfter(SMTP_ROUND_TRIP));

    let sent = Cell::new(0_u32);
    let flood = async |mut connection: Connection| {
        loop {
            shop.send_code(&mut connection, sent.replace(sent.get() + 1)).await;
        }
    };
    let connections = portal.server.connect(CONNECTIONS).await;
    let start = Instant::now();
    let Measurement { p50, max_latency, .. } = tokio::select! {
        (_, measurement) = sign_in::for_each(&portal, visitors, Step::ReceiveCode, 1) => measurement,
        _ = join_all(connections.into_iter().map(&flood)) => unreachable!("the flood does not end"),
    };

    let per_second = f64::from(sent.get()) / start.elapsed().as_secs_f64();
    let delivered = portal.mail.received().iter().filter(|email| email.to[0].starts_with("customer-")).count();
    let backlog = sent.get() as usize - delivered;
    println!("| During a flood, {store} | {p50:.0} ms | {max_latency:.0} ms | {per_second:.0} | {backlog} |");
}

fn address_of(customer: u32) -> String {
    format!("customer-{customer}@example.org")
}

/// A service with the highest daily limit.
#[derive(Clone)]
struct Shop {
    host: String,
    key: String,
    secret: String,
}

impl Shop {
    async fn register(portal: &Portal) -> Self {
        let origin = portal.process.origin();
        let http = Browser::api_client(portal.process.address, &origin);
        let Service { key, secret, .. } = Service::register(&http, &portal.mail, "shop@example.org").await;

        let args = ["api-keys", "allow-email", &key, "--name", "Shop", "--per-day", "1000000"];
        let output = portal.process.command(&args).output().expect("the program starts");
        assert!(output.status.success(), "{output:?}");
        Self { host: origin.trim_start_matches("http://").to_owned(), key, secret }
    }

    async fn sign_in_customers(&self, portal: &Portal, customers: Range<u32>) -> Measurement {
        let client = |(index, mut connection): (usize, Connection)| {
            let shop = self.clone();
            let share = customers.clone().skip(index).step_by(CONNECTIONS);
            let inboxes: Vec<_> = share.map(|customer| (customer, portal.mail.inbox(&address_of(customer)))).collect();
            async move {
                let mut latencies = Vec::new();
                for (customer, mut inbox) in inboxes {
                    let start = Instant::now();
                    let uuid = shop.send_code(&mut connection, customer).await;
                    let code = inbox.next_code().await;
                    shop.post(&mut connection, &format!("email-code/{uuid}/validate"), &json!({ "code": code })).await;
                    latencies.push(Some(start.elapsed()));
                }
                latencies
            }
        };
        portal.server.measure(portal.server.connect(CONNECTIONS).await.into_iter().enumerate().map(client)).await
    }

    /// Returns the uuid of the code.
    async fn send_code(&self, connection: &mut Connection, customer: u32) -> String {
        let ip = Ipv4Addr::from(u32::from(Ipv4Addr::new(10, 0, 0, 1)) + customer);
        let body = json!({ "email": address_of(customer), "clientIp": ip });
        self.post(connection, "email-code", &body).await["uuid"].as_str().expect("a uuid").to_owned()
    }

    async fn post(&self, connection: &mut Connection, route: &str, body: &Value) -> Value {
        let request = Request::post(format!("/api/v1/mfa/{route}"))
            .header(HOST, &self.host)
            .header("x-mfa-apikey", &self.key)
            .header("x-mfa-apisecret", &self.secret)
            .header(CONTENT_TYPE, JSON)
            .body(body.to_string().into());
        let response = connection.send(request.expect("a request")).await;
        assert_eq!(response.status(), StatusCode::OK, "{response:?}");
        serde_json::from_slice(response.body()).expect("JSON")
    }
}
