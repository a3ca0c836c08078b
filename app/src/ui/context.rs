//! What all pages and forms work with: the application state, and the session that sent the request.

use std::ops::Deref;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use http::Extensions;
use http::request::Parts;
use leptos::prelude::{expect_context, provide_context, use_context};

use super::components::ShowsRefusal;
use super::factor::FactorCatalog;
use super::flash::FlashMessage;
use super::form::PageToken;
use super::path::Page;
use crate::Services;
use crate::clients::Clients;
use crate::gate::Gate;
use crate::holders::{SignedIn, VisitState};
use crate::quorum::Quorum;
use crate::session::CurrentSession;
use crate::vault::Vaults;
use postern_core::engine::{Answer, InternalError};
use postern_core::model::{Session, Timestamp, Visit};

/// The key of the note with the message of the session's last form.
const MESSAGE: &str = "message";

/// How long a message for a page is stored.
const MESSAGE_LIFETIME: Duration = Duration::from_mins(2);

/// The application state, which is the same for every request. It is one pointer, because every layer of the router has
/// a copy.
#[derive(Clone)]
pub struct Site(Arc<SiteData>);

/// The use cases of all products, and the settings of the pages.
pub struct SiteData {
    pub portal: Arc<Services>,
    pub clients: Clients,
    pub vaults: Vaults,
    pub quorum: Quorum,
    pub gate: Gate,
    /// The kinds of second factor that the portal offers.
    pub factors: FactorCatalog,
    pub assets: Assets,
    /// `scheme://host[:port]`.
    pub origin: String,
    /// Whom people can contact for help, in the operator's words.
    pub support: Option<String>,
    /// Whether this is a demo, which shows emails and an authenticator app on pages of its own.
    pub demo: bool,
    /// Whether the front page is the walkthrough.
    pub begins_with_walkthrough: bool,
}

impl From<SiteData> for Site {
    fn from(services: SiteData) -> Self {
        Self(Arc::new(services))
    }
}

impl Deref for Site {
    type Target = SiteData;

    fn deref(&self) -> &SiteData {
        &self.0
    }
}

impl SiteData {
    /// Returns the portal's name.
    pub fn name(&self) -> &str {
        self.portal.backend.name()
    }

    pub fn now(&self) -> Timestamp {
        self.portal.backend.now()
    }

    /// Returns the page with the walkthrough.
    pub const fn walkthrough(&self) -> Page {
        if self.begins_with_walkthrough { Page::Overview } else { Page::Walkthrough }
    }

    /// Returns whether browsers use HTTPS, so that cookies are `Secure` and their names begin with `__Host-`.
    pub fn is_https(&self) -> bool {
        self.origin.starts_with("https:")
    }
}

/// The paths of the files that pages load, each with a fingerprint.
#[derive(Debug, Default)]
pub struct Assets {
    pub stylesheet: String,
    pub icon: String,
    /// The icon on home screens.
    pub touch_icon: String,
    /// The picture in link previews.
    pub social_card: String,
    pub scripts: Vec<Script>,
}

/// An ES module in `public/`.
#[derive(Clone, Debug)]
pub struct Script {
    /// The path below `public/`.
    pub name: &'static str,
    pub path: String,
    /// The paths of the modules that the browser needs before it can run this one, without its own.
    pub needs: Vec<String>,
}

impl Assets {
    /// Returns a script by its path below `public/`.
    pub fn script(&self, name: &str) -> Option<&Script> {
        self.scripts.iter().find(|script| script.name == name)
    }
}

/// Returns a query parameter of the page that is being rendered.
pub fn query(name: &str) -> Option<String> {
    let parts = use_context::<Parts>()?;
    let query = parts.uri.query().unwrap_or_default();
    let found = url::form_urlencoded::parse(query.as_bytes()).find(|(known, _)| known == name);
    found.map(|(_, value)| value.into_owned())
}

/// One request: its session, the application state, and the cookies of its response.
#[derive(Clone)]
pub struct RequestContext {
    pub app: Site,
    pub visit: Visit,
    pub session: CurrentSession,
    loaded: Option<LoadedState>,
    /// Whether this request has left a message for a page.
    has_left_message: Arc<AtomicBool>,
}

/// The state of a visit as the middleware loaded it. Only sessions of accounts have it.
#[derive(Clone)]
pub struct LoadedState(pub Arc<VisitState>);

impl RequestContext {
    /// Returns the context of the page that is being rendered. Fails with [`InternalError::MissingSession`] if the route
    /// lacks the middleware that identifies the session.
    pub fn of_request() -> Result<Self, InternalError> {
        let (app, parts) = use_context::<Site>().zip(use_context::<Parts>()).ok_or(InternalError::MissingSession)?;
        Self::of(app, &parts.extensions)
    }

    /// As [`of_request`](Self::of_request), for handlers that are not called by Leptos.
    pub fn of(app: Site, found: &Extensions) -> Result<Self, InternalError> {
        let visit = found.get::<Visit>().ok_or(InternalError::MissingSession)?.clone();
        let session = found.get::<CurrentSession>().ok_or(InternalError::MissingSession)?.clone();
        let loaded = found.get::<LoadedState>().cloned();
        Ok(Self { app, visit, session, loaded, has_left_message: Arc::default() })
    }

    pub fn portal(&self) -> &Services {
        &self.app.portal
    }

    /// Returns the state of the visit. For a session of an account this is the state at the beginning of the request,
    /// without later changes.
    pub async fn state(&self) -> Answer<Arc<VisitState>> {
        match &self.loaded {
            Some(LoadedState(state)) => Ok(Arc::clone(state)),
            None => Ok(Arc::new(self.portal().holders.load_visit_state(&self.visit).await?)),
        }
    }

    /// Stores the message of a form for a page. The page shows it until the next form, for at most two minutes, so that
    /// a second request shows it too: after a double click, a reload or a change of the language.
    pub async fn leave_message(&self, page: Page, message: &FlashMessage) -> Result<(), InternalError> {
        self.has_left_message.store(true, Ordering::Relaxed);
        self.portal().notes.put_with_ttl(&self.visit, MESSAGE, &(page, message), MESSAGE_LIFETIME).await
    }

    /// Returns the message for a page.
    pub async fn message(&self, page: Page) -> Result<Option<FlashMessage>, InternalError> {
        let found: Option<(Page, FlashMessage)> = self.portal().notes.get(&self.visit, MESSAGE).await?;
        Ok(found.filter(|(named, _)| *named == page).map(|(_, message)| message))
    }

    /// Returns the host of the application behind the gate that the browser has yet to return to. The gate stores it
    /// first in the note of its page.
    pub(crate) async fn waiting_application(&self) -> Result<Option<String>, InternalError> {
        let note = self.portal().notes.get(&self.visit, Page::Gate).await?;
        Ok(note.map(|(host, serde::de::IgnoredAny)| host))
    }

    /// Deletes the message of an earlier form.
    pub(crate) async fn clear_message(&self) -> Result<(), InternalError> {
        if self.has_left_message.load(Ordering::Relaxed) {
            return Ok(());
        }
        self.portal().notes.delete(&self.visit, MESSAGE).await
    }

    /// Stores the changed session.
    pub async fn save_session(&self, session: &Session) -> Result<(), InternalError> {
        self.session.update(session).await
    }

    /// Remembers the page to return to after signing in.
    pub async fn set_return_page(&self, page: Page) -> Result<(), InternalError> {
        self.session.set_return_page(page).await
    }

    /// Returns the page to return to after signing in.
    pub async fn return_page(&self) -> Result<Option<Page>, InternalError> {
        self.session.return_page().await
    }

    /// Returns the page to return to after signing in, and forgets it.
    pub async fn take_return_page(&self) -> Result<Option<Page>, InternalError> {
        self.session.take_return_page().await
    }

    /// Ends the session, and everything enrolled in it if it is a visitor's.
    pub async fn end_session(&self) -> Answer<()> {
        self.session.end(&self.visit).await
    }

    /// Signs the browser in: replaces its session by that of the account, under a new id, and sets the device cookie.
    pub async fn signed_in(&self, signed_in: SignedIn) -> Result<(), InternalError> {
        self.session.sign_in(signed_in).await
    }

    /// Ends this session, and returns the context of a new visitor's session under a new id.
    pub async fn start_over(&self) -> Answer<Self> {
        self.portal().holders.end_visit(&self.visit).await?;
        self.replace_with_visitor_session().await
    }

    /// Replaces this session by that of a new visitor, and returns its context.
    pub async fn replace_with_visitor_session(&self) -> Answer<Self> {
        let context = Self { visit: self.session.begin().await?, loaded: None, ..self.clone() };
        // The flash message of the reply belongs to the new session.
        provide_context(context.clone());
        Ok(context)
    }
}

/// Provides what every page needs and, if the request has a session, its [`RequestContext`].
pub fn provide_request(site: &Site) {
    provide_context(PageToken(site.portal.submissions.new_token().as_str().to_owned()));
    provide_context(ShowsRefusal::default());
    provide_context(site.clone());
    if let Ok(context) = RequestContext::of_request() {
        provide_context(context);
    }
}

/// Returns the site. Panics outside of a page loader or server function.
pub fn site() -> Site {
    expect_context()
}

/// Returns the context of the current request.
///
/// # Errors
///
/// [`InternalError::MissingSession`] if the route has no session.
pub fn request() -> Result<RequestContext, InternalError> {
    use_context().ok_or(InternalError::MissingSession)
}

/// Returns the context of the current request and a service. Panics unless the route
/// [provides](super::Routes::provide) the service.
///
/// # Errors
///
/// [`InternalError::MissingSession`] if the route has no session.
pub fn context<S: Clone + 'static>() -> Result<(RequestContext, S), InternalError> {
    Ok((request()?, expect_context()))
}
