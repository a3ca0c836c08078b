//! `postern doctor`: diagnoses an installation. It changes nothing, and can run next to a running portal.
//!
//! It reports the same findings as the console's overview and the alerts. It also tests the configuration as it is on
//! disk now, which may differ from the configuration that the running portal has loaded.

mod monitored;
mod proxy;
mod settings;

use anyhow::{Result, ensure};
use clap::Args;
use postern_admin::checks::Severity::{Advice, Good, Problem};
use postern_admin::checks::{Check, CheckReport, Finding};
use postern_checks::{backups, certificate, failure};
use postern_config::{CertificateFiles, Config};
use postern_core::model::Timestamp;
use postern_core::port::Clock as _;
use postern_listener::Certificate;
use postern_maintenance::StoreState;
use postern_platform::{SystemClock, happy_eyeballs};
use rsntp::AsyncSntpClient;
use serde_json::json;

use super::{VERSION, check};
use crate::launch;
use crate::output::outln;
use crate::portal::Portal;
use crate::{commands, organisation, progress};

const MAX_CLOCK_SKEW_SECONDS: f64 = 2.0;
const MAX_RELEASE_AGE_DAYS: u64 = 180;

#[derive(Debug, Args)]
pub struct DoctorArgs {
    /// Also sends a request to the portal's public address, to check that your reverse proxies forward it correctly
    #[arg(long)]
    from_proxy: bool,
    /// Also compares this machine's clock with an NTP server
    #[arg(long, value_name = "HOST")]
    ntp: Option<String>,
    /// Prints the result as JSON
    #[arg(long)]
    json: bool,
}

/// Prints the findings, and fails if there is a problem.
pub(super) async fn run(portal: &dyn Portal, config: &Config, args: DoctorArgs) -> Result<()> {
    let report = progress::while_waiting(Box::pin(diagnose(portal, config, &args))).await;

    if args.json {
        outln!("{}", json!(report));
    } else {
        print(report.findings());
    }

    ensure!(report.findings().iter().all(|finding| finding.severity != Problem), "some checks failed");
    Ok(())
}

/// Prints a line for each finding.
pub(super) fn print(findings: &[Finding]) {
    for Finding { check, severity, text } in findings {
        let label = match severity {
            Good => "ok",
            Advice => "ADVICE",
            Problem => "PROBLEM",
        };
        outln!("{label:<8} {check}: {text}");
    }

    for finding in findings {
        launch::explain_commands_in(&finding.text);
    }
}

/// Reviews the configuration without connecting to anything, and returns the advice and the problems.
pub(super) fn review_configuration(config: &Config) -> CheckReport {
    let mut findings = settings::check(config);
    findings.extend(organisation::review_configuration(config));
    findings.into_iter().filter(|finding| finding.severity != Good).collect()
}

async fn diagnose(portal: &dyn Portal, config: &Config, args: &DoctorArgs) -> CheckReport {
    let mut findings = check_portal(portal, config).await;
    findings.push(check_mail(config, &findings).await);
    findings.extend(check_redis(config).await);
    findings.extend(settings::check(config));
    findings.extend(organisation::diagnose(config, &commands::for_organisation(portal, config)).await);
    findings.extend(config.certificate_files().map(|files| check_certificate(files, config.public_origin.host())));

    // Debug builds have no commit time.
    if let Ok(secs) = env!("BUILD_COMMITTED").parse() {
        findings.push(check_version(Timestamp::from_secs(secs), SystemClock.now()));
    }
    if args.from_proxy {
        findings.push(proxy::check(config).await.unwrap_or_else(|error| failure(Check::Proxy, &error)));
    }
    if let Some(server) = &args.ntp {
        // Put this finding first, because only the first good finding of each check is shown, and a comparison with an
        // NTP server says more than the comparison with the store.
        findings.insert(0, check_clock(server).await);
    }
    findings.into_iter().collect()
}

fn judge_probe(check: Check, result: Result<String>) -> Finding {
    result.map_or_else(|error| failure(check, &error), |text| check.finding(Good, text))
}

/// Tests the mail server. If the test fails although the running portal is delivering emails, the finding is only
/// advice: a provider that is rate-limiting the portal may well refuse this extra connection.
async fn check_mail(config: &Config, reported: &[Finding]) -> Finding {
    let probe = judge_probe(Check::Mail, check::probe_mail(config).await);
    let is_delivering = reported.iter().any(|finding| finding.check == Check::Mail && finding.severity == Good);

    if probe.severity == Problem && is_delivering {
        let text =
            format!("the portal has delivered an email within the last minute, but a test failed: {}", probe.text);
        return Check::Mail.finding(Advice, text);
    }
    probe
}

/// Checks that the configuration opens the store, and adds the findings of the monitored checks.
async fn check_portal(portal: &dyn Portal, config: &Config) -> Vec<Finding> {
    let probe = check::probe_store(config).await;
    let can_be_opened = matches!(probe, Ok((StoreState::Current(_), _)));
    let mut store = judge_probe(Check::Store, probe.map(|(_, summary)| summary));
    let (answer, mut report) = monitored::ask_portal(config).await;

    // If no portal is running, run the checks in this process. That is not attempted if a portal is running but has
    // failed to report, because it may still have the store locked.
    if report.is_none() && answer.severity != Problem && can_be_opened {
        match monitored::run_here(portal, config).await {
            Ok(own_report) => report = Some(own_report),
            Err(error) => store = failure(Check::Store, &error),
        }
    }

    let mut findings = vec![answer, store];
    match report {
        Some(report) => findings.extend_from_slice(report.findings()),
        None => findings.extend(config.backup.is_none().then(backups::unscheduled)),
    }
    findings
}

async fn check_redis(config: &Config) -> Vec<Finding> {
    // Errors are ignored here, because the check `store` reports them.
    if config.store().is_shared()
        && let Ok(store) = config.store().open().await
        && let Ok(advice) = store.advice(SystemClock.now()).await
    {
        return advice.into_iter().map(|text| Check::Redis.finding(Advice, text)).collect();
    }
    Vec::new()
}

async fn check_clock(server: &str) -> Finding {
    let authority = if server.contains(':') { server.to_owned() } else { format!("{server}:123") };

    let client = AsyncSntpClient::new();
    match happy_eyeballs::race(authority, |address| client.synchronize(address)).await {
        Ok(time) => {
            let skew = time.clock_offset().as_secs_f64().abs();
            let text = format!("the clock differs from {server} by {skew:.1} s");
            if skew < MAX_CLOCK_SKEW_SECONDS {
                Check::Clock.finding(Good, text)
            } else {
                Check::Clock.finding(Problem, text + "; synchronise it")
            }
        }
        Err(error) => Check::Clock.finding(Problem, format!("cannot query {server}: {error}")),
    }
}

fn check_certificate(files: &CertificateFiles, host: &str) -> Finding {
    match Certificate::read(files, host) {
        Ok(leaf) => certificate::judge(leaf.not_before..leaf.not_after, SystemClock.now()),
        Err(error) => failure(Check::Certificate, &error),
    }
}

fn check_version(committed_at: Timestamp, now: Timestamp) -> Finding {
    let days = committed_at.until(now).as_secs() / 86_400;
    let text = format!("{VERSION} is {days} days old");
    if days < MAX_RELEASE_AGE_DAYS {
        Check::Version.finding(Good, text)
    } else {
        Check::Version.finding(Advice, text + "; check for updates")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn release_of_half_a_year_ago_should_be_updated() {
        let severity = |days: i64| check_version(Timestamp::from_secs(0), Timestamp::from_secs(days * 86_400)).severity;
        assert_eq!([severity(179), severity(180)], [Good, Advice]);
    }
}
