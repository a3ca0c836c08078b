//! Says what the loss of each kind of record would cost. Whatever is not listed here is bookkeeping.

use postern_core::engine::EMAIL_CODE_PREFIX;
use postern_core::port::{Class, Key};
use postern_identity::accounts::tables::{GRANT_INDEX, USER};

use super::master_keys;

/// The kinds of identity data that hold accounts, their credentials and applications. `client` is an MFA API key.
const IDENTITY_KINDS: [&str; 9] = [
    USER,
    GRANT_INDEX,
    "oidc-grant",
    "oidc-keys",
    "hardware-token",
    "application",
    "application-icon",
    "group",
    "client",
];

/// Returns the class of a change to the record at `key`.
pub fn class_of(key: &Key, is_deleted: bool) -> Option<Class> {
    let kind = master_keys::kind(key.name());
    match (key.is_identity_data(), kind) {
        (true, _) if IDENTITY_KINDS.contains(&kind) => Some(Class::Access),
        // The credentials of the MFA API's users.
        (false, "totp" | "keys") => Some(Class::Access),
        (_, "vault") => Some(Class::Vault),
        (_, "quorum" | "quorum-drill" | "quorum-set" | "quorum-claim" | "quorum-retired") => Some(Class::Quorum),
        _ if is_deleted && (kind == "gate-code" || key.name().starts_with(EMAIL_CODE_PREFIX)) => Some(Class::Code),
        _ => None,
    }
}
