//! `/gate`: leads a browser to the application that it came from, after whatever that requires: a sign-in, another
//! factor, or a factor that was passed recently.

use http::StatusCode;

use super::notice::{Notice, StyledPage, render_notice};
use crate::gate::{GateRefusal, LOOP_PERIOD, PassCookie, PassState, RETURN_ADDRESS_LIFETIME, ReturnAddress};
use crate::holders::VisitState;
use crate::i18n::support_contact;
use crate::web::context::{AppState, RequestContext};
use crate::web::flash::EchoedFields;
use crate::web::path::Page;
use crate::web::reply::{INTENT, Intent, RefusedForm};
use postern_core::assurance;
use postern_core::engine::{Answer, InternalError, UseCaseError};
use postern_core::model::{Grade, Refusal, Timestamp};
use postern_core::rules::gate::{Shortfall, Target, Unmatched};

/// The key of the note with the return address, while the browser signs in or passes a factor.
const RETURN: &str = "/gate";

/// The key of the note that says when the browser got its last pass, and for which domain.
const ISSUED: &str = "/gate/issued";

/// The answer to a browser at `/gate`.
pub enum GatePage {
    /// The browser has to do something there first, and comes back afterwards.
    Redirect(Page),
    Notice {
        status: StatusCode,
        page: StyledPage,
        pass: Option<PassCookie>,
    },
}

/// Answers a browser that the gate sent here with a ticket, or that comes back from another page of the portal.
/// `has_pass`: whether it sent a pass.
pub async fn open_application(context: &RequestContext, ticket: Option<&str>, has_pass: bool) -> Answer<GatePage> {
    let (app, portal, visit) = (&context.app, context.portal(), &context.visit);
    let address = match ticket {
        Some(ticket) => app.gate.read_ticket(ticket),
        None => portal.notes.get::<ReturnAddress>(visit, RETURN).await?,
    };
    let Some((address, target)) = address.and_then(|address| address.target().map(|target| (address, target))) else {
        return Ok(notice(app, StatusCode::GONE, &expired(app)));
    };
    if !visit.is_signed_in() {
        portal.notes.put_with_ttl(visit, RETURN, &address, RETURN_ADDRESS_LIFETIME).await?;
        context.set_return_page(Page::Gate).await?;
        return Ok(GatePage::Redirect(Page::SignIn));
    }
    let state = context.state().await?;
    let pass = match app.gate.enter(&target, &state) {
        Ok(pass) => pass,
        Err(UseCaseError::InternalError(fault)) => return Err(fault.into()),
        Err(UseCaseError::Refused(refusal)) => return refused(context, &state, &address, &target, refusal).await,
    };
    if let Some(PassCookie { domain, .. }) = &pass {
        // A valid pass that was worth too little is replaced by this one.
        let last: Option<(Timestamp, String)> = portal.notes.get(visit, ISSUED).await?;
        let is_lost = ticket.is_some() && address.pass != PassState::Valid;
        if is_lost && last.is_some_and(|(at, of)| at <= address.at && of == *domain) {
            portal.notes.delete(visit, ISSUED).await?;
            return Ok(notice(app, StatusCode::OK, &lost(&target, address.pass, has_pass)));
        }
        portal.notes.put_with_ttl(visit, ISSUED, &(state.now, domain), LOOP_PERIOD).await?;
    }
    if ticket.is_none() {
        portal.notes.delete(visit, RETURN).await?;
    }
    let (href, pass) = match pass {
        Some(pass) if !app.gate.is_own(&pass.domain) => {
            let start = address.start.as_deref().unwrap_or_default();
            (app.gate.hand_over(&target, pass, start).await?, None)
        }
        pass => (target.to_string(), pass),
    };
    // Not a redirect: after a form, `form-action` forbids those to other origins.
    let host = target.host();
    let (heading, text, link) = (t!("gate-opening"), t!("gate-opens", host = host), t!("gate-open", host = host));
    let page = render_notice(app, &Notice { heading, text, link, href, refreshes: true });
    Ok(GatePage::Notice { status: StatusCode::OK, page, pass })
}

/// Leads to the factor that the session lacks, or says why there is none that helps.
async fn refused(
    context: &RequestContext,
    state: &VisitState,
    address: &ReturnAddress,
    target: &Target,
    refusal: GateRefusal,
) -> Answer<GatePage> {
    let app = &context.app;
    let needed = match refusal {
        GateRefusal::SignIn(_) => return Err(Refusal::NoSession.into()),
        GateRefusal::Unmatched(_) | GateRefusal::Session(Shortfall::Account) => {
            return Ok(notice(app, StatusCode::FORBIDDEN, &explain(app, refusal, target.host())));
        }
        GateRefusal::Session(Shortfall::Level(3)) => Grade::Key,
        GateRefusal::Session(Shortfall::Level(_)) | GateRefusal::SecondFactorNeeded => Grade::Code,
        GateRefusal::Session(Shortfall::Fresh(grade)) => grade,
    };
    let portal = context.portal();
    portal.notes.put_with_ttl(&context.visit, RETURN, address, RETURN_ADDRESS_LIFETIME).await?;
    let with = assurance::kinds_with_grade(state.holder(), needed);
    if with.is_empty() {
        return Ok(notice(app, StatusCode::FORBIDDEN, &add_factor(app, state, needed, target.host())));
    }
    let typed: EchoedFields = vec![("host".into(), target.host().to_owned())];
    let form = RefusedForm { path: Page::Gate.to_string(), runs_once: false, is_whole: false, page: Page::Gate, typed };
    portal.notes.put(&context.visit, INTENT, &Intent { form, with, is_confirmed: false }).await?;
    Ok(GatePage::Redirect(Page::StepUp))
}

/// Returns the host of the application that the browser came from, if it was not led back yet.
pub async fn waiting_application(context: &RequestContext) -> Result<Option<String>, InternalError> {
    let address: Option<ReturnAddress> = context.portal().notes.get(&context.visit, RETURN).await?;
    Ok(address.and_then(|address| address.target()).map(|target| target.host().to_owned()))
}

fn notice(app: &AppState, status: StatusCode, notice: &Notice) -> GatePage {
    GatePage::Notice { status, page: render_notice(app, notice), pass: None }
}

/// Renders the page for a request that the gate refuses. It is shown at the address of the application.
pub fn gate_refusal(app: &AppState, refusal: GateRefusal, host: &str) -> StyledPage {
    render_notice(app, &explain(app, refusal, host))
}

fn explain(app: &AppState, refusal: GateRefusal, host: &str) -> Notice {
    let support = app.support.as_deref();
    let (heading, text) = match refusal {
        GateRefusal::Unmatched(Unmatched::AmbiguousPath) => (t!("gate-no-rule"), t!("gate-ambiguous-path")),
        GateRefusal::Session(_) => (
            t!("gate-not-allowed", host = host),
            t!("gate-ask-for-access", host = host, contact = support_contact(support)),
        ),
        _ => (
            t!("gate-no-rule"),
            match support {
                Some(contact) => t!("gate-no-rule-text", host = host, contact = contact),
                None => t!("gate-no-rule-text", "no-contact", host = host),
            },
        ),
    };
    Notice { heading, text, link: t!("gate-account"), href: of_portal(app, Page::Account), refreshes: false }
}

fn add_factor(app: &AppState, state: &VisitState, needed: Grade, host: &str) -> Notice {
    let (heading, text, link, page) = if needed.min(assurance::required_grade(state.holder())) == Grade::Key {
        let message = message!("recovery-approved-key-needed");
        (
            t!("gate-needs-key", host = host),
            format!("{} {}", message.title, message.text),
            t!("gate-account"),
            Page::Account,
        )
    } else if needed == Grade::Key {
        (
            t!("gate-needs-key", host = host),
            t!("gate-add-key-first", host = host),
            t!("gate-add-key"),
            Page::SecurityKeys,
        )
    } else {
        (t!("gate-needs-factor", host = host), t!("gate-add-factor", host = host), t!("gate-account"), Page::Account)
    };
    Notice { heading, text, link: link.to_owned(), href: of_portal(app, page), refreshes: false }
}

fn expired(app: &AppState) -> Notice {
    let [heading, text, link] = [t!("gate-expired"), t!("gate-expired-text"), t!("gate-home")];
    Notice { heading, text, link, href: of_portal(app, Page::Overview), refreshes: false }
}

/// Says why the gate does not get the pass that the browser got a moment ago.
fn lost(target: &Target, state: PassState, has_pass: bool) -> Notice {
    let host = target.host();
    let text = match state {
        _ if !target.is_https() => t!("gate-without-https", host = host),
        PassState::Several | PassState::Invalid => t!("gate-other-cookie"),
        _ if has_pass => t!("gate-cookie-not-verified-on", host = host),
        _ => t!("gate-cookie-refused"),
    };
    let link = t!("gate-try-again");
    Notice { heading: t!("gate-cookie-missing", host = host), text, link, href: target.to_string(), refreshes: false }
}

fn of_portal(app: &AppState, page: Page) -> String {
    format!("{}{page}", app.origin)
}
