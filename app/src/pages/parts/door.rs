//! The card of a factor with its picture, a door. The door is outlined at first, has a coloured frame if the factor is
//! next, and is filled once the factor is passed.

use leptos::prelude::*;

use super::embed::embed;
use super::{Link, Moment};
use crate::i18n::SLOT;
use crate::web::factor::FactorLabel;
use postern_core::model::Timestamp;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FactorCardState {
    Closed,
    Next,
    Passed(Timestamp),
}

impl FactorCardState {
    pub const fn is_passed(self) -> bool {
        matches!(self, Self::Passed(_))
    }

    const fn class(self) -> &'static str {
        match self {
            Self::Closed => "closed",
            Self::Next => "next",
            Self::Passed(_) => "passed",
        }
    }
}

/// A factor in the list of all factors.
#[derive(Clone, Debug)]
pub struct CardView {
    pub label: FactorLabel,
    pub path: &'static str,
    pub state: FactorCardState,
    /// Whether the previous request passed the factor, which animates the picture.
    pub just_passed: bool,
}

/// Returns the link to the next factor or, if all are passed, to `after_all`. Returns `None` if `here` is the page of
/// the next factor.
pub fn next_step(cards: &[CardView], here: &str, after_all: &'static str) -> Option<Link> {
    if cards.iter().all(|card| card.state.is_passed()) {
        return Some(Link { label: t!("walkthrough-continue"), path: after_all });
    }
    let next = cards.iter().find(|card| card.state == FactorCardState::Next && card.path != here)?;
    Some(Link { label: next.label.continue_to.clone(), path: next.path })
}

/// The picture alone. The text beside it always states the same.
#[component]
pub fn Door(state: FactorCardState, #[prop(optional)] just_passed: bool) -> impl IntoView {
    let class = format!("door {}{}", state.class(), if just_passed { " opening" } else { "" });
    view! {
        <svg class=class viewBox="0 0 72 92" width="72" height="92" aria-hidden="true" focusable="false">
            <path class="door-frame" d="M3 89V36a33 33 0 0 1 66 0v53Z" />
            <path class="door-leaf" d="M14 89V38a22 22 0 0 1 44 0v51Z" />
            <path class="door-fill" d="M12 91V38a24 24 0 0 1 48 0v53Z" />
            <circle class="door-knob" cx="48.500" cy="60" r="3.600" />
        </svg>
    }
}

/// A card that links to the page of the factor.
#[component]
pub fn FactorCard(card: CardView) -> impl IntoView {
    let CardView { label, path, state, just_passed } = card;
    let said = match state {
        FactorCardState::Closed => t!("factor-not-set-up").into_any(),
        FactorCardState::Next => t!("factor-next").into_any(),
        FactorCardState::Passed(at) => embed(&t!("factor-verified-at", time = SLOT), view! { <Moment at=at /> }),
    };
    view! {
        <li class=format!("door-card {}", state.class())>
            <Door state=state just_passed=just_passed />
            <div class="door-words">
                <h2><a href=path>{label.name}</a></h2>
                <p class="promise">{label.summary}</p>
                <p class="state">{said}</p>
            </div>
        </li>
    }
}
