//! What admins, applications, strangers and the clock do.

use postern_core::model::{Refusal, Role};
use postern_testing::Authenticator;
use proptest::sample::Index;

use super::event::{Action, Actor, Event, Threat};
use super::model::{Device, GROUP, Grant, Model, PAYROLL, Status};
use crate::harness::accounts::{HOUR, MILLISECOND, MINUTE, STEP_UP_WINDOW};
use crate::harness::oidc::accepted;
use crate::harness::restore::{back_up, restore_over};
use crate::harness::{CookieJar, ResultExt, Visitor};

impl Model {
    /// Forges passkey assertions and exhausts the email rate limit, then checks that the owner is not locked out (G5).
    async fn flood(&mut self, index: Index) -> Option<()> {
        let at = self.choose_credential(Actor::Owner, index).filter(|at| !self.credentials[*at].is_revived)?;
        let Device::Key(key) = &self.credentials[at].device else { return None };
        let mut forged = Authenticator { secret: [0x77; 32], ..key.clone() };
        let before = self.app.portal.admin.diagnosis().diagnose(&self.mail_address(), None, None).await.done().reasons;
        let stranger = self.app.visitor().await;
        let answer = stranger.passkey_assertion(&mut forged, |_| {}).await;
        for _ in 0..6 {
            assert!(matches!(stranger.submit_passkey(&answer).await.refusal(), Refusal::BadAssertion(_)), "G5");
        }
        assert_eq!(
            self.app.portal.admin.diagnosis().diagnose(&self.mail_address(), None, None).await.done().reasons,
            before,
            "G5: a factor is locked"
        );
        while accepted(self.app.visitor().await.request_sign_in(&self.address).await).is_some() {}
        self.sign_in_with_passkey(Actor::Owner, at).await.expect("G5: a stranger blocked a passkey");
        let returning_browser = self.browsers[0].new_session().await;
        accepted(returning_browser.request_sign_in(&self.address).await)
            .expect("G5: a stranger blocked a returning browser");
        self.next_step().await;
        self.app.advance(HOUR);
        Some(())
    }

    pub async fn change_group(&mut self) {
        self.is_in_group = !self.is_in_group;
        let group = GROUP.parse().expect("a group");
        if self.is_in_group {
            self.app.portal.organisation.management.groups().add_member(&self.mail_address(), &group).await.done();
        } else {
            self.app.portal.organisation.management.groups().remove_member(&self.mail_address(), &group).await.done();
            let needs_group = |it: &Grant| it.client.who == Some("group:staff");
            // Leaving the group revokes tokens for good. An authorization code is refused only while the account is
            // outside the group, because its session continues and could get another code once the account is back in
            // the group.
            self.revoke_grants(|it| needs_group(it) && it.tokens.is_some());
            for grant in self.grants.iter().filter(|it| needs_group(it) && it.tokens.is_none()) {
                assert!(grant.client.redeem(&self.app, &grant.code).await.is_none(), "a code works outside the group");
            }
        }
    }

    /// Makes the owner an administrator, makes one of her passkeys a console passkey, and lets her sign in with it.
    pub async fn grant_role(&mut self, index: Index) -> Option<()> {
        self.app
            .portal
            .organisation
            .management
            .roles()
            .grant_role(&self.address, Role::Administrator, None)
            .await
            .done();
        self.console_passkeys.get_or_insert_default();
        self.setup_links.void_all();
        Box::pin(self.apply(Event::AdminApproves, index)).await?;
        self.next_step().await;
        Box::pin(self.act(Actor::Owner, Action::SignInWithPasskey, index)).await
    }

    /// Expects all access to have ended, and lets both actors try to get in.
    pub async fn expect_disabled(&mut self, index: Index) {
        self.recovery_links.void_all();
        self.revoke_access();
        self.expect_logouts_everywhere();
        self.check_grants().await;
        self.expect_no_sign_in(index).await;
    }

    async fn expect_no_sign_in(&mut self, index: Index) {
        let sessions = self.sessions.len();
        for actor in [Actor::Owner, Actor::Attacker] {
            for action in [Action::SignIn, Action::SignInWithPasskey, Action::SignUpWithFormerAddress] {
                Box::pin(self.act(actor, action, index)).await;
                self.next_step().await;
            }
        }
        assert_eq!(self.sessions.len(), sessions, "G6: somebody signed in to a disabled account");
    }

    /// Lets the account's end date pass, and then removes the date and enables the account again. Returns `None` if the
    /// owner is the last administrator, who cannot be given an end date.
    async fn pass_end_date(&mut self, index: Index) -> Option<()> {
        let accounts = self.app.portal.admin.accounts();
        let address = self.mail_address();
        accounts.set_end_date(&address, Some(self.app.now() + MILLISECOND)).await.ok()?;
        self.app.advance(MILLISECOND);

        self.revoke_access();
        self.check_invariants().await;
        self.expect_no_sign_in(index).await;

        if index.index(2) == 0 {
            self.app.portal.upkeep.disable_ended_accounts().await.expect("a store");
        }
        accounts.set_end_date(&address, None).await.done();
        self.expect_logouts_everywhere();
        self.check_grants().await;
        accounts.enable(&address).await.done();
        Some(())
    }

    /// Waits until the owner's last verification is too old to authorise a change, and then gives her cookies to the
    /// attacker.
    fn steal_cookies(&mut self) {
        self.app.advance(STEP_UP_WINDOW + MINUTE);
        self.browsers[1] = self.browsers[0].with_copied_cookie();
        self.cookies[1] = self.cookies[0].clone();
    }

    async fn steal_remembered_cookie(&mut self, index: Index) -> Option<()> {
        self.sign_in(Actor::Owner, &self.address.clone(), true, Some(index)).await?;
        self.next_step().await;
        // A step-up may give the session level 3 before it is remembered.
        self.change(Actor::Owner, Action::StepUp, index).await;
        let day = *index.get(&[2, 29, 31]);
        self.app.advance(HOUR * 24 * (day - 1));
        self.steal_cookies();

        let thief = self.browsers[1].clone();
        assert_eq!(thief.has_valid_session().await, day <= 30, "a session stays for 30 days, and this is day {day}");
        if day <= 30 {
            self.check_remembered(&thief).await;
            self.open_applications(Actor::Attacker).await;
            if self.change(Actor::Owner, Action::StepUp, index).await.is_some() {
                self.app.advance(MINUTE);
                assert!(!thief.has_valid_session().await, "a copied cookie outlived the owner's step-up");
            }
        }
        Some(())
    }

    async fn steal_laptop_and_keys(&mut self, index: Index) -> Option<()> {
        self.choose(index, |it| it.status == Status::Usable && matches!(it.device, Device::Key(_)))?;
        self.sign_in(Actor::Owner, &self.address.clone(), true, Some(index)).await?;
        self.next_step().await;
        self.change(Actor::Owner, Action::StepUp, index).await;
        self.app.advance(HOUR * *index.get(&[1, 13, 20 * 24]));
        self.steal_cookies();

        let thief = self.browsers[1].clone();
        for at in 0..self.credentials.len() {
            let Device::Key(key) = &mut self.credentials[at].device else { continue };
            key.verifies_user = false;
            let touch = self.answer(at, &thief).await;
            let Device::Key(key) = &mut self.credentials[at].device else { continue };
            key.verifies_user = true;

            let passed = accepted(self.app.portal.sign_in.step_up(&thief.context, &touch?).await);
            assert!(passed.is_none(), "a touch without the PIN counted in a remembered session");
        }

        self.check_remembered(&thief).await;
        for action in [Action::AddKey, Action::CreateAdminToken, Action::CreateAppPassword, Action::ChangeAddress] {
            assert!(self.change(Actor::Attacker, action, index).await.is_none(), "the thief could {action:?}");
        }
        Some(())
    }

    async fn check_remembered(&self, thief: &Visitor) {
        assert!(thief.level().await <= 2, "a remembered cookie has level 3");
        assert!(PAYROLL.authorize(thief).await.is_none(), "a remembered cookie opened an application of level 3");
        assert!(thief.as_admin().await.is_err(), "G7: a remembered cookie opened the console");
    }

    async fn sign_in_after_theft(&mut self, index: Index) {
        self.steal_cookies();
        let browser = self.browsers[0].clone();
        let cookies = self.cookies[0].clone();
        // The owner's next sign-in ends the stolen session if it is in the same browser, but not if it is in another
        // browser. Cover both cases.
        if index.index(4) > 0 {
            self.browsers[0] = self.app.visitor().await;
            self.cookies[0] = CookieJar::default();
        }
        let factor = Some(index).filter(|it| it.index(2) == 0);
        if self.sign_in(Actor::Owner, &self.address.clone(), false, factor).await.is_none() {
            self.browsers[0] = browser;
            self.cookies[0] = cookies;
        }
    }

    pub async fn apply(&mut self, event: Event, index: Index) -> Option<()> {
        let portal = self.app.portal.clone();
        let address = self.mail_address();
        match event {
            Event::Act(actor, action) => self.act(actor, action, index).await?,
            Event::Scenario(action) => Box::pin(self.run_scenario(action, index)).await?,
            Event::Wait(duration) => self.app.advance(duration),
            Event::StealCookie if self.threat == Threat::StaleCookie => self.sign_in_after_theft(index).await,
            Event::StealRememberedCookie if self.threat == Threat::StaleCookie => {
                Box::pin(self.steal_remembered_cookie(index)).await?;
            }
            Event::StealLaptopAndKeys => Box::pin(self.steal_laptop_and_keys(index)).await?,
            Event::ThiefPostsDuringStepUp if self.threat == Threat::StaleCookie => {
                self.grant_role(index).await?;
                self.steal_cookies();
                self.interfere_with_step_up(index).await?;
            }
            Event::HelpDesk(abuse) if self.threat == Threat::HelpDesk => self.abuse_help_desk(abuse, index).await?,
            Event::StealCookie | Event::StealRememberedCookie | Event::ThiefPostsDuringStepUp | Event::HelpDesk(_) => {
                return None;
            }
            Event::Theft(event) => Box::pin(self.apply_to_theft(event, index)).await?,
            Event::ConfirmationIsReported => Box::pin(self.report_confirmations(index)).await?,
            Event::PhisherReviewsKey => Box::pin(self.review_key_as_phisher(index)).await?,
            Event::StrangerFloods => self.flood(index).await?,
            Event::AdminResets => {
                portal.admin.accounts().reset_factors(&address).await.done();
                self.set_status(Status::Removed, |_| true);
                self.revoke_access();
            }
            Event::AdminRemoves => {
                let at = self.choose(index, |it| it.status != Status::Removed)?;
                portal.admin.accounts().remove_factor(&address, self.credentials[at].id).await.done();
                self.record_removal(at);
            }
            Event::AdminApproves => {
                let at = self.choose(index, |it| it.user == Actor::Owner && matches!(it.device, Device::Key(_)))?;
                portal.admin.accounts().approve_passkey(&address, &self.approval_code(at).await?).await.done();
                self.record_approval(at);
                self.console_passkeys.iter_mut().for_each(|keys| keys.push(self.credentials[at].id));
            }
            Event::AdminOpensEnrolmentWindow => {
                portal.admin.accounts().open_enrolment_window(&address).await.done();
                self.window_opened_at = self.app.now();
            }
            Event::AdminDisables => {
                portal.admin.accounts().disable(&address).await.done();
                self.expect_disabled(index).await;
                portal.admin.accounts().enable(&address).await.done();
            }
            Event::EndDatePasses => Box::pin(self.pass_end_date(index)).await?,
            Event::AdminGrantsRole => {
                self.grant_role(index).await?;
                self.change(Actor::Owner, Action::CreateAdminToken, index).await?;
            }
            Event::AdminRevokesRole => {
                self.console_passkeys.take()?;
                self.owner_confirmations.clear();
                portal.organisation.management.roles().revoke_role(&address).await.done();
                self.revoke_admin_tokens();
            }
            Event::AdminChangesGroup => self.change_group().await,
            Event::ApplicationGetsTokens => self.get_tokens(self.choose_grant(index, |_| true)?).await?,
            Event::CodeIsReplayed => {
                let at = self.choose_grant(index, |it| it.tokens.is_some())?;
                let grant = &mut self.grants[at];
                assert!(grant.client.redeem(&self.app, &grant.code).await.is_none(), "a code worked twice");
                grant.is_revoked = true;
            }
            Event::Device(event) => Box::pin(self.apply_to_device(event, index)).await?,
            Event::Stored(change) => Box::pin(self.change_stored(change, index)).await,
            Event::Setup(event) => Box::pin(self.apply_to_setup(event)).await?,
            Event::Directory(event) => Box::pin(self.apply_to_directory(event, index)).await?,
            Event::AdminSetsAddress => {
                self.record_address(format!("step{}@example.org", self.step));
                portal.admin.accounts().set_address(&address, &self.mail_address()).await.done();
                self.recovery_links.void_all();
                self.revoke_access();
                self.invalidate_links(0);
            }
            Event::Recovery(event) => Box::pin(self.apply_to_recovery(event, index)).await?,
            Event::BackUp => self.backup = Some(back_up(&portal, self.app.now()).await),
            Event::RestoreBackup => {
                restore_over(&*self.app.store, self.backup.as_ref()?, self.app.now()).await.expect("a restore");
                portal.organisation.oidc.end_invalid_grants().await.expect("a store");
                self.revoke_grants(|_| true);
                self.setup_links.void_all();
            }
        }
        Some(())
    }
}
