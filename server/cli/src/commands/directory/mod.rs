//! `postern directory …`. The process that has the store does the run. The command shows its progress and formats its
//! result, so that the portal needs little memory for a report on many people.

mod report_text;
mod status_text;

use anyhow::{Context as _, Result};
use indicatif::ProgressBar;
use postern_config::Config;
use postern_directory::{Hold, Outcome, Progress, RunKind};
use postern_management::{DirectoryDetails, RunResult};

pub(crate) use self::report_text::{read_problem, read_summary};
pub(crate) use super::protocol::DirectorySummary;
use super::protocol::{DirectoryCommand, FinishedRun, Output, Reply, Request};
use super::{client, print_result};
use crate::portal::Portal;
use crate::progress;

/// Runs `postern directory …`.
///
/// # Errors
///
/// Fails as [`super::run`] does, and if the run has failed or has not done what was asked.
pub async fn run(portal: &dyn Portal, config: &Config, command: DirectoryCommand, as_json: bool) -> Result<()> {
    let output = match command {
        DirectoryCommand::Status => status(portal, config).await,
        DirectoryCommand::Test => test_connection(portal, config).await,
        DirectoryCommand::Unlink(_) => client::send(portal, config, Request::Directory(command), |_| Ok(())).await,
        _ => follow_run(portal, config, command).await.map(|run| run_output(&run)),
    };
    print_result(output, as_json)
}

async fn status(portal: &dyn Portal, config: &Config) -> Result<Output> {
    let details: DirectoryDetails = client::fetch(portal, config, Request::Directory(DirectoryCommand::Status)).await?;
    Ok(Output::new(&details, status_text::status))
}

/// Also says what counts as disabled, because a lock in any other attribute goes unnoticed.
async fn test_connection(portal: &dyn Portal, config: &Config) -> Result<Output> {
    let run = follow_run(portal, config, DirectoryCommand::Test).await?;
    let mut output = run_output(&run);

    if let Some(ldap) = config.ldap.as_ref().filter(|_| !output.has_failed) {
        let attributes = postern_ldap::status_attributes(ldap.kind);
        output.json["status_attributes"] = attributes.into();
        output.text += &super::text::lines([
            "Only these attributes disable an entry, and only if ldap.bind_dn may read them:".to_owned(),
            format!("  {}", attributes.join(", ")),
        ]);
    }
    Ok(output)
}

/// Starts a run, and shows its progress until it has ended.
async fn follow_run(portal: &dyn Portal, config: &Config, command: DirectoryCommand) -> Result<FinishedRun> {
    let mut indicator = progress::spinner("Reading the directory");
    let mut finished = None;
    let on_reply = |reply| {
        match reply {
            Reply::DirectoryProgress(progress) => show_progress(&mut indicator, &progress),
            Reply::DirectoryRun(run) => finished = Some(*run),
            _ => {}
        }
        Ok(())
    };
    client::send(portal, config, Request::Directory(command), on_reply).await?;
    finished.context("unexpected reply from the portal")
}

/// Replaces the spinner with a bar once the number of changes is known.
fn show_progress(indicator: &mut ProgressBar, progress: &Progress) {
    if let (None, Some(total)) = (indicator.length(), progress.total) {
        *indicator = progress::bar("Applying changes", total as u64);
    }
    indicator.set_position(progress.done as u64);
}

fn run_output(FinishedRun { result, invites }: &FinishedRun) -> Output {
    let mut output = Output::new(result, |result| report_text::result(result, *invites));
    if let Some(error) = error(result) {
        output.json["error"] = error.clone().into();
        output.text += &super::text::lines([error]);
        output.has_failed = true;
    }
    output
}

/// Returns why the command exits with 1.
fn error(RunResult { run, report }: &RunResult) -> Option<String> {
    if let Some(failure) = &run.failure {
        return Some(failure.message());
    }
    let is_first_run = report.as_ref().is_some_and(|report| report.hold == Some(Hold::FirstRun));
    let text = match (run.kind, run.outcome) {
        (RunKind::Test, _) => read_problem(run.read.as_ref()?)?,
        (RunKind::Link, Outcome::ChangedSincePreview) => {
            "The entry was not linked, because it has no conflict about this address that linking resolves."
        }
        (_, Outcome::ChangedSincePreview) => {
            "The changes that wait are not the confirmed ones, so they were not applied. Review them again."
        }
        (RunKind::Manual | RunKind::Confirmation, Outcome::Held) if !is_first_run => "The run is held.",
        _ => return None,
    };
    Some(text.to_owned())
}

#[cfg(test)]
mod tests;
