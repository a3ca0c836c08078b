//! The store keys of version 0.1.0, and what becomes of each.

use postern_core::engine::RecordKey;
use postern_core::model::UserId;
use postern_core::port::{IndexRange, Key, Order, PORTAL_SLOT};

use crate::audit::AuditEvent;
use crate::{applications, users};

/// The name of an API client's log of users with a long back-off.
const BACKOFF: &str = "backoff";

const OWNER: &str = "upgrade";
const OLD_EVENTS: &str = "old-audit-events";

/// What a value of version 0.1.0 is, as far as the conversion cares.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Kind {
    /// An account or a visitor.
    User,
    /// An activity log or an attempt counter of a user, or an attempt counter of a session.
    UserData,
    Address,
    Credential,
    UserName,
    Invitation,
    HardwareToken,
    Application,
    /// The OpenID Connect grants of an account.
    Grants,
    /// The ids of deleted accounts, which are not encrypted.
    Deletions,
    AuditHead,
    AuditEntry,
    /// An audit event that was not chained yet.
    AuditOutbox,
    /// An encrypted value that keeps its contents, and gets this key.
    Moved(Key),
    /// Is derived from other values, or ends with the sessions.
    Obsolete,
}

/// Returns `None` for a key that the current version has too.
pub(super) fn kind_of(key: &Key) -> Option<Kind> {
    let slot = key.slot();
    Some(match key.name().split('/').next()? {
        _ if is_converted(key) => return None,
        _ if slot.starts_with("directory-") || slot.starts_with("session:") => Kind::Obsolete,
        "holder" => Kind::User,
        "activity" | "tries" if owner(key).is_some() => Kind::UserData,
        "account-of-address" => Kind::Address,
        "account-of-credential" => Kind::Credential,
        "account-of-name" => Kind::UserName,
        "invitation" => Kind::Invitation,
        "hardware-token" => Kind::HardwareToken,
        "oidc-grants" => Kind::Grants,
        "deletions" if slot == PORTAL_SLOT => Kind::Deletions,
        "audit-head" => Kind::AuditHead,
        "audit" => Kind::AuditEntry,
        "audit-outbox" => Kind::AuditOutbox,
        "oidc-application" => Kind::Application,
        "oidc-refusal" => Kind::Moved(applications::tables::refused_requests(key.name().split_once('/')?.1).untyped()),
        "clients" | "digest" | "hardware-token-seed" | "oidc-keys" => Kind::Moved(in_identity_slot(key)),
        "client" => Kind::Moved(Key::ordered(Key::identity_slot("clients"), "client", slot)),
        "waits" => Kind::Moved(Key::new(slot, BACKOFF)),
        "last-invitation" => Kind::Moved(users::tables::last_invitation().untyped()),
        "administrators" | "audit-index" | "demo-authenticator" | "directory-incomplete" | "gate-code" => {
            Kind::Obsolete
        }
        _ => return None,
    })
}

/// Returns whether a key is one that the conversion writes. Version 0.1.0 has none of them, so its values stay intact
/// until all new ones are written.
pub(super) fn is_converted(key: &Key) -> bool {
    key.identity_owner().is_some() || key.name() == BACKOFF
}

/// Returns the key of the same name in the identity slot of the same owner.
pub(super) fn in_identity_slot(key: &Key) -> Key {
    Key::new(Key::identity_slot(key.slot()), key.name())
}

/// Returns the user to whom a value belongs.
pub(super) fn owner(key: &Key) -> Option<UserId> {
    key.slot().parse().ok()
}

/// A batch of events of the old audit log, until they are chained. Positions order the batches by time.
pub(super) fn old_events(position: &str) -> RecordKey<Vec<AuditEvent>> {
    RecordKey::ordered(Key::identity_slot(OWNER), OLD_EVENTS, position)
}

/// The first of those batches.
pub(super) fn oldest_events() -> IndexRange {
    let index = OLD_EVENTS.to_owned();
    IndexRange { slot: Key::identity_slot(OWNER), index, order: Order::Ascending, after: None, limit: 1 }
}

/// The associated data of a queued email.
pub(super) fn email_job() -> Key {
    Key::new("letters", "letter")
}

/// The associated data of the job that sends a digest.
pub(super) fn digest_job() -> Key {
    Key::new("letters", "digest")
}

/// The associated data of a queued email about a restore.
pub(super) fn restore_notice_job() -> Key {
    Key::new("letters", "restore-notice")
}

/// The associated data of a queued back-channel logout.
pub(super) fn logout_job() -> Key {
    Key::new("oidc", "oidc-logout")
}

/// The digest that a job names, after its conversion.
pub(super) fn converted_digest(slot: &str, period_end_millis: i64) -> Key {
    Key::new(Key::identity_slot(slot), format_args!("digest/{period_end_millis}"))
}
