//! Loads the rail beside the page of a factor: the state of every factor, and the session.

use std::mem;

use leptos::prelude::*;

use super::components::{self, AccountSession, Beside, CardView, FactorCardState, Link, SessionView, VisitorSession};
use super::context::RequestContext;
use super::flash::Outcome;
use super::path::{END_SESSION, Page, SIGN_OUT};
use crate::holders::VisitState;
use postern_core::engine::Answer;
use postern_core::model::{FactorKind, Timestamp};
use postern_core::rules::limits;

/// Returns the cards of all factors in the order of the walkthrough. `done` is the outcome of the last form on the page
/// `here`.
pub fn cards(context: &RequestContext, state: &VisitState, here: Page, done: Option<Outcome>) -> Vec<CardView> {
    let factors = context.app.factors.iter().filter_map(|factor| Some((factor.label(), factor.page()?, factor.kind())));
    let mut next_is_named = false;
    factors
        .map(|(label, page, kind)| {
            let state = match passed_at(state, &kind) {
                Some(at) => FactorCardState::Passed(at),
                None if !mem::replace(&mut next_is_named, true) => FactorCardState::Next,
                None => FactorCardState::Closed,
            };
            let just_passed = page == here && done.is_some_and(Outcome::is_pass);
            CardView { label, path: page.path(), state, just_passed }
        })
        .collect()
}

/// Returns the link to the next step after the page `here` of a factor.
pub fn next_step(context: &RequestContext, state: &VisitState, here: Page) -> Option<Link> {
    components::next_step(&cards(context, state, here, None), here.path(), context.app.walkthrough().path())
}

fn passed_at(state: &VisitState, kind: &FactorKind) -> Option<Timestamp> {
    state.enrolled().filter(|factor| factor.kind == *kind).filter_map(|factor| factor.last_used_at).max()
}

/// Renders the page of a factor: the content beside the rail.
pub fn beside(
    context: &RequestContext,
    state: &VisitState,
    here: Page,
    done: Option<Outcome>,
    content: AnyView,
) -> Answer<AnyView> {
    let (cards, session) = (cards(context, state, here, done), session_of(state)?);
    Ok(view! { <Beside cards=cards session=session here=here.path()>{content}</Beside> }.into_any())
}

/// Returns the session as the rail and the overview show it.
pub fn session_of(state: &VisitState) -> Answer<SessionView> {
    let level = state.level.number();
    if state.account().is_none() {
        let (left_secs, whole_secs) =
            (state.now.secs_until(state.session.ends_at), limits::VISITOR_SESSION_LIFETIME.as_secs());
        return Ok(SessionView::Visitor(VisitorSession {
            left_secs,
            whole_secs,
            level,
            has_factors: state.enrolled().next().is_some(),
            end_action: END_SESSION,
        }));
    }
    let address = state.address()?.map(|address| address.to_string()).unwrap_or_default();
    Ok(SessionView::Account(AccountSession { address, level, account: Page::Account.path(), sign_out: SIGN_OUT }))
}
