//! `postern api-keys`: lists, suspends and deletes API keys without printing secrets.

use reqwest::Method;
use serde_json::json;
use testkit::browser::Browser;
use testkit::commands::{ADA, Postern};

/// Lists, suspends and deletes one API key.
fn exercise_commands(postern: &Postern, key: &str, secret: &str) {
    let list = postern.api_keys_json(&["list"]);
    assert_eq!((&list[0]["key"], &list[0]["address"], &list[0]["state"]), (&json!(key), &json!(ADA), &json!("active")));
    assert_eq!((&list[0]["totp"], &list[0]["webauthn"], &list[0]["failures"]), (&json!(0), &json!(0), &json!(0)));
    assert!(list[0]["activated_at"].is_string() && list[0]["last_used_at"].is_string(), "{list}");
    let table = postern.api_keys(&["list"]).expect("a list");
    assert!(table.starts_with("KEY ") && table.contains(key) && table.contains(ADA), "{table}");
    assert!(!table.contains(secret) && !list.to_string().contains(secret));

    postern.api_keys(&["allow-email", key, "--name", "Shop", "--per-day", "500"]).expect("the command succeeds");
    assert_eq!(
        postern.api_keys_json(&["list"])[0]["email_permission"],
        json!({ "service": "Shop", "per_day": 500, "returns_codes": false })
    );
    postern.api_keys(&["allow-email", key, "--per-day", "0"]).expect("turning off needs no name");

    assert_eq!(postern.api_keys_json(&["resume", key]), json!({ "done": true }), "resuming is idempotent");
    assert_eq!(postern.api_keys(&["suspend", &key.to_uppercase()]).expect("the command succeeds"), "Done.\n");
    assert_eq!(postern.api_keys_json(&["list"])[0]["state"], "suspended");
    assert_eq!(postern.api_keys_json(&["suspend", key]), json!({ "done": true }), "suspending is idempotent");
    postern.api_keys(&["resume", key]).expect("the command succeeds");

    let error = postern.api_keys(&["delete", key]).expect_err("confirmation needs a terminal");
    assert!(error.contains("--yes"), "{error}");
    assert_eq!(postern.api_keys_json(&["list"])[0]["state"], "active");
    assert_eq!(postern.api_keys_json(&["delete", key, "--yes"]), json!({ "done": true }));
    assert_eq!(postern.api_keys_json(&["list"]), json!([]));
    for args in [&["suspend", key][..], &["delete", key, "--yes"]] {
        let error = postern.api_keys(args).expect_err("already deleted");
        assert!(error.contains("no such API key"), "{error}");
    }
    let error = postern.api_keys(&["delete", key, "--yes", "--json"]).expect_err("already deleted");
    assert!(error.contains(r#"{"error":"there is no such API key"}"#), "{error}");
    assert_eq!(postern.json(&["list"]), json!([]), "API keys are not accounts");
}

/// Imports a user, and checks that the same import runs a second time only with `--again`.
fn repeat_import(postern: &Postern, key: &str, secret: &str) {
    let user = json!({ "totp": { "uuid": "1".repeat(32), "secret": "JBSWY3DPEHPK3PXP" } }).to_string();
    for (file, text) in [("secret", secret), ("users", &user)] {
        std::fs::write(postern.process.data_dir().join(file), text).expect("a file");
    }
    let import = |flags: &[&str]| {
        postern.api_keys(&[&["import", "--api-key", key, "--secret-file", "secret", "users"], flags].concat())
    };
    import(&[]).expect("the first import succeeds");

    let error = import(&[]).expect_err("the import has finished");
    assert!(error.trim_end().ends_with("add --again"), "{error}");
    assert!(import(&["--again"]).expect("the command succeeds").contains("Existed already"));
}

#[tokio::test]
async fn finished_import_is_repeated_only_with_again() {
    let (postern, key, secret) = Postern::embedded().await.with_api_key().await;
    repeat_import(&postern.running(), &key, &secret);
}

#[tokio::test]
async fn raising_the_limit_of_email_codes_withdraws_nothing_and_prints_the_permission() {
    let (postern, key, _) = Postern::embedded().await.with_api_key().await;
    let allow =
        |more: &[&str]| postern.api_keys(&[&["allow-email", &key, "--name", "Shop"], more].concat()).expect("done");
    let returns_codes = || postern.api_keys_json(&["list"])[0]["email_permission"]["returns_codes"] == true;
    allow(&["--per-day", "500", "--return-codes"]);

    let printed = allow(&["--per-day", "1000"]);
    assert!(returns_codes());
    assert!(printed.contains("1000 email codes a day as Shop") && printed.contains("may also fetch"), "{printed}");

    let printed = allow(&["--per-day", "1000", "--no-return-codes"]);
    assert!(!returns_codes() && printed.contains("may not fetch"), "{printed}");
}

#[tokio::test]
async fn api_key_commands_work_with_a_running_portal_on_the_embedded_store() {
    let (postern, key, secret) = Postern::embedded().await.with_api_key().await;
    exercise_commands(&postern.running(), &key, &secret);
}

#[tokio::test]
async fn api_key_commands_work_on_the_embedded_store_while_no_portal_runs() {
    let (postern, key, secret) = Postern::embedded().await.with_api_key().await;
    exercise_commands(&postern, &key, &secret);
}

#[tokio::test]
async fn suspended_key_fails_authentication_and_is_rotated_with_its_users() {
    let (postern, key, secret) = Postern::embedded().await.with_api_key().await;
    assert!(postern.accepts_credentials(&key, &secret).await);
    postern.api_keys(&["suspend", &key]).expect("the command succeeds");
    assert!(!postern.accepts_credentials(&key, &secret).await);

    let new = postern.api_keys_json(&["create", ADA]);
    let member = |name: &str| new[name].as_str().expect(name);
    for (file, text) in [("old-secret", secret.as_str()), ("new-secret", member("secret"))] {
        std::fs::write(postern.process.data_dir().join(file), text).expect("a file");
    }
    let rotation = postern.api_keys_json(&["rotate", &key, "old-secret", member("key"), "new-secret"]);
    assert_eq!((&rotation["moved"], &rotation["left"]), (&json!(1), &json!(0)));
    assert_eq!(rotation["review"]["methods"].as_array().map(Vec::len), Some(1), "{rotation}");
    assert_eq!(postern.api_keys_json(&["list"])[0]["state"], "rotated");

    let text = postern.api_keys(&["rotate", &key, "old-secret", member("key"), "new-secret"]).expect("a repeat");
    assert!(text.contains("Back up now. Keep the old secret"), "{text}");
}

#[tokio::test]
async fn created_keys_authenticate_without_activation_or_email_rate_limit() {
    let mut postern = Postern::embedded().await.running();
    let text = postern.api_keys(&["create", ADA]).expect("the command succeeds");
    let value = |label: &str| text.lines().find_map(|line| line.strip_prefix(label)).expect(label).trim();
    let json = postern.api_keys_json(&["create", ADA]);
    let member = |name: &str| json[name].as_str().expect(name);

    let list = postern.api_keys_json(&["list"]);
    assert_eq!((&list[1]["address"], &list[1]["state"]), (&json!(ADA), &json!("active")));

    let log = postern.process.stop().join("\n");
    for (key, secret) in [(value("API key:"), value("API secret:")), (member("key"), member("secret"))] {
        assert!(postern.accepts_credentials(key, secret).await);
        assert!(!log.contains(key) && !log.contains(secret), "{log}");
    }
}

#[tokio::test]
async fn demo_with_redirected_output_prints_emails_of_the_mfa_api_but_no_invitation() {
    let mut postern = Postern::without_store();
    let stderr = tempfile::NamedTempFile::new().expect("a file");
    postern.process.start_with_stderr(stderr.path());
    let created = postern.api_keys_json(&["create", "ops@shop.example"]);
    let member = |name: &str| created[name].as_str().expect(name);
    let mut service = Browser::api_client(postern.process.address, &postern.process.origin());

    for (route, email) in [("api-key", "dev@shop.example"), ("email-code", "zoe@home.example")] {
        let request = service.request(Method::POST, &format!("/api/v1/mfa/{route}")).json(&json!({ "email": email }));
        let request = request.header("x-mfa-apikey", member("key")).header("x-mfa-apisecret", member("secret"));
        assert!(service.send(request).await.status < 300, "{route}");
        postern.process.wait_for_line("email delivered");
    }
    postern.accounts(&["invite", ADA]).expect("the command succeeds");
    postern.process.wait_for_line("email delivered");

    let printed = std::fs::read_to_string(stderr.path()).expect("a readable file");
    let recipients: Vec<_> = printed.lines().filter_map(|line| line.strip_prefix("--- Demo email to ")).collect();
    assert_eq!(recipients, ["dev@shop.example ---", "zoe@home.example ---"]);
}

mod slow {
    use postern_core::port::Clock as _;
    use postern_platform::SystemClock;
    use testkit::mfa_api::{begin_totp, validate_path};
    use testkit::service::Service;

    use super::*;
    use crate::cli::backup::restore;
    use crate::cli::backup_directory::{start_and_await_backup, with_directory};

    #[tokio::test]
    async fn users_who_enrolled_after_the_backup_are_counted_after_a_restore() {
        let (postern, dir) = with_directory(Postern::embedded().await).await;
        let (mut postern, key, secret) = postern.with_api_key().await;
        start_and_await_backup(&mut postern);
        let http = Browser::api_client(postern.process.address, &postern.process.origin());
        let mut service = Service { key, secret, ..Service::without_key(&http) };
        let (user, phone) = begin_totp(&mut service, json!({ "label": "Byron" })).await;
        let code = phone.code_at(SystemClock.now().unix_secs());
        service.post(&validate_path(&user), json!({ "code": code })).await.expect(200);
        begin_totp(&mut service, json!({ "label": "Never confirmed" })).await;
        postern.process.stop();

        let new = Postern::without_store();
        let (status, output) = restore(&new, dir.path(), &[]);

        assert_eq!(status, 0, "{output}");
        let listed = &new.api_keys_json(&["list"])[0];
        assert_eq!((&listed["totp"], &listed["webauthn"]), (&json!(1), &json!(0)));
    }

    #[tokio::test]
    async fn api_key_commands_work_with_a_running_portal_on_redis() {
        let (postern, key, secret) = Postern::redis().with_api_key().await;
        exercise_commands(&postern.running(), &key, &secret);
    }

    #[tokio::test]
    async fn finished_import_is_repeated_only_with_again_on_redis() {
        let (postern, key, secret) = Postern::redis().with_api_key().await;
        repeat_import(&postern, &key, &secret);
    }

    #[tokio::test]
    async fn api_key_commands_work_on_redis_while_no_portal_runs() {
        let (postern, key, secret) = Postern::redis().with_api_key().await;
        exercise_commands(&postern, &key, &secret);
    }
}

#[tokio::test]
async fn import_reads_an_array_and_a_secret_that_powershell_has_saved() {
    let (postern, key, secret) = Postern::embedded().await.with_api_key().await;
    let users = json!([{ "totp": { "uuid": "1".repeat(32), "secret": "JBSWY3DPEHPK3PXP" } }]);
    for (file, text) in [("secret", secret), ("users", users.to_string())] {
        let utf16: Vec<u8> = format!("\u{feff}{text}\r\n").encode_utf16().flat_map(u16::to_le_bytes).collect();
        std::fs::write(postern.process.data_dir().join(file), utf16).expect("a file");
    }

    let arguments = ["api-keys", "import", "--api-key", &key, "--secret-file", "secret", "users"];
    let output = postern.process.command(&arguments).output().expect("the binary is built");

    assert!(output.status.success() && String::from_utf8_lossy(&output.stdout).contains("1 with TOTP"), "{output:?}");

    std::fs::write(postern.process.data_dir().join("users"), "").expect("a file");
    let output = postern.process.command(&arguments).output().expect("the binary is built");
    assert!(!output.status.success() && String::from_utf8_lossy(&output.stderr).contains("empty"), "{output:?}");
}

#[tokio::test]
async fn import_that_leaves_a_user_out_names_the_user_and_fails_like_its_dry_run() {
    let (postern, key, secret) = Postern::embedded().await.with_api_key().await;
    let uuid = "0f8b6c1e-5d0a-4b7e-9f3c-2a6d8e4b1c70";
    let users = [
        json!({ "totp": { "uuid": uuid, "secret": "JBSWY3DPEHPK3PXP", "step": 60 } }),
        json!({ "totp": "JBSWY3DPEHPK3PXP" }),
        json!({ "totp": { "uuid": "1".repeat(32), "secret": "JBSWY3DPEHPK3PXP" } }),
    ];
    for (file, text) in [("secret", secret), ("users", users.map(|user| user.to_string()).join("\n"))] {
        std::fs::write(postern.process.data_dir().join(file), text).expect("a file");
    }

    for flags in [&["--dry-run"][..], &[]] {
        let mut command =
            postern.process.command(&["api-keys", "import", "--api-key", &key, "--secret-file", "secret", "users"]);
        let output = command.args(flags).output().expect("the binary is built");

        let report = String::from_utf8_lossy(&output.stdout);
        assert!(!output.status.success() && report.contains(uuid) && report.contains("`step`"), "{output:?}");
        assert!(report.contains("1 with TOTP") && !report.contains("JBSW"), "{report}");
    }
}
