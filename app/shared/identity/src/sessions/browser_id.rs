//! Creates and checks the browser ids in the device cookie, by which an account recognises a browser that has signed in
//! before.
//!
//! An id has 16 bytes. The first four are a keyed hash of the account's id, so that the server can find and replace
//! that account's previous id in the cookie, without the cookie revealing the account. The next four tie the id to its
//! device, four are random, and the last four are a MAC of the first twelve.

use postern_core::model::{BrowserId, DeviceHandle, UserId};
use postern_core::seal::LookupKey;

/// Turns random bytes into an id for a browser that signs in to `account` as `device`.
pub(super) fn issue(lookup: &LookupKey, account: UserId, device: DeviceHandle, mut bytes: [u8; 16]) -> BrowserId {
    bytes[BrowserId::DEVICE_PART].copy_from_slice(&device.as_bytes()[BrowserId::DEVICE_PART]);
    bytes[..4].copy_from_slice(&lookup.hash("device", &[account.as_bytes()])[..4]);
    let mac = mac_of(lookup, &bytes);
    bytes[12..].copy_from_slice(&mac.to_be_bytes());
    BrowserId::from(bytes)
}

/// Returns the hash of the account's id that is embedded in a browser id. Returns `None` if this portal did not issue
/// the browser id.
///
/// This does not call the store, so it cannot tell whether the account still knows the browser. Use the result only to
/// choose a rate limit.
pub(super) fn account_hash(lookup: &LookupKey, device: BrowserId) -> Option<u32> {
    let bytes = device.as_bytes();
    let account = u32::from_be_bytes(*bytes.first_chunk()?);
    let mac = u32::from_be_bytes(*bytes.last_chunk()?);
    (mac == mac_of(lookup, bytes)).then_some(account)
}

fn mac_of(lookup: &LookupKey, id: &[u8; 16]) -> u32 {
    let hash = lookup.hash("device mac", &[&id[..12]]);
    u32::from_be_bytes(std::array::from_fn(|index| hash[index]))
}
