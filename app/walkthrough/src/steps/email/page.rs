//! `/email-code`: asks for an address, then for the code, then shows the verified address.

use postern_core::factor::email_code::{KIND, Purpose};
use postern_core::model::{EmailAddress, Refusal, Timestamp};
use postern_identity::email::CodeForm;
use postern_identity::services::IdentityServices;
use postern_identity::sessions::SessionState;
use postern_sign_in::factors::email::cards::{AddressCard, AddressForm, AddressWording, CodeEntryCard, SentCodeView};
use postern_sign_in::factors::email::{
    self, EmailCode, EmailCodes, ResendCode, SendCode, UseAnotherAddress, VerifyCode,
};
use postern_web::ui::prelude::*;

use super::attacks::{self, attack_card};
use super::explanation::checked_card;
use crate::attacks::{AttackLog, CodeAttacks};
use crate::progress::{NextStep, with_rail};
use crate::steps::heading::StepHeading;

const PAGE: Page = Page::EMAIL_CODE;
const SCRIPTS: &[&str] = &["countdown.js", "submit-code.js"];
const SCOPE: &str = "email-code";

pub fn routes(identity: &IdentityServices) -> Routes {
    Routes::new()
        .page(PAGE, load_page)
        .merge(email::forms(SCOPE, PAGE, CodeForm::ConfirmAddress))
        .merge(attacks::routes(identity.backend.settings.is_demo))
        .provide(EmailCodes::new(identity))
        .provide(identity.backend.clone())
}

async fn load_page() -> UiResult {
    let (request, codes) = context::<EmailCodes>()?;
    let flash = request.flash(PAGE).await?.unwrap_or_default();
    let state = request.state().await?;
    let pending = codes.pending(&request.context, Purpose::Prove).await?;
    let verified = load_verified(&request, &state).await?;

    let next = NextStep::after(&state, PAGE);
    let done = flash.outcome();
    let now = state.now;
    let content = view! { <EmailCodePage pending verified flash next now /> };
    Ok(Reply::page(t!("email-code-title"), SCRIPTS, with_rail(&state, PAGE, done, content.into_any())?))
}

/// A confirmed address.
pub struct Verified {
    pub address: EmailAddress,
    pub at: Timestamp,
    /// The code that confirmed it. Like `attacks`, only a visitor has it.
    pub code: Option<String>,
    pub attacks: Option<CodeAttacks>,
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
pub fn EmailCodePage(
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
            let heading = sent.heading();
            view! {
                {heading}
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
                <Note note=form.note.clone() />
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
        <Note note />
        {checked_card(&address, at, code)}
        {attacks}
        <div class="actions">
            <ButtonForm once=true action={action::<ResendCode>(SCOPE)} label=t!("email-code-again") kind=Kind::Outlined />
            <ButtonForm action={action::<UseAnotherAddress>(SCOPE)} label=t!("email-code-another") kind=Kind::Quiet />
        </div>
    }
}
