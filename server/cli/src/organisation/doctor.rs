//! What `postern doctor` and `postern check-config` say about the applications and the directory.

use std::net::SocketAddr;

use anyhow::Result;
use postern_admin::checks::Severity::Advice;
use postern_admin::checks::{Check, Finding};
use postern_applications::{Catalog, Source, Warning};
use postern_config::Config;
use postern_core::port::Clock as _;
use postern_management::ApplicationView;
use postern_organisation::checks::applications;
use postern_platform::SystemClock;

use super::apps::AppsCommand;
use super::directory;
use super::request::Request;
use crate::reply::{OnReply, Output};

/// Returns what the configuration alone shows.
pub fn review_configuration(config: &Config) -> Vec<Finding> {
    check_cookie_sharing(config).into_iter().chain(judge_applications(config, Vec::new())).collect()
}

/// Returns the setting and the address of each UDP socket that the server will open.
pub fn udp_listeners(config: &Config) -> Vec<(&'static str, SocketAddr)> {
    config.portal_settings().radius_address.map(|address| ("radius.address", address)).into_iter().collect()
}

/// Returns what the configuration, the portal and the directory show.
pub async fn diagnose(config: &Config, send: &impl AsyncFn(Request, OnReply<'_>) -> Result<Output>) -> Vec<Finding> {
    // A store that is empty or unavailable has nothing to add, and the store check reports it.
    let known_applications = Request::Apps(AppsCommand::List).fetch(send).await.unwrap_or_default();

    let mut findings = Vec::from_iter(check_cookie_sharing(config));
    findings.extend(judge_applications(config, known_applications));
    findings.extend(directory::doctor::check(config, send).await);
    findings
}

fn check_cookie_sharing(config: &Config) -> Option<Finding> {
    config.organisation.gate.sharing_warning().map(|text| Check::SharedGateCookie.finding(Advice, text))
}

/// Checks the applications as the next start would find them: those that the portal has, and those of the files.
fn judge_applications(config: &Config, known: Vec<ApplicationView>) -> Vec<Finding> {
    let settings = config.portal_settings();
    let declared = Catalog::of_declarations(config.organisation.declarations(), &settings, SystemClock.now());

    let of_portal = known.into_iter().map(|view| (view.name.clone(), warnings(view, &declared)));
    let of_files = declared.applications().map(|application| {
        let mut warnings = declared.warnings(application, &settings);
        // Only the store knows which groups exist.
        warnings.retain(|warning| !matches!(warning, Warning::UnknownGroup { .. }));
        (application.name.clone(), warnings)
    });
    applications::judge(of_portal.chain(of_files))
}

/// Adds the hosts that the next start would close. The portal knows nothing of files that it has refused to reload.
fn warnings(application: ApplicationView, declared: &Catalog) -> Vec<Warning> {
    let mut warnings = application.warnings;
    let hosts = application.settings.hosts.filter(|_| application.source == Source::Store);
    for host in hosts.unwrap_or_default() {
        let warning = declared.configuration_problem(&host).map(|problem| Warning::Host { host, problem });
        warnings.extend(warning.filter(|warning| !warnings.contains(warning)));
    }
    warnings
}
