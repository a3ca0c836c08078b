//! `/account/address`: asks for a new email address, then for the code that was sent to it.

use postern_core::assurance::OwnerAction;
use postern_core::factor::email_code::Purpose;
use postern_identity::email::CodeForm;
use postern_sign_in::factors::email::cards::{AddressCard, CodeEntryCard, SentCodeView};
use postern_web::ui::prelude::*;

use super::flash::{AccountOutcome, redirect_if_factor_missing};
use crate::AccountPages;
use crate::service::Accounts;

const PAGE: Page = Page::CHANGE_ADDRESS;

pub fn routes() -> Router<AccountPages> {
    PAGE.router(load_page)
        .merge(form::<SendCode>(PAGE).summary(summarize_send_code))
        .merge(form::<VerifyCode>(PAGE).summary(summarize_verify_code))
        .merge(form::<ResendCode>(PAGE))
        .merge(form::<CancelCode>(PAGE))
}

async fn load_page(me: SignedIn, State(accounts): State<Accounts>) -> UiResult {
    let state = &me.state;
    if accounts.identity.policy.is_reserved_for_admins(OwnerAction::ChangeAddress, state.user()) {
        return Ok(Reply::flash(Refusal::AdminOnly, Page::PROFILE));
    }
    let current = state.account_address()?.to_string();
    let flash = me.flash(PAGE).await?;
    let pending = accounts.email_codes.pending(&me.account, Purpose::ChangeAddress).await?;
    let now = state.now;
    let content = if let Some(code) = pending.filter(|_| field!(SendCode.address).submitted().is_none()) {
        let sent = SentCodeView::new(&code, &flash, now);
        let heading = sent.heading(Some(CancelCode::PATH));
        view! {
            <Emblem icon=IconName::Mail />
            {heading}
            <CodeEntryCard sent verify=VerifyCode::PATH resend=ResendCode::PATH />
        }
        .into_any()
    } else {
        let note = flash.note(now, &NewAddressWording);
        view! {
            <Heading title=t!("change-address-heading") lede=t!("change-address-intro", current = current) />
            <Note note />
            <AddressCard send=SendCode::PATH label=t!("change-address-address") hint=address_hint() />
        }
        .into_any()
    };

    let back = view! { <a href=Page::PROFILE.path()>{t!("change-address-back")}</a> };
    let page = view! { <CardPage>{content}<p class="footnote">{back}</p></CardPage> };
    Ok(Reply::page(t!("account-change-address"), &["countdown.js"], page))
}

#[server(prefix = "/forms", endpoint = "account/address/send", protocol = HtmlForm<Accounts>)]
pub async fn send_code(address: Text) -> UiResult {
    let me: SignedIn = extract().await?;
    let accounts = SendCode::state();
    let sent = accounts.begin_address_change(&me.account, address.required()?).await;
    sent.map(|_| Reply::redirect(PAGE)).or_else(redirect_if_factor_missing)
}

async fn summarize_send_code(_: SignedIn, form: SendCode) -> UiResult<ActionSummary> {
    let label = t!("step-up-action-send-code", address = form.address.text());
    Ok(ActionSummary::new(label))
}

#[server(prefix = "/forms", endpoint = "account/address/check", protocol = HtmlForm<Accounts>)]
async fn verify_code(code: SecretText) -> UiResult {
    let me: SignedIn = extract().await?;
    let accounts = VerifyCode::state();
    let changed = accounts.finish_address_change(&me.account, &code.code()?).await;
    changed.map(|new| AccountOutcome::AddressChanged(new.to_string()).redirect()).or_else(redirect_if_factor_missing)
}

async fn summarize_verify_code(_: SignedIn, _: VerifyCode) -> UiResult<ActionSummary> {
    Ok(ActionSummary::new(t!("account-change-address")))
}

#[server(prefix = "/forms", endpoint = "account/address/resend", protocol = HtmlForm<Accounts>)]
async fn resend_code() -> UiResult {
    let me: SignedIn = extract().await?;
    let accounts = ResendCode::state();
    accounts.email_codes.resend(&me.account, CodeForm::ChangeAddress).await?;
    Ok(Reply::done(Outcome::CodeResent, PAGE))
}

#[server(prefix = "/forms", endpoint = "account/address/another", protocol = HtmlForm<Accounts>)]
async fn cancel_code() -> UiResult {
    let me: SignedIn = extract().await?;
    let accounts = CancelCode::state();
    accounts.email_codes.cancel(&me.account, Purpose::ChangeAddress).await?;
    Ok(Reply::redirect(PAGE))
}

struct NewAddressWording;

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
        message!("change-address-not-accepted", contact = contact())
    }
}

fn address_hint() -> String {
    if holds_emails() { t!("change-address-hint", "held", contact = contact()) } else { t!("change-address-hint") }
}
