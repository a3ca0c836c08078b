//! Pages that load no other files: they are shown at another address than the portal's, or only for a moment.

use askama::Template;
use data_encoding::BASE64;
use sha2::{Digest, Sha256};

use super::context::Site;
use crate::i18n;

/// What the page says, and its only link.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Notice {
    pub heading: String,
    pub text: String,
    pub link: String,
    /// The whole address that the link leads to.
    pub href: String,
    /// Whether browsers follow the link by themselves.
    pub refreshes: bool,
}

#[derive(Template)]
#[template(path = "notice.html")]
struct Document<'a> {
    language: &'static str,
    portal: &'a str,
    notice: &'a Notice,
}

/// A page with an inline style element.
pub struct StyledPage {
    pub html: String,
    /// The only source of styles that the page's content security policy allows: the hash of its style (CSP Level 3
    /// §2.3.1).
    pub style_source: String,
}

pub fn render_notice(site: &Site, notice: &Notice) -> StyledPage {
    let page = Document { language: i18n::current().tag(), portal: site.name(), notice };
    let html = page.render().unwrap_or_default();
    // The text between the tags of the template's only style element.
    let style = html.split("style>").nth(1).and_then(|inside| inside.strip_suffix("</")).unwrap_or_default();
    let style_source = format!("'sha256-{}'", BASE64.encode(&Sha256::digest(style)));
    StyledPage { html, style_source }
}

/// Renders the page for a request that names another host than the portal's, such as one from a misconfigured proxy.
pub fn other_host(site: &Site) -> StyledPage {
    let notice = Notice {
        heading: t!("error-other-host"),
        text: t!("error-answers-at", origin = &site.origin),
        link: t!("error-go-to", origin = &site.origin),
        href: format!("{}/", site.origin),
        refreshes: false,
    };
    render_notice(site, &notice)
}
