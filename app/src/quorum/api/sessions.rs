//! Quorum sessions: a custodian starts one, the others submit their shares, and codes are created.

use postern_core::model::{Network, Secret};

use super::body::{Fields, JsonOrForm};
use crate::api::prelude::*;
use crate::quorum::Quorum;
use crate::quorum::{self, QuorumRefusal, SessionId, SessionRequest, ShareStatus, SubmittedShare};

/// The default duration of a session, in seconds.
const LASTS: u64 = 3600;

pub fn routes() -> OpenApiRouter<Quorum> {
    OpenApiRouter::new().routes(routes!(ask)).routes(routes!(show, end)).routes(routes!(join)).routes(routes!(code))
}

/// The share of the custodian who starts the session.
#[derive(Deserialize, ToSchema)]
struct AskTogether {
    /// A plain share, `PREFIX$INDEX$DATA`.
    #[schema(value_type = String, format = "quorum-share", example = "XMHPQ3YK$1$AbsO-G8KpWdRTTSICU6ISagDBQH4uGMyQHoWI7NFSBaqtvJHI98e0qjYBBd9cZ0kc6009sEiv6fK6F09fB8iSLsTS30eeix5jgEtWBz5VDIHCRLC4Q5Rnmwb43Mc5QQ")]
    first_share: Secret<String>,
    /// How long the session lasts, in seconds. The default is 3600.
    #[serde(default, deserialize_with = "whole")]
    #[schema(minimum = 60, maximum = 86400, example = 3600)]
    ttl: Option<u64>,
    /// The number of shares in the group. If given, it has to match the share.
    #[serde(default, deserialize_with = "whole")]
    #[schema(minimum = 2, maximum = 255, example = 5)]
    shares: Option<u64>,
    /// The number of shares that are needed. If given, it has to match the share.
    #[serde(default, deserialize_with = "whole")]
    #[schema(minimum = 2, maximum = 255, example = 3)]
    threshold: Option<u64>,
}

impl Fields for AskTogether {
    const NUMBERS: &'static [&'static str] = &["ttl", "shares", "threshold"];
}

/// A session. `id` and `tek` are for the other custodians; `private` must be kept secret.
#[derive(Serialize, ToSchema)]
struct QuorumSession {
    /// 128 random bits as unpadded base64url. Custodians need it to submit a share.
    #[schema(pattern = "^[A-Za-z0-9_-]{22}$", example = "p9Qmdm3yT0mXcJ9mUuVZ1g")]
    id: String,
    /// An age X25519 identity, which is needed to create codes and to read encrypted shares. The server does not store
    /// it.
    #[schema(value_type = String, pattern = "^AGE-SECRET-KEY-1[A-Z0-9]+$", example = "AGE-SECRET-KEY-1ULWWK29VKXZ9NGX43QHY77YCZ0Z3C60HFTQKXGTRR3WKLR4EULDSKCV95E")]
    private: Secret<String>,
    /// The prefix of all shares of this group.
    #[schema(pattern = "^[A-Z2-7]{8}$", example = "XMHPQ3YK")]
    prefix: String,
    /// The public key of `private`, to which shares can be encrypted.
    #[schema(pattern = "^age1[a-z0-9]+$", example = "age19ydt3tz3yc6ayaley5z983ttczanhvmshjlc08yj8p5y3d8jwy9shcl87h")]
    tek: String,
    /// How many custodians have to approve, including the first one.
    #[schema(minimum = 2, maximum = 255, example = 3)]
    threshold: u8,
    #[schema(format = DateTime, example = "2026-11-22T06:00:00Z")]
    expires_at: String,
}

/// Start a quorum session
///
/// The first custodian sends their own share. It is stored encrypted with the public key of the session. The private key
/// is only in this response. Each network can start 60 sessions an hour.
#[utoipa::path(
    post,
    path = "/sessions",
    operation_id = "askTogether",
    tag = tag::QUORUM,
    security(()),
    request_body(
        content((AskTogether = "application/json"), (AskTogether = "application/x-www-form-urlencoded")),
        description = "The first share, and how long the session lasts.",
    ),
    responses(
        (status = OK, description = "The session.", body = QuorumSession),
        ErrorResponses<(ApiRoute, StateChange, JsonBody, QuorumRequest)>,
    ),
)]
async fn ask(
    State(quorum): State<Quorum>,
    Extension(network): Extension<Network>,
    JsonOrForm(AskTogether { first_share, ttl, shares, threshold }): JsonOrForm<AskTogether>,
) -> ApiResult<Json<QuorumSession>> {
    let (share, secs) = (first_share.expose(), ttl.unwrap_or(LASTS));
    let request = SessionRequest { share, secs, reason: "", numbers: (threshold, shares) };
    let asked = quorum.begin_session(network, request).await?;
    Ok(Json(QuorumSession {
        id: asked.id.to_string(),
        private: asked.private,
        prefix: asked.group.prefix(),
        tek: asked.tek,
        threshold: asked.group.threshold,
        expires_at: asked.ends_at.rfc3339(),
    }))
}

/// The state of a session.
#[derive(Serialize, ToSchema)]
struct QuorumProgress {
    /// Whether enough custodians have approved. Encrypted shares count after they were read.
    complete: bool,
    /// The prefix of all shares of this group.
    #[schema(pattern = "^[A-Z2-7]{8}$", example = "XMHPQ3YK")]
    prefix: String,
    /// How many have approved, including the first one.
    #[schema(example = 2)]
    provided: usize,
    /// How many encrypted shares are waiting to be read.
    #[schema(example = 1)]
    waiting: usize,
    /// How many have to approve.
    #[schema(minimum = 2, maximum = 255, example = 3)]
    threshold: u8,
    #[schema(format = DateTime, example = "2026-11-22T06:00:00Z")]
    expires_at: String,
}

/// Get the state of a quorum session
#[utoipa::path(
    get,
    path = "/sessions/{id}",
    operation_id = "showTogether",
    tag = tag::QUORUM,
    security(()),
    params(("id" = String, Path, description = "The session's id.", example = "p9Qmdm3yT0mXcJ9mUuVZ1g")),
    responses((status = OK, description = "The state.", body = QuorumProgress), ErrorResponses<(ApiRoute, QuorumRoute)>),
)]
async fn show(State(quorum): State<Quorum>, Path(id): Path<String>) -> ApiResult<Json<QuorumProgress>> {
    let progress = quorum.progress(&session(&id)?).await?;
    Ok(Json(QuorumProgress {
        complete: progress.is_complete(),
        provided: progress.provided,
        waiting: progress.waiting,
        threshold: progress.threshold,
        expires_at: progress.ends_at.rfc3339(),
        prefix: progress.prefix,
    }))
}

/// The share of another custodian.
#[derive(Deserialize)]
struct BringShare {
    share: Option<Secret<String>>,
    encrypted_share: Option<Secret<String>>,
}

/// The share of another custodian, either plain or encrypted.
#[derive(ToSchema)]
#[schema(as = BringShare)]
#[serde(untagged)]
#[expect(dead_code, reason = "for the description of `BringShare`")]
enum ShareBody {
    Plain {
        /// A plain share, `PREFIX$INDEX$DATA`.
        #[schema(
            format = "quorum-share",
            example = "XMHPQ3YK$2$AbsO-G8KpWdRTTSICU6ISagDBQL4uGMyQHoWI7NFSBaqtvJHI98e0qjYBBd9cZ0kc6009tooNkCNr_cLOeyI4_VVkSbVEPFyI6Ffslm5_mYnEbiTIcCnComc0iUo1oM"
        )]
        share: String,
    },
    Encrypted {
        /// The share as an armored age file to the session's `tek`, at most 4 KiB. It is read with the next request for
        /// a code.
        #[schema(format = "armored-age-file")]
        encrypted_share: String,
    },
}

impl Fields for BringShare {}

/// Submit a share
///
/// A plain share is checked at once. An encrypted one is checked with the next request for a code. The number of waiting
/// encrypted shares is limited to the size of the group, and to 3 for each network. Up to 4 different shares with the same
/// number are kept until the genuine one is known. Each network can submit 120 shares within 10 minutes, 60 of them to one
/// session.
#[utoipa::path(
    post,
    path = "/sessions/{id}/shares",
    operation_id = "bringShare",
    tag = tag::QUORUM,
    security(()),
    params(("id" = String, Path, description = "The session's id.", example = "p9Qmdm3yT0mXcJ9mUuVZ1g")),
    request_body(
        content((ShareBody = "application/json"), (ShareBody = "application/x-www-form-urlencoded")),
        description = "`share`, or `encrypted_share`.",
    ),
    responses(
        (status = OK, description = "`share joined`: the share was accepted.", body = String, content_type = "text/plain; charset=utf-8"),
        (status = ACCEPTED, description = "`share waiting`: the share will be checked later.", body = String, content_type = "text/plain; charset=utf-8"),
        ErrorResponses<(ApiRoute, StateChange, JsonBody, QuorumRoute, QuorumJoin)>,
    ),
)]
async fn join(
    State(quorum): State<Quorum>,
    Extension(network): Extension<Network>,
    Path(id): Path<String>,
    JsonOrForm(BringShare { share, encrypted_share }): JsonOrForm<BringShare>,
) -> ApiResult<(StatusCode, &'static str)> {
    let share = match (&share, &encrypted_share) {
        (Some(share), None) => SubmittedShare::Plain(share.expose()),
        (None, Some(file)) => SubmittedShare::Encrypted(file.expose()),
        _ => return Err(Problem::new(problem_kind::MALFORMED, "Send either share or encrypted_share.")),
    };
    Ok(match quorum.submit_share(&session(&id)?, network, share).await? {
        ShareStatus::Counted => (StatusCode::OK, "share joined"),
        ShareStatus::Waiting => (StatusCode::ACCEPTED, "share waiting"),
    })
}

/// The private key of a session.
#[derive(Deserialize, ToSchema)]
struct Private {
    /// The `private` member of the session.
    #[schema(value_type = String, example = "AGE-SECRET-KEY-1ULWWK29VKXZ9NGX43QHY77YCZ0Z3C60HFTQKXGTRR3WKLR4EULDSKCV95E")]
    private: Secret<String>,
}

impl Fields for Private {}

/// The current code.
#[derive(Serialize, ToSchema)]
#[schema(as = QuorumCode)]
struct Code {
    /// The TOTP code (RFC 6238), by the settings of the secret.
    #[schema(value_type = String, pattern = "^[0-9]{6,8}$", example = "482913")]
    totp: Secret<String>,
    /// For how many seconds it is valid.
    #[schema(minimum = 1, maximum = 255, example = 17)]
    expires_in: u64,
}

/// Create a code
///
/// Can be repeated until the session ends. Waiting encrypted shares are read first. The secret exists only in memory while
/// this request is processed. Wrong private keys are limited by session and network; the correct one is always accepted.
/// Each session can create 120 codes within 10 minutes, and each network 300.
#[utoipa::path(
    post,
    path = "/sessions/{id}/totp",
    operation_id = "makeQuorumCode",
    tag = tag::QUORUM,
    security(()),
    params(("id" = String, Path, description = "The session's id.", example = "p9Qmdm3yT0mXcJ9mUuVZ1g")),
    request_body(
        content((Private = "application/json"), (Private = "application/x-www-form-urlencoded")),
        description = "The session's private key.",
    ),
    responses(
        (status = OK, description = "A code.", body = Code),
        ErrorResponses<(ApiRoute, StateChange, JsonBody, QuorumRoute, PrivateHalf, QuorumResult)>,
    ),
)]
async fn code(
    State(quorum): State<Quorum>,
    Extension(network): Extension<Network>,
    Path(id): Path<String>,
    JsonOrForm(Private { private }): JsonOrForm<Private>,
) -> ApiResult<Json<Code>> {
    let quorum::Code { digits: totp, expires_in, .. } = quorum.code(&session(&id)?, network, private.expose()).await?;
    Ok(Json(Code { totp, expires_in }))
}

/// End a quorum session
///
/// Deletes all its shares.
#[utoipa::path(
    delete,
    path = "/sessions/{id}",
    operation_id = "endTogether",
    tag = tag::QUORUM,
    security(()),
    params(("id" = String, Path, description = "The session's id.", example = "p9Qmdm3yT0mXcJ9mUuVZ1g")),
    request_body(
        content((Private = "application/json"), (Private = "application/x-www-form-urlencoded")),
        description = "The session's private key.",
    ),
    responses(
        (status = NO_CONTENT, description = "The session has ended."),
        ErrorResponses<(ApiRoute, StateChange, JsonBody, QuorumRoute, PrivateHalf)>,
    ),
)]
async fn end(
    State(quorum): State<Quorum>,
    Extension(network): Extension<Network>,
    Path(id): Path<String>,
    JsonOrForm(Private { private }): JsonOrForm<Private>,
) -> ApiResult<StatusCode> {
    quorum.end(&session(&id)?, network, private.expose()).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// Parses the id of a session. A malformed id gets the same response as an unknown one.
fn session(id: &str) -> quorum::Answer<SessionId> {
    id.parse().map_err(|_| QuorumRefusal::NoSession.into())
}
