//! The routes of a feature: how it declares its pages, forms and guards.

use std::any::TypeId;
use std::collections::BTreeSet;
use std::fmt::Display;
use std::sync::Arc;

use axum::body::Bytes;
use axum::routing::MethodRouter;
use futures::FutureExt as _;
use leptos::prelude::provide_context;
use leptos::server_fn::ServerFn;
use postern_core::rules::features::Availability;
use serde::de::DeserializeOwned;

use super::context::SessionPolicy;
use super::endpoint::{Endpoint, FormHandler, PageHandler};
use super::form::{HtmlForm, action, decode};
use super::multipart::FileKind;
use super::path::Page;
use super::refused_form::ActionSummary;
use super::reply::{Reply, UiError, UiResult};
use super::site::Site;
use crate::api::ApiRouter;

/// The arguments of a `#[server]` function that returns a [`UiResult`].
pub trait ServerForm:
    ServerFn<Protocol = HtmlForm, Output = Reply, Error = UiError> + DeserializeOwned + 'static
{
}

impl<F: ServerFn<Protocol = HtmlForm, Output = Reply, Error = UiError> + DeserializeOwned + 'static> ServerForm for F {}

/// Pages, forms and API routes.
#[derive(Default)]
#[must_use]
pub struct Routes {
    pages: Vec<Endpoint<PageHandler>>,
    forms: Vec<Endpoint<FormHandler>>,
    router: ApiRouter<Site>,
}

/// Pages and forms behind a guard. API routes and plain routes check access in their handlers.
///
/// The guard comes last:
///
/// ```no_run
/// # use postern_web::ui::prelude::*;
/// # async fn load() -> UiResult { Ok(Reply::redirect(Page::SIGN_IN)) }
/// let routes = Routes::new().page(Page::ACCOUNT, load).require_enrolment();
/// ```
///
/// Nothing can be added after it, where it would be open:
///
/// ```compile_fail
/// # use postern_web::ui::prelude::*;
/// # async fn load() -> UiResult { Ok(Reply::redirect(Page::SIGN_IN)) }
/// let routes = Routes::new().require_enrolment().page(Page::ACCOUNT, load);
/// ```
#[must_use]
pub struct GuardedRoutes(Routes);

impl Routes {
    pub fn new() -> Self {
        Self::default()
    }

    /// Adds a page that starts a session if the browser has none.
    pub fn page<F: Future<Output = UiResult> + Send + 'static>(self, page: Page, load: fn() -> F) -> Self {
        self.page_with(SessionPolicy::Start, page, load)
    }

    /// Adds a page for people who are signed in. It reports that their session has ended, where other pages start a new
    /// one silently.
    pub fn account_page<F: Future<Output = UiResult> + Send + 'static>(self, page: Page, load: fn() -> F) -> Self {
        self.page_with(SessionPolicy::StartWithoutCookie, page, load)
    }

    /// Adds a page without a session.
    pub fn public_page<F: Future<Output = UiResult> + Send + 'static>(
        self,
        path: impl Display,
        load: fn() -> F,
    ) -> Self {
        self.page_with(SessionPolicy::Anonymous, path, load)
    }

    /// Adds a page with any session policy.
    pub fn page_with<F>(mut self, policy: SessionPolicy, path: impl Display, load: fn() -> F) -> Self
    where
        F: Future<Output = UiResult> + Send + 'static,
    {
        let handler =
            PageHandler { load: Box::new(move || load().boxed()), is_compressed: false, is_sign_in_step: false };
        self.pages.push(Endpoint {
            path: path.to_string(),
            policy,
            after_sign_in: None,
            requires_enrolment: false,
            providers: Vec::new(),
            before: Vec::new(),
            handler,
        });
        self
    }

    /// Adds a form that requires a session. On error or step-up, only the `echoed` fields are saved to repopulate
    /// `page`.
    pub fn form<F: ServerForm>(self, page: Page, echoed: &[&'static str]) -> Self {
        self.add_form::<F>(SessionPolicy::Required, F::PATH.to_owned(), Some(page), echoed)
    }

    /// Like [`form`](Self::form), for a form that several pages share: `scope` replaces the parameter in its path.
    pub fn form_at<F: ServerForm>(self, scope: impl Display, page: Page, echoed: &[&'static str]) -> Self {
        self.add_form::<F>(SessionPolicy::Required, action::<F>(scope), Some(page), echoed)
    }

    /// Like [`form`](Self::form), for a form with a text file: its body may be large. Render it with `multipart=true`.
    pub fn upload_form<F: ServerForm>(self, page: Page, echoed: &[&'static str]) -> Self {
        self.add_upload_form::<F>(FileKind::Text, page, echoed)
    }

    /// Like [`upload_form`](Self::upload_form), for a file that is read with [`Input::bytes`](super::Input::bytes).
    pub fn binary_upload_form<F: ServerForm>(self, page: Page, echoed: &[&'static str]) -> Self {
        self.add_upload_form::<F>(FileKind::Binary, page, echoed)
    }

    fn add_upload_form<F: ServerForm>(self, kind: FileKind, page: Page, echoed: &[&'static str]) -> Self {
        let mut upload = Self::new().form::<F>(page, echoed);
        for form in &mut upload.forms {
            form.handler.file = Some(kind);
        }
        self.merge(upload)
    }

    /// Describes the form that was added last, for when it needs a step-up. Only such a form can be resubmitted from
    /// the step-up page. `summarize` gets the echoed fields.
    ///
    /// # Panics
    /// If the last form is not `F`.
    pub fn with_summary<F, S>(mut self, summarize: impl Fn(F) -> S + Send + Sync + 'static) -> Self
    where
        F: ServerForm,
        S: Future<Output = UiResult<ActionSummary>> + Send + 'static,
    {
        let form = self.forms.last_mut().filter(|form| form.handler.function == TypeId::of::<F>());
        let form = form.expect("a summary follows its form");
        form.handler.summarize = Some(Box::new(move |body| Some(summarize(decode(body)?).boxed())));
        self
    }

    /// Adds a form without a session. It has no flash messages and renders errors itself.
    pub fn public_form<F: ServerForm>(self) -> Self {
        self.form_with::<F>(SessionPolicy::Anonymous)
    }

    /// Adds a form without flash messages, with any session policy.
    pub fn form_with<F: ServerForm>(self, policy: SessionPolicy) -> Self {
        self.add_form::<F>(policy, F::PATH.to_owned(), None, &[])
    }

    fn add_form<F: ServerForm>(
        mut self,
        policy: SessionPolicy,
        path: String,
        page: Option<Page>,
        echoed: &[&'static str],
    ) -> Self {
        let run = |body: Bytes| async move { decode::<F>(&body).ok_or(UiError::BadRequest)?.run_body().await }.boxed();
        let handler = FormHandler {
            function: TypeId::of::<F>(),
            run,
            page,
            echoed: echoed.to_vec(),
            file: None,
            accepts_expired_token: false,
            summarize: None,
        };
        self.forms.push(Endpoint {
            path,
            policy,
            after_sign_in: None,
            requires_enrolment: false,
            providers: Vec::new(),
            before: Vec::new(),
            handler,
        });
        self
    }

    /// Adds routes with their OpenAPI description. Handlers that need a session extract an
    /// [`ActiveSession`](crate::session::ActiveSession).
    pub fn api(self, router: ApiRouter<Site>) -> Self {
        Self { router: self.router.merge(router), ..self }
    }

    /// Adds a plain axum route.
    pub fn route(self, path: &str, handler: MethodRouter<Site>) -> Self {
        Self { router: self.router.route(path, handler), ..self }
    }

    pub fn merge(mut self, other: Self) -> Self {
        self.pages.extend(other.pages);
        self.forms.extend(other.forms);
        self.api(other.router)
    }

    /// Adds routes that have a guard. It covers none of the others.
    pub fn merge_guarded(self, other: GuardedRoutes) -> Self {
        self.merge(other.0)
    }

    /// Provides a value as Leptos context to the pages and forms that were added so far.
    pub fn provide<T: Clone + Send + Sync + 'static>(mut self, value: T) -> Self {
        let provider: Arc<dyn Fn() + Send + Sync> = Arc::new(move || provide_context(value.clone()));
        let page_providers = self.pages.iter_mut().map(|page| &mut page.providers);
        for providers in page_providers.chain(self.forms.iter_mut().map(|form| &mut form.providers)) {
            providers.push(Arc::clone(&provider));
        }
        self
    }

    /// Unless a feature is available to everyone, makes all pages and forms need an account. Others are sent to sign in,
    /// and then to `page`.
    pub fn restrict(mut self, availability: Availability, page: Page) -> GuardedRoutes {
        if availability != Availability::Everyone {
            self.pages.iter_mut().for_each(|endpoint| endpoint.restrict(SessionPolicy::Start, page));
            self.forms.iter_mut().for_each(|endpoint| endpoint.restrict(SessionPolicy::Required, page));
        }
        GuardedRoutes(self)
    }

    /// Like [`restrict`](Self::restrict), but also admits an account that still has to enrol a required factor.
    pub(crate) fn restrict_for_enrolment(self, availability: Availability, page: Page) -> GuardedRoutes {
        let GuardedRoutes(mut routes) = self.restrict(availability, page);
        routes.pages.iter_mut().for_each(|endpoint| endpoint.requires_enrolment = false);
        routes.forms.iter_mut().for_each(|endpoint| endpoint.requires_enrolment = false);
        GuardedRoutes(routes)
    }

    /// Closes all pages to an account that still has to enrol a required factor, and sends it to do that.
    pub fn require_enrolment(mut self) -> GuardedRoutes {
        for page in &mut self.pages {
            page.requires_enrolment = true;
        }
        GuardedRoutes(self)
    }

    /// Makes the forms that were added so far work however long their page was open: they start a session if theirs has
    /// ended, and accept an expired submission token. They must need nothing from the session and be harmless if
    /// repeated.
    pub fn without_expiry(mut self) -> Self {
        for form in &mut self.forms {
            form.policy = SessionPolicy::Start;
            form.handler.accepts_expired_token = true;
        }
        self
    }

    /// Like [`without_expiry`](Self::without_expiry), and the forms also work if the network may start no more
    /// sessions, because no neighbour may stop a revocation or a passkey.
    pub fn without_session_limit(self) -> Self {
        let mut routes = self.without_expiry();
        for form in &mut routes.forms {
            form.policy = SessionPolicy::StartOrTransient;
        }
        routes
    }

    /// Runs `hook` before the loader of each page that was added so far, to provide context that has to be loaded.
    pub fn before_pages<F: Future<Output = UiResult<()>> + Send + 'static>(mut self, hook: fn() -> F) -> Self {
        for page in &mut self.pages {
            page.before.push(Arc::new(move || hook().map(|result| result.map(|()| None)).boxed()));
        }
        self
    }

    /// Lets `hook` reply in place of the loaders and forms of `pages`, which must have been added.
    pub fn intercept<F>(mut self, pages: &[Page], hook: fn() -> F) -> Self
    where
        F: Future<Output = UiResult<Option<Reply>>> + Send + 'static,
    {
        let loaders = self.pages.iter_mut().filter(|it| pages.iter().any(|page| page.path() == it.path));
        let forms = self.forms.iter_mut().filter(|it| it.handler.page.is_some_and(|page| pages.contains(&page)));
        for hooks in loaders.map(|it| &mut it.before).chain(forms.map(|it| &mut it.before)) {
            hooks.push(Arc::new(move || hook().boxed()));
        }
        self
    }

    /// Compresses the pages that were added so far. They must contain no secret, not even a submission token: pages
    /// reflect part of their URL, so the compressed length would reveal it (BREACH).
    pub fn compressed(mut self) -> Self {
        for page in &mut self.pages {
            page.handler.is_compressed = true;
        }
        self
    }

    /// Marks the pages that were added so far as steps of a sign-in, step-up or enrolment. On the way to an application
    /// they [keep their opener](super::KeepOpener). Other pages never do, because anybody can get such a
    /// return address.
    pub fn sign_in_steps(mut self) -> Self {
        for page in &mut self.pages {
            page.handler.is_sign_in_step = true;
        }
        self
    }

    pub fn into_router(mut self) -> ApiRouter<Site> {
        let page_paths: BTreeSet<String> = self.pages.iter().map(|page| page.path.clone()).collect();
        for page in std::mem::take(&mut self.pages) {
            self = self.route(&page.path.clone(), page.into_route());
        }
        for form in std::mem::take(&mut self.forms) {
            let has_page = page_paths.contains(&form.path);
            let path = form.path.clone();
            self = if form.handler.file.is_some() {
                self.api(ApiRouter::new().route(&path, form.into_route(has_page)).with_large_bodies())
            } else {
                self.route(&path, form.into_route(has_page))
            };
        }
        self.router
    }
}

impl FromIterator<Self> for Routes {
    fn from_iter<I: IntoIterator<Item = Self>>(routes: I) -> Self {
        routes.into_iter().fold(Self::new(), Self::merge)
    }
}
