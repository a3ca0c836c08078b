//! Gets the findings of the monitored checks from the running portal, or else from its store.

use anyhow::Result;
use postern_admin::checks::Severity::{Advice, Good, Problem};
use postern_admin::checks::{Check, CheckReport, Finding};
use postern_config::Config;

use crate::commands::{Connection, Request};
use crate::portal::Portal;

/// Asks the portal that runs in `data_dir` to run its checks. Returns a finding that says whether the portal answered,
/// and its report if it did.
pub(super) async fn ask_portal(config: &Config) -> (Finding, Option<CheckReport>) {
    let dir = config.data_dir.display();
    let (severity, cause) = match Connection::open(&config.data_dir).await {
        Ok(Some(connection)) => match request_report(connection).await {
            Ok(report) => return (Check::Portal.finding(Good, format!("the portal runs in {dir}")), Some(report)),
            Err(error) => (
                Problem,
                format!("{error:#}; if the running portal is another version than this command, restart the portal"),
            ),
        },
        Ok(None) => (Advice, format!("no running portal answers in {dir} (data_dir)")),
        Err(error) => (Advice, format!("{error:#}")),
    };

    let text = format!("{cause}. This report therefore leaves out the problems that only a running portal notices");
    (Check::Portal.finding(severity, text), None)
}

async fn request_report(connection: Connection) -> Result<CheckReport> {
    let output = connection.send(&Request::RunChecks, |_| Ok(())).await?;
    Ok(serde_json::from_value(output.json)?)
}

/// Runs the checks in this process.
pub(super) async fn run_here(portal: &dyn Portal, config: &Config) -> Result<CheckReport> {
    let services = portal.open_on_store(config, &config.store().open().await?, &config.required_master_keys()?).await?;
    let checker = services.into_checker(None);

    checker.scrub().await;
    Ok(checker.run().await)
}
