//! Converts accounts, and the entries that keep their addresses, user names and passkeys unique.

use std::collections::BTreeSet;
use std::time::Duration;

use anyhow::Result;
use postern_core::model::Timestamp;
use postern_core::port::{Content, Key};
use rmpv::Value;

use super::applications::create_group;
use super::{EMPTY_LIST, convert_each, id_bytes, in_identity_slot, kind, old_values, tokens};
use crate::data::{Data, expiry};
use crate::value::{Fields as _, object};
use crate::versions::v7::{address_in, address_of, user_key};

/// For how long the owner can restore a replaced address.
const RESTORE_PERIOD: Duration = Duration::from_hours(7 * 24);

/// Returns whether there are any accounts. Visitors are dropped, because they end with their sessions.
///
/// An unused account used to expire. One whose time has run out is kept, because the clock may be wrong, unless
/// somebody else has signed up with its address since.
pub fn convert(data: &Data<'_>) -> Result<bool> {
    let mut has_accounts = false;
    for stored in old_values(data, "holder") {
        let stored = stored?;
        let id = stored.key.slot();
        data.remove(&stored.key)?;
        if let Some(user) = data.read(&stored) {
            if data.now().has_reached(expiry(&stored.content)) && has_lost_address(data, id, &user)? {
                continue;
            }
            has_accounts |= user["account"].is_map();
            put_account(data, id, user)?;
        } else if let Content::Record(unreadable, _) = stored.content {
            data.insert(&user_key(id), &Content::Record(unreadable, None))?;
        }
    }

    data.remove_all(|key| kind(key) == Some("oidc-grants"))?;
    convert_addresses(data)?;
    convert_names(data)?;
    convert_credentials(data)?;
    Ok(has_accounts)
}

fn has_lost_address(data: &Data<'_>, id: &str, user: &Value) -> Result<bool> {
    let Some(address) = address_of(user) else { return Ok(false) };
    Ok(data.get(&old_address_key(data, &address))?.is_some_and(|entry| entry["holder"].as_str() != Some(id)))
}

fn old_address_key(data: &Data<'_>, normalized: &str) -> Key {
    Key::new(data.lookup.name("account", normalized), "account-of-address")
}

pub fn address_key(data: &Data<'_>, normalized: &str) -> Key {
    in_identity_slot(&old_address_key(data, normalized))
}

pub fn name_key(data: &Data<'_>, user_name: &str) -> Key {
    in_identity_slot(&Key::new(data.lookup.name("user name", user_name), "account-of-name"))
}

/// Stores an account of version 5 in its new form, with the entries of its user name and its address.
pub fn put_account(data: &Data<'_>, id: &str, mut user: Value) -> Result<()> {
    let Some(account) = user.field("account") else { return Ok(()) };
    account.rename("required_grade", "required_strength");
    // The last use was not recorded, so the time for which an account may be unused begins again.
    account.set("last_active_at", data.now().as_millis());
    account.set("has_grants", convert_grants(data, id)?);

    let groups = account.items("groups");
    for group in &mut *groups {
        *group = create_group(data, group)?;
    }
    groups.sort_by_cached_key(|id| id.as_str().and_then(id_bytes));

    if let Some(name) = account["user_name"].as_str() {
        data.put(&name_key(data, name), &id.into(), None)?;
    }
    if let Some(address) = address_of(&user) {
        data.put(&address_key(data, &address), &address_entry(id, false), None)?;
    }

    tokens::take_back_withdrawn(data, id, &mut user)?;
    user.set("sessions", EMPTY_LIST);
    data.put(&user_key(id), &user, None)
}

/// Remembers the applications of an account's grants, so that they get a logout if the account is disabled. Returns
/// whether it had grants.
fn convert_grants(data: &Data<'_>, id: &str) -> Result<bool> {
    let Some(Value::Array(grants)) = data.get(&Key::new(id, "oidc-grants"))? else { return Ok(false) };
    let client_ids: BTreeSet<&str> = grants.iter().filter_map(|grant| grant["client_id"].as_str()).collect();
    let index = object([("devices", Value::Map(Vec::new())), ("client_ids", client_ids.into_iter().collect())]);
    data.put(&in_identity_slot(&Key::new(id, "grant-index")), &index, None)?;
    Ok(true)
}

fn address_entry(id: &str, is_reserved: bool) -> Value {
    object([("user", id.into()), ("is_reserved", is_reserved.into())])
}

/// Converts the entries of addresses that no readable account has now. Those that an interrupted change has left behind
/// are dropped.
fn convert_addresses(data: &Data<'_>) -> Result<()> {
    convert_each(data, "account-of-address", in_identity_slot, |_, entry, key| {
        let (Some(id), None) = (entry["holder"].as_str(), data.stored(key)?) else { return Ok(()) };
        if entry["is_protected"].as_bool() == Some(true) {
            return data.put(key, &address_entry(id, true), None);
        }

        let Some(stored) = data.stored(&user_key(id))? else { return Ok(()) };
        let Some(user) = data.read(&stored) else { return data.put(key, &address_entry(id, false), None) };
        match restorable_until(data, &user, key) {
            Some(until) => data.put(key, &address_entry(id, false), Some(until)),
            None => Ok(()),
        }
    })
}

/// Returns until when a user can restore the address whose entry is at `key`.
fn restorable_until(data: &Data<'_>, user: &Value, key: &Key) -> Option<Timestamp> {
    let is_match = |former: &&Value| address_in(&former["record"]).is_some_and(|it| address_key(data, &it) == *key);
    let former = user["account"]["former_addresses"].as_array()?.iter().rfind(is_match)?;
    Some(Timestamp::from_millis(former["replaced_at"].as_i64()?) + RESTORE_PERIOD).filter(|until| data.now() < *until)
}

/// Keeps the names of deleted accounts taken. A name that an invitation has reserved becomes free for its account.
fn convert_names(data: &Data<'_>) -> Result<()> {
    convert_each(data, "account-of-name", in_identity_slot, |_, owner, key| {
        if owner["Account"].is_nil() { Ok(()) } else { data.put(key, &owner["Account"], None) }
    })
}

/// Converts the entries of passkeys. Only those of removed passkeys still expire.
fn convert_credentials(data: &Data<'_>) -> Result<()> {
    convert_each(data, "account-of-credential", in_identity_slot, |stored, mut entry, key| {
        let is_removed = entry["is_tombstone"].as_bool() == Some(true);
        let entry = object([("user", entry.take("holder")), ("is_removed", is_removed.into())]);
        data.put(key, &entry, expiry(&stored.content).filter(|_| is_removed))
    })
}
