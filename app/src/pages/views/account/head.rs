//! The head of the page: the address, the level of this session, and what to do next.

use leptos::prelude::*;

use super::Actions;
use super::factors::AddLink;
use crate::pages::parts::{Address, ButtonLink, Card, Day, Fact, Facts, OneButton};
use crate::words::account::words;
use crate::words::level::describe;
use postern_core::model::Timestamp;

pub(super) fn head(address: String, level: u8, made: Timestamp) -> AnyView {
    view! {
        <Card>
            <Facts>
                <Fact name=words().address><strong><Address address=address /></strong></Fact>
                <Fact name=words().level>
                    {describe(level)}
                    " "
                    <span class="quiet">{(words().level_meaning)(level)}</span>
                </Fact>
                <Fact name=words().created>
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
        let go =
            suggested.map(|link| view! { <p><ButtonLink label=link.label.set_up href=link.path /></p> }.into_any());
        (&words().offer_factor, go)
    } else if has_codes {
        return None;
    } else {
        let go = view! { <OneButton once=true action=actions.new_codes label=words().get_codes /> }.into_any();
        (&words().offer_codes, Some(go))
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
