//! Compares the audit logs in two copies of a store, to find changes that the first copy has and the second lacks.

use std::collections::BTreeMap;

use postern_core::engine::records;
use postern_core::port::{Content, Key, StoredValue};
use postern_core::seal::Sealer;

use super::chain::{Class, Head, Segment};
use super::event::{Action, AuditEvent};
use super::packed::PackedEvent;
use super::tables;

/// The events that are in one audit log but not in another. Add the stored values of the first log, and then subtract
/// those of the second. Unreadable values are ignored.
#[derive(Default)]
pub struct AuditDifference(BTreeMap<String, AuditEvent>);

impl AuditDifference {
    /// The maximum number of events that are compared. Beyond this, the oldest are left out.
    pub const CAPACITY: usize = 10_000;

    /// Adds the events in a stored value of the first copy, if `filter` accepts them.
    pub fn add(&mut self, value: &StoredValue, sealer: &Sealer, filter: fn(&AuditEvent) -> bool) {
        let Content::Record(record, _) = &value.content else { return };
        for event in events_in(&value.key, &record.value, sealer).into_iter().filter(filter) {
            self.0.insert(event.id.clone(), event);
            if self.0.len() > Self::CAPACITY {
                self.0.pop_first();
            }
        }
    }

    /// Removes the events that are in a stored value of the second copy. If the value is the log's head, this removes
    /// the events that the second copy has dropped on purpose.
    pub fn subtract(&mut self, value: &StoredValue, sealer: &Sealer) {
        let Content::Record(record, _) = &value.content else { return };
        for event in events_in(&value.key, &record.value, sealer) {
            self.0.remove(&event.id);
        }

        if value.key == *tables::head()
            && let Ok(head) = records::open::<Head>(sealer, &value.key, &record.value)
        {
            for chain in head.chains.iter().filter(|chain| chain.start.sequence > 0) {
                self.0.retain(|id, event| Class::of(event) != chain.class || *id > chain.start.last_id);
            }
        }
    }

    /// Returns the remaining events, oldest first.
    pub fn events(&self) -> impl ExactSizeIterator<Item = &AuditEvent> {
        self.0.values()
    }
}

impl AuditEvent {
    /// Decrypts a stored record if it is a pending audit event, and returns `None` for any other record. An event is
    /// pending from the commit that writes it until it is moved into a chain.
    fn from_pending(key: &Key, ciphertext: &[u8], sealer: &Sealer) -> Option<Self> {
        let (_, id) = key.index_position()?;
        if *key != *tables::pending(id) {
            return None;
        }
        records::open::<PackedEvent>(sealer, key, ciphertext).ok()?.unpack()
    }

    /// Returns whether this is a change that somebody would have to repeat if it were lost, such as a revocation.
    pub fn is_lasting_change(&self) -> bool {
        match self.action {
            Action::CommandRun if matches!(self.detail.as_deref(), Some("backup" | "accept-loss")) => false,
            Action::SignInFailed | Action::HeldEmailsRead => false,
            action if action.category() == "audit" => false,
            action => action.category() == "api_key" || matches!(Class::of(self), Class::Changes | Class::SelfService),
        }
    }
}

fn events_in(key: &Key, ciphertext: &[u8], sealer: &Sealer) -> Vec<AuditEvent> {
    if tables::parse_segment(key).is_some()
        && let Ok(segment) = records::open::<Segment>(sealer, key, ciphertext)
    {
        return segment.events.iter().filter_map(PackedEvent::unpack).collect();
    }
    Vec::from_iter(AuditEvent::from_pending(key, ciphertext, sealer))
}
