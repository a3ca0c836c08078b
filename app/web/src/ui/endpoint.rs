//! The handlers that run page loaders and server functions.
//!
//! Leptos' own handlers are not used: they add inline scripts, redirect to the `Referer` and mount every server
//! function in the binary (see `docs/explore/decisions.md#our-own-form-handler`).

use std::sync::Arc;

use axum::Extension;
use axum::body::Bytes;
use axum::extract::{Request, State};
use axum::response::{IntoResponse, Redirect, Response};
use axum::routing::{MethodRouter, get};
use futures::future::BoxFuture;
use futures::{FutureExt as _, StreamExt as _, stream};
use http::request::Parts;
use http::{StatusCode, Uri, header};
use leptos::prelude::{IntoView, Owner, ScopedFuture, Suspend, provide_context, use_context};
use leptos_axum::{ResponseOptions, ResponseParts, handle_response_inner};
use leptos_integration_utils::{BoxedFnOnce, PinnedFuture, PinnedStream};
use postern_core::engine::InternalError;
use postern_core::metrics;
use postern_core::model::Refusal;
use tower_http::CompressionLevel;
use tower_http::compression::CompressionLayer;

use super::browser_nonce::NonceCookie;
use super::context::{Visitor, provide_request, request};
use super::destination::Destination;
use super::document::to_html;
use super::error_page::{ErrorPage, error_reply};
use super::flash::FormRefusal;
use super::form::FormBody;
use super::guard::{Guard, SessionPolicy};
use super::multipart::{self, FileKind};
use super::path::{self, Page};
use super::pending_step_up::{PendingStepUp, handle_refusal, shown_nonce};
use super::refused_form::{ActionSummary, RefusedForm};
use super::reply::{Reply, UiError, UiResult, enrol_first, sign_in_first};
use super::return_address::ReturnAddress;
use super::site::Site;
use super::submission::submit_once;
use crate::api::media_type;
use crate::session::{ActiveSession, LazySession, NoSession, ReportsChange, StartSession};

/// A response extension that asks the server not to separate the window from its opener. An application may open the
/// sign-in in a pop-up, and needs the opener to receive the result.
#[derive(Clone, Copy, Debug)]
pub struct KeepOpener;

pub(super) struct Endpoint<H> {
    pub path: String,
    pub guard: Guard,
    check: ServiceCheck,
    /// Each function provides one value as Leptos context, and replaces an earlier one of its type.
    pub providers: Vec<Arc<dyn Fn() + Send + Sync>>,
    pub before: Vec<Hook>,
    pub handler: H,
}

/// Runs before a page loader or a server function, and may reply in its place.
#[derive(Clone)]
pub(super) struct Hook {
    pub run: Arc<HookFn>,
    pub check: ServiceCheck,
}

type HookFn = dyn Fn() -> BoxFuture<'static, UiResult<Option<Reply>>> + Send + Sync;

/// Fails with the name of a service that a function takes and the current route lacks.
type ServiceCheck = fn() -> Result<(), String>;

pub(super) struct PageHandler {
    pub load: Box<dyn Fn() -> BoxFuture<'static, UiResult> + Send + Sync>,
    pub is_compressed: bool,
    pub is_sign_in_step: bool,
    pub reports_change: bool,
}

pub(super) struct FormHandler {
    /// Decodes a body and calls the server function.
    pub run: fn(Bytes) -> BoxFuture<'static, UiResult>,
    /// The page to redirect to on error. `None` for sessionless forms.
    pub page: Option<Page>,
    /// The step after the page with which the form answers, if it is not `page`.
    pub next: Option<Page>,
    pub echoed: Vec<&'static str>,
    /// If set, the body may be large, and `multipart/form-data`.
    pub file: Option<FileKind>,
    pub summarize: Option<Summarizer>,
}

/// Decodes a body and describes what the form would do.
type Summarizer = Box<dyn Fn(&[u8]) -> Option<BoxFuture<'static, UiResult<ActionSummary>>> + Send + Sync>;

impl<H> Endpoint<H> {
    pub fn new(path: String, guard: Guard, check: ServiceCheck, handler: H) -> Self {
        Self { path, guard, check, providers: Vec::new(), before: Vec::new(), handler }
    }

    /// Panics if the handler or a hook takes a service that is not provided.
    pub fn assert_services(&self) {
        let mut checks = self.before.iter().map(|hook| hook.check).chain([self.check]);
        if let Err(error) = self.with_services(|| checks.try_for_each(|check| check())) {
            panic!("cannot mount {}: {error}", self.path);
        }
    }

    /// Calls `run` with the services of this route, outside a request.
    pub fn with_services<T>(&self, run: impl FnOnce() -> T) -> T {
        Owner::default().with(|| {
            for provide in &self.providers {
                provide();
            }
            run()
        })
    }

    /// Returns the session if the policy asks for one, or the page that says why there is none.
    async fn session(&self, site: &Site, request: &Parts) -> Result<Option<ActiveSession>, Reply> {
        let start = match self.guard.policy {
            SessionPolicy::Optional | SessionPolicy::Anonymous => return Ok(None),
            SessionPolicy::Required => StartSession::Never,
            SessionPolicy::StartWithoutCookie => StartSession::WithoutCookie,
            SessionPolicy::Start => StartSession::Always,
            SessionPolicy::StartOrTransient => StartSession::OrTransient,
        };
        let target = path::target(&request.uri);
        let session = ActiveSession::extract(request, start).await.map_err(|reason| match reason {
            NoSession::Missing => ErrorPage::SessionExpired.reply(StatusCode::UNAUTHORIZED, site, target),
            NoSession::SignedOut => ErrorPage::SignedOut.reply(StatusCode::UNAUTHORIZED, site, target),
            NoSession::Failed(error) => error_reply(&error, site, target),
        })?;
        match (self.guard.restriction, &session.state) {
            (Some(restriction), None) => Err(sign_in_first(site, restriction.after_sign_in, "")),
            (_, Some(state)) if state.must_enrol && self.guard.requires_enrolment => Err(enrol_first()),
            _ => Ok(Some(session)),
        }
    }

    fn provide_context(&self, site: &Site, session: Option<ActiveSession>) {
        provide_request(site);
        if let Some(session) = session {
            provide_context(Visitor::new(site.clone(), session));
        }
        for provide in &self.providers {
            provide();
        }
    }
}

impl Endpoint<PageHandler> {
    pub fn into_route(self) -> MethodRouter<Site> {
        let is_compressed = self.handler.is_compressed;
        let page = Arc::new(self);
        let route = get(move |State(site): State<Site>, request: Request| {
            let opener = page.handler.is_sign_in_step.then(|| keep_opener(&site, request.uri())).flatten();
            let change = page.handler.reports_change.then_some(Extension(ReportsChange));
            page.render(site, request).map(move |response| (opener, change, response))
        });
        if is_compressed { route.layer(CompressionLayer::new().quality(CompressionLevel::Fastest)) } else { route }
    }

    async fn render(self: Arc<Self>, site: Site, request: Request) -> Response {
        let (parts, body) = request.into_parts();
        let session = match self.session(&site, &parts).await {
            Ok(session) => session,
            Err(reply) => return reply.into_response(),
        };

        let uri = parts.uri.clone();
        let request = Request::from_parts(parts, body);
        let view = move || {
            Suspend::new(async move {
                self.provide_context(&site, session);
                let (head, content) = finish(self.load().await, &site, &uri).await.response.into_parts();
                let parts = ResponseParts { status: Some(head.status), headers: head.headers };
                use_context::<ResponseOptions>().expect("Leptos provides it").overwrite(parts);
                content.into_any_view()
            })
        };

        let mut response =
            with_isolated_owner(handle_response_inner(|| (), view, request, render_without_hydration)).await;
        if response.status().is_redirection() {
            response.headers_mut().remove(header::CONTENT_TYPE);
            *response.body_mut() = axum::body::Body::empty();
        }
        response
    }

    async fn load(&self) -> UiResult {
        if let Some(reply) = run_hooks(&self.before).await? {
            return Ok(reply);
        }

        match (self.handler.load)().await {
            Err(UiError::Refused(FormRefusal::Shared(Refusal::NoSession))) => Ok(Reply::redirect(Page::SIGN_IN)),
            // Page loaders should not reject a request for any other reason.
            Err(UiError::Refused(_)) if self.guard.policy.starts_session() => Err(InternalError::MissingSession.into()),
            result => result,
        }
    }
}

/// Waits for the loader and renders its view in one piece, while the language of the request still applies. The
/// hydration data is drained, because it leaks if it is dropped unread.
fn render_without_hydration<V: IntoView + 'static>(
    view: V,
    hydration: BoxedFnOnce<PinnedStream<String>>,
    _out_of_order: bool,
) -> PinnedFuture<PinnedStream<String>> {
    Box::pin(ScopedFuture::new(async move {
        let html = to_html(view.resolve().await);
        hydration().count().await;
        stream::iter([html]).boxed()
    }))
}

async fn has_role(request: &Parts) -> bool {
    let session = ActiveSession::extract(request, StartSession::Never).boxed().await;
    session.is_ok_and(|session| session.state.is_some_and(|state| state.user().role().is_some()))
}

/// Redirects from the URL of a form to its `page`. A form with a `next` step continues at the return address, or else
/// at `next`.
///
/// "Try again" leads here after a change that may not have reached a replica. The page would show it as done, so the
/// session and its account are loaded, only so that [`ReportsChange`] has reads to wait for.
async fn redirect_to_form_page(site: Site, parts: Parts, page: Page, next: Option<Page>) -> Response {
    if let Err(error) = ActiveSession::signed_in(&parts).await {
        return error_reply(&error, &site, path::target(&parts.uri)).into_response();
    }

    let address = ReturnAddress::from_query(&site, parts.uri.query().unwrap_or_default());
    let page = next.map_or(page, |next| address.as_ref().map_or(next, ReturnAddress::page));
    let url = address.map_or_else(|| page.to_string(), |address| address.append_to(page.path()));
    (Extension(ReportsChange), Redirect::to(&url)).into_response()
}

impl Endpoint<FormHandler> {
    /// Builds the `POST` route, plus a `GET` redirect to the next step, the form's page or the parent path, since the
    /// action URL can end up in the address bar.
    pub fn into_route(self, has_page: bool) -> MethodRouter<Site> {
        let next = self.handler.next;
        let route = match self.handler.page {
            Some(page) => {
                get(move |State(site): State<Site>, parts: Parts| redirect_to_form_page(site, parts, page, next))
            }
            None if has_page || self.guard.policy != SessionPolicy::Anonymous => MethodRouter::new(),
            None => get(async |uri: Uri| Redirect::to(uri.path().rsplit_once('/').map_or("/", |(parent, _)| parent))),
        };
        let form = Arc::new(self);
        route.post(move |State(site): State<Site>, parts: Parts, body: Bytes| {
            // Every form may keep the opener, because only the portal's own pages can post it.
            let opener = keep_opener(&site, &parts.uri);
            form.submit(site, parts, body).map(move |response| (opener, response))
        })
    }

    async fn submit(self: Arc<Self>, site: Site, parts: Parts, body: Bytes) -> Response {
        if body.len() > multipart::MAX_PUBLIC_BYTES && !site.demo && !has_role(&parts).await {
            return StatusCode::PAYLOAD_TOO_LARGE.into_response();
        }
        let body = match multipart::boundary(&parts.headers).zip(self.handler.file) {
            Some((boundary, kind)) => match multipart::to_urlencoded(boundary, body, kind).await {
                Some(body) => body,
                None => return StatusCode::BAD_REQUEST.into_response(),
            },
            None if media_type::is(&parts.headers, media_type::FORM) => body,
            None => return StatusCode::UNSUPPORTED_MEDIA_TYPE.into_response(),
        };

        let run = async {
            let mut response = match self.session(&site, &parts).await {
                Ok(session) => {
                    let run = with_isolated_owner(async {
                        provide_context(parts.clone());
                        provide_context(FormBody(body.clone()));
                        self.provide_context(&site, session);
                        finish(self.run(body.clone()).await, &site, &parts.uri).await.into_response()
                    });
                    run.await
                }
                Err(reply) => reply.into_response(),
            };

            // The session is saved here already, because a retry has to get its cookie too.
            LazySession::extract(&parts)?.commit(&mut response).await?;
            Ok(response)
        };

        let response = submit_once(&site, &parts, &body, self.guard.policy, run.boxed()).await;
        response.unwrap_or_else(|error| error_reply(&error, &site, path::target(&parts.uri)).into_response())
    }

    async fn run(&self, mut body: Bytes) -> UiResult {
        if let Some(reply) = run_hooks(&self.before).await? {
            return Ok(reply);
        }

        let FormHandler { run, page, echoed, .. } = &self.handler;
        let Some(page) = *page else { return run(body).await };
        let context: Visitor = request()?;

        let shown = shown_nonce();
        if self.handler.summarize.is_some() && shown.is_some() {
            let Some(saved) = PendingStepUp::take(&context, &self.path).await? else {
                return Ok(ErrorPage::AlreadySubmitted.reply(StatusCode::CONFLICT, &context.site, &self.path));
            };
            body = saved;
            provide_context(FormBody(body.clone()));
        } else if let Some(nonce) = shown {
            // After a wrong code, the step-up page must show the same action, whatever other tabs have submitted.
            NonceCookie::STEP_UP.set(&context.control, nonce, context.site.is_https());
        }

        match run(body.clone()).await {
            // There is no session to store a flash message in.
            error @ Err(UiError::Refused(FormRefusal::Shared(Refusal::TooManySessions { .. }))) => error,
            Err(UiError::Refused(refusal)) => {
                let mut form = RefusedForm::new(&self.path, page, &body, echoed);
                if matches!(refusal, FormRefusal::Shared(Refusal::StepUp { .. })) {
                    form.summary = self.summarize(&form).await?;
                }
                Ok(handle_refusal(&context, form, refusal).await?)
            }
            Ok(reply) if reply.target == Some(page) && reply.flash.is_none() => {
                metrics::best_effort("message", context.clear_flash().await);
                Ok(reply)
            }
            result => result,
        }
    }

    /// Returns `None` if the form has no summary, has too many values to describe it in full, or names something that
    /// does not exist or that the session cannot see.
    async fn summarize(&self, form: &RefusedForm) -> Result<Option<ActionSummary>, InternalError> {
        if form.may_lack_values() {
            return Ok(None);
        }
        let summary = self.handler.summarize.as_ref().and_then(|summarize| summarize(form.echoed_body().as_bytes()));
        let Some(summary) = summary else { return Ok(None) };
        match summary.await {
            Err(UiError::Internal(error)) => Err(error),
            summary => Ok(summary.ok()),
        }
    }
}

/// Runs hooks until one replies.
async fn run_hooks(hooks: &[Hook]) -> UiResult<Option<Reply>> {
    for hook in hooks {
        if let Some(reply) = (hook.run)().await? {
            return Ok(Some(reply));
        }
    }
    Ok(None)
}

/// Stores the flash message of a reply, or renders the page for an error.
async fn finish(result: UiResult, site: &Site, uri: &Uri) -> Reply {
    let target = path::target(uri);
    let reply = result.unwrap_or_else(|error| match error {
        UiError::BadRequest => ErrorPage::BadRequest.reply(StatusCode::BAD_REQUEST, site, target),
        UiError::Refused(FormRefusal::Feature(_)) => ErrorPage::Forbidden.reply(StatusCode::FORBIDDEN, site, target),
        UiError::Refused(FormRefusal::Shared(refusal)) => error_reply(&refusal.into(), site, target),
        UiError::Internal(error) => error_reply(&error.into(), site, target),
    });
    if let (Some(page), Some(flash)) = (reply.target, &reply.flash)
        && let Ok(context) = request()
    {
        // The action is complete, so a failure is only logged.
        metrics::best_effort("message", context.set_flash(page, flash).await);
    }
    reply
}

/// Returns the extension for the response if the request is on the way to an application that uses OpenID Connect.
fn keep_opener(site: &Site, uri: &Uri) -> Option<Extension<KeepOpener>> {
    let address = ReturnAddress::from_query(site, uri.query()?)?;
    matches!(address.destination.last(), Destination::Authorization(_)).then_some(Extension(KeepOpener))
}

/// Runs a future under a new reactive owner without a parent. Leptos keeps the current owner in a thread-local, where
/// other requests would otherwise find this request's context.
fn with_isolated_owner<F: Future>(future: F) -> ScopedFuture<F> {
    Owner::default().with(|| ScopedFuture::new(future))
}
