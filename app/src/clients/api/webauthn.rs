//! WebAuthn for the users of clients, for any relying party.

use data_encoding::BASE64URL_NOPAD;
use postern_core::factor::security_key::{AssertionAnswer, RegistrationAnswer, RequestChallengeResponse};
use postern_core::model::Refusal;

use super::AuthenticatedClient;
use super::headers::{
    AnyUser, ExistingUserHeaders, NamedUser, Relying, RelyingPartyHeaders, User, UserIfKnown, WantedKey,
    WantedVerification,
};
use super::messages::ClientCreationOptions;
use crate::api::prelude::*;
use crate::clients::Clients;
use crate::factors::webauthn::schemas::{AuthenticationResponseJSON, RegistrationResponseJSON, RequestOptions};

pub fn routes() -> OpenApiRouter<Clients> {
    OpenApiRouter::new()
        .routes(routes!(begin_registration, finish_registration))
        .routes(routes!(begin_login, finish_login))
        .routes(routes!(remove_user))
        .routes(routes!(remove_credential))
}

#[derive(Serialize)]
struct Registering<O> {
    uuid: String,
    #[serde(flatten)]
    options: O,
}

/// Begin the registration of a key
///
/// Without `x-mfa-UserUUID`, or with one that nobody has, a user is added, who is removed after 24 hours without a key. Keys that the user has
/// for this relying party are excluded. The challenge is valid once, for 5 minutes, and only with the same `x-mfa-RPID`
/// and `x-mfa-RPOrigin`. A user has at most 20 keys.
#[utoipa::path(
    post,
    path = "/webauthn/register",
    operation_id = "beginClientRegistration",
    tag = tag::CLIENT_KEYS,
    security(("apiKey" = [], "apiSecret" = [])),
    params(Relying, UserIfKnown, WantedKey, WantedVerification),
    responses(
        (status = OK, description = "The options for the browser.", body = ClientCreationOptions),
        ErrorResponses<(ClientRoute, StateChange, BoundedInput, KeyCapacity, ChallengeRequest)>,
    ),
)]
async fn begin_registration(
    State(clients): State<Clients>,
    AuthenticatedClient(caller): AuthenticatedClient,
    RelyingPartyHeaders { user, id }: RelyingPartyHeaders,
) -> ApiResult<Json<impl Serialize>> {
    let (uuid, options) = clients.begin_registration(&caller, &user, id).await?;
    Ok(Json(Registering { uuid: uuid.to_string(), options }))
}

/// The registered key.
#[derive(Serialize, ToSchema)]
#[schema(as = ClientKey)]
struct Registered {
    /// Identifies the key: SHA-256 of its credential id, as unpadded base64url.
    #[schema(pattern = "^[A-Za-z0-9_-]{43}$", example = "n4bQgYhMfWWaL-qgxVrQFaO_TxsrC4Is0V1sFbDwCgg")]
    key_handle_hash: String,
}

/// Register a security key
///
/// Applies every check of WebAuthn Level 3, 7.1, with the relying party of the challenge.
#[utoipa::path(
    put,
    path = "/webauthn/register",
    operation_id = "finishClientRegistration",
    tag = tag::CLIENT_KEYS,
    security(("apiKey" = [], "apiSecret" = [])),
    params(Relying, NamedUser),
    request_body(content((RegistrationResponseJSON = "application/json"), (RegistrationResponseJSON = "text/plain")), description = "The answer of the browser."),
    responses(
        (status = OK, description = "The key is registered.", body = Registered),
        ErrorResponses<(ClientRoute, StateChange, JsonBody, BoundedInput, EnrolledFactor, KeyRegistration)>,
    ),
)]
async fn finish_registration(
    State(clients): State<Clients>,
    AuthenticatedClient(caller): AuthenticatedClient,
    ExistingUserHeaders { user, id }: ExistingUserHeaders,
    JsonOrText(answer): JsonOrText<RegistrationAnswer>,
) -> ApiResult<Json<Registered>> {
    let key = clients.finish_registration(&caller, &user.rp, &id, &answer).await?;
    Ok(Json(Registered { key_handle_hash: key.hash() }))
}

/// Begin the authentication of a user
///
/// Accepts any of the user's keys for this relying party. U2F keys are requested with the `appid` extension (WebAuthn
/// Level 3, 10.1.1), if all of them have the same application id. The challenge is valid once, for 5 minutes.
#[utoipa::path(
    post,
    path = "/webauthn/login",
    operation_id = "beginClientLogin",
    tag = tag::CLIENT_KEYS,
    security(("apiKey" = [], "apiSecret" = [])),
    params(Relying, NamedUser, WantedVerification),
    responses(
        (status = OK, description = "The options for the browser.", body = RequestOptions),
        ErrorResponses<(ClientRoute, StateChange, BoundedInput, EnrolledFactor, ChallengeRequest)>,
    ),
)]
async fn begin_login(
    State(clients): State<Clients>,
    AuthenticatedClient(caller): AuthenticatedClient,
    ExistingUserHeaders { user, id }: ExistingUserHeaders,
) -> ApiResult<Json<RequestChallengeResponse>> {
    Ok(Json(clients.begin_login(&caller, &user.rp, user.user_verification, &id).await?))
}

/// The key that was used.
#[derive(Serialize, ToSchema)]
#[schema(as = ClientKeyPassed)]
struct Passed {
    /// The credential id as unpadded base64url, at most 1023 bytes.
    #[serde(rename = "credentialId")]
    #[schema(pattern = "^[A-Za-z0-9_-]+$", max_length = 1364, example = "Y3JlZGVudGlhbA")]
    credential_id: String,
    /// Identifies the key: SHA-256 of its credential id, as unpadded base64url.
    #[schema(pattern = "^[A-Za-z0-9_-]{43}$", example = "n4bQgYhMfWWaL-qgxVrQFaO_TxsrC4Is0V1sFbDwCgg")]
    key_handle_hash: String,
}

/// Verify the answer of a key
///
/// Applies every check of WebAuthn Level 3, 7.2, with the relying party of the challenge. Refused answers are counted
/// for each user: after 5 in a row the next one has to wait 30 seconds, doubling up to 15 minutes; from 50 in a row on
/// the wait doubles further, up to 24 hours.
#[utoipa::path(
    put,
    path = "/webauthn/login",
    operation_id = "finishClientLogin",
    tag = tag::CLIENT_KEYS,
    security(("apiKey" = [], "apiSecret" = [])),
    params(Relying, NamedUser),
    request_body(content((AuthenticationResponseJSON = "application/json"), (AuthenticationResponseJSON = "text/plain")), description = "The answer of the browser."),
    responses(
        (status = OK, description = "The answer was right.", body = Passed),
        ErrorResponses<(ClientRoute, StateChange, JsonBody, BoundedInput, EnrolledFactor, ClientAttempt, KeyAssertion)>,
    ),
)]
async fn finish_login(
    State(clients): State<Clients>,
    AuthenticatedClient(caller): AuthenticatedClient,
    ExistingUserHeaders { user, id }: ExistingUserHeaders,
    JsonOrText(answer): JsonOrText<AssertionAnswer>,
) -> ApiResult<Json<Passed>> {
    let key = clients.finish_login(&caller, &user.rp, &id, &answer).await?;
    let (credential_id, key_handle_hash) = (BASE64URL_NOPAD.encode(&key.credential_id), key.hash());
    Ok(Json(Passed { credential_id, key_handle_hash }))
}

/// Remove a user
///
/// Removes the user with all keys of all relying parties. The response is the same if the user does not exist.
#[utoipa::path(
    delete,
    path = "/webauthn/user",
    operation_id = "removeClientUser",
    tag = tag::CLIENT_KEYS,
    security(("apiKey" = [], "apiSecret" = [])),
    params(AnyUser),
    responses((status = NO_CONTENT, description = "The user does not exist any more."), ErrorResponses<(ClientRoute, StateChange, BoundedInput)>),
)]
async fn remove_user(
    State(clients): State<Clients>,
    AuthenticatedClient(caller): AuthenticatedClient,
    User(id): User,
) -> ApiResult<StatusCode> {
    if let Some(id) = id {
        clients.remove_user(&caller, &id).await?;
    }
    Ok(StatusCode::NO_CONTENT)
}

/// Remove a key of a user
///
/// The user is removed with the last key. `u2f` instead of a hash removes the user's U2F keys.
#[utoipa::path(
    delete,
    path = "/webauthn/credential/{key_handle_hash}",
    operation_id = "removeClientKey",
    tag = tag::CLIENT_KEYS,
    security(("apiKey" = [], "apiSecret" = [])),
    params(
        NamedUser,
        ("key_handle_hash" = String, Path, description = "Identifies the key.",
            example = "n4bQgYhMfWWaL-qgxVrQFaO_TxsrC4Is0V1sFbDwCgg"),
    ),
    responses((status = NO_CONTENT, description = "The key was removed."), ErrorResponses<(ClientRoute, StateChange, BoundedInput, EnrolledFactor)>),
)]
async fn remove_credential(
    State(clients): State<Clients>,
    AuthenticatedClient(caller): AuthenticatedClient,
    User(id): User,
    Path(hash): Path<String>,
) -> ApiResult<StatusCode> {
    clients.remove_credential(&caller, &id.ok_or(Refusal::NotEnrolled)?, &hash).await?;
    Ok(StatusCode::NO_CONTENT)
}
