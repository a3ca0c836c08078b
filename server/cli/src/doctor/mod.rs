//! `postern doctor`: diagnoses an installation. It changes nothing, and can run next to a running portal.

mod directory;

use std::time::Duration;

use Severity::{Advice, Good, Problem};
use anyhow::{Result, ensure};
use clap::Args;
use data_encoding::BASE64URL_NOPAD;
use http::StatusCode;
use postern_admin::ApplicationView;
use postern_admin::status_api::BackupStatus;
use postern_backup::seal_canary;
use postern_config::{CertificateFiles, Config, MasterKeys, PublicOrigin};
use postern_core::model::{Network, Timestamp};
use postern_core::port::Clock as _;
use postern_core::rules::features::Availability;
use postern_core::rules::sign_up::SignUp;
use postern_edge::proxy_report::{PATH, PROOF_HEADER, ProxyReport};
use postern_identity::applications::{Catalog, Source, Warning};
use postern_listener::{Certificate, parse_hop};
use postern_platform::telemetry::format_error_chain;
use postern_platform::{SystemClock, SystemEntropy};
use reqwest::redirect::Policy;
use rsntp::AsyncSntpClient;
use serde::Serialize;
use serde_json::{Value, json};

use super::{VERSION, check, health, operator};
use crate::output::outln;
use crate::portal::Portal;

const MAX_CLOCK_SKEW_SECONDS: f64 = 2.0;
/// A certificate that expires sooner than this is reported as a problem.
const MIN_CERTIFICATE_VALIDITY: Duration = Duration::from_hours(7 * 24);
const MAX_RELEASE_AGE_DAYS: u64 = 180;
const REQUEST_TIMEOUT: Duration = Duration::from_secs(10);

#[derive(Debug, Args)]
pub struct DoctorArgs {
    /// Also sends a request to the public origin, and shows how it arrives through the proxies
    #[arg(long)]
    from_proxy: bool,
    /// Also compares the clock with this NTP server
    #[arg(long, value_name = "HOST")]
    ntp: Option<String>,
    /// Prints JSON
    #[arg(long)]
    json: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
enum Severity {
    #[serde(rename = "ok")]
    Good,
    /// Works, but should be changed.
    Advice,
    Problem,
}

type Finding = (Severity, String);

/// Prints the findings, and fails if there is a problem.
pub(super) async fn run(portal: &dyn Portal, config: &Config, args: DoctorArgs) -> Result<()> {
    let findings = diagnose(portal, config, &args).await;
    if args.json {
        let objects = findings
            .iter()
            .map(|(subject, (severity, text))| json!({ "subject": subject, "severity": severity, "text": text }));
        outln!("{}", objects.collect::<Value>());
    } else {
        for (subject, (severity, text)) in &findings {
            let label = match severity {
                Good => "ok",
                Advice => "ADVICE",
                Problem => "PROBLEM",
            };
            outln!("{label:<8} {subject}: {text}");
        }
    }
    ensure!(findings.iter().all(|(_, (severity, _))| *severity != Problem), "some checks failed");
    Ok(())
}

/// Runs all checks and returns `(check name, finding)` pairs.
async fn diagnose(portal: &dyn Portal, config: &Config, args: &DoctorArgs) -> Vec<(&'static str, Finding)> {
    let problem = |error: anyhow::Error| (Problem, format_error_chain(&*error));
    let mut findings = vec![
        ("store", check::probe_store(config).await.map_or_else(problem, |text| (Good, text))),
        ("mail", check::probe_mail(config).await.map_or_else(problem, |text| (Good, text))),
    ];
    // The store check has already reported any error.
    if config.store().is_shared()
        && let Ok(store) = config.store().open().await
        && let Ok(advice) = store.advice(SystemClock.now()).await
    {
        findings.extend(advice.into_iter().map(|text| ("redis", (Advice, text))));
    }

    findings.push(("public_origin", check_origin(&config.public_origin)));
    findings.push(("master_key", check_master_keys(&config.master_keys)));
    findings.push(("strangers", check_public_access(config)));
    findings.extend(check_applications(portal, config).await);
    findings.extend(directory::check(portal, config).await);
    findings.extend(check_audit_log(portal, config).await.map(|finding| ("audit log", finding)));
    findings.push(("backup", check_backups(config)));
    findings.extend(check_version().map(|finding| ("version", finding)));

    if let Some(files) = config.certificate_files() {
        findings.push(("certificate", check_certificate(files, config.public_origin.host()).unwrap_or_else(problem)));
    } else if config.tls.is_some() && health::is_awaiting_certificate(config).await {
        findings.push(("certificate", (Problem, "not issued yet; see the portal's log".into())));
    }
    if args.from_proxy {
        findings.push(("proxy", check_proxy(config).await.unwrap_or_else(problem)));
    }
    if let Some(server) = &args.ntp {
        findings.push(("clock", check_clock(server).await));
    }
    for path in config.exposed_secret_files() {
        let text = format!("secret file {} is accessible to other users; chmod 600 it", path.display());
        findings.push(("files", (Advice, text)));
    }
    findings
}

fn check_origin(origin: &PublicOrigin) -> Finding {
    if origin.is_loopback() {
        return (Advice, format!("{origin} is only reachable from this machine"));
    }
    (Good, format!("security keys are bound to {} and stop working if the host changes", origin.host()))
}

/// Lists what somebody without an account or an invitation can do.
fn check_public_access(config: &Config) -> Finding {
    let features = config.settings.features;
    let is_public = |availability| availability == Availability::Everyone;
    let is_sign_up_open = matches!(config.settings.sign_up, SignUp::Open);
    let abilities = [
        (is_sign_up_open, "create an account (sign_up)"),
        (is_public(features.walkthrough), "use the walkthrough (features.walkthrough)"),
        (is_public(features.vault), "create a vault (features.vault)"),
        (is_public(features.quorum), "create a quorum (features.quorum)"),
        (is_public(features.clients) && config.gateway_key.is_none(), "request an API key (features.clients)"),
        (config.is_demo(), "read the demo's emails and enter its admin console (smtp.url is not set)"),
    ];
    let abilities: Vec<_> =
        abilities.into_iter().filter_map(|(is_possible, text)| is_possible.then_some(text)).collect();
    if abilities.is_empty() {
        return (Good, "can create nothing, and only use vaults, quorum shares and API keys that they hold".into());
    }
    (if is_sign_up_open { Good } else { Advice }, format!("can {}", abilities.join(", ")))
}

/// Returns a finding for each warning, with the applications that it concerns.
async fn check_applications(portal: &dyn Portal, config: &Config) -> Vec<(&'static str, Finding)> {
    let declared = Catalog::of_declarations(config.declarations(), &config.settings, SystemClock.now());
    let applications: Vec<_> = match operator::applications(portal, config).await {
        Ok(applications) => applications.into_iter().map(|it| (it.name.clone(), warnings(it, &declared))).collect(),
        // A store that is empty or unavailable has nothing to add, and the store check reports it.
        Err(_) => {
            declared.applications().map(|it| (it.name.clone(), declared.warnings(it, &config.settings))).collect()
        }
    };

    let mut concerned = Vec::<(Warning, Vec<String>)>::new();
    for (name, warnings) in applications {
        for warning in warnings {
            match concerned.iter_mut().find(|(known, _)| *known == warning) {
                Some((_, names)) => names.push(name.clone()),
                None => concerned.push((warning, vec![name.clone()])),
            }
        }
    }

    let finding = |(warning, names): (Warning, Vec<String>)| {
        let severity = match warning {
            Warning::Host { .. }
            | Warning::OpenedPath { .. }
            | Warning::RadiusOff
            | Warning::RadiusClientTaken { .. } => Problem,
            _ => Advice,
        };
        let subject = if warning == Warning::Level3WithoutGroups { "level 3" } else { "applications" };
        (subject, (severity, format!("{}: {}", names.join(", "), warning.describe())))
    };
    concerned.into_iter().map(finding).collect()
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

/// Warns before audit events are dropped. Returns `None` if the store cannot be read, which the store check reports.
async fn check_audit_log(portal: &dyn Portal, config: &Config) -> Option<Finding> {
    let usage = operator::audit_usage(portal, config).await.ok()?;
    let memory =
        if config.store().is_shared() { config.store().open().await.ok()?.identity_memory().await.ok()? } else { None };
    let size = format!("takes {} of {} bytes (audit.max_bytes)", usage.bytes, usage.max_bytes);
    Some(usage.warning(memory).map_or((Good, size), |warning| (Advice, warning)))
}

fn check_master_keys(keys: &MasterKeys) -> Finding {
    match keys {
        MasterKeys::Generated => (Advice, "stored next to the data that it protects; set it in production".into()),
        MasterKeys::Configured(keys) if keys.len() > 1 => {
            (Advice, format!("{} keys are set; run `postern rotate-keys` to retire the older ones", keys.len()))
        }
        MasterKeys::Configured(_) => (Good, "one key is set; store a copy separately from your backups".into()),
    }
}

fn check_backups(config: &Config) -> Finding {
    let Some(settings) = &config.backup else {
        return (Advice, "not scheduled; set backup.dir, or run `postern backup` from cron".into());
    };
    let dir = settings.dir.display();
    let Some((_, age)) = postern_backup_files::newest_backup(&settings.dir) else {
        return (Advice, format!("none in {dir} yet; the portal makes the first at startup"));
    };
    let text = format!("the latest in {dir} is {} h old", age.as_secs() / 3_600);
    let status = BackupStatus { interval: settings.interval, age: Some(age) };
    if status.is_overdue() { (Problem, text + "; search the log for \"backup failed\"") } else { (Good, text) }
}

async fn check_clock(server: &str) -> Finding {
    match AsyncSntpClient::new().synchronize(server).await {
        Ok(time) => {
            let skew = time.clock_offset().as_secs_f64().abs();
            let text = format!("differs from {server} by {skew:.1} s");
            if skew < MAX_CLOCK_SKEW_SECONDS { (Good, text) } else { (Problem, text + "; synchronise it") }
        }
        Err(error) => (Problem, format!("cannot query {server}: {error}")),
    }
}

fn check_certificate(files: &CertificateFiles, host: &str) -> Result<Finding> {
    let Certificate { not_before, not_after, .. } = Certificate::read(files, host)?;
    let now = SystemClock.now();
    ensure!((not_before..not_after).contains(&now), "only valid from {not_before} to {not_after}");
    let remaining = now.until(not_after);
    let severity = if remaining > MIN_CERTIFICATE_VALIDITY { Good } else { Problem };
    Ok((severity, format!("expires in {} days, at {not_after}", remaining.as_secs() / 86_400)))
}

/// Checks the age of this release. Returns `None` for debug builds, which have no commit time.
fn check_version() -> Option<Finding> {
    let committed_at = Timestamp::from_secs(env!("BUILD_COMMITTED").parse().ok()?);
    let days = committed_at.until(SystemClock.now()).as_secs() / 86_400;
    let text = format!("{VERSION} is {days} days old");
    Some(if days < MAX_RELEASE_AGE_DAYS { (Good, text) } else { (Advice, text + "; check for updates") })
}

/// Sends a request to the public origin, and checks how it arrives at the portal.
async fn check_proxy(config: &Config) -> Result<Finding> {
    let origin = &config.public_origin;
    let proof = seal_canary(&config.existing_master_keys()?.unwrap_or_default(), &SystemEntropy).unwrap_or_default();
    let client = reqwest::Client::builder().redirect(Policy::none()).timeout(REQUEST_TIMEOUT).build()?;
    let response =
        client.get(format!("{origin}{PATH}")).header(PROOF_HEADER, BASE64URL_NOPAD.encode(&proof)).send().await?;
    let status = response.status();
    let host = origin.authority();
    ensure!(status != StatusCode::MISDIRECTED_REQUEST, "Host is not {host}, so all pages return 421; preserve Host");
    let Ok(report) = response.json().await else {
        let causes = "it is another server, or the portal is down or has another version or master key";
        return Ok((Problem, format!("{origin} returned {status}: {causes}")));
    };
    Ok(check_forwarding(&report, origin))
}

fn check_forwarding(
    ProxyReport { peer, is_trusted, client, forwarded_for }: &ProxyReport,
    origin: &PublicOrigin,
) -> Finding {
    // We sent no `X-Forwarded-For`, so its first entry is our address as seen by the outermost proxy.
    let sender = forwarded_for.first().and_then(|line| line.split(',').next()).map(str::trim);
    let is_client = |hop: &str| parse_hop(hop.as_bytes()).is_some_and(|ip| Network::from(ip).to_string() == *client);
    let problem = |cause: String| (Problem, cause + ", so all clients behind it share one rate limit");
    match (is_trusted, sender) {
        (false, None) if origin.is_https() => {
            let advice = "if that is a proxy, make it send X-Forwarded-For and add it to trusted_proxies";
            (Advice, format!("requests come from {peer}; {advice}"))
        }
        (false, None) => (Good, format!("requests come from {peer}, without a proxy")),
        (false, Some(_)) => problem(format!("{peer} is not in trusted_proxies")),
        (true, None) => problem(format!("{peer} sends no X-Forwarded-For")),
        (true, Some(sender)) if is_client(sender) => {
            (Good, format!("requests come through {peer}; the client was {client}, which should be this machine"))
        }
        (true, Some(sender)) => problem(format!("{client} forwarded for {sender} but is not in trusted_proxies")),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn proxy_misconfigurations_are_reported() {
        let origin = PublicOrigin::parse("https://mfa.example.org").expect("an origin");
        let valid = ProxyReport {
            peer: [10, 0, 0, 5].into(),
            is_trusted: true,
            client: "192.0.2.7".to_owned(),
            forwarded_for: vec!["192.0.2.7".to_owned()],
        };
        let severity = |report: &ProxyReport| check_forwarding(report, &origin).0;
        assert_eq!(severity(&valid), Good);
        assert_eq!(severity(&ProxyReport { is_trusted: false, ..valid.clone() }), Problem);
        assert_eq!(severity(&ProxyReport { forwarded_for: Vec::new(), ..valid.clone() }), Problem);
        let chain = vec!["192.0.2.7, 198.51.100.1".to_owned()];
        let untrusted_outer_proxy =
            ProxyReport { client: "198.51.100.1".to_owned(), forwarded_for: chain, ..valid.clone() };
        assert_eq!(severity(&untrusted_outer_proxy), Problem);
        let without_proxy = ProxyReport { is_trusted: false, forwarded_for: Vec::new(), ..valid };
        assert_eq!(severity(&without_proxy), Advice, "something must terminate TLS");
    }
}
