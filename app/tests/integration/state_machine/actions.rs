//! What the owner and the attacker do to the owner's account.

use postern_core::factor::passkey::RegistrationResponse;
use postern_core::factor::{self, recovery_codes};
use postern_core::model::Permission;
use postern_identity::sessions::CompletedSignIn;
use postern_management::NewAdminToken;
use postern_sign_in::SignInOutcome;
use postern_sso::forward_auth::AppPasswordRequest;
use postern_testing::Authenticator;
use proptest::sample::Index;
use serde_json::json;

use super::event::{Action, Actor, Threat};
use super::model::{BOARD, CLIENTS, Credential, Device, Grant, Model, PAYROLL, Status, TERMINAL};
use crate::harness::accounts::{HOUR, STEP_UP_WINDOW, plain_codes};
use crate::harness::oidc::{Client, accepted, has_access, reported_level};
use crate::harness::{ORIGIN, Phone, ResultExt, Token, Visitor, code};
use crate::organisation::sso::app_passwords::CALENDAR;

impl Model {
    pub async fn sign_in(&mut self, actor: Actor, address: &str, stays: bool, index: Option<Index>) -> Option<()> {
        let credential = index.and_then(|index| self.choose_credential(actor, index));
        self.sign_in_with(actor, address, stays, credential).await
    }

    /// Signs in with an email code. If a second factor is needed, uses `self.credentials[at]`.
    pub async fn sign_in_with(&mut self, actor: Actor, address: &str, stays: bool, at: Option<usize>) -> Option<()> {
        let mut browser = self.browsers[actor as usize].new_session().await;
        browser.context.session.stays = stays;
        accepted(browser.request_sign_in(address).await)?;
        let signed_in = match accepted(browser.submit_sign_in_code(&browser.emailed_code().await).await)? {
            SignInOutcome::SignedIn(signed_in) => signed_in,
            SignInOutcome::SecondFactorRequired(session) => {
                browser.context.session = session;
                self.pass_second_factor(&browser, at?).await?
            }
        };
        self.open_session(actor, &browser, signed_in);
        Some(())
    }

    pub async fn sign_in_if_necessary(&mut self, actor: Actor, index: Index) -> Option<()> {
        let browser = &self.browsers[actor as usize];
        if !browser.context.is_signed_in() || !browser.has_valid_session().await {
            self.sign_in(actor, &self.address.clone(), false, Some(index)).await?;
            self.next_step().await;
        }
        Some(())
    }

    async fn pass_second_factor(&mut self, browser: &Visitor, at: usize) -> Option<CompletedSignIn> {
        let answer = self.answer(at, browser).await?;
        let signed_in = accepted(self.app.portal.sign_in.verify_second_factor(&browser.context, &answer).await)?;
        self.record_proof(signed_in.session.handle, at);
        Some(signed_in)
    }

    pub async fn sign_in_with_passkey(&mut self, actor: Actor, at: usize) -> Option<()> {
        let browser = self.browsers[actor as usize].new_session().await;
        let Device::Key(key) = &mut self.credentials[at].device else { return None };
        let signed_in = accepted(browser.submit_passkey(&browser.passkey_assertion(key, |_| {}).await).await)?;
        self.record_proof(signed_in.session.handle, at);
        self.open_session(actor, &browser, signed_in);
        Some(())
    }

    /// Follows `self.links[link]` to restore the email address that the link was sent to.
    pub async fn restore_address(&mut self, actor: Actor, link: usize, index: Index) -> Option<()> {
        let mut browser = self.app.visitor().await;
        let pending =
            accepted(self.app.portal.reports.begin_address_restore(&browser.context, &self.links[link].ticket).await)?;
        browser.context.session = pending.expect("G1: a link alone restored an address");
        let signed_in = self.pass_second_factor(&browser, self.choose_credential(actor, index)?).await?;
        let address = browser.context.session.pending.as_ref()?.address.to_string();
        let (_, step) = self.former_addresses.iter().find(|(former, _)| *former == address).expect("a former address");
        self.record_report(*step);
        self.record_address(address);
        self.open_session(actor, &browser, signed_in);
        Some(())
    }

    /// Opens `self.links[link]` and selects "This wasn't me".
    pub async fn report(&mut self, link: usize) -> Option<()> {
        let link = &self.links[link];
        let report =
            accepted(self.app.portal.reports.report(&self.app.visitor().await.context, &link.ticket, None).await);
        assert!(report.is_some() || link.valid_until <= Some(self.app.now()), "G3: a report link was disarmed");
        report?;
        self.record_report(link.step);
        self.expect_logouts_everywhere();
        Some(())
    }

    /// Creates a second account whose email reaches the owner's mailbox, and adds a key to it.
    async fn sign_up_with_subaddress(&self) -> Option<()> {
        let address = self.address.replacen('@', &format!("+{}@", self.step), 1);
        let browser = self.app.visitor().await;
        accepted(browser.request_sign_in(&address).await)?;
        let outcome = accepted(browser.submit_sign_in_code(&browser.emailed_code().await).await)?;
        let SignInOutcome::SignedIn(signed_in) = outcome else { panic!("the subaddress had an account") };
        let browser = browser.with_session(signed_in);
        browser.register(&mut Authenticator::new(100 + u8::try_from(self.step).ok().filter(|step| *step < 150)?)).await;
        assert!(PAYROLL.authorize(&browser).await.is_some(), "the new account has level 3");
        assert!(BOARD.authorize(&browser).await.is_none(), "G2: a mailbox gave level 3 at the owner's domain");
        Some(())
    }

    /// Gets tokens from each application that admits the actor's session. From each declared application, also gets a
    /// second authorization code, which is not redeemed yet.
    pub async fn open_applications(&mut self, actor: Actor) {
        for client in CLIENTS {
            if self.open(actor, client).await {
                assert!(client.who.is_none() || self.is_in_group, "an account outside the group got a code");
                self.authorize(actor, client).await.expect("a second code");
            }
        }
        self.open_stored(actor).await;
        if self.open(actor, TERMINAL).await {
            assert!(actor == Actor::Owner || self.threat.can_sign_in(), "a stale cookie signed a program in");
        }
    }

    /// Gets a code and redeems it. Returns whether the application admits the session.
    pub async fn open(&mut self, actor: Actor, client: Client) -> bool {
        let Some(at) = self.authorize(actor, client).await else { return false };
        self.get_tokens(at).await.expect("a new code works");
        true
    }

    /// Gets an authorization code, and returns the index of its grant in `self.grants`.
    async fn authorize(&mut self, actor: Actor, client: Client) -> Option<usize> {
        let browser = &self.browsers[actor as usize];
        let session = browser.context.session.handle;
        let code = client.authorize(browser).await?;
        let may_have_session = self.threat.can_sign_in() || self.threat == Threat::StaleCookie;
        assert!(actor == Actor::Owner || may_have_session, "G1: a mailbox reader got a code");
        self.grants.push(Grant {
            client,
            user: actor,
            session,
            browser: self.origins[&session].browser,
            factors: self.proofs.iter().filter(|(prover, _)| *prover == session).map(|(_, id)| *id).collect(),
            issued_at: self.app.now(),
            code,
            tokens: None,
            is_revoked: false,
        });
        Some(self.grants.len() - 1)
    }

    /// Redeems the code of a grant, or its refresh token if it has one.
    pub async fn get_tokens(&mut self, at: usize) -> Option<()> {
        let grant = &mut self.grants[at];
        let tokens = match &grant.tokens {
            Some(tokens) => grant.client.refresh(&self.app, tokens).await?,
            None => grant.client.redeem(&self.app, &grant.code).await?,
        };
        assert!(!grant.is_revoked, "G3, G4, G6: a revoked code or refresh token works");
        assert!(has_access(&self.app, &tokens).await, "a new access token works");
        let level = reported_level(&tokens);
        assert!(level >= grant.client.level, "{} admitted level {level}", grant.client.id);
        if grant.user == Actor::Attacker
            && self.threat == Threat::RelayedCodes
            && self.first_key != Some(Actor::Attacker)
        {
            assert!(level < 3, "G2: relayed codes got an ID token of level 3");
        }
        grant.tokens = Some(tokens);
        Some(())
    }

    pub async fn act(&mut self, actor: Actor, action: Action, index: Index) -> Option<()> {
        let address = self.address.clone();
        match action {
            Action::SignIn | Action::SignInAndStay => {
                self.sign_in(actor, &address, action == Action::SignInAndStay, Some(index)).await
            }
            Action::SignInWithPasskey => {
                let at = self.choose(index, |it| it.user == actor && matches!(it.device, Device::Key(_)))?;
                self.sign_in_with_passkey(actor, at).await
            }
            Action::SignUpWithFormerAddress => {
                self.former_addresses.first()?;
                self.sign_in(actor, &index.get(&self.former_addresses).0.clone(), false, None).await
            }
            Action::SignUpWithSubaddress => self.sign_up_with_subaddress().await,
            Action::SignOut => Box::pin(self.sign_out(actor)).await,
            Action::OpenApplications => {
                // The session is tried as it is, and again after a sign-in or step-up.
                self.open_applications(actor).await;
                Box::pin(self.act(actor, Action::StepUp, index)).await?;
                self.open_applications(actor).await;
                Some(())
            }
            Action::RestoreAddress => self.restore_address(actor, index.index(self.links.len()), index).await,
            Action::Report => self.report(index.index(self.links.len())).await,
            _ => {
                self.sign_in_if_necessary(actor, index).await?;
                self.change(actor, action, index).await?;
                assert!(actor == Actor::Owner || self.threat.can_sign_in(), "a stale cookie made a change");
                Some(())
            }
        }
    }

    pub async fn change(&mut self, actor: Actor, action: Action, index: Index) -> Option<()> {
        let browser = self.browsers[actor as usize].clone();
        let portal = self.app.portal.clone();
        let context = &browser.context;
        let may_approve = |it: &Credential| actor == Actor::Attacker || it.user == actor;
        let is_g2_violated = self.is_kept_from_level_3(actor);
        match action {
            Action::StepUp => {
                let at = self.choose_credential(actor, index)?;
                accepted(portal.sign_in.step_up(context, &self.answer(at, &browser).await?).await)?;
                self.record_proof(context.session.handle, at);
            }
            Action::Remove => self.remove(actor, self.choose(index, |it| it.status != Status::Removed)?).await?,
            Action::Keep => {
                self.keep(actor, self.choose(index, |it| it.status == Status::Suspended && may_approve(it))?).await?;
            }
            Action::Approve => {
                let at = self.choose(index, |it| {
                    matches!(it.device, Device::Key(_)) && !it.is_approved_passkey && may_approve(it)
                })?;
                accepted(
                    portal
                        .accounts
                        .approve_passkey(&context.require_account().expect("signed in"), &self.approval_code(at).await?)
                        .await,
                )?;
                assert!(!is_g2_violated, "G2: the attacker approved a key");
                assert!(self.first_key.is_some(), "G2: codes approved a first key");
                self.record_approval(at);
            }
            Action::CreateAppPassword => {
                let access = AppPasswordRequest { has_highest_level: true, ..CALENDAR };
                self.app_passwords.push(accepted(browser.try_create_password(access, &["wiki.example.org"]).await)?);
            }
            Action::CreateAdminToken => {
                let new = NewAdminToken { name: "Reports", scopes: &[Permission::ReadAuditLog], days: 365 };
                let by_cookie = browser.as_admin().await.ok()?;
                let admin = if actor == Actor::Owner { browser.as_admin_with_assertion().await } else { by_cookie };
                let token = admin.admin_tokens().create(new).await.ok()?;
                assert_eq!(actor, Actor::Owner, "G7: the attacker created an admin token");
                self.admin_tokens.push((token.expose().clone(), false));
            }
            Action::ConfirmForRole => Box::pin(self.confirm_any_key(actor, index)).await?,
            Action::SignOutDevice => Box::pin(self.sign_out_device(Some(actor), index)).await?,
            Action::ChangeInConsole => self.change_in_console(actor, index).await?,
            Action::ChangeAddress => {
                let address = format!("step{}@example.org", self.step);
                accepted(
                    portal
                        .accounts
                        .begin_address_change(&context.require_account().expect("signed in"), &address)
                        .await,
                )?;
                accepted(
                    portal
                        .accounts
                        .finish_address_change(
                            &context.require_account().expect("signed in"),
                            &code(&browser.emailed_code().await),
                        )
                        .await,
                )?;
                assert!(!is_g2_violated, "G2: the attacker changed the address");
                self.record_address(address);
            }
            Action::DeleteAccount => {
                accepted(
                    portal.accounts.delete(&context.require_account().expect("signed in"), &self.address, false).await,
                )?;
                assert!(!is_g2_violated, "G2: the attacker deleted the account");
                self.is_finished = true;
                self.revoke_grants(|_| true);
                self.expect_logouts_everywhere();
                self.check_grants().await;
                self.app.advance(HOUR);
                self.sign_in(Actor::Attacker, &self.address.clone(), false, None).await;
            }
            _ => self.enrol(actor, action, &browser).await?,
        }
        Some(())
    }

    pub async fn remove(&mut self, actor: Actor, at: usize) -> Option<()> {
        let context = &self.browsers[actor as usize].context;
        accepted(self.app.portal.identity.factor_editor.remove_factor(context, self.credentials[at].id).await)?;

        let is_g2_violated = self.is_kept_from_level_3(actor);
        let was_approved = self.credentials[at].is_approved_passkey;
        assert!(!(is_g2_violated && was_approved), "G2: the attacker removed an approved key");
        self.record_removal(at);
        let mut remaining = self.credentials.iter().filter(|it| it.status != Status::Removed);
        if was_approved && !remaining.clone().any(|it| it.is_approved_passkey) {
            self.first_key = None;
        }
        self.is_finished =
            self.first_key.is_none() && remaining.all(|it| matches!(it.device, Device::RecoveryCodes(_)));
        Some(())
    }

    pub async fn keep(&mut self, actor: Actor, at: usize) -> Option<()> {
        let context = &self.browsers[actor as usize].context;
        accepted(
            self.app
                .portal
                .accounts
                .keep_factor(&context.require_account().expect("signed in"), self.credentials[at].id)
                .await,
        )?;
        self.credentials[at].status = Status::Usable;
        self.credentials[at].step = self.step;
        Some(())
    }

    pub async fn enrol(&mut self, actor: Actor, action: Action, browser: &Visitor) -> Option<()> {
        let portal = self.app.portal.clone();
        let context = &browser.context;
        let (id, device) = match action {
            Action::BeginTotp | Action::AddTotp => {
                let enrolment = portal
                    .totp
                    .begin_named_enrolment(context, factor::totp::Setting::default(), None, Some("Phone"))
                    .await;
                let phone = Phone::scan(accepted(enrolment)?.provisioning.uri.expose());
                self.enrolling = Some(context.session.handle);
                if action == Action::BeginTotp {
                    return Some(());
                }
                let passed = accepted(browser.submit_current_totp(&phone).await)?;
                (passed.factor, Device::Totp(phone))
            }
            Action::AddHotp => {
                let mut token = Token::scan(&accepted(
                    portal.hotp.begin_enrolment(context, factor::hotp::Setting::default(), None).await,
                )?);
                let passed = accepted(browser.submit_hotp(&token.press()).await)?;
                (passed.factor, Device::Hotp(token))
            }
            Action::AddKey => {
                let mut key = Authenticator::new(u8::try_from(self.credentials.len() + 1).expect("few credentials"));
                let options = json!(accepted(portal.passkeys.begin_registration(context, None).await)?);
                let answer = RegistrationResponse::parse(&key.create(&options, ORIGIN, |_| {}).to_string())
                    .expect("a valid response");
                let added = accepted(portal.passkeys.finish_registration(context, &answer, None).await)?;
                (added.id, Device::Key(key))
            }
            _ => {
                let set =
                    accepted(portal.recovery_codes.generate(&context.require_account().expect("signed in")).await)?;
                if let Some(id) = set.pending_set {
                    portal.recovery_codes.activate(&context.require_account().expect("signed in"), id).await.done();
                }
                self.set_status(Status::Removed, |it| matches!(it.device, Device::RecoveryCodes(_)));
                (browser.factor(&recovery_codes::KIND).await?, Device::RecoveryCodes(plain_codes(&set)))
            }
        };
        let is_shown_as_approved =
            self.account().await.factors.iter().any(|it| it.id == id.to_string() && !it.needs_approval);
        let is_approved_passkey = action == Action::AddKey && is_shown_as_approved;
        let recovery = self
            .recovery
            .filter(|(session, at, _)| *session == context.session.handle && self.app.now() <= *at + STEP_UP_WINDOW);
        if action == Action::AddKey {
            self.record_new_key(actor, is_approved_passkey, recovery.is_some());
        }
        self.credentials.push(Credential {
            id,
            device,
            user: actor,
            step: recovery.map_or(self.step, |(.., step)| step),
            status: Status::Usable,
            is_approved_passkey,
            is_revived: false,
        });
        if matches!(action, Action::AddTotp | Action::AddHotp) {
            self.proofs.push((context.session.handle, id));
        }
        Some(())
    }
}
