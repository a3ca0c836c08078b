//! The `/sign-out` page, and the form handlers that start and end sessions.

use http::StatusCode;
use postern_web::ui::prelude::*;
use postern_web::ui::{ErrorPage, ReturnAddress, SignOutPage, after_sign_out, session_control};

use crate::paths;

pub fn routes() -> Routes {
    // Without a session, the page says that the browser is signed out.
    let sign_out_page = PageRoute::from(Page::SIGN_OUT).sign_in_step().reporting_change();

    Routes::new()
        .page(sign_out_page, Guard::START_OR_TRANSIENT, load_sign_out_page)
        .page(paths::SESSION_ENDED, Guard::ANONYMOUS, || async {
            Ok(ErrorPage::Ended.reply(StatusCode::OK, &site(), "/"))
        })
        .form(Page::SIGN_OUT, Guard::START_OR_TRANSIENT, form!(SignOut))
        .form(None, Guard::OPTIONAL_SESSION, form!(BeginSession))
        .form(paths::SESSION_ENDED, Guard::SESSION, form!(EndSession))
}

/// Asks for confirmation before signing out, because otherwise any site could sign the user out with a link.
async fn load_sign_out_page() -> UiResult {
    let request = request()?;
    let address = if request.context.is_signed_in() { request.state().await?.address()? } else { None };
    let address = address.map(|address| address.to_string());
    let has_timed_out = address.is_none() && request.has_earlier_sign_ins().await?;
    Ok(Reply::page(t!("layout-sign-out"), &[], view! { <SignOutPage address has_timed_out /> }))
}

/// Starts a new session for a browser with a stale session cookie.
#[server(prefix = "/forms", endpoint = "session/begin", protocol = HtmlForm)]
async fn begin_session(#[server(rename = "sign-in")] sign_in: Option<String>) -> UiResult {
    let page = if sign_in.is_some() || ReturnAddress::current().is_some() { Page::SIGN_IN } else { Page::OVERVIEW };
    match session_control().await?.resume_or_begin().await {
        Ok(_) => Ok(Reply::redirect(page)),
        Err(error) => Ok(postern_web::ui::error_reply(&error, &site(), &with_return_address(page.path()))),
    }
}

#[server(prefix = "/forms", endpoint = "session/end", protocol = HtmlForm)]
async fn end_session() -> UiResult {
    let request = request()?;
    request.control.end(&request.context).await?;
    Ok(Reply::redirect(paths::SESSION_ENDED))
}

#[server(prefix = "/forms", endpoint = "sign-out", protocol = HtmlForm)]
async fn sign_out() -> UiResult {
    let request = request()?;
    request.control.end_earlier_sign_ins(&request.context, None).await?;
    request.sign_out().await?;
    Ok(after_sign_out(&request))
}
