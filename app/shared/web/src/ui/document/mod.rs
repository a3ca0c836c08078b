//! The HTML document around a page: head, banner, header and footer.

mod footer;
mod head;
mod header;
mod shell;

use std::sync::atomic::Ordering;

use http::request::Parts;
use leptos::prelude::{AnyView, IntoAny, Owner, use_context, view, with_context};
use leptos::tachys::html::InertElement;
use postern_core::rules::Features;
use postern_identity::i18n;

use self::shell::Shell;
use super::components::{ChosenFrame, Link, PageFrame, ShowsRefusal};
use super::html::to_html;
use super::path::{self, Page};
use super::prerendered::prerendered_html;
use super::request::provide_site;
use super::return_address::{FRAGMENT_SCRIPT, ReturnAddress};
use super::site::{Assets, Script, Site, site};
use super::visitor::Visitor;

/// Stands for the content of a page while the rest of its document is rendered. Escaped text cannot contain it.
const CONTENT_MARKER: &str = "<!--content-->";

/// What the [`Shell`] shows around the content of a page.
#[expect(clippy::struct_excessive_bools, reason = "independent facts")]
pub(super) struct Document<'a> {
    pub portal: &'a str,
    pub origin: &'a str,
    pub assets: &'a Assets,
    pub is_demo: bool,
    /// Whether the portal has applications and an admin console. A demo then also has a sample company.
    pub has_organisation: bool,
    pub support: Option<&'a str>,
    /// The optional features that this person may use.
    pub tools: Vec<Link>,
    /// Whether visitors see the links to the optional features in the header. The link to API keys stays in the footer.
    /// If this is false, as on an organisation's portal, all the links are in the footer.
    pub lists_tools_in_header: bool,
    /// The admin console's page, if it should be linked: in the demo, and for an account with a role.
    pub console: Option<Page>,
    /// Whether the page has loaded the session. If it has not, it cannot tell whether somebody is signed in, and shows
    /// no sign-in link.
    pub has_session: bool,
    /// The name or address of whoever is signed in.
    pub person: Option<String>,
    /// The current path, used to highlight its navigation link.
    pub here: &'a str,
    /// The URL that opens this page again in another language, if there is one.
    pub page: Option<&'a str>,
    pub title: &'a str,
    pub shows_refusal: bool,
    pub scripts: Vec<&'a Script>,
    frame: Frame,
}

/// A name in the Leptos context that replaces the portal's name in the page title and the header. The demo uses it to
/// show the name of its sample company.
#[derive(Clone, Copy)]
pub struct OrganisationName(pub &'static str);

/// What surrounds the content of a page. Each frame has its own stylesheet (`style/order`).
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
enum Frame {
    /// The organisation's name above one card, without navigation.
    Card,
    /// The header for visitors.
    Site,
    /// The top bar of somebody who is signed in.
    Employee,
    /// No header. This frame uses the same stylesheet as `Employee`.
    Bare,
    /// The sidebar of the admin console.
    Console,
}

impl Document<'_> {
    fn stylesheet(&self) -> &str {
        match self.frame {
            Frame::Card => &self.assets.card_stylesheet,
            Frame::Site => &self.assets.site_stylesheet,
            Frame::Employee | Frame::Bare => &self.assets.employee_stylesheet,
            Frame::Console => &self.assets.console_stylesheet,
        }
    }

    /// Returns the page to which the logo links.
    fn home(&self) -> Page {
        if self.frame == Frame::Console {
            Page::ADMIN
        } else if self.person.is_some() && !self.lists_tools_in_header {
            Page::ACCOUNT
        } else {
            Page::OVERVIEW
        }
    }

    fn full_title(&self) -> String {
        if self.shows_refusal {
            t!("layout-title-refused", page = self.title, portal = self.portal)
        } else {
            t!("layout-title", page = self.title, portal = self.portal)
        }
    }

    /// Returns the links of the main navigation.
    fn nav(&self) -> Vec<Link> {
        let link = |label: String, page: Page| Link { label, path: page.path() };
        let mut links = match self.frame {
            Frame::Employee => {
                let home = if self.has_organisation { t!("layout-applications") } else { t!("layout-account-home") };
                let vault = self.tools.iter().filter(|tool| is_tab(tool)).cloned();
                let account =
                    [link(t!("layout-security"), Page::SECURITY), link(t!("layout-activity"), Page::ACTIVITY)];
                [link(home, Page::ACCOUNT)].into_iter().chain(vault).chain(account).collect()
            }
            Frame::Site if self.lists_tools_in_header => return self.walkthrough_nav(),
            Frame::Site | Frame::Card | Frame::Bare | Frame::Console => Vec::new(),
        };
        links.extend(self.console.map(|page| link(t!("layout-admin"), page)));
        links
    }

    /// Returns the main navigation for visitors of a portal whose front page is the walkthrough. It has no link to
    /// the console, because the demo's front page has a card for that.
    fn walkthrough_nav(&self) -> Vec<Link> {
        let mut links: Vec<_> = self.tools.iter().filter(|tool| !self.is_in_footer(tool)).cloned().collect();
        links.push(Link { label: t!("layout-api"), path: path::API_REFERENCE });
        if self.is_demo {
            links.push(Link { label: t!("layout-install"), path: Page::INSTALL.path() });
        }
        links
    }

    /// Returns the links in the footer for visitors, which are the links that the main navigation leaves out.
    fn footer_links(&self) -> Vec<Link> {
        let mut links: Vec<_> = self.tools.iter().filter(|tool| self.is_in_footer(tool)).cloned().collect();
        if !self.lists_tools_in_header {
            links.push(Link { label: t!("layout-api-reference"), path: path::API_REFERENCE });
        }
        links
    }

    /// Returns whether this is the sign-in card serving as the portal's front page. Its footer then links to the tools
    /// that are open to visitors.
    fn is_front_card(&self) -> bool {
        !self.lists_tools_in_header && self.here == Page::SIGN_IN.path() && ReturnAddress::current().is_none()
    }

    /// Returns whether the footer needs a sign-out link, because somebody is signed in and neither a menu nor the
    /// page's content offers one.
    fn needs_sign_out_link(&self) -> bool {
        let ChosenFrame(chosen) = use_context().unwrap_or_default();
        self.person.is_some() && matches!(chosen.get(), Some(PageFrame::Card { has_sign_out: false }))
    }

    fn is_in_footer(&self, tool: &Link) -> bool {
        !self.lists_tools_in_header || tool.path == Page::API_KEYS.path()
    }
}

/// Returns whether the link to an optional feature gets its own tab in the top bar. Only the vault does, and the other
/// features are listed in the account menu.
fn is_tab(tool: &Link) -> bool {
    tool.path == Page::VAULT.path()
}

/// Returns the links to the optional features that a visitor, or somebody who is signed in, may use.
pub fn tools(features: Features, walkthrough: Page, is_signed_in: bool) -> Vec<Link> {
    let tools = [
        (features.walkthrough, t!("layout-walkthrough"), walkthrough),
        (features.vault, t!("layout-vault"), Page::VAULT),
        (features.quorum, t!("layout-quorum"), Page::QUORUM),
        (features.mfa_api, t!("layout-api-keys"), Page::API_KEYS),
    ];
    let usable = tools.into_iter().filter(|(availability, ..)| availability.check(is_signed_in).is_ok());
    usable.map(|(_, label, page)| Link { label, path: page.path() }).collect()
}

/// Renders a document without a session, outside of [`page_context`](super::page_context).
pub fn render_document<V: IntoAny>(
    site: &Site,
    here: &str,
    title: impl AsRef<str>,
    scripts: &[&str],
    view: impl FnOnce() -> V,
) -> String {
    Owner::default().with(|| {
        provide_site(site);
        document(site, here, title.as_ref(), scripts, view().into_any())
    })
}

/// Renders a fragment of HTML for a script to insert into a page. It does not use the session.
pub fn render_fragment<V: IntoAny>(site: &Site, view: impl FnOnce() -> V) -> String {
    Owner::default().with(|| {
        provide_site(site);
        to_html(view().into_any())
    })
}

/// Renders the document for the current request.
pub(super) fn current_document(title: &str, scripts: &[&str], view: AnyView) -> String {
    let uri = with_context(|parts: &Parts| parts.uri.clone()).unwrap_or_default();
    document(&site(), uri.path(), title, scripts, view)
}

/// Wraps a page's `content` in the whole HTML document. The components in `content` have chosen the document's frame.
fn document(site: &Site, here: &str, title: &str, scripts: &[&str], content: AnyView) -> String {
    let outline = Outline::current(site, here, title, scripts);
    // A query can hold a secret, and would rarely be asked for again.
    let is_common =
        outline.person.is_none() && outline.frame != Frame::Console && outline.page.as_deref() == Some(here);
    let shell = if is_common { prerendered_html(&outline, Outline::shell) } else { to_html(outline.shell()) };

    let (before, after) = shell.split_once(CONTENT_MARKER).expect("every frame has the content");
    [before, &to_html(content), after].concat()
}

/// What a [`Document`] takes from the request.
#[derive(Hash)]
struct Outline<'a> {
    organisation: Option<&'static str>,
    origin: String,
    has_session: bool,
    has_role: bool,
    person: Option<String>,
    here: &'a str,
    page: Option<String>,
    title: &'a str,
    shows_refusal: bool,
    scripts: &'a [&'a str],
    frame: Frame,
}

impl<'a> Outline<'a> {
    fn current(site: &Site, here: &'a str, title: &'a str, scripts: &'a [&'a str]) -> Self {
        let visitor = Visitor::with_current(|visitor| (visitor.person(), visitor.has_role()));
        let has_session = visitor.is_some();
        let (person, has_role) = visitor.unwrap_or_default();

        let ChosenFrame(chosen) = use_context().unwrap_or_default();
        let frame = match chosen.get() {
            Some(PageFrame::Card { .. }) => Frame::Card,
            Some(PageFrame::Bare) => Frame::Bare,
            Some(PageFrame::Console(_)) => Frame::Console,
            None if person.is_some() => Frame::Employee,
            None => Frame::Site,
        };

        Self {
            organisation: use_context().filter(|_| has_session).map(|OrganisationName(name)| name),
            origin: site.origin(),
            has_session,
            has_role,
            person,
            here,
            page: i18n::page(),
            title,
            shows_refusal: use_context().is_some_and(|ShowsRefusal(flag)| flag.load(Ordering::Relaxed)),
            scripts,
            frame,
        }
    }

    /// Renders the document around a [`CONTENT_MARKER`].
    fn shell(&self) -> AnyView {
        let site = site();
        let leads_to_forward_auth =
            ReturnAddress::current().is_some_and(|it| it.destination.last().page() == Page::FORWARD_AUTH);
        let scripts = self.scripts.iter().copied().chain(leads_to_forward_auth.then_some(FRAGMENT_SCRIPT));

        let document = &Document {
            portal: self.organisation.unwrap_or(site.name()),
            origin: &self.origin,
            assets: &site.assets,
            is_demo: site.demo,
            has_organisation: site.has_organisation(),
            support: site.support.as_deref(),
            tools: tools(site.features(), site.walkthrough(), self.person.is_some()),
            lists_tools_in_header: site.walkthrough_is_home,
            console: (site.has_organisation() && (self.has_role || site.demo)).then_some(Page::ADMIN),
            has_session: self.has_session,
            person: self.person.clone(),
            here: self.here,
            page: self.page.as_deref(),
            title: self.title,
            shows_refusal: self.shows_refusal,
            scripts: scripts.filter_map(|name| site.assets.script(name)).collect(),
            frame: self.frame,
        };
        view! { <Shell document content=InertElement::new(CONTENT_MARKER).into_any() /> }.into_any()
    }
}
