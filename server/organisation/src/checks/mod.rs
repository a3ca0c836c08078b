//! The health checks for the directory sync and the applications, which a running portal monitors.

pub mod applications;
pub mod directory;

use anyhow::Result;
use futures::FutureExt as _;
use postern_admin::checks::{Check, Finding};
use postern_checks::FurtherCheck;
use postern_directory::Report;
use postern_management::{Management, ManagementError};

/// Returns the organisation's checks, which the [`Checker`](postern_checks::Checker) runs in addition to its built-in
/// checks.
pub fn monitored(management: &Management) -> Vec<FurtherCheck> {
    let [directory, applications] = [management.clone(), management.clone()];
    vec![
        (Check::DirectoryRuns, Box::new(move || check_directory(directory.clone()).boxed())),
        (Check::Applications, Box::new(move || check_applications(applications.clone()).boxed())),
    ]
}

async fn check_directory(management: Management) -> Result<Vec<Finding>> {
    let service = management.directory();
    let Some(status) = service.status().await.map_err(failure)? else { return Ok(Vec::new()) };
    let report = service.report().await.map_err(failure)?;
    Ok(vec![directory::judge(&status, report.as_ref().and_then(Report::departed_administrator))])
}

async fn check_applications(management: Management) -> Result<Vec<Finding>> {
    let views = management.applications().list().await.map_err(failure)?;
    Ok(applications::judge(views.into_iter().map(|view| (view.name, view.warnings))))
}

fn failure(error: ManagementError) -> anyhow::Error {
    error.into_refusal().map_or_else(Into::into, |refusal| anyhow::anyhow!("refused: {refusal:?}"))
}
