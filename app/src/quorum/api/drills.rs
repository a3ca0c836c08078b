//! Drills: custodians show that they still have their shares.

use postern_core::model::{Network, Timestamp};

use super::body::{Fields, JsonOrForm};
use crate::api::prelude::*;
use crate::quorum::Quorum;
use crate::quorum::{self, Drill, DrillId, NewDrill, QuorumRefusal};

pub fn routes() -> OpenApiRouter<Quorum> {
    OpenApiRouter::new().routes(routes!(create)).routes(routes!(show)).routes(routes!(restart)).routes(routes!(answer))
}

/// A group whose custodians are to be remembered. None of this is secret.
#[derive(Deserialize, ToSchema)]
struct CreateDrill {
    /// The prefix of the group's shares.
    #[schema(pattern = "^[A-Z2-7]{8}$", example = "XMHPQ3YK")]
    prefix: String,
    /// How many shares are needed for a code: 2 to the number of custodians.
    #[serde(deserialize_with = "needed")]
    #[schema(minimum = 2, maximum = 255, example = 2)]
    threshold: u64,
    /// For each custodian the public key of their share, which `POST /shares` returns, a space, and a name of up to 60
    /// characters. The name can be missing. A form repeats the member.
    #[schema(value_type = Vec<DrillMember>, min_items = 2, max_items = 255)]
    custodians: Vec<String>,
}

impl Fields for CreateDrill {
    const LISTS: &'static [&'static str] = &["custodians"];
    const NUMBERS: &'static [&'static str] = &["threshold"];
}

/// A public key and a name.
#[derive(ToSchema)]
#[schema(value_type = String, pattern = "^[A-Za-z0-9_-]{42}[AEIMQUYcgkosw048]( [A-Za-z]{1,60})?$", example = "11qYAYKxCrfVS_7TyWQHOg7hcvPapiMlrwIaaPcHURo Ada")]
#[expect(dead_code, reason = "for the description of a list's items")]
struct DrillMember(String);

/// The last drill of a group.
#[derive(Serialize, ToSchema)]
struct QuorumDrill {
    /// 128 random bits as unpadded base64url. The page of the drill is `/quorum/drills/{id}`.
    #[schema(pattern = "^[A-Za-z0-9_-]{22}$", example = "p9Qmdm3yT0mXcJ9mUuVZ1g")]
    id: String,
    #[schema(pattern = "^[A-Z2-7]{8}$", example = "XMHPQ3YK")]
    prefix: String,
    #[schema(minimum = 2, maximum = 255, example = 2)]
    threshold: u8,
    #[schema(format = DateTime, example = "2026-11-22T06:00:00Z")]
    started_at: String,
    /// What custodians sign, in the text `postern quorum drill v1 ID CHALLENGE`.
    #[schema(pattern = "^[A-Za-z0-9_-]{22}$", example = "Zx0bTqj3Q4uYV5n2mJcE1g")]
    challenge: String,
    custodians: Vec<QuorumDrillCustodian>,
}

/// A custodian in a drill.
#[derive(Serialize, ToSchema)]
struct QuorumDrillCustodian {
    #[schema(example = "Ada")]
    name: String,
    #[schema(example = "11qYAYKxCrfVS_7TyWQHOg7hcvPapiMlrwIaaPcHURo")]
    public_key: String,
    /// Whether they have answered in this drill.
    answered: bool,
    /// When they last answered, in this drill or an earlier one.
    #[schema(format = DateTime, example = "2026-11-22T06:05:00Z")]
    answered_at: Option<String>,
}

fn shown(id: &DrillId, drill: Drill) -> Json<QuorumDrill> {
    let custodian = |custodian: quorum::DrillCustodian| QuorumDrillCustodian {
        name: custodian.name,
        public_key: custodian.public_key,
        answered: custodian.has_answered,
        answered_at: custodian.answered_at.map(Timestamp::rfc3339),
    };
    Json(QuorumDrill {
        id: id.to_string(),
        prefix: drill.prefix,
        threshold: drill.threshold,
        started_at: drill.began_at.rfc3339(),
        challenge: drill.challenge,
        custodians: drill.custodians.into_iter().map(custodian).collect(),
    })
}

/// Set up drills for a group
///
/// Stores the names and public keys of the custodians, and starts the first drill. They are deleted 400 days after the last
/// drill started or was answered. Each network can set up drills for 10 groups a day.
#[utoipa::path(
    post,
    path = "/drills",
    operation_id = "createDrill",
    tag = tag::QUORUM,
    security(()),
    request_body(
        content((CreateDrill = "application/json"), (CreateDrill = "application/x-www-form-urlencoded")),
        description = "The group and its custodians.",
    ),
    responses(
        (status = OK, description = "The first drill.", body = QuorumDrill),
        ErrorResponses<(ApiRoute, StateChange, JsonBody, NewQuorumDrill)>,
    ),
)]
async fn create(
    State(quorum): State<Quorum>,
    Extension(network): Extension<Network>,
    JsonOrForm(CreateDrill { prefix, threshold, custodians }): JsonOrForm<CreateDrill>,
) -> ApiResult<Json<QuorumDrill>> {
    let (id, drill) = quorum.create_drill(network, NewDrill { prefix, threshold, custodians }).await?;
    Ok(shown(&id, drill))
}

/// Get the last drill of a group
#[utoipa::path(
    get,
    path = "/drills/{id}",
    operation_id = "showDrill",
    tag = tag::QUORUM,
    security(()),
    params(("id" = String, Path, description = "The drill's id.", example = "p9Qmdm3yT0mXcJ9mUuVZ1g")),
    responses((status = OK, description = "The drill.", body = QuorumDrill), ErrorResponses<(ApiRoute, QuorumDrillRoute)>),
)]
async fn show(State(quorum): State<Quorum>, Path(id): Path<String>) -> ApiResult<Json<QuorumDrill>> {
    let id = drill_id(&id)?;
    let drill = quorum.drill(&id).await?;
    Ok(shown(&id, drill))
}

/// Start another drill
///
/// All custodians then have to answer a new challenge. Each network can start and answer 120 drills within 10 minutes.
#[utoipa::path(
    post,
    path = "/drills/{id}/restart",
    operation_id = "restartDrill",
    tag = tag::QUORUM,
    security(()),
    params(("id" = String, Path, description = "The drill's id.", example = "p9Qmdm3yT0mXcJ9mUuVZ1g")),
    responses(
        (status = OK, description = "The new drill.", body = QuorumDrill),
        ErrorResponses<(ApiRoute, StateChange, QuorumDrillRoute, QuorumDrillChange)>,
    ),
)]
async fn restart(
    State(quorum): State<Quorum>,
    Extension(network): Extension<Network>,
    Path(id): Path<String>,
) -> ApiResult<Json<QuorumDrill>> {
    let id = drill_id(&id)?;
    let drill = quorum.restart_drill(&id, network).await?;
    Ok(shown(&id, drill))
}

/// The answer of a custodian, both as unpadded base64url.
#[derive(Deserialize, ToSchema)]
struct AnswerDrill {
    /// The Ed25519 key that is derived from the share: HKDF-SHA-256 of its Shamir bytes, with the group's id as salt and
    /// `postern quorum drill v1` as info, yields the seed.
    #[schema(example = "11qYAYKxCrfVS_7TyWQHOg7hcvPapiMlrwIaaPcHURo")]
    public_key: String,
    /// The signature of `postern quorum drill v1 ID CHALLENGE`.
    #[schema(example = "kqL1Y0nJ7cZ0fVbq3m9sP1uXw5tR8eA2dG6hK4jN0oMiUyTrEwQlZxCvBnHgFdSaPoIuYtReWqLkJhGfDsAmNg")]
    signature: String,
}

impl Fields for AnswerDrill {}

/// Answer a drill
///
/// `postern quorum drill answer` does this with a share, which does not leave the custodian's machine.
#[utoipa::path(
    post,
    path = "/drills/{id}/answers",
    operation_id = "answerDrill",
    tag = tag::QUORUM,
    security(()),
    params(("id" = String, Path, description = "The drill's id.", example = "p9Qmdm3yT0mXcJ9mUuVZ1g")),
    request_body(
        content((AnswerDrill = "application/json"), (AnswerDrill = "application/x-www-form-urlencoded")),
        description = "The signature.",
    ),
    responses(
        (status = OK, description = "The drill with this answer.", body = QuorumDrill),
        ErrorResponses<(ApiRoute, StateChange, JsonBody, QuorumDrillRoute, QuorumDrillChange, SignatureInput)>,
    ),
)]
async fn answer(
    State(quorum): State<Quorum>,
    Extension(network): Extension<Network>,
    Path(id): Path<String>,
    JsonOrForm(AnswerDrill { public_key, signature }): JsonOrForm<AnswerDrill>,
) -> ApiResult<Json<QuorumDrill>> {
    let id = drill_id(&id)?;
    let drill = quorum.answer_drill(&id, network, (&public_key, &signature)).await?;
    Ok(shown(&id, drill))
}

/// Parses the id of a drill. A malformed id gets the same response as an unknown one.
fn drill_id(id: &str) -> quorum::Answer<DrillId> {
    id.parse().map_err(|_| QuorumRefusal::NoDrill.into())
}
