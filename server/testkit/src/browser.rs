//! A simulated browser: it keeps cookies, fills in forms by field name, follows redirects one at a time, and
//! sends `Origin` and `Sec-Fetch-Site` as browsers do. It uses none of Postern's own code.

use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::sync::{Arc, Mutex, OnceLock, Weak};

use axum::body::{Body, to_bytes};
use axum::extract::ConnectInfo;
use axum::{Router, http};
use postern_testing::Authenticator;
use reqwest::header::{HOST, ORIGIN, REFERER};
use reqwest::{Method, RequestBuilder};
use serde_json::{Value, json};
use tower::ServiceExt as _;

use crate::invariants;
use crate::openapi::OpenApi;

pub use crate::response::TestResponse;

#[derive(Clone)]
pub struct Browser {
    client: reqwest::Client,
    /// The router to call directly, instead of connecting to `address`. The reference is weak, because a router keeps
    /// its store open.
    router: Weak<Router>,
    pub address: SocketAddr,
    pub origin: String,
    /// Whether to send the headers that only browsers send: `Origin`, `Sec-Fetch-Site`, `Referer`.
    sends_browser_headers: bool,
    pub cookies: BTreeMap<String, String>,
    /// If set, the browser verifies this passkey whenever a form of the console asks for it, as an administrator would,
    /// and returns the answer of the resumed form.
    pub console_passkey: Option<Authenticator>,
    /// The cached OpenAPI document, shared between clones.
    openapi: Arc<OnceLock<Arc<OpenApi>>>,
}

impl Browser {
    pub fn new(address: SocketAddr, origin: &str) -> Self {
        Self {
            client: client(),
            router: Weak::new(),
            address,
            origin: origin.to_owned(),
            sends_browser_headers: true,
            cookies: BTreeMap::new(),
            console_passkey: None,
            openapi: Arc::default(),
        }
    }

    /// Returns a browser that calls a router directly, without a connection.
    pub fn in_process(self, router: &Arc<Router>) -> Self {
        Self { router: Arc::downgrade(router), ..self }
    }

    pub fn api_client(address: SocketAddr, origin: &str) -> Self {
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

    /// Returns the name of the session cookie.
    pub fn session_cookie(&self) -> String {
        postern_web::session::cookies::session_name(&self.origin).into_owned()
    }

    fn device_cookie(&self) -> &'static str {
        if self.origin.starts_with("https:") { "__Host-postern-device" } else { "postern-device" }
    }

    /// Returns the value of the session cookie, whose name depends on the origin.
    pub fn session_id(&self) -> &str {
        self.cookies.get(&self.session_cookie()).map_or("", String::as_str)
    }

    pub fn set_session_id(&mut self, id: &str) {
        self.cookies.insert(self.session_cookie(), id.to_owned());
    }

    /// Returns the value of the device cookie, which identifies a returning browser.
    pub fn device(&self) -> Option<&str> {
        self.cookies.get(self.device_cookie()).map(String::as_str)
    }

    pub fn set_browser_id(&mut self, id: &str) {
        self.cookies.insert(self.device_cookie().to_owned(), id.to_owned());
    }

    /// Creates a request with the cookies and the right `Host`, to be sent by [`send`](Self::send).
    pub fn request(&self, method: Method, path: &str) -> RequestBuilder {
        let host = self.origin.split_once("://").map_or("", |(_, host)| host);
        let request = self.client.request(method, format!("http://{}{path}", self.address)).header(HOST, host);
        let cookies: Vec<String> = self.cookies.iter().map(|(name, value)| format!("{name}={value}")).collect();
        if cookies.is_empty() { request } else { request.header("cookie", cookies.join("; ").as_bytes()) }
    }

    /// Sends a request and stores the response's cookies.
    pub async fn send(&mut self, request: RequestBuilder) -> TestResponse {
        let response = self.execute(request.build().expect("a request")).await;

        let asks_for_passkey =
            response.path.starts_with("/forms/admin/") && response.location().is_some_and(|url| url == "/step-up");
        // Answer only once, so that a test sees it if the form asks again.
        let Some(passkey) = self.console_passkey.take_if(|_| asks_for_passkey) else { return response };
        let response = Box::pin(self.answer_step_up(&mut passkey.clone())).await;
        self.console_passkey = Some(passkey);
        response
    }

    /// Verifies `passkey` on the step-up page, and returns the answer of the form that has waited for it.
    pub async fn answer_step_up(&mut self, passkey: &mut Authenticator) -> TestResponse {
        let challenge = self.get("/step-up").await;
        let options = self.api_post("/security-keys/authentication", json!({})).await.expect(200);
        let answer = passkey.get(&options, &self.origin, |_| {}).to_string();
        self.post(&challenge, "/forms/step-up/security-key", &[("answer", &answer)]).await
    }

    pub async fn execute(&mut self, request: reqwest::Request) -> TestResponse {
        self.try_execute(request).await.expect("a response")
    }

    /// Like `execute`, but returns connection errors instead of panicking.
    ///
    /// # Errors
    /// Fails if the connection fails.
    pub async fn try_execute(&mut self, request: reqwest::Request) -> reqwest::Result<TestResponse> {
        let path = request.url().path().to_owned();
        let raw_response = match self.router.upgrade() {
            Some(router) => call_router(&router, request).await?,
            None => self.client.execute(request).await?,
        };
        let status = raw_response.status().as_u16();
        let headers = raw_response.headers().clone();
        let response = TestResponse { status, headers, body: raw_response.text().await?, path };
        invariants::check(&response);
        for cookie in response.cookies() {
            let (pair, attributes) = cookie.split_once(';').unwrap_or((&cookie, ""));
            let (name, value) = pair.split_once('=').expect("a cookie");
            if attributes.contains("Max-Age=0") {
                self.cookies.remove(name);
            } else {
                self.cookies.insert(name.to_owned(), value.to_owned());
            }
        }
        Ok(response)
    }

    /// Loads a page without following redirects.
    pub async fn get(&mut self, path: &str) -> TestResponse {
        self.send(self.request(Method::GET, path)).await
    }

    /// Sends a GET request without buffering the response body.
    pub async fn stream(&self, path: &str) -> reqwest::Response {
        self.request(Method::GET, path).send().await.expect("a response")
    }

    /// Loads a page and follows redirects. If `path` has a ticket, also does what the page's `link.js` does.
    pub async fn open(&mut self, path: &str) -> TestResponse {
        let response = self.get(path).await;
        let page = self.follow(response).await;
        if !path.contains("ticket=") || page.attribute("script[src^='/assets/link.']", "src").is_none() {
            return page;
        }

        let response = self.post_form("/forms/link", &[("page", &page.path), ("link", path)]).await;
        self.follow(response).await
    }

    pub async fn follow(&mut self, mut response: TestResponse) -> TestResponse {
        for _ in 0..5 {
            let Some(next) = response.location() else { return response };
            response = self.get(&next).await;
        }
        panic!("redirect loop: {response:?}");
    }

    /// Submits the form on `page` that posts to `action`, and follows the redirect.
    pub async fn submit(&mut self, page: &TestResponse, action: &str, inputs: &[(&str, &str)]) -> TestResponse {
        let response = self.post(page, action, inputs).await;
        assert_eq!(response.status, 303, "{action}: {}", response.text());
        self.follow(response).await
    }

    /// Submits the form on `page` that posts to `action`. Fields not in `inputs` keep their default values.
    pub async fn post(&mut self, page: &TestResponse, action: &str, inputs: &[(&str, &str)]) -> TestResponse {
        let mut fields = page.form(action);
        for (name, value) in inputs {
            if let Some((_, field_value)) = fields.iter_mut().find(|(known, _)| known == name) {
                (*value).clone_into(field_value);
            } else {
                assert!(page.has_checkbox(action, name), "the form of {action} has no field {name}");
                fields.push(((*name).to_owned(), (*value).to_owned()));
            }
        }
        let mut url = page.form_url(action).expect("the form");
        loop {
            let request = self.request(Method::POST, &url).form(&fields);
            let response = self.send(self.with_browser_headers(request, &page.path)).await;
            if response.status != 307 {
                return response;
            }
            url = response.location().expect("where to repeat the request");
        }
    }

    /// Posts exactly `fields` as a same-origin form submission.
    pub async fn post_form(&mut self, path: &str, fields: &[(&str, &str)]) -> TestResponse {
        let request = self.request(Method::POST, path).form(fields);
        self.send(self.with_browser_headers(request, "/")).await
    }

    pub fn with_browser_headers(&self, request: RequestBuilder, page: &str) -> RequestBuilder {
        if !self.sends_browser_headers {
            return request;
        }
        let referer = format!("{}{page}", self.origin);
        request.header(ORIGIN, &self.origin).header("sec-fetch-site", "same-origin").header(REFERER, referer)
    }

    /// Calls an API route and validates the response against the OpenAPI document. Pass `null` for no body.
    pub async fn api(&mut self, method: Method, path: &str, body: Value) -> TestResponse {
        let path = format!("/api/v1{path}");
        let request = self.request(method.clone(), &path);
        let request = if body.is_null() { request } else { request.json(&body) };
        let response = self.send(self.with_browser_headers(request, "/")).await;
        // 421 Misdirected Request is not in the OpenAPI document.
        if response.status != 421 {
            self.assert_documented(&method, &path, &response).await;
        }
        response
    }

    /// Asserts that a response conforms to its OpenAPI operation.
    ///
    /// Fetching the OpenAPI document takes longer than most tests. Settings change which operations the document has,
    /// but not their responses, so a document from an earlier test is reused if it has the operation.
    pub async fn assert_documented(&mut self, method: &Method, path: &str, response: &TestResponse) {
        static FETCHED: Mutex<Vec<Arc<OpenApi>>> = Mutex::new(Vec::new());

        let earlier = FETCHED.lock().expect("no panic").iter().find(|it| it.describes(method, path)).cloned();
        // A 404 may mean that this portal lacks the operation, which only its own document shows.
        if let Some(document) = earlier.filter(|_| response.status != 404) {
            return document.check(method, path, response);
        }

        let document = self.openapi_document().await;
        document.check(method, path, response);
        if document.describes(method, path) {
            FETCHED.lock().expect("no panic").push(document);
        }
    }

    /// Returns this portal's OpenAPI document, fetching it on first use.
    pub async fn openapi_document(&mut self) -> Arc<OpenApi> {
        if self.openapi.get().is_none() {
            let document = self.get("/api/openapi.json").await.expect(200);
            let _ = self.openapi.set(Arc::new(OpenApi::new(document)));
        }
        Arc::clone(self.openapi.get().expect("it was set"))
    }

    pub async fn api_get(&mut self, path: &str) -> TestResponse {
        self.api(Method::GET, path, Value::Null).await
    }

    pub async fn api_post(&mut self, path: &str, body: Value) -> TestResponse {
        self.api(Method::POST, path, body).await
    }

    pub async fn api_delete(&mut self, path: &str) -> TestResponse {
        self.api(Method::DELETE, path, Value::Null).await
    }
}

/// Returns an HTTP client without the system's CA certificates, which take longer to load than most tests take to run.
pub fn client() -> reqwest::Client {
    postern_platform::prepare_tls();
    let builder = reqwest::Client::builder().tls_certs_only([]).no_proxy();
    builder.redirect(reqwest::redirect::Policy::none()).build().expect("a client")
}

/// Calls the router directly, with a loopback peer address.
async fn call_router(router: &Router, request: reqwest::Request) -> reqwest::Result<reqwest::Response> {
    let target = request.url()[url::Position::BeforePath..url::Position::AfterQuery].parse().expect("a request target");
    let mut request = http::Request::<reqwest::Body>::try_from(request)?;
    *request.uri_mut() = target;
    request.extensions_mut().insert(ConnectInfo(SocketAddr::from(([127, 0, 0, 1], 0))));
    let Ok(response) = router.clone().oneshot(request.map(Body::new)).await;
    let (head, body) = response.into_parts();
    Ok(http::Response::from_parts(head, to_bytes(body, usize::MAX).await.expect("a complete body")).into())
}

/// Sends raw bytes and reads the response until the connection closes.
pub async fn raw(address: SocketAddr, bytes: &[u8]) -> String {
    use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
    let mut stream = tokio::net::TcpStream::connect(address).await.expect("a connection");
    // The server may reject the request and close the connection before reading all of it.
    let _ = stream.write_all(bytes).await;
    let mut response = Vec::new();
    let _ = stream.read_to_end(&mut response).await;
    String::from_utf8_lossy(&response).into_owned()
}
