//! A buffered HTTP response, with assertions and accessors for JSON and HTML bodies.

use std::cell::RefCell;
use std::rc::Rc;

use reqwest::header::{LOCATION, SET_COOKIE};
use reqwest::{StatusCode, Url};
use scraper::{ElementRef, Html, Selector};
use serde_json::Value;

#[derive(Clone, Debug)]
pub struct TestResponse {
    pub status: u16,
    pub headers: reqwest::header::HeaderMap,
    pub body: String,
    /// The path of the request.
    pub path: String,
}

impl TestResponse {
    pub fn header(&self, name: &str) -> Option<&str> {
        self.headers.get(name).map(|value| value.to_str().expect("ASCII"))
    }

    /// Returns the values of all `Set-Cookie` headers.
    pub fn cookies(&self) -> Vec<String> {
        self.headers.get_all(SET_COOKIE).iter().map(|cookie| cookie.to_str().expect("ASCII").to_owned()).collect()
    }

    /// Returns the body without the forms' idempotency token, which changes on every render.
    pub fn body_without_token(&self) -> String {
        let mut parts = self.body.split("name=\"submission\" value=\"");
        let first = parts.next().unwrap_or_default().to_owned();
        parts.fold(first, |body, part| body + part.split_once('"').map_or("", |(_, rest)| rest))
    }

    /// Returns the paths that a JavaScript module imports statically. Other responses have none.
    pub fn static_imports(&self) -> Vec<String> {
        if self.header("content-type").is_none_or(|kind| !kind.starts_with("text/javascript")) {
            return Vec::new();
        }
        let base_url = Url::parse("http://localhost/").and_then(|root| root.join(&self.path)).expect("a path");
        let lines = self.body.lines().filter(|line| line.starts_with("import ") || line.starts_with("} from "));
        let referenced = lines.filter_map(|line| line.split('"').nth(1));
        referenced.map(|module| base_url.join(module).expect("a path").path().to_owned()).collect()
    }

    /// Returns the target of a redirect.
    pub fn location(&self) -> Option<String> {
        let is_redirect = StatusCode::from_u16(self.status).is_ok_and(|status| status.is_redirection());
        is_redirect.then(|| self.headers[LOCATION].to_str().expect("ASCII").to_owned())
    }

    #[track_caller]
    pub fn json(&self) -> Value {
        self.body.parse().unwrap_or_else(|error| panic!("{error}: {self:?}"))
    }

    /// Checks the status and returns the JSON body, or `null` if the body is empty.
    #[track_caller]
    pub fn expect(&self, status: u16) -> Value {
        assert_eq!(self.status, status, "{}: {}", self.path, self.body);
        if self.body.is_empty() { Value::Null } else { self.json() }
    }

    /// Asserts that the body is an RFC 9457 problem document with a `message` field, and returns it.
    #[track_caller]
    pub fn problem(&self, status: u16, code: &str) -> Value {
        assert_eq!(self.status, status, "{}: {}", self.path, self.body);
        assert_eq!(self.header("content-type"), Some("application/problem+json"));
        let problem = self.json();
        assert_eq!(problem["type"], format!("urn:postern:{code}"), "{problem}");
        assert_eq!(problem["status"], status);
        assert!(problem["title"].as_str().is_some_and(|title| !title.is_empty()), "{problem}");
        assert!(problem["detail"].as_str().is_some_and(|detail| !detail.is_empty()), "{problem}");
        assert_eq!(problem["message"], problem["detail"]);
        let is_retryable = matches!(status, 429 | 503) || code == "throttled";
        assert_eq!(self.header("retry-after").is_some(), is_retryable, "{self:?}");
        problem
    }

    /// Returns the value of `Retry-After` in seconds.
    #[track_caller]
    pub fn retry_after(&self) -> u64 {
        self.header("retry-after").expect("Retry-After").parse().expect("whole seconds")
    }

    /// Asserts that the response is an HTML page with `status` whose `<h1>` contains `heading`.
    #[track_caller]
    pub fn page(&self, status: u16, heading: &str) {
        assert_eq!(self.status, status, "{}: {}", self.path, self.text());
        assert_eq!(self.header("content-type"), Some("text/html; charset=utf-8"));
        let found = self.texts("h1").concat();
        assert!(found.contains(heading), "{found:?}, not {heading:?}");
    }

    pub fn html(&self) -> Rc<Html> {
        thread_local! {
            /// The body that was parsed last, and its HTML tree. It is cached because tests query one page many times.
            /// The tree is not `Send`, so it cannot be a field of the response.
            static LAST: RefCell<Option<(String, Rc<Html>)>> = const { RefCell::new(None) };
        }

        LAST.with_borrow_mut(|last| {
            last.take_if(|(body, _)| *body != self.body);
            let (_, html) = last.get_or_insert_with(|| (self.body.clone(), Rc::new(Html::parse_document(&self.body))));
            Rc::clone(html)
        })
    }

    /// Returns the visible text with whitespace collapsed.
    pub fn text(&self) -> String {
        self.texts("body").concat()
    }

    /// Returns the text of every element that matches a selector.
    pub fn texts(&self, selector: &str) -> Vec<String> {
        let html = self.html();
        let selector = select(selector);
        html.select(&selector).map(visible_text).collect()
    }

    pub fn flash_message(&self) -> Option<String> {
        self.texts("body .note").into_iter().next()
    }

    /// Returns an attribute of the first element that matches a selector.
    pub fn attribute(&self, selector: &str, name: &str) -> Option<String> {
        let html = self.html();
        html.select(&select(selector)).next()?.attr(name).map(str::to_owned)
    }

    /// Returns an attribute of every element that matches a selector.
    pub fn attributes(&self, selector: &str, name: &str) -> Vec<String> {
        let html = self.html();
        let selector = select(selector);
        html.select(&selector).filter_map(|found| found.attr(name)).map(str::to_owned).collect()
    }

    pub fn has_form(&self, action: &str) -> bool {
        self.attribute(&form_selector(action), "method").is_some()
    }

    /// Returns the URL of the form that posts to the path `action`, with its query.
    pub fn form_url(&self, action: &str) -> Option<String> {
        // Take the longest URL, because the page header has a sign-out form too, whose URL has no query.
        self.attributes(&form_selector(action), "action").into_iter().max_by_key(String::len)
    }

    /// Returns the default field values of the form that posts to `action`.
    #[track_caller]
    pub fn form(&self, action: &str) -> Vec<(String, String)> {
        self.fields(&form_selector(action))
    }

    /// Like [`form`](Self::form), for a form with the method `GET`.
    #[track_caller]
    pub fn get_form(&self, action: &str) -> Vec<(String, String)> {
        self.fields(&format!("form[method='get'][action='{action}']"))
    }

    /// Returns whether the form that posts to `action` has a checkbox with this name, checked or not.
    pub(crate) fn has_checkbox(&self, action: &str, name: &str) -> bool {
        let checkbox = select(&format!("input[type='checkbox'][name='{name}']"));
        let html = self.html();
        html.select(&select(&form_selector(action))).any(|form| {
            let mut owners = html.select(&checkbox).filter_map(|field| field.attr("form"));
            form.select(&checkbox).next().is_some() || owners.any(|id| form.attr("id") == Some(id))
        })
    }

    #[track_caller]
    fn fields(&self, selector: &str) -> Vec<(String, String)> {
        let html = self.html();
        let form = html.select(&select(selector)).next();
        let form = form.unwrap_or_else(|| panic!("no form matches {selector}: {}", self.text()));
        form.select(&select("[name]")).filter_map(field).collect()
    }
}

/// Selects the forms that post to a path, with or without a query.
fn form_selector(action: &str) -> String {
    format!("form[method='post'][action='{action}'], form[method='post'][action^='{action}?']")
}

fn select(selector: &str) -> Selector {
    Selector::parse(selector).expect("a selector")
}

fn visible_text(element: ElementRef<'_>) -> String {
    let mut text = String::new();
    collect_text(element, &mut text);
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

/// Appends the element's text, padded with spaces unless the element only controls wrapping within a word.
fn collect_text(element: ElementRef<'_>, text: &mut String) {
    let is_within_word = element.value().name() == "wbr" || element.value().classes().any(|class| class == "whole");
    let gap = if is_within_word { "" } else { " " };
    text.push_str(gap);
    for child in element.children() {
        match (child.value().as_text(), ElementRef::wrap(child)) {
            (Some(content), _) => text.push_str(content),
            (_, Some(inner)) => collect_text(inner, text),
            _ => {}
        }
    }
    text.push_str(gap);
}

fn field(field: ElementRef<'_>) -> Option<(String, String)> {
    let name = field.attr("name")?.to_owned();
    let value = match (field.value().name(), field.attr("type")) {
        ("button", _) => return None,
        ("input", Some("radio" | "checkbox")) => {
            field.attr("checked")?;
            field.attr("value").unwrap_or("on")
        }
        ("textarea", _) => return Some((name, field.text().collect())),
        ("select", _) => return Some((name, selected_option(field))),
        _ => field.attr("value").unwrap_or_default(),
    };
    Some((name, value.to_owned()))
}

fn selected_option(list: ElementRef<'_>) -> String {
    let option = list.select(&select("option[selected]")).next().or_else(|| list.select(&select("option")).next());
    option.and_then(|option| option.attr("value")).unwrap_or_default().to_owned()
}
