//! Opaque random 128-bit identifiers, encoded as unpadded base64url.

use std::fmt;
use std::str::FromStr;

use data_encoding::BASE64URL_NOPAD;
use serde::{Deserialize, Serialize};

/// Error returned when parsing an identifier fails.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("not an id")]
pub struct IdError;

macro_rules! id {
    ($(#[$doc:meta])* $name:ident) => {
        $(#[$doc])*
        #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
        #[serde(into = "String", try_from = "String")]
        pub struct $name([u8; 16]);

        impl $name {
            /// Returns the 16 bytes.
            pub const fn as_bytes(&self) -> &[u8; 16] {
                &self.0
            }
        }

        impl From<[u8; 16]> for $name {
            fn from(bytes: [u8; 16]) -> Self {
                Self(bytes)
            }
        }

        impl From<$name> for String {
            fn from(id: $name) -> Self {
                id.to_string()
            }
        }

        impl TryFrom<String> for $name {
            type Error = IdError;
            fn try_from(text: String) -> Result<Self, IdError> {
                text.parse()
            }
        }

        impl FromStr for $name {
            type Err = IdError;
            fn from_str(text: &str) -> Result<Self, IdError> {
                let bytes = BASE64URL_NOPAD.decode(text.as_bytes()).map_err(|_| IdError)?;
                Ok(Self(bytes.try_into().map_err(|_| IdError)?))
            }
        }

        impl fmt::Display for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str(BASE64URL_NOPAD.encode_mut_str(&self.0, &mut [0; 22]))
            }
        }

        impl fmt::Debug for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                write!(f, "{}({self})", stringify!($name))
            }
        }
    };
}

id! {
    /// A user id. Visitors, accounts and MFA API users share one format, so that a visitor can become an account
    /// without copying the record.
    UserId
}
id! {
    /// The hash of the id in a session's cookie. The session's record is stored under this hash, and the id itself is
    /// never stored.
    HashedSessionId
}
id! {
    /// A stable session identifier that survives session id rotation. Not a credential.
    SessionHandle
}
id! {
    /// Identifies one of a user's factors.
    FactorId
}

id! {
    /// Identifies a group of accounts.
    GroupId
}

id! {
    /// Identifies an API key. A rotation creates a key with a new id.
    ApiKeyId
}

id! {
    /// Identifies a quorum session. Everybody who knows it may contribute a share.
    QuorumId
}

id! {
    /// Identifies the drills (practice runs) of a quorum. The id is also a bearer token: whoever knows it can view,
    /// start, answer and delete those drills.
    DrillId
}

id! {
    /// Names an app password within its account. Not a credential.
    AppPasswordId
}

id! {
    /// Identifies an admin token within its account. Not a credential.
    AdminTokenId
}

id! {
    /// A per-account browser id, used to recognise the browser at the next sign-in. Not a credential.
    BrowserId
}

id! {
    /// Identifies a browser or a native program within its account. Unlike a [`BrowserId`], it stays the same from one
    /// sign-in to the next. Not a credential.
    DeviceHandle
}

id! {
    /// Identifies an OpenID Connect grant within its account. Not a credential.
    GrantId
}

impl BrowserId {
    /// Returns whether both browser ids belong to the same account, which their first four bytes indicate.
    pub fn has_same_account(&self, other: &Self) -> bool {
        self.0.first_chunk::<4>() == other.0.first_chunk::<4>()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn id_parses_only_in_canonical_form() {
        let id = UserId::from([7; 16]);
        assert_eq!(id.to_string().parse(), Ok(id));
        for bad in ["", "AA", "!!!!!!!!!!!!!!!!!!!!!!", "BwcHBwcHBwcHBwcHBwcHBw=="] {
            assert_eq!(bad.parse::<UserId>(), Err(IdError), "{bad}");
        }
    }
}
