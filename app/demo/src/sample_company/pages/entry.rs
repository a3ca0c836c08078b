//! The forms that lead into the sample company, and the confirmation before a walkthrough or a session ends.

use std::sync::Arc;

use postern_identity::sessions::SessionService;
use postern_walkthrough::devices::authenticator::{DemoAuthenticator, browser_id, with_browser_id};
use postern_web::session::Notes;
use postern_web::ui::prelude::*;

use super::guide::is_employee;
use crate::paths;
use crate::sample_company::SampleCompany;
use crate::sample_company::company::EMPLOYEE;

/// The page that shows the refusals of these forms.
const COMPANY_PAGE: Page = Page::SAMPLE_COMPANY;

/// What a browser gives up by signing in as the employee.
pub enum Loss {
    /// The factors of the walkthrough.
    Walkthrough,
    /// Its session in the account with this address.
    Session(String),
}

pub fn routes() -> Routes {
    Routes::new()
        .page(paths::SAMPLE_EMPLOYEE, Guard::START, load_confirmation)
        .form(COMPANY_PAGE, Guard::START, form!(SignInAsEmployee))
        .form(COMPANY_PAGE, Guard::START, form!(OpenConsole))
}

/// Makes the session the demo's administrator. It keeps its walkthrough or its account.
#[server(prefix = "/forms", endpoint = "sample-company/console", protocol = HtmlForm)]
pub async fn open_console(company: Service<SampleCompany>, notes: Service<Notes>) -> UiResult {
    let request = request()?;
    company.create().await?;
    notes.admit_as_demo_administrator(&request.context).await?;
    Ok(Reply::redirect(Page::ADMIN))
}

#[server(prefix = "/forms", endpoint = "sample-company/employee", protocol = HtmlForm)]
pub async fn sign_in_as_employee(
    company: Service<SampleCompany>,
    sessions: Service<Arc<SessionService>>,
    authenticator: Service<DemoAuthenticator>,
    confirmed: Option<String>,
) -> UiResult {
    let mut request = request()?;
    if confirmed.is_none() && !is_employee(&company).await? && loss(&request).await?.is_some() {
        return Ok(Reply::redirect(paths::SAMPLE_EMPLOYEE));
    }

    // A browser keeps its employee's token after signing out.
    let mut known_accounts = vec![request.context.session.user];
    known_accounts.extend(authenticator.users(browser_id()).await?);
    let employee = company.employee(&known_accounts).await?;

    let mut context = request.context.clone();
    if context.session.user != employee.id {
        if context.is_signed_in() {
            sessions.switch_account(&context).await?;
            request = request.replace_with_visitor_session().await?;
        }

        let signed_in = company.sign_in(&request.context, &employee).await?;
        context.session = signed_in.session.clone();
        request.control.sign_in(signed_in).await?;
    }

    let browser = authenticator.add(&context, browser_id(), employee.token).await?;
    Ok(with_browser_id(Reply::redirect(Page::ACCOUNT), browser))
}

async fn loss(request: &Visitor) -> UiResult<Option<Loss>> {
    let state = request.state().await?;
    if request.context.is_signed_in() {
        return Ok(Some(Loss::Session(state.account_address()?.to_string())));
    }
    Ok(state.enrolled().next().map(|_| Loss::Walkthrough))
}

async fn load_confirmation(company: SampleCompany) -> UiResult {
    let request = request()?;
    if is_employee(&company).await? {
        return Ok(Reply::redirect(Page::ACCOUNT));
    }
    Ok(match loss(&request).await? {
        Some(loss) => Reply::page(t!("sample-company-employee"), &[], confirmation_view(loss)),
        None => Reply::redirect(COMPANY_PAGE),
    })
}

pub fn confirmation_view(loss: Loss) -> AnyView {
    let (lede, save) = match loss {
        Loss::Walkthrough => {
            let label = t!("sample-company-switch", "save");
            let save = view! { <ButtonLink label href=Page::SAVE_SESSION.path() kind=Kind::Outlined /> };
            (t!("sample-company-switch", "walkthrough"), Some(save))
        }
        Loss::Session(address) => (t!("sample-company-switch", "account", address = address), None),
    };
    let label = t!("sample-company-switch", "button", name = EMPLOYEE);
    let hidden = vec![(field!(SignInAsEmployee.confirmed), "yes".to_owned())];

    view! {
        <CardPage>
            <Avatar name=EMPLOYEE />
            <Heading title=t!("sample-company-switch", name = EMPLOYEE) lede />
            <div class="actions">
                <ButtonForm once=true action=SignInAsEmployee::PATH label hidden />
                {save}
                <ButtonLink label=t!("console-cancel") href=COMPANY_PAGE.path() kind=Kind::Quiet />
            </div>
        </CardPage>
    }
    .into_any()
}
