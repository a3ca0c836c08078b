//! Groups of accounts. An application can admit all members of a group.

use std::cmp::Ordering;
use std::str::FromStr;

use derive_more::Display;
use serde::{Deserialize, Serialize};

use crate::model::GroupId;
use crate::model::string_conversions::string_conversions;

/// The maximum length of a name, in characters.
const MAX_CHARS: usize = 32;

/// The maximum number of groups of one account. Forward auth sends them all in one header.
pub const MAX_MEMBERSHIPS: usize = 32;

/// A group. Accounts and stored applications refer to its id, so that it can be renamed.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Group {
    /// The id, which is never reused.
    pub id: GroupId,
    /// The name, which no other group has.
    pub name: GroupName,
    /// What the group is for.
    pub description: Option<String>,
}

/// The name of a group: 1 to 32 ASCII letters, digits, dots, dashes and underscores. Applications get the names of an
/// account's groups as they were written, but names are compared without regard to case.
#[derive(Clone, Debug, Serialize, Deserialize, Display)]
#[serde(into = "String", try_from = "String")]
pub struct GroupName(String);

/// Error returned when parsing a [`GroupName`] fails.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("a group name must have 1 to 32 letters, digits, dots, dashes or underscores, such as staff")]
pub struct InvalidGroup;

impl GroupName {
    /// Returns the name.
    pub fn as_str(&self) -> &str {
        &self.0
    }

    fn lower_case(&self) -> impl Iterator<Item = u8> {
        self.0.bytes().map(|byte| byte.to_ascii_lowercase())
    }
}

impl PartialEq for GroupName {
    fn eq(&self, other: &Self) -> bool {
        self.0.eq_ignore_ascii_case(&other.0)
    }
}

impl Eq for GroupName {}

impl Ord for GroupName {
    fn cmp(&self, other: &Self) -> Ordering {
        self.lower_case().cmp(other.lower_case())
    }
}

impl PartialOrd for GroupName {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl FromStr for GroupName {
    type Err = InvalidGroup;

    fn from_str(text: &str) -> Result<Self, InvalidGroup> {
        let is_allowed = |byte: u8| byte.is_ascii_alphanumeric() || b".-_".contains(&byte);
        let is_valid = (1..=MAX_CHARS).contains(&text.len()) && text.bytes().all(is_allowed);
        if is_valid { Ok(Self(text.to_owned())) } else { Err(InvalidGroup) }
    }
}

string_conversions!(GroupName);

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn group_name_keeps_its_case_and_is_compared_without_it() {
        let name = |text: &str| text.parse::<GroupName>().expect("a name");
        assert_eq!(name("GrafanaAdmin-2").as_str(), "GrafanaAdmin-2");
        assert_eq!(name("Staff"), name("sTAFF"));
        assert!(name("admins") < name("Staff"));
    }

    #[test]
    fn group_name_must_be_short_and_header_safe() {
        for text in ["", "a b", "a,b", "a\r\nb", "\u{fc}", "group:staff", &"a".repeat(33)] {
            assert_eq!(text.parse::<GroupName>(), Err(InvalidGroup), "{text:?}");
        }
    }
}
