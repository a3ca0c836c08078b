//! Sets up TLS, and the listeners beside the portal's own.

use std::net::SocketAddr;
use std::sync::Arc;

use anyhow::Result;
use axum::Router;
use axum::middleware::map_response;
use axum::response::Response;
use postern_app::Services;
use postern_config::{CertificateSource, Config};
use postern_edge::headers;
use postern_listener::acme::{self, AcmeClient};
use postern_listener::{CertificateResolver, Certificates, ConnectionCaps, Listener, TlsAcceptor, bind};
use postern_tasks::Tasks;

const REDIRECT_CONNECTIONS: usize = 256;

/// Binds an auxiliary listener and adds its task. Returns its local address.
pub(crate) async fn add_listener(
    tasks: &mut Tasks,
    setting: &str,
    address: SocketAddr,
    caps: ConnectionCaps,
    router: Router,
) -> Result<SocketAddr> {
    let socket = bind(setting, address).await?;
    let address = socket.local_addr()?;
    tasks.add(Listener::auxiliary(caps).serve(socket, router, tasks.shutdown_token()));
    Ok(address)
}

pub(crate) async fn set_up_tls(
    config: &Config,
    resolver: Arc<CertificateResolver>,
    services: &Services,
    tasks: &mut Tasks,
) -> Result<Option<TlsAcceptor>> {
    let Some(tls) = &config.tls else { return Ok(None) };
    let store = Certificates::new(Arc::clone(&services.backend));
    if let Some(address) = tls.redirect {
        let add_headers = map_response(async |response: Response| (headers::common(), response));
        let router = acme::http_router(config.public_origin.clone(), store.clone()).layer(add_headers);
        let caps = ConnectionCaps::within_descriptor_limit(REDIRECT_CONNECTIONS);
        add_listener(tasks, "tls.redirect_address", address, caps, router).await?;
    }
    tasks.add(Arc::clone(&resolver).watch());
    let CertificateSource::Acme(settings) = &tls.certificate else { return TlsAcceptor::new(resolver, None).map(Some) };
    let client = Arc::new(AcmeClient { settings: settings.clone(), store, resolver: Arc::clone(&resolver) });
    tasks.add(Arc::clone(&client).run());
    TlsAcceptor::new(resolver, Some(client)).map(Some)
}
