//! The endpoints that programs call: discovery, keys, token, userinfo, introspection and revocation.

use axum::Json;
use axum::body::Bytes;
use axum::extract::{Extension, State};
use axum::response::{IntoResponse, Response};
use axum::routing::{MethodRouter, get, post};
use http::{HeaderMap, Method, StatusCode, header};
use postern_core::model::{Network, Secret};
use postern_web::api::header::{basic_credentials, bearer_token};
use postern_web::api::{ApiRouter, InternalErrorKind, InternalErrorReport, REFERENCE, media_type};
use postern_web::protocols::oauth_error_for;

use super::error::ErrorCode::{InvalidClient, InvalidRequest, InvalidToken};
use super::error::{OAuthError, Result, UseCaseError};
use super::exchange::ClientCredentials;
use super::path;
use super::provider::Provider;
use super::request::Parameters;

pub fn routes() -> ApiRouter<Provider> {
    // The server adds the CORS headers, so that its own error responses have them too.
    let with_preflight = |route: MethodRouter<Provider>| route.options(async || StatusCode::NO_CONTENT);
    ApiRouter::new()
        .route(path::DISCOVERY, with_preflight(get(discovery)))
        .route(path::JWKS, with_preflight(get(jwks)))
        .route(path::TOKEN, with_preflight(post(token)))
        .route(path::USERINFO, with_preflight(get(userinfo).post(userinfo)))
        .route(path::INTROSPECT, with_preflight(post(introspect)))
        .route(path::REVOKE, with_preflight(post(revoke)))
}

async fn discovery(State(provider): State<Provider>) -> Response {
    let metadata = provider.is_enabled().await.map(|is_enabled| is_enabled.then(|| provider.metadata()));
    respond(metadata.map(|metadata| metadata.map(Json).ok_or(StatusCode::NOT_FOUND)).map_err(Into::into), None)
}

async fn jwks(State(provider): State<Provider>) -> Response {
    let keys = async {
        if !provider.is_enabled().await? {
            return Ok(Err(StatusCode::NOT_FOUND));
        }
        Ok(Ok(Json(provider.keys.load().await?.jwks(provider.identity.now()))))
    };
    respond(keys.await, None)
}

async fn token(
    State(provider): State<Provider>,
    Extension(network): Extension<Network>,
    headers: HeaderMap,
    body: Bytes,
) -> Response {
    let tokens = async { provider.issue_tokens(ClientRequest::read(&headers, &body)?.credentials(network)).await };
    let tokens = tokens.await.map(|tokens| ([(header::PRAGMA, "no-cache")], Json(tokens)));
    respond(tokens, basic_challenge(&headers))
}

async fn introspect(
    State(provider): State<Provider>,
    Extension(network): Extension<Network>,
    headers: HeaderMap,
    body: Bytes,
) -> Response {
    let claims = async { provider.introspect(ClientRequest::read(&headers, &body)?.credentials(network)).await };
    respond(claims.await.map(Json), basic_challenge(&headers))
}

async fn revoke(
    State(provider): State<Provider>,
    Extension(network): Extension<Network>,
    headers: HeaderMap,
    body: Bytes,
) -> Response {
    let revoked = async { provider.revoke(ClientRequest::read(&headers, &body)?.credentials(network)).await };
    respond(revoked.await, basic_challenge(&headers))
}

/// Takes the access token from the header or from a form (RFC 6750 §2.1 and §2.2), but never from the URL.
async fn userinfo(State(provider): State<Provider>, method: Method, headers: HeaderMap, body: Bytes) -> Response {
    let has_form = method == Method::POST && media_type::is(&headers, media_type::FORM);
    let form = Parameters::parse(if has_form { &body } else { &[] });
    let claims = match (bearer_token(&headers), form.optional("access_token")) {
        (Some(token), Ok(None)) | (None, Ok(Some(token))) => provider.userinfo(token).await,
        (None, Ok(None)) => {
            return respond::<()>(Err(InvalidToken.because("the access token is missing").into()), Some("Bearer"));
        }
        _ => Err(InvalidRequest.because("the access token is repeated").into()),
    };
    respond(claims.map(Json), Some("Bearer error=\"invalid_token\""))
}

/// The form of a request to the token, introspection or revocation endpoint, and its Basic credentials.
struct ClientRequest {
    form: Parameters,
    basic: Option<(Secret<String>, Secret<String>)>,
}

impl ClientRequest {
    fn read(headers: &HeaderMap, body: &[u8]) -> Result<Self, OAuthError> {
        if !media_type::is(headers, media_type::FORM) {
            return Err(InvalidRequest.because("the body must be application/x-www-form-urlencoded"));
        }
        let basic = basic_credentials(headers);
        if basic.is_none() && tries_basic(headers) {
            return Err(InvalidClient.because("the Basic credentials are malformed or repeated"));
        }
        Ok(Self { form: Parameters::parse(body), basic })
    }

    fn credentials(&self, network: Network) -> ClientCredentials<'_> {
        let basic = self.basic.as_ref().map(|(id, secret)| (id.expose().as_str(), secret.expose().as_str()));
        ClientCredentials { basic, form: &self.form, network }
    }
}

/// Returns whether a request uses the `Basic` scheme. Other schemes are ignored, because the HTTP interceptors of
/// browser applications add their access token to every request.
fn tries_basic(headers: &HeaderMap) -> bool {
    headers.get_all(header::AUTHORIZATION).iter().any(|value| {
        let scheme = value.as_bytes().split(|byte| *byte == b' ').next().unwrap_or_default();
        scheme.eq_ignore_ascii_case(b"basic")
    })
}

/// Returns a Basic challenge, but only if the client tried Basic authentication (RFC 6749 §5.2). Challenging every
/// client would make browsers ask for a password.
fn basic_challenge(headers: &HeaderMap) -> Option<&'static str> {
    tries_basic(headers).then_some("Basic realm=\"OpenID Connect\"")
}

/// Renders a result. `challenge` is the `WWW-Authenticate` header of a 401.
fn respond<T: IntoResponse>(result: Result<T>, challenge: Option<&'static str>) -> Response {
    match result {
        Ok(body) => body.into_response(),
        Err(UseCaseError::Refused(error)) => {
            let challenge = challenge.filter(|_| matches!(error.code, InvalidClient | InvalidToken));
            (challenge.map(|value| [(header::WWW_AUTHENTICATE, value)]), error).into_response()
        }
        Err(UseCaseError::InternalError(error)) => {
            let InternalErrorReport { kind, reference } = InternalErrorReport::log(&error);
            let retry = (kind != InternalErrorKind::Internal)
                .then_some([(header::RETRY_AFTER, InternalErrorKind::RETRY_AFTER)]);
            (retry, [(REFERENCE, reference)], oauth_error_for(kind.status())).into_response()
        }
    }
}
