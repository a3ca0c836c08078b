//! An MFA API key's permission to send email codes.

use serde::{Deserialize, Serialize};

use super::typed_text::{contains_link, display_name, is_blank};

/// An MFA API key's permission to send email codes, with the limits that an administrator has set.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct EmailPermission {
    /// The name of the service in its emails.
    pub service: String,
    /// The maximum number of emails in a UTC day.
    pub per_day: u32,
    /// Whether the service may ask for a code in the response, to deliver it itself. Whoever has the key's secret can
    /// then get a valid code for any address.
    pub returns_codes: bool,
}

/// Error returned for an invalid [`EmailPermission`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum EmailPermissionError {
    /// The name of the service is invalid.
    Name,
    /// The daily limit is too high.
    PerDay,
}

impl EmailPermission {
    /// The maximum length of a service's name.
    pub const MAX_NAME_CHARS: usize = 40;

    /// The highest daily limit.
    pub const MAX_PER_DAY: u32 = 1_000_000;

    /// Validates the values and creates a permission. Returns `None` if `per_day` is 0, which means that the key may
    /// not send emails.
    ///
    /// # Errors
    /// Fails if the name or the limit is invalid.
    pub fn new(service: &str, per_day: u32, returns_codes: bool) -> Result<Option<Self>, EmailPermissionError> {
        if per_day == 0 {
            return Ok(None);
        }
        if per_day > Self::MAX_PER_DAY {
            return Err(EmailPermissionError::PerDay);
        }

        match display_name(service, Self::MAX_NAME_CHARS) {
            Ok(service) if !contains_link(&service) && !service.chars().all(is_blank) => {
                Ok(Some(Self { service, per_day, returns_codes }))
            }
            _ => Err(EmailPermissionError::Name),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn name_cannot_form_a_link_or_a_header() {
        for name in [
            "",
            "\u{3164} \u{2800}",
            "shop.example",
            "https://shop",
            "Shop\r\nBcc: eve",
            "=?utf-8?q?a?=",
            "a\u{202e}b",
            &"a".repeat(41),
        ] {
            assert_eq!(EmailPermission::new(name, 1, false), Err(EmailPermissionError::Name), "{name:?}");
        }

        assert!(EmailPermission::new("Müller & Co.", 1, false).is_ok());
    }
}
