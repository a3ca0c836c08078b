//! The form to which every page posts a [link with a secret ticket](link).

use http::header::SET_COOKIE;
use http::request::Parts;
use postern_web::session::DemoToken;
use postern_web::ui::link;
use postern_web::ui::prelude::*;

use crate::AccountPages;

pub fn routes() -> Router<AccountPages> {
    Router::new().merge(sessionless_form::<OpenLink>())
}

/// Moves the ticket of `link` into a cookie, and returns to `page`, which checks the ticket. A shared demo lets anybody
/// post this form, so it must not read or change the store.
#[server(prefix = "/forms", endpoint = "link", protocol = HtmlForm<AccountPages>)]
async fn open_link(page: Text, link: SecretText) -> UiResult {
    let request: Parts = extract().await?;
    let page = Page::find(page.text()).unwrap_or(Page::OVERVIEW);

    Ok(match request.extensions.get::<DemoToken>() {
        Some(token) if token.is(link::ticket_in(link.text()).expose()) => {
            Reply::redirect_to(page.path()).header(SET_COOKIE, token.for_browser(site().is_https()).to_string())
        }
        _ => link::open(page, link.text(), ""),
    })
}
