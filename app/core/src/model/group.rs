//! Account groups, used in forward auth access rules.

use std::fmt;
use std::str::FromStr;

use serde::{Deserialize, Serialize};

/// The maximum length of a name, in characters.
const MAX_CHARS: usize = 32;

/// The name of a group: 1 to 32 lower-case ASCII letters, digits, dots, dashes and underscores. Applications get the
/// names of an account's groups in a header, separated by commas.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(into = "String", try_from = "String")]
pub struct GroupName(String);

/// Error returned when parsing a [`GroupName`] fails.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("a group name must have 1 to 32 letters, digits, dots, dashes or underscores")]
pub struct InvalidGroup;

impl GroupName {
    /// Returns the name.
    pub fn as_str(&self) -> &str {
        &self.0
    }
}

impl FromStr for GroupName {
    type Err = InvalidGroup;

    /// Parses a group name and converts it to lower case.
    fn from_str(text: &str) -> Result<Self, InvalidGroup> {
        let is_allowed = |byte: u8| byte.is_ascii_alphanumeric() || b".-_".contains(&byte);
        let is_valid = (1..=MAX_CHARS).contains(&text.len()) && text.bytes().all(is_allowed);
        if is_valid { Ok(Self(text.to_ascii_lowercase())) } else { Err(InvalidGroup) }
    }
}

impl TryFrom<String> for GroupName {
    type Error = InvalidGroup;
    fn try_from(text: String) -> Result<Self, InvalidGroup> {
        text.parse()
    }
}

impl From<GroupName> for String {
    fn from(name: GroupName) -> Self {
        name.0
    }
}

impl fmt::Display for GroupName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn group_name_must_be_short_and_header_safe() {
        assert_eq!("Staff-2".parse::<GroupName>().expect("a name").as_str(), "staff-2");
        for text in ["", "a b", "a,b", "a\r\nb", "\u{fc}", "group:staff", &"a".repeat(33)] {
            assert_eq!(text.parse::<GroupName>(), Err(InvalidGroup), "{text:?}");
        }
    }
}
