//! Converts the audit log, which was 16 hash chains with a record for each event.
//!
//! The new chains would vouch for whatever they are given, so the old ones are verified first, and the result is an
//! event too. The events then wait in batches until the store can be opened, and [`import_old_events`] chains them.

use std::collections::BTreeMap;

use postern_core::engine::InternalError;
use postern_core::model::Timestamp;
use postern_core::port::{Expect, StoredValue};
use serde::Deserialize;
use serde_bytes::ByteBuf;
use sha2::{Digest as _, Sha256};

use super::output::Output;
use super::tables;
use crate::audit::{Action, Actor, AuditEvent, AuditLog};
use crate::backend::Backend;

/// The number of events in one record of [`tables::old_events`].
const BATCH: usize = 100;

/// How many findings are reported.
const MAX_FINDINGS: usize = 100;

#[derive(Deserialize)]
struct OldHead {
    /// The sequence number of the oldest entry that was kept.
    first: u64,
    /// The sequence number of the next entry.
    next: u64,
    /// The hash of the newest entry.
    #[serde(with = "serde_bytes")]
    hash: [u8; 32],
}

#[derive(Deserialize)]
struct OldEntry {
    /// The hash of the previous entry.
    #[serde(with = "serde_bytes")]
    previous: [u8; 32],
    /// An [`AuditEvent`] as MessagePack.
    event: ByteBuf,
}

/// The records of the old log.
pub(super) struct OldLog {
    pub heads: Vec<StoredValue>,
    /// Ordered by key, and so by chain and sequence number.
    pub entries: Vec<StoredValue>,
    pub outbox: Vec<StoredValue>,
}

/// What was read of the old log.
#[derive(Default)]
struct Reading {
    /// By id, which orders them by time. An event can be both in a chain and in the outbox.
    events: BTreeMap<String, AuditEvent>,
    findings: Vec<String>,
}

impl OldLog {
    /// Verifies the log, and writes its readable events with one that has the result. `has_accounts` says whether there
    /// must be a log.
    pub fn convert(self, output: &mut Output<'_>, has_accounts: bool) -> Result<(), InternalError> {
        let mut chains = BTreeMap::<&str, (Option<OldHead>, Vec<&StoredValue>)>::new();
        for head in &self.heads {
            chains.entry(head.key.slot()).or_default().0 = output.open(head);
        }
        for entry in &self.entries {
            chains.entry(entry.key.slot()).or_default().1.push(entry);
        }
        let mut reading = Reading::default();
        if has_accounts && chains.is_empty() && self.outbox.is_empty() {
            reading.findings.push("it is missing".to_owned());
        }
        for (chain, (head, entries)) in chains {
            reading.read_chain(output, chain, head.as_ref(), &entries);
        }
        for value in &self.outbox {
            match output.open(value) {
                Some(event) => reading.add(event),
                None => reading.findings.push(format!("{} was modified", value.key)),
            }
        }
        reading.add(upgrade_event(&reading.findings, output.as_of));
        let findings = reading.findings.iter().take(MAX_FINDINGS);
        output.problems.extend(findings.map(|finding| format!("the audit log was not intact: {finding}")));
        let events: Vec<AuditEvent> = reading.events.into_values().collect();
        for (number, batch) in events.chunks(BATCH).enumerate() {
            output.put(&tables::old_events(&format!("{number:08x}")), &batch, None)?;
        }
        Ok(())
    }
}

impl Reading {
    fn add(&mut self, event: AuditEvent) {
        self.events.insert(event.id.clone(), event);
    }

    fn read_chain(&mut self, output: &Output<'_>, chain: &str, head: Option<&OldHead>, entries: &[&StoredValue]) {
        let mut expected = head.map(|head| head.first);
        let mut previous_hash: Option<[u8; 32]> = None;
        for value in entries {
            let sequence = value.key.index_position().and_then(|(_, position)| u64::from_str_radix(position, 16).ok());
            let entry = output.open::<OldEntry>(value);
            let event = entry.as_ref().and_then(|entry| rmp_serde::from_slice::<AuditEvent>(&entry.event).ok());
            let finding = match &entry {
                _ if event.is_none() => Some("was modified"),
                _ if expected.is_some() && expected != sequence => Some("follows a gap"),
                Some(entry) if previous_hash.is_some_and(|hash| hash != entry.previous) => {
                    Some("does not continue the chain")
                }
                _ => None,
            };
            self.findings.extend(finding.map(|finding| format!("{} {finding}", value.key)));
            expected = sequence.map(|sequence| sequence.saturating_add(1));
            previous_hash = entry.as_ref().map(hash);
            if let Some(event) = event {
                self.add(event);
            }
        }
        match head {
            None => self.findings.push(format!("the head of {chain} is missing or was modified")),
            Some(head) if expected != Some(head.next) || previous_hash.is_some_and(|hash| hash != head.hash) => {
                self.findings.push(format!("{chain} does not end where its head says"));
            }
            Some(_) => {}
        }
    }
}

fn hash(entry: &OldEntry) -> [u8; 32] {
    Sha256::new_with_prefix(entry.previous).chain_update(&entry.event).finalize().into()
}

/// Returns the event that says where the earlier ones come from, and whether they can be trusted.
fn upgrade_event(findings: &[String], at: Timestamp) -> AuditEvent {
    let verdict = match findings.first() {
        None => "intact".to_owned(),
        Some(first) => format!("not intact (findings: {}; the first: {first:.200})", findings.len()),
    };
    AuditEvent {
        id: format!("{:012x}{:020}", at.as_millis(), 0),
        at,
        action: Action::StoreUpgraded,
        actor: Actor::SYSTEM,
        subject: None,
        application: None,
        application_id: None,
        factor: None,
        level: None,
        network: None,
        request_id: None,
        address: None,
        detail: Some(format!("from 0.1.0, whose audit log was {verdict}")),
        count: 1,
    }
}

/// Chains the events that a conversion has left, if there are any. Call it before newer events are recorded. It can be
/// repeated after an interruption.
///
/// # Errors
///
/// Fails if the store is unavailable or a batch is unreadable.
pub async fn import_old_events(backend: &Backend, audit: &AuditLog) -> Result<(), InternalError> {
    while let Some((position, record)) = backend.store.range(&tables::oldest_events(), backend.now()).await?.pop() {
        let key = tables::old_events(&position);
        let events: Vec<AuditEvent> = backend.records.open(&key, &record.value)?;
        // The upgrade's own event is new, so a serving process must log it.
        let (new, old) = events.into_iter().partition(|event| event.action == Action::StoreUpgraded);
        audit.import(old).await?;
        audit.record_all(new).await?;
        backend.store.delete(&key, Expect::Anything, backend.now()).await?;
    }
    Ok(())
}
