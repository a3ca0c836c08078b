//! Disabling an API key: by its owner, or by its secret.

use leptos::prelude::*;

use super::keys::abbreviate;
use crate::i18n::SLOT;
use crate::pages::parts::{
    ButtonLink, Card, Heading, Kind, Note, NoteView, OneButton, Plain, PostForm, Submit, TextField, embed,
};
use crate::pages::views::email_code_cards::{Sent, SentActions, SentCard};

#[derive(Clone, Debug)]
pub struct DisableView {
    /// Sent in the field `client`.
    pub id: String,
    pub key: String,
    pub note: Option<NoteView>,
    pub stage: Stage,
    /// The page of the rotation.
    pub rotate: &'static str,
    pub back: &'static str,
}

#[derive(Clone, Debug)]
pub enum Stage {
    /// `action` takes the field `client`.
    Confirm {
        action: &'static str,
    },
    /// The address has to be verified again first. `send` takes the field `client`.
    Prove {
        address: String,
        send: &'static str,
    },
    Sent {
        sent: Sent,
        actions: SentActions,
    },
}

pub fn disable(page: DisableView) -> impl IntoView {
    let DisableView { id, key, note, stage, rotate, back } = page;
    let link = view! { <a href=rotate>{t!("clients-disable-instead", "link")}</a> };
    let hidden = vec![("client", id)];
    let content = match stage {
        Stage::Confirm { action } => view! {
            <Heading title=t!("clients-disable-heading", key = abbreviate(&key)) />
            {note.map(|note| view! { <Note note=note /> })}
            <Card>
                <p>{t!("clients-disable-what")}</p>
                <p class="quiet">{embed(&t!("clients-disable-instead", link = SLOT), link)}</p>
                <p class="key one-piece"><code>{key}</code></p>
                <div class="actions">
                    <OneButton once=true action=action label=t!("clients-disable-now") kind=Kind::Danger hidden=hidden />
                    <ButtonLink label=t!("clients-back") href=back kind=Kind::Quiet />
                </div>
            </Card>
        }
        .into_any(),
        Stage::Prove { address, send } => view! {
            <Heading title=t!("clients-again-heading") lede=t!("clients-again-intro", address = &address) />
            {note.map(|note| view! { <Note note=note /> })}
            <div class="actions">
                <OneButton once=true action=send label=t!("clients-send") hidden=hidden />
                <ButtonLink label=t!("clients-back") href=back kind=Kind::Quiet />
            </div>
        }
        .into_any(),
        Stage::Sent { sent, actions } => {
            let note = sent.note.clone().or(note);
            view! {
                <Heading title=t!("email-code-sent-heading") lede=t!("email-code-sent-to", address = &sent.address) />
                {note.map(|note| view! { <Note note=note /> })}
                <SentCard sent=sent actions=actions />
                <p class="way-out"><a href=back>{t!("clients-back")}</a></p>
            }
            .into_any()
        }
    };
    view! { <Plain class="clients act">{content}</Plain> }
}

#[derive(Clone, Debug)]
pub struct BySecretView {
    /// Fields: `key` and `secret`.
    pub action: &'static str,
    /// The API key that was typed. An API secret is never shown again.
    pub key: String,
    /// Whether the fields were refused.
    pub refused: bool,
    pub note: Option<NoteView>,
    pub back: &'static str,
}

pub fn by_secret(page: BySecretView) -> impl IntoView {
    let BySecretView { action, key, refused, note, back } = page;
    view! {
        <Plain class="clients act">
            <Heading title=t!("clients-by-secret-heading") lede=t!("clients-by-secret-intro") />
            {note.map(|note| view! { <Note note=note /> })}
            <Card>
                <p>{t!("clients-disable-what")}</p>
                <PostForm once=true action=action class="stack">
                    {pair(("key", "secret"), (t!("clients-key"), t!("clients-secret")), key, refused)}
                    <div class="actions">
                        <Submit label=t!("clients-disable-now") kind=Kind::Danger />
                        <ButtonLink label=t!("clients-back") href=back kind=Kind::Quiet />
                    </div>
                </PostForm>
            </Card>
        </Plain>
    }
}

/// Renders the fields for a key and its secret. The parameters are their names, then their labels.
pub(super) fn pair(
    (key_name, secret_name): (&'static str, &'static str),
    (key_label, secret_label): (String, String),
    key: String,
    refused: bool,
) -> AnyView {
    view! {
        <TextField label=key_label name=key_name value=key autocomplete="off" refused=refused mono=true />
        <TextField
            label=secret_label
            name=secret_name
            kind="password"
            autocomplete="off"
            hint=t!("clients-secret-hint")
            refused=refused
            mono=true
        />
    }
    .into_any()
}
