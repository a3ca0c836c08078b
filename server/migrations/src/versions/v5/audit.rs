//! Converts the audit log, which was 16 hash chains with one record for each event.
//!
//! The events become pending events, which the server chains after its start. The new chains vouch for whatever they
//! are given, so the old ones are verified first, and the event `store.upgraded` records the verdict.
//!
//! Writing the new chains here would break a restore: a backup and the upgraded store would get different segments,
//! and the restore would merge them.

use std::collections::BTreeMap;

use anyhow::{Context as _, Result};
use data_encoding::HEXLOWER;
use postern_core::port::{Key, StoredValue};
use rmpv::Value;
use sha2::{Digest as _, Sha256};

use super::{EMPTY_LIST, id_bytes, kind, old_values, position};
use crate::data::Data;
use crate::value::object;
use crate::versions::v7::{PENDING_EVENT, UPGRADE_ID_SUFFIX, audit_head_key, time_of_id};

/// How far an old chain has been read.
#[derive(Default)]
struct Chain {
    head: Option<Value>,
    /// The sequence number that the next entry should have.
    next: Option<u64>,
    /// The hash of the last entry, if that was readable.
    hash: Option<Value>,
}

/// What is wrong with the old log.
#[derive(Default)]
struct Findings {
    count: u64,
    first: Option<String>,
}

/// `has_accounts` says whether there must be a log.
pub fn convert(data: &Data<'_>, has_accounts: bool) -> Result<()> {
    let mut findings = Findings::default();
    let mut chains = BTreeMap::<String, Chain>::new();
    for stored in old_values(data, "audit-head") {
        let stored = stored?;
        let head = data.read(&stored);
        let next = head.as_ref().and_then(|head| head["first"].as_u64());
        chains.insert(stored.key.slot().to_owned(), Chain { head, next, hash: None });
    }
    for stored in old_values(data, "audit") {
        let stored = stored?;
        chains.entry(stored.key.slot().to_owned()).or_default().convert_entry(data, &stored, &mut findings)?;
    }
    for (name, chain) in &chains {
        chain.check_end(name, &mut findings);
    }

    let mut is_empty = chains.values().all(|chain| chain.hash.is_none());
    for stored in old_values(data, "audit-outbox") {
        let stored = stored?;
        is_empty = false;
        match data.read(&stored) {
            Some(event) => put_pending(data, &event)?,
            None => findings.add(format!("{} was modified", stored.key)),
        }
    }
    if is_empty && has_accounts && chains.is_empty() {
        findings.add("it is missing".to_owned());
    }

    data.remove_all(|key| matches!(kind(key), Some("audit" | "audit-head" | "audit-outbox")))?;
    put_pending(data, &findings.into_event(is_empty, data.now().as_millis()))?;
    let head = object([("chains", EMPTY_LIST), ("days", Value::Map(Vec::new())), ("lost_at", Value::Nil)]);
    data.put(&audit_head_key(), &head, None)
}

impl Chain {
    /// Checks that an entry continues the chain, and keeps its event if that is readable.
    fn convert_entry(&mut self, data: &Data<'_>, stored: &StoredValue, findings: &mut Findings) -> Result<()> {
        let key = &stored.key;
        let sequence = u64::from_str_radix(position(key), 16).ok();
        let expected = std::mem::replace(&mut self.next, sequence.map(|sequence| sequence.saturating_add(1)));
        let expected_hash = self.hash.take();

        let entry = data.read(stored).unwrap_or(Value::Nil);
        let (Some(previous), Some(mut event)) = (entry["previous"].as_slice(), entry["event"].as_slice()) else {
            findings.add(format!("{key} was modified"));
            return Ok(());
        };
        if expected.is_some() && expected != sequence {
            findings.add(format!("{key} follows a gap"));
        } else if expected_hash.is_some_and(|hash| hash != entry["previous"]) {
            findings.add(format!("{key} does not continue the chain"));
        }

        self.hash = Some(Sha256::new_with_prefix(previous).chain_update(event).finalize().to_vec().into());
        put_pending(data, &rmpv::decode::read_value(&mut event)?)
    }

    fn check_end(&self, name: &str, findings: &mut Findings) {
        let Some(head) = &self.head else {
            return findings.add(format!("the head of {name} is missing or was modified"));
        };
        if self.next != head["next"].as_u64() || self.hash.as_ref().is_some_and(|hash| *hash != head["hash"]) {
            findings.add(format!("{name} does not end where its head says"));
        }
    }
}

impl Findings {
    fn add(&mut self, finding: String) {
        tracing::warn!(finding, "the audit log was not intact before the upgrade");
        self.count += 1;
        self.first.get_or_insert(finding);
    }

    fn into_event(self, is_empty: bool, now: i64) -> Value {
        let verdict = match self.first {
            None if is_empty => "empty".to_owned(),
            None => "intact".to_owned(),
            Some(first) => format!("not intact (findings: {}; the first: {first:.200})", self.count),
        };
        object([
            ("id", format!("{now:012x}{UPGRADE_ID_SUFFIX}").into()),
            ("at", now.into()),
            ("action", "store.upgraded".into()),
            ("actor", object([("kind", "System".into())])),
            ("detail", format!("the earlier audit log was {verdict}").into()),
            ("count", 1.into()),
        ])
    }
}

/// Stores an event under its id, so one that was both in a chain and in the outbox is kept once.
fn put_pending(data: &Data<'_>, event: &Value) -> Result<()> {
    let (id, packed) = event["id"].as_str().zip(pack(event)).context("an audit event is malformed")?;
    let key = Key::new("identity:audit", format_args!("{PENDING_EVENT}{id}"));
    data.put(&key, &rmp_serde::to_vec(&packed)?.into(), None)
}

/// Returns an event in the new form, which has its fields by position and its ids as bytes.
fn pack(event: &Value) -> Option<Value> {
    let from_hex = |text: &Value| HEXLOWER.decode(text.as_str()?.as_bytes()).ok().map(Value::Binary);
    let from_id = |id: &Value| id.as_str().and_then(id_bytes).map(Value::Binary);
    let named = |of: &Value, name: &str| from_id(&of["id"]).map_or(Value::Nil, |id| vec![id, of[name].clone()].into());
    let actor = &event["actor"];

    Some(Value::Array(vec![
        from_hex(&event["id"])?,
        event["at"].as_i64()?.wrapping_sub(time_of_id(event["id"].as_str()?)?).into(),
        event["action"].clone(),
        actor["kind"].clone(),
        from_id(&actor["id"]).unwrap_or(Value::Nil),
        actor["name"].clone(),
        named(&actor["token"], "name"),
        false.into(), // The subject follows, even if it is the actor.
        named(&event["subject"], "user_name"),
        event["application"].clone(),
        event["factor"].clone(),
        event["level"].clone(),
        event["network"].clone(),
        from_hex(&event["request_id"]).unwrap_or(Value::Nil),
        event["address"].clone(),
        event["detail"].clone(),
        event["count"].clone(),
    ]))
}
