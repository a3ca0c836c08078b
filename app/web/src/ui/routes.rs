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
use postern_core::rules::Availability;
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

/// A group of pages, forms and API routes.
///
/// What concerns a single route is stated where that route is added. What concerns the group, such as a service that
/// it [provides](Self::provide), applies to all its pages and forms, whether they are added before or after.
#[derive(Default)]
#[must_use]
pub struct Routes {
    pages: Vec<Endpoint<PageHandler>>,
    forms: Vec<Endpoint<FormHandler>>,
    router: ApiRouter<Site>,
    layers: Vec<Layer>,
}

/// Changes the pages and forms of a group, once no more can be added to it.
type Layer = Box<dyn FnOnce(&mut Routes) + Send>;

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
    pub fn page<F>(self, page: Page, load: impl Fn() -> F + Send + Sync + 'static) -> Self
    where
        F: Future<Output = UiResult> + Send + 'static,
    {
        self.add_page(SessionPolicy::Start, page.to_string(), PageHandler::new(load))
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
    pub fn page_with<F>(self, policy: SessionPolicy, path: impl Display, load: fn() -> F) -> Self
    where
        F: Future<Output = UiResult> + Send + 'static,
    {
        self.add_page(policy, path.to_string(), PageHandler::new(load))
    }

    /// Like [`page`](Self::page), for a page that is compressed. It must contain no secret, not even a submission
    /// token: pages reflect part of their URL, so the compressed length would reveal it (BREACH).
    pub fn compressed_page<F: Future<Output = UiResult> + Send + 'static>(self, page: Page, load: fn() -> F) -> Self {
        let handler = PageHandler { is_compressed: true, ..PageHandler::new(load) };
        self.add_page(SessionPolicy::Start, page.to_string(), handler)
    }

    /// Adds a page that is a step of a sign-in, step-up or enrolment. On the way to an application it
    /// [keeps its opener](super::KeepOpener). Other pages never do, because anybody can get such a return address.
    pub fn sign_in_step<F>(self, policy: SessionPolicy, path: impl Display, load: fn() -> F) -> Self
    where
        F: Future<Output = UiResult> + Send + 'static,
    {
        let handler = PageHandler { is_sign_in_step: true, ..PageHandler::new(load) };
        self.add_page(policy, path.to_string(), handler)
    }

    fn add_page(mut self, policy: SessionPolicy, path: String, handler: PageHandler) -> Self {
        self.pages.push(Endpoint::new(path, policy, handler));
        self
    }

    /// Adds a form that requires a session. On error or step-up, only the `echoed` fields are saved to repopulate
    /// `page`.
    pub fn form<F: ServerForm>(self, page: Page, echoed: &[&'static str]) -> Self {
        self.form_with::<F>(SessionPolicy::Required, page, echoed)
    }

    /// Like [`form`](Self::form), with any session policy. Without a `page`, the form has no flash messages.
    ///
    /// With [`SessionPolicy::Start`], the form works however long its page was open: it starts a session if its own has
    /// ended, and accepts an expired submission token. It must need nothing from the session and be harmless if
    /// repeated. With [`SessionPolicy::StartOrTransient`], it also works if the network may start no more sessions,
    /// because no neighbour may stop a revocation or a passkey.
    pub fn form_with<F: ServerForm>(
        self,
        policy: SessionPolicy,
        page: impl Into<Option<Page>>,
        echoed: &[&'static str],
    ) -> Self {
        self.add_form::<F>(policy, F::PATH.to_owned(), page.into(), echoed)
    }

    /// Like [`form`](Self::form), for a form that several pages share: `scope` replaces the parameter in its path.
    pub fn form_at<F: ServerForm>(self, scope: impl Display, page: Page, echoed: &[&'static str]) -> Self {
        self.add_form::<F>(SessionPolicy::Required, action::<F>(scope), Some(page), echoed)
    }

    /// Like [`form_at`](Self::form_at), with any session policy and no echoed fields.
    pub fn form_at_with<F: ServerForm>(self, policy: SessionPolicy, scope: impl Display, page: Page) -> Self {
        self.add_form::<F>(policy, action::<F>(scope), Some(page), &[])
    }

    /// Like [`form`](Self::form), for a form with a file: its body may be large. Render it with `multipart=true`.
    pub fn upload_form<F: ServerForm>(self, kind: FileKind, page: Page, echoed: &[&'static str]) -> Self {
        let mut upload = Self::new().form::<F>(page, echoed);
        for form in &mut upload.forms {
            form.handler.file = Some(kind);
        }
        self.merge(upload)
    }

    /// Describes the form that was added last, for when it needs a step-up. Only such a form is resumed
    /// after it. `summarize` gets the echoed fields.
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

    /// Declares the step after the form that was added last, which shows a secret once. A phone may discard the tab
    /// while its owner saves the secret. The restored tab then continues at its return address, or else on `next`.
    ///
    /// # Panics
    /// If there is no form.
    pub fn followed_by(mut self, next: Page) -> Self {
        self.forms.last_mut().expect("a step follows a form").handler.next = Some(next);
        self
    }

    /// Adds a form without a session. It has no flash messages and renders errors itself.
    pub fn public_form<F: ServerForm>(self) -> Self {
        self.form_with::<F>(SessionPolicy::Anonymous, None, &[])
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
            next: None,
            echoed: echoed.to_vec(),
            file: None,
            summarize: None,
        };
        self.forms.push(Endpoint::new(path, policy, handler));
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

    /// Adds another group to this one. What `other` provides stays with its own routes. To put groups side by side,
    /// collect them with [`from_iter`](Self::from_iter).
    pub fn merge(mut self, mut other: Self) -> Self {
        other.apply_layers();
        self.pages.extend(other.pages);
        self.forms.extend(other.forms);
        self.api(other.router)
    }

    /// Adds routes that have a guard. It covers none of the others.
    pub fn merge_guarded(self, other: GuardedRoutes) -> Self {
        self.merge(other.0)
    }

    /// Provides a value as Leptos context to all pages and forms of this group. A merged group's own value of the same
    /// type takes precedence.
    pub fn provide<T: Clone + Send + Sync + 'static>(self, value: T) -> Self {
        let provider: Arc<dyn Fn() + Send + Sync> = Arc::new(move || provide_context(value.clone()));
        self.layer(move |routes| {
            let pages = routes.pages.iter_mut().map(|page| &mut page.providers);
            let forms = routes.forms.iter_mut().map(|form| &mut form.providers);
            for providers in pages.chain(forms) {
                providers.insert(0, Arc::clone(&provider));
            }
        })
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
    pub fn restrict_for_enrolment(self, availability: Availability, page: Page) -> GuardedRoutes {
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

    /// Runs `hook` before the loader of each page of this group, to provide context that has to be loaded.
    pub fn before_pages<F: Future<Output = UiResult<()>> + Send + 'static>(self, hook: fn() -> F) -> Self {
        self.layer(move |routes| {
            for page in &mut routes.pages {
                page.before.push(Arc::new(move || hook().map(|result| result.map(|()| None)).boxed()));
            }
        })
    }

    /// Like [`before_pages`](Self::before_pages), but also before each form, which may reply with a page.
    pub fn before_pages_and_forms<F: Future<Output = UiResult<()>> + Send + 'static>(self, hook: fn() -> F) -> Self {
        self.before_pages(hook).layer(move |routes| {
            for form in &mut routes.forms {
                form.before.push(Arc::new(move || hook().map(|result| result.map(|()| None)).boxed()));
            }
        })
    }

    /// Lets `hook` reply in place of this group's loaders and forms of `pages`.
    pub fn intercept<F>(self, pages: &'static [Page], hook: fn() -> F) -> Self
    where
        F: Future<Output = UiResult<Option<Reply>>> + Send + 'static,
    {
        self.layer(move |routes| {
            let loaders = routes.pages.iter_mut().filter(|it| pages.iter().any(|page| page.path() == it.path));
            let forms = routes.forms.iter_mut().filter(|it| it.handler.page.is_some_and(|page| pages.contains(&page)));
            for hooks in loaders.map(|it| &mut it.before).chain(forms.map(|it| &mut it.before)) {
                hooks.push(Arc::new(move || hook().boxed()));
            }
        })
    }

    fn layer(mut self, layer: impl FnOnce(&mut Self) + Send + 'static) -> Self {
        self.layers.push(Box::new(layer));
        self
    }

    fn apply_layers(&mut self) {
        for layer in std::mem::take(&mut self.layers) {
            layer(self);
        }
    }

    pub fn into_router(mut self) -> ApiRouter<Site> {
        self.apply_layers();

        let page_paths: BTreeSet<String> = self.pages.iter().map(|page| page.path.clone()).collect();
        for page in std::mem::take(&mut self.pages) {
            self = self.route(&page.path.clone(), page.into_route());
        }

        for form in std::mem::take(&mut self.forms) {
            let has_page = page_paths.contains(&form.path);
            let path = form.path.clone();
            self = if form.handler.file.is_some() {
                let upload = ApiRouter::new().route(&path, form.into_route(has_page));
                self.api(ApiRouter::new().merge_with_large_bodies(upload))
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

#[cfg(test)]
mod tests {
    use leptos::prelude::{Owner, use_context};

    use super::{Page, Reply, Routes};

    fn page(path: &str) -> Routes {
        Routes::new().public_page(path, || async { Ok(Reply::redirect(Page::SIGN_IN)) })
    }

    /// Returns the number that each page finds in its context.
    fn provided(mut routes: Routes) -> Vec<Option<u8>> {
        routes.apply_layers();

        let numbers = routes.pages.iter().map(|page| {
            Owner::default().with(|| {
                for provide in &page.providers {
                    provide();
                }
                use_context::<u8>()
            })
        });
        numbers.collect()
    }

    #[test]
    fn value_is_provided_to_routes_before_and_after_it() {
        let routes = page("/before").provide(1_u8).merge(page("/after"));

        assert_eq!(provided(routes), [Some(1), Some(1)]);
    }

    #[test]
    fn value_of_a_merged_group_stays_with_it_and_takes_precedence() {
        let group = || Routes::from_iter([page("/inner").provide(1_u8), page("/other")]);

        assert_eq!(provided(group()), [Some(1), None]);
        assert_eq!(provided(group().provide(2_u8)), [Some(1), Some(2)]);
    }
}
