//! `/admin/directory`: shows the state of the synchronisation with the LDAP directory, the changes that wait for a
//! decision, and the last runs.

mod actions;
mod changes;
mod connection;
mod counts;
mod entries;
mod history;
mod link;
mod lists;
mod notices;

pub(super) use notices::health_problem;

use crate::prelude::*;
use postern_directory::{DirectoryStatus, Progress, Report, RunKind};

const PAGE: Page = paths::DIRECTORY;

/// What is known about a connected directory.
pub(super) struct Directory {
    pub status: DirectoryStatus,
    /// `None` until a preview or a run has read the directory.
    pub report: Option<Report>,
}

impl Directory {
    /// Returns `None` if the portal has no directory.
    pub async fn load(admin: &Management) -> Result<Option<Self>> {
        // Read the status before the report. If the status says that a run has ended, that run's report is then already
        // stored.
        let Some(status) = admin.directory().status().await? else { return Ok(None) };
        Ok(Some(Self { status, report: admin.directory().report().await? }))
    }

    /// Returns the directory run that is in progress, if the page should keep reloading to show its progress.
    ///
    /// A scheduled run is shown only once it has changes to apply. Otherwise the reloads would interrupt the reader for
    /// nothing. They would also keep an idle session alive if one run after another were waiting for an unresponsive
    /// server.
    fn followed_run(&self) -> Option<&Progress> {
        let is_followed = |run: &&Progress| run.kind != RunKind::Scheduled || run.total.is_some_and(|total| total > 0);
        self.status.running.as_ref().filter(is_followed)
    }

    fn has_waiting_changes(&self) -> bool {
        self.report.as_ref().is_some_and(|report| report.digest.is_some())
    }
}

pub fn routes() -> Router<Console> {
    PAGE.router(load_page).merge(actions::routes()).merge(link::routes())
}

async fn load_page(admin: Management, frame: Frame) -> UiResult {
    let title = t!("console-directory");
    let Some(directory) = Directory::load(&admin).await? else {
        return Ok(page_reply(title, not_connected_view(frame)));
    };
    let view = view(frame, &directory);
    Ok(if directory.followed_run().is_some() { reloading_page_reply(title, view) } else { page_reply(title, view) })
}

fn view(frame: Frame, directory: &Directory) -> AnyView {
    let status = &directory.status;
    let (actions, notices, mut panels) = match directory.followed_run() {
        Some(run) => (None, Vec::new(), vec![notices::progress_panel(run)]),
        None => {
            (actions::buttons(&frame, directory), notices::banners(directory, frame.now), results(&frame, directory))
        }
    };
    panels.push(history::panel(&status.runs, frame.now));

    let badge = notices::health_badge(status.health);
    let side = connection::section(status, frame.now);
    view! {
        <ConsolePage frame title=t!("console-directory") badge nostrip:actions=actions>
            {notices}
            <div class="directory"><Columns side>{panels}</Columns></div>
        </ConsolePage>
    }
    .into_any()
}

/// The panels about a recent test and the latest report. What needs a decision comes first.
fn results(frame: &Frame, Directory { status, report }: &Directory) -> Vec<AnyView> {
    let mut panels = vec![connection::test_panel(status, frame.now)];
    if let Some(report) = report {
        panels.extend([
            changes::waiting_panel(frame, report, status.invites),
            entries::conflicts_panel(frame, report),
            changes::changes_panel(report, status.invites),
            entries::proposals_panel(report),
            entries::problems_panel(report),
        ]);
    }
    panels.into_iter().flatten().collect()
}

fn not_connected_view(frame: Frame) -> AnyView {
    let title = t!("console-directory-none");
    let text = t!("console-directory-none", "text");
    view! {
        <ConsolePage frame title=t!("console-directory")>
            <Panel><EmptyState icon=IconName::BookUser title text /></Panel>
        </ConsolePage>
    }
    .into_any()
}

/// Renders the section of the settings page that explains how to connect a directory. It is there because the sidebar
/// has no entry for the directory until one is connected.
pub(super) fn not_connected_section() -> AnyView {
    view! { <Section title=t!("console-directory")><p>{t!("console-directory-none", "text")}</p></Section> }.into_any()
}
