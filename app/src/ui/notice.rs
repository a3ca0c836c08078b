//! Self-contained pages without external assets, for wrong-host errors and redirect interstitials.

use askama::Template;
use data_encoding::BASE64;
use http::{StatusCode, header};
use sha2::{Digest, Sha256};

use super::context::Site;
use super::reply::Reply;
use crate::i18n;

/// A standalone page with a message and one link.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Notice {
    pub heading: String,
    pub text: String,
    pub link: String,
    /// The absolute URL of the link.
    pub href: String,
    /// Whether the page redirects to the link automatically.
    pub refreshes: bool,
}

#[derive(Template)]
#[template(path = "notice.html")]
struct Document<'a> {
    language: &'static str,
    portal: &'a str,
    notice: &'a Notice,
}

impl Notice {
    /// Renders the page, with a content security policy that allows only its inline style (CSP Level 3 §2.3.1).
    pub fn reply(&self, site: &Site) -> Reply {
        let page = Document { language: i18n::current().tag(), portal: site.name(), notice: self };
        let html = page.render().unwrap_or_default();
        // The text between the tags of the template's only style element.
        let style = html.split("style>").nth(1).and_then(|inside| inside.strip_suffix("</")).unwrap_or_default();
        let hash = BASE64.encode(&Sha256::digest(style));
        let policy = format!(
            "default-src 'none'; style-src 'sha256-{hash}'; form-action 'none'; frame-ancestors 'none'; base-uri 'none'"
        );
        Reply::html(html).header(header::CONTENT_SECURITY_POLICY, policy)
    }
}

/// Renders the error page for an unexpected `Host` header, e.g. from a misconfigured proxy.
pub fn other_host(site: &Site) -> Reply {
    let notice = Notice {
        heading: t!("error-other-host"),
        text: t!("error-answers-at", origin = &site.origin),
        link: t!("error-go-to", origin = &site.origin),
        href: format!("{}/", site.origin),
        refreshes: false,
    };
    notice.reply(site).status(StatusCode::MISDIRECTED_REQUEST)
}
