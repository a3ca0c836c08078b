//! `/sign-out`, and the form handlers that start and end sessions, used by the header, the sidebar and the error pages.

use http::StatusCode;

use crate::ui::prelude::*;
use crate::ui::{ErrorPage, ReturnAddress, SignOutPage, after_sign_out, current_session};

pub fn routes() -> Routes {
    Routes::new()
        .page_with(SessionPolicy::StartOrTransient, Page::SignOut, load_sign_out_page)
        .sign_in_steps()
        .public_page(Page::SessionEnded, || async { Ok(ErrorPage::Ended.reply(StatusCode::OK, &site(), "/")) })
        .form::<SignOut>(Page::SignIn, &[])
        .for_sign_out()
        .form_with::<BeginSession>(SessionPolicy::Optional)
        .form::<EndSession>(Page::SessionEnded, &[])
}

/// Asks for confirmation, because any site can link here.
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
    let page = if sign_in.is_some() || ReturnAddress::current().is_some() { Page::SignIn } else { Page::Overview };
    match current_session().await?.resume_or_begin().await {
        Ok(_) => Ok(Reply::redirect(page)),
        Err(error) => Ok(crate::ui::error_reply(&error, &site(), &with_return_address(page.path()))),
    }
}

#[server(prefix = "/forms", endpoint = "session/end", protocol = HtmlForm)]
async fn end_session() -> UiResult {
    let request = request()?;
    request.session.end(&request.context).await?;
    Ok(Reply::redirect(Page::SessionEnded))
}

#[server(prefix = "/forms", endpoint = "sign-out", protocol = HtmlForm)]
async fn sign_out() -> UiResult {
    let request = request()?;
    request.session.end_earlier_sign_ins(&request.context, None).await?;
    request.sign_out().await?;
    Ok(after_sign_out(&request).signed_out())
}
