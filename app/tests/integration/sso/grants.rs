//! What many OpenID Connect grants cost an account, and which of them go at its limit or in a sweep.

use futures::FutureExt as _;
use postern_core::port::Store as _;
use postern_identity::users::tables;
use postern_sso::oidc::TokenResponse;

use crate::harness::accounts::{HOUR, MINUTE, email_account};
use crate::harness::oidc::{Client, has_access, register};
use crate::harness::{ADA, TestApp, Visitor};

fn clients() -> [Client; 5] {
    ["wiki", "notes", "board", "mail", "chat"].map(|id| Client { id, level: 1, who: None })
}

async fn open(client: Client, browser: &Visitor) -> TokenResponse {
    let code = client.authorize(browser).await.expect("a code");
    client.redeem(&browser.app, &code).await.expect("tokens")
}

#[tokio::test]
async fn record_that_the_gate_reads_does_not_grow_with_sign_ins_and_grants() {
    let app = TestApp::open().await;
    let [wiki, notes, ..] = clients();
    register(&app, &[wiki, notes]).await;
    let mut ada = email_account(&app).await;
    let key = tables::user(ada.context.session.user).untyped();
    let mut sizes = Vec::new();
    for _ in 0..50 {
        app.advance(HOUR * 2);
        ada = ada.new_session().await.sign_in(ADA).await;
        open(wiki, &ada).await;
        open(notes, &ada).await;
        sizes.push(app.store.load(&key, app.now()).await.expect("a store").expect("an account").value.len());
    }
    // The encoding of ids and counters varies by a few bytes. One more session would take over a hundred.
    assert!(sizes.iter().all(|size| *size <= sizes[0] + 48), "{sizes:?}");
}

#[tokio::test]
async fn grant_beyond_300_of_an_account_evicts_the_least_recently_used() {
    let app = TestApp::open().await;
    register(&app, &clients()).await;
    let mut grants = Vec::new();
    for _ in 0..3 {
        let browser = email_account(&app).await;
        for client in clients().into_iter().cycle().take(100) {
            app.advance(MINUTE / 10);
            grants.push((client, open(client, &browser).await));
        }
    }
    let works = async |at: usize| grants[at].0.refresh(&app, &grants[at].1).await.is_some();
    app.advance(MINUTE);
    assert!(works(0).await);
    open(clients()[0], &email_account(&app).await).await;
    assert_eq!([works(0).await, works(1).await, works(2).await], [true, false, true]);
}

#[tokio::test]
async fn grant_that_is_refreshed_at_its_last_moment_survives_a_sweep_in_progress() {
    let [wiki, ..] = clients();

    // The store yields before each call, so the sweep is suspended at each of them in turn.
    for polls in 1..100 {
        let app = TestApp::open().await;
        register(&app, &[wiki]).await;
        let tokens = open(wiki, &email_account(&app).await).await;
        app.advance_to_just_before(wiki.registration(&app).connection.refresh_lifetime);

        let mut sweep = Box::pin(app.portal.oidc.end_invalid_grants());
        if (0..polls).any(|_| sweep.as_mut().now_or_never().is_some()) {
            assert!(polls > 1, "the sweep was never suspended");
            return;
        }
        let tokens = wiki.refresh(&app, &tokens).await.expect("tokens");
        app.advance(MINUTE);
        sweep.await.expect("a store");

        assert!(has_access(&app, &tokens).await, "after {polls} polls");
    }
    panic!("the sweep does not end");
}
