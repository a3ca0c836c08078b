//! `/api/v1/passkeys`: signing in to an account with a passkey alone.

use axum::Extension;
use axum::extract::State;
use axum::response::IntoResponse;
use http::{HeaderMap, header};
use postern_app::web::browser;
use postern_app::web::context::AppState;
use postern_app::web::session::{self, CookieChange};
use postern_core::factor::security_key::AssertionAnswer;
use postern_core::model::Visit;
use tower_sessions::Session as StoredSession;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::refusals::{
    ChallengeRequest, ErrorResponses, JsonBody, KeyAssertion, PasskeySignIn, SessionRoute, SessionStart, StateChange,
    VisitorAlone,
};
use super::security_keys::Verified;
use super::webauthn::{AuthenticationResponseJSON, RequestOptions};
use super::{Json, Problem, RouteError, RouteResult, problem_kind, tag};

pub fn routes() -> OpenApiRouter<AppState> {
    OpenApiRouter::new().routes(routes!(begin, finish))
}

fn already_signed_in() -> RouteError {
    Problem::new(problem_kind::SIGNED_IN, "This session is signed in. End it first.").into()
}

/// Start to sign in with a passkey
///
/// The challenge is valid for 5 minutes and for one response of any passkey. A request without a cookie starts a session
/// and gets its cookie, which the next request must send.
#[utoipa::path(
    post,
    path = "/passkeys/authentication",
    operation_id = "beginPasskeySignIn",
    tag = tag::SECURITY_KEYS,
    security((), ("session" = [])),
    responses(
        (status = OK, description = "The options for the browser.", body = RequestOptions,
            headers(("Set-Cookie" = String, description = "The cookie of a new session."))),
        ErrorResponses<(SessionRoute, SessionStart, StateChange, ChallengeRequest, VisitorAlone)>,
    ),
)]
async fn begin(State(app): State<AppState>, Extension(visit): Extension<Visit>) -> RouteResult<impl IntoResponse> {
    if visit.is_signed_in() {
        return Err(already_signed_in());
    }
    Ok(axum::Json(app.portal.begin_passkey_sign_in(&visit).await.map_err(RouteError::by(&app))?))
}

/// Sign in with a passkey
///
/// Checks the assertion (WebAuthn Level 3, 7.2). It must have a user handle, and the key must have verified its user. The
/// session gets level 3 and a new cookie.
#[utoipa::path(
    put,
    path = "/passkeys/authentication",
    operation_id = "finishPasskeySignIn",
    tag = tag::SECURITY_KEYS,
    security(("session" = [])),
    request_body(content = AuthenticationResponseJSON, description = "The response of the browser."),
    responses(
        (status = OK, description = "The session is signed in.", body = Verified,
            headers(("Set-Cookie" = String, description = "The new cookie of the session."))),
        ErrorResponses<(SessionRoute, StateChange, JsonBody, PasskeySignIn, KeyAssertion, VisitorAlone)>,
    ),
)]
async fn finish(
    State(app): State<AppState>,
    Extension(visit): Extension<Visit>,
    Extension(change): Extension<CookieChange>,
    stored: StoredSession,
    Json(answer): Json<AssertionAnswer>,
) -> RouteResult<impl IntoResponse> {
    if visit.is_signed_in() {
        return Err(already_signed_in());
    }
    let signed_in = async {
        let (id, signed_in) = app.portal.sign_in_with_passkey(&visit, &answer).await?;
        session::replace(&stored, &change, &signed_in.session).await?;
        Ok((id, signed_in.devices))
    };
    let (id, devices) = signed_in.await.map_err(RouteError::by(&app))?;
    let device = browser::cookie(&devices, app.is_https()).map(|cookie| (header::SET_COOKIE, cookie));
    Ok((HeaderMap::from_iter(device), axum::Json(Verified { status: true, id: id.to_string() })))
}
