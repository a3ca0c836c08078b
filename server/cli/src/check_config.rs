//! `postern check-config`. With `--connect`, also checks the store, master key, mail server, listeners and certificate.
//! Changes nothing, and can run beside a running portal.

use std::io::{self, ErrorKind};
use std::net::{SocketAddr, TcpListener, UdpSocket};

use anyhow::{Context as _, Result, ensure};
use postern_admin::checks::Severity::Problem;
use postern_config::Config;
use postern_listener::{Certificate, bind_error};
use postern_platform::files::check_writable;
use postern_platform::telemetry::format_error_chain;

use super::check::{probe_mail, probe_store};
use super::doctor;
use super::progress::while_waiting;
use crate::commands::Connection;
use crate::output::outln;
use crate::ports::shadowing_address;
use crate::{launch, organisation};

/// Runs `check-config`. Prints the effective settings and any advice or problems with them. With `connect`, it also
/// tests the store, the mail server and the listeners. Fails if there is a problem.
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

/// Tests the store, the mail server, the listeners, `backup.dir` and the certificate, and prints each result. Fails if
/// any of the tests fails.
async fn probe(config: &Config) -> Result<()> {
    let mut results = vec![
        ("store", while_waiting(probe_store(config)).await.map(|(_, summary)| summary)),
        ("mail", while_waiting(probe_mail(config)).await),
        ("listeners", probe_listeners(config).await),
    ];
    if let Some(backup) = &config.backup {
        let dir = backup.dir.display();
        let result = check_writable(&backup.dir).with_context(|| format!("cannot write to backup.dir {dir}"));
        results.push(("backups", result.map(|()| format!("this user can write to {dir}"))));
    }
    if let Some(files) = config.certificate_files() {
        let host = config.public_origin.host();
        let result = Certificate::read(files, host).map(|leaf| format!("valid for {host} until {}", leaf.not_after));
        results.push(("certificate", result));
    }

    for (subject, result) in &results {
        match result {
            Ok(summary) => outln!("{subject}: {summary}"),
            Err(error) => {
                let message = format_error_chain(&**error);
                outln!("{subject}: FAILED: {message}");
                launch::explain_commands_in(&message);
            }
        }
    }

    let failed: Vec<_> = results.iter().filter(|(_, result)| result.is_err()).map(|(subject, _)| *subject).collect();
    ensure!(failed.is_empty(), "these checks failed: {}", failed.join(", "));
    Ok(())
}

/// Binds the address of each listener for a moment. Returns a summary.
async fn probe_listeners(config: &Config) -> Result<String> {
    // An address that is in use is not an error if the portal itself may be running. With Redis, assume that it may be:
    // such a portal needs no data directory, so there may be no command socket to look for.
    let may_be_running = config.store().is_shared() || !matches!(Connection::open(&config.data_dir).await, Ok(None));
    let judge = |setting: &str, address: SocketAddr, error: io::Error| match error.kind() {
        ErrorKind::AddrInUse if may_be_running => Ok(()),
        // The service may be allowed to bind a privileged port even though this command is not.
        ErrorKind::PermissionDenied => Ok(()),
        _ => Err(bind_error(setting, address, &error)),
    };

    if let Some(address) = shadowing_address(config, config.address) {
        judge("address", address, ErrorKind::AddrInUse.into())?;
    }

    let listeners = [
        ("address", Some(config.address)),
        ("metrics.address", config.metrics_address),
        ("tls.redirect_address", config.tls.as_ref().and_then(|tls| tls.redirect)),
    ];
    // Keep the sockets open until the end, to detect two settings that use the same port.
    let mut sockets = Vec::new();
    for (setting, address) in listeners {
        let Some(address) = address else { continue };
        match TcpListener::bind(address) {
            Ok(socket) => sockets.push(socket),
            Err(error) => judge(setting, address, error)?,
        }
    }

    for (setting, address) in organisation::udp_listeners(config) {
        if let Err(error) = UdpSocket::bind(address) {
            judge(setting, address, error)?;
        }
    }
    Ok("all listen addresses are available on this machine".to_owned())
}
