//! Accounts with a role, and the recovery links that admins issue.

use postern_admin::AdminRefusal;
use postern_core::assurance::{self, FactorReview};
use postern_core::engine::Result;
use postern_core::factor::passkey;
use postern_core::model::{FactorId, Refusal, Role};
use postern_identity::sessions::CompletedSignIn;
use postern_management::Authorizer;
use postern_management::{Management, ManagementRefusal};
use postern_sign_in::SignInOutcome;
use postern_testing::Authenticator;

use crate::harness::{ResultExt, TestApp, Visitor};

/// Creates an account with a role and a console passkey. Returns a browser whose session has been verified with that
/// passkey, and the authenticator that holds it.
pub async fn sign_in_admin(app: &TestApp, address: &str, role: Role) -> (Visitor, Authenticator) {
    let browser = app.visitor().await.sign_in(address).await;
    let mut key = Authenticator::new(address.as_bytes()[0]);
    let approval_code = browser.approval_code(browser.register(&mut key).await).await;
    app.portal.organisation.management.roles().grant_role(&address, role, Some(&approval_code)).await.done();
    browser.step_up_with(&mut key).await;
    (browser, key)
}

impl TestApp {
    /// Issues a recovery link and returns its token.
    pub async fn issue_recovery_token(&self, address: &str) -> String {
        let link = self.portal.admin.accounts().issue_recovery_link(&address).await.done();
        link.url.expose().split_once("/recover#ticket=").expect("a ticket").1.to_owned()
    }
}

impl Visitor {
    /// Returns the admin use cases with this session's permissions.
    pub async fn as_admin(&self) -> Result<Management, ManagementRefusal> {
        let state = self.app.portal.identity.sessions.load_state(&self.context).await;
        let state = state.map_err(|_| Refusal::NoSession)?;
        Authorizer::new(&self.app.portal.organisation.management).for_session(&self.context, &state)
    }

    /// Like [`Self::as_admin`], but as if the request itself had also been confirmed with the session's console
    /// passkey.
    pub async fn as_admin_with_assertion(&self) -> Management {
        let state = self.app.portal.identity.sessions.load_state(&self.context).await.done();
        let key = assurance::role_proof(state.user(), state.session.handle).expect("a console passkey").factor;
        let mut admin = self.as_admin().await.expect("an admin");
        admin.note_assertion(key, &[]);
        admin
    }

    /// Redeems a recovery link with the emailed code, and keeps all usable factors.
    pub async fn redeem(&self, ticket: &str) -> Result<CompletedSignIn> {
        self.redeem_and_disown(ticket, |_| false).await
    }

    /// Redeems a recovery link with the emailed code. Of the factors that the recovery lists for review, disowns (marks
    /// as not the owner's) those for which `select` returns true.
    pub async fn redeem_and_disown(&self, ticket: &str, select: impl Fn(FactorId) -> bool) -> Result<CompletedSignIn> {
        self.app.portal.sign_in.begin_recovery(&self.context, ticket).await?;
        let mut browser = self.clone();
        browser.context.session = match self.submit_sign_in_code(&self.emailed_code().await).await? {
            SignInOutcome::SignedIn(signed_in) => return Ok(signed_in),
            SignInOutcome::SecondFactorRequired(session) => session,
        };

        self.app.portal.sign_in.finish_recovery(&browser.context, browser.review_factors(select).await?).await
    }

    /// Builds the answer to the review step of a pending recovery, in which the owner says which factors are not
    /// theirs. `disowns` selects those factors.
    pub async fn review_factors(&self, disowns: impl Fn(FactorId) -> bool) -> Result<FactorReview> {
        let pending = self.app.portal.sign_in.pending(&self.context).await?;
        let list = pending.and_then(|pending| pending.review).ok_or(Refusal::NoSignIn)?;

        let disowned = || list.factors.iter().filter(|factor| disowns(factor.id));
        Ok(FactorReview {
            as_of: list.as_of,
            marked: disowned().map(|factor| factor.id).collect(),
            intruder_since: disowned().map(|factor| factor.added_at).min(),
        })
    }

    pub async fn approval_code(&self, id: FactorId) -> String {
        let state = self.app.portal.identity.sessions.load_state(&self.context).await.done();
        state.enrolled().find(|factor| factor.id == id).and_then(passkey::approval_code).expect("a key")
    }
}
