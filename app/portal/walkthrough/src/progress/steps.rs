//! The walkthrough's four steps, a session's progress through them, and the "next step" button.

use postern_core::factor::{email_code, hotp, passkey, totp};
use postern_core::model::FactorRecord;
use postern_web::ui::prelude::*;

use crate::paths;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum StepState {
    Closed,
    Next,
    Passed,
}

impl StepState {
    pub const fn is_passed(self) -> bool {
        matches!(self, Self::Passed)
    }

    pub const fn class(self) -> &'static str {
        match self {
            Self::Closed => "closed",
            Self::Next => "next",
            Self::Passed => "passed",
        }
    }
}

/// The view model of a step.
#[derive(Clone, Debug, Hash)]
pub struct Step {
    pub kind: FactorKind,
    pub page: Page,
    pub icon: IconName,
    pub name: String,
    /// A sentence that describes the method.
    pub summary: String,
    /// The form URL that starts a TOTP or HOTP enrolment with default settings. Set only for an anonymous visitor who
    /// has not started that enrolment yet.
    begin_action: Option<&'static str>,
    pub state: StepState,
    /// Whether the user has just verified this method. If so, the step's icon is animated.
    pub just_passed: bool,
}

impl Step {
    /// Returns all steps in walkthrough order, in the not-started state (`Closed`).
    pub fn all() -> Vec<Self> {
        macro_rules! step {
            ($id:literal, $kind:expr, $page:expr, $icon:expr, $begin_action:expr) => {
                Self {
                    kind: $kind,
                    page: $page,
                    icon: $icon,
                    name: t!($id),
                    summary: t!($id, "summary"),
                    begin_action: $begin_action,
                    state: StepState::Closed,
                    just_passed: false,
                }
            };
        }
        vec![
            step!("step-email", email_code::KIND, Page::EMAIL_CODE, IconName::Mail, None),
            step!("step-totp", totp::KIND, Page::TOTP, IconName::Smartphone, Some(paths::BEGIN_TOTP)),
            step!("step-hotp", hotp::KIND, Page::HOTP, IconName::Token, Some(paths::BEGIN_HOTP)),
            step!("step-passkey", passkey::KIND, Page::PASSKEYS, IconName::Key, None),
        ]
    }

    /// Returns all walkthrough steps with the session's progress. `here` is the current page. `outcome` is the result
    /// of the form that the user has just submitted, if any.
    pub fn list(state: &SessionState, here: Page, outcome: Option<Outcome>) -> Vec<Self> {
        let mut steps = Self::all();
        let verified: Vec<_> = steps.iter().map(|step| last_used_factor(state, &step.kind).is_some()).collect();
        let is_visitor = state.account().is_none();
        let has_passed =
            matches!(outcome, Some(Outcome::AddressVerified | Outcome::FactorConfirmed | Outcome::KeyVerified));

        // Work out `reached`, the index of the earliest step that may be suggested next. For an anonymous visitor, it
        // is the current step, so that they are not sent back to a step that they skipped. For a signed-in user, it
        // is 0.
        let current = steps.iter().position(|step| step.page == here);
        let reached = current.or_else(|| verified.iter().rposition(|is_verified| *is_verified));
        let reached = reached.filter(|_| is_visitor).unwrap_or_default();

        for (step, step_state) in steps.iter_mut().zip(step_states(&verified, reached)) {
            let is_untried = is_visitor && state.factor_by_kind(&step.kind).is_none();
            step.begin_action = step.begin_action.filter(|_| is_untried);
            step.state = step_state;
            step.just_passed = has_passed && step.page == here;
        }
        steps
    }
}

/// Returns the state of each walkthrough step. `verified` says whether each step was passed. `reached` is the
/// index of the step that the user has got to, so no step before it is suggested next.
fn step_states(verified: &[bool], reached: usize) -> impl Iterator<Item = StepState> {
    let next = (reached..verified.len()).find(|&step| !verified[step]);
    verified.iter().enumerate().map(move |(step, is_verified)| match is_verified {
        true => StepState::Passed,
        false if Some(step) == next => StepState::Next,
        false => StepState::Closed,
    })
}

/// Returns the most recently used factor of this kind, together with the time of that use.
pub fn last_used_factor<'a>(state: &'a SessionState, kind: &FactorKind) -> Option<(&'a FactorRecord, Timestamp)> {
    let factors = state.enrolled().filter(|factor| factor.kind == *kind);
    factors.filter_map(|factor| Some((factor, factor.last_used_at?))).max_by_key(|(_, at)| *at)
}

/// The destination of the "next step" button.
#[derive(Clone, Debug)]
pub struct NextStep {
    page: Page,
    begin_action: Option<&'static str>,
}

impl NextStep {
    /// Returns the destination of the "next step" button on the current page, `here`.
    pub fn after(state: &SessionState, here: Page) -> Option<Self> {
        Self::find(&Step::list(state, here, None), here, state.account().is_none())
    }

    /// Returns where the "next step" button leads: to the step marked `Next`. If no step is left, it leads an anonymous
    /// visitor to the results page. Returns `None` if there is no other page to go to.
    pub fn find(steps: &[Step], here: Page, is_visitor: bool) -> Option<Self> {
        let Some(next) = steps.iter().find(|step| step.state == StepState::Next) else {
            let results = Self { page: paths::RESULTS, begin_action: None };
            return is_visitor.then_some(results);
        };

        (next.page != here).then_some(Self { page: next.page, begin_action: next.begin_action })
    }
}

/// The button to the next step. For TOTP and HOTP, the button also starts the enrolment, which saves a click.
#[component]
pub fn NextStepButton(next: NextStep) -> impl IntoView {
    let label = if next.page == paths::RESULTS { t!("walkthrough-results") } else { t!("walkthrough-continue") };
    match next.begin_action {
        Some(action) => view! { <ButtonForm repeatable=true action label /> }.into_any(),
        None => view! { <ButtonLink label href=next.page.path() /> }.into_any(),
    }
}
