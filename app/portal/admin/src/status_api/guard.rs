//! Protects the status routes. A handler can reach the shared state only through an extractor that checks the
//! operator's password.

use std::sync::Arc;

use axum::extract::{Extension, FromRequestParts};
use axum::response::{IntoResponse, Response};
use http::request::Parts;
use http::{HeaderValue, header};
use postern_core::model::{Network, Timestamp};
use postern_core::port::Clock;
use postern_identity::audit::{Action, Actor};
use postern_web::api::header::basic_credentials;
use postern_web::api::{Problem, ToProblem as _};

use super::auth::{AdminAuthenticator, Login};
use super::log_filter::LogFilters;
use super::process::Process;
use crate::problems;

/// Asks for Basic credentials in UTF-8 (RFC 7617 §2.1).
const BASIC_CHALLENGE: &str = "Basic realm=\"Postern operators\", charset=\"UTF-8\"";

/// What the handlers of the status routes share.
pub struct AdminState {
    pub authenticator: AdminAuthenticator,
    pub process: Arc<dyn Process>,
    pub log_filters: LogFilters,
    pub clock: Arc<dyn Clock>,
    pub started_at: Timestamp,
}

/// The router's state. Handlers cannot look inside it, and get the `AdminState` only through the `Authenticated`
/// extractor. It is cheap to clone.
#[derive(Clone)]
pub struct Operators(Arc<AdminState>);

impl Operators {
    pub fn new(state: AdminState) -> Self {
        Self(Arc::new(state))
    }
}

/// Extracts the state if the request has the operator's name and password.
pub(super) struct Authenticated(pub Arc<AdminState>);

impl FromRequestParts<Operators> for Authenticated {
    type Rejection = Response;

    async fn from_request_parts(request: &mut Parts, operators: &Operators) -> Result<Self, Response> {
        let Operators(state) = operators;
        let Extension(network) =
            Extension::<Network>::from_request_parts(request, operators).await.map_err(IntoResponse::into_response)?;

        // A request without credentials is not an attempt and is not counted.
        let Some((user, password)) = basic_credentials(&request.headers) else { return Err(unauthorized()) };
        match state.authenticator.authenticate(network, Login { user, password }).await {
            Ok(true) => Ok(Self(Arc::clone(state))),
            Ok(false) => {
                let audit = &state.log_filters.admin.audit_log;
                audit.count_failure(
                    audit.event(Action::AdminRefused, Actor::ANONYMOUS, Some(network)).detail("password"),
                );
                Err(unauthorized())
            }
            Err(error) => Err(error.to_problem().into_response()),
        }
    }
}

fn unauthorized() -> Response {
    let problem =
        Problem::new(problems::WRONG_ADMIN_CREDENTIALS, "The operator's name or password is missing or wrong.");
    let mut response = problem.into_response();
    response.headers_mut().insert(header::WWW_AUTHENTICATE, HeaderValue::from_static(BASIC_CHALLENGE));
    response
}
