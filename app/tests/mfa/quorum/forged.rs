//! Forged shares. A custodian knows the group's metadata and can forge well-formed shares.

use std::sync::Arc;
use std::time::Duration;

use postern_core::model::Secret;
use postern_quorum::{QuorumRefusal, SessionId, Share, ShareStatus, SubmittedShare};

use crate::harness::{CountingPool, Options, ResultExt, TestApp, network};

/// Returns a share with the same index, different bytes and a valid checksum.
pub(super) fn forged(share: &str, offset: u8) -> String {
    let mut share: Share = share.parse().expect("a share");
    // The change is non-linear over GF(256), so that forged shares cannot combine into the real secret.
    share.bytes =
        Secret::new(share.bytes.expose().iter().map(|byte| byte.wrapping_mul(167).wrapping_add(offset)).collect());
    share.encode().expose().clone()
}

async fn submit_from(app: &TestApp, id: &SessionId, host: u8, share: &str) -> Result<ShareStatus, QuorumRefusal> {
    app.quorum.submit_share(id, network(host), None, SubmittedShare::Plain(share)).await.or_refusal()
}

#[tokio::test]
async fn attacker_cannot_block_a_quorum_by_submitting_a_forged_share_for_every_custodian() {
    let app = TestApp::open().await;
    let shares = app.deal_shares(3, 5).await;
    let session = app.begin(&shares[0]).await;

    for (position, share) in shares.iter().enumerate().skip(1) {
        for offset in 1..=6 {
            let status = submit_from(&app, &session.id, 66, &forged(share, offset)).await;
            assert_eq!(status, Ok(ShareStatus::Counted), "forged {offset} for {position}");
        }
    }
    assert_eq!(app.code(&session).await, Err(QuorumRefusal::Forged));

    for (host, share) in (10..).zip(&shares[1..3]) {
        assert_eq!(submit_from(&app, &session.id, host, share).await, Ok(ShareStatus::Counted));
    }
    assert_eq!(app.code(&session).await, Ok(app.expected_code()));

    let progress = app.quorum.progress(&session.id).await.or_refusal().expect("progress");
    let reasons = app.rejections(&session).await;
    assert!([2, 4].iter().all(|index| reasons.contains(&QuorumRefusal::ForgedShare(*index))), "{reasons:?}");
    assert_eq!(progress.provided, 3, "forged ones do not count any more");
}

#[tokio::test]
async fn genuine_share_is_accepted_from_an_ip_network_that_has_sent_forged_shares() {
    let app = TestApp::open().await;
    let shares = app.deal_shares(2, 3).await;
    let session = app.begin(&shares[0]).await;

    for offset in 1..=9 {
        submit_from(&app, &session.id, 1, &forged(&shares[1], offset)).await.expect("share accepted");
    }

    assert_eq!(submit_from(&app, &session.id, 1, &shares[1]).await, Ok(ShareStatus::Counted));
    assert_eq!(app.code(&session).await, Ok(app.expected_code()));
}

#[tokio::test]
async fn flood_of_forged_shares_does_not_displace_a_genuine_share_submitted_earlier() {
    let app = TestApp::open().await;
    let shares = app.deal_shares(2, 3).await;
    let session = app.begin(&shares[0]).await;
    submit_from(&app, &session.id, 10, &shares[1]).await.expect("share accepted");

    for offset in 1..=20 {
        submit_from(&app, &session.id, 66, &forged(&shares[1], offset)).await.expect("share accepted");
    }

    assert_eq!(app.code(&session).await, Ok(app.expected_code()));
}

#[tokio::test]
async fn share_that_was_found_to_be_forged_cannot_be_submitted_again() {
    let app = TestApp::open().await;
    let shares = app.deal_shares(2, 4).await;
    let session = app.begin(&shares[0]).await;
    let forgery = forged(&shares[1], 1);
    let waiting = forged(&shares[3], 2);
    submit_from(&app, &session.id, 66, &forgery).await.expect("share accepted");
    submit_from(&app, &session.id, 10, &shares[2]).await.expect("share accepted");
    app.submit_encrypted(&session, 66, &waiting).await.expect("pending");
    assert_eq!(app.code(&session).await, Ok(app.expected_code()));

    assert_eq!(submit_from(&app, &session.id, 67, &forgery).await, Err(QuorumRefusal::ForgedShare(2)));
    assert_eq!(submit_from(&app, &session.id, 67, &waiting).await, Err(QuorumRefusal::ForgedShare(4)));

    // Once a share is verified, other shares with the same index are rejected.
    assert_eq!(submit_from(&app, &session.id, 67, &forged(&shares[2], 3)).await, Err(QuorumRefusal::DuplicateShare(3)));
    assert_eq!(submit_from(&app, &session.id, 11, &shares[1]).await, Ok(ShareStatus::Counted));
}

#[tokio::test]
async fn failed_reconstruction_of_the_secret_is_retried_only_after_a_new_share_arrives() {
    let pool = Arc::new(CountingPool::default());
    let app = TestApp::start(Options { blocking_pool: pool.clone(), ..Options::default() }).await;
    let shares = app.deal_shares(3, 5).await;
    let session = app.begin(&shares[0]).await;
    for share in &shares[1..] {
        submit_from(&app, &session.id, 66, &forged(share, 1)).await.expect("share accepted");
    }
    assert_eq!(app.code(&session).await, Err(QuorumRefusal::Forged));

    let job_count = pool.slots_reserved();
    for _ in 0..5 {
        assert_eq!(app.code(&session).await, Err(QuorumRefusal::Forged));
    }
    assert_eq!(pool.slots_reserved(), job_count, "no work without a new share");

    for (host, share) in (10..).zip(&shares[1..3]) {
        submit_from(&app, &session.id, host, share).await.expect("share accepted");
    }
    app.code(&session).await.expect("a code");
    let records = || app.store.records().into_iter().filter(|(key, _)| !key.name().starts_with("audit"));
    let writes: Vec<_> = records().collect();
    app.code(&session).await.expect("a code");
    assert_eq!(records().collect::<Vec<_>>(), writes, "no further writes but the audit event");
}

#[tokio::test]
async fn requester_whose_own_share_is_forged_gets_no_totp_code() {
    let app = TestApp::open().await;
    let shares = app.deal_shares(2, 3).await;
    let session = app.begin(&forged(&shares[0], 1)).await;
    for share in &shares[1..] {
        submit_from(&app, &session.id, 10, share).await.expect("share accepted");
    }
    assert_eq!(app.code(&session).await, Err(QuorumRefusal::Forged));
}

#[tokio::test]
async fn unauthorised_requests_for_the_totp_code_do_not_use_up_the_requesters_rate_limit() {
    let pool = Arc::new(CountingPool::default());
    let app = TestApp::start(Options { blocking_pool: pool.clone(), ..Options::default() }).await;
    let shares = app.deal_shares(2, 2).await;
    let session = app.begin(&shares[0]).await;
    submit_from(&app, &session.id, 10, &shares[1]).await.expect("share accepted");

    for _ in 0..30 {
        app.quorum.code(&session.id, network(1), "guess").await.or_refusal().expect_err("a wrong key");
    }
    for number in 0..120 {
        let code = app.quorum.code(&session.id, network(number), session.private_key.expose()).await.or_refusal();
        assert!(code.is_ok(), "code {number}: {:?}", code.err());
    }

    let job_count = pool.slots_reserved();
    assert!(matches!(app.code(&session).await, Err(QuorumRefusal::TooManyRequests { .. })));
    assert_eq!(pool.slots_reserved(), job_count, "before any work is done");

    app.advance(Duration::from_mins(10));
    assert_eq!(app.code(&session).await, Ok(app.expected_code()));
}

#[tokio::test]
async fn share_submissions_are_rate_limited_per_session_and_network() {
    let app = TestApp::open().await;
    let shares = app.deal_shares(2, 3).await;
    let session = app.begin(&shares[0]).await;
    let other = app.begin(&shares[0]).await;

    for number in 0..60 {
        submit_from(&app, &session.id, 66, &forged(&shares[1], number + 1)).await.expect("share accepted");
    }

    assert!(matches!(submit_from(&app, &session.id, 66, &shares[1]).await, Err(QuorumRefusal::TooManyRequests { .. })));
    assert_eq!(submit_from(&app, &session.id, 10, &shares[1]).await, Ok(ShareStatus::Counted), "from elsewhere");
    assert_eq!(submit_from(&app, &other.id, 66, &shares[1]).await, Ok(ShareStatus::Counted), "to another session");
}

#[tokio::test]
async fn quorum_with_more_shares_than_the_configured_maximum_is_rejected() {
    let app = TestApp::open().await;

    assert_eq!(app.deal_shares(2, 32).await.len(), 32);
    let too_many = QuorumRefusal::TooManyShares { limit: 32 };
    assert_eq!(app.deal((2, 33), &[]).await.map(drop), Err(too_many.clone()));

    let mut high_limit_app = TestApp::open().await;
    high_limit_app.quorum = (*app.quorum).clone().with_max_shares(255).into();
    let shares = high_limit_app.deal_shares(2, 255).await;
    assert_eq!(app.try_begin(&shares[0], 600, (None, None)).await.map(drop), Err(too_many));
    high_limit_app.begin(&shares[0]).await;
}
