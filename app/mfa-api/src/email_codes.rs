//! Email codes for the users of a service. No account is looked up.

use postern_core::engine::InternalError;
use postern_core::factor::email_code::{GUESSES, KIND, LIFETIME, PendingEmailCode};
use postern_core::metrics;
use postern_core::model::{
    ApiKeyRecord, Code, EmailAddress, EmailPermission, Language, Network, Refusal, SubjectId, Timestamp,
};
use postern_core::rules::throttle::{Attempt, Policy};
use postern_identity::email::{self, ApiKeyAlert, Envelope};
use postern_identity::{CodeSlot, accounts, i18n};

use super::error::{MfaApiRefusal, Result, UseCaseError};
use super::records::{Caller, DAY, daily_emails, next_midnight};
use super::service::MfaApi;
use super::tables;

/// The user to whom a service sends a code.
pub struct Recipient {
    pub address: EmailAddress,
    pub language: Language,
    pub network: Option<Network>,
    pub is_known_browser: bool,
}

impl MfaApi {
    /// Emails a code, and returns its record with the id by which it is validated.
    ///
    /// # Errors
    /// `EmailNotAllowed`, `MailOutage`, `DailyLimit`, `TooManySends` or `SendTooSoon`.
    pub async fn send_email_code(&self, caller: &Caller, to: &Recipient) -> Result<(SubjectId, PendingEmailCode)> {
        let api_key = &caller.api_key;
        let (service, per_day) = match &api_key.email_permission {
            Some(permission) => (permission.service.as_str(), permission.per_day),
            // A demo only shows its emails.
            None if self.backend.settings.is_demo => ("Demo application", EmailPermission::MAX_PER_DAY),
            None => return Err(MfaApiRefusal::EmailNotAllowed.into()),
        };
        if self.emails.has_outage() {
            return Err(MfaApiRefusal::MailOutage.into());
        }

        // The daily limit is checked first and counted last, so that a refused request uses up nothing.
        let now = self.backend.now();
        let today = daily_emails(&self.backend, api_key, now);
        let limit = if to.is_known_browser { per_day } else { limit_for_new_browsers(per_day) };
        let sent = today.state(now).await?.failures;
        if sent >= limit {
            return Err(self.refuse_for_today(api_key, sent, now).await.into());
        }
        self.emails
            .count_service_send(api_key.email_scope(), &to.address, to.network, to.is_known_browser, now)
            .await?;
        let policy = Policy { blocked_at: limit, ttl: 2 * DAY, ..GUESSES };
        let Attempt::Allowed(number) = today.count(&policy, now).await? else {
            return Err(self.refuse_for_today(api_key, limit, now).await.into());
        };

        let queued = self.queue_code(caller, to, service, now).await;
        today.refund_on_error(number, queued, now).await
    }

    /// Alerts people, and returns the refusal for a key that has `sent` emails today. If the alert fails, the next
    /// refusal repeats it.
    async fn refuse_for_today(&self, api_key: &ApiKeyRecord, sent: u32, now: Timestamp) -> MfaApiRefusal {
        let until = next_midnight(now);
        metrics::best_effort("daily limit alert", self.alert_of_daily_limit(api_key, sent, until).await);
        MfaApiRefusal::DailyLimit { until }
    }

    /// Emails the owner and the administrators, once a day for each of the two limits.
    async fn alert_of_daily_limit(
        &self,
        api_key: &ApiKeyRecord,
        sent: u32,
        until: Timestamp,
    ) -> Result<(), InternalError> {
        let Some(EmailPermission { service, per_day }) = &api_key.email_permission else { return Ok(()) };
        let stops_known_browsers = sent >= *per_day;
        let limit = if stops_known_browsers { *per_day } else { limit_for_new_browsers(*per_day) };
        let marker = tables::daily_limit_alert(api_key, until, limit);
        let alert = ApiKeyAlert::DailyLimit { service, stops_known_browsers, until };

        let mut tx = self.backend.begin();
        let now = tx.now;
        while tx.get(&marker).await?.is_none() {
            let administrators = tx.get(&accounts::tables::administrators()).await?.unwrap_or_default();
            self.stage_alert(&mut tx, &api_key.key, alert, &[&api_key.address], &administrators).await?;
            tx.put(&marker, &now, Some(until))?;
            if tx.commit().await?.is_done() {
                break;
            }
        }
        Ok(())
    }

    async fn queue_code(
        &self,
        caller: &Caller,
        to: &Recipient,
        service: &str,
        now: Timestamp,
    ) -> Result<(SubjectId, PendingEmailCode)> {
        let id = self.backend.entropy.id();
        let slot = caller.code_slot(&id);
        let (code, pending) = slot.generate(&to.address, now + LIFETIME, now).await?;

        // The code reaches the disk with its email.
        let mut tx = slot.stage(&pending, pending.expires_at)?;
        tx.defer();
        tx.commit_once().await?;

        let envelope = Envelope { to: to.address.clone(), created_at: now, ttl: LIFETIME, requested_by: None };
        let render = || email::service_code(self.emails.sender(), envelope, service, code.expose());
        self.emails.enqueue_for_service(&caller.api_key.key, i18n::with_language(to.language, render)).await?;

        tracing::info!(target: "postern::auth", client = %caller.api_key.id, factor = %KIND, result = "asked");
        Ok((id, pending))
    }
}

/// Keeps the last fifth of the daily limit for known browsers, so that strangers cannot close a service.
const fn limit_for_new_browsers(per_day: u32) -> u32 {
    per_day - per_day / 5
}

impl Caller {
    /// Consumes a code, and returns the address that it was sent to.
    ///
    /// # Errors
    /// `Wrong` or `UnknownCode`.
    pub async fn validate_email_code(&self, id: &SubjectId, code: &Code) -> Result<EmailAddress> {
        let slot = self.code_slot(id);
        // An invented id must not create an attempt counter.
        slot.get().await?.ok_or(MfaApiRefusal::UnknownCode)?;

        let outcome = slot.consume(code, |_| ()).await.map_err(UseCaseError::from);
        match self.record_attempt(KIND, outcome).await {
            Err(UseCaseError::Refused(MfaApiRefusal::Shared(Refusal::NoPendingCode | Refusal::CodeVoid { .. }))) => {
                Err(MfaApiRefusal::UnknownCode.into())
            }
            outcome => outcome,
        }
    }

    /// The name includes the generation, so void codes are not found. Suspending a rotation's source stops its target.
    fn code_slot(&self, id: &SubjectId) -> CodeSlot<'_> {
        let of_source = self.source.as_ref().map_or(0, |source| source.api_key.code_generation);
        let name = format!("{} {} {id}", self.api_key.id, self.api_key.code_generation + of_source);
        CodeSlot::of_service(self.backend(), self.api_key.email_scope(), &name)
    }
}
