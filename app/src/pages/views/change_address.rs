//! The page that changes the email address of an account: asks for the new address, then for the code that was sent to
//! it.

use leptos::prelude::*;

use super::email_code_cards::{Actions, AddressForm, AskCard, Sent, SentCard};
use crate::i18n::Message;
use crate::pages::parts::{Heading, Note, Plain};
use crate::web::refusals::Wording;

/// The scripts of `public/` that the page loads.
pub const SCRIPTS: &[&str] = &["local-time.js", "countdown.js", "submit-code.js"];

#[derive(Clone, Debug)]
pub struct ChangeAddressView {
    /// The current address.
    pub current: String,
    pub actions: Actions,
    pub stage: Stage,
    pub back: &'static str,
}

#[derive(Clone, Debug)]
pub enum Stage {
    Ask(AddressForm),
    Sent(Sent),
}

pub fn change_address(page: ChangeAddressView) -> impl IntoView {
    let ChangeAddressView { current, actions, stage, back } = page;
    let content = match stage {
        Stage::Ask(form) => view! {
            <Heading title=t!("change-address-heading") lede=t!("change-address-intro", current = &current) />
            {form.note.clone().map(|note| view! { <Note note=note /> })}
            <AskCard send=actions.send form=form label=t!("change-address-address") hint=t!("change-address-hint") />
        }
        .into_any(),
        Stage::Sent(sent) => view! {
            <Heading title=t!("change-address-sent-heading") lede=t!("email-code-sent-to", address = &sent.address) />
            {sent.note.clone().map(|note| view! { <Note note=note /> })}
            <SentCard sent=sent actions=actions />
        }
        .into_any(),
    };
    view! {
        <Plain class="act">
            {content}
            <p><a href=back>{t!("change-address-back")}</a></p>
        </Plain>
    }
}

/// The messages for a refused new address.
pub struct NewAddressWording;

impl Wording for NewAddressWording {
    fn missing(&self) -> Message {
        message!("email-code-no-address")
    }

    fn address_taken(&self) -> Message {
        message!("change-address-address-taken")
    }

    fn address_of_account(&self) -> Message {
        message!("change-address-same-address")
    }

    fn sign_up_closed(&self) -> Message {
        message!("change-address-not-accepted")
    }
}
