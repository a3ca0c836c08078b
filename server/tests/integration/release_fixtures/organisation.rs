//! Checks what the fixture `0.6.0-upgraded` contains besides accounts with factors. Its records lack the fields that
//! were added after 0.1.0. The part of each address before the `@` says what the account is for.
//!
//! The fixture has this history:
//!
//! 1. Version 0.1.0 created accounts, groups, a role, hardware tokens, applications, invitations, API keys and a vault.
//! 2. One account was disabled and another deleted. One passkey was removed and another reported. An invitation was
//!    revoked, an application removed, an API key disabled, and a factor throttled.
//! 3. A day later, `postern upgrade` of 0.2.0 converted the store.
//! 4. `postern upgrade` of 0.4.0 brought the store to version 9, and `postern upgrade` of 0.6.0 brought it to
//!    version 11. No portal has served it since.

use reqwest::Method;
use serde::Deserialize;
use serde_json::{Value, json};
use testkit::Phone;

use super::{Installation, Key, text};

#[derive(Deserialize)]
pub(super) struct Organisation {
    admin_token: String,
    deleted_user_name: String,
    removed_passkey: Key,
    suspended_passkey: Key,
    /// The path and query of an unused "This wasn't me" link.
    report_link: String,
    api_keys: ApiKeys,
    api_user: ApiUser,
    /// The number of events before the conversion.
    audit_events: usize,
}

#[derive(Deserialize)]
struct ApiKeys {
    working: ApiKey,
    disabled: ApiKey,
    suspended: ApiKey,
}

#[derive(Deserialize)]
struct ApiKey {
    key: String,
    secret: String,
}

#[derive(Deserialize)]
struct ApiUser {
    id: String,
    uri: String,
}

impl Organisation {
    /// Checks that a running portal matches the fixture's history, which is described at the top of this file.
    pub(super) async fn verify(&self, portal: &Installation, now: u64) {
        self.verify_audit_log(portal);
        self.verify_accounts(portal).await;
        self.verify_revocations(portal).await;
        self.verify_api_keys_and_vault(portal, now).await;
        verify_invitations(portal).await;
    }

    fn verify_audit_log(&self, portal: &Installation) {
        let events = audit_events(portal);
        let upgrade = events.iter().find(|event| event["action"] == "store.upgraded").expect("an event");
        assert_eq!(upgrade["detail"], "from 0.1.0, whose audit log was intact");
        let old: Vec<_> = events.iter().filter(|event| text(&event["time"]).starts_with("2027-01-15")).collect();
        // One of the fixture's events is ten days older than the others, so the filter misses it.
        assert!(old.len() >= self.audit_events - 1, "{} events", old.len());
        assert!(old.iter().any(|event| event["action"] == "account.deleted" && event["subject"] == "deleted"));
    }

    async fn verify_accounts(&self, portal: &Installation) {
        let grace = show(portal, "totp");
        assert_eq!(grace["display_name"], "Grace Hopper");
        assert_eq!(grace["groups"], json!(["finance", "staff"]));
        assert_eq!(grace["app_passwords"], 1);
        assert_eq!(show(portal, "married")["former_addresses"], json!(["maiden@example.org"]));
        assert_eq!(show(portal, "married")["user_name"], "maiden");
        assert_eq!(show(portal, "email-code")["unconfirmed_tokens"], json!(["TK3"]));
        assert!(list(&show(portal, "locked")["activity"]).iter().any(|event| event["what"] == "WrongAnswers"));
        let tokens = portal.run_json(&["hardware-tokens", "list"]);
        let confirmed: Vec<_> = list(&tokens).iter().map(|token| token["confirmed"] == true).collect();
        assert_eq!(confirmed, [true, true, false, false]);

        let admin = show(portal, "admin");
        assert_eq!(admin["role"], "administrator");
        assert!(list(&admin["factors"]).iter().any(|factor| factor["confirmed_for_role"] == true));
        let mut browser = portal.browser();
        let request = browser.request(Method::GET, "/api/v1/admin/accounts").bearer_auth(&self.admin_token);
        assert_eq!(browser.send(request).await.status, 200);
        assert!(browser.open(&self.report_link).await.has_form("/forms/not-me"));
    }

    async fn verify_revocations(&self, portal: &Installation) {
        assert!(show(portal, "disabled")["disabled_at"].is_string());
        assert!(!succeeds(portal, &["accounts", "show", "deleted@example.org"]));
        for reserved in ["deleted@example.org", "maiden@example.org"] {
            assert!(!succeeds(portal, &["accounts", "set-address", "hotp@example.org", reserved]), "{reserved}");
        }
        let people = format!("address,username\nsuccessor@example.org,{}\n", self.deleted_user_name);
        std::fs::write(portal.process.data_dir().join("people.csv"), people).expect("a writable directory");
        assert!(!succeeds(portal, &["accounts", "invite", "--file", "people.csv"]), "the user name is retired");

        assert!(list(&show(portal, "reported")["factors"]).iter().any(|factor| factor["suspended"] == true));
        for key in [&self.removed_passkey, &self.suspended_passkey] {
            let mut browser = portal.browser();
            let assertion = key.sign(&browser.api_post("/passkeys/authentication", json!({})).await);
            browser.api(Method::PUT, "/passkeys/authentication", assertion).await;
            assert_ne!(browser.get("/account").await.status, 200, "key {}", key.seed);
        }
        let applications = portal.run_json(&["apps", "list"]);
        let names: Vec<_> = list(&applications).iter().map(|application| text(&application["name"])).collect();
        assert_eq!(names, ["Intranet", "Wiki"]);
    }

    async fn verify_api_keys_and_vault(&self, portal: &Installation, now: u64) {
        let ApiKeys { working, disabled, suspended } = &self.api_keys;
        let path = format!("/api/v1/mfa/totp/{}/validate", self.api_user.id);
        let code = json!({ "code": Phone::scan(&self.api_user.uri).code_at(now) });
        let mut client = portal.browser();
        for (ApiKey { key, secret }, status) in [(working, 200), (disabled, 401), (suspended, 401)] {
            let request = client.request(Method::POST, &path).json(&code);
            let response = client.send(request.header("x-mfa-apikey", key).header("x-mfa-apisecret", secret)).await;
            assert_eq!(response.status, status, "{key}: {}", response.body);
        }
        let request = client.request(Method::GET, "/api/v1/vault/totps").header("x-user-hash", "fixture");
        assert_eq!(client.send(request).await.expect(200)["totps"][0]["enc_secret"], "ciphertext");
    }
}

async fn verify_invitations(portal: &Installation) {
    assert!(!succeeds(portal, &["accounts", "show", "revoked@example.org"]));
    assert_eq!(show(portal, "expired")["groups"], json!(["staff"]));
    for (address, signs_in) in [("invited@example.org", true), ("expired@example.org", false)] {
        let mut browser = portal.browser();
        portal.pass_email_step(&mut browser, address).await;
        assert_eq!(browser.get("/account").await.status == 200, signs_in, "{address}");
    }
    let ida = show(portal, "invited");
    assert_eq!(ida["user_name"], "ida");
    assert_eq!(ida["display_name"], "Ida Invited");
    assert_eq!(ida["groups"], json!(["staff"]));
}

fn audit_events(portal: &Installation) -> Vec<Value> {
    let lines = String::from_utf8(portal.run(&["audit", "export"])).expect("UTF-8");
    lines.lines().map(|line| serde_json::from_str(line).expect("JSON")).collect()
}

fn show(portal: &Installation, local_part: &str) -> Value {
    portal.run_json(&["accounts", "show", &format!("{local_part}@example.org")])
}

fn succeeds(portal: &Installation, args: &[&str]) -> bool {
    portal.process.command(args).output().expect("the binary is built").status.success()
}

fn list(value: &Value) -> &[Value] {
    value.as_array().expect("an array")
}
