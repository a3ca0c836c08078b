//! What pages and server functions return.

use axum::Extension;
use axum::response::{IntoResponse, Response};
use http::{HeaderName, HeaderValue, StatusCode, header};
use leptos::prelude::IntoAny;
use postern_core::engine::InternalError;
use serde::Serialize;

use super::destination::Destination;
use super::document::current_document;
use super::flash::{FlashMessage, FormAgain, NextPage, Outcome};
use super::path::{Page, id_query};
use super::result::UiError;
use super::return_address::{ReturnAddress, with_return_address};
use super::site::{Site, site};
use super::visitor::Visitor;
use crate::session::address_cookie;

const HTML: &str = "text/html; charset=utf-8";

/// The result of a page's handler or a server function.
pub type UiResult<T = Reply> = Result<T, UiError>;

/// A page, a file, or a redirect with an optional flash message. It has no `Debug`, because pages contain secrets.
#[derive(Default)]
#[must_use]
pub struct Reply {
    response: http::Response<String>,
    next: Option<NextPage>,
}

impl Reply {
    /// Responds with `view` inside the portal's HTML document, and loads `scripts` from `public/`. A form should
    /// respond with a page only to show a secret, which must not be stored in a flash message. Otherwise it should
    /// redirect.
    pub fn page(title: impl AsRef<str>, scripts: &[&str], view: impl IntoAny) -> Self {
        Self::html(current_document(title.as_ref(), scripts, view.into_any()))
    }

    /// Responds with a complete document.
    pub fn html(html: String) -> Self {
        Self::body(HTML, html)
    }

    /// Responds with a JSON file to download.
    pub fn file(name: &str, content: &impl Serialize) -> Self {
        // Serialising these plain structs cannot fail.
        Self::body("application/json", serde_json::to_string(content).unwrap_or_default())
            .header(header::CONTENT_DISPOSITION, format!("attachment; filename=\"{name}\""))
    }

    fn body(media_type: &'static str, body: String) -> Self {
        Self { response: Response::new(body), next: None }
            .header(header::CONTENT_TYPE, HeaderValue::from_static(media_type))
    }

    /// Redirects with 303 See Other, passing on the return address. A form that redirects to its own page clears the
    /// previous flash message.
    pub fn redirect(page: Page) -> Self {
        Self { next: Some(NextPage { page, flash: None }), ..Self::redirect_to(&with_return_address(page.path())) }
    }

    /// Redirects to a location that the caller has built or validated.
    pub fn redirect_to(location: &str) -> Self {
        Self::default().status(StatusCode::SEE_OTHER).header(header::LOCATION, location)
    }

    /// Redirects with a success flash message.
    pub fn done(outcome: Outcome, page: Page) -> Self {
        Self::flash(outcome, page)
    }

    /// Redirects with a flash message.
    pub fn flash(message: impl Into<FlashMessage>, page: Page) -> Self {
        Self { next: Some(NextPage { page, flash: Some(message.into()) }), ..Self::redirect(page) }
    }

    /// Redirects to `page`, which shows the submitted form again without an error. Values that are added with
    /// [`with`](Self::with) replace the submitted values of that name.
    pub fn form_again(page: Page) -> Self {
        let mut reply = Self::flash(FlashMessage::default(), page);
        reply.response.extensions_mut().insert(FormAgain);
        reply
    }

    /// Stores the flash message at once, and fails if that is not possible. Otherwise such a failure is only logged,
    /// which is right for a success, but would make a refusal look like one.
    pub(super) async fn store_flash(mut self, visitor: &Visitor) -> Result<Self, InternalError> {
        if let Some(NextPage { page, flash: Some(flash) }) = self.next.take() {
            visitor.set_flash(page, &flash).await?;
        }
        Ok(self)
    }

    /// Passes a value to the target of a redirect, in the flash message.
    pub fn with(mut self, name: &'static str, value: impl Into<String>) -> Self {
        if let Some(NextPage { flash, .. }) = &mut self.next {
            *flash = Some(flash.take().unwrap_or_default().with(name, value));
        }
        self
    }

    /// Adds the query parameter `id` to the target of a redirect.
    pub fn for_id(self, id: &str) -> Self {
        self.with_query(&id_query(id))
    }

    /// Sets the query string of the target of a redirect. It must be encoded, and may be empty.
    pub fn with_query(mut self, query: &str) -> Self {
        let Some(NextPage { page, .. }) = self.next else { return self };
        self.response.headers_mut().remove(header::LOCATION);
        self.header(header::LOCATION, with_return_address(&page.with_query(query)))
    }

    /// Replaces the HTTP status of the response.
    pub fn status(mut self, status: StatusCode) -> Self {
        *self.response.status_mut() = status;
        self
    }

    /// Adds a `Set-Cookie` header.
    pub fn cookie(self, cookie: impl Into<Option<HeaderValue>>) -> Self {
        match cookie.into() {
            Some(cookie) => self.header(header::SET_COOKIE, cookie),
            None => self,
        }
    }

    /// Deletes the cookie with the address that the browser last signed in with.
    pub fn forget_address(self) -> Self {
        self.header(header::SET_COOKIE, address_cookie::COOKIE.removal(site().is_https()).to_string())
    }

    /// Adds a header, if its value is valid.
    pub fn header(mut self, name: HeaderName, value: impl TryInto<HeaderValue>) -> Self {
        if let Ok(value) = value.try_into() {
            self.response.headers_mut().append(name, value);
        }
        self
    }
}

impl IntoResponse for Reply {
    fn into_response(self) -> Response {
        (self.next.map(Extension), self.response).into_response()
    }
}

/// Redirects to the sign-in page, which afterwards continues at `page` with the URL-encoded `query`. The query may be
/// empty. If it is too long for a return address, the sign-in continues at the account's page instead.
pub fn sign_in_first(site: &Site, page: Page, query: &str) -> Reply {
    Reply::redirect_to(&sign_in_url(site, page, query))
}

pub(super) fn sign_in_url(site: &Site, page: Page, query: &str) -> String {
    let address = ReturnAddress::new(site, Destination::of_page(page, query));
    address.map_or_else(|_| Page::SIGN_IN.to_string(), |address| address.append_to(Page::SIGN_IN.path()))
}
