//! `/clients`, and the forms on it.

mod disable;
mod once;
mod rotate;

use leptos::prelude::*;

use super::document::page;
use super::email_code_forms;
use super::parts::NoteView;
use super::views::clients::{
    Actions, ClientsView, KeyField, KeyRow, KeyState, OwnView, SCRIPTS, Stage, Typed, clients, concerns_fields, refused,
};
use super::views::email_code_cards::{self, AddressForm, Sent};
use crate::clients::{self, OwnedClient};
use crate::email::CodeForm;
use crate::holders::VisitState;
use crate::i18n::Message;
use crate::pages::views::email_code_cards::AddressWording;
use crate::web::context::RequestContext;
use crate::web::flash::{FlashMessage, Outcome};
use crate::web::form::{FormFields, FormRoute};
use crate::web::path::Page;
use crate::web::reply::see_other;
use postern_core::engine::{Answer, InternalError};
use postern_core::factor::email_code::Purpose;
use postern_core::model::{Client, ClientOptions, ClientState, MailAddress, Usage};

pub use disable::{by_secret_page, disable_client_page};
pub use rotate::rotate_client_page;

const HERE: Page = Page::Clients;

const SEND: &str = "/forms/clients/send";
const CHECK: &str = "/forms/clients/check";
const RESEND: &str = "/forms/clients/resend";
const ANOTHER: &str = "/forms/clients/another";
const SIGN_IN: &str = "/forms/clients/sign-in";
const ASK: &str = "/forms/clients/ask";
const ACTIVATE: &str = "/forms/clients/activate";
const SAVED: &str = "/forms/clients/saved";
const ROTATE: &str = "/forms/clients/rotate";
const OPTIONS: &str = "/forms/clients/options";

pub fn forms() -> Vec<FormRoute> {
    let mut forms = vec![
        FormRoute::new(SEND, HERE, async |context, fields| {
            email_code_forms::send(context, fields, HERE, CodeForm::ApiKeys).await
        })
        .echo(&["address"]),
        FormRoute::new(CHECK, HERE, async |context, fields| email_code_forms::check(context, fields, HERE).await),
        FormRoute::new(RESEND, HERE, async |context, _| {
            email_code_forms::resend(context, HERE, CodeForm::ApiKeys).await
        }),
        FormRoute::new(ANOTHER, HERE, async |context, _| email_code_forms::another(context, HERE).await),
        FormRoute::new(SIGN_IN, HERE, async |context: RequestContext, _| {
            context.set_return_page(HERE).await?;
            Ok((Outcome::NoMessage, Page::SignIn))
        }),
        FormRoute::of_product(ASK, HERE, ask),
        FormRoute::of_product(ACTIVATE, HERE, once::activate).echo(&["key"]),
        FormRoute::of_product(SAVED, HERE, saved),
        FormRoute::of_product(OPTIONS, HERE, change_options),
        FormRoute::of_product(ROTATE, Page::RotateClient, once::rotate).echo(&["old_key", "new_key"]),
    ];
    forms.extend(disable::forms());
    forms
}

const ACTIONS: Actions = Actions {
    code: email_code_cards::Actions { send: SEND, check: CHECK, resend: RESEND, another: ANOTHER },
    sign_in: SIGN_IN,
    ask: ASK,
    activate: ACTIVATE,
    options: OPTIONS,
    rotate: Page::RotateClient.path(),
    by_secret: Page::DisableBySecret.path(),
};

pub fn clients_page() -> impl IntoView {
    page(HERE, t!("clients-title"), SCRIPTS, load)
}

async fn load(context: RequestContext) -> Answer<AnyView> {
    let state = context.state().await?;
    let note = context.message(HERE).await?;
    if state.must_enrol {
        // The account page explains that a second factor is required first.
        see_other(Page::Account);
        return Ok(().into_any());
    }
    let owner = owner(&context, &state).await?;
    let stage = match (prove(&context, owner.as_ref(), note.as_ref(), &state).await?, owner) {
        (Some(stage), _) => stage,
        (None, Some(owner)) => Stage::Own(own(&context, &owner, note.as_ref(), &state).await?),
        (None, None) => match state.address()? {
            Some(address) => Stage::HasAccount { address: address.to_string() },
            None => Stage::Ask(AddressForm::default()),
        },
    };
    let note = note.as_ref().and_then(|note| said(note, &state));
    Ok(clients(ClientsView { actions: ACTIONS, note, stage }).into_any())
}

/// Returns the address whose API keys the session manages, if there is one.
async fn owner(context: &RequestContext, state: &VisitState) -> Result<Option<MailAddress>, InternalError> {
    match context.app.clients.owner(state).await {
        Ok(owner) => Ok(Some(owner)),
        Err(clients::UseCaseError::Refused(_)) => Ok(None),
        Err(clients::UseCaseError::InternalError(error)) => Err(error),
    }
}

/// Returns the stage for verifying an address, if the session has to verify its first one or another one.
async fn prove(
    context: &RequestContext,
    owner: Option<&MailAddress>,
    note: Option<&FlashMessage>,
    state: &VisitState,
) -> Answer<Option<Stage>> {
    if state.account().is_some() {
        return Ok(None);
    }
    let is_typed = note.is_some_and(|note| note.typed("address").is_some());
    if is_typed || note.and_then(FlashMessage::done) == Some(Outcome::AnotherAddress) {
        return Ok(Some(Stage::Ask(AddressForm::new(note, state.now, &AddressWording))));
    }
    let waiting = context.portal().email_codes.pending(&context.visit, Purpose::Prove).await?;
    let waiting = waiting.filter(|waiting| owner != Some(&waiting.to));
    Ok(waiting.map(|waiting| Stage::Sent(Sent::new(&waiting, note, state.now))))
}

async fn own(
    context: &RequestContext,
    owner: &MailAddress,
    note: Option<&FlashMessage>,
    state: &VisitState,
) -> Answer<OwnView> {
    let keys = context.app.clients.list_owned(owner).await?.into_iter().map(row).collect();
    Ok(OwnView {
        now: state.now,
        address: owner.to_string(),
        is_account: state.account().is_some(),
        by_gateway: context.app.clients.check_gateway_key("").is_err(),
        keys,
        typed: note.and_then(|note| note.typed("key")).unwrap_or_default().to_owned(),
        key_field: if note.and_then(FlashMessage::done) == Some(Outcome::ApiKeySent) {
            KeyField::Expected
        } else if note
            .and_then(FlashMessage::refusal_as::<crate::clients::ClientRefusal>)
            .is_some_and(|refusal| concerns_fields(&refusal))
        {
            KeyField::Refused
        } else {
            KeyField::Optional
        },
    })
}

fn row(OwnedClient { client, usage, waiting }: OwnedClient) -> KeyRow {
    let Usage { totp, keys, failures } = usage;
    KeyRow {
        state: if client.unsaved_secrets() > 0 { KeyState::Unsaved } else { state(&client) },
        disable: format!("{}?client={}", Page::DisableClient, client.id),
        id: client.id.to_string(),
        refuses_with_401: client.options.refuses_with_401,
        key: client.key.to_string(),
        asked: client.asked_at,
        activated: client.activated.map(|activated| activated.at),
        last_used: client.last_used_at,
        apps: totp,
        keys,
        failures,
        waiting,
    }
}

/// A client that waits for activation is in no list.
fn state(client: &Client) -> KeyState {
    match client.state() {
        ClientState::Waiting | ClientState::Active => KeyState::Active,
        ClientState::Rotating => KeyState::Rotating,
        ClientState::Rotated => KeyState::Rotated,
        ClientState::Disabled(at) => KeyState::Disabled(at),
    }
}

/// Returns the message of the last form. Messages about email codes belong to the stage with their field.
fn said(note: &FlashMessage, state: &VisitState) -> Option<NoteView> {
    match note.done() {
        Some(Outcome::AddressProved) => Some(NoteView::done(message!("clients-address-verified"))),
        Some(Outcome::ApiKeySent) => Some(NoteView::done(Message::new(
            t!("clients-key-sent"),
            t!("clients-key-sent", "text", address = state.address().ok()??.masked()),
        ))),
        Some(Outcome::ApiSecretSaved) => Some(NoteView::done(message!("clients-secret-saved"))),
        Some(Outcome::ClientDisabled) => Some(NoteView::done(message!("clients-key-disabled"))),
        Some(Outcome::ClientGone) => Some(NoteView::info(message!("clients-key-gone"))),
        Some(_) => None,
        None => Some(refused(&note.refusal_as::<crate::clients::ClientRefusal>()?, Typed::Key, state.now)),
    }
}

async fn ask(context: RequestContext, _: FormFields) -> clients::Answer<(Outcome, Page)> {
    let (clients, visit) = (&context.app.clients, &context.visit);
    let owner = clients.owner(&*context.state().await?).await?;
    clients.check_gateway_key("")?;
    clients.request_key(visit.network, &owner.to_string(), Some(visit.session.handle)).await?;
    Ok((Outcome::ApiKeySent, HERE))
}

/// Sets the status of refused codes.
async fn change_options(context: RequestContext, fields: FormFields) -> clients::Answer<(Outcome, Page)> {
    let clients = &context.app.clients;
    let owner = clients.owner(&*context.state().await?).await?;
    let client = clients.find_owned(&owner, fields.text("client")).await?;
    let refuses_with_401 = fields.text("status") == "401";
    let change = move |options: &mut ClientOptions| options.refuses_with_401 = refuses_with_401;
    clients.change_options(&client.key, change).await?;
    Ok((Outcome::NoMessage, HERE))
}

async fn saved(context: RequestContext, fields: FormFields) -> clients::Answer<(Outcome, Page)> {
    let clients = &context.app.clients;
    let owner = clients.owner(&*context.state().await?).await?;
    clients.confirm_saved(&owner, fields.required("key")?, fields.required("fingerprint")?).await?;
    Ok((Outcome::ApiSecretSaved, HERE))
}
