//! The email code, for accounts without a second factor.

use leptos::prelude::*;

use crate::pages::parts::{Card, Note, NoteView, OneButton};
use crate::pages::views::email_code_cards::{Sent, SentActions, SentCard};

#[derive(Clone, Debug)]
pub struct MailChallenge {
    /// The target of a form without fields.
    pub send: &'static str,
    /// The target of a form with the field `code`.
    pub check: &'static str,
    pub resend: &'static str,
    pub stage: MailStage,
}

#[derive(Clone, Debug)]
pub enum MailStage {
    Ask { address: String, note: Option<NoteView> },
    Sent(Sent),
}

pub(super) fn mail(challenge: MailChallenge) -> AnyView {
    let MailChallenge { send, check, resend, stage } = challenge;
    match stage {
        MailStage::Ask { address, note } => view! {
            {note.map(|note| view! { <Note note=note /> })}
            <Card>
                <p>{t!("challenge-email-goes-to", address = &address)}</p>
                <OneButton once=true action=send label=t!("challenge-email-send") />
            </Card>
        }
        .into_any(),
        MailStage::Sent(sent) => {
            let to = t!("email-code-sent-to", address = &sent.address);
            view! {
                {sent.note.clone().map(|note| view! { <Note note=note /> })}
                <p class="quiet">{to}</p>
                <SentCard sent=sent actions=SentActions { check, resend, another: None } />
            }
            .into_any()
        }
    }
}
