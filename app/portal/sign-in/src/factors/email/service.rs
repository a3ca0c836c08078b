//! Sends and verifies one-time codes by email. A session has at most one valid code for each purpose, such as signing
//! in or changing the account's address.

use postern_core::engine::{Result, UseCaseError};
use postern_core::factor::email_code::{self, KIND, LEVEL, PendingEmailCode, Purpose};
use postern_core::model::{
    Code, EmailAddress, EventKind, FactorId, Proof, Refusal, SendLimit, SessionContext, SessionHandle, Timestamp,
};
use postern_core::port::Lane;
use postern_core::rules::SignUp;
use postern_identity::accounts::{AuthEvent, Privileges, address_of, has_address, log_result, set_address};
use postern_identity::email::{self, CodeForm, Envelope, RESEND_LIMIT};
use postern_identity::factor_method::SentCode;
use postern_identity::sessions::tables;
use postern_identity::{CodeSlot, IdentityServices, Passed};

/// Details of a newly sent email code.
#[derive(Clone, Debug)]
pub struct SendReceipt {
    /// The address as it was typed.
    pub to: EmailAddress,
    /// When the code stops being accepted: after 5 minutes, or when the session ends if that is earlier.
    pub expires_at: Timestamp,
    /// The earliest time at which the session can request another code.
    pub resend_at: Timestamp,
    /// Whether Postern is currently sending codes only to known addresses, because too many emails have been requested.
    /// An address is known if it has an account or is on the allow list for sign-up.
    pub is_for_known_addresses_only: bool,
}

/// A pending email code.
pub type EmailCode = SentCode<EmailAddress>;

/// Sends and verifies email codes.
#[derive(Clone)]
pub struct EmailCodes {
    pub(super) identity: IdentityServices,
}

impl EmailCodes {
    /// Creates the service, which sends its codes through the email queue of `identity`.
    pub fn new(identity: &IdentityServices) -> Self {
        Self { identity: identity.clone() }
    }

    /// Emails a code to `address` and invalidates the session's previous code.
    ///
    /// If `address` matches an account, the email goes to the address as it is spelt in that account.
    ///
    /// A sign-in code is not sent to an address that can neither sign in nor sign up. The call still succeeds, so that
    /// the response does not reveal which addresses have an account.
    ///
    /// # Errors
    /// Fails if the address is invalid, a rate limit is hit, or a signed-in user tries to verify another address.
    pub async fn send(&self, context: &SessionContext, form: CodeForm, address: &str) -> Result<SendReceipt> {
        let outcome = self.try_send(context, form, address).await;
        log_result(context, &KIND, AuthEvent::CodeRequested, outcome)
    }

    async fn try_send(&self, context: &SessionContext, form: CodeForm, address: &str) -> Result<SendReceipt> {
        let purpose = form.purpose();
        let to: EmailAddress = address.parse().map_err(Refusal::from)?;
        let now = self.identity.now();
        context.session.check_live(now)?;

        self.check_may_request_code(context, form, &to, now).await?;
        let sends_key = tables::email_code_sends(context.session.handle, purpose);
        self.identity
            .backend
            .count(&sends_key, &RESEND_LIMIT, now)
            .await?
            .or_refuse(|until| Refusal::SendTooSoon { until })?;

        let found = self.identity.repository.find_for_browser(&to, &context.browser, now).await?;
        let device = found.as_ref().and_then(|found| found.known_browser(&context.browser));
        let counted = match device.filter(|_| purpose == Purpose::SignIn || context.is_signed_in()) {
            // A device that has signed in to this account before has its own rate limit on emails. The owner can
            // therefore still get a code after an attacker has used up the general limit for their email address.
            Some(device) => self.identity.emails.count_device_send(&to, device, now).await,
            None => self.identity.emails.count_send(&to, context.network, now).await,
        };
        let is_for_known_addresses_only = match counted {
            Err(UseCaseError::Refused(Refusal::TooManySends {
                limit: SendLimit::Network | SendLimit::Site, ..
            })) if purpose == Purpose::SignIn && self.identity.verifier.expects_known_addresses().await? => {
                self.identity.emails.count_known_address_send(&to, context.network, now).await.map(|()| true)
            }
            counted => counted.map(|()| false),
        }?;

        let stored_spelling = found.as_ref().map(|found| address_of(&found.user)).transpose()?.flatten();
        let is_known = stored_spelling.is_some() || self.is_listed_for_sign_up(&to);
        let recipient = stored_spelling.clone().unwrap_or_else(|| to.clone());

        let handle = context.session.handle;
        let slot = self.slot(handle, purpose);
        let expires_at = context.session.expires_at.min(now + email_code::LIFETIME);
        let (code, pending) = slot.generate(&to, expires_at, now).await?;
        let pending = PendingEmailCode { stored_spelling, ..pending };

        let is_sign_up_restricted = self.identity.backend.settings.sign_up != SignUp::Open;
        let must_be_known = is_for_known_addresses_only || (purpose == Purpose::SignIn && is_sign_up_restricted);
        let is_withheld = must_be_known && !is_known;

        // Keep the code's record until the session ends, so that the page can still report an expired code.
        let mut tx = slot.stage(&pending, context.session.expires_at)?;
        // `defer` makes this commit return without waiting for a disk sync. That is safe, because this function makes
        // one more write below, whose sync saves this commit too.
        tx.defer();
        tx.commit_once().await?;

        let envelope =
            Envelope { to: recipient, created_at: now, ttl: now.until(expires_at), requested_by: Some(handle) };
        let mut message = email::email_code(self.identity.emails.sender(), envelope, form, code.expose());
        message.session_expires_at = Some(context.session.expires_at);
        if is_withheld {
            // This address has no account, so it gets no email. Store the code a second time instead of queueing the
            // email, so that the request takes equally long. A faster response would reveal that there is no account.
            slot.stage(&pending, context.session.expires_at)?.commit_once().await?;
        } else {
            self.identity.emails.enqueue(Lane::Urgent, &message).await?;
        }
        Ok(SendReceipt { to, expires_at, resend_at: now + RESEND_LIMIT.span, is_for_known_addresses_only })
    }

    fn is_listed_for_sign_up(&self, address: &EmailAddress) -> bool {
        let sign_up = &self.identity.backend.settings.sign_up;
        matches!(sign_up, SignUp::Listed(_)) && sign_up.allows(address)
    }

    /// Sends a new code to the recipient of the previous code.
    ///
    /// If there is no previous code and the purpose is to prove ownership of an address, sends the new code to the
    /// user's verified address.
    ///
    /// # Errors
    /// [`Refusal::NoPendingCode`] if there is no address to send to. Otherwise fails like [`Self::send`].
    pub async fn resend(&self, context: &SessionContext, form: CodeForm) -> Result<SendReceipt> {
        let address = match self.pending(context, form.purpose()).await? {
            Some(pending) => pending.to,
            None if form.purpose() == Purpose::Prove => {
                self.identity.sessions.load_state(context).await?.address()?.ok_or(Refusal::NoPendingCode)?
            }
            None => return Err(Refusal::NoPendingCode.into()),
        };
        self.send(context, form, &address.to_string()).await
    }

    /// Returns the session's pending code for `purpose`, even if it has expired.
    ///
    /// # Errors
    /// Fails if the record is corrupt.
    pub async fn pending(&self, context: &SessionContext, purpose: Purpose) -> Result<Option<EmailCode>> {
        let now = self.identity.now();
        let slot = self.slot(context.session.handle, purpose);
        let Some(pending) = slot.get().await? else { return Ok(None) };

        let next_attempt = slot.next_attempt(&pending, now).await?;
        let resend_at = pending.resend_at(now);
        let PendingEmailCode { address: to, digits, expires_at, .. } = pending;
        Ok(Some(EmailCode { to, digits, expires_at, resend_at, next_attempt }))
    }

    /// Deletes the session's code, so that another address can be entered.
    pub async fn cancel(&self, context: &SessionContext, purpose: Purpose) -> Result<()> {
        self.identity.backend.remove(&tables::email_code(context.session.handle, purpose)).await?;
        Ok(())
    }

    /// Verifies an email code and records its recipient as the user's verified address.
    ///
    /// # Errors
    /// Fails if the code is wrong, expired or out of attempts, or was not sent to the account's address.
    pub async fn verify(&self, context: &SessionContext, code: &Code) -> Result<Passed> {
        let outcome = match self.consume(context, Purpose::Prove, code).await {
            Ok(address) => self.record_verified_address(context, address).await,
            Err(error) => Err(error),
        };
        log_result(context, &KIND, AuthEvent::Verified, outcome)
    }

    /// Verifies and consumes the session's code. Returns the address that it was sent to.
    ///
    /// # Errors
    /// Fails like [`CodeSlot::consume`].
    pub async fn consume(&self, context: &SessionContext, purpose: Purpose, code: &Code) -> Result<EmailAddress> {
        let is_sign_in = purpose == Purpose::SignIn;
        let on_wrong = |address: &EmailAddress| {
            if is_sign_in || context.is_signed_in() {
                self.identity.verifier.count_failure(context, &KIND, is_sign_in.then_some(address));
            }
        };
        self.slot(context.session.handle, purpose).consume(code, on_wrong).await
    }

    async fn record_verified_address(&self, context: &SessionContext, address: EmailAddress) -> Result<Passed> {
        let handle = context.session.handle;
        let new_id = self.identity.backend.entropy.id::<FactorId>();

        let update = self.identity.editor.update(context, |user, effects| {
            let before = Privileges::for_session(user, handle, effects.now);
            if user.account.is_some() && !has_address(user, &address)? {
                return Err(Refusal::AddressOfAccount.into());
            }

            let time = self.identity.backend.time_bounds_at(effects.now);
            let factor = set_address(user, &address, Some(handle), new_id, time.latest)?;
            user.record_proof(handle, Proof::new(factor, LEVEL, effects.now));

            let after = Privileges::for_session(user, handle, effects.now);
            let confirmed_now = factor == new_id;
            let event = if confirmed_now { EventKind::Enrolled } else { EventKind::Passed };
            effects.log(user, context, &KIND, event)?;

            // An anonymous visitor gets a new session ID after verifying an address, to prevent session fixation. Each
            // session ID has a generation number, and only the ID with the new number may use the verified address.
            let generation = user.account.is_none().then(|| user.advance_address_generation(context));
            Ok((Passed { factor, confirmed_now, level: after.level, elevated: after.exceed(before) }, generation))
        });

        let (passed, generation) = update.await?;
        if let Some(generation) = generation {
            context.rotation.request_for_generation(generation);
        }
        Ok(passed)
    }

    /// Checks that this user may request a code for the address `to` through `form`.
    ///
    /// The forms for signing in and for changing an address are always allowed. On the other forms, a signed-in user
    /// may request a code only for their own address. The other forms belong to the walkthrough or the MFA API, and an
    /// anonymous visitor may use them only if that feature is open to visitors.
    async fn check_may_request_code(
        &self,
        context: &SessionContext,
        form: CodeForm,
        to: &EmailAddress,
        now: Timestamp,
    ) -> Result<()> {
        let features = self.identity.backend.settings.features;
        match form {
            CodeForm::SignIn | CodeForm::ChangeAddress => return Ok(()),
            _ if context.is_signed_in() => {}
            CodeForm::ConfirmAddress | CodeForm::StepUp => return Ok(features.walkthrough.check(false)?),
            CodeForm::ApiKeys | CodeForm::DisableApiKey => return Ok(features.mfa_api.check(false)?),
        }
        let (user, _) = self.identity.sessions.load_user(context, now).await?.ok_or(Refusal::NoSession)?;
        if has_address(&user, to)? { Ok(()) } else { Err(Refusal::AddressOfAccount.into()) }
    }

    /// Returns the [`CodeSlot`] that stores the session's email code. Each purpose, such as sign-in, has its own slot.
    pub fn slot(&self, handle: SessionHandle, purpose: Purpose) -> CodeSlot<'_> {
        CodeSlot::of_session(&self.identity.backend, handle, purpose)
    }
}
