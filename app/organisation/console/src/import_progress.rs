//! Runs an import as a long job. If it takes more than a few seconds, its request is answered with a page that shows
//! its progress, so that no proxy gives up on it.
//!
//! The job keeps its state in a note of the admin's session, because another instance may serve that page.

use std::time::Duration;

use data_encoding::HEXLOWER;
use postern_core::metrics::best_effort;
use postern_identity::long_job::{JobProgress, LongJob};
use serde::{Deserialize, Serialize};

use crate::interruption;
use crate::prelude::*;

/// How long a request waits for its import.
const MAX_WAIT: Duration = Duration::from_secs(3);

/// How often the job stores its progress.
const INTERVAL: Duration = Duration::from_secs(2);

/// If a job has stored nothing for this long, its instance has stopped.
const MAX_SILENCE: Duration = Duration::from_secs(30);

/// How long the result waits for the admin to come back to the page.
const RESULT_LIFETIME: Duration = Duration::from_hours(12);

/// What is imported.
#[derive(Clone, Copy)]
pub enum Imported {
    People,
    Tokens,
}

impl Imported {
    const fn form_page(self) -> Page {
        match self {
            Self::People => paths::IMPORT,
            Self::Tokens => paths::IMPORT_TOKENS,
        }
    }

    const fn progress_page(self) -> Page {
        match self {
            Self::People => paths::IMPORT_PROGRESS,
            Self::Tokens => paths::IMPORT_TOKENS_PROGRESS,
        }
    }

    fn title(self) -> String {
        match self {
            Self::People => t!("console-import"),
            Self::Tokens => t!("console-import-tokens"),
        }
    }

    fn done(self, summary: String) -> Reply {
        match self {
            Self::People => done(paths::PEOPLE, summary).with_query("status=invited"),
            Self::Tokens => done(paths::HARDWARE_TOKENS, summary),
        }
    }

    fn note(self, id: &str) -> String {
        format!("{}/{id}", self.progress_page())
    }

    /// Returns the name of the note that has the ID of the session's latest import.
    fn latest_note(self) -> String {
        format!("{}/latest", self.form_page())
    }
}

/// What the page knows about an import.
#[derive(Serialize, Deserialize)]
enum ImportState {
    Running {
        progress: JobProgress,
        at: Timestamp,
    },
    /// The summary of the import.
    Done(String),
    /// Why the import has stopped, if that is known.
    Stopped(Option<ManagementRefusal>),
}

pub fn routes() -> Router<Console> {
    let page = |imported: Imported| {
        imported.progress_page().router(move |visitor: Visitor, frame: Frame| load_page(imported, visitor, frame))
    };
    page(Imported::People).merge(page(Imported::Tokens))
}

/// Runs `import`, whose result is a summary, and returns the answer to its form.
///
/// # Errors
///
/// Fails if the import is refused before it has stored anything. The request always waits that long, so that the form
/// can show the mistakes in a file, or ask for the admin's passkey.
pub async fn run(
    imported: Imported,
    visitor: Visitor,
    frame: Frame,
    import: impl Future<Output = Result<String>> + Send + 'static,
) -> Result<Reply> {
    let mut job = LongJob::start(import);
    loop {
        match job.wait(MAX_WAIT).await {
            Some(Ok(summary)) => return Ok(imported.done(summary)),
            Some(Err(error)) => return interruption::reply(frame, imported.title(), error),
            None if job.progress().done > 0 => return Ok(continue_in_background(imported, visitor, job).await),
            None => {}
        }
    }
}

async fn continue_in_background(imported: Imported, visitor: Visitor, mut job: LongJob<Result<String>>) -> Reply {
    let Visitor { site, context, .. } = visitor;
    let id = HEXLOWER.encode(&site.records().entropy.id::<[u8; 16]>());
    let note = imported.note(&id);

    // Store the first state before the redirect, so that the page finds it.
    let running = ImportState::Running { progress: job.progress(), at: site.now() };
    best_effort("import progress", site.notes.put_with_ttl(&context, &note, &running, RESULT_LIFETIME).await);
    best_effort(
        "import progress",
        site.notes.put_with_ttl(&context, imported.latest_note(), &id, RESULT_LIFETIME).await,
    );
    tokio::spawn(async move {
        loop {
            let state = match job.wait(INTERVAL).await {
                None => ImportState::Running { progress: job.progress(), at: site.now() },
                Some(Ok(summary)) => ImportState::Done(summary),
                Some(Err(error)) => ImportState::Stopped(best_effort("import", error.into_refusal())),
            };
            best_effort("import progress", site.notes.put_with_ttl(&context, &note, &state, RESULT_LIFETIME).await);
            if !matches!(state, ImportState::Running { .. }) {
                return;
            }
        }
    });
    Reply::redirect(imported.progress_page()).for_id(&id)
}

/// Links to the progress or the result of the session's latest import in the background, for an admin who has left
/// that page.
pub async fn link_to_latest(imported: Imported, visitor: &Visitor) -> UiResult<Option<AnyView>> {
    let id: Option<String> = visitor.site.notes.get(&visitor.context, imported.latest_note()).await?;
    let href = id.map(|id| imported.progress_page().with_query(&format!("id={id}")));
    Ok(href.map(|href| view! { <p><a href=href>{t!("console-import-progress", "latest")}</a></p> }.into_any()))
}

async fn load_page(imported: Imported, visitor: Visitor, mut frame: Frame) -> UiResult {
    let title = imported.title();
    let state = visitor.site.notes.get(&visitor.context, imported.note(&requested_id())).await?;
    let banner = match state {
        Some(ImportState::Running { progress, at }) if frame.now < at + MAX_SILENCE => {
            let view = view! { <ConsolePage frame title=title.clone()>{progress_panel(progress)}</ConsolePage> };
            return Ok(reloading_page_reply(title, view));
        }
        Some(ImportState::Running { progress: JobProgress { done, total }, .. }) => {
            let [done, total] = [done, total.unwrap_or(done)].map(i18n::number);
            Some(warning_banner(t!("console-import-progress", "stopped", done = done, total = total)))
        }
        Some(ImportState::Done(summary)) => return Ok(imported.done(summary)),
        Some(ImportState::Stopped(Some(refusal))) => {
            frame.refuse(refusal);
            None
        }
        _ => Some(warning_banner(t!("console-import-progress", "unknown"))),
    };
    Ok(interruption::page(frame, title, imported.form_page(), banner))
}

fn progress_panel(JobProgress { done, total }: JobProgress) -> AnyView {
    let total = total.unwrap_or(done);
    let text = t!("console-import-progress", "saved", done = i18n::number(done), total = i18n::number(total));
    view! {
        <Panel title=t!("console-import-progress") is_padded=true>
            <label for="progress">{text}</label>
            <progress id="progress" max=total value=done></progress>
            <p class="quiet">{t!("console-import-progress", "hint")}</p>
        </Panel>
    }
    .into_any()
}
