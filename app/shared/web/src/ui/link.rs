//! Opens the links that hold a secret *ticket*: invitations, reports, recovery links, the set-up link and the link of a
//! shared demo.
//!
//! Proxies log URLs, so the ticket follows the `#`, which browsers do not send. The link's page posts the link to
//! [`OPEN_LINK`] with [`SCRIPT`], or asks the person to paste it. That form moves the ticket into a cookie and returns
//! to the page, which can then be reloaded or shown in another language.

use std::time::Duration;

use data_encoding::HEXLOWER;
use http::header::SET_COOKIE;
use http::request::Parts;
use leptos::prelude::*;
use percent_encoding::percent_decode_str;
use postern_core::model::Secret;
use sha2::{Digest as _, Sha256};

use super::components::{
    CardPage, Emblem, Heading, IconName, Kind, NoScript, PostForm, Submit, TextField, ValidatedBy,
};
use super::path::{OPEN_LINK, Page, id_query};
use super::reply::Reply;
use super::request::query;
use super::site::{Site, site};
use crate::session::cookies::HostCookie;

/// The script that posts the link. A page needs it in every state that its URL can show without a query.
pub const SCRIPT: &str = "link.js";

/// The cookie with the ticket of the link that the browser has opened last.
pub const COOKIE: HostCookie = HostCookie { https_name: "__Host-postern-link", max_age: Duration::from_hours(1) };

/// More than the length of any ticket, and little enough for a cookie.
const MAX_TICKET_LEN: usize = 1024;

/// The room for a pasted link, which a mail filter may have wrapped in a URL of its own.
const MAX_PASTED_LEN: usize = 4096;

/// Returns whatever follows `ticket=` in a link, up to the first character that no ticket has. Text without `ticket=`
/// is taken to be the ticket itself.
pub fn ticket_in(link: &str) -> Secret<String> {
    let link = percent_decode_str(link.trim()).decode_utf8_lossy();
    let rest = link.rsplit("ticket=").next().unwrap_or_default();
    let ticket = rest.chars().take_while(|c| c.is_ascii_alphanumeric() || matches!(c, '-' | '_'));
    Secret::new(ticket.take(MAX_TICKET_LEN).collect())
}

/// Moves the ticket of `link` into the cookie, and redirects to `page`. `parameters` is the rest of the page's query
/// string, such as `&start=3`.
pub fn open(page: Page, link: &str, parameters: &str) -> Reply {
    let ticket = ticket_in(link);
    let query = id_query(&id_of(ticket.expose())) + parameters;
    let cookie = COOKIE.build(ticket.expose().clone(), site().is_https());
    Reply::redirect_to(&page.with_query(&query)).header(SET_COOKIE, cookie.to_string())
}

/// Returns the name under which a URL refers to a ticket without revealing it.
fn id_of(ticket: &str) -> String {
    HEXLOWER.encode(&Sha256::digest(ticket)[..6])
}

/// Returns the ticket in the cookie of a request, whichever link it is from. It is empty if there is none.
pub fn last_ticket(request: &Parts, site: &Site) -> Secret<String> {
    let ticket = COOKIE.values(&request.headers, site.is_https()).next();
    Secret::new(ticket.unwrap_or_default().to_owned())
}

/// Returns the ticket that the current page was [opened](open) with. Returns `None` if the browser has opened another
/// link since, so that a tab never changes from one link to another unnoticed.
pub fn ticket() -> Option<String> {
    let site = site();
    let ticket = with_context(|request: &Parts| last_ticket(request, &site))?;
    (query("id")? == id_of(ticket.expose())).then(|| ticket.expose().clone())
}

/// Responds for a `page` that has no ticket yet, and nothing else to show.
pub fn ask(page: Page) -> Reply {
    Reply::page(t!("link-open"), &[SCRIPT], view! { <OpenLinkPage page /> })
}

#[component]
pub(super) fn OpenLinkPage(page: Page) -> impl IntoView {
    view! {
        <CardPage>
            <Emblem icon=IconName::Mail />
            <Heading title=t!("link-open") lede=t!("link-open", "text") />
            <PasteForm page kind=Kind::Filled />
        </CardPage>
    }
}

/// Asks for the link if JavaScript is off. It belongs on every page that loads [`SCRIPT`] and shows something else.
#[component]
pub fn PasteWithoutScript(
    /// The page that opens the link.
    page: Page,
) -> impl IntoView {
    view! {
        <NoScript>
            <p class="panel">{t!("link-open", "no-script")}</p>
            <PasteForm page kind=Kind::Outlined />
        </NoScript>
    }
}

#[component]
pub(super) fn PasteForm(page: Page, kind: Kind) -> impl IntoView {
    view! {
        <PostForm repeatable=true action=OPEN_LINK class="stack" validated_by=ValidatedBy::Browser>
            <input type="hidden" name="page" value=page.path() />
            <TextField label=t!("link-open", "label") field="link" autocomplete="off" inputmode="url" maxlength=MAX_PASTED_LEN />
            <Submit label=t!("link-open", "submit") kind />
        </PostForm>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The tests of `public/link.js` read the same table.
    #[test]
    fn ticket_is_found_in_every_form_of_a_link_and_in_no_other_link() {
        let table = include_str!("../../../../../public/tests/ticket-links.json");
        let table: serde_json::Value = serde_json::from_str(table).expect("a table");
        let ticket = table["ticket"].as_str().expect("a ticket");

        for (list, is_found) in [("links with the ticket", true), ("links without a ticket", false)] {
            for link in table[list].as_array().expect(list) {
                assert_eq!(ticket_in(link.as_str().expect("a link")).expose() == ticket, is_found, "{link}");
            }
        }
        assert_eq!(ticket_in(ticket).expose(), ticket);
    }

    #[test]
    fn ticket_always_fits_into_a_cookie() {
        assert_eq!(ticket_in("ticket=a; Domain=example.org").expose(), "a");
        assert_eq!(ticket_in(&"a".repeat(MAX_PASTED_LEN)).expose().len(), MAX_TICKET_LEN);
    }
}
