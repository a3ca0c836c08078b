//! "What to try", which the employee finds above her applications.

use postern_account::HomeGuide;
use postern_walkthrough::IsEmployee;
use postern_web::ui::OrganisationName;
use postern_web::ui::prelude::*;

use super::exit::is_employee;
use crate::sample_company::SampleCompany;
use crate::sample_company::client::start_path;
use crate::sample_company::company::{EMPLOYEE, NAME, WIKI};

/// Marks the employee's requests, and gives her pages the company's name, and her home page the guide.
pub async fn provide_name_and_guide(company: SampleCompany) -> UiResult<()> {
    let has_session = request().is_ok();
    if has_session && is_employee(&company).await? {
        provide_context(IsEmployee);
        provide_context(OrganisationName(NAME));
        provide_context(HomeGuide(home_guide));
    }
    Ok(())
}

fn home_guide() -> AnyView {
    view! {
        <section class="nudge">
            <div class="nudge-words">{things_to_try()}</div>
            <ButtonLink label=t!("sample-company-try", "button") href=start_path(WIKI) />
        </section>
    }
    .into_any()
}

pub fn things_to_try() -> AnyView {
    view! {
        <h2>{t!("sample-company-try")}</h2>
        <ol class="steps">
            <li>{t!("sample-company-try", "wiki", name = EMPLOYEE)}</li>
            <li>{t!("sample-company-try", "payroll")}</li>
            <li>{t!("sample-company-try", "banking")}</li>
            <li>{t!("sample-company-try", "console", name = EMPLOYEE)}</li>
            <li>{t!("sample-company-try", "invite")}</li>
        </ol>
    }
    .into_any()
}
