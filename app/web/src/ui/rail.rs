//! View models for the factor pages' sidebar (navigation rail).

use std::mem;

use leptos::prelude::*;
use postern_core::engine::Result;
use postern_core::model::{FactorKind, Timestamp};
use postern_identity::users::SessionState;

use super::components::{self, CardView, FactorCardState, NextStep, RailLayout, SessionView};
use super::context::RequestContext;
use super::factor::catalog;
use super::flash::Outcome;
use super::path::Page;

/// Builds the factor cards in walkthrough order. `outcome` comes from the current page's flash message.
pub fn cards(state: &SessionState, current_page: Page, outcome: Option<Outcome>) -> Vec<CardView> {
    let catalog = catalog();
    let factors = catalog.iter().filter_map(|factor| Some((factor, factor.page()?)));
    let mut has_next = false;
    factors
        .map(|(factor, page)| {
            let kind = factor.kind();
            let is_untried = state.account().is_none() && state.factor_by_kind(&kind).is_none();
            let begin_action = factor.begin_action().filter(|_| is_untried);
            let state = card_state(last_verified_at(state, &kind), &mut has_next);
            let just_passed = page == current_page && outcome.is_some_and(Outcome::is_verification);
            CardView {
                label: factor.walkthrough_label(),
                icon: factor.icon(),
                level: factor.strength().level(),
                path: page.path(),
                begin_action,
                state,
                just_passed,
            }
        })
        .collect()
}

/// The first factor that is not verified is the next step. `has_next` records that it was found.
fn card_state(verified_at: Option<Timestamp>, has_next: &mut bool) -> FactorCardState {
    match verified_at {
        Some(at) => FactorCardState::Passed(at),
        None if !mem::replace(has_next, true) => FactorCardState::Next,
        None => FactorCardState::Closed,
    }
}

/// Returns the walkthrough step after `current_page`.
pub fn next_step(request: &RequestContext, state: &SessionState, current_page: Page) -> Option<NextStep> {
    components::next_step(&cards(state, current_page, None), current_page.path(), request.app.walkthrough().path())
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
