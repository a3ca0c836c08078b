//! The changes to accounts that depend on what the account holds.

use anyhow::Result;
use rmpv::Value;

use crate::data::{Data, expiry};
use crate::value::{Fields as _, object};

/// The name in the key of a visitor or an account.
pub const USER: &str = "user";

/// Makes accounts stay until they are deleted. 0.1.0 let the store expire the unused ones.
pub fn remove_expiry(data: &Data<'_>) -> Result<()> {
    for stored in data.select(|key| key.name() == USER) {
        let stored = stored?;
        if expiry(&stored.content).is_some_and(|expires_at| data.now() < expires_at)
            && let Some(user) = data.read(&stored).filter(|user| !user["account"].is_nil())
        {
            data.put(&stored.key, &user, None)?;
        }
    }
    Ok(())
}

/// Fills in what 0.1.0 and 0.2.0 did not record, from the closest thing that they did. The account must already have
/// its field `organisation`.
pub fn estimate_missing_fields(user: &mut Value) {
    let address = address_of(user);
    let Some(account) = user.field("account") else { return };
    if account["last_active_at"].is_nil() {
        let last_sign_in = account["last_sign_in"].clone();
        account.set("last_active_at", last_sign_in);
    }

    let (created_at, last_active_at) = (account["created_at"].clone(), account["last_active_at"].clone());
    let Some(organisation) = account.field("organisation") else { return };

    // Such a token counts as used, so that its owner is still warned before it expires.
    let tokens = organisation.field("role").map_or_default(|role| role.items("tokens"));
    for token in tokens.iter_mut().filter(|token| token["created_at"].is_nil()) {
        token.set("created_at", created_at.clone());
        if token["last_used_at"].is_nil() {
            token.set("last_used_at", last_active_at.clone());
        }
    }

    let groups = organisation["groups"].clone();
    let Some(Value::Array(passwords)) = organisation.field("app_passwords") else { return };
    // An app password cannot work without an address, and must not make the whole account unreadable.
    passwords.retain(|password| address.is_some() || !password["created_by"].is_nil());
    let Some(address) = address else { return };
    for password in passwords.iter_mut().filter(|password| password["created_by"].is_nil()) {
        password.set("created_by", object([("address", address.as_str().into()), ("groups", groups.clone())]));
    }
}

fn address_of(user: &Value) -> Option<String> {
    let factor = user["factors"].as_array()?.iter().find(|factor| factor["kind"].as_str() == Some("email"))?;
    let state = rmpv::decode::read_value(&mut factor["state"].as_slice()?).ok()?;
    state["address"].as_str().map(str::to_owned)
}
