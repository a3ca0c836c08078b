//! Forward auth, OpenID Connect and RADIUS.
//!
//! Whatever uses the store fails if it is unavailable or a record is unreadable. `# Errors` sections omit both.
//!
//! May use `postern-self-service` and the crates in `app/shared`.
//!
//! | module | contents |
//! |---|---|
//! | [`forward_auth`] | forward auth for other applications, app passwords |
//! | [`icons`] | the route of the applications' uploaded icons |
//! | [`oidc`] | the OpenID provider |
//! | [`radius`] | codes over RADIUS, for SSH servers and VPNs |
//! | [`shared_account`] | the page with the code of a team's account at another site |
//!
//! Tests are beside the code, and in `app/tests/integration/organisation/sso`, `server/tests/http/organisation/sso` and
//! `end2end/tests/sso`.

// Leptos view types nest deeper than the default limit.
#![recursion_limit = "256"]
#![allow(clippy::needless_pass_by_value, reason = "a component owns its props")]

#[macro_use]
extern crate postern_identity;

pub mod forward_auth;
pub mod icons;
pub mod oidc;
pub mod radius;
pub mod shared_account;

use postern_applications::Registry;
use postern_web::ui::SiteOrganisation;

/// The prefix of an OpenID Connect access token. An app password can begin in the same way by chance, but is shorter.
const ACCESS_TOKEN_PREFIX: &str = "postern_at_";

/// Returns the callbacks that let pages and the HTTP layer query the applications in `registry`. One looks up an
/// application's icon, and the other checks whether an origin has a registered redirect URI.
pub fn site_organisation(registry: &Registry) -> SiteOrganisation {
    let [icons, redirect_uris] = [registry.clone(), registry.clone()];
    SiteOrganisation {
        icon_id: Box::new(move |name| icons.last_known().icon_id(name).map(str::to_owned)),
        has_redirect_uri_at: Box::new(move |origin| redirect_uris.last_known().has_redirect_uri_at(origin)),
    }
}

translations!();
