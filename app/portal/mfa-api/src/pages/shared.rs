//! Messages and form fields shared by the API key pages.

use postern_core::model::{ApiKey, ApiKeyRecord, EmailAddress};
use postern_identity::i18n::CountdownMessage;
use postern_web::ui::path::API_REFERENCE;
use postern_web::ui::prelude::*;
use serde::{Deserialize, Serialize};

use crate::error::MfaApiRefusal;
use crate::service::MfaApi;

pub const SCRIPTS: &[&str] = &["countdown.js"];

/// The result of an action on an API key, shown as a flash message on the list of keys.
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
        Reply::flash(FlashMessage::custom(self), Page::API_KEYS)
    }
}

/// Returns the session's verified email address, which determines the API keys that the user can manage.
pub async fn current_owner(visitor: &Visitor, mfa_api: &MfaApi) -> UiResult<EmailAddress> {
    let state = visitor.state().await?;
    Ok(mfa_api.owner(&state).await?)
}

/// The credential fields that a form has. They determine the wording of the form's error messages.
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
        if *self == Self::Key { message!("api-keys-no-key-typed") } else { message!("api-keys-fields-missing") }
    }
}

pub fn refusal_note(flash: &FlashMessage, fields: CredentialFields, now: Timestamp) -> Option<NoteView> {
    let wait = |title, text, until| NoteView::wait(CountdownMessage { title, text, secs: now.secs_until(until) });
    let Some(refusal) = flash.refusal_as() else { return flash.note(now, &fields) };
    Some(match refusal {
        MfaApiRefusal::InvalidCredentials if fields == CredentialFields::Pairs => {
            NoteView::refused(message!("api-keys-wrong-pairs"))
        }
        MfaApiRefusal::InvalidCredentials => NoteView::refused(message!("api-keys-wrong-pair")),
        MfaApiRefusal::UnknownApiKey => NoteView::refused(message!("api-keys-no-such-key")),
        MfaApiRefusal::AlreadyActivated => NoteView::refused(message!("api-keys-already-activated")),
        MfaApiRefusal::SecretReplaced => NoteView::refused(message!("api-keys-secret-replaced")),
        MfaApiRefusal::GatewayRequired => NoteView::refused(message!("api-keys-not-issued-here", contact = contact())),
        MfaApiRefusal::TooManyApiKeys => NoteView::refused(message!("api-keys-too-many-keys")),
        MfaApiRefusal::RotatedElsewhere => NoteView::refused(message!("api-keys-rotated-elsewhere")),
        MfaApiRefusal::HandedOver if fields == CredentialFields::Pair => {
            NoteView::refused(message!("api-keys-only-owner-disables"))
        }
        MfaApiRefusal::HandedOver => NoteView::refused(message!("api-keys-not-new-owners")),
        MfaApiRefusal::RotationUnfinished => NoteView::refused(message!("api-keys-rotation-unfinished")),
        MfaApiRefusal::AddressHasAccount => NoteView::wait(message!("api-keys-owned-by-account")),
        MfaApiRefusal::AddressNotProved => NoteView::wait(message!("api-keys-not-verified")),
        MfaApiRefusal::TooManyRefusals { until } => {
            wait(t!("api-keys-too-many-refusals-title"), countdown!("api-keys-too-many-refusals"), until)
        }
        MfaApiRefusal::Shared(Refusal::SendTooSoon { until }) => {
            wait(t!("api-keys-sent-too-soon-title"), countdown!("api-keys-sent-too-soon"), until)
        }
        MfaApiRefusal::Shared(refusal) => describe(&refusal, now, &fields),
        // These errors come only from the JSON API and the command line, never from a form.
        MfaApiRefusal::EmailNotAllowed
        | MfaApiRefusal::NeededForRecovery { .. }
        | MfaApiRefusal::AlreadyImported
        | MfaApiRefusal::DailyLimit { .. }
        | MfaApiRefusal::MailOutage
        | MfaApiRefusal::UnknownEmail
        | MfaApiRefusal::UuidInUse
        | MfaApiRefusal::CodeWasReturned
        | MfaApiRefusal::ReturningNotAllowed
        | MfaApiRefusal::NoMailServer
        | MfaApiRefusal::UnknownCode => return None,
    })
}

/// Renders the fields for an API key, which begins as `value`, and its secret.
pub fn credential_inputs([key, secret]: [FormField; 2], [label, secret_label]: [String; 2], value: String) -> AnyView {
    view! {
        <TextField field=key label value autocomplete="off" mono=true />
        <TextField field=secret label=secret_label kind="password" autocomplete="off" mono=true />
    }
    .into_any()
}

/// Abbreviates an API key, as in `3f9a12c4…`.
pub fn abbreviate(key: &ApiKey) -> String {
    format!("{}\u{2026}", key.prefix())
}

/// Returns the name of an API key, or its first eight characters if the key has no name.
pub fn key_name(api_key: &ApiKeyRecord) -> String {
    api_key.name.clone().unwrap_or_else(|| abbreviate(&api_key.key))
}

/// Describes an action on the API key `id`, for the page that asks the user to authenticate again. Includes the key's
/// first characters, because two keys can have the same name.
pub async fn summarize(visitor: &Visitor, mfa_api: &MfaApi, action: String, id: &Text) -> UiResult<ActionSummary> {
    let owner = current_owner(visitor, mfa_api).await?;
    let api_key = mfa_api.ownership.find_owned(&owner, id.text()).await?;

    let name = api_key.name.as_deref().unwrap_or_default();
    Ok(ActionSummary::new(action)
        .detail(t!("api-keys-name"), name)
        .detail(t!("api-keys-key"), abbreviate(&api_key.key)))
}

pub fn reference_link() -> Link {
    Link { label: t!("api-keys-reference"), path: API_REFERENCE }
}

#[component]
pub fn BackToKeys() -> impl IntoView {
    view! { <ButtonLink label=t!("api-keys-back") href=Page::API_KEYS.path() kind=Kind::Quiet /> }
}
