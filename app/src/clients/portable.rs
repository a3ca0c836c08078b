//! A client and its users in a form that other systems can read and write: one JSON object a line. `docs/clients.md`
//! describes it.

use serde::{Deserialize, Serialize};

use postern_core::factor::security_key::{Bytes, PortableKey};
use postern_core::model::{ApiKey, ClientOptions, MailAddress, Secret, SubjectId};

/// The first line of an export.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PortableClient {
    pub key: ApiKey,
    pub email: MailAddress,
    /// Recognises the API secret, so that an import with another one is refused.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub verifier: Option<Bytes>,
    #[serde(default)]
    pub options: ClientOptions,
}

/// A user with confirmed factors of one kind.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum PortableUser {
    Totp(PortableTotp),
    Webauthn(PortableKeys),
}

impl PortableUser {
    pub const fn uuid(&self) -> SubjectId {
        match self {
            Self::Totp(PortableTotp { uuid, .. }) | Self::Webauthn(PortableKeys { uuid, .. }) => *uuid,
        }
    }
}

/// A user with a TOTP secret. Parameters that are missing have their defaults: SHA1, 6 digits, 30 seconds.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PortableTotp {
    pub uuid: SubjectId,
    /// The secret in base32.
    pub secret: Secret<String>,
    pub algorithm: Option<String>,
    pub digits: Option<u8>,
    /// The lifetime of a code in seconds.
    pub period: Option<u64>,
    pub label: Option<String>,
    /// The time step of the last accepted code: that code and earlier ones are not accepted again.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub last_step: Option<u64>,
}

/// A user with security keys, for WebAuthn or U2F.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PortableKeys {
    pub uuid: SubjectId,
    pub keys: Vec<PortableKey>,
}
