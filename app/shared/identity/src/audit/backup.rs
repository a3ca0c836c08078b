//! Keeps the audit log consistent when a restore merges a backup into a newer store, so that no chain has a gap and no
//! event appears twice.

use postern_core::engine::records;
use postern_core::port::{Content, Entropy, Key, StoredValue};
use postern_core::seal::Sealer;

use super::chain::{Head, SAMPLE_CHAIN, Segment};
use super::tables;

/// Decides whether a restore copies an audit record that is in the backup but not in the newer store. `newer_head` is
/// the head of the newer store's log.
///
/// The restore copies a lost head, and segments that the newer store has lost, but not segments that it dropped on
/// purpose. It never copies pending events, because the newer store either still has them or has chained them.
pub fn is_taken_from_backup(key: &Key, newer_head: Option<&Content>, sealer: &Sealer) -> bool {
    let segment = tables::parse_segment(key);
    let Some(head) = newer_head.and_then(|content| open::<Head>(sealer, &tables::head(), content)) else {
        return segment.is_some() || *key == *tables::head();
    };

    // Never copy the demo's sample history, because the newer store may have replaced it with a different one.
    segment.is_some_and(|(name, first_id)| {
        name != SAMPLE_CHAIN && head.chain(name).is_some_and(|chain| first_id > chain.start.last_id.as_str())
    })
}

/// Updates the audit log's head from a backup (`content`), so that its chains also include the segments that a newer
/// store has. `newer` holds the values of that store.
pub fn update_head(content: &mut Content, newer: &[StoredValue], sealer: &Sealer, entropy: &dyn Entropy) {
    let Some(mut head) = open::<Head>(sealer, &tables::head(), content) else { return };
    for value in newer.iter().filter(|value| tables::parse_segment(&value.key).is_some()) {
        if let Some(segment) = open::<Segment>(sealer, &value.key, &value.content) {
            head.include(segment);
        }
    }

    if let (Content::Record(record, _), Ok(sealed)) = (content, records::seal(sealer, &tables::head(), &head, entropy))
    {
        record.value = sealed;
    }
}

fn open<T: serde::de::DeserializeOwned>(sealer: &Sealer, key: &Key, content: &Content) -> Option<T> {
    let Content::Record(record, _) = content else { return None };
    records::open(sealer, key, &record.value).ok()
}
