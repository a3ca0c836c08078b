//! `/account/keep`: creates an account from a visit.

use leptos::prelude::*;

use super::document::page;
use super::views::keep::{KeepRefusal, KeepView, KeptState, KeptView, SCRIPTS, keep};
use crate::account::ClaimableFactor;
use crate::holders::VisitState;
use crate::web::context::RequestContext;
use crate::web::factor::{FactorCatalog, FactorDisplay};
use crate::web::flash::{FlashMessage, Outcome};
use crate::web::form::{FormFields, FormRoute};
use crate::web::path::Page;
use crate::web::reply::see_other;
use postern_core::engine::Answer;
use postern_core::factor::email_code;
use postern_core::model::{FactorId, Refusal};

const HERE: Page = Page::Keep;

const KEEP: &str = "/forms/account/keep";

pub fn forms() -> Vec<FormRoute> {
    vec![FormRoute::new(KEEP, HERE, keep_visit).repeat("keep")]
}

pub fn keep_page() -> impl IntoView {
    page(HERE, t!("save-account-title"), SCRIPTS, load)
}

async fn load(context: RequestContext) -> Answer<AnyView> {
    let (portal, visit) = (context.portal(), &context.visit);
    if visit.is_signed_in() {
        see_other(Page::Account);
        return Ok(().into_any());
    }
    let state = context.state().await?;
    let note = context.message(HERE).await?;
    let kept = portal.accounts.claimable_factors(visit, &state);
    let mail_lately = kept.iter().any(|one| one.record.kind == email_code::KIND && one.lately);
    let address = state.address()?.map(|address| address.to_string());
    let refusal = match (note.as_ref().and_then(FlashMessage::refusal), &address) {
        (Some(Refusal::AddressTaken | Refusal::AddressReplaced { .. }), _) => {
            Some(KeepRefusal::Exists { sign_in: Page::SignIn.path() })
        }
        (Some(Refusal::SignUpClosed), _) => {
            Some(KeepRefusal::NoneMade { support: context.app.support.as_deref().map(str::to_owned) })
        }
        (_, None) => Some(KeepRefusal::NoAddress { prove: Page::EmailCode.path() }),
        (_, Some(_)) if !mail_lately => Some(KeepRefusal::AddressStale { prove: Page::EmailCode.path() }),
        (Some(Refusal::NotPassedLately), _) => Some(KeepRefusal::FactorStale),
        _ => None,
    };
    let factors = kept.into_iter().filter(|one| one.record.kind != email_code::KIND);
    let factors = factors.map(|one| shown(one, &state, &context.app.factors)).collect();
    let (now, back) = (state.now, context.app.walkthrough().path());
    Ok(keep(KeepView { now, keep: KEEP, back, address, factors, refusal }).into_any())
}

fn shown(claimable: ClaimableFactor, state: &VisitState, factors: &FactorCatalog) -> KeptView {
    let ClaimableFactor { record, lately } = claimable;
    let page = factors.of(&record.kind).and_then(FactorDisplay::page).unwrap_or(Page::Overview);
    KeptView {
        id: record.id.to_string(),
        label: factors.label(&record.kind),
        passed: state.proved_at(record.id),
        state: if lately { KeptState::Fresh { ticked: true } } else { KeptState::PassFirst { page: page.path() } },
        name: record.name,
    }
}

/// The form repeats the field `keep` for each selected factor. It is valid without any.
async fn keep_visit(context: RequestContext, fields: FormFields) -> Answer<(Outcome, Page)> {
    let ticked: Result<Vec<FactorId>, _> = fields.all("keep").iter().map(|id| id.parse()).collect();
    let ticked = ticked.map_err(|_| Refusal::NotPassedLately)?;
    let signed_in = context.portal().accounts.create_from_visit(&context.visit, &ticked).await?;
    context.signed_in(signed_in).await?;
    Ok((Outcome::AccountMade, Page::Account))
}
