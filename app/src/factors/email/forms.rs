//! The forms that verify an email address, which several pages share. They need [`EmailCodes`] as context.

use super::service::EmailCodes;
use crate::email::CodeForm;
use crate::ui::prelude::*;

/// The page that a form belongs to, and the email that it sends.
#[derive(Clone, Copy)]
struct Target(Page, CodeForm);

/// Returns `/forms/{scope}/send`, `/another`, and the [`code_forms`].
pub fn forms(scope: &str, page: Page, form: CodeForm) -> Routes {
    Routes::new()
        .form_at::<SendCode>(scope, page, &[field!(SendCode.address)])
        .form_at::<UseAnotherAddress>(scope, page, &[])
        .provide(Target(page, form))
        .merge(code_forms(scope, page, form))
}

/// Returns `/forms/{scope}/check` and `/resend`, for a page that chooses the address itself.
pub fn code_forms(scope: &str, page: Page, form: CodeForm) -> Routes {
    let forms = Routes::new().form_at::<VerifyCode>(scope, page, &[]).form_at::<ResendCode>(scope, page, &[]);
    forms.provide(Target(page, form))
}

#[server(prefix = "/forms", endpoint = "{scope}/send")]
pub async fn send_code(address: Input) -> UiResult {
    let (context, codes) = context::<EmailCodes>()?;
    let Target(page, form) = expect_context();
    codes.send(&context.visit, form, address.required()?).await?;
    Ok(Reply::redirect(page))
}

#[server(prefix = "/forms", endpoint = "{scope}/resend")]
pub async fn resend_code() -> UiResult {
    let (context, codes) = context::<EmailCodes>()?;
    let Target(page, form) = expect_context();
    codes.resend(&context.visit, form).await?;
    Ok(Reply::done(Outcome::CodeResent, page))
}

#[server(prefix = "/forms", endpoint = "{scope}/check")]
pub async fn verify_code(code: Input) -> UiResult {
    let (context, codes) = context::<EmailCodes>()?;
    let Target(page, _) = expect_context();
    codes.verify(&context.visit, &code.code()?).await?;
    Ok(Reply::done(Outcome::AddressVerified, page))
}

#[server(prefix = "/forms", endpoint = "{scope}/another")]
pub async fn use_another_address() -> UiResult {
    let (context, codes) = context::<EmailCodes>()?;
    let Target(page, form) = expect_context();
    codes.cancel(&context.visit, form.purpose()).await?;
    if context.visit.is_signed_in() {
        return Ok(Reply::redirect(Page::ChangeAddress));
    }
    Ok(Reply::done(Outcome::AnotherAddress, page))
}
