//! The routes of quorum sessions, in which custodians combine their shares to create TOTP codes.

use postern_core::model::{Network, QuorumId, Rfc3339, Secret};
use postern_web::api::prelude::*;

use super::body::JsonOrForm;
use super::problems::{CurrentShares, PrivateKeyAuth, QuorumJoin, QuorumRequest, QuorumResult, QuorumRoute};
use crate::error::QuorumRefusal;
use crate::participant::Participant;
use crate::service::{Code, Quorum, QuorumSessionRequest, ShareStatus, SubmittedShare};

/// The default duration of a session, in seconds.
const DEFAULT_TTL_SECS: u64 = 3600;

pub(super) fn routes() -> ApiRouter<Quorum> {
    routes!(start_session)
        .merge(routes!(get_session, end_session))
        .merge(routes!(submit_share))
        .merge(routes!(create_code))
}

/// A request to start a quorum session, including the requester's own share.
#[derive(Deserialize, ToSchema)]
struct AskTogether {
    /// Your own share, unencrypted, exactly as you received it. A share has the form `PREFIX$INDEX$DATA`.
    #[schema(value_type = String, format = "quorum-share", example = "XMHPQ3YK$1$AbsO-G8KpWdRTTSICU6ISagDBQH4uGMyQHoWI7NFSBaqtvJHI98e0qjYBBd9cZ0kc6009sEiv6fK6F09fB8iSLsTS30eeix5jgEtWBz5VDIHCRLC4Q5Rnmwb43Mc5QQ")]
    first_share: Secret<String>,
    /// Why you need a code: one line of up to 200 characters. The session's page shows it, and the audit log records it.
    #[schema(
        pattern = r"^[^\x00-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069]{0,200}$",
        example = "The domain expires tonight"
    )]
    reason: Option<String>,
    /// The lifetime of the session, in seconds. The default is 3600.
    #[serde(default, deserialize_with = "optional_integer")]
    #[schema(minimum = 60, maximum = 86400, example = 3600)]
    ttl: Option<u64>,
    /// The total number of shares that you expect the secret to have. If you set this optional field, Postern refuses
    /// the request unless `first_share` records the same number.
    #[serde(default, deserialize_with = "optional_integer")]
    #[schema(minimum = 2, maximum = 255, example = 5)]
    shares: Option<u64>,
    /// The number of shares that you expect a TOTP code to need. If you set this optional field, Postern refuses the
    /// request unless `first_share` records the same number.
    #[serde(default, deserialize_with = "optional_integer")]
    #[schema(minimum = 2, maximum = 255, example = 3)]
    threshold: Option<u64>,
}

/// A new quorum session. Give `id` and the public key `tek` to the other custodians, and keep the private key `private`
/// to yourself.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct QuorumSession {
    /// The session's ID, which custodians need to submit a share. It is 128 random bits as unpadded base64url.
    #[schema(pattern = "^[A-Za-z0-9_-]{22}$", example = "p9Qmdm3yT0mXcJ9mUuVZ1g")]
    pub id: String,
    /// The session's private key, in the format of the `age` encryption tool. You need it to request TOTP codes,
    /// because it decrypts the shares. The server does not store it.
    #[schema(value_type = String, pattern = "^AGE-SECRET-KEY-1[A-Z0-9]+$", example = "AGE-SECRET-KEY-1ULWWK29VKXZ9NGX43QHY77YCZ0Z3C60HFTQKXGTRR3WKLR4EULDSKCV95E")]
    pub private: Secret<String>,
    /// The 8 characters that every share of this secret starts with.
    #[schema(pattern = "^[A-Z2-7]{8}$", example = "XMHPQ3YK")]
    pub prefix: String,
    /// The session's public key, in the format of the `age` encryption tool. Custodians can encrypt their shares with
    /// it before they submit them.
    #[schema(pattern = "^age1[a-z0-9]+$", example = "age19ydt3tz3yc6ayaley5z983ttczanhvmshjlc08yj8p5y3d8jwy9shcl87h")]
    pub tek: String,
    /// The number of custodians who must submit their shares, including the one who started the session.
    #[schema(minimum = 2, maximum = 255, example = 3)]
    pub threshold: u8,
    /// When the session ends and its shares are deleted (RFC 3339).
    #[schema(value_type = String, format = DateTime, example = "2026-11-22T06:00:00Z")]
    pub expires_at: Rfc3339,
}

/// Start a quorum session
///
/// A quorum session collects the shares that are needed to create TOTP codes. The custodian who wants a code starts the
/// session by sending their own share.
///
/// Postern creates a key pair for the session, and stores all submitted shares encrypted with its public key. The
/// private key appears only in this response, so keep it: you need it to request codes. Each IP network can start 60
/// sessions an hour.
#[utoipa::path(
    post,
    path = "/sessions",
    operation_id = "askTogether",
    request_body(
        content((AskTogether = "application/json"), (AskTogether = "application/x-www-form-urlencoded")),
        description = "The first share, and the lifetime of the session.",
    ),
    responses(
        (status = OK, description = "The new quorum session, with its private key.", body = QuorumSession),
        ErrorResponses<(ApiRoute, StateChange, JsonBody, QuorumRequest)>,
    ),
)]
async fn start_session(
    State(quorum): State<Quorum>,
    Extension(network): Extension<Network>,
    creator: Creator,
    JsonOrForm(AskTogether { first_share, reason, ttl, shares, threshold }): JsonOrForm<AskTogether>,
) -> ApiResult<Json<QuorumSession>> {
    let requester = Participant::identify(&creator, quorum.backend.settings.features.quorum).await?;
    let share = first_share.expose();
    let secs = ttl.unwrap_or(DEFAULT_TTL_SECS);

    let request = QuorumSessionRequest {
        requester: requester.as_ref(),
        share,
        ttl_secs: secs,
        reason: reason.as_deref().unwrap_or_default(),
        threshold_and_size: (threshold, shares),
    };
    let session = quorum.begin_session(network, request).await?;

    Ok(Json(QuorumSession {
        id: session.id.to_string(),
        private: session.private_key,
        prefix: session.group.prefix(),
        tek: session.public_key,
        threshold: session.group.threshold,
        expires_at: session.expires_at.rfc3339(),
    }))
}

/// The progress of a quorum session: how many shares it has, and how many a TOTP code needs.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct QuorumProgress {
    /// Whether enough shares have been submitted to create a TOTP code. Encrypted shares are not counted yet: the
    /// server can decrypt them only when the requester next asks for a code. If that attempt fails because a share is
    /// forged, this is false until another share arrives.
    pub complete: bool,
    /// The 8 characters that every share of this secret starts with.
    #[schema(pattern = "^[A-Z2-7]{8}$", example = "XMHPQ3YK")]
    pub prefix: String,
    /// The number of shares provided so far, including the share that started the session.
    #[schema(example = 2)]
    pub provided: usize,
    /// The number of encrypted shares that custodians have submitted and the server has not yet decrypted.
    #[schema(example = 1)]
    pub waiting: usize,
    /// The number of custodians who must submit their shares before a TOTP code can be created.
    #[schema(minimum = 2, maximum = 255, example = 3)]
    pub threshold: u8,
    /// When the session ends and its shares are deleted (RFC 3339).
    #[schema(value_type = String, format = DateTime, example = "2026-11-22T06:00:00Z")]
    pub expires_at: Rfc3339,
}

/// Get the state of a quorum session
#[utoipa::path(
    get,
    path = "/sessions/{id}",
    operation_id = "showTogether",
    params(("id" = String, Path, description = "The session's id.", example = "p9Qmdm3yT0mXcJ9mUuVZ1g")),
    responses(
        (status = OK, description = "The state of the quorum session.", body = QuorumProgress),
        ErrorResponses<(ApiRoute, QuorumRoute, CurrentShares)>,
    ),
)]
async fn get_session(State(quorum): State<Quorum>, Path(id): Path<String>) -> ApiResult<Json<QuorumProgress>> {
    let progress = quorum.progress(&session_id(&id)?).await?;
    Ok(Json(QuorumProgress {
        complete: progress.is_complete(),
        provided: progress.provided,
        waiting: progress.waiting,
        threshold: progress.threshold,
        expires_at: progress.expires_at.rfc3339(),
        prefix: progress.prefix,
    }))
}

/// Request body for submitting a share. Exactly one field must be set.
#[derive(Deserialize)]
struct BringShare {
    share: Option<Secret<String>>,
    encrypted_share: Option<Secret<String>>,
}

/// A share submission, either plaintext or encrypted.
#[derive(ToSchema)]
#[schema(as = BringShare)]
#[serde(untagged)]
#[expect(dead_code, reason = "schema only")]
enum ShareBody {
    Plain {
        /// An unencrypted share, in the form `PREFIX$INDEX$DATA`.
        #[schema(
            format = "quorum-share",
            example = "XMHPQ3YK$2$AbsO-G8KpWdRTTSICU6ISagDBQL4uGMyQHoWI7NFSBaqtvJHI98e0qjYBBd9cZ0kc6009tooNkCNr_cLOeyI4_VVkSbVEPFyI6Ffslm5_mYnEbiTIcCnComc0iUo1oM"
        )]
        share: String,
    },
    Encrypted {
        /// The share, encrypted with the session's public key (`tek`), as `age --armor` writes it. At most 4 KiB. The
        /// server decrypts the share when a TOTP code is next requested.
        #[schema(format = "armored-age-file")]
        encrypted_share: String,
    },
}

/// Submit a share
///
/// A custodian approves a session by submitting their share, either as it is or encrypted with the session's public
/// key.
///
/// Postern validates an unencrypted share immediately. It cannot read an encrypted share without the session's private
/// key, so that share waits until a TOTP code is next requested. A session holds at most as many waiting shares as
/// there are custodians, and at most 3 from one IP network.
///
/// A forged share can have the same index (share number) as a genuine share. The session therefore keeps up to 4 shares
/// for each index, until it can tell which of them is genuine.
///
/// In 10 minutes, each IP network can submit 120 shares, and at most 60 of them to one session.
#[utoipa::path(
    post,
    path = "/sessions/{id}/shares",
    operation_id = "bringShare",
    params(("id" = String, Path, description = "The session's id.", example = "p9Qmdm3yT0mXcJ9mUuVZ1g")),
    request_body(
        content((ShareBody = "application/json"), (ShareBody = "application/x-www-form-urlencoded")),
        description = "A custodian's share, in either `share` or `encrypted_share`.",
    ),
    responses(
        (status = OK, description = "`share joined`: the share was accepted.", body = String, content_type = "text/plain; charset=utf-8"),
        (status = ACCEPTED, description = "`share waiting`: the share will be checked later.", body = String, content_type = "text/plain; charset=utf-8"),
        ErrorResponses<(ApiRoute, StateChange, JsonBody, QuorumRoute, QuorumJoin)>,
    ),
)]
async fn submit_share(
    State(quorum): State<Quorum>,
    Extension(network): Extension<Network>,
    Path(id): Path<String>,
    creator: Creator,
    JsonOrForm(BringShare { share, encrypted_share }): JsonOrForm<BringShare>,
) -> ApiResult<(StatusCode, &'static str)> {
    let share = match (&share, &encrypted_share) {
        (Some(share), None) => SubmittedShare::Plain(share.expose()),
        (None, Some(file)) => SubmittedShare::Encrypted(file.expose()),
        _ => return Err(Problem::new(problem_kind::MALFORMED, "Send either share or encrypted_share.")),
    };
    let approver = Participant::signed_in(&creator).await?;
    Ok(match quorum.submit_share(&session_id(&id)?, network, approver.as_ref(), share).await? {
        ShareStatus::Counted => (StatusCode::OK, "share joined"),
        ShareStatus::Waiting => (StatusCode::ACCEPTED, "share waiting"),
    })
}

/// The private key of a session.
#[derive(Deserialize, ToSchema)]
struct Private {
    /// The private key returned when the session was started.
    #[schema(value_type = String, example = "AGE-SECRET-KEY-1ULWWK29VKXZ9NGX43QHY77YCZ0Z3C60HFTQKXGTRR3WKLR4EULDSKCV95E")]
    private: Secret<String>,
}

/// The current TOTP code.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct QuorumCode {
    /// The TOTP code (RFC 6238).
    #[schema(value_type = String, pattern = "^[0-9]{6,8}$", example = "482913")]
    pub totp: Secret<String>,
    /// Seconds until the code expires.
    #[schema(minimum = 1, maximum = 255, example = 17)]
    pub expires_in: u64,
}

/// Create a code
///
/// Combines the submitted shares into the TOTP secret, and returns the current code. Shares that were submitted
/// encrypted are decrypted first. The secret exists only in memory, and only during this request. You can request
/// further codes until the session ends.
///
/// In 10 minutes, you can request at most 120 codes for one session, and 300 codes from one IP network. Requests with a
/// wrong private key count towards a separate limit, which never blocks requests with the correct key.
#[utoipa::path(
    post,
    path = "/sessions/{id}/totp",
    operation_id = "makeQuorumCode",
    params(("id" = String, Path, description = "The session's id.", example = "p9Qmdm3yT0mXcJ9mUuVZ1g")),
    request_body(
        content((Private = "application/json"), (Private = "application/x-www-form-urlencoded")),
        description = "The session's private key.",
    ),
    responses(
        (status = OK, description = "The current TOTP code.", body = QuorumCode),
        ErrorResponses<(ApiRoute, StateChange, JsonBody, QuorumRoute, PrivateKeyAuth, QuorumResult)>,
    ),
)]
async fn create_code(
    State(quorum): State<Quorum>,
    Extension(network): Extension<Network>,
    Path(id): Path<String>,
    JsonOrForm(Private { private }): JsonOrForm<Private>,
) -> ApiResult<Json<QuorumCode>> {
    let Code { digits: totp, expires_in, .. } = quorum.code(&session_id(&id)?, network, private.expose()).await?;
    Ok(Json(QuorumCode { totp, expires_in }))
}

/// End a quorum session
///
/// Ends the session before it expires, and deletes all the shares that were submitted to it.
#[utoipa::path(
    delete,
    path = "/sessions/{id}",
    operation_id = "endTogether",
    params(("id" = String, Path, description = "The session's id.", example = "p9Qmdm3yT0mXcJ9mUuVZ1g")),
    request_body(
        content((Private = "application/json"), (Private = "application/x-www-form-urlencoded")),
        description = "The session's private key.",
    ),
    responses(
        (status = NO_CONTENT, description = "The session has ended."),
        ErrorResponses<(ApiRoute, StateChange, JsonBody, QuorumRoute, PrivateKeyAuth)>,
    ),
)]
async fn end_session(
    State(quorum): State<Quorum>,
    Extension(network): Extension<Network>,
    Path(id): Path<String>,
    JsonOrForm(Private { private }): JsonOrForm<Private>,
) -> ApiResult<StatusCode> {
    quorum.end(&session_id(&id)?, network, private.expose()).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// Parses the id of a session. A malformed id gets the same response as an unknown one.
fn session_id(id: &str) -> Result<QuorumId, QuorumRefusal> {
    id.parse().map_err(|_| QuorumRefusal::NoSession)
}
