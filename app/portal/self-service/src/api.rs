//! `/api/v1/session`: the cookie-based session shared by API clients and the web UI.

use std::sync::Arc;

use http::request::Parts;
use postern_core::model::{Rfc3339, Timestamp};
use postern_identity::sessions::SessionService;
use postern_web::api::prelude::*;
use postern_web::api::schemas::FactorKind;
use postern_web::session::StartSession;

const TAG: Tag = Tag {
    name: "Session",
    description: "Read or end a browser's session, which is identified by a cookie. The API and the portal's pages \
        share the same session, factors and rate limits.",
    group: TagGroup::Sessions,
    position: 10,
};

pub(super) fn routes() -> ApiRouter<Arc<SessionService>> {
    ApiRouter::tagged(TAG, routes!(show, end))
}

/// The state of a session.
#[derive(Serialize, ToSchema)]
#[schema(as = Session)]
struct SessionResponse {
    #[schema(value_type = String, format = DateTime, example = "2026-11-22T05:00:00Z")]
    created_at: Rfc3339,
    /// When the session ends if it is not used again. A session without an account always lasts 60 minutes. By default,
    /// an account's session ends after 60 minutes without use, and at the latest 12 hours after the sign-in.
    #[schema(value_type = String, format = DateTime, example = "2026-11-22T06:00:00Z")]
    expires_at: Rfc3339,
    /// How strongly the session is authenticated: 0 with no factor, 1 with an email code, 2 with an email code plus a
    /// one-time code, and 3 with a passkey. A session that stays signed in falls back to 2 after the ordinary timeouts.
    #[schema(minimum = 0, maximum = 3, example = 2)]
    level: u8,
    /// All confirmed factors, oldest first.
    factors: Vec<FactorResponse>,
}

/// An enrolled factor.
#[derive(Serialize, ToSchema)]
#[schema(as = Factor)]
struct FactorResponse {
    #[schema(value_type = FactorKind)]
    kind: String,
    /// 128 random bits in unpadded base64url.
    #[schema(pattern = "^[A-Za-z0-9_-]{22}$", example = "p9Qmdm3yT0mXcJ9mUuVZ1g")]
    id: String,
    /// The user-chosen factor name, or the address for an email factor.
    #[schema(example = "Authenticator app")]
    name: String,
    #[schema(value_type = String, format = DateTime, example = "2026-11-22T05:01:10Z")]
    created_at: Rfc3339,
    #[schema(value_type = Option<String>, format = DateTime, example = "2026-11-22T05:01:40Z")]
    last_used_at: Option<Rfc3339>,
}

/// Get the session
///
/// A request without a cookie starts a session and gets its cookie. If the cookie is unknown or its session has ended,
/// the response is 401.
#[utoipa::path(
    get,
    path = "/api/v1/session",
    operation_id = "showSession",
    security((), ("session" = [])),
    responses(
        (status = OK, description = "The session.", body = SessionResponse,
            headers(("Set-Cookie" = String, description = "The session cookie, if this request started a new \
                session."))),
        ErrorResponses<(SessionRoute, SessionStart)>,
    ),
)]
async fn show(State(sessions): State<Arc<SessionService>>, request: Parts) -> ApiResult<impl IntoResponse> {
    let context = ActiveSession::extract(&request, StartSession::IfNoCookie).await?.context;
    let state = sessions.load_state(&context).await?;
    let factors = state.enrolled().map(|factor| FactorResponse {
        kind: factor.kind.to_string(),
        id: factor.id.to_string(),
        name: factor.name.clone(),
        created_at: factor.added_at.rfc3339(),
        last_used_at: factor.last_used_at.map(Timestamp::rfc3339),
    });
    Ok(Json(SessionResponse {
        created_at: context.session.started_at.rfc3339(),
        expires_at: state.expires_at().rfc3339(),
        level: state.level.number(),
        factors: factors.collect(),
    }))
}

/// End the session
///
/// Signs out of the account. If the session has no account, ending it deletes all the factors that it has enrolled.
#[utoipa::path(
    delete,
    path = "/api/v1/session",
    operation_id = "endSession",
    responses(
        (status = NO_CONTENT, description = "The session has ended and the cookie is deleted."),
        ErrorResponses<(SessionRoute, StateChange)>,
    ),
)]
async fn end(EvenIfRemembered(ActiveSession { context, control, .. }): EvenIfRemembered) -> ApiResult<StatusCode> {
    control.end(&context).await?;
    Ok(StatusCode::NO_CONTENT)
}
