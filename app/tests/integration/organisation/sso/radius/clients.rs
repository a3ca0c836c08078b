//! Which clients are answered: source addresses, secrets and the Message-Authenticator.

use std::time::Duration;

use postern_applications::InvalidField;
use postern_management::ManagementRefusal;
use postern_testing::radius::{
    ACCOUNTING_RESPONSE, DISCONNECT_REQUEST, MESSAGE_AUTHENTICATOR, Message, PROXY_STATE, STATUS_SERVER, USER_NAME,
};
use serde_json::json;

use super::setup::Outcome::{Accept, Challenge, Reject, Silence};
use super::setup::{Client, FREE_ATTEMPTS, STEP, refusals, register, ssh_and_ada};
use crate::harness::{ADA, ResultExt, TestApp};

#[tokio::test]
async fn unknown_source_gets_no_response() {
    let (ssh, _, phone) = ssh_and_ada().await;
    assert_eq!(ssh.with_ip("192.0.2.99").log_in_with(&phone).await, Silence);
    assert_eq!(ssh.with_ip("::ffff:192.0.2.1").log_in_with(&phone).await, Accept);
}

#[tokio::test]
async fn removed_application_gets_no_response_from_any_instance() {
    let (ssh, _, phone) = ssh_and_ada().await;
    let other = ssh.via(&ssh.app.second_instance().await);
    assert_eq!(other.status().await, Accept);
    ssh.app.portal.organisation.management.applications().remove("SSH").await.done();
    assert_eq!(ssh.log_in_with(&phone).await, Silence);
    ssh.app.advance(STEP);
    assert_eq!(other.log_in_with(&phone).await, Silence);
}

#[tokio::test]
async fn narrowest_range_decides_and_only_its_secret_works() {
    let app = TestApp::open().await;
    let wide = Client::add(&app, "Wide", "10.9.9.9", json!({ "radius_clients": ["10.0.0.0/8", "fd00::/8"] })).await;
    let host = Client::add(&app, "Host", "10.1.2.3", json!({})).await;
    let middle = Client::add(&app, "Middle", "10.1.9.9", json!({ "radius_clients": ["10.1.0.0/16"] })).await;

    for client in [&wide, &wide.with_ip("fd00::1"), &host, &middle] {
        assert_eq!(client.status().await, Accept, "{}", client.source);
    }

    for client in [wide.with_ip("10.1.9.9"), wide.with_ip("10.1.2.3"), middle.with_ip("10.1.2.3")] {
        assert_eq!(client.status().await, Silence, "{}", client.source);
    }
}

#[tokio::test]
async fn range_of_another_application_is_refused() {
    let app = TestApp::open().await;
    Client::ssh(&app).await;
    let refusal = register(&app, "VPN", json!({ "radius_clients": ["192.0.2.1/32"] })).await.refusal();
    assert_eq!(
        refusal,
        ManagementRefusal::RadiusClientTaken { client: "192.0.2.1/32".to_owned(), name: "SSH".to_owned() }
    );
}

#[tokio::test]
async fn application_that_lists_a_client_twice_is_answered() {
    let settings = json!({ "radius_clients": ["192.0.2.1", "192.0.2.7", "192.0.2.1/32"] });
    let ssh = Client::add(&TestApp::open().await, "SSH", "192.0.2.1", settings).await;
    assert_eq!(ssh.status().await, Accept);
}

#[tokio::test]
async fn only_level_2_is_possible() {
    let app = TestApp::open().await;
    let at_level = |level: u8| register(&app, "SSH", json!({ "radius_clients": ["192.0.2.1"], "level": level }));

    for level in [1, 3] {
        assert_eq!(at_level(level).await.refusal(), ManagementRefusal::InvalidApplication(InvalidField::RadiusLevel));
    }

    at_level(2).await.done();
    let raise = serde_json::from_value(json!({ "level": 3 })).expect("settings");
    let refusal = app.portal.organisation.management.applications().change("SSH", &raise).await.refusal();
    assert_eq!(refusal, ManagementRefusal::InvalidApplication(InvalidField::RadiusLevel));
}

#[tokio::test]
async fn message_authenticator_is_required_by_default() {
    let (ssh, _, phone) = ssh_and_ada().await;
    let request = ssh.right_request(&phone);
    assert_eq!(ssh.send_unsigned(&request).await, Silence);
    assert_eq!(ssh.errors().await, ["missing_message_authenticator"]);
    assert_eq!(ssh.send(&request).await, Accept);
}

#[tokio::test]
async fn exception_holds_for_its_application_only_and_not_for_proxy_state_or_status() {
    let (ssh, _, phone) = ssh_and_ada().await;
    let legacy = Client::legacy(&ssh.app).await;
    assert_eq!(ssh.send_unsigned(&ssh.right_request(&phone)).await, Silence);
    assert_eq!(legacy.send_unsigned(&legacy.right_request(&phone).with(PROXY_STATE, "collision")).await, Silence);
    assert_eq!(legacy.send_unsigned(&legacy.empty_request(STATUS_SERVER)).await, Silence);
    assert_eq!(legacy.errors().await, ["unsigned_request"]);
    assert_eq!(legacy.send_unsigned(&legacy.right_request(&phone)).await, Accept);
}

#[tokio::test]
async fn invalid_message_authenticator_gets_no_response_despite_the_exception() {
    let (ssh, _, phone) = ssh_and_ada().await;

    for client in [Client::legacy(&ssh.app).await, ssh] {
        let request = || client.right_request(&phone);

        for invalid in [
            request().signed("another secret"),
            request().signed(&client.secret).with(200, "added later"),
            request().with(MESSAGE_AUTHENTICATOR, ""),
            request().with(MESSAGE_AUTHENTICATOR, [0; 16]),
        ] {
            assert_eq!(client.send_unsigned(&invalid).await, Silence);
        }

        assert_eq!(client.errors().await, ["wrong_secret"]);
    }
}

#[tokio::test]
async fn unsigned_request_with_a_wrong_secret_is_not_counted() {
    let (ssh, ada, phone) = ssh_and_ada().await;
    let legacy = Client::legacy(&ssh.app).await;

    for _ in 0..=FREE_ATTEMPTS {
        let request = legacy.with_secret("another secret").right_request(&phone);
        assert_eq!(legacy.send_unsigned(&request).await, Reject);
    }

    assert!(refusals(&ada).await.is_empty());
    assert_eq!(legacy.log_in_with(&phone).await, Accept);
}

#[tokio::test]
async fn proxy_states_are_returned_in_their_order() {
    let (ssh, _, phone) = ssh_and_ada().await;
    for password in [phone.code(ssh.app.now()).as_str(), "", "no code"] {
        let request = ssh.request(ADA, password).with(PROXY_STATE, "b").with(200, "x").with(PROXY_STATE, "a");
        let response = ssh.exchange(&request.signed(&ssh.secret)).await.expect("a response");
        assert_eq!(response.values(PROXY_STATE), [b"b".as_slice(), b"a".as_slice()]);
    }
}

#[tokio::test]
async fn previous_secret_works_until_it_is_removed() {
    let (ssh, _, phone) = ssh_and_ada().await;
    let admin = &ssh.app.portal.organisation.management;
    let old = Client::legacy(&ssh.app).await;
    let new =
        old.with_secret(admin.applications().replace_secret("Legacy").await.done().secret.expect("a secret").expose());

    for client in [&old, &new] {
        assert_eq!(client.status().await, Accept);
        assert_eq!(client.send_unsigned(&client.request(ADA, "")).await, Challenge);
        assert_eq!(client.send_unsigned(&client.right_request(&phone)).await, Accept);
        ssh.app.advance(STEP);
    }

    admin.applications().remove_previous_secret("Legacy").await.done();
    assert_eq!(old.log_in_with(&phone).await, Silence);
    assert_eq!(new.send_unsigned(&old.right_request(&phone)).await, Reject);
    assert_eq!(new.log_in_with(&phone).await, Accept);
}

#[tokio::test]
async fn previous_secret_ends_7_days_after_a_request_proves_the_new_one() {
    const WEEK: Duration = Duration::from_hours(7 * 24);
    let (ssh, _, phone) = ssh_and_ada().await;
    let old = Client::legacy(&ssh.app).await;
    let replaced = ssh.app.portal.organisation.management.applications().replace_secret("Legacy").await.done();
    let new = old.with_secret(replaced.secret.expect("a secret").expose());

    // A stranger could have sent this request, because it is not signed and has no code.
    assert_eq!(new.send_unsigned(&new.request(ADA, "")).await, Challenge);
    ssh.app.advance(WEEK);
    assert_eq!(old.status().await, Accept);

    assert_eq!(new.send_unsigned(&new.right_request(&phone)).await, Accept);
    ssh.app.advance(WEEK.saturating_sub(STEP));
    assert_eq!(old.status().await, Accept);
    ssh.app.advance(STEP);
    assert_eq!([old.status().await, new.status().await], [Silence, Accept]);
}

#[tokio::test]
async fn status_server_is_accepted_and_verifies_no_code() {
    let (ssh, _, phone) = ssh_and_ada().await;
    assert_eq!(ssh.send(&Message { code: STATUS_SERVER, ..ssh.right_request(&phone) }).await, Accept);
    assert_eq!(ssh.log_in_with(&phone).await, Accept);
}

#[tokio::test]
async fn unsupported_and_ambiguous_requests_get_no_response() {
    let (ssh, _, phone) = ssh_and_ada().await;
    assert_eq!(ssh.send(&Message { code: DISCONNECT_REQUEST, ..ssh.right_request(&phone) }).await, Silence);
    assert_eq!(ssh.send(&ssh.right_request(&phone).with(USER_NAME, "root")).await, Silence);
    assert_eq!(ssh.errors().await, ["malformed", "unsupported_request"]);
}

#[tokio::test]
async fn accounting_is_acknowledged_only_for_a_client_with_the_secret_and_uses_no_code() {
    let (ssh, _, phone) = ssh_and_ada().await;
    let request = ssh.right_request(&phone).with(PROXY_STATE, "hop").into_accounting(&ssh.secret);

    let calls = ssh.app.store.calls();
    let response = ssh.app.portal.organisation.radius.respond(ssh.source, &request.encode()).await.expect("a response");
    assert!(ssh.app.store.calls() - calls <= 1, "more than the catalog was read");

    let response = Message::decode(&response.datagram).expect("a packet");
    assert!(response.answers(&request, &ssh.secret));
    assert_eq!((response.code, response.attributes), (ACCOUNTING_RESPONSE, vec![(PROXY_STATE, b"hop".to_vec())]));

    assert_eq!(ssh.with_ip("192.0.2.99").send_unsigned(&request).await, Silence);
    assert_eq!(ssh.send_unsigned(&request.clone().with(PROXY_STATE, "forged")).await, Silence);
    assert_eq!(ssh.send_unsigned(&request.into_accounting("another secret")).await, Silence);
    assert_eq!(ssh.errors().await, ["wrong_secret"]);
    assert_eq!(ssh.log_in_with(&phone).await, Accept);
}
