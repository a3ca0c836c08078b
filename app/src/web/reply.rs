//! How forms and pages respond: with a message for the next page and a redirect to it, or with an internal error that
//! is logged once.

use http::{HeaderValue, StatusCode, header};
use leptos::prelude::use_context;
use leptos_axum::ResponseOptions;

use super::context::RequestContext;
use super::flash::{EchoedFields, FlashContent, FlashMessage, Outcome};
use super::path::Page;
pub use crate::ui::{INTENT, Intent, RefusedForm, refused};
use postern_core::engine::InternalError;
use postern_core::figures;

pub use crate::api::{FaultKind, FaultReport, REFERENCE};

/// Stores a message about something that was done. A failure is logged and not returned, because the action is
/// complete.
pub async fn leave_outcome(context: &RequestContext, page: Page, message: &FlashMessage) {
    figures::follow_up("message", context.leave_message(page, message).await);
}

/// Tells the next page what was done, and the name of what it was done to.
pub async fn outcome_with_name(context: &RequestContext, done: Outcome, name: String, next: Page) -> (Outcome, Page) {
    leave_outcome(context, next, &FlashMessage::new(FlashContent::Done(done), vec![("name".into(), name)])).await;
    (Outcome::NoMessage, next)
}

/// Tells the next page what was done. Returns that page.
pub async fn redirect_with_outcome(context: &RequestContext, done: Outcome, next: Page) -> Page {
    if done != Outcome::NoMessage {
        leave_outcome(context, next, &FlashMessage::new(FlashContent::Done(done), EchoedFields::new())).await;
    }
    next
}

/// Continues with the stored form after a factor was passed, and returns the page to go to. That page offers to send
/// the form again or, if some fields were not stored, to fill it in again.
pub async fn resume_after_step_up(context: &RequestContext) -> Page {
    let taken = context.portal().notes.take(&context.visit, INTENT).await;
    let intent: Option<Intent> = figures::follow_up("intent", taken).flatten();
    let Some(Intent { form, with, .. }) = intent else {
        return redirect_with_outcome(context, Outcome::SteppedUp, Page::Account).await;
    };
    if form.is_whole {
        let intent = Intent { form, with, is_confirmed: true };
        figures::follow_up("intent", context.portal().notes.put(&context.visit, INTENT, &intent).await);
        return Page::StepUp;
    }
    leave_outcome(context, form.page, &FlashMessage::new(FlashContent::Done(Outcome::SteppedUp), form.typed)).await;
    form.page
}

/// Redirects from the page that is being rendered to another one, with 303 See Other.
pub fn see_other(page: Page) {
    if let Some(response) = use_context::<ResponseOptions>() {
        response.set_status(StatusCode::SEE_OTHER);
        response.insert_header(header::LOCATION, HeaderValue::from_static(page.path()));
    }
}

/// Logs an internal error, and sets the status and the reference of the response. The process then renders the error
/// page.
pub fn broken(fault: &InternalError) {
    let report = FaultReport::log(fault);
    if let Some(response) = use_context::<ResponseOptions>() {
        response.set_status(report.kind.status());
        if let Ok(reference) = HeaderValue::from_str(&report.reference) {
            response.insert_header(REFERENCE, reference);
        }
    }
}
