//! The form handler for the language menu in the page footer.

use http::header::SET_COOKIE;
use postern_core::engine::UseCaseError;
use postern_web::session::browser;
use postern_web::ui::path::is_local;
use postern_web::ui::prelude::*;
use postern_web::ui::{error_reply, session_control};

use crate::service::Accounts;

pub fn routes() -> Routes {
    Routes::new().form(None, Guard::OPTIONAL_SESSION, form!(ChooseLanguage))
}

/// Stores the language in a cookie and, if the browser is signed in, in the account. Then returns to `page`.
#[server(prefix = "/forms", endpoint = "language", protocol = HtmlForm)]
async fn choose_language(accounts: Service<Accounts>, language: Input, page: Input) -> UiResult {
    let site = site();
    let language = language.text().parse().map_err(|_| UiError::BadRequest)?;
    let page = page.optional().ok_or(UiError::BadRequest)?;
    // Set the cookie even if the account update is rejected because the session has ended.
    if let Some(context) = session_control().await?.context()
        && context.is_signed_in()
        && let Err(error @ UseCaseError::InternalError(_)) = accounts.set_language(&context, language).await
    {
        return Ok(error_reply(&error, &site, "/"));
    }
    let cookie = browser::language_cookie(language, site.is_https());
    Ok(Reply::redirect_to(if is_local(page) { page } else { "/" }).header(SET_COOKIE, cookie.to_string()))
}
