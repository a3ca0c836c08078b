//! Quorum sessions, which combine secret shares to generate a TOTP code.

use std::time::Duration;

use postern_core::factor::shared_secret::SharedSecret;
use postern_core::model::Secret;
use postern_quorum::{NewQuorumSession, QuorumRefusal, SessionId, ShareStatus, SubmittedShare};

use super::setup::HOUR;
use crate::harness::{ResultExt, TestApp, network};

#[tokio::test]
async fn totp_code_is_available_only_after_enough_shares_are_submitted() {
    let app = TestApp::open().await;
    let shares = app.deal_shares(3, 5).await;
    let session = app.begin(&shares[4]).await;
    let incomplete = |provided| QuorumRefusal::Incomplete { provided, threshold: 3 };

    assert_eq!(app.code(&session).await, Err(incomplete(1)));
    assert_eq!(app.submit(&session.id, &shares[0]).await, Ok(ShareStatus::Counted));
    assert_eq!(app.code(&session).await, Err(incomplete(2)));

    assert_eq!(app.submit(&session.id, &shares[2]).await, Ok(ShareStatus::Counted));
    assert_eq!(app.code(&session).await, Ok(app.expected_code()));

    app.advance(Duration::from_mins(1));
    assert_eq!(app.code(&session).await, Ok(app.expected_code()), "a fresh one, with the secret's own settings");

    let progress = app.quorum.progress(&session.id).await.or_refusal().expect("progress");
    assert!(progress.is_complete());
    assert_eq!((progress.provided, progress.waiting, progress.threshold, progress.size), (3, 0, 3, 5));
    assert_eq!(progress.reason, "the domain expires");
}

/// Covers a duplicate share, a corrupt share and a share from another quorum.
#[tokio::test]
async fn quorum_session_rejects_invalid_shares() {
    let app = TestApp::open().await;
    let shares = app.deal_shares(2, 3).await;
    let others = app.deal_shares(2, 3).await;
    let session = app.begin(&shares[0]).await;

    assert_eq!(app.submit(&session.id, &shares[0]).await, Err(QuorumRefusal::DuplicateShare(1)));
    assert_eq!(app.submit(&session.id, &others[1]).await, Err(QuorumRefusal::OtherGroup));
    let damaged = format!("{}{}", &shares[1][..40], &shares[1][41..]);
    assert!(matches!(app.submit(&session.id, &damaged).await, Err(QuorumRefusal::InvalidShare(_))));

    assert_eq!(app.submit(&session.id, &shares[1]).await, Ok(ShareStatus::Counted));
    assert_eq!(app.code(&session).await, Ok(app.expected_code()));
}

#[tokio::test]
async fn encrypted_shares_are_validated_only_when_the_requester_asks_for_the_code() {
    let app = TestApp::open().await;
    let shares = app.deal_shares(3, 5).await;
    let session = app.begin(&shares[0]).await;

    assert_eq!(app.submit_encrypted(&session, 1, &shares[1]).await, Ok(ShareStatus::Waiting));
    assert_eq!(app.submit_encrypted(&session, 2, "junk").await, Ok(ShareStatus::Waiting));
    assert_eq!(app.submit_encrypted(&session, 3, &shares[1]).await, Ok(ShareStatus::Waiting));
    assert_eq!(app.submit_encrypted(&session, 4, &format!("{}\n", shares[2])).await, Ok(ShareStatus::Waiting));
    let progress = app.quorum.progress(&session.id).await.or_refusal().expect("progress");
    assert_eq!((progress.provided, progress.waiting), (1, 4));

    assert_eq!(app.code(&session).await, Ok(app.expected_code()));
    let progress = app.quorum.progress(&session.id).await.or_refusal().expect("progress");
    let reasons = app.rejections(&session).await;
    assert!(matches!(reasons[..], [QuorumRefusal::InvalidShare(_), QuorumRefusal::DuplicateShare(2)]), "{reasons:?}");
    assert_eq!((progress.provided, progress.waiting), (3, 0));
}

/// Each IP network also has its own, lower limit.
#[tokio::test]
async fn quorum_session_accepts_only_a_limited_number_of_encrypted_shares_at_a_time() {
    let app = TestApp::open().await;
    let shares = app.deal_shares(2, 5).await;
    let session = app.begin(&shares[0]).await;

    for _ in 0..3 {
        assert_eq!(app.submit_encrypted(&session, 1, "junk").await, Ok(ShareStatus::Waiting));
    }
    assert_eq!(app.submit_encrypted(&session, 1, "junk").await, Err(QuorumRefusal::TooManyWaitingFromNetwork));

    for _ in 0..2 {
        assert_eq!(app.submit_encrypted(&session, 2, "junk").await, Ok(ShareStatus::Waiting));
    }
    assert_eq!(app.submit_encrypted(&session, 3, "junk").await, Err(QuorumRefusal::TooManyWaiting));

    // A plaintext share is still accepted.
    assert_eq!(app.submit(&session.id, &shares[1]).await, Ok(ShareStatus::Counted));
    assert_eq!(app.code(&session).await, Ok(app.expected_code()));

    for bad in ["", "junk", "-----BEGIN AGE ENCRYPTED FILE-----", &"x".repeat(5000)] {
        let submitted = SubmittedShare::Encrypted(bad);
        let result = app.quorum.submit_share(&session.id, network(9), None, submitted).await.or_refusal();
        assert_eq!(result, Err(QuorumRefusal::NotEncrypted), "{bad:.40}");
    }
}

/// The requester proves who they are with the session's private key.
#[tokio::test]
async fn only_the_requester_can_get_the_totp_code_or_end_the_quorum_session() {
    let app = TestApp::open().await;
    let shares = app.deal_shares(2, 2).await;
    let session = app.begin(&shares[0]).await;
    let other = app.begin(&shares[0]).await;
    app.submit(&session.id, &shares[1]).await.expect("share accepted");

    for private in ["", "AGE-SECRET-KEY-1", other.private_key.expose(), &session.public_key] {
        assert_eq!(
            app.quorum.code(&session.id, network(2), private).await.or_refusal().map(drop),
            Err(QuorumRefusal::WrongPrivateKey)
        );
        assert_eq!(
            app.quorum.end(&session.id, network(2), private).await.or_refusal(),
            Err(QuorumRefusal::WrongPrivateKey)
        );
    }

    app.quorum.end(&session.id, network(1), session.private_key.expose()).await.or_refusal().expect("ended");
    assert_eq!(app.code(&session).await, Err(QuorumRefusal::SessionEnded));
    assert_eq!(app.submit(&session.id, &shares[1]).await, Err(QuorumRefusal::SessionEnded));

    let unknown_id = SessionId::from([7; 16]);
    assert_eq!(app.submit(&unknown_id, &shares[1]).await, Err(QuorumRefusal::NoSession));
}

#[tokio::test]
async fn quorum_session_is_deleted_a_day_after_it_expires() {
    let app = TestApp::open().await;
    let shares = app.deal_shares(2, 2).await;
    let session = app.begin(&shares[0]).await;
    app.submit(&session.id, &shares[1]).await.expect("share accepted");

    app.advance(Duration::from_secs(HOUR - 1));
    app.code(&session).await.expect("a code");

    app.advance(Duration::from_secs(1));
    assert_eq!(app.code(&session).await, Err(QuorumRefusal::SessionEnded));

    app.advance(Duration::from_secs(24 * HOUR));
    assert_eq!(app.code(&session).await, Err(QuorumRefusal::NoSession));
}

#[tokio::test]
async fn quorum_session_ends_if_the_clock_is_set_back_to_long_before_it_started() {
    let app = TestApp::open().await;
    let shares = app.deal_shares(2, 2).await;
    let session = app.begin(&shares[0]).await;
    app.clock.set(app.now() - Duration::from_secs(2 * HOUR));
    assert_eq!(app.code(&session).await, Err(QuorumRefusal::SessionEnded));
}

#[tokio::test]
async fn forged_shares_do_not_count_towards_the_number_needed_for_a_totp_code() {
    let app = TestApp::open().await;
    let shares = app.deal_shares(2, 4).await;
    let forged = app.deal_shares(2, 4).await;
    let session = app.begin(&forged[0]).await;

    for share in &shares {
        assert_eq!(app.submit(&session.id, share).await, Err(QuorumRefusal::OtherGroup));
    }

    // A share with a valid checksum but altered bytes.
    let mut forgery: postern_quorum::Share = shares[1].parse().expect("a share");
    let mut bytes = forgery.bytes.expose().clone();
    bytes[20] ^= 1;
    forgery.bytes = Secret::new(bytes);
    let session = app.begin(&shares[0]).await;
    app.submit(&session.id, forgery.encode().expose()).await.expect("share accepted");
    assert_eq!(app.code(&session).await, Err(QuorumRefusal::Forged));

    app.submit(&session.id, &shares[2]).await.expect("share accepted");
    assert_eq!(app.code(&session).await, Ok(app.expected_code()));
}

/// Checks the TOTP secret, the shares and the requester's private key.
#[tokio::test]
async fn store_never_contains_quorum_secrets_in_plaintext() {
    let app = TestApp::open().await;
    let shares = app.deal_shares(3, 5).await;
    let key = b"12345678901234567890";
    let sensitive = |session: &NewQuorumSession| {
        let mut sensitive = vec![key.to_vec(), session.private_key.expose().clone().into_bytes()];
        for share in &shares {
            sensitive.push(share.clone().into_bytes());
            let read: postern_quorum::Share = share.parse().expect("a share");
            sensitive.push(read.bytes.expose().clone());
        }
        sensitive
    };
    let sealer = postern_core::seal::Sealer::new(&[Secret::new([1; 32])]).expect("a key");
    let assert_no_leak = |session: &NewQuorumSession, step: &str| {
        for (record_key, value) in app.store.records() {
            let decrypted = sealer.open(&record_key, &value).map_or_default(|plain| plain.to_vec());
            for secret in sensitive(session) {
                let found = |text: &[u8]| text.windows(secret.len()).any(|window| window == secret);
                assert!(!found(&value) && !found(&decrypted), "after {step}, at {record_key}");
            }
        }
    };

    let session = app.begin(&shares[0]).await;
    assert_no_leak(&session, "session start");

    app.submit(&session.id, &shares[1]).await.expect("share accepted");
    assert_no_leak(&session, "a share");

    app.submit_encrypted(&session, 1, &shares[2]).await.expect("pending");
    assert_no_leak(&session, "an encrypted share");

    assert_eq!(app.code(&session).await, Ok(app.expected_code()));
    assert_no_leak(&session, "the code");
}

/// `public/tests/quorum-shares.test.js` creates these shares.
#[tokio::test]
async fn browser_generated_shares_produce_correct_code() {
    let share_set: serde_json::Value = serde_json::from_str(include_str!("shares.json")).expect("JSON");
    let shares: Vec<&str> =
        share_set["shares"].as_array().expect("a list").iter().filter_map(|it| it.as_str()).collect();
    let secret: SharedSecret = share_set["secret"].as_str().expect("text").parse().expect("a secret");
    let app = TestApp::open().await;

    for others in [[1, 2], [3, 4], [4, 1]] {
        let session = app.begin(shares[0]).await;
        for position in others {
            app.submit(&session.id, shares[position]).await.expect("share accepted");
        }
        assert_eq!(app.code(&session).await, Ok(secret.code(app.now()).0.expose().clone()), "{others:?}");
    }
}

/// Covers the threshold, the custodians' public keys and the lifetime of a session.
#[tokio::test]
async fn invalid_quorum_settings_are_rejected() {
    let app = TestApp::open().await;

    for (threshold, size) in [(1, 5), (6, 5), (0, 0), (2, 1), (2, 256), (300, 300)] {
        let refusal = app.deal((threshold, size), &[]).await.map(drop);
        assert_eq!(refusal, Err(QuorumRefusal::InvalidNumbers), "{threshold} of {size}");
    }

    let key = age::x25519::Identity::generate().to_public().to_string();
    let too_few_recipients = app.deal((2, 2), std::slice::from_ref(&key)).await.map(drop);
    assert_eq!(too_few_recipients, Err(QuorumRefusal::RecipientCount));
    let bad = [key, "age1nobody".to_owned()];
    assert_eq!(app.deal((2, 2), &bad).await.map(drop), Err(QuorumRefusal::InvalidRecipient(2)));

    let shares = app.deal_shares(2, 3).await;
    for ttl_secs in [0, 59, 86_401] {
        let result = app.try_begin(&shares[0], ttl_secs, (None, None)).await;
        assert_eq!(result.map(drop), Err(QuorumRefusal::InvalidDuration), "{ttl_secs}");
    }

    let result = app.try_begin(&shares[0], HOUR, (Some(3), None)).await;
    assert_eq!(result.map(drop), Err(QuorumRefusal::ParameterMismatch { threshold: 2, size: 3 }));
}

#[tokio::test]
async fn encrypted_share_can_be_decrypted_only_by_its_recipient() {
    let app = TestApp::open().await;
    let identities: Vec<_> = (0..3).map(|_| age::x25519::Identity::generate()).collect();
    let recipients: Vec<String> = identities.iter().map(|identity| identity.to_public().to_string()).collect();

    let share_set = app.deal((2, 3), &recipients).await.expect("a deal");

    for (position, file) in share_set.shares.iter().enumerate() {
        let decrypted = age::decrypt(&identities[position], file.expose().as_bytes()).expect("a share");
        let share: postern_quorum::Share = String::from_utf8(decrypted).expect("text").parse().expect("a share");
        assert_eq!(usize::from(share.index), position + 1);
        assert!(age::decrypt(&identities[(position + 1) % 3], file.expose().as_bytes()).is_err());
    }
}

#[tokio::test]
async fn wrong_guesses_at_the_requesters_private_key_do_not_lock_the_requester_out() {
    let app = TestApp::open().await;
    let shares = app.deal_shares(2, 2).await;
    let session = app.begin(&shares[0]).await;
    app.submit(&session.id, &shares[1]).await.expect("share accepted");
    let wrong = async |host| app.quorum.code(&session.id, network(host), "guess").await.or_refusal().map(drop);

    for _ in 0..20 {
        assert_eq!(wrong(1).await, Err(QuorumRefusal::WrongPrivateKey));
    }
    assert!(matches!(wrong(1).await, Err(QuorumRefusal::TooManyWrongKeys { .. })));

    assert_eq!(wrong(2).await, Err(QuorumRefusal::WrongPrivateKey));
    assert_eq!(app.code(&session).await, Ok(app.expected_code()), "from the network that guessed, too");

    app.advance(Duration::from_mins(10));
    assert_eq!(wrong(1).await, Err(QuorumRefusal::WrongPrivateKey));
}

/// Covers splitting a secret, starting a session and submitting a share.
#[tokio::test]
async fn quorum_operations_are_rate_limited_per_ip_network() {
    let app = TestApp::open().await;

    let shares = app.deal_shares(2, 2).await;
    for _ in 1..60 {
        app.deal_shares(2, 2).await;
    }
    assert!(matches!(app.deal((2, 2), &[]).await, Err(QuorumRefusal::TooManyRequests { .. })));

    let session = app.begin(&shares[0]).await;
    for _ in 1..60 {
        app.begin(&shares[0]).await;
    }
    assert!(matches!(app.try_begin(&shares[0], HOUR, (None, None)).await, Err(QuorumRefusal::TooManyRequests { .. })));

    let other = app.begin_from(2, &shares[0]).await;
    for number in 0..120 {
        let id = if number % 2 == 0 { &session.id } else { &other.id };
        assert!(matches!(app.submit(id, "junk").await, Err(QuorumRefusal::InvalidShare(_))));
    }
    assert!(matches!(app.submit(&session.id, &shares[1]).await, Err(QuorumRefusal::TooManyRequests { .. })));

    app.quorum
        .submit_share(&session.id, network(2), None, SubmittedShare::Plain(&shares[1]))
        .await
        .or_refusal()
        .expect("from elsewhere");
    assert_eq!(app.code(&session).await, Ok(app.expected_code()));
}

#[tokio::test]
async fn each_custodian_can_start_only_a_limited_number_of_quorum_sessions_per_hour() {
    let app = TestApp::open().await;
    let shares = app.deal_shares(2, 2).await;
    for host in 10..130 {
        app.begin_from(host, &shares[0]).await;
    }

    let quoted = format!("> {}", shares[0]);
    assert!(matches!(app.try_begin(&quoted, HOUR, (None, None)).await, Err(QuorumRefusal::TooManyRequests { .. })));
    app.begin(&shares[1]).await;

    app.advance(Duration::from_secs(HOUR));
    app.begin(&shares[0]).await;
}
