//! The walkthrough: the cards of all factors, the next step, the session.

use leptos::prelude::*;

use crate::pages::parts::{
    ButtonLink, CardView, FactorCard, FactorCardState, Heading, Kind, Plain, Protection, SessionFoot, SessionView,
};

/// The scripts of `public/` that the page loads.
pub const SCRIPTS: &[&str] = &["local-time.js", "countdown.js"];

#[derive(Clone, Debug)]
pub struct OverviewView {
    pub cards: Vec<CardView>,
    pub session: SessionView,
    /// The target of the form that replaces this session with a new one.
    pub start_over: &'static str,
    /// The page that saves the factors to an account; `None` if no address is verified or the visit has an account.
    pub keep: Option<&'static str>,
}

pub fn overview(page: OverviewView) -> impl IntoView {
    let OverviewView { cards, session, start_over, keep } = page;
    let next = cards.iter().find(|card| card.state == FactorCardState::Next).cloned();
    let all_passed = cards.iter().all(|card| card.state.is_passed());
    let (heading, lede) = match session {
        SessionView::Account(_) => (t!("walkthrough-heading"), t!("walkthrough-intro-account")),
        SessionView::Visitor(_) if all_passed => (t!("walkthrough-heading-verified"), t!("walkthrough-intro-verified")),
        SessionView::Visitor(_) => (t!("walkthrough-heading"), t!("walkthrough-intro")),
    };
    // A page has at most one filled button: the next step, or else the link that saves the factors.
    let save = keep.map(|href| save(href, if next.is_some() { Kind::Outlined } else { Kind::Filled }));
    let go_on = next.map(|card| view! { <ButtonLink label=card.label.continue_to href=card.path /> });
    let cards = cards.into_iter().map(|card| view! { <FactorCard card=card /> }).collect_view();
    view! {
        <Plain class="overview">
            <Heading title=heading lede=lede />
            {go_on.map(|link| view! { <p class="next-step">{link}</p> })}
            {save}
            <ol class="doors" aria-label=t!("factor-list")>
                {cards}
            </ol>
            {all_passed.then(|| view! { <Protection /> })}
            <SessionFoot session=session start_over=all_passed.then_some(start_over) />
        </Plain>
    }
}

fn save(href: &'static str, kind: Kind) -> AnyView {
    view! {
        <p class="keep-these">
            <ButtonLink label=t!("walkthrough-keep") href=href kind=kind />
            <span class="quiet">{t!("walkthrough-keep-text")}</span>
        </p>
    }
    .into_any()
}
