//! Parses setup keys as people paste them: a bare key in base32 (RFC 4648 §6), or an `otpauth:` URI (Google
//! Authenticator's wiki, "Key Uri Format").
//!
//! `public/vault/otp.js` and `otpauth.js` do the same in the browser. Both implementations are tested with the cases in
//! `app/testkit/tests/domain/setup_keys.json`.

use std::borrow::Cow;
use std::sync::LazyLock;

use data_encoding::{Encoding, Specification};
use percent_encoding::percent_decode_str;
use url::form_urlencoded;
use zeroize::Zeroizing;

use super::oath::{Algorithm, OathKey};
use crate::model::Secret;
use crate::model::typed_text::{imported_name, is_filler, is_invisible, trim_invisible};

/// The maximum input length in bytes.
const MAX_INPUT_BYTES: usize = 8 * 1024;
/// The maximum length of a key in base32 characters: 2,048 bits, four times what SHA512 needs.
const MAX_KEY_CHARS: usize = 410;
/// The maximum length of an issuer or an account, in characters.
const MAX_NAME_CHARS: usize = 200;
/// The maximum counter that JavaScript represents exactly.
const MAX_COUNTER: u64 = (1 << 53) - 1;

/// Base32 that ignores the bits after the last whole byte, because some issuers do not clear them.
static BASE32: LazyLock<Encoding> = LazyLock::new(|| {
    let mut spec = Specification::new();
    spec.symbols.push_str("ABCDEFGHIJKLMNOPQRSTUVWXYZ234567");
    spec.check_trailing_bits = false;
    spec.encoding().expect("the alphabet of RFC 4648, 6")
});

/// A parsed OTP secret with its parameters, issuer and account name.
#[derive(Clone, Debug)]
pub struct SetupKey {
    /// The secret, the algorithm and the number of digits.
    pub key: OathKey,
    /// Whether the codes depend on time or on a counter.
    pub moving_factor: MovingFactor,
    /// The site that issued the key; empty if unknown. At most 200 characters.
    pub issuer: String,
    /// The account on that site; empty if unknown. At most 200 characters.
    pub account: String,
}

/// The moving factor (RFC 4226 §5.1): what makes each code differ from the last.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MovingFactor {
    /// Time: TOTP (RFC 6238).
    Time {
        /// The lifetime of a code in seconds.
        period: u64,
    },
    /// A counter: HOTP (RFC 4226).
    Count {
        /// The counter of the next code.
        counter: u64,
    },
}

/// Error returned when parsing a setup key fails.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum SetupError {
    /// The input is a malformed `otpauth:` URI or exceeds 8 KiB.
    #[error("it is not an otpauth: URI")]
    Scheme,
    /// The input is a Google Authenticator export (`otpauth-migration:`).
    #[error("it is an export of several keys")]
    Migration,
    /// The OTP type is neither `totp` nor `hotp`, or uses a custom encoder such as Steam's.
    #[error("its type is neither TOTP nor HOTP")]
    Type,
    /// The key is missing, is not base32, or has more than 2,048 bits.
    #[error("its key is not base32")]
    Secret,
    /// The algorithm is not SHA1, SHA256 or SHA512.
    #[error("its algorithm is not SHA1, SHA256 or SHA512")]
    Algorithm,
    /// The number of digits is not 6, 7 or 8.
    #[error("its codes do not have 6, 7 or 8 digits")]
    Digits,
    /// The period is not a positive whole number of seconds.
    #[error("its period is not a number of seconds")]
    Period,
    /// The counter is not a whole number below 2^53.
    #[error("its counter is not a number")]
    Counter,
    /// The issuer has more than 200 characters.
    #[error("its issuer is too long")]
    Issuer,
    /// The account has more than 200 characters.
    #[error("its account is too long")]
    Account,
}

impl SetupKey {
    /// Parses a URI or a bare key. A bare key gets the default parameters: TOTP with SHA1, 6 digits and 30 seconds.
    ///
    /// # Errors
    /// Returns an error identifying the first invalid component.
    pub fn parse(text: &str) -> Result<Self, SetupError> {
        if text.len() > MAX_INPUT_BYTES {
            return Err(SetupError::Scheme);
        }

        // Email clients wrap long lines, so strip control and invisible characters. A valid URI has none.
        let is_ignored = |c: char| c.is_control() || is_invisible(c);
        let cleaned = Zeroizing::new(text.chars().filter(|c| !is_ignored(*c)).collect::<String>());
        let cleaned = trim_invisible(&cleaned);

        if starts_with(cleaned, "otpauth-migration:") {
            return Err(SetupError::Migration);
        }
        if starts_with(cleaned, "otpauth:") {
            return Self::from_uri(cleaned);
        }

        let key = OathKey { secret: read_key(text)?, algorithm: Algorithm::default(), digits: 6 };
        Ok(Self {
            key,
            moving_factor: MovingFactor::Time { period: 30 },
            issuer: String::new(),
            account: String::new(),
        })
    }

    fn from_uri(uri: &str) -> Result<Self, SetupError> {
        let rest =
            uri.get("otpauth://".len()..).filter(|_| starts_with(uri, "otpauth://")).ok_or(SetupError::Scheme)?;
        // The settings of a second link would be applied to the key of the first.
        if Zeroizing::new(rest.to_ascii_lowercase()).contains("otpauth://") {
            return Err(SetupError::Scheme);
        }
        // Some apps do not encode `#` in names. So a `#` is treated as the start of a URL fragment only if no parameter
        // follows it.
        let rest = rest.rsplit_once('#').filter(|(_, end)| !end.contains(['?', '&'])).map_or(rest, |(rest, _)| rest);
        let (path, query) = rest.split_once('?').unwrap_or((rest, ""));
        let (kind, label) = path.split_once('/').unwrap_or((path, ""));
        if is_quoted_printable(query) {
            return Err(SetupError::Secret);
        }
        let params = Parameters::read(query);
        let (issuer, account) = read_label(label, params.get("issuer"));

        // Steam's codes consist of letters and are computed differently.
        let is_steam = issuer.eq_ignore_ascii_case("steam") && params.get("digits").is_empty();
        if is_steam || !params.get("encoder").is_empty() || params.0.iter().any(|(name, _)| name == "steam") {
            return Err(SetupError::Type);
        }

        let is_totp = match kind.to_ascii_lowercase().as_str() {
            "totp" => true,
            "hotp" => false,
            _ => return Err(SetupError::Type),
        };

        let secret = read_key(params.get("secret"))?;
        let algorithm = read_algorithm(params.get("algorithm"))?;
        let digits = parse_number(params.get("digits"), 6, (6, 8)).and_then(|digits| u8::try_from(digits).ok());
        let key = OathKey { secret, algorithm, digits: digits.ok_or(SetupError::Digits)? };
        let moving_factor = if is_totp {
            let period = parse_number(params.get("period"), 30, (1, u32::MAX.into())).ok_or(SetupError::Period)?;
            MovingFactor::Time { period }
        } else {
            let counter = parse_number(params.get("counter"), 0, (0, MAX_COUNTER)).ok_or(SetupError::Counter)?;
            MovingFactor::Count { counter }
        };

        let issuer = imported_name(&issuer, MAX_NAME_CHARS).ok_or(SetupError::Issuer)?;
        let account = imported_name(&account, MAX_NAME_CHARS).ok_or(SetupError::Account)?;
        Ok(Self { key, moving_factor, issuer, account })
    }
}

/// Decodes a base32 secret, ignoring case, separators and padding.
///
/// # Errors
/// [`SetupError::Secret`] if the key is empty, too long or not base32.
pub fn read_key(input: &str) -> Result<Secret<Vec<u8>>, SetupError> {
    if input.len() > MAX_INPUT_BYTES {
        return Err(SetupError::Secret);
    }
    let cleaned: String = input.chars().filter(|c| !is_filler(*c)).map(|c| c.to_ascii_uppercase()).collect();
    let cleaned = Zeroizing::new(cleaned);
    let text = cleaned.trim_end_matches('=');
    if text.is_empty() || text.len() > MAX_KEY_CHARS {
        return Err(SetupError::Secret);
    }
    let key = Secret::new(BASE32.decode(text.as_bytes()).map_err(|_| SetupError::Secret)?);
    if key.expose().is_empty() { Err(SetupError::Secret) } else { Ok(key) }
}

/// Parses the name of an algorithm in the spellings that issuers use: `SHA-256`, `HmacSHA256`, `hmac-sha256`.
fn read_algorithm(text: &str) -> Result<Algorithm, SetupError> {
    if text.is_empty() {
        return Ok(Algorithm::default());
    }
    let upper = text.to_ascii_uppercase();
    let name = upper.strip_prefix("HMAC").map_or(upper.as_str(), |rest| rest.strip_prefix('-').unwrap_or(rest));
    Algorithm::from_name(&name.trim_start_matches("ALGORITHM.").replacen('-', "", 1)).ok_or(SetupError::Algorithm)
}

/// Parses an integer in `min..=max`. Returns `default` for empty input and `None` for invalid input.
fn parse_number(text: &str, default: u64, (min, max): (u64, u64)) -> Option<u64> {
    if text.is_empty() {
        return Some(default);
    }
    let is_decimal = text.len() <= 16 && text.bytes().all(|byte| byte.is_ascii_digit());
    text.parse().ok().filter(|number| is_decimal && (min..=max).contains(number))
}

/// Returns whether a query was copied from the source of an email, where `=` is written as `=3D` (RFC 2045 §6.7). A real
/// key can start with `3D` too, so a second sign is needed: another `=3D` or, if there is no other parameter, a usual
/// length without those characters.
fn is_quoted_printable(query: &str) -> bool {
    query.split_once("secret=3D").is_some_and(|(before, after)| {
        let length = after.bytes().take_while(u8::is_ascii_alphanumeric).count();
        let is_alone = !before.contains('=') && !after.contains('=');
        before.contains("=3D") || after.contains("=3D") || (is_alone && length.is_multiple_of(16))
    })
}

/// Returns the issuer and the account. Without an `issuer`, the label is split at its first colon or, if there is none,
/// at its first encoded colon. Otherwise the account is the whole label, less a prefix that only repeats the issuer.
fn read_label(label: &str, issuer: &str) -> (String, String) {
    let encoded = || label.to_ascii_lowercase().find("%3a").map(|index| (&label[..index], &label[index + 3..]));
    let Some((prefix, rest)) = label.split_once(':').or_else(encoded) else {
        return (issuer.to_owned(), percent_decoded(label));
    };
    let (prefix, rest) = (percent_decoded(prefix), percent_decoded(rest));
    if issuer.is_empty() {
        return (prefix, rest);
    }

    let whole = format!("{prefix}:{rest}");
    let plain = |name: &str| name.replace('+', " ").trim().to_lowercase();
    let colon = whole.match_indices(':').find(|(index, _)| plain(&whole[..*index]) == plain(issuer));
    let account = colon.map_or_else(|| whole.trim_start_matches(':'), |(index, _)| &whole[index + 1..]);
    (issuer.to_owned(), account.to_owned())
}

/// Decodes a percent-encoded text, or returns it unchanged if it is not percent-encoded UTF-8.
fn percent_decoded(text: &str) -> String {
    let starts_with_hex = |rest: &str| rest.bytes().take(2).filter(u8::is_ascii_hexdigit).count() == 2;
    match percent_decode_str(text).decode_utf8() {
        Ok(decoded) if text.split('%').skip(1).all(starts_with_hex) => decoded.into_owned(),
        _ => text.to_owned(),
    }
}

/// The parameters of a URI. Names are case-insensitive, and only the first value of each name is used. `+` is read as a
/// space, and `&amp;` as `&`, because people copy URIs from the source of web pages.
struct Parameters(Vec<(String, Zeroizing<String>)>);

impl Parameters {
    fn read(query: &str) -> Self {
        let mut cleaned = Zeroizing::new(String::with_capacity(query.len()));
        let mut rest = query;
        while let Some(index) = rest.find('&') {
            let (before, entity) = rest.split_at(index);
            cleaned.push_str(before);
            cleaned.push('&');
            rest = if starts_with(entity, "&amp;") { &entity[5..] } else { &entity[1..] };
        }
        cleaned.push_str(rest);

        let pairs = form_urlencoded::parse(cleaned.as_bytes());
        let pair = |(name, value): (Cow<'_, str>, Cow<'_, str>)| {
            let value = Zeroizing::new(value.into_owned());
            (trim_invisible(&name).to_ascii_lowercase(), Zeroizing::new(trim_invisible(&value).to_owned()))
        };
        Self(pairs.map(pair).collect())
    }

    /// Returns a query parameter's value, or an empty string if it is absent.
    fn get(&self, name: &str) -> &str {
        self.0.iter().find(|(known, _)| known == name).map_or("", |(_, value)| value.as_str())
    }
}

fn starts_with(text: &str, scheme: &str) -> bool {
    text.get(..scheme.len()).is_some_and(|start| start.eq_ignore_ascii_case(scheme))
}

#[cfg(test)]
mod tests {
    use super::*;

    const KEY: &str = "JBSWY3DPEHPK3PXP";

    #[test]
    fn debug_output_does_not_show_the_key() {
        let read = SetupKey::parse(&format!("otpauth://totp/ada?secret={KEY}")).expect("a key");
        assert!(!format!("{read:?}").contains("72, 101"), "{read:?}");
    }
}
