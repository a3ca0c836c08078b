//! `/clients`: verifying an address, requesting and activating API keys, and the list of them.

mod disable;
mod keys;
mod note;
mod rotate;
mod secret;

use leptos::prelude::*;

use super::email_code_cards::{self, AddressForm, AskCard, Sent, SentCard};
use crate::pages::parts::{
    ButtonLink, Card, Heading, Kind, Note, NoteView, OneButton, Plain, PostForm, Submit, TextField,
};
use postern_core::model::Timestamp;

pub use disable::{BySecretView, DisableView, Stage as DisableStage, by_secret, disable};
pub use keys::{KeyRow, KeyState};
pub use note::{Typed, concerns_fields, refused};
pub use rotate::{RotateView, RotatedView, rotate, rotated};
pub use secret::{SCRIPTS as SECRET_SCRIPTS, SecretView, secret};

/// The scripts of `public/` that these pages load.
pub const SCRIPTS: &[&str] = &["local-time.js", "countdown.js", "submit-code.js"];

/// The targets of forms and links.
#[derive(Clone, Copy, Debug)]
pub struct Actions {
    pub code: email_code_cards::Actions,
    /// Signs in and returns to this page.
    pub sign_in: &'static str,
    pub ask: &'static str,
    /// Field: `key`. The response is the page of the secret.
    pub activate: &'static str,
    pub options: &'static str,
    pub rotate: &'static str,
    pub by_secret: &'static str,
}

#[derive(Clone, Debug)]
pub struct ClientsView {
    pub actions: Actions,
    pub note: Option<NoteView>,
    pub stage: Stage,
}

#[derive(Clone, Debug)]
pub enum Stage {
    /// No address is verified.
    Ask(AddressForm),
    Sent(Sent),
    /// The verified address has an account, and this is not a session of it.
    HasAccount {
        address: String,
    },
    Own(OwnView),
}

#[derive(Clone, Debug)]
pub struct OwnView {
    pub now: Timestamp,
    pub address: String,
    /// The address of an account is changed on another page.
    pub is_account: bool,
    /// API keys are requested through a gateway.
    pub by_gateway: bool,
    /// Oldest first.
    pub keys: Vec<KeyRow>,
    /// The API key that was typed.
    pub typed: String,
    pub key_field: KeyField,
}

/// The field for a new API key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum KeyField {
    Optional,
    /// The next step is to enter the key that was sent.
    Expected,
    Refused,
}

pub fn clients(page: ClientsView) -> impl IntoView {
    let ClientsView { actions, note, stage } = page;
    let content = match stage {
        Stage::Ask(form) => ask(form, note, actions),
        Stage::Sent(sent) => sent_code(sent, note, actions),
        Stage::HasAccount { address } => has_account(&address, note, actions),
        Stage::Own(view) => own(view, note, actions),
    };
    view! {
        <Plain class="clients">
            {content}
            {with_secret(actions)}
        </Plain>
    }
}

/// Renders the message of the stage or, if it has none, that of the last form.
fn first_note(stage: Option<NoteView>, note: Option<NoteView>) -> Option<AnyView> {
    stage.or(note).map(|note| view! { <Note note=note /> }.into_any())
}

fn ask(form: AddressForm, note: Option<NoteView>, actions: Actions) -> AnyView {
    view! {
        <Heading title=t!("clients-title") lede=t!("clients-verify-first") />
        {first_note(form.note.clone(), note)}
        <AskCard send=actions.code.send form=form hint=t!("clients-address-hint") />
    }
    .into_any()
}

fn sent_code(sent: Sent, note: Option<NoteView>, actions: Actions) -> AnyView {
    view! {
        <Heading title=t!("email-code-sent-heading") lede=t!("email-code-sent-to", address = &sent.address) />
        {first_note(sent.note.clone(), note)}
        <SentCard sent=sent actions=actions.code />
    }
    .into_any()
}

fn has_account(address: &str, note: Option<NoteView>, actions: Actions) -> AnyView {
    view! {
        <Heading title=t!("clients-has-account-heading") lede=t!("clients-has-account", address = address) />
        {first_note(None, note)}
        <div class="actions">
            <OneButton action=actions.sign_in label=t!("clients-sign-in") />
            <OneButton action=actions.code.another label=t!("clients-another") kind=Kind::Quiet />
        </div>
    }
    .into_any()
}

fn own(view: OwnView, note: Option<NoteView>, actions: Actions) -> AnyView {
    let OwnView { now, address, is_account, by_gateway, keys, typed, key_field } = view;
    // The most likely next step has the filled button; with keys in the list there is none.
    let (next_is_key, refused) = (key_field != KeyField::Optional, key_field == KeyField::Refused);
    let (ask, activate) = match (next_is_key, keys.is_empty()) {
        (true, _) => (Kind::Outlined, Kind::Filled),
        (false, true) => (Kind::Filled, Kind::Outlined),
        (false, false) => (Kind::Outlined, Kind::Outlined),
    };
    let another = (!is_account).then(|| {
        view! { <OneButton action=actions.code.another label=t!("clients-another") kind=Kind::Quiet /> }
    });
    view! {
        <Heading title=t!("clients-title") lede=t!("clients-intro", address = &address) />
        {first_note(None, note)}
        <section class="section" aria-labelledby="keys-title">
            <h2 id="keys-title">{t!("clients-keys")}</h2>
            {keys::keys(keys, [actions.activate, actions.options], now)}
        </section>
        <Card>
            <div class="key-step">
                <h2>{t!("clients-ask")}</h2>
                <p class="quiet">{if by_gateway { t!("clients-ask-elsewhere") } else { t!("clients-ask-text") }}</p>
                <div class="actions">
                    {(!by_gateway).then(|| view! { <OneButton once=true action=actions.ask label=t!("clients-ask-now") kind=ask /> })}
                    {another}
                </div>
            </div>
            <div class="aside key-step">
                <h2>{t!("clients-activate")}</h2>
                <p class="quiet">{t!("clients-activate-text")}</p>
                <PostForm once=true action=actions.activate>
                    <TextField
                        label=t!("clients-key-from-email")
                        name="key"
                        value=typed
                        autocomplete="off"
                        hint=t!("clients-key-hint")
                        refused=refused
                        autofocus=next_is_key
                        mono=true
                    >
                        <Submit label=t!("clients-activate-now") kind=activate />
                    </TextField>
                </PostForm>
            </div>
        </Card>
    }
    .into_any()
}

/// Links to the forms that need no address.
fn with_secret(actions: Actions) -> AnyView {
    view! {
        <section class="section" aria-labelledby="by-secret-title">
            <div class="section-head">
                <h2 id="by-secret-title">{t!("clients-by-secret")}</h2>
                <p class="quiet">{t!("clients-by-secret-text")}</p>
            </div>
            <div class="actions">
                <ButtonLink label=t!("clients-rotate") href=actions.rotate kind=Kind::Outlined />
                <ButtonLink label=t!("clients-disable-by-secret") href=actions.by_secret kind=Kind::Danger />
            </div>
        </section>
    }
    .into_any()
}
