//! `/api/v1/mfa`: second factors for other services. A client authenticates each request with its API key and API
//! secret.

mod api_key;
mod errors;
mod headers;
mod messages;
mod options;
mod totp;
mod u2f;
mod webauthn;

use std::sync::Arc;

use axum::extract::FromRequestParts;
use http::request::Parts;
use postern_core::model::{Network, Refusal, SubjectId};

use crate::api::header::text;
use crate::api::prelude::*;
use crate::clients::Clients;
use crate::clients::{Answer, Caller};

const API_KEY: &str = "x-mfa-apikey";
const API_SECRET: &str = "x-mfa-apisecret";

pub fn routes() -> OpenApiRouter<Clients> {
    let routes = api_key::routes().merge(totp::routes()).merge(webauthn::routes()).merge(u2f::routes());
    let routes = routes.merge(options::routes());
    OpenApiRouter::new().nest("/api/v1/mfa", routes)
}

/// The client, authenticated by the headers of the request.
pub struct AuthenticatedClient(Arc<Caller>);

impl FromRequestParts<Clients> for AuthenticatedClient {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, clients: &Clients) -> Result<Self, Problem> {
        let Some(network) = parts.extensions.get::<Network>().copied() else {
            return Err(Problem::of_status(StatusCode::INTERNAL_SERVER_ERROR));
        };
        let (key, secret) = (text(&parts.headers, API_KEY), text(&parts.headers, API_SECRET));
        let caller = clients.caller(network, key, secret).await;
        caller.map(|caller| Self(Arc::new(caller))).map_err(|error| error.to_problem())
    }
}

/// The client, if the request has the header of one. Later versions of other services send it with every request.
pub struct KnownClient(Option<Arc<Caller>>);

impl FromRequestParts<Clients> for KnownClient {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, clients: &Clients) -> Result<Self, Problem> {
        if text(&parts.headers, API_KEY).is_empty() {
            return Ok(Self(None));
        }
        let AuthenticatedClient(caller) = AuthenticatedClient::from_request_parts(parts, clients).await?;
        Ok(Self(Some(caller)))
    }
}

/// Parses the id of a user. A malformed id gets the same response as an unknown one.
fn subject(id: &str) -> Answer<SubjectId> {
    id.parse().map_err(|_| Refusal::NotEnrolled.into())
}

/// The verification succeeded. The members are for older clients: failures have another HTTP status.
#[derive(Serialize, ToSchema)]
struct Valid {
    #[schema(pattern = "^Valid$", example = "Valid")]
    message: &'static str,
    #[schema(minimum = 200, maximum = 200, example = 200)]
    status: u16,
}

const VALID: Valid = Valid { message: "Valid", status: 200 };
