//! Signs users in: first with an email code, and then with a second factor if the account has one. Between the two
//! steps, the session is still anonymous. It only records a pending sign-in, which grants no access.

mod recovery;

use std::sync::Arc;

use postern_core::assurance::{self, FactorReview};
use postern_core::engine::{InternalError, Result, Transaction, UseCaseError};
use postern_core::factor::email_code::{KIND as EMAIL, LEVEL, Purpose};
use postern_core::factor::{described_kind, hotp, passkey, recovery_codes};
use postern_core::model::{
    ChangeNumber, Code, DeviceHandle, EmailAddress, EventKind, FactorKind, FactorLevel, FactorRecord, Language,
    PendingSignIn, Proof, Refusal, Session, SessionContext, SessionEntry, SessionOrigin, Timestamp, User, UserId,
};
use postern_core::rules::{SignUp, limits};
use postern_identity::accounts::records::{InvitationTicket, RecoveryTicket};
use postern_identity::accounts::{
    AuthEvent, FoundAccount, UserEdit, address_factor, address_of, has_address, is_upheld, load_issuer, log_result,
    tables,
};
use postern_identity::admission::{accept_invitation, admit, check_invitation_link};
use postern_identity::email::{AccountChange, FactorSummary, Recovery};
use postern_identity::factor_method::{Choice, Delivery, FactorAnswer, FactorMethod, Recipient};
use postern_identity::sessions::{
    CompletedSignIn, NewAccountSession, SessionState, SignInDevice, restored_address, session_origin,
};
use postern_identity::{ApiKeys, IdentityServices, Passed, Suspension, VerificationRequest};
use postern_web::session::Notes;

use crate::factors::email::EmailCodes;

/// The result of a correct email code.
#[derive(Debug)]
pub enum SignInOutcome {
    /// The email code was enough, and the user is now signed in.
    SignedIn(CompletedSignIn),
    /// The user must still verify a second factor or complete an account recovery. The caller must save the enclosed
    /// `Session` under a new session ID.
    SecondFactorRequired(Session),
}

/// A pending sign-in and the factors that can complete it.
#[derive(Debug)]
pub struct PendingSignInState {
    pub address: EmailAddress,
    pub expires_at: Timestamp,
    pub choices: Vec<Choice>,
    /// Whether the account has no usable second factor left. The user then needs a recovery link from an admin.
    pub needs_recovery: bool,
    /// Whether an admin has issued an access code that can complete the sign-in.
    pub has_access_code: bool,
    /// The account's factors, which the owner checks during account recovery in case an intruder has added one. `None`
    /// until the user has presented a recovery link or an access code.
    pub review: Option<FactorsToReview>,
}

/// The usable factors of an account that is being recovered, oldest first.
#[derive(Debug)]
pub struct FactorsToReview {
    pub factors: Vec<FactorSummary>,
    /// The number of the account's latest change at the time when `factors` was read. The recovery removes any factor
    /// that was added after that change, because the owner has not seen it.
    pub as_of: ChangeNumber,
}

impl FactorsToReview {
    fn of(user: &User) -> Self {
        let reviewable = user.factors.iter().filter(|factor| assurance::is_reviewable(factor));
        let mut factors: Vec<_> = reviewable.map(|factor| FactorSummary::new(user, factor)).collect();
        factors.sort_by_key(|factor| factor.added_at);

        Self { factors, as_of: user.account.as_ref().map_or_default(|account| account.changes.latest()) }
    }
}

/// The details of a valid invitation, for the page on which the invited person accepts it.
pub struct InvitationOffer {
    /// The ID of the invited account, which exists before the invitation is accepted.
    pub id: UserId,
    /// The email address that was invited.
    pub address: EmailAddress,
    /// The invited person's name, if the account has one.
    pub display_name: Option<String>,
    /// The inviting admin's email address. `None` if the invitation was created on the command line.
    pub inviter: Option<String>,
    /// The deadline for accepting the invitation.
    pub expires_at: Timestamp,
    /// The stored record of the invited account.
    pub user: User,
}

/// How the user has shown that they own the email address. Used for sign-ins that need no second factor.
enum MailboxProof {
    Code,
    CodeAndRecoveryLink(RecoveryTicket, FactorReview),
    InvitationLink(InvitationTicket),
}

/// A sign-in to an existing account, after the user has proved control of the email address.
struct EmailSignIn<'a> {
    /// The context of the new, signed-in session.
    context: &'a SessionContext,
    address: &'a EmailAddress,
    /// The value of the account's `sign_in_epoch` counter when this sign-in began. Signing out everywhere increments
    /// the counter. If it has changed since, this sign-in fails, unless it is an account recovery.
    epoch: u64,
    device: SignInDevice,
    proof: MailboxProof,
}

/// Handles sign-in, step-up, recovery links and the links in invitations.
#[derive(Clone)]
pub struct SignIn {
    api_keys: Arc<dyn ApiKeys>,
    pub(super) email_codes: EmailCodes,
    pub(super) notes: Notes,
    methods: Arc<[Arc<dyn FactorMethod>]>,
    pub(super) identity: IdentityServices,
}

impl SignIn {
    /// Creates the sign-in service. `notes` is the storage for per-session values, and `methods` has one verifier for
    /// each factor kind.
    pub fn new(
        identity: IdentityServices,
        api_keys: Arc<dyn ApiKeys>,
        email_codes: EmailCodes,
        notes: Notes,
        methods: Arc<[Arc<dyn FactorMethod>]>,
    ) -> Self {
        Self { api_keys, email_codes, notes, methods, identity }
    }

    fn method(&self, kind: &FactorKind) -> Result<&dyn FactorMethod, Refusal> {
        self.methods.iter().find(|method| method.kind() == *kind).map(AsRef::as_ref).ok_or(Refusal::NotEnrolled)
    }

    /// Sends the user a one-time code for the factor `kind`, during sign-in or step-up. Returns whether the code
    /// replaces one that was sent earlier.
    pub(super) async fn send_challenge(&self, context: &SessionContext, kind: &FactorKind) -> Result<bool> {
        let sender = self.method(kind)?.sender().ok_or(Refusal::NotEnrolled)?;
        let now = self.identity.now();
        let (account, user) = if context.is_signed_in() {
            (context.session.user, self.identity.sessions.load_state(context).await?.user().clone())
        } else {
            let (pending, user) =
                self.identity.sessions.pending_sign_in(context, now).await?.ok_or(Refusal::NoSignIn)?;
            (pending.user, with_second_factors_for(pending, user, now))
        };
        let factor = confirmed_factors(&user, kind).next().ok_or(Refusal::NotEnrolled)?;
        let to = Recipient { context, factor, account };
        let previous = sender.status(&self.identity, to).await?;
        sender.send(&self.identity, to).await?;
        Ok(matches!(previous, Delivery::Sent(_)))
    }

    /// Dispatches a challenge response to the verifier for its factor kind.
    async fn verify_factor(&self, request: VerificationRequest<'_>, answer: &FactorAnswer) -> Result<Passed> {
        self.method(&answer.kind)?.verify_answer(&self.identity, request, answer.text.expose()).await
    }

    /// Verifies the email code of a sign-in, and signs the user in unless a second factor is needed. For an unknown
    /// email address, creates an account if sign-up is allowed.
    ///
    /// # Errors
    ///
    /// Fails if the code is wrong or expired. Also fails with [`Refusal::SignUpClosed`] if the address may not sign up,
    /// with [`Refusal::InvitationExpired`] if the account's invitation is no longer valid, and with
    /// [`Refusal::EnrolmentWindowClosed`] if the account has missed the deadline for adding a second factor.
    pub async fn verify_email_code(&self, context: &SessionContext, code: &Code) -> Result<SignInOutcome> {
        let outcome = match self.email_codes.consume(context, Purpose::SignIn, code).await {
            Ok(address) => {
                let outcome = self.sign_in(context, address.clone()).await;
                if let Err(UseCaseError::Refused(
                    Refusal::AccountDisabled | Refusal::InvitationExpired | Refusal::EnrolmentWindowClosed,
                )) = outcome
                {
                    self.identity.verifier.count_failure(context, &EMAIL, Some(&address));
                }
                outcome
            }
            Err(error) => Err(error),
        };
        log_result(context, &EMAIL, AuthEvent::Verified, outcome)
    }

    async fn sign_in(&self, context: &SessionContext, address: EmailAddress) -> Result<SignInOutcome> {
        let now = self.identity.now();
        let Some(found) = self.identity.repository.find_for_browser(&address, &context.browser, now).await? else {
            return self.sign_up(context, address, now).await.map(SignInOutcome::SignedIn);
        };
        // Accept the code only if the part before the `@` was spelt exactly as it is in the account. For example,
        // `Ada@example.org` and `ada@example.org` find the same account, but may be different mailboxes.
        if address_of(&found.user)?.is_none_or(|stored| stored.local() != address.local()) {
            return Err(Refusal::NoPendingCode.into());
        }
        if found.user.is_disabled_or_ended(now) {
            return Err(Refusal::AccountDisabled.into());
        }

        let link = self.presented_recovery_link(context, found.id, &found.user).await?;
        let needs_second_factor = assurance::requires_second_factor(&found.user);
        let has_further_step = match link {
            Some(_) => found.user.factors.iter().any(assurance::is_reviewable),
            None => needs_second_factor || self.expects_access_code(context, &found, now).await?,
        };
        if has_further_step {
            let epoch = found.user.sign_in_epoch().unwrap_or_default();
            let session =
                self.identity.sessions.with_time_to_sign_in(context, limits::PENDING_SIGN_IN_LIFETIME).session;
            let expires_at = session.expires_at.min(now + limits::PENDING_SIGN_IN_LIFETIME);
            let pending =
                Some(PendingSignIn { user: found.id, address, proved_at: now, epoch, expires_at, restores: None });
            return Ok(SignInOutcome::SecondFactorRequired(Session { pending, ..session }));
        }

        let proof =
            link.map_or(MailboxProof::Code, |link| MailboxProof::CodeAndRecoveryLink(link, FactorReview::default()));
        self.sign_in_by_mailbox(context, &found, address, proof, now).await.map(SignInOutcome::SignedIn)
    }

    /// Completes a sign-in that needs no second factor.
    async fn sign_in_by_mailbox(
        &self,
        context: &SessionContext,
        found: &FoundAccount,
        address: EmailAddress,
        proof: MailboxProof,
        now: Timestamp,
    ) -> Result<CompletedSignIn> {
        let epoch = found.user.sign_in_epoch().unwrap_or_default();
        let signed_in_context = self.identity.sessions.account_context(context, found.id, now);
        let device = self.identity.sessions.new_device(found.id, &found.user, &context.browser).await?;
        let attempt = EmailSignIn { context: &signed_in_context, address: &address, epoch, device, proof };

        let is_new = self
            .identity
            .backend
            .transact(async |tx| -> Result<_> {
                let mut edit = self.identity.editor.edit(tx, found.id).await?.ok_or(Refusal::NoSignIn)?;
                let is_new = self.open_session(tx, &mut edit, &attempt).await?;
                self.identity.editor.save(tx, edit).await?;
                Ok(is_new)
            })
            .await?;

        let signed_in = self.identity.sessions.complete_sign_in(context, &signed_in_context, device, now).await;
        Ok(CompletedSignIn { address: Some(address), is_new, ..signed_in })
    }

    /// Opens the session for a sign-in without a second factor. Returns whether this is the account's first sign-in.
    async fn open_session(
        &self,
        tx: &mut Transaction<'_>,
        UserEdit { id, user, effects, .. }: &mut UserEdit<'_>,
        attempt: &EmailSignIn<'_>,
    ) -> Result<bool> {
        let context = attempt.context;
        let device = attempt.device.handle;
        let review = match &attempt.proof {
            MailboxProof::Code => None,
            MailboxProof::CodeAndRecoveryLink(ticket, review) => {
                is_valid_link(tx, ticket, user).await?.then_some(review)
            }
            MailboxProof::InvitationLink(ticket) => {
                check_invitation_link(tx, ticket, user).await?;
                None
            }
        };

        let is_recovery = review.is_some();
        let link = user.account.as_ref().and_then(|account| account.recovery_link).filter(|_| is_recovery);
        let recovery_issuer = link.and_then(|link| link.issuer).map(Box::new);
        let origin = Some(SessionOrigin { is_recovery, recovery_issuer, ..session_origin(context, device) });
        let entry = SessionEntry { origin, ..session_entry(context, device, user.find_by_kind(&EMAIL), tx.now)? };
        let epoch = user.sign_in_epoch().filter(|_| is_recovery).unwrap_or(attempt.epoch);
        let new_session = NewAccountSession::new(entry, epoch, attempt.device);

        // A concurrent request may have added a second factor or changed the email address. So check again, inside the
        // transaction, that the user may sign in by email alone.
        let may_sign_in = is_recovery || !assurance::requires_second_factor(user);
        if !may_sign_in || !has_address(user, attempt.address)? || !new_session.is_valid(user) {
            return Err(Refusal::NoSignIn.into());
        }

        let account = user.account.as_mut().ok_or(Refusal::NoSignIn)?;
        let is_first = accept_invitation(tx, account).await?;
        if is_first {
            account.language = context.browser.language_of_invitee(account.language);
        }

        let mut recovery = None;
        if let Some((link, review)) = link.zip(review) {
            let issuer = load_issuer(tx, link.issuer).await?;
            let intruder_since = review.intruder_since;
            if let Some(since) = intruder_since {
                self.api_keys.suspend_keys(tx, *id, user, Suspension::Reported(ChangeNumber::first_at(since))).await?;
            }

            let mut removed = Vec::new();
            for factor in assurance::redeem_recovery_link(user, review, tx.now) {
                effects.log(user, context, &factor.kind, EventKind::Removed)?;
                removed.push(FactorSummary::new(user, &factor));
            }
            recovery = Some(Box::new(Recovery { issuer, removed, intruder_since }));
        } else if self.identity.policy.has_missed_enrolment(user, tx.now) {
            return Err(Refusal::EnrolmentWindowClosed.into());
        }

        let is_new_browser = self.identity.sessions.open(user, context, &new_session, tx.now)?;
        if is_first {
            // Send no "new browser" email, because any browser is new at an invited user's first sign-in.
            effects.log(user, context, &EMAIL, EventKind::AccountMade)?;
        } else if let Some(recovery) = recovery {
            effects.record(user, context, &EMAIL, &AccountChange::RecoveryLinkRedeemed(recovery))?;
        } else if is_new_browser {
            effects.record(user, context, &EMAIL, &AccountChange::SignedIn)?;
        } else {
            effects.log(user, context, &EMAIL, EventKind::SignedIn)?;
        }
        Ok(is_first)
    }

    /// Creates an account for an address whose email code was verified.
    async fn sign_up(
        &self,
        context: &SessionContext,
        address: EmailAddress,
        now: Timestamp,
    ) -> Result<CompletedSignIn> {
        let id: UserId = self.identity.backend.entropy.id();
        let signed_in_context = self.identity.sessions.account_context(context, id, now);
        let device = self.identity.sessions.new_device(id, &User::default(), &context.browser).await?;

        self.identity
            .backend
            .transact(async |tx| -> Result<_> {
                let mut edit = self.identity.editor.create(tx, id);
                let UserEdit { user, effects, .. } = &mut edit;
                user.account = Some(admit(&self.identity, tx, id, &address, context.browser.language).await?);
                user.factors.push(address_factor(&address, self.identity.backend.entropy.id(), now));

                let entry = session_entry(&signed_in_context, device.handle, user.find_by_kind(&EMAIL), now)?;
                self.identity.sessions.open(
                    user,
                    &signed_in_context,
                    &NewAccountSession::new(entry, 0, device),
                    effects.now,
                )?;
                effects.record(user, &signed_in_context, &EMAIL, &AccountChange::Created(Vec::new()))?;

                self.identity.editor.save(tx, edit).await?;
                Ok(())
            })
            .await?;

        let signed_in = self.identity.sessions.complete_sign_in(context, &signed_in_context, device, now).await;
        Ok(CompletedSignIn { address: Some(address), is_new: true, ..signed_in })
    }

    /// Returns the pending sign-in of this session, if there is one.
    ///
    /// # Errors
    ///
    /// Fails if a factor cannot be decoded.
    pub async fn pending(&self, context: &SessionContext) -> Result<Option<PendingSignInState>> {
        let now = self.identity.now();
        let Some((pending, user)) = self.identity.sessions.pending_sign_in_or_recovery(context, now).await? else {
            return Ok(None);
        };
        let user = with_second_factors_for(pending, user, now);

        // Signing out everywhere increments `sign_in_epoch`, which cancels any pending sign-in. The user can then
        // continue only with a temporary access code from an admin.
        let was_ended = user.sign_in_epoch() != Some(pending.epoch);
        let has_access_code = self.redeemable_link(pending, &user).await?.is_some();
        if was_ended && !has_access_code {
            return Ok(None);
        }

        let needs_recovery = assurance::kinds_with_level(&user, FactorLevel::Code).is_empty();
        let choices = if was_ended { Vec::new() } else { self.choices(context, pending.user, &user, now).await? };
        let review = self.link_of_pending_recovery(context, pending, &user).await?.map(|_| FactorsToReview::of(&user));

        let PendingSignIn { address, expires_at, .. } = pending.clone();
        Ok(Some(PendingSignInState { address, expires_at, choices, needs_recovery, has_access_code, review }))
    }

    /// Verifies the second factor and completes the pending sign-in. All changes to the account are written atomically.
    ///
    /// # Errors
    ///
    /// [`Refusal::NoSignIn`] if no sign-in is pending, or the factor's verification error.
    pub async fn verify_second_factor(
        &self,
        context: &SessionContext,
        answer: &FactorAnswer,
    ) -> Result<CompletedSignIn> {
        let now = self.identity.now();
        let (pending, user) = self.identity.sessions.pending_sign_in(context, now).await?.ok_or(Refusal::NoSignIn)?;

        let signed_in_context = self.identity.sessions.account_context(context, pending.user, now);
        let device = self.identity.sessions.new_device(pending.user, &user, &context.browser).await?;
        let restores = restored_address(pending, &user, now);
        let email = restores.as_ref().map(|former| &former.record).or(user.find_by_kind(&EMAIL));
        let entry = session_entry(&signed_in_context, device.handle, email, pending.proved_at)?;
        // Do not suggest creating a passkey to a user who entered a recovery code. They should deal with
        // their lost device first.
        let offers_passkey = answer.kind != recovery_codes::KIND && restores.is_none() && should_offer_passkey(&user);
        let new_session = NewAccountSession {
            offers_passkey,
            restored_address: restores,
            ..NewAccountSession::new(entry, pending.epoch, device)
        };

        self.verify_factor(
            VerificationRequest { context: &signed_in_context, new_session: Some(&new_session) },
            answer,
        )
        .await?;
        let signed_in = self.identity.sessions.complete_sign_in(context, &signed_in_context, device, now).await;
        Ok(CompletedSignIn { address: Some(pending.address.clone()), offers_passkey, ..signed_in })
    }

    /// Cancels the pending sign-in and returns the updated session for the caller to save.
    pub async fn cancel(&self, context: &SessionContext) -> Result<Session> {
        self.email_codes.cancel(context, Purpose::SignIn).await?;
        Ok(Session { pending: None, ..context.session.clone() })
    }

    /// Returns the factors that the user can choose from for a step-up. These are normally the account's second
    /// factors. If `needs_email` is set or the account has no second factor, the only choice is the email code.
    ///
    /// # Errors
    ///
    /// Fails if a factor cannot be decoded.
    pub async fn step_up_choices(
        &self,
        context: &SessionContext,
        state: &SessionState,
        needs_email: bool,
    ) -> Result<Vec<Choice>> {
        let id = state.session.user;
        let user = state.user();
        if state.has_second_factor() && !needs_email {
            return self.choices(context, id, user, state.now).await;
        }
        Ok(Vec::from_iter(self.choice(context, id, user, EMAIL, state.now).await?))
    }

    /// Verifies a factor for step-up authentication.
    ///
    /// # Errors
    ///
    /// [`Refusal::NotEnrolled`] if no factor of this kind is enrolled, or the factor's verification error.
    pub async fn step_up(&self, context: &SessionContext, answer: &FactorAnswer) -> Result<Passed> {
        self.verify_factor(context.into(), answer).await
    }

    /// Returns the kinds of second factor that an account has, the strongest first.
    async fn choices(
        &self,
        context: &SessionContext,
        account: UserId,
        user: &User,
        now: Timestamp,
    ) -> Result<Vec<Choice>> {
        let mut choices = Vec::new();
        for method in self.identity.factors.by_level() {
            choices.extend(self.choice(context, account, user, method.kind(), now).await?);
        }
        Ok(choices)
    }

    /// Loads the data for the form that asks for the factor `kind`, such as the code length and the attempts left.
    /// Returns `None` if the user has no confirmed factor of that kind.
    ///
    /// # Errors
    ///
    /// Fails if a factor cannot be decoded.
    pub async fn choice(
        &self,
        context: &SessionContext,
        account: UserId,
        user: &User,
        kind: FactorKind,
        now: Timestamp,
    ) -> Result<Option<Choice>> {
        let method = self.method(&kind)?;
        let factors = confirmed_factors(user, &kind).collect::<Vec<_>>();
        let [factor, others @ ..] = factors.as_slice() else { return Ok(None) };
        let name = (others.is_empty() && method.is_renamable()).then(|| factor.name.clone());
        let digits = method.code_digits(&factor.state)?;
        let digits =
            digits.filter(|_| others.iter().all(|other| method.code_digits(&other.state).ok() == Some(digits)));
        let delivery = match method.sender() {
            Some(sender) => Some(sender.status(&self.identity, Recipient { context, factor, account }).await?),
            None => None,
        };
        let next = self.identity.verifier.next_attempt(account, &kind, now).await?;
        let is_token = factors.iter().all(|factor| described_kind(user, factor) == hotp::KIND);
        Ok(Some(Choice { kind, is_token, name, digits, delivery, next_attempt: next }))
    }

    /// Returns whether this browser has signed in before to the account with the email `address`. Actions such as "End
    /// other sessions" make the account forget earlier browsers.
    pub(super) async fn knows_browser(
        &self,
        context: &SessionContext,
        address: &EmailAddress,
    ) -> Result<bool, InternalError> {
        let found = self.identity.repository.find_for_browser(address, &context.browser, self.identity.now()).await?;
        Ok(found.is_some_and(|found| found.known_browser(&context.browser).is_some()))
    }

    /// Returns whether anybody can create an account by signing in.
    pub(super) fn is_sign_up_open(&self) -> bool {
        matches!(self.identity.backend.settings.sign_up, SignUp::Open)
    }

    /// Validates an invitation link without consuming it, and returns its details. `text` is the link's `ticket`
    /// parameter.
    ///
    /// # Errors
    ///
    /// [`Refusal::LinkUsed`] if the account has signed in since, and [`Refusal::LinkExpired`] if the link is malformed,
    /// replaced or expired, or its invitation was revoked.
    pub async fn read_invitation(&self, text: &str) -> Result<InvitationOffer> {
        let (ticket, user) = self.load_invited(text).await?;
        let mut tx = self.identity.backend.begin();
        let invitation = check_invitation_link(&mut tx, &ticket, &user).await?;
        Ok(InvitationOffer {
            id: ticket.user,
            address: address_of(&user)?.ok_or(Refusal::LinkExpired)?,
            display_name: user.account.as_ref().and_then(|account| account.display_name.clone()),
            inviter: load_issuer(&mut tx, invitation.issuer).await?.map(|inviter| inviter.address.to_string()),
            expires_at: invitation.expires_at,
            user,
        })
    }

    /// Signs an invited person in. The invitation link proves control of the email address, so no email code is needed.
    /// The link is consumed atomically with opening the session. `context` must not be signed in.
    ///
    /// # Errors
    ///
    /// Fails like [`Self::read_invitation`].
    pub async fn accept_invitation(&self, context: &SessionContext, text: &str) -> Result<CompletedSignIn> {
        let outcome = async {
            let (ticket, user) = self.load_invited(text).await?;
            let address = address_of(&user)?.ok_or(Refusal::LinkExpired)?;
            let found = FoundAccount { id: ticket.user, user };
            let proof = MailboxProof::InvitationLink(ticket);
            self.sign_in_by_mailbox(context, &found, address, proof, self.identity.now()).await
        };
        log_result(context, &EMAIL, AuthEvent::Verified, outcome.await)
    }

    /// Returns the language of the invited account, even if the invitation link is used or has expired.
    pub async fn invitation_language(&self, text: &str) -> Result<Option<Language>> {
        let Some(ticket) = self.identity.backend.open_link(&tables::invitation_ticket(), text) else { return Ok(None) };
        let user = self.identity.repository.load_or_default(ticket.user, self.identity.now()).await?;
        Ok(user.account.map(|account| account.language))
    }

    /// Returns whether an invitation link is for the currently signed-in account.
    pub fn is_own_invitation(&self, context: &SessionContext, text: &str) -> bool {
        let ticket = self.identity.backend.open_link(&tables::invitation_ticket(), text);
        context.is_signed_in() && ticket.is_some_and(|ticket| ticket.user == context.session.user)
    }

    /// Decrypts an invitation link and loads the invited user. Returns an empty `User` if the account was deleted.
    async fn load_invited(&self, text: &str) -> Result<(InvitationTicket, User)> {
        let ticket = self.identity.backend.open_link(&tables::invitation_ticket(), text).ok_or(Refusal::LinkExpired)?;
        let user = self.identity.repository.load_or_default(ticket.user, self.identity.now()).await?;
        Ok((ticket, user))
    }
}

/// Returns whether a recovery link can still be used. `ticket` is the link's decrypted content.
async fn is_valid_link(tx: &mut Transaction<'_>, ticket: &RecoveryTicket, user: &User) -> Result<bool, InternalError> {
    Ok(ticket.is_current(user, tx.now) && is_upheld(tx, ticket.link.issuer).await?)
}

/// Builds the entry for a new session in the account's list of sessions. The entry records that the email address was
/// verified at `proved_at`.
fn session_entry(
    signed_in_context: &SessionContext,
    device: DeviceHandle,
    email: Option<&FactorRecord>,
    proved_at: Timestamp,
) -> Result<SessionEntry, Refusal> {
    let email = email.ok_or(Refusal::NoSignIn)?;
    let origin = Some(session_origin(signed_in_context, device));
    Ok(SessionEntry {
        handle: signed_in_context.session.handle,
        proofs: vec![Proof::new(email.id, LEVEL, proved_at)],
        origin,
    })
}

/// Returns whether to suggest creating a passkey after sign-in. The suggestion is made once, to users whose only second
/// factors are one-time codes. It is skipped while any factor is suspended.
fn should_offer_passkey(user: &User) -> bool {
    user.account.as_ref().is_some_and(|account| !account.was_offered_passkey && account.suspended.is_empty())
        && assurance::required_level(user) == FactorLevel::Code
        && confirmed_factors(user, &passkey::KIND).next().is_none()
}

fn confirmed_factors<'h>(user: &'h User, kind: &FactorKind) -> impl Iterator<Item = &'h FactorRecord> {
    user.factors.iter().filter(move |factor| factor.kind == *kind && factor.confirmed_at.is_some())
}

/// Returns `user` with only the second factors that may complete the `pending` sign-in.
///
/// Normally, all second factors qualify. A sign-in that restores a former email address is stricter: the factor must
/// have been added before the address was changed, and must be at least as strong as the factor that authorised that
/// change.
fn with_second_factors_for(pending: &PendingSignIn, mut user: User, now: Timestamp) -> User {
    let former = restored_address(pending, &user, now);
    user.factors.retain(|factor| {
        factor.kind != EMAIL && former.as_ref().is_none_or(|former| assurance::can_restore(factor, former))
    });
    user
}
