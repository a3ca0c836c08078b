//! Makes an invited account of each invitation whose address is free.

use anyhow::{Context as _, Result};
use data_encoding::HEXLOWER;
use postern_core::model::Timestamp;
use rmpv::Value;

use super::accounts::{address_key, name_key, put_account};
use super::{EMPTY_LIST, derive_id, old_values};
use crate::data::{Data, expiry};
use crate::value::object;
use crate::versions::v7::normalize;

const MAX_NAME_CHARS: usize = 20;

/// Names to which applications give rights, so that only an administrator may choose them.
const PRIVILEGED_NAMES: [&str; 3] = ["admin", "administrator", "root"];

pub fn convert(data: &Data<'_>) -> Result<()> {
    // The names that administrators have chosen come first, so that no derived name takes one of them.
    for has_name in [true, false] {
        for stored in old_values(data, "invitation") {
            let stored = stored?;
            let Some(invitation) = data.read(&stored) else { continue };
            if invitation["invitee"]["user_name"].is_str() == has_name {
                data.remove(&stored.key)?;
                // A record outlives its invitation, unless that was revoked. The clock, which may be wrong, has no say.
                if expiry(&stored.content).map(Timestamp::as_millis) != invitation["expires_at"].as_i64() {
                    create_account(data, &invitation)?;
                }
            }
        }
    }
    Ok(())
}

fn create_account(data: &Data<'_>, invitation: &Value) -> Result<()> {
    let invitee = &invitation["invitee"];
    let address = invitee["address"].as_str().and_then(normalize).context("an invitation has no address")?;
    if data.stored(&address_key(data, &address))?.is_some() {
        return Ok(());
    }

    // The inviter was not always recorded, so what only an administrator can give counts too.
    let is_from_administrator = invitation["was_sent_by_administrator"].as_bool() == Some(true)
        || invitee["user_name"].is_str()
        || invitee["groups"] != EMPTY_LIST;
    let user_name = choose_name(data, invitee["user_name"].as_str(), &address, is_from_administrator)?;
    let pending = object([
        ("expires_at", invitation["expires_at"].clone()),
        ("is_revoked", false.into()),
        ("is_from_administrator", is_from_administrator.into()),
        ("issuer", Value::Nil),
        ("resent_by", Value::Nil),
    ]);

    let now = data.now().as_millis();
    let factor = email_factor(derive_id(data, "invited address", &address), &invitee["address"], now)?;
    let user = object([
        ("factors", vec![factor].into()),
        ("account", account(invitee, user_name, pending, now)),
        ("subject", Value::Nil),
    ]);
    put_account(data, &derive_id(data, "invited account", &address), user)
}

/// Returns the user name that the invitee would have got at sign-up. A stranger gets one that nobody can predict.
fn choose_name(data: &Data<'_>, chosen: Option<&str>, address: &str, is_from_administrator: bool) -> Result<String> {
    let (local, domain) = address.rsplit_once('@').unwrap_or_default();
    let is_vouched_for = is_from_administrator || (data.is_own_domain(domain) && !local.contains('+'));
    let derived = (1..100).filter(|_| is_vouched_for).map(|number| derive_name(local, number));

    for name in chosen.map(str::to_owned).into_iter().chain(derived) {
        if data.stored(&name_key(data, &name))?.is_none() {
            return Ok(name);
        }
    }
    Ok(format!("user-{}", HEXLOWER.encode(&data.lookup.hash("invited name", &[address.as_bytes()])[..6])))
}

/// Returns the valid user name that is closest to the local part of an address, as in `ada`, `ada2` and `ada3`.
fn derive_name(local: &str, number: u32) -> String {
    const SEPARATORS: [char; 3] = ['.', '-', '_'];
    let text = local.split('+').next().unwrap_or_default();
    let words: Vec<_> = text.split(|c: char| !c.is_ascii_alphanumeric()).filter(|word| !word.is_empty()).collect();
    let is_valid = text.len() <= MAX_NAME_CHARS && text.split(SEPARATORS).eq(words.iter().copied());
    let suffix = if number == 1 { String::new() } else { number.to_string() };

    let mut name = if is_valid { text.to_owned() } else { words.join(".") };
    name.truncate(MAX_NAME_CHARS - suffix.len());
    let name = name.trim_end_matches(SEPARATORS);
    format!("{}{suffix}", if name.is_empty() || PRIVILEGED_NAMES.contains(&name) { "user" } else { name })
}

fn account(invitee: &Value, user_name: String, invitation: Value, now: i64) -> Value {
    let changes = object([("latest", 0.into()), ("links_valid_from", 0.into()), ("reports", EMPTY_LIST)]);
    let fields = [
        ("user_name", user_name.into()),
        ("invitation", invitation),
        ("created_at", now.into()),
        ("last_sign_in", now.into()),
        ("required_grade", "Mail".into()),
        ("has_had_second_factor", false.into()),
        ("was_offered_passkey", false.into()),
        ("sign_in_epoch", 0.into()),
        ("changes", changes),
    ];
    let copied = ["display_name", "groups", "language"].map(|name| (name, invitee[name].clone()));
    let absent = ["disabled_at", "role", "recovery_link"].map(|name| (name, Value::Nil));
    let lists = ["address_history", "app_passwords", "devices", "former_addresses", "suspended", "trusted_browsers"];
    object(fields.into_iter().chain(copied).chain(absent).chain(lists.map(|name| (name, EMPTY_LIST))))
}

/// Returns the factor of an address that has not been verified.
fn email_factor(id: String, address: &Value, now: i64) -> Result<Value> {
    let provenance = object([
        ("started_by", Value::Nil),
        ("added_by", 0.into()),
        ("authorized_by", "Mail".into()),
        ("needs_approval", false.into()),
        ("verified_user_with_email", false.into()),
    ]);
    Ok(object([
        ("id", id.into()),
        ("kind", "email".into()),
        ("name", address.clone()),
        ("added_at", now.into()),
        ("confirmed_at", now.into()),
        ("last_used_at", Value::Nil),
        ("state", rmp_serde::to_vec(&object([("address", address.clone())]))?.into()),
        ("provenance", provenance),
    ]))
}
