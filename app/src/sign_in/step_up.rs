//! `/step-up`: re-authenticates the user before a sensitive change, then offers to resubmit the interrupted form.

use super::challenge::{Challenge, FACTOR_PARAM, Flow, SCRIPTS, read_challenge_response, verification_routes};
use super::service::SignIn;
use crate::holders::VisitState;
use crate::ui::factor::FactorCatalog;
use crate::ui::flash::{FlashContent, FormRefusal};
use crate::ui::prelude::*;
use crate::ui::{PendingStepUp, RefusedForm, STEP_UP_NOTE, return_application};
use postern_core::factor::{email_code, security_key};
use postern_core::metrics;
use postern_core::model::{FactorKind, Grade, Refusal};

const PAGE: Page = Page::StepUp;

const REMOVAL_PATH: &str = "/forms/account/remove";

pub const FLOW: Flow = Flow {
    page: PAGE,
    action: |kind| action::<VerifyFactor>(kind),
    key_options: "/api/v1/security-keys/authentication",
};

pub fn routes(factors: &FactorCatalog) -> Routes {
    verification_routes::<VerifyFactor>(factors, Grade::Mail, PAGE).page(PAGE, load_page)
}

async fn load_page() -> UiResult {
    let (context, sign_in) = context::<SignIn>()?;
    let pending: Option<PendingStepUp> = sign_in.notes.get(&context.visit, STEP_UP_NOTE).await?;
    let state = context.state().await?;
    state.account().ok_or(Refusal::NoSession)?;
    let (form, kinds, is_confirmed) =
        pending.map(|pending| (Some(pending.form), pending.accepted_kinds, pending.is_confirmed)).unwrap_or_default();
    // Tabs share the note. If another tab has used or replaced it, the application's page decides again what this tab needs.
    if let Some((name, page)) = return_application()
        && form.as_ref().is_none_or(|form| form.page.opens_application() && form.echoed("host") != Some(name.as_str()))
    {
        return Ok(Reply::redirect(page));
    }
    let back = form.as_ref().map(|form| form.page).filter(|page| !page.opens_application()).unwrap_or(Page::Account);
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

/// Renders a challenge restricted to the given factor kinds. An empty `kinds` allows any factor.
async fn load_challenge(
    context: &RequestContext,
    sign_in: &SignIn,
    state: &VisitState,
    kinds: &[FactorKind],
) -> UiResult<AnyView> {
    let flash = context.flash(PAGE).await?.unwrap_or_default();
    let mut choices = sign_in.step_up_choices(&context.visit, state, kinds == [email_code::KIND]).await?;
    choices.retain(|choice| kinds.is_empty() || kinds.contains(&choice.kind));
    Ok(Challenge::new(context, FLOW, &choices, &flash).view())
}

#[server(prefix = "/forms", endpoint = "step-up/{kind}", protocol = HtmlForm)]
async fn verify_factor(code: Input, answer: Input) -> UiResult {
    let (context, sign_in) = context::<SignIn>()?;
    let result = async {
        sign_in.step_up(&context.visit, &read_challenge_response(&code, &answer)?).await?;
        Ok(resume(&context, &sign_in).await)
    };
    show_refusal_on_page(result.await, &expect_context())
}

/// Shows errors on the step-up page. The default handler could overwrite the saved, interrupted form.
fn show_refusal_on_page(result: UiResult, kind: &FactorKind) -> UiResult {
    let Err(UiError::Refused(FormRefusal::Shared(refusal))) = result else { return result };
    Ok(Reply::flash(refusal, PAGE).with(FACTOR_PARAM, kind.as_str()))
}

/// Offers to resubmit the interrupted form, or returns to it if some fields were not saved.
async fn resume(context: &RequestContext, sign_in: &SignIn) -> Reply {
    let pending = sign_in.notes.take::<PendingStepUp>(&context.visit, STEP_UP_NOTE).await;
    match metrics::best_effort("intent", pending).flatten().filter(|pending| !pending.form.page.opens_application()) {
        None => match return_application() {
            Some((_, page)) => Reply::redirect(page),
            None => Reply::done(Outcome::SteppedUp, Page::Account),
        },
        Some(pending) if pending.form.has_all_fields => {
            let pending = PendingStepUp { is_confirmed: true, ..pending };
            metrics::best_effort("intent", sign_in.notes.put(&context.visit, STEP_UP_NOTE, &pending).await);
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
    let is_destructive = form.path == REMOVAL_PATH || matches!(form.page, Page::DeleteAccount | Page::DisableClient);
    let fields = form.echoed.into_iter().map(|(name, value)| view! { <input type="hidden" name=name value=value /> });
    view! {
        <Heading title=t!("step-up-confirmed-heading") lede=t!("step-up-confirmed-intro") />
        <Card>
            <PostForm once=form.has_submission_token action=form.path class="one-button">
                {fields.collect_view()}
                <Submit label kind=if is_destructive { Kind::Danger } else { Kind::Filled } />
            </PostForm>
        </Card>
    }
    .into_any()
}

/// Returns the step-up explanation and the resubmit button label for an interrupted form.
fn describe_form(form: &RefusedForm, factor_name: Option<&str>) -> (String, String) {
    match (form.page, form.path.rsplit('/').next().unwrap_or_default()) {
        (_, "remove") if form.path == REMOVAL_PATH => (
            t!("step-up-intro-remove-factor"),
            match factor_name {
                Some(name) => t!("step-up-submit-remove-factor-named", name = name),
                None => t!("step-up-submit-remove-factor"),
            },
        ),
        (_, "end-others") => (t!("step-up-intro-end-other-sessions"), t!("step-up-submit-end-other-sessions")),
        (page, _) if page.opens_application() => (
            t!("step-up-intro-application", host = form.echoed("host").unwrap_or_default()),
            t!("step-up-submit-continue"),
        ),
        (page, _) if page.is_admin() => (t!("step-up-intro-admin"), t!("step-up-submit-continue")),
        (_, "name") => (t!("step-up-intro-change"), t!("step-up-submit-continue")),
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
