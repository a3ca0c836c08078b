//! The way from the employee's account to the walkthrough. All visitors share her account, so no step may change it.

use postern_web::ui::prelude::*;

use crate::sample_company::SampleCompany;
use crate::sample_company::company::EMPLOYEE;

const STEPS: [Page; 4] = [Page::EMAIL_CODE, Page::TOTP, Page::HOTP, Page::SECURITY_KEYS];

pub fn routes() -> Routes {
    Routes::new().form_without_expiry::<Leave>(Page::OVERVIEW, &[])
}

/// Makes the walkthrough's steps among `features` ask the employee to sign out first.
pub fn guard_walkthrough(features: Routes, company: SampleCompany) -> Routes {
    features.intercept(&STEPS, ask_to_leave).provide(company)
}

/// Returns whether the request is signed in as the employee. Outside the demo it never is.
pub(crate) async fn is_employee(request: &RequestContext) -> UiResult<bool> {
    let Some(company) = use_context::<SampleCompany>().filter(|_| request.context.is_signed_in()) else {
        return Ok(false);
    };
    Ok(company.load().await?.is_some_and(|company| company.employee == request.context.session.user))
}

async fn ask_to_leave() -> UiResult<Option<Reply>> {
    let must_leave = is_employee(&request()?).await?;
    Ok(must_leave.then(|| Reply::page(t!("walkthrough-title"), &[], view())))
}

/// Signs the employee out and opens the first step. Any other session stays, since another tab may have begun it.
#[server(prefix = "/forms", endpoint = "sample-company/leave", protocol = HtmlForm)]
async fn leave() -> UiResult {
    let request = request()?;
    let reply = Reply::redirect(Page::EMAIL_CODE);
    if !is_employee(&request).await? {
        return Ok(reply);
    }

    request.sign_out().await?;
    Ok(reply.signed_out())
}

/// The button with which the employee starts the walkthrough.
#[component]
pub(crate) fn LeaveButton() -> impl IntoView {
    view! { <ButtonForm action=Leave::PATH label=t!("walkthrough-start") /> }
}

pub fn view() -> AnyView {
    view! {
        <CardPage>
            <Avatar name=EMPLOYEE />
            <Heading title=t!("sample-company-leave") lede=t!("sample-company-leave", "text", name = EMPLOYEE) />
            <div class="actions">
                <LeaveButton />
                <ButtonLink label=t!("console-cancel") href=Page::ACCOUNT.path() kind=Kind::Quiet />
            </div>
        </CardPage>
    }
    .into_any()
}
