//! Events for recovery links and their temporary access codes. The attacker is given each link and code once it should
//! no longer work.

use postern_core::model::{Refusal, Timestamp};
use postern_identity::sessions::CompletedSignIn;
use postern_sign_in::SignInOutcome;
use proptest::sample::Index;

use super::event::{Action, Actor, RecoveryEvent};
use super::model::{Model, Status};
use crate::harness::accounts::{HOUR, WRONG_ACCESS_CODE};
use crate::harness::oidc::accepted;
use crate::harness::{ResultExt, Visitor};

#[derive(Clone)]
struct RecoveryLink {
    ticket: String,
    code: String,
    /// `None` once the link must no longer work, whatever the time.
    expires_at: Option<Timestamp>,
}

/// All links that were issued, oldest first.
#[derive(Default)]
pub struct RecoveryLinks(Vec<RecoveryLink>);

impl RecoveryLinks {
    pub fn void_all(&mut self) {
        for link in &mut self.0 {
            link.expires_at = None;
        }
    }
}

impl Model {
    pub async fn apply_to_recovery(&mut self, event: RecoveryEvent, index: Index) -> Option<()> {
        match event {
            RecoveryEvent::AdminIssuesLink => {
                self.issue_recovery_link().await;
            }
            RecoveryEvent::OwnerUsesLink => {
                let link = self.working_recovery_link().await;
                self.sign_in(Actor::Attacker, &self.address.clone(), false, None).await;

                let browser = self.app.visitor().await;
                let signed_in = accepted(browser.redeem(&link.ticket).await)?;
                self.finish_recovery(&browser, signed_in, index).await?;
            }
            RecoveryEvent::OwnerUsesCode => {
                let link = self.working_recovery_link().await;
                let listener = self.app.visitor().await;
                assert!(listener.submit_access_code(&link.code).await.is_err(), "an access code alone signs in");
                self.try_access_codes().await?;

                let browser = self.pass_email_step().await?;
                let signed_in = accepted(browser.submit_access_code(&link.code).await);
                self.finish_recovery(&browser, signed_in.expect("G5: guesses blocked an access code"), index).await?;
            }
            RecoveryEvent::AttackerTriesCodes => self.try_access_codes().await?,
        }
        Some(())
    }

    async fn issue_recovery_link(&mut self) -> RecoveryLink {
        let issued = self.app.portal.admin.accounts().issue_recovery_link(&self.address).await.done();
        let link = RecoveryLink {
            ticket: issued.url.expose().split_once("#ticket=").expect("a ticket").1.to_owned(),
            code: issued.code.expose().clone(),
            expires_at: Some(self.app.now() + HOUR * 24),
        };

        self.recovery_links.void_all();
        self.recovery_links.0.push(link.clone());
        link
    }

    /// Returns the latest link if the portal accepts it, and otherwise a new one.
    async fn working_recovery_link(&mut self) -> RecoveryLink {
        if let Some(link) = self.recovery_links.0.last()
            && self.app.portal.sign_in.read_recovery_link(&link.ticket).await.is_ok()
        {
            return link.clone();
        }
        self.issue_recovery_link().await
    }

    /// Returns a new browser with a pending sign-in.
    async fn pass_email_step(&self) -> Option<Visitor> {
        let mut browser = self.app.visitor().await;
        accepted(self.app.portal.sign_in.begin_recovery_by_code(&browser.context, &self.mail_address()).await)?;

        let outcome = accepted(browser.submit_sign_in_code(&browser.emailed_code().await).await)?;
        let SignInOutcome::SecondFactorRequired(session) = outcome else { panic!("G1: a mailbox was enough") };
        browser.context.session = session;
        Some(browser)
    }

    async fn try_access_codes(&self) -> Option<()> {
        let attacker = self.pass_email_step().await?;

        for link in self.recovery_links.0.iter().rev().filter(|link| link.expires_at <= Some(self.app.now())) {
            assert!(attacker.submit_access_code(&link.code).await.is_err(), "G4: a void access code works");
            assert!(self.app.portal.sign_in.read_recovery_link(&link.ticket).await.is_err(), "G4: a void link works");
        }

        for _ in 0..10 {
            assert!(attacker.submit_access_code(WRONG_ACCESS_CODE).await.is_err(), "G1: a wrong access code works");
        }
        let refusal = attacker.submit_access_code(WRONG_ACCESS_CODE).await.refusal();
        assert!(matches!(refusal, Refusal::Throttled { .. }), "G1: guesses are not slowed down");
        Some(())
    }

    /// Records everything that a completed recovery revokes, and lets the owner add a factor.
    pub async fn finish_recovery(&mut self, browser: &Visitor, signed_in: CompletedSignIn, index: Index) -> Option<()> {
        self.recovery_links.void_all();
        self.set_status(Status::Removed, |it| it.status == Status::Suspended);
        self.revoke_access();
        self.invalidate_links(0);
        self.open_session(Actor::Owner, browser, signed_in);
        self.recovery = Some((self.browsers[0].context.session.handle, self.app.now(), self.step));
        self.change(Actor::Owner, *index.get(&[Action::AddKey, Action::AddTotp]), index).await
    }
}
