//! Handles signals.
//!
//! | Signal | Effect |
//! |---|---|
//! | `SIGTERM`, `SIGINT` | Drains if configured (`drain`), then stops. A second signal ends the draining. |
//! | `SIGHUP` | Reloads the configuration. Changes of the log filter, the gate and the mail server take effect,
//! certificates included. |
//! | `SIGUSR1`, `SIGUSR2` | Writes a log line. By default these signals would end the process. |

use std::io;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use postern_app::gate::Gate;
use tokio::signal::unix::{Signal, SignalKind, signal};
use tokio::sync::watch;

use crate::config::{Config, ConfigSources, Mail};
use crate::mail::{ReplaceableCarrier, Smtp, SmtpError};
use crate::telemetry::Telemetry;

/// Whether the process is draining: it will stop soon, and still serves clients that have not moved to another
/// instance.
#[derive(Clone, Debug, Default)]
pub struct Draining(Arc<AtomicBool>);

impl Draining {
    pub fn is_on(&self) -> bool {
        self.0.load(Ordering::Relaxed)
    }

    fn begin(&self) {
        self.0.store(true, Ordering::Relaxed);
    }
}

/// The handled signals. Once this exists, none of them ends the process directly.
pub struct Signals {
    terminate: Signal,
    interrupt: Signal,
    hang_up: Signal,
    user: [Signal; 2],
}

impl Signals {
    pub fn listen() -> io::Result<Self> {
        Ok(Self {
            terminate: signal(SignalKind::terminate())?,
            interrupt: signal(SignalKind::interrupt())?,
            hang_up: signal(SignalKind::hangup())?,
            user: [signal(SignalKind::user_defined1())?, signal(SignalKind::user_defined2())?],
        })
    }

    /// Waits for a signal to stop, during the start of the process. Other signals are not handled.
    pub async fn stop_requested(&mut self) {
        tokio::select! {
            _ = self.terminate.recv() => {}
            _ = self.interrupt.recv() => {}
        }
    }

    /// Handles signals until the process has to stop, and then sets `stop`.
    pub async fn act(mut self, reload: Reload, draining: Draining, drain: Duration, stop: watch::Sender<bool>) {
        self.handle_until_stop(&reload).await;
        if !drain.is_zero() {
            tracing::info!(drain_seconds = drain.as_secs(), "draining: /readyz responds with 503");
            draining.begin();
            tokio::select! {
                () = tokio::time::sleep(drain) => {}
                () = self.handle_until_stop(&reload) => {}
            }
        }
        tracing::info!("stopping");
        let _ = stop.send(true);
        // While requests finish, further signals to stop have no effect.
        self.handle_until_stop(&reload).await;
    }

    async fn handle_until_stop(&mut self, reload: &Reload) {
        let [first, second] = &mut self.user;
        loop {
            tokio::select! {
                _ = self.terminate.recv() => return,
                _ = self.interrupt.recv() => return,
                _ = self.hang_up.recv() => reload.reload(),
                _ = first.recv() => tracing::info!("SIGUSR1: nothing to do"),
                _ = second.recv() => tracing::info!("SIGUSR2: nothing to do"),
            }
        }
    }
}

/// Waits until the process has to stop.
pub async fn stopped(mut stop: watch::Receiver<bool>) {
    // A dropped sender means to stop too.
    let _ = stop.wait_for(|stop| *stop).await;
}

/// What is needed to reload the configuration.
pub struct Reload {
    pub given: ConfigSources,
    /// The configuration at the start.
    pub config: Config,
    pub telemetry: Telemetry,
    pub mail: Arc<ReplaceableCarrier>,
    pub gate: Gate,
}

impl Reload {
    /// Reloads the configuration and applies what can change at run time. Other changed settings are logged by name, as
    /// they need a restart.
    fn reload(&self) {
        let config = match Config::load(&self.given) {
            Ok(config) => config,
            Err(mistakes) => {
                tracing::error!(%mistakes, "SIGHUP: the configuration has mistakes; nothing has changed");
                return;
            }
        };
        let has_mail = match self.reload_mail(&config) {
            Ok(has_mail) => has_mail,
            Err(error) => {
                tracing::error!(%error, "SIGHUP: the mail server's settings cannot be used; nothing has changed");
                return;
            }
        };
        self.gate.replace_settings(config.gate.clone());
        if let Err(error) = self.telemetry.set_filter(&config.log) {
            tracing::error!(%error, "SIGHUP: the log filter could not be changed");
        }
        let holds = |name: &str| {
            name == "log"
                || name.starts_with("gate.")
                || (has_mail && (name.starts_with("smtp.") || name == "mail.from"))
        };
        let restart_for: Vec<_> = self.config.differences(&config).into_iter().filter(|name| !holds(name)).collect();
        let restart_for = restart_for.join(", ");
        let gate_rules = config.gate.rules.iter().count();
        tracing::warn!(log = %config.log, gate_rules, restart_for, "SIGHUP: configuration read again");
    }

    /// Replaces the mail carrier. Returns `false` for the demo, whose outbox is chosen at the start.
    fn reload_mail(&self, config: &Config) -> Result<bool, SmtpError> {
        let (Mail::Smtp(_), Mail::Smtp(settings)) = (&self.config.mail, &config.mail) else { return Ok(false) };
        self.mail.replace(Arc::new(Smtp::new(settings)?));
        Ok(true)
    }
}
