//! The routes and page-loading code that `/totp` and `/hotp` share.

use postern_core::engine::Result;
use postern_core::model::{FactorState, Hint, NextAttempt};
use postern_sign_in::factors::oath::{Check, FormScope, OathService, OathSetting, SCRIPTS, Status, add_page};
use postern_web::ui::factor::AnswerState;
use postern_web::ui::prelude::*;

use super::drawing::Drawing;
use super::explanation::Explanation;
use super::forms::{Remove, Rename, StartOver, summarize_rename};
use crate::attacks::{self, AttackServices, Target};
use crate::progress::{NextStep, with_rail};

/// The parts of a walkthrough step that differ between TOTP and HOTP.
pub trait OathStep: OathSetting {
    const PAGE: Page;

    /// Returns the success message for a form submission.
    fn success_message(outcome: Outcome) -> Option<Message>;

    /// Returns the data for showing how the last accepted code was computed, or `None` if no code was accepted yet.
    fn explain(state: &FactorState, skew: u8) -> Result<Option<Explanation>>;

    fn view(status: Status<Self>, page: PageState) -> AnyView;
}

/// The number of TOTP time steps that are accepted before and after the current one, to allow for clock drift.
#[derive(Clone, Copy)]
pub struct TotpSkew(pub u8);

/// Returns the routes of the TOTP or HOTP step: its page, the forms that both steps share, and its own `forms`.
pub fn routes<S: OathStep>(forms: Router<FormScope>, identity: &IdentityServices, skew: TotpSkew) -> Router {
    forms
        .route(S::PAGE.path(), get(load_page::<S>).layer((map_response(keep_opener), Extension(skew))))
        .merge(form::<Check>(S::PAGE).at(S::KIND))
        .merge(form::<StartOver>(S::PAGE).at(S::KIND))
        .merge(form::<Rename>(S::PAGE).at(S::KIND).summary(summarize_rename))
        .merge(form::<Remove>(S::PAGE).at(S::KIND))
        .with_state(FormScope::new(S::KIND, S::PAGE, identity))
        .merge(attacks::routes(identity, &S::KIND, S::PAGE))
}

/// View state shared by the TOTP and HOTP pages.
#[derive(Clone)]
pub struct PageState {
    pub kind: FactorKind,
    pub flash: FlashMessage,
    pub next_attempt: NextAttempt,
    pub now: Timestamp,
    /// The destination of the "next step" button. `None` until the factor is confirmed.
    pub next_step: Option<NextStep>,
    /// The inputs of the last accepted code. Set only after an anonymous visitor has enrolled.
    pub explanation: Option<Explanation>,
    /// The drawing with the movable clock or counter. Set only after an anonymous visitor has enrolled.
    pub drawing: Option<Drawing>,
    /// The data for simulating attacks on this sign-in method. Set only after an anonymous visitor has enrolled.
    pub target: Option<Target>,
}

impl PageState {
    /// Returns the likely cause of a wrong code during enrolment.
    pub fn hint(&self) -> Option<&Hint> {
        if let Refusal::Wrong { hint, .. } = self.flash.refusal()? { hint.as_ref() } else { None }
    }

    pub fn answer(&self, wording: &dyn Wording) -> AnswerState {
        AnswerState::new(self.flash.refusal(), self.next_attempt, self.now, wording)
    }

    /// Returns the page's error or success banner.
    pub fn note<S: OathStep>(&self, status: &Status<S>, wording: &dyn Wording) -> Option<NoteView> {
        let refusal = match status {
            Status::None => self.flash.note(self.now, wording),
            _ => self.answer(wording).note,
        };
        refusal.or_else(|| self.flash.outcome().and_then(S::success_message).map(NoteView::done))
    }
}

async fn load_page<S: OathStep>(
    FactorOwner(visitor): FactorOwner,
    State(scope): State<FormScope>,
    Extension(skew): Extension<TotpSkew>,
) -> UiResult {
    let attacks = AttackServices::new(&scope.identity);
    let service = OathService::<S>::new(&scope.identity);
    let mut flash = visitor.flash(S::PAGE).await?;
    let state = visitor.state().await?;
    let status = service.browser_status(&state)?;
    // Check for an unfinished enrolment that is hidden until the user re-authenticates. In that case a factor exists,
    // although `status` is `None`. Redirect to the page that resumes the enrolment, because starting again would
    // discard its secret.
    if matches!(status, Status::None) && state.factor_by_kind(&S::KIND).is_some() {
        return Ok(Reply::redirect(add_page::<S>()));
    }

    let outcome = flash.outcome();
    if flash.refusal().is_none() && state.has_expired_enrolment(&S::KIND) {
        flash = Refusal::NotEnrolled.into();
    }

    let throwaway = state.enrolled().find(|factor| factor.kind == S::KIND && state.account().is_none());
    let explanation = throwaway.map(|factor| S::explain(&factor.state, skew.0)).transpose()?.flatten();
    let target = Target::load(&attacks, &visitor, &state, &S::KIND).await?;
    let drawing = match (&explanation, &target) {
        (Some(explanation), Some(target)) => {
            Some(Drawing::new(explanation, &target.stand_in, Drawing::requested_offset())?)
        }
        _ => None,
    };

    let page = PageState {
        target,
        explanation,
        drawing,
        next_attempt: match status {
            // Nothing is enrolled yet, so the user cannot try a code.
            Status::None => NextAttempt::Never,
            _ => scope.identity.verifier.next_attempt(state.session.user, &S::KIND, state.now).await?,
        },
        kind: S::KIND,
        flash,
        now: state.now,
        next_step: if let Status::Enrolled(_) = status { NextStep::after(&state, S::PAGE) } else { None },
    };
    let content = S::view(status, page);
    Ok(Reply::page(S::default_name(), SCRIPTS, with_rail(&state, S::PAGE, outcome, content)?))
}
