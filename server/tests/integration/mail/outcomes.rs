//! What `doctor`, the metrics, `/readyz` and a service see when the real binary's mail server fails.

use postern_admin::checks::Check;
use postern_core::port::{Clock as _, Lane};
use postern_platform::SystemClock;
use reqwest::Method;
use serde_json::{Value, json};
use testkit::browser::{Browser, TestResponse};
use testkit::mfa_api::{begin_totp, validate_path};
use testkit::process::{MASTER_KEY, Process};
use testkit::prometheus::Scrape;
use testkit::redis::RedisServer;
use testkit::service::Service;
use testkit::smtp::{SmtpBehavior, SmtpServer, SmtpStage};
use testkit::wait::until;

/// The user of a service that sends little.
const READER: &str = "reader@home.example";

/// An instance on Redis with a frozen clock, and a service that sends codes through it.
struct Instance {
    process: Process,
    shop: Service,
    now: u64,
    customers: u32,
}

fn start_process(redis: &RedisServer, smtp_url: &str, now: u64) -> Process {
    let mut process = Process::new(&[
        ("POSTERN_REDIS_URL", &redis.url()),
        ("POSTERN_MASTER_KEY", MASTER_KEY),
        ("POSTERN_SMTP_URL", smtp_url),
        ("POSTERN_MAIL_FROM", "mfa@example.org"),
        ("POSTERN_METRICS_ADDRESS", "127.0.0.1:0"),
    ]);
    process.set_clock(now);
    process.start_again();
    process
}

/// Starts a portal that has delivered one email.
async fn start() -> (Instance, SmtpServer, RedisServer) {
    let redis = RedisServer::start();
    let mail = SmtpServer::start().await;
    let now = SystemClock.now().unix_secs();
    let mut process = start_process(&redis, &mail.url(), now);

    let shop = add_service(&mut process, &mail, "shop@example.org").await;
    (Instance { process, shop, now, customers: 0 }, mail, redis)
}

/// Registers a service that may send codes, which takes one email.
async fn add_service(process: &mut Process, mail: &SmtpServer, owner: &str) -> Service {
    let http = Browser::api_client(process.address, &process.origin());
    let service = Service::register(&http, mail, owner).await;
    process.wait_for_line("email delivered");

    run(process, &["api-keys", "allow-email", &service.key, "--name", "Shop", "--per-day", "100000"]);
    service
}

fn run(process: &Process, args: &[&str]) {
    let output = process.command(args).output().expect("the binary is built");
    assert!(output.status.success(), "{output:?}");
}

impl Instance {
    /// Starts a second instance of the same portal.
    fn start_another(&self, redis: &RedisServer, smtp_url: &str) -> Self {
        let process = start_process(redis, smtp_url, self.now);
        let http = Browser::api_client(process.address, &process.origin());
        Self { process, shop: Service { http, ..self.shop.clone() }, now: self.now, customers: 1_000_000 }
    }

    fn advance(&mut self, secs: u64) {
        self.now += secs;
        self.process.set_clock(self.now);
    }

    /// Requests a code for a new customer at a new domain.
    async fn request_code(&mut self) -> TestResponse {
        self.customers += 1;
        self.shop.post("/email-code", json!({ "email": format!("customer@home{}.example", self.customers) })).await
    }

    async fn send_codes(&mut self, count: usize) {
        for _ in 0..count {
            self.request_code().await.expect(200);
        }
    }

    async fn wait_for_status(&mut self, status: u16) {
        until("the service gets the status", async || self.request_code().await.status == status).await;
    }

    async fn wait_for_results(&self, result: &str, count: u64) {
        let scrape = async || Scrape::fetch(self.process.metrics()).await;
        until(result, async || scrape().await.sum("postern_emails_total", &[("result", result)]) >= count).await;
    }

    /// Makes the server delay its replies, and occupies all eight workers with the backlogs of two services.
    async fn occupy_all_workers(&mut self, mail: &SmtpServer) {
        let mut cinema = add_service(&mut self.process, mail, "cinema@example.org").await;
        let before = mail.received().len();
        mail.set_behavior(SmtpBehavior::DelaysAt(".\r\n"));

        self.send_codes(30).await;
        for guest in 0..30 {
            cinema.post("/email-code", json!({ "email": format!("guest{guest}@home.example") })).await.expect(200);
        }
        mail.wait_for(before + 8).await;
    }

    /// Lets the deliveries that the server is delaying finish, and returns whether one of the next eight emails goes to
    /// `address`.
    async fn is_among_next_eight(&self, mail: &SmtpServer, address: &str) -> bool {
        let before = mail.received().len();
        mail.set_behavior(SmtpBehavior::DelaysAt("MAIL"));
        self.wait_for_results("delivered", before as u64).await;

        mail.set_behavior(SmtpBehavior::DelaysAt(".\r\n"));
        mail.wait_for(before + 8).await[before..].iter().any(|email| email.to == [address])
    }

    /// Waits until the gauge and `doctor` report this problem, or none. The instance must be ready either way.
    async fn expect_problem(&mut self, expected: Option<&str>) {
        let is_up = async || Scrape::fetch(self.process.metrics()).await.sum("postern_mail_up", &[]) == 1;
        until("the gauge has the verdict", async || is_up().await == expected.is_none()).await;

        let report = self.process.doctor();
        assert_eq!(report.has_problem(Check::Mail), expected.is_some(), "{report:?}");
        if let Some(text) = expected {
            assert!(report.findings().iter().any(|finding| finding.text.contains(text)), "{report:?}");
        }

        self.shop.http.get("/readyz").await.expect(200);
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn backlog_at_a_slow_server_refuses_no_service_and_its_stale_codes_are_counted() {
    let (mut portal, mail, _redis) = start().await;
    mail.set_behavior(SmtpBehavior::DelaysAt(".\r\n"));
    portal.send_codes(16).await;
    mail.wait_for(7).await;
    portal.expect_problem(None).await;

    portal.advance(60);
    portal.expect_problem(Some("services' codes wait a minute")).await;
    portal.send_codes(1).await;

    portal.advance(230);
    mail.set_behavior(SmtpBehavior::Accepts);
    portal.wait_for_results("expired", 10).await;
    portal.process.wait_for_line("an email expired before it was sent");

    portal.expect_problem(None).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn slow_recipients_of_one_service_leave_workers_for_another() {
    let (mut portal, mail, _redis) = start().await;
    let mut library = add_service(&mut portal.process, &mail, "library@example.org").await;
    mail.set_behavior(SmtpBehavior::HangsAt(".\r\n"));
    portal.send_codes(30).await;
    mail.wait_for(2 + 6).await;

    mail.set_behavior(SmtpBehavior::Accepts);
    for reader in 0..10 {
        library.post("/email-code", json!({ "email": format!("reader{reader}@home.example") })).await.expect(200);
    }

    let received = mail.wait_for(2 + 6 + 10).await;
    let recipients: Vec<_> = received[2 + 6..].iter().flat_map(|email| &email.to).collect();
    assert!(recipients.iter().all(|to| to.starts_with("reader")), "{recipients:?}");
}

#[tokio::test(flavor = "multi_thread")]
async fn code_of_a_quiet_service_overtakes_the_old_backlog_of_a_busy_one() {
    let (mut portal, mail, _redis) = start().await;
    let mut library = add_service(&mut portal.process, &mail, "library@example.org").await;
    portal.occupy_all_workers(&mail).await;

    portal.advance(45);
    library.post("/email-code", json!({ "email": READER })).await.expect(200);

    assert!(portal.is_among_next_eight(&mail, READER).await);
}

#[tokio::test(flavor = "multi_thread")]
async fn retry_of_a_quiet_service_overtakes_the_backlog_of_a_busy_one() {
    let (mut portal, mail, _redis) = start().await;
    let mut library = add_service(&mut portal.process, &mail, "library@example.org").await;
    mail.set_behavior(SmtpBehavior::Refuses { to: READER, at: SmtpStage::Recipient, reply: (450, "4.2.0 Greylisted") });
    library.post("/email-code", json!({ "email": READER })).await.expect(200);
    portal.wait_for_results("deferred", 1).await;

    portal.occupy_all_workers(&mail).await;
    portal.advance(1);
    let store = portal.process.store().await;
    until("the instance has noticed that the retry is due", async || {
        let jobs = store.jobs(Lane::Service, 0).await.expect("a store").expect("a backlog");
        jobs.iter().all(|(_, job)| job.due.unix_secs() > portal.now)
    })
    .await;

    assert!(portal.is_among_next_eight(&mail, READER).await);
}

#[tokio::test(flavor = "multi_thread")]
async fn throttling_is_no_problem_until_it_has_stopped_all_emails_for_a_minute() {
    let throttles_at = |at| SmtpBehavior::Refuses { to: "@", at, reply: (454, "4.7.0 Too many emails per second") };

    for (behavior, codes) in [
        (SmtpBehavior::RejectsSender(454, "4.7.0 Too many emails per second"), 0),
        (throttles_at(SmtpStage::Recipient), 3),
        (throttles_at(SmtpStage::EndOfData), 0),
    ] {
        let (mut portal, mail, _redis) = start().await;
        // The first refusal pauses the codes of services, so all must be on their way before it.
        mail.set_behavior(SmtpBehavior::DelaysAt("MAIL"));
        portal.send_codes(codes).await;
        until("each code has a connection", async || mail.open_connections() >= codes).await;

        mail.set_behavior(behavior);
        run(&portal.process, &["accounts", "invite", "grace@example.org"]);
        portal.wait_for_results("deferred", 1 + codes as u64).await;

        let report = portal.process.doctor();
        assert!(!report.has_problem(Check::Mail), "{behavior:?}: {report:?}");
        assert_eq!(portal.shop.http.get("/readyz").await.expect(200)["mail"], "up", "{behavior:?}");

        portal.advance(60);
        portal.expect_problem(Some("Too many emails per second")).await;
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn denied_relaying_is_a_problem_until_a_code_leaves_but_refuses_no_service() {
    let (mut portal, mail, _redis) = start().await;
    mail.set_behavior(SmtpBehavior::RelaysOnlyTo("@example.org"));
    portal.send_codes(2).await;
    portal.wait_for_results("deferred", 2).await;
    portal.expect_problem(None).await;

    portal.send_codes(1).await;
    portal.wait_for_results("deferred", 3).await;
    portal.expect_problem(Some("Relay access denied")).await;

    // The portal's emails to its own domain still leave, and do not hide the problem.
    portal.advance(90);
    portal.shop.request_key_by_email(&mail, "ada@example.org").await;
    portal.wait_for_results("deferred", 6).await;
    portal.expect_problem(Some("Relay access denied")).await;
    assert_eq!(portal.shop.http.get("/readyz").await.expect(200)["mail"], "up");

    mail.set_behavior(SmtpBehavior::Accepts);
    portal.send_codes(1).await;
    portal.expect_problem(None).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn server_that_has_been_down_for_a_minute_refuses_services_until_it_is_back() {
    let (mut portal, mut mail, _redis) = start().await;
    mail.stop().await;
    portal.send_codes(1).await;
    portal.wait_for_results("deferred", 1).await;
    portal.expect_problem(None).await;
    portal.send_codes(1).await;

    portal.advance(60);
    portal.wait_for_status(503).await;
    portal.request_code().await.problem(503, "mail-outage");
    portal.expect_problem(Some("refused")).await;

    mail.start_again().await;
    portal.advance(15);
    portal.wait_for_status(200).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn instance_without_a_connection_admits_services_while_another_delivers() {
    let (mut first, _mail, redis) = start().await;
    let mut second = first.start_another(&redis, "smtp://127.0.0.1:1");
    second.expect_problem(Some("refused")).await;

    first.advance(60);
    second.advance(60);
    second.wait_for_status(503).await;

    // Send two codes, because the second instance may take one of them before it pauses.
    first.send_codes(2).await;
    second.wait_for_status(200).await;
    second.expect_problem(Some("refused")).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn code_of_a_service_that_expires_in_the_store_is_counted() {
    let (mut portal, mut mail, _redis) = start().await;
    mail.stop().await;
    portal.send_codes(1).await;
    portal.process.kill();

    portal.advance(600);
    mail.start_again().await;
    portal.process.start_again();

    portal.wait_for_results("expired", 1).await;
}

mod slow {
    use super::*;

    /// Takes a minute, because SMTP timeouts run in real time.
    #[tokio::test(flavor = "multi_thread")]
    async fn services_recover_although_six_connections_hang_at_the_final_dot() {
        let (mut portal, mail, _redis) = start().await;
        mail.set_behavior(SmtpBehavior::HangsAt(".\r\n"));
        portal.send_codes(7).await;
        mail.wait_for(7).await;
        portal.expect_problem(None).await;

        mail.set_behavior(SmtpBehavior::Accepts);
        let mut last_customer = mail.inbox("customer@home7.example");
        portal.advance(60);
        portal.expect_problem(Some("services' codes wait a minute")).await;
        portal.send_codes(1).await;

        last_customer.next_code().await;
        portal.wait_for_results("deferred", 6).await;
        portal.advance(1);
        portal.wait_for_results("delivered", 1 + 8).await;
        portal.expect_problem(None).await;
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn uuid_leads_to_the_delivery_status_and_to_the_log_lines_of_a_customer() {
    const CUSTOMER: &str = "customer@home.example";
    let refusal = |code, text| SmtpBehavior::Refuses { to: CUSTOMER, at: SmtpStage::Recipient, reply: (code, text) };
    let (mut instance, mail, _redis) = start().await;

    for (behavior, expected, message) in [
        (SmtpBehavior::Accepts, json!({ "delivery": "sent" }), "email delivered"),
        (refusal(550, "5.1.1 No such user"), json!({ "delivery": "rejected", "smtpStatus": 550 }), "email rejected"),
        (refusal(450, "4.2.0 Greylisted"), json!({ "delivery": "queued", "smtpStatus": 450 }), "email not accepted"),
    ] {
        mail.set_behavior(behavior);
        instance.advance(30);
        let response = instance.shop.post("/email-code", json!({ "email": CUSTOMER })).await;
        let uuid = response.expect(200)["uuid"].as_str().expect("a uuid").to_owned();

        let line = instance.process.wait_for_line(message);
        assert!(line.contains(&uuid) && line.contains(response.header("x-request-id").expect("an id")), "{line}");
        let route = format!("/email-code/{uuid}");
        let mut status =
            async || instance.shop.call_with_headers(Method::GET, &route, Value::Null, &[]).await.expect(200);
        until("the status is recorded", async || status().await == expected).await;
    }

    let (user, phone) = begin_totp(&mut instance.shop, json!({})).await;
    for (code, problem) in [(phone.wrong_code_at(instance.now), "wrong"), ("12345".to_owned(), "not-a-code")] {
        instance.shop.post(&validate_path(&user), json!({ "code": code })).await;
        assert!(instance.process.wait_for_line(&format!(r#""problem":"{problem}""#)).contains(&user));
    }
}
