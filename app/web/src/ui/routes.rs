//! The routes of a feature: how it declares its pages, forms and services.

use std::collections::BTreeSet;
use std::sync::Arc;

use axum::routing::MethodRouter;
use futures::{FutureExt as _, TryFutureExt as _};
use leptos::prelude::provide_context;
use postern_core::rules::Features;

use super::endpoint::{Endpoint, FormHandler, Hook, PageHandler};
use super::guard::{Guard, SessionPolicy};
use super::path::Page;
use super::reply::Reply;
use super::route_options::{FormRoute, PageRoute, ServerForm};
use super::service::{Loader, Provided};
use super::site::Site;
use crate::api::ApiRouter;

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

impl Routes {
    /// Returns an empty group.
    pub fn new() -> Self {
        Self::default()
    }

    /// Adds a page. `route` is its path, or a [`PageRoute`] with options. The parameters of `load` are its services.
    ///
    /// ```
    /// use postern_web::ui::prelude::*;
    ///
    /// #[derive(Clone)]
    /// struct Greeting(&'static str);
    ///
    /// async fn load_page(greeting: Greeting) -> UiResult {
    ///     Ok(Reply::page("Welcome", &[], view! { <p>{greeting.0}</p> }))
    /// }
    ///
    /// let routes = Routes::new().page("/welcome", Guard::START, load_page).provide(Greeting("Hello"));
    /// # let _ = routes.into_router(Default::default());
    /// ```
    pub fn page<S, L: Loader<S, Reply>>(mut self, route: impl Into<PageRoute>, guard: Guard, load: L) -> Self {
        let PageRoute { path, is_compressed, is_sign_in_step, reports_change } = route.into();
        let handler =
            PageHandler { load: Box::new(move || load.run()), is_compressed, is_sign_in_step, reports_change };
        self.pages.push(Endpoint::new(path, guard, L::check, handler));
        self
    }

    /// Adds a form, whose errors are shown on `page`. Without a page, it has no flash messages and renders errors
    /// itself.
    ///
    /// The parameters of its function are [services](super::Service) and fields. Each field has to accept a missing
    /// value, as [`Input`](super::Input) does, because the services are checked by decoding an empty form.
    ///
    /// ```
    /// use postern_web::session::Notes;
    /// use postern_web::ui::prelude::*;
    ///
    /// fn routes(notes: Notes) -> Routes {
    ///     Routes::new().form(Page::ACCOUNT, Guard::SESSION, form!(SaveDraft, echo = [text])).provide(notes)
    /// }
    ///
    /// #[server(prefix = "/forms", endpoint = "draft", protocol = HtmlForm)]
    /// async fn save_draft(notes: Service<Notes>, text: Input) -> UiResult {
    ///     notes.put(&request()?.context, "draft", &text.required()?).await?;
    ///     Ok(Reply::redirect(Page::ACCOUNT))
    /// }
    ///
    /// fn view() -> impl IntoView {
    ///     view! {
    ///         <PostForm once=true action=SaveDraft::PATH>
    ///             <input name=field!(SaveDraft.text) />
    ///         </PostForm>
    ///     }
    /// }
    /// # fn main() {}
    /// ```
    pub fn form<F: ServerForm>(mut self, page: impl Into<Option<Page>>, guard: Guard, form: FormRoute<F>) -> Self {
        let check = || serde_html_form::from_bytes::<F>(b"").map(drop).map_err(|error| error.to_string());
        self.forms.push(Endpoint::new(form.path, guard, check, FormHandler { page: page.into(), ..form.handler }));
        self
    }

    /// Adds routes with their OpenAPI description. Handlers that need a session extract an
    /// [`ActiveSession`](crate::session::ActiveSession).
    pub fn api(self, router: ApiRouter<Site>) -> Self {
        Self { router: self.router.merge(router), ..self }
    }

    /// Adds a plain axum route, which checks access in its handler.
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

    /// Provides a service to the loaders, hooks and forms of this group that have a parameter of its type. A merged
    /// group's own service of the same type takes precedence.
    pub fn provide<S: Clone + Send + Sync + 'static>(self, service: S) -> Self {
        self.provide_context(Provided(Arc::new(service)))
    }

    /// Provides a value as Leptos context to all pages and forms of this group, such as a view that only a demo shows.
    pub fn provide_context<T: Clone + Send + Sync + 'static>(self, value: T) -> Self {
        let provider: Arc<dyn Fn() + Send + Sync> = Arc::new(move || provide_context(value.clone()));
        self.layer(move |routes| {
            let pages = routes.pages.iter_mut().map(|page| &mut page.providers);
            let forms = routes.forms.iter_mut().map(|form| &mut form.providers);
            for providers in pages.chain(forms) {
                providers.insert(0, Arc::clone(&provider));
            }
        })
    }

    /// Runs `hook` before the loader of each page of this group, to provide context that has to be loaded.
    pub fn before_pages<S>(self, hook: impl Loader<S, ()>) -> Self {
        let hook = without_reply(hook);
        self.layer(move |routes| {
            for page in &mut routes.pages {
                page.before.push(hook.clone());
            }
        })
    }

    /// Like [`before_pages`](Self::before_pages), but also before each form, which may reply with a page.
    pub fn before_pages_and_forms<S>(self, hook: impl Loader<S, ()> + Copy) -> Self {
        let form_hook = without_reply(hook);
        self.before_pages(hook).layer(move |routes| {
            for form in &mut routes.forms {
                form.before.push(form_hook.clone());
            }
        })
    }

    /// Lets `hook` reply in place of this group's loaders and forms of `pages`.
    pub fn intercept<S, L: Loader<S, Option<Reply>>>(self, pages: &'static [Page], hook: L) -> Self {
        let hook = Hook { run: Arc::new(move || hook.run()), check: L::check };
        self.layer(move |routes| {
            let loaders = routes.pages.iter_mut().filter(|it| pages.iter().any(|page| page.path() == it.path));
            let forms = routes.forms.iter_mut().filter(|it| it.handler.page.is_some_and(|page| pages.contains(&page)));
            for hooks in loaders.map(|it| &mut it.before).chain(forms.map(|it| &mut it.before)) {
                hooks.push(hook.clone());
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

    /// Mounts all routes. `features` decides which [restrictions](Guard::restrict) apply.
    ///
    /// # Panics
    /// If a loader, hook or form takes a service that is not provided to it.
    pub fn into_router(mut self, features: Features) -> ApiRouter<Site> {
        self.apply_layers();

        let page_paths: BTreeSet<String> = self.pages.iter().map(|page| page.path.clone()).collect();
        for mut page in std::mem::take(&mut self.pages) {
            page.assert_services();
            page.guard.resolve(features, SessionPolicy::Start);
            self = self.route(&page.path.clone(), page.into_route());
        }

        for mut form in std::mem::take(&mut self.forms) {
            form.assert_services();
            form.guard.resolve(features, SessionPolicy::Required);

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

fn without_reply<S, L: Loader<S, ()>>(hook: L) -> Hook {
    Hook { run: Arc::new(move || hook.run().map_ok(|()| None).boxed()), check: L::check }
}

impl FromIterator<Self> for Routes {
    fn from_iter<I: IntoIterator<Item = Self>>(routes: I) -> Self {
        routes.into_iter().fold(Self::new(), Self::merge)
    }
}

#[cfg(test)]
mod tests {
    use super::{Features, Provided};
    use crate::ui::form::decode;
    use crate::ui::prelude::*;

    fn page(path: &str) -> Routes {
        Routes::new().page(path, Guard::ANONYMOUS, |_: u8| async { Ok(Reply::redirect(Page::SIGN_IN)) })
    }

    #[server(prefix = "/forms", endpoint = "count", protocol = HtmlForm)]
    #[allow(clippy::unused_async, reason = "a server function")]
    async fn count(name: Input, number: Service<u8>) -> UiResult {
        Ok(Reply::redirect_to(&format!("/{}/{}", name.text(), *number)))
    }

    fn counting_form() -> Routes {
        Routes::new().form(None, Guard::ANONYMOUS, form!(Count))
    }

    fn start(routes: Routes) {
        let _ = routes.into_router(Features::default());
    }

    /// Returns the number that is provided to each page.
    fn provided(mut routes: Routes) -> Vec<Option<u8>> {
        routes.apply_layers();

        let number = || use_context::<Provided<u8>>().map(|provided| *provided.0);
        routes.pages.iter().map(|page| page.with_services(number)).collect()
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

    #[test]
    #[should_panic(expected = "/page: u8 is not provided")]
    fn page_without_its_service_fails_at_the_start() {
        start(page("/page"));
    }

    #[test]
    #[should_panic(expected = "/page: u16 is not provided")]
    fn hook_without_its_service_fails_at_the_start() {
        start(page("/page").provide(1_u8).before_pages(|_: u16| async { Ok(()) }));
    }

    #[test]
    #[should_panic(expected = "/forms/count: u8 is not provided")]
    fn form_without_its_service_fails_at_the_start() {
        start(counting_form().provide(1_u16));
    }

    #[test]
    fn service_can_be_neither_posted_nor_looked_up() {
        let routes = Routes::new().merge(counting_form().provide(1_u8));

        routes.forms[0].with_services(|| {
            let posted: Count = decode(b"number=2&name=ada").expect("valid form");
            assert_eq!((*posted.number, posted.name.text()), (1, "ada"));
            assert!(use_context::<u8>().is_none());
            assert!(use_context::<Service<u8>>().is_none());
        });
    }
}
