//! RADIUS over UDP, beside the pages and with real stores.

use std::net::{SocketAddr, UdpSocket};

use postern_core::metrics::INTERNAL_ERROR;
use postern_sso::radius::REQUESTS_METRIC;
use serde_json::json;
use testkit::account::{ADA, Owner};
use testkit::app::{Backend, TestApp};
use testkit::process::Process;
use testkit::prometheus::Scrape;
use testkit::radius::{Outcome, REPLY_MESSAGE, RadiusClient, STATE};
use testkit::redis::RedisServer;
use testkit::visit::verify_totp;
use testkit::wait::until;

/// A portal with an application for clients on 127.0.0.1, and Ada's account.
struct RadiusApp {
    app: TestApp,
    ada: Owner,
    secret: String,
}

impl RadiusApp {
    async fn start(backend: Backend) -> Self {
        let settings = [("POSTERN_RADIUS_ADDRESS", "127.0.0.1:0"), ("POSTERN_METRICS_ADDRESS", "127.0.0.1:0")];
        let app = TestApp::with(backend, &settings).await;
        let fields = json!({ "name": "SSH", "radius_clients": ["127.0.0.1"], "who": ["everyone"] });
        let fields = serde_json::from_value(fields).expect("settings");
        let credentials =
            app.services().organisation.management.applications().register(&fields).await.expect("valid settings");
        let secret = credentials.secret.expect("a shared secret").expose().clone();
        let ada = Owner::sign_up(&app, ADA).await;
        Self { app, ada, secret }
    }

    /// Returns a client of the most recently started instance.
    async fn client(&self) -> RadiusClient {
        RadiusClient::connect(self.app.radius.expect("a listener"), &self.secret).await
    }

    fn next_code(&self) -> String {
        self.ada.next_code(&self.app)
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn code_is_accepted_once_across_radius_and_http() {
    let mut portal = RadiusApp::start(Backend::Embedded).await;
    let client = portal.client().await;
    let code = portal.next_code();
    let wrong_code = portal.ada.phone.wrong_code_at(portal.app.unix_time());
    assert_eq!(client.log_in(ADA, &wrong_code).await, Outcome::Reject);

    let request = client.access_request(ADA, &code);
    assert_eq!(client.exchange(&request).await.outcome(), Outcome::Accept);
    assert_eq!(client.exchange(&request).await.outcome(), Outcome::Accept, "a retransmission");
    assert_eq!(client.log_in(ADA, &code).await, Outcome::Reject, "a replay");
    assert_eq!(verify_totp(&mut portal.ada.browser, &code).await.expect(200)["status"], false);

    let code = portal.next_code();
    assert_eq!(verify_totp(&mut portal.ada.browser, &code).await.expect(200)["status"], true);
    assert_eq!(client.log_in(ADA, &code).await, Outcome::Reject);
}

#[tokio::test(flavor = "multi_thread")]
async fn listener_is_off_by_default() {
    assert_eq!(TestApp::open(Backend::Embedded).await.radius, None);
}

#[tokio::test]
async fn binary_logs_its_wildcard_address_and_responds_on_it() {
    let mut process = Process::start(&[("POSTERN_RADIUS_ADDRESS", "0.0.0.0:0")]);
    let mut add =
        process.command(&["apps", "add", "SSH", "--who", "everyone", "--radius-client", "127.0.0.1", "--json"]);
    let output = add.output().expect("the binary is built");
    let credentials: serde_json::Value = serde_json::from_slice(&output.stdout).expect("JSON");

    let server = SocketAddr::from(([127, 0, 0, 1], process.radius().port()));
    let client = RadiusClient::connect(server, credentials["secret"].as_str().expect("a secret")).await;
    assert_eq!(client.status().await, Outcome::Accept);
    process.stop();
}

#[test]
fn address_in_use_stops_the_start_and_names_the_setting() {
    let occupied = UdpSocket::bind("127.0.0.1:0").expect("a free port");
    let address = occupied.local_addr().expect("bound").to_string();
    let process = Process::new(&[("POSTERN_RADIUS_ADDRESS", &address)]);
    let output = process.command(&["serve"]).output().expect("the binary is built");
    let message = String::from_utf8_lossy(&output.stderr);
    assert_eq!(output.status.code(), Some(1));
    assert!(message.contains(&format!("radius.address {address}: Address already in use")), "{message}");
}

mod slow {
    use super::*;

    #[tokio::test(flavor = "multi_thread")]
    async fn two_instances_accept_a_code_once_and_share_challenges() {
        let mut portal = RadiusApp::start(Backend::redis()).await;
        let first = portal.client().await;
        portal.app.start_instance().await;
        let second = portal.client().await;

        let challenge = first.exchange(&first.access_request(ADA, "")).await;
        assert_eq!(challenge.outcome(), Outcome::Challenge);
        assert_eq!(challenge.values(REPLY_MESSAGE), [b"Code: "]);
        let reply = second.access_request(ADA, &portal.next_code()).with(STATE, challenge.values(STATE)[0]);
        assert_eq!(second.exchange(&reply).await.outcome(), Outcome::Accept);

        for _ in 0..5 {
            let code = portal.next_code();
            let verdicts = tokio::join!(first.log_in(ADA, &code), second.log_in(ADA, &code));
            assert!(
                matches!(verdicts, (Outcome::Accept, Outcome::Reject) | (Outcome::Reject, Outcome::Accept)),
                "{verdicts:?}"
            );
        }
    }

    #[tokio::test(flavor = "multi_thread")]
    async fn store_outage_gives_no_response_and_keeps_the_code() {
        let mut portal = RadiusApp::start(Backend::Redis(RedisServer::start_durable())).await;
        let client = portal.client().await;
        assert_eq!(client.status().await, Outcome::Accept);
        let code = portal.next_code();

        portal.app.redis().stop();
        client.send(&client.access_request(ADA, &code)).await;
        client.send(&RadiusClient::status_request()).await;
        let metrics = portal.app.metrics.expect("a listener");
        until("both requests have failed", async || {
            Scrape::fetch(metrics).await.sum(REQUESTS_METRIC, &[("result", INTERNAL_ERROR)]) == 2
        })
        .await;
        portal.app.redis().start_again();
        // Shutdown waits for all requests in progress, so no response can arrive after the restart.
        portal.app.restart().await;
        client.assert_no_response();
        assert_eq!(portal.client().await.log_in(ADA, &code).await, Outcome::Accept);
    }
}
