//! The store keys of visitors and accounts.
//!
//! The accounts and their indexes are in the store's identity slots (a *slot* is a group of keys), so that a single
//! commit can change any combination of them.

#![expect(clippy::disallowed_methods, reason = "defines store keys")]

use std::time::Duration;

use data_encoding::BASE64URL_NOPAD;
use postern_core::engine::{self, KIB, RecordKey};
use postern_core::model::{
    ActivityCategory, Event, FactorKind, Network, SessionHandle, Timestamp, User, UserId, UserName,
};
use postern_core::port::Key;
use postern_core::rules::settling::ClockReading;
use postern_core::seal::LookupKey;

use super::records::{
    AddressEntry, CredentialEntry, EmailRecord, FollowUp, GrantIndex, InvitationTicket, RecoveryTicket, SetupLink,
    WaitingNotices,
};
use super::session_ending::SessionEnding;
use crate::people::tables::DERIVED;
use crate::unused::UnusedPeriod;

/// The name that is used in the store key of every user record. The user's ID is in the key's slot.
pub const USER: &str = "user";

/// The name in the store key of every [`grant_index`] record.
pub const GRANT_INDEX: &str = "grant-index";

/// How long the log of [`deletions`] is kept, and how many entries it holds at most.
pub const DELETIONS_LIMITS: (Duration, usize) = (Duration::from_hours(400 * 24), 10_000);

/// Returns the slot (the group of store keys) that holds everything that is deleted together with a user.
pub fn slot(id: UserId) -> String {
    Key::identity_slot(id)
}

/// Returns the user to whom a store key belongs.
pub fn owner(key: &Key) -> Option<UserId> {
    key.identity_owner()?.parse().ok()
}

/// Returns the user to whom a slot belongs.
pub fn owner_of_slot(slot: &str) -> Option<UserId> {
    owner(&Key::new(slot, USER))
}

/// The record of a visitor or an account.
pub fn user(id: UserId) -> RecordKey<User> {
    RecordKey::new(slot(id), USER, User::MAX_BYTES)
}

/// The list of an account's OpenID Connect grants. When the account is deleted, a background job removes this record.
pub fn grant_index(id: UserId) -> RecordKey<GrantIndex> {
    // The size limit leaves room for 300 grants, each on a different device, and the client ids of all applications.
    RecordKey::new(slot(id), GRANT_INDEX, 256 * KIB)
}

/// The delivery status of the last email to an account.
pub(super) fn last_email(id: UserId) -> RecordKey<EmailRecord> {
    // The size limit leaves room for an address and for 300 characters of a mail server's reply.
    RecordKey::new(slot(id), "last-email", 2 * KIB)
}

/// Why a session was ended. It is written in the same commit as the account, and kept until the session would have
/// timed out.
pub(crate) fn session_ending(session: SessionHandle) -> RecordKey<SessionEnding> {
    RecordKey::new(Key::unbacked_slot(session), "ending", KIB)
}

/// The counter of a user's attempts with one kind of factor.
pub fn attempts(id: UserId, kind: &FactorKind) -> Key {
    engine::attempts_key(&user(id), kind)
}

/// One category of a user's activity log.
pub fn activity(id: UserId, category: ActivityCategory) -> RecordKey<Event> {
    RecordKey::new(slot(id), category.name(), KIB)
}

/// The rate limit on how often an account generates new recovery codes.
pub fn recovery_renewals(id: UserId) -> Key {
    Key::new(id, "recovery-renewals")
}

/// The key of the rate limit on temporary access codes that are entered in a browser that is new to the account. Each
/// combination of an account and a network has its own counter.
pub fn access_code_attempts(lookup: &LookupKey, id: UserId, network: Network) -> Key {
    Key::new(lookup.name("account and network", &format!("{id} {network}")), "access-codes")
}

/// The key of the rate limit on temporary access codes that are entered in a browser that the account already knows.
/// Each combination of an account and a network has its own counter.
pub fn returning_browser_access_code_attempts(lookup: &LookupKey, id: UserId, network: Network) -> Key {
    Key::new(lookup.name("account and network", &format!("{id} {network}")), "known-browser-access-codes")
}

/// The index entry that maps a normalised address to its account.
pub fn address(lookup: &LookupKey, normalized: &str) -> RecordKey<AddressEntry> {
    RecordKey::new(Key::identity_slot(lookup.name("account", normalized)), "account-of-address", KIB)
}

/// The index entry that maps a passkey's credential ID to its account (WebAuthn Level 3 §7.1, step 26).
pub fn credential(lookup: &LookupKey, id: &[u8]) -> RecordKey<CredentialEntry> {
    RecordKey::new(
        Key::identity_slot(lookup.name("credential", &BASE64URL_NOPAD.encode(id))),
        "account-of-credential",
        KIB,
    )
}

/// The index entry that maps a user name to the account that has or had it.
pub fn user_name(lookup: &LookupKey, name: &UserName) -> RecordKey<UserId> {
    RecordKey::new(Key::identity_slot(lookup.name("user name", name.as_str())), "account-of-name", KIB)
}

/// The index entry that maps a login name from the directory to its account. It is a derived record, which a restore
/// rebuilds instead of copying, so that a restore cannot bring back a name that an account has lost.
pub fn login_name(lookup: &LookupKey, name: &str) -> RecordKey<UserId> {
    let hash = lookup.name("login name", name);
    RecordKey::new(Key::identity_slot(DERIVED), format_args!("account-of-login-name/{hash}"), KIB)
}

/// The log of the ids of deleted accounts, which stops a restore from reviving them.
pub fn deletions() -> Key {
    Key::new(Key::identity_slot("accounts"), "deletions")
}

/// The time at which the newest invitation expires.
pub fn last_invitation() -> RecordKey<Timestamp> {
    RecordKey::new(Key::identity_slot("accounts"), "last-invitation", KIB)
}

/// The time at which `require_second_factor` was turned on. Backups include this record, so that a restore does not
/// look like a new requirement and open an enrolment window.
pub fn second_factor_required_since() -> RecordKey<Timestamp> {
    RecordKey::new(Key::identity_slot("accounts"), "second-factor-required", KIB)
}

/// The time at which `accounts.delete_unused_after` was turned on or shortened. A restore resets this time, because a
/// backup does not know which accounts were used after it was made.
pub fn deleting_unused_since() -> RecordKey<UnusedPeriod> {
    RecordKey::new(Key::identity_slot(DERIVED), "unused-began", KIB)
}

/// The first reading of the clock since it last jumped ahead of the settled time.
pub fn clock_reading() -> RecordKey<ClockReading> {
    RecordKey::new(Key::identity_slot(DERIVED), "clock-reading", KIB)
}

/// The departures that the administrators have yet to be told of.
pub(super) fn departure_notices() -> RecordKey<WaitingNotices> {
    RecordKey::new(Key::identity_slot(DERIVED), "departure-notices", 64 * KIB)
}

/// The time at which the administrators were told that an account's access ends at `ends_at`.
pub fn end_date_announced(id: UserId, ends_at: Timestamp) -> RecordKey<Timestamp> {
    RecordKey::new(Key::identity_slot(DERIVED), format_args!("end-date-announced/{id}/{}", ends_at.as_millis()), KIB)
}

/// The ids of the enabled administrators.
pub fn administrators() -> RecordKey<Vec<UserId>> {
    RecordKey::new(Key::identity_slot(DERIVED), "administrators", 64 * KIB)
}

/// The latest set-up link. It is stored among the derived records, which a restore does not copy, so that a restore
/// cannot make an old link work again.
pub fn setup_link() -> RecordKey<SetupLink> {
    RecordKey::new(Key::identity_slot(DERIVED), "setup-link", KIB)
}

/// The associated data for encrypting the link in an invitation. Nothing is stored under this key.
pub fn invitation_ticket() -> RecordKey<InvitationTicket> {
    RecordKey::new("links", "invitation-link", KIB)
}

/// The associated data for encrypting a recovery link. Nothing is stored under this key.
pub fn recovery_ticket() -> RecordKey<RecoveryTicket> {
    RecordKey::new("links", "recovery-link", KIB)
}

/// The associated data for encrypting a queued follow-up job. Nothing is stored under this key.
pub fn follow_up() -> RecordKey<FollowUp> {
    RecordKey::new("jobs", "follow-up", 4 * KIB)
}
