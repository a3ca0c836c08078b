//! From store version 5 (0.1.0) to 7.
//!
//! Version 5 spread its data over many slots, so a change could be interrupted between two writes. Version 7 keeps
//! everything about accounts and applications in identity slots, where one commit can change it. This step moves the
//! values there, and settles what an interruption has left. Sessions and OpenID Connect grants end.

mod accounts;
mod applications;
mod audit;
mod invitations;
mod jobs;
mod tokens;

use anyhow::Result;
use data_encoding::BASE64URL_NOPAD;
use postern_core::port::{Key, StoredValue};
use rmpv::Value;

use super::v7::user_key;
use crate::data::Data;

pub fn migrate(data: &Data<'_>) -> Result<()> {
    data.remove_all(is_obsolete)?;
    tokens::convert_inventory(data)?;
    let has_accounts = accounts::convert(data)?;
    tokens::release_unassigned(data)?;
    invitations::convert(data)?;
    applications::convert(data)?;
    audit::convert(data, has_accounts)?;
    move_unchanged(data)?;
    jobs::convert(data)?;

    // Version 5 did not record whether it ran as a demo. It is safer to take a demo for a real portal than the reverse.
    data.put(&Key::new("identity:demo", "portal-marker"), &Value::Nil, None)
}

/// Returns the first part of the name of an old key. New keys have none, so that no value is converted twice.
fn kind(key: &Key) -> Option<&str> {
    key.name().split('/').next().filter(|_| !key.slot().starts_with("identity:"))
}

/// Iterates over the old values of one [`kind`].
fn old_values(data: &Data<'_>, name: &str) -> impl Iterator<Item = Result<StoredValue>> {
    data.select(move |key| kind(key) == Some(name))
}

/// Returns whether a value is derived from others, or ends with the sessions.
fn is_obsolete(key: &Key) -> bool {
    key.slot().starts_with("directory-")
        || key.slot().starts_with("session:")
        || matches!(
            kind(key),
            Some("administrators" | "audit-index" | "demo-authenticator" | "directory-incomplete" | "gate-code")
        )
}

/// Moves the values whose contents stay as they are.
fn move_unchanged(data: &Data<'_>) -> Result<()> {
    for stored in data.select(|key| new_key(key).is_some()) {
        let stored = stored?;
        let Some(to) = new_key(&stored.key) else { continue };
        if is_user_data(&stored.key) && data.stored(&user_key(stored.key.slot()))?.is_none() {
            // It belongs to a visitor or a session.
            data.remove(&stored.key)?;
        } else {
            data.relocate(stored, &to)?;
        }
    }
    Ok(())
}

fn new_key(key: &Key) -> Option<Key> {
    Some(match kind(key)? {
        _ if is_user_data(key) => in_identity_slot(key),
        "clients" | "digest" | "hardware-token-seed" | "oidc-keys" => in_identity_slot(key),
        "client" => Key::new("identity:clients", format_args!("client/#{}", key.slot())),
        "deletions" | "last-invitation" => Key::new("identity:accounts", key.name()),
        "oidc-refusal" => {
            let client_id = key.name().split_once('/')?.1;
            Key::new("identity:applications", format_args!("application-refusal/request/{client_id}"))
        }
        "waits" => Key::new(key.slot(), "backoff"),
        _ => return None,
    })
}

/// Returns whether a value is an activity log or an attempt counter in the slot of an id. The counters of the MFA API's
/// users are in the slots of longer hashes, and stay there.
fn is_user_data(key: &Key) -> bool {
    matches!(kind(key), Some("activity" | "tries")) && id_bytes(key.slot()).is_some()
}

fn in_identity_slot(key: &Key) -> Key {
    Key::new(format_args!("identity:{}", key.slot()), key.name())
}

fn id_bytes(id: &str) -> Option<Vec<u8>> {
    BASE64URL_NOPAD.decode(id.as_bytes()).ok().filter(|bytes| bytes.len() == 16)
}

/// Returns a new id. A backup and the upgraded store get the same one, so that a restore can compare them.
fn derive_id(data: &Data<'_>, purpose: &str, name: &str) -> String {
    BASE64URL_NOPAD.encode(&data.lookup.hash(purpose, &[name.as_bytes()])[..16])
}

/// Replaces each old record of a [`kind`] with what `convert` writes. It is given the new key, to which an unreadable
/// record moves as it is.
fn convert_each(
    data: &Data<'_>,
    name: &str,
    new_key: impl Fn(&Key) -> Key,
    mut convert: impl FnMut(&StoredValue, Value, &Key) -> Result<()>,
) -> Result<()> {
    for stored in old_values(data, name) {
        let stored = stored?;
        let to = new_key(&stored.key);
        match data.read(&stored) {
            Some(value) => {
                data.remove(&stored.key)?;
                convert(&stored, value, &to)?;
            }
            None if data.stored(&to)?.is_some() => data.remove(&stored.key)?,
            None => data.relocate(stored, &to)?,
        }
    }
    Ok(())
}

/// Returns the position of a key in an ordered index.
fn position(key: &Key) -> &str {
    key.name().split_once("/#").map_or("", |(_, position)| position)
}

const EMPTY_LIST: Value = Value::Array(Vec::new());

#[cfg(test)]
mod tests;
