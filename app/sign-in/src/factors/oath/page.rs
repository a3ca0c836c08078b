//! The loader and the forms that `/totp` and `/hotp` share.

use std::sync::Arc;

use postern_core::engine::Result;
use postern_core::factor::Submission;
use postern_core::model::{FactorKind, FactorState, Hint, NextAttempt, Refusal, Timestamp};
use postern_identity::accounts::FactorEditor;
use postern_identity::i18n::Message;
use postern_identity::services::IdentityServices;
use postern_identity::verification::{Passed, Verifier};
use postern_web::ui::factor::AnswerState;
use postern_web::ui::prelude::*;

use super::attacks;
use super::demo::with_demo_entry;
use super::explanation::Explanation;
use super::messages::CodeWording;
use super::service::{OathService, OathSetting, Status};
use crate::factors::attacks::{AttackLog, CodeAttacks};
use crate::factors::recovery::{RecoveryCodeService, after_setup};

pub(super) const SCRIPTS: &[&str] = &["countdown.js", "copy.js", "submit-code.js"];

/// The parts of the page that differ between TOTP and HOTP.
pub trait OathPage: OathSetting {
    /// The page in the walkthrough.
    const PAGE: Page;
    /// The page on which an account adds this kind.
    const ADD_PAGE: Page;

    /// Returns the heading and the instructions beside the QR code.
    fn scan_message() -> Message;

    /// Returns the error messages for the code that confirms an enrolment.
    fn enrolment_wording(self) -> CodeWording;

    /// Returns the success message for a form submission.
    fn success_message(outcome: Outcome) -> Option<Message>;

    /// Describes the last accepted code of a stored factor, if there is one.
    fn explain(state: &FactorState, now: Timestamp) -> Result<Option<Explanation>>;

    fn view(status: Status<Self>, page: PageState) -> AnyView;
}

/// Context that tells the shared form handlers whether they are serving TOTP or HOTP.
#[derive(Clone)]
pub struct FormScope {
    pub kind: FactorKind,
    /// The page that reports a correct code.
    pub page: Page,
    verifier: Arc<Verifier>,
    factor_editor: Arc<FactorEditor>,
    recovery_codes: RecoveryCodeService,
}

impl FormScope {
    pub fn new(kind: FactorKind, page: Page, identity: &IdentityServices) -> Self {
        Self {
            kind,
            page,
            verifier: identity.verifier.clone(),
            factor_editor: identity.factor_editor.clone(),
            recovery_codes: RecoveryCodeService::new(identity),
        }
    }
}

/// Adds the page route and the shared form routes to the factor-specific `forms`.
pub fn routes<S: OathPage>(forms: Routes, identity: &IdentityServices) -> Routes {
    let page = forms
        .sign_in_step(SessionPolicy::StartWithoutCookie, S::PAGE, load_page::<S>)
        .form_at::<Check>(S::KIND, S::PAGE, &[])
        .form_at::<StartOver>(S::KIND, S::PAGE, &[])
        .form_at::<Rename>(S::KIND, S::PAGE, &[field!(Rename.name)])
        .with_summary(summarize_rename)
        .form_at::<Remove>(S::KIND, S::PAGE, &[])
        .provide(FormScope::new(S::KIND, S::PAGE, identity))
        .provide(OathService::<S>::new(identity));
    Routes::from_iter([page, attacks::routes(S::KIND, S::PAGE, identity.backend.settings.is_demo)])
}

/// View state shared by the TOTP and HOTP pages.
#[derive(Clone)]
pub struct PageState {
    pub kind: FactorKind,
    pub flash: FlashMessage,
    pub next_attempt: NextAttempt,
    pub now: Timestamp,
    pub next_step: Option<NextStep>,
    /// Present only for a visitor's confirmed factor.
    pub explanation: Option<Explanation>,
    /// Present only for a visitor's confirmed factor.
    pub attacks: Option<CodeAttacks>,
}

impl PageState {
    /// Returns the previously submitted value of `field`, or `default`.
    pub fn value(&self, field: &str, default: impl ToString) -> String {
        self.flash.echoed(field).map_or_else(|| default.to_string(), str::to_owned)
    }

    /// Returns the name of the field that failed validation.
    pub fn bad_setting(&self) -> Option<&str> {
        if let Refusal::BadSetting(name) = self.flash.refusal()? { Some(name) } else { None }
    }

    /// Returns the likely cause of a wrong code during enrolment.
    pub fn hint(&self) -> Option<&Hint> {
        if let Refusal::Wrong { hint, .. } = self.flash.refusal()? { hint.as_ref() } else { None }
    }

    pub fn answer(&self, wording: &dyn Wording) -> AnswerState {
        AnswerState::new(self.flash.refusal(), self.next_attempt, self.now, wording)
    }

    /// Returns the status banner. Backoff is only reported if the page has a code input.
    pub fn note<S: OathPage>(&self, status: &Status<S>, wording: &dyn Wording) -> Option<NoteView> {
        let refusal = match status {
            Status::None => self.flash.refusal().map(|refusal| describe(refusal, self.now, wording)),
            _ => self.answer(wording).note,
        };
        refusal.or_else(|| self.flash.outcome().and_then(S::success_message).map(NoteView::done))
    }
}

async fn load_page<S: OathPage>() -> UiResult {
    let (request, service) = context::<OathService<S>>()?;
    let flash = request.flash(S::PAGE).await?.unwrap_or_default();
    let state = request.state().await?;
    let outcome = flash.outcome();
    let throwaway = state.enrolled().find(|factor| factor.kind == S::KIND && state.account().is_none());
    let attacks = match throwaway {
        Some(_) => Some(CodeAttacks::new(&request, &AttackLog::load(&request).await?, S::KIND)),
        None => None,
    };

    let page = PageState {
        attacks,
        explanation: throwaway.map(|factor| S::explain(&factor.state, state.now)).transpose()?.flatten(),
        next_attempt: service.verifier.next_attempt(request.context.session.user, &S::KIND, request.app.now()).await?,
        kind: S::KIND,
        flash,
        now: state.now,
        next_step: postern_web::ui::next_step(&state, S::PAGE),
    };
    let content = S::view(service.status(&state)?, page);
    Ok(Reply::page(S::default_name(), SCRIPTS, postern_web::ui::with_rail(&state, S::PAGE, outcome, content)?))
}

/// Verifies the typed `code`, or the `answer` that the demo authenticator's button sends.
#[server(prefix = "/forms", endpoint = "{kind}/check", protocol = HtmlForm)]
pub(super) async fn check(code: Input, answer: Input) -> UiResult {
    let (request, FormScope { kind, verifier, .. }) = context()?;
    let code = answer.or(&code).code()?;
    let passed = verifier.verify((&request.context).into(), &kind, &Submission::Code(&code)).await?;
    let other_is_pending = !passed.confirmed_now
        && request
            .state()
            .await?
            .factors()
            .any(|factor| factor.kind == kind && factor.id != passed.factor && factor.confirmed_at.is_none());
    after_verification(passed, if other_is_pending { Outcome::OtherAppVerified } else { Outcome::FactorVerified }).await
}

/// Responds to a correct code. `outcome` applies unless the code confirmed an enrolment.
pub async fn after_verification(passed: Passed, outcome: Outcome) -> UiResult {
    let (request, scope) = context::<FormScope>()?;
    if !passed.confirmed_now {
        return Ok(Reply::done(outcome, scope.page));
    }
    let reply = if request.context.is_signed_in() {
        after_setup(&request, &scope.recovery_codes, passed.factor).await?
    } else {
        Reply::done(Outcome::FactorConfirmed, scope.page)
    };
    Ok(with_demo_entry(reply, &request.context, passed.factor).await)
}

#[server(prefix = "/forms", endpoint = "{kind}/start-over", protocol = HtmlForm)]
pub(super) async fn start_over() -> UiResult {
    let (request, scope) = context::<FormScope>()?;
    scope.factor_editor.abandon_enrolment(&request.context, &scope.kind).await?;
    Ok(Reply::redirect(scope.page))
}

#[server(prefix = "/forms", endpoint = "{kind}/rename", protocol = HtmlForm)]
pub(super) async fn rename(name: Input) -> UiResult {
    let (request, scope) = context::<FormScope>()?;
    let factor = request.state().await?.factor_by_kind(&scope.kind).ok_or(Refusal::NotEnrolled)?.id;
    scope.factor_editor.rename_factor(&request.context, factor, name.text()).await?;
    Ok(Reply::done(Outcome::Renamed, scope.page))
}

async fn summarize_rename(form: Rename) -> UiResult<ActionSummary> {
    let (request, scope) = context::<FormScope>()?;
    let state = request.state().await?;
    let factor = state.factor_by_kind(&scope.kind).ok_or(Refusal::NotEnrolled)?;
    Ok(ActionSummary::rename_factor(&factor.name, form.name.text()))
}

/// Removes the factor. Signed-in users are redirected to a confirmation page instead.
#[server(prefix = "/forms", endpoint = "{kind}/remove", protocol = HtmlForm)]
pub(super) async fn remove() -> UiResult {
    let (request, scope) = context::<FormScope>()?;
    let factor = request.state().await?.factor_by_kind(&scope.kind).ok_or(Refusal::NotEnrolled)?.id;
    if request.context.is_signed_in() {
        return Ok(Reply::redirect(Page::REMOVE_FACTOR).with("factor", factor.to_string()));
    }
    scope.factor_editor.remove_factor(&request.context, factor).await?;
    Ok(Reply::done(Outcome::Removed, scope.page))
}
