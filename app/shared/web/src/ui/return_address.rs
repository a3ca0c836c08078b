//! The return address, which says where a browser tab continues after a sign-in, step-up or enrolment.
//!
//! It cannot be kept in the session, which all tabs share, so it travels in the URL as the query parameter `return`.
//! Forms, button links and redirects pass it on. It is encrypted, so it can only name a destination that the portal has
//! chosen.

use leptos::prelude::{provide_context, use_context};
use postern_core::engine::InternalError;
use postern_core::model::Target;

use super::destination::{Destination, PendingAuthorization};
use super::path::{Page, RETURN_PARAMETER, parameter};
use super::site::Site;
use super::tables;

/// The script that passes the URL fragment along with the return address. Servers never see fragments.
pub(super) const FRAGMENT_SCRIPT: &str = "return-address.js";

/// A destination, together with the encrypted token that represents it in a URL.
#[derive(Clone)]
pub struct ReturnAddress {
    /// Where the tab continues.
    pub destination: Destination,
    token: String,
}

impl ReturnAddress {
    /// Encrypts a destination.
    ///
    /// # Errors
    /// Fails if the destination exceeds its size limit.
    pub fn new(site: &Site, destination: Destination) -> Result<Self, InternalError> {
        let token = site.records().seal_text(&tables::return_address(), &destination)?;
        Ok(Self { destination, token })
    }

    /// Reads the return address from a query string. Returns `None` if it is missing or invalid.
    pub(super) fn from_query(site: &Site, query: &str) -> Option<Self> {
        let token = parameter(query, RETURN_PARAMETER)?;
        let destination = site.records().open_text(&tables::return_address(), &token).ok()?;
        Some(Self { destination, token })
    }

    /// Makes a sign-in continue at `target`, the path and query of a page, unless the request has a return address
    /// already. Does nothing for a form's path, and if the sign-in leads to the page anyway or takes its place.
    pub(super) fn lead_back_to(site: &Site, target: &str) {
        let (path, query) = target.split_once('?').unwrap_or((target, ""));
        if Self::current().is_none()
            && let Some(page) = Page::find(path).filter(|page| ![Page::ACCOUNT, Page::STEP_UP].contains(page))
            && let Ok(address) = Self::new(site, Destination::of_page(page, query))
        {
            address.set_current();
        }
    }

    /// Returns the current request's return address, if it has one.
    pub fn current() -> Option<Self> {
        use_context()
    }

    /// Makes this the current request's return address, which its forms, button links and redirects then pass on.
    pub fn set_current(self) {
        provide_context(self);
    }

    /// Returns the portal page to continue on.
    pub const fn page(&self) -> Page {
        self.destination.page()
    }

    /// Appends this return address to `url`, as the query parameter `return`.
    ///
    /// The URL is returned unchanged if it is external, or already has a return address. If the URL is the destination
    /// itself, it needs no return address, and gets only the destination's own query string, if there is one.
    pub fn append_to(&self, url: &str) -> String {
        if let Destination::PageWithQuery(page, query) = &self.destination
            && page.path() == url
        {
            return page.with_query(query);
        }
        let parameter = format!("{RETURN_PARAMETER}={}", self.token);
        let is_destination = matches!(self.destination, Destination::Page(page) if page.path() == url);
        let has_address = ['?', '&'].iter().any(|separator| url.contains(&format!("{separator}{RETURN_PARAMETER}=")));
        if !url.starts_with('/') || is_destination || has_address {
            return url.to_owned();
        }
        let (url, fragment) = url.split_at(url.find('#').unwrap_or(url.len()));
        let separator = if url.contains('?') { '&' } else { '?' };
        format!("{url}{separator}{parameter}{fragment}")
    }
}

/// Appends the current request's return address, if any, to a local URL.
pub fn with_return_address(url: &str) -> String {
    ReturnAddress::current().map_or_else(|| url.to_owned(), |address| address.append_to(url))
}

/// Appends a new return address to `url`, so that the user continues at the page `then` afterwards. `url` may be a
/// [`Page`].
pub fn returning_to(url: impl std::fmt::Display, then: Page) -> String {
    let url = url.to_string();
    let address = use_context::<Site>().and_then(|site| ReturnAddress::new(&site, Destination::Page(then)).ok());
    address.map(|address| address.append_to(&url)).unwrap_or(url)
}

/// Returns the page on which this tab continues after a sign-in or an enrolment.
pub fn next_page() -> Page {
    ReturnAddress::current().map_or(Page::ACCOUNT, |address| address.page())
}

/// Returns the pending OpenID Connect authorization request, if the current return address leads to one.
pub fn pending_authorization() -> Option<PendingAuthorization> {
    let Destination::Authorization(pending) = ReturnAddress::current()?.destination else { return None };
    Some(pending)
}

/// The application that a return address leads to.
#[derive(Clone, Debug)]
pub struct ReturnApplication {
    /// The application's name, or its host if it has no name.
    pub name: String,
    /// The host that the browser will go to. A native application has none.
    pub host: Option<String>,
    /// The portal's page that sends the browser on to the application.
    pub page: Page,
}

/// Returns the application that the user will be sent to after this sign-in or step-up. Returns `None` unless the
/// current return address leads directly to an application.
pub fn return_application() -> Option<ReturnApplication> {
    let address = ReturnAddress::current()?;
    let (name, host) = match &address.destination {
        Destination::Page(_) | Destination::PageWithQuery(..) | Destination::Via(..) => return None,
        Destination::Application(request) => {
            let host = request.url.parse::<Target>().ok()?.host().to_owned();
            (request.name.clone().unwrap_or_else(|| host.clone()), Some(host))
        }
        Destination::Authorization(pending) => (pending.application.clone(), pending.host()),
    };
    Some(ReturnApplication { name, host, page: address.page() })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn address_is_appended_only_to_local_urls_other_than_its_destination() {
        let address = ReturnAddress { destination: Destination::Page(Page::API_KEYS), token: "x".to_owned() };

        for (url, expected) in [
            ("/sign-in", "/sign-in?return=x"),
            ("/sign-in?with=totp", "/sign-in?with=totp&return=x"),
            ("/account#codes", "/account?return=x#codes"),
            ("/sign-in?return=x", "/sign-in?return=x"),
            ("/sign-in?return=y", "/sign-in?return=y"),
            ("/api-keys", "/api-keys"),
            ("otpauth://totp/a?secret=b", "otpauth://totp/a?secret=b"),
        ] {
            assert_eq!(address.append_to(url), expected);
        }
    }
}
