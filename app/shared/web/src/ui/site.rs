//! What all pages of a portal share: its settings, its assets and the stores behind forms.

use std::sync::{Arc, OnceLock};

use leptos::prelude::use_context;
use postern_core::engine::Records;
use postern_core::model::{TimeZone, Timestamp};
use postern_core::rules::{Features, SessionTimeouts};
use postern_identity::Backend;
use postern_identity::i18n::support_contact;
use postern_identity::sessions::SessionService;

use super::html::HtmlCache;
use super::path::Page;
use crate::session::{Notes, Submissions};

/// A handle to the [`SiteData`]. Pages get it from [`site`], and other routes from axum's `State`.
pub type Site = Arc<SiteData>;

/// State shared by all pages. A feature's own services are the state of its router.
pub struct SiteData {
    pub(super) backend: Arc<Backend>,
    pub(super) sessions: Arc<SessionService>,
    organisation: Option<SiteOrganisation>,
    pub(super) submissions: Submissions,
    is_mail_up: Box<dyn Fn() -> bool + Send + Sync>,
    pub(super) prerendered: HtmlCache,
    /// Short-lived values that pages keep for a session.
    pub notes: Notes,
    /// The URLs of stylesheets, scripts and images.
    pub assets: Assets,
    /// The support contact that the operator configured.
    pub support: Option<String>,
    /// Whether this is a demo, with a simulated mailbox and authenticator app.
    pub demo: bool,
    /// Whether the front page is the walkthrough.
    pub walkthrough_is_home: bool,
}

/// A function that looks something up in the organisation's applications, without calling the store.
type Lookup<T> = Box<dyn Fn(&str) -> T + Send + Sync>;

/// What the shared markup and the server's middleware need to know about the organisation's applications.
pub struct SiteOrganisation {
    /// Returns the id of the icon of the application with this name, if it has an icon.
    pub icon_id: Lookup<Option<String>>,
    /// Returns whether an OpenID Connect application has a redirect URI at this origin.
    pub has_redirect_uri_at: Lookup<bool>,
}

impl SiteData {
    /// Creates the shared state. Pages call `is_mail_up` to warn of delayed emails, so it must not block.
    /// `organisation` is `None` if the portal has no applications and no console.
    pub fn new(
        backend: Arc<Backend>,
        sessions: Arc<SessionService>,
        organisation: Option<SiteOrganisation>,
        assets: Assets,
        walkthrough_is_home: bool,
        is_mail_up: impl Fn() -> bool + Send + Sync + 'static,
    ) -> Site {
        Arc::new(Self {
            sessions,
            organisation,
            notes: Notes::new(Arc::clone(&backend)),
            submissions: Submissions::new(Arc::clone(&backend)),
            is_mail_up: Box::new(is_mail_up),
            prerendered: HtmlCache::default(),
            assets,
            support: backend.settings.support.clone(),
            demo: backend.settings.is_demo,
            walkthrough_is_home,
            backend,
        })
    }

    /// Returns the portal's name, as pages and emails show it.
    pub fn name(&self) -> &str {
        self.backend.name()
    }

    /// Returns the time of the injected clock, which tests can move.
    pub fn now(&self) -> Timestamp {
        self.backend.now()
    }

    /// Returns the portal's configured time zone.
    pub fn time_zone(&self) -> &TimeZone {
        &self.backend.settings.time_zone
    }

    /// Returns the interface for reading and writing encrypted records.
    pub fn records(&self) -> &Records {
        &self.backend.records
    }

    /// Returns who can use each optional feature.
    pub fn features(&self) -> Features {
        self.backend.settings.features
    }

    /// Returns the idle timeout and the maximum lifetime of signed-in sessions.
    pub fn session_timeouts(&self) -> SessionTimeouts {
        self.backend.settings.session_timeouts
    }

    /// Returns whether the portal has applications and an admin console. A demo then also has a sample company.
    pub const fn has_organisation(&self) -> bool {
        self.organisation.is_some()
    }

    /// Returns the path of the icon of the application with this name, if it has one. Does not call the store.
    pub fn application_icon(&self, name: &str) -> Option<String> {
        (self.organisation.as_ref()?.icon_id)(name).map(|id| Assets::application_icon(&id))
    }

    /// Returns whether an OpenID Connect application has a redirect URI at this origin. Does not call the store.
    pub fn has_redirect_uri_at(&self, origin: &str) -> bool {
        self.organisation.as_ref().is_some_and(|organisation| (organisation.has_redirect_uri_at)(origin))
    }

    /// Returns the page with the walkthrough.
    pub const fn walkthrough(&self) -> Page {
        if self.walkthrough_is_home { Page::OVERVIEW } else { Page::WALKTHROUGH }
    }

    /// Returns the origin in the browser's address bar; see [`Backend::origin`].
    pub fn origin(&self) -> String {
        self.backend.origin()
    }

    /// Returns whether browsers allow passkeys at the portal's origin; see [`Backend::allows_webauthn`].
    pub fn allows_webauthn(&self) -> bool {
        self.backend.allows_webauthn()
    }

    /// Rewrites the portal's URLs in `text` to the origin that the browser used; see [`Backend::relocate`].
    pub fn relocate(&self, text: String) -> String {
        self.backend.relocate(text)
    }

    /// Returns whether the mail server is down. The answer is the same for every address.
    pub fn is_mail_delayed(&self) -> bool {
        !(self.is_mail_up)()
    }

    /// Returns whether the browser uses HTTPS; see [`Backend::is_https`].
    pub fn is_https(&self) -> bool {
        self.backend.is_https()
    }
}

/// Fingerprinted URLs of static assets.
#[derive(Debug, Default)]
pub struct Assets {
    /// The stylesheet of pages that are a single card, such as sign-in.
    pub card_stylesheet: String,
    /// The stylesheet of visitors' pages, such as the walkthrough.
    pub site_stylesheet: String,
    /// The stylesheet of an account's own pages.
    pub employee_stylesheet: String,
    /// The stylesheet of the admin console.
    pub console_stylesheet: String,
    /// The additional stylesheet of the API reference.
    pub reference_stylesheet: String,
    /// The additional stylesheet of an open vault and its dialogs.
    pub vault_stylesheet: String,
    /// The stylesheet with the operator's accent colour.
    pub accent: Option<String>,
    /// The operator's logo.
    pub logo: Option<String>,
    /// The operator's logo for the dark theme.
    pub logo_dark: Option<String>,
    /// Whether the logo spells the portal's name.
    pub has_wordmark: bool,
    /// The icon in the browser's tab.
    pub icon: String,
    /// The icon on home screens.
    pub touch_icon: String,
    /// The Open Graph preview image.
    pub social_card: String,
    /// Every module that a page can load.
    pub scripts: Vec<Script>,
}

/// An ES module in `public/`.
#[derive(Clone, Debug)]
pub struct Script {
    /// The path below `public/`.
    pub name: &'static str,
    /// The URL path, which changes with the content.
    pub path: String,
    /// The paths of the modules that this one imports, for preloading.
    pub needs: Vec<String>,
    /// The tags that load the module. They are rendered when the first page needs them.
    pub(super) tags: OnceLock<String>,
}

impl Script {
    /// Describes the module `name`, which is served at `path`.
    pub const fn new(name: &'static str, path: String, needs: Vec<String>) -> Self {
        Self { name, path, needs, tags: OnceLock::new() }
    }

    /// The `Content-Type` of every script (RFC 9239 §6).
    pub const CONTENT_TYPE: &str = "text/javascript; charset=utf-8";
}

impl Assets {
    /// The start of every asset's path.
    pub const PREFIX: &str = "/assets/";

    /// The `Cache-Control` header of assets. Browsers may keep an asset for a year, because an asset that changes gets
    /// a new path.
    pub const CACHE_CONTROL: &str = "public, max-age=31536000, immutable";

    /// Returns the path of the uploaded icon with this id.
    pub fn application_icon(id: &str) -> String {
        format!("{}icons/{id}", Self::PREFIX)
    }

    /// Returns a script by its path below `public/`.
    pub fn script(&self, name: &str) -> Option<&Script> {
        self.scripts.iter().find(|script| script.name == name)
    }
}

/// Returns the shared [`Site`] state. Panics outside of [`page_context`](super::page_context).
pub fn site() -> Site {
    use_context().expect("a request")
}

/// Returns whom a page tells people to contact: the configured support contact, or else "your administrator".
pub fn contact() -> String {
    support_contact(use_context::<Site>().as_ref().and_then(|site| site.support.as_deref()))
}

/// Returns whether the portal holds its emails instead of sending them. Pages then tell people whom to ask for their
/// email.
pub fn holds_emails() -> bool {
    use_context::<Site>().is_some_and(|site| site.backend.settings.holds_emails)
}
