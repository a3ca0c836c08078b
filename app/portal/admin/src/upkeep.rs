//! Background work on accounts, which the server runs without any request waiting for it.
//!
//! Some of this work is periodic. The rest consists of *follow-ups*: jobs that a change to an account queues for its
//! further effects, such as ending OpenID Connect grants or suspending API keys.

use std::sync::Arc;
use std::time::Duration;

use postern_core::engine::{InternalError, Result};
use postern_core::factor::{described_kind, totp};
use postern_core::metrics;
use postern_core::model::{EmailAddress, FactorKind, FactorLevel, TimeBounds, Timestamp, User, UserId};
use postern_core::port::Lane;
use postern_identity::accounts::records::{ApiKeyFollowUp, FollowUp};
use postern_identity::accounts::{
    ActivityLog, address_of, announce_expiries, last_written, send_departure_notices, tables,
};
use postern_identity::admission::{end_withdrawn_enrolment, end_withdrawn_invitation};
use postern_identity::audit::{Action, Actor, AuditEvent, AuditSubject, merge_failures};
use postern_identity::people::{LifecycleState, PersonRow};
use postern_identity::{DeletionReason, Suspension, unused_cutoff};

use crate::admin::Admin;
use crate::attempt::named_account;
use crate::departures::Departures;
use crate::end_date::{disable_if_ended, disabling_time};

/// How long a follow-up is hidden from other workers while one worker runs it. A slow follow-up may therefore run
/// twice, which is safe.
const LEASE: Duration = Duration::from_secs(30);

/// Does the background work on accounts. It runs follow-ups, writes summaries of failed attempts to the audit log,
/// corrects times that a wrong clock recorded, opens enrolment windows, disables accounts at their end date and deletes
/// unused accounts.
#[derive(Clone)]
pub struct Upkeep {
    pub admin: Admin,
}

impl Admin {
    /// Returns the background work on accounts.
    pub fn upkeep(&self) -> Upkeep {
        Upkeep { admin: self.clone() }
    }
}

impl Upkeep {
    /// Runs the follow-ups that are due. Also stores the failed attempts and the applications' last requests that this
    /// process has collected in memory.
    ///
    /// # Errors
    /// If this fails, nothing is lost, and the work is retried later.
    pub async fn catch_up(&self) -> Result<()> {
        self.record_failures().await?;
        self.admin.monitor.store_requests().await?;
        self.run_follow_ups().await
    }

    /// Waits until there may be a queued follow-up job to run.
    pub async fn wait_for_follow_up(&self) {
        self.admin.editor.wait_for_follow_up().await;
    }

    /// Runs the follow-ups that are due.
    ///
    /// # Errors
    /// After an error, the follow-up is repeated when its lease has ended.
    pub async fn run_follow_ups(&self) -> Result<()> {
        let purpose = tables::follow_up();
        while let Some((follow_up, job)) =
            self.admin.backend.lease_job(Lane::FollowUp, &purpose, LEASE, self.admin.now()).await?
        {
            self.follow_up(follow_up).await?;
            self.admin.backend.finish_job(job.id).await?;
        }
        Ok(())
    }

    async fn follow_up(&self, follow_up: FollowUp) -> Result<()> {
        let account = follow_up.account;

        self.follow_up_api_keys(account, &follow_up.api_keys).await?;
        self.admin.grants.follow_up(&follow_up).await?;
        if let Some(credentials) = follow_up.departure {
            let announced = Departures::new(&self.admin).announce_disabled(account, credentials).await;
            metrics::best_effort("departure notice", announced);
        }
        if follow_up.withdraws_invitations {
            for recipient in self.admin.people.with_link_from(account).await? {
                self.revoke_if_withdrawn(recipient).await?;
                self.end_enrolment_if_withdrawn(recipient).await?;
            }
        }
        Ok(())
    }

    async fn follow_up_api_keys(&self, account: UserId, follow_up: &ApiKeyFollowUp) -> Result<(), InternalError> {
        let ApiKeyFollowUp { restored_since, copies_end_date, forgotten_address } = follow_up;

        if let Some(since) = restored_since {
            self.suspend_api_keys(account, Suspension::Reported(*since)).await?;
        }
        if *copies_end_date {
            self.suspend_api_keys(account, Suspension::EndDateChanged).await?;
        }
        if let Some(address) = forgotten_address {
            self.suspend_orphaned_api_keys(account, address).await?;
        }
        Ok(())
    }

    async fn suspend_api_keys(&self, id: UserId, reason: Suspension) -> Result<(), InternalError> {
        self.admin
            .backend
            .transact(async |tx| {
                let Some(user) = tx.get(&tables::user(id)).await? else { return tx.rollback_with(()) };
                self.admin.key_owners.suspend_keys(tx, id, &user, reason).await?;
                Ok(())
            })
            .await
    }

    async fn suspend_orphaned_api_keys(&self, id: UserId, address: &EmailAddress) -> Result<(), InternalError> {
        self.admin
            .backend
            .transact(async |tx| {
                self.admin.key_owners.suspend_orphaned_keys(tx, id, address).await?;
                Ok(())
            })
            .await
    }

    /// Marks an account's invitation as revoked if it was withdrawn, for example because its sender lost their role.
    /// Such an invitation has already stopped working. This makes the revocation visible in lists and in the audit log.
    async fn revoke_if_withdrawn(&self, id: UserId) -> Result<()> {
        self.admin
            .backend
            .transact(async |tx| {
                let Some(mut edit) = self.admin.editor.edit(tx, id).await? else { return tx.rollback_with(()) };
                if !end_withdrawn_invitation(tx, &mut edit).await? {
                    return tx.rollback_with(());
                }

                let event =
                    self.admin.audit_log.event(Action::InvitationRevoked, Actor::SYSTEM, None).about(id, &edit.user);
                edit.effects.audit.push(AuditEvent { address: address_of(&edit.user)?, ..event });
                self.admin.editor.save(tx, edit).await?;
                Ok(())
            })
            .await
    }

    /// Handles an invitation or recovery link that was withdrawn after somebody had already used it, by ending the
    /// access that they got from it. The withdrawal itself has already stopped them from adding a factor.
    async fn end_enrolment_if_withdrawn(&self, id: UserId) -> Result<()> {
        self.admin
            .backend
            .transact(async |tx| {
                let Some(mut edit) = self.admin.editor.edit(tx, id).await? else { return tx.rollback_with(()) };
                if !end_withdrawn_enrolment(&self.admin.backend, &self.admin.audit_log, tx, &mut edit).await? {
                    return tx.rollback_with(());
                }

                if edit.user.is_disabled() {
                    self.admin.key_owners.suspend_keys(tx, id, &edit.user, Suspension::Disabled).await?;
                }
                self.admin.editor.save(tx, edit).await?;
                Ok(())
            })
            .await
    }

    /// Writes to the audit log the failed attempts that this process has counted in memory. Each event names the
    /// account that the attempt was aimed at.
    ///
    /// # Errors
    /// After an error, the failed attempts stay in memory for the next call.
    pub async fn record_failures(&self) -> Result<(), InternalError> {
        let mut events = self.admin.audit_log.take_failures();
        let recorded = async {
            for event in events.iter_mut().filter(|event| event.action == Action::SignInFailed) {
                event.subject = InternalError::skip_unreadable(self.subject_of(event).await)?;
                if let Some(kind) = InternalError::skip_unreadable(self.token_kind_of(event).await)? {
                    event.factor = Some(kind);
                }
                // Do not store the address that was entered, because it may belong to somebody who has no account here.
                event.address = None;
            }
            for event in events.iter_mut().filter(|event| event.action == Action::AdminRefused) {
                event.subject = InternalError::skip_unreadable(self.target_of(event).await)?;
            }
            self.admin.audit_log.record_all(merge_failures(events.clone())).await
        };
        let recorded = recorded.await;
        recorded.inspect_err(|_| events.into_iter().for_each(|event| self.admin.audit_log.count_failure(event)))
    }

    /// Writes the failures that this instance has counted, so that an admin who is about to read the audit log sees
    /// them. An error is only logged, so that the admin can still read the log.
    pub async fn flush_failures(&self) {
        metrics::best_effort("audit event", self.record_failures().await);
    }

    /// Looks up the account that a failed attempt was for. The event itself has only the account's id or the address
    /// that was entered.
    async fn subject_of(&self, event: &AuditEvent) -> Result<Option<AuditSubject>, InternalError> {
        let now = self.admin.now();
        Ok(match (&event.subject, &event.address) {
            (Some(subject), _) => {
                let user = self.admin.repository.load_or_default(subject.id, now).await?;
                AuditSubject::new(subject.id, &user).or_else(|| Some(subject.clone()))
            }
            (None, Some(address)) => self
                .admin
                .repository
                .find_by_address(address, now)
                .await?
                .and_then(|it| AuditSubject::new(it.id, &it.user)),
            (None, None) => None,
        })
    }

    /// For a wrong TOTP code, returns the kind that describes all of the account's factors that it could be from.
    async fn token_kind_of(&self, event: &AuditEvent) -> Result<Option<FactorKind>, InternalError> {
        let Some(id) = event.subject_id().filter(|_| event.factor == Some(totp::KIND)) else { return Ok(None) };
        let user = self.admin.repository.load_or_default(id, self.admin.now()).await?;
        let factors = user.factors.iter().filter(|factor| factor.kind == totp::KIND && factor.confirmed_at.is_some());
        let kinds = factors.map(|factor| described_kind(&user, factor));
        Ok(kinds.reduce(|kind, other| if kind == other { kind } else { totp::KIND }))
    }

    /// For the audit event of a refused admin request, looks up the account that the request was aimed at. The request
    /// may have named it by address, user name or id.
    async fn target_of(&self, event: &AuditEvent) -> Result<Option<AuditSubject>, InternalError> {
        let Some(text) = named_account(&event.values) else { return Ok(None) };
        let now = self.admin.now();
        let id = if let Ok(address) = text.parse::<EmailAddress>() {
            self.admin.repository.find_by_address(&address, now).await?.map(|found| found.id)
        } else if let Ok(name) = text.parse() {
            self.admin.repository.find_by_name(&name).await?
        } else {
            text.parse().ok()
        };

        let Some(id) = id else { return Ok(None) };
        Ok(AuditSubject::new(id, &self.admin.repository.load_or_default(id, now).await?))
    }

    /// Repairs accounts whose last email code has a time in the future, which happens if the server's clock was ahead.
    /// An access rule that admits a whole domain needs a recent email code, and would refuse such an account.
    ///
    /// Only accounts with OpenID Connect grants are repaired, because a token refresh cannot ask the person for a new
    /// code. If one account fails, the error is logged and the others are still processed.
    pub async fn correct_email_code_times(&self) -> Result<(), InternalError> {
        for slot in self.admin.backend.slots(tables::GRANT_INDEX).await? {
            if let Some(id) = tables::owner_of_slot(&slot) {
                metrics::best_effort("correction of email code times", self.correct_email_code_time(id).await);
            }
        }
        Ok(())
    }

    async fn correct_email_code_time(&self, id: UserId) -> Result<()> {
        self.admin
            .backend
            .transact(async |tx| {
                let Some(mut edit) = self.admin.editor.edit(tx, id).await? else { return tx.rollback_with(()) };
                if !edit.user.correct_email_code_time(self.admin.backend.time_bounds().latest) {
                    return tx.rollback_with(());
                }

                self.admin.editor.save(tx, edit).await?;
                Ok(())
            })
            .await
    }

    /// Erases the entries that are past their retention period from two kinds of log: each account's activity, and each
    /// application's refused sign-ins. The store can only expire a whole log, when its newest entry expires, so a log
    /// that is in use would otherwise keep its old entries for ever. If one log fails, the error is logged and the
    /// others are still processed.
    pub async fn erase_expired_activity(&self) -> Result<(), InternalError> {
        let activity = ActivityLog::new(Arc::clone(&self.admin.backend));

        for slot in self.admin.backend.slots(tables::USER).await? {
            if let Some(id) = tables::owner_of_slot(&slot) {
                metrics::best_effort("erasure of old activity", activity.erase_expired(id).await);
            }
        }

        let ids: Vec<String> = self.admin.registry.current().await?.applications().map(|it| it.id.clone()).collect();
        for id in ids {
            metrics::best_effort("erasure of old activity", self.admin.monitor.erase_expired_refusals(&id).await);
        }
        Ok(())
    }

    /// If `require_second_factor` has been switched on since the last call, gives each active account without a second
    /// factor a window in which to add one. A passkey that is added in this window is not approved automatically, so
    /// somebody who can read the mailbox gets no more access than before the setting was switched on.
    ///
    /// # Errors
    /// After an error, the next call starts again from the beginning.
    pub async fn phase_in_second_factor(&self) -> Result<()> {
        let key = tables::second_factor_required_since();
        let TimeBounds { now, latest, .. } = self.admin.backend.time_bounds();
        let since = self.admin.backend.get(&key).await?;

        if !self.admin.backend.settings.require_second_factor {
            if since.is_some() {
                self.admin.backend.remove(&key).await?;
            }
            return Ok(());
        }
        // Stop if an earlier run has already opened the enrolment windows. The exception is a run whose time lies in
        // the future, because the clock was ahead: its windows must be opened again.
        if since.is_some_and(|since| since <= latest) {
            return Ok(());
        }

        let mut ids = Vec::new();
        let select = |id, row: &PersonRow| {
            if row.standing.state == LifecycleState::Active && row.standing.strongest == FactorLevel::Mail {
                ids.push(id);
            }
        };
        self.admin.people.for_each(select).await?;

        for id in ids {
            self.open_window_for_second_factor(id).await?;
        }
        Ok(self.admin.backend.put(&key, &now, None).await?)
    }

    /// Opens one account's window for adding a second factor. An unreadable account is skipped, because its error would
    /// otherwise make every run of `phase_in_second_factor` start again.
    async fn open_window_for_second_factor(&self, id: UserId) -> Result<()> {
        self.admin
            .backend
            .transact(async |tx| {
                let found = InternalError::skip_unreadable(self.admin.editor.edit(tx, id).await)?;
                let Some(mut edit) = found.filter(|edit| self.admin.policy.lacks_second_factor(&edit.user)) else {
                    return tx.rollback_with(());
                };
                let Some(account) = &mut edit.user.account else { return tx.rollback_with(()) };
                account.second_factor_required_at = Some(tx.now);

                let event = self
                    .admin
                    .audit_log
                    .event(Action::EnrolmentWindowOpened, Actor::SYSTEM, None)
                    .detail("second factor only");
                edit.effects.audit.push(event.about(id, &edit.user));
                self.admin.editor.save(tx, edit).await?;
                Ok(())
            })
            .await
    }

    /// Emails the owners of app passwords and admin tokens that are in use and will expire soon. Each expiry is
    /// announced once. A failure for one account is only logged.
    pub async fn announce_expiries(&self) -> Result<(), InternalError> {
        for id in self.admin.people.with_expiring_credentials(self.admin.now()).await? {
            metrics::best_effort("expiry notice", announce_expiries(&self.admin.backend, &self.admin.emails, id).await);
        }
        Ok(())
    }

    /// Prepares the notices of the end dates that are near, for [`Self::send_departure_notices`].
    pub async fn announce_end_dates(&self) -> Result<(), InternalError> {
        Departures::new(&self.admin).announce_end_dates().await
    }

    /// Emails the administrators about the departures that they have not been told of, at most once an hour.
    pub async fn send_departure_notices(&self) -> Result<(), InternalError> {
        let Admin { backend, repository, emails, .. } = &self.admin;
        backend.transact(async |tx| send_departure_notices(repository, emails, tx).await).await
    }

    /// Disables the accounts whose end date has passed, which also queues their back-channel logouts. Such accounts are
    /// already refused access before this runs.
    ///
    /// If one account fails, the error is logged and the others are still processed.
    pub async fn disable_ended_accounts(&self) -> Result<(), InternalError> {
        let time = disabling_time(&self.admin.backend).await?;
        for id in self.admin.people.ended_by(time).await? {
            metrics::best_effort("end dates", self.disable_ended_account(id, time).await);
        }
        Ok(())
    }

    async fn disable_ended_account(&self, id: UserId, time: Timestamp) -> Result<()> {
        self.admin
            .backend
            .transact(async |tx| {
                let Some(mut edit) = self.admin.editor.edit(tx, id).await? else { return tx.rollback_with(()) };
                if !disable_if_ended(tx, &mut edit, time, &*self.admin.key_owners, &self.admin.audit_log).await? {
                    return tx.rollback_with(());
                }

                self.admin.editor.save(tx, edit).await?;
                Ok(())
            })
            .await
    }

    /// Deletes the accounts that nobody has used for `accounts.delete_unused_after`. An account is kept if it is
    /// invited or disabled, has a role or an end date, or is linked to the directory.
    ///
    /// A failure for one account is only logged.
    pub async fn delete_unused_accounts(&self) -> Result<(), InternalError> {
        let backend = &self.admin.backend;
        let cutoff =
            unused_cutoff(backend, &tables::deleting_unused_since(), backend.settings.delete_unused_after).await?;
        let Some(since) = cutoff else { return Ok(()) };

        for id in self.admin.people.absent_since(since).await? {
            metrics::best_effort("deletion of an unused account", self.delete_if_unused(id, since).await);
        }
        Ok(())
    }

    async fn delete_if_unused(&self, id: UserId, since: Timestamp) -> Result<()> {
        let is_unused = |user: &User| {
            user.account.as_ref().is_some_and(|account| !account.is_permanent())
                && !user.is_invited()
                && last_written(user) <= Some(since)
        };

        self.admin
            .backend
            .transact(async |tx| {
                let Some(edit) = self.admin.editor.edit(tx, id).await?.filter(|edit| is_unused(&edit.user)) else {
                    return tx.rollback_with(());
                };
                let event = self.admin.audit_log.event(Action::AccountDeleted, Actor::SYSTEM, None).detail("unused");
                self.admin.deletion.stage(tx, edit, DeletionReason::Unused, event).await?;
                Ok(())
            })
            .await
    }
}
