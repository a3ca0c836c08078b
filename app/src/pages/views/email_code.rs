//! `/email-code`: asks for an address, then for the code, then shows the verified address.

use leptos::prelude::*;

use super::email_code_cards::{AddressForm, AskCard, Sent, SentCard};
use crate::pages::parts::{
    Address, ButtonLink, Card, Fact, Facts, Heading, Kind, Link, Moment, Note, NoteView, OneButton,
};
use postern_core::model::Timestamp;

pub use super::email_code_cards::Actions;

/// The scripts of `public/` that the page loads.
pub const SCRIPTS: &[&str] = &["local-time.js", "countdown.js", "submit-code.js"];

#[derive(Clone, Debug)]
pub struct EmailCodeView {
    /// The link to the next step.
    pub next: Option<Link>,
    pub actions: Actions,
    pub stage: Stage,
}

#[derive(Clone, Debug)]
pub enum Stage {
    Ask(AddressForm),
    Sent(Sent),
    Proved {
        address: String,
        at: Timestamp,
        /// Whether the previous request verified the address.
        just_now: bool,
        /// Whether a code was entered that another tab had already used.
        stale: bool,
    },
}

pub fn email_code(page: EmailCodeView) -> AnyView {
    let EmailCodeView { next, actions, stage } = page;
    match stage {
        Stage::Ask(form) => ask(form, actions).into_any(),
        Stage::Sent(sent) => view! {
            <Heading title=t!("email-code-sent-heading") lede=t!("email-code-sent-to", address = &sent.address) />
            {sent.note.clone().map(|note| view! { <Note note=note /> })}
            <SentCard sent=sent actions=actions />
        }
        .into_any(),
        Stage::Proved { address, at, just_now, stale } => {
            let note = if just_now {
                Some(NoteView::done(message!("email-code-verified")))
            } else {
                stale.then(|| NoteView::info(message!("email-code-already-used")))
            };
            proved(address, at, note, next, actions).into_any()
        }
    }
}

fn ask(form: AddressForm, actions: Actions) -> impl IntoView {
    view! {
        <Heading title=t!("email-code-ask-heading") lede=t!("email-code-ask-intro") />
        {form.note.clone().map(|note| view! { <Note note=note /> })}
        <AskCard send=actions.send form=form hint=t!("email-code-address-hint") />
    }
}

fn proved(
    address: String,
    at: Timestamp,
    note: Option<NoteView>,
    next: Option<Link>,
    actions: Actions,
) -> impl IntoView {
    view! {
        <Heading title=t!("email-code-verified-heading") lede=t!("email-code-verified-intro") />
        {note.map(|note| view! { <Note note=note /> })}
        <Card>
            <Facts>
                <Fact name=t!("email-code-verified-address")>
                    <Address address=address />
                </Fact>
                <Fact name=t!("email-code-verified-at")>
                    <Moment at=at />
                </Fact>
            </Facts>
            <div class="actions">
                {next.map(|next| view! { <ButtonLink label=next.label href=next.path /> })}
                <OneButton once=true action=actions.resend label=t!("email-code-again") kind=Kind::Outlined />
                <OneButton action=actions.another label=t!("email-code-another") kind=Kind::Quiet />
            </div>
        </Card>
    }
}
