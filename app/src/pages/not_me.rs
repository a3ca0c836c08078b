//! `/not-me`: the target of the link in notifications. Opening the page changes nothing, because mail scanners follow
//! links.

use leptos::prelude::*;

use super::activity::AccountEvent;
use super::document::page;
use super::views::not_me::{NotMeView, SCRIPTS, Stage, not_me};
use crate::account::TicketDetails;
use crate::holders::ReportEffects;
use crate::web::context::{RequestContext, query};
use crate::web::flash::{FlashMessage, Outcome};
use crate::web::form::{FormFields, FormRoute};
use crate::web::path::{Page, REPORT_CHANGE, RESTORE_ADDRESS};
use crate::web::reply::redirect_with_outcome;
use postern_core::engine::{Answer, UseCaseError};
use postern_core::figures;
use postern_core::model::Refusal;

const HERE: Page = Page::NotMe;

pub fn forms() -> Vec<FormRoute> {
    vec![
        FormRoute::new(REPORT_CHANGE, HERE, report_unauthorized),
        FormRoute::new(RESTORE_ADDRESS, HERE, restore_address),
    ]
}

/// The key of the note that stores the result of a report until the page shows it.
const REPORT: &str = "/not-me/report";

pub fn not_me_page() -> impl IntoView {
    page(HERE, t!("report-title"), SCRIPTS, load)
}

async fn load(context: RequestContext) -> Answer<AnyView> {
    let (portal, visit) = (context.portal(), &context.visit);
    let (ticket, stage) = if let Some(ticket) = query("ticket") {
        let stage = match portal.reports.preview(visit, &ticket).await {
            Ok(TicketDetails { what, at, network, effects }) => {
                Stage::Ask { what: AccountEvent::new(what, t!("report-unnamed-factor")), at, from: network, effects }
            }
            Err(UseCaseError::Refused(refusal)) => dead_link(&refusal),
            Err(error) => return Err(error),
        };
        (ticket, stage)
    } else if let Some(refusal) = context.message(HERE).await?.as_ref().and_then(FlashMessage::refusal) {
        (String::new(), dead_link(refusal))
    } else {
        // The result has no ticket in its URL. It is shown again if the page is reloaded.
        let report: Option<(String, ReportEffects)> = portal.notes.get(visit, REPORT).await?;
        report.map_or((String::new(), Stage::Expired), |(ticket, effects)| (ticket, Stage::Done(effects)))
    };
    let restore = match stage {
        Stage::Expired => None,
        _ if ticket.is_empty() => None,
        _ => match portal.reports.address_restore_requirement(visit, &ticket).await {
            Err(UseCaseError::Refused(_)) => None,
            other => other?,
        },
    };
    Ok(not_me(NotMeView { stage, ticket, restore, support: context.app.support.clone() }).into_any())
}

const fn dead_link(refusal: &Refusal) -> Stage {
    if matches!(refusal, Refusal::TicketUsed) { Stage::Used } else { Stage::Expired }
}

/// Restores the address, or continues on the sign-in page, which asks for an older factor.
async fn restore_address(context: RequestContext, fields: FormFields) -> Answer<(Outcome, Page)> {
    let ticket = fields.text("ticket");
    context.portal().reports.address_restore_requirement(&context.visit, ticket).await?.ok_or(Refusal::TicketOver)?;
    let context = context.start_over().await?;
    match context.portal().reports.begin_address_restore(&context.visit, ticket).await? {
        Some(session) => context.save_session(&session).await?,
        None => _ = redirect_with_outcome(&context, Outcome::AddressRestored, Page::SignIn).await,
    }
    Ok((Outcome::NoMessage, Page::SignIn))
}

async fn report_unauthorized(context: RequestContext, fields: FormFields) -> Answer<(Outcome, Page)> {
    let report = context.portal().reports.report(&context.visit, fields.text("ticket")).await?;
    // The report may also have ended the session of this browser. The result is then shown in a new session.
    let context = if context.portal().holders.load_visit_state(&context.visit).await.is_ok() {
        context
    } else {
        context.replace_with_visitor_session().await?
    };
    figures::follow_up(
        "report",
        context.portal().notes.put(&context.visit, REPORT, &(fields.text("ticket"), report)).await,
    );
    Ok((Outcome::NoMessage, HERE))
}
