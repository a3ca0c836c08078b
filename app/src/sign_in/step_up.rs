//! `/step-up`: asks for a factor again before an account changes, then offers to send the interrupted form.

use super::challenge::{Challenge, Flow, SCRIPTS, WITH, answer_routes, read_answer};
use super::service::SignIn;
use crate::holders::VisitState;
use crate::ui::factor::FactorCatalog;
use crate::ui::flash::{FlashContent, FormRefusal};
use crate::ui::prelude::*;
use crate::ui::{PendingStepUp, RefusedForm, STEP_UP_NOTE};
use postern_core::factor::security_key;
use postern_core::metrics;
use postern_core::model::{FactorKind, Grade, Refusal};

const PAGE: Page = Page::StepUp;

const REMOVE_FACTOR: &str = "/forms/account/remove";

pub const FLOW: Flow = Flow {
    page: PAGE,
    action: |kind| action::<VerifyFactor>(kind),
    key_options: "/api/v1/security-keys/authentication",
};

pub fn routes(factors: &FactorCatalog) -> Routes {
    answer_routes::<VerifyFactor>(factors, Grade::Mail, PAGE).page(PAGE, load)
}

async fn load() -> UiResult {
    let (context, sign_in) = context::<SignIn>()?;
    let intent: Option<PendingStepUp> = sign_in.notes.get(&context.visit, STEP_UP_NOTE).await?;
    let state = context.state().await?;
    state.account().ok_or(Refusal::NoSession)?;
    let (form, kinds, is_confirmed) =
        intent.map(|intent| (Some(intent.form), intent.accepted_kinds, intent.is_confirmed)).unwrap_or_default();
    let back = form.as_ref().map(|form| form.page).filter(|page| *page != Page::Gate).unwrap_or(Page::Account);
    let step = match form {
        Some(form) if is_confirmed && sign_in.holders.check_may_manage(&context.visit, &state).is_ok() => {
            let id = form.echoed("factor").and_then(|id| id.parse().ok());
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
    let flash = context.flash(PAGE).await?.unwrap_or_default();
    let mut choices = sign_in.step_up_choices(&context.visit, state).await?;
    choices.retain(|choice| kinds.is_empty() || kinds.contains(&choice.kind));
    Ok(Challenge::new(context, FLOW, &choices, &flash).view())
}

#[server(prefix = "/forms", endpoint = "step-up/{kind}")]
async fn verify_factor(code: Input, answer: Input) -> UiResult {
    let (context, sign_in) = context::<SignIn>()?;
    let result = async {
        sign_in.step_up(&context.visit, &read_answer(&code, &answer)?).await?;
        Ok(resume(&context, &sign_in).await)
    };
    show_refusal_on_page(result.await, &expect_context())
}

/// Shows any refusal on this page. The default handling could replace the interrupted form with this one.
fn show_refusal_on_page(result: UiResult, kind: &FactorKind) -> UiResult {
    let Err(UiError::Refused(FormRefusal::Shared(refusal))) = result else { return result };
    Ok(Reply::flash(refusal, PAGE).with(WITH, kind.as_str()))
}

/// Offers to send the interrupted form again or, if some of its fields were not stored, to fill it in again.
async fn resume(context: &RequestContext, sign_in: &SignIn) -> Reply {
    match metrics::best_effort("intent", sign_in.notes.take::<PendingStepUp>(&context.visit, STEP_UP_NOTE).await)
        .flatten()
    {
        None => Reply::done(Outcome::SteppedUp, Page::Account),
        Some(intent) if intent.form.has_all_fields => {
            let intent = PendingStepUp { is_confirmed: true, ..intent };
            metrics::best_effort("intent", sign_in.notes.put(&context.visit, STEP_UP_NOTE, &intent).await);
            Reply::redirect(PAGE)
        }
        Some(PendingStepUp { form, .. }) => {
            Reply::flash(FlashMessage::new(FlashContent::Done(Outcome::SteppedUp), form.echoed), form.page)
        }
    }
}

#[component]
pub fn StepUpPage(back: Page, step: AnyView) -> impl IntoView {
    view! {
        <SingleColumn class="step-up">
            {step}
            <p class="way-out"><a href=back.path()>{t!("step-up-back")}</a></p>
        </SingleColumn>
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

pub fn confirmed_step(form: RefusedForm, factor_name: Option<&str>) -> AnyView {
    let (_, label) = describe_form(&form, factor_name);
    let is_destructive = form.path == REMOVE_FACTOR || matches!(form.page, Page::DeleteAccount | Page::DisableClient);
    let fields = form.echoed.into_iter().map(|(name, value)| view! { <input type="hidden" name=name value=value /> });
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
            t!("step-up-intro-application", host = form.echoed("host").unwrap_or_default()),
            t!("step-up-submit-continue"),
        ),
        (Page::ChangeAddress, _) => (
            t!("step-up-intro-change-address"),
            match form.echoed("address") {
                Some(address) => t!("step-up-submit-send-code", address = address),
                None => t!("step-up-submit-resend-code"),
            },
        ),
        (Page::DeleteAccount, _) => (t!("step-up-intro-delete-account"), t!("step-up-submit-delete-account")),
        (Page::DisableClient, _) => (t!("step-up-intro-disable-key"), t!("step-up-submit-disable-key")),
        (Page::NewAppPassword, _) => (
            t!("step-up-intro-create-app-password"),
            match form.echoed("name") {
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
            match form.echoed("name") {
                Some(name) => t!("step-up-submit-rename-factor-named", name = name),
                None => t!("step-up-submit-rename-factor"),
            },
        ),
        _ => (t!("step-up-intro-add-factor"), t!("step-up-submit-continue")),
    }
}
