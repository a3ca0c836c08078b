//! The store keys of visitors and accounts. They are identity data, so that one commit can change any of them.

#![expect(clippy::disallowed_methods, reason = "defines store keys")]

use std::time::Duration;

use data_encoding::BASE64URL_NOPAD;
use postern_core::engine::{self, KIB, RecordKey};
use postern_core::model::{ActivityCategory, Event, FactorKind, Network, Timestamp, User, UserId, UserName};
use postern_core::port::{Key, PORTAL_SLOT};
use postern_core::seal::LookupKey;

use super::records::{
    AddressEntry, CredentialEntry, EmailRecord, FollowUp, GrantIndex, InvitationTicket, RecoveryTicket, SetupLink,
};
use crate::people::tables::DERIVED;

/// The name of user records.
pub const USER: &str = "user";

/// The name of the records of [`grant_index`].
pub const GRANT_INDEX: &str = "grant-index";

/// The retention and the capacity of the log of [`deletions`].
pub const DELETIONS_LIMITS: (Duration, usize) = (Duration::from_hours(400 * 24), 10_000);

/// Returns the slot of everything that is deleted with a user.
pub fn slot(id: UserId) -> String {
    Key::identity_slot(id)
}

/// Returns the user to whom a value belongs.
pub fn owner(key: &Key) -> Option<UserId> {
    key.identity_owner()?.parse().ok()
}

/// Returns the user to whom a slot belongs.
pub fn owner_of_slot(slot: &str) -> Option<UserId> {
    owner(&Key::new(slot, USER))
}

/// A visitor or an account.
pub fn user(id: UserId) -> RecordKey<User> {
    RecordKey::new(slot(id), USER, User::MAX_BYTES)
}

/// The list of an account's OpenID Connect grants. The follow-up of the account's deletion removes it.
pub fn grant_index(id: UserId) -> RecordKey<GrantIndex> {
    // Room for 300 grants, each of its own device, and the client ids of all applications.
    RecordKey::new(slot(id), GRANT_INDEX, 256 * KIB)
}

/// The last email to an account.
pub(super) fn last_email(id: UserId) -> RecordKey<EmailRecord> {
    // Room for an address, and a mail server's reply of 300 characters.
    RecordKey::new(slot(id), "last-email", 2 * KIB)
}

/// The attempt counter of a kind of factor.
pub fn attempts(id: UserId, kind: &FactorKind) -> Key {
    engine::attempts_key(&user(id), kind)
}

/// One category of a user's activity log.
pub fn activity(id: UserId, category: ActivityCategory) -> RecordKey<Event> {
    RecordKey::new(slot(id), category.name(), KIB)
}

/// The window of an account's renewals of its recovery codes.
pub fn recovery_renewals(id: UserId) -> Key {
    Key::new(id, "recovery-renewals")
}

/// The window of the access codes that new browsers in a network have entered for an account.
pub fn access_code_attempts(lookup: &LookupKey, id: UserId, network: Network) -> Key {
    Key::new(lookup.name("account and network", &format!("{id} {network}")), "access-codes")
}

/// The window of the access codes that an account's returning browsers in a network have entered.
pub fn returning_browser_access_code_attempts(lookup: &LookupKey, id: UserId, network: Network) -> Key {
    Key::new(lookup.name("account and network", &format!("{id} {network}")), "known-browser-access-codes")
}

/// The account of a normalised address.
pub fn address(lookup: &LookupKey, normalized: &str) -> RecordKey<AddressEntry> {
    RecordKey::new(Key::identity_slot(lookup.name("account", normalized)), "account-of-address", KIB)
}

/// The account of a credential ID (WebAuthn Level 3 §7.1, step 26).
pub fn credential(lookup: &LookupKey, id: &[u8]) -> RecordKey<CredentialEntry> {
    RecordKey::new(
        Key::identity_slot(lookup.name("credential", &BASE64URL_NOPAD.encode(id))),
        "account-of-credential",
        KIB,
    )
}

/// The account that has or had a user name.
pub fn user_name(lookup: &LookupKey, name: &UserName) -> RecordKey<UserId> {
    RecordKey::new(Key::identity_slot(lookup.name("user name", name.as_str())), "account-of-name", KIB)
}

/// The account to which the directory gives a login name. It is derived, so that no restore revives a dropped name.
pub fn login_name(lookup: &LookupKey, name: &str) -> RecordKey<UserId> {
    let hash = lookup.name("login name", name);
    RecordKey::new(Key::identity_slot(DERIVED), format_args!("account-of-login-name/{hash}"), KIB)
}

/// The log of the ids of deleted accounts, which stops a restore from reviving them.
pub fn deletions() -> Key {
    Key::new(Key::identity_slot("accounts"), "deletions")
}

/// Exists while the store is known to have lost all accounts.
pub fn emptied_marker() -> Key {
    Key::new(PORTAL_SLOT, "data-loss/emptied")
}

/// When the newest invitation expires.
pub fn last_invitation() -> RecordKey<Timestamp> {
    RecordKey::new(Key::identity_slot("accounts"), "last-invitation", KIB)
}

/// Since when `require_second_factor` has been set. Backups have it, so that a restore opens no enrolment window.
pub fn second_factor_required_since() -> RecordKey<Timestamp> {
    RecordKey::new(Key::identity_slot("accounts"), "second-factor-required", KIB)
}

/// Since when `accounts.delete_unused_after` has been set. A restore begins that period again, because it loses when
/// accounts were used.
pub fn deleting_unused_since() -> RecordKey<Timestamp> {
    RecordKey::new(Key::identity_slot(DERIVED), "unused-began", KIB)
}

/// The ids of the enabled administrators.
pub fn administrators() -> RecordKey<Vec<UserId>> {
    RecordKey::new(Key::identity_slot(DERIVED), "administrators", 64 * KIB)
}

/// The latest set-up link. It is kept with the derived records, so that no restore revives it.
pub fn setup_link() -> RecordKey<SetupLink> {
    RecordKey::new(Key::identity_slot(DERIVED), "setup-link", KIB)
}

/// The associated data of the link in an invitation.
pub fn invitation_ticket() -> RecordKey<InvitationTicket> {
    RecordKey::new("links", "invitation-link", KIB)
}

/// The associated data of a recovery link.
pub fn recovery_ticket() -> RecordKey<RecoveryTicket> {
    RecordKey::new("links", "recovery-link", KIB)
}

/// The associated data of a queued follow-up.
pub fn follow_up() -> RecordKey<FollowUp> {
    RecordKey::new("jobs", "follow-up", 4 * KIB)
}
