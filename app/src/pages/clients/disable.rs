//! `/clients/disable` and `/clients/disable-by-secret`.

use leptos::prelude::*;

use super::super::document::page;
use super::super::email_code_forms;
use super::super::parts::NoteView;
use super::super::views::clients::{self as views, BySecretView, DisableStage, DisableView, SCRIPTS, Typed};
use super::super::views::email_code_cards::{Sent, SentActions};
use super::owner;
use crate::clients::{self, ClientRefusal, UseCaseError};
use crate::email::CodeForm;
use crate::holders::VisitState;
use crate::web::context::{RequestContext, query};
use crate::web::flash::{EchoedFields, FlashContent, FlashMessage, Outcome};
use crate::web::form::{FormFields, FormRoute};
use crate::web::path::Page;
use crate::web::reply::see_other;
use postern_core::engine::Answer;
use postern_core::factor::email_code::Purpose;
use postern_core::model::ClientId;

const HERE: Page = Page::DisableClient;
const BACK: &str = Page::Clients.path();

/// The key of the note that stores which API key to disable while the address is verified.
const WHICH: &str = "/clients/disable/which";

const DISABLE: &str = "/forms/clients/disable";
const SEND: &str = "/forms/clients/disable/send";
const CHECK: &str = "/forms/clients/disable/check";
const RESEND: &str = "/forms/clients/disable/resend";
const BY_SECRET: &str = "/forms/clients/disable-by-secret";

pub fn forms() -> Vec<FormRoute> {
    vec![
        FormRoute::of_product(DISABLE, HERE, disable).echo(&["client"]),
        FormRoute::of_product(SEND, HERE, send).echo(&["client"]),
        FormRoute::new(CHECK, HERE, async |context, fields| email_code_forms::check(context, fields, HERE).await),
        FormRoute::new(RESEND, HERE, async |context, _| {
            email_code_forms::resend(context, HERE, CodeForm::DisableApiKey).await
        }),
        FormRoute::of_product(BY_SECRET, Page::DisableBySecret, disable_by_secret).echo(&["key"]),
    ]
}

pub fn disable_client_page() -> impl IntoView {
    page(HERE, t!("clients-disable-title"), SCRIPTS, load)
}

async fn load(context: RequestContext) -> Answer<AnyView> {
    let (portal, visit, clients) = (context.portal(), &context.visit, &context.app.clients);
    let note = context.message(HERE).await?;
    let which: Option<String> = portal.notes.get(visit, WHICH).await?;
    let named = query("client").or_else(|| note.as_ref()?.typed("client").map(str::to_owned));
    let id = named.or_else(|| which.clone()).and_then(|named| named.parse::<ClientId>().ok());
    let state = context.state().await?;
    let owner = owner(&context, &state).await?;
    let found = match &owner {
        Some(owner) => clients.list_owned(owner).await?.into_iter().find(|own| Some(own.client.id) == id),
        None => None,
    };
    let (Some(owner), Some(found)) = (owner, found) else {
        // The page that lists the keys shows the refusal.
        if let Some(note) = note.filter(|note| note.refusal_as::<crate::clients::ClientRefusal>().is_some()) {
            context.leave_message(Page::Clients, &note).await?;
        }
        see_other(Page::Clients);
        return Ok(().into_any());
    };
    let id = found.client.id.to_string();
    let stage = if visit.is_signed_in() || clients.check_may_disable(visit, &state).is_ok() {
        DisableStage::Confirm { action: DISABLE }
    } else {
        let waiting = portal.email_codes.pending(visit, Purpose::Prove).await?;
        match waiting.filter(|waiting| waiting.to == owner && which.as_ref() == Some(&id)) {
            Some(waiting) => {
                let actions = SentActions { check: CHECK, resend: RESEND, another: None };
                let sent = Sent::new(&waiting, note.as_ref(), state.now);
                DisableStage::Sent { sent, actions }
            }
            None => DisableStage::Prove { address: owner.to_string(), send: SEND },
        }
    };
    let note = note.as_ref().and_then(|note| said(note, &state));
    let view = DisableView {
        id,
        key: found.client.key.to_string(),
        note,
        stage,
        rotate: Page::RotateClient.path(),
        back: BACK,
    };
    Ok(views::disable(view).into_any())
}

fn said(note: &FlashMessage, state: &VisitState) -> Option<NoteView> {
    match note.done() {
        Some(Outcome::SteppedUp | Outcome::AddressProved) => Some(NoteView::done(message!("clients-confirmed"))),
        Some(_) => None,
        None => Some(views::refused(&note.refusal_as::<crate::clients::ClientRefusal>()?, Typed::Key, state.now)),
    }
}

/// If the API key does not exist, leaves a message on the page that lists the keys.
async fn report_missing_key(
    context: &RequestContext,
    outcome: clients::Answer<(Outcome, Page)>,
) -> clients::Answer<(Outcome, Page)> {
    let Err(UseCaseError::Refused(ClientRefusal::NoApiKey)) = outcome else { return outcome };
    let note = FlashMessage::new(FlashContent::Done(Outcome::ClientGone), EchoedFields::new());
    context.leave_message(Page::Clients, &note).await?;
    Ok((Outcome::NoMessage, Page::Clients))
}

async fn disable(context: RequestContext, fields: FormFields) -> clients::Answer<(Outcome, Page)> {
    let disabled = async {
        context.app.clients.disable_owned(&context.visit, fields.text("client")).await?;
        let _: Option<String> = context.portal().notes.take(&context.visit, WHICH).await?;
        Ok((Outcome::ClientDisabled, Page::Clients))
    };
    report_missing_key(&context, disabled.await).await
}

/// Sends a code to the session's address, which has to be verified again.
async fn send(context: RequestContext, fields: FormFields) -> clients::Answer<(Outcome, Page)> {
    let owner = context.app.clients.owner(&*context.state().await?).await?;
    let id: ClientId = fields.text("client").parse().map_err(|_| ClientRefusal::NoApiKey)?;
    context.portal().notes.put(&context.visit, WHICH, &id.to_string()).await?;
    context.portal().email_codes.send(&context.visit, CodeForm::DisableApiKey, &owner.to_string()).await?;
    Ok((Outcome::NoMessage, HERE))
}

pub fn by_secret_page() -> impl IntoView {
    page(Page::DisableBySecret, t!("clients-by-secret-title"), SCRIPTS, load_by_secret)
}

async fn load_by_secret(context: RequestContext) -> Answer<AnyView> {
    let note = context.message(Page::DisableBySecret).await?;
    let refusal = note.as_ref().and_then(FlashMessage::refusal_as::<crate::clients::ClientRefusal>);
    let view = BySecretView {
        action: BY_SECRET,
        key: note.as_ref().and_then(|note| note.typed("key")).unwrap_or_default().to_owned(),
        refused: refusal.as_ref().is_some_and(views::concerns_fields),
        note: refusal.map(|refusal| views::refused(&refusal, Typed::Pair, context.portal().backend.now())),
        back: BACK,
    };
    Ok(views::by_secret(view).into_any())
}

async fn disable_by_secret(context: RequestContext, fields: FormFields) -> clients::Answer<(Outcome, Page)> {
    let (key, secret) = (fields.required("key")?, fields.required("secret")?);
    context.app.clients.disable_by_secret(context.visit.network, key, secret).await?;
    Ok((Outcome::ClientDisabled, Page::Clients))
}
