//! `/account/passkey`: offers a passkey once, between a sign-in by code and the page that the user was going to.

use postern_core::factor::security_key::RegistrationResponse;
use postern_core::model::{Refusal, Timestamp};

use super::page::next_page;
use super::service::SignIn;
use crate::factors::webauthn::{SecurityKeys, create_passkey_form};
use crate::ui::prelude::*;

const PAGE: Page = Page::PasskeyOffer;

pub fn routes() -> Routes {
    Routes::new()
        .account_page(PAGE, load_page)
        .sign_in_steps()
        .form::<CreatePasskey>(PAGE, &[])
        .with_summary(async |_: CreatePasskey| Ok(ActionSummary::add_factor(t!("passkey-create"))))
}

async fn load_page() -> UiResult {
    let request = request()?;
    if !request.context.is_signed_in() {
        return Err(Refusal::NoSession.into());
    }
    let flash = request.flash(PAGE).await?.unwrap_or_default();
    let origin = request.app.origin.clone();
    let now = request.app.now();
    let next = next_page();
    let page = view! { <PasskeyOfferPage flash next origin now /> };
    Ok(Reply::page(t!("passkey-create"), &["countdown.js", "security-key.js"], page))
}

#[server(prefix = "/forms", endpoint = "account/passkey", protocol = HtmlForm)]
async fn create_passkey(answer: Input) -> UiResult {
    let (request, keys) = context::<SecurityKeys>()?;
    if !request.context.is_signed_in() {
        return Err(Refusal::NoSession.into());
    }
    // Authorise before parsing: when a step-up is needed, the client script submits an empty response.
    expect_context::<SignIn>().users.check_may_add(&request.context, &*request.state().await?)?;
    let answer = RegistrationResponse::parse(answer.required()?.trim()).map_err(Refusal::BadRegistration)?;
    let key = keys.finish_registration(&request.context, &answer, None).await?;
    Ok(Reply::done(Outcome::FactorAdded, next_page()).with("name", key.name))
}

/// `next` is the page on which the user continues, with or without a passkey.
#[component]
pub fn PasskeyOfferPage(flash: FlashMessage, next: Page, origin: String, now: Timestamp) -> impl IntoView {
    let passkey = create_passkey_form(flash.refusal(), CreatePasskey::PATH, &origin, now);
    view! {
        <SingleColumn class="sign-in">
            <Heading title=t!("passkey-offer-heading") lede=t!("passkey-offer-intro") />
            {passkey.note}
            <Card>
                <p>{t!("passkey-offer-text")}</p>
                <div class="actions">
                    {passkey.form}
                    <ButtonLink label=t!("passkey-offer-skip") href=next.path() kind=Kind::Outlined />
                </div>
            </Card>
            <p class="quiet">{t!("passkey-offer-later")}</p>
        </SingleColumn>
    }
}
