//! `/recover`, the target of recovery links, and the account page's forms for suspended factors, unapproved keys and
//! former addresses.

use crate::web::context::RequestContext;
use crate::web::flash::Outcome;
use crate::web::form::{FormFields, FormRoute};
use crate::web::path::Page;
use crate::web::reply::outcome_with_name;
use postern_core::engine::Answer;
use postern_core::model::Refusal;

pub(super) const KEEP_FACTOR: &str = "/forms/account/keep-factor";
pub(super) const APPROVE_KEY: &str = "/forms/account/approve-key";
pub(super) const RELEASE_ADDRESS: &str = "/forms/account/release-address";

pub fn forms() -> Vec<FormRoute> {
    vec![
        FormRoute::new(KEEP_FACTOR, Page::Account, keep_factor).echo(&["factor"]),
        FormRoute::new(APPROVE_KEY, Page::Account, approve_key).echo(&["fingerprint"]),
        FormRoute::new(RELEASE_ADDRESS, Page::Account, release_address).echo(&["address"]),
    ]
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
