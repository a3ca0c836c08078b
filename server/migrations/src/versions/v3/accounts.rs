//! Accounts with their factors, indexes and activity. Everybody is signed out.

use anyhow::Result;
use postern_core::port::{Content, Key, StoredValue};
use rmpv::Value;

use super::{empty_list, family, named, user_names};
use crate::data::{Data, expiry};
use crate::value::{Fields as _, object};

const HOLDER: &str = "holder";

pub fn migrate(data: &Data<'_>) -> Result<()> {
    for stored in data.select(named(HOLDER)) {
        let stored = stored?;
        let Some(mut holder) = data.read(&stored) else { continue };
        // A holder without an account is a visitor, who ends with the session.
        if holder["account"].is_nil() {
            data.remove(&stored.key)?;
        } else {
            convert_holder(data, stored.key.slot(), &mut holder)?;
            data.put(&stored.key, &holder, expiry(&stored.content))?;
        }
    }

    let is_index_entry = |key: &Key| matches!(key.name(), "account-of-address" | "account-of-credential");
    data.edit(is_index_entry, |_, entry| {
        entry.set_default("is_permanent", false);
        entry.set_default("is_protected", false);
        Ok(())
    })?;
    convert_activity(data)
}

fn convert_holder(data: &Data<'_>, id: &str, holder: &mut Value) -> Result<()> {
    holder.set("sessions", empty_list());
    // Only the session that began an enrolment could finish it.
    if let Some(Value::Array(factors)) = holder.field("factors") {
        factors.retain(|factor| !factor["confirmed_at"].is_nil());
    }
    let factors = holder.items("factors");
    factors.iter_mut().try_for_each(convert_factor)?;

    let has = |kind: &str| factors.iter().any(|factor| factor["kind"].as_str() == Some(kind));
    let required_grade = if has("security-key") {
        "Key"
    } else if has("totp") || has("hotp") {
        "Code"
    } else {
        "Mail"
    };
    let latest_change = factors.iter().filter_map(|factor| factor["confirmed_at"].as_i64()).max().unwrap_or_default();
    let address = factors.iter().find_map(address_of).unwrap_or_default();

    let Some(account) = holder.field("account") else { return Ok(()) };
    if account["user_name"].is_nil() {
        account.set("user_name", user_names::claim(data, id, &address)?);
    }
    account.set_default("required_grade", required_grade);
    account.set_default("has_had_second_factor", required_grade != "Mail");
    let changes = [("latest", latest_change.into()), ("links_valid_from", 0.into()), ("reports", empty_list())];
    account.set_default("changes", object(changes));
    convert_account(account)
}

fn convert_account(account: &mut Value) -> Result<()> {
    // "This wasn't me" used to block changes to the factors for a day. Nothing corresponds to that now.
    account.take("frozen_until");
    account.take("report_epoch");
    account.set("trusted_browsers", empty_list());
    if account["language"].is_nil() {
        account.set("language", "en");
    }
    for name in ["display_name", "disabled_at", "role", "recovery_link"] {
        account.set_default(name, Value::Nil);
    }
    for name in ["hardware_tokens", "suspended", "groups", "former_addresses", "app_passwords"] {
        account.set_default(name, empty_list());
    }
    account.set_default("was_offered_passkey", false);
    account.set_default("sign_in_epoch", 0);

    let mut history = Vec::new();
    for former in account.items("former_addresses") {
        former.set_default("replaced_by", former["replaced_at"].clone());
        former.set_default("authorized_by", "Mail");
        history.extend(address_of(&former["record"]).map(Value::from));
        former.field("record").map(convert_factor).transpose()?;
    }
    account.set_default("address_history", history);

    account.items("app_passwords").iter_mut().for_each(convert_app_password);
    account.items("suspended").iter_mut().try_for_each(convert_factor)
}

fn convert_app_password(password: &mut Value) {
    let level = password.take("level");
    let levels = password.items("hosts").iter().map(|host| (host.clone(), level.clone())).collect();
    password.take("hosts");
    password.set_default("levels", Value::Map(levels));
    password.set_default("opened", empty_list());
}

fn convert_factor(factor: &mut Value) -> Result<()> {
    let mut state = state_of(factor);
    // Changes are numbered by their time in milliseconds. Any key that verified its user could sign in by itself.
    let provenance = object([
        ("started_by", Value::Nil),
        ("added_by", factor["confirmed_at"].as_i64().unwrap_or_default().into()),
        ("authorized_by", "Mail".into()),
        ("needs_approval", false.into()),
        ("verified_user_with_email", state["verified"].as_bool().unwrap_or_default().into()),
    ]);
    factor.set_default("provenance", provenance);

    match factor["kind"].as_str() {
        Some("hotp") if state.is_map() => state.rename("threshold", "look_ahead"),
        Some("recovery") if state.is_map() => {
            state.rename("made_at", "created_at");
            // New codes that a session was shown but did not save.
            state.set("next", Value::Nil);
            for entry in state.items("entries") {
                entry.rename("lead", "prefix");
            }
        }
        _ => return Ok(()),
    }
    let mut bytes = Vec::new();
    rmpv::encode::write_value(&mut bytes, &state)?;
    factor.set("state", bytes);
    Ok(())
}

/// Decodes the state of a factor, which is nil if it is unreadable.
fn state_of(factor: &Value) -> Value {
    rmpv::decode::read_value(&mut factor["state"].as_slice().unwrap_or_default()).unwrap_or(Value::Nil)
}

/// Returns the address of an email factor.
fn address_of(factor: &Value) -> Option<String> {
    state_of(factor)["address"].as_str().map(str::to_owned)
}

fn convert_activity(data: &Data<'_>) -> Result<()> {
    for stored in data.select(|key| family(key) == "activity") {
        let StoredValue { key, mut content } = stored?;
        let Content::Log(entries, _) = &mut content else { continue };
        // `Unfrozen` said that an owner lifted the block after "This wasn't me". Later versions have no such event.
        entries.retain(|entry| data.open(&key, entry).is_none_or(|event| event["what"].as_str() != Some("Unfrozen")));
        if entries.is_empty() || data.stored(&Key::new(key.slot(), HOLDER))?.is_none() {
            data.remove(&key)?;
        } else {
            data.insert(&key, &content)?;
        }
    }
    data.edit(
        |key| family(key) == "activity",
        |_, event| {
            event.rename("what", "kind");
            let source = match event.take("network") {
                network if network.as_str() == Some("an operator of the portal") => "Operator".into(),
                network => object([("Network", network)]),
            };
            event.set_default("source", source);
            Ok(())
        },
    )
}
