//! The options of a single page or form.

use std::fmt::Display;
use std::marker::PhantomData;

use axum::body::Bytes;
use futures::FutureExt as _;
use leptos::server_fn::ServerFn;
use serde::de::DeserializeOwned;

use super::endpoint::FormHandler;
use super::form::{HtmlForm, action, decode};
use super::multipart::FileKind;
use super::path::Page;
use super::refused_form::ActionSummary;
use super::reply::{Reply, UiError, UiResult};

/// The path of a page, with its options.
#[must_use]
pub struct PageRoute {
    pub(super) path: String,
    pub(super) is_compressed: bool,
    pub(super) is_sign_in_step: bool,
    pub(super) reports_change: bool,
}

impl<P: Display> From<P> for PageRoute {
    fn from(path: P) -> Self {
        Self { path: path.to_string(), is_compressed: false, is_sign_in_step: false, reports_change: false }
    }
}

impl PageRoute {
    /// Compresses the page. It must contain no secret, not even a submission token: pages reflect part of their URL,
    /// so the compressed length would reveal it (BREACH).
    pub fn compressed(self) -> Self {
        Self { is_compressed: true, ..self }
    }

    /// Marks a step of a sign-in, step-up or enrolment. On the way to an application it
    /// [keeps its opener](super::KeepOpener). Other pages never do, because anybody can get such a return address.
    pub fn sign_in_step(self) -> Self {
        Self { is_sign_in_step: true, ..self }
    }

    /// Marks a page that [reports a change](crate::session::ReportsChange), although it is loaded with `GET`: it signs
    /// out, or "Try again" leads to it from a form that has no session.
    pub fn reporting_change(self) -> Self {
        Self { reports_change: true, ..self }
    }
}

/// The arguments of a `#[server]` function that returns a [`UiResult`].
pub trait ServerForm:
    ServerFn<Protocol = HtmlForm, Output = Reply, Error = UiError> + DeserializeOwned + 'static
{
}

impl<F: ServerFn<Protocol = HtmlForm, Output = Reply, Error = UiError> + DeserializeOwned + 'static> ServerForm for F {}

/// Returns the [`FormRoute`] of a `#[server]` function: `form!(Cancel)` or `form!(Rename, echo = [factor, name])`.
///
/// On an error or a step-up, only the fields in `echo` are saved to fill the form in again. Leave secrets out.
#[macro_export]
macro_rules! form {
    ($form:ident $(, echo = [$($name:ident),+ $(,)?])?) => {
        $crate::ui::FormRoute::<$form>::new(&[$($($crate::field!($form.$name)),+)?])
    };
}

/// A form with its options.
#[must_use]
pub struct FormRoute<F> {
    pub(super) path: String,
    pub(super) handler: FormHandler,
    form: PhantomData<F>,
}

impl<F: ServerForm> FormRoute<F> {
    /// Use [`form!`](crate::form), which checks the names of the `echoed` fields.
    pub fn new(echoed: &[&'static str]) -> Self {
        let run = |body: Bytes| async move { decode::<F>(&body).ok_or(UiError::BadRequest)?.run_body().await }.boxed();
        let handler = FormHandler { run, page: None, next: None, echoed: echoed.to_vec(), file: None, summarize: None };
        Self { path: F::PATH.to_owned(), handler, form: PhantomData }
    }

    /// Puts `scope` in place of the parameter in the path of a form that several pages share.
    pub fn at(self, scope: impl Display) -> Self {
        Self { path: action::<F>(scope), ..self }
    }

    /// Accepts a file, and so a large body. Render the form with `multipart=true`.
    pub fn upload(mut self, kind: FileKind) -> Self {
        self.handler.file = Some(kind);
        self
    }

    /// Describes the form for when it needs a step-up. Only such a form is resumed after it. `summarize` gets the
    /// form's services and its echoed fields.
    pub fn summary<S>(mut self, summarize: impl Fn(F) -> S + Send + Sync + 'static) -> Self
    where
        S: Future<Output = UiResult<ActionSummary>> + Send + 'static,
    {
        self.handler.summarize = Some(Box::new(move |body| Some(summarize(decode(body)?).boxed())));
        self
    }

    /// Declares the step after a form that shows a secret once. A phone may discard the tab while its owner saves the
    /// secret. The restored tab then continues at its return address, or else on `next`.
    pub fn followed_by(mut self, next: Page) -> Self {
        self.handler.next = Some(next);
        self
    }
}
