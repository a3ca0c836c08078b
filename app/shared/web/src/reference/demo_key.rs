//! In the demo, a reader of the API reference can create an MFA API key, which is then filled into the examples.
//!
//! The key and its secret are kept in a cookie for the reference's pages, because the portal itself stores only a hash
//! of the secret.

use std::time::Duration;

use http::HeaderMap;
use postern_core::engine::Transaction;
use postern_core::model::{ApiKey, ApiKeyState, ApiSecret};
use postern_identity::ApiKeys;

use super::language::Language;
use crate::ui::page_cookie::find_page_cookie;
use crate::ui::path::API_REFERENCE;
use crate::ui::{Reply, Site, request_parts};

const COOKIE: &str = "postern-demo-key";
const MAX_AGE: Duration = Duration::from_hours(24);

/// An ordinary API key with its secret.
pub struct DemoKey {
    /// The value of the header `x-mfa-apikey`.
    pub key: ApiKey,
    /// The value of the header `x-mfa-apisecret`.
    pub secret: ApiSecret,
}

impl DemoKey {
    /// The action of the form that creates a key. Only a demo has this route.
    pub const ACTION: &str = "/forms/api-keys/demo";

    /// Returns a redirect to the quick start of the API reference, in the language that the form's URL names. The
    /// redirect also stores this key in a cookie, so that the examples can show it.
    pub fn into_reply(self) -> Reply {
        let value = format!("{}.{}", self.key, self.secret.to_text().expose());
        let quick_start = Language::from_uri(&request_parts().uri).link(&format!("{API_REFERENCE}#quick-start"));
        Reply::redirect_to(&quick_start).page_cookie(COOKIE, &value, API_REFERENCE, MAX_AGE)
    }

    /// Reads the key from the request's cookie. Another site could have planted that cookie, and its text ends up in
    /// shell commands. The key and the secret are therefore parsed and formatted again, so that they cannot contain
    /// shell syntax.
    pub(super) fn read(headers: &HeaderMap, is_https: bool) -> Option<Self> {
        find_page_cookie(headers, is_https, COOKIE, |value| {
            let (key, secret) = value.split_once('.')?;
            Some(Self { key: key.parse().ok()?, secret: secret.parse().ok()? })
        })
    }

    /// Returns whether the key still works. The cookie remains after the key has been disabled, rotated or suspended,
    /// and after a restart has emptied the demo's store.
    pub(super) async fn is_active(&self, site: &Site, api_keys: &dyn ApiKeys) -> bool {
        let found = api_keys.get(&mut Transaction::new(site.records(), site.now()), &api_keys.handle(&self.key)).await;
        matches!(found, Ok(Some(api_key)) if matches!(api_key.state(), ApiKeyState::Active) && !api_key.is_suspended())
    }

    /// Returns the names of the environment variables `API_KEY` and `API_SECRET`, each with its value for this key. The
    /// examples show these values in place of the variables.
    pub(super) fn variables(&self) -> [(&'static str, String); 2] {
        [("API_KEY", self.key.to_string()), ("API_SECRET", self.secret.to_text().expose().clone())]
    }
}
