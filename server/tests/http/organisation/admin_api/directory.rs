//! `/api/v1/admin/directory`, and the schedule with its metrics.

use postern_core::model::Role;
use postern_directory::{Entry, ReadError, ReadErrorKind};
use postern_testing::directory::{FakeDirectory, entry};
use reqwest::Method;
use serde_json::{Value, json};
use testkit::app::{Backend, TestApp};
use testkit::browser::TestResponse;
use testkit::prometheus::Scrape;
use testkit::wait::until;

use crate::organisation::admin_api::roles::{call, create_token, sign_in_admin};

const BOB: &str = "bob@example.org";

/// A portal with a directory, and an administrator's token.
struct Api {
    app: TestApp,
    directory: FakeDirectory,
    token: String,
}

impl Api {
    async fn open() -> Self {
        Self::connect(TestApp::open(Backend::Embedded).await).await
    }

    async fn connect(app: TestApp) -> Self {
        let directory = FakeDirectory::connect(&app.services().organisation.directory, &["staff"]);
        directory.set_entries([entry(BOB, &["staff"])]);
        let token = create_token(&mut sign_in_admin(&app, Some(Role::Administrator)).await, Role::Administrator).await;
        Self { app, directory, token }
    }

    async fn call(&self, method: Method, path: &str) -> TestResponse {
        call(&self.app, &self.token, &method, path, &Value::Null).await
    }

    async fn start(&self, body: Value) -> TestResponse {
        call(&self.app, &self.token, &Method::POST, "/directory/runs", &body).await
    }

    async fn state_after_run(&self) -> Value {
        let state = async || self.call(Method::GET, "/directory").await.expect(200);
        until("the run has ended", async || state().await["status"]["running"].is_null()).await;
        state().await
    }

    /// Returns the run and its report, as a client gets them however long the run takes.
    async fn run(&self, body: Value) -> Value {
        let response = self.start(body).await;
        if response.status != 202 {
            let has_failed = response.json()["run"]["outcome"] == "failed";
            return response.expect(if has_failed { 502 } else { 200 });
        }
        let state = self.state_after_run().await;
        json!({ "run": state["status"]["runs"][0], "report": state["report"] })
    }

    async fn confirm_first_run(&self) -> Value {
        let preview = self.run(json!({ "action": "preview" })).await;
        self.run(json!({ "action": "confirm", "digest": preview["report"]["digest"] })).await
    }
}

#[tokio::test]
async fn only_the_digest_of_the_preview_confirms_the_first_run() {
    let api = Api::open().await;
    assert_eq!(api.run(json!({ "action": "test" })).await["run"]["read"]["members"], json!({ "staff": 1 }));
    assert_eq!(api.run(json!({ "action": "sync" })).await["report"]["hold"], "first-run");
    let outdated = api.run(json!({ "action": "confirm", "digest": "00" })).await;
    assert_eq!(outdated["run"]["outcome"], "changed-since-preview");
    api.call(Method::GET, "/accounts/bob@example.org").await.problem(404, "no-account");

    assert_eq!(api.confirm_first_run().await["report"]["changes"][0]["person"]["address"], BOB);
    assert_eq!(api.call(Method::GET, "/accounts/bob@example.org").await.expect(200)["groups"], json!(["staff"]));
    assert_eq!(api.state_after_run().await["status"]["health"], "ok");
}

#[tokio::test]
async fn slow_run_is_accepted_keeps_others_out_and_outlives_its_request() {
    let api = Api::open().await;
    api.directory.hold();
    let accepted = api.start(json!({ "action": "preview" })).await;
    assert_eq!((accepted.status, accepted.header("location")), (202, Some("/api/v1/admin/directory")));
    assert_eq!(api.call(Method::GET, "/directory").await.expect(200)["status"]["running"]["kind"], "preview");
    api.start(json!({ "action": "sync" })).await.problem(409, "directory-busy");

    api.directory.release();
    assert_eq!(api.state_after_run().await["report"]["counts"]["waiting"]["create"], 1);
}

#[tokio::test]
async fn unreadable_directory_is_a_failed_run_with_status_502() {
    let api = Api::open().await;
    api.directory.set_error(Some(ReadError::new(ReadErrorKind::Credentials, "")));
    let run = &api.run(json!({ "action": "sync" })).await["run"];
    assert_eq!((&run["outcome"], &run["failure"]["read"]["kind"]), (&json!("failed"), &json!("credentials")));
}

#[tokio::test]
async fn missing_or_ignored_field_is_named_and_starts_no_run() {
    let api = Api::open().await;

    for (body, field) in [
        (json!({ "action": "confirm" }), "digest"),
        (json!({ "action": "sync", "digest": "00" }), "digest"),
        (json!({ "action": "link", "address": BOB }), "entry"),
        (json!({ "action": "link", "entry": "id-bob", "address": "bob" }), "address"),
    ] {
        let problem = api.start(body).await.problem(400, "bad-setting");
        assert!(problem["detail"].as_str().is_some_and(|detail| detail.contains(field)), "{problem}");
    }

    api.start(json!({ "action": "sync", "dry_run": true })).await.problem(400, "malformed");
    assert_eq!(api.directory.reads(), 0);
}

#[tokio::test]
async fn conflict_is_linked_and_the_account_unlinked() {
    let api = Api::open().await;
    let twin = Entry { addresses: vec![BOB.to_owned()], ..entry("twin@example.org", &[]) };
    api.directory.set_entries([entry(BOB, &["staff"]), twin]);
    assert_eq!(api.run(json!({ "action": "preview" })).await["report"]["conflicts"][0]["kind"], "shared-address");
    let linked = api.run(json!({ "action": "link", "entry": "id-bob", "address": BOB })).await;
    assert_eq!(linked["report"]["changes"][0]["person"]["entry"], "id-bob");

    let link = "/accounts/bob@example.org/directory-link";
    assert_eq!(api.call(Method::DELETE, link).await.status, 204);
    api.call(Method::DELETE, link).await.problem(409, "not-linked");
}

#[tokio::test]
async fn gauges_follow_runs_that_the_schedule_has_not_started() {
    testkit::own_process!();
    let app = TestApp::with(Backend::Embedded, &[("POSTERN_METRICS_ADDRESS", "127.0.0.1:0")]).await;
    let api = Api::connect(app).await;

    api.confirm_first_run().await;

    let gauge = async |name| Scrape::fetch(api.app.metrics.expect("metrics are served")).await.sum(name, &[]);
    let is_current = async || {
        gauge("postern_directory_last_success_timestamp_seconds").await == api.app.unix_time()
            && gauge("postern_directory_held").await == 0
    };
    until("the gauges show the run", is_current).await;
}

mod slow {
    use super::*;

    #[tokio::test]
    async fn schedule_repeats_a_failed_run_and_the_gauges_count_it() {
        testkit::own_process!();
        let settings = [
            ("POSTERN_METRICS_ADDRESS", "127.0.0.1:0"),
            // Nothing listens on this port.
            ("POSTERN_LDAP_URL", "ldap://127.0.0.1:1"),
            ("POSTERN_LDAP_BASE_DN", "dc=example,dc=org"),
            ("POSTERN_LDAP_BIND_DN", "cn=postern,dc=example,dc=org"),
            ("POSTERN_LDAP_BIND_PASSWORD", "secret"),
        ];
        let app = TestApp::with(Backend::Embedded, &settings).await;
        let gauge = async |name| Scrape::fetch(app.metrics.expect("metrics are served")).await.sum(name, &[]);

        until("a run has failed", async || gauge("postern_directory_consecutive_failures").await == 1).await;
        assert_eq!(gauge("postern_directory_held").await, 1, "no run is confirmed");

        app.advance(gauge("postern_directory_interval_seconds").await);
        until("another run has failed", async || gauge("postern_directory_consecutive_failures").await == 2).await;
    }
}
