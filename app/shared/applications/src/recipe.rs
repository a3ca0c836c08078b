//! The recipe with which an application was added. The recipes themselves are in `postern-admin`.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// A recipe, and the address to which it applies. It gives a new application the settings that are left out.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct RecipeChoice {
    /// One of those that `postern apps recipes` lists.
    #[schema(example = "nextcloud")]
    pub id: String,
    /// The address of the application. A few recipes need none.
    pub url: Option<String>,
    /// The name that makes an administrator. A group is sent under it only if `send_groups` says so.
    #[schema(read_only)]
    pub admin_role: Option<String>,
}

impl RecipeChoice {
    /// Chooses the recipe `id` for the application at `url`, without a role for its administrators.
    pub const fn new(id: String, url: Option<String>) -> Self {
        Self { id, url, admin_role: None }
    }

    /// Returns the rest of `uri`, if that is the application's address or below it.
    pub fn path_of<'a>(&self, uri: &'a str) -> Option<&'a str> {
        uri.strip_prefix(self.url.as_deref()?).filter(|path| path.is_empty() || path.starts_with('/'))
    }

    /// Returns whether a change of the redirect URIs leaves the address, for which the recipe's steps are written.
    pub(super) fn is_outdated_by(&self, before: &[String], after: &[String]) -> bool {
        let is_used = |uris: &[String]| uris.iter().any(|uri| self.path_of(uri).is_some());
        is_used(before) && !is_used(after)
    }
}
