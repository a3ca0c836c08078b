//! A retransmitted request gets the same response as the original, and counts as only one attempt.

use postern_testing::radius::{Message, USER_NAME};

use super::setup::Outcome::{self, Accept, Challenge, Reject, Silence};
use super::setup::{Client, STEP, refusals, ssh_and_ada};
use crate::harness::accounts::MILLISECOND;
use crate::harness::{ADA, concurrently};

#[tokio::test]
async fn copies_get_the_first_response_and_count_once() {
    let (ssh, ada, phone) = ssh_and_ada().await;
    let now = ssh.app.now();

    for (password, outcome) in [(phone.wrong_code(now), Reject), (String::new(), Challenge), (phone.code(now), Accept)]
    {
        let request = ssh.request(ADA, password).signed(&ssh.secret);

        let first = ssh.exchange(&request).await;

        assert_eq!(Outcome::of(first.as_ref()), outcome);
        for _ in 0..10 {
            assert_eq!(ssh.exchange(&request).await, first);
        }
    }

    assert_eq!(refusals(&ada).await, ["wrong_code"]);
}

#[tokio::test]
async fn copy_of_the_answer_to_a_challenge_is_accepted() {
    let (ssh, _, phone) = ssh_and_ada().await;
    let answer = ssh.answer(&ssh.challenge(ADA).await, ADA, &phone.code(ssh.app.now()));
    assert_eq!([ssh.send(&answer).await, ssh.send(&answer).await], [Accept, Accept]);
}

#[tokio::test]
async fn copies_of_a_request_in_progress_are_dropped() {
    let (ssh, ada, phone) = ssh_and_ada().await;
    // Load the catalog of applications first, so that all copies arrive while the first request is waiting for the
    // account's record.
    assert_eq!(ssh.status().await, Accept);

    let now = ssh.app.now();
    for (code, outcome) in [(phone.wrong_code(now), Reject), (phone.code(now), Accept)] {
        let request = ssh.request(ADA, code);
        let copies = (0..4).map(|_| {
            let ssh = ssh.clone();
            let request = request.clone();
            async move { ssh.send(&request).await }
        });
        let mut outcomes = concurrently(copies).await;
        outcomes.sort_unstable();
        assert_eq!(outcomes, [outcome, Silence, Silence, Silence]);
        assert_eq!(ssh.send(&request).await, outcome);
    }

    assert_eq!(refusals(&ada).await, ["wrong_code"]);
}

#[tokio::test]
async fn copy_is_a_replay_after_30_seconds() {
    let (ssh, _, phone) = ssh_and_ada().await;
    let request = ssh.right_request(&phone);
    assert_eq!(ssh.send(&request).await, Accept);
    ssh.app.advance_to_just_before(STEP);
    assert_eq!(ssh.send(&request).await, Accept);
    ssh.app.advance(MILLISECOND);
    assert_eq!(ssh.send(&request).await, Reject);
}

#[tokio::test]
async fn other_request_with_the_same_header_does_not_get_the_accept() {
    let (ssh, _, phone) = ssh_and_ada().await;
    let request = ssh.right_request(&phone);
    assert_eq!(ssh.send(&request).await, Accept);
    let header = Message::new(request.code, request.authenticator);
    let other = header.with(USER_NAME, "root").with_password(b"000000", &ssh.secret);
    assert_eq!(ssh.send(&other).await, Reject);
}

mod slow {
    use super::*;

    #[tokio::test]
    async fn flood_without_a_secret_does_not_displace_an_accept() {
        let (ssh, _, phone) = ssh_and_ada().await;
        let legacy = Client::legacy(&ssh.app).await;
        let request = ssh.right_request(&phone);

        assert_eq!(ssh.send(&request).await, Accept);
        for _ in 0..17_000 {
            assert_eq!(legacy.send_unsigned(&legacy.request(ADA, "")).await, Challenge);
        }
        assert_eq!(ssh.send(&request).await, Accept);
    }
}
