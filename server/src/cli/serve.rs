//! Runs the serving process: signals, limits, the listener and the portal.

use futures::FutureExt as _;
use tokio::sync::watch;

use crate::app::{App, Platform, ServeError};
use crate::config::{Config, ConfigSources};
use crate::connections::bind;
use crate::listener::redirect;
use crate::process;
use crate::signals::{Reload, Signals, stopped};
use crate::store::{self, InstanceLease};
use crate::telemetry::Telemetry;

/// Runs the portal until the process is stopped. SIGHUP reloads the configuration from `given`.
pub async fn serve(config: &Config, given: ConfigSources, telemetry: Telemetry) -> Result<(), ServeError> {
    // Signal handlers come first, so that no signal interrupts the opening of the store.
    let mut signals = Signals::listen()?;
    if let Err(error) = process::raise_descriptor_limit() {
        tracing::warn!(%error, "the limit of file descriptors cannot be raised");
    }
    let address = config.address;
    let platform = Platform { telemetry: Some(telemetry.clone()), ..Platform::default() };
    let app = tokio::select! {
        app = App::open(config, platform) => app?,
        () = signals.stop_requested() => {
            tracing::info!("stopping before the start was complete");
            return Ok(());
        }
    };
    let listener = bind("address", address).await?;
    let (stop, stopping) = watch::channel(false);
    if let Some(address) = config.tls.as_ref().and_then(|tls| tls.redirect) {
        let socket = bind("tls.redirect_address", address).await?;
        tokio::spawn(redirect::serve(socket, config.public_origin.clone(), app.portal(), stopped(stopping.clone())));
    }
    let reload =
        Reload { given, config: config.clone(), telemetry: telemetry.clone(), mail: app.mail(), gate: app.gate() };
    tokio::spawn(signals.act(reload, app.draining(), config.drain, stop));
    tokio::spawn(process::watch_descriptors());
    tokio::spawn(telemetry.report_lost_lines());
    let address = listener.local_addr()?;
    if let Some(address) = app.metrics_address() {
        tracing::info!(%address, "metrics can be read");
    }
    let commands = super::operator::listen(config, app.portal(), stopped(stopping.clone()));
    let lease = if store::is_shared(config) { Some(InstanceLease::acquire(app.store()).await) } else { None };
    tracing::info!(%address, origin = config.public_origin.as_str(), demo = config.is_demo(), "ready");
    if let Err(error) = process::report_ready() {
        tracing::warn!(%error, "systemd cannot be told that the portal is ready");
    }
    let serving = Box::pin(async { tokio::try_join!(app.run(listener, stopping), commands.map(Ok)).map(drop) });
    match lease {
        Some(lease) => lease.hold_during(serving).await,
        None => serving.await,
    }
}
