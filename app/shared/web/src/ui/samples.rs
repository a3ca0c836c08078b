//! Renders pages with fixture data for snapshot and invariant tests.
//!
//! Samples are part of every debug build, so that the tests need not compile the pages a second time.

use std::fmt::Display;

use leptos::prelude::{IntoAny, Owner, provide_context, view};
use postern_core::model::Timestamp;
use postern_core::rules::{Features, SessionTimeouts};

use super::components::{ChosenFrame, PageToken, ShowsRefusal};
use super::document::{Document, to_html, tools};
use super::errors::page::ErrorPage;
use super::flash::ShownMessage;
use super::link::OpenLinkPage;
use super::path::Page;
use super::site::{Assets, Script};

/// Returns the fixed timestamp used by all sample pages.
pub fn at() -> Timestamp {
    Timestamp::from_secs(1_790_000_000)
}

/// A page, rendered in one particular state for tests.
pub struct Sample {
    /// Identifies the state in snapshots.
    pub name: String,
    /// The path at which the page is served.
    pub path: String,
    /// The rendered markup.
    pub html: String,
}

/// Collects the samples that features add.
#[derive(Default)]
pub struct Samples {
    /// The samples that have been added.
    pub pages: Vec<Sample>,
    /// Whether every page is rendered as if somebody were signed in. Otherwise only the account's pages are.
    pub is_signed_in: bool,
}

impl Samples {
    /// Renders a view as the page at `path`. `name` says which state it is in.
    pub fn add<V: IntoAny>(&mut self, name: impl Display, path: impl Display, view: impl FnOnce() -> V) {
        let name = name.to_string();
        let here = path.to_string();
        let is_signed_in = self.is_signed_in || here.starts_with(Page::ACCOUNT.path());
        let script = Script::new("copy.js", "/assets/copy.js".to_owned(), Vec::new());

        let html = Owner::default().with(|| {
            provide_context(PageToken("1790000000-AAAAAAAAAAAAAAAAAAAAAA".to_owned()));
            provide_context(ShowsRefusal::default());
            provide_context(ShownMessage::default());
            provide_context(ChosenFrame::default());
            let document = Document {
                portal: "Postern",
                origin: "http://localhost:3000",
                assets: &Assets::default(),
                is_demo: true,
                has_organisation: true,
                support: None,
                tools: tools(Features::default(), Page::OVERVIEW, false),
                lists_tools_in_header: true,
                console: Some(Page::ADMIN),
                has_session: true,
                person: is_signed_in.then(|| "Ada Lovelace".to_owned()),
                here: &here,
                title: "Sample",
                scripts: vec![&script],
            };
            to_html(document.around(view().into_any()))
        });
        self.pages.push(Sample { name, path: here, html });
    }
}

/// Adds the samples of [`ErrorPage`], and of the page that asks for a link.
pub fn error_pages(samples: &mut Samples) {
    for (name, page) in [
        ("not-found", ErrorPage::NotFound),
        ("refused", ErrorPage::Forbidden),
        ("unreadable", ErrorPage::BadRequest),
        ("too-large", ErrorPage::TooLarge),
        ("too-old", ErrorPage::PageTooOld),
        ("time-over", ErrorPage::SessionExpired),
        ("ended", ErrorPage::Ended),
        ("too-many", ErrorPage::RateLimited { wait_secs: 40 }),
        ("fault", ErrorPage::InternalError { reference: "f3k9-22xq".to_owned() }),
        ("away", ErrorPage::Unavailable { wait_secs: 5 }),
        ("closed", ErrorPage::Closed),
        ("busy", ErrorPage::Overloaded { wait_secs: 5 }),
    ] {
        samples.add(format!("message-{name}"), "", || {
            page.view("/", Some("the front desk, extension 12"), SessionTimeouts::default())
        });
    }
    samples.add("open-link", "", || view! { <OpenLinkPage page=Page::OVERVIEW /> });
}
