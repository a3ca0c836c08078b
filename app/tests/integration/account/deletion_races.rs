//! Races between two sessions of one account.

use postern_core::engine::Result;
use postern_core::model::Refusal;

use crate::harness::accounts::{BOB, MINUTE, email_account};
use crate::harness::{ADA, ResultExt, TestApp, Visitor, after, code};

/// Races a deletion against another operation at various offsets, and asserts that exactly one succeeds.
async fn race_deletion<F>(operation: impl Fn(Visitor, Visitor) -> F, expected_refusals: &[Refusal])
where
    F: Future<Output = Result<()>> + Send + 'static,
{
    let mut deleted = 0;
    let mut survived = 0;
    for (delete_delay, other_delay) in (0..8).map(|calls| (0, calls)).chain((1..32).map(|calls| (calls, 0))) {
        let app = TestApp::open().await;
        let first = email_account(&app).await;
        let second = email_account(&app).await;
        app.advance(MINUTE);
        app.portal.accounts.begin_address_change(&first.signed_in(), BOB).await.done();
        app.emails().await;
        let operation = operation(first, second.clone());
        let deletion = async move { second.app.portal.accounts.delete(&second.signed_in(), ADA, true).await };
        let deletion = tokio::spawn(after(delete_delay, deletion));
        let operation = tokio::spawn(after(other_delay, operation));
        match (deletion.await.expect("no panic"), operation.await.expect("no panic")) {
            (Ok(()), other) => {
                deleted += 1;
                // The deletion also removes the email codes of the sessions that it ends.
                let refusal = other.refusal();
                assert!(
                    matches!(refusal, Refusal::NoSession | Refusal::NoPendingCode),
                    "{refusal:?} after {delete_delay} or {other_delay} calls"
                );
            }
            (rejected, other) => {
                survived += 1;
                other.done();
                let refusal = rejected.refusal();
                assert!(expected_refusals.contains(&refusal), "{refusal:?}");
            }
        }
    }
    assert!(deleted > 0 && survived > 0, "{deleted} {survived}");
}

#[tokio::test]
async fn deletion_racing_with_session_revocation_has_one_winner() {
    let end_session = |first: Visitor, second: Visitor| async move {
        first.app.portal.accounts.sign_out_device(&first.signed_in(), second.device()).await
    };
    race_deletion(end_session, &[Refusal::NoSession]).await;
}

#[tokio::test]
async fn deletion_racing_with_address_change_has_one_winner() {
    let change_address = |first: Visitor, _: Visitor| async move {
        let digits = code(&first.emailed_code().await);
        first.app.portal.accounts.finish_address_change(&first.signed_in(), &digits).await.map(|_| ())
    };
    race_deletion(change_address, &[Refusal::NoSession, Refusal::NotConfirmed]).await;
}
