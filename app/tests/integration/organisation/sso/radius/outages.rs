//! Without the store there is no response, so that the client tries its next server.

use super::setup::Outcome::{Accept, Reject, Silence};
use super::setup::{FREE_ATTEMPTS, STEP, refusals, ssh_and_ada};
use crate::harness::ADA;

#[tokio::test]
async fn outage_silences_everything_and_consumes_nothing() {
    let (ssh, ada, phone) = ssh_and_ada().await;

    ssh.app.advance(STEP);
    ssh.app.store.set_down(true);
    assert_eq!(ssh.status().await, Silence);
    assert_eq!(ssh.log_in_with(&phone).await, Silence);
    assert_eq!(ssh.log_in(ADA, "").await, Silence);

    ssh.app.store.set_down(false);
    assert_eq!(ssh.log_in_with(&phone).await, Accept);
    assert!(refusals(&ada).await.is_empty());
}

#[tokio::test]
async fn outage_silences_status_and_codes_while_the_catalog_is_current() {
    let (ssh, _, phone) = ssh_and_ada().await;
    assert_eq!(ssh.status().await, Accept);
    ssh.app.store.set_down(true);
    assert_eq!(ssh.status().await, Silence);
    for name in [ADA, "nobody"] {
        assert_eq!(ssh.log_in(name, phone.wrong_code(ssh.app.now())).await, Silence);
    }
}

#[tokio::test]
async fn retransmission_is_accepted_whichever_store_call_has_failed() {
    for is_challenged in [false, true] {
        for calls in 0..4 {
            let (ssh, _, phone) = ssh_and_ada().await;
            let challenge = ssh.challenge(ADA).await;
            let code = phone.code(ssh.app.now());
            let request = if is_challenged { ssh.answer(&challenge, ADA, &code) } else { ssh.request(ADA, &code) };

            ssh.app.store.fail_after(calls);
            assert_eq!(ssh.send(&request).await, Silence, "after {calls} calls");
            ssh.app.store.set_down(false);
            assert_eq!(ssh.send(&request).await, Accept, "after {calls} calls, challenged: {is_challenged}");
        }
    }
}

#[tokio::test]
async fn full_store_gives_no_free_guesses() {
    let (ssh, _, phone) = ssh_and_ada().await;

    ssh.app.store.set_full(true);
    assert_eq!(ssh.log_in_with(&phone).await, Silence);
    for _ in 0..FREE_ATTEMPTS {
        assert_eq!(ssh.log_in(ADA, phone.wrong_code(ssh.app.now())).await, Silence);
    }

    ssh.app.store.set_full(false);
    assert_eq!(ssh.log_in_with(&phone).await, Reject);
}
