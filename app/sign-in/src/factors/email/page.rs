//! `/email-code`: asks for an address, then for the code, then shows the verified address.

use postern_core::factor::email_code::{KIND, Purpose};
use postern_core::model::{EmailAddress, Refusal, Timestamp};
use postern_identity::email::CodeForm;
use postern_identity::sessions::SessionState;
use postern_web::ui::prelude::*;
use postern_web::ui::{next_step, with_rail};

use super::attacks::attack_card;
use super::cards::{AddressCard, AddressForm, AddressWording, CodeEntryCard, SentCodeView};
use super::forms::{ResendCode, SendCode, UseAnotherAddress, VerifyCode, forms};
use super::service::{EmailCode, EmailCodes};
use crate::factors::attacks::{AttackLog, CodeAttacks};
use crate::factors::findings::Finding::{Passed, Remark};
use crate::factors::findings::{FindingsCard, finding_row};
use crate::factors::step_heading::StepHeading;

pub(super) const PAGE: Page = Page::EMAIL_CODE;
const SCRIPTS: &[&str] = &["countdown.js", "submit-code.js"];
const SCOPE: &str = "email-code";

pub(super) fn routes() -> Routes {
    Routes::new().page(PAGE, load_page).merge(forms(SCOPE, PAGE, CodeForm::ConfirmAddress))
}

async fn load_page() -> UiResult {
    let (request, codes) = context::<EmailCodes>()?;
    let flash = request.flash(PAGE).await?.unwrap_or_default();
    let state = request.state().await?;
    let pending = codes.pending(&request.context, Purpose::Prove).await?;
    let verified = load_verified(&request, &state).await?;
    let next = next_step(&state, PAGE);
    let done = flash.outcome();
    let now = state.now;
    let content = view! { <EmailCodePage pending verified flash next now /> };
    Ok(Reply::page(t!("email-code-title"), SCRIPTS, with_rail(&state, PAGE, done, content.into_any())?))
}

/// A confirmed address.
struct Verified {
    address: EmailAddress,
    at: Timestamp,
    /// The code that confirmed it. Like `attacks`, only a visitor has it.
    code: Option<String>,
    attacks: Option<CodeAttacks>,
}

async fn load_verified(request: &RequestContext, state: &SessionState) -> UiResult<Option<Verified>> {
    let at = state.factor_by_kind(&KIND).and_then(|factor| factor.last_used_at);
    let Some((address, at)) = state.address()?.zip(at) else { return Ok(None) };

    let log = AttackLog::load(request).await?;
    let code = log.last_answer(&KIND).map(str::to_owned);
    let attacks = state.account().is_none().then(|| CodeAttacks::new(request, &log, KIND));
    Ok(Some(Verified { address, at, code, attacks }))
}

#[component]
fn EmailCodePage(
    pending: Option<EmailCode>,
    verified: Option<Verified>,
    flash: FlashMessage,
    next: Option<NextStep>,
    now: Timestamp,
) -> impl IntoView {
    let edits_address = flash.outcome() == Some(Outcome::AnotherAddress) || flash.echoed("address").is_some();
    match (pending, verified, flash.refusal()) {
        (Some(code), ..) if !edits_address => {
            let sent = SentCodeView::new(&code, Some(&flash), now);
            view! {
                <Heading title=t!("email-code-sent-heading") lede=t!("email-code-sent-to", address = &sent.address) />
                {sent.note.clone().map(|note| view! { <Note note /> })}
                <CodeEntryCard
                    sent
                    verify={action::<VerifyCode>(SCOPE)}
                    resend={action::<ResendCode>(SCOPE)}
                    another={action::<UseAnotherAddress>(SCOPE)}
                />
            }
            .into_any()
        }
        // If the email address is verified, `NoPendingCode` means that another tab has already used the code.
        (None, Some(verified), refusal @ (None | Some(Refusal::NoPendingCode))) if !edits_address => {
            let note = match flash.outcome() {
                Some(Outcome::AddressVerified) => Some(NoteView::done(message!("email-code-verified"))),
                _ => refusal.map(|_| NoteView::info(message!("email-code-already-used"))),
            };
            verified_address(verified, note, next).into_any()
        }
        _ => {
            let form = AddressForm::new(Some(&flash), now, &AddressWording);
            view! {
                <Heading title=t!("email-code-ask-heading") lede=t!("email-code-ask-intro") />
                {form.note.clone().map(|note| view! { <Note note /> })}
                <AddressCard send={action::<SendCode>(SCOPE)} form hint=t!("email-code-address-hint") />
            }
            .into_any()
        }
    }
}

fn verified_address(verified: Verified, note: Option<NoteView>, next: Option<NextStep>) -> impl IntoView {
    let Verified { address, at, code, attacks } = verified;
    let attacks = attacks.map(|attacks| attack_card(&attacks, code.is_some()));

    view! {
        <StepHeading title=t!("email-code-verified-heading") lede=t!("email-code-verified-intro") next />
        {note.map(|note| view! { <Note note=note /> })}
        {findings(&address, at, code)}
        {attacks}
        <div class="actions">
            <ButtonForm once=true action={action::<ResendCode>(SCOPE)} label=t!("email-code-again") kind=Kind::Outlined />
            <ButtonForm action={action::<UseAnotherAddress>(SCOPE)} label=t!("email-code-another") kind=Kind::Quiet />
        </div>
    }
}

fn findings(address: &EmailAddress, at: Timestamp, code: Option<String>) -> AnyView {
    let code = code.map(|code| {
        let value = view! { <code>{code}</code> }.into_any();
        finding_row(t!("explain-code"), value, Passed(t!("email-code-checked", "code")))
    });
    let browser = t!("email-code-checked-browser", "value").into_any();
    let time = view! { <TimeOfDay at /> }.into_any();
    let mut rows = Vec::from_iter(code);
    rows.push(finding_row(t!("email-code-checked-browser"), browser, Passed(t!("email-code-checked-browser", "text"))));
    rows.push(finding_row(t!("email-code-verified-at"), time, Passed(t!("email-code-checked", "time"))));

    let address = view! { <Address address=address.to_string() /> }.into_any();
    let stored = finding_row(t!("email-code-verified-address"), address, Remark(t!("email-code-checked", "address")));
    view! { <FindingsCard title=t!("email-code-checked") rows stored lesson=t!("email-code-checked", "lesson") /> }
        .into_any()
}

#[cfg(debug_assertions)]
pub fn samples(samples: &mut postern_web::ui::samples::Samples) {
    use crate::factors::samples::{factor_cards, next_step_link, session};
    use FactorCardState::{Closed, Next, Passed};
    use postern_core::model::{AddressError, NextAttempt, SendLimit};
    use postern_web::ui::samples::at;

    let after = |secs| at() + std::time::Duration::from_secs(secs);
    let address = || "ada@example.org".parse::<EmailAddress>().expect("valid address");
    let rate_limited = Refusal::TooManySends { until: after(2400), limit: SendLimit::Network };
    let attempts = NextAttempt::Left(4);

    for (name, attempts, flash) in [
        ("ask", None, FlashMessage::default()),
        ("ask-bad", None, FlashMessage::from(Refusal::NotAnAddress(AddressError::Malformed)).with("address", "ada@")),
        ("ask-wait", None, FlashMessage::from(rate_limited).with("address", "ada@example.org")),
        ("sent", Some(attempts), FlashMessage::default()),
        ("sent-wrong", Some(attempts), Refusal::Wrong { next: attempts, hint: None }.into()),
        ("sent-expired", Some(attempts), Refusal::NoPendingCode.into()),
        ("sent-void", Some(NextAttempt::Never), FlashMessage::default()),
        ("proved", None, Outcome::AddressVerified.into()),
        ("proved-later", None, FlashMessage::default()),
    ] {
        let pending = attempts.map(|next| EmailCode {
            to: address(),
            digits: 6,
            expires_at: after(272),
            resend_at: after(18),
            next_attempt: next,
        });
        let verified = name.starts_with("proved").then(|| Verified {
            address: address(),
            at: at(),
            code: Some("482913".to_owned()),
            attacks: (name == "proved").then(|| CodeAttacks::sample(KIND)),
        });
        let mut cards = if verified.is_some() {
            factor_cards(Passed(at()), Next, Closed)
        } else {
            factor_cards(Next, Closed, Closed)
        };
        cards[0].just_passed = name == "proved";
        let next = next_step_link(&cards, PAGE.path());
        let session = session(verified.is_some().into());
        samples.add(format!("email-code-{name}"), PAGE, || {
            view! { <RailLayout cards session here=PAGE.path()><EmailCodePage pending verified flash next now=at() /></RailLayout> }
        });
    }
}
