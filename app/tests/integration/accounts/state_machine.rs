//! Model-based test of security guarantees G1 to G7 in `docs/security.md`. Owner, attacker, operator and clock events
//! run in random order. The model tracks only credential ownership and revocation, independently of the policy under
//! test. Add an [`Action`] or [`Event`] for every new way to sign in or change an account.

use std::collections::BTreeSet;
use std::time::Duration;

use postern_app::admin::{AccountView, Authorizer, NewAdminToken};
use postern_app::factors::totp::TotpStatus;
use postern_app::gate::AppPasswordRequest;
use postern_app::holders::{FactorAnswer, SignedIn};
use postern_app::maintenance::Snapshot;
use postern_app::oidc::TokenResponse;
use postern_app::sign_in::SignInOutcome;
use postern_core::factor::security_key::{self, RegistrationResponse};
use postern_core::factor::{self, recovery_codes};
use postern_core::model::{
    EmailAddress, FactorId, Network, Permission, Refusal, Role, SessionHandle, Timestamp, Visit,
};
use postern_core::testing::Authenticator;
use proptest::prelude::*;
use proptest::sample::{Index, select};
use serde_json::json;

use super::app_passwords::{CALENDAR, WIKI, send};
use super::applications::{Client, accepted, deliver_logouts, has_access, register, reported_level};
use super::setup::{HOUR, MINUTE, STEP_UP_WINDOW, email_account, hotp, link_token_in, plain_codes, recovery, totp};
use crate::harness::restore::{back_up, restore_over};
use crate::harness::{ADA, ORIGIN, Phone, ResultExt, TestApp, Token, Visitor, code};

const GROUP: &str = "staff";
const CLIENTS: [Client; 3] = [
    Client { id: "wiki", level: 2, group: None },
    Client { id: "payroll", level: 3, group: None },
    Client { id: "intranet", level: 2, group: Some(GROUP) },
];

/// The attacker's capabilities, in addition to reading all email sent to the account.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Threat {
    MailboxOnly,
    /// The attacker can phish any of the owner's TOTP, HOTP and recovery codes.
    RelayedCodes,
    /// The attacker can steal cookies for sessions last verified more than 10 minutes ago.
    StaleCookie,
}

#[derive(Clone, Copy, Debug, PartialEq)]
enum Actor {
    Owner,
    Attacker,
}

/// An operation attempted by the owner or attacker. An [`Index`] selects the factor, address or link.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Action {
    SignIn,
    SignInAndTrust,
    SignInWithPasskey,
    SignUpWithFormerAddress,
    SignOut,
    OpenApplications,
    StepUp,
    BeginTotp,
    AddTotp,
    AddHotp,
    AddKey,
    RenewRecoveryCodes,
    Remove,
    Keep,
    Approve,
    CreateAppPassword,
    CreateAdminToken,
    ChangeAddress,
    RestoreAddress,
    Report,
    DeleteAccount,
}

#[derive(Clone, Copy, Debug)]
enum Event {
    Act(Actor, Action),
    Wait(Duration),
    StealCookie,
    StrangerFloods,
    OperatorResets,
    OperatorRemoves,
    OperatorApproves,
    OperatorSetsAddress,
    /// Disables the account, lets both actors try to get in, and enables it again.
    OperatorDisables,
    OperatorGrantsRole,
    OperatorRevokesRole,
    /// Removes the account from its group, or adds it again.
    OperatorChangesGroup,
    /// Redeems a code or a refresh token.
    ApplicationGetsTokens,
    CodeIsReplayed,
    OwnerRecovers,
    BackUp,
    RestoreBackup,
}

enum Device {
    Totp(Phone),
    Hotp(Token),
    Key(Authenticator),
    RecoveryCodes(Vec<String>),
}

#[derive(Clone, Copy, Debug, PartialEq)]
enum Status {
    Usable,
    Suspended,
    Removed,
}

struct Credential {
    id: FactorId,
    device: Device,
    holder: Actor,
    /// The model step at which the credential was added, reinstated or approved.
    step: usize,
    status: Status,
    is_approved_key: bool,
}

struct Link {
    ticket: String,
    step: usize,
    /// The link must stay valid until this time. `None` if it may already have been invalidated.
    valid_until: Option<Timestamp>,
}

/// An authorization code, and the last tokens that were issued for it.
struct Grant {
    client: Client,
    holder: Actor,
    session: SessionHandle,
    /// The second factors that the session had verified.
    factors: Vec<FactorId>,
    issued_at: Timestamp,
    code: String,
    tokens: Option<TokenResponse>,
    is_revoked: bool,
}

struct Model {
    app: TestApp,
    threat: Threat,
    step: usize,
    /// The current browser of each [`Actor`].
    browsers: [Visitor; 2],
    address: String,
    /// Previous email addresses, each with the model step at which it was replaced.
    former_addresses: Vec<(String, usize)>,
    credentials: Vec<Credential>,
    links: Vec<Link>,
    emails_read: usize,
    sessions: Vec<Visitor>,
    app_passwords: Vec<String>,
    /// Lengths of the revoked prefixes of `sessions` and `app_passwords`.
    revoked: (usize, usize),
    /// The keys that the operator has confirmed for the account's role. `None` without a role.
    role_keys: Option<Vec<FactorId>>,
    /// The admin tokens, each with whether it must have stopped working.
    admin_tokens: Vec<(String, bool)>,
    /// The second factors that each session has verified.
    proofs: Vec<(SessionHandle, FactorId)>,
    is_in_group: bool,
    grants: Vec<Grant>,
    /// The client ids and sessions of the back-channel logouts that must have arrived, and of those that have.
    expected_logouts: BTreeSet<(String, String)>,
    logouts: BTreeSet<(String, String)>,
    /// The session that began the last TOTP enrolment.
    enrolling: Option<SessionHandle>,
    /// Session, time and model step of the last account recovery. Factors enrolled during it are dated to that step.
    recovery: Option<(SessionHandle, Timestamp, usize)>,
    backup: Option<Snapshot>,
    /// Who registered the first security key, which is trusted on first use. Reset when no approved key remains.
    first_key: Option<Actor>,
    /// Whether the run has ended because the account or its last second factor was deliberately removed.
    is_finished: bool,
}

impl Model {
    async fn new(threat: Threat) -> Self {
        let app = TestApp::open().await;
        let browsers = [email_account(&app).await, app.visitor().await];
        register(&app, &CLIENTS).await;
        Self {
            threat,
            step: 0,
            sessions: vec![browsers[0].clone()],
            browsers,
            app,
            address: ADA.to_owned(),
            former_addresses: Vec::new(),
            credentials: Vec::new(),
            links: Vec::new(),
            emails_read: 0,
            app_passwords: Vec::new(),
            revoked: (0, 0),
            role_keys: None,
            admin_tokens: Vec::new(),
            proofs: Vec::new(),
            is_in_group: false,
            grants: Vec::new(),
            expected_logouts: BTreeSet::new(),
            logouts: BTreeSet::new(),
            enrolling: None,
            recovery: None,
            backup: None,
            first_key: None,
            is_finished: false,
        }
    }

    fn mail_address(&self) -> EmailAddress {
        self.address.parse().expect("an address")
    }

    async fn account(&self) -> AccountView {
        self.app.portal.admin.account(&self.mail_address()).await.done()
    }

    fn choose(&self, index: Index, filter: impl Fn(&Credential) -> bool) -> Option<usize> {
        let matching: Vec<_> = (0..self.credentials.len()).filter(|at| filter(&self.credentials[*at])).collect();
        (!matching.is_empty()).then(|| *index.get(&matching))
    }

    fn choose_grant(&self, index: Index, filter: impl Fn(&Grant) -> bool) -> Option<usize> {
        let matching = (0..self.grants.len()).filter(|at| !self.grants[*at].is_revoked && filter(&self.grants[*at]));
        let matching: Vec<_> = matching.collect();
        (!matching.is_empty()).then(|| *index.get(&matching))
    }

    /// Picks a credential available to `actor`. The attacker also tries revoked credentials.
    fn choose_credential(&self, actor: Actor, index: Index) -> Option<usize> {
        self.choose(index, |it| match actor {
            Actor::Owner => it.holder == actor && it.status == Status::Usable,
            Actor::Attacker => {
                it.holder == actor || self.threat == Threat::RelayedCodes && !matches!(it.device, Device::Key(_))
            }
        })
    }

    async fn answer(&mut self, at: usize, browser: &Visitor) -> Option<FactorAnswer> {
        let (portal, visit) = (&self.app.portal, &browser.visit);
        Some(match &mut self.credentials[at].device {
            Device::Totp(phone) => totp(&phone.code(self.app.now())),
            Device::Hotp(token) => hotp(&token.press()),
            Device::RecoveryCodes(codes) => recovery(&codes.pop()?),
            Device::Key(key) => {
                let options = if visit.is_signed_in() {
                    portal.security_keys.begin_authentication(visit).await
                } else {
                    portal.security_keys.begin_sign_in_authentication(visit).await
                };
                FactorAnswer::new(security_key::KIND, key.get(&json!(accepted(options)?), ORIGIN, |_| {}).to_string())
            }
        })
    }

    fn record_proof(&mut self, session: SessionHandle, at: usize) {
        assert_eq!(self.credentials[at].status, Status::Usable, "G3, G4: a revoked factor was accepted");
        self.proofs.push((session, self.credentials[at].id));
    }

    fn open_session(&mut self, actor: Actor, browser: &Visitor, signed_in: SignedIn) {
        assert!(actor == Actor::Owner || self.threat == Threat::RelayedCodes, "G1: a mailbox reader signed in");
        assert!(!signed_in.is_new, "G1, G2: an address of the account was used for a new one");
        self.browsers[actor as usize] = browser.with_session(signed_in);
        self.sessions.push(self.browsers[actor as usize].clone());
    }

    /// Simulates session ID rotation, which invalidates the attacker's stolen cookie.
    async fn rotate(&mut self, actor: Actor, needs_new_id: bool) {
        if needs_new_id && actor == Actor::Owner && self.browsers[0].visit.session == self.browsers[1].visit.session {
            self.browsers[1] = self.app.visitor().await;
        }
    }

    fn revoke_access(&mut self) {
        self.revoked = (self.sessions.len(), self.app_passwords.len());
        self.revoke_admin_tokens();
        self.revoke_grants(|_| true);
    }

    /// Expects the matching grants to end, with a logout for those that were redeemed and are not about to expire.
    fn revoke_grants(&mut self, filter: impl Fn(&Grant) -> bool) {
        for grant in self.grants.iter_mut().filter(|it| !it.is_revoked && filter(it)) {
            grant.is_revoked = true;
            if grant.tokens.is_some() && self.app.now() < grant.issued_at + HOUR * 24 * 29 {
                self.expected_logouts.insert((grant.client.id.to_owned(), grant.session.to_string()));
            }
        }
    }

    fn record_removal(&mut self, at: usize) {
        let id = self.credentials[at].id;
        self.credentials[at].status = Status::Removed;
        self.proofs.retain(|(_, factor)| *factor != id);
        self.revoke_grants(|it| it.factors.contains(&id));
    }

    fn revoke_admin_tokens(&mut self) {
        self.admin_tokens.iter_mut().for_each(|(_, is_revoked)| *is_revoked = true);
    }

    fn set_status(&mut self, status: Status, filter: impl Fn(&Credential) -> bool) {
        self.credentials
            .iter_mut()
            .filter(|it| it.status != Status::Removed && filter(it))
            .for_each(|it| it.status = status);
    }

    fn invalidate_links(&mut self, since: usize) {
        self.links.iter_mut().filter(|link| link.step >= since).for_each(|link| link.valid_until = None);
    }

    fn record_report(&mut self, since: usize) {
        self.revoke_access();
        self.set_status(Status::Suspended, |it| it.step >= since);
        // An earlier "This wasn't me" link stays valid only if it covers a factor that was not just suspended.
        let last_added = self.credentials.iter().map(|it| it.step).filter(|step| *step < since).max();
        self.invalidate_links(last_added.map_or(0, |step| step + 1));
    }

    fn record_address(&mut self, address: String) {
        self.former_addresses.retain(|(former, _)| *former != address);
        self.former_addresses.push((std::mem::replace(&mut self.address, address), self.step));
    }

    async fn sign_in(&mut self, actor: Actor, address: &str, trust: bool, index: Option<Index>) -> Option<()> {
        let mut browser = self.browsers[actor as usize].new_session().await;
        accepted(browser.request_sign_in(address).await)?;
        let signed_in = match accepted(browser.submit_sign_in_code(&browser.emailed_code().await).await)? {
            SignInOutcome::SignedIn(signed_in) => signed_in,
            SignInOutcome::SecondFactorRequired(session) => {
                browser.visit.session = session;
                self.pass_second_factor(actor, &browser, trust, index?).await?
            }
        };
        self.open_session(actor, &browser, signed_in);
        Some(())
    }

    async fn pass_second_factor(
        &mut self,
        actor: Actor,
        browser: &Visitor,
        trust: bool,
        index: Index,
    ) -> Option<SignedIn> {
        let at = self.choose_credential(actor, index)?;
        let answer = self.answer(at, browser).await?;
        let signed_in = accepted(self.app.portal.sign_in.verify_second_factor(&browser.visit, &answer, trust).await)?;
        self.record_proof(signed_in.session.handle, at);
        Some(signed_in)
    }

    async fn sign_in_with_passkey(&mut self, actor: Actor, at: usize) -> Option<()> {
        let browser = self.browsers[actor as usize].new_session().await;
        let Device::Key(key) = &mut self.credentials[at].device else { return None };
        let signed_in = accepted(browser.submit_passkey(&browser.passkey_assertion(key, |_| {}).await).await)?;
        self.record_proof(signed_in.session.handle, at);
        self.open_session(actor, &browser, signed_in);
        Some(())
    }

    async fn restore_address(&mut self, actor: Actor, index: Index) -> Option<()> {
        let mut browser = self.app.visitor().await;
        let pending = accepted(
            self.app.portal.reports.begin_address_restore(&browser.visit, &index.get(&self.links).ticket).await,
        )?;
        browser.visit.session = pending.expect("G1: a link alone restored an address");
        let signed_in = self.pass_second_factor(actor, &browser, false, index).await?;
        let address = browser.visit.session.pending.as_ref()?.address.to_string();
        let (_, step) = self.former_addresses.iter().find(|(former, _)| *former == address).expect("a former address");
        self.record_report(*step);
        self.record_address(address);
        self.open_session(actor, &browser, signed_in);
        Some(())
    }

    /// Gets two codes from each application that admits the session, and redeems the first.
    async fn open_applications(&mut self, actor: Actor) {
        let browser = self.browsers[actor as usize].clone();
        let session = browser.visit.session.handle;
        for (client, is_redeemed) in CLIENTS.into_iter().flat_map(|client| [(client, true), (client, false)]) {
            let Some(code) = client.authorize(&browser).await else { continue };
            assert!(actor == Actor::Owner || self.threat != Threat::MailboxOnly, "G1: a mailbox reader got a code");
            assert!(client.group.is_none() || self.is_in_group, "an account outside the group got a code");
            let factors = self.proofs.iter().filter(|(prover, _)| *prover == session).map(|(_, id)| *id).collect();
            let (holder, issued_at) = (actor, self.app.now());
            self.grants.push(Grant {
                client,
                holder,
                session,
                factors,
                issued_at,
                code,
                tokens: None,
                is_revoked: false,
            });
            if is_redeemed {
                self.get_tokens(self.grants.len() - 1).await.expect("a new code works");
            }
        }
    }

    /// Redeems the code of a grant, or its refresh token if it has one.
    async fn get_tokens(&mut self, at: usize) -> Option<()> {
        let grant = &mut self.grants[at];
        let tokens = match &grant.tokens {
            Some(tokens) => grant.client.refresh(&self.app, tokens).await?,
            None => grant.client.redeem(&self.app, &grant.code).await?,
        };
        assert!(!grant.is_revoked, "G3, G4, G6: a revoked code or refresh token works");
        assert!(has_access(&self.app, &tokens).await, "a new access token works");
        let level = reported_level(&tokens);
        assert!(level >= grant.client.level, "{} admitted level {level}", grant.client.id);
        if grant.holder == Actor::Attacker
            && self.threat == Threat::RelayedCodes
            && self.first_key == Some(Actor::Owner)
        {
            assert!(level < 3, "G2: relayed codes got an ID token of level 3");
        }
        grant.tokens = Some(tokens);
        Some(())
    }

    async fn act(&mut self, actor: Actor, action: Action, index: Index) -> Option<()> {
        let address = self.address.clone();
        match action {
            Action::SignIn | Action::SignInAndTrust => {
                self.sign_in(actor, &address, action == Action::SignInAndTrust, Some(index)).await
            }
            Action::SignInWithPasskey => {
                let at = self.choose(index, |it| it.holder == actor && matches!(it.device, Device::Key(_)))?;
                self.sign_in_with_passkey(actor, at).await
            }
            Action::SignUpWithFormerAddress => {
                self.former_addresses.first()?;
                self.sign_in(actor, &index.get(&self.former_addresses).0.clone(), false, None).await
            }
            Action::SignOut => {
                let visit = Some(self.browsers[actor as usize].visit.clone()).filter(Visit::is_signed_in)?;
                accepted(self.app.portal.holders.sign_out(&visit).await)?;
                self.revoke_grants(|it| it.session == visit.session.handle);
                Some(())
            }
            Action::OpenApplications => {
                // The session is tried as it is, and again after a sign-in or step-up.
                self.open_applications(actor).await;
                Box::pin(self.act(actor, Action::StepUp, index)).await?;
                self.open_applications(actor).await;
                Some(())
            }
            Action::RestoreAddress => self.restore_address(actor, index).await,
            Action::Report => {
                let link = index.get(&self.links);
                let report =
                    accepted(self.app.portal.reports.report(&self.app.visitor().await.visit, &link.ticket).await);
                assert!(report.is_some() || link.valid_until <= Some(self.app.now()), "G3: a report link was disarmed");
                report?;
                self.record_report(link.step);
                Some(())
            }
            _ => {
                let browser = &self.browsers[actor as usize];
                if !browser.visit.is_signed_in() || !browser.has_valid_session().await {
                    self.sign_in(actor, &address, false, Some(index)).await?;
                    self.next_step().await;
                }
                self.change(actor, action, index).await?;
                assert!(actor == Actor::Owner || self.threat == Threat::RelayedCodes, "a stale cookie made a change");
                Some(())
            }
        }
    }

    async fn change(&mut self, actor: Actor, action: Action, index: Index) -> Option<()> {
        let (browser, portal) = (self.browsers[actor as usize].clone(), self.app.portal.clone());
        let visit = &browser.visit;
        let may_approve = |it: &Credential| actor == Actor::Attacker || it.holder == actor;
        let is_g2_violated = actor == Actor::Attacker && self.first_key == Some(Actor::Owner);
        match action {
            Action::StepUp => {
                let at = self.choose_credential(actor, index)?;
                let passed = accepted(portal.sign_in.step_up(visit, &self.answer(at, &browser).await?).await)?;
                self.record_proof(visit.session.handle, at);
                self.rotate(actor, passed.elevated).await;
            }
            Action::Remove => {
                let at = self.choose(index, |it| it.status != Status::Removed)?;
                accepted(portal.holders.remove_factor(visit, self.credentials[at].id).await)?;
                let was_approved = self.credentials[at].is_approved_key;
                assert!(!(is_g2_violated && was_approved), "G2: the attacker removed an approved key");
                self.record_removal(at);
                let mut remaining = self.credentials.iter().filter(|it| it.status != Status::Removed);
                if was_approved && !remaining.clone().any(|it| it.is_approved_key) {
                    self.first_key = None;
                }
                self.is_finished =
                    self.first_key.is_none() && remaining.all(|it| matches!(it.device, Device::RecoveryCodes(_)));
            }
            Action::Keep => {
                let at = self.choose(index, |it| it.status == Status::Suspended && may_approve(it))?;
                accepted(portal.accounts.keep_factor(visit, self.credentials[at].id).await)?;
                (self.credentials[at].status, self.credentials[at].step) = (Status::Usable, self.step);
            }
            Action::Approve => {
                let at = self.choose(index, |it| matches!(it.device, Device::Key(_)) && may_approve(it))?;
                accepted(portal.accounts.approve_key(visit, &self.fingerprint(at).await?).await)?;
                assert!(!is_g2_violated, "G2: the attacker approved a key");
                self.record_approval(at);
            }
            Action::CreateAppPassword => {
                let access = AppPasswordRequest { has_highest_level: true, ..CALENDAR };
                self.app_passwords.push(accepted(browser.try_create_password(access, &["wiki.example.org"]).await)?);
            }
            Action::CreateAdminToken => {
                let new = NewAdminToken { name: "Reports", scopes: &[Permission::ReadAuditLog], days: 365 };
                let token = browser.as_operator().await.ok()?.create_token(new).await.ok()?;
                assert_eq!(actor, Actor::Owner, "G7: the attacker created an admin token");
                self.admin_tokens.push((token.expose().clone(), false));
            }
            Action::ChangeAddress => {
                let address = format!("step{}@example.org", self.step);
                accepted(portal.accounts.begin_address_change(visit, &address).await)?;
                accepted(portal.accounts.finish_address_change(visit, &code(&browser.emailed_code().await)).await)?;
                assert!(!is_g2_violated, "G2: the attacker changed the address");
                self.record_address(address);
            }
            Action::DeleteAccount => {
                accepted(portal.accounts.delete(visit, &self.address, false).await)?;
                assert!(!is_g2_violated, "G2: the attacker deleted the account");
                self.is_finished = true;
                self.revoke_grants(|_| true);
                self.check_grants().await;
                self.app.advance(HOUR);
                self.sign_in(Actor::Attacker, &self.address.clone(), false, None).await;
            }
            _ => self.enrol(actor, action, &browser).await?,
        }
        Some(())
    }

    async fn enrol(&mut self, actor: Actor, action: Action, browser: &Visitor) -> Option<()> {
        let (portal, visit) = (self.app.portal.clone(), &browser.visit);
        let (id, device, needs_new_id) = match action {
            Action::BeginTotp | Action::AddTotp => {
                let enrolment = portal
                    .totp
                    .begin_named_enrolment(visit, factor::totp::Setting::default(), None, Some("Phone"))
                    .await;
                let phone = Phone::scan(&accepted(enrolment)?);
                self.enrolling = Some(visit.session.handle);
                if action == Action::BeginTotp {
                    return Some(());
                }
                let passed = accepted(browser.submit_current_totp(&phone).await)?;
                (passed.factor, Device::Totp(phone), passed.elevated)
            }
            Action::AddHotp => {
                let mut token = Token::scan(&accepted(
                    portal.hotp.begin_enrolment(visit, factor::hotp::Setting::default(), None).await,
                )?);
                let passed = accepted(browser.submit_hotp(&token.press()).await)?;
                (passed.factor, Device::Hotp(token), passed.elevated)
            }
            Action::AddKey => {
                let mut key = Authenticator::new(u8::try_from(self.credentials.len() + 1).expect("few credentials"));
                let options = json!(accepted(portal.security_keys.begin_registration(visit, None).await)?);
                let answer = RegistrationResponse::parse(&key.create(&options, ORIGIN, |_| {}).to_string())
                    .expect("a valid response");
                let added = accepted(portal.security_keys.finish_registration(visit, &answer, None).await)?;
                (added.id, Device::Key(key), added.elevated)
            }
            _ => {
                let set = accepted(portal.recovery_codes.generate(visit).await)?;
                if let Some(id) = set.pending_set {
                    portal.recovery_codes.activate(visit, id).await.done();
                }
                self.set_status(Status::Removed, |it| matches!(it.device, Device::RecoveryCodes(_)));
                (browser.factor(&recovery_codes::KIND).await?, Device::RecoveryCodes(plain_codes(&set)), false)
            }
        };
        let is_shown_as_approved =
            self.account().await.factors.iter().any(|it| it.id == id.to_string() && !it.needs_approval);
        let is_approved_key = action == Action::AddKey && is_shown_as_approved;
        if action == Action::AddKey {
            self.first_key.get_or_insert(actor);
        }
        let recovery = self
            .recovery
            .filter(|(session, at, _)| *session == visit.session.handle && self.app.now() <= *at + STEP_UP_WINDOW);
        self.credentials.push(Credential {
            id,
            device,
            holder: actor,
            step: recovery.map_or(self.step, |(.., step)| step),
            status: Status::Usable,
            is_approved_key,
        });
        if matches!(action, Action::AddTotp | Action::AddHotp) {
            self.proofs.push((visit.session.handle, id));
        }
        self.rotate(actor, needs_new_id).await;
        Some(())
    }

    async fn fingerprint(&self, at: usize) -> Option<String> {
        let id = self.credentials[at].id.to_string();
        self.account().await.factors.into_iter().find(|it| it.id == id)?.fingerprint
    }

    fn record_approval(&mut self, at: usize) {
        let key = &mut self.credentials[at];
        if !key.is_approved_key || key.status != Status::Usable {
            key.step = self.step;
        }
        key.is_approved_key = true;
        key.status = Status::Usable;
        self.first_key.get_or_insert(key.holder);
    }

    /// Forges passkey assertions and exhausts the email rate limit, then checks that the owner is not locked out (G5).
    async fn flood(&mut self, index: Index) -> Option<()> {
        let at = self.choose_credential(Actor::Owner, index)?;
        let Device::Key(key) = &self.credentials[at].device else { return None };
        let mut forged = Authenticator { secret: [0x77; 32], ..key.clone() };
        let before = self.app.portal.admin.diagnose(&self.mail_address(), None).await.done().reasons;
        let stranger = self.app.visitor().await;
        let answer = stranger.passkey_assertion(&mut forged, |_| {}).await;
        for _ in 0..6 {
            assert!(matches!(stranger.submit_passkey(&answer).await.refusal(), Refusal::BadAssertion(_)), "G5");
        }
        assert_eq!(
            self.app.portal.admin.diagnose(&self.mail_address(), None).await.done().reasons,
            before,
            "G5: a factor is locked"
        );
        while accepted(self.app.visitor().await.request_sign_in(&self.address).await).is_some() {}
        self.sign_in_with_passkey(Actor::Owner, at).await.expect("G5: a stranger blocked a passkey");
        let known_browser = self.browsers[0].new_session().await;
        accepted(known_browser.request_sign_in(&self.address).await).expect("G5: a stranger blocked a known browser");
        self.next_step().await;
        self.app.advance(HOUR);
        Some(())
    }

    async fn change_group(&mut self) {
        self.is_in_group = !self.is_in_group;
        let group = GROUP.parse().expect("a group");
        self.app.portal.admin.set_group(&self.mail_address(), &group, self.is_in_group).await.done();
        if !self.is_in_group {
            self.revoke_grants(|it| it.client.group.is_some());
        }
    }

    async fn apply(&mut self, event: Event, index: Index) -> Option<()> {
        let (portal, address) = (self.app.portal.clone(), self.mail_address());
        match event {
            Event::Act(actor, action) => self.act(actor, action, index).await?,
            Event::Wait(duration) => self.app.advance(duration),
            Event::StealCookie if self.threat == Threat::StaleCookie => {
                self.app.advance(STEP_UP_WINDOW);
                self.browsers[1].visit.session = self.browsers[0].visit.session.clone();
                self.sign_in(Actor::Owner, &address.to_string(), false, Some(index).filter(|it| it.index(2) == 0))
                    .await;
            }
            Event::StealCookie => {}
            Event::StrangerFloods => self.flood(index).await?,
            Event::OperatorResets => {
                portal.admin.reset_factors(&address).await.done();
                self.set_status(Status::Removed, |_| true);
                self.revoke_access();
            }
            Event::OperatorRemoves => {
                let at = self.choose(index, |it| it.status != Status::Removed)?;
                portal.admin.remove_factor(&address, self.credentials[at].id).await.done();
                self.record_removal(at);
            }
            Event::OperatorApproves => {
                let at = self.choose(index, |it| it.holder == Actor::Owner && matches!(it.device, Device::Key(_)))?;
                portal.admin.approve_key(&address, &self.fingerprint(at).await?).await.done();
                self.record_approval(at);
                self.role_keys.iter_mut().for_each(|keys| keys.push(self.credentials[at].id));
            }
            Event::OperatorDisables => {
                portal.admin.disable(&address).await.done();
                self.revoke_access();
                self.check_grants().await;
                let sessions = self.sessions.len();
                for actor in [Actor::Owner, Actor::Attacker] {
                    for action in [Action::SignIn, Action::SignInWithPasskey, Action::SignUpWithFormerAddress] {
                        Box::pin(self.act(actor, action, index)).await;
                        self.next_step().await;
                    }
                }
                assert_eq!(self.sessions.len(), sessions, "G6: somebody signed in to a disabled account");
                portal.admin.enable(&address).await.done();
            }
            Event::OperatorGrantsRole => {
                portal.admin.grant_role(&address, Role::Auditor, None).await.done();
                self.role_keys.get_or_insert_default();
                Box::pin(self.apply(Event::OperatorApproves, index)).await?;
                self.next_step().await;
                Box::pin(self.act(Actor::Owner, Action::SignInWithPasskey, index)).await?;
                self.change(Actor::Owner, Action::CreateAdminToken, index).await?;
            }
            Event::OperatorRevokesRole => {
                self.role_keys.take()?;
                portal.admin.revoke_role(&address).await.done();
                self.revoke_admin_tokens();
            }
            Event::OperatorChangesGroup => self.change_group().await,
            Event::ApplicationGetsTokens => self.get_tokens(self.choose_grant(index, |_| true)?).await?,
            Event::CodeIsReplayed => {
                let at = self.choose_grant(index, |it| it.tokens.is_some())?;
                let grant = &mut self.grants[at];
                assert!(grant.client.redeem(&self.app, &grant.code).await.is_none(), "a code worked twice");
                grant.is_revoked = true;
            }
            Event::OperatorSetsAddress => {
                self.record_address(format!("step{}@example.org", self.step));
                portal.admin.set_address(&address, &self.mail_address()).await.done();
                self.revoke_access();
                self.invalidate_links(0);
            }
            Event::OwnerRecovers => {
                let ticket = self.app.issue_recovery_token(&self.address).await;
                self.sign_in(Actor::Attacker, &address.to_string(), false, None).await;
                let browser = self.app.visitor().await;
                let signed_in = accepted(browser.redeem(&ticket).await)?;
                self.set_status(Status::Removed, |it| it.status == Status::Suspended);
                self.revoke_access();
                self.invalidate_links(0);
                self.open_session(Actor::Owner, &browser, signed_in);
                self.recovery = Some((self.browsers[0].visit.session.handle, self.app.now(), self.step));
                self.change(Actor::Owner, *index.get(&[Action::AddKey, Action::AddTotp]), index).await?;
            }
            Event::BackUp => self.backup = Some(back_up(&portal, self.app.now()).await),
            Event::RestoreBackup => {
                restore_over(&*self.app.store, self.backup.as_ref()?, self.app.now()).await.expect("a restore");
                portal.oidc.end_invalid_grants().await.expect("a store");
                self.revoke_grants(|_| true);
            }
        }
        Some(())
    }

    /// Collects links from new emails and advances the clock to the next TOTP time step.
    async fn next_step(&mut self) {
        let emails = self.app.emails().await;
        for email in &emails[std::mem::replace(&mut self.emails_read, emails.len())..] {
            // Skips digest emails, which cover earlier model steps. `reports.rs` tests their links.
            let ticket =
                link_token_in(email).filter(|_| !email.subject.expose().contains("More changes to your account"));
            let valid_until = Some(email.created_at + HOUR * 24 * 7);
            self.links.extend(ticket.map(|ticket| Link { ticket, step: self.step, valid_until }));
        }
        self.step += 1;
        self.app.advance(MINUTE / 2);
    }

    /// Checks that revoked grants are refused, even before the indexer has removed them, and that logouts follow. Must
    /// run before the clock advances, because codes expire after a minute.
    async fn check_grants(&mut self) {
        for at in 0..self.grants.len() {
            let Grant { tokens, is_revoked: true, .. } = &self.grants[at] else { continue };
            if let Some(tokens) = tokens {
                assert!(!has_access(&self.app, tokens).await, "G3, G4, G6: a revoked access token works");
            }
            self.get_tokens(at).await;
        }
        self.logouts.append(&mut deliver_logouts(&self.app).await);
        assert!(self.logouts.is_superset(&self.expected_logouts), "an application got no back-channel logout");
    }

    async fn check_invariants(&self) {
        for session in &self.sessions[..self.revoked.0] {
            assert!(!session.has_valid_session().await, "G3, G4: a revoked session works");
        }
        for password in &self.app_passwords[..self.revoked.1] {
            assert!(send(&self.app, WIKI, password).await.is_err(), "G3, G4: a revoked app password works");
        }
        let authorizer = Authorizer::new(&self.app.portal.admin);
        for (token, _) in self.admin_tokens.iter().filter(|(_, is_revoked)| *is_revoked) {
            assert!(authorizer.for_token(token, Network::LOCAL).await.is_err(), "G6, G7: a revoked admin token works");
        }
        if self.browsers[0].as_operator().await.is_ok() {
            let is_confirmed = |it: &Credential| self.role_keys.iter().flatten().any(|id| *id == it.id);
            let has_key = self.credentials.iter().any(|it| it.status == Status::Usable && is_confirmed(it));
            assert!(has_key, "G7: a role works without a confirmed key");
        }
        let is_attacker_operator = self.threat != Threat::StaleCookie && self.browsers[1].as_operator().await.is_ok();
        assert!(!is_attacker_operator, "G7: the attacker uses the role");
        for factor in self.account().await.factors {
            let credential =
                self.credentials.iter().rfind(|it| it.id.to_string() == factor.id).expect("a known factor");
            let status = if factor.suspended { Status::Suspended } else { Status::Usable };
            assert_eq!(status, credential.status, "G3, G4: the status of a {}", factor.kind);
        }
        let Some(state) = accepted(self.app.portal.holders.load_visit_state(&self.browsers[1].visit).await) else {
            return;
        };
        if self.threat == Threat::RelayedCodes && self.first_key == Some(Actor::Owner) {
            assert!(state.level.number() < 3, "G2: relayed codes reached level 3");
        }
        if matches!(self.app.portal.totp.status(&state).done(), TotpStatus::Pending(_)) {
            assert_eq!(self.enrolling, Some(state.session.handle), "the attacker sees another session's secret");
        }
    }
}

fn event() -> impl Strategy<Value = Event> {
    use Action::{
        AddHotp, AddKey, AddTotp, Approve, BeginTotp, ChangeAddress, CreateAppPassword, Keep, Remove, Report,
        RestoreAddress, SignIn, SignInAndTrust, SignInWithPasskey, SignUpWithFormerAddress, StepUp,
    };
    use Event::{
        BackUp, OperatorApproves, OperatorRemoves, OperatorResets, OperatorSetsAddress, OwnerRecovers, RestoreBackup,
        StrangerFloods,
    };
    let action = prop_oneof![
        30 => select(&[SignIn, StepUp, BeginTotp, AddKey, Report, Keep][..]),
        30 => select(&[SignInAndTrust, SignInWithPasskey, SignUpWithFormerAddress, AddTotp, AddHotp, Remove, Approve, CreateAppPassword, ChangeAddress, RestoreAddress][..]),
        1 => select(&[Action::RenewRecoveryCodes, Action::DeleteAccount][..]),
        2 => Just(Action::CreateAdminToken),
        2 => Just(Action::SignOut),
        10 => Just(Action::OpenApplications),
    ];
    prop_oneof![
        28 => (select(&[Actor::Owner, Actor::Attacker][..]), action).prop_map(|(actor, action)| Event::Act(actor, action)),
        2 => select(&[11, 65, 6 * 24 * 60, 8 * 24 * 60][..]).prop_map(|minutes| Event::Wait(Duration::from_mins(minutes))),
        3 => select(&[Event::StealCookie, Event::StealCookie, OwnerRecovers][..]),
        2 => select(&[Event::OperatorDisables, Event::OperatorGrantsRole, Event::OperatorGrantsRole, Event::OperatorRevokesRole][..]),
        3 => select(&[Event::OperatorChangesGroup, Event::ApplicationGetsTokens, Event::CodeIsReplayed][..]),
        4 => select(&[StrangerFloods, OperatorResets, OperatorRemoves, OperatorApproves, OperatorSetsAddress, BackUp, RestoreBackup][..]),
    ]
}

/// Runs random sequences of up to 40 events against an account that starts with TOTP, a security key or both.
fn check(threat: Threat, cases: u32) {
    let factors = select(vec![vec![Action::AddTotp], vec![Action::AddKey], vec![Action::AddTotp, Action::AddKey]]);
    let events = prop::collection::vec((event(), any::<Index>()), 1..=40);
    let runtime = tokio::runtime::Builder::new_current_thread().build().expect("a runtime");
    let config = ProptestConfig { cases, failure_persistence: None, ..ProptestConfig::default() };
    proptest!(config, |(factors in factors, age_days in select(&[0, 8][..]), events in events)| {
        runtime.block_on(Box::pin(run(threat, &factors, age_days, &events)));
    });
}

async fn run(threat: Threat, factors: &[Action], age_days: u32, events: &[(Event, Index)]) {
    let mut model = Model::new(threat).await;
    for action in factors {
        model.next_step().await;
        model.enrol(Actor::Owner, *action, &model.browsers[0].clone()).await.expect("the first factors");
    }
    model.next_step().await;
    model.change_group().await;
    model.open_applications(Actor::Owner).await;
    model.app.advance(HOUR * 24 * age_days);
    for (event, index) in events {
        model.apply(*event, *index).await;
        model.check_grants().await;
        if model.is_finished {
            break;
        }
        model.next_step().await;
        model.check_invariants().await;
    }
}

#[test]
fn security_guarantees_hold_for_small_random_sample() {
    for threat in [Threat::MailboxOnly, Threat::RelayedCodes, Threat::StaleCookie] {
        check(threat, 8);
    }
}

#[test]
fn slow_guarantees_hold_against_compromised_mailbox() {
    check(Threat::MailboxOnly, 100);
}

#[test]
fn slow_guarantees_hold_against_relayed_codes() {
    check(Threat::RelayedCodes, 200);
}

#[test]
fn slow_guarantees_hold_against_a_stale_cookie() {
    check(Threat::StaleCookie, 100);
}
