//! No response tells a stranger whether an account exists, or what state it is in.

use postern_core::model::Language;
use postern_testing::radius::{MESSAGE_AUTHENTICATOR, Message, STATE};
use serde_json::json;

use super::setup::Outcome::{self, Accept, Reject};
use super::setup::{Client, FREE_ATTEMPTS, STEP, refusals, ssh_and_ada};
use crate::harness::accounts::{BOB, report_latest, with_key};
use crate::harness::{ADA, ResultExt, TestApp};

const CAROL: &str = "carol@example.org";

/// Zeroes the attributes that differ between any two responses, without changing their length.
fn without_random_parts(mut response: Message) -> Message {
    for (kind, value) in &mut response.attributes {
        if [MESSAGE_AUTHENTICATOR, STATE].contains(kind) {
            value.fill(0);
        }
    }
    Message { identifier: 0, authenticator: [0; 16], ..response }
}

/// Returns three responses: to a request with the code, to a request with an empty password, and to the code sent in
/// answer to the resulting challenge.
async fn responses(client: &Client, name: &str, code: &str) -> [Message; 3] {
    let direct = client.exchange(&client.request(name, code).signed(&client.secret)).await.expect("a response");
    let challenge = client.challenge(name).await;
    let answer = client.answer(&challenge, name, code).signed(&client.secret);
    let last = client.exchange(&answer).await.expect("a response");
    [direct, challenge, last].map(without_random_parts)
}

async fn assert_treated_as_a_wrong_code(client: &Client, name: &str, code: &str) {
    let (ssh, _, phone) = ssh_and_ada().await;
    let expected = responses(&ssh, ADA, &phone.wrong_code(ssh.app.now())).await;
    assert_eq!(Outcome::of(expected.first()), Reject);
    assert_eq!(responses(client, name, code).await, expected, "{name}");
}

#[tokio::test]
async fn unknown_name_looks_like_a_wrong_code() {
    let (ssh, _, phone) = ssh_and_ada().await;
    for name in ["nobody", BOB, "", "not a name!"] {
        assert_treated_as_a_wrong_code(&ssh, name, &phone.code(ssh.app.now())).await;
    }
}

#[tokio::test]
async fn excluded_account_looks_like_a_wrong_code_and_keeps_its_code() {
    let (ssh, ada, phone) = ssh_and_ada().await;
    let vpn = Client::add(&ssh.app, "VPN", "192.0.2.2", json!({ "who": ["@elsewhere.test"] })).await;
    assert_treated_as_a_wrong_code(&vpn, ADA, &phone.code(ssh.app.now())).await;
    assert_eq!(refusals(&ada).await, ["not_allowed"]);
    assert_eq!(ssh.log_in_with(&phone).await, Accept);
}

#[tokio::test]
async fn disabled_account_looks_like_a_wrong_code_until_it_is_enabled() {
    let (ssh, _, phone) = ssh_and_ada().await;
    ssh.app.portal.admin.accounts().disable(&ADA).await.done();
    assert_treated_as_a_wrong_code(&ssh, ADA, &phone.code(ssh.app.now())).await;
    assert_eq!(ssh.errors().await, ["disabled"]);
    ssh.app.portal.admin.accounts().enable(&ADA).await.done();
    assert_eq!(ssh.log_in_with(&phone).await, Accept);
}

#[tokio::test]
async fn invited_account_looks_like_a_wrong_code() {
    let ssh = Client::ssh(&TestApp::open().await).await;

    ssh.app
        .portal
        .admin
        .invitations()
        .import(&format!("address\n{CAROL}\n"), &[], Language::English, None)
        .await
        .done();

    assert_treated_as_a_wrong_code(&ssh, CAROL, "123456").await;
    assert_eq!(ssh.errors().await, ["no_authenticator"]);
}

#[tokio::test]
async fn account_with_only_a_security_key_looks_like_a_wrong_code() {
    let ssh = Client::ssh(&TestApp::open().await).await;
    let (ada, _) = with_key(&ssh.app).await;
    assert_treated_as_a_wrong_code(&ssh, ADA, "123456").await;
    assert_eq!(refusals(&ada).await, ["no_authenticator"]);
}

#[tokio::test]
async fn suspended_factor_looks_like_a_wrong_code() {
    let (ssh, _, phone) = ssh_and_ada().await;
    assert_eq!(ssh.log_in_with(&phone).await, Accept);
    report_latest(&ssh.app).await;
    ssh.app.advance(STEP);
    assert_treated_as_a_wrong_code(&ssh, ADA, &phone.code(ssh.app.now())).await;
}

#[tokio::test]
async fn former_address_looks_like_a_wrong_code() {
    let (ssh, ada, phone) = ssh_and_ada().await;
    ada.change_address(CAROL).await;
    let code = phone.code(ssh.app.now());
    assert_treated_as_a_wrong_code(&ssh, ADA, &code).await;
    assert_eq!(ssh.log_in(CAROL, &code).await, Accept);
}

#[tokio::test]
async fn back_off_looks_like_a_wrong_code() {
    let (ssh, _, phone) = ssh_and_ada().await;
    ssh.guess(&phone, FREE_ATTEMPTS).await;
    assert_treated_as_a_wrong_code(&ssh, ADA, &phone.code(ssh.app.now())).await;
}
