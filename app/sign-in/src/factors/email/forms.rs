//! The forms that verify an email address, which several pages share. They need [`EmailCodes`] as context.

use postern_identity::email::CodeForm;
use postern_web::ui::prelude::*;

use super::service::EmailCodes;
use crate::hooks::hooks;

/// The page to redirect to and the type of code email to send.
#[derive(Clone, Copy)]
struct FormTarget(Page, CodeForm);

/// Returns the `/forms/{scope}/send` and `/forms/{scope}/another` routes, plus [`code_forms`].
pub fn forms(scope: &str, page: Page, form: CodeForm) -> Routes {
    Routes::new()
        .form_at::<SendCode>(scope, page, &[field!(SendCode.address)])
        .form_at::<UseAnotherAddress>(scope, page, &[])
        .provide(FormTarget(page, form))
        .merge(code_forms(scope, page, form))
}

/// Returns the verify and resend routes, for pages that already know the email address.
pub fn code_forms(scope: &str, page: Page, form: CodeForm) -> Routes {
    let forms = Routes::new().form_at::<VerifyCode>(scope, page, &[]).form_at::<ResendCode>(scope, page, &[]);
    forms.provide(FormTarget(page, form))
}

#[server(prefix = "/forms", endpoint = "{scope}/send", protocol = HtmlForm)]
pub async fn send_code(address: Input) -> UiResult {
    let (request, codes) = context::<EmailCodes>()?;
    let FormTarget(page, form) = expect_context();
    codes.send(&request.context, form, address.required()?).await?;
    Ok(Reply::redirect(page))
}

#[server(prefix = "/forms", endpoint = "{scope}/resend", protocol = HtmlForm)]
pub async fn resend_code() -> UiResult {
    let (request, codes) = context::<EmailCodes>()?;
    let FormTarget(page, form) = expect_context();
    codes.resend(&request.context, form).await?;
    Ok(Reply::done(Outcome::CodeResent, page))
}

#[server(prefix = "/forms", endpoint = "{scope}/check", protocol = HtmlForm)]
pub async fn verify_code(code: Input) -> UiResult {
    let (request, codes) = context::<EmailCodes>()?;
    let FormTarget(page, _) = expect_context();
    let code = code.code()?;
    codes.verify(&request.context, &code).await?;

    if let Some(hooks) = hooks() {
        hooks.after_email_code(&request, code.digits()).await;
    }
    Ok(Reply::done(Outcome::AddressVerified, page))
}

#[server(prefix = "/forms", endpoint = "{scope}/another", protocol = HtmlForm)]
pub async fn use_another_address() -> UiResult {
    let (request, codes) = context::<EmailCodes>()?;
    let FormTarget(page, form) = expect_context();
    codes.cancel(&request.context, form.purpose()).await?;
    if request.context.is_signed_in() {
        return Ok(Reply::redirect(Page::CHANGE_ADDRESS));
    }
    Ok(Reply::done(Outcome::AnotherAddress, page))
}
