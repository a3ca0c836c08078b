//! The steps that lead from a set-up link to the first administrator. Every step checks the link, and only the last one
//! writes the account.
//!
//! An abandoned attempt therefore leaves nothing behind, and the account never exists without its passkey. Without a
//! passkey, anybody who could read the administrator's email could take the account over.

use postern_core::assurance;
use postern_core::engine::ceremony::{self, CeremonyKind};
use postern_core::engine::{InternalError, Result, Transaction, UseCaseError};
use postern_core::factor::email_code;
use postern_core::factor::passkey::{
    self, AuthenticatorSelection, CreationChallengeResponse, RegistrationCeremony, RegistrationResponse, UserEntity,
};
use postern_core::model::{
    Account, EmailAddress, EventKind, FactorLevel, FactorRecord, PasskeyError, Proof, Refusal, RequestField, Role,
    RoleGrant, Secret, SessionContext, SessionEntry, User, UserId, UserName,
};
use postern_identity::IdentityServices;
use postern_identity::accounts::{AuthEvent, UserEdit, address_factor, checked_display_name, log_result, user_names};
use postern_identity::audit::{Action, Actor};
use postern_identity::email::AccountChange;
use postern_identity::sessions::{CompletedSignIn, NewAccountSession, SignInDevice, session_origin};
use postern_sign_in::factors::passkey::{PasskeyService, default_name};
use postern_sign_in::factors::recovery::RecoveryCodeService;
use postern_web::session::Notes;
use serde::{Deserialize, Serialize};

/// Issues set-up links, and creates the first administrator for whoever presents one.
#[derive(Clone)]
pub struct Setup {
    pub(super) identity: IdentityServices,
    pub(super) recovery_codes: RecoveryCodeService,
    pub(super) passkeys: PasskeyService,
    pub(super) notes: Notes,
}

/// The names and the address of the first administrator, as [`Setup::check_details`] has accepted them.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct AdministratorDetails {
    pub(super) name: String,
    pub(super) address: EmailAddress,
    pub(super) chosen_user_name: Option<UserName>,
}

impl AdministratorDetails {
    /// Returns the chosen user name, or else one derived from the email address. The first administrator is never
    /// treated as a guest (who would get a random name), whatever the address's domain. Returns `None` if the
    /// administrator has to choose a name.
    pub(super) fn user_name(&self) -> Option<UserName> {
        let derived = || UserName::derive(&self.address, None).filter(|name| !name.is_reserved());
        self.chosen_user_name.clone().or_else(derived)
    }
}

/// A registration that waits for the authenticator's response.
#[derive(Serialize, Deserialize)]
struct PendingPasskey {
    /// The id that the new account will have. The passkey's WebAuthn user handle is derived from this id.
    id: UserId,
    details: AdministratorDetails,
    ceremony: RegistrationCeremony,
}

/// The data for creating the first administrator's account, including the verified passkey.
pub struct NewAdministrator {
    ticket: Secret<String>,
    id: UserId,
    details: AdministratorDetails,
    passkey: passkey::State,
}

impl Setup {
    pub fn new(identity: &IdentityServices) -> Self {
        Self {
            identity: identity.clone(),
            passkeys: PasskeyService::new(identity),
            recovery_codes: RecoveryCodeService::new(identity),
            notes: Notes::new(identity.backend.clone()),
        }
    }

    /// Validates the details from the first step. The `sign_up` setting does not apply, because the link itself serves
    /// as an invitation.
    ///
    /// # Errors
    ///
    /// Fails with [`Refusal::LinkExpired`] if the link is not valid. Fails with [`Refusal::BadSetting`] if the name is
    /// blank or invalid, or if the user name is invalid, is taken, or is missing and cannot be derived from the
    /// address. For the address, fails with [`Refusal::Missing`], [`Refusal::NotAnAddress`], [`Refusal::AddressTaken`]
    /// or [`Refusal::AddressReserved`].
    pub async fn check_details(
        &self,
        ticket: &str,
        name: &str,
        address: &str,
        user_name: Option<&str>,
    ) -> Result<AdministratorDetails> {
        self.read_link(ticket).await?;
        let name = checked_display_name(name)?.ok_or(Refusal::BadSetting(RequestField::DisplayName))?;

        if address.trim().is_empty() {
            return Err(Refusal::Missing.into());
        }
        let address: EmailAddress = address.parse().map_err(Refusal::from)?;

        let chosen_user_name = user_name.map(str::parse).transpose().map_err(|_| unusable_user_name())?;
        let details = AdministratorDetails { name, address, chosen_user_name };
        self.check_available(&mut self.identity.backend.begin(), self.identity.backend.entropy.id(), &details).await?;
        Ok(details)
    }

    /// Checks that the address and the user name are available to the new account `id`, and returns the name. A user name
    /// is permanent, so if it is taken, this fails rather than choosing another one.
    async fn check_available(
        &self,
        tx: &mut Transaction<'_>,
        id: UserId,
        details: &AdministratorDetails,
    ) -> Result<UserName> {
        if self.identity.repository.find_by_address(&details.address, self.identity.now()).await?.is_some() {
            return Err(Refusal::AddressTaken.into());
        }
        if self.identity.repository.address_owner(tx, &details.address).await?.is_some() {
            return Err(Refusal::AddressReserved.into());
        }

        let name = details.user_name().ok_or_else(unusable_user_name)?;
        if !user_names::is_available(&self.identity.backend, tx, &name, id).await? {
            return Err(unusable_user_name().into());
        }
        Ok(name)
    }

    /// Begins the registration of the passkey (WebAuthn Level 3 §7.1, step 1). The pending registration is stored under
    /// the link, and not under a session.
    ///
    /// # Errors
    ///
    /// [`Refusal::LinkExpired`], or [`Refusal::TooManyChallenges`].
    pub async fn begin_passkey(
        &self,
        ticket: &str,
        details: AdministratorDetails,
    ) -> Result<CreationChallengeResponse> {
        self.read_link(ticket).await?;

        // Give each attempt its own account id, and so its own user handle. Otherwise a later attempt would make the
        // authenticator overwrite the passkey of the attempt that succeeded.
        let id: UserId = self.identity.backend.entropy.id();
        let entity = UserEntity {
            handle: self.passkeys.user_handle(id),
            name: details.address.to_string(),
            display_name: details.name.clone(),
        };
        let (ceremony, options) =
            RegistrationCeremony::begin(self.passkeys.relying_party(), entity, &[], AuthenticatorSelection::PASSKEY)?;

        let challenge_hash = ceremony.challenge_hash();
        let pending = PendingPasskey { id, details, ceremony };
        let scope = (&*self.hash(ticket), CeremonyKind::Registration);
        ceremony::store(&self.identity.backend.records, scope, &challenge_hash, &pending, self.identity.now()).await?;
        Ok(options)
    }

    /// Verifies the authenticator's response, and uses up the pending registration.
    ///
    /// # Errors
    ///
    /// Fails with [`Refusal::LinkExpired`] or [`Refusal::BadRegistration`]. The latter includes a key that cannot sign
    /// in without an email code, because the account must not depend on an address that nobody has verified yet.
    pub async fn verify_passkey(&self, ticket: &str, response: &RegistrationResponse) -> Result<NewAdministrator> {
        self.read_link(ticket).await?;
        let challenge_hash = response.challenge_hash().map_err(Refusal::BadRegistration)?;
        let scope = (&*self.hash(ticket), CeremonyKind::Registration);
        let pending =
            ceremony::take(&self.identity.backend.records, scope, &challenge_hash, self.identity.now()).await?;
        let PendingPasskey { id, details, ceremony } =
            pending.ok_or(Refusal::BadRegistration(PasskeyError::NoCeremony))?;
        let passkey = passkey::verify_registration(&ceremony, response)
            .map_err(|error| UseCaseError::from_passkey_error(error, Refusal::BadRegistration))?;
        Ok(NewAdministrator { ticket: Secret::new(ticket.to_owned()), id, details, passkey })
    }

    /// Creates the account with its passkey and its role, opens a session for it and uses up the link, all in one
    /// commit. `context` must not be signed in. Any factors that it enrolled as a visitor are deleted.
    ///
    /// # Errors
    ///
    /// Fails with [`Refusal::LinkExpired`] if the link is no longer valid. Also fails if another account has taken the
    /// address or the user name in the meantime, or already has this passkey.
    pub async fn create_administrator(
        &self,
        context: &SessionContext,
        new: NewAdministrator,
    ) -> Result<CompletedSignIn> {
        let now = self.identity.now();
        let signed_in_context = self.identity.sessions.account_context(&context.staying(false), new.id, now);
        let device = self.identity.sessions.new_device(new.id, &User::default(), &context.browser).await?;
        let outcome = self.commit(&signed_in_context, device, &new).await;
        log_result(&signed_in_context, &passkey::KIND, AuthEvent::Enrolled, outcome)?;
        let signed_in = self.identity.sessions.complete_sign_in(context, &signed_in_context, device, now).await;
        Ok(CompletedSignIn { is_new: true, ..signed_in })
    }

    /// Stores the account. `context` is that of the administrator's new session.
    async fn commit(&self, context: &SessionContext, device: SignInDevice, new: &NewAdministrator) -> Result<()> {
        let AdministratorDetails { name, address, .. } = &new.details;
        let now = self.identity.now();
        let key_name = default_name(&[], &new.passkey);
        let key = FactorRecord::confirmed(
            self.identity.backend.entropy.id(),
            passkey::KIND,
            key_name,
            new.passkey.write(),
            now,
        )
        .with_browser(&context.browser)
        .used_at_once();
        // The link does not prove that the administrator owns the address, so leave it unverified: the first
        // application will ask for an email code. Without a mail server, count it as verified, because the code would
        // only go to the same operator who printed the link.
        let last_used_at = self.identity.backend.settings.holds_emails.then_some(now);
        let email = FactorRecord { last_used_at, ..address_factor(address, self.identity.backend.entropy.id(), now) };
        self.identity
            .backend
            .transact(async |tx| {
                let link = self.valid_link(tx, new.ticket.expose()).await?;
                let user_name = self.check_available(tx, new.id, &new.details).await?;
                let mut account = Account::new(user_name, context.browser.language, now);
                account.display_name = Some(name.clone());
                account.organisation.role =
                    Some(RoleGrant { console_passkeys: vec![key.id], ..RoleGrant::new(Role::Administrator) });

                let mut edit = self.identity.editor.create(tx, new.id);
                edit.user.account = Some(account);
                edit.user.factors.push(email.clone());
                assurance::add_factor(&mut edit.user, key.clone(), FactorLevel::Passkey, context.session.handle, now);
                // Make sure that no later "This wasn't me" link can suspend this passkey. If the address has a typo, a
                // stranger receives the next notification.
                if let Some(account) = &mut edit.user.account {
                    account.changes.invalidate_links(now);
                }

                self.open_session(&mut edit, context, device, &key)?;
                self.record_creation(&mut edit, context, &key, &link.issuer)?;
                // Saving an administrator deletes the link.
                self.identity.editor.save(tx, edit).await?;
                Ok(())
            })
            .await
    }

    /// Opens a session as if the new passkey had signed in, so that the role works at once.
    fn open_session(
        &self,
        UserEdit { user, effects, .. }: &mut UserEdit<'_>,
        context: &SessionContext,
        device: SignInDevice,
        key: &FactorRecord,
    ) -> Result<()> {
        let proof = Proof { is_passkey_sign_in: true, ..Proof::new(key.id, FactorLevel::Passkey, effects.now) };
        let origin = Some(session_origin(context, device.handle));
        let entry = SessionEntry { handle: context.session.handle, proofs: vec![proof], origin };
        let epoch = user.sign_in_epoch().unwrap_or_default();
        self.identity.sessions.open(user, context, &NewAccountSession::new(entry, epoch, device), effects.now)?;
        Ok(())
    }

    /// Records the audit events for the new account. The account and its passkey are attributed to the new session, and
    /// the role to whoever issued the link.
    ///
    /// The only email that is sent counts as an admin's change, so that it has no "This wasn't me"
    /// link. If the address had a typo, such a link would let a stranger suspend the only passkey that opens the
    /// console.
    fn record_creation(
        &self,
        UserEdit { id, user, effects, .. }: &mut UserEdit<'_>,
        context: &SessionContext,
        key: &FactorRecord,
        issuer: &Actor,
    ) -> Result<(), InternalError> {
        effects.audit.push(effects.session_event(Action::SetupLinkRedeemed, user, context));
        effects.log(user, context, &email_code::KIND, EventKind::AccountMade)?;
        effects.log(user, context, &key.kind, EventKind::Enrolled)?;
        if let Some(enrolment) = effects.audit.last_mut() {
            enrolment.detail = Some(key.name.clone());
        }

        let by_issuer = |action| self.identity.audit.event(action, issuer.clone(), None).about(*id, user);
        effects.audit.push(by_issuer(Action::RoleGranted).detail(Role::Administrator.name()));
        effects
            .audit
            .push(by_issuer(Action::ConsolePasskeyConfirmed).detail(format_args!("{} ({})", key.name, key.id)));
        effects.notify_of_admin(user, &AccountChange::PortalSetUp)
    }
}

fn unusable_user_name() -> Refusal {
    Refusal::BadSetting(RequestField::Username)
}
