//! App passwords: credentials for non-browser clients of applications behind forward auth.

use std::collections::BTreeMap;
use std::str::FromStr;

use data_encoding::BASE64URL_NOPAD;
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};
use subtle::ConstantTimeEq as _;

use crate::model::{
    AppPasswordId, EmailAddress, GroupId, IdError, OpenedApplications, Secret, Timestamp, UserId, secret,
};

/// An account's address and groups, which forward auth rules use to decide whether to admit it.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Membership {
    /// The email address, which rules match in full or by its domain.
    pub address: EmailAddress,
    /// The ids of the account's groups.
    pub groups: Vec<GroupId>,
}

/// A stored app password.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct AppPassword {
    /// The app password's id, unique within the account.
    pub id: AppPasswordId,
    /// The SHA-256 of the secret. A slow hash is unnecessary, because nobody can guess 128 random bits.
    #[serde(with = "secret::bytes")]
    digest: Secret<Vec<u8>>,
    /// The user-chosen label.
    pub name: String,
    /// The access level (1 to 3) granted per host pattern, e.g. `wiki.example.org` or `*.example.org`.
    pub levels: BTreeMap<String, u8>,
    /// For each host, the id of the application that used the host when the password was created. A host from the rules
    /// file has the number of its registration instead, or no entry if that is 0.
    pub applications: BTreeMap<String, String>,
    /// The owner's address and groups at the time when the password was created. For a wildcard host, the password
    /// opens only the applications that would have admitted the owner at that time.
    pub created_by: Membership,
    /// The creation time.
    pub created_at: Timestamp,
    /// The expiry time, or `None` if the password never expires.
    pub expires_at: Option<Timestamp>,
    /// Whether the owner has been emailed that the app password expires soon.
    pub is_expiry_announced: bool,
    /// The most recent use, if any.
    pub last_use: Option<LastUse>,
    /// The applications that the password has recently opened, each paired with the day, so that only the first access
    /// of each day is audited.
    pub opened: OpenedApplications,
}

/// The last use of an app password.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LastUse {
    /// The time of use, with one-minute precision.
    pub at: Timestamp,
    /// The client's IP address or prefix, formatted for display.
    pub network: String,
}

impl AppPassword {
    /// Creates an app password with no allowed hosts and no expiry.
    pub fn new(value: &AppPasswordValue, name: String, created_by: Membership, now: Timestamp) -> Self {
        let digest = Secret::new(value.digest().to_vec());
        Self {
            id: value.id,
            digest,
            name,
            levels: BTreeMap::new(),
            applications: BTreeMap::new(),
            created_by,
            created_at: now,
            expires_at: None,
            is_expiry_announced: false,
            last_use: None,
            opened: OpenedApplications::default(),
        }
    }

    /// Returns whether `value` is this app password. Compares the secret in constant time.
    pub fn matches(&self, value: &AppPasswordValue) -> bool {
        self.id == value.id && self.digest.expose().as_slice().ct_eq(&value.digest()).into()
    }

    /// Returns whether the password is valid at `now`. A future creation time indicates clock skew and is rejected, as
    /// it would extend the lifetime.
    pub fn is_live(&self, now: Timestamp) -> bool {
        !self.created_at.is_ahead_of(now) && !now.has_reached(self.expires_at)
    }
}

/// The plaintext app password sent by a client. It embeds the account id, so verification takes a single store read.
#[derive(Clone, Debug)]
pub struct AppPasswordValue {
    /// The account id.
    pub user: UserId,
    /// The app password id.
    pub id: AppPasswordId,
    secret: Secret<[u8; 16]>,
}

impl AppPasswordValue {
    /// The token prefix, which lets secret scanners detect leaked app passwords.
    pub const PREFIX: &str = "postern_";

    /// Creates an app password token from its parts.
    pub const fn new(user: UserId, id: AppPasswordId, secret: [u8; 16]) -> Self {
        Self { user, id, secret: Secret::new(secret) }
    }

    /// Returns the prefix and 64 characters of base64url.
    pub fn to_text(&self) -> Secret<String> {
        let bytes = Secret::new([*self.user.as_bytes(), *self.id.as_bytes(), *self.secret.expose()].concat());
        Secret::new(format!("{}{}", Self::PREFIX, BASE64URL_NOPAD.encode(bytes.expose())))
    }

    pub(super) fn digest(&self) -> [u8; 32] {
        Sha256::digest(self.secret.expose()).into()
    }
}

impl FromStr for AppPasswordValue {
    type Err = IdError;

    fn from_str(text: &str) -> Result<Self, IdError> {
        let encoded = text.strip_prefix(Self::PREFIX).ok_or(IdError)?;
        let bytes = Secret::new(BASE64URL_NOPAD.decode(encoded.as_bytes()).map_err(|_| IdError)?);
        let ([user, id, secret], []) = bytes.expose().as_chunks::<16>() else { return Err(IdError) };
        Ok(Self::new(UserId::from(*user), AppPasswordId::from(*id), *secret))
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;

    fn value(secret: u8) -> AppPasswordValue {
        AppPasswordValue::new(UserId::from([1; 16]), AppPasswordId::from([2; 16]), [secret; 16])
    }

    fn calendar_password(now: Timestamp) -> AppPassword {
        let owner = Membership { address: "ada@example.org".parse().expect("an address"), groups: Vec::new() };
        AppPassword::new(&value(3), "Calendar".to_owned(), owner, now)
    }

    #[test]
    fn app_password_parses_only_in_canonical_form() {
        let text = value(3).to_text().expose().clone();
        assert_eq!(text.len(), 72);
        let decoded: AppPasswordValue = text.parse().expect("a value");
        assert_eq!((decoded.user, decoded.id, decoded.secret), (value(3).user, value(3).id, value(3).secret));
        for bad in ["", "postern_", &text[8..], &text[..71], &format!("{text}AAAA"), &text.to_uppercase()] {
            assert!(bad.parse::<AppPasswordValue>().is_err(), "{bad}");
        }
    }

    #[test]
    fn secret_is_verified_without_being_stored() {
        let now = Timestamp::from_secs(1_000);
        let password = calendar_password(now);

        assert!(password.matches(&value(3)) && !password.matches(&value(4)));

        let other = AppPasswordValue { id: AppPasswordId::from([9; 16]), ..value(3) };
        assert!(!password.matches(&other));

        let stored = rmp_serde::to_vec_named(&password).expect("a record");
        assert!(!stored.windows(16).any(|bytes| bytes == [3; 16]));
        let decoded: AppPassword = rmp_serde::from_slice(&stored).expect("a record");
        assert!(decoded.matches(&value(3)));
    }

    #[test]
    fn expired_or_future_dated_password_is_invalid() {
        let now = Timestamp::from_secs(1_000);
        let non_expiring = calendar_password(now);

        assert!(
            non_expiring.is_live(now + Duration::from_hours(24 * 3_650))
                && !non_expiring.is_live(now - Duration::from_mins(2))
        );

        let expiring = AppPassword { expires_at: Some(now + Duration::from_hours(1)), ..non_expiring };
        assert!(expiring.is_live(now) && !expiring.is_live(now + Duration::from_hours(1)));
    }
}
