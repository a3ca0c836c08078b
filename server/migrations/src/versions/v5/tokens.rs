//! Converts the inventory of hardware tokens. Assigning a token took several writes. If the inventory and an account
//! disagree because that was interrupted, the token is taken back.

use anyhow::Result;
use postern_core::port::Key;
use rmpv::Value;

use super::{EMPTY_LIST, convert_each, position};
use crate::data::Data;
use crate::value::Fields as _;
use crate::versions::v7::user_key;

const SLOT: &str = "identity:hardware-tokens";

/// The stored names of the levels 1 to 3.
const LEVELS: [&str; 3] = ["Mail", "Code", "Key"];

pub fn token_key(serial: &str) -> Key {
    Key::new(SLOT, format_args!("hardware-token/#{serial}"))
}

pub fn convert_inventory(data: &Data<'_>) -> Result<()> {
    let new_key = |key: &Key| token_key(position(key));
    convert_each(data, "hardware-token", new_key, |_, mut record, key| {
        record.rename("holder", "user");
        record.take("previous_holder");
        data.put(key, &record, None)
    })
}

/// Removes the tokens from an account that the inventory no longer assigns to it.
pub fn take_back_withdrawn(data: &Data<'_>, id: &str, user: &mut Value) -> Result<()> {
    let mut kept = Vec::new();
    for mut token in user["account"]["hardware_tokens"].as_array().cloned().unwrap_or_default() {
        let key = token_key(token["serial"].as_str().unwrap_or_default());
        if let Some(mut record) = data.get(&key)?.filter(|record| record["user"].as_str() != Some(id)) {
            keep_later_state(&mut record, &token);
            data.put(&key, &record, None)?;
            revoke_factor(user, &token["factor"]);
        } else {
            token.take("is_withdrawn");
            kept.push(token);
        }
    }

    if let Some(account) = user.field("account") {
        account.set("hardware_tokens", kept);
    }
    Ok(())
}

/// Frees the tokens that the inventory assigns to an account that does not have them.
pub fn release_unassigned(data: &Data<'_>) -> Result<()> {
    data.edit(
        |key| key.slot() == SLOT,
        |_, record| {
            let Some(id) = record["user"].as_str() else { return Ok(()) };
            if let Some(stored) = data.stored(&user_key(id))? {
                let Some(user) = data.read(&stored) else { return Ok(()) };
                let mut tokens = user["account"]["hardware_tokens"].as_array().into_iter().flatten();
                if tokens.any(|token| token["serial"] == record["serial"]) {
                    return Ok(());
                }
            } else {
                // An account that has expired may have used the token.
                record.set("was_used", true);
            }
            record.set("user", Value::Nil);
            Ok(())
        },
    )
}

/// Copies the state of an account's token to its record in the inventory, so that used codes stay used.
fn keep_later_state(record: &mut Value, token: &Value) {
    let used = token["last_state"].as_slice().and_then(|mut bytes| rmpv::decode::read_value(&mut bytes).ok());
    let Some(used) = used else { return };
    record.set("was_used", true);

    for (kind, progress) in [("Totp", "last_step"), ("Hotp", "counter")] {
        if let Some(state) = record.field("state").and_then(|state| state.field(kind))
            && state[progress].as_u64() <= used[progress].as_u64()
        {
            state.clone_from(&used);
        }
    }
}

/// Removes a factor with the trust that rests on it. The account goes on requiring the same level.
fn revoke_factor(user: &mut Value, id: &Value) {
    let level_before = highest_level(user);
    let was_usable = remove_factor(user, "factors", id);
    let level = highest_level(user);
    let Some(account) = user.field("account") else { return };
    if !was_usable && !remove_factor(account, "suspended", id) {
        return;
    }

    let required = &account["required_strength"];
    if LEVELS[..level_before].iter().any(|name| required.as_str() == Some(name)) {
        account.set("required_strength", LEVELS[level_before - 1]);
    }
    account.set("has_had_second_factor", true);
    account.set("trusted_browsers", EMPTY_LIST);
    for password in account.items("app_passwords") {
        let Some(Value::Map(levels)) = password.field("levels") else { continue };
        for (_, granted) in levels.iter_mut().filter(|(_, granted)| granted.as_u64() > Some(level as u64)) {
            *granted = level.into();
        }
    }
}

/// Returns whether the list had the factor.
fn remove_factor(owner: &mut Value, list: &str, id: &Value) -> bool {
    let Some(Value::Array(factors)) = owner.field(list) else { return false };
    factors.extract_if(.., |factor| factor["id"] == *id).count() > 0
}

fn highest_level(user: &Value) -> usize {
    let confirmed = user["factors"].as_array().into_iter().flatten().filter(|factor| !factor["confirmed_at"].is_nil());
    let levels = confirmed.map(|factor| match factor["kind"].as_str() {
        Some("email" | "recovery") => 1,
        Some("security-key") if factor["provenance"]["needs_approval"].as_bool() != Some(true) => 3,
        _ => 2,
    });
    levels.max().unwrap_or(1)
}
