//! `/email-code`.

use leptos::prelude::*;

use super::document::{beside, next_step, page};
use super::email_code_forms;
use super::views::email_code::{Actions, EmailCodeView, SCRIPTS, Stage, email_code};
use super::views::email_code_cards::{AddressForm, Sent};
use crate::email::CodeForm;
use crate::factors::email::EmailCode;
use crate::holders::VisitState;
use crate::pages::views::email_code_cards::AddressWording;
use crate::web::context::RequestContext;
use crate::web::flash::{FlashMessage, Outcome};
use crate::web::form::FormRoute;
use crate::web::path::Page;
use postern_core::engine::Answer;
use postern_core::factor::email_code::{KIND, Purpose};
use postern_core::model::Refusal;

const HERE: Page = Page::EmailCode;

const SEND: &str = "/forms/email-code/send";
const CHECK: &str = "/forms/email-code/check";
const RESEND: &str = "/forms/email-code/resend";
const ANOTHER: &str = "/forms/email-code/another";

pub fn forms() -> Vec<FormRoute> {
    vec![
        FormRoute::new(SEND, HERE, async |context, fields| {
            email_code_forms::send(context, fields, HERE, CodeForm::ConfirmAddress).await
        })
        .echo(&["address"]),
        FormRoute::new(CHECK, HERE, async |context, fields| email_code_forms::check(context, fields, HERE).await),
        FormRoute::new(RESEND, HERE, async |context, _| {
            email_code_forms::resend(context, HERE, CodeForm::ConfirmAddress).await
        }),
        FormRoute::new(ANOTHER, HERE, async |context, _| email_code_forms::another(context, HERE).await),
    ]
}

pub fn email_code_page() -> impl IntoView {
    page(HERE, t!("email-code-title"), SCRIPTS, load)
}

async fn load(context: RequestContext) -> Answer<AnyView> {
    let portal = context.portal();
    let note = context.message(HERE).await?;
    let state = context.state().await?;
    let waiting = portal.email_codes.pending(&context.visit, Purpose::Prove).await?;
    let stage = stage(&state, waiting, note.as_ref())?;
    let actions = Actions { send: SEND, check: CHECK, resend: RESEND, another: ANOTHER };
    let next = next_step(&context, &state, HERE);
    let done = note.as_ref().and_then(FlashMessage::done);
    beside(&context, &state, HERE, done, email_code(EmailCodeView { next, actions, stage }))
}

fn stage(state: &VisitState, waiting: Option<EmailCode>, note: Option<&FlashMessage>) -> Answer<Stage> {
    let refusal = note.and_then(FlashMessage::refusal);
    let typed = note.and_then(|note| note.typed("address"));
    let done = note.and_then(FlashMessage::done);
    let asks = done == Some(Outcome::AnotherAddress) || typed.is_some();
    let proved = state.address()?.zip(state.only(&KIND).and_then(|factor| factor.last_used_at));
    Ok(match (waiting, proved) {
        (Some(waiting), _) if !asks => Stage::Sent(Sent::new(&waiting, note, state.now)),
        (None, Some((address, at))) if !asks && is_about_no_address(refusal) => Stage::Proved {
            address: address.to_string(),
            at,
            just_now: done == Some(Outcome::AddressProved),
            stale: refusal.is_some(),
        },
        _ => Stage::Ask(AddressForm::new(note, state.now, &AddressWording)),
    })
}

/// Returns whether the refusal needs no new address: there is none, or another tab has already used the code.
const fn is_about_no_address(refusal: Option<&Refusal>) -> bool {
    matches!(refusal, None | Some(Refusal::NoCodeAsked))
}
