//! Components for pages that verify an email code: first the address, then the code.

use std::fmt::Display;

use postern_core::model::{Hint, NextAttempt};
use postern_identity::factor_method::{Delivery, SentCode};
use postern_web::ui::factor::{ChallengeForm, ChallengeRequest};
use postern_web::ui::prelude::*;

use crate::hooks::hooks;

/// View state for a pending email code.
#[derive(Clone, Debug)]
pub struct SentCodeView {
    /// The recipient's email address. Not masked, because this user entered it or is signed in with it.
    pub address: String,
    /// The number of digits of the code.
    pub(crate) digits: u8,
    /// How many attempts are left. Set only if the last code that the user entered was wrong.
    pub(crate) attempts_left: Option<u32>,
    /// When the code stops being accepted.
    pub(crate) expires_at: Timestamp,
    /// Seconds until `expires_at`, for the countdown.
    pub(crate) expires_in_secs: u64,
    /// Seconds until another code can be sent; 0 if it can be sent immediately.
    pub(crate) resend_in_secs: u64,
    /// The banner that reports an error or a resent code.
    pub note: Option<NoteView>,
    /// Whether the code has expired or has no attempts left.
    pub(crate) needs_resend: bool,
}

impl SentCodeView {
    /// Builds the view state from the pending code and the last flash message.
    pub fn new(code: &SentCode<impl Display>, flash: &FlashMessage, now: Timestamp) -> Self {
        let info = match flash.outcome() {
            Some(Outcome::CodeResent) if holds_emails() || is_mail_delayed() => {
                Some(message!("email-code-new-code-held"))
            }
            Some(Outcome::CodeResent) => Some(message!("email-code-new-code")),
            Some(Outcome::CodeSentIfKnown) => Some(message!("email-code-only-if-invited")),
            _ => None,
        };
        let refusal = if now >= code.expires_at {
            Some(&Refusal::NoPendingCode)
        } else if code.next_attempt == NextAttempt::Never {
            Some(&Refusal::CodeVoid { resend_at: code.resend_at })
        } else {
            flash.refusal()
        };
        let note = refusal.map(|refusal| describe(refusal, now, &CodeWording { digits: code.digits }));
        let attempts_left = match (refusal, code.next_attempt) {
            (Some(Refusal::Wrong { .. }), NextAttempt::Left(left)) => Some(left),
            _ => None,
        };

        Self {
            address: code.to.to_string(),
            digits: code.digits,
            attempts_left,
            expires_at: code.expires_at,
            expires_in_secs: now.secs_until(code.expires_at),
            resend_in_secs: now.secs_until(code.resend_at),
            note: note.or(info.map(NoteView::info)),
            needs_resend: matches!(refusal, Some(Refusal::NoPendingCode | Refusal::CodeVoid { .. })),
        }
    }

    /// Renders the top of a code entry page: the title, the [recipient](Self::recipient) and the status banner.
    pub fn heading(&self, change: Option<&str>) -> AnyView {
        let title = if holds_emails() { t!("email-code-sent-heading", "held") } else { t!("email-code-sent-heading") };
        view! {
            <div class="heading">
                <h1>{title}</h1>
                {self.recipient(change)}
            </div>
            <Note note=self.note.clone() />
        }
        .into_any()
    }

    /// Says where the code was sent. `change` is the form action for switching to another address, if that is allowed.
    pub fn recipient(&self, change: Option<&str>) -> AnyView {
        let address = view! { <strong>{with_addresses(&self.address)}</strong> };
        let sentence = if holds_emails() {
            t!("email-code-sent-to", "held", contact = contact(), address = SLOT)
        } else if is_mail_delayed() {
            t!("email-code-sent-to", "delayed", address = SLOT)
        } else {
            t!("email-code-sent-to", address = SLOT)
        };
        let sentence = embed(&sentence, address);
        let change = change.map(change_address_button);

        view! { <div class="recipient"><p>{sentence}</p>" "{change}</div> }.into_any()
    }
}

fn is_mail_delayed() -> bool {
    use_context::<Site>().is_some_and(|site| site.is_mail_delayed())
}

/// Returns the label of a button that requests an email code. Normally this is `usual`. A portal without a mail server
/// keeps its emails for the operator to read, so there the label does not promise an email.
pub(crate) fn request_label(usual: String) -> String {
    if holds_emails() { t!("email-code-request-held") } else { usual }
}

/// Returns the sentence that tells the user how they will get a code. Normally this is `usual`. A portal without a mail
/// server keeps its emails for the operator to read, so there the sentence says whom to contact.
pub(crate) fn request_intro(usual: String) -> String {
    if holds_emails() { t!("challenge-email-goes-to", "held", contact = contact()) } else { usual }
}

/// Renders the button for switching to another email address, which posts to `action`.
pub fn change_address_button(action: &str) -> AnyView {
    let action = action.to_owned();
    let described = t!("email-code-change", "label");
    view! { <ButtonForm repeatable=true action label=t!("email-code-change") described kind=Kind::Quiet /> }.into_any()
}

/// The email address input and its submit button.
#[component]
pub fn AddressCard(
    /// The URL of the form handler that sends the code.
    #[prop(into)]
    send: String,
    /// The address that the form suggests.
    #[prop(optional)]
    value: String,
    /// Overrides the default label of the address field.
    #[prop(default = t!("email-code-address"))]
    label: String,
    /// The help text for the address field.
    #[prop(into)]
    hint: String,
    /// The look of the button.
    #[prop(optional)]
    kind: Kind,
) -> impl IntoView {
    let field = FormField::of(&send, "address");
    view! {
        <Card>
            <PostForm action=send>
                <TextField
                    label=label
                    field
                    value
                    kind="email"
                    autocomplete="email"
                    hint=hint
                    autofocus=true
                >
                    <Submit label=request_label(t!("email-code-send")) kind />
                </TextField>
            </PostForm>
        </Card>
    }
}

/// Returns the email step-up form, used for accounts without a second factor.
pub(super) fn challenge_form(request: ChallengeRequest<'_>) -> ChallengeForm {
    let send = request.send_action();
    let (note, form) = match &request.choice.delivery {
        Some(Delivery::Sent(code)) => {
            let sent = SentCodeView::new(code, request.flash, request.now);
            let intro = sent.recipient(None);
            (sent.note.clone(), view! { {intro}<CodeEntryCard sent verify=request.action resend=send /> }.into_any())
        }
        Some(Delivery::NotSent { to }) => {
            let intro = request_intro(t!("challenge-email-goes-to", address = to));
            let label = request_label(t!("challenge-email-send"));
            let card = view! { <Card><p>{intro}</p><ButtonForm action=send label /></Card> };
            (request.state(&DefaultWording).note, card.into_any())
        }
        None => (None, ().into_any()),
    };

    ChallengeForm { note: view! { <Note note /> }.into_any(), form }
}

/// The form for entering an emailed code. If the code is no longer valid, shows only a resend button.
#[component]
pub fn CodeEntryCard(
    /// The pending code, with its timers and the result of the last attempt.
    sent: SentCodeView,
    /// The URL of the form handler that verifies the code.
    #[prop(into)]
    verify: String,
    /// The URL of the form handler that sends a new code.
    #[prop(into)]
    resend: String,
    /// Whether to add a hint that codes are sent only to addresses that can sign in or sign up.
    #[prop(optional)]
    may_be_withheld: bool,
) -> impl IntoView {
    let resend = resend_form(&sent, resend);
    let is_demo = use_context::<Site>().is_some_and(|site| site.demo);
    let spam = (!is_demo && !holds_emails())
        .then(|| view! { <p class="hint">{t!("email-code-help", "spam", contact = contact())}</p> });
    if sent.needs_resend {
        return view! { <EmailDelayNote /><Card>{resend}{spam}</Card> }.into_any();
    }

    let label = t!("email-code-code", digits = sent.digits);
    let hint = sent
        .attempts_left
        .map(|left| view! { <strong>{t!("email-code-attempts-left", count = left)}</strong> }.into_any());
    let recipients = may_be_withheld.then(|| view! { <p class="hint">{t!("email-code-help", "recipients")}</p> });
    let inbox = hooks().and_then(|hooks| hooks.inbox_panel(sent.expires_at, &verify));
    let field = FormField::of(&verify, "code");
    let form = view! {
        <PostForm action=verify>
            <CodeField field label emailed=true autofocus=true hint>
                <Submit label=t!("challenge-verify") />
            </CodeField>
        </PostForm>
    };

    view! {
        <EmailDelayNote />
        <Card>
            {with_demo_panel(form, inbox)}
            <Disclosure summary=t!("email-code-help")>
                {resend}
                <p class="hint">
                    <Countdown text=countdown!("email-code-expires") secs=sent.expires_in_secs at_end=OnExpiry::Reload />
                    " "
                    {t!("email-code-help", "browser")}
                </p>
                {spam}
                {recipients}
            </Disclosure>
        </Card>
    }
    .into_any()
}

/// Renders the resend button and its cooldown timer. The button becomes the primary action once the code is invalid.
fn resend_form(sent: &SentCodeView, action: String) -> AnyView {
    let kind = if sent.needs_resend { Kind::Filled } else { Kind::Outlined };
    let secs = sent.resend_in_secs;
    let wait =
        (secs > 0).then(|| view! { <p class="hint"><Countdown text=countdown!("email-code-resend-in") secs /></p> });

    view! { <ButtonForm action label=request_label(t!("email-code-resend")) kind />{wait} }.into_any()
}

/// Error messages for the email address form.
pub struct AddressWording;

impl Wording for AddressWording {
    fn missing(&self) -> Message {
        message!("email-code-no-address")
    }
}

/// Error messages for the email code form.
struct CodeWording {
    digits: u8,
}

impl Wording for CodeWording {
    fn missing(&self) -> Message {
        message!("email-code-no-code")
    }

    fn malformed(&self) -> Message {
        message!("email-code-malformed", digits = self.digits)
    }

    fn wrong(&self, _hint: Option<&Hint>) -> Message {
        message!("email-code-wrong")
    }
}
