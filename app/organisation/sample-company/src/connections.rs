//! How the sample applications are connected: with OpenID Connect, behind a reverse proxy, with RADIUS, or as
//! shared accounts.

use data_encoding::BASE32_NOPAD;
use postern_applications::{ApplicationFields, PathRuleFields};
use postern_core::model::Secret;
use postern_core::port::Entropy;
use postern_core::rules::level;

use super::client::{page_path, start_path};
use super::company::DOMAIN;

/// An address that is reserved for documentation (RFC 5737 §3).
const RADIUS_CLIENT: &str = "203.0.113.20";

pub(super) fn openid(origin: &str, slug: &str) -> ApplicationFields {
    let page = format!("{origin}{}", page_path(slug));
    ApplicationFields {
        url: Some(format!("{origin}{}", start_path(slug))),
        public: Some(true),
        redirect_uris: Some(vec![page.clone()]),
        post_logout_redirect_uris: Some(vec![page]),
        ..ApplicationFields::default()
    }
}

/// Returns the settings of an application behind a reverse proxy. Its host does not exist, so its tile leads to a page
/// that explains this.
pub(super) fn reverse_proxy(origin: &str, slug: &str) -> ApplicationFields {
    let admin = PathRuleFields { path: "/admin".to_owned(), level: Some(level::PASSKEY), ..PathRuleFields::default() };
    let status = PathRuleFields { path: "/status".to_owned(), public: true, ..PathRuleFields::default() };
    ApplicationFields {
        url: Some(format!("{origin}{}", page_path(slug))),
        hosts: Some(vec![format!("{slug}.{DOMAIN}")]),
        paths: Some(vec![admin, status]),
        ..ApplicationFields::default()
    }
}

pub(super) fn radius() -> ApplicationFields {
    ApplicationFields { radius_clients: Some(vec![RADIUS_CLIENT.to_owned()]), ..ApplicationFields::default() }
}

/// Returns the settings of a shared account. Its site does not exist, so it has no address.
pub(super) fn shared_account(entropy: &dyn Entropy) -> ApplicationFields {
    let secret = Secret::new(BASE32_NOPAD.encode(&entropy.id::<[u8; 16]>()));
    ApplicationFields { totp_secret: Some(secret), ..ApplicationFields::default() }
}
