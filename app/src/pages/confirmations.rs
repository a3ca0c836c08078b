//! Pages with a single action each: rare changes to an account that need a deliberate confirmation.

use std::sync::Arc;

use leptos::prelude::*;

use super::document::page;
use super::views::change_address::{self, ChangeAddressView};
use super::views::delete_account::{self, DeleteAccountView};
use super::views::email_code_cards::{Actions, AddressForm, Sent};
use super::views::end_sessions::{self, EndSessionsView};
use super::views::remove_factor::{self, RemoveFactorView};
use crate::email::CodeForm;
use crate::holders::VisitState;
use crate::pages::views::delete_account::DeleteWording;
use crate::web::context::{RequestContext, query};
use crate::web::flash::{EchoedFields, FlashContent, FlashMessage, Outcome};
use crate::web::form::{FormFields, FormRoute};
use crate::web::path::{DELETE_ACCOUNT, EXPORT_ACCOUNT, Page};
use crate::web::refusals::describe;
use crate::web::reply::{leave_outcome, outcome_with_name, see_other};
use postern_core::assurance;
use postern_core::engine::{Answer, UseCaseError};
use postern_core::factor::email_code::Purpose;
use postern_core::factor::is_second;
use postern_core::model::{FactorId, FactorRecord, Grade, Refusal};

const BACK: &str = Page::Account.path();

pub(super) const REMOVE: &str = "/forms/account/remove";
pub(super) const END_OTHERS: &str = "/forms/account/end-others";
const ADDRESS_SEND: &str = "/forms/account/address/send";
const ADDRESS_CHECK: &str = "/forms/account/address/check";
const ADDRESS_RESEND: &str = "/forms/account/address/resend";
const ADDRESS_ANOTHER: &str = "/forms/account/address/another";

pub fn forms() -> Vec<FormRoute> {
    vec![
        // Refusals are shown on the account page, because the factor of the form's own page may be deleted.
        FormRoute::new(REMOVE, Page::Account, remove_factor).echo(&["factor"]),
        FormRoute::new(END_OTHERS, Page::Account, end_other_sessions),
        FormRoute::new(ADDRESS_SEND, Page::ChangeAddress, address_send).echo(&["address"]),
        FormRoute::new(ADDRESS_CHECK, Page::ChangeAddress, address_check),
        FormRoute::new(ADDRESS_RESEND, Page::ChangeAddress, address_resend),
        FormRoute::new(ADDRESS_ANOTHER, Page::ChangeAddress, address_another),
        FormRoute::new(DELETE_ACCOUNT, Page::DeleteAccount, delete).echo(&["address", "release"]),
    ]
}

/// Returns the state of a signed-in visit. Fails with [`Refusal::NoSession`] for visitors, which leads to the sign-in
/// page.
async fn signed_in(context: &RequestContext) -> Answer<Arc<VisitState>> {
    let state = context.state().await?;
    if state.account().is_some() { Ok(state) } else { Err(Refusal::NoSession.into()) }
}

/// Leads to the page that asks for confirmation before a factor is removed from an account.
pub async fn to_removal(context: &RequestContext, factor: FactorId) -> Answer<(Outcome, Page)> {
    let note = FlashMessage::new(FlashContent::Done(Outcome::NoMessage), vec![("factor".into(), factor.to_string())]);
    context.leave_message(Page::RemoveFactor, &note).await?;
    Ok((Outcome::NoMessage, Page::RemoveFactor))
}

pub fn remove_factor_page() -> impl IntoView {
    page(Page::RemoveFactor, t!("remove-factor-title"), remove_factor::SCRIPTS, load_remove)
}

fn removable(state: &VisitState, id: FactorId) -> Option<&FactorRecord> {
    state.enrolled().filter(|record| is_second(record)).chain(state.suspended()).find(|record| record.id == id)
}

async fn load_remove(context: RequestContext) -> Answer<AnyView> {
    let state = signed_in(&context).await?;
    let note = context.message(Page::RemoveFactor).await?;
    let named = query("factor").or_else(|| note.as_ref()?.typed("factor").map(str::to_owned));
    let id = named.and_then(|named| named.parse::<FactorId>().ok());
    let Some(record) = id.and_then(|id| removable(&state, id)) else {
        if id.is_some() {
            let gone = FlashContent::Refused(Refusal::NotEnrolled.into());
            leave_outcome(&context, Page::Account, &FlashMessage::new(gone, EchoedFields::new())).await;
        }
        see_other(Page::Account);
        return Ok(().into_any());
    };
    let required = assurance::required_grade_without(state.holder(), record.id);
    let last = required == Grade::Mail;
    let view = RemoveFactorView {
        id: record.id.to_string(),
        label: context.app.factors.label(&record.kind),
        name: record.name.clone(),
        last,
        last_approved_key: assurance::grade(record) == Grade::Key && required == Grade::Code,
        // The session stays open if this is the last second factor, because then the email code alone is sufficient.
        opened_this: !last && state.is_opened_by(record.id),
        action: REMOVE,
        back: BACK,
    };
    Ok(remove_factor::remove_factor(view).into_any())
}

async fn remove_factor(context: RequestContext, fields: FormFields) -> Answer<(Outcome, Page)> {
    let state = signed_in(&context).await?;
    let id: FactorId = fields.text("factor").parse().map_err(|_| Refusal::NotEnrolled)?;
    let name = removable(&state, id).ok_or(Refusal::NotEnrolled)?.name.clone();
    context.portal().holders.remove_factor(&context.visit, id).await?;
    Ok(outcome_with_name(&context, Outcome::Removed, name, Page::Account).await)
}

/// Moves refusals that concern the whole account from the form's page to the account page.
async fn show_on_account_page(context: &RequestContext, outcome: Answer<(Outcome, Page)>) -> Answer<(Outcome, Page)> {
    let Err(UseCaseError::Refused(refusal @ (Refusal::ApprovedKeyNeeded | Refusal::SecondFactorNeeded))) = outcome
    else {
        return outcome;
    };
    let note = FlashMessage::new(FlashContent::Refused(refusal.into()), EchoedFields::new());
    context.leave_message(Page::Account, &note).await?;
    Ok((Outcome::NoMessage, Page::Account))
}

pub fn end_sessions_page() -> impl IntoView {
    page(Page::EndSessions, t!("end-sessions-title"), end_sessions::SCRIPTS, load_end)
}

async fn load_end(context: RequestContext) -> Answer<AnyView> {
    let state = signed_in(&context).await?;
    let others = state.sessions().len().saturating_sub(1);
    let view = EndSessionsView { others, action: END_OTHERS, back: BACK };
    Ok(end_sessions::end_sessions(view).into_any())
}

async fn end_other_sessions(context: RequestContext, _: FormFields) -> Answer<(Outcome, Page)> {
    context.portal().accounts.end_other_sessions(&context.visit).await?;
    Ok((Outcome::OthersEnded, Page::Account))
}

pub fn change_address_page() -> impl IntoView {
    page(Page::ChangeAddress, t!("change-address-title"), change_address::SCRIPTS, load_address)
}

async fn load_address(context: RequestContext) -> Answer<AnyView> {
    let state = signed_in(&context).await?;
    let note = context.message(Page::ChangeAddress).await?;
    let is_typed = note.as_ref().is_some_and(|note| note.typed("address").is_some());
    let waiting = context.portal().email_codes.pending(&context.visit, Purpose::ChangeAddress).await?;
    let stage = if let Some(waiting) = waiting.filter(|_| !is_typed) {
        change_address::Stage::Sent(Sent::new(&waiting, note.as_ref(), state.now))
    } else {
        let wording = &change_address::NewAddressWording;
        change_address::Stage::Ask(AddressForm::new(note.as_ref(), state.now, wording))
    };
    let actions =
        Actions { send: ADDRESS_SEND, check: ADDRESS_CHECK, resend: ADDRESS_RESEND, another: ADDRESS_ANOTHER };
    let current = state.address()?.map(|address| address.to_string()).unwrap_or_default();
    let view = ChangeAddressView { current, actions, stage, back: BACK };
    Ok(change_address::change_address(view).into_any())
}

async fn address_send(context: RequestContext, fields: FormFields) -> Answer<(Outcome, Page)> {
    let sent = context.portal().accounts.begin_address_change(&context.visit, fields.required("address")?).await;
    show_on_account_page(&context, sent.map(|_| (Outcome::NoMessage, Page::ChangeAddress))).await
}

async fn address_resend(context: RequestContext, _: FormFields) -> Answer<(Outcome, Page)> {
    context.portal().email_codes.resend(&context.visit, CodeForm::ChangeAddress).await?;
    Ok((Outcome::CodeSentAnew, Page::ChangeAddress))
}

async fn address_another(context: RequestContext, _: FormFields) -> Answer<(Outcome, Page)> {
    context.portal().email_codes.cancel(&context.visit, Purpose::ChangeAddress).await?;
    Ok((Outcome::NoMessage, Page::ChangeAddress))
}

async fn address_check(context: RequestContext, fields: FormFields) -> Answer<(Outcome, Page)> {
    let outcome = match context.portal().accounts.finish_address_change(&context.visit, &fields.code("code")?).await {
        Ok(address) => {
            Ok(outcome_with_name(&context, Outcome::AddressChanged, address.to_string(), Page::Account).await)
        }
        Err(error) => Err(error),
    };
    show_on_account_page(&context, outcome).await
}

pub fn delete_account_page() -> impl IntoView {
    page(Page::DeleteAccount, t!("delete-account-title"), delete_account::SCRIPTS, load_delete)
}

async fn load_delete(context: RequestContext) -> Answer<AnyView> {
    let state = signed_in(&context).await?;
    let note = context.message(Page::DeleteAccount).await?;
    let refusal = note.as_ref().and_then(FlashMessage::refusal);
    let view = DeleteAccountView {
        address: state.address()?.map(|address| address.to_string()).unwrap_or_default(),
        typed: note.as_ref().and_then(|note| note.typed("address")).unwrap_or_default().to_owned(),
        note: refusal.map(|refusal| describe(refusal, state.now, &DeleteWording)),
        is_reserved: state.has_second_factor(),
        action: DELETE_ACCOUNT,
        export: EXPORT_ACCOUNT,
        back: BACK,
    };
    Ok(delete_account::delete_account(view).into_any())
}

async fn delete(context: RequestContext, fields: FormFields) -> Answer<(Outcome, Page)> {
    let releases_address = fields.optional("release").is_some();
    if let Err(error) =
        context.portal().accounts.delete(&context.visit, fields.required("address")?, releases_address).await
    {
        return show_on_account_page(&context, Err(error)).await;
    }
    let anew = context.replace_with_visitor_session().await?;
    let note = FlashMessage::new(FlashContent::Done(Outcome::AccountDeleted), EchoedFields::new());
    leave_outcome(&anew, Page::SignIn, &note).await;
    Ok((Outcome::NoMessage, Page::SignIn))
}
