//! The browser behind a request: its session, and the flash message that a form leaves for its next page.

use std::sync::Arc;
use std::time::Duration;

use axum::response::Response;
use http::request::Parts;
use leptos::prelude::with_context;
use parking_lot::Mutex;
use postern_core::engine::{InternalError, Result, UseCaseError};
use postern_core::metrics;
use postern_core::model::{Language, Refusal, SessionContext};
use postern_identity::i18n;
use postern_identity::sessions::SessionState;

use super::browser_nonce::NonceCookie;
use super::flash::{FlashMessage, NextPage, ShownMessage};
use super::path::Page;
use super::result::UiError;
use super::site::{Site, site};
use crate::session::{ActiveSession, NoSession, SessionControl, StartSession, browser};

/// The key of the session's flash message.
const FLASH_KEY: &str = "flash-message";

const FLASH_TTL: Duration = Duration::from_mins(2);

/// The Leptos context that holds the request's visitor, once an extractor has loaded it.
///
/// It is a shared, mutable cell, so that a server function can pass a new session back to its route. Providing new
/// context would not work, because the function runs under a child owner.
#[derive(Clone, Default)]
pub(super) struct CurrentVisitor(Arc<Mutex<Option<Visitor>>>);

/// Anybody who has a live session, whether or not they are signed in. A page that uses this extractor is open to the
/// public.
#[derive(Clone)]
pub struct Visitor {
    /// What all pages of the portal share.
    pub site: Site,
    /// The session, browser and network of the request, in the form that services take.
    pub context: SessionContext,
    /// Signs in, replaces or ends the session, and sets cookies.
    pub control: SessionControl,
    /// The account as it was at the start of the request. `None` unless signed in.
    pub(super) loaded: Option<Arc<SessionState>>,
}

impl Visitor {
    /// Resumes or starts the session, unless an earlier extractor of this request has done so. For a page, this also
    /// reads its flash message, in which the page's fields and frame look for a refused form.
    pub(super) async fn load(parts: &Parts, start: StartSession) -> Result<Self, UiError> {
        if let Some(visitor) = Self::current() {
            return Ok(visitor);
        }

        let visitor = match Box::pin(ActiveSession::extract(parts, start)).await {
            // This is a form without a session of its own, which cannot wait for a step-up. Its page asks for one.
            Err(NoSession::Failed(UseCaseError::Refused(Refusal::StepUp { .. }))) => {
                return Err(UiError::Redirect(Page::find(parts.uri.path()).unwrap_or(Page::STEP_UP).to_string()));
            }
            Err(reason) => return Err(Box::pin(explain_no_session(parts, reason)).await?),
            Ok(session) => Self::from_session(session),
        };
        if parts.method.is_safe()
            && NonceCookie::FLASH.read(visitor.site.is_https()).is_some()
            && let Some(page) = Page::find(parts.uri.path())
        {
            Box::pin(visitor.read_flash(page)).await?;
        }
        Ok(visitor)
    }

    /// Builds a `Visitor` from `session`, and makes it the request's current visitor. The page is then rendered for
    /// this session, and any flash message is stored in it.
    pub(super) fn from_session(ActiveSession { context, control, state }: ActiveSession) -> Self {
        let visitor = Self { site: site(), context, control, loaded: state };
        with_context(|CurrentVisitor(current)| *current.lock() = Some(visitor.clone()));
        visitor
    }

    /// Returns the request's visitor, or `None` if no extractor has loaded the session.
    pub(super) fn current() -> Option<Self> {
        Self::with_current(Self::clone)
    }

    /// Like [`Self::current`], but passes the visitor to `read` instead of cloning it.
    pub(super) fn with_current<T>(read: impl FnOnce(&Self) -> T) -> Option<T> {
        with_context(|CurrentVisitor(current)| current.lock().as_ref().map(read))?
    }

    /// Checks that the account is not missing a second factor that the portal requires.
    ///
    /// # Errors
    /// Fails with a redirect to the page on which factors are added.
    pub fn require_enrolment(&self) -> Result<(), UiError> {
        if self.loaded.as_ref().is_some_and(|state| state.must_enrol) {
            return Err(UiError::Redirect(Page::ADD_FACTOR.to_string()));
        }
        Ok(())
    }

    /// Asks for a step-up if the session is only remembered.
    pub(super) fn check_not_remembered(&self) -> Result<(), Refusal> {
        self.loaded.as_ref().map_or(Ok(()), |state| state.check_not_remembered())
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

    /// Renders this page in `language`, and sets a cookie so that the browser keeps that language while it is not
    /// signed in.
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

    /// Stores a flash message that `page` shows when it is next loaded.
    ///
    /// A success is shown once. An error and a form's values last until the next form submission, for up to two
    /// minutes, so that they survive a reload or a language switch.
    ///
    /// If the session is signed in and the message carries values, only this browser can see the message. If the
    /// session is transient (valid for this request only), the message is dropped.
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

    /// Returns the flash message for `page`, or an empty message if there is none. A message that reports a success is
    /// removed, so that it is shown only once.
    ///
    /// # Errors
    /// Fails if the store is unavailable.
    pub async fn flash(&self, page: Page) -> Result<FlashMessage, InternalError> {
        let message = match ShownMessage::get() {
            Some(message) => FlashMessage::clone(&message),
            None => self.read_flash(page).await?,
        };

        if message.is_success() {
            let removed = if let Some(values) = message.form_values() {
                self.site.notes.put_deferred(&self.context, FLASH_KEY, &(page, values), FLASH_TTL).await
            } else {
                NonceCookie::FLASH.remove(&self.control, self.site.is_https());
                self.clear_flash().await
            };
            // Only log a failure, so that pages still work while the store refuses writes.
            metrics::best_effort("message", removed);
        }
        Ok(message)
    }

    /// Reads the flash message for `page`, and [shows](FlashMessage::show) it. An unreadable message, such as an error
    /// that only another version of Postern knows, is treated as missing.
    async fn read_flash(&self, page: Page) -> Result<FlashMessage, InternalError> {
        let Some(nonce) = NonceCookie::FLASH.read(self.site.is_https()) else { return Ok(FlashMessage::default()) };
        let found: Option<(Page, FlashMessage)> = match self.site.notes.get(&self.context, FLASH_KEY).await {
            Err(error) if error.is_corruption() => {
                tracing::debug!(%error, "ignored an unreadable flash message");
                None
            }
            result => result?,
        };

        let query = with_context(|parts: &Parts| parts.uri.query().map(str::to_owned)).flatten().unwrap_or_default();
        let message = found.filter(|(target, _)| *target == page).map(|(_, message)| message);
        let message = message.filter(|it| it.nonce.as_ref().is_none_or(|expected| *expected == nonce));
        let message = message.filter(|it| !it.is_about_another_object(&query)).unwrap_or_default();
        message.clone().show();
        Ok(message)
    }

    /// Generates a random nonce, and sends it to this browser in `cookie`.
    pub(super) fn issue_nonce(&self, cookie: NonceCookie) -> String {
        let nonce = self.site.backend.entropy.token();
        cookie.set(&self.control, nonce.clone(), self.site.is_https());
        nonce
    }

    /// Deletes the session's flash message. Does nothing if the browser has no flash cookie, because it then has no
    /// message.
    ///
    /// The flash cookie itself is not removed. This response may be replayed later to a repeated submission, and would
    /// then remove the cookie of a newer message.
    pub async fn clear_flash(&self) -> Result<(), InternalError> {
        if NonceCookie::FLASH.read(self.site.is_https()).is_none() {
            return Ok(());
        }
        self.site.notes.delete_deferred(&self.context, FLASH_KEY).await
    }

    /// Deletes the error and the values that an earlier form has left for `page`. A success is kept, because the current
    /// form may just have stored it.
    pub(super) async fn clear_error(&self, page: Page) -> Result<(), InternalError> {
        if NonceCookie::FLASH.read(self.site.is_https()).is_none() {
            return Ok(());
        }
        match self.site.notes.get::<(Page, FlashMessage)>(&self.context, FLASH_KEY).await? {
            Some((target, message)) if target == page && !message.is_success() => self.clear_flash().await,
            _ => Ok(()),
        }
    }

    /// Returns whether the browser still has sign-ins from before its current session. For example, its previous
    /// session may have timed out while the applications that it opened are still signed in.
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

    /// Like [`Self::start_over`], but succeeds even if the network is over its rate limit on new sessions.
    ///
    /// # Errors
    /// Fails if the session has already ended.
    pub async fn sign_out(&self) -> Result<()> {
        self.site.sessions.end(&self.context).await?;
        self.control.clear_browser_storage();
        self.continue_as(self.control.begin_or_transient().await?);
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
            // Nobody is signed in, but clear the storage anyway, because an account whose session has expired may have
            // left its vault in the browser.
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

        Ok(self.continue_as(self.control.begin().await?))
    }

    fn continue_as(&self, context: SessionContext) -> Self {
        Self::from_session(ActiveSession { context, control: self.control.clone(), state: None })
    }
}

/// Returns the error for a request without a session. If a change to the account has ended the session, it says which.
pub(super) async fn explain_no_session(parts: &Parts, reason: NoSession) -> Result<UiError, InternalError> {
    if matches!(reason, NoSession::SignedOut)
        && let Some(context) = SessionControl::extract(parts).await?.context()
        && let Some(ending) = site().sessions.ending(&context.session).await?
    {
        return Ok(UiError::Revoked(ending));
    }
    Ok(reason.into())
}

/// If the response is a redirect with a flash message, stores the message for the next page. It goes into the request's
/// current session, which the form may have just replaced.
pub(super) async fn store_flash(response: &mut Response) {
    if let Some(NextPage { page, flash: Some(flash) }) = response.extensions_mut().remove()
        && let Some(visitor) = Visitor::current()
    {
        // The action is complete, so a failure is only logged.
        metrics::best_effort("message", Box::pin(visitor.set_flash(page, &flash)).await);
    }
}
