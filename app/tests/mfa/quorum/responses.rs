//! Who has approved or declined a request, as its page and the audit log name them.

use postern_admin::AuditQuery;
use postern_quorum::ResponseKind::{Approved, Declined, Displaced, NotNeeded, OthersDeclined, Rejected, Requested};
use postern_quorum::{NewQuorumSession, Participant, QuorumRefusal, Respondent, ResponseKind, SubmittedShare};

use super::forged::forged;
use super::requesters::{identify, request};
use crate::harness::{ResultExt, TestApp, network};

/// The name that these tests use for somebody who is not signed in.
const NOBODY: &str = "";

impl TestApp {
    async fn participant(&self, name: &str) -> Participant {
        identify(&self.account(&format!("{name}@example.org")).await).await
    }

    async fn approve_as(
        &self,
        session: &NewQuorumSession,
        who: &Participant,
        share: &str,
    ) -> Result<(), QuorumRefusal> {
        let share = SubmittedShare::Plain(share);
        self.quorum.submit_share(&session.id, network(1), Some(who), share).await.or_refusal().map(drop)
    }

    async fn assert_rows(&self, session: &NewQuorumSession, expected: &[(&str, ResponseKind)]) {
        let responses = self.quorum.progress(&session.id).await.done().responses.into_iter();
        let rows: Vec<_> =
            responses.map(|it| (name_in(it.responder.address.map(|it| it.to_string())), it.kind)).collect();
        assert_eq!(rows.iter().map(|(name, kind)| (name.as_str(), kind.clone())).collect::<Vec<_>>(), expected);
    }

    /// Returns the names of the people in the audit events with this action, in alphabetical order.
    async fn logged_people(&self, action: &str) -> Vec<String> {
        let query = AuditQuery { action: Some(action.to_owned()), ..AuditQuery::default() };
        let events = self.portal.admin.audit().events(&query, None).await.expect("a store").items;
        let mut names: Vec<_> = events.into_iter().map(|event| name_in(event.address)).collect();
        names.sort();
        names
    }
}

/// Returns somebody who is not signed in.
fn browser(number: u8) -> Respondent<'static> {
    Respondent { account: None, browser: Some([number; 16].into()) }
}

fn name_in(address: Option<String>) -> String {
    address.unwrap_or_default().replace("@example.org", "")
}

#[tokio::test]
async fn approvers_are_named_and_lose_their_tick_if_their_share_is_forged_or_unchecked() {
    let app = TestApp::open().await;
    let (ben, eve) = (app.participant("ben").await, app.participant("eve").await);
    let shares = app.deal_shares(2, 3).await;
    let session = app.begin(&shares[0]).await;

    app.approve_as(&session, &eve, &forged(&shares[1], 1)).await.expect("not yet detected");
    app.approve_as(&session, &ben, &shares[1]).await.expect("share accepted");
    assert_eq!(app.approve_as(&session, &eve, &shares[1]).await, Err(QuorumRefusal::DuplicateShare(2)));
    app.assert_rows(&session, &[(NOBODY, Requested), ("eve", Approved), ("ben", Approved)]).await;
    assert_eq!(app.logged_people("quorum.approved").await, ["ben", "eve"]);

    app.code(&session).await.expect("a code");
    app.approve_as(&session, &eve, &forged(&shares[2], 1)).await.expect("not checked");

    let rejected = Rejected(QuorumRefusal::ForgedShare(2));
    app.assert_rows(&session, &[(NOBODY, Requested), ("ben", Approved), ("eve", NotNeeded), ("eve", rejected)]).await;
}

#[tokio::test]
async fn anonymous_forgeries_do_not_displace_a_named_share_from_the_same_network() {
    let app = TestApp::open().await;
    let ben = app.participant("ben").await;
    let shares = app.deal_shares(2, 3).await;
    let session = app.begin(&shares[0]).await;
    app.approve_as(&session, &ben, &shares[1]).await.expect("share accepted");

    for offset in 1..=4 {
        app.submit(&session.id, &forged(&shares[1], offset)).await.expect("not yet detected");
    }

    assert_eq!(app.code(&session).await, Ok(app.expected_code()));
}

#[tokio::test]
async fn forger_stays_on_the_list_when_later_shares_displace_hers() {
    let app = TestApp::open().await;
    let (ben, eve) = (app.participant("ben").await, app.participant("eve").await);
    let shares = app.deal_shares(2, 3).await;
    let session = app.begin(&shares[0]).await;
    app.approve_as(&session, &eve, &forged(&shares[1], 1)).await.expect("not yet detected");

    for offset in 2..=5 {
        app.approve_as(&session, &ben, &forged(&shares[1], offset)).await.expect("not yet detected");
    }

    let expected = [vec![(NOBODY, Requested)], vec![("ben", Approved); 4], vec![("eve", Displaced)]].concat();
    app.assert_rows(&session, &expected).await;
}

#[tokio::test]
async fn declining_withdraws_the_share_that_the_same_account_has_sent() {
    let app = TestApp::open().await;
    let ben = app.participant("ben").await;
    let shares = app.deal_shares(3, 3).await;
    let session = app.begin(&shares[0]).await;
    assert!(!app.quorum.decline(&session.id, network(1), Some(&ben)).await.done());
    app.approve_as(&session, &ben, &shares[1]).await.expect("share accepted");

    assert!(app.quorum.decline(&session.id, network(2), Some(&ben)).await.done());

    app.assert_rows(&session, &[(NOBODY, Requested), ("ben", Declined)]).await;
    app.submit(&session.id, &shares[2]).await.expect("share accepted");
    assert_eq!(app.code(&session).await, Err(QuorumRefusal::Incomplete { provided: 2, threshold: 3 }));
    assert_eq!(app.logged_people("quorum.declined").await, ["ben", "ben"]);
    assert!(app.logged_values("quorum.declined").await.contains(&"shares: 2".to_owned()));
}

#[tokio::test]
async fn declining_withdraws_an_encrypted_share_that_the_same_browser_has_sent() {
    let app = TestApp::open().await;
    let shares = app.deal_shares(2, 2).await;
    let session = app.begin(&shares[0]).await;
    let key: age::x25519::Recipient = session.public_key.parse().expect("a recipient");
    let file = age::encrypt_and_armor(&key, shares[1].as_bytes()).expect("an age file");
    app.quorum.submit_share(&session.id, network(1), browser(1), SubmittedShare::Encrypted(&file)).await.done();

    assert!(app.quorum.decline(&session.id, network(1), browser(1)).await.done());

    assert_eq!(app.code(&session).await, Err(QuorumRefusal::Incomplete { provided: 1, threshold: 2 }));
}

#[tokio::test]
async fn declining_removes_neither_the_requesters_share_nor_anybody_elses() {
    let app = TestApp::open().await;
    let (ada, ben) = (app.participant("ada").await, app.participant("ben").await);
    let shares = app.deal_shares(3, 3).await;
    let session = app.quorum.begin_session(network(1), request(&ada, &shares[0])).await.done();
    let at_one_computer = |account| Respondent { account: Some(account), ..browser(1) };
    app.quorum
        .submit_share(&session.id, network(1), at_one_computer(&ben), SubmittedShare::Plain(&shares[1]))
        .await
        .done();
    app.submit(&session.id, &shares[2]).await.expect("share accepted");

    for who in [at_one_computer(&ada), browser(2), Respondent::default()] {
        assert!(!app.quorum.decline(&session.id, network(1), who).await.done());
    }

    assert_eq!(app.code(&session).await, Ok(app.expected_code()));
}

#[tokio::test]
async fn declining_is_too_late_once_the_secret_has_been_reconstructed() {
    let app = TestApp::open().await;
    let ben = app.participant("ben").await;
    let shares = app.deal_shares(2, 2).await;
    let session = app.begin(&shares[0]).await;
    app.approve_as(&session, &ben, &shares[1]).await.expect("share accepted");
    app.code(&session).await.expect("a code");

    let refusal = app.quorum.decline(&session.id, network(1), Some(&ben)).await.or_refusal();

    assert_eq!(refusal, Err(QuorumRefusal::TooLate));
    app.assert_rows(&session, &[(NOBODY, Requested), ("ben", Approved)]).await;
}

#[tokio::test]
async fn decline_is_never_stored_without_its_audit_event() {
    for calls in 0.. {
        let app = TestApp::open().await;
        let session = app.begin(&app.deal_shares(2, 2).await[0]).await;

        app.store.fail_after(calls);
        let result = app.quorum.decline(&session.id, network(1), None).await;
        app.store.set_down(false);

        let is_stored = app.quorum.progress(&session.id).await.done().responses.len() == 2;
        assert_eq!(is_stored, result.is_ok(), "after {calls} calls");
        if is_stored {
            return assert_eq!(app.logged_people("quorum.declined").await, [NOBODY]);
        }
    }
}

#[tokio::test]
async fn strangers_who_decline_get_a_row_each_but_cannot_crowd_out_an_account() {
    let app = TestApp::open().await;
    let shares = app.deal_shares(3, 3).await;
    let session = app.begin(&shares[0]).await;

    for number in 1..=12 {
        app.quorum.decline(&session.id, network(1), browser(number)).await.done();
    }
    app.quorum.decline(&session.id, network(1), Some(&app.participant("ben").await)).await.done();
    app.quorum.submit_share(&session.id, network(1), browser(1), SubmittedShare::Plain(&shares[1])).await.done();

    let (first, last) = ([(NOBODY, Requested), (NOBODY, Approved)], [(NOBODY, OthersDeclined), ("ben", Declined)]);
    app.assert_rows(&session, &[&first[..], &vec![(NOBODY, Declined); 9], &last].concat()).await;
}

#[tokio::test]
async fn somebody_who_has_declined_can_still_approve() {
    let app = TestApp::open().await;
    let ben = app.participant("ben").await;
    let shares = app.deal_shares(2, 2).await;
    let session = app.begin(&shares[0]).await;

    for who in [Some(&ben).into(), browser(1), Some(&ben).into(), browser(1)] {
        app.quorum.decline(&session.id, network(1), who).await.done();
    }
    app.assert_rows(&session, &[(NOBODY, Requested), ("ben", Declined), (NOBODY, Declined)]).await;
    assert_eq!(app.logged_people("quorum.declined").await, [NOBODY, "ben"]);

    app.approve_as(&session, &ben, &shares[1]).await.expect("share accepted");

    app.assert_rows(&session, &[(NOBODY, Requested), ("ben", Approved), (NOBODY, Declined)]).await;
    assert_eq!(app.code(&session).await, Ok(app.expected_code()));
}

#[tokio::test]
async fn first_ten_accounts_that_decline_are_named_and_everybody_else_shares_one_row_and_event() {
    let app = TestApp::open().await;
    let shares = app.deal_shares(2, 2).await;
    let session = app.begin(&shares[0]).await;
    let names: Vec<_> = ('a'..='l').map(|letter| format!("person-{letter}")).collect();

    for name in &names {
        app.quorum.decline(&session.id, network(1), Some(&app.participant(name).await)).await.done();
    }
    app.quorum.decline(&session.id, network(1), None).await.done();

    let named = names[..10].iter().map(|name| (name.as_str(), Declined));
    let rows: Vec<_> = [(NOBODY, Requested)].into_iter().chain(named).chain([(NOBODY, OthersDeclined)]).collect();
    app.assert_rows(&session, &rows).await;
    assert_eq!(app.logged_people("quorum.declined").await, [&[String::new()], &names[..10]].concat());
}

#[tokio::test]
async fn declining_until_the_limit_does_not_keep_that_network_from_approving() {
    let app = TestApp::open().await;
    let shares = app.deal_shares(2, 2).await;
    let session = app.begin(&shares[0]).await;

    for _ in 0..120 {
        app.quorum.decline(&session.id, network(1), None).await.done();
    }
    let refusal = app.quorum.decline(&session.id, network(1), None).await.or_refusal();

    assert!(matches!(refusal, Err(QuorumRefusal::TooManyRequests { .. })), "{refusal:?}");
    app.submit(&session.id, &shares[1]).await.expect("share accepted");
}

/// The requester's page reloads whenever somebody sends something, and each reload asks for a code.
#[tokio::test]
async fn asking_for_a_code_before_the_approval_does_not_use_up_the_limit_on_codes() {
    let app = TestApp::open().await;
    let shares = app.deal_shares(2, 2).await;
    let session = app.begin(&shares[0]).await;

    for _ in 0..121 {
        assert_eq!(app.code(&session).await, Err(QuorumRefusal::Incomplete { provided: 1, threshold: 2 }));
    }
    app.submit(&session.id, &shares[1]).await.expect("share accepted");

    assert_eq!(app.code(&session).await, Ok(app.expected_code()));
}
