//! The parts that the pages of authenticator apps and counter tokens share: loading the page, and common forms.

use leptos::prelude::AnyView;

use super::service::only;
use super::view::Actions;
use crate::factors::recovery::after_setup;
use crate::holders::{Passed, VisitState};
use crate::i18n::Message;
use crate::pages::confirmations::to_removal;
use crate::pages::document::{beside, next_step};
use crate::pages::parts::{Link, NoteView};
use crate::web::answer::AnswerState;
use crate::web::context::RequestContext;
use crate::web::flash::{FlashMessage, Outcome};
use crate::web::form::{FormResponse, FormRoute};
use crate::web::path::Page;
use crate::web::refusals::{Wording, describe};
use postern_core::engine::Answer;
use postern_core::model::{FactorKind, NextTry, Refusal, Timestamp};

/// The state of the page besides the factor itself.
pub struct PageState {
    /// The message of the last form.
    pub flash: Option<FlashMessage>,
    /// When the next attempt is allowed.
    pub next: NextTry,
    pub now: Timestamp,
    /// Whether the session belongs to an account.
    pub is_account: bool,
    /// The link to the next step.
    pub next_step: Option<Link>,
}

impl PageState {
    /// Returns the text that was entered in a field of a refused form.
    pub fn typed(&self, field: &str) -> Option<&str> {
        self.flash.as_ref()?.typed(field)
    }

    /// Returns the value of a field: the text that was entered before a refusal, or the default.
    pub fn typed_or(&self, field: &str, default: impl ToString) -> String {
        self.typed(field).map_or_else(|| default.to_string(), str::to_owned)
    }

    pub fn refusal(&self) -> Option<&Refusal> {
        self.flash.as_ref()?.refusal()
    }

    /// Returns the state of the forms for codes.
    pub fn answer(&self, wording: &dyn Wording) -> AnswerState {
        AnswerState::new(self.refusal(), self.next, self.now, wording)
    }

    /// Returns the note of a page without a code field: the refusal or the outcome of the last form.
    pub fn note(&self, wording: &dyn Wording, outcomes: fn(Outcome) -> Option<Message>) -> Option<NoteView> {
        let refused = self.refusal().map(|refusal| describe(refusal, self.now, wording));
        refused.or_else(|| self.outcome(outcomes))
    }

    /// Returns the note for the outcome of the last form, if it was successful.
    pub fn outcome(&self, outcomes: fn(Outcome) -> Option<Message>) -> Option<NoteView> {
        self.flash.as_ref()?.done().and_then(outcomes).map(NoteView::done)
    }
}

/// Loads the page `here` of a kind of factor. `content` renders the factor.
pub async fn load(
    context: RequestContext,
    here: Page,
    kind: FactorKind,
    content: impl FnOnce(&RequestContext, &VisitState, &PageState) -> Answer<AnyView>,
) -> Answer<AnyView> {
    let flash = context.message(here).await?;
    let (state, next) = (context.state().await?, context.portal().holders.next_attempt(&context.visit, &kind).await?);
    let done = flash.as_ref().and_then(FlashMessage::done);
    let (is_account, next_step) = (state.account().is_some(), next_step(&context, &state, here));
    let page = PageState { flash, next, now: state.now, is_account, next_step };
    let content = content(&context, &state, &page)?;
    beside(&context, &state, here, done, content)
}

/// Returns the forms that cancel an enrolment, rename a factor and remove it.
pub fn forms(actions: Actions, here: Page, kind: &FactorKind) -> Vec<FormRoute> {
    let kinds = [kind.clone(), kind.clone(), kind.clone()];
    let [dropped, renamed, removed] = kinds;
    vec![
        FormRoute::new(actions.start_over, here, move |context: RequestContext, _| {
            let kind = dropped.clone();
            async move {
                context.portal().holders.abandon_enrolment(&context.visit, &kind).await?;
                Ok((Outcome::NoMessage, here))
            }
        }),
        FormRoute::new(actions.rename, here, move |context: RequestContext, fields| {
            let kind = renamed.clone();
            async move {
                let factor = only(&*context.state().await?, &kind)?;
                context.portal().holders.rename_factor(&context.visit, factor, fields.text("name")).await?;
                Ok((Outcome::Renamed, here))
            }
        })
        .echo(&["name"]),
        FormRoute::new(actions.remove, here, move |context, _| remove(context, here, removed.clone())),
    ]
}

/// Removes the factor of a visitor. For an account, leads to the page that asks for confirmation.
async fn remove(context: RequestContext, here: Page, kind: FactorKind) -> Answer<(Outcome, Page)> {
    let factor = only(&*context.state().await?, &kind)?;
    if context.visit.is_signed_in() {
        return to_removal(&context, factor).await;
    }
    context.portal().holders.remove_factor(&context.visit, factor).await?;
    Ok((Outcome::Removed, here))
}

/// Returns the response to a correct code: the same page, or that of [`after_setup`] if the code added the factor to an
/// account.
pub async fn after_code(context: &RequestContext, here: Page, passed: Passed, again: Outcome) -> Answer<FormResponse> {
    match (passed.confirmed_now, context.visit.is_signed_in()) {
        (true, true) => after_setup(context, passed.factor).await,
        (true, false) => Ok((Outcome::FactorConfirmed, here).into()),
        (false, _) => Ok((again, here).into()),
    }
}
