//! `/step-up`: asks for a factor again before an account changes, then offers to complete the interrupted action.

use leptos::prelude::*;

use super::challenge::{ChallengePage, Paths, WITH, answer_path, challenge, read_answer};
use super::document::page;
use super::views::challenge::ChallengeView;
use super::views::step_up::{SCRIPTS, Stage, StepUpView, step_up};
use super::{account, app_password, confirmations, recovery};
use crate::email::CodeForm;
use crate::holders::VisitState;
use crate::pages::views::step_up::PendingAction;
use crate::web::context::{RequestContext, query};
use crate::web::factor::FactorCatalog;
use crate::web::flash::{FlashContent, FlashMessage, Outcome};
use crate::web::form::{FormFields, FormRoute};
use crate::web::path::{EXPORT_ACCOUNT, KEEP_RECOVERY_CODES, NEW_RECOVERY_CODES, Page};
use crate::web::reply::{INTENT, Intent, RefusedForm, resume_after_step_up};
use postern_core::engine::{Answer, UseCaseError};
use postern_core::factor::email_code::{self, Purpose};
use postern_core::factor::security_key;
use postern_core::model::{FactorKind, Refusal};

const HERE: Page = Page::StepUp;

const SEND: &str = "/forms/step-up/send";
const CHECK: &str = "/forms/step-up/check";
const RESEND: &str = "/forms/step-up/resend";
/// The path below which each kind of factor has a form.
const ANSWER: &str = "/forms/step-up";

pub fn forms(factors: &FactorCatalog) -> Vec<FormRoute> {
    let second = factors.iter().map(|factor| {
        let kind = factor.kind();
        let path = answer_path(ANSWER, &kind);
        FormRoute::new(path, HERE, move |context, fields| answer(context, fields, kind.clone()))
    });
    let mut forms = vec![
        FormRoute::new(SEND, HERE, send),
        FormRoute::new(CHECK, HERE, check),
        FormRoute::new(RESEND, HERE, resend),
    ];
    forms.extend(second);
    forms
}

pub fn step_up_page() -> impl IntoView {
    page(HERE, t!("step-up-title"), SCRIPTS, load)
}

async fn load(context: RequestContext) -> Answer<AnyView> {
    let (portal, visit) = (context.portal(), &context.visit);
    let intent: Option<Intent> = portal.notes.get(visit, INTENT).await?;
    let state = context.state().await?;
    if state.account().is_none() {
        return Err(Refusal::NoSession.into());
    }
    let action = intent.as_ref().map_or(PendingAction::Change, |intent| pending_action(&intent.form, &state));
    let back = intent.as_ref().map(|intent| intent.form.page).filter(|page| *page != Page::Gate);
    let back = back.unwrap_or(Page::Account).path();
    let kinds = intent.as_ref().map(|intent| intent.with.clone()).unwrap_or_default();
    let has_unapproved_key = state.enrolled().any(|factor| factor.provenance.needs_approval);
    let needs_approved_key = has_unapproved_key && kinds == [security_key::KIND];
    let stage = match intent {
        Some(Intent { form, is_confirmed: true, .. }) if portal.holders.check_may_manage(visit, &state).is_ok() => {
            Stage::Confirmed(form)
        }
        _ => Stage::Ask(Box::new(ask(&context, &state, &kinds).await?)),
    };
    Ok(step_up(StepUpView { action, stage, needs_approved_key, back }).into_any())
}

/// Asks for a factor of one of `kinds`, or for any if that is empty.
async fn ask(context: &RequestContext, state: &VisitState, kinds: &[FactorKind]) -> Answer<ChallengeView> {
    let (portal, visit) = (context.portal(), &context.visit);
    let note = context.message(HERE).await?;
    let mut choices = portal.sign_in.step_up_choices(state).await?;
    choices.retain(|choice| kinds.is_empty() || kinds.contains(&choice.kind));
    let mail = match state.address()?.filter(|_| !state.has_second_factor()) {
        Some(address) => Some((address, portal.email_codes.pending(visit, Purpose::Prove).await?)),
        None => None,
    };
    let paths = Paths {
        answer: ANSWER,
        key_options: "/api/v1/security-keys/authentication",
        mail_send: SEND,
        mail_check: CHECK,
        mail_resend: RESEND,
    };
    let with = query(WITH);
    Ok(challenge(
        context,
        ChallengePage {
            here: HERE,
            paths,
            choices,
            with,
            flash: note.as_ref(),
            mail,
            trust_days: None,
            now: state.now,
        },
    ))
}

/// Returns the action that an interrupted form was about to perform.
fn pending_action(form: &RefusedForm, state: &VisitState) -> PendingAction {
    let typed = |field| form.typed(field).map(str::to_owned);
    let factor =
        || state.enrolled().chain(state.suspended()).find(|record| Some(record.id.to_string()) == typed("factor"));
    match (form.page, form.path.as_str()) {
        (_, confirmations::REMOVE) => PendingAction::RemoveFactor { name: factor().map(|record| record.name.clone()) },
        (_, confirmations::END_OTHERS) => PendingAction::EndOtherSessions,
        (Page::Gate, _) => PendingAction::OpenApplication { host: typed("host").unwrap_or_default() },
        (Page::ChangeAddress, _) => PendingAction::ChangeAddress { to: typed("address") },
        (Page::DeleteAccount, _) => PendingAction::DeleteAccount,
        (Page::DisableClient, _) => PendingAction::DisableKey,
        (Page::NewAppPassword, _) => PendingAction::CreateAppPassword { name: typed("name") },
        (_, app_password::REMOVE) => PendingAction::RemoveAppPassword,
        (_, NEW_RECOVERY_CODES | KEEP_RECOVERY_CODES) => PendingAction::RecoveryCodes,
        (_, EXPORT_ACCOUNT) => PendingAction::Export,
        (_, account::END_SESSION) => PendingAction::EndSession,
        (_, recovery::KEEP_FACTOR) => PendingAction::KeepFactor,
        (_, recovery::APPROVE_KEY) => PendingAction::ApproveKey,
        (_, recovery::RELEASE_ADDRESS) => PendingAction::ReleaseAddress,
        (_, path) if path.ends_with("/rename") => PendingAction::RenameFactor { name: typed("name") },
        _ => PendingAction::AddFactor,
    }
}

/// Shows the result of a form on this page, without changing the stored form that was interrupted.
async fn stay(context: RequestContext, kind: FactorKind, outcome: Answer<(Outcome, Page)>) -> Answer<(Outcome, Page)> {
    let said = match outcome {
        Ok((done @ Outcome::CodeSentAnew, _)) => FlashContent::Done(done),
        Err(UseCaseError::Refused(refusal)) => FlashContent::Refused(refusal.into()),
        other => return other,
    };
    context.leave_message(HERE, &FlashMessage::new(said, vec![(WITH.into(), kind.to_string())])).await?;
    Ok((Outcome::NoMessage, HERE))
}

async fn answer(context: RequestContext, fields: FormFields, kind: FactorKind) -> Answer<(Outcome, Page)> {
    let passed = async {
        let answer = read_answer(&kind, &fields)?;
        context.portal().sign_in.step_up(&context.visit, &answer).await?;
        Ok((Outcome::NoMessage, resume_after_step_up(&context).await))
    };
    let passed = passed.await;
    stay(context, kind, passed).await
}

async fn send(context: RequestContext, _: FormFields) -> Answer<(Outcome, Page)> {
    let sent = async {
        let address = context.state().await?.address()?.ok_or(Refusal::NoSession)?;
        context.portal().email_codes.send(&context.visit, CodeForm::StepUp, &address.to_string()).await?;
        Ok((Outcome::NoMessage, HERE))
    };
    let sent = sent.await;
    stay(context, email_code::KIND, sent).await
}

async fn resend(context: RequestContext, _: FormFields) -> Answer<(Outcome, Page)> {
    let sent = context.portal().email_codes.resend(&context.visit, CodeForm::StepUp).await;
    stay(context, email_code::KIND, sent.map(|_| (Outcome::CodeSentAnew, HERE))).await
}

async fn check(context: RequestContext, fields: FormFields) -> Answer<(Outcome, Page)> {
    let passed = async {
        context.portal().email_codes.verify(&context.visit, &fields.code("code")?).await?;
        Ok((Outcome::NoMessage, resume_after_step_up(&context).await))
    };
    let passed = passed.await;
    stay(context, email_code::KIND, passed).await
}
