//! The route of a form, which does what all forms have in common. It runs each submission only once, loads the session,
//! redirects back to the page after a refusal, and resumes the form after a step-up (when the user has had to verify a
//! factor again).

use std::collections::BTreeSet;
use std::fmt::Display;
use std::marker::PhantomData;
use std::sync::Arc;

use axum::body::Bytes;
use axum::extract::{FromRef, FromRequestParts, State};
use axum::middleware::map_response;
use axum::response::{IntoResponse, Redirect, Response};
use axum::routing::{MethodRouter, post};
use axum::{Extension, Router};
use futures::FutureExt as _;
use futures::future::BoxFuture;
use http::request::Parts;
use http::{StatusCode, Uri};
use leptos::prelude::{provide_context, use_context};
use parking_lot::Mutex;
use postern_core::metrics;
use postern_core::model::{FactorKind, Language, Refusal};
use postern_identity::audit::Trial;
use postern_identity::i18n::{self, Locale};
use postern_identity::long_job::run_aside;
use url::form_urlencoded;

use super::input::decode;
use super::multipart::{self, FileKind};
use super::refused::RefusedForm;
use super::server_form::{ServerForm, action, call_server_fn};
use super::submission::submit_once;
use crate::api::media_type;
use crate::session::{ActiveSession, LazySession, ReportsChange, StartSession};
use crate::ui::browser_nonce::NonceCookie;
use crate::ui::flash::{FormAgain, FormRefusal, NextPage};
use crate::ui::path::Page;
use crate::ui::step_up::pending::{Confirmation, PendingStepUp, shown_nonce};
use crate::ui::visitor::{Visitor, explain_no_session, store_flash};
use crate::ui::{ActionSummary, FormBody, ReturnAddress, UiError, UiResult, keep_opener, site};

/// The paths of the forms that take a file. An axum `Router` cannot carry this list, so mounting a form adds to it.
static UPLOAD_PATHS: Mutex<BTreeSet<String>> = Mutex::new(BTreeSet::new());

/// Returns the paths of the mounted forms that [take a file](FormRoute::upload), for which the server has to read large
/// bodies.
pub fn upload_paths() -> BTreeSet<String> {
    UPLOAD_PATHS.lock().clone()
}

/// Returns the route of the server function `F`, to be added with [`Router::merge`]. If the function returns a refusal,
/// the browser goes back to `page`, which shows the refusal and the form as it was filled in.
pub fn form<F: ServerForm>(page: Page) -> FormRoute<F> {
    let page = FormPage {
        page,
        next: None,
        session: StartSession::Never,
        without_secrets: |body| serde_html_form::to_string(decode::<F>(body)?).ok(),
        query: None,
        summarize: None,
        is_tried: false,
        // The console has a stricter rule of its own, and the demo's administrator need not be signed in at all.
        allows_remembered: page.is_admin(),
    };
    let mut route = sessionless_form();
    route.options.page = Some(page);
    route
}

/// Returns the route of a form that works without a session. There is nowhere to store a flash message, so the function
/// has to show its own errors.
pub fn sessionless_form<F: ServerForm>() -> FormRoute<F> {
    let options =
        FormOptions { declared_path: F::PATH, path: F::PATH.to_owned(), page: None, file: None, is_below_page: false };
    FormRoute { options, form: PhantomData }
}

/// The route of the form `F`, with its options.
#[must_use]
pub struct FormRoute<F> {
    options: FormOptions,
    form: PhantomData<F>,
}

/// The options of a form's route. This struct is not generic, so that the code in this file is compiled once, and not
/// once for each form.
struct FormOptions {
    /// The path under which Leptos knows the server function.
    declared_path: &'static str,
    /// The path at which the form is mounted.
    path: String,
    /// The page that the form belongs to, or `None` for a sessionless form.
    page: Option<FormPage>,
    /// If set, the body may be `multipart/form-data`.
    file: Option<FileKind>,
    is_below_page: bool,
}

/// The options of a form that has a session, and so can leave a message for its page.
struct FormPage {
    page: Page,
    next: Option<Page>,
    session: StartSession,
    /// Decodes a body and encodes it again, which leaves out every [`SecretText`](crate::ui::SecretText).
    without_secrets: fn(&[u8]) -> Option<String>,
    query: Option<QueryBuilder>,
    summarize: Option<Summarizer>,
    is_tried: bool,
    allows_remembered: bool,
}

/// Decodes a body and returns the query string of the form's page.
type QueryBuilder = Box<dyn Fn(&[u8]) -> Option<String> + Send + Sync>;

/// Decodes a body and describes what the form would do.
type Summarizer = Box<dyn Fn(&[u8]) -> Option<BoxFuture<'static, UiResult<ActionSummary>>> + Send + Sync>;

impl<F: ServerForm> FormRoute<F> {
    /// Mounts the form at its path, with `scope` in place of the path's `{parameter}`. This lets several pages use the
    /// same form, each under its own path.
    pub fn at(mut self, scope: impl Display) -> Self {
        self.options.path = action::<F>(scope);
        self
    }

    /// Lets the form start a session. Without this option, a browser whose session has ended gets 401, or is sent to
    /// sign in if the form is only for accounts.
    ///
    /// With this option, the form also accepts an expired submission token, so it works however long its page has been
    /// open. The form must therefore need nothing from the session, and must be harmless if it is repeated. Anybody
    /// can post it, and so can a remembered session.
    pub fn session(mut self, start: StartSession) -> Self {
        self.page().session = start;
        self.page().allows_remembered |= start != StartSession::Never;
        self
    }

    /// Lets a remembered session post the form without a step-up. Anybody who has the browser, or a copy of its cookie,
    /// can then do so for weeks.
    pub const fn allow_remembered(mut self) -> Self {
        self.page().allows_remembered = true;
        self
    }

    /// Accepts a file. Render the form with `multipart=true`.
    pub const fn upload(mut self, kind: FileKind) -> Self {
        self.options.file = Some(kind);
        self
    }

    /// Sets the query string with which the page shows this form again. By default, it consists of the form's fields
    /// `id` and `tab`.
    pub fn query(mut self, query: fn(F) -> String) -> Self {
        self.page().query = Some(Box::new(move |body| decode(body).map(query)));
        self
    }

    /// Before a step-up, runs the function again with a [`Trial`] in the Leptos context, from which the
    /// [summary](Self::summary) is then made. A trial [cannot write](Trial::run).
    pub const fn trial(mut self) -> Self {
        self.page().is_tried = true;
        self
    }

    /// Sets how the step-up page describes the form. Only a form with a summary is resumed after a step-up.
    ///
    /// `summarize` takes any extractor, followed by the fields of the form. The summary must not contain a secret.
    pub fn summary<AuthenticatedKey, Summary>(
        mut self,
        summarize: impl Fn(AuthenticatedKey, F) -> Summary + Copy + Send + Sync + 'static,
    ) -> Self
    where
        AuthenticatedKey: FromRequestParts<F::State, Rejection = UiError> + Send + 'static,
        Summary: Future<Output = UiResult<ActionSummary>> + Send + 'static,
    {
        self.page().summarize = Some(Box::new(move |body| {
            let form = decode(body)?;
            Some(Box::pin(async move { summarize(F::extract().await?, form).await }))
        }));
        self
    }

    /// Sets the page that follows a form whose response shows a secret only once.
    ///
    /// A phone may discard the tab while the user is saving the secret in another app. The restored tab cannot show the
    /// secret again, so it continues at its return address, or at `next` if it has none.
    pub fn followed_by(mut self, next: Page) -> Self {
        self.page().next = Some(next);
        self
    }

    /// Declares that a sessionless form belongs to the page one level above it, as `/quorum/{id}/end` belongs to
    /// `/quorum/{id}`. Somebody who opens the form's URL is redirected to that page.
    pub const fn below_page(mut self) -> Self {
        self.options.is_below_page = true;
        self
    }

    const fn page(&mut self) -> &mut FormPage {
        self.options.page.as_mut().expect("a sessionless form does not have this option")
    }
}

/// Turns a form's route into a router. The trait bound makes the compiler check that the router's state contains the
/// services that the form needs.
impl<F: ServerForm<State: FromRef<S>>, S: Clone + Send + Sync + 'static> From<FormRoute<F>> for Router<S> {
    fn from(form: FormRoute<F>) -> Self {
        mount::<F::State, S>(form.options)
    }
}

fn mount<T, S>(form: FormOptions) -> Router<S>
where
    T: FromRef<S> + Send + Sync + 'static,
    S: Clone + Send + Sync + 'static,
{
    let path = form.path.clone();
    let redirect = form.redirect_to_page();
    UPLOAD_PATHS.lock().extend(form.file.map(|_| path.clone()));

    let form = Arc::new(form);
    let submit = move |state: State<T>, parts: Parts, body: Bytes| {
        provide_context(state);
        let takes_file = form.file.is_some();
        let response = form.submit(parts, body).boxed();
        if takes_file { run_aside(response).boxed() } else { response }
    };

    // Keep `window.opener`, which a sign-in in a pop-up needs. This is safe for every form, because only the portal's
    // own pages can post forms.
    Router::new().route(&path, redirect.with_state(()).merge(post(submit).layer(map_response(keep_opener))))
}

impl FormOptions {
    /// Returns the handler for a `GET` of the form's URL, which redirects to the form's page. Such requests happen
    /// because the URL can end up in the address bar, or in a "Try again" link.
    fn redirect_to_page(&self) -> MethodRouter {
        let route = MethodRouter::new();
        match self.page {
            Some(FormPage { page, next, .. }) => route.get(move |parts: Parts| return_to_page(parts, page, next)),
            None if self.is_below_page => {
                route.get(async |uri: Uri| Redirect::to(uri.path().rsplit_once('/').map_or("/", |(page, _)| page)))
            }
            None => route,
        }
    }

    async fn submit(self: Arc<Self>, parts: Parts, body: Bytes) -> UiResult<Response> {
        let body = match self.to_urlencoded(&parts, body).await {
            Ok(body) => body,
            Err(status) => return Ok(status.into_response()),
        };

        let run = async {
            let mut response = self.run(&parts, body.clone()).await.into_response();
            store_flash(&mut response).await;
            // Save the session now, so that its cookie is part of the cached response that a repeated submission gets.
            LazySession::extract(&parts)?.commit(&mut response).await?;
            Ok(response)
        };

        let session = self.page.as_ref().map(|page| page.session);
        Ok(submit_once(&site(), &parts, &body, session, run.boxed()).await?)
    }

    async fn to_urlencoded(&self, parts: &Parts, body: Bytes) -> Result<Bytes, StatusCode> {
        if body.len() > multipart::MAX_PUBLIC_BYTES && !site().demo && !has_role(parts).await {
            return Err(StatusCode::PAYLOAD_TOO_LARGE);
        }

        match multipart::boundary(&parts.headers).zip(self.file) {
            Some((boundary, kind)) => {
                multipart::to_urlencoded(boundary, body, kind).await.ok_or(StatusCode::BAD_REQUEST)
            }
            None if media_type::is(&parts.headers, media_type::FORM) => Ok(body),
            None => Err(StatusCode::UNSUPPORTED_MEDIA_TYPE),
        }
    }

    async fn run(&self, parts: &Parts, mut body: Bytes) -> UiResult<Response> {
        let Some(options) = &self.page else { return Ok(call_server_fn(self.declared_path, body).await) };
        let visitor = match Visitor::current() {
            Some(visitor) => visitor,
            None => match ActiveSession::extract_even_if_remembered(parts, options.session).boxed().await {
                Ok(session) => Visitor::from_session(session),
                Err(reason) => {
                    let query = options.refused_form(&self.path, &body).query;
                    ReturnAddress::lead_back_to(&site(), &options.page.with_query(&query));
                    return Err(explain_no_session(parts, reason).boxed().await?);
                }
            },
        };
        provide_context(FormBody(body.clone()));

        match shown_nonce() {
            Some(_) if options.summarize.is_some() => {
                body = match PendingStepUp::take(&visitor, &self.path).await? {
                    Ok(saved) => saved,
                    Err(reply) => return Ok(reply.into_response()),
                };
                provide_context(FormBody(body.clone()));
                if let Some(with) = Box::pin(self.needs_another_step_up(options, &body)).await {
                    return Box::pin(self.refuse(
                        options,
                        &visitor,
                        &body,
                        FormRefusal::Shared(Refusal::StepUp { with }),
                    ))
                    .await;
                }
            }
            // Set the step-up cookie to the nonce of the form that this step-up page was showing. After a wrong code,
            // the page then shows the same action again, even if another tab has submitted a different form meanwhile.
            Some(nonce) => NonceCookie::STEP_UP.set(&visitor.control, nonce, visitor.site.is_https()),
            None => {}
        }

        if !options.allows_remembered
            && let Err(step_up) = visitor.check_not_remembered()
        {
            return Box::pin(self.refuse(options, &visitor, &body, step_up.into())).await;
        }
        let mut response = call_server_fn(self.declared_path, body.clone()).await;

        // The function may have replaced the session, for example by signing out.
        let visitor = Visitor::current().unwrap_or(visitor);
        if let Some(refusal) = response.extensions_mut().remove::<FormRefusal>() {
            return Box::pin(self.refuse(options, &visitor, &body, refusal)).await;
        }

        if let Some(FormAgain) = response.extensions_mut().remove()
            && let Some(NextPage { flash: Some(flash), .. }) = response.extensions_mut().get_mut()
        {
            flash.add_form(options.refused_form(&self.path, &body));
        }

        // If the form succeeds without a message, clear the flash message, so that its page does not still show the
        // error of an earlier attempt.
        let cleared = match response.extensions().get() {
            Some(NextPage { flash: Some(_), .. }) => Ok(()),
            Some(NextPage { page, .. }) if *page == options.page => visitor.clear_flash().await,
            _ if response.status() < StatusCode::BAD_REQUEST => visitor.clear_error(options.page).await,
            _ => Ok(()),
        };
        metrics::best_effort("message", cleared);
        Ok(response)
    }

    /// If the written summary of a resumed console form is no longer true, returns the kinds of factor to ask for
    /// again. A trial is compared when it commits, and a file has the digest of its preview.
    async fn needs_another_step_up(&self, options: &FormPage, body: &Bytes) -> Option<Vec<FactorKind>> {
        let Confirmation { summaries, accepted_kinds, .. } = use_context()?;
        if !options.page.is_admin() || options.is_tried || self.file.is_some() {
            return None;
        }
        // After an error, the form itself says what is wrong.
        let current = options.summarize(body, options.refused_form(&self.path, body).is_sealed()).await.ok()?;
        (current != summaries).then_some(accepted_kinds)
    }

    /// Sends the browser back to a refused form, or on to a step-up if that is what the form needs.
    async fn refuse(
        &self,
        options: &FormPage,
        visitor: &Visitor,
        body: &Bytes,
        refusal: FormRefusal,
    ) -> UiResult<Response> {
        let mut form = options.refused_form(&self.path, body);
        let FormRefusal::Shared(Refusal::StepUp { with }) = refusal else {
            return Ok(form.explain(visitor, refusal).await?.into_response());
        };

        // Describe the same body that will be resumed, so that the user authorises exactly what they read.
        if let Some(saved) = form.saved_body() {
            if options.is_tried {
                let trial = Trial::default();
                provide_context(trial.clone());
                let mut response =
                    Trial::run(call_server_fn(self.declared_path, saved.clone())).await.unwrap_or_default();
                match response.extensions_mut().remove() {
                    Some(FormRefusal::Shared(Refusal::StepUp { .. })) => {}
                    // Nobody should have to verify a factor only to learn of a mistake.
                    Some(refusal) => return Ok(form.explain(visitor, refusal).await?.into_response()),
                    None if response.status() >= StatusCode::BAD_REQUEST => return Ok(response),
                    None => form.changes = trial.digests(),
                }
            }
            if !options.is_tried || !form.changes.is_empty() {
                match options.summarize(&saved, form.is_sealed()).await {
                    Ok(summaries) => form.summaries = summaries,
                    Err(UiError::Refused(refusal @ FormRefusal::Feature { .. })) => {
                        return Ok(form.explain(visitor, refusal).await?.into_response());
                    }
                    Err(error @ UiError::Internal(_)) => return Err(error),
                    // The form is about something that does not exist, or that the session may not see.
                    Err(_) => {}
                }
            }
        }
        Ok(PendingStepUp::begin(visitor, form, with).await?.into_response())
    }
}

impl FormPage {
    fn refused_form(&self, path: &str, body: &Bytes) -> RefusedForm {
        let mut form = RefusedForm::new(path, self.page, body, &(self.without_secrets)(body).unwrap_or_default());
        if let Some(query) = self.query.as_ref().and_then(|query| query(body)) {
            // The query comes from the submitted values, so encode it again.
            let parameters = form_urlencoded::parse(query.as_bytes());
            form.query = form_urlencoded::Serializer::new(String::new()).extend_pairs(parameters).finish();
        }
        form
    }

    /// Builds the summaries that tell the user on the step-up page what a form will do. There are none if the form's
    /// route defines no summary.
    async fn summarize(&self, body: &[u8], is_sealed: bool) -> UiResult<Vec<(Language, ActionSummary)>> {
        let Some(summarize) = &self.summarize else { return Ok(Vec::new()) };

        // A written summary of a sealed form may have to read a large file, so it is made only once.
        let is_large = is_sealed && !self.is_tried;
        let mut summaries = Vec::new();
        for language in Language::ALL.into_iter().filter(|language| !is_large || *language == i18n::current()) {
            let Some(summary) = summarize(body) else { break };
            let summary = i18n::scope(Locale { language, time_zone: i18n::time_zone(), page: None }, summary).await?;
            summaries.push((language, if is_large { summary.abridged() } else { summary }));
        }
        Ok(summaries)
    }
}

async fn has_role(request: &Parts) -> bool {
    let session = ActiveSession::extract_even_if_remembered(request, StartSession::Never).boxed().await;
    session.is_ok_and(|session| session.state.is_some_and(|state| state.user().role().is_some()))
}

/// Handles a `GET` of a form's URL by redirecting to the form's `page`. If the form has a `next` page, this redirects
/// to the return address instead, or to `next` if there is none.
///
/// A "Try again" link can lead here after a change that has not reached a replica yet, and the page would show that
/// change as done. To prevent that, this loads the session and its account, and [`ReportsChange`] delays the response
/// until the replicas have both records.
async fn return_to_page(parts: Parts, page: Page, next: Option<Page>) -> UiResult<impl IntoResponse> {
    ActiveSession::signed_in(&parts).await?;

    let address = ReturnAddress::current();
    let page = next.map_or(page, |next| address.as_ref().map_or(next, ReturnAddress::page));
    let url = address.map_or_else(|| page.to_string(), |address| address.append_to(page.path()));
    Ok((Extension(ReportsChange), Redirect::to(&url)))
}
