//! `/sign-out`, and the form handlers that start and end sessions, used by the header, the sidebar and the error pages.

use http::StatusCode;

use crate::ui::prelude::*;
use crate::ui::{ErrorPage, ReturnAddress, current_session};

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

/// `address` is that of the account, or `None` if nobody is signed in. `action` and `hidden` replace the form.
#[component]
pub fn SignOutPage(
    address: Option<String>,
    /// Whether the browser has no session, but may still be signed in to applications.
    #[prop(optional)]
    has_timed_out: bool,
    #[prop(default = SignOut::PATH)] action: &'static str,
    #[prop(optional)] hidden: Vec<(&'static str, String)>,
) -> impl IntoView {
    let signed_in = address.map(|address| t!("gate-signed-in-as", address = address));
    let content = if let Some(lede) = signed_in.or_else(|| has_timed_out.then(|| t!("sign-out-timed-out"))) {
        view! {
            <Heading title=t!("layout-sign-out") lede />
            <Card>
                <p>{t!("sign-out-effect")}</p>
                <ButtonForm action label=t!("layout-sign-out") hidden />
            </Card>
        }
        .into_any()
    } else {
        view! {
            <Heading title=t!("error-signed-out") />
            <p><ButtonLink label=t!("layout-sign-in") href=Page::SignIn.path() /></p>
        }
        .into_any()
    };
    view! { <CardPage>{content}</CardPage> }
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

/// Leads to a page that confirms a sign-out. The sign-in page needs a session, which the network may have been denied.
pub fn after_sign_out(request: &RequestContext) -> Reply {
    if request.session.context().is_some() {
        Reply::done(Outcome::SignedOut, Page::SignIn)
    } else {
        Reply::redirect(Page::SignOut)
    }
}
