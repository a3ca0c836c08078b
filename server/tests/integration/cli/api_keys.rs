//! `postern api-keys`: lists, disables and deletes API keys without printing secrets.

use serde_json::json;
use testkit::operator::{ADA, Postern};

/// Lists, disables and deletes one API key.
fn exercise_commands(postern: &Postern, key: &str, secret: &str) {
    let list = postern.api_keys_json(&["list"]);
    assert_eq!((&list[0]["key"], &list[0]["address"], &list[0]["state"]), (&json!(key), &json!(ADA), &json!("active")));
    assert_eq!((&list[0]["totp"], &list[0]["webauthn"], &list[0]["failures"]), (&json!(0), &json!(0), &json!(0)));
    assert!(list[0]["activated_at"].is_string() && list[0]["last_used_at"].is_string(), "{list}");
    let table = postern.api_keys(&["list"]).expect("a list");
    assert!(table.starts_with("KEY ") && table.contains(key) && table.contains(ADA), "{table}");
    assert!(!table.contains(secret) && !list.to_string().contains(secret));

    assert_eq!(postern.api_keys_json(&["resume", key]), json!({ "done": true }), "resuming is idempotent");
    assert_eq!(postern.api_keys(&["disable", &key.to_uppercase()]).expect("the command succeeds"), "Done.\n");
    assert_eq!(postern.api_keys_json(&["list"])[0]["state"], "disabled");
    assert_eq!(postern.api_keys_json(&["disable", key]), json!({ "done": true }), "disabling is idempotent");
    let error = postern.api_keys(&["resume", key]).expect_err("disabling is permanent");
    assert!(error.contains("cannot be resumed"), "{error}");

    let error = postern.api_keys(&["delete", key]).expect_err("confirmation needs a terminal");
    assert!(error.contains("--yes"), "{error}");
    assert_eq!(postern.api_keys_json(&["list"])[0]["state"], "disabled");
    assert_eq!(postern.api_keys_json(&["delete", key, "--yes"]), json!({ "done": true }));
    assert_eq!(postern.api_keys_json(&["list"]), json!([]));
    for args in [&["disable", key][..], &["delete", key, "--yes"]] {
        let error = postern.api_keys(args).expect_err("already deleted");
        assert!(error.contains("there is no such API key"), "{error}");
    }
    let error = postern.api_keys(&["disable", key, "--json"]).expect_err("already deleted");
    assert!(error.contains(r#"{"error":"there is no such API key"}"#), "{error}");
    assert_eq!(postern.json(&["list"]), json!([]), "API keys are not accounts");
}

#[tokio::test]
async fn api_key_commands_work_with_a_running_portal_on_the_embedded_store() {
    let (postern, key, secret) = Postern::embedded().await.with_client().await;
    exercise_commands(&postern.running(), &key, &secret);
}

#[tokio::test]
async fn api_key_commands_work_on_the_embedded_store_while_no_portal_runs() {
    let (postern, key, secret) = Postern::embedded().await.with_client().await;
    exercise_commands(&postern, &key, &secret);
}

#[tokio::test]
async fn disabled_key_fails_authentication() {
    let (postern, key, secret) = Postern::embedded().await.with_client().await;
    assert!(postern.accepts_credentials(&key, &secret).await);
    postern.api_keys(&["disable", &key]).expect("the command succeeds");
    assert!(!postern.accepts_credentials(&key, &secret).await);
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

mod slow {
    use super::*;

    #[tokio::test]
    async fn api_key_commands_work_with_a_running_portal_on_redis() {
        let (postern, key, secret) = Postern::redis().with_client().await;
        exercise_commands(&postern.running(), &key, &secret);
    }

    #[tokio::test]
    async fn api_key_commands_work_on_redis_while_no_portal_runs() {
        let (postern, key, secret) = Postern::redis().with_client().await;
        exercise_commands(&postern, &key, &secret);
    }
}
