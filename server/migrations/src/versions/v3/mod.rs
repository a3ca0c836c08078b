//! Store versions 1 and 3, from before the first release, become what 0.1.0 stored.
//!
//! Versions 2 and 3 opened older stores without rewriting them, and builds changed records without raising the version.
//! One store can therefore mix the forms of versions 1 to 4, so fields are renamed only where they are present and added
//! only where they are missing.
//!
//! The users of the MFA API are encrypted with secrets that Postern does not keep, and stay as they are.

mod accounts;
mod first_forms;
#[cfg(test)]
mod tests;
mod user_names;

use anyhow::Result;
use postern_core::port::Key;
use rmpv::Value;

use crate::data::{Data, record};
use crate::value::{Fields as _, object};

/// The first parts of the names of short-lived records: sessions and what belongs to them, ceremonies with passkeys,
/// and notifications that were held back because several like them had just been sent.
const SHORT_LIVED: &[&str] = &[
    "authentication",
    "demo-authenticator",
    "digest",
    "gate-code",
    "log-filter",
    "mail-code",
    "note",
    "outbox",
    "outcome",
    "phone",
    "record",
    "registration",
    "rotated",
    "sign-in",
    "submission",
    "submitter",
    "u2f-authentication",
    "u2f-registration",
    "vault-opened",
];

pub fn migrate(data: &Data<'_>) -> Result<()> {
    first_forms::migrate(data)?;
    data.remove_all(|key| SHORT_LIVED.contains(&family(key)))?;
    remove_invitations(data)?;
    accounts::migrate(data)?;

    data.edit(named("client"), |_, api_key| {
        convert_api_key(api_key);
        Ok(())
    })?;
    data.edit(named("vault"), |_, vault| {
        rename(vault, &[("opened_at", "last_used_at"), ("weight", "usage")]);
        Ok(())
    })?;
    convert_quorums(data)?;
    convert_emails(data)?;
    replace_canary(data)?;
    start_audit_log(data)
}

/// Returns the part of a key's name before the first slash.
fn family(key: &Key) -> &str {
    key.name().split('/').next().unwrap_or_default()
}

fn named(name: &str) -> impl Fn(&Key) -> bool {
    move |key| key.name() == name
}

fn rename(value: &mut Value, names: &[(&str, &str)]) {
    for (from, to) in names {
        value.rename(from, to);
    }
}

const fn empty_list() -> Value {
    Value::Array(Vec::new())
}

/// An invitation lasted a week, and held only a keyed hash of its address. Later versions need the address itself.
fn remove_invitations(data: &Data<'_>) -> Result<()> {
    let count = data.select(named("invitation")).count();
    if count > 0 {
        tracing::warn!(count, "invitations from before 0.1.0 cannot be kept; invite those people again");
    }
    data.remove_all(named("invitation"))
}

fn convert_api_key(api_key: &mut Value) {
    api_key.rename("asked_at", "requested_at");
    api_key.set_default("is_suspended", false);
    api_key.set_default("incoming", Value::Nil);
    api_key.set_default("options", object([("refuses_with_401", false.into()), ("enrolment_hours", 24.into())]));
    if let Some(activation) = api_key.field("activated") {
        activation.set_default("unsaved", empty_list());
    }
    if let Some(rotation) = api_key.field("rotated") {
        rename(rotation, &[("begun_at", "started_at"), ("done_at", "finished_at")]);
        rotation.set_default("target", Value::Nil);
        if let Some(target) = rotation.field("target") {
            target.rename("given_up", "is_aborted");
        }
    }
}

fn convert_quorums(data: &Data<'_>) -> Result<()> {
    data.edit(named("quorum"), |_, session| {
        convert_quorum_session(session);
        Ok(())
    })?;
    data.edit(named("quorum-drill"), |_, drill| {
        drill.rename("began_at", "started_at");
        Ok(())
    })?;
    data.edit(named("quorum-retired"), |_, retired| {
        if retired.is_map() {
            *retired = retired.take("by");
        }
        Ok(())
    })
}

/// A session is kept although it ends within a week, because it may hold the only copy of a group's new shares.
fn convert_quorum_session(session: &mut Value) {
    rename(session, &[("tek", "public_key"), ("why", "reason"), ("ends_at", "expires_at")]);
    rename(session, &[("joined", "shares"), ("fruitless", "search_failed")]);
    session.set_default("redeal", Value::Nil);
    session.set_default("forged", empty_list());
    session.set_default("search_failed", false);
    // These are only explanations of why shares did not count.
    session.set("dropped", empty_list());

    for share in session.items("shares") {
        share.rename("proved", "verified");
        share.set_default("verified", false);
        share.set_default("fingerprint", vec![0_u8; 16]);
        share.set_default("network", "");
    }
    if let Some(redeal) = session.field("redeal") {
        redeal.rename("dealt", "new_shares");
        if let Some(new_shares) = redeal.field("new_shares") {
            new_shares.rename("files", "shares");
        }
    }
}

/// Converts the queued emails, and drops the only other kind of job, which sent the notifications that were held back.
fn convert_emails(data: &Data<'_>) -> Result<()> {
    let key = Key::new("letters", "letter");
    data.edit_jobs(|job| {
        let Some(mut email) = data.open(&key, &job.value) else { return Ok(false) };
        rename(&mut email, &[("written_at", "created_at"), ("ends", "expires_at"), ("asked_by", "requested_by")]);
        job.value = data.seal(&key, &email)?;
        Ok(true)
    })
}

/// The canary, a known text that proves the master key, used to be another text.
fn replace_canary(data: &Data<'_>) -> Result<()> {
    let key = Key::new("postern", "canary");
    data.insert(&key, &record(data.encrypt(&key, b"postern canary"), None))
}

/// Writes the head of an empty audit log. Accounts without any log would look as if somebody had deleted it.
fn start_audit_log(data: &Data<'_>) -> Result<()> {
    let head = object([("first", 0.into()), ("next", 0.into()), ("hash", vec![0_u8; 32].into()), ("days", object([]))]);
    data.put(&Key::new("audit-0", "audit-head"), &head, None)
}
