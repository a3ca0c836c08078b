//! `/api/v1/passkeys`: passkey-only sign-in.

use axum::routing::post;
use http::request::Parts;
use postern_core::factor::passkey::AuthenticationResponse;
use postern_web::api::ApiRouter;
use postern_web::api::prelude::*;
use postern_web::session::StartSession;

use super::problems::{self, PasskeySignIn, VisitorOnly};
use crate::factors::passkey::PasskeyService;
use crate::factors::passkey::api::{TAG, Verified};
use crate::factors::passkey::schemas::{AuthenticationResponseJSON, RequestOptions};

/// The endpoint that returns WebAuthn request options for identifying a passkey. The account's security page uses it to
/// check that the user holds a given passkey.
pub const IDENTIFICATION_OPTIONS: &str = "/forms/account/key-options";

/// The endpoint that returns WebAuthn request options for the second step of sign-in.
pub const PASSKEY_OPTIONS: &str = "/forms/sign-in/key-options";

pub fn routes() -> ApiRouter<PasskeyService> {
    routes!(begin, finish)
        .problems(problems::ALL)
        .route(IDENTIFICATION_OPTIONS, post(identification_options))
        .route(PASSKEY_OPTIONS, post(key_options))
}

/// Returns the WebAuthn request options for verifying a passkey as the second step of sign-in.
async fn key_options(
    State(keys): State<PasskeyService>,
    ActiveSession { context, .. }: ActiveSession,
) -> ApiResult<impl IntoResponse> {
    Ok(Json(keys.begin_sign_in_authentication(&context).await?))
}

async fn identification_options(
    State(keys): State<PasskeyService>,
    EvenIfRemembered(ActiveSession { context, .. }): EvenIfRemembered,
) -> ApiResult<impl IntoResponse> {
    Ok(Json(keys.begin_identification(&context).await?))
}

fn already_signed_in() -> Problem {
    Problem::new(problems::SIGNED_IN, "This session is signed in to an account already. End the session first.")
}

/// Start to sign in with a passkey
///
/// Returns a challenge for the passkey to sign. It works once, and is valid for 5 minutes. If you have no session yet,
/// the response also sets a cookie, which you must send with the request that finishes the sign-in.
///
/// The cookie normally identifies a new session. If your IP network has reached its rate limit on new sessions, the
/// cookie holds the challenge itself.
#[utoipa::path(
    post,
    path = "/api/v1/passkeys/authentication",
    operation_id = "beginPasskeySignIn",
    tag = TAG.name,
    security((), ("session" = [])),
    responses(
        (status = OK, description = "The options to pass to `navigator.credentials.get()`.", body = RequestOptions,
            headers(("Set-Cookie" = String, description = "The session cookie, if this request started a new \
                session."))),
        ErrorResponses<(SessionRoute, StateChange, ChallengeRequest, VisitorOnly)>,
    ),
)]
async fn begin(State(keys): State<PasskeyService>, request: Parts) -> ApiResult<impl IntoResponse> {
    let ActiveSession { context, control, .. } =
        ActiveSession::extract_even_if_remembered(&request, StartSession::OrTransient).await?;
    if context.is_signed_in() {
        return Err(already_signed_in());
    }
    if control.is_transient() {
        return Ok(Json(keys.begin_passkey_sign_in_by_cookie(&control)?));
    }
    Ok(Json(keys.begin_passkey_sign_in(&context).await?))
}

/// Sign in with a passkey
///
/// Verifies the passkey's response to the challenge (WebAuthn §7.2). The response must include a user handle, and the
/// passkey must have checked a PIN or biometrics (user verification). The session then reaches assurance level 3, and
/// the response sets a new session cookie.
#[utoipa::path(
    put,
    path = "/api/v1/passkeys/authentication",
    operation_id = "finishPasskeySignIn",
    security(("session" = [])),
    tag = TAG.name,
    request_body(content = AuthenticationResponseJSON, description = "The credential that the browser returned."),
    responses(
        (status = OK, description = "The session is signed in.", body = Verified,
            headers(("Set-Cookie" = String, description = "The new cookie of the session."))),
        ErrorResponses<(SessionRoute, SessionStart, StateChange, JsonBody, PasskeySignIn, KeyAssertion, VisitorOnly)>,
    ),
)]
async fn finish(
    State(keys): State<PasskeyService>,
    request: Parts,
    body: ApiResult<BrowserJson<AuthenticationResponse>>,
) -> ApiResult<impl IntoResponse> {
    let cookie =
        body.as_ref().ok().and_then(|BrowserJson(assertion)| keys.ceremony_cookie(&request.headers, assertion));
    let start = if cookie.is_some() { StartSession::OrTransient } else { StartSession::Never };
    let ActiveSession { context, control, .. } = ActiveSession::extract_even_if_remembered(&request, start).await?;
    let BrowserJson(assertion) = body?;
    if context.is_signed_in() {
        return Err(already_signed_in());
    }

    let (id, signed_in) = keys.sign_in_with_passkey(&context.staying(false), &assertion, cookie.as_ref()).await?;
    control.sign_in(signed_in).await?;
    Ok(Json(Verified { status: true, id: id.to_string() }))
}
