//! The stricter settings that an OpenID Connect application has had. A grant must meet all that came after it, so
//! undoing one revives no token, whether or not a sweep has run in between.

use std::time::Duration;

use crate::rules::Requirement;
use postern_core::model::GroupName;
use serde::{Deserialize, Serialize};

use crate::scope::{Scope, Scopes};

/// How many restrictions an application keeps. Beyond that, the grants from before the oldest one end.
const MAX_RESTRICTIONS: usize = 16;

/// What an application required of tokens after a change that made it stricter.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Restriction<G = GroupName> {
    /// The epoch that it began. An application starts at 0.
    pub epoch: u64,
    /// Who was admitted, at which level and with how fresh a proof.
    pub requirement: Requirement<G>,
    /// How long refresh tokens could last.
    pub refresh_lifetime: Duration,
    /// The scopes besides `openid` that tokens could have.
    #[serde(default = "Scope::optional")]
    pub allowed_scopes: Scopes,
    /// The redirect URIs that the change removed.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub removed_redirect_uris: Vec<String>,
}

impl<G> Restriction<G> {
    pub(super) fn map_groups<H>(&self, convert: &impl Fn(&G) -> Option<H>) -> Restriction<H> {
        Restriction {
            epoch: self.epoch,
            requirement: self.requirement.map_groups(convert),
            refresh_lifetime: self.refresh_lifetime,
            allowed_scopes: self.allowed_scopes.clone(),
            removed_redirect_uris: self.removed_redirect_uris.clone(),
        }
    }
}

impl Restriction {
    /// Returns whether this may refuse a token that `other` accepts.
    pub(super) fn exceeds(&self, other: &Self) -> bool {
        let Requirement { level, max_age, .. } = &self.requirement;

        !self.requirement.includes_members_of(&other.requirement)
            || *level > other.requirement.level
            || (max_age.is_some() && other.requirement.max_age.is_none())
            || self.refresh_lifetime < other.refresh_lifetime
            || !self.allowed_scopes.is_superset(&other.allowed_scopes)
            || self.removed_redirect_uris.iter().any(|uri| !other.removed_redirect_uris.contains(uri))
    }

    /// Appends this to the earlier restrictions, and drops those that it implies.
    pub(super) fn append_to(self, restrictions: &mut Vec<Self>) {
        restrictions.retain(|earlier| earlier.exceeds(&self));
        restrictions.push(self);

        if restrictions.len() > MAX_RESTRICTIONS {
            restrictions.remove(0);
            // To admit nobody implies the one that was removed.
            restrictions[0].requirement.members.clear();
        }
    }
}
