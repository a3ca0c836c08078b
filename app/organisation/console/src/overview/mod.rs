//! `/admin`: the console's overview page. It shows the set-up checklist, headline numbers, a chart of sign-ins,
//! problems that need attention, enrolment progress and the portal's health.

mod attention;
mod chart;
mod checklist;
mod figures;
mod health;

use postern_admin::status_api::BackupStatus;
use postern_core::model::Permission;
use postern_core::port::StoreMemory;
use postern_management::Overview;

use super::directory::Directory;
use super::health::Health;
use crate::prelude::*;

const PAGE: Page = Page::ADMIN;

/// The data of the overview page, collected from the store and from this server process.
struct Report {
    overview: Overview,
    health: Health,
    store_memory: Option<StoreMemory>,
    /// `None` if no backups are scheduled.
    backups: Option<BackupStatus>,
    /// `None` if no directory is connected.
    directory: Option<Directory>,
}

pub fn routes() -> Router<Console> {
    PAGE.router(load_page).merge(checklist::routes())
}

async fn load_page(admin: Management, frame: Frame) -> UiResult {
    let process = &frame.process;
    let report = Report {
        overview: admin.overview().load().await?,
        health: Health::load(&admin, process.as_ref()).await?,
        store_memory: process.store_memory().await,
        backups: process.backup_status().await,
        directory: Directory::load(&admin).await?,
    };
    let (name, value) = chart::AS_TABLE;
    let as_table = query(name).is_some_and(|given| given == value);
    Ok(page_reply(t!("console-overview"), view(frame, &report, as_table)))
}

fn view(frame: Frame, report: &Report, as_table: bool) -> AnyView {
    let actions = actions(&frame);
    let checklist = checklist::view(&frame, report);
    let figures = figures::view(&frame, &report.overview);
    let panels = vec![
        attention::panel(&frame, report),
        chart::panel(&report.overview.days, as_table),
        figures::enrolment_panel(report.overview.coverage),
        health::panel(report, frame.now),
    ];

    view! {
        <ConsolePage frame title=t!("console-overview") actions>
            {checklist}
            {figures}
            <div class="overview">{panels}</div>
        </ConsolePage>
    }
    .into_any()
}

fn actions(frame: &Frame) -> AnyView {
    let add = frame.has(Permission::ManageApplications).then(|| {
        let href = paths::NEW_APPLICATION.path();
        view! { <ButtonLink label=t!("console-app-add") href kind=Kind::Outlined /> }
    });
    let invite = frame.has(Permission::SupportAccounts).then(|| add_link(t!("console-invite"), paths::INVITE));
    (add, invite).into_any()
}
