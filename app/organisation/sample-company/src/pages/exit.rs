//! Leads a visitor who is signed in as the employee to the walkthrough. The employee's account is sample data that the
//! walkthrough must not change, so the visitor has to sign out first.

use axum::extract::Request;
use axum::middleware::Next;
use axum::response::{IntoResponse as _, Response};
use postern_walkthrough::primary_action;
use postern_web::ui::PresentedSession;
use postern_web::ui::prelude::*;

use super::CompanyPages;
use super::guide::{employee_name, is_employee};
use crate::SampleCompany;
use crate::company::EMPLOYEE;

pub fn routes() -> Router<CompanyPages> {
    Router::new().merge(form::<Leave>(Page::OVERVIEW).session(StartSession::Always))
}

/// Middleware for the walkthrough's steps and forms. If the visitor is signed in as the employee, it shows a page that
/// asks them to sign out instead.
pub async fn ask_to_leave(
    State(company): State<SampleCompany>,
    PresentedSession(session): PresentedSession,
    request: Request,
    next: Next,
) -> UiResult<Response> {
    if let Some((context, _)) = session
        && is_employee(&company, &context).await?
    {
        // The employee's session is a remembered one, so a form would get a step-up instead of the page.
        if !request.method().is_safe() {
            return Ok(Reply::redirect(Page::EMAIL_CODE).into_response());
        }
        let _: SignedIn = extract().await?;
        return Ok(Reply::page(t!("walkthrough-title"), &[], view()).into_response());
    }
    Ok(next.run(request).await)
}

/// Signs the employee out and opens the walkthrough's first step. If the session is not the employee's, it is kept,
/// because another tab may have just started it.
#[server(prefix = "/forms", endpoint = "sample-company/leave", protocol = HtmlForm<CompanyPages>)]
async fn leave() -> UiResult {
    let visitor: Visitor = extract().await?;
    let CompanyPages { company, .. } = Leave::state();

    let reply = Reply::redirect(Page::EMAIL_CODE);
    if !is_employee(&company, &visitor.context).await? {
        return Ok(reply);
    }

    visitor.sign_out().await?;
    Ok(reply)
}

pub fn leave_action() -> AnyView {
    primary_action(leave_button(), t!("sample-company-leave", "caption", name = employee_name()))
}

/// Renders the button that signs the employee out and starts the walkthrough.
fn leave_button() -> AnyView {
    view! { <ButtonForm repeatable=true action=Leave::PATH label=t!("sample-company-leave", "button") /> }.into_any()
}

pub fn view() -> AnyView {
    view! {
        <CardPage>
            <Avatar name=EMPLOYEE />
            <Heading title=t!("sample-company-leave") lede=t!("sample-company-leave", "text", name = employee_name()) />
            <div class="actions">
                {leave_button()}
                <ButtonLink label=t!("console-cancel") href=Page::ACCOUNT.path() kind=Kind::Quiet />
            </div>
        </CardPage>
    }
    .into_any()
}
