//! View models for the factor pages' sidebar (navigation rail).

use leptos::prelude::*;
use postern_core::engine::Result;
use postern_core::model::{FactorKind, Timestamp};
use postern_identity::sessions::SessionState;

use super::components::{self, CardView, FactorCardState, NextStep, RailLayout, SessionView};
use super::factor::catalog;
use super::flash::Outcome;
use super::path::Page;

/// Builds the factor cards in walkthrough order. `outcome` comes from the current page's flash message.
pub fn cards(state: &SessionState, current_page: Page, outcome: Option<Outcome>) -> Vec<CardView> {
    let catalog = catalog();
    let steps: Vec<_> = catalog.iter().filter_map(|factor| Some((factor, factor.page()?))).collect();
    let verified: Vec<_> = steps.iter().map(|(factor, _)| last_verified_at(state, &factor.kind())).collect();

    // A visitor only moves forward, so that every path reaches the results. An account skips nothing.
    let current_step = steps.iter().position(|(_, page)| *page == current_page);
    let reached = current_step.or_else(|| verified.iter().rposition(Option::is_some));
    let reached = reached.filter(|_| state.account().is_none()).unwrap_or_default();

    steps
        .into_iter()
        .zip(card_states(&verified, reached))
        .map(|((factor, page), card_state)| {
            let kind = factor.kind();
            let is_untried = state.account().is_none() && state.factor_by_kind(&kind).is_none();
            let begin_action = factor.begin_action().filter(|_| is_untried);
            let just_passed = page == current_page && outcome.is_some_and(Outcome::is_verification);
            CardView {
                kind,
                label: factor.walkthrough_label(),
                icon: factor.icon(),
                level: factor.strength().level(),
                path: page.path(),
                begin_action,
                state: card_state,
                just_passed,
            }
        })
        .collect()
}

/// Unverified steps before the index `reached` were skipped, and the first of the others is next.
fn card_states(verified: &[Option<Timestamp>], reached: usize) -> impl Iterator<Item = FactorCardState> {
    let next = (reached..verified.len()).find(|&step| verified[step].is_none());
    verified.iter().enumerate().map(move |(step, verified_at)| match *verified_at {
        Some(at) => FactorCardState::Passed(at),
        None if step < reached => FactorCardState::Skipped,
        None if Some(step) == next => FactorCardState::Next,
        None => FactorCardState::Closed,
    })
}

/// Returns the walkthrough step after `current_page`.
pub fn next_step(state: &SessionState, current_page: Page) -> Option<NextStep> {
    components::next_step(&cards(state, current_page, None), current_page.path(), state.account().is_none())
}

/// Returns when a factor of this kind was last used.
fn last_verified_at(state: &SessionState, kind: &FactorKind) -> Option<Timestamp> {
    state.enrolled().filter(|factor| factor.kind == *kind).filter_map(|factor| factor.last_used_at).max()
}

/// Wraps a factor page's content in the sidebar layout.
///
/// # Errors
/// Fails if the account's address is unreadable.
pub fn with_rail(
    state: &SessionState,
    current_page: Page,
    outcome: Option<Outcome>,
    content: AnyView,
) -> Result<AnyView> {
    let cards = cards(state, current_page, outcome);
    let session = session_view(state)?;
    Ok(view! { <RailLayout cards=cards session=session here=current_page.path()>{content}</RailLayout> }.into_any())
}

/// Builds the session summary for the sidebar and overview page.
///
/// # Errors
/// Fails if the account's address is unreadable.
pub fn session_view(state: &SessionState) -> Result<SessionView> {
    let address = if state.account().is_some() { Some(state.address()?) } else { None };
    Ok(SessionView {
        level: state.level.number(),
        account: address.map(|address| address.map(|address| address.to_string()).unwrap_or_default()),
        expires_in_secs: state.now.secs_until(state.session.expires_at),
        has_factors: state.enrolled().next().is_some(),
    })
}
