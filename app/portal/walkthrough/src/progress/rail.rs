//! The layout that all steps share: the step's content, and a sidebar (called the rail in the code) that links to each
//! step.

use postern_web::ui::prelude::*;

use super::door::Door;
use super::session::{SessionPanel, SessionSummary};
use super::steps::{Step, StepState};
use crate::paths;

/// Adds the progress sidebar ("rail") to `content`. `here` is the current page. `outcome` is the result of the form
/// that the user has just submitted, if any.
pub fn with_rail(state: &SessionState, here: Page, outcome: Option<Outcome>, content: AnyView) -> UiResult<AnyView> {
    Ok(layout(Step::list(state, here, outcome), SessionSummary::new(state)?, here, content))
}

/// Renders `content` beside a sidebar with the steps and the session summary. On phones, the steps and the remaining
/// time appear above the content.
pub fn layout(steps: Vec<Step>, session: SessionSummary, here: Page, content: AnyView) -> AnyView {
    let skip = skip_target(&steps, here).filter(|_| session.account.is_none());
    let skip = skip.map(|page| prerendered(&page, |page| skip_link(*page)));
    let navigation = prerendered(&(steps, here), |(steps, here)| navigation(steps, *here));

    view! {
        <div class="beside">
            <main id="page" tabindex="-1">{content}{skip}</main>
            <div class="rail">
                {navigation}
                <SessionPanel session />
            </div>
        </div>
    }
    .into_any()
}

fn navigation(steps: &[Step], here: Page) -> AnyView {
    let links = steps.iter().map(|step| step_link(step.clone(), here)).collect_view();
    view! { <nav aria-label=t!("factor-list")><ol class="rail-doors">{links}</ol></nav> }.into_any()
}

fn step_link(step: Step, here: Page) -> AnyView {
    let Step { name, page, state, just_passed, .. } = step;
    let caption = match state {
        StepState::Closed => t!("factor-not-tried"),
        StepState::Next => t!("factor-next"),
        StepState::Passed => t!("factor-verified"),
    };
    let content = view! {
        <Door state just_passed />
        <span class="rail-words">
            <span class="rail-name">{name}</span>
            <span class="rail-small">{caption}</span>
        </span>
    };

    let href = with_return_address(page.path());
    let current = (page == here).then_some("page");
    view! { <li><a class="rail-door" href=href aria-current=current>{content}</a></li> }.into_any()
}

/// Returns the page to which the current step, `here`, can be skipped. Returns `None` if the step is already verified.
fn skip_target(steps: &[Step], here: Page) -> Option<Page> {
    let mut remaining = steps.iter().filter(|step| !step.state.is_passed());
    remaining.find(|step| step.page == here)?;
    Some(remaining.next().map_or(paths::RESULTS, |step| step.page))
}

fn skip_link(page: Page) -> AnyView {
    let label = if page == paths::RESULTS { t!("walkthrough-skip", "last") } else { t!("walkthrough-skip") };
    view! { <p class="skip-step"><ButtonLink label href=page.path() kind=Kind::Quiet /></p> }.into_any()
}
