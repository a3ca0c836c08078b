//! The places where a browser tab can continue after a sign-in, step-up or enrolment. The *return address* in a URL is
//! an encrypted `Destination`.

use postern_core::model::{EmailAddress, Timestamp};
use serde::{Deserialize, Serialize};

use super::path::{Page, parameter};

/// Where a browser tab continues after a sign-in, step-up or enrolment.
#[derive(Clone, Serialize, Deserialize)]
pub enum Destination {
    /// A page of the portal, without a query string.
    Page(Page),
    /// An application behind forward auth, reached through [`Page::FORWARD_AUTH`].
    Application(ApplicationRequest),
    /// An application that uses OpenID Connect, reached through [`Page::AUTHORIZATION`].
    Authorization(PendingAuthorization),
    /// A page that is shown first, and that then continues to another destination.
    Via(Page, Box<Self>),
    /// A page and its query string, which is URL-encoded.
    PageWithQuery(Page, String),
}

impl Destination {
    /// Returns the destination for a page and its URL-encoded query, which may be empty.
    pub(super) fn of_page(page: Page, query: &str) -> Self {
        if query.is_empty() { Self::Page(page) } else { Self::PageWithQuery(page, query.to_owned()) }
    }

    /// Returns the portal page to continue on.
    pub const fn page(&self) -> Page {
        match self {
            Self::Page(page) | Self::Via(page, _) | Self::PageWithQuery(page, _) => *page,
            Self::Application(_) => Page::FORWARD_AUTH,
            Self::Authorization(_) => Page::AUTHORIZATION,
        }
    }

    /// Returns the final destination, after any intermediate pages.
    pub fn last(&self) -> &Self {
        if let Self::Via(_, next) = self { next.last() } else { self }
    }
}

/// An application's OpenID Connect authorization request, which is on hold until the user has signed in, verified a
/// factor again or added a factor.
#[derive(Clone, Serialize, Deserialize)]
pub struct PendingAuthorization {
    /// A random id that is used to prevent the request from being completed twice.
    pub id: PendingId,
    /// The name of the application.
    pub application: String,
    /// The request's parameters, URL-encoded.
    pub query: String,
    /// When the application's request arrived.
    pub requested_at: Timestamp,
    /// Whether the user has chosen an account, as `prompt=select_account` requires. They do so either on the page that
    /// asks them, or by signing in.
    pub is_account_selected: bool,
}

impl PendingAuthorization {
    /// Returns the request's `login_hint`, if it is an address.
    pub fn login_hint(&self) -> Option<EmailAddress> {
        parameter(&self.query, "login_hint")?.parse().ok()
    }

    /// Returns this request without its `login_hint`.
    #[must_use]
    pub fn without_login_hint(self) -> Self {
        let others: Vec<_> = self.query.split('&').filter(|pair| !pair.starts_with("login_hint=")).collect();
        Self { query: others.join("&"), ..self }
    }

    /// Returns whether the user may choose which account to complete the request with. This is false if the request has
    /// an `id_token_hint`, which names the only acceptable account (OpenID Connect Core §3.1.2.2).
    pub fn accepts_any_account(&self) -> bool {
        parameter(&self.query, "id_token_hint").is_none()
    }

    /// Returns the host of the redirect URI, if that is an HTTPS URL.
    pub(super) fn host(&self) -> Option<String> {
        let uri =
            url::Url::parse(&parameter(&self.query, "redirect_uri")?).ok().filter(|uri| uri.scheme() == "https")?;
        uri.host_str().map(str::to_owned)
    }
}

/// The random id of a [`PendingAuthorization`]. It lets the portal recognise a request that has already been completed.
pub type PendingId = [u8; 16];

/// A request that forward auth has interrupted.
#[derive(Clone, Serialize, Deserialize)]
pub struct ApplicationRequest {
    /// The URL to return to.
    pub url: String,
    /// If the interrupted request was a form on the page at `url`, the URL to which the form was posted. The access
    /// rule for that URL then applies, instead of the rule for `url`.
    pub form_action: Option<String>,
    /// A nonce that protects against login CSRF. It is set only if the application is on another domain, where the
    /// sign-in is handed over with a one-time code.
    pub nonce: Option<String>,
    /// The name of the application, if it is kept in the store rather than in the rules file.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
}
