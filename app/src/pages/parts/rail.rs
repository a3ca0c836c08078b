//! The rail: each factor with its picture, and the session under them. On a phone the factors are a row.

use leptos::prelude::*;

use super::embed::embed;
use super::{CardView, Door, FactorCardState, Moment, SessionPanel, SessionView};
use crate::i18n::SLOT;

#[component]
pub fn Rail(cards: Vec<CardView>, session: SessionView, here: &'static str) -> impl IntoView {
    let steps = cards.into_iter().map(|card| view! { <Step card=card here=here /> }).collect_view();
    view! {
        <div class="rail">
            <nav aria-label=t!("factor-list")>
                <ol class="rail-doors">{steps}</ol>
            </nav>
            <SessionPanel session=session />
        </div>
    }
}

#[component]
fn Step(card: CardView, here: &'static str) -> impl IntoView {
    let CardView { label, path, state, just_passed } = card;
    let small = match state {
        FactorCardState::Closed => label.technical.into_any(),
        FactorCardState::Next => view! { {label.technical}" \u{b7} "{t!("factor-short-next")} }.into_any(),
        FactorCardState::Passed(at) => embed(&t!("factor-short-verified-at", time = SLOT), view! { <Moment at=at /> }),
    };
    let inside = view! {
        <Door state=state just_passed=just_passed />
        <span class="rail-words">
            <span class="rail-name">{label.name}</span>
            <span class="rail-small">{small}</span>
        </span>
    };
    let current = (path == here).then_some("page");
    view! { <li><a class="rail-door" href=path aria-current=current>{inside}</a></li> }
}
