//! The physical layouts that today's stores cannot read.

mod first_file;
mod first_names;

use std::sync::Arc;

use postern_core::model::Timestamp;
use postern_core::port::{Store, StoreError};
use postern_core::rules::throttle::ThrottleState;
use postern_maintenance::{OpenError, STORE_VERSION, Stamp, State, version_key};
use postern_store::OpenStore;

pub use first_file::FirstFile;
pub(crate) use first_names::FirstNames;

/// Returns the store for reading, whatever names its keys have.
pub async fn readable(store: &OpenStore) -> Result<Arc<dyn Store>, OpenError> {
    Ok(FirstNames::find(store).await?.map_or_else(|| store.store(), |names| names as Arc<dyn Store>))
}

/// Returns whether a store has values of an earlier version.
pub async fn is_outdated(store: &dyn Store, now: Timestamp) -> Result<bool, StoreError> {
    let Some(record) = store.load(&version_key(), now).await? else { return Ok(false) };
    Ok(match Stamp::parse(&record.value) {
        Some(stamp) => stamp.version < STORE_VERSION || stamp.state == State::Migrated,
        // Up to version 7, the stamp of a closed store had no number.
        None => matches!(&*record.value, b"moved" | b"restoring" | b"upgrading" | b"upgrading: cleanup"),
    })
}

/// Decodes the expiry with which both layouts begin a value.
#[expect(clippy::option_option, reason = "the bytes may be too short, and the value may never expire")]
fn take_expiry(bytes: &mut &[u8]) -> Option<Option<Timestamp>> {
    let millis = i64::from_be_bytes(take(bytes)?);
    Some((millis != i64::MAX).then(|| Timestamp::from_millis(millis)))
}

fn take_throttle_state(bytes: &mut &[u8]) -> Option<ThrottleState> {
    let count = u32::from_be_bytes(take(bytes)?);
    let not_before = Timestamp::from_millis(i64::from_be_bytes(take(bytes)?));
    Some(ThrottleState { count, not_before })
}

fn take<const N: usize>(bytes: &mut &[u8]) -> Option<[u8; N]> {
    bytes.split_off(..N)?.try_into().ok()
}
