//! Messages and form fields shared by the API key pages.

use postern_core::model::{ApiKey, Client, EmailAddress, Refusal, Timestamp};
use postern_identity::i18n::{CountdownMessage, Message};
use postern_web::ui::path::API_REFERENCE;
use postern_web::ui::prelude::*;
use serde::{Deserialize, Serialize};

use crate::error::ClientRefusal;
use crate::service::Clients;

pub const SCRIPTS: &[&str] = &["countdown.js"];

/// Flash message for the API key list.
#[derive(PartialEq, Eq, Serialize, Deserialize)]
pub enum KeyOutcome {
    Sent,
    SecretSaved,
    Disabled,
    Kept,
    NotFound,
}

impl KeyOutcome {
    pub fn reply(&self) -> Reply {
        Reply::flash(FlashMessage::custom(self), Page::CLIENTS)
    }
}

/// Like [`context`], but also returns the API key owner's verified email address.
pub async fn owner_context() -> UiResult<(RequestContext, Clients, EmailAddress)> {
    let (request, clients) = context::<Clients>()?;
    let owner = clients.owner(&*request.state().await?).await?;
    Ok((request, clients, owner))
}

/// Which credential fields a form has. Selects the wording of its error messages.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CredentialFields {
    /// An API key.
    Key,
    /// An API key and its secret.
    Pair,
    /// The old and new API keys with their secrets. Errors do not reveal which pair is wrong.
    Pairs,
}

impl Wording for CredentialFields {
    fn missing(&self) -> Message {
        if *self == Self::Key { message!("clients-no-key-typed") } else { message!("clients-fields-missing") }
    }
}

pub fn refusal_note(flash: &FlashMessage, fields: CredentialFields, now: Timestamp) -> Option<NoteView> {
    let wait = |title, text, until| NoteView::wait(CountdownMessage { title, text, secs: now.secs_until(until) });
    Some(match flash.refusal_as()? {
        ClientRefusal::InvalidCredentials if fields == CredentialFields::Pairs => {
            NoteView::refused(message!("clients-wrong-pairs"))
        }
        ClientRefusal::InvalidCredentials => NoteView::refused(message!("clients-wrong-pair")),
        ClientRefusal::UnknownApiKey => NoteView::refused(message!("clients-no-such-key")),
        ClientRefusal::AlreadyActivated => NoteView::refused(message!("clients-already-activated")),
        ClientRefusal::SecretReplaced => NoteView::refused(message!("clients-secret-replaced")),
        ClientRefusal::GatewayRequired => NoteView::refused(message!("clients-not-issued-here", contact = contact())),
        ClientRefusal::TooManyApiKeys => NoteView::refused(message!("clients-too-many-keys")),
        ClientRefusal::RotatedElsewhere => NoteView::refused(message!("clients-rotated-elsewhere")),
        ClientRefusal::HandedOver if fields == CredentialFields::Pair => {
            NoteView::refused(message!("clients-only-owner-disables"))
        }
        ClientRefusal::HandedOver => NoteView::refused(message!("clients-not-new-owners")),
        ClientRefusal::RotationUnfinished => NoteView::refused(message!("clients-rotation-unfinished")),
        ClientRefusal::AddressHasAccount => NoteView::wait(message!("clients-owned-by-account")),
        ClientRefusal::AddressNotProved => NoteView::wait(message!("clients-not-verified")),
        ClientRefusal::TooManyRefusals { until } => {
            wait(t!("clients-too-many-refusals-title"), countdown!("clients-too-many-refusals"), until)
        }
        ClientRefusal::Shared(Refusal::SendTooSoon { until }) => {
            wait(t!("clients-sent-too-soon-title"), countdown!("clients-sent-too-soon"), until)
        }
        ClientRefusal::Shared(refusal) => describe(&refusal, now, &fields),
        // Only JSON routes have these.
        ClientRefusal::EmailNotAllowed
        | ClientRefusal::DailyLimit { .. }
        | ClientRefusal::MailOutage
        | ClientRefusal::UnknownCode => return None,
    })
}

pub fn has_invalid_fields(flash: &FlashMessage) -> bool {
    use ClientRefusal::{AlreadyActivated, InvalidCredentials, Shared, UnknownApiKey};
    matches!(flash.refusal_as(), Some(InvalidCredentials | UnknownApiKey | AlreadyActivated | Shared(Refusal::Missing)))
}

/// Renders the fields for an API key and its secret. The secret is never echoed.
pub fn credential_inputs(
    [key, secret]: [&'static str; 2],
    [label, secret_label]: [String; 2],
    flash: &FlashMessage,
) -> AnyView {
    let refused = has_invalid_fields(flash);
    view! {
        <TextField label name=key value=flash.echoed(key).unwrap_or_default() autocomplete="off" refused mono=true />
        <TextField label=secret_label name=secret kind="password" autocomplete="off" refused mono=true />
    }
    .into_any()
}

/// Abbreviates an API key, as in `3f9a12c4…`.
pub fn abbreviate(key: &ApiKey) -> String {
    format!("{}\u{2026}", key.prefix())
}

/// Returns the name of a key. One that was sent by email has none, and goes by its first characters.
pub fn key_name(client: &Client) -> String {
    client.name.clone().unwrap_or_else(|| abbreviate(&client.key))
}

/// Summarises an action on the owner's API key with this `id`. Names need not be unique, so it shows the key too.
pub async fn summarize(action: String, id: &Input) -> UiResult<ActionSummary> {
    let (_, clients, owner) = owner_context().await?;
    let client = clients.ownership.find_owned(&owner, id.text()).await?;

    let name = client.name.as_deref().unwrap_or_default();
    Ok(ActionSummary::new(action).detail(t!("clients-name"), name).detail(t!("clients-key"), abbreviate(&client.key)))
}

pub fn reference_link() -> Link {
    Link { label: t!("clients-reference"), path: API_REFERENCE }
}

#[component]
pub fn BackToKeys() -> impl IntoView {
    view! { <ButtonLink label=t!("clients-back") href=Page::CLIENTS.path() kind=Kind::Quiet /> }
}
