//! Changes user records. [`AccountEditor::save`] also updates everything that depends on a record, such as its indexes.
//!
//! Work that cannot be done in the same commit, such as ending OpenID Connect grants, is queued as a background job,
//! which is called a *follow-up*.

use std::sync::Arc;
use std::time::Duration;

use postern_core::engine::{InternalError, Result, Transaction, none_if_refused};
use postern_core::factor::Factors;
use postern_core::model::{ActivityCategory, EmailAddress, Refusal, SessionContext, Timestamp, User, UserId};
use postern_core::port::{Expect, Lane, LogEntry, NewJob};
use strum::IntoEnumIterator as _;
use tokio::sync::Notify;

use super::departure_notices::is_unattended;
use super::edit::{Derived, UserEdit, count_second_factors};
use super::effects::{Effects, Recorders};
use super::issuers::complete_enrolment;
use super::policy::AccountPolicy;
use super::privileges::{Privileges, check_session};
use super::records::{ApiKeyFollowUp, FollowUp, last_seen, last_written};
use super::repository::UserRepository;
use super::role_alerts::alert_administrators;
use super::session_ending::SessionEnding;
use super::tables;
use super::unique::{UniqueIndex, UniqueKeys, current_address, restorable_until};
use crate::audit::{Action, AuditEvent};
use crate::backend::Backend;
use crate::people;

/// How long a follow-up job stays in the queue. This is long because no worker may run until the server next starts.
const FOLLOW_UP_LIFETIME: Duration = Duration::from_hours(30 * 24);

/// Changes the records of accounts, and those of visitors.
pub struct AccountEditor {
    pub(super) backend: Arc<Backend>,
    pub(super) repository: UserRepository,
    policy: Arc<AccountPolicy>,
    factors: Factors,
    recorders: Recorders,
    follow_up_queued: Arc<Notify>,
}

impl AccountEditor {
    pub(crate) fn new(
        repository: UserRepository,
        policy: Arc<AccountPolicy>,
        factors: Factors,
        recorders: Recorders,
    ) -> Self {
        let backend = Arc::clone(&recorders.backend);
        Self { backend, repository, policy, factors, recorders, follow_up_queued: Arc::default() }
    }

    /// Begins a change to an account. Returns `None` if no account has this id.
    pub async fn edit(&self, tx: &mut Transaction<'_>, id: UserId) -> Result<Option<UserEdit<'_>>, InternalError> {
        let user = load_account(tx, id).await?;
        Ok(user.map(|user| self.edit_of(id, user, tx.now)))
    }

    /// Begins a change that a session makes to its own user.
    ///
    /// # Errors
    /// Fails with [`Refusal::NoSession`] if the session has ended. Also fails if the record is unreadable.
    pub async fn edit_own(&self, tx: &mut Transaction<'_>, context: &SessionContext) -> Result<UserEdit<'_>> {
        let session = &context.session;
        session.check_live(tx.now)?;
        let stored = tx.get(&tables::user(session.user)).await?;
        check_session(context, stored.as_ref(), self.backend.settings.session_timeouts, tx.now)?;
        let edit = self.edit_of(session.user, stored.unwrap_or_default(), tx.now);
        Ok(UserEdit { session: Some((session.handle, session.expires_at)), ..edit })
    }

    /// Begins the record of a new account, which the caller fills in.
    pub fn create(&self, tx: &mut Transaction<'_>, id: UserId) -> UserEdit<'_> {
        tx.expect(&tables::user(id), Expect::Absent);
        self.edit_of(id, User::default(), tx.now)
    }

    /// Begins a change to a user record that the caller has already loaded, and removes expired enrolments from the
    /// record.
    ///
    /// The caller must make sure that the commit fails if the stored record changes in the meantime. Reading the record
    /// through the transaction does that.
    pub fn edit_of(&self, id: UserId, mut user: User, now: Timestamp) -> UserEdit<'_> {
        self.backend.settings.session_timeouts.remember(&mut user, now);
        let last_seen_at = last_seen(&user, self.backend.time_bounds_at(now).latest);
        if let Some(account) = &mut user.account {
            account.last_seen_at = last_seen_at;
        }
        let before = Box::new(Derived::of(&user, now));
        user.factors.retain(|factor| !factor.has_expired(now));
        UserEdit { id, user, effects: self.effects(id, now), session: None, before, restored_since: None }
    }

    /// Returns an empty `Effects`, which collects the log entries, audit events and emails for a change to the user
    /// `id`.
    pub fn effects(&self, id: UserId, now: Timestamp) -> Effects<'_> {
        Effects::new(&self.recorders, id, now)
    }

    /// Adds a changed user to the transaction, together with its unique keys, its row in the list of people and its
    /// effects. Also drops sessions that have timed out, and unfinished enrolments whose session has ended.
    ///
    /// # Errors
    /// Refuses the change if:
    /// - another account has the address or the passkey;
    /// - the action exceeds its rate limit;
    /// - it adds a second factor on the strength of an invitation or a recovery link that has since been withdrawn.
    pub async fn save(&self, tx: &mut Transaction<'_>, mut edit: UserEdit<'_>) -> Result<()> {
        edit.count_actions()?;
        let UserEdit { id, mut user, effects, session, before, restored_since } = edit;
        if let Some((handle, _)) = session
            && count_second_factors(&user) > before.second_factors
        {
            complete_enrolment(tx, &mut user, handle).await?;
        }

        let mut expires_at = session.map(|(_, expires_at)| expires_at);
        if let Some(account) = &mut user.account {
            self.policy.open_window_for_new_groups(account, &before, tx.now);
            let opened = effects.audit.iter().filter(|event| event.action == Action::ApplicationOpened);
            for application_id in opened.filter_map(|event| event.application_id.as_deref()) {
                account.organisation.last_accesses.record(application_id, tx.now);
            }

            account.last_active_at = tx.time_bounds().latest;
            expires_at = None;
            let timeouts = self.backend.settings.session_timeouts;
            if let Some(ending) = effects.audit.iter().rev().find_map(|event| SessionEnding::of(event, id)) {
                let is_ended = |handle| user.session(handle).is_none() && session.is_none_or(|(own, _)| own != handle);
                for &(handle, stays_until) in before.sessions.iter().filter(|(handle, _)| is_ended(*handle)) {
                    let until = stays_until.unwrap_or(tx.now).max(tx.now + timeouts.idle);
                    tx.put(&tables::session_ending(handle), &ending, Some(until))?;
                }
            }
            user.sessions.retain(|session| session.origin.as_ref().is_some_and(|it| timeouts.is_live(it, tx.now)));
            user.factors.retain(|factor| {
                factor.confirmed_at.is_some()
                    || user.sessions.iter().any(|session| factor.is_visible_to(session.handle))
            });
        }

        let after = Derived::of(&user, tx.now);
        self.stage_derived(tx, id, &before, &after).await?;
        if let Some(gain) = after.role.as_ref().and_then(|role| role.gain_since(before.role.as_ref())) {
            let actor = effects.audit.last().map(|event| &event.actor);
            let emails = &self.recorders.emails;
            Box::pin(alert_administrators(&self.repository, emails, tx, (id, &user), gain, actor)).await?;
        }

        let only_adds = |event: &AuditEvent| matches!(event.action, Action::SignedIn | Action::ApplicationOpened);
        let new_proofs = after.proofs_since(&before);
        let is_locked = after.is_locked_since(&before);
        let affects_grants = is_locked || !new_proofs.is_empty() || !effects.audit.iter().all(only_adds);

        let follow_up = FollowUp {
            account: id,
            ends_grants: before.has_grants && affects_grants,
            new_proofs,
            logs_out_everywhere: before.has_grants && is_locked,
            withdraws_invitations: before.role.is_some() && after.has_withdrawn_since(&before),
            api_keys: ApiKeyFollowUp {
                restored_since,
                copies_end_date: user.ends_at().is_some() && after.has_gained_address_since(&before),
                forgotten_address: after.forgotten_address_since(&before),
            },
            departure: (after.is_disabled_since(&before) && is_unattended(&user, &effects.audit))
                .then_some(before.credentials),
        };
        self.stage_follow_up(tx, &follow_up)?;

        tx.put(&tables::user(id), &user, expires_at)?;
        Ok(effects.stage(tx)?)
    }

    /// Does only the part of [`Self::save`] that can refuse an admin's change: it claims the account's unique keys. This
    /// is enough for a dry run.
    ///
    /// # Errors
    /// Refuses the change if another account has the address or the passkey.
    pub async fn claim_unique_keys(&self, tx: &mut Transaction<'_>, edit: &UserEdit<'_>) -> Result<()> {
        let after = UniqueKeys::of(&edit.user, tx.now);
        UniqueIndex { tx, lookup: &self.backend.lookup, id: edit.id }.update(&edit.before.unique_keys, &after).await
    }

    /// Like [`Self::save`], but returns only internal errors. Use it for a change that cannot be refused: the change
    /// must not be rate limited, and must not touch a unique key such as an address or a passkey.
    ///
    /// # Errors
    /// Returns the internal errors of [`Self::save`].
    pub async fn save_without_refusal(
        &self,
        tx: &mut Transaction<'_>,
        edit: UserEdit<'_>,
    ) -> Result<(), InternalError> {
        none_if_refused(self.save(tx, edit).await).map(drop)
    }

    /// Adds the deletion of an account to the transaction. The address of an account with a second factor normally
    /// stays reserved after the deletion. Set `releases_address` to free it for a new account instead.
    pub(crate) async fn delete(
        &self,
        tx: &mut Transaction<'_>,
        edit: UserEdit<'_>,
        releases_address: bool,
    ) -> Result<()> {
        let UserEdit { id, user, effects, before, .. } = edit;
        let after = Derived { unique_keys: before.unique_keys.after_deletion(), ..Derived::default() };
        self.stage_derived(tx, id, &before, &after).await?;
        if let Some(address) = current_address(&user).filter(|_| releases_address) {
            tx.delete(&tables::address(&self.backend.lookup, &address));
        }

        let follow_up = FollowUp {
            account: id,
            ends_grants: before.has_grants,
            new_proofs: Vec::new(),
            logs_out_everywhere: before.has_grants,
            withdraws_invitations: before.role.is_some(),
            api_keys: ApiKeyFollowUp::default(),
            departure: None,
        };
        self.stage_follow_up(tx, &follow_up)?;

        let (retention, capacity) = tables::DELETIONS_LIMITS;
        let expires_at = Some(tx.time_bounds().latest + retention);
        tx.append(LogEntry { log: tables::deletions(), value: id.to_string().into_bytes(), capacity, expires_at });
        effects.stage(tx)?;

        self.purge(tx, id);
        tx.delete(&tables::last_email(id));
        Ok(())
    }

    /// Deletes a user's record, attempt counters and activity logs.
    pub(crate) fn purge(&self, tx: &mut Transaction<'_>, id: UserId) {
        self.repository.forget(id);
        tx.delete(&tables::user(id));
        for kind in self.factors.kinds() {
            tx.reset_attempts(tables::attempts(id, &kind));
        }
        for category in ActivityCategory::iter() {
            tx.clear_log(tables::activity(id, category).untyped());
        }
    }

    async fn stage_derived(
        &self,
        tx: &mut Transaction<'_>,
        id: UserId,
        before: &Derived,
        after: &Derived,
    ) -> Result<()> {
        let mut index = UniqueIndex { tx, lookup: &self.backend.lookup, id };
        index.update(&before.unique_keys, &after.unique_keys).await?;
        if before.row != after.row {
            people::stage_row(&self.backend, tx, id, before.row.as_ref(), after.row.as_ref())?;
        }
        if before.is_administrator != after.is_administrator {
            update_administrator_list(tx, id, after.is_administrator).await?;
        }
        Ok(())
    }

    fn stage_follow_up(&self, tx: &mut Transaction<'_>, follow_up: &FollowUp) -> Result<(), InternalError> {
        if follow_up.has_work() {
            let value = self.backend.records.seal(&tables::follow_up(), follow_up)?;
            let expires_at = tx.time_bounds().latest + FOLLOW_UP_LIFETIME;
            tx.enqueue(NewJob { lane: Lane::FollowUp, value, due: tx.now, expires_at });
            let queued = Arc::clone(&self.follow_up_queued);
            tx.after_commit(async move { queued.notify_one() });
        }
        Ok(())
    }

    /// Queues a new follow-up job for an account that was restored from a backup. `as_of` is when the backup was made.
    ///
    /// Backups contain no jobs, so a restore loses any follow-up that was still waiting, and any logout message that an
    /// application had not yet received. This function reads the account's record to work out what may still have to be
    /// done.
    pub async fn repeat_follow_up(&self, id: UserId, user: &User, as_of: Timestamp) -> Result<(), InternalError> {
        let is_recent = last_written(user).is_some_and(|at| as_of < at + FOLLOW_UP_LIFETIME);
        let Some(account) = user.account.as_ref().filter(|_| is_recent) else { return Ok(()) };

        let changes = &account.changes;
        let logs_out = account.organisation.has_grants && (user.is_disabled() || changes.last_report().is_some());
        let has_withdrawn = changes.last_withdrawal().is_some() || changes.last_revoked_token().is_some();
        let follow_up = FollowUp {
            account: id,
            ends_grants: logs_out,
            new_proofs: Vec::new(),
            logs_out_everywhere: logs_out,
            withdraws_invitations: has_withdrawn,
            api_keys: ApiKeyFollowUp { copies_end_date: account.ends_at.is_some(), ..ApiKeyFollowUp::default() },
            departure: None,
        };
        if !follow_up.has_work() {
            return Ok(());
        }

        let mut tx = self.backend.begin();
        self.stage_follow_up(&mut tx, &follow_up)?;
        tx.commit_once().await
    }

    /// Waits until this process has queued a follow-up, or [`Self::wake_for_follow_up`] is called.
    pub async fn wait_for_follow_up(&self) {
        self.follow_up_queued.notified().await;
    }

    /// Wakes the follow-up worker. Call this when the store has a follow-up job that is due.
    pub fn wake_for_follow_up(&self) {
        self.follow_up_queued.notify_one();
    }

    /// Applies `change` to the record of the session's user, and commits the result. If another request has changed the
    /// record in the meantime, the record is read again and `change` runs again.
    ///
    /// # Errors
    /// Returns the errors of [`Self::edit_own`], `change` and [`Self::save`]. Also fails if the commit fails or keeps
    /// conflicting.
    pub async fn update<T: Send>(
        &self,
        context: &SessionContext,
        change: impl Fn(&mut User, &mut Effects<'_>) -> Result<T> + Sync,
    ) -> Result<T> {
        let handle = context.session.handle;
        let (outcome, is_elevated, generation) = self
            .backend
            .transact(async |tx| -> Result<_> {
                let mut edit = self.edit_own(tx, context).await?;
                let before = Privileges::for_session(&edit.user, handle, tx.now);
                let outcome = change(&mut edit.user, &mut edit.effects)?;
                let is_elevated = Privileges::for_session(&edit.user, handle, tx.now).exceed(before);
                if is_elevated {
                    edit.user.advance_generation(handle);
                }
                edit.user.record_next_id(context);
                let generation = edit.user.generation(handle);

                self.save(tx, edit).await?;
                Ok((outcome, is_elevated, generation))
            })
            .await?;

        if is_elevated || generation > context.generation() {
            context.rotation.request_for_generation(generation);
        }
        Ok(outcome)
    }

    /// Like [`Self::update`], but changes the account `id` without needing one of its sessions.
    ///
    /// # Errors
    /// Fails with [`Refusal::NotEnrolled`] if the account does not exist, and otherwise like [`Self::update`].
    pub async fn update_account<T: Send>(
        &self,
        id: UserId,
        change: impl Fn(&mut User, &mut Effects<'_>) -> Result<T> + Sync,
    ) -> Result<T> {
        self.backend
            .transact(async |tx| {
                let mut edit = self.edit(tx, id).await?.ok_or(Refusal::NotEnrolled)?;
                let outcome = change(&mut edit.user, &mut edit.effects)?;
                self.save(tx, edit).await?;
                Ok(outcome)
            })
            .await
    }

    /// Frees an address that is still reserved for the account that used to have it, so that somebody can sign up with
    /// the address. `owner` is the account that asks for this, or `None` if an admin asks.
    ///
    /// # Errors
    /// Fails with [`Refusal::AddressNotReserved`] if the address is not a reserved former address. An owner is also
    /// refused with [`Refusal::AddressReplaced`] while the change of address can still be undone. An owner whose
    /// account has an end date is refused with [`Refusal::AdminOnly`], because they could otherwise avoid the end date
    /// by signing up again.
    pub async fn release_address(
        &self,
        tx: &mut Transaction<'_>,
        address: &EmailAddress,
        owner: Option<UserId>,
    ) -> Result<()> {
        let address = address.normalized();
        let key = tables::address(&self.backend.lookup, &address);
        let entry = tx.get(&key).await?.filter(|entry| owner.is_none_or(|id| id == entry.user));
        let user = tx.get(&tables::user(entry.ok_or(Refusal::AddressNotReserved)?.user)).await?.unwrap_or_default();

        if current_address(&user).as_ref() == Some(&address) {
            return Err(Refusal::AddressNotReserved.into());
        }
        if owner.is_some() && user.ends_at().is_some() {
            return Err(Refusal::AdminOnly.into());
        }
        if let Some(until) = owner.and(restorable_until(&user, &address, tx.now)) {
            return Err(Refusal::AddressReplaced { until }.into());
        }

        tx.delete(&key);
        Ok(())
    }
}

/// Adds an account to the list of administrators, or removes it from the list. Adding an administrator also deletes the
/// set-up link, which is only meant for creating the first administrator.
pub(super) async fn update_administrator_list(
    tx: &mut Transaction<'_>,
    id: UserId,
    is_administrator: bool,
) -> Result<(), InternalError> {
    let key = tables::administrators();
    let mut ids = tx.get(&key).await?.unwrap_or_default();
    ids.retain(|other| *other != id);
    if is_administrator {
        ids.push(id);
        tx.delete(&tables::setup_link());
    }
    tx.put(&key, &ids, None)
}

/// Loads the user `id`. Returns `None` if there is no such user, or if the user is only a visitor.
pub(super) async fn load_account(tx: &mut Transaction<'_>, id: UserId) -> Result<Option<User>, InternalError> {
    Ok(tx.get(&tables::user(id)).await?.filter(|user| user.account.is_some()))
}
