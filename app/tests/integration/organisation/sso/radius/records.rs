//! What a RADIUS login leaves behind: log entries, but nothing that gives access to anything else (guarantee G9 in
//! `docs/security/README.md`).

use std::net::IpAddr;

use postern_admin::AuditQuery;
use postern_core::factor::totp;
use postern_core::model::{EventKind, EventSource, Network, Refusal};
use postern_identity::Settings;
use postern_testing::Log;
use postern_testing::radius::CALLING_STATION_ID;

use super::setup::Outcome::{Accept, Reject, Silence};
use super::setup::{Client, DAY, STEP, refusals, ssh_and_ada};
use crate::harness::accounts::{BOB, STEP_UP_WINDOW, with_totp};
use crate::harness::{ADA, ResultExt, TestApp};

#[tokio::test]
async fn access_review_has_the_last_login_and_who_lacks_an_authenticator() {
    let (ssh, _, phone) = ssh_and_ada().await;
    let app = &ssh.app;
    app.visitor().await.sign_in(BOB).await;
    app.advance(STEP);
    assert_eq!(ssh.log_in_with(&phone).await, Accept);
    let of_ada = format!("allowed {}", app.now().rfc3339());

    app.advance(DAY);
    ssh.guess(&phone, 1).await;
    assert_eq!(app.access_review(&["access", "last_used_at"]).await, [of_ada.as_str(), "no-authenticator null"]);
}

#[tokio::test]
async fn login_gives_no_session_and_no_proof() {
    let (ssh, ada, phone) = ssh_and_ada().await;
    let app = &ssh.app;
    app.advance(STEP_UP_WINDOW);
    let browser = app.visitor().await.begin_sign_in(ADA).await;

    assert_eq!(ssh.log_in_with(&phone).await, Accept);
    assert_eq!(ada.sessions().await, 1);
    assert!(app.portal.sign_in.pending(&browser.context).await.done().is_some());

    let refusal = ada.remove(&totp::KIND).await.refusal();
    assert!(matches!(refusal, Refusal::StepUp { .. }), "{refusal:?}");
}

#[tokio::test]
async fn only_a_right_code_keeps_an_account_from_expiring() {
    let app = TestApp::with(Settings { delete_unused_after: Some(DAY * 30), ..Settings::default() }).await;
    app.portal.upkeep.delete_unused_accounts().await.expect("a store");
    let ssh = Client::ssh(&app).await;
    let (_, phone) = with_totp(&app).await;
    let bobs_phone = app.visitor().await.sign_in(BOB).await.enrol_totp().await;

    app.advance(DAY * 29);
    ssh.guess(&phone, 10).await;
    assert_eq!(ssh.log_in(BOB, bobs_phone.code(app.now())).await, Accept);

    app.advance(DAY * 2);
    app.portal.upkeep.delete_unused_accounts().await.expect("a store");
    assert!(app.portal.admin.inspection().account(&ADA).await.is_err());
    app.portal.admin.inspection().account(&BOB).await.done();
}

#[tokio::test]
async fn activity_and_audit_log_name_the_application() {
    let (ssh, ada, phone) = ssh_and_ada().await;
    let portal = &ssh.app.portal;
    let person: IpAddr = "203.0.113.9".parse().expect("an address");
    assert_eq!(ssh.send(&ssh.right_request(&phone).with(CALLING_STATION_ID, person.to_string())).await, Accept);

    let newest = portal.accounts.activity(&ada.context).await.done().remove(0);
    assert_eq!((newest.kind, newest.factor), (EventKind::RadiusAccepted, totp::KIND));
    assert_eq!(newest.application.as_deref(), Some("SSH"));
    assert_eq!(newest.source, EventSource::from(Network::from(person)));

    let query = AuditQuery { action: Some("application.opened".to_owned()), ..AuditQuery::default() };
    let events = portal.admin.audit().events(&query, None).await.done().items;
    assert_eq!(events.iter().map(|event| event.application.as_deref()).collect::<Vec<_>>(), [Some("ssh")]);
}

#[tokio::test]
async fn flood_of_refusals_leaves_the_rest_of_the_activity() {
    let (ssh, ada, phone) = ssh_and_ada().await;
    assert_eq!(ssh.log_in_with(&phone).await, Accept);
    ssh.guess(&phone, 200).await;
    assert_eq!(refusals(&ada).await.into_iter().filter(|name| *name == "throttled").count(), 1);
    let activity = ssh.app.portal.accounts.activity(&ada.context).await.done();
    assert!(activity.iter().any(|event| event.kind == EventKind::RadiusAccepted));
}

#[tokio::test]
async fn flood_from_forged_sources_is_logged_once_and_stores_nothing() {
    let (ssh, _, phone) = ssh_and_ada().await;
    let keys = ssh.app.store.keys(ssh.app.now());
    let (log, _guard) = Log::capture();

    for host in 0..=u8::MAX {
        assert_eq!(ssh.with_ip(&format!("203.0.113.{host}")).log_in_with(&phone).await, Silence);
    }
    assert_eq!(log.text().matches("unknown_client").count(), 1);
    assert_eq!(ssh.app.store.keys(ssh.app.now()), keys);
}

#[tokio::test]
async fn logs_and_the_store_hold_no_secret_code_or_password() {
    const PASSWORD: &str = "Tr0ub4dor3";
    const WRONG_CODE: &str = "73916428";
    let (log, _guard) = Log::capture();
    let (ssh, _, phone) = ssh_and_ada().await;
    ssh.app.advance(STEP);
    let code = phone.code(ssh.app.now());
    assert_eq!(ssh.log_in(ADA, &code).await, Accept);
    for (name, password) in [(ADA, code.as_str()), (ADA, WRONG_CODE), (ADA, PASSWORD), (PASSWORD, WRONG_CODE)] {
        assert_eq!(ssh.log_in(name, password).await, Reject);
    }
    assert_eq!(ssh.send_unsigned(&ssh.request(ADA, PASSWORD)).await, Silence);

    let details = ssh.app.portal.organisation.management.applications().get("SSH").await.done();
    // Drop the timestamp at the start of each line, because its six digits of microseconds could be mistaken for a
    // code.
    let lines = log.text().lines().filter_map(|line| Some(line.split_once(' ')?.1.to_owned())).collect::<Vec<_>>();
    let text = format!("{} {}", lines.join("\n"), serde_json::json!(details));
    for result in ["accepted", "replayed_code", "wrong_code", "unknown_user", "require_message_authenticator"] {
        assert!(lines.iter().any(|line| line.contains(result)), "{result} is not logged");
    }
    for secret in [ssh.secret.as_str(), &code, WRONG_CODE, PASSWORD, ADA] {
        assert!(!text.contains(secret), "{secret} is shown");
        assert!(!ssh.app.store.contains_bytes(secret.as_bytes()), "{secret} is stored in the clear");
    }
}
