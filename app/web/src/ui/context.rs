//! Context for page loaders and server functions: the request and its session.

use std::sync::Arc;
use std::time::Duration;

use http::request::Parts;
use leptos::prelude::{provide_context, use_context, with_context};
use postern_core::engine::{InternalError, Result};
use postern_core::metrics;
use postern_core::model::{Language, SessionContext};
use postern_identity::i18n;
use postern_identity::sessions::SessionState;

use super::browser_nonce::NonceCookie;
use super::components::{ChosenFrame, PageToken, ShowsRefusal};
use super::flash::FlashMessage;
use super::path::{Page, parameter};
use super::return_address::ReturnAddress;
use super::site::{Site, site};
use crate::session::{ActiveSession, SessionControl, browser};

/// The key of the session's flash message.
const FLASH_KEY: &str = "flash-message";

const FLASH_TTL: Duration = Duration::from_mins(2);

/// Returns the URI and headers of the current request. Panics outside of a page loader or server function.
pub fn request_parts() -> Parts {
    use_context().expect("a request")
}

/// Returns a query parameter of the page that is being rendered.
pub fn query(name: &str) -> Option<String> {
    with_context(|parts: &Parts| parameter(parts.uri.query()?, name))?
}

/// A request with a live session.
#[derive(Clone)]
pub struct Visitor {
    /// What all pages of the portal share.
    pub site: Site,
    /// Who is asking, as use cases need it.
    pub context: SessionContext,
    /// Signs in, replaces or ends the session, and sets cookies.
    pub control: SessionControl,
    /// The account as it was at the start of the request. `None` unless signed in.
    loaded: Option<Arc<SessionState>>,
}

impl Visitor {
    pub(super) fn new(site: Site, ActiveSession { context, control, state }: ActiveSession) -> Self {
        Self { site, context, control, loaded: state }
    }

    /// Returns the session and user state. If signed in, this is the snapshot from the start of the request.
    ///
    /// # Errors
    /// Fails if the session has ended.
    pub async fn state(&self) -> Result<Arc<SessionState>> {
        match &self.loaded {
            Some(state) => Ok(Arc::clone(state)),
            None => Ok(Arc::new(self.site.sessions.load_state(&self.context).await?)),
        }
    }

    /// Like [`Self::state`], for what visitors may not do.
    ///
    /// # Errors
    /// Fails if nobody is signed in.
    pub async fn account_state(&self) -> Result<Arc<SessionState>> {
        let state = self.state().await?;
        state.require_account()?;
        Ok(state)
    }

    /// Shows this page in `language`, and also the later ones that this browser opens without being signed in.
    pub fn switch_language(&self, language: Language) {
        i18n::set_language(language);
        if language != self.context.browser.language {
            self.control.set_cookie(browser::language_cookie(language, self.site.is_https()));
        }
    }

    /// Returns the name of the person who is signed in, or else their address.
    pub(super) fn person(&self) -> Option<String> {
        let state = self.loaded.as_ref()?;
        let address = || state.address().ok().flatten().map(|address| address.to_string());
        Some(state.account()?.display_name.clone().or_else(address).unwrap_or_default())
    }

    /// Returns whether the account has an administrative role.
    pub(super) fn has_role(&self) -> bool {
        self.loaded.as_ref().is_some_and(|state| state.user().role().is_some())
    }

    /// Sets the flash message for `page`. A success is shown once. Errors and a form's values last until the next form
    /// submission, up to two minutes, so they survive a reload or language switch. In an account, only this browser
    /// sees a message that carries values. A transient session gets no message.
    ///
    /// # Errors
    /// Fails if the message exceeds its size limit.
    pub async fn set_flash(&self, page: Page, message: &FlashMessage) -> Result<(), InternalError> {
        if self.control.is_transient() {
            return Ok(());
        }

        let is_private = self.context.is_signed_in() && message.has_values();
        let mut message = message.clone();
        let nonce = self.issue_nonce(NonceCookie::FLASH);
        message.nonce = is_private.then_some(nonce);
        self.site.notes.put_deferred(&self.context, FLASH_KEY, &(page, message), FLASH_TTL).await
    }

    /// Returns the flash message for a page, which is empty if there is none. Removes it if it reports a success.
    ///
    /// A message that cannot be read, such as an error that only another version knows, counts as none.
    ///
    /// # Errors
    /// Fails if the store is unavailable.
    pub async fn flash(&self, page: Page) -> Result<FlashMessage, InternalError> {
        let Some(nonce) = NonceCookie::FLASH.read(self.site.is_https()) else { return Ok(FlashMessage::default()) };
        let found: Option<(Page, FlashMessage)> = match self.site.notes.get(&self.context, FLASH_KEY).await {
            Err(error) if error.is_corruption() => {
                tracing::debug!(%error, "ignored an unreadable flash message");
                None
            }
            result => result?,
        };

        let message = found.filter(|(target, _)| *target == page).map(|(_, message)| message);
        let message = message.filter(|it| it.nonce.as_ref().is_none_or(|expected| *expected == nonce));
        let message = message.unwrap_or_default();

        if message.is_success() {
            let removed = if let Some(values) = message.form_values() {
                self.site.notes.put_deferred(&self.context, FLASH_KEY, &(page, values), FLASH_TTL).await
            } else {
                NonceCookie::FLASH.remove(&self.control, self.site.is_https());
                self.clear_flash().await
            };
            // Pages can still be read while the store refuses writes.
            metrics::best_effort("message", removed);
        }
        Ok(message)
    }

    /// Returns a random value that only this browser gets.
    pub(super) fn issue_nonce(&self, cookie: NonceCookie) -> String {
        let nonce = self.site.backend.entropy.token();
        cookie.set(&self.control, nonce.clone(), self.site.is_https());
        nonce
    }

    /// Clears the flash message, if this browser may have one. Its cookie stays, because the response to a form can be
    /// replayed after a newer message.
    pub async fn clear_flash(&self) -> Result<(), InternalError> {
        if NonceCookie::FLASH.read(self.site.is_https()).is_none() {
            return Ok(());
        }
        self.site.notes.delete_deferred(&self.context, FLASH_KEY).await
    }

    /// Returns whether the browser is signed in anywhere apart from its current session.
    ///
    /// # Errors
    /// Fails if the current user's record is unreadable.
    pub async fn has_earlier_sign_ins(&self) -> Result<bool, InternalError> {
        Ok(!self.site.sessions.earlier_sign_ins(&self.context).await?.is_empty())
    }

    /// Ends this session and returns the context for a new anonymous session.
    ///
    /// # Errors
    /// Fails if the session has already ended, or the network is over its limit on new sessions.
    pub async fn start_over(&self) -> Result<Self> {
        self.site.sessions.end(&self.context).await?;
        self.replace_with_visitor_session().await
    }

    /// Like [`Self::start_over`], but the limit on new sessions does not refuse it.
    ///
    /// # Errors
    /// Fails if the session has already ended.
    pub async fn sign_out(&self) -> Result<()> {
        self.site.sessions.end(&self.context).await?;
        self.control.clear_browser_storage();
        provide_context(Self { context: self.control.begin_or_transient().await?, loaded: None, ..self.clone() });
        Ok(())
    }

    /// Signs the browser out of the portal, so that another account can sign in. Applications stay signed in.
    ///
    /// # Errors
    /// Fails if the session has already ended, or the network is over its limit on new sessions.
    pub async fn switch_account(&self) -> Result<()> {
        if self.context.is_signed_in() {
            self.site.sessions.switch_account(&self.context).await?;
            self.replace_with_visitor_session().await?;
        } else {
            // An account whose session has expired may have left its vault in the browser.
            self.control.clear_browser_storage();
        }
        Ok(())
    }

    /// Switches to a new anonymous session and returns its context. For an account, this is a sign-out.
    ///
    /// # Errors
    /// Fails if the network is over its limit on new sessions.
    pub async fn replace_with_visitor_session(&self) -> Result<Self> {
        if self.context.is_signed_in() {
            self.control.clear_browser_storage();
        }

        let request = Self { context: self.control.begin().await?, loaded: None, ..self.clone() };
        // Ensure that the reply's flash message is stored in the new session.
        provide_context(request.clone());
        Ok(request)
    }
}

/// Provides the Leptos context shared by all pages.
pub(super) fn provide_request(site: &Site) {
    provide_context(PageToken(site.submissions.new_token().as_str().to_owned()));
    provide_context(ShowsRefusal::default());
    provide_context(ChosenFrame::default());
    provide_context(site.clone());
    if let Some(address) = with_context(|parts: &Parts| ReturnAddress::from_query(site, parts.uri.query()?)).flatten() {
        address.set_current();
    }
}

/// Returns the control of the current request's session, whether or not that is valid.
///
/// # Errors
/// Fails if the route lacks the session middleware.
pub async fn session_control() -> Result<SessionControl, InternalError> {
    SessionControl::extract(&request_parts()).await
}

/// Gives a page that needs no session the frame and the language of whoever is signed in.
pub async fn resume_sign_in() -> Result<()> {
    if request().is_ok() {
        return Ok(());
    }

    let parts = request_parts();
    if let Some(session) = ActiveSession::signed_in(&parts).await? {
        provide_context(Visitor::new(site(), session));
    }
    Ok(())
}

/// Returns the context of the current request.
///
/// # Errors
///
/// [`InternalError::MissingSession`] if the route has no session.
pub fn request() -> Result<Visitor, InternalError> {
    use_context().ok_or(InternalError::MissingSession)
}
