//! `/sample-company`: describes the company, with the two entry forms and a link to the reset.

use postern_identity::i18n::time;
use postern_web::ui::prelude::*;

use super::CompanyPages;
use super::cards::EntryCards;
use super::guide::things_to_try;
use crate::CompanyRefusal;
use crate::company::{EMPLOYEE, NAME};

pub const PAGE: Page = Page::SAMPLE_COMPANY;

pub fn routes() -> Router<CompanyPages> {
    PAGE.router(load_page)
}

async fn load_page(visitor: Visitor, State(CompanyPages { company, .. }): State<CompanyPages>) -> UiResult {
    let flash = visitor.flash(PAGE).await?;
    let note = match flash.refusal_as() {
        Some(refusal) => Some(refusal_note(&refusal, visitor.site.now())),
        None => flash.get::<WasReset>().map(|_| NoteView::done(message!("sample-company-was-reset"))),
    };
    let created_at = company.load().await?.map(|company| company.created_at);
    Ok(Reply::page(NAME, &[], view(note, created_at)))
}

/// The flash message after a reset.
#[derive(serde::Serialize, serde::Deserialize)]
pub struct WasReset;

pub fn refusal_note(refusal: &CompanyRefusal, now: Timestamp) -> NoteView {
    match refusal {
        CompanyRefusal::Shared(refusal) => describe(refusal, now, &DefaultWording),
        CompanyRefusal::Busy => NoteView::wait(message!("sample-company-busy")),
        CompanyRefusal::NotCreated => NoteView::refused(message!("sample-company-not-created")),
        CompanyRefusal::EmployeeChanged => NoteView::refused(message!("sample-company-changed", name = EMPLOYEE)),
        CompanyRefusal::OriginChanged => NoteView::refused(message!("sample-company-moved")),
        CompanyRefusal::NoApplication => NoteView::refused(message!("sample-company-no-application")),
        CompanyRefusal::NoProxy => NoteView::info(message!("sample-company-no-proxy")),
    }
}

/// Renders the page. `created_at` is `None` if the company has not been created yet.
pub fn view(note: Option<NoteView>, created_at: Option<Timestamp>) -> AnyView {
    let state = match created_at {
        Some(at) => view! {
            <p>{t!("sample-company-created", day = time::day(at))}</p>
            <p><ButtonLink label=t!("sample-company-reset") href=Page::SAMPLE_RESET.path() kind=Kind::Outlined /></p>
        }
        .into_any(),
        None => view! { <p>{t!("walkthrough-company-wait")}</p> }.into_any(),
    };
    view! {
        <SingleColumn class="wide sample-company">
            <Heading title=NAME lede=t!("sample-company-intro") />
            <Note note />
            <EntryCards />
            <section>{things_to_try()}</section>
            <section>
                <h2>{t!("sample-company-data")}</h2>
                <p>{t!("sample-company-data", "text")}</p>
                {state}
            </section>
        </SingleColumn>
    }
    .into_any()
}
