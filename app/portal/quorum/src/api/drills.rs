//! The routes of drills, in which custodians prove that they still have their shares.

use postern_core::model::{DrillId, Network, QuorumId, Rfc3339, Timestamp};
use postern_web::api::prelude::*;

use super::body::JsonOrForm;
use super::problems::{CurrentShares, NewQuorumDrill, QuorumDrillChange, QuorumDrillRoute, SignatureInput};
use crate::drill::{Drill, DrillCustodian};
use crate::error::QuorumRefusal;
use crate::service::{DrillAnswer, DrillRequest, Quorum};

pub(super) fn routes() -> ApiRouter<Quorum> {
    routes!(create_drill)
        .merge(routes!(get_drill, delete_drill))
        .merge(routes!(restart_drill))
        .merge(routes!(answer_drill))
}

/// A request to set up drills, in which custodians prove that they still have their shares. Contains no secrets.
#[derive(Deserialize, ToSchema)]
struct CreateDrill {
    /// The prefix of the shares: the 8 characters with which every share of this secret starts.
    #[schema(pattern = "^[A-Z2-7]{8}$", example = "XMHPQ3YK")]
    prefix: String,
    /// What the TOTP secret is for: one line of up to 60 characters. The drill's page shows it.
    #[schema(pattern = r"^[^\x00-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069]{0,60}$", example = "Domain registrar")]
    purpose: Option<String>,
    /// How many shares are needed to create a TOTP code: at least 2, and at most the number of custodians.
    #[serde(deserialize_with = "required_integer")]
    #[schema(minimum = 2, maximum = 255, example = 2)]
    threshold: u64,
    /// One entry per custodian: the public key from `POST /shares`, optionally followed by a space and a name of up to
    /// 60 characters. In a URL-encoded body, repeat the field for each custodian.
    #[schema(
        value_type = Vec<DrillMember>, min_items = 2, max_items = 255,
        example = json!([
            "11qYAYKxCrfVS_7TyWQHOg7hcvPapiMlrwIaaPcHURo Ada",
            "PUAXw-hDiVqStwqnTRt-vJyYLM8uxJaMwM1V8Sr0Zgw Bob"
        ])
    )]
    custodians: Vec<String>,
}

/// A custodian's public key, optionally followed by a space and the custodian's name.
#[derive(ToSchema)]
#[schema(value_type = String, pattern = "^[A-Za-z0-9_-]{42}[AEIMQUYcgkosw048]( [A-Za-z]{1,60})?$", example = "11qYAYKxCrfVS_7TyWQHOg7hcvPapiMlrwIaaPcHURo Ada")]
#[expect(dead_code, reason = "schema only")]
struct DrillMember(String);

/// The state of the latest drill. In a drill, custodians sign a challenge to prove that they still have their shares.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct QuorumDrill {
    /// The drill's ID: 128 random bits as unpadded base64url. The drill's web page is `/quorum/drills/{id}`.
    #[schema(pattern = "^[A-Za-z0-9_-]{22}$", example = "p9Qmdm3yT0mXcJ9mUuVZ1g")]
    pub id: String,
    /// The 8 characters that every share of this secret starts with.
    #[schema(pattern = "^[A-Z2-7]{8}$", example = "XMHPQ3YK")]
    pub prefix: String,
    /// How many shares are needed to create a TOTP code.
    #[schema(minimum = 2, maximum = 255, example = 2)]
    pub threshold: u8,
    /// When the current challenge was issued (RFC 3339).
    #[schema(value_type = String, format = DateTime, example = "2026-11-22T06:00:00Z")]
    pub started_at: Rfc3339,
    /// The challenge that custodians sign, as part of the message `postern quorum drill v1 ID CHALLENGE`.
    #[schema(pattern = "^[A-Za-z0-9_-]{22}$", example = "Zx0bTqj3Q4uYV5n2mJcE1g")]
    pub challenge: String,
    /// The custodians, in the order in which they were registered.
    pub custodians: Vec<QuorumDrillCustodian>,
}

/// A custodian, and whether they have proved in this drill that they still have their share.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct QuorumDrillCustodian {
    /// The custodian's name, which may be empty.
    #[schema(example = "Ada")]
    pub name: String,
    /// The Ed25519 public key derived from the custodian's share, as unpadded base64url.
    #[schema(example = "11qYAYKxCrfVS_7TyWQHOg7hcvPapiMlrwIaaPcHURo")]
    pub public_key: String,
    /// Whether the custodian has signed the current challenge.
    pub answered: bool,
    /// When the custodian last signed a challenge, in this drill or an earlier one. Null if they never have.
    #[schema(value_type = Option<String>, format = DateTime, example = "2026-11-22T06:05:00Z")]
    pub answered_at: Option<Rfc3339>,
}

fn drill_response(id: &DrillId, drill: Drill) -> Json<QuorumDrill> {
    let custodian = |custodian: DrillCustodian| QuorumDrillCustodian {
        name: custodian.name,
        public_key: custodian.public_key,
        answered: custodian.has_answered,
        answered_at: custodian.answered_at.map(Timestamp::rfc3339),
    };
    Json(QuorumDrill {
        id: id.to_string(),
        prefix: drill.prefix,
        threshold: drill.threshold,
        started_at: drill.started_at.rfc3339(),
        challenge: drill.challenge,
        custodians: drill.custodians.into_iter().map(custodian).collect(),
    })
}

/// Set up drills for a group
///
/// In a drill, the custodians of a secret prove that they still have their shares, without revealing them. This request
/// stores the custodians' names and public keys, and starts the first drill. Postern keeps this data until you delete
/// it. Each IP network can set up drills for 10 groups a day.
#[utoipa::path(
    post,
    path = "/drills",
    operation_id = "createDrill",
    request_body(
        content((CreateDrill = "application/json"), (CreateDrill = "application/x-www-form-urlencoded")),
        description = "The group and its custodians.",
    ),
    responses(
        (status = OK, description = "The first drill.", body = QuorumDrill),
        ErrorResponses<(ApiRoute, StateChange, JsonBody, NewQuorumDrill)>,
    ),
)]
async fn create_drill(
    State(quorum): State<Quorum>,
    Extension(network): Extension<Network>,
    creator: Creator,
    JsonOrForm(CreateDrill { prefix, purpose, threshold, custodians }): JsonOrForm<CreateDrill>,
) -> ApiResult<Json<QuorumDrill>> {
    creator.check(quorum.backend.settings.features.quorum).await?;
    let request = DrillRequest { prefix, purpose: &purpose.unwrap_or_default(), threshold, custodians: &custodians };
    let (id, drill) = quorum.create_drill(network, request).await?;
    Ok(drill_response(&id, drill))
}

/// Get a group's most recent drill
///
/// Shows which custodians have proved that they still have their shares.
#[utoipa::path(
    get,
    path = "/drills/{id}",
    operation_id = "showDrill",
    params(("id" = String, Path, description = "The drill's id.", example = "p9Qmdm3yT0mXcJ9mUuVZ1g")),
    responses(
        (status = OK, description = "The drill.", body = QuorumDrill),
        ErrorResponses<(ApiRoute, QuorumDrillRoute, CurrentShares)>,
    ),
)]
async fn get_drill(State(quorum): State<Quorum>, Path(id): Path<String>) -> ApiResult<Json<QuorumDrill>> {
    let id = drill_id(&id)?;
    Ok(drill_response(&id, quorum.drill(&id).await?))
}

/// The proof that a custodian wants a drill deleted.
#[derive(Deserialize, ToSchema)]
struct DeleteDrill {
    /// Any custodian's signature of the current challenge, as for an answer. Not needed once the shares were replaced.
    #[schema(example = "kqL1Y0nJ7cZ0fVbq3m9sP1uXw5tR8eA2dG6hK4jN0oMiUyTrEwQlZxCvBnHgFdSaPoIuYtReWqLkJhGfDsAmNg")]
    signature: Option<String>,
}

/// Delete a group's drills
///
/// Deletes the custodians' names, public keys and answers. To set up drills again, you need all the public keys, so
/// only a custodian can do this.
#[utoipa::path(
    delete,
    path = "/drills/{id}",
    operation_id = "deleteDrill",
    params(("id" = String, Path, description = "The drill's id.", example = "p9Qmdm3yT0mXcJ9mUuVZ1g")),
    request_body(
        content((DeleteDrill = "application/json"), (DeleteDrill = "application/x-www-form-urlencoded")),
        description = "A custodian's signature.",
    ),
    responses(
        (status = NO_CONTENT, description = "The drill was deleted."),
        ErrorResponses<(ApiRoute, StateChange, JsonBody, QuorumDrillRoute, QuorumDrillChange, SignatureInput)>,
    ),
)]
async fn delete_drill(
    State(quorum): State<Quorum>,
    Extension(network): Extension<Network>,
    Path(id): Path<String>,
    JsonOrForm(DeleteDrill { signature }): JsonOrForm<DeleteDrill>,
) -> ApiResult<StatusCode> {
    quorum.delete_drill(&drill_id(&id)?, network, &signature.unwrap_or_default()).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// Start another drill
///
/// Issues a new challenge, which each custodian signs to prove that they still have their share. In 10 minutes, each IP
/// network can send at most 120 requests that set up, start, answer or delete drills.
#[utoipa::path(
    post,
    path = "/drills/{id}/restart",
    operation_id = "restartDrill",
    params(("id" = String, Path, description = "The drill's id.", example = "p9Qmdm3yT0mXcJ9mUuVZ1g")),
    responses(
        (status = OK, description = "The new drill.", body = QuorumDrill),
        ErrorResponses<(ApiRoute, StateChange, QuorumDrillRoute, QuorumDrillChange, CurrentShares)>,
    ),
)]
async fn restart_drill(
    State(quorum): State<Quorum>,
    Extension(network): Extension<Network>,
    Path(id): Path<String>,
) -> ApiResult<Json<QuorumDrill>> {
    let id = drill_id(&id)?;
    Ok(drill_response(&id, quorum.restart_drill(&id, network).await?))
}

/// A custodian's response to a drill challenge. All fields are unpadded base64url.
#[derive(Deserialize, ToSchema)]
struct AnswerDrill {
    /// The custodian's Ed25519 public key.
    ///
    /// The key pair is derived from the custodian's share. To compute its seed, run HKDF-SHA-256 with the bytes of the
    /// Shamir share as the input, the group ID from the share's header as the salt, and `postern quorum drill v1` as
    /// the info string.
    #[schema(example = "11qYAYKxCrfVS_7TyWQHOg7hcvPapiMlrwIaaPcHURo")]
    public_key: String,
    /// The Ed25519 signature of the text `postern quorum drill v1 ID CHALLENGE`, with the drill's ID and challenge
    /// filled in.
    #[schema(example = "kqL1Y0nJ7cZ0fVbq3m9sP1uXw5tR8eA2dG6hK4jN0oMiUyTrEwQlZxCvBnHgFdSaPoIuYtReWqLkJhGfDsAmNg")]
    signature: String,
    /// The first 16 bytes of the commitment in the share's header. With them, Postern can tell a share that was
    /// replaced from a share of another secret.
    #[schema(value_type = Option<String>, pattern = "^[A-Za-z0-9_-]{21}[AQgw]$", example = "-LhjMkB6FiOzRUgWqrbyRw")]
    share_set: Option<QuorumId>,
}

/// Answer a drill
///
/// A custodian proves that they still have their share by sending a signature of the drill's challenge. The share
/// itself is never sent: the command `postern quorum drill answer` computes the signature from the share on the
/// custodian's own computer.
#[utoipa::path(
    post,
    path = "/drills/{id}/answers",
    operation_id = "answerDrill",
    params(("id" = String, Path, description = "The drill's id.", example = "p9Qmdm3yT0mXcJ9mUuVZ1g")),
    request_body(
        content((AnswerDrill = "application/json"), (AnswerDrill = "application/x-www-form-urlencoded")),
        description = "The custodian's signature of the drill's challenge.",
    ),
    responses(
        (status = OK, description = "The state of the drill, now that this answer is recorded.", body = QuorumDrill),
        ErrorResponses<(ApiRoute, StateChange, JsonBody, QuorumDrillRoute, QuorumDrillChange, CurrentShares, SignatureInput)>,
    ),
)]
async fn answer_drill(
    State(quorum): State<Quorum>,
    Extension(network): Extension<Network>,
    Path(id): Path<String>,
    JsonOrForm(AnswerDrill { public_key, signature, share_set }): JsonOrForm<AnswerDrill>,
) -> ApiResult<Json<QuorumDrill>> {
    let id = drill_id(&id)?;
    let answer = DrillAnswer { public_key: &public_key, signature: &signature, set: share_set };
    Ok(drill_response(&id, quorum.answer_drill(&id, network, answer).await?))
}

/// Parses the id of a drill. A malformed id gets the same response as an unknown one.
fn drill_id(id: &str) -> Result<DrillId, QuorumRefusal> {
    id.parse().map_err(|_| QuorumRefusal::NoDrill)
}
