//! If Redis loses a confirmed change to an account, a credential or an application, the portal admits nobody.

use postern_admin::checks::Check;
use postern_core::port::Clock as _;
use postern_maintenance::explain_loss;
use postern_platform::SystemClock;
use reqwest::Method;
use serde_json::{Value, json};
use testkit::Phone;
use testkit::app::{Backend, TestApp};
use testkit::browser::{Browser, TestResponse};
use testkit::commands::{ADA, Postern};
use testkit::mfa_api::{allow_email, send_email_code, service, totp_user};
use testkit::process::Process;
use testkit::radius::{Outcome, RadiusClient};
use testkit::redis::RedisServer;
use testkit::wait::{block_until, until};

/// A page, an API, forward auth and OpenID Connect.
const ENTRANCES: [&str; 4] =
    ["/sign-in", "/api/v1/session", "/api/v1/auth-request", "/.well-known/openid-configuration"];

/// A visitor with an HOTP token.
pub struct HotpUser {
    browser: Browser,
    code: String,
}

impl HotpUser {
    pub async fn enrol(process: &Process) -> Self {
        let mut browser = Browser::new(process.address, &process.origin());
        browser.api_get("/session").await.expect(200);
        let token = browser.api_post("/hotp", json!({ "digits": 8, "initial_count": 0 })).await.expect(201);
        let phone = Phone::scan(token["uri"].as_str().expect("a link"));

        let mut user = Self { browser, code: phone.hotp_code(0) };
        assert_eq!(user.verify().await.expect(200)["status"], true);
        Self { code: phone.hotp_code(1), ..user }
    }

    /// Sends the token's second code, however often it is called.
    pub async fn verify(&mut self) -> TestResponse {
        let request = self.browser.request(Method::POST, "/api/v1/hotp/verify").json(&json!({ "otp": self.code }));
        self.browser.send(request).await
    }
}

async fn status(process: &Process, path: &str) -> u16 {
    Browser::new(process.address, &process.origin()).get(path).await.status
}

fn save(postern: &Postern) {
    assert_eq!(postern.redis.as_ref().expect("a portal over Redis").cli(&["save"]), "OK");
}

fn crash(redis: &mut RedisServer) {
    redis.stop();
    redis.start_again();
}

/// Lets Redis start again from its last snapshot, and waits until the portal has reconnected.
async fn go_back(postern: &mut Postern) {
    crash(postern.redis.as_mut().expect("a portal over Redis"));
    until("the portal is ready", async || status(&postern.process, "/readyz").await == 200).await;
}

fn succeed(postern: &Postern, args: &[&str]) {
    let (status, output) = postern.run(args, &[], &[]);
    assert_eq!(status, 0, "{output}");
}

/// Starts an instance with a backup folder of its own, and waits for its first backup.
fn with_backups(mut postern: Postern) -> Postern {
    postern.process.set("POSTERN_BACKUP_DIR", "backups");
    postern.process.start_again();
    postern.process.wait_for_line("backup made");
    postern
}

async fn add_vault_entry(process: &Process) {
    let mut browser = Browser::api_client(process.address, &process.origin());
    let request = browser.request(Method::POST, "/api/v1/vault/totps").header("X-User-Hash", "a".repeat(32));
    browser.send(request.json(&json!({ "totps": [{ "enc_secret": "secret" }] }))).await.expect(200);
}

/// Returns what `doctor` says about a loss, which must be a problem.
fn loss_advice(process: &Process) -> String {
    let report = process.doctor();
    assert!(report.has_problem(Check::DataLoss), "{report:#?}");
    report.findings().iter().filter(|it| it.check == Check::DataLoss).map(|it| it.text.as_str()).collect()
}

mod slow {
    use super::*;

    #[tokio::test]
    async fn lost_use_of_a_code_closes_every_instance_until_the_loss_is_accepted() {
        let mut postern = Postern::redis().with_account().await;
        postern.process.set("POSTERN_RADIUS_ADDRESS", "127.0.0.1:0");
        let mut postern = postern.running();
        let mut add = postern.process.command(&[
            "apps",
            "add",
            "SSH",
            "--who",
            "everyone",
            "--radius-client",
            "127.0.0.1",
            "--json",
        ]);
        let application = add.output().expect("the binary is built");
        let application: Value = serde_json::from_slice(&application.stdout).expect("JSON");
        let secret = application["secret"].as_str().expect("a secret");
        let mut user = HotpUser::enrol(&postern.process).await;

        save(&postern);
        assert_eq!(user.verify().await.expect(200)["status"], true);
        go_back(&mut postern).await;
        assert_eq!(user.verify().await.status, 503, "the code must not work again");

        let mut later = Postern::without_store();
        later.process.set("POSTERN_REDIS_URL", &postern.redis.as_ref().expect("a portal over Redis").url());
        let later = later.running();
        let closed_client = RadiusClient::connect(postern.process.radius(), secret).await;
        closed_client.send(&RadiusClient::status_request()).await;
        for process in [&postern.process, &later.process] {
            for path in ENTRANCES {
                assert_eq!(status(process, path).await, 503, "{path}");
            }
            assert_eq!(status(process, "/readyz").await, 200);
            let report = process.doctor();
            assert!(report.has_problem(Check::DataLoss) && format!("{report:?}").contains("admits nobody"));
        }

        postern.accounts(&["disable", ADA]).expect("commands still work");
        succeed(&postern, &["accept-loss"]);
        for process in [&postern.process, &later.process] {
            until("the portal opens", async || status(process, "/sign-in").await == 200).await;
        }
        let client = RadiusClient::connect(postern.process.radius(), secret).await;
        assert_eq!(client.status().await, Outcome::Accept);
        closed_client.assert_no_response();
    }

    #[tokio::test]
    async fn lost_command_closes_the_portal_until_a_restore() {
        let mut postern = Postern::redis().with_account().await;
        postern.process.set("POSTERN_BACKUP_DIR", "backups");
        let mut postern = postern.running();
        postern.process.wait_for_line("backup made");
        let dir = tempfile::tempdir().expect("a directory");
        let dir = dir.path().to_str().expect("a path");
        let earlier = tempfile::tempdir().expect("a directory");
        let earlier = earlier.path().to_str().expect("a path");
        succeed(&postern, &["backup", earlier]);
        postern.process.wait_for_line("command.run");

        save(&postern);
        postern.accounts(&["disable", ADA]).expect("an account");
        postern.process.wait_for_line("account.disabled");
        succeed(&postern, &["backup", dir]);
        postern.process.wait_for_line("command.run");
        go_back(&mut postern).await;
        assert_eq!(status(&postern.process, "/sign-in").await, 503);

        postern.process.stop();
        postern.process.start_again();
        assert_eq!(status(&postern.process, "/sign-in").await, 503, "a restart is no cure");

        postern.process.stop();
        let (code, output) = postern.run(&["restore", earlier, "--replace"], &[], &[]);
        assert!(code == 1 && output.contains("this backup lacks them too"), "{output}");
        succeed(&postern, &["restore", dir, "--replace"]);
        postern.process.start_again();
        assert_eq!(status(&postern.process, "/sign-in").await, 200);
        assert_eq!(postern.json(&["list"])[0]["status"], "disabled");
    }

    #[tokio::test(flavor = "multi_thread")]
    async fn lost_change_to_an_application_or_to_a_user_of_the_mfa_api_closes_the_portal() {
        for is_application in [true, false] {
            let mut app = TestApp::open(Backend::redis()).await;
            let mut service = service(&app).await;
            assert_eq!(app.redis().cli(&["save"]), "OK");

            if is_application {
                let fields = json!({ "name": "SSH", "radius_clients": ["127.0.0.1"], "who": ["everyone"] });
                let fields = serde_json::from_value(fields).expect("settings");
                app.services().organisation.management.applications().register(&fields).await.expect("valid settings");
            } else {
                totp_user(&app, &mut service).await;
            }
            crash(app.redis());

            let mut browser = Browser::new(app.address, &app.origin);
            until("the portal is ready", async || browser.get("/readyz").await.status == 200).await;
            assert_eq!(browser.get("/sign-in").await.status, 503, "application: {is_application}");
        }
    }

    #[tokio::test(flavor = "multi_thread")]
    async fn lost_removal_of_a_user_of_the_mfa_api_closes_the_portal() {
        let mut app = TestApp::open(Backend::redis()).await;
        let mut service = service(&app).await;
        let (user, _) = totp_user(&app, &mut service).await;
        assert_eq!(app.redis().cli(&["save"]), "OK");

        service.delete(&format!("/totp/{user}")).await.expect(204);
        crash(app.redis());

        let mut browser = Browser::new(app.address, &app.origin);
        until("the portal is ready", async || browser.get("/readyz").await.status == 200).await;
        let page = browser.get("/sign-in").await;
        assert!(page.status == 503 && page.text().contains("This portal is closed"), "{page:?}");
    }

    #[tokio::test]
    async fn lost_bookkeeping_is_no_alarm() {
        let mut postern = Postern::redis().with_account().await.running();
        postern.accounts(&["disable", ADA]).expect("an account");
        save(&postern);

        succeed(&postern, &["backup", "."]);
        postern.process.wait_for_line("command.run");
        go_back(&mut postern).await;

        assert_eq!(status(&postern.process, "/sign-in").await, 200);
        assert!(!postern.process.doctor().has_problem(Check::DataLoss));
    }

    #[tokio::test(flavor = "multi_thread")]
    async fn email_code_whose_use_was_lost_does_not_work_again() {
        let mut app = TestApp::open(Backend::redis()).await;
        // The store judges a loss by the system's clock.
        app.advance(SystemClock.now().unix_secs() - app.unix_time());
        let mut service = service(&app).await;
        allow_email(&app, &service, 10).await;
        let (path, code) = send_email_code(&app, &mut service, ADA).await;
        assert_eq!(app.redis().cli(&["save"]), "OK");

        service.post(&path, code.clone()).await.expect(200);
        crash(app.redis());

        let mut browser = Browser::new(app.address, &app.origin);
        until("the portal is ready", async || browser.get("/readyz").await.status == 200).await;
        assert_eq!(browser.get("/sign-in").await.status, 200);
        service.post(&path, code).await.expect(404);
        let loss = app.services().backend.loss().await.expect("a store").expect("a verdict");
        assert!(explain_loss(&loss).contains("lacks the use of one-time codes."), "{loss:?}");
    }

    #[tokio::test]
    async fn lost_vault_entry_turns_doctor_red_and_stops_nothing() {
        for is_running in [true, false] {
            let mut postern = with_backups(Postern::redis().with_account().await);
            save(&postern);
            add_vault_entry(&postern.process).await;
            if is_running {
                go_back(&mut postern).await;
            } else {
                postern.process.stop();
                crash(postern.redis.as_mut().expect("a portal over Redis"));
                postern.process.start_again();
            }

            assert_eq!(status(&postern.process, "/sign-in").await, 200);
            let advice = loss_advice(&postern.process);
            assert!(advice.contains("lacks changes to vaults.") && !advice.contains("admits nobody"), "{advice}");
        }
    }

    #[tokio::test]
    async fn one_command_from_the_message_leads_two_instances_to_a_green_doctor() {
        for is_restored in [true, false] {
            let mut first = with_backups(Postern::redis().with_account().await);
            let mut second = Postern::without_store();
            second.process.set("POSTERN_REDIS_URL", &first.redis.as_ref().expect("a portal over Redis").url());
            let mut second = with_backups(second);
            // A snapshot with the lease of an instance would keep a restore waiting.
            first.process.stop();
            second.process.stop();
            save(&first);
            first.process.start_again();
            second.process.start_again();
            add_vault_entry(&first.process).await;
            first.accounts(&["disable", ADA]).expect("an account");
            for postern in [&mut first, &mut second] {
                postern.process.stop();
                postern.process.start_again();
            }
            go_back(&mut first).await;
            assert_eq!(status(&first.process, "/sign-in").await, 503);

            let advice = loss_advice(&second.process);
            let start = if is_restored { "restore " } else { "accept-loss" };
            let mut commands = advice.split('`').filter_map(|text| text.strip_prefix("postern "));
            let command = commands.find(|command| command.starts_with(start)).expect(&advice);
            first.process.stop();
            second.process.stop();
            succeed(&second, &command.split(' ').collect::<Vec<_>>());

            for postern in [&mut first, &mut second] {
                postern.process.start_again();
                assert_eq!(status(&postern.process, "/sign-in").await, 200);
                block_until(|| postern.run(&["restore", "--check", "backups"], &[], &[]).0 == 0);
                let report = postern.process.doctor();
                assert!(!report.has_problem(Check::DataLoss) && !report.has_problem(Check::Backup), "{report:#?}");
            }
            assert_eq!(first.json(&["list"])[0]["status"] == "disabled", is_restored);
        }
    }

    #[tokio::test]
    async fn accept_loss_waits_for_another_instance_to_close_its_file_in_a_shared_folder() {
        let mut first = with_backups(Postern::redis().with_account().await);
        let mut second = Postern::without_store();
        second.process.set("POSTERN_REDIS_URL", &first.redis.as_ref().expect("a portal over Redis").url());
        second.process.set("POSTERN_BACKUP_DIR", first.process.data_dir().join("backups").to_str().expect("a path"));
        let second = second.running();
        save(&first);
        first.accounts(&["disable", ADA]).expect("an account");
        succeed(&first, &["backup", "backups"]);
        go_back(&mut first).await;

        let (code, output) = first.run(&["accept-loss"], &[], &[]);

        assert!(code == 0 && output.contains("abandoned"), "{output}");
        assert!(!second.process.doctor().has_problem(Check::DataLoss));
    }

    #[tokio::test]
    async fn copy_that_shares_the_folder_does_not_close_a_portal_in_a_rolling_restart() {
        let first = with_backups(Postern::redis().with_account().await);
        let dir = first.process.data_dir().join("backups");
        let dir = dir.to_str().expect("a path");
        let mut copy = Postern::without_store();
        copy.process.set("POSTERN_BACKUP_DIR", dir);
        succeed(&copy, &["restore", dir]);
        copy.accounts(&["disable", ADA]).expect("an account");

        let mut second = Postern::without_store();
        second.process.set("POSTERN_REDIS_URL", &first.redis.as_ref().expect("a portal over Redis").url());
        second.process.set("POSTERN_BACKUP_DIR", dir);
        let second = second.running();

        for process in [&first.process, &second.process] {
            assert!(loss_advice(process).contains("A copy of the portal"));
            assert_eq!(status(process, "/sign-in").await, 200);
        }
    }

    #[tokio::test]
    async fn revocations_succeed_in_a_full_redis() {
        let postern = Postern::redis().with_account().await;
        let redis = postern.redis.as_ref().expect("a portal over Redis");
        succeed(&postern, &["accounts", "list"]);
        assert_eq!(redis.cli(&["config", "set", "maxmemory", "1"]), "OK");

        succeed(&postern, &["accounts", "end-sessions", ADA]);
        succeed(&postern, &["accounts", "disable", ADA]);
        assert_eq!(postern.json(&["list"])[0]["status"], "disabled");
        succeed(&postern, &["accounts", "set-end-date", ADA, "2099-01-01"]);

        let commits = || redis.cli(&["hget", "postern:{identity}:journal", "count"]);
        let before = commits();
        succeed(&postern, &["accounts", "end-sessions", ADA]);
        succeed(&postern, &["accounts", "disable", ADA]);
        succeed(&postern, &["accounts", "set-end-date", ADA, "2099-01-01"]);
        assert_eq!(commits(), before, "a revocation that changes nothing writes nothing");

        let (status, output) = postern.run(&["accounts", "enable", ADA], &[], &[]);
        assert!(status == 1 && output.contains("maxmemory"), "{output}");
    }
}
