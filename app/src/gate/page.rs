//! `/gate`: returns a browser to the application that it came from, after a sign-in or step-up if the rule requires
//! one.

use std::sync::Arc;
use std::time::Duration;

use http::StatusCode;
use http::request::Parts;
use postern_core::assurance;
use postern_core::model::{Grade, Refusal, Timestamp};
use postern_core::rules::gate::{Shortfall, Target, Unmatched};

use super::error::{GateRefusal, PassState, UseCaseError};
use super::service::Gate;
use super::tokens::{COOKIE, PassCookie, TICKET_TTL, Ticket};
use crate::holders::VisitState;
use crate::i18n::support_contact;
use crate::session::{CurrentSession, Notes, cookies};
use crate::ui::prelude::*;
use crate::ui::{Notice, RefusedForm, Site, handle_refusal};

const PAGE: Page = Page::Gate;

/// Session storage key for the last gate cookie's issue time and domain, used to detect redirect loops.
const LAST_PASS: &str = "/gate/issued";

/// A browser that returns this soon after receiving a gate cookie is assumed to be in a redirect loop.
const REDIRECT_LOOP_WINDOW: Duration = Duration::from_mins(2);

pub fn routes() -> Routes {
    Routes::new().page_with(SessionPolicy::Optional, PAGE, load_page)
}

async fn load_page() -> UiResult {
    let (site, gate, mut parts) = (site(), expect_context::<Gate>(), expect_context::<Parts>());
    // Silently replace an expired session: the sign-in page explains the redirect.
    parts.extensions.insert(extract::<CurrentSession>().await?.resume_or_begin().await?);
    let context = RequestContext::from_extensions(site.clone(), &parts.extensions)?;
    let (visit, notes) = (&context.visit, Notes::new(Arc::clone(&gate.backend)));

    let new_ticket = query("ticket");
    let ticket = match &new_ticket {
        Some(text) => gate.tokens.read_ticket(text),
        None => notes.get::<(String, Ticket)>(visit, PAGE).await?.map(|(_, ticket)| ticket),
    };
    let target = ticket.as_ref().and_then(|ticket| ticket.return_to.parse::<Target>().ok());
    let Some((ticket, target)) = ticket.zip(target) else {
        let expired = notice(&site, t!("gate-expired"), t!("gate-expired-text"), (t!("gate-home"), Page::Overview));
        return Ok(expired.status(StatusCode::GONE));
    };
    let host = target.host();
    if !visit.is_signed_in() {
        notes.put_with_ttl(visit, PAGE, &(host, ticket), TICKET_TTL).await?;
        context.session.set_return_page(PAGE).await?;
        return Ok(Reply::redirect(Page::SignIn));
    }
    let state = context.state().await?;
    let pass = match gate.issue_pass(&target, &state) {
        Ok(pass) => pass,
        Err(UseCaseError::InternalError(error)) => return Err(error.into()),
        Err(UseCaseError::Refused(GateRefusal::SignIn(_))) => return Ok(Reply::redirect(Page::SignIn)),
        Err(UseCaseError::Refused(refusal)) if !refusal.is_resolvable() => return Ok(forbidden(&site, refusal, host)),
        Err(UseCaseError::Refused(refusal)) => {
            notes.put_with_ttl(visit, PAGE, &(host, ticket), TICKET_TTL).await?;
            return step_up(&context, &state, refusal, host).await;
        }
    };
    if let Some(PassCookie { domain, .. }) = &pass {
        let last: Option<(Timestamp, String)> = notes.get(visit, LAST_PASS).await?;
        let had_pass = last.is_some_and(|(at, last_domain)| at <= ticket.issued_at && last_domain == *domain);
        // Returning with a valid cookie is a step-up, not a redirect loop.
        if had_pass && new_ticket.is_some() && ticket.pass != PassState::Valid {
            notes.delete(visit, LAST_PASS).await?;
            let has_cookie = cookies::values(&parts.headers, COOKIE).next().is_some();
            return Ok(redirect_loop(&target, ticket.pass, has_cookie).reply(&site));
        }
        notes.put_with_ttl(visit, LAST_PASS, &(state.now, domain), REDIRECT_LOOP_WINDOW).await?;
    }
    if new_ticket.is_none() {
        notes.delete(visit, PAGE).await?;
    }
    let (href, cookie) = match pass {
        Some(pass) if !gate.is_own_domain(&pass.domain) => {
            (gate.tokens.issue_code(&target, pass, ticket.nonce.unwrap_or_default()).await?, None)
        }
        pass => (target.to_string(), pass.and_then(PassCookie::header)),
    };
    // Use a refresh page, because CSP `form-action` blocks cross-origin redirects after a form submission.
    let (heading, text, link) = (t!("gate-opening"), t!("gate-opens", host = host), t!("gate-open", host = host));
    Ok(Notice { heading, text, link, href, refreshes: true }.reply(&site).cookie(cookie))
}

/// Redirects to step-up authentication, or tells the user which factor to enrol first.
async fn step_up(context: &RequestContext, state: &VisitState, refusal: GateRefusal, host: &str) -> UiResult {
    let required_grade = match refusal {
        GateRefusal::Session(Shortfall::Level(3)) => Grade::Key,
        GateRefusal::Session(Shortfall::Fresh(grade)) => grade,
        _ => Grade::Code,
    };
    let with = assurance::kinds_with_grade(state.holder(), required_grade);
    if !with.is_empty() {
        let echoed = vec![("host".into(), host.to_owned())];
        let form = RefusedForm {
            path: PAGE.to_string(),
            has_submission_token: false,
            has_all_fields: false,
            page: PAGE,
            echoed,
        };
        return Ok(Reply::redirect(handle_refusal(context, form, Refusal::StepUp { with }.into()).await?));
    }
    let (needs_key, account) = (t!("gate-needs-key", host = host), (t!("gate-account"), Page::Account));
    let (heading, text, link) = if required_grade != Grade::Key {
        (t!("gate-needs-factor", host = host), t!("gate-add-factor", host = host), account)
    } else if assurance::required_grade(state.holder()) >= Grade::Key {
        let message = message!("recovery-approved-key-needed");
        (needs_key, format!("{} {}", message.title, message.text), account)
    } else {
        (needs_key, t!("gate-add-key-first", host = host), (t!("gate-add-key"), Page::SecurityKeys))
    };
    Ok(notice(&site(), heading, text, link).status(StatusCode::FORBIDDEN))
}

/// Renders the 403 page for a denial that signing in cannot fix. Proxies also serve it on the application's host.
pub fn forbidden(site: &Site, refusal: GateRefusal, host: &str) -> Reply {
    let (heading, text) = match (refusal, site.support.as_deref()) {
        (GateRefusal::Unmatched(Unmatched::AmbiguousPath), _) => (t!("gate-no-rule"), t!("gate-ambiguous-path")),
        (GateRefusal::Session(_), support) => (
            t!("gate-not-allowed", host = host),
            t!("gate-ask-for-access", host = host, contact = support_contact(support)),
        ),
        (_, Some(contact)) => (t!("gate-no-rule"), t!("gate-no-rule-text", host = host, contact = contact)),
        (_, None) => (t!("gate-no-rule"), t!("gate-no-rule-text", "no-contact", host = host)),
    };
    notice(site, heading, text, (t!("gate-account"), Page::Account)).status(StatusCode::FORBIDDEN)
}

/// Builds the redirect loop error page, with the likely reason why the gate cookie is not arriving.
fn redirect_loop(target: &Target, state: PassState, has_cookie: bool) -> Notice {
    let host = target.host();
    let text = match state {
        _ if !target.is_https() => t!("gate-without-https", host = host),
        PassState::Several | PassState::Invalid => t!("gate-other-cookie"),
        _ if has_cookie => t!("gate-cookie-not-verified-on", host = host),
        _ => t!("gate-cookie-refused"),
    };
    let link = t!("gate-try-again");
    Notice { heading: t!("gate-cookie-missing", host = host), text, link, href: target.to_string(), refreshes: false }
}

fn notice(site: &Site, heading: String, text: String, (link, page): (String, Page)) -> Reply {
    Notice { heading, text, link, href: format!("{}{page}", site.origin), refreshes: false }.reply(site)
}
