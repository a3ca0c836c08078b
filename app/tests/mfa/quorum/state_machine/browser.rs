//! The people's browsers, and how they read a page.

use axum::body::Body;
use http::Request;

use super::truth::Who;
use crate::harness::{CookieJar, Page, Pages, ResultExt as _, TestApp, Visitor, form_request};

pub const PEOPLE: usize = 4;

/// The owner of each browser, and the address of their account. Ben has two browsers, and two people have no account.
pub const BROWSERS: [(usize, Option<&str>); 5] =
    [(0, Some("ada@example.org")), (1, Some("ben@example.org")), (1, Some("ben@example.org")), (2, None), (3, None)];

pub struct Browser {
    number: usize,
    visitor: Visitor,
    jar: CookieJar,
    is_signed_in: bool,
}

impl Browser {
    pub async fn open(app: &TestApp, number: usize) -> Self {
        let mut browser = Self { number, visitor: app.visitor().await, jar: CookieJar::default(), is_signed_in: false };
        browser.sign_out_or_in().await;
        browser
    }

    pub const fn person(&self) -> usize {
        BROWSERS[self.number].0
    }

    pub fn who(&self) -> Who {
        Who { browser: self.number, account: self.is_signed_in.then_some(self.person()) }
    }

    pub async fn sign_out_or_in(&mut self) {
        let (_, Some(address)) = BROWSERS[self.number] else { return };
        let app = self.visitor.app.clone();
        if self.is_signed_in {
            app.portal.identity.sessions.end(&self.visitor.context).await.done();
        } else {
            self.visitor = Box::pin(app.account(address)).await;
        }
        self.is_signed_in = !self.is_signed_in;
    }

    pub async fn get(&mut self, pages: &Pages, path: &str) -> Page {
        self.send(pages, Request::get(path).body(Body::empty()).expect("a request")).await
    }

    pub async fn post(&mut self, pages: &Pages, path: &str, fields: &[(&str, &str)]) -> Page {
        self.send(pages, form_request(path, fields)).await
    }

    async fn send(&mut self, pages: &Pages, request: Request<Body>) -> Page {
        if self.is_signed_in {
            Box::pin(pages.send(&self.visitor, &mut self.jar, request)).await
        } else {
            Box::pin(pages.send_as_is(&self.visitor, &mut self.jar, request)).await
        }
    }
}

/// These methods search the HTML as text, because parsing every page would take most of the test's time.
impl Page {
    /// Returns what stands between the first `start` and the next `end`.
    pub(super) fn between(&self, start: &str, end: &str) -> Option<&str> {
        Some(self.body.split_once(start)?.1.split_once(end)?.0)
    }

    pub(super) fn heading(&self) -> &str {
        self.between("<h1", "</h1>").expect("a heading")
    }

    pub(super) fn count(&self, text: &str) -> usize {
        self.body.matches(text).count()
    }

    pub(super) fn code(&self) -> Option<String> {
        Some(without_tags(self.between("id=\"code\"", "</p>")?).filter(char::is_ascii_digit).collect())
    }

    pub(super) fn encrypted_shares(&self) -> Vec<String> {
        let elements = self.body.split("<code id=\"share-").skip(1);
        elements.filter_map(|rest| Some(without_tags(rest.split_once("</code>")?.0).collect())).collect()
    }

    pub(super) fn target(&self) -> Option<String> {
        Some(self.location.as_ref()?.to_str().expect("ASCII").to_owned())
    }
}

/// Returns the text of `html`, which starts inside a tag.
fn without_tags(html: &str) -> impl Iterator<Item = char> {
    html.split('<').filter_map(|part| part.split_once('>')).flat_map(|(_, text)| text.chars())
}
