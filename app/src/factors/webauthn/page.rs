//! `/security-keys`: registers keys, verifies them, renames and removes them.

use leptos::prelude::*;

use super::messages::{self, KeyWording, verified_message};
use super::use_cases::Key;
use super::view::{Actions, BadName, KeyView, SCRIPTS, SecurityKeysView, security_keys};
use crate::factors::recovery::after_setup;
use crate::holders::checked_name;
use crate::i18n::Message;
use crate::pages::document::{self, beside, next_step};
use crate::pages::parts::NoteView;
use crate::ui::{Input, Reply, UiResult, request};
use crate::web::answer::AnswerState;
use crate::web::context::RequestContext;
use crate::web::flash::{FlashMessage, Outcome};
use crate::web::form::{FormFields, FormRoute};
use crate::web::path::Page;
use postern_core::engine::Answer;
use postern_core::factor::security_key::{AssertionAnswer, KIND, RegistrationAnswer};
use postern_core::model::{FactorId, NextTry, Refusal, Timestamp};
use postern_core::rules::limits;

pub const HERE: Page = Page::SecurityKeys;

const ACTIONS: Actions = Actions {
    register: "/forms/security-keys/register",
    authenticate: "/forms/security-keys/authenticate",
    rename: "/forms/security-keys/rename",
    remove: "/forms/security-keys/remove",
    registration_options: "/api/v1/security-keys/registration",
    authentication_options: "/api/v1/security-keys/authentication",
    overview: Page::Walkthrough.path(),
};

pub fn forms() -> Vec<FormRoute> {
    vec![
        FormRoute::new(ACTIONS.authenticate, HERE, authenticate),
        FormRoute::new(ACTIONS.rename, HERE, rename).echo(&["key", "name"]),
        FormRoute::new(ACTIONS.remove, HERE, remove),
    ]
}

pub fn view() -> impl IntoView {
    document::page(HERE, t!("webauthn-label-name"), SCRIPTS, load)
}

async fn load(context: RequestContext) -> Answer<AnyView> {
    let portal = context.portal();
    let flash = context.message(HERE).await?;
    let state = context.state().await?;
    let keys = portal.security_keys.list(&state)?;
    let next = portal.holders.next_attempt(&context.visit, &KIND).await?;
    let view = SecurityKeysView {
        actions: Actions { overview: context.app.walkthrough().path(), ..ACTIONS },
        next: next_step(&context, &state, HERE),
        origin: context.app.origin.clone(),
        room_for_more: keys.len() < limits::max_keys(context.visit.is_signed_in()),
        note: note(flash.as_ref(), &keys, next, state.now),
        bad_name: flash.as_ref().and_then(bad_name),
        keys: keys.into_iter().map(key_view).collect(),
        passkeys: portal.security_keys.passkey_details(&state)?,
    };
    let done = flash.as_ref().and_then(FlashMessage::done);
    beside(&context, &state, HERE, done, security_keys(view))
}

fn key_view(key: Key) -> KeyView {
    let Key { record, state } = key;
    KeyView {
        id: record.id.to_string(),
        name: record.name,
        transports: state.transports,
        added: record.added_at,
        last_used: record.last_used_at,
        verified: state.verified,
        is_passkey: state.discoverable,
    }
}

/// Returns the refused name, if there is one.
fn bad_name(flash: &FlashMessage) -> Option<BadName> {
    if !matches!(flash.refusal(), Some(Refusal::BadSetting(_))) {
        return None;
    }
    Some(BadName { key: flash.typed("key").map(str::to_owned), typed: flash.typed("name")?.to_owned() })
}

/// Returns the note for the result of the last form or, without one, for a throttled factor.
fn note(flash: Option<&FlashMessage>, keys: &[Key], next: NextTry, now: Timestamp) -> Option<NoteView> {
    let done = match flash.and_then(FlashMessage::done) {
        Some(Outcome::KeyAdded) => {
            let newest = keys.iter().max_by_key(|key| key.record.added_at);
            newest.map(|key| {
                Message::new(t!("webauthn-registered", key = &key.record.name), t!("webauthn-registered", "text"))
            })
        }
        Some(Outcome::KeyPassed) => {
            let last = keys.iter().max_by_key(|key| key.record.last_used_at);
            last.map(|key| verified_message(&key.record.name, key.state.verified))
        }
        Some(outcome) => messages::outcome(outcome),
        None => None,
    };
    let name_of = |id: FactorId| {
        let key = keys.iter().find(|key| key.record.id == id);
        key.map_or_else(|| t!("webauthn-this-key"), |key| key.record.name.clone())
    };
    let answer = AnswerState::new(flash.and_then(FlashMessage::refusal), next, now, &KeyWording::on_page(name_of));
    done.map(NoteView::done).or(answer.note)
}

fn key_id(fields: &FormFields) -> Result<FactorId, Refusal> {
    fields.text("key").parse().map_err(|_| Refusal::NotEnrolled)
}

#[server(prefix = "/forms", endpoint = "security-keys/register")]
pub(super) async fn register(name: Input, answer: Input) -> UiResult {
    let context = request()?;
    let name = checked_name(name.text())?;
    // Checked before a missing answer is refused: the script sends no answer if a factor has to be passed first.
    context.portal().holders.check_may_add(&context.visit, &*context.state().await?)?;
    let answer = RegistrationAnswer::read(answer.required()?.trim()).map_err(Refusal::BadRegistration)?;
    let key = context.portal().security_keys.finish_registration(&context.visit, &answer, Some(&name)).await?;
    if context.visit.is_signed_in() {
        return after_setup(&context, &context.portal().holders, key.id).await;
    }
    Ok(Reply::done(Outcome::KeyAdded, HERE))
}

async fn authenticate(context: RequestContext, fields: FormFields) -> Answer<(Outcome, Page)> {
    let answer = AssertionAnswer::read(fields.required("answer")?.trim()).map_err(Refusal::BadAssertion)?;
    context.portal().security_keys.finish_authentication(&context.visit, &answer).await?;
    Ok((Outcome::KeyPassed, HERE))
}

async fn rename(context: RequestContext, fields: FormFields) -> Answer<(Outcome, Page)> {
    context.portal().security_keys.rename(&context.visit, key_id(&fields)?, fields.text("name")).await?;
    Ok((Outcome::Renamed, HERE))
}

async fn remove(context: RequestContext, fields: FormFields) -> Answer<(Outcome, Page)> {
    let key = key_id(&fields)?;
    if context.visit.is_signed_in() {
        context
            .leave_message(
                Page::RemoveFactor,
                &crate::ui::flash::FlashMessage::default().with("factor", key.to_string()),
            )
            .await?;
        return Ok((Outcome::NoMessage, Page::RemoveFactor));
    }
    context.portal().security_keys.remove(&context.visit, key).await?;
    Ok((Outcome::Removed, HERE))
}
