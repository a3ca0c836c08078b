//! The forms with which a visit verifies an email address.

use crate::email::CodeForm;
use crate::web::context::RequestContext;
use crate::web::flash::Outcome;
use crate::web::form::FormFields;
use crate::web::path::Page;
use postern_core::engine::Answer;
use postern_core::factor::email_code::Purpose;

/// Sends a code to the entered address, which the visit verifies on the page `here`.
pub async fn send(context: RequestContext, fields: FormFields, here: Page, form: CodeForm) -> Answer<(Outcome, Page)> {
    context.portal().email_codes.send(&context.visit, form, fields.required("address")?).await?;
    Ok((Outcome::NoMessage, here))
}

pub async fn resend(context: RequestContext, here: Page, form: CodeForm) -> Answer<(Outcome, Page)> {
    context.portal().email_codes.resend(&context.visit, form).await?;
    Ok((Outcome::CodeSentAnew, here))
}

pub async fn another(context: RequestContext, here: Page) -> Answer<(Outcome, Page)> {
    context.portal().email_codes.cancel(&context.visit, Purpose::Prove).await?;
    // The address of an account is changed on a page of its own.
    Ok(if context.visit.is_signed_in() {
        (Outcome::NoMessage, Page::ChangeAddress)
    } else {
        (Outcome::AnotherAddress, here)
    })
}

pub async fn check(context: RequestContext, fields: FormFields, here: Page) -> Answer<(Outcome, Page)> {
    context.portal().email_codes.verify(&context.visit, &fields.code("code")?).await?;
    Ok((Outcome::AddressProved, here))
}
