//! The forms that end the session of a visitor.

use crate::web::context::RequestContext;
use crate::web::flash::Outcome;
use crate::web::form::{FormFields, FormRoute};
use crate::web::path::{END_SESSION, Page};
use postern_core::engine::Answer;

/// The target of the form that replaces the session with a new one.
pub const START_OVER: &str = "/forms/session/start-over";

pub fn forms() -> Vec<FormRoute> {
    vec![
        FormRoute::new(END_SESSION, Page::SessionEnded, end_session),
        FormRoute::new(START_OVER, Page::Overview, start_over),
    ]
}

async fn end_session(context: RequestContext, _: FormFields) -> Answer<(Outcome, Page)> {
    context.end_session().await?;
    Ok((Outcome::NoMessage, Page::SessionEnded))
}

/// Replaces the visit with a new one, and deletes the factors of the old one. Fails if the network has begun too many
/// visits.
async fn start_over(context: RequestContext, _: FormFields) -> Answer<(Outcome, Page)> {
    let ended = context.visit.clone();
    context.replace_with_visitor_session().await?;
    context.portal().holders.end_visit(&ended).await?;
    Ok((Outcome::NoMessage, context.app.walkthrough()))
}
