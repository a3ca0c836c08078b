//! Sends a [`Visitor`]'s requests through the real pages and forms of the console, the step-up or the quorum.

use std::collections::BTreeMap;
use std::sync::Arc;

use axum::Router;
use axum::body::{Body, to_bytes};
use axum::middleware::from_fn_with_state;
use cookie::Cookie;
use http::{HeaderMap, HeaderValue, Request, StatusCode, header};
use postern_admin::status_api::HealthyProcess;
use postern_identity::sessions::CompletedSignIn;
use postern_sign_in::factors;
use postern_web::api::Description;
use postern_web::session::{LazySession, SessionLoader};
use postern_web::ui::{Assets, SiteData, page_context};
use scraper::{Html, Selector};
use tower::ServiceExt as _;
use url::form_urlencoded::Serializer;

use super::{ORIGIN, TestApp, Visitor};

const SESSION_COOKIE: &str = "__Host-postern";

/// A browser's cookies, by path and name.
#[derive(Clone, Default)]
pub struct CookieJar(BTreeMap<(String, String), String>);

impl CookieJar {
    fn store(&mut self, response: &HeaderMap) {
        for line in response.get_all(header::SET_COOKIE) {
            let cookie = Cookie::parse(line.to_str().expect("ASCII")).expect("a cookie");
            let key = (cookie.path().unwrap_or("/").to_owned(), cookie.name().to_owned());
            self.0.insert(key, cookie.value().to_owned());
        }
    }

    fn remove_session(&mut self) {
        self.0.retain(|(_, name), _| name != SESSION_COOKIE);
    }

    fn headers(&self, path: &str) -> HeaderMap {
        let in_scope = self.0.iter().filter(|((scope, _), _)| path.starts_with(scope));
        let pairs: Vec<_> = in_scope.map(|((_, name), value)| format!("{name}={value}")).collect();
        HeaderMap::from_iter([(header::COOKIE, pairs.join("; ").parse().expect("a header"))])
    }
}

/// A response. Redirects are not followed.
pub struct Page {
    pub status: StatusCode,
    pub location: Option<HeaderValue>,
    pub body: String,
}

impl Page {
    pub fn redirects_to(&self, path: &str) -> bool {
        self.location.as_ref().is_some_and(|location| location == path)
    }

    pub fn contains(&self, text: &str) -> bool {
        self.body.contains(text)
    }

    /// Returns the fields of the form that posts to `action`, if the page has one.
    pub fn form(&self, action: &str) -> Option<Vec<(String, String)>> {
        let inputs = Selector::parse(&format!("form[action='{action}'] input")).expect("a selector");
        let html = Html::parse_document(&self.body);
        let fields = html.select(&inputs).filter_map(|input| input.attr("name").zip(input.attr("value")));
        let fields: Vec<_> = fields.map(|(name, value)| (name.to_owned(), value.to_owned())).collect();
        (!fields.is_empty()).then_some(fields)
    }
}

pub struct Pages {
    router: Router,
    sessions: Arc<SessionLoader>,
}

impl Pages {
    pub fn new(app: &TestApp) -> Self {
        let portal = &app.portal;
        let console =
            postern_console::pages(&portal.organisation.management, portal.passkeys.clone(), Arc::new(HealthyProcess));
        Self::serving(app, postern_sign_in::pages(portal.sign_in.clone(), &factors::built_in(1)).merge(console))
    }

    pub fn serving(app: &TestApp, routes: Router) -> Self {
        let portal = &app.portal;
        let site = SiteData::new(
            Arc::clone(&portal.backend),
            portal.identity.sessions.clone(),
            Some(postern_sso::site_organisation(&portal.applications)),
            Assets::default(),
            false,
            || true,
        );
        let router = routes.route_layer(from_fn_with_state((site, factors::built_in(1)), page_context));
        Self {
            router,
            sessions: Arc::new(SessionLoader::new(portal.backend.clone(), portal.identity.sessions.clone())),
        }
    }

    pub async fn get(&self, browser: &Visitor, jar: &mut CookieJar, path: &str) -> Page {
        self.send(browser, jar, Request::get(path).body(Body::empty()).expect("a request")).await
    }

    pub async fn post(&self, browser: &Visitor, jar: &mut CookieJar, path: &str, fields: &[(&str, &str)]) -> Page {
        self.send(browser, jar, form_request(path, fields)).await
    }

    /// Submits the sign-out form with all cookies from the browser's last sign-in except the session cookie.
    pub async fn sign_out_without_session(&self, browser: &Visitor) {
        let context = &browser.context;
        let signed_in = CompletedSignIn {
            // Use a new session, because the browser's own session may have expired, and an expired session cannot be
            // stored.
            session: browser.app.visitor().await.context.session,
            devices: context.browser.devices.clone(),
            accounts: context.browser.accounts.clone(),
            address: None,
            is_new: false,
            offers_passkey: false,
        };
        let current = Arc::clone(&self.sessions).load(&HeaderMap::new(), context.network).await.expect("a store");
        current.sign_in(signed_in).await.expect("a session");
        let mut headers = HeaderMap::new();
        current.commit(&mut headers).await.expect("a store");
        let mut jar = CookieJar::default();
        jar.store(&headers);
        jar.remove_session();
        let page = self.send_as_is(browser, &mut jar, form_request("/forms/sign-out", &[])).await;
        assert!(page.redirects_to("/sign-in"), "{}", page.body);
    }

    pub async fn send(&self, browser: &Visitor, jar: &mut CookieJar, request: Request<Body>) -> Page {
        jar.store(&self.store_session(browser).await);
        self.send_as_is(browser, jar, request).await
    }

    /// Sends a request with the cookies in `jar`, and without the visitor's session.
    pub async fn send_as_is(&self, browser: &Visitor, jar: &mut CookieJar, mut request: Request<Body>) -> Page {
        let network = browser.context.network;
        let session = LazySession::new(Arc::clone(&self.sessions), network);
        let cookies = jar.headers(request.uri().path());
        request.headers_mut().extend(cookies);
        request.extensions_mut().insert(network);
        request.extensions_mut().insert(session.clone());

        let Ok(mut response) = self.router.clone().oneshot(request).await;
        session.commit(&mut response).await.expect("a store");
        assert!(!response.status().is_server_error(), "{response:?}");
        jar.store(response.headers());

        // If the response has rotated the session ID, give the new ID to the visitor too.
        let current = Arc::clone(&self.sessions).load(&jar.headers("/"), network).await.expect("a store");
        if let Some(context) =
            current.context().filter(|context| context.session.handle == browser.context.session.handle)
        {
            browser.context.rotation.request_for_generation(context.generation());
        }
        jar.remove_session();
        let location = response.headers().get(header::LOCATION).cloned();
        let status = response.status();
        let body = to_bytes(response.into_body(), usize::MAX).await.expect("a body");
        Page { status, location, body: String::from_utf8(body.into()).expect("UTF-8") }
    }

    /// Stores the visitor's session under a new id, and returns the header that sets its cookie.
    async fn store_session(&self, browser: &Visitor) -> HeaderMap {
        let current =
            Arc::clone(&self.sessions).load(&HeaderMap::new(), browser.context.network).await.expect("a store");
        current.update(&browser.with_copied_cookie().context.session).await.expect("a session");
        let mut headers = HeaderMap::new();
        current.commit(&mut headers).await.expect("a store");
        headers
    }
}

pub fn form_request(path: &str, fields: &[(&str, &str)]) -> Request<Body> {
    let body = Serializer::new(String::new()).extend_pairs(fields).finish();
    let request = Request::post(path).header(header::CONTENT_TYPE, "application/x-www-form-urlencoded");
    request.body(body.into()).expect("a request")
}
