//! Rebuilds what is derived from an account. A backup of Redis is a scan, which can tear a commit, and a restore merges
//! record by record. The account's own record is then the truth.

use postern_core::assurance;
use postern_core::engine::{InternalError, Transaction};
use postern_core::model::{Timestamp, User, UserId, UserName};

use super::records::{AddressEntry, ApiKeyFollowUp, CredentialEntry, FollowUp, PersonRow};
use super::service::{FOLLOW_UP_LIFETIME, Users, update_administrator_list};
use super::unique::{credentials, current_address, directory_login_names};
use super::{people, tables, user_names};
use crate::audit::{Action, Actor};

impl Users {
    /// Stages the unique keys, the row and the place among the administrators of an account.
    ///
    /// If two accounts have one address, the one that was written last keeps it. The other is disabled, and cannot be
    /// enabled until an operator has given it another. If two have one user name, one of them was invited and has given
    /// it up since, so that one gets a new name. If two have one login name, both lose it.
    ///
    /// # Errors
    /// Fails if the store is unavailable, an account or a unique key is unreadable, or no free user name is found.
    pub async fn rebuild(&self, tx: &mut Transaction<'_>, id: UserId) -> Result<(), InternalError> {
        self.rebuild_address(tx, id).await?;
        self.rebuild_user_name(tx, id).await?;
        self.rebuild_login_names(tx, id).await?;
        let Some(user) = load_account(tx, id).await? else { return Ok(()) };
        let lookup = &self.backend.lookup;
        // Whoever has one key in two accounts can use it in both, but as a passkey only in one.
        let credentials: Vec<Vec<u8>> = credentials(&user).collect();
        for credential in credentials {
            tx.put(&tables::credential(lookup, &credential), &CredentialEntry { user: id, is_removed: false }, None)?;
        }
        people::stage_row(tx, id, PersonRow::of(&user).as_ref())?;
        if user.is_administrator() {
            update_administrator_list(tx, id, true).await?;
        }
        Ok(())
    }

    /// Queues the follow-up that a restored account may have been waiting for at `as_of`, as far as its record tells.
    /// Backups hold no jobs, so this also stands in for logouts that were not delivered yet.
    ///
    /// # Errors
    /// Fails if the store is unavailable.
    pub async fn repeat_follow_up(&self, id: UserId, user: &User, as_of: Timestamp) -> Result<(), InternalError> {
        let is_recent = last_written(user).is_some_and(|at| as_of < at + FOLLOW_UP_LIFETIME);
        let Some(account) = user.account.as_ref().filter(|_| is_recent) else { return Ok(()) };

        let changes = &account.changes;
        let logs_out = account.has_grants && (user.is_disabled() || changes.last_report().is_some());
        let has_withdrawn = changes.last_withdrawal().is_some() || changes.last_revoked_token().is_some();
        let follow_up = FollowUp {
            account: id,
            ends_grants: logs_out,
            new_proofs: Vec::new(),
            logs_out_everywhere: logs_out,
            withdraws_invitations: has_withdrawn,
            api_keys: ApiKeyFollowUp { copies_end_date: account.ends_at.is_some(), ..ApiKeyFollowUp::default() },
        };
        if !follow_up.has_work() {
            return Ok(());
        }

        let mut tx = self.backend.begin();
        self.stage_follow_up(&mut tx, &follow_up)?;
        tx.commit_once().await
    }

    async fn rebuild_address(&self, tx: &mut Transaction<'_>, id: UserId) -> Result<(), InternalError> {
        let Some(user) = load_account(tx, id).await? else { return Ok(()) };
        let Some(address) = current_address(&user) else { return Ok(()) };
        let key = tables::address(&self.backend.lookup, &address);
        let mut owner = id;
        if let Some(other_id) = tx.get(&key).await?.map(|entry| entry.user).filter(|other| *other != id)
            && let Some(other) = load_account(tx, other_id).await?
            && current_address(&other) == Some(address)
        {
            let is_newer = last_written(&user) > last_written(&other);
            let (loser_id, mut loser) = if is_newer { (other_id, other) } else { (id, user) };
            owner = if is_newer { id } else { other_id };
            if !loser.is_disabled() {
                tracing::warn!(user = %loser_id, "a restored account has the address of a newer one, and is disabled");
                assurance::disable(&mut loser, tx.now);
                let audit = &self.recorders.audit;
                let event = audit.event(Action::AccountDisabled, Actor::SYSTEM, None).about(loser_id, &loser);
                audit.stage(tx, event.detail("another account has its address"))?;
                put_account(tx, loser_id, &loser)?;
            }
        }
        tx.put(&key, &AddressEntry { user: owner, is_reserved: false }, None)
    }

    async fn rebuild_login_names(&self, tx: &mut Transaction<'_>, id: UserId) -> Result<(), InternalError> {
        let Some(user) = load_account(tx, id).await? else { return Ok(()) };
        for name in directory_login_names(&user) {
            self.rebuild_login_name(tx, id, &name).await?;
        }
        Ok(())
    }

    async fn rebuild_login_name(&self, tx: &mut Transaction<'_>, id: UserId, name: &str) -> Result<(), InternalError> {
        let key = tables::login_name(&self.backend.lookup, name);

        if let Some(other_id) = tx.get(&key).await?.filter(|other| *other != id)
            && let Some(other) = load_account(tx, other_id).await?
            && directory_login_names(&other).iter().any(|held| held == name)
            && let Some(user) = load_account(tx, id).await?
        {
            for (id, mut user) in [(id, user), (other_id, other)] {
                if let Some(link) = user.account.as_mut().and_then(|account| account.directory.as_mut()) {
                    link.drop_login_name(name);
                }
                put_account(tx, id, &user)?;
            }
            tx.delete(&key);
            return Ok(());
        }
        tx.put(&key, &id, None)
    }

    async fn rebuild_user_name(&self, tx: &mut Transaction<'_>, id: UserId) -> Result<(), InternalError> {
        let Some(user) = load_account(tx, id).await? else { return Ok(()) };
        let Some(name) = user_name(&user) else { return Ok(()) };
        let key = tables::user_name(&self.backend.lookup, &name);
        let mut owner = id;
        if let Some(other_id) = tx.get(&key).await?.filter(|other| *other != id)
            && let Some(other) = load_account(tx, other_id).await?
            && user_name(&other) == Some(name)
        {
            let keeps_name = !user.is_invited() && other.is_invited();
            let (loser_id, mut loser) = if keeps_name { (other_id, other) } else { (id, user) };
            owner = if keeps_name { id } else { other_id };
            if let Some(account) = &mut loser.account {
                account.user_name = user_names::random(&self.backend);
                tx.put(&tables::user_name(&self.backend.lookup, &account.user_name), &loser_id, None)?;
            }
            put_account(tx, loser_id, &loser)?;
        }
        tx.put(&key, &owner, None)
    }
}

async fn load_account(tx: &mut Transaction<'_>, id: UserId) -> Result<Option<User>, InternalError> {
    Ok(tx.get(&tables::user(id)).await?.filter(|user| user.account.is_some()))
}

/// Writes an account without [`Users::save`], which would count as using it, and touch a unique key that it has lost.
pub(super) fn put_account(tx: &mut Transaction<'_>, id: UserId, user: &User) -> Result<(), InternalError> {
    tx.put(&tables::user(id), user, None)?;
    people::stage_row(tx, id, PersonRow::of(user).as_ref())
}

fn user_name(user: &User) -> Option<UserName> {
    user.account.as_ref().map(|account| account.user_name.clone())
}

/// Returns when an account's record was last written.
pub fn last_written(user: &User) -> Option<Timestamp> {
    user.account.as_ref().map(|account| account.last_active_at.unwrap_or(account.last_sign_in))
}
