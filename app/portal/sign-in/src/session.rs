//! The `/sign-out` page, and the form handlers that start and end sessions.

use http::StatusCode;
use postern_web::session::SessionControl;
use postern_web::ui::prelude::*;
use postern_web::ui::{ErrorPage, ReturnAddress, SignOutPage, after_sign_out};

use crate::SignIn;
use crate::paths;

pub fn routes() -> Router<SignIn> {
    // Let the sign-out page load even if the browser has no session. The page then says that the browser is already
    // signed out.
    let sign_out_page =
        get(load_sign_out_page).layer((map_response(keep_opener), Extension(StartSession::OrTransient)));

    Router::new()
        .route(Page::SIGN_OUT.path(), sign_out_page)
        .route(paths::SESSION_ENDED.path(), get(async || ErrorPage::Ended.reply(StatusCode::OK, &site(), "/")))
        .merge(form::<SignOut>(Page::SIGN_OUT).session(StartSession::OrTransient))
        .merge(sessionless_form::<BeginSession>())
        .merge(form::<EndSession>(paths::SESSION_ENDED).allow_remembered())
}

/// Asks for confirmation before signing out, because otherwise any site could sign the user out with a link.
async fn load_sign_out_page(visitor: Visitor) -> UiResult {
    let address = if visitor.context.is_signed_in() { visitor.state().await?.address()? } else { None };
    let address = address.map(|address| address.to_string());
    let has_timed_out = address.is_none() && visitor.has_earlier_sign_ins().await?;
    Ok(Reply::page(t!("layout-sign-out"), &[], view! { <SignOutPage address has_timed_out /> }))
}

/// Starts a new session for a browser with a stale session cookie.
#[server(prefix = "/forms", endpoint = "session/begin", protocol = HtmlForm<SignIn>)]
async fn begin_session(#[server(rename = "sign-in")] sign_in: Option<String>) -> UiResult {
    let page = if sign_in.is_some() || ReturnAddress::current().is_some() { Page::SIGN_IN } else { Page::OVERVIEW };
    let control: SessionControl = extract().await?;
    match control.resume_or_begin().await {
        Ok(_) => Ok(Reply::redirect(page)),
        Err(error) => Ok(postern_web::ui::error_reply(&error, &site(), &with_return_address(page.path()))),
    }
}

#[server(prefix = "/forms", endpoint = "session/end", protocol = HtmlForm<SignIn>)]
async fn end_session() -> UiResult {
    let visitor: Visitor = extract().await?;
    visitor.control.end(&visitor.context).await?;
    Ok(Reply::redirect(paths::SESSION_ENDED))
}

#[server(prefix = "/forms", endpoint = "sign-out", protocol = HtmlForm<SignIn>)]
async fn sign_out() -> UiResult {
    let visitor: Visitor = extract().await?;
    visitor.control.end_earlier_sign_ins(&visitor.context, None).await?;
    visitor.sign_out().await?;
    Ok(after_sign_out(&visitor))
}
