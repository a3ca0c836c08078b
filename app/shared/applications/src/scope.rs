//! The scopes of OpenID Connect (Core §5.4 and §11).

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};
use strum::{EnumIter, IntoEnumIterator as _, IntoStaticStr};

/// A set of claims or a capability that a client can request (RFC 6749 §3.3).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, IntoStaticStr, EnumIter)]
#[strum(serialize_all = "snake_case")]
pub enum Scope {
    /// Marks a request as OpenID Connect (Core §3.1.2.1).
    #[strum(serialize = "openid")]
    OpenId,
    /// The person's names (Core §5.4).
    Profile,
    /// The claims `email` and `email_verified` (Core §5.4).
    Email,
    /// The claim `groups`, which is common but not part of Core.
    Groups,
    /// Asks for a refresh token (Core §11).
    OfflineAccess,
}

/// A set of scopes, in the order in which [`Scope`] declares them.
pub type Scopes = BTreeSet<Scope>;

impl Scope {
    /// Returns the name in the `scope` parameter, such as `offline_access`.
    pub fn name(self) -> &'static str {
        self.into()
    }

    pub(super) fn from_name(name: &str) -> Option<Self> {
        Self::iter().find(|scope| scope.name() == name)
    }

    /// Returns the scopes that an administrator can withhold from an application, which are all except `openid`.
    pub fn optional() -> Scopes {
        Self::iter().filter(|scope| *scope != Self::OpenId).collect()
    }

    /// Returns the scopes that say who a person is. They are granted without a request by default, because people can
    /// edit the request. Without `groups`, for example, an application may let them keep a role that they have lost.
    pub fn identity() -> Scopes {
        Scopes::from([Self::Profile, Self::Email, Self::Groups])
    }

    /// Returns whether this is `openid`, which is always allowed, or one of the `allowed` scopes.
    pub fn is_allowed_by(self, allowed: &Scopes) -> bool {
        self == Self::OpenId || allowed.contains(&self)
    }

    /// Parses a list of scopes. Unknown ones are ignored, and `openid` is implied.
    pub fn parse_list(text: &str) -> Scopes {
        let is_requested = |scope: &Self| *scope == Self::OpenId || text.split(' ').any(|name| name == scope.name());
        Self::iter().filter(is_requested).collect()
    }
}
