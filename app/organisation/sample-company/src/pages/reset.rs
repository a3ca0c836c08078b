//! `/sample-company/reset`: explains what a reset removes, and resets the company once the visitor confirms.

use postern_core::engine::none_if_refused;
use postern_web::ui::prelude::*;

use super::CompanyPages;
use super::company::{PAGE, WasReset};

pub fn routes() -> Router<CompanyPages> {
    Router::new()
        .route(Page::SAMPLE_RESET.path(), get(async |_: Visitor| Reply::page(t!("sample-company-reset"), &[], view())))
        .merge(form::<ResetCompany>(PAGE).session(StartSession::Always))
}

#[server(prefix = "/forms", endpoint = "sample-company/reset", protocol = HtmlForm<CompanyPages>)]
async fn reset_company() -> UiResult {
    let visitor: Visitor = extract().await?;
    let CompanyPages { company, sessions, .. } = ResetCompany::state();

    company.reset().await?;
    if none_if_refused(sessions.load_state(&visitor.context).await)?.is_none() {
        // Start a new anonymous session to hold the flash message, because the reset has deleted the account of the old
        // session.
        visitor.replace_with_visitor_session().await?;
    }
    Ok(Reply::flash(FlashMessage::custom(&WasReset), PAGE))
}

pub fn view() -> AnyView {
    view! {
        <CardPage>
            <Emblem icon=IconName::Users />
            <Heading title=t!("sample-company-reset", "question") lede=t!("sample-company-reset", "text") />
            <div class="panel">
                <p>{t!("sample-company-reset", "removed")}</p>
                <p>{t!("sample-company-reset", "kept")}</p>
            </div>
            <div class="actions">
                <ButtonForm action=ResetCompany::PATH label=t!("sample-company-reset") kind=Kind::Danger />
                <ButtonLink label=t!("console-cancel") href=PAGE.path() kind=Kind::Quiet />
            </div>
        </CardPage>
    }
    .into_any()
}
