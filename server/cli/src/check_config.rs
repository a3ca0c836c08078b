//! `postern check-config`. With `--connect`, also checks that the store, master key, mail server and certificate match
//! the configuration. Changes nothing, and can run beside a running portal.

use anyhow::{Result, ensure};
use postern_admin::checks::Severity::Problem;
use postern_config::Config;
use postern_listener::Certificate;
use postern_platform::telemetry::format_error_chain;

use super::check::{probe_mail, probe_store};
use super::doctor;
use crate::output::outln;

/// Prints the effective settings, what `doctor` says about them, the results of the probes if `connect` is set, and a
/// verdict.
pub(super) async fn run(config: &Config, connect: bool) -> Result<()> {
    outln!("{}", config.effective());

    let review = doctor::review_configuration(config);
    doctor::print(review.findings());
    if connect {
        probe(config).await?;
    }

    ensure!(review.findings().iter().all(|finding| finding.severity != Problem), "the configuration has problems");
    if connect {
        outln!("\nThe configuration is valid, and all checks passed.");
    } else {
        outln!("The configuration is valid. Add --connect to test the store and the mail server.");
    }
    Ok(())
}

/// Prints whether the store, the mail server and the certificate work, and fails if one does not.
async fn probe(config: &Config) -> Result<()> {
    let mut results = vec![("store", probe_store(config).await), ("mail", probe_mail(config).await)];
    if let Some(files) = config.certificate_files() {
        let host = config.public_origin.host();
        let result = Certificate::read(files, host).map(|leaf| format!("valid for {host} until {}", leaf.not_after));
        results.push(("certificate", result));
    }

    for (subject, result) in &results {
        match result {
            Ok(summary) => outln!("{subject}: {summary}"),
            Err(error) => outln!("{subject}: FAILED: {}", format_error_chain(&**error)),
        }
    }

    let failed: Vec<_> = results.iter().filter(|(_, result)| result.is_err()).map(|(subject, _)| *subject).collect();
    ensure!(failed.is_empty(), "these checks failed: {}", failed.join(", "));
    Ok(())
}
