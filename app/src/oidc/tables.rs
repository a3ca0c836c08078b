//! The store keys of the provider. They are identity data, so that a change is committed together with its audit event
//! and its back-channel logouts.

use postern_core::engine::RecordKey;
use postern_core::model::{Secret, Timestamp, UserId, secret};
use postern_core::port::{IndexRange, Key, Order};
use serde::{Deserialize, Serialize};

use super::application::Application;
use super::grant::Grant;
use crate::users;

/// The name of the records of [`grants`].
pub(super) const GRANTS: &str = "oidc-grants";

const APPLICATIONS: &str = "oidc-application";

/// One signing key for each algorithm, as PKCS#8.
#[derive(Clone, Serialize, Deserialize)]
pub(super) struct StoredKeys {
    pub id: String,
    pub signs_from: Timestamp,
    #[serde(with = "secret::bytes")]
    pub rsa: Secret<Vec<u8>>,
    #[serde(with = "secret::bytes")]
    pub ecdsa: Secret<Vec<u8>>,
}

/// A queued back-channel logout.
#[derive(Serialize, Deserialize)]
pub(super) struct LogoutJob {
    pub client_id: String,
    pub account: UserId,
    pub sid: String,
}

/// A refused request or a failed back-channel logout, as operators see it.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct RefusedRequest {
    pub at: Timestamp,
    /// OAuth's error code.
    pub error: String,
    pub description: String,
    /// The value that was refused, such as a redirect URI. Anybody may have sent it.
    pub value: Option<String>,
}

fn slot() -> String {
    Key::identity_slot("oidc")
}

/// An application that was registered in the store.
pub(crate) fn application(client_id: &str) -> RecordKey<Application> {
    RecordKey::ordered(slot(), APPLICATIONS, client_id)
}

/// The first `limit` of those applications, by client id.
pub(super) fn applications(limit: usize) -> IndexRange {
    IndexRange { slot: slot(), index: APPLICATIONS.to_owned(), order: Order::Ascending, after: None, limit }
}

/// The log of an application's last refusals.
pub(super) fn refusals(client_id: &str) -> RecordKey<RefusedRequest> {
    RecordKey::new(slot(), format_args!("oidc-refusal/{client_id}"))
}

/// The past, current and future signing keys, oldest first.
pub(super) fn signing_keys() -> RecordKey<Vec<StoredKeys>> {
    RecordKey::new(slot(), "oidc-keys")
}

/// The associated data of a queued back-channel logout.
pub(super) fn logout_job() -> RecordKey<LogoutJob> {
    RecordKey::new(slot(), "oidc-logout")
}

/// All grants of an account.
pub(super) fn grants(id: UserId) -> RecordKey<Vec<Grant>> {
    RecordKey::new(users::tables::slot(id), GRANTS)
}

/// Returns the account whose [`grants`] are in `slot`.
pub(super) fn owner_of_grants(slot: &str) -> Option<UserId> {
    Key::new(slot, GRANTS).identity_owner()?.parse().ok()
}
