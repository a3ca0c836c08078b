//! The form handler for the language menu in the page footer.

use http::header::SET_COOKIE;
use postern_core::engine::UseCaseError;
use postern_web::session::SessionControl;
use postern_web::session::browser;
use postern_web::ui::error_reply;
use postern_web::ui::path::is_local;
use postern_web::ui::prelude::*;

use crate::AccountPages;
use crate::service::Accounts;

pub fn routes() -> Router<AccountPages> {
    Router::new().merge(sessionless_form::<ChooseLanguage>())
}

/// Stores the language in a cookie and, if the browser is signed in, in the account. Then returns to `page`.
#[server(prefix = "/forms", endpoint = "language", protocol = HtmlForm<Accounts>)]
async fn choose_language(language: Text, page: Text) -> UiResult {
    let control: SessionControl = extract().await?;
    let accounts = ChooseLanguage::state();
    let site = site();
    let language = language.text().parse().map_err(|_| UiError::BadRequest)?;
    let page = page.optional().ok_or(UiError::BadRequest)?;
    // Set the cookie even if the account update is rejected because the session has ended.
    if let Some(context) = control.context()
        && let Ok(account) = context.require_account()
        && let Err(error @ UseCaseError::InternalError(_)) = accounts.set_language(&account, language).await
    {
        return Ok(error_reply(&error, &site, "/"));
    }
    let cookie = browser::language_cookie(language, site.is_https());
    Ok(Reply::redirect_to(if is_local(page) { page } else { "/" }).header(SET_COOKIE, cookie.to_string()))
}
