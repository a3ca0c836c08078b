//! Remembers the changes that made an OpenID Connect application stricter.
//!
//! Each such change is recorded as a *restriction* with a sequence number, its *epoch*. A grant must meet every
//! restriction that was recorded after the grant was made. Suppose an administrator removes a group from the
//! application and later adds it again. The tokens that its members held stay invalid, whether or not the background
//! job that revokes them ran in between.

use std::time::Duration;

use crate::rules::Requirement;
use postern_core::model::GroupName;
use serde::{Deserialize, Serialize};

use crate::scope::Scopes;

/// How many restrictions an application keeps. Beyond this number, the oldest restriction is dropped, and every grant
/// that is older than it becomes invalid.
const MAX_RESTRICTIONS: usize = 16;

/// A snapshot of an application's settings, taken after a change that made them stricter. Older tokens must satisfy it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Restriction<G = GroupName> {
    /// The sequence number of this restriction. An application without restrictions is at epoch 0.
    pub epoch: u64,
    /// Who was admitted, at which level, and how recently they had to have verified a factor.
    pub requirement: Requirement<G>,
    /// How long refresh tokens could last.
    pub refresh_lifetime: Duration,
    /// The scopes besides `openid` that tokens could have.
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
    /// Returns whether this restriction is stricter than `other` in at least one respect.
    pub(super) fn exceeds(&self, other: &Self) -> bool {
        let Requirement { level, max_age, .. } = &self.requirement;

        !self.requirement.includes_members_of(&other.requirement)
            || *level > other.requirement.level
            || (max_age.is_some() && other.requirement.max_age.is_none())
            || self.refresh_lifetime < other.refresh_lifetime
            || !self.allowed_scopes.is_superset(&other.allowed_scopes)
            || self.removed_redirect_uris.iter().any(|uri| !other.removed_redirect_uris.contains(uri))
    }

    /// Appends this restriction to the earlier ones, and drops every earlier restriction that it makes redundant.
    pub(super) fn append_to(self, restrictions: &mut Vec<Self>) {
        restrictions.retain(|earlier| earlier.exceeds(&self));
        restrictions.push(self);

        if restrictions.len() > MAX_RESTRICTIONS {
            restrictions.remove(0);
            // The oldest remaining restriction now admits nobody, which makes it at least as strict as the removed one.
            restrictions[0].requirement.members.clear();
        }
    }
}
