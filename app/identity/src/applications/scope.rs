//! The scopes of OpenID Connect (Core §5.4 and §11).

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};
use strum::{EnumIter, IntoEnumIterator as _, IntoStaticStr};

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, IntoStaticStr, EnumIter)]
#[strum(serialize_all = "snake_case")]
pub enum Scope {
    #[strum(serialize = "openid")]
    OpenId,
    Profile,
    Email,
    Groups,
    OfflineAccess,
}

pub type Scopes = BTreeSet<Scope>;

impl Scope {
    pub fn name(self) -> &'static str {
        self.into()
    }

    pub(super) fn from_name(name: &str) -> Option<Self> {
        Self::iter().find(|scope| scope.name() == name)
    }

    /// Parses a list of scopes. Unknown ones are ignored, and `openid` is implied.
    pub fn parse_list(text: &str) -> Scopes {
        let is_requested = |scope: &Self| *scope == Self::OpenId || text.split(' ').any(|name| name == scope.name());
        Self::iter().filter(is_requested).collect()
    }
}
