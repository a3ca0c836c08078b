//! Self-contained pages, which need no assets and so also work on other hosts. They are used for forward auth refusals,
//! wrong-host errors and the pages shown during a redirect.

use data_encoding::BASE64;
use http::{StatusCode, header};
use leptos::prelude::*;
use postern_identity::i18n;
use sha2::{Digest, Sha256};

use crate::ui::components::{Kind, Mark, NoScript};
use crate::ui::html::to_html;
use crate::ui::link::{self, PasteForm};
use crate::ui::path::Page;
use crate::ui::reply::Reply;
use crate::ui::return_address::FRAGMENT_SCRIPT;
use crate::ui::site::Site;

/// The inline stylesheet. Other hosts do not serve the portal's assets.
const STYLE: &str = include_str!("notice.css");

/// A standalone page with a message and one link.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Notice {
    /// What happened.
    pub heading: String,
    /// The explanation below the heading.
    pub text: String,
    /// The translated text of the link.
    pub link: String,
    /// The absolute URL of the link.
    pub href: String,
    /// Whether the user follows the link, or the page does so automatically.
    pub follow: Follow,
    /// The account to name, so that the user notices if it is the wrong one.
    pub account: Option<SignedInAs>,
}

/// How the link of a [`Notice`] is followed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Follow {
    /// The user opens the link in place of this page.
    SameTab,
    /// The user opens the link in a new tab, and this page stays.
    NewTab,
    /// The page has no link, because the next step is outside the browser. It may show a command instead.
    Never {
        /// A shell command to copy.
        command: Option<String>,
    },
    /// The page redirects to the link automatically. This loads a script, so it works only on the portal's own host.
    Automatically,
    /// The page first loads `images` from other hosts, whose responses set cookies. If the first image loads, the page
    /// redirects to `target`. If that image fails, or if scripts are off, the page redirects to the notice's link
    /// instead. This works only on the portal's own host.
    AfterPrefetch {
        /// The URLs to load.
        images: Vec<String>,
        /// The URL to redirect to once the images have set their cookies.
        target: String,
    },
    /// The page posts these fields to the link automatically, or shows a button if scripts are off. This works only on
    /// the portal's own host.
    ByPost(Vec<(&'static str, String)>),
    /// The page posts the [secret link](link) that it was opened with, or asks for one. This works only on the portal's
    /// own host.
    WithTicket,
}

/// The account that a [`Notice`] is about.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SignedInAs {
    /// The account's email address.
    pub address: String,
    /// The absolute URL of the sign-out page.
    pub sign_out: String,
}

impl Notice {
    /// Returns a notice with an ordinary link.
    pub const fn new(heading: String, text: String, link: String, href: String) -> Self {
        Self { heading, text, link, href, follow: Follow::SameTab, account: None }
    }

    /// Renders the page, with a content security policy that allows only its inline style (CSP Level 3 §2.3.1).
    pub fn reply(&self, site: &Site) -> Reply {
        // A page that posts a form gets no `form-action` directive, because browsers would also apply it to the
        // redirects with which the application answers the form.
        let (script, directives) = match self.follow {
            Follow::SameTab | Follow::NewTab | Follow::Never { .. } => (None, " form-action 'none';"),
            Follow::Automatically => (Some(FRAGMENT_SCRIPT), " form-action 'none';"),
            Follow::AfterPrefetch { .. } => (Some("prefetch.js"), " img-src https:; form-action 'none';"),
            Follow::ByPost(_) => (Some("form-post.js"), ""),
            Follow::WithTicket => (Some(link::SCRIPT), " form-action 'self';"),
        };
        let script = script.and_then(|name| site.assets.script(name)).map(|script| script.path.clone());

        let hash = BASE64.encode(&Sha256::digest(STYLE));
        let scripts = if script.is_some() { " script-src 'self';" } else { "" };
        let policy = format!(
            "default-src 'none';{scripts} style-src 'sha256-{hash}';{directives} frame-ancestors 'none'; base-uri 'none'"
        );

        let html = to_html(view! { <NoticePage notice=self.clone() portal=site.name().to_owned() script /> });
        Reply::html(html).header(header::CONTENT_SECURITY_POLICY, policy)
    }
}

#[component]
#[expect(clippy::disallowed_methods, reason = "the script element is empty, and the style is a constant")]
fn NoticePage(notice: Notice, portal: String, script: Option<String>) -> impl IntoView {
    let Notice { heading, text, link, href, follow, account } = notice;

    let refresh = format!("0; url={href}");
    let redirect = match follow {
        Follow::Automatically => Some(view! { <meta http-equiv="refresh" content=refresh /> }.into_any()),
        Follow::AfterPrefetch { .. } => {
            Some(view! { <NoScript><meta http-equiv="refresh" content=refresh /></NoScript> }.into_any())
        }
        Follow::SameTab | Follow::NewTab | Follow::Never { .. } | Follow::ByPost(_) | Follow::WithTicket => None,
    };

    // A host name in the heading may wrap after each dot.
    let heading_parts = heading.split_inclusive('.').map(|part| view! { {part.to_owned()}<wbr /> }).collect_view();
    let account = account.map(|SignedInAs { address, sign_out }| {
        view! {
            <p class="account">
                {t!("gate-signed-in-as", address = address)}" "<a href=sign_out>{t!("gate-switch-account")}</a>
            </p>
        }
    });

    view! {
        <!DOCTYPE html>
        <html lang=i18n::current().tag()>
            <head>
                <meta charset="utf-8" />
                <meta name="viewport" content="width=device-width, initial-scale=1" />
                <meta name="color-scheme" content="light dark" />
                <title>{format!("{heading} · {portal}")}</title>
                {redirect}
                {script.map(|path| view! { <script type="module" src=path></script> })}
                <style inner_html=STYLE></style>
            </head>
            <body>
                <header><Mark />{portal}</header>
                <main>
                    <h1>{heading_parts}</h1>
                    <p>{text}</p>
                    <NextStep follow href label=link />
                    {account}
                </main>
            </body>
        </html>
    }
}

/// The link of a notice, or the form or command that is shown instead.
#[component]
fn NextStep(follow: Follow, href: String, label: String) -> impl IntoView {
    match follow {
        Follow::SameTab => view! { <a href=href>{label}</a> }.into_any(),
        Follow::NewTab => view! { <a href=href target="_blank">{label}</a> }.into_any(),
        Follow::Never { command } => command.map(|command| view! { <code>{command}</code> }).into_any(),
        Follow::Automatically => view! { <a href=href data-automatic=true>{label}</a> }.into_any(),
        Follow::AfterPrefetch { images, target } => {
            view! { <a href=href data-images=images.join(" ") data-target=target>{label}</a> }.into_any()
        }
        Follow::ByPost(fields) => {
            let inputs =
                fields.into_iter().map(|(name, value)| view! { <input type="hidden" name=name value=value /> });
            view! { <form method="post" action=href>{inputs.collect_view()}<button>{label}</button></form> }.into_any()
        }
        Follow::WithTicket => view! { <PasteForm page=Page::OVERVIEW kind=Kind::Filled /> }.into_any(),
    }
}

/// Renders the error page for an unexpected `Host` header, e.g. from a misconfigured proxy.
pub fn other_host(site: &Site) -> Reply {
    let notice = Notice::new(
        t!("error-other-host"),
        t!("error-answers-at", origin = site.origin()),
        t!("error-go-to", origin = site.origin()),
        format!("{}/", site.origin()),
    );
    notice.reply(site).status(StatusCode::MISDIRECTED_REQUEST)
}

/// Renders the page for a browser that lacks the token of a shared demo.
pub fn demo_needs_link(site: &Site) -> Reply {
    demo_refusal(site, message!("error-demo-link"), Follow::WithTicket)
}

/// Renders the page for a request that a proxy has forwarded to a demo that is only meant for local use. `command` is
/// the shell command that shares the demo.
pub fn demo_not_shared(site: &Site, command: &str) -> Reply {
    demo_refusal(site, message!("error-demo-not-shared"), Follow::Never { command: Some(command.to_owned()) })
}

fn demo_refusal(site: &Site, message: i18n::Message, follow: Follow) -> Reply {
    let notice = Notice::new(message.title, message.text, String::new(), String::new());
    Notice { follow, ..notice }.reply(site).status(StatusCode::FORBIDDEN)
}
