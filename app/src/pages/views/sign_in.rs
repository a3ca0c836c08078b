//! `/sign-in`: asks for an email address, then for the code that was sent to it, then for a second factor.

use leptos::prelude::*;

use super::challenge::{self, ChallengeView};
use super::email_code_cards::{Actions, AddressForm, AskCard, Sent, SentCard};
use crate::i18n::{Message, support_contact};
use crate::pages::parts::{
    ButtonLink, Card, FactorCardState, Heading, Kind, Note, NoteView, OneButton, Plain, StepView, Steps,
};
use crate::web::factor::ChallengeForm;
use crate::web::refusals::{Wording, sign_up_closed};
use postern_core::model::Timestamp;

/// The scripts of `public/` that the page loads.
pub const SCRIPTS: &[&str] = challenge::SCRIPTS;

pub struct SignInView {
    /// `another` also cancels a sign-in that waits for its second factor.
    pub actions: Actions,
    /// The host of the application that the browser comes from.
    pub application: Option<String>,
    pub stage: Stage,
}

pub enum Stage {
    Ask {
        form: AddressForm,
        /// The form that signs in with a passkey instead, if the portal has security keys. It also has the note.
        passkey: Option<ChallengeForm>,
        /// Whether signing in with a new address creates an account.
        creates_account: bool,
        /// The page that saves the factors of this visit to an account, if there are any.
        save: Option<&'static str>,
    },
    Sent(Sent),
    /// The email code was correct, and the account has a second factor.
    Second {
        /// The address as it was entered.
        address: String,
        /// When the email code was accepted.
        mail_at: Timestamp,
        challenge: Box<ChallengeView>,
    },
    /// The email code was correct, but the account has no usable second factor.
    NeedsRecovery {
        support: Option<String>,
    },
    /// The email code was correct, but the address has no account and sign-up is closed.
    NoAccount {
        address: String,
        /// The contact that the operator configured.
        support: Option<String>,
    },
}

pub fn sign_in(page: SignInView) -> impl IntoView {
    let SignInView { actions, application, stage } = page;
    let application = application.map(|host| view! { <p class="quiet">{t!("sign-in-to-open", host = &host)}</p> });
    let content = match stage {
        Stage::Ask { form, passkey, creates_account, save } => ask(form, passkey, creates_account, save, actions),
        Stage::Sent(sent) => view! {
            {steps(None)}
            <Heading title=t!("email-code-sent-heading") lede=t!("email-code-sent-to", address = &sent.address) />
            {sent.note.clone().map(|note| view! { <Note note=note /> })}
            <SentCard sent=sent actions=actions />
        }
        .into_any(),
        Stage::Second { address, mail_at, challenge } => view! {
            {steps(Some(mail_at))}
            <Heading title=t!("sign-in-second-heading") lede=t!("sign-in-second-intro", address = &address) />
            {challenge::challenge(*challenge)}
            <div class="way-out">
                <span class="quiet">{t!("sign-in-not-you")}</span>
                <OneButton action=actions.another label=t!("sign-in-start-over") kind=Kind::Quiet />
            </div>
        }
        .into_any(),
        Stage::NeedsRecovery { support } => view! {
            <Heading title=t!("recovery-link-needed") />
            <Card>
                <p>{t!("recovery-ask-for-link", contact = support_contact(support.as_deref()))}</p>
                <OneButton action=actions.another label=t!("sign-in-other-address") kind=Kind::Outlined />
            </Card>
        }
        .into_any(),
        Stage::NoAccount { address, support } => view! {
            <Heading title=t!("sign-in-no-account-heading") lede=t!("sign-in-no-account-intro", address = &address) />
            <Card>
                <p>{sign_up_closed(support.as_deref()).text}</p>
                <OneButton action=actions.another label=t!("sign-in-other-address") kind=Kind::Outlined />
            </Card>
        }
        .into_any(),
    };
    view! { <Plain class="sign-in">{application} {content}</Plain> }
}

fn ask(
    form: AddressForm,
    passkey: Option<ChallengeForm>,
    creates_account: bool,
    save: Option<&'static str>,
    actions: Actions,
) -> AnyView {
    let (note, passkey) = match passkey {
        Some(ChallengeForm { above, form }) => (above, Some(form)),
        None => (form.note.clone().map(|note| view! { <Note note=note /> }).into_any(), None),
    };
    let creates_account = creates_account.then(|| view! { <p class="quiet">{t!("sign-in-creates-account")}</p> });
    let save = save.map(|save| {
        view! {
            <Note note=NoteView::info(message!("sign-in-not-saved")) />
            <div class="actions">
                <ButtonLink label=t!("save-account-heading") href=save kind=Kind::Outlined />
            </div>
        }
    });
    view! {
        {steps(None)}
        <Heading title=t!("sign-in-heading") lede=t!("sign-in-intro") />
        {note}
        {save}
        <AskCard send=actions.send form=form hint=t!("sign-in-address-hint") autocomplete="username webauthn" />
        {passkey}
        {creates_account}
    }
    .into_any()
}

/// Renders both steps from the start, so that the page does not reveal whether an account has a second factor before
/// the email code was accepted.
fn steps(mail_at: Option<Timestamp>) -> AnyView {
    let (mail, second) = match mail_at {
        None => ((FactorCardState::Next, t!("sign-in-step-now")), (FactorCardState::Closed, t!("sign-in-step-if-any"))),
        Some(at) => {
            ((FactorCardState::Passed(at), t!("sign-in-step-done")), (FactorCardState::Next, t!("sign-in-step-now")))
        }
    };
    let steps = vec![
        StepView { state: mail.0, name: t!("sign-in-first-step"), small: mail.1 },
        StepView { state: second.0, name: t!("sign-in-second-step"), small: second.1 },
    ];
    view! { <Steps steps=steps label=t!("sign-in-steps") /> }.into_any()
}

/// The messages for a refused sign-in.
pub struct SignInWording;

impl Wording for SignInWording {
    fn missing(&self) -> Message {
        message!("email-code-no-address")
    }

    fn address_taken(&self) -> Message {
        message!("sign-in-address-taken")
    }

    fn unknown_key(&self) -> Message {
        message!("sign-in-unknown-passkey")
    }
}
