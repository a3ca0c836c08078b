//! The signature algorithms that an application can choose (RFC 7518 §3.1).

use serde::{Deserialize, Serialize};
use strum::{EnumIter, IntoEnumIterator as _, IntoStaticStr};

/// The algorithm with which an application's tokens are signed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, IntoStaticStr, EnumIter)]
#[strum(serialize_all = "UPPERCASE")]
pub enum Algorithm {
    /// RSASSA-PKCS1-v1_5 with SHA-256 (RFC 7518 §3.3), which every provider must support (OpenID Connect Core §15.1).
    #[default]
    Rs256,
    /// ECDSA with P-256 and SHA-256 (RFC 7518 §3.4).
    Es256,
}

impl Algorithm {
    /// Returns the value of the `alg` header, such as `RS256` (RFC 7515 §4.1.1).
    pub fn name(self) -> &'static str {
        self.into()
    }

    pub(super) fn from_name(name: &str) -> Option<Self> {
        Self::iter().find(|algorithm| algorithm.name().eq_ignore_ascii_case(name))
    }
}
