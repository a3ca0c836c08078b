//! The quorum session of a signed-in requester ends when the requester's access is revoked, and gives no codes
//! while they are signed out.

use std::time::Duration;

use age::x25519::Identity;
use postern_quorum::{
    NewQuorumSession, Participant, QuorumRefusal, QuorumSessionRequest, RedealRequest, SubmittedShare,
};

use super::setup::HOUR;
use crate::harness::accounts::{email_account, report_latest};
use crate::harness::{ADA, ResultExt, TestApp, Visitor, network};

pub(super) async fn identify(visitor: &Visitor) -> Participant {
    let state = visitor.app.portal.identity.sessions.load_state(&visitor.context).await.done();
    Participant::new(&state).done()
}

pub(super) const fn request<'a>(requester: &'a Participant, share: &'a str) -> QuorumSessionRequest<'a> {
    QuorumSessionRequest {
        requester: Some(requester),
        share,
        ttl_secs: HOUR,
        reason: "",
        threshold_and_size: (None, None),
    }
}

async fn approved_request(visitor: &Visitor) -> NewQuorumSession {
    let app = &visitor.app;
    let shares = app.deal_shares(2, 2).await;
    let requester = identify(visitor).await;
    let session = app.quorum.begin_session(network(1), request(&requester, &shares[0])).await.done();

    app.submit(&session.id, &shares[1]).await.expect("share accepted");
    assert_eq!(app.code(&session).await, Ok(app.expected_code()));
    session
}

#[tokio::test]
async fn reporting_an_account_as_compromised_ends_the_quorum_session_it_started() {
    let app = TestApp::open().await;
    let ada = email_account(&app).await;
    app.portal.accounts.export(&ada.signed_in()).await.done();
    let session = approved_request(&ada).await;

    report_latest(&app).await;

    assert_eq!(app.code(&session).await, Err(QuorumRefusal::SessionEnded));
    assert_eq!(app.quorum.progress(&session.id).await.or_refusal(), Err(QuorumRefusal::SessionEnded));
}

#[tokio::test]
async fn codes_stop_when_the_requesters_browser_session_times_out() {
    let app = TestApp::open().await;
    let ada = email_account(&app).await;
    app.advance(Duration::from_mins(30));
    let session = approved_request(&ada).await;

    app.advance(Duration::from_mins(45));

    assert_eq!(app.code(&session).await, Err(QuorumRefusal::SignedOut));
}

#[tokio::test]
async fn signing_out_stops_the_codes_until_the_same_account_has_signed_in_again() {
    let app = TestApp::open().await;
    let ada = email_account(&app).await;
    let session = approved_request(&ada).await;
    let resume = async |visitor| {
        let account = identify(&visitor).await;
        app.quorum.resume(&session.id, network(1), session.private_key.expose(), &account).await.or_refusal()
    };

    app.portal.identity.sessions.end(&ada.context).await.done();
    assert_eq!(app.code(&session).await, Err(QuorumRefusal::SignedOut));

    assert_eq!(resume(app.account("eve@example.org").await).await, Err(QuorumRefusal::SignedOut));
    assert_eq!(app.code(&session).await, Err(QuorumRefusal::SignedOut));

    assert_eq!(resume(email_account(&app).await).await, Ok(()));
    assert_eq!(app.code(&session).await, Ok(app.expected_code()));
}

#[tokio::test]
async fn disabling_the_requesters_account_ends_the_quorum_session_permanently() {
    let app = TestApp::open().await;
    let accounts = app.portal.admin.accounts();
    let session = approved_request(&email_account(&app).await).await;

    accounts.disable(&ADA).await.done();
    accounts.enable(&ADA).await.done();
    assert_eq!(app.code(&session).await, Err(QuorumRefusal::SessionEnded));

    accounts.delete(&ADA).await.done();
    assert_eq!(app.code(&session).await, Err(QuorumRefusal::SessionEnded));
}

#[tokio::test]
async fn new_custodians_can_still_collect_their_shares_after_the_requesters_account_is_deleted() {
    let app = TestApp::open().await;
    let requester = identify(&email_account(&app).await).await;
    let shares = app.deal_shares(2, 2).await;
    let recipients = (0..2).map(|_| Identity::generate().to_public().to_string()).collect();
    let redeal =
        RedealRequest { session: request(&requester, &shares[0]), threshold: 2, names: Vec::new(), recipients };
    let session = app.quorum.begin_redeal(network(1), redeal).await.done();
    app.quorum
        .submit_share_after_viewing(&session.id, network(1), None, SubmittedShare::Plain(&shares[1]))
        .await
        .done();
    app.quorum.redeal(&session.id, network(1), session.private_key.expose()).await.done();

    app.portal.admin.accounts().delete(&ADA).await.done();

    let progress = app.quorum.progress(&session.id).await.done();
    assert!(progress.redeal.is_some_and(|redeal| redeal.new_shares.is_some()));
}
