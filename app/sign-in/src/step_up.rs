//! `/step-up`: re-authenticates the user before a sensitive change, and then resumes the interrupted form.

use postern_core::engine::InternalError;
use postern_core::factor::{email_code, security_key};
use postern_core::metrics;
use postern_core::model::{FactorId, FactorKind, FactorLevel, Refusal};
use postern_identity::factor_method::FactorAnswer;
use postern_identity::sessions::{SessionService, SessionState};
use postern_web::ui::factor::FactorCatalog;
use postern_web::ui::flash::{FlashContent, FormRefusal};
use postern_web::ui::prelude::*;
use postern_web::ui::{PendingStepUp, RefusedForm, ReturnAddress, ReturnApplication, return_application};

use super::challenge::{
    Challenge, FACTOR_PARAM, Flow, SCRIPTS, SwitchFactor, read_challenge_response, verification_routes,
};
use super::insufficient_proof::InsufficientProof;
use super::service::SignIn;

const PAGE: Page = Page::STEP_UP;

/// The path of the WebAuthn options with which a session verifies one of its own keys.
pub const STEP_UP_OPTIONS: &str = "/api/v1/security-keys/authentication";

pub const FLOW: Flow = Flow { page: PAGE, action: |kind| action::<VerifyFactor>(kind), key_options: STEP_UP_OPTIONS };

pub fn routes(factors: &FactorCatalog) -> Routes {
    let forms = verification_routes::<VerifyFactor>(factors, FactorLevel::Mail, Guard::SESSION, PAGE);
    forms
        .page(PageRoute::from(PAGE).sign_in_step(), Guard::START_WITHOUT_COOKIE, load_page)
        .form(PAGE, Guard::SESSION, form!(SwitchFactor))
        .form(PAGE, Guard::SESSION, form!(Cancel))
}

async fn load_page(sign_in: SignIn) -> UiResult {
    let request = request()?;
    let pending = PendingStepUp::load(&request).await?;
    let state = request.account_state().await?;

    let reason = pending.as_ref().and_then(|pending| InsufficientProof::find(&state, pending));
    match &pending {
        Some(pending) => pending.mark_as_shown(),
        None => PendingStepUp::mark_as_expired(&request),
    }
    let (form, kinds) = pending.map(|pending| (Some(pending.form), pending.accepted_kinds)).unwrap_or_default();
    // Tabs share the form. If another tab has used or replaced it, the application's page decides again what this tab
    // needs.
    if let Some(ReturnApplication { name, page, .. }) = return_application()
        && form.as_ref().is_none_or(|form| form.page.opens_application() && form.echoed("host") != Some(name.as_str()))
    {
        return Ok(Reply::redirect(page));
    }

    let flash = request.flash(PAGE).await?;
    let challenge = load_challenge(&request, &sign_in, &state, &kinds, &flash).await?;
    let step = challenge_step(form.as_ref(), reason.filter(|_| flash.refusal().is_none()), challenge);
    Ok(Reply::page(t!("step-up-title"), SCRIPTS, view! { <StepUpPage step /> }))
}

/// Deletes the waiting form, so that no later step-up can finish it, and returns to where it began.
#[server(prefix = "/forms", endpoint = "step-up/cancel", protocol = HtmlForm)]
async fn cancel() -> UiResult {
    let request = request()?;
    let pending = PendingStepUp::load(&request).await?;
    if let Some(pending) = &pending {
        pending.delete(&request).await?;
    }

    let origin = ReturnAddress::current().map(|address| address.page());
    let origin = origin.filter(|page| !page.opens_application()).map(|page| page.to_string());
    // A page that needs the step-up would ask for it again, and so would the console's pages with a form.
    let form = pending.map(|pending| pending.form).filter(|form| !form.is_page() && !form.page.is_admin());
    let back = origin.or(form.as_ref().map(RefusedForm::page_url));
    Ok(Reply::redirect_to(back.as_deref().unwrap_or(Page::ACCOUNT.path())))
}

/// Renders a challenge restricted to the given factor kinds. An empty `kinds` allows any factor.
async fn load_challenge(
    request: &RequestContext,
    sign_in: &SignIn,
    state: &SessionState,
    kinds: &[FactorKind],
    flash: &FlashMessage,
) -> UiResult<AnyView> {
    let mut choices = sign_in.step_up_choices(&request.context, state, kinds == [email_code::KIND]).await?;
    choices.retain(|choice| kinds.is_empty() || kinds.contains(&choice.kind));

    Ok(Challenge::new(request, FLOW, &choices, flash).view())
}

#[server(prefix = "/forms", endpoint = "step-up/{kind}", protocol = HtmlForm)]
async fn verify_factor(kind: Service<FactorKind>, sign_in: Service<SignIn>, code: Input, answer: Input) -> UiResult {
    let answer = read_challenge_response(&kind, &code, &answer).map_err(UiError::from);
    answer_step_up(&sign_in, &kind, answer).await
}

/// Answers a form that steps up with a factor of this `kind`. Its route must provide [`SignIn`].
///
/// # Errors
/// Returns an internal error. A refusal is shown on the step-up page instead, because the default handler could
/// overwrite the saved, interrupted form.
pub async fn answer_step_up(sign_in: &SignIn, kind: &FactorKind, answer: UiResult<FactorAnswer>) -> UiResult {
    let request = request()?;
    let result = match answer {
        Ok(answer) => sign_in.step_up(&request.context, &answer).await.map_err(UiError::from),
        Err(error) => Err(error),
    };

    match result {
        Ok(passed) => {
            // An error response would not carry the session's new id.
            let reply = metrics::best_effort("intent", resume(&request, &sign_in.sessions, passed.factor).await);
            Ok(reply.unwrap_or_else(continue_without_form))
        }
        Err(UiError::Refused(FormRefusal::Shared(refusal))) => {
            // Another tab may have used the email code, so the application's page decides again what this tab needs.
            if matches!(refusal, Refusal::NoPendingCode)
                && let Some(pending) = PendingStepUp::load(&request).await?
                && pending.form.page.opens_application()
                && let Some(application) = return_application()
            {
                return Ok(Reply::redirect(application.page));
            }
            Ok(Reply::flash(refusal, PAGE).with(FACTOR_PARAM, kind.as_str()))
        }
        Err(error) => Err(error),
    }
}

/// Resumes the form that the step-up page has described. For any other, returns to its page.
async fn resume(
    request: &RequestContext,
    sessions: &SessionService,
    verified: FactorId,
) -> Result<Reply, InternalError> {
    let Some(pending) = PendingStepUp::load(request).await? else { return Ok(continue_without_form()) };

    // The form keeps waiting for the right key. This only spares a detour: whoever needs the proof checks it again.
    if pending.accepted_kinds == [security_key::KIND]
        && let Ok(state) = sessions.load_state(&request.context).await
        && InsufficientProof::is_wrong_key(&state, &pending)
    {
        return Ok(Reply::redirect(PAGE));
    }
    if pending.was_shown() {
        return pending.resume(request, verified).await;
    }

    metrics::best_effort("intent", pending.delete(request).await);
    let outcome = if pending.form.is_page() { Outcome::SteppedUp } else { Outcome::SubmitAgain };
    let RefusedForm { path, page, query, echoed, .. } = pending.form;
    if page.opens_application() {
        return Ok(continue_without_form());
    }
    let mut flash = FlashMessage::new(FlashContent::Done(outcome), echoed);
    flash.form = Some(path);
    Ok(Reply::flash(flash, page).with_query(&query))
}

fn continue_without_form() -> Reply {
    match return_application() {
        Some(application) => Reply::redirect(application.page),
        None if PendingStepUp::is_expected() => Reply::done(Outcome::FormExpired, Page::ACCOUNT),
        None => Reply::done(Outcome::SteppedUp, Page::ACCOUNT),
    }
}

#[component]
pub fn StepUpPage(step: AnyView) -> impl IntoView {
    view! {
        <CardPage class="step-up">
            <Emblem icon=IconName::ShieldCheck />
            {step}
            <div class="links"><ButtonForm once=true action=Cancel::PATH label=t!("step-up-back") kind=Kind::Quiet /></div>
        </CardPage>
    }
}

pub fn challenge_step(form: Option<&RefusedForm>, reason: Option<InsufficientProof>, challenge: AnyView) -> AnyView {
    let lede = match form {
        Some(form) if form.can_be_resumed() => t!("step-up-intro-resumed"),
        Some(form) if form.page.opens_application() => {
            t!("step-up-intro-application", host = form.echoed("host").unwrap_or_default())
        }
        Some(form) if form.page.is_admin() => t!("step-up-intro-admin"),
        _ => t!("step-up-intro-change"),
    };
    let summary = form.and_then(|form| form.summary.clone()).map(summary_panel);
    let reason = reason.zip(form).map(|(reason, form)| reason.view(form));
    view! {
        <Heading title=t!("step-up-heading") lede />
        {summary}
        {reason}
        {challenge}
    }
    .into_any()
}

/// Names an interrupted action and what it acts on.
fn summary_panel(ActionSummary { label, details, is_destructive }: ActionSummary) -> AnyView {
    let details = details.into_iter().map(|(name, value)| view! { <Fact name>{value}</Fact> }).collect_view();
    view! {
        <div class="panel action-summary">
            <Facts>
                <Fact name=t!("step-up-action")><strong class=is_destructive.then_some("destructive")>{label}</strong></Fact>
                {details}
            </Facts>
        </div>
    }
    .into_any()
}
