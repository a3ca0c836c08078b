//! Trusted browsers, which skip the second factor at sign-in.

use std::time::Duration;

use postern_core::factor::{recovery_codes, totp as kind};
use postern_core::model::{Refusal, TrustedBrowser};
use postern_sign_in::SignInOutcome;

use crate::harness::accounts::{MINUTE, recovery, totp, with_recovery_codes, with_totp};
use crate::harness::{ADA, Phone, ResultExt, TestApp, Visitor};

const MONTH: Duration = Duration::from_hours(30 * 24);

impl Visitor {
    /// Signs in with TOTP and marks this browser as trusted.
    pub(super) async fn sign_in_and_trust(&self, phone: &Phone) -> Self {
        let pending_browser = self.begin_sign_in(ADA).await;
        let code = totp(&phone.code(self.app.now()));
        let browser = pending_browser.with_session(
            self.app.portal.sign_in.verify_second_factor(&pending_browser.context, &code, true).await.done(),
        );
        self.app.advance(MINUTE);
        browser
    }

    async fn trusted(&self) -> Vec<TrustedBrowser> {
        let state = self.app.portal.identity.sessions.load_state(&self.context).await.done();
        self.app.portal.accounts.trusted_browsers(&state).into_iter().cloned().collect()
    }

    /// Returns whether this browser can sign in without a second factor.
    async fn is_trusted(&self) -> bool {
        self.app.advance(MINUTE);
        matches!(self.new_session().await.try_sign_in(ADA).await.done(), SignInOutcome::SignedIn(_))
    }
}

#[tokio::test]
async fn trusted_browser_skips_second_factor_at_sign_in_but_not_at_step_up() {
    let app = TestApp::open().await;
    let (owner, phone) = with_totp(&app).await;
    assert!(!owner.is_trusted().await, "it signed in before, which is not enough");
    let ada = app.visitor().await.sign_in_and_trust(&phone).await;
    let first = ada.trusted().await;
    let next = ada.new_session().await.sign_in(ADA).await;
    let state = app.portal.identity.sessions.load_state(&next.context).await.done();
    assert_eq!(state.level.number(), 2);
    assert!(next.has_valid_session().await);
    let refusal = app.portal.recovery_codes.generate(&next.signed_in()).await.refusal();
    assert_eq!(refusal, Refusal::StepUp { with: vec![kind::KIND] });

    let second = next.trusted().await;
    assert_eq!((first.len(), second.len()), (1, 1));
    assert_ne!(first[0].device, second[0].device, "the value is new at each use");
    assert!(first[0].last_used < second[0].last_used && first[0].expires_at == second[0].expires_at);
    assert!(!ada.is_trusted().await, "the earlier value is void");
    assert!(next.is_trusted().await);
}

#[tokio::test]
async fn browser_trust_expires_after_30_days_regardless_of_use() {
    let app = TestApp::open().await;
    let (_, phone) = with_totp(&app).await;
    let mut ada = app.visitor().await.sign_in_and_trust(&phone).await;
    let expires_at = ada.trusted().await[0].expires_at;
    for _ in 0..2 {
        app.advance(MONTH / 3);
        ada = ada.new_session().await.sign_in(ADA).await;
    }

    app.clock.set(expires_at - MINUTE / 2);
    ada = ada.new_session().await.sign_in(ADA).await;

    assert!(!ada.is_trusted().await);
}

#[tokio::test]
async fn trusted_browser_needs_the_second_factor_again_after_a_sensitive_account_change() {
    for change in [
        "factor added",
        "factor removed",
        "address",
        "sign-out everywhere",
        "sessions ended by the admin",
        "recovery code",
        "revoked",
        "all",
    ] {
        let app = TestApp::open().await;
        let (owner, phone, codes) = with_recovery_codes(&app).await;
        let ada = app.visitor().await.sign_in_and_trust(&phone).await;
        let session = ada.trusted().await[0].session;

        match change {
            "factor added" => drop(ada.enrol_hotp().await),
            "factor removed" => ada.remove(&recovery_codes::KIND).await.done(),
            "address" => {
                ada.change_address("ada@example.net").await;
                ada.change_address(ADA).await;
            }
            "sign-out everywhere" => app.portal.accounts.end_other_sessions(&ada.signed_in()).await.done(),
            "sessions ended by the admin" => {
                app.portal.admin.accounts().end_all_sessions(&ADA).await.done();
            }
            "recovery code" => drop(app.visitor().await.sign_in_with(ADA, &recovery(&codes[0])).await),
            "revoked" => app.portal.accounts.revoke_browser_trust(&owner.signed_in(), Some(session)).await.done(),
            _ => app.portal.accounts.revoke_browser_trust(&owner.signed_in(), None).await.done(),
        }

        assert!(!ada.is_trusted().await, "{change}");
    }
}

#[tokio::test]
async fn trusting_one_browser_does_not_let_others_skip_the_second_factor() {
    let app = TestApp::open().await;
    let (owner, phone) = with_totp(&app).await;
    let ada = app.visitor().await.sign_in_and_trust(&phone).await;
    assert!(!app.visitor().await.is_trusted().await);
    assert!(!owner.is_trusted().await);
    app.portal.accounts.revoke_browser_trust(&owner.signed_in(), Some(owner.context.session.handle)).await.done();
    assert!(ada.is_trusted().await, "another browser was named");
}
