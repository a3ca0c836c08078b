//! The whole document: head, banner, header, footer, and a page in between.

use askama::Template;
use leptos::prelude::{AnyView, RenderHtml as _};

use crate::i18n;
use crate::web::context::{Assets, Script};
use crate::web::path::CHOOSE_LANGUAGE;
use crate::web::refusal_mark;
use postern_core::model::Language;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Link {
    pub label: String,
    pub path: &'static str,
}

/// The pages that only a demo has.
#[derive(Clone, Copy, Debug)]
pub struct DemoLinks {
    pub outbox: &'static str,
    pub phone: &'static str,
}

/// The user, as far as the navigation is concerned.
#[derive(Clone, Copy, Debug)]
pub enum Person {
    Visitor {
        sign_in: &'static str,
    },
    /// `sign_out` is the target of a form.
    SignedIn {
        account: &'static str,
        sign_out: &'static str,
    },
    /// For pages without a session. The account page asks visitors to sign in.
    Unknown {
        account: &'static str,
    },
}

/// The parts of a document around its page.
#[derive(Clone, Debug)]
pub struct Frame<'a> {
    /// The name of the portal.
    pub name: &'a str,
    /// The title of the page. The name of the portal is appended.
    pub title: String,
    pub assets: &'a Assets,
    /// The preview image for messengers, as a full URL.
    pub social_card: String,
    pub scripts: Vec<&'a Script>,
    /// The path of the manifest, for a page that can be installed.
    pub manifest: Option<&'static str>,
    pub home: &'static str,
    /// The path of this page, whose link is marked.
    pub here: &'static str,
    pub nav: Vec<Link>,
    pub person: Person,
    pub footer: Vec<Link>,
    /// Only in a demo.
    pub demo: Option<DemoLinks>,
    pub version: &'static str,
}

#[derive(Template)]
#[template(path = "document.html")]
struct Document<'a> {
    frame: &'a Frame<'a>,
    language: Language,
    title: String,
    description: String,
    /// The label of the link to the front page.
    home: String,
    account: Link,
    /// The target of the form.
    sign_out: Option<&'static str>,
    /// Path and query of this page, if it can be opened again in another language.
    address: Option<String>,
    choose_language: &'static str,
    version: String,
    /// The demo banner, as HTML.
    demo: Option<String>,
    page: String,
}

/// Renders a page in its document.
pub fn document(frame: &Frame<'_>, page: AnyView) -> String {
    // Rendered before the title, which says whether the page shows a refusal.
    // Leptos puts markers between text nodes, which only hydration needs. Escaped text cannot contain them.
    let page = page.to_html().replace("<!>", "");
    let title = if refusal_mark::is_set() {
        t!("layout-title-refused", page = &frame.title, portal = frame.name)
    } else {
        t!("layout-title", page = &frame.title, portal = frame.name)
    };
    let (account, sign_out) = match frame.person {
        Person::Visitor { sign_in } => (Link { label: t!("layout-sign-in"), path: sign_in }, None),
        Person::SignedIn { account, sign_out } => (Link { label: t!("layout-account"), path: account }, Some(sign_out)),
        Person::Unknown { account } => (Link { label: t!("layout-account"), path: account }, None),
    };
    let document = Document {
        frame,
        language: i18n::current(),
        title,
        description: t!("layout-description", portal = frame.name),
        home: t!("layout-home", portal = frame.name),
        account,
        sign_out,
        address: i18n::page(),
        choose_language: CHOOSE_LANGUAGE,
        version: format!("Postern {}", frame.version),
        demo: frame.demo.map(demo_banner),
        page,
    };
    // Writing to a string cannot fail.
    document.render().unwrap_or_default()
}

/// Returns the text of the demo banner as HTML. Only translations and constant paths go into it.
fn demo_banner(links: DemoLinks) -> String {
    let outbox = format!(r#"<a href="{}">{}</a>"#, links.outbox, t!("layout-demo-text", "outbox"));
    let authenticator = format!(r#"<a href="{}">{}</a>"#, links.phone, t!("layout-demo-text", "authenticator"));
    t!("layout-demo-text", outbox = outbox, authenticator = authenticator)
}
