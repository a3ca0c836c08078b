//! The forms that create recovery codes and activate them. They belong to the account page; the first set is created
//! together with the first second factor.

use super::view::{self, RecoveryCodesView};
use crate::pages::document::render_form_page;
use crate::web::context::RequestContext;
use crate::web::flash::Outcome;
use crate::web::form::{FormFields, FormResponse, FormRoute};
use crate::web::path::{KEEP_RECOVERY_CODES, NEW_RECOVERY_CODES, Page};
use crate::web::reply::outcome_with_name;
use leptos::prelude::IntoAny;
use postern_core::engine::{Answer, UseCaseError};
use postern_core::figures;
use postern_core::model::{FactorId, Refusal, Secret};

const HERE: Page = Page::Account;

pub fn forms() -> Vec<FormRoute> {
    vec![FormRoute::new(NEW_RECOVERY_CODES, HERE, make), FormRoute::new(KEEP_RECOVERY_CODES, HERE, keep).echo(&["set"])]
}

async fn make(context: RequestContext, _: FormFields) -> Answer<FormResponse> {
    show_new_codes(&context, None).await
}

/// Creates ten codes and returns the only page that shows them. `added` is the name of the factor that was just added.
async fn show_new_codes(context: &RequestContext, added: Option<String>) -> Answer<FormResponse> {
    let renewed = context.portal().recovery_codes.generate(&context.visit).await?;
    let address = context.state().await?.address()?;
    let codes = renewed.codes.iter().map(|code| code.expose().clone()).collect();
    let view = RecoveryCodesView {
        codes: Secret::new(codes),
        portal: context.portal().backend.name().to_owned(),
        origin: context.app.origin.clone(),
        address: address.map(|address| address.to_string()).unwrap_or_default(),
        made: renewed.made_at,
        added,
        keep: renewed.waits.map(|set| (KEEP_RECOVERY_CODES, set.to_string())),
        account: HERE.path(),
    };
    let inside = move || view::recovery_codes(view).into_any();
    let html = render_form_page(context, NEW_RECOVERY_CODES, t!("recovery-codes-title"), view::SCRIPTS, inside);
    Ok(FormResponse::Html(Secret::new(html)))
}

/// Returns the response after a factor was added to an account: the account page, or new recovery codes if there are
/// none.
pub async fn after_setup(context: &RequestContext, factor: FactorId) -> Answer<FormResponse> {
    // Loaded again, because the state of the request does not contain the new factor.
    let state = context.portal().holders.load_visit_state(&context.visit).await?;
    let name = state.enrolled().find(|record| record.id == factor).map(|record| record.name.clone());
    let name = name.unwrap_or_default();
    let next = outcome_with_name(context, Outcome::FactorAdded, name.clone(), HERE).await;
    if state.recovery_codes_left()?.is_some() {
        return Ok(next.into());
    }
    // The factor stays added if no codes can be created now. The account page offers to create them later.
    match show_new_codes(context, Some(name)).await {
        Ok(shown) => return Ok(shown),
        Err(UseCaseError::Refused(_)) => {}
        Err(UseCaseError::InternalError(fault)) => {
            figures::follow_up("recovery codes", Err::<(), _>(fault));
        }
    }
    Ok(next.into())
}

/// Replaces the old codes with new ones after the owner has confirmed that the new codes are saved.
async fn keep(context: RequestContext, fields: FormFields) -> Answer<(Outcome, Page)> {
    let set = fields.text("set").parse().map_err(|_| Refusal::NotConfirmed)?;
    context.portal().recovery_codes.activate(&context.visit, set).await?;
    Ok((Outcome::CodesRenewed, HERE))
}
