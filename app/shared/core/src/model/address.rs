//! Email address parsing and normalisation.

use std::fmt;
use std::str::FromStr;

use derive_more::Display;
use serde::{Deserialize, Serialize};

use super::typed_text::{is_invisible, trim_invisible};

/// An email address that Postern can send to: `local@domain` with an ASCII dot-atom before the `@` (RFC 5321 §4.1.2; no
/// quoted strings, `%` or `!`) and a domain of at least two labels, 254 characters in all.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize, Display)]
#[serde(into = "String", try_from = "String")]
#[display("{original}")]
pub struct EmailAddress {
    original: String,
    at_index: usize,
    domain: String,
}

/// Error returned when parsing an [`EmailAddress`] fails.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
pub enum AddressError {
    /// The input is not `local@domain`, or the domain is not a host name with at least two labels.
    #[error("expected an email address such as name@example.org")]
    Malformed,
    /// The local part needs SMTPUTF8 (RFC 6531 §3.3), which many mail servers do not support.
    #[error("the part before the @ contains non-ASCII characters, which many mail servers reject")]
    NonAsciiLocalPart,
    /// The address exceeds 254 characters, or its local part exceeds 64 (RFC 5321 §4.5.3.1).
    #[error("an email address must have at most 254 characters, and at most 64 before the @")]
    TooLong,
}

impl EmailAddress {
    /// Parses an address that is already stored, or that is only used to look up a stored one. Unlike `parse`, this
    /// accepts `=?` in the local part, because an account may already have such an address.
    ///
    /// # Errors
    /// Fails if the text is not an address.
    pub fn parse_existing(text: &str) -> Result<Self, AddressError> {
        // UTS 46 (section 4) ignores invisible characters in domains, except the joiners that some words need.
        let is_visible = |c: &char| !is_invisible(*c) || matches!(c, '\u{200c}' | '\u{200d}');
        let original: String = trim_invisible(text).chars().filter(is_visible).collect();
        let (local, domain) = original.rsplit_once('@').ok_or(AddressError::Malformed)?;
        if original.len() > 254 || local.len() > 64 {
            return Err(AddressError::TooLong);
        }
        if !local.is_ascii() {
            return Err(AddressError::NonAsciiLocalPart);
        }

        let is_dot_atom = local.split('.').all(|atom| !atom.is_empty() && atom.bytes().all(is_atext));
        let a_labels = idna::domain_to_ascii_strict(domain).map_err(|_| AddressError::Malformed)?;
        let labels = a_labels.split('.').collect::<Vec<_>>();
        let is_host_name = labels.len() >= 2 && labels.iter().all(|label| !label.is_empty()) && a_labels.len() <= 253;
        let has_numeric_tld = labels.last().is_some_and(|label| label.bytes().all(|b| b.is_ascii_digit()));
        if !is_dot_atom || !is_host_name || has_numeric_tld {
            return Err(AddressError::Malformed);
        }
        if local.len() + 1 + a_labels.len() > 254 {
            return Err(AddressError::TooLong);
        }

        let at_index = local.len();
        Ok(Self { original, at_index, domain: a_labels })
    }

    /// Returns the local part (before the `@`) in its original case.
    pub fn local(&self) -> &str {
        &self.original[..self.at_index]
    }

    /// Returns the normalised address used for lookups: lower-case local part and Punycode domain.
    pub fn normalized(&self) -> String {
        format!("{}@{}", self.local().to_ascii_lowercase(), self.domain)
    }

    /// Returns the normalised address without its `+tag` subaddress. Used as the email rate limit key, because
    /// subaddresses usually share a mailbox.
    pub fn without_subaddress(&self) -> String {
        let local = self.local();
        let base = local.split_once('+').map_or(local, |(base, _)| base);
        let base = if base.is_empty() { local } else { base };
        format!("{}@{}", base.to_ascii_lowercase(), self.domain)
    }

    /// Returns the address with a Punycode domain, for mail servers without SMTPUTF8.
    pub fn to_punycode(&self) -> String {
        format!("{}@{}", self.local(), self.domain)
    }

    /// Returns the address with its local part masked, e.g. `a…@example.org`.
    pub fn masked(&self) -> String {
        let first = self.local().chars().next().unwrap_or('…');
        format!("{first}…@{}", &self.original[self.at_index + 1..])
    }
}

impl FromStr for EmailAddress {
    type Err = AddressError;

    /// Parses a new address. It must not contain `=?`, the start of an encoded word (RFC 2047 §2), because mail
    /// programs would decode that and could show any other text as the address.
    fn from_str(text: &str) -> Result<Self, AddressError> {
        let address = Self::parse_existing(text)?;
        if address.local().contains("=?") { Err(AddressError::Malformed) } else { Ok(address) }
    }
}

/// `atext` of RFC 5322 §3.2.3 without `%` and `!`. Mail servers treat these as source routes: Postfix delivers
/// `a%evil.test@example.org` to evil.test, although the address matches rules for example.org.
fn is_atext(byte: u8) -> bool {
    byte.is_ascii_alphanumeric() || b"#$&'*+-/=?^_`{|}~".contains(&byte)
}

impl From<EmailAddress> for String {
    fn from(address: EmailAddress) -> Self {
        address.original
    }
}

impl TryFrom<String> for EmailAddress {
    type Error = AddressError;

    fn try_from(stored: String) -> Result<Self, AddressError> {
        Self::parse_existing(&stored)
    }
}

/// Prints the masked form, so that logs never contain a whole address.
impl fmt::Debug for EmailAddress {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.masked())
    }
}

/// An email address paired with its Punycode form, which exposes look-alike (homograph) domains.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DisplayAddress {
    /// The email address as entered.
    pub address: String,
    /// The email address with a Punycode domain.
    pub ascii_address: String,
}

impl From<&EmailAddress> for DisplayAddress {
    fn from(address: &EmailAddress) -> Self {
        Self { address: address.to_string(), ascii_address: address.to_punycode() }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parse(text: &str) -> Result<EmailAddress, AddressError> {
        text.parse()
    }

    #[test]
    fn normalization_lowercases_and_punycodes_but_display_is_unchanged() {
        let address = parse(" Ada.Byron+Keys@B\u{fc}cher.Example ").expect("an address");

        assert_eq!(address.to_string(), "Ada.Byron+Keys@B\u{fc}cher.Example");
        assert_eq!(address.normalized(), "ada.byron+keys@xn--bcher-kva.example");
        assert_eq!(address.to_punycode(), "Ada.Byron+Keys@xn--bcher-kva.example");
        assert_eq!(
            parse("ada.byron+keys@xn--bcher-kva.example").expect("an address").normalized(),
            address.normalized()
        );
    }

    #[test]
    fn invisible_characters_are_removed() {
        for input in ["\u{feff}ada@example.org\u{200b}", "\u{200e} ada@example.org \u{2060}", "ada@exam\u{ad}ple.org"] {
            assert_eq!(parse(input).expect(input).to_string(), "ada@example.org", "{input:?}");
        }
        assert_eq!(parse("a\u{301}da@example.org"), Err(AddressError::NonAsciiLocalPart));
    }

    #[test]
    fn malformed_addresses_and_header_injections_are_rejected() {
        for bad in [
            "",
            "ada",
            "@example.org",
            "ada@",
            "ada@localhost",
            "a b@example.org",
            "ada@exa mple.org",
            "ada@example..org",
            "ada@example.org.",
            ".ada@example.org",
            "ada.@example.org",
            "a..b@example.org",
            "\"ada\"@example.org",
            "ada@example.org\r\nBcc: eve@example.org",
            "ada\r\n@example.org",
            "ada@example.org\0",
            "ada@exa\0mple.org",
            "<ada@example.org>",
            "ada@[127.0.0.1]",
            "ada@127.0.0.1",
            "ada@example.org,eve@example.org",
            "ada@-example.org",
        ] {
            assert_eq!(parse(bad), Err(AddressError::Malformed), "{bad:?}");
        }

        assert_eq!(parse("\u{fc}ber@example.org"), Err(AddressError::NonAsciiLocalPart));
        assert_eq!(parse(&format!("{}@example.org", "a".repeat(65))), Err(AddressError::TooLong));
        assert_eq!(parse(&format!("a@{}.org", "b.".repeat(150))), Err(AddressError::TooLong));
    }

    #[test]
    fn source_routed_addresses_are_rejected() {
        for routed in ["mallory%evil.test@example.org", "evil.test!eve@example.org", "eve@evil.test@example.org"] {
            assert_eq!(parse(routed), Err(AddressError::Malformed), "{routed}");
        }
    }

    #[test]
    fn encoded_word_is_rejected_as_input_but_readable_when_stored() {
        let encoded = "=?utf-8?q?ceo?=@example.org";
        assert_eq!(parse(encoded), Err(AddressError::Malformed));
        assert_eq!(parse("=\u{200b}?utf-8?q?ceo?=@example.org"), Err(AddressError::Malformed));

        let stored: EmailAddress = serde_json::from_value(encoded.into()).expect("a readable address");
        assert_eq!(stored.to_string(), encoded);
    }

    #[test]
    fn masked_and_debug_forms_hide_the_local_part() {
        let address = parse("ada@example.org").expect("an address");
        assert_eq!(address.masked(), "a\u{2026}@example.org");
        assert_eq!(format!("{address:?}"), "a\u{2026}@example.org");
    }
}
