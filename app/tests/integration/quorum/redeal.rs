//! Replacing the shares of a group: who can, what the old and the new shares do, and what a failure in between leaves.

use age::x25519::Identity;
use postern_app::quorum::{
    Deal, NewSession, QuorumRefusal, RedealRequest, SessionRequest, Share, ShareStatus, SubmittedShare, UseCaseError,
};
use postern_core::model::Secret;
use postern_core::port::Entropy;

use super::{HOUR, SECRET, TestApp, network, refused};

struct People(Vec<Identity>);

impl People {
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
    async fn asks_to_redeal(&self, share: &str, people: &People) -> Result<NewSession, QuorumRefusal> {
        let session = SessionRequest { share, secs: HOUR, reason: "Ada leaves", numbers: (None, None) };
        let names = vec!["Dora".to_owned()];
        let request = RedealRequest { session, threshold: 2, names, recipients: people.keys() };
        refused(self.quorum.begin_redeal(network(1), request).await)
    }

    async fn agrees(&self, asked: &NewSession, share: &str) -> Result<ShareStatus, QuorumRefusal> {
        let share = SubmittedShare::Plain(share);
        refused(self.quorum.submit_share_after_viewing(&asked.id, network(1), share).await)
    }

    async fn redeals(&self, asked: &NewSession) -> Result<(), QuorumRefusal> {
        refused(self.quorum.redeal(&asked.id, network(1), asked.private.expose()).await)
    }

    async fn new_shares(&self, asked: &NewSession) -> Option<Vec<String>> {
        let progress = self.quorum.progress(&asked.id).await.expect("a session");
        Some(progress.redeal.expect("new custodians").dealt?.shares.iter().map(|file| file.expose().clone()).collect())
    }
}

#[tokio::test]
async fn new_shares_give_the_same_codes_and_old_ones_are_refused() {
    let (app, people) = (TestApp::open().await, People::new(3));
    let shares = app.deals(2, 3).await;
    let other = app.asks(&shares[2]).await;
    app.joins(&other.id, &shares[0]).await.expect("joined");
    let asked = app.asks_to_redeal(&shares[0], &people).await.expect("a session");
    assert_eq!(app.code(&asked).await, Err(QuorumRefusal::ReplacesShares), "it gives no codes");
    assert_eq!(app.joins(&asked.id, &shares[1]).await, Err(QuorumRefusal::ReplacesShares), "unseen");
    assert_eq!(app.redeals(&asked).await, Err(QuorumRefusal::Incomplete { provided: 1, threshold: 2 }));
    app.agrees(&asked, &shares[1]).await.expect("agreed");
    let stranger = app.quorum.redeal(&asked.id, network(2), other.private.expose()).await;
    assert!(matches!(stranger, Err(UseCaseError::Refused(QuorumRefusal::WrongPrivateKey))));
    assert_eq!((app.new_shares(&asked).await, app.code(&other).await), (None, Ok(app.expected())));

    app.redeals(&asked).await.expect("new shares");
    let files = app.new_shares(&asked).await.expect("new shares");
    app.redeals(&asked).await.expect("it is done");
    assert_eq!(app.new_shares(&asked).await.as_ref(), Some(&files), "the same ones");
    let new = people.open(&files);
    let session = app.asks(&new[2]).await;
    app.joins(&session.id, &new[0]).await.expect("joined");
    assert_eq!(app.code(&session).await, Ok(app.expected()));

    assert_eq!(app.code(&other).await, Err(QuorumRefusal::Retired), "also in a session that was complete");
    assert_eq!(app.joins(&other.id, &shares[1]).await, Err(QuorumRefusal::Retired));
    assert_eq!(app.asks_to_redeal(&shares[0], &people).await.map(drop), Err(QuorumRefusal::Retired));
    app.later(500 * 86_400);
    let late = app.tries_to_ask(&shares[0], HOUR, (None, None)).await;
    assert_eq!(late.map(drop), Err(QuorumRefusal::Retired), "for ever");
}

#[tokio::test]
async fn only_one_of_two_requests_replaces_the_shares() {
    let (app, people) = (TestApp::open().await, People::new(2));
    let shares = app.deals(2, 2).await;
    let mut asked = Vec::new();
    for _ in 0..2 {
        let one = app.asks_to_redeal(&shares[0], &people).await.expect("a session");
        app.agrees(&one, &shares[1]).await.expect("agreed");
        asked.push(one);
    }
    app.redeals(&asked[0]).await.expect("new shares");
    assert_eq!(app.redeals(&asked[1]).await, Err(QuorumRefusal::Retired));
    assert!(app.new_shares(&asked[0]).await.is_some() && app.new_shares(&asked[1]).await.is_none());
}

/// Gives every group the same id.
struct SameId([u8; 16]);

impl Entropy for SameId {
    fn fill(&self, bytes: &mut [u8]) {
        bytes.copy_from_slice(&self.0);
    }
}

#[tokio::test]
async fn a_custodian_alone_cannot_retire_the_shares_of_their_group() {
    let (app, people) = (TestApp::open().await, People::new(2));
    let shares = app.deals(3, 5).await;
    let own: Share = shares[4].parse().expect("a share");
    let forged = Deal { secret: Secret::new(SECRET.to_owned()), size: 2, threshold: 2, recipients: Vec::new() };
    let forged = forged.split(&SameId(own.group.id)).expect("a deal").shares;
    let asked = app.asks_to_redeal(forged[0].expose(), &people).await.expect("a session");
    app.agrees(&asked, forged[1].expose()).await.expect("agreed");
    app.redeals(&asked).await.expect("new shares");
    app.asks(&shares[0]).await;
}

#[tokio::test]
async fn each_new_custodian_needs_a_key_of_their_own() {
    let (app, mut people) = (TestApp::open().await, People::new(2));
    let shares = app.deals(2, 2).await;
    let first = people.0[0].clone();
    people.0.push(first);
    assert_eq!(app.asks_to_redeal(&shares[0], &people).await.map(drop), Err(QuorumRefusal::DuplicateRecipient(3)));
}
