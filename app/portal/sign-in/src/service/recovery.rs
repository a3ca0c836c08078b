//! Account recovery. The user needs an email code, plus a recovery link or a temporary access code from an admin.
//! Before being signed in, the user reviews the account's remaining factors.

use std::time::Duration;

use postern_core::assurance::{self, FactorReview};
use postern_core::engine::{InternalError, Result};
use postern_core::model::{
    AccessCode, EmailAddress, NextAttempt, PendingSignIn, Refusal, SessionContext, Timestamp, User, UserId,
};
use postern_core::port::Window;
use postern_core::rules::SESSION_LIFETIME;
use postern_identity::accounts::records::RecoveryTicket;
use postern_identity::accounts::{AuthEvent, FoundAccount, address_of, log_result, tables};
use postern_identity::email::CodeForm;
use postern_identity::sessions::{CompletedSignIn, RECOVER};

use super::{MailboxProof, SignIn, is_valid_link};
use crate::factors::email::SendReceipt;

/// The rate limit on entering temporary access codes. The window is short, so that a rate-limited user can try again
/// before their sign-in expires.
const ATTEMPTS: Window = Window::new(10, Duration::from_mins(5));

/// The name of a session flag. It is set when the user says on `/recover` that an admin has given them a temporary
/// access code.
const HAS_ACCESS_CODE: &str = "has-access-code";

/// The name of a session value that is stored when the user enters a correct temporary access code. The session cookie
/// is replaced at that moment, and only the new cookie can use the value.
const VERIFIED_ACCESS_CODE: &str = "verified-access-code";

impl SignIn {
    /// Validates a recovery link and returns the account's email address.
    ///
    /// # Errors
    ///
    /// [`Refusal::LinkExpired`] if the link is invalid, used, replaced or expired.
    pub async fn read_recovery_link(&self, text: &str) -> Result<EmailAddress> {
        let ticket = self.identity.backend.open_link(&tables::recovery_ticket(), text).ok_or(Refusal::LinkExpired)?;
        let user = self.identity.repository.load_or_default(ticket.user, self.identity.now()).await?;
        if !is_valid_link(&mut self.identity.backend.begin(), &ticket, &user).await? {
            return Err(Refusal::LinkExpired.into());
        }
        Ok(address_of(&user)?.ok_or(Refusal::LinkExpired)?)
    }

    /// Starts account recovery from a recovery link, by emailing a sign-in code to the account. `text` is the link's
    /// `ticket` parameter, which is kept in the session for the next step.
    ///
    /// # Errors
    ///
    /// Fails like [`Self::read_recovery_link`] and `EmailCodes::send`.
    pub async fn begin_recovery(&self, context: &SessionContext, text: &str) -> Result<SendReceipt> {
        let address = self.read_recovery_link(text).await?;
        self.notes.put_with_ttl(context, RECOVER, &text, SESSION_LIFETIME).await?;
        self.email_codes.send(context, CodeForm::SignIn, &address.to_string()).await
    }

    /// Returns the contents of the recovery link that the user has presented in this session, if the link is valid for
    /// the account `id`. Entering a temporary access code counts as presenting the link.
    pub(super) async fn presented_recovery_link(
        &self,
        context: &SessionContext,
        id: UserId,
        user: &User,
    ) -> Result<Option<RecoveryTicket>, InternalError> {
        if user.account.as_ref().is_none_or(|account| account.recovery_link.is_none()) {
            return Ok(None);
        }

        let link: Option<String> = self.notes.get(context, RECOVER).await?;
        let of_link = link.and_then(|link| self.identity.backend.open_link(&tables::recovery_ticket(), &link));
        let code: Option<(RecoveryTicket, u32)> = self.notes.get(context, VERIFIED_ACCESS_CODE).await?;
        let of_code = code.filter(|(_, generation)| *generation <= context.generation()).map(|(ticket, _)| ticket);

        for ticket in of_link.into_iter().chain(of_code) {
            if ticket.user == id && is_valid_link(&mut self.identity.backend.begin(), &ticket, user).await? {
                return Ok(Some(ticket));
            }
        }
        Ok(None)
    }

    /// Returns the recovery link that the user has presented for the `pending` sign-in, if any.
    ///
    /// Recovery requires the account's current email address. So a user who is restoring a former address gets `None`.
    pub(super) async fn link_of_pending_recovery(
        &self,
        context: &SessionContext,
        pending: &PendingSignIn,
        user: &User,
    ) -> Result<Option<RecoveryTicket>, InternalError> {
        if pending.restores.is_some() {
            return Ok(None);
        }
        self.presented_recovery_link(context, pending.user, user).await
    }

    /// Completes an account recovery and signs the user in.
    ///
    /// `review` lists the factors that the owner has lost or did not add, and they are removed in the same transaction.
    /// If the owner says that somebody else added a factor, the API keys, invitations and recovery links that the
    /// account has issued since that factor was added also stop working.
    ///
    /// # Errors
    ///
    /// [`Refusal::NoSignIn`] if no recovery is pending, or the recovery link is no longer valid.
    pub async fn finish_recovery(&self, context: &SessionContext, review: FactorReview) -> Result<CompletedSignIn> {
        let now = self.identity.now();
        let (pending, user) =
            self.identity.sessions.pending_sign_in_or_recovery(context, now).await?.ok_or(Refusal::NoSignIn)?;
        let ticket = self.link_of_pending_recovery(context, pending, &user).await?.ok_or(Refusal::NoSignIn)?;

        let found = FoundAccount { id: pending.user, user };
        let proof = MailboxProof::CodeAndRecoveryLink(ticket, review);
        self.sign_in_by_mailbox(context, &found, pending.address.clone(), proof, now).await
    }

    /// Starts account recovery for a user who has a temporary access code from an admin.
    ///
    /// Emails a sign-in code first. The next step asks for the access code.
    ///
    /// # Errors
    ///
    /// Fails like `EmailCodes::send`.
    pub async fn begin_recovery_by_code(
        &self,
        context: &SessionContext,
        address: &EmailAddress,
    ) -> Result<SendReceipt> {
        self.notes.put_with_ttl(context, HAS_ACCESS_CODE, &true, SESSION_LIFETIME).await?;
        self.email_codes.send(context, CodeForm::SignIn, &address.to_string()).await
    }

    /// Returns whether to ask for a temporary access code, although the email code would normally be enough.
    ///
    /// That is the case if an admin has issued an access code, and the user has either started an account recovery or
    /// missed the deadline for adding a second factor.
    pub(super) async fn expects_access_code(
        &self,
        context: &SessionContext,
        found: &FoundAccount,
        now: Timestamp,
    ) -> Result<bool> {
        if self.valid_link(found.id, &found.user).await?.is_none() {
            return Ok(false);
        }

        let note: Option<bool> = self.notes.get(context, HAS_ACCESS_CODE).await?;
        // The user may have said by mistake that they have an access code. Clear the flag, so that their next attempt
        // is a normal sign-in.
        self.notes.delete(context, HAS_ACCESS_CODE).await?;

        Ok(note.is_some() || self.identity.policy.has_missed_enrolment(&found.user, now))
    }

    /// Verifies a temporary access code from an admin, and signs the user in.
    ///
    /// If the account still has second factors, returns `None` instead. The owner must then review those factors, and
    /// [`Self::finish_recovery`] completes the sign-in.
    ///
    /// # Errors
    ///
    /// [`Refusal::NoSignIn`] if no sign-in is pending, [`Refusal::Throttled`] after too many attempts, and
    /// [`Refusal::Wrong`] if the code is wrong or no longer valid.
    pub async fn verify_access_code(
        &self,
        context: &SessionContext,
        code: &AccessCode,
    ) -> Result<Option<CompletedSignIn>> {
        let outcome = self.redeem_access_code(context, code).await;
        log_result(context, &AccessCode::KIND, AuthEvent::Verified, outcome)
    }

    async fn redeem_access_code(&self, context: &SessionContext, code: &AccessCode) -> Result<Option<CompletedSignIn>> {
        let now = self.identity.now();
        let (pending, user) =
            self.identity.sessions.pending_sign_in_or_recovery(context, now).await?.ok_or(Refusal::NoSignIn)?;
        let attempts_left = self.count_access_code_attempt(context, pending, now).await?;

        let ticket = self.redeemable_link(pending, &user).await?;
        let Some(ticket) = ticket.filter(|ticket| code.matches(&ticket.link)) else {
            self.identity.verifier.count_failure(context, &AccessCode::KIND, Some(&pending.address));
            return Err(Refusal::Wrong { next: NextAttempt::Left(attempts_left), hint: None }.into());
        };

        // An attacker may have a copy of the current session cookie. So rotate the session ID, and let only the new ID
        // finish the recovery. `generation` is the number of times that the session ID has been rotated.
        let generation = context.generation() + 1;
        self.notes.put_with_ttl(context, VERIFIED_ACCESS_CODE, &(ticket, generation), SESSION_LIFETIME).await?;
        context.rotation.request_for_generation(generation);

        if user.factors.iter().any(assurance::is_reviewable) {
            return Ok(None);
        }
        self.finish_recovery(context, FactorReview::default()).await.map(Some)
    }

    /// Counts an attempt at the access code, and returns the number of attempts left.
    ///
    /// Each IP network has its own counter. With one counter per account, an attacker could use up the attempts and
    /// block the recovery.
    async fn count_access_code_attempt(
        &self,
        context: &SessionContext,
        pending: &PendingSignIn,
        now: Timestamp,
    ) -> Result<u32> {
        let key = if self.knows_browser(context, &pending.address).await? {
            tables::returning_browser_access_code_attempts(&self.identity.backend.lookup, pending.user, context.network)
        } else {
            tables::access_code_attempts(&self.identity.backend.lookup, pending.user, context.network)
        };

        let count = self.identity.backend.count(&key, &ATTEMPTS, now).await?;
        let used = count.or_refuse(|until| Refusal::Throttled { until })?;
        Ok(ATTEMPTS.limit.saturating_sub(used))
    }

    /// Returns the account's recovery link, if it is valid and the `pending` sign-in may use it.
    ///
    /// Recovery requires the account's current email address. So a user who is restoring a former address gets `None`.
    pub(super) async fn redeemable_link(&self, pending: &PendingSignIn, user: &User) -> Result<Option<RecoveryTicket>> {
        if pending.restores.is_some() {
            return Ok(None);
        }
        self.valid_link(pending.user, user).await
    }

    /// Returns the account's recovery link, unless the link has expired or was withdrawn.
    async fn valid_link(&self, id: UserId, user: &User) -> Result<Option<RecoveryTicket>> {
        let Some(link) = user.account.as_ref().and_then(|account| account.recovery_link) else { return Ok(None) };

        let ticket = RecoveryTicket { user: id, link };
        Ok(is_valid_link(&mut self.identity.backend.begin(), &ticket, user).await?.then_some(ticket))
    }
}
