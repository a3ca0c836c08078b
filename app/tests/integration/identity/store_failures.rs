//! A committed change is reported as successful even if a later store call fails.

use postern_core::factor::{recovery_codes, totp};
use postern_core::model::{EventKind, FactorId, Refusal};
use postern_sign_in::SignInOutcome;

use crate::harness::accounts::{BOB, MINUTE, email_account, recovery, ticket, with_recovery_codes, with_totp};
use crate::harness::{ADA, ResultExt, TestApp, Visitor, code};

/// Fails each store call in turn and asserts that the operation reports success if and only if it took effect.
async fn assert_result_matches_state<S, A, D>(set_up: impl AsyncFn(&TestApp) -> S, action: A, took_effect: D)
where
    A: AsyncFn(&TestApp, &S) -> bool,
    D: AsyncFn(&TestApp, &S) -> bool,
{
    for calls in 0..100 {
        let app = TestApp::open().await;
        let set_up = set_up(&app).await;
        let before = app.store.calls();
        app.store.fail_after(calls);
        let succeeded = action(&app, &set_up).await;
        let ran_without_failure = app.store.calls() - before <= calls;
        app.store.set_down(false);
        assert_eq!(succeeded, took_effect(&app, &set_up).await, "failure after {calls} store calls");
        if ran_without_failure {
            assert!(succeeded, "without a failure");
            return;
        }
    }
    panic!("more than 100 store calls");
}

async fn is_signed_out(visitor: &Visitor) -> bool {
    matches!(
        visitor.app.portal.identity.sessions.load_state(&visitor.context).await,
        Err(postern_core::engine::UseCaseError::Refused(Refusal::NoSession))
    )
}

#[tokio::test]
async fn committed_factor_removal_succeeds_despite_store_failure() {
    let set_up = async |app: &TestApp| {
        let (ada, _) = with_totp(app).await;
        let factor = ada.factor(&totp::KIND).await.expect("an app");
        (ada, factor)
    };

    let remove = async |app: &TestApp, (ada, factor): &(Visitor, FactorId)| {
        app.portal.identity.factor_editor.remove_factor(&ada.context, *factor).await.is_ok()
    };
    let is_removed = async |_: &TestApp, (ada, _): &(Visitor, FactorId)| ada.factor(&totp::KIND).await.is_none();

    assert_result_matches_state(set_up, remove, is_removed).await;
}

#[tokio::test]
async fn committed_sign_out_succeeds_despite_store_failure() {
    let sign_out = async |app: &TestApp, ada: &Visitor| app.portal.identity.sessions.end(&ada.context).await.is_ok();
    assert_result_matches_state(email_account, sign_out, async |_, ada| is_signed_out(ada).await).await;
}

#[tokio::test]
async fn committed_account_deletion_succeeds_despite_store_failure() {
    let delete =
        async |app: &TestApp, ada: &Visitor| app.portal.accounts.delete(&ada.signed_in(), ADA, true).await.is_ok();
    assert_result_matches_state(email_account, delete, async |_, ada| is_signed_out(ada).await).await;
}

#[tokio::test]
async fn committed_address_change_succeeds_despite_store_failure() {
    // The ninth change evicts a former address, whose index entry is deleted after the commit.
    let set_up = async |app: &TestApp| {
        let ada = email_account(app).await;
        for number in 0..8 {
            app.advance(MINUTE);
            ada.change_address(&format!("ada{number}@example.net")).await;
        }
        app.advance(MINUTE);
        app.portal.accounts.begin_address_change(&ada.signed_in(), BOB).await.done();
        let digits = ada.emailed_code().await;
        (ada, digits)
    };

    let change = async |app: &TestApp, (ada, digits): &(Visitor, String)| {
        app.portal.accounts.finish_address_change(&ada.signed_in(), &code(digits)).await.is_ok()
    };
    let is_changed = async |app: &TestApp, (ada, _): &(Visitor, String)| {
        let state = app.portal.identity.sessions.load_state(&ada.context).await.done();
        state.address().expect("an address").is_some_and(|address| address.to_string() == BOB)
    };

    assert_result_matches_state(set_up, change, is_changed).await;
}

#[tokio::test]
async fn committed_not_me_report_succeeds_despite_store_failure() {
    let set_up = async |app: &TestApp| {
        let (ada, _) = with_totp(app).await;
        (ada, ticket(app).await, app.visitor().await)
    };

    let report = async |app: &TestApp, (_, link, stranger): &(Visitor, String, Visitor)| {
        app.portal.reports.report(&stranger.context, link, None).await.is_ok()
    };

    assert_result_matches_state(set_up, report, async |_, (ada, ..)| is_signed_out(ada).await).await;
}

#[tokio::test]
async fn failed_sign_up_can_be_retried_with_same_address() {
    for calls in 0..100 {
        let app = TestApp::open().await;
        let visitor = app.visitor().await;
        visitor.request_sign_in(ADA).await.done();

        let digits = visitor.emailed_code().await;

        app.store.fail_after(calls);
        let succeeded = visitor.submit_sign_in_code(&digits).await.is_ok();
        app.store.set_down(false);
        if succeeded {
            assert!(calls > 2, "no call that could fail");
            return;
        }

        app.advance(MINUTE);
        let again = visitor.try_sign_in(ADA).await;
        assert!(matches!(again, Ok(SignInOutcome::SignedIn(_))), "after {calls} store calls: {again:?}");
    }

    panic!("a sign-up of more than a hundred calls");
}

mod slow {
    use super::*;

    #[tokio::test]
    async fn committed_recovery_code_sign_in_succeeds_despite_store_failure() {
        let set_up = async |app: &TestApp| {
            let (ada, _, codes) = with_recovery_codes(app).await;
            let pending_browser = app.visitor().await.begin_sign_in(ADA).await;
            (ada, pending_browser, recovery(&codes[0]))
        };

        let sign_in = async |_: &TestApp, (_, pending_browser, codes): &(Visitor, Visitor, _)| {
            pending_browser.submit_factor(codes).await.is_ok()
        };
        let is_used = async |app: &TestApp, (ada, _, _): &(Visitor, Visitor, _)| {
            let events = app.portal.accounts.activity(&ada.context).await.done();
            events.iter().any(|event| (event.kind, &event.factor) == (EventKind::SignedIn, &recovery_codes::KIND))
        };

        assert_result_matches_state(set_up, sign_in, is_used).await;
    }
}
