//! The forms that lead into the sample company. If signing in as the employee would end a walkthrough or a session, the
//! visitor is asked to confirm first.

use postern_walkthrough::devices::authenticator::{browser_id, with_browser_id};
use postern_web::ui::prelude::*;

use super::CompanyPages;
use super::guide::is_employee;
use crate::company::EMPLOYEE;
use crate::paths;

/// The page that shows the refusals of these forms.
const COMPANY_PAGE: Page = Page::SAMPLE_COMPANY;

/// What a browser gives up by signing in as the employee.
pub enum Loss {
    /// The factors that the visitor has added in the walkthrough.
    Walkthrough,
    /// The browser's session in the account with this address.
    Session(String),
}

pub fn routes() -> Router<CompanyPages> {
    paths::SAMPLE_EMPLOYEE
        .router(load_confirmation)
        .merge(form::<SignInAsEmployee>(COMPANY_PAGE).session(StartSession::Always))
        .merge(form::<OpenConsole>(COMPANY_PAGE).session(StartSession::Always))
}

/// Lets the session use the console as the demo's administrator. The session keeps its walkthrough progress, or stays
/// signed in to its account.
#[server(prefix = "/forms", endpoint = "sample-company/console", protocol = HtmlForm<CompanyPages>)]
pub async fn open_console() -> UiResult {
    let visitor: Visitor = extract().await?;
    let CompanyPages { company, .. } = OpenConsole::state();
    company.create().await?;
    visitor.site.notes.admit_as_demo_administrator(&visitor.context).await?;
    Ok(Reply::redirect(Page::ADMIN))
}

#[server(prefix = "/forms", endpoint = "sample-company/employee", protocol = HtmlForm<CompanyPages>)]
pub async fn sign_in_as_employee(confirmed: Option<String>) -> UiResult {
    let mut visitor: Visitor = extract().await?;
    let CompanyPages { company, sessions, authenticator, .. } = SignInAsEmployee::state();

    if confirmed.is_none()
        && !is_employee(&company, &visitor.context).await?
        && lost_by_signing_in(&visitor).await?.is_some()
    {
        return Ok(Reply::redirect(paths::SAMPLE_EMPLOYEE));
    }

    // Look for an employee that this browser has had before. The demo's simulated authenticator keeps that employee's
    // token even after the visitor signs out.
    let mut known_accounts = vec![visitor.context.session.user];
    known_accounts.extend(authenticator.users(browser_id()).await?);
    let employee = company.employee(&known_accounts).await?;

    let mut context = visitor.context.clone();
    if context.session.user != employee.id {
        if context.is_signed_in() {
            sessions.switch_account(&context).await?;
            visitor = visitor.replace_with_visitor_session().await?;
        }

        let signed_in = company.sign_in(&visitor.context, &employee).await?;
        context.session = signed_in.session.clone();
        visitor.control.sign_in(signed_in).await?;
    }

    let browser = authenticator.add(&context, browser_id(), employee.token).await?;
    Ok(with_browser_id(Reply::redirect(Page::ACCOUNT), browser))
}

/// Returns what the visitor would lose by signing in as the employee, if anything.
async fn lost_by_signing_in(visitor: &Visitor) -> UiResult<Option<Loss>> {
    let state = visitor.state().await?;
    if visitor.context.is_signed_in() {
        return Ok(Some(Loss::Session(state.account_address()?.to_string())));
    }
    Ok(state.enrolled().next().map(|_| Loss::Walkthrough))
}

async fn load_confirmation(visitor: Visitor, State(CompanyPages { company, .. }): State<CompanyPages>) -> UiResult {
    if is_employee(&company, &visitor.context).await? {
        return Ok(Reply::redirect(Page::ACCOUNT));
    }
    Ok(match lost_by_signing_in(&visitor).await? {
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
                <ButtonForm action=SignInAsEmployee::PATH label hidden />
                {save}
                <ButtonLink label=t!("console-cancel") href=COMPANY_PAGE.path() kind=Kind::Quiet />
            </div>
        </CardPage>
    }
    .into_any()
}
