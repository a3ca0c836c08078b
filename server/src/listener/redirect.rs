//! The listener without encryption. It redirects to the public origin, and answers the authority that is about to issue a
//! certificate.

use std::sync::Arc;

use axum::Router;
use axum::extract::{Path, Request, State};
use axum::middleware::map_response;
use axum::response::{IntoResponse as _, Redirect, Response};
use axum::routing::get;
use http::{Method, StatusCode};
use postern_app::Services;
use tokio::net::TcpListener;

use crate::config::{ConnectionLimits, PublicOrigin};
use crate::connections::{Bounds, Listener, Peers, TrustedProxies};
use crate::http::headers;

/// The number of connections that may be open. They are short.
const CONNECTIONS: usize = 256;

/// Redirects until `stop`.
pub async fn serve(socket: TcpListener, origin: PublicOrigin, portal: Arc<Services>, stop: impl Future<Output = ()>) {
    let (bounds, proxies) = (Bounds::within_descriptors(CONNECTIONS), TrustedProxies::new(&[]));
    let router = Router::new()
        .route("/.well-known/acme-challenge/{token}", get(challenge).with_state(portal))
        .fallback(redirect)
        .layer(map_response(async |mut response: Response| {
            response.headers_mut().extend(headers::common(false));
            response
        }))
        .with_state(origin.as_str().to_owned());
    Listener::new(socket, Peers { bounds, proxies }, ConnectionLimits::default()).serve(router, stop).await;
}

/// Answers a challenge (RFC 8555 8.3).
async fn challenge(State(portal): State<Arc<Services>>, Path(token): Path<String>) -> Result<String, StatusCode> {
    let answer = portal.certificates.challenge(&token).await.map_err(|_| StatusCode::SERVICE_UNAVAILABLE)?;
    answer.ok_or(StatusCode::NOT_FOUND)
}

/// Redirects requests for pages. A form was sent readable for anybody already, and must not be repeated.
async fn redirect(State(origin): State<String>, request: Request) -> Response {
    if !matches!(*request.method(), Method::GET | Method::HEAD) {
        return (StatusCode::BAD_REQUEST, format!("This address is not encrypted. Use {origin}.\n")).into_response();
    }
    let target = request.uri().path_and_query().map_or("/", |target| target.as_str());
    Redirect::permanent(&format!("{origin}{target}")).into_response()
}
