//! `postern serve` and `postern demo`: run the portal and handle signals.
//!
//! | Signal | Effect |
//! |---|---|
//! | `SIGTERM`, `SIGINT` | Drains for the `drain` period, then shuts down. A second signal ends the period early. |
//! | `SIGHUP` | Reloads the log filter, forward auth and the mail server. |
//! | `SIGUSR1`, `SIGUSR2` | Ignored. By default they would terminate the process. |
//! | `SIGXFSZ` | Ignored, so that a file size limit has the same effect as a full disk. |

use std::io::{self, IsTerminal as _};
use std::sync::Arc;

use anyhow::Result;
use futures::FutureExt as _;
use postern_app::Services;
use postern_cli::{announce_empty_store, explain_open_error, launch, listen, listen_for_commands, startup_summary};
use postern_config::{Config, ConfigSources, Mail};
use postern_mail::{MailHealth, ReloadableTransport, Smtp};
use postern_platform::process;
use postern_platform::telemetry::{self, Logger};
use postern_store::InstanceLease;
use tokio::signal::unix::{Signal, SignalKind, signal};
use tokio::sync::watch;

use crate::app::App;
use crate::open::{Platform, command_services};
use crate::organisation;

pub(crate) async fn run(config: &Config, sources: ConfigSources, logger: Logger) -> Result<()> {
    // Handlers are installed first, so that no signal kills the process while it opens the store.
    let mut termination = Termination(signal(SignalKind::terminate())?, signal(SignalKind::interrupt())?);
    let hangup = signal(SignalKind::hangup())?;
    tokio::spawn(ignore(signal(SignalKind::user_defined1())?, "SIGUSR1"));
    tokio::spawn(ignore(signal(SignalKind::user_defined2())?, "SIGUSR2"));
    // Tokio keeps the signal handler installed after the stream is dropped, so the signal stays ignored.
    drop(signal(SignalKind::from_raw(nix::libc::SIGXFSZ))?);

    if let Err(error) = process::raise_descriptor_limit() {
        tracing::warn!(%error, "cannot raise the file descriptor limit");
    }
    let platform = Platform { logger: Some(logger.clone()), ..Platform::default() };
    let mut app = tokio::select! {
        app = Box::pin(App::open(config, platform)) => app.map_err(|error| explain_open_error(config, error))?,
        () = termination.recv() => {
            tracing::info!("stopping during startup");
            return Ok(());
        }
    };
    app.keep_settled_time().await;

    launch::log_prefix();
    if app.services.maintenance.is_store_new() {
        announce_empty_store(config);
    }

    let socket = listen(config).await?;
    app.start_backups(config).await?;
    // Mark the store as a demo's, so that no real portal can use it later. In a shared demo, other people can create an
    // account for any address.
    if config.shared_demo.is_some() {
        app.services.maintenance.mark_store().await?;
    }

    let drain = config.drain;
    let draining = app.health.draining.clone();
    let shutdown = app.shutdown_token();
    tokio::spawn(async move {
        termination.recv().await;
        if !drain.is_zero() {
            tracing::info!(drain_seconds = drain.as_secs(), "draining: /readyz responds with 503");
            draining.cancel();
            let _ = tokio::time::timeout(drain, termination.recv()).await;
        }
        tracing::info!("stopping");
        shutdown.cancel();
    });

    tokio::spawn(telemetry::watch_descriptors());
    tokio::spawn(logger.clone().report_dropped_lines());

    let reloader = Reloader {
        sources,
        initial: config.clone(),
        logger,
        mail: app.mail.clone(),
        mail_health: Arc::clone(&app.health.mail),
        services: Arc::clone(&app.services),
    };
    tokio::spawn(reloader.run(hangup));

    if let Some(address) = app.metrics_address {
        tracing::info!(%address, "serving metrics");
    }
    organisation::announce(config, &app.services, app.organisation).await;

    let stop = app.shutdown_token().cancelled_owned();
    let commands = listen_for_commands(
        config,
        command_services(&app.services, app.backup.clone()),
        Arc::clone(&app.process),
        stop,
    );
    let store = app.store.store();
    let has_compared = app.backup.directory.as_ref().map(|directory| directory.comparison.is_complete.subscribe());
    let has_compared = has_compared.unwrap_or_else(|| watch::channel(true).1);
    let lease = if config.store().is_shared() { Some(InstanceLease::acquire(store, has_compared).await) } else { None };

    let address = socket.local_addr()?;
    tracing::info!(%address, origin = config.public_origin.as_str(), demo = config.is_demo(), "ready");
    // Print the summary for a shared demo even without a terminal, as in a container, because nobody can open the demo
    // without the link in it.
    let is_terminal = io::stderr().is_terminal();
    if is_terminal || config.shared_demo.is_some() {
        eprintln!("{}", startup_summary(config, address, is_terminal));
    }
    if let Err(error) = process::notify_ready() {
        tracing::warn!(%error, "cannot notify systemd");
    }

    let serving = Box::pin(async { tokio::try_join!(app.run(socket), commands.map(Ok)).map(drop) });
    match lease {
        Some(lease) => lease.hold_during(serving).await,
        None => serving.await,
    }
}

/// `SIGTERM` and `SIGINT`.
struct Termination(Signal, Signal);

impl Termination {
    async fn recv(&mut self) {
        tokio::select! {
            _ = self.0.recv() => {}
            _ = self.1.recv() => {}
        }
    }
}

async fn ignore(mut signal: Signal, name: &str) {
    while signal.recv().await.is_some() {
        tracing::info!(signal = name, "signal ignored");
    }
}

struct Reloader {
    sources: ConfigSources,
    initial: Config,
    logger: Logger,
    mail: Arc<ReloadableTransport>,
    mail_health: Arc<MailHealth>,
    services: Arc<Services>,
}

impl Reloader {
    async fn run(self, mut hangup: Signal) {
        while hangup.recv().await.is_some() {
            if let Err(error) = self.reload().await {
                tracing::error!(%error, "cannot reload the configuration; nothing has changed");
            }
        }
    }

    /// Applies the settings that can change at run time, and logs the names of those that need a restart.
    async fn reload(&self) -> Result<()> {
        let config = Config::load(&self.sources)?;
        // Switching to or from a mail server needs a restart.
        let smtp = match (&self.initial.mail, &config.mail) {
            (Mail::Smtp(_), Mail::Smtp(settings)) => Some(Smtp::new(settings)?),
            _ => None,
        };

        organisation::reload(&config, &self.services).await?;
        self.logger.set_filter(&config.log)?;

        let mut pending = self.initial.differences(&config);
        pending.retain(|name| *name != "log" && !name.starts_with("gate."));
        if let Some(smtp) = smtp {
            self.mail.replace(Arc::new(smtp));
            self.mail_health.end_pause();
            pending.retain(|name| *name != "mail.from" && !name.starts_with("smtp."));
        }

        let gate_rules = self.services.applications.last_known().gate().rules.iter().count();
        tracing::warn!(log = %config.log, gate_rules, needs_restart = pending.join(", "), "configuration reloaded");
        Ok(())
    }
}
