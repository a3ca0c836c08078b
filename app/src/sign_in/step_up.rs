//! `/step-up`: asks for a factor again before an account changes, then offers to send the interrupted form.

use super::challenge::{Challenge, Flow, SCRIPTS, WITH, answer_routes, read_answer};
use super::service::SignIn;
use crate::email::CodeForm;
use crate::factors::email::cards::{Sent, SentActions, SentCard};
use crate::holders::VisitState;
use crate::ui::factor::FactorCatalog;
use crate::ui::flash::{FlashContent, FormRefusal};
use crate::ui::prelude::*;
use crate::ui::{INTENT, Intent, RefusedForm};
use postern_core::factor::email_code::{self, Purpose};
use postern_core::factor::security_key;
use postern_core::figures;
use postern_core::model::{FactorKind, Refusal};

const HERE: Page = Page::StepUp;

const REMOVE_FACTOR: &str = "/forms/account/remove";

pub const FLOW: Flow = Flow {
    page: HERE,
    action: |kind| action::<VerifyFactor>(kind),
    key_options: "/api/v1/security-keys/authentication",
};

pub fn routes(factors: &FactorCatalog) -> Routes {
    answer_routes::<VerifyFactor>(factors, HERE)
        .page(HERE, load)
        .form::<SendCode>(HERE, &[])
        .form::<VerifyCode>(HERE, &[])
        .form::<ResendCode>(HERE, &[])
}

async fn load() -> UiResult {
    let (context, sign_in) = context::<SignIn>()?;
    let intent: Option<Intent> = sign_in.notes.get(&context.visit, INTENT).await?;
    let state = context.state().await?;
    state.account().ok_or(Refusal::NoSession)?;
    let (form, kinds, is_confirmed) = intent.map(|it| (Some(it.form), it.with, it.is_confirmed)).unwrap_or_default();
    let back = form.as_ref().map(|form| form.page).filter(|page| *page != Page::Gate).unwrap_or(Page::Account);
    let step = match form {
        Some(form) if is_confirmed && sign_in.holders.check_may_manage(&context.visit, &state).is_ok() => {
            let id = form.typed("factor").and_then(|id| id.parse().ok());
            let factor = state.enrolled().chain(state.suspended()).find(|factor| Some(factor.id) == id);
            confirmed_step(form, factor.map(|factor| factor.name.as_str()))
        }
        form => {
            let has_unapproved_key = state.enrolled().any(|factor| factor.provenance.needs_approval);
            let challenge = load_challenge(&context, &sign_in, &state, &kinds).await?;
            challenge_step(form.as_ref(), has_unapproved_key && kinds == [security_key::KIND], challenge)
        }
    };
    Ok(Reply::page(t!("step-up-title"), SCRIPTS, view! { <StepUpPage back step /> }))
}

/// Asks for a factor of one of `kinds`, or for any if that is empty.
async fn load_challenge(
    context: &RequestContext,
    sign_in: &SignIn,
    state: &VisitState,
    kinds: &[FactorKind],
) -> UiResult<AnyView> {
    let flash = context.message(HERE).await?.unwrap_or_default();
    let mut choices = sign_in.step_up_choices(state).await?;
    choices.retain(|choice| kinds.is_empty() || kinds.contains(&choice.kind));
    if choices.iter().all(|choice| choice.kind != email_code::KIND) {
        return Ok(Challenge::new(context, FLOW, &choices, &flash).view());
    }
    if let Some(code) = sign_in.email_codes.pending(&context.visit, Purpose::Prove).await? {
        return Ok(code_form(Sent::new(&code, Some(&flash), state.now)));
    }
    let address = state.address()?.map(|address| address.to_string()).unwrap_or_default();
    Ok(send_form(address, flash.refusal().map(|refusal| describe(refusal, state.now, &General))))
}

#[server(prefix = "/forms", endpoint = "step-up/{kind}")]
async fn verify_factor(code: Input, answer: Input) -> UiResult {
    let (context, sign_in) = context::<SignIn>()?;
    let result = async {
        sign_in.step_up(&context.visit, &read_answer(&code, &answer)?).await?;
        Ok(resume(&context, &sign_in).await)
    };
    refuse_here(result.await, &expect_context())
}

#[server(prefix = "/forms", endpoint = "step-up/send")]
async fn send_code() -> UiResult {
    let (context, sign_in) = context::<SignIn>()?;
    let result = async {
        let address = context.state().await?.address()?.ok_or(Refusal::NoSession)?;
        sign_in.email_codes.send(&context.visit, CodeForm::StepUp, &address.to_string()).await?;
        Ok(Reply::redirect(HERE))
    };
    refuse_here(result.await, &email_code::KIND)
}

#[server(prefix = "/forms", endpoint = "step-up/resend")]
async fn resend_code() -> UiResult {
    let (context, sign_in) = context::<SignIn>()?;
    let result = sign_in.email_codes.resend(&context.visit, CodeForm::StepUp).await.map_err(UiError::from);
    refuse_here(result.map(|_| Reply::done(Outcome::CodeSentAnew, HERE)), &email_code::KIND)
}

#[server(prefix = "/forms", endpoint = "step-up/check")]
async fn verify_code(code: Input) -> UiResult {
    let (context, sign_in) = context::<SignIn>()?;
    let result = async {
        sign_in.email_codes.verify(&context.visit, &code.code()?).await?;
        Ok(resume(&context, &sign_in).await)
    };
    refuse_here(result.await, &email_code::KIND)
}

/// Shows any refusal on this page. The default handling could replace the interrupted form with this one.
fn refuse_here(result: UiResult, kind: &FactorKind) -> UiResult {
    let Err(UiError::Refused(FormRefusal::Shared(refusal))) = result else { return result };
    Ok(Reply::flash(refusal, HERE).with(WITH, kind.as_str()))
}

/// Offers to send the interrupted form again or, if some of its fields were not stored, to fill it in again.
async fn resume(context: &RequestContext, sign_in: &SignIn) -> Reply {
    match figures::follow_up("intent", sign_in.notes.take::<Intent>(&context.visit, INTENT).await).flatten() {
        None => Reply::done(Outcome::SteppedUp, Page::Account),
        Some(intent) if intent.form.is_whole => {
            let intent = Intent { is_confirmed: true, ..intent };
            figures::follow_up("intent", sign_in.notes.put(&context.visit, INTENT, &intent).await);
            Reply::redirect(HERE)
        }
        Some(Intent { form, .. }) => {
            Reply::flash(FlashMessage::new(FlashContent::Done(Outcome::SteppedUp), form.typed), form.page)
        }
    }
}

#[component]
pub fn StepUpPage(back: Page, step: AnyView) -> impl IntoView {
    view! {
        <Plain class="step-up">
            {step}
            <p class="way-out"><a href=back.path()>{t!("step-up-back")}</a></p>
        </Plain>
    }
}

pub fn challenge_step(form: Option<&RefusedForm>, needs_approved_key: bool, challenge: AnyView) -> AnyView {
    let lede = form.map_or_else(|| t!("step-up-intro-change"), |form| describe_form(form, None).0);
    view! {
        <Heading title=t!("step-up-heading") lede />
        {needs_approved_key.then(|| view! { <p>{t!("recovery-use-approved-key")}</p> })}
        {challenge}
    }
    .into_any()
}

pub fn send_form(address: String, note: Option<NoteView>) -> AnyView {
    view! {
        {note.map(|note| view! { <Note note /> })}
        <Card>
            <p>{t!("challenge-email-goes-to", address = address)}</p>
            <OneButton once=true action=SendCode::PATH label=t!("challenge-email-send") />
        </Card>
    }
    .into_any()
}

pub fn code_form(sent: Sent) -> AnyView {
    view! {
        {sent.note.clone().map(|note| view! { <Note note /> })}
        <p class="quiet">{t!("email-code-sent-to", address = &sent.address)}</p>
        <SentCard sent actions=SentActions { check: VerifyCode::PATH, resend: ResendCode::PATH, another: None } />
    }
    .into_any()
}

pub fn confirmed_step(form: RefusedForm, factor_name: Option<&str>) -> AnyView {
    let (_, label) = describe_form(&form, factor_name);
    let is_destructive = form.path == REMOVE_FACTOR || matches!(form.page, Page::DeleteAccount | Page::DisableClient);
    let fields = form.typed.into_iter().map(|(name, value)| view! { <input type="hidden" name=name value=value /> });
    view! {
        <Heading title=t!("step-up-confirmed-heading") lede=t!("step-up-confirmed-intro") />
        <Card>
            <PostForm once=form.runs_once action=form.path class="one-button">
                {fields.collect_view()}
                <Submit label kind=if is_destructive { Kind::Danger } else { Kind::Filled } />
            </PostForm>
        </Card>
    }
    .into_any()
}

/// Returns why an interrupted form needs a factor, and the label of the button that sends it again.
fn describe_form(form: &RefusedForm, factor_name: Option<&str>) -> (String, String) {
    match (form.page, form.path.rsplit('/').next().unwrap_or_default()) {
        (_, "remove") if form.path == REMOVE_FACTOR => (
            t!("step-up-intro-remove-factor"),
            match factor_name {
                Some(name) => t!("step-up-submit-remove-factor-named", name = name),
                None => t!("step-up-submit-remove-factor"),
            },
        ),
        (_, "end-others") => (t!("step-up-intro-end-other-sessions"), t!("step-up-submit-end-other-sessions")),
        (Page::Gate, _) => (
            t!("step-up-intro-application", host = form.typed("host").unwrap_or_default()),
            t!("step-up-submit-continue"),
        ),
        (Page::ChangeAddress, _) => (
            t!("step-up-intro-change-address"),
            match form.typed("address") {
                Some(address) => t!("step-up-submit-send-code", address = address),
                None => t!("step-up-submit-resend-code"),
            },
        ),
        (Page::DeleteAccount, _) => (t!("step-up-intro-delete-account"), t!("step-up-submit-delete-account")),
        (Page::DisableClient, _) => (t!("step-up-intro-disable-key"), t!("step-up-submit-disable-key")),
        (Page::NewAppPassword, _) => (
            t!("step-up-intro-create-app-password"),
            match form.typed("name") {
                Some(name) => t!("step-up-submit-create-app-password-named", name = name),
                None => t!("step-up-submit-create-app-password"),
            },
        ),
        (_, "recovery-codes" | "keep-codes") => {
            (t!("step-up-intro-recovery-codes"), t!("step-up-submit-recovery-codes"))
        }
        (_, "remove-app-password") => {
            (t!("step-up-intro-remove-app-password"), t!("step-up-submit-remove-app-password"))
        }
        (_, "export") => (t!("step-up-intro-export"), t!("step-up-submit-export")),
        (_, "end-session") => (t!("step-up-intro-end-session"), t!("step-up-submit-end-session")),
        (_, "keep-factor") => (t!("step-up-intro-keep-factor"), t!("step-up-submit-keep-factor")),
        (_, "approve-key") => (t!("step-up-intro-approve-key"), t!("step-up-submit-approve-key")),
        (_, "release-address") => (t!("step-up-intro-release-address"), t!("step-up-submit-release-address")),
        (_, "rename") => (
            t!("step-up-intro-rename-factor"),
            match form.typed("name") {
                Some(name) => t!("step-up-submit-rename-factor-named", name = name),
                None => t!("step-up-submit-rename-factor"),
            },
        ),
        _ => (t!("step-up-intro-add-factor"), t!("step-up-submit-continue")),
    }
}
