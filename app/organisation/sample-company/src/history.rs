//! Simulates one person's month at the sample company: their invitation, their enrolment and their sign-ins.

use std::net::{IpAddr, Ipv4Addr};
use std::sync::Arc;
use std::time::Duration;

use postern_admin::AdminRefusal;
use postern_core::engine::{UseCaseError, none_if_refused};
use postern_core::factor::{passkey, totp};
use postern_core::model::{
    Browser, BrowserName, Code, EmailAddress, FactorId, GroupName, Language, Network, Refusal, SessionContext,
    Timestamp, UserId,
};
use postern_identity::admission::Invitee;
use postern_identity::hardware_tokens::TokenSeed;
use postern_identity::sessions::CompletedSignIn;
use postern_management::{ManagementError, ManagementRefusal, Result};
use postern_sso::oidc::{self, Parameters};
use postern_walkthrough::devices::demo_key::{DemoKey, KeyModel, SoftwareKey};

use super::client::Client;
use super::company::{Application, DOMAIN, EMPLOYEE, Method, Person};
use super::inventory::import_new_tokens;
use super::names::{Registrations, numbered};
use super::schedule::{self, ScheduledSignIn};
use super::simulation::{SimulatedClock, Simulation, UseCases};

/// The browsers and systems that people use, each with the AAGUID of its passkey provider.
const DEVICES: [(&str, &str, u128); 4] = [
    ("Safari", "macOS", 0xfbfc_3007_154e_4ecc_8c0b_6e02_0557_d7bd),
    ("Chrome", "Windows", 0xea9b_8d66_4d01_1d21_3ce4_b6b4_8cb5_75d4),
    ("Edge", "Windows", 0xbada_5566_a7aa_401f_bd96_4561_9a55_120d),
    ("Firefox", "Linux", 0xd548_826e_79b4_db40_a3d8_1111_6f7e_8349),
];

/// The office's IP address. This and the addresses of people's homes are from the ranges reserved for documentation
/// (RFC 5737 §3).
const OFFICE: Ipv4Addr = Ipv4Addr::new(203, 0, 113, 10);

/// How long a person takes for one step.
const STEP: Duration = Duration::from_secs(20);

/// Simulates what one person does in their browser.
pub(super) struct History {
    simulation: Simulation,
    clock: Arc<SimulatedClock>,
    registrations: Arc<Registrations>,
    person: &'static Person,
    browser: Browser,
    home: Ipv4Addr,
    passkey_provider: u128,
    passkey: Option<SoftwareKey>,
}

impl History {
    /// Prepares a person's history. `clock` is the simulation's clock, and `number` is the person's position in the
    /// list of people, which determines their browser and their home address.
    pub fn new(
        simulation: Simulation,
        clock: Arc<SimulatedClock>,
        registrations: Arc<Registrations>,
        person: &'static Person,
        number: u8,
    ) -> Self {
        let (browser, system, passkey_provider) = DEVICES[usize::from(number) % DEVICES.len()];
        let name = BrowserName { browser: Some(browser.into()), system: Some(system.into()) };
        let browser = Browser { name, ..Browser::default() };
        let home = Ipv4Addr::new(198, 51, 100, number);
        Self { simulation, clock, registrations, person, browser, home, passkey_provider, passkey: None }
    }

    /// Simulates the person's whole history up to `now`, and returns the id of their account.
    pub async fn play(mut self, now: Timestamp) -> Result<UserId> {
        self.clock.set(schedule::invited_at(self.person, now));
        let groups = self.registrations.group_names(&self.person.groups());
        let address = self.invite(self.person.name, groups).await?;

        for (index, scheduled) in schedule::sign_ins(self.person, now).into_iter().enumerate() {
            self.clock.set(scheduled.at);
            let context = self.sign_in(&address, &scheduled).await?;
            if index == 0 {
                self.enrol(&context, &address).await?;
            }
            self.open(&context, scheduled.application).await?;
        }

        let UseCases { admin, identity, .. } = &self.simulation.use_cases;
        if let Some(at) = schedule::disabled_at(self.person, now) {
            self.clock.set(at);
            admin.accounts().disable(&address).await?;
        }

        let found = identity.repository.find_by_address(&address, now).await?;
        Ok(found.ok_or(AdminRefusal::NoAccount)?.id)
    }

    /// Simulates only the person's first day: they are invited, and enrol a new hardware token and a demo key. Returns
    /// the id of their account.
    pub async fn play_first_day(mut self, name: &str, groups: Vec<GroupName>, now: Timestamp) -> Result<UserId> {
        self.clock.set(schedule::invited_at(self.person, now));
        let address = self.invite(name, groups).await?;

        let first = schedule::sign_ins(self.person, now).into_iter().next().ok_or(Refusal::NoSignIn)?;
        self.clock.set(first.at);
        let context = self.sign_in(&address, &first).await?;

        let token = import_new_tokens(&self.simulation, 1).await?.pop().ok_or(Refusal::NotEnrolled)?;
        self.receive_token(&context, &address, &token).await?;
        DemoKey::new(&self.simulation.use_cases.identity).register(&context).await?;
        Ok(context.session.user)
    }

    /// Invites the person, and returns their address.
    async fn invite(&self, name: &str, mut groups: Vec<GroupName>) -> Result<EmailAddress> {
        let UseCases { admin, identity, .. } = &self.simulation.use_cases;
        let address = self.free_address().await?;
        groups.sort();
        let display_name = Some(name.to_owned());
        admin
            .invitations()
            .invite(Invitee { display_name, groups, ..Invitee::new(address.clone(), Language::English) })
            .await?;
        if let Some(email) = self.simulation.read_email().await? {
            identity.editor.record_delivery(&email, Ok(())).await?;
        }
        Ok(address)
    }

    /// Returns an unused email address for the person. A number is added if another account has their usual address.
    async fn free_address(&self) -> Result<EmailAddress> {
        let repository = &self.simulation.use_cases.identity.repository;
        for mailbox in numbered(self.person.mailbox, "") {
            let address = format!("{mailbox}@{DOMAIN}").parse().map_err(Refusal::from)?;
            if repository.address_owner(&mut self.simulation.backend.begin(), &address).await?.is_none() {
                return Ok(address);
            }
        }
        Err(Refusal::AddressTaken.into())
    }

    /// Signs the person in as scheduled, and returns the context of the new session.
    async fn sign_in(&mut self, address: &EmailAddress, scheduled: &ScheduledSignIn) -> Result<SessionContext> {
        let network = Network::from(IpAddr::V4(if scheduled.is_from_home { self.home } else { OFFICE }));
        let visitor = SessionContext::new(self.simulation.new_session(), network, self.browser.clone());
        let CompletedSignIn { session, devices, accounts, .. } = match &self.passkey {
            Some(passkey) => self.sign_in_with_passkey(&visitor, passkey).await?,
            None => self.sign_in_with_codes(&visitor, address, scheduled.has_typo).await?,
        };
        self.browser.devices = devices;
        self.browser.accounts = accounts;
        Ok(SessionContext::new(session, network, self.browser.clone()))
    }

    async fn sign_in_with_passkey(&self, context: &SessionContext, passkey: &SoftwareKey) -> Result<CompletedSignIn> {
        let keys = &self.simulation.use_cases.passkeys;
        let options = keys.begin_passkey_sign_in(context).await?;
        let answer = passkey.get(&options, &keys.relying_party().origin, 0)?;
        let response = passkey::AuthenticationResponse::parse(&answer).map_err(Refusal::BadAssertion)?;
        let (_, signed_in) = keys.sign_in_with_passkey(context, &response, None).await?;
        Ok(signed_in)
    }

    async fn sign_in_with_codes(
        &self,
        context: &SessionContext,
        address: &EmailAddress,
        has_typo: bool,
    ) -> Result<CompletedSignIn> {
        let code = self.simulation.request_code(context, address).await?;
        if has_typo {
            let UseCases { sign_in, upkeep, .. } = &self.simulation.use_cases;
            match sign_in.verify_email_code(context, &mistyped(&code)?).await {
                Ok(_) | Err(UseCaseError::Refused(Refusal::Wrong { .. })) => {}
                Err(error) => return Err(error.into()),
            }
            // Write the failure to the audit log now. Otherwise failures from different days would be merged into one
            // summary event.
            upkeep.record_failures().await?;
            self.clock.advance(STEP);
        }
        Ok(self.simulation.sign_in_with_codes(context, &code).await?)
    }

    async fn enrol(&mut self, context: &SessionContext, address: &EmailAddress) -> Result<()> {
        self.clock.advance(STEP);
        let UseCases { totp, identity, .. } = &self.simulation.use_cases;
        match self.person.method {
            Method::Email => {}
            Method::App => {
                let enrolment = totp.begin_enrolment(context, totp::Setting::default(), None).await?;
                totp.verify(context, &self.first_code(context, enrolment.id).await?).await?;
            }
            Method::Token => {
                let token = self.registrations.tokens.get(self.person.name).ok_or(Refusal::NotEnrolled)?;
                self.receive_token(context, address, token).await?;
            }
            Method::Passkey => self.passkey = Some(self.add_passkey(context, address).await?),
        }

        if self.person.name == EMPLOYEE {
            self.clock.advance(STEP);
            DemoKey::new(identity).register(context).await?;
        }
        Ok(())
    }

    async fn first_code(&self, context: &SessionContext, factor: FactorId) -> Result<Code> {
        let state = self.simulation.use_cases.identity.sessions.load_state(context).await?;
        Ok(self.simulation.current_code(state.user().factor(factor).ok_or(Refusal::NotEnrolled)?)?)
    }

    /// Assigns the person their token, which they confirm with its first two codes.
    async fn receive_token(&self, context: &SessionContext, address: &EmailAddress, token: &TokenSeed) -> Result<()> {
        let UseCases { admin, hardware_tokens, .. } = &self.simulation.use_cases;
        admin.hardware_tokens().assign_free(&token.serial, address).await?;

        self.clock.advance(STEP);
        let code = |counter| token.state.key().code(counter).expose().parse::<Code>();
        hardware_tokens.confirm(&context.require_account()?, &token.serial, &code(0)?, &code(1)?).await?;
        Ok(())
    }

    /// Adds a passkey for the person. If they are to have a role, also grants it, with this passkey as their console
    /// passkey.
    async fn add_passkey(&self, context: &SessionContext, address: &EmailAddress) -> Result<SoftwareKey> {
        let UseCases { passkeys, identity, admin, .. } = &self.simulation.use_cases;

        // The private key is never stored, so nobody can use it after the creation.
        let mut secret = [0; 32];
        self.simulation.backend.entropy.fill(&mut secret);
        let user_handle = passkeys.user_handle(context.session.user);
        let passkey = SoftwareKey::new(KeyModel::Synced(self.passkey_provider), &secret, user_handle)?;

        let options = passkeys.begin_registration(context, None).await?;
        let response = passkey.create(&options, &passkeys.relying_party().origin)?;
        let added = passkeys.finish_registration(context, &response, None).await?;
        if let Some(role) = self.person.role {
            self.clock.advance(STEP);
            let state = identity.sessions.load_state(context).await?;
            let approval_code = state.user().factor(added.id).and_then(passkey::approval_code);
            admin.roles().grant_role(address, role, approval_code.as_deref()).await?;
        }
        Ok(passkey)
    }

    /// Simulates opening an application by sending an authorization request. A refusal is not an error here, but simply
    /// becomes part of the history.
    async fn open(&self, context: &SessionContext, application: &Application) -> Result<()> {
        self.clock.advance(STEP);
        let UseCases { identity, provider, .. } = &self.simulation.use_cases;
        let id = self.registrations.applications.get(application.slug).ok_or(ManagementRefusal::NoApplication)?;
        // The code is never redeemed, so the verifier does not matter.
        let client = Client::new(provider.issuer(), application.slug, id, String::new());
        let parameters = Parameters::from_iter(client.authorization_parameters());
        let as_missing = |error: oidc::UseCaseError| {
            error.into_refusal().map_or_else(ManagementError::from, |_| ManagementRefusal::NoApplication.into())
        };
        let (registered, callback) = provider.find_callback(&parameters, context.network).await.map_err(as_missing)?;
        let request = provider.read_request(&parameters, &registered, &callback).await.map_err(as_missing)?;
        let state = identity.sessions.load_state(context).await?;
        none_if_refused(provider.authorize(context, &state, &registered, &request, state.now).await)?;
        Ok(())
    }
}

/// Simulates a typing mistake by changing the first digit of `code`.
fn mistyped(code: &Code) -> Result<Code, Refusal> {
    let (first, rest) = code.digits().split_at(1);
    let other = if first == "0" { "1" } else { "0" };
    format!("{other}{rest}").parse()
}
