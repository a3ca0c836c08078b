//! The fields that a refusal can name.

use serde::{Deserialize, Serialize};
use strum::{EnumString, IntoStaticStr};

/// A member or parameter of the admin API, a field of one of the console's forms, or an argument of a command.
///
/// The settings of an application have their own list, [`InvalidField`](postern_applications::InvalidField).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, EnumString, IntoStaticStr)]
#[strum(serialize_all = "snake_case")]
pub enum Field {
    Action,
    Address,
    Administrators,
    Admits,
    Claims,
    Cursor,
    Days,
    Description,
    Device,
    Digest,
    DisplayName,
    Entry,
    Factor,
    Group,
    Groups,
    Id,
    Keep,
    Language,
    Level,
    Name,
    Note,
    Path,
    Period,
    Person,
    Position,
    Query,
    Role,
    Rule,
    Scope,
    Search,
    Seed,
    SendGroups,
    Serial,
    Since,
    Sort,
    Status,
    To,
    Until,
    Url,
    Username,
    Who,
}

impl Field {
    /// Returns the name that requests and messages use, such as `send_groups`.
    pub fn name(self) -> &'static str {
        self.into()
    }
}
