//! `/sign-in`: asks for an email address, then for the code that was sent to it, then for a second factor.

use leptos::prelude::*;

use super::challenge::{ChallengePage, Paths, WITH, answer_path, challenge, read_answer};
use super::document::page;
use super::gate::waiting_application;
use super::parts::{NoteView, TRUST_FIELD};
use super::views::email_code_cards::{Actions, AddressForm, Sent};
use super::views::sign_in::{SCRIPTS, SignInView, Stage, sign_in};
use crate::email::CodeForm;
use crate::pages::views::sign_in::SignInWording;
use crate::sign_in::SignInOutcome;
use crate::web::context::{RequestContext, query};
use crate::web::factor::{FactorCatalog, SoleChallengeRequest};
use crate::web::flash::{EchoedFields, FlashContent, FlashMessage, Outcome};
use crate::web::form::{FormFields, FormRoute};
use crate::web::path::{Page, SIGN_OUT};
use crate::web::reply::{leave_outcome, see_other};
use postern_core::engine::{Answer, UseCaseError};
use postern_core::factor::email_code::Purpose;
use postern_core::factor::security_key::AssertionAnswer;
use postern_core::factor::{is_second, recovery_codes};
use postern_core::model::{FactorKind, KeyFlaw, Refusal};

const HERE: Page = Page::SignIn;

/// The path from which the script requests the options for a security key. The process answers it with JSON.
pub const SIGN_IN_KEY_OPTIONS: &str = "/forms/sign-in/key-options";

/// The path from which the script requests the options for any passkey. Part of the API.
const PASSKEY_OPTIONS: &str = "/api/v1/passkeys/authentication";

const PASSKEY: &str = "/forms/sign-in/passkey";
const SEND: &str = "/forms/sign-in/send";
const CHECK: &str = "/forms/sign-in/check";
const RESEND: &str = "/forms/sign-in/resend";
const ANOTHER: &str = "/forms/sign-in/another";
/// The path below which each kind of factor has a form.
const ANSWER: &str = "/forms/sign-in";

pub fn forms(factors: &FactorCatalog) -> Vec<FormRoute> {
    let second = factors.iter().map(|factor| {
        let (kind, mark) = (factor.kind(), factor.kind().to_string());
        let path = answer_path(ANSWER, &kind);
        FormRoute::new(path, HERE, move |context, fields| answer(context, fields, kind.clone())).mark(WITH, mark)
    });
    let mut forms = vec![
        FormRoute::new(SEND, HERE, send).echo(&["address"]),
        FormRoute::new(CHECK, HERE, check),
        FormRoute::new(RESEND, HERE, resend),
        FormRoute::new(ANOTHER, HERE, another),
        FormRoute::new(PASSKEY, HERE, by_passkey),
        FormRoute::new(SIGN_OUT, HERE, sign_out),
    ];
    forms.extend(second);
    forms
}

/// Leads to the sign-in page and, after signing in, back to `page`.
pub async fn sign_in_and_return(context: &RequestContext, page: Page) -> Answer<(Outcome, Page)> {
    context.set_return_page(page).await?;
    Ok((Outcome::NoMessage, HERE))
}

/// Returns the page after signing in: the stored return page, or the account page if there is none or if there is a
/// message.
async fn on(context: &RequestContext, done: Outcome) -> Answer<(Outcome, Page)> {
    let next = context.take_return_page().await?;
    Ok((done, next.filter(|_| done == Outcome::NoMessage).unwrap_or(Page::Account)))
}

pub fn sign_in_page() -> impl IntoView {
    page(HERE, t!("sign-in-title"), SCRIPTS, load)
}

async fn load(context: RequestContext) -> Answer<AnyView> {
    if context.visit.is_signed_in() {
        see_other(Page::Account);
        return Ok(().into_any());
    }
    let note = context.message(HERE).await?;
    let actions = Actions { send: SEND, check: CHECK, resend: RESEND, another: ANOTHER };
    let stage = stage(&context, note.as_ref()).await?;
    let comes_from_gate = context.return_page().await? == Some(Page::Gate);
    let application = if comes_from_gate { waiting_application(&context).await? } else { None };
    Ok(sign_in(SignInView { actions, application, stage }).into_any())
}

async fn stage(context: &RequestContext, note: Option<&FlashMessage>) -> Answer<Stage> {
    let (portal, visit) = (context.portal(), &context.visit);
    let (refusal, now) = (note.and_then(FlashMessage::refusal), portal.backend.now());
    if let Some(waiting) = portal.sign_in.pending(visit).await? {
        if waiting.needs_recovery {
            return Ok(Stage::NeedsRecovery { support: context.app.support.clone() });
        }
        let paths = Paths {
            answer: ANSWER,
            key_options: SIGN_IN_KEY_OPTIONS,
            mail_send: SEND,
            mail_check: CHECK,
            mail_resend: RESEND,
        };
        let (choices, with) = (waiting.choices, query(WITH));
        let trust_days = portal.sign_in.browser_trust_days();
        let page = ChallengePage { here: HERE, paths, choices, with, flash: note, mail: None, trust_days, now };
        let (address, challenge) = (waiting.address.to_string(), Box::new(challenge(context, page)));
        return Ok(Stage::Second { address, mail_at: waiting.proved_at, challenge });
    }
    if let (Some(Refusal::SignUpClosed), Some(address)) = (refusal, note.and_then(|note| note.typed("address"))) {
        let support = context.app.support.as_deref().map(str::to_owned);
        return Ok(Stage::NoAccount { address: address.to_owned(), support });
    }
    let typed = note.and_then(|note| note.typed("address"));
    if let (Some(waiting), None) = (portal.email_codes.pending(visit, Purpose::SignIn).await?, typed) {
        return Ok(Stage::Sent(Sent::new(&waiting, note, now)));
    }
    let form = AddressForm::new(note, now, &SignInWording);
    let done = match note.and_then(FlashMessage::done) {
        Some(Outcome::SignedOut) => Some(message!("sign-in-signed-out")),
        Some(Outcome::AccountDeleted) => Some(message!("sign-in-account-deleted")),
        Some(Outcome::AddressRestored) => Some(message!("recovery-address-restored")),
        _ => None,
    };
    let form = AddressForm { note: form.note.or_else(|| done.map(NoteView::done)), ..form };
    let request = SoleChallengeRequest {
        note: form.note.clone(),
        is_unknown: matches!(refusal, Some(Refusal::BadAssertion(KeyFlaw::UnknownKey))),
        action: PASSKEY,
        key_options: PASSKEY_OPTIONS,
        origin: &context.app.origin,
    };
    let passkey = context.app.factors.iter().find_map(|factor| factor.sole_challenge(&request));
    let creates_account = portal.sign_in.is_sign_up_open();
    let has_factors = context.state().await?.enrolled().any(is_second);
    let save = (creates_account && has_factors).then(|| Page::Keep.path());
    Ok(Stage::Ask { form, passkey, creates_account, save })
}

/// Sends a code. In a tab that was opened earlier, the session may have signed in since, or wait for the second factor
/// of another account.
async fn send(context: RequestContext, fields: FormFields) -> Answer<(Outcome, Page)> {
    if context.visit.is_signed_in() {
        return Ok((Outcome::AlreadySignedIn, Page::Account));
    }
    let address = fields.required("address")?;
    if context.visit.session.pending.is_some() {
        abandon(&context).await?;
    }
    context.portal().email_codes.send(&context.visit, CodeForm::SignIn, address).await?;
    Ok((Outcome::NoMessage, HERE))
}

/// Signs in by a passkey alone.
async fn by_passkey(context: RequestContext, fields: FormFields) -> Answer<(Outcome, Page)> {
    if context.visit.is_signed_in() {
        return Ok((Outcome::AlreadySignedIn, Page::Account));
    }
    let answer = AssertionAnswer::read(fields.text("answer")).map_err(Refusal::BadAssertion)?;
    let (_, signed_in) = context.portal().security_keys.sign_in_with_passkey(&context.visit, &answer).await?;
    context.signed_in(signed_in).await?;
    on(&context, Outcome::NoMessage).await
}

async fn resend(context: RequestContext, _: FormFields) -> Answer<(Outcome, Page)> {
    context.portal().email_codes.resend(&context.visit, CodeForm::SignIn).await?;
    Ok((Outcome::CodeSentAnew, HERE))
}

async fn another(context: RequestContext, _: FormFields) -> Answer<(Outcome, Page)> {
    abandon(&context).await?;
    Ok((Outcome::NoMessage, HERE))
}

/// Gives up the sign-in that is in progress.
async fn abandon(context: &RequestContext) -> Answer<()> {
    let session = context.portal().sign_in.cancel(&context.visit).await?;
    Ok(context.save_session(&session).await?)
}

async fn check(context: RequestContext, fields: FormFields) -> Answer<(Outcome, Page)> {
    let code = fields.code("code")?;
    let waiting = context.portal().email_codes.pending(&context.visit, Purpose::SignIn).await?;
    let signed_in = match context.portal().sign_in.verify_email_code(&context.visit, &code).await {
        Ok(SignInOutcome::Second(session)) => {
            context.save_session(&session).await?;
            return Ok((Outcome::NoMessage, HERE));
        }
        Ok(SignInOutcome::In(signed_in)) => signed_in,
        Err(error) => return no_account(&context, error, waiting.map(|waiting| waiting.to.to_string())).await,
    };
    let done = if signed_in.is_new { Outcome::AccountMade } else { Outcome::NoMessage };
    context.signed_in(signed_in).await?;
    on(&context, done).await
}

/// If sign-up is closed, shows the refusal together with the address that was verified.
async fn no_account(context: &RequestContext, error: UseCaseError, address: Option<String>) -> Answer<(Outcome, Page)> {
    let (UseCaseError::Refused(Refusal::SignUpClosed), Some(address)) = (&error, address) else { return Err(error) };
    let note =
        FlashMessage::new(FlashContent::Refused(Refusal::SignUpClosed.into()), vec![("address".into(), address)]);
    context.leave_message(HERE, &note).await?;
    Ok((Outcome::NoMessage, HERE))
}

/// Verifies the second factor.
async fn answer(context: RequestContext, fields: FormFields, kind: FactorKind) -> Answer<(Outcome, Page)> {
    let (answer, trusts_browser) = (read_answer(&kind, &fields)?, fields.optional(TRUST_FIELD).is_some());
    let signed_in = context.portal().sign_in.verify_second_factor(&context.visit, &answer, trusts_browser).await?;
    context.signed_in(signed_in).await?;
    let recovered = kind == recovery_codes::KIND;
    on(&context, if recovered { Outcome::RecoveryUsed } else { Outcome::NoMessage }).await
}

async fn sign_out(context: RequestContext, _: FormFields) -> Answer<(Outcome, Page)> {
    let anew = context.start_over().await?;
    let note = FlashMessage::new(FlashContent::Done(Outcome::SignedOut), EchoedFields::new());
    leave_outcome(&anew, HERE, &note).await;
    Ok((Outcome::NoMessage, HERE))
}
