//! The HTML document around a page: head, banner, header and footer.

use std::sync::atomic::Ordering;

use askama::Template;
use http::request::Parts;
use leptos::prelude::{AnyView, IntoAny, Owner, RenderHtml, use_context, with_context};
use leptos::tachys::html::InertElement;

use super::components::{Link, ShowsRefusal};
use super::context::{RequestContext, provide_request};
use super::path::{self, Page};
use super::return_address::{FRAGMENT_SCRIPT, return_application, with_return_address};
use super::site::{Assets, Script, Site, site};
use crate::i18n;
use postern_core::model::Language;
use postern_core::rules::features::{Availability, Features};

/// The markup before the content of a page.
#[derive(Template)]
#[template(path = "document_start.html")]
pub(super) struct Document<'a> {
    pub portal: &'a str,
    pub origin: &'a str,
    pub assets: &'a Assets,
    pub is_demo: bool,
    pub features: Features,
    pub walkthrough: Page,
    /// Whether the account has an administrative role.
    pub has_role: bool,
    /// `None` on pages without a session.
    pub is_signed_in: Option<bool>,
    /// The current path, used to highlight its navigation link.
    pub here: &'a str,
    pub title: &'a str,
    pub scripts: Vec<&'a Script>,
}

/// The markup after the content of a page.
#[derive(Template)]
#[template(path = "document_end.html")]
struct DocumentEnd;

impl Document<'_> {
    /// Returns the view of the whole document. The title depends on what the components of `content` have shown.
    pub(super) fn around(&self, content: AnyView) -> AnyView {
        // Writing to a string cannot fail.
        let start = InertElement::new(self.render().unwrap_or_default());
        let end = InertElement::new(DocumentEnd.render().unwrap_or_default());
        (start, content, end).into_any()
    }

    fn full_title(&self) -> String {
        if use_context().is_some_and(|ShowsRefusal(flag)| flag.load(Ordering::Relaxed)) {
            t!("layout-title-refused", page = self.title, portal = self.portal)
        } else {
            t!("layout-title", page = self.title, portal = self.portal)
        }
    }

    fn description(&self) -> String {
        t!("layout-description", portal = self.portal)
    }

    fn home_label(&self) -> String {
        t!("layout-home", portal = self.portal)
    }

    /// Returns the links to the features that this person may use.
    fn nav(&self) -> Vec<Link> {
        let is_usable = |availability: Availability| availability.check(self.is_signed_in == Some(true)).is_ok();
        let links = [
            (is_usable(self.features.walkthrough), t!("layout-walkthrough"), self.walkthrough),
            (is_usable(self.features.vault), t!("layout-vault"), Page::Vault),
            (is_usable(self.features.quorum), t!("layout-quorum"), Page::Quorum),
            (is_usable(self.features.clients), t!("layout-api"), Page::Clients),
            (self.has_role || self.is_demo, t!("layout-admin"), Page::Admin),
        ];
        let shown = links.into_iter().filter(|(is_shown, ..)| *is_shown);
        shown.map(|(_, label, page)| Link { label, path: page.path() }).collect()
    }

    /// Returns `None` on pages without a session, which cannot tell whether "Account" or "Sign in" applies.
    fn account_link(&self) -> Option<Link> {
        Some(if self.is_signed_in? {
            Link { label: t!("layout-account"), path: Page::Account.path() }
        } else {
            Link { label: t!("layout-sign-in"), path: Page::SignIn.path() }
        })
    }

    /// Returns the URL of a link in the header. "Sign in" keeps the return address, because it is on the way.
    fn href(link: &Link) -> String {
        if link.path == Page::SignIn.path() { with_return_address(link.path) } else { link.path.to_owned() }
    }

    /// Returns raw HTML, which is safe because it contains only translations and constant paths.
    fn demo_banner() -> String {
        let outbox = format!(r#"<a href="{}">{}</a>"#, Page::Outbox, t!("layout-demo-text", "outbox"));
        let authenticator = format!(r#"<a href="{}">{}</a>"#, Page::Phone, t!("layout-demo-text", "authenticator"));
        t!("layout-demo-text", outbox = outbox, authenticator = authenticator)
    }
}

/// Renders a view without the markers that hydration needs between text nodes. Escaped text cannot contain them.
pub(super) fn to_html(view: impl RenderHtml) -> String {
    view.to_html().replace("<!>", "")
}

/// Renders a document without a session, outside of a page loader or server function.
pub fn render_document<V: IntoAny>(
    site: &Site,
    here: &str,
    title: impl AsRef<str>,
    scripts: &[&str],
    view: impl FnOnce() -> V,
) -> String {
    Owner::default().with(|| {
        provide_request(site);
        to_html(document(site, here, title.as_ref(), scripts, view().into_any()))
    })
}

/// Returns the view of the document for the current request.
pub(super) fn current_document(title: &str, scripts: &[&str], view: AnyView) -> AnyView {
    let uri = with_context(|parts: &Parts| parts.uri.clone()).unwrap_or_default();
    document(&site(), uri.path(), title, scripts, view)
}

fn document(site: &Site, here: &str, title: &str, scripts: &[&str], view: AnyView) -> AnyView {
    let fragment_script = return_application().filter(|(_, page)| *page == Page::Gate).map(|_| FRAGMENT_SCRIPT);
    let document = Document {
        portal: site.name(),
        origin: &site.origin,
        assets: &site.assets,
        is_demo: site.demo,
        features: site.features(),
        walkthrough: site.walkthrough(),
        has_role: with_context(RequestContext::has_role).unwrap_or_default(),
        is_signed_in: with_context(|request: &RequestContext| request.context.is_signed_in()),
        here,
        title,
        scripts: scripts.iter().copied().chain(fragment_script).filter_map(|name| site.assets.script(name)).collect(),
    };
    document.around(view)
}
