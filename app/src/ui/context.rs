//! Context for page loaders and server functions: the site and the current session.

use std::sync::Arc;
use std::time::Duration;

use http::request::Parts;
use leptos::prelude::{expect_context, provide_context, use_context, with_context};

use super::browser_nonce::NonceCookie;
use super::components::ShowsRefusal;
use super::flash::FlashMessage;
use super::form::PageToken;
use super::path::Page;
use super::return_address::ReturnAddress;
use crate::session::{ActiveSession, CurrentSession, Notes, Submissions};
use crate::users::{SessionState, Users};
use postern_core::engine::{InternalError, Records, Result};
use postern_core::model::{SessionContext, Timestamp};
use postern_core::rules::features::Features;
use postern_core::rules::session_timeouts::SessionTimeouts;

/// The key of the session's flash message.
const FLASH_KEY: &str = "message";

const FLASH_TTL: Duration = Duration::from_mins(2);

/// Shared axum router state.
pub type Site = Arc<SiteData>;

/// State shared by all pages. Each feature provides its own services separately.
pub struct SiteData {
    users: Users,
    pub(super) notes: Notes,
    submissions: Submissions,
    pub assets: Assets,
    /// `scheme://host[:port]`.
    pub origin: String,
    /// The support contact that the operator configured.
    pub support: Option<String>,
    /// Whether this is a demo, with a simulated mailbox and authenticator app.
    pub demo: bool,
    /// Whether the front page is the walkthrough.
    pub walkthrough_is_home: bool,
}

impl SiteData {
    pub fn new(users: &Users, assets: Assets, walkthrough_is_home: bool) -> Site {
        let backend = &users.backend;
        Arc::new(Self {
            users: users.clone(),
            notes: Notes::new(Arc::clone(backend)),
            submissions: Submissions::new(Arc::clone(backend)),
            assets,
            origin: backend.settings.origin.clone(),
            support: backend.settings.support.clone(),
            demo: backend.settings.is_demo,
            walkthrough_is_home,
        })
    }

    pub fn name(&self) -> &str {
        self.users.backend.name()
    }

    pub fn now(&self) -> Timestamp {
        self.users.backend.now()
    }

    pub(super) fn records(&self) -> &Records {
        &self.users.backend.records
    }

    pub fn features(&self) -> Features {
        self.users.backend.settings.features
    }

    pub fn session_timeouts(&self) -> SessionTimeouts {
        self.users.backend.settings.session_timeouts
    }

    /// Returns the page with the walkthrough.
    pub const fn walkthrough(&self) -> Page {
        if self.walkthrough_is_home { Page::Overview } else { Page::Walkthrough }
    }

    /// Returns whether browsers use HTTPS, so that cookies are `Secure` and their names begin with `__Host-`.
    pub fn is_https(&self) -> bool {
        self.origin.starts_with("https:")
    }
}

/// Fingerprinted URLs of static assets.
#[derive(Debug, Default)]
pub struct Assets {
    pub stylesheet: String,
    /// The stylesheet with the operator's accent colour.
    pub accent: Option<String>,
    /// The operator's logo.
    pub logo: Option<String>,
    pub icon: String,
    /// The icon on home screens.
    pub touch_icon: String,
    /// The Open Graph preview image.
    pub social_card: String,
    pub scripts: Vec<Script>,
}

/// An ES module in `public/`.
#[derive(Clone, Debug)]
pub struct Script {
    /// The path below `public/`.
    pub name: &'static str,
    pub path: String,
    /// The paths of the modules that this one imports, for preloading.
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
    let uri = with_context(|parts: &Parts| parts.uri.clone())?;
    let query = uri.query()?;
    let found = url::form_urlencoded::parse(query.as_bytes()).find(|(key, _)| key == name);
    found.map(|(_, value)| value.into_owned())
}

/// How a page or form gets its session.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SessionPolicy {
    /// Starts a session if the browser has none. A form also accepts an expired submission token.
    Start,
    /// Requests without a live session get 401.
    Required,
    /// The handler loads or starts the session itself.
    Optional,
    /// No session. Form submissions are deduplicated per network.
    Anonymous,
}

/// A request with a live session.
#[derive(Clone)]
pub struct RequestContext {
    pub app: Site,
    pub context: SessionContext,
    pub session: CurrentSession,
    /// The account as it was at the start of the request. `None` unless signed in.
    loaded: Option<Arc<SessionState>>,
}

impl RequestContext {
    pub(super) fn new(app: Site, ActiveSession { context, current, state }: ActiveSession) -> Self {
        Self { app, context, session: current, loaded: state }
    }

    /// Returns the session and user state. If signed in, this is the snapshot from the start of the request.
    pub(crate) async fn state(&self) -> Result<Arc<SessionState>> {
        match &self.loaded {
            Some(state) => Ok(Arc::clone(state)),
            None => Ok(Arc::new(self.app.users.load_session_state(&self.context).await?)),
        }
    }

    /// Returns whether the account has an administrative role.
    pub(super) fn has_role(&self) -> bool {
        self.loaded.as_ref().is_some_and(|state| state.user().role().is_some())
    }

    /// Sets the flash message for `page`. It lasts until the next form submission, up to two minutes, so it survives a
    /// double click, reload or language switch. In an account, only this browser sees a message that carries values.
    pub(crate) async fn set_flash(&self, page: Page, message: &FlashMessage) -> Result<(), InternalError> {
        let is_private = self.context.is_signed_in() && message.has_values();
        let mut message = message.clone();
        message.nonce = is_private.then(|| self.issue_nonce(NonceCookie::Flash));
        self.app.notes.put_with_ttl(&self.context, FLASH_KEY, &(page, message), FLASH_TTL).await
    }

    /// Returns the flash message for a page.
    pub(crate) async fn flash(&self, page: Page) -> Result<Option<FlashMessage>, InternalError> {
        let found: Option<(Page, FlashMessage)> = self.app.notes.get(&self.context, FLASH_KEY).await?;
        let message = found.filter(|(target, _)| *target == page).map(|(_, message)| message);
        Ok(message.filter(|it| it.nonce.is_none() || it.nonce == NonceCookie::Flash.read(self.app.is_https())))
    }

    /// Returns a random value that only this browser gets.
    pub(super) fn issue_nonce(&self, cookie: NonceCookie) -> String {
        cookie.issue(&self.session, self.app.users.backend.entropy.id(), self.app.is_https())
    }

    /// Clears the session's flash message.
    pub(crate) async fn clear_flash(&self) -> Result<(), InternalError> {
        self.app.notes.delete(&self.context, FLASH_KEY).await
    }

    /// Ends this session and returns the context for a new anonymous session.
    pub(crate) async fn start_over(&self) -> Result<Self> {
        self.app.users.end_session(&self.context).await?;
        self.replace_with_visitor_session().await
    }

    /// Switches to a new anonymous session and returns its context.
    pub(crate) async fn replace_with_visitor_session(&self) -> Result<Self> {
        let request = Self { context: self.session.begin().await?, loaded: None, ..self.clone() };
        // Ensure that the reply's flash message is stored in the new session.
        provide_context(request.clone());
        Ok(request)
    }
}

/// Provides the Leptos context shared by all pages.
pub(super) fn provide_request(site: &Site) {
    provide_context(PageToken(site.submissions.new_token().as_str().to_owned()));
    provide_context(ShowsRefusal::default());
    provide_context(site.clone());
    if let Some(address) = with_context(|parts: &Parts| ReturnAddress::from_query(site, parts.uri.query()?)).flatten() {
        address.set_current();
    }
}

/// Returns the session of the current request, whether or not it is valid.
pub(crate) async fn current_session() -> Result<CurrentSession, InternalError> {
    CurrentSession::of(&expect_context()).await
}

/// Returns the shared [`Site`] state. Panics outside of a page loader or server function.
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
