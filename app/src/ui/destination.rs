//! What a return address can lead to.

use postern_core::model::{EmailAddress, Timestamp};
use serde::{Deserialize, Serialize};

use super::path::Page;

#[derive(Clone, Serialize, Deserialize)]
pub enum Destination {
    Page(Page),
    /// An application behind the gate, reached through [`Page::Gate`].
    Application(ApplicationRequest),
    /// An application that uses OpenID Connect, reached through [`Page::Authorization`].
    Authorization(PendingAuthorization),
}

/// An authorization request that waits for a sign-in, step-up or enrolment.
#[derive(Clone, Serialize, Deserialize)]
pub struct PendingAuthorization {
    pub id: PendingId,
    /// The name of the application.
    pub application: String,
    /// The request's parameters, URL-encoded.
    pub query: String,
    pub requested_at: Timestamp,
    /// Whether `prompt=select_account` is answered, on the page that asks or by a sign-in.
    #[serde(default)]
    pub is_account_selected: bool,
}

impl PendingAuthorization {
    /// Returns the request's `login_hint`, if it is an address.
    pub fn login_hint(&self) -> Option<EmailAddress> {
        let (_, hint) = url::form_urlencoded::parse(self.query.as_bytes()).find(|(name, _)| name == "login_hint")?;
        hint.parse().ok()
    }
}

/// Random bytes by which a [`PendingAuthorization`] is recognised once it has been completed.
pub type PendingId = [u8; 16];

/// A request that the gate has interrupted.
#[derive(Clone, Serialize, Deserialize)]
pub struct ApplicationRequest {
    /// The URL to return to.
    pub url: String,
    /// The URL to which the page at `url` posted a form. If set, its access rule applies instead.
    pub form_action: Option<String>,
    /// Login CSRF nonce. Set only for cross-domain sign-in, which uses a one-time code.
    pub nonce: Option<String>,
}
