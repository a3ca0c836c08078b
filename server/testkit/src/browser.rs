//! A browser without a screen: it keeps cookies, fills in forms by field name, follows redirects one at a time, and
//! sends `Origin` and `Sec-Fetch-Site` as browsers do. It uses none of Postern's own code.

use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::sync::{Arc, OnceLock, Weak};

use axum::Router;
use axum::body::{Body, to_bytes};
use axum::extract::ConnectInfo;
use axum::http;
use reqwest::header::{HOST, LOCATION, ORIGIN, REFERER, SET_COOKIE};
use reqwest::{Method, RequestBuilder, StatusCode};
use scraper::{ElementRef, Html, Selector};
use serde_json::Value;
use tower::ServiceExt as _;

use crate::openapi::OpenApi;

#[derive(Clone)]
pub struct Browser {
    client: reqwest::Client,
    /// Called instead of connecting to `address`. Weak, because a router keeps its store open.
    router: Weak<Router>,
    pub address: SocketAddr,
    pub origin: String,
    /// Whether to send the headers that only browsers send: `Origin`, `Sec-Fetch-Site`, `Referer`.
    sends_browser_headers: bool,
    pub cookies: BTreeMap<String, String>,
    /// The portal's OpenAPI description, once this browser or a clone has loaded it.
    described: Arc<OnceLock<Arc<OpenApi>>>,
}

/// A response.
#[derive(Clone, Debug)]
pub struct Answer {
    pub status: u16,
    pub headers: reqwest::header::HeaderMap,
    pub body: String,
    /// The path of the request.
    pub path: String,
}

impl Browser {
    pub fn new(address: SocketAddr, origin: &str) -> Self {
        postern::platform::prepare_tls();
        // Reading the certificates of the system would take longer than most tests.
        let client = reqwest::Client::builder().tls_certs_only([]).no_proxy();
        let client = client.redirect(reqwest::redirect::Policy::none()).build();
        Self {
            client: client.expect("a client"),
            router: Weak::new(),
            address,
            origin: origin.to_owned(),
            sends_browser_headers: true,
            cookies: BTreeMap::new(),
            described: Arc::default(),
        }
    }

    /// Returns a browser that calls a router directly, without a connection.
    pub fn in_process(self, router: &Arc<Router>) -> Self {
        Self { router: Arc::downgrade(router), ..self }
    }

    pub fn program(address: SocketAddr, origin: &str) -> Self {
        Self { sends_browser_headers: false, ..Self::new(address, origin) }
    }

    /// Returns a browser with the same cookies and new connections.
    pub fn with_new_connections(&self) -> Self {
        Self { client: Self::new(self.address, &self.origin).client, ..self.clone() }
    }

    /// Returns a browser with the same cookies that sends its requests to another process.
    pub fn at(&self, address: SocketAddr) -> Self {
        Self { address, router: Weak::new(), ..self.clone() }
    }

    fn session_cookie(&self) -> &'static str {
        if self.origin.starts_with("https:") { "__Host-postern" } else { "postern" }
    }

    /// Returns the value of the session cookie, whose name depends on the origin.
    pub fn session_id(&self) -> &str {
        self.cookies.get(self.session_cookie()).map_or("", String::as_str)
    }

    pub fn set_session_id(&mut self, id: &str) {
        self.cookies.insert(self.session_cookie().to_owned(), id.to_owned());
    }

    /// Returns the value of the device cookie, by which accounts recognise the browser.
    pub fn device(&self) -> Option<&str> {
        self.cookies.get(&format!("{}-device", self.session_cookie())).map(String::as_str)
    }

    pub fn set_device_id(&mut self, id: &str) {
        self.cookies.insert(format!("{}-device", self.session_cookie()), id.to_owned());
    }

    /// Creates a request with the cookies and the right `Host`, to be sent by [`send`](Self::send).
    pub fn request(&self, method: Method, path: &str) -> RequestBuilder {
        let host = self.origin.split_once("://").map_or("", |(_, host)| host);
        let request = self.client.request(method, format!("http://{}{path}", self.address)).header(HOST, host);
        let cookies: Vec<String> = self.cookies.iter().map(|(name, value)| format!("{name}={value}")).collect();
        if cookies.is_empty() { request } else { request.header("cookie", cookies.join("; ")) }
    }

    /// Sends a request and keeps the cookies of the response.
    pub async fn send(&mut self, request: RequestBuilder) -> Answer {
        self.execute(request.build().expect("a request")).await
    }

    pub async fn execute(&mut self, request: reqwest::Request) -> Answer {
        self.try_execute(request).await.expect("an answer")
    }

    /// Sends a request to a server that may stop before the response is complete.
    pub async fn try_execute(&mut self, request: reqwest::Request) -> reqwest::Result<Answer> {
        let path = request.url().path().to_owned();
        let response = match self.router.upgrade() {
            Some(router) => call_router(&router, request).await?,
            None => self.client.execute(request).await?,
        };
        let (status, headers) = (response.status().as_u16(), response.headers().clone());
        let answer = Answer { status, headers, body: response.text().await?, path };
        for cookie in answer.cookies() {
            let (pair, rules) = cookie.split_once(';').unwrap_or((&cookie, ""));
            let (name, value) = pair.split_once('=').expect("a cookie");
            if rules.contains("Max-Age=0") {
                self.cookies.remove(name);
            } else {
                self.cookies.insert(name.to_owned(), value.to_owned());
            }
        }
        Ok(answer)
    }

    /// Loads a page without following redirects.
    pub async fn get(&mut self, path: &str) -> Answer {
        self.send(self.request(Method::GET, path)).await
    }

    /// Returns a response whose body is read in parts.
    pub async fn stream(&self, path: &str) -> reqwest::Response {
        self.request(Method::GET, path).send().await.expect("an answer")
    }

    /// Loads a page and follows redirects.
    pub async fn open(&mut self, path: &str) -> Answer {
        let answer = self.get(path).await;
        self.follow(answer).await
    }

    pub async fn follow(&mut self, mut answer: Answer) -> Answer {
        for _ in 0..5 {
            let Some(next) = answer.location() else { return answer };
            answer = self.get(&next).await;
        }
        panic!("it leads in circles: {answer:?}");
    }

    /// Fills in the form of a page that posts to `action`, sends it, and follows the redirect.
    pub async fn submit(&mut self, page: &Answer, action: &str, typed: &[(&str, &str)]) -> Answer {
        let answer = self.post(page, action, typed).await;
        assert_eq!(answer.status, 303, "{action}: {}", answer.text());
        self.follow(answer).await
    }

    /// Fills in the form of a page that posts to `action` and sends it. Fields that are not in `typed` keep their
    /// values.
    pub async fn post(&mut self, page: &Answer, action: &str, typed: &[(&str, &str)]) -> Answer {
        let mut fields = page.form(action);
        for (name, value) in typed {
            let field = fields.iter_mut().find(|(known, _)| known == name);
            let (_, stands) = field.unwrap_or_else(|| panic!("the form of {action} has no field {name}"));
            (*value).clone_into(stands);
        }
        let request = self.request(Method::POST, action).form(&fields);
        self.send(self.sent_from(request, &page.path)).await
    }

    /// Posts exactly these fields, with the headers of a form on the portal's own page.
    pub async fn post_form(&mut self, path: &str, fields: &[(&str, &str)]) -> Answer {
        let request = self.request(Method::POST, path).form(fields);
        self.send(self.sent_from(request, "/")).await
    }

    pub fn sent_from(&self, request: RequestBuilder, page: &str) -> RequestBuilder {
        if !self.sends_browser_headers {
            return request;
        }
        let referer = format!("{}{page}", self.origin);
        request.header(ORIGIN, &self.origin).header("sec-fetch-site", "same-origin").header(REFERER, referer)
    }

    /// Calls an API route and checks the response against the OpenAPI description. A `null` body sends none.
    pub async fn api(&mut self, method: Method, path: &str, body: Value) -> Answer {
        let path = format!("/api/v1{path}");
        let request = self.request(method.clone(), &path);
        let request = if body.is_null() { request } else { request.json(&body) };
        let answer = self.send(self.sent_from(request, "/")).await;
        // A request for another host name gets an answer that no route describes.
        if answer.status != 421 {
            self.description().await.check(&method, &path, &answer);
        }
        answer
    }

    /// Returns the portal's OpenAPI description.
    pub async fn description(&mut self) -> Arc<OpenApi> {
        if self.described.get().is_none() {
            let document = self.get("/api/openapi.json").await.expect(200);
            let _ = self.described.set(Arc::new(OpenApi(document)));
        }
        Arc::clone(self.described.get().expect("it was set"))
    }

    pub async fn api_get(&mut self, path: &str) -> Answer {
        self.api(Method::GET, path, Value::Null).await
    }

    pub async fn api_post(&mut self, path: &str, body: Value) -> Answer {
        self.api(Method::POST, path, body).await
    }

    pub async fn api_delete(&mut self, path: &str) -> Answer {
        self.api(Method::DELETE, path, Value::Null).await
    }
}

/// Passes a request to the router as the listener would, coming from a loopback address.
async fn call_router(router: &Router, request: reqwest::Request) -> reqwest::Result<reqwest::Response> {
    let target = request.url()[url::Position::BeforePath..url::Position::AfterQuery].parse().expect("a request target");
    let mut request = http::Request::<reqwest::Body>::try_from(request)?;
    *request.uri_mut() = target;
    request.extensions_mut().insert(ConnectInfo(SocketAddr::from(([127, 0, 0, 1], 0))));
    let Ok(response) = router.clone().oneshot(request.map(Body::new)).await;
    let (head, body) = response.into_parts();
    Ok(http::Response::from_parts(head, to_bytes(body, usize::MAX).await.expect("a complete body")).into())
}

/// Sends bytes unchanged, and returns the response up to the end of the connection.
pub async fn raw(address: SocketAddr, bytes: &[u8]) -> String {
    use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
    let mut stream = tokio::net::TcpStream::connect(address).await.expect("it listens");
    // A server that refuses early may have closed the connection already.
    let _ = stream.write_all(bytes).await;
    let mut answer = Vec::new();
    let _ = stream.read_to_end(&mut answer).await;
    String::from_utf8_lossy(&answer).into_owned()
}

impl Answer {
    pub fn header(&self, name: &str) -> Option<&str> {
        self.headers.get(name).map(|value| value.to_str().expect("ASCII"))
    }

    /// Returns the values of all `Set-Cookie` headers.
    pub fn cookies(&self) -> Vec<String> {
        self.headers.get_all(SET_COOKIE).iter().map(|cookie| cookie.to_str().expect("ASCII").to_owned()).collect()
    }

    /// Returns the body without the submission token, which differs each time a page is rendered.
    pub fn body_without_token(&self) -> String {
        let mut parts = self.body.split("name=\"submission\" value=\"");
        let first = parts.next().unwrap_or_default().to_owned();
        parts.fold(first, |body, part| body + part.split_once('"').map_or("", |(_, rest)| rest))
    }

    /// Returns the target of a redirect.
    pub fn location(&self) -> Option<String> {
        let leads = StatusCode::from_u16(self.status).is_ok_and(|status| status.is_redirection());
        leads.then(|| self.headers[LOCATION].to_str().expect("ASCII").to_owned())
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

    /// Checks that the response is a problem document (RFC 9457) with the additional member `message`, and returns it.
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
        let passes = matches!(status, 429 | 503) || code == "throttled";
        assert_eq!(self.header("retry-after").is_some(), passes, "{self:?}");
        problem
    }

    /// Returns the value of `Retry-After` in seconds.
    #[track_caller]
    pub fn retry_after(&self) -> u64 {
        self.header("retry-after").expect("Retry-After").parse().expect("whole seconds")
    }

    /// Checks that the response is a page of the portal with this status and this text in its heading.
    #[track_caller]
    pub fn page(&self, status: u16, heading: &str) {
        assert_eq!(self.status, status, "{}: {}", self.path, self.text());
        assert_eq!(self.header("content-type"), Some("text/html; charset=utf-8"));
        let found = self.texts("h1").concat();
        assert!(found.contains(heading), "{found:?}, not {heading:?}");
    }

    pub fn html(&self) -> Html {
        Html::parse_document(&self.body)
    }

    /// Returns the visible text in one line.
    pub fn text(&self) -> String {
        self.texts("body").concat()
    }

    /// Returns the text of every element that matches a selector.
    pub fn texts(&self, selector: &str) -> Vec<String> {
        let (html, selector) = (self.html(), select(selector));
        html.select(&selector).map(words).collect()
    }

    /// Returns the message about the previous request, if the page has one.
    pub fn note(&self) -> Option<String> {
        self.texts(".note").into_iter().next()
    }

    /// Returns an attribute of the first element that matches a selector.
    pub fn attribute(&self, selector: &str, name: &str) -> Option<String> {
        let html = self.html();
        html.select(&select(selector)).next()?.attr(name).map(str::to_owned)
    }

    /// Returns an attribute of every element that matches a selector.
    pub fn attributes(&self, selector: &str, name: &str) -> Vec<String> {
        let (html, selector) = (self.html(), select(selector));
        html.select(&selector).filter_map(|found| found.attr(name)).map(str::to_owned).collect()
    }

    pub fn has_form(&self, action: &str) -> bool {
        self.attribute(&format!("form[action='{action}']"), "method").is_some()
    }

    /// Returns the names and values of the fields that a form would send without further input.
    #[track_caller]
    pub fn form(&self, action: &str) -> Vec<(String, String)> {
        let html = self.html();
        let form = html.select(&select(&format!("form[method='post'][action='{action}']"))).next();
        let form = form.unwrap_or_else(|| panic!("no form posts to {action}: {}", self.text()));
        form.select(&select("[name]")).filter_map(field).collect()
    }
}

fn select(selector: &str) -> Selector {
    Selector::parse(selector).expect("a selector")
}

fn words(element: ElementRef<'_>) -> String {
    let mut text = String::new();
    gather(element, &mut text);
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

/// Separates the text of elements by spaces, except for elements that only mark line breaks within a word.
fn gather(element: ElementRef<'_>, text: &mut String) {
    let of_a_word = element.value().name() == "wbr" || element.value().classes().any(|class| class == "whole");
    let gap = if of_a_word { "" } else { " " };
    text.push_str(gap);
    for child in element.children() {
        match (child.value().as_text(), ElementRef::wrap(child)) {
            (Some(said), _) => text.push_str(said),
            (_, Some(inner)) => gather(inner, text),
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
        ("select", _) => return Some((name, chosen(field))),
        _ => field.attr("value").unwrap_or_default(),
    };
    Some((name, value.to_owned()))
}

fn chosen(list: ElementRef<'_>) -> String {
    let option = list.select(&select("option[selected]")).next().or_else(|| list.select(&select("option")).next());
    option.and_then(|option| option.attr("value")).unwrap_or_default().to_owned()
}
