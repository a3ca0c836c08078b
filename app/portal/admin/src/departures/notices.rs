//! Turns the departures that nobody has confirmed into notices for the administrators.

use std::slice;
use std::time::Duration;

use postern_core::engine::InternalError;
use postern_core::metrics::best_effort;
use postern_core::model::UserId;
use postern_identity::accounts::{FoundAccount, address_of, queue_departure_notice, tables};
use postern_identity::email::{DepartureCause, DepartureNotice, ProgramCredentials};

use super::departure::Ending;
use super::service::Departures;

/// How long before an end date the administrators are told of it.
const ADVANCE_NOTICE: Duration = Duration::from_hours(7 * 24);

impl Departures {
    /// Announces an account that has been disabled, and had these `credentials` until then. Call this before its
    /// invitations are revoked, so that they can still be counted.
    pub(crate) async fn announce_disabled(
        &self,
        id: UserId,
        credentials: ProgramCredentials,
    ) -> Result<(), InternalError> {
        self.announce(self.notice(id, DepartureCause::Disabled, Some(credentials)).await?).await
    }

    /// Announces the end dates of the next 7 days, each of them once. A failure for one account is only logged.
    pub(crate) async fn announce_end_dates(&self) -> Result<(), InternalError> {
        for id in self.admin.people.ended_by(self.admin.now() + ADVANCE_NOTICE).await? {
            best_effort("departure notice", self.announce_end_date(id).await);
        }
        Ok(())
    }

    async fn announce_end_date(&self, id: UserId) -> Result<(), InternalError> {
        let now = self.admin.now();
        let user = self.admin.repository.load_or_default(id, now).await?;
        let Some(ends_at) = user.ends_at().filter(|ends_at| now < *ends_at) else { return Ok(()) };
        let key = tables::end_date_announced(id, ends_at);
        // A notice from a clock that was ahead came too early to count.
        if self.admin.backend.get(&key).await?.is_some_and(|at| !at.is_ahead_of(now)) {
            return Ok(());
        }

        let Some(notice) = self.notice(id, DepartureCause::EndDate(ends_at), None).await? else { return Ok(()) };
        self.admin
            .backend
            .transact(async |tx| {
                tx.put(&key, &now, Some(ends_at))?;
                queue_departure_notice(tx, &notice).await
            })
            .await
    }

    /// Returns the notice of an account's departure, or `None` if that ends nothing but sessions. Pass the `erased`
    /// credentials if the account's record no longer has them.
    pub(crate) async fn notice(
        &self,
        id: UserId,
        cause: DepartureCause,
        erased: Option<ProgramCredentials>,
    ) -> Result<Option<DepartureNotice>, InternalError> {
        let leaver = FoundAccount { id, user: self.admin.repository.load_or_default(id, self.admin.now()).await? };
        // The administrators of a demo's sample company have no mailboxes.
        let Some(address) = address_of(&leaver.user)?.filter(|_| !self.admin.backend.settings.is_demo) else {
            return Ok(None);
        };

        let departure = self.list(slice::from_ref(&leaver), Ending::Account).await?;
        let notice = DepartureNotice {
            address,
            cause,
            api_keys: departure.api_keys.len(),
            credentials: erased.unwrap_or(ProgramCredentials {
                app_passwords: departure.app_passwords.len(),
                admin_tokens: departure.admin_tokens.len(),
            }),
            invitations: departure.invitations,
            enrolling: departure.enrolling.len(),
            shared_accounts: departure.shared_accounts.len(),
        };
        Ok((!notice.facts().is_empty()).then_some(notice))
    }

    /// Adds a notice, if there is one, to the next email to the administrators.
    pub(crate) async fn announce(&self, notice: Option<DepartureNotice>) -> Result<(), InternalError> {
        let Some(notice) = notice else { return Ok(()) };
        self.admin.backend.transact(async |tx| queue_departure_notice(tx, &notice).await).await
    }
}
