//! A RADIUS request with an empty password gets an Access-Challenge, whose State attribute is valid for only one login.

use postern_testing::radius::{REPLY_MESSAGE, STATE};

use super::setup::Outcome::{Accept, Reject};
use super::setup::{Client, STEP, refusals, ssh_and_ada};
use crate::harness::ADA;
use crate::harness::accounts::{BOB, MILLISECOND, MINUTE};

#[tokio::test]
async fn code_is_accepted_after_a_challenge_of_any_instance() {
    let (ssh, _, phone) = ssh_and_ada().await;
    let challenge = ssh.challenge(ADA).await;
    assert_eq!(challenge.values(REPLY_MESSAGE), [b"Code: ".as_slice()]);
    let other = ssh.via(&ssh.app.second_instance().await);
    assert_eq!(other.send(&other.answer(&challenge, ADA, &phone.code(ssh.app.now()))).await, Accept);
}

#[tokio::test]
async fn wrong_or_empty_answer_is_rejected() {
    let (ssh, ada, phone) = ssh_and_ada().await;
    for answer in [phone.wrong_code(ssh.app.now()), String::new()] {
        let challenge = ssh.challenge(ADA).await;
        assert_eq!(ssh.send(&ssh.answer(&challenge, ADA, &answer)).await, Reject);
    }
    assert_eq!(refusals(&ada).await, ["wrong_code"]);
}

#[tokio::test]
async fn state_expires_after_two_minutes() {
    let (ssh, _, phone) = ssh_and_ada().await;
    let first = ssh.challenge(ADA).await;
    let second = ssh.challenge(ADA).await;
    ssh.app.advance_to_just_before(MINUTE * 2);
    assert_eq!(ssh.send(&ssh.answer(&first, ADA, &phone.code(ssh.app.now()))).await, Accept);

    ssh.app.advance(MILLISECOND);
    let next_code = phone.code_steps_away(1, ssh.app.now());
    assert_eq!(ssh.send(&ssh.answer(&second, ADA, &next_code)).await, Reject);
    assert_eq!(ssh.errors().await, ["invalid_state"]);
}

#[tokio::test]
async fn state_is_used_once_whether_the_code_was_right_or_wrong() {
    let (ssh, _, phone) = ssh_and_ada().await;
    let now = ssh.app.now();

    for (code, outcome) in [(phone.code(now), Accept), (phone.wrong_code(now), Reject)] {
        let challenge = ssh.challenge(ADA).await;
        assert_eq!(ssh.send(&ssh.answer(&challenge, ADA, &code)).await, outcome);
        ssh.app.advance(STEP);
        assert_eq!(ssh.send(&ssh.answer(&challenge, ADA, &phone.code(ssh.app.now()))).await, Reject);
        assert_eq!(ssh.log_in_with(&phone).await, Accept);
    }
}

#[tokio::test]
async fn state_of_another_name_or_application_is_refused_without_an_attempt() {
    let (ssh, ada, phone) = ssh_and_ada().await;
    let vpn = Client::vpn(&ssh.app).await;
    let code = phone.code(ssh.app.now());

    for challenge in [ssh.challenge(BOB).await, vpn.challenge(ADA).await] {
        assert_eq!(ssh.send(&ssh.answer(&challenge, ADA, &code)).await, Reject);
    }

    for forged in ["", "made up"] {
        assert_eq!(ssh.send(&ssh.request(ADA, &code).with(STATE, forged)).await, Reject);
    }
    assert!(refusals(&ada).await.is_empty());
    assert_eq!(ssh.log_in(ADA, &code).await, Accept);
}

#[tokio::test]
async fn challenges_store_nothing() {
    let (ssh, _, _) = ssh_and_ada().await;
    let keys = ssh.app.store.keys(ssh.app.now());
    for name in [ADA, "nobody", "", "../\0/", &"x".repeat(253)] {
        ssh.challenge(name).await;
    }
    assert_eq!(ssh.app.store.keys(ssh.app.now()), keys);
}
