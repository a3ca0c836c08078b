//! The head of the page: the address, the level of this session, and what to do next.

use leptos::prelude::*;

use super::Actions;
use super::factors::AddLink;
use crate::pages::parts::{Address, ButtonLink, Card, Day, Fact, Facts, OneButton, level_text};
use postern_core::model::Timestamp;

pub(super) fn head(address: String, level: u8, made: Timestamp) -> AnyView {
    view! {
        <Card>
            <Facts>
                <Fact name=t!("account-address")><strong><Address address=address /></strong></Fact>
                <Fact name=t!("account-level")>
                    {level_text(level)}
                    " "
                    <span class="quiet">{match level { 0 | 1 => t!("account-level-1"), 2 => t!("account-level-2"), _ => t!("account-level-3") }}</span>
                </Fact>
                <Fact name=t!("account-created")>
                    <Day at=made />
                </Fact>
            </Facts>
        </Card>
    }
    .into_any()
}

/// Renders the suggestion to add a second factor or recovery codes, if the account has none.
pub(super) fn offer(no_factor: bool, has_codes: bool, add: &[AddLink], actions: Actions) -> Option<AnyView> {
    let (offer, button) = if no_factor {
        let suggested = add.iter().find(|link| link.is_suggested);
        let go = suggested
            .map(|link| view! { <p><ButtonLink label=link.label.set_up.clone() href=link.path /></p> }.into_any());
        (message!("account-offer-factor"), go)
    } else if has_codes {
        return None;
    } else {
        let go = view! { <OneButton once=true action=actions.new_codes label=t!("account-get-codes") /> }.into_any();
        (message!("account-offer-codes"), Some(go))
    };
    let card = view! {
        <Card class="offer">
            <h2>{offer.title.clone()}</h2>
            <p>{offer.text.clone()}</p>
            {button}
        </Card>
    };
    Some(card.into_any())
}
