//! Form handlers that start and end sessions, used by the header, the sidebar and the error pages.

use http::StatusCode;

use crate::session::CurrentSession;
use crate::ui::ErrorPage;
use crate::ui::prelude::*;

pub fn routes() -> Routes {
    Routes::new()
        .public_page(Page::SessionEnded, || async { Ok(ErrorPage::Ended.reply(StatusCode::OK, &site(), "/")) })
        .form_with::<BeginSession>(SessionPolicy::Optional)
        .form::<EndSession>(Page::SessionEnded, &[])
        .form::<SignOut>(Page::SignIn, &[])
}

/// Starts a new session for a browser with a stale session cookie.
#[server(prefix = "/forms", endpoint = "session/begin")]
async fn begin_session(#[server(rename = "sign-in")] sign_in: Option<String>) -> UiResult {
    let page = if sign_in.is_some() { Page::SignIn } else { Page::Overview };
    match extract::<CurrentSession>().await?.resume_or_begin().await {
        Ok(_) => Ok(Reply::redirect(page)),
        Err(error) => Ok(crate::ui::error_reply(&error, &site(), page.path())),
    }
}

#[server(prefix = "/forms", endpoint = "session/end")]
async fn end_session() -> UiResult {
    let context = request()?;
    context.session.end(&context.visit).await?;
    Ok(Reply::redirect(Page::SessionEnded))
}

#[server(prefix = "/forms", endpoint = "sign-out")]
async fn sign_out() -> UiResult {
    request()?.start_over().await?;
    Ok(Reply::done(Outcome::SignedOut, Page::SignIn))
}
