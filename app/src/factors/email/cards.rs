//! Components for pages that verify an email code: first the address, then the code.

use std::fmt::Display;

use crate::holders::{Delivery, SentCode};
use crate::i18n::Message;
use crate::ui::factor::{ChallengeForm, ChallengeRequest};
use crate::ui::prelude::*;
use postern_core::model::{Hint, NextAttempt, Refusal, Timestamp};

/// The form that asks for an address.
#[derive(Clone, Debug, Default)]
pub struct AddressForm {
    /// The text that was entered before a refusal.
    pub value: String,
    pub note: Option<NoteView>,
    /// Whether the address itself was refused.
    pub is_invalid: bool,
}

impl AddressForm {
    /// `flash` is the message of the last form, which may have been another form.
    pub fn new(flash: Option<&FlashMessage>, now: Timestamp, wording: &dyn Wording) -> Self {
        let (typed, refusal) = (flash.and_then(|flash| flash.echoed("address")), flash.and_then(FlashMessage::refusal));
        Self {
            value: typed.unwrap_or_default().to_owned(),
            note: refusal.map(|refusal| describe(refusal, now, wording)),
            is_invalid: typed.is_some() && refusal.is_some_and(Refusal::is_about_input),
        }
    }
}

/// A code that was sent.
#[derive(Clone, Debug)]
pub struct SentCodeView {
    /// The unmasked address, as this browser entered it or is signed in with it.
    pub address: String,
    /// The number of digits of the code.
    pub digits: u8,
    pub attempts_left: u32,
    pub expires_in_secs: u64,
    /// Seconds until another code can be sent; 0 if it can be sent immediately.
    pub resend_in_secs: u64,
    pub note: Option<NoteView>,
    /// Whether the entered code was refused.
    pub is_invalid: bool,
    /// Whether the code has expired or was answered incorrectly too often.
    pub is_void: bool,
}

impl SentCodeView {
    /// `flash` is the message of the last form.
    pub fn new(code: &SentCode<impl Display>, flash: Option<&FlashMessage>, now: Timestamp) -> Self {
        let is_resent = flash.and_then(FlashMessage::outcome) == Some(Outcome::CodeResent);
        let refusal = if now >= code.expires_at {
            Some(&Refusal::NoPendingCode)
        } else if code.next_attempt == NextAttempt::Never {
            Some(&Refusal::CodeVoid { resend_at: code.resend_at })
        } else {
            flash.and_then(FlashMessage::refusal)
        };
        let note = refusal.map(|refusal| describe(refusal, now, &CodeWording { digits: code.digits }));
        Self {
            address: code.to.to_string(),
            digits: code.digits,
            attempts_left: if let NextAttempt::Left(left) = code.next_attempt { left } else { 0 },
            expires_in_secs: now.secs_until(code.expires_at),
            resend_in_secs: now.secs_until(code.resend_at),
            note: note.or_else(|| is_resent.then(|| NoteView::info(message!("email-code-new-code")))),
            is_invalid: refusal.is_some_and(Refusal::is_about_input),
            is_void: matches!(refusal, Some(Refusal::NoPendingCode | Refusal::CodeVoid { .. })),
        }
    }
}

/// The field for the address, with its button.
#[component]
pub fn AddressCard(
    #[prop(into)] send: String,
    form: AddressForm,
    #[prop(default = t!("email-code-address"))] label: String,
    #[prop(into)] hint: String,
    #[prop(default = "email")] autocomplete: &'static str,
) -> impl IntoView {
    let AddressForm { value: typed, is_invalid: is_marked, .. } = form;
    view! {
        <Card>
            <PostForm once=true action=send>
                <TextField
                    label=label
                    name="address"
                    value=typed
                    kind="email"
                    autocomplete=autocomplete
                    hint=hint
                    refused=is_marked
                    autofocus=true
                >
                    <Submit label=t!("email-code-send") />
                </TextField>
            </PostForm>
        </Card>
    }
}

/// Returns the step-up form of an account without a second factor.
pub(super) fn challenge_form(request: ChallengeRequest<'_>) -> ChallengeForm {
    let send = request.send_action();
    let (note, form) = match &request.choice.delivery {
        Some(Delivery::Sent(code)) => {
            let sent = SentCodeView::new(code, request.flash, request.now);
            let intro = view! { <p class="quiet">{t!("email-code-sent-to", address = &sent.address)}</p> };
            (sent.note.clone(), view! { {intro}<CodeEntryCard sent verify=request.action resend=send /> }.into_any())
        }
        Some(Delivery::NotSent { to }) => {
            let (intro, label) = (t!("challenge-email-goes-to", address = to), t!("challenge-email-send"));
            let card = view! { <Card><p>{intro}</p><ButtonForm once=true action=send label /></Card> };
            (request.state(&DefaultWording).note, card.into_any())
        }
        None => (None, ().into_any()),
    };
    ChallengeForm { note: note.map(|note| view! { <Note note /> }).into_any(), form }
}

/// The field for the code or, if the code is void, the button that sends a new one.
#[component]
pub fn CodeEntryCard(
    sent: SentCodeView,
    #[prop(into)] verify: String,
    #[prop(into)] resend: String,
    /// The form that discards the code, if the user may choose another address.
    #[prop(optional, into)]
    another: Option<String>,
) -> impl IntoView {
    // The button is filled only if a new code is needed and can be sent immediately.
    let kind = if sent.is_void && sent.resend_in_secs == 0 { Kind::Filled } else { Kind::Outlined };
    let countdown = view! { <Countdown text=countdown!("email-code-resend-in") secs=sent.resend_in_secs /> };
    let buttons = view! {
        <div class="actions">
            <ButtonForm once=true action=resend label=t!("email-code-resend") kind />
            {another.map(|action| view! { <ButtonForm action label=t!("sign-in-wrong-address") kind=Kind::Quiet /> })}
        </div>
    };
    if sent.is_void {
        return view! { <Card><p class="quiet">{countdown}</p>{buttons}</Card> }.into_any();
    }
    let tries_left = t!("email-code-attempts-left", count = sent.attempts_left);
    let attempts =
        if sent.is_invalid { view! { <strong>{tries_left}</strong> }.into_any() } else { tries_left.into_any() };
    let hint = view! {
        {t!("email-code-spaces")}
        " "
        {attempts}
        " "
        <Countdown text=countdown!("email-code-expires") secs=sent.expires_in_secs />
    };
    view! {
        <Card>
            <PostForm once=true action=verify>
                <CodeField label=t!("email-code-code") digits=sent.digits refused=sent.is_invalid autofocus=true hint=hint.into_any()>
                    <Submit label=t!("email-code-confirm") />
                </CodeField>
            </PostForm>
            <div class="aside">
                <h2>{t!("email-code-not-received")}</h2>
                <p class="quiet">{t!("email-code-check-spam")}" "{countdown}</p>
                {buttons}
            </div>
        </Card>
    }.into_any()
}

/// The messages for a refused address.
pub struct AddressWording;

impl Wording for AddressWording {
    fn missing(&self) -> Message {
        message!("email-code-no-address")
    }
}

/// The messages for a refused code from an email.
struct CodeWording {
    digits: u8,
}

impl Wording for CodeWording {
    fn missing(&self) -> Message {
        message!("email-code-no-code")
    }

    fn malformed(&self) -> Message {
        Message::new(t!("email-code-malformed"), t!("email-code-malformed", "text", digits = self.digits))
    }

    fn wrong(&self, _hint: Option<&Hint>) -> Message {
        message!("email-code-wrong")
    }
}
