//! Redealing: splitting a group's secret again for new custodians.

use std::time::Duration;

use age::x25519::Identity;
use futures::future::join_all;
use postern_core::model::Secret;
use postern_core::port::Entropy;
use postern_quorum::{
    Deal, NewQuorumSession, QuorumRefusal, QuorumSessionRequest, RedealRequest, Share, ShareStatus, SubmittedShare,
    UseCaseError,
};

use super::setup::{HOUR, SECRET};
use crate::harness::{ResultExt, TestApp, network};

struct Custodians(Vec<Identity>);

impl Custodians {
    fn new(count: usize) -> Self {
        Self((0..count).map(|_| Identity::generate()).collect())
    }

    fn keys(&self) -> Vec<String> {
        self.0.iter().map(|identity| identity.to_public().to_string()).collect()
    }

    fn open(&self, files: &[String]) -> Vec<String> {
        let open =
            |(identity, file): (&Identity, &String)| age::decrypt(identity, file.as_bytes()).expect("their share");
        self.0.iter().zip(files).map(open).map(|share| String::from_utf8(share).expect("text")).collect()
    }
}

impl TestApp {
    async fn request_redeal(&self, share: &str, custodians: &Custodians) -> Result<NewQuorumSession, QuorumRefusal> {
        let session = QuorumSessionRequest {
            requester: None,
            share,
            ttl_secs: HOUR,
            reason: "Ada leaves",
            threshold_and_size: (None, None),
        };
        let names = vec!["Dora".to_owned()];
        let request = RedealRequest { session, threshold: 2, names, recipients: custodians.keys() };
        self.quorum.begin_redeal(network(1), request).await.or_refusal()
    }

    async fn approve(&self, redeal: &NewQuorumSession, share: &str) -> Result<ShareStatus, QuorumRefusal> {
        let share = SubmittedShare::Plain(share);
        self.quorum.submit_share_after_viewing(&redeal.id, network(1), None, share).await.or_refusal()
    }

    async fn redeal(&self, redeal: &NewQuorumSession) -> Result<(), QuorumRefusal> {
        self.quorum.redeal(&redeal.id, network(1), redeal.private_key.expose()).await.or_refusal()
    }

    async fn new_shares(&self, redeal: &NewQuorumSession) -> Option<Vec<String>> {
        let progress = self.quorum.progress(&redeal.id).await.expect("a session");
        Some(
            progress
                .redeal
                .expect("new custodians")
                .new_shares?
                .shares
                .iter()
                .map(|file| file.expose().clone())
                .collect(),
        )
    }
}

/// Replacing the custodians does not change the secret, so the codes stay the same.
#[tokio::test]
async fn after_custodians_are_replaced_only_the_new_shares_give_codes() {
    let app = TestApp::open().await;
    let custodians = Custodians::new(3);
    let shares = app.deal_shares(2, 3).await;
    let other = app.begin(&shares[2]).await;
    app.submit(&other.id, &shares[0]).await.expect("share accepted");
    let redeal = app.request_redeal(&shares[0], &custodians).await.expect("a session");
    assert_eq!(app.code(&redeal).await, Err(QuorumRefusal::ReplacesShares), "it gives no codes");
    assert_eq!(app.submit(&redeal.id, &shares[1]).await, Err(QuorumRefusal::ReplacesShares), "unseen");
    assert_eq!(app.redeal(&redeal).await, Err(QuorumRefusal::Incomplete { provided: 1, threshold: 2 }));
    app.approve(&redeal, &shares[1]).await.expect("agreed");
    let stranger = app.quorum.redeal(&redeal.id, network(2), other.private_key.expose()).await;
    assert!(matches!(stranger, Err(UseCaseError::Refused(QuorumRefusal::WrongPrivateKey))));
    assert_eq!((app.new_shares(&redeal).await, app.code(&other).await), (None, Ok(app.expected_code())));

    app.redeal(&redeal).await.expect("new shares");
    let files = app.new_shares(&redeal).await.expect("new shares");
    app.redeal(&redeal).await.expect("it is done");
    let ended = app.quorum.end(&redeal.id, network(1), redeal.private_key.expose()).await.or_refusal();
    assert_eq!(ended, Err(QuorumRefusal::SessionEnded), "an older tab cannot delete the new shares");
    assert_eq!(app.new_shares(&redeal).await.as_ref(), Some(&files), "the same ones");
    let new = custodians.open(&files);
    let session = app.begin(&new[2]).await;
    app.submit(&session.id, &new[0]).await.expect("share accepted");
    assert_eq!(app.code(&session).await, Ok(app.expected_code()));

    assert_eq!(app.code(&other).await, Err(QuorumRefusal::Retired), "also in a session that was complete");
    assert_eq!(app.submit(&other.id, &shares[1]).await, Err(QuorumRefusal::Retired));
    assert_eq!(app.request_redeal(&shares[0], &custodians).await.map(drop), Err(QuorumRefusal::Retired));
    app.advance(Duration::from_hours(500 * 24));
    let late = app.try_begin(&shares[0], HOUR, (None, None)).await;
    assert_eq!(late.map(drop), Err(QuorumRefusal::Retired), "for ever");
}

#[tokio::test]
async fn replacing_custodians_is_logged_with_the_reason_and_the_approving_shares() {
    let app = TestApp::open().await;
    let shares = app.deal_shares(2, 3).await;
    let redeal = app.request_redeal(&shares[2], &Custodians::new(2)).await.expect("a session");
    app.approve(&redeal, &shares[0]).await.expect("agreed");

    app.redeal(&redeal).await.expect("new shares");

    assert_eq!(app.logged_values("quorum.redealt").await, ["reason: Ada leaves", "shares: 1,3"]);
}

#[tokio::test]
async fn declining_changes_nothing_once_the_shares_have_been_replaced() {
    let app = TestApp::open().await;
    let shares = app.deal_shares(2, 2).await;
    let redeal = app.request_redeal(&shares[0], &Custodians::new(2)).await.expect("a session");
    app.approve(&redeal, &shares[1]).await.expect("agreed");
    app.redeal(&redeal).await.expect("new shares");

    assert_eq!(app.quorum.decline(&redeal.id, network(2), None).await.or_refusal(), Err(QuorumRefusal::TooLate));

    assert_eq!(app.quorum.progress(&redeal.id).await.done().responses, []);
}

#[tokio::test]
async fn replacing_the_custodians_invalidates_other_pending_requests_to_replace_them() {
    let app = TestApp::open().await;
    let custodians = Custodians::new(2);
    let shares = app.deal_shares(2, 2).await;
    let mut redeal = Vec::new();
    for _ in 0..2 {
        let one = app.request_redeal(&shares[0], &custodians).await.expect("a session");
        app.approve(&one, &shares[1]).await.expect("agreed");
        redeal.push(one);
    }

    app.redeal(&redeal[0]).await.expect("new shares");

    assert_eq!(app.redeal(&redeal[1]).await, Err(QuorumRefusal::Retired));
    assert!(app.new_shares(&redeal[0]).await.is_some());
    assert_eq!(app.quorum.progress(&redeal[1].id).await.or_refusal(), Err(QuorumRefusal::Retired));
}

#[tokio::test]
async fn refused_requests_do_not_use_up_the_ten_replacements_of_a_day() {
    let app = TestApp::open().await;
    let custodians = Custodians::new(2);
    let shares = app.deal_shares(2, 2).await;

    for _ in 0..10 {
        assert_eq!(
            app.request_redeal(&shares[0], &Custodians::new(1)).await.map(drop),
            Err(QuorumRefusal::InvalidNumbers)
        );
        let cut = app.request_redeal(&shares[0][..40], &custodians).await;
        assert!(matches!(cut, Err(QuorumRefusal::InvalidShare(_))), "{cut:?}");
        app.request_redeal(&shares[0], &custodians).await.expect("a session");
    }

    let refusal = app.request_redeal(&shares[0], &custodians).await;
    assert!(matches!(refusal, Err(QuorumRefusal::TooManyRequests { .. })), "{refusal:?}");
}

#[tokio::test]
async fn new_shares_stay_until_each_owner_has_removed_theirs() {
    let app = TestApp::open().await;
    let custodians = Custodians::new(2);
    let shares = app.deal_shares(2, 2).await;
    let redeal = app.request_redeal(&shares[0], &custodians).await.expect("a session");
    app.approve(&redeal, &shares[1]).await.expect("agreed");
    app.redeal(&redeal).await.expect("new shares");
    let remove = async |share| app.quorum.remove_new_share(&redeal.id, network(1), share).await.or_refusal();

    app.advance(Duration::from_hours(3_650 * 24));
    let files = app.new_shares(&redeal).await.expect("new shares");
    let new = custodians.open(&files);
    assert_eq!(remove(&shares[0]).await, Err(QuorumRefusal::UnknownShare), "a former custodian knows the link");
    assert!(matches!(remove(&files[0]).await, Err(QuorumRefusal::InvalidShare(_))), "and the encrypted shares");

    assert_eq!(remove(&new[0]).await, Ok(()));
    assert_eq!(app.new_shares(&redeal).await, Some(vec![String::new(), files[1].clone()]));
    assert_eq!(remove(&new[1]).await, Ok(()));
    assert_eq!(app.quorum.progress(&redeal.id).await.or_refusal(), Err(QuorumRefusal::NoSession));
    assert_eq!(app.request_redeal(&shares[0], &custodians).await.map(drop), Err(QuorumRefusal::Retired));
}

#[tokio::test]
async fn old_shares_keep_working_if_there_is_no_room_for_new_ones() {
    let mut app = TestApp::open().await;
    app.quorum = (*app.quorum).clone().with_max_bytes(100).into();
    let shares = app.deal_shares(2, 2).await;
    let redeal = app.request_redeal(&shares[0], &Custodians::new(2)).await.expect("a session");
    app.approve(&redeal, &shares[1]).await.expect("agreed");

    assert_eq!(app.redeal(&redeal).await, Err(QuorumRefusal::StorageFull));

    assert_eq!(app.new_shares(&redeal).await, None);
    app.begin(&shares[0]).await;
}

#[tokio::test]
async fn when_requests_to_replace_custodians_race_only_the_winner_is_logged() {
    let app = TestApp::open().await;
    let custodians = Custodians::new(2);
    let shares = app.deal_shares(2, 6).await;
    let mut sessions = Vec::new();
    for pair in shares.chunks(2) {
        let session = app.request_redeal(&pair[0], &custodians).await.expect("a session");
        app.approve(&session, &pair[1]).await.expect("agreed");
        sessions.push(session);
    }

    let results = join_all(sessions.iter().map(|session| app.redeal(session))).await;

    let winner = results.iter().position(Result::is_ok).expect("a winner");
    let approvers = ["shares: 1,2", "shares: 3,4", "shares: 5,6"][winner];
    assert_eq!(app.logged_values("quorum.redealt").await, ["reason: Ada leaves", approvers]);
}

/// An entropy source that returns a fixed group ID.
struct FixedEntropy([u8; 16]);

impl Entropy for FixedEntropy {
    fn fill(&self, bytes: &mut [u8]) {
        bytes.copy_from_slice(&self.0);
    }
}

#[tokio::test]
async fn attacker_cannot_revoke_real_shares_by_forging_a_quorum_with_the_same_id() {
    let app = TestApp::open().await;
    let custodians = Custodians::new(2);
    let shares = app.deal_shares(3, 5).await;
    let genuine_share: Share = shares[4].parse().expect("a share");
    let forged = Deal { secret: Secret::new(SECRET.to_owned()), size: 2, threshold: 2, ..Deal::default() };
    let forged = forged.split(&FixedEntropy(genuine_share.group.id)).expect("a deal").shares;

    let redeal = app.request_redeal(forged[0].expose(), &custodians).await.expect("a session");
    app.approve(&redeal, forged[1].expose()).await.expect("agreed");
    app.redeal(&redeal).await.expect("new shares");

    app.begin(&shares[0]).await;
}

#[tokio::test]
async fn duplicate_custodian_public_key_is_rejected() {
    let app = TestApp::open().await;
    let mut custodians = Custodians::new(2);
    let shares = app.deal_shares(2, 2).await;
    let first = custodians.0[0].clone();
    custodians.0.push(first);
    assert_eq!(app.request_redeal(&shares[0], &custodians).await.map(drop), Err(QuorumRefusal::DuplicateRecipient(3)));
    assert_eq!(app.deal((2, 3), &custodians.keys()).await, Err(QuorumRefusal::DuplicateRecipient(3)));
}

/// A share whose purpose was altered does not combine with the other shares.
#[tokio::test]
async fn quorum_keeps_its_stated_purpose_when_custodians_are_replaced() {
    let app = TestApp::open().await;
    let custodians = Custodians::new(2);
    let deal =
        Deal { secret: SECRET.to_owned().into(), size: 2, threshold: 2, purpose: "Bank".into(), ..Deal::default() };
    let shares = app.quorum.deal(network(1), None, deal).await.expect("a deal").shares;

    let mut altered: Share = shares[0].expose().parse().expect("a share");
    altered.group.purpose = "Wiki".into();
    let misnamed = app.begin(altered.encode().expose()).await;
    assert_eq!(app.submit(&misnamed.id, shares[1].expose()).await, Err(QuorumRefusal::OtherGroup));

    let redeal = app.request_redeal(shares[0].expose(), &custodians).await.expect("a session");
    app.approve(&redeal, shares[1].expose()).await.expect("an approval");
    app.redeal(&redeal).await.expect("new shares");
    let new_shares = custodians.open(&app.new_shares(&redeal).await.expect("new shares"));
    assert_eq!(app.begin(&new_shares[0]).await.group.purpose, "Bank");
}
