//! Lists the records that decide who gets in. If Redis loses a confirmed change to one of them, the portal closes. The
//! loss of anything else, such as audit events or the time of a job's last run, is only reported.

use postern_core::port::Key;
use postern_identity::accounts::tables::{GRANT_INDEX, USER};

/// The kinds of identity data that hold accounts, their credentials and applications. `client` is an MFA API key.
const IDENTITY_KINDS: [&str; 8] =
    [USER, GRANT_INDEX, "oidc-grant", "oidc-keys", "hardware-token", "application", "group", "client"];

/// The kinds of record that hold the credentials of the MFA API's users.
const MFA_API_KINDS: [&str; 2] = ["totp", "keys"];

/// Returns whether losing a change to this record can make a used code or revoked access work again.
pub(crate) fn decides_access(key: &Key) -> bool {
    let kind = key.name().split_once('/').map_or(key.name(), |(kind, _)| kind);
    if key.is_identity_data() { IDENTITY_KINDS.contains(&kind) } else { MFA_API_KINDS.contains(&kind) }
}
