//! Management of an account by its owner: activity, sessions, address, language, export and deletion.

use std::sync::Arc;

use postern_applications::proposed_address;
use postern_applications::{ApplicationVerdict, Principal, Registry};
use postern_core::assurance::{self, OwnerAction};
use postern_core::engine::{InternalError, Result};
use postern_core::factor::email_code::{KIND as EMAIL, LEVEL, Purpose};
use postern_core::factor::passkey;
use postern_core::model::{
    AccountContext, AppPasswordId, Code, DeviceHandle, EmailAddress, Event, FactorId, Language, Proof, Refusal,
    SessionContext, Timestamp, User, UserId,
};
use postern_identity::Device;
use postern_identity::Grants;
use postern_identity::accounts::{
    AuthEvent, address_of, checked_display_name, has_address, log, log_result, set_address,
};
use postern_identity::audit::{Action, AuditEvent};
use postern_identity::email::{AccountChange, CodeForm, FactorSummary};
use postern_identity::sessions::SessionState;
use postern_identity::{AccountDeletion, DeletionReason, IdentityServices};
use postern_sign_in::factors::email::{EmailCodes, SendReceipt};
use postern_sign_in::factors::passkey::PasskeyService;
use postern_sign_in::factors::recovery::RecoveryCodeService;

/// Lets owners create and manage their accounts.
#[derive(Clone)]
pub struct Accounts {
    pub(super) identity: IdentityServices,
    pub(super) passkeys: PasskeyService,
    pub(super) recovery_codes: RecoveryCodeService,
    pub(super) email_codes: EmailCodes,
    deletion: AccountDeletion,
    grants: Arc<dyn Grants>,
    pub(super) registry: Registry,
}

impl Accounts {
    pub fn new(
        identity: &IdentityServices,
        deletion: AccountDeletion,
        grants: Arc<dyn Grants>,
        registry: Registry,
    ) -> Self {
        Self {
            identity: identity.clone(),
            passkeys: PasskeyService::new(identity),
            recovery_codes: RecoveryCodeService::new(identity),
            email_codes: EmailCodes::new(identity),
            deletion,
            grants,
            registry,
        }
    }

    /// Returns the user's activity log, newest first.
    ///
    /// # Errors
    /// [`Refusal::NoSession`] if the session has ended.
    pub async fn activity(&self, context: &SessionContext) -> Result<Vec<Event>> {
        let now = self.identity.now();
        self.identity.sessions.load_user(context, now).await?;
        Ok(self.identity.activity.list(context.session.user, now).await?)
    }

    /// Returns the applications that admit the account, including those for which it still needs another factor.
    pub async fn applications(&self, state: &SessionState) -> Result<Vec<ApplicationVerdict>> {
        self.applications_of(state.session.user, state.user(), state.now).await
    }

    /// Like [`Self::applications`], for any account, such as one that is only invited.
    pub(super) async fn applications_of(
        &self,
        id: UserId,
        user: &User,
        now: Timestamp,
    ) -> Result<Vec<ApplicationVerdict>> {
        let catalog = self.registry.current().await?;
        let principal = Principal::of(id, user, catalog.groups(), &self.identity.backend.settings)?;
        let verdicts = principal.iter().flat_map(|principal| catalog.verdicts(principal, now));
        Ok(verdicts.filter(|verdict| verdict.access.is_entitled()).collect())
    }

    /// Returns the browsers and programs that are signed in to the account, most recently used first.
    pub async fn devices(&self, state: &SessionState) -> Result<Vec<Device>> {
        Ok(self.grants.devices(state.session.user, state.user()).await?)
    }

    /// Signs out another device: ends its session and its OpenID Connect grants. Does nothing if that device is not
    /// signed in.
    ///
    /// # Errors
    /// Fails if the current session has ended or needs a step-up.
    pub async fn sign_out_device(&self, context: &AccountContext, device: DeviceHandle) -> Result<()> {
        let is_signed_in = self.identity.repository.is_signed_in_on(context.session.user, device).await?;
        self.identity
            .editor
            .update(context, |user, effects| {
                self.identity.policy.authorize(OwnerAction::Manage, context, user, effects.now)?;
                if !is_signed_in || user.session(context.session.handle).is_some_and(|own| own.is_on(device)) {
                    return Ok(());
                }
                assurance::count_sign_out(user, context.session.handle, Some(device))?;
                user.revoke_device(device);
                effects.record(user, context, &EMAIL, &AccountChange::SessionsEnded)
            })
            .await
    }

    /// Ends the account's other sessions and pending sign-ins. Also forgets all other returning browsers, so their next
    /// sign-in triggers a new-browser notification, and ends all OpenID Connect grants and admin tokens.
    ///
    /// # Errors
    /// Fails if the current session has ended or needs a step-up.
    pub async fn end_other_sessions(&self, context: &AccountContext) -> Result<()> {
        let current = context.session.handle;
        let state = self.identity.sessions.load_state(context).await?;

        // Ignore a corrupt list of grants, which must not prevent the owner from ending them.
        let devices = self.grants.devices(state.session.user, state.user()).await;
        let devices = InternalError::skip_unreadable(devices)?;
        let has_other_devices = devices.iter().any(|device| Some(device.handle) != state.device());
        let has_grants = devices.iter().any(|device| !device.applications.is_empty());

        self.identity
            .editor
            .update(context, |user, effects| {
                self.identity.policy.authorize(OwnerAction::Manage, context, user, effects.now)?;
                assurance::count_sign_out(user, current, None)?;
                let ends_others = has_other_devices || user.sessions.len() > 1 || !user.admin_tokens().is_empty();

                assurance::end_sessions(user, Some(current));
                if let Some(account) = &mut user.account {
                    account.forget_browsers_except(&context.browser.devices);
                }

                if ends_others {
                    return effects.record(user, context, &EMAIL, &AccountChange::SessionsEnded);
                }
                // No other device was signed in, so there is nothing to notify the owner about. This device's grants
                // have ended though, so record that in the audit log.
                if has_grants {
                    effects.audit.push(effects.session_event(Action::SessionsEnded, user, context));
                }
                Ok(())
            })
            .await
    }

    /// Returns the new email address that the LDAP directory proposes for the account. Returns `None` if there is no
    /// proposal, or if the owner is not allowed to change to that address.
    pub fn proposed_address<'s>(&self, state: &'s SessionState) -> Option<&'s EmailAddress> {
        if self.identity.policy.is_reserved_for_admins(OwnerAction::ChangeAddress, state.user()) {
            return None;
        }
        proposed_address(state.user())
            .filter(|address| self.identity.backend.settings.sign_up.allows_change_to(address))
    }

    async fn authorize_address_change(&self, context: &AccountContext) -> Result<SessionState> {
        let state = self.identity.sessions.load_state(context).await?;
        self.identity.policy.authorize(OwnerAction::ChangeAddress, context, state.user(), state.now)?;
        Ok(state)
    }

    /// Sends a verification code to the new email address.
    ///
    /// # Errors
    /// Fails if the address is invalid, unchanged or disallowed, a rate limit is hit, or a step-up is needed.
    pub async fn begin_address_change(&self, context: &AccountContext, address: &str) -> Result<SendReceipt> {
        let state = self.authorize_address_change(context).await?;
        let new: EmailAddress = address.parse().map_err(Refusal::from)?;
        if has_address(state.user(), &new)? {
            return Err(Refusal::AddressOfAccount.into());
        }
        if !self.identity.backend.settings.sign_up.allows_change_to(&new) {
            return Err(Refusal::SignUpClosed.into());
        }
        self.email_codes.send(context, CodeForm::ChangeAddress, address).await
    }

    /// Verifies `code` and switches the account to the new email address. Ends all other sessions, since they were
    /// authenticated with the old address.
    ///
    /// # Errors
    /// Fails if the code is wrong or expired, the address is taken, or a step-up is needed.
    pub async fn finish_address_change(&self, context: &AccountContext, code: &Code) -> Result<EmailAddress> {
        // Authorise first, so that a rejected request does not consume the code.
        self.authorize_address_change(context).await?;
        let outcome = match self.email_codes.consume(context, Purpose::ChangeAddress, code).await {
            Ok(address) => self.change_address(context, address).await,
            Err(error) => Err(error),
        };
        log_result(context, &EMAIL, AuthEvent::AddressChanged, outcome)
    }

    async fn change_address(&self, context: &AccountContext, address: EmailAddress) -> Result<EmailAddress> {
        let handle = context.session.handle;
        let new_id = self.identity.backend.entropy.id::<FactorId>();

        self.identity
            .editor
            .update(context, |user, effects| {
                let level = self.identity.policy.authorize(OwnerAction::ChangeAddress, context, user, effects.now)?;
                effects.notify(user, context, &AccountChange::AddressReplaced(address.masked()))?;

                let previous = user.find_by_kind(&EMAIL).filter(|record| record.id != new_id).cloned();
                let time = self.identity.backend.time_bounds_at(effects.now);
                let factor = set_address(user, &address, Some(handle), new_id, time.latest)?;
                // Also end passkey-only sessions, which are not tied to the old email address.
                user.end_other_sessions(handle);
                user.record_proof(handle, Proof::new(factor, LEVEL, effects.now));

                effects.record(user, context, &EMAIL, &AccountChange::AddressChanged(address.to_string()))?;
                if let Some((previous, account)) = previous.filter(|it| it.id != factor).zip(user.account.as_mut()) {
                    account.end_sign_ins();
                    account.remember_address(previous, level, time);
                }
                Ok(())
            })
            .await?;

        Ok(address)
    }

    /// Releases a previous email address so that it can be used to sign up again.
    ///
    /// # Errors
    ///
    /// [`Refusal::AddressNotReserved`] for any other address; [`Refusal::AddressReplaced`] while it can be restored.
    pub async fn release_former_address(&self, context: &AccountContext, address: &str) -> Result<()> {
        self.identity
            .backend
            .transact(async |tx| {
                let mut edit = self.identity.editor.edit_own(tx, context).await?;
                edit.user.account.as_ref().ok_or(Refusal::NoSession)?;
                self.identity.policy.authorize(OwnerAction::ChangeAddress, context, &edit.user, tx.now)?;
                let address: EmailAddress = address.parse().map_err(Refusal::from)?;
                self.identity.editor.release_address(tx, &address, Some(edit.id)).await?;
                edit.effects.record(&edit.user, context, &EMAIL, &AccountChange::AddressReleased(address.masked()))?;
                self.identity.editor.save(tx, edit).await?;
                Ok(())
            })
            .await
    }

    /// Sets the language of an account's pages and emails.
    ///
    /// # Errors
    /// [`Refusal::NoSession`] unless the session is signed in.
    pub async fn set_language(&self, context: &AccountContext, language: Language) -> Result<()> {
        self.identity
            .editor
            .update(context, |user, _| {
                user.account.as_mut().ok_or(Refusal::NoSession)?.language = language;
                Ok(())
            })
            .await
    }

    /// Sets the owner's display name, which applications also receive. A blank name removes it.
    ///
    /// # Errors
    /// Fails if the name is invalid or comes from the directory, or the session has ended or needs a step-up.
    pub async fn set_display_name(&self, context: &AccountContext, name: &str) -> Result<()> {
        let name = checked_display_name(name)?;
        self.identity
            .editor
            .update(context, |user, effects| {
                let account = user.account.as_mut().ok_or(Refusal::NoSession)?;
                if account.organisation.has_name_from_directory() {
                    return Err(Refusal::AdminOnly.into());
                }

                let old_name = std::mem::replace(&mut account.display_name, name.clone());
                self.identity.policy.authorize(OwnerAction::Manage, context, user, effects.now)?;

                let new_event = |action| effects.session_event(action, user, context);
                let event = AuditEvent::account_renamed(new_event, old_name.as_deref(), name.as_deref());
                effects.audit.push(event);
                Ok(())
            })
            .await
    }

    /// Deletes the account and ends all its sessions. `confirmation` must be the account's email address. If the
    /// account has a second factor, the address stays reserved unless `releases_address` is set.
    ///
    /// # Errors
    /// Fails if `confirmation` does not match, or the session has ended or needs a step-up.
    pub async fn delete(&self, context: &AccountContext, confirmation: &str, releases_address: bool) -> Result<()> {
        self.identity
            .backend
            .transact(async |tx| -> Result<_> {
                let mut edit = self.identity.editor.edit_own(tx, context).await?;
                self.authorize_deletion(context, &edit.user, confirmation, tx.now)?;
                edit.effects.notify(&edit.user, context, &AccountChange::Deleted)?;
                let event = edit.effects.session_event(Action::AccountDeleted, &edit.user, context);
                self.deletion.stage(tx, edit, DeletionReason::Requested { releases_address }, event).await?;
                Ok(())
            })
            .await?;

        log(context, &EMAIL, AuthEvent::AccountDeleted);
        Ok(())
    }

    /// Checks that this session may delete the account and that `confirmation` is its address.
    fn authorize_deletion(
        &self,
        context: &SessionContext,
        user: &User,
        confirmation: &str,
        now: Timestamp,
    ) -> Result<()> {
        if user.account.is_none() {
            return Err(Refusal::NoSession.into());
        }
        self.identity.policy.authorize(OwnerAction::Delete, context, user, now)?;
        let address = address_of(user)?.ok_or(Refusal::NoSession)?;
        let is_confirmed =
            confirmation.parse::<EmailAddress>().is_ok_and(|parsed| parsed.normalized() == address.normalized());
        if is_confirmed { Ok(()) } else { Err(Refusal::NotConfirmed.into()) }
    }

    /// Makes a suspended factor usable again, and returns its name.
    ///
    /// # Errors
    ///
    /// [`Refusal::NotEnrolled`] if the factor is not suspended, or any error from [`assurance::authorize`].
    pub async fn keep_factor(&self, context: &AccountContext, id: FactorId) -> Result<String> {
        self.identity
            .editor
            .update(context, |user, effects| {
                let factor = user.suspended().find(|factor| factor.id == id).ok_or(Refusal::NotEnrolled)?.clone();
                self.identity.policy.authorize(OwnerAction::KeepFactor(id), context, user, effects.now)?;
                assurance::resume_factor(user, id, effects.now);

                let change = AccountChange::FactorKept(FactorSummary::new(user, &factor));
                effects.record(user, context, &factor.kind, &change)?;
                Ok(factor.name)
            })
            .await
    }

    /// Approves the passkey that has this approval code, so that it gives level 3.
    ///
    /// # Errors
    ///
    /// [`Refusal::NotEnrolled`] if the key is not awaiting approval, or any error from [`assurance::authorize`].
    pub async fn approve_passkey(&self, context: &AccountContext, approval_code: &str) -> Result<()> {
        self.identity
            .editor
            .update(context, |user, effects| {
                let waiting = user.factors.iter().filter(|factor| factor.provenance.needs_approval);
                let key = passkey::find_by_approval_code(waiting, approval_code).ok_or(Refusal::NotEnrolled)?.clone();
                self.identity.policy.authorize(OwnerAction::ApprovePasskey, context, user, effects.now)?;
                assurance::approve_passkey(user, key.id, effects.now);
                effects.record(user, context, &key.kind, &AccountChange::KeyApproved(FactorSummary::new(user, &key)))
            })
            .await
    }

    /// Removes an app password. Does nothing if there is none with this id.
    ///
    /// # Errors
    /// Fails if the session has ended or needs a step-up.
    pub async fn remove_app_password(&self, context: &AccountContext, id: AppPasswordId) -> Result<()> {
        self.identity
            .editor
            .update(context, |user, effects| {
                self.identity.policy.authorize(OwnerAction::Manage, context, user, effects.now)?;
                let passwords = &mut user.account.as_mut().ok_or(Refusal::NoSession)?.organisation.app_passwords;
                let Some(index) = passwords.iter().position(|password| password.id == id) else {
                    return Ok(());
                };
                let name = passwords.remove(index).name;
                effects.record(user, context, &EMAIL, &AccountChange::AppPasswordRemoved(name))
            })
            .await
    }
}
