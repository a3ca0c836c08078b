//! The TOTP secret of an account at another site, as a quorum splits it or a shared account keeps it.

use std::str::FromStr;

use serde::{Deserialize, Serialize};

use super::oath::{Algorithm, OathKey};
use super::otpauth::Provisioning;
use super::setup_key::{MovingFactor, SetupError, SetupKey};
use super::totp::{Setting, State};
use crate::model::{Secret, Timestamp};

/// A third-party service's TOTP key and parameters.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SharedSecret {
    /// The key, the algorithm and the number of digits.
    pub key: OathKey,
    /// The TOTP period in seconds.
    pub period: u8,
}

/// An error from parsing a TOTP secret.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
pub enum SecretError {
    /// The text is not a secret at all.
    #[error("the secret is neither a base32 key nor an otpauth://totp/ URI")]
    Malformed,
    /// The key is too short or too long.
    #[error("a key must have 10 to 128 bytes, which are 16 to 205 letters and digits")]
    Length,
    /// The secret is for HOTP.
    #[error("keys for counter-based codes (HOTP) are not supported")]
    Counter,
    /// The secret is for a special kind of code, such as Steam's.
    #[error("only keys for standard TOTP codes are supported")]
    Type,
    /// The text is an export of an authenticator app.
    #[error("the link contains several keys; send a single one")]
    Export,
    /// A name in the link is too long.
    #[error("issuer and account can have up to 200 characters")]
    Name,
    /// The hash function is unknown.
    #[error("the algorithm must be SHA1, SHA256 or SHA512")]
    Algorithm,
    /// The codes are too short or too long.
    #[error("codes must have 6, 7 or 8 digits")]
    Digits,
    /// The codes change too often or too rarely.
    #[error("the period must be 15 to 255 seconds")]
    Period,
}

impl SharedSecret {
    /// Returns the current code, and the seconds until it expires.
    pub fn code(&self, now: Timestamp) -> (Secret<String>, u64) {
        let state = self.state("");
        (state.code_at(now), now.secs_until(state.step_ends_at(now)))
    }

    /// Returns the secret as other programs read it: the bare key if that is enough, or else a link for `name`.
    pub fn to_text(&self, name: &str) -> Secret<String> {
        let state = self.state(name);
        let Provisioning { uri, key } = Provisioning::for_totp(&state, name);
        if state.setting() == Setting::default() { key } else { uri }
    }

    fn state(&self, account: &str) -> State {
        State {
            key: self.key.clone(),
            period: self.period.into(),
            account: account.to_owned(),
            last_step: None,
            drift: None,
        }
    }

    /// Checks the parts of a secret.
    ///
    /// # Errors
    /// Names the first part that is out of range.
    pub fn new(algorithm: Algorithm, digits: u8, period: u64, key: Vec<u8>) -> Result<Self, SecretError> {
        let secret = Secret::new(key);
        if !(10..=128).contains(&secret.expose().len()) {
            return Err(SecretError::Length);
        }
        if !(6..=8).contains(&digits) {
            return Err(SecretError::Digits);
        }
        let period = u8::try_from(period).ok().filter(|period| *period >= 15).ok_or(SecretError::Period)?;
        Ok(Self { key: OathKey { secret, algorithm, digits }, period })
    }
}

impl FromStr for SharedSecret {
    type Err = SecretError;

    /// Leniently parses a base32 key or an `otpauth://totp/` URI.
    fn from_str(text: &str) -> Result<Self, SecretError> {
        let SetupKey { key, moving_factor, .. } = SetupKey::parse(text)?;
        let MovingFactor::Time { period } = moving_factor else { return Err(SecretError::Counter) };
        Self::new(key.algorithm, key.digits, period, key.secret.expose().clone())
    }
}

impl From<SetupError> for SecretError {
    fn from(error: SetupError) -> Self {
        match error {
            SetupError::Scheme | SetupError::Secret => Self::Malformed,
            SetupError::Migration => Self::Export,
            SetupError::Type => Self::Type,
            SetupError::Algorithm => Self::Algorithm,
            SetupError::Digits => Self::Digits,
            SetupError::Period => Self::Period,
            SetupError::Counter => Self::Counter,
            SetupError::Issuer | SetupError::Account => Self::Name,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const KEY: &str = "GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ";

    fn code(text: &str, unix_secs: i64) -> Result<String, SecretError> {
        Ok(text.parse::<SharedSecret>()?.code(Timestamp::from_secs(unix_secs)).0.expose().clone())
    }

    /// The expected codes are the test vectors of RFC 6238 Appendix B.
    #[test]
    fn secret_parsed_from_base32_or_uri_produces_rfc_6238_codes() {
        assert_eq!(code(KEY, 59), Ok("287082".to_owned()));
        assert_eq!(code("gezd gnbv gy3t qojq-GEZD-GNBV-GY3T-QOJQ====", 59), Ok("287082".to_owned()));

        let sha256 = "GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQGEZA";
        let uri = format!("otpauth://totp/A:b%20c?secret={sha256}&issuer=A&algorithm=SHA256&digits=8&period=30");
        assert_eq!(code(&uri, 1_234_567_890), Ok("91819424".to_owned()));

        let copied =
            format!("OTPAUTH://TOTP/A?SECRET={sha256}&amp;issuer=&amp;algorithm=SHA-256&amp;digits=8&amp;period=60");
        let parsed = copied.parse::<SharedSecret>().expect("valid secret");
        assert_eq!((parsed.key.algorithm, parsed.key.digits, parsed.period), (Algorithm::SHA256, 8, 60));

        let set_bits = format!("{}B", "A".repeat(51));
        assert_eq!(set_bits.parse::<SharedSecret>().expect("valid secret").key.secret.expose(), &vec![0; 32]);

        let long_period = format!("otpauth://totp/A?secret={KEY}&period=60");
        assert_eq!(long_period.parse::<SharedSecret>().expect("valid secret").code(Timestamp::from_secs(61)).1, 59);
    }

    #[test]
    fn printed_secret_is_read_as_the_same_secret() {
        for text in [KEY.to_owned(), format!("otpauth://totp/A?secret={KEY}&algorithm=SHA512&digits=7&period=60")] {
            let secret: SharedSecret = text.parse().expect("valid secret");
            assert_eq!(secret.to_text("Bank: EU & UK").expose().parse(), Ok(secret));
        }
    }
}
