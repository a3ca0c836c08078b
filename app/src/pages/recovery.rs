//! `/recover`, the target of recovery links, and the account page's forms for suspended factors, unapproved keys and
//! former addresses.

use leptos::prelude::*;

use super::document::page;
use super::parts::{Card, Heading, OneButton, Plain};
use crate::web::context::{RequestContext, query};
use crate::web::flash::{EchoedFields, FlashContent, FlashMessage, Outcome};
use crate::web::form::{FormFields, FormRoute};
use crate::web::path::{Page, RECOVER};
use crate::web::reply::{leave_outcome, outcome_with_name};
use postern_core::engine::{Answer, UseCaseError};
use postern_core::model::Refusal;

pub(super) const KEEP_FACTOR: &str = "/forms/account/keep-factor";
pub(super) const APPROVE_KEY: &str = "/forms/account/approve-key";
pub(super) const RELEASE_ADDRESS: &str = "/forms/account/release-address";

pub fn forms() -> Vec<FormRoute> {
    vec![
        FormRoute::new(RECOVER, Page::Recover, recover),
        FormRoute::new(KEEP_FACTOR, Page::Account, keep_factor).echo(&["factor"]),
        FormRoute::new(APPROVE_KEY, Page::Account, approve_key).echo(&["fingerprint"]),
        FormRoute::new(RELEASE_ADDRESS, Page::Account, release_address).echo(&["address"]),
    ]
}

pub fn recovery_page() -> impl IntoView {
    page(Page::Recover, t!("recovery-title"), &[], load)
}

async fn load(context: RequestContext) -> Answer<AnyView> {
    let ticket = query("ticket").unwrap_or_default();
    let content = match context.portal().sign_in.read_recovery_link(&ticket).await {
        Ok(address) => view! {
            <Heading title=t!("recovery-title") lede=t!("recovery-intro", address = address.masked()) />
            <Card>
                <ul class="points">{[t!("recovery-have-factor-ready"), t!("recovery-ends-sessions"), t!("recovery-single-use")].map(|text| view! { <li>{text}</li> }).collect_view()}</ul>
                <OneButton once=true action=RECOVER label=t!("challenge-email-send") hidden=vec![("ticket", ticket)] />
            </Card>
        }
        .into_any(),
        Err(UseCaseError::Refused(_)) => view! {
            <Heading title=t!("report-expired") lede=t!("recovery-link-invalid") />
            {context.app.support.as_deref().map(|contact| view! { <p class="quiet">{t!("error-support", contact = contact)}</p> })}
        }
        .into_any(),
        Err(error) => return Err(error),
    };
    Ok(view! { <Plain class="act">{content}</Plain> }.into_any())
}

/// Sends the email code and continues on the sign-in page.
async fn recover(context: RequestContext, fields: FormFields) -> Answer<(Outcome, Page)> {
    let ticket = fields.text("ticket");
    context.portal().sign_in.read_recovery_link(ticket).await?;
    let context = context.start_over().await?;
    match context.portal().sign_in.begin_recovery(&context.visit, ticket).await {
        Ok(_) => {}
        Err(UseCaseError::Refused(refusal)) => {
            let message = FlashMessage::new(FlashContent::Refused(refusal.into()), EchoedFields::new());
            leave_outcome(&context, Page::SignIn, &message).await;
        }
        Err(error) => return Err(error),
    }
    Ok((Outcome::NoMessage, Page::SignIn))
}

async fn keep_factor(context: RequestContext, fields: FormFields) -> Answer<(Outcome, Page)> {
    let id = fields.text("factor").parse().map_err(|_| Refusal::NotEnrolled)?;
    let name = context.portal().accounts.keep_factor(&context.visit, id).await?;
    Ok(outcome_with_name(&context, Outcome::FactorAdded, name, Page::Account).await)
}

async fn approve_key(context: RequestContext, fields: FormFields) -> Answer<(Outcome, Page)> {
    context.portal().accounts.approve_key(&context.visit, fields.text("fingerprint")).await?;
    Ok((Outcome::KeyApproved, Page::Account))
}

async fn release_address(context: RequestContext, fields: FormFields) -> Answer<(Outcome, Page)> {
    context.portal().accounts.release_former_address(&context.visit, fields.required("address")?).await?;
    Ok((Outcome::AddressReleased, Page::Account))
}
