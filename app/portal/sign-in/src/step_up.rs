//! `/step-up`: re-authenticates the user before a sensitive change, and then resumes the interrupted form.

use postern_core::assurance;
use postern_core::engine::InternalError;
use postern_core::factor::{email_code, passkey};
use postern_core::metrics;
use postern_core::model::FactorLevel;
use postern_identity::factor_method::FactorAnswer;
use postern_identity::sessions::SessionService;
use postern_web::ui::factor::FactorCatalog;
use postern_web::ui::flash::{FlashContent, FormRefusal};
use postern_web::ui::path::SWITCH_ACCOUNT;
use postern_web::ui::prelude::*;
use postern_web::ui::{
    PendingStepUp, RefusedForm, ReturnAddress, ReturnApplication, pending_authorization, return_application,
};

use super::challenge::{
    Challenge, FACTOR_PARAM, Flow, SCRIPTS, SwitchFactor, read_challenge_response, verification_routes,
};
use super::insufficient_proof::InsufficientProof;
use super::service::SignIn;
use crate::challenge::ChallengeTarget;

const PAGE: Page = Page::STEP_UP;

/// The endpoint that returns WebAuthn request options for a step-up with a passkey.
pub const STEP_UP_OPTIONS: &str = "/api/v1/security-keys/authentication";

pub const FLOW: Flow = Flow { page: PAGE, action: |kind| action::<VerifyFactor>(kind), key_options: STEP_UP_OPTIONS };

pub fn routes(sign_in: &SignIn, factors: &FactorCatalog) -> Router<SignIn> {
    verification_routes::<VerifyFactor>(sign_in, factors, FactorLevel::Mail, StartSession::Never, PAGE)
        .route(PAGE.path(), get(load_page).layer(map_response(keep_opener)))
        .merge(form::<SwitchFactor>(PAGE).allow_remembered())
        .merge(form::<Cancel>(PAGE).allow_remembered())
}

async fn load_page(me: SignedIn, State(sign_in): State<SignIn>) -> UiResult {
    let pending = PendingStepUp::load(&me).await?;
    let state = &me.state;
    if let Some(expired) = pending.as_ref().filter(|pending| pending.has_expired(state.now)) {
        return Ok(return_to_form(&me, expired, Outcome::FormExpired).await);
    }

    let secs_left =
        pending.as_ref().filter(|it| it.form.can_be_resumed()).map(|it| state.now.secs_until(it.expires_at));
    let reason = pending.as_ref().and_then(|pending| InsufficientProof::find(state, pending));
    match &pending {
        Some(pending) => pending.mark_as_shown(),
        None => PendingStepUp::mark_as_expired(&me),
    }
    let (form, kinds) = pending.map_or_default(|pending| (Some(pending.form), pending.accepted_kinds));
    // If the user is signing in to an application, check that the pending step-up still belongs to that sign-in.
    // Another tab may have completed or replaced it. In that case, restart the sign-in to find out whether a step-up is
    // still needed.
    if let Some(ReturnApplication { name, page, .. }) = return_application()
        && form.as_ref().is_none_or(|form| form.page.opens_application() && form.echoed("host") != Some(name.as_str()))
    {
        return Ok(Reply::redirect(page));
    }

    let flash = me.flash(PAGE).await?;
    let challenge = load_challenge(&me, &sign_in, state, &kinds, &flash).await?;
    let step = challenge_step(form.as_ref(), reason.filter(|_| flash.refusal().is_none()), challenge);
    let switchable_account = match pending_authorization() {
        Some(pending) if pending.accepts_any_account() => Some(state.account_address()?.to_string()),
        _ => None,
    };
    Ok(Reply::page(t!("step-up-title"), SCRIPTS, view! { <StepUpPage step switchable_account secs_left /> }))
}

/// Cancels the step-up, so that the form which was waiting for it cannot run later, and returns to that form as it was
/// filled in.
#[server(prefix = "/forms", endpoint = "step-up/cancel", protocol = HtmlForm<SignIn>)]
async fn cancel() -> UiResult {
    let me: SignedIn = extract().await?;
    let pending = PendingStepUp::load(&me).await?;
    if let Some(pending) = &pending {
        pending.delete(&me).await?;
    }

    let origin = ReturnAddress::current().map(|address| address.page());
    if let Some(origin) = origin.filter(|page| !page.checks_access()) {
        return Ok(Reply::redirect_to(origin.path()));
    }

    // A page of the console would ask for the step-up again at once, if the session has not used a console passkey.
    let may_open_console = assurance::role_proof(me.state.user(), me.state.session.handle).is_some();
    let form = pending.map(|it| it.form).filter(|form| !form.is_page() && (may_open_console || !form.page.is_admin()));
    Ok(form.map_or_else(|| Reply::redirect_to(Page::ACCOUNT.path()), |form| form.show_again(FlashContent::Empty)))
}

/// Renders the form that asks the user to verify a factor of one of `kinds`. An empty `kinds` allows any factor.
async fn load_challenge(
    visitor: &Visitor,
    sign_in: &SignIn,
    state: &SessionState,
    kinds: &[FactorKind],
    flash: &FlashMessage,
) -> UiResult<AnyView> {
    let mut choices = sign_in.step_up_choices(&visitor.context, state, kinds == [email_code::KIND]).await?;
    choices.retain(|choice| kinds.is_empty() || kinds.contains(&choice.kind));

    // If a touch alone would not count, the email code comes before the passkey: at once if no passkey is known to ask
    // for a PIN, and otherwise after a touch without one.
    let wanted = Challenge::new(visitor, FLOW, &choices, flash).wanted_kind();
    let mut explanation = None;
    if let Some(at) = choices.iter().position(|choice| choice.kind == passkey::KIND)
        && assurance::needs_pin_or_email_code(state.user(), state.session.handle)
        && (wanted.as_deref() == Some(email_code::KIND.as_str()) || !state.enrolled().any(assurance::verifies_user))
    {
        choices.splice(at..at, sign_in.step_up_choices(&visitor.context, state, true).await?);
        let is_shown = wanted.is_none_or(|kind| [email_code::KIND.as_str(), passkey::KIND.as_str()].contains(&&*kind));
        explanation = is_shown.then(|| view! { <p class="panel">{t!("step-up-needs-pin")}</p> });
    }

    Ok((explanation, Challenge::new(visitor, FLOW, &choices, flash).view()).into_any())
}

#[server(prefix = "/forms", endpoint = "step-up/{kind}", protocol = HtmlForm<ChallengeTarget>)]
async fn verify_factor(code: SecretText, answer: SecretText) -> UiResult {
    let me: SignedIn = extract().await?;
    let ChallengeTarget { kind, sign_in, .. } = VerifyFactor::state();
    let answer = read_challenge_response(&kind, &code, &answer).map_err(UiError::from);
    answer_step_up(&me, &sign_in, &kind, answer).await
}

/// Verifies the code or passkey response in `answer`, then resumes the action that required the step-up.
///
/// A wrong answer redirects back to the step-up page. It is not returned as an error, because the default error handler
/// could overwrite the stored action that is waiting for this step-up.
///
/// # Errors
///
/// Fails on an internal error.
pub async fn answer_step_up(
    me: &SignedIn,
    sign_in: &SignIn,
    kind: &FactorKind,
    answer: UiResult<FactorAnswer>,
) -> UiResult {
    let precedes_passkey = *kind == email_code::KIND
        && me.state.has_second_factor()
        && assurance::needs_pin_or_email_code(me.state.user(), me.state.session.handle)
        && PendingStepUp::load(me).await?.is_none_or(|pending| !pending.accepted_kinds.contains(kind));
    let result = match answer {
        Ok(answer) => sign_in.step_up(&me.account, &answer).await.map_err(UiError::from),
        Err(error) => Err(error),
    };

    match result {
        Ok(_) if precedes_passkey => Ok(Reply::redirect(PAGE)),
        Ok(passed) => {
            // The step-up has issued a new session cookie, and an error response would not deliver that cookie to the
            // browser. So if the interrupted action cannot be resumed, log the error and carry on without the action.
            let reply = metrics::best_effort("intent", resume(me, &sign_in.identity.sessions, passed.factor).await);
            Ok(reply.unwrap_or_else(continue_without_form))
        }
        Err(UiError::Refused(FormRefusal::Shared(Refusal::StepUp { with }))) if with == [email_code::KIND] => {
            Ok(Reply::redirect(PAGE).with(FACTOR_PARAM, email_code::KIND.as_str()))
        }
        Err(UiError::Refused(FormRefusal::Shared(refusal))) => {
            // If no email code is pending, another tab may have completed the step-up. A user who was signing in to an
            // application restarts that sign-in, and returns here only if a step-up is still needed.
            if matches!(refusal, Refusal::NoPendingCode)
                && let Some(pending) = PendingStepUp::load(me).await?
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

/// Resumes the action that was waiting for the step-up.
///
/// The action runs automatically only if the step-up page has described it, because the user must know what they have
/// authorised. Otherwise, the user is sent back to submit the action's form again.
async fn resume(visitor: &Visitor, sessions: &SessionService, verified: FactorId) -> Result<Reply, InternalError> {
    let Some(pending) = PendingStepUp::load(visitor).await? else { return Ok(continue_without_form()) };

    // If the verified passkey lacks the rights for the action, ask for another passkey. This is not a security check:
    // the action checks its own authorisation.
    if pending.accepted_kinds == [passkey::KIND]
        && let Ok(state) = sessions.load_state(&visitor.context).await
        && InsufficientProof::is_wrong_key(&state, &pending)
    {
        return Ok(Reply::redirect(PAGE));
    }

    let outcome = if pending.has_expired(visitor.site.now()) {
        Outcome::FormExpired
    } else if pending.was_shown() {
        return pending.resume(visitor, verified).await;
    } else if pending.form.is_page() {
        Outcome::SteppedUp
    } else {
        Outcome::SubmitAgain
    };
    Ok(return_to_form(visitor, &pending, outcome).await)
}

/// Ends the wait without running the form, and shows the form as it was filled in.
async fn return_to_form(visitor: &Visitor, pending: &PendingStepUp, outcome: Outcome) -> Reply {
    metrics::best_effort("intent", pending.delete(visitor).await);
    if pending.form.page.opens_application() {
        return continue_without_form();
    }
    pending.form.clone().show_again(FlashContent::Done(outcome))
}

fn continue_without_form() -> Reply {
    match return_application() {
        Some(application) => Reply::redirect(application.page),
        None if PendingStepUp::is_expected() => Reply::done(Outcome::FormExpired, Page::ACCOUNT),
        None => Reply::done(Outcome::SteppedUp, next_page()),
    }
}

#[component]
pub fn StepUpPage(
    step: AnyView,
    /// The email address of the signed-in account. Set only if the user may switch to another account, in which case
    /// the page shows the address and a button for switching.
    #[prop(optional_no_strip)]
    switchable_account: Option<String>,
    /// For how long the waiting form can still be resumed.
    #[prop(optional_no_strip)]
    secs_left: Option<u64>,
) -> impl IntoView {
    let expiry = secs_left.map(|secs| {
        view! { <p class="footnote"><Countdown text=countdown!("step-up-expires") secs at_end=OnExpiry::Reload /></p> }
    });
    let switch = switchable_account.is_some().then(|| {
        view! { <ButtonForm repeatable=true action=SWITCH_ACCOUNT label=t!("gate-switch-account") kind=Kind::Quiet /> }
    });
    let account = switchable_account.map(|address| view! { <SignedInAs address /> });

    view! {
        <CardPage class="step-up">
            <Emblem icon=IconName::ShieldCheck />
            {step}
            {account}
            <div class="links">
                {switch}
                <ButtonForm action=Cancel::PATH label=t!("step-up-back") kind=Kind::Quiet />
            </div>
            {expiry}
        </CardPage>
    }
}

pub fn challenge_step(form: Option<&RefusedForm>, reason: Option<InsufficientProof>, challenge: AnyView) -> AnyView {
    let lede = match form {
        Some(form) if form.can_be_resumed() => t!("step-up-intro-resumed"),
        Some(form) if form.page.checks_access() => {
            t!("step-up-intro-application", host = form.echoed("host").unwrap_or_default())
        }
        Some(form) if form.page.is_admin() => t!("step-up-intro-admin"),
        _ => t!("step-up-intro-change"),
    };
    let summary = form.and_then(|form| Some(summary_panel(form.summary()?.clone(), !form.changes.is_empty())));
    let reason = reason.zip(form).map(|(reason, form)| reason.view(form));
    view! {
        <Heading title=t!("step-up-heading") lede />
        {summary}
        {reason}
        {challenge}
    }
    .into_any()
}

/// Renders a summary of the interrupted action, so that the user sees what the step-up will authorise. The summary of
/// a trial consists of audit events, which are in the past tense.
fn summary_panel(summary: ActionSummary, is_trial: bool) -> AnyView {
    let ActionSummary { label, details, consequences, is_destructive } = summary;
    let name = if is_trial { t!("step-up-action", "trial") } else { t!("step-up-action") };
    let details = details.into_iter().map(|(name, value)| view! { <Fact name>{value}</Fact> }).collect_view();
    let consequences = consequences.into_iter().map(|sentence| view! { <p>{sentence}</p> }).collect_view();
    view! {
        <div class="panel action-summary">
            <Facts>
                <Fact name><strong class=is_destructive.then_some("destructive")>{label}</strong></Fact>
                {details}
            </Facts>
            {consequences}
        </div>
    }
    .into_any()
}
