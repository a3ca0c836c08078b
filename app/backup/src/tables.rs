//! The store keys of the TLS certificate that is obtained by ACME (RFC 8555), and of the markers that keep
//! demos and real portals apart.

use postern_core::engine::{KIB, RecordKey};
use postern_core::model::{Secret, Timestamp};
use postern_core::port::{Key, PORTAL_SLOT};
use postern_core::rules::settling::Settling;
use serde::{Deserialize, Serialize};

const SLOT: &str = "certificates";

/// A TLS certificate issued through ACME.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct IssuedCertificate {
    pub host: String,
    /// The ACME directory URL.
    pub directory: String,
    /// The certificate and its chain, as PEM.
    pub chain: String,
    /// The PEM-encoded private key.
    pub key: Secret<String>,
}

/// The portal's account at a certificate authority.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AcmeAccount {
    /// The ACME directory URL.
    pub directory: String,
    /// The credentials, as serialised by the ACME client.
    pub credentials: Secret<String>,
}

/// The settled time, as an instance has last saved it.
pub(super) fn clock() -> RecordKey<Settling> {
    RecordKey::new(PORTAL_SLOT, "clock", KIB)
}

/// The number of the latest backup.
pub(super) fn backup_number() -> RecordKey<u64> {
    RecordKey::new(PORTAL_SLOT, "backup-number", KIB)
}

/// The most recently issued certificate.
pub(super) fn certificate() -> RecordKey<IssuedCertificate> {
    RecordKey::new(SLOT, "certificate", 64 * KIB)
}

/// The account at the certificate authority.
pub(super) fn authority_account() -> RecordKey<AcmeAccount> {
    RecordKey::new(SLOT, "certificate-authority", 8 * KIB)
}

/// When the lease for ordering a certificate was taken. The record expires with the lease.
pub(super) fn order_lease() -> RecordKey<Timestamp> {
    RecordKey::new(SLOT, "certificate-order", KIB)
}

/// The key authorization for an HTTP-01 token.
pub(super) fn challenge(token: &str) -> RecordKey<String> {
    RecordKey::new(SLOT, format_args!("certificate-challenge/{token}"), KIB)
}

/// Exists if the store has held the sample company or served a shared demo. As identity data, it survives the
/// restore of an older backup together with the accounts.
pub(super) fn demo_marker() -> RecordKey<()> {
    RecordKey::new(Key::identity_slot("demo"), "demo-marker", KIB)
}

/// Exists if a portal other than the demo has opened the store.
pub(super) fn portal_marker() -> RecordKey<()> {
    RecordKey::new(Key::identity_slot("demo"), "portal-marker", KIB)
}
