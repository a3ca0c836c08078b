//! Converts accounts, with their unique keys, invitations and hardware tokens.

use std::collections::{BTreeMap, BTreeSet};

use postern_core::assurance;
use postern_core::engine::{InternalError, MAX_WRITE_ATTEMPTS};
use postern_core::factor::email_code;
use postern_core::model::{
    Account, EmailAddress, FactorRecord, GroupName, Language, PendingInvitation, Timestamp, User, UserId, UserName,
};
use postern_core::port::{Key, StoredValue};
use postern_core::rules::sign_up::AllowListEntry;
use postern_core::seal::LookupKey;
use serde::Deserialize;
use serde::de::DeserializeOwned;
use zeroize::Zeroizing;

use super::applications::Groups;
use super::output::{Output, expiry};
use super::tables::{in_identity_slot, owner};
use super::value::Value;
use crate::hardware_tokens::{self, InventoryRecord, TokenState};
use crate::users::records::{AddressEntry, CredentialEntry, GrantIndex};
use crate::users::{address_factor, address_of, tables};

/// The entry of an address or a credential ID.
#[derive(Deserialize)]
struct OldEntry {
    holder: UserId,
    /// Whether the address is reserved, or will be once the account gives it up.
    is_protected: bool,
    #[serde(default)]
    is_tombstone: bool,
}

#[derive(Deserialize)]
enum OldNameOwner {
    Account(UserId),
    Invitee(serde::de::IgnoredAny),
}

#[derive(Deserialize)]
struct OldInvitation {
    invitee: OldInvitee,
    expires_at: Timestamp,
    #[serde(default)]
    was_sent_by_administrator: bool,
}

#[derive(Deserialize)]
struct OldInvitee {
    address: EmailAddress,
    display_name: Option<String>,
    user_name: Option<UserName>,
    groups: Vec<GroupName>,
    language: Language,
}

#[derive(Deserialize)]
struct OldToken {
    serial: String,
    state: TokenState,
    was_used: bool,
    holder: Option<UserId>,
}

#[derive(Deserialize)]
struct OldGrant {
    client_id: String,
}

/// The accounts while they are converted.
#[derive(Default)]
pub(super) struct Accounts {
    /// Each account, and when it would have expired unused.
    users: BTreeMap<UserId, (User, Option<Timestamp>)>,
    unreadable: BTreeSet<UserId>,
    /// The new keys of the addresses and user names that are not free.
    taken: BTreeSet<Key>,
}

impl Accounts {
    /// Reads the accounts, and ends their sessions. Visitors are left out, because they end with their session.
    pub fn read(output: &mut Output<'_>, values: Vec<StoredValue>, groups: &mut Groups) -> Self {
        let mut accounts = Self::default();
        for value in values {
            let Some(id) = owner(&value.key) else { continue };
            let Some(mut user) = output.open(&value).and_then(|record| decode_user(record, output.lookup, groups))
            else {
                accounts.unreadable.insert(id);
                output.keep_unreadable(value, tables::user(id).untyped());
                continue;
            };
            let Some(account) = &mut user.account else { continue };
            // Version 0.1.0 did not record the last use, so the time for which an account may be unused begins again.
            account.last_active_at = Some(output.as_of);
            accounts.taken.insert(tables::user_name(output.lookup, &account.user_name).untyped());
            accounts.users.insert(id, (user, expiry(&value)));
        }
        accounts
    }

    pub fn is_empty(&self) -> bool {
        self.users.is_empty()
    }

    fn exists(&self, id: UserId) -> bool {
        self.users.contains_key(&id) || self.unreadable.contains(&id)
    }

    /// Moves activity logs and attempt counters to the slots of their accounts.
    pub fn move_user_data(&self, output: &mut Output<'_>, values: Vec<StoredValue>) {
        for value in values {
            if owner(&value.key).is_some_and(|id| self.exists(id)) {
                let to = in_identity_slot(&value.key);
                output.relocate(value, to);
            }
        }
    }

    /// Converts the entries of addresses. Those that an interrupted change has left behind are dropped.
    pub fn convert_addresses(
        &mut self,
        output: &mut Output<'_>,
        values: Vec<StoredValue>,
    ) -> Result<(), InternalError> {
        let lookup = output.lookup;
        let key_of = |address: &EmailAddress| tables::address(lookup, &address.normalized()).untyped();
        let mut current = BTreeSet::<(Key, UserId)>::new();
        let mut restorable = BTreeMap::<(Key, UserId), Timestamp>::new();
        for (id, (user, _)) in &self.users {
            current.extend(address_of(user).ok().flatten().map(|address| (key_of(&address), *id)));
            for former in user.account.iter().flat_map(|account| account.former_addresses(output.as_of)) {
                let state = email_code::State::read(&former.record.state).ok();
                restorable.extend(state.map(|state| ((key_of(&state.address), *id), former.restorable_until())));
            }
        }
        for value in values {
            let key = in_identity_slot(&value.key);
            let Some(OldEntry { holder: user, is_protected, .. }) = output.open(&value) else {
                self.taken.insert(key.clone());
                output.keep_unreadable(value, key);
                continue;
            };
            let claim = (key.clone(), user);
            let (is_reserved, expires_at) = match restorable.get(&claim) {
                _ if current.contains(&claim) => (false, None),
                _ if is_protected => (true, None),
                _ if self.unreadable.contains(&user) => (false, None),
                Some(until) => (false, Some(*until)),
                None => continue,
            };
            output.put(&key, &AddressEntry { user, is_reserved }, expires_at)?;
            self.taken.insert(key);
        }
        self.taken.extend(current.into_iter().map(|(key, _)| key));
        Ok(())
    }

    /// Converts the entries of user names. The name that an invitation has reserved goes to its account.
    pub fn convert_names(&mut self, output: &mut Output<'_>, values: Vec<StoredValue>) -> Result<(), InternalError> {
        for value in values {
            let key = in_identity_slot(&value.key);
            match output.open(&value) {
                Some(OldNameOwner::Account(id)) => output.put(&key, &id, None)?,
                Some(OldNameOwner::Invitee(_)) => continue,
                None => output.keep_unreadable(value, key.clone()),
            }
            self.taken.insert(key);
        }
        Ok(())
    }

    /// Makes an account of each invitation whose address is free. Call this after addresses and names are converted.
    pub fn convert_invitations(
        &mut self,
        output: &mut Output<'_>,
        values: Vec<StoredValue>,
        own_domains: &[AllowListEntry],
        groups: &mut Groups,
    ) -> Result<(), InternalError> {
        let mut invitations: Vec<OldInvitation> = Vec::new();
        for value in values {
            match output.open(&value) {
                Some(invitation) => invitations.push(invitation),
                None => output.problems.push(format!("{} is unreadable, and is left out", value.key)),
            }
        }
        // A derived name must not take one that an administrator has chosen.
        invitations.sort_by_key(|invitation| invitation.invitee.user_name.is_none());
        for OldInvitation { invitee, expires_at, was_sent_by_administrator } in invitations {
            let address = invitee.address.normalized();
            let address_key = tables::address(output.lookup, &address);
            if !self.taken.insert(address_key.untyped()) {
                continue;
            }
            // Version 0.1.0 did not record the inviter, so what only an administrator can give counts too.
            let is_from_administrator =
                was_sent_by_administrator || invitee.user_name.is_some() || !invitee.groups.is_empty();
            let is_vouched_for = is_from_administrator || own_domains.iter().any(|domain| domain.matches(&address));
            let user_name = self.take_name(output, &invitee, is_vouched_for)?;
            // A backup and the upgraded store give the same id, so that a restore finds what became of the account.
            let id = UserId::from(prefix(&output.lookup.hash("invited account", &[address.as_bytes()])));
            output.put(&address_key, &AddressEntry { user: id, is_reserved: false }, None)?;
            output.put(&tables::user_name(output.lookup, &user_name), &id, None)?;

            let mut account = Account::new(user_name, invitee.language, output.as_of);
            account.display_name = invitee.display_name;
            account.groups = groups.ids(output.lookup, invitee.groups);
            account.invitation = Some(PendingInvitation {
                expires_at,
                is_revoked: false,
                is_from_administrator,
                issuer: None,
                resent_by: None,
                link_nonce: None,
                is_rejected: false,
                is_unsent: false,
            });
            let email = address_factor(&invitee.address, output.entropy.id(), output.as_of);
            let factors = vec![FactorRecord { last_used_at: None, ..email }];
            self.users.insert(id, (User { factors, account: Some(account), ..User::default() }, None));
        }
        Ok(())
    }

    /// Takes the name that the invitee would have got at sign-up.
    fn take_name(
        &mut self,
        output: &Output<'_>,
        invitee: &OldInvitee,
        is_vouched_for: bool,
    ) -> Result<UserName, InternalError> {
        let attempts = (1..MAX_WRITE_ATTEMPTS).filter(|_| is_vouched_for);
        let derived = attempts.map(|attempt| UserName::derive(&invitee.address, (attempt > 1).then_some(attempt)));
        let random = (1..MAX_WRITE_ATTEMPTS).map(|_| {
            let mut bytes = [0; 6];
            output.entropy.fill(&mut bytes);
            UserName::random(bytes)
        });
        let mut names = invitee.user_name.clone().into_iter().chain(derived).chain(random);
        let name = names.find(|name| self.taken.insert(tables::user_name(output.lookup, name).untyped()));
        name.ok_or(InternalError::Contended)
    }

    /// Converts the inventory. An assignment took several writes: if it was interrupted, the token is taken back.
    pub fn convert_tokens(&mut self, output: &mut Output<'_>, values: Vec<StoredValue>) -> Result<(), InternalError> {
        let mut inventory = BTreeMap::new();
        for value in values {
            if let Some(OldToken { serial, state, was_used, holder: user }) = output.open(&value) {
                inventory.insert(serial.clone(), InventoryRecord { serial, state, was_used, user });
            } else {
                let serial = value.key.index_position().map_or("", |(_, serial)| serial);
                let to = hardware_tokens::tables::token(serial).untyped();
                output.keep_unreadable(value, to);
            }
        }
        let mut assigned = BTreeSet::new();
        for (id, (user, _)) in &mut self.users {
            let Some(account) = &mut user.account else { continue };
            let mut withdrawn = Vec::new();
            for token in std::mem::take(&mut account.hardware_tokens) {
                if let Some(record) = inventory.get_mut(&token.serial).filter(|record| record.user != Some(*id)) {
                    record.was_used |= !token.last_state.expose().is_empty();
                    record.state = record.state.clone().merge(&token.last_state)?;
                    withdrawn.push(token.factor);
                } else {
                    assigned.insert(token.serial.clone());
                    account.hardware_tokens.push(token);
                }
            }
            if user.all_factors().any(|factor| withdrawn.contains(&factor.id)) {
                assurance::revoke_factors(user, None, |factor| withdrawn.contains(&factor.id));
            }
        }
        for (serial, mut record) in inventory {
            if let Some(id) = record.user.filter(|id| !assigned.contains(&serial) && !self.unreadable.contains(id)) {
                // An account that has expired may have used the token.
                record.was_used |= !self.exists(id);
                record.user = None;
            }
            output.put(&hardware_tokens::tables::token(&serial), &record, None)?;
        }
        Ok(())
    }

    /// Grants end with their sessions. Their applications are remembered, so that they get the logouts of a leaver.
    pub fn convert_grants(&mut self, output: &mut Output<'_>, values: Vec<StoredValue>) -> Result<(), InternalError> {
        for value in values {
            if let Some(id) = owner(&value.key)
                && let Some(account) = self.users.get_mut(&id).and_then(|(user, _)| user.account.as_mut())
                && let Some(grants) = output.open::<Vec<OldGrant>>(&value)
            {
                account.has_grants = true;
                let index = GrantIndex::with_client_ids(grants.into_iter().map(|grant| grant.client_id).collect());
                output.put(&tables::grant_index(id), &index, None)?;
            }
        }
        Ok(())
    }

    /// Writes the accounts. They keep their expiry, by which a restore tells an expired account from a lost one, and
    /// which is removed when they are imported.
    pub fn write(self, output: &mut Output<'_>) -> Result<(), InternalError> {
        self.users.into_iter().try_for_each(|(id, (user, expires_at))| output.put(&tables::user(id), &user, expires_at))
    }
}

/// Converts the entries of security keys. Only tombstones still expire.
pub(super) fn convert_credentials(output: &mut Output<'_>, values: Vec<StoredValue>) -> Result<(), InternalError> {
    for value in values {
        let key = in_identity_slot(&value.key);
        match output.open(&value) {
            Some(OldEntry { holder: user, is_tombstone: is_removed, .. }) => {
                output.put(&key, &CredentialEntry { user, is_removed }, expiry(&value).filter(|_| is_removed))?;
            }
            None => output.keep_unreadable(value, key),
        }
    }
    Ok(())
}

/// Returns a user record without its sessions, or `None` if it has an unknown format.
fn decode_user(mut record: Value, lookup: &LookupKey, groups: &mut Groups) -> Option<User> {
    *record.field("sessions")? = Value::List(Vec::new());
    record.field("account")?.rename("required_grade", "required_strength");
    let mut group_names = Vec::new();
    if let Some(names) = record.field("account")?.field("groups") {
        group_names = decode(&std::mem::replace(names, Value::List(Vec::new())))?;
    }
    let mut user: User = decode(&record)?;
    if let Some(account) = &mut user.account {
        account.groups = groups.ids(lookup, group_names);
    }
    Some(user)
}

fn decode<T: DeserializeOwned>(value: &Value) -> Option<T> {
    rmp_serde::from_slice(&Zeroizing::new(rmp_serde::to_vec_named(value).ok()?)).ok()
}

fn prefix(hash: &[u8; 32]) -> [u8; 16] {
    std::array::from_fn(|index| hash[index])
}
