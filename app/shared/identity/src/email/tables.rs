//! The store keys of emails and their rate limits.

#![expect(clippy::disallowed_methods, reason = "defines store keys")]

use postern_core::engine::{KIB, RecordKey};
use postern_core::model::{
    ApiKeyId, BrowserId, Email, EmailAddress, EventKind, Network, SessionHandle, SubjectId, Timestamp, User,
};
use postern_core::port::{IndexRange, Key, Order};
use postern_core::seal::LookupKey;

use super::delivery::ServiceDelivery;
use super::held_email::HeldEmail;
use super::job::EmailJob;
use super::notification::Digest;
use super::report_ticket::ReportTicket;

const SLOT: &str = "emails";

/// The associated data for encrypting a queued email job. Nothing is stored under this key.
pub(crate) fn job() -> RecordKey<EmailJob> {
    RecordKey::new(SLOT, "email", 32 * KIB)
}

/// The associated data for encrypting a "This wasn't me" link. It must not change, because links that were sent stay
/// in people's mailboxes.
pub(super) fn report_ticket() -> RecordKey<ReportTicket> {
    RecordKey::new("letters", "this-was-not-me", KIB)
}

/// The account record with this key, which a queued job refers to.
pub(super) const fn account(key: Key) -> RecordKey<User> {
    RecordKey::of(key, User::MAX_BYTES)
}

/// The log of the emails that a session of the demo has requested.
pub(super) fn outbox(session: SessionHandle) -> RecordKey<Email> {
    RecordKey::new(session, "outbox", 32 * KIB)
}

/// The log of the demo's emails that no session has requested.
pub(super) fn shared_outbox() -> RecordKey<Email> {
    RecordKey::new(SLOT, "outbox", 32 * KIB)
}

/// The emails that are held for an address, oldest first.
pub(super) fn held_emails(lookup: &LookupKey, to: &EmailAddress) -> IndexRange {
    let slot = Key::unbacked_slot(recipient(lookup, to));
    IndexRange { slot, index: "held-emails".to_owned(), order: Order::Ascending, after: None, limit: 100 }
}

/// One of the [`held_emails`]. The key includes a keyed hash of the text, so that two emails from the same millisecond
/// get different keys.
pub(super) fn held_email(lookup: &LookupKey, email: &Email) -> RecordKey<HeldEmail> {
    let position = format!("{:015}-{}", email.created_at.as_millis(), lookup.name("held email", email.text.expose()));
    RecordKey::of(held_emails(lookup, &email.to).key(&position), 32 * KIB)
}

/// The notifications to an address that are sent as one email at `period_end`.
///
/// A digest that will be held has another key, which is never backed up. A held digest is never sent, so once a mail
/// server is connected, new notifications must start a digest of their own.
pub(super) fn digest(lookup: &LookupKey, to: &EmailAddress, period_end: Timestamp, is_held: bool) -> RecordKey<Digest> {
    let owner = recipient(lookup, to);
    let slot = if is_held { Key::unbacked_slot(owner) } else { Key::identity_slot(owner) };
    RecordKey::new(slot, format_args!("digest/{}", period_end.as_millis()), 64 * KIB)
}

/// The counter that tracks an address's current digest period. The period ends when the counter's window does.
pub(super) fn digest_period(lookup: &LookupKey, to: &EmailAddress) -> Key {
    Key::new(recipient(lookup, to), "digests")
}

/// The rate limit counter for notifications of one kind to an address.
pub(super) fn notifications(lookup: &LookupKey, to: &EmailAddress, kind: EventKind) -> Key {
    Key::new(recipient(lookup, to), format_args!("news/{kind}"))
}

/// The rate limit counter for all emails that were requested for a mailbox.
pub(super) fn sends_to_address(lookup: &LookupKey, to: &EmailAddress) -> Key {
    Key::new(lookup.name("address", &to.without_subaddress()), "sends")
}

/// The rate limit counter for emails that one network has requested for a mailbox.
pub(super) fn sends_from_network(lookup: &LookupKey, to: &EmailAddress, network: Network) -> Key {
    Key::new(lookup.name("address and network", &format!("{} {network}", to.without_subaddress())), "sends")
}

/// The rate limit counter for emails that one known browser has requested for a mailbox.
pub(super) fn sends_from_device(lookup: &LookupKey, to: &EmailAddress, device: BrowserId) -> Key {
    Key::new(lookup.name("address and device", &format!("{} {device}", to.without_subaddress())), "sends")
}

/// The rate limit counter for a service's email codes to a mailbox. It counts only requests from browsers that the
/// service already knows.
pub(super) fn sends_from_known_browsers(lookup: &LookupKey, to: &EmailAddress) -> Key {
    Key::new(lookup.name("address and known browsers", &to.without_subaddress()), "sends")
}

/// The counter that enforces a minimum pause between two emails. It covers the same emails as the hourly counter
/// `sends`.
pub(super) fn resends(sends: &Key) -> Key {
    Key::new(sends.slot(), "resends")
}

/// The delivery status of the last email that a service has requested with this uuid. `scope` is the email scope of the
/// service's API key.
pub fn service_delivery(lookup: &LookupKey, scope: ApiKeyId, uuid: &SubjectId) -> RecordKey<ServiceDelivery> {
    RecordKey::new(lookup.name("service delivery", &format!("{scope} {uuid}")), "delivery", KIB)
}

/// Returns the key of a service's own copy of one of the portal's counters.
pub(crate) fn for_service(counter: &Key, service: ApiKeyId) -> Key {
    Key::new(counter.slot(), format_args!("{}/{service}", counter.name()))
}

/// The rate limit counter for invitations and reminders to a mailbox.
pub(super) fn invitation_sends(lookup: &LookupKey, to: &EmailAddress) -> Key {
    Key::new(lookup.name("address", &to.without_subaddress()), "mass-emails")
}

/// When the mail server last accepted an email.
pub(super) fn last_sent() -> RecordKey<Timestamp> {
    RecordKey::new(SLOT, "email-sent", KIB)
}

/// The global rate limit counter for emails with codes and API keys that people have requested from the portal.
pub(super) fn all_sends() -> Key {
    Key::new(SLOT, "sends")
}

/// The global rate limit counter for bulk emails that were delivered.
pub(super) fn all_bulk_sends() -> Key {
    Key::new(SLOT, "bulk-sends")
}

/// The rate limit counter that all services share, for codes that they have sent to new browsers.
pub(super) fn all_service_sends() -> Key {
    Key::new(SLOT, "service-sends")
}

/// The global rate limit counter for the extra code requests of networks that are over their ordinary limit. These
/// codes are sent only to addresses that have an account or an invitation.
pub(super) fn all_known_address_sends() -> Key {
    Key::new(SLOT, "known-address-sends")
}

fn recipient(lookup: &LookupKey, to: &EmailAddress) -> String {
    lookup.name("address", &to.normalized())
}
