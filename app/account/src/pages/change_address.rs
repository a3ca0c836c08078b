//! `/account/address`: asks for a new email address, then for the code that was sent to it.

use postern_core::factor::email_code::Purpose;
use postern_core::model::Timestamp;
use postern_identity::email::CodeForm;
use postern_identity::i18n::Message;
use postern_sign_in::factors::email::EmailCode;
use postern_sign_in::factors::email::cards::{AddressCard, AddressForm, CodeEntryCard, SentCodeView};
use postern_web::ui::prelude::*;

use super::flash::{AccountOutcome, redirect_if_factor_missing};
use crate::service::Accounts;

const PAGE: Page = Page::CHANGE_ADDRESS;

pub fn routes() -> Routes {
    Routes::new()
        .page(PAGE, Guard::START_WITHOUT_COOKIE, load_page)
        .form(PAGE, Guard::SESSION, form!(SendCode, echo = [address]).summary(summarize_send_code))
        .form(PAGE, Guard::SESSION, form!(VerifyCode).summary(summarize_verify_code))
        .form(PAGE, Guard::SESSION, form!(ResendCode))
        .form(PAGE, Guard::SESSION, form!(CancelCode))
}

async fn load_page(accounts: Accounts) -> UiResult {
    let request = request()?;
    let state = request.state().await?;
    let current = state.account_address()?.to_string();
    let flash = request.flash(PAGE).await?;
    let pending = accounts.email_codes.pending(&request.context, Purpose::ChangeAddress).await?;
    let page = view! { <ChangeAddressPage current pending flash now=state.now /> };
    Ok(Reply::page(t!("account-change-address"), &["countdown.js"], page))
}

#[server(prefix = "/forms", endpoint = "account/address/send", protocol = HtmlForm)]
pub async fn send_code(accounts: Service<Accounts>, address: Input) -> UiResult {
    let sent = accounts.begin_address_change(&request()?.context, address.required()?).await;
    sent.map(|_| Reply::redirect(PAGE)).or_else(redirect_if_factor_missing)
}

async fn summarize_send_code(form: SendCode) -> UiResult<ActionSummary> {
    let label = t!("step-up-action-send-code", address = form.address.text());
    Ok(ActionSummary::new(label))
}

#[server(prefix = "/forms", endpoint = "account/address/check", protocol = HtmlForm)]
async fn verify_code(accounts: Service<Accounts>, code: Input) -> UiResult {
    let changed = accounts.finish_address_change(&request()?.context, &code.code()?).await;
    changed.map(|new| AccountOutcome::AddressChanged(new.to_string()).redirect()).or_else(redirect_if_factor_missing)
}

async fn summarize_verify_code(_: VerifyCode) -> UiResult<ActionSummary> {
    Ok(ActionSummary::new(t!("account-change-address")))
}

#[server(prefix = "/forms", endpoint = "account/address/resend", protocol = HtmlForm)]
async fn resend_code(accounts: Service<Accounts>) -> UiResult {
    accounts.email_codes.resend(&request()?.context, CodeForm::ChangeAddress).await?;
    Ok(Reply::done(Outcome::CodeResent, PAGE))
}

#[server(prefix = "/forms", endpoint = "account/address/another", protocol = HtmlForm)]
async fn cancel_code(accounts: Service<Accounts>) -> UiResult {
    accounts.email_codes.cancel(&request()?.context, Purpose::ChangeAddress).await?;
    Ok(Reply::redirect(PAGE))
}

#[component]
pub(super) fn ChangeAddressPage(
    current: String,
    pending: Option<EmailCode>,
    flash: FlashMessage,
    now: Timestamp,
) -> impl IntoView {
    let content = if let Some(code) = pending.filter(|_| flash.echoed(field!(SendCode.address)).is_none()) {
        let sent = SentCodeView::new(&code, &flash, now);
        let heading = sent.heading(Some(CancelCode::PATH));
        view! {
            <Emblem icon=IconName::Mail />
            {heading}
            <CodeEntryCard sent verify=VerifyCode::PATH resend=ResendCode::PATH />
        }
        .into_any()
    } else {
        let form = AddressForm::new(&flash, now, &NewAddressWording);
        view! {
            <Heading title=t!("change-address-heading") lede=t!("change-address-intro", current = current) />
            <Note note=form.note.clone() />
            <AddressCard send=SendCode::PATH form label=t!("change-address-address") hint=t!("change-address-hint") />
        }
        .into_any()
    };

    view! { <CardPage>{content}<p class="footnote"><a href=Page::PROFILE.path()>{t!("change-address-back")}</a></p></CardPage> }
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
