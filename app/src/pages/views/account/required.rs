//! The account page while a required second factor is missing. Everything else is hidden until one is added.

use leptos::prelude::*;

use crate::pages::parts::{
    ButtonLink, CardView, FactorCard, FactorCardState, Heading, Plain, SessionFoot, SessionView,
};

#[derive(Clone, Debug)]
pub struct RequiredView {
    /// The second factors.
    pub cards: Vec<CardView>,
    /// Whether a recovery link opened the session.
    pub is_recovery: bool,
    pub session: SessionView,
}

pub fn required(page: RequiredView) -> impl IntoView {
    let RequiredView { cards, is_recovery, session } = page;
    let lede = if is_recovery { t!("recovery-enrol-intro") } else { t!("account-required-intro") };
    let next = cards.iter().find(|card| card.state == FactorCardState::Next).cloned();
    let cards = cards.into_iter().map(|card| view! { <FactorCard card=card /> }).collect_view();
    view! {
        <Plain class="overview">
            <Heading title=t!("account-required-heading") lede=lede />
            <ol class="doors three">{cards}</ol>
            {next.map(|card| view! { <p class="next-step"><ButtonLink label=card.label.continue_to href=card.path /></p> })}
            <SessionFoot session=session start_over=None />
        </Plain>
    }
}
