//! `/api/v1/security-keys`: registers, verifies and manages the current user's passkeys.

use postern_core::engine::UseCaseError;
use postern_core::factor::passkey::{AuthenticationResponse, Bytes, RegistrationResponse};
use postern_core::model::Refusal;
use postern_core::rules::Availability;
use postern_web::api::prelude::*;

use super::schemas::{AuthenticationResponseJSON, CreationOptions, RegistrationResponseJSON, RequestOptions};
use super::service::{EnrolledPasskey, KeyAdded, PasskeyService, parse_id};
use crate::problems::{VAULT_LINKED, VaultLink};

pub const TAG: Tag = Tag {
    name: "Security keys",
    description: "Passkeys for this portal, on a security key or another device (WebAuthn Level 3).",
    group: TagGroup::Sessions,
    position: 50,
};

pub(super) fn routes(vault: Availability) -> ApiRouter<PasskeyService> {
    let routes = routes!(begin_registration, finish_registration)
        .merge(routes!(begin_authentication, finish_authentication))
        .merge(routes!(begin_role_confirmation))
        .merge(routes!(rename, remove));
    let routes = if vault == Availability::Off {
        routes
    } else {
        routes.merge(routes!(list_vault_keys, store_vault_id, remove_vault_id))
    };
    ApiRouter::tagged(TAG, routes)
}

/// The name of the new passkey.
#[derive(Deserialize, ToSchema)]
struct BeginRegistration {
    /// The passkey's name: 1 to 40 characters, without control characters or bidirectional overrides. Defaults to the
    /// name of the provider that stores the passkey, such as a password manager.
    #[schema(
        pattern = r"^\s*[^\s\x00-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069]([^\x00-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069]{0,38}[^\s\x00-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069])?\s*$",
        example = "Blue key"
    )]
    name: Option<String>,
}

/// Start to register a passkey
///
/// Returns the WebAuthn options for the browser. Their challenge is single-use and valid for 5 minutes. Several
/// registrations can run at the same time.
#[utoipa::path(
    post,
    path = "/api/v1/security-keys/registration",
    operation_id = "beginKeyRegistration",
    request_body(content = BeginRegistration, description = "Optional settings for the new passkey."),
    responses(
        (status = OK, description = "The options to pass to `navigator.credentials.create()`.", body = CreationOptions),
        ErrorResponses<(SessionRoute, StateChange, JsonBody, BoundedInput, FactorCreation, KeyCapacity, ChallengeRequest)>,
    ),
)]
async fn begin_registration(
    State(keys): State<PasskeyService>,
    ActiveSession { context, .. }: ActiveSession,
    Json(BeginRegistration { name }): Json<BeginRegistration>,
) -> ApiResult<impl IntoResponse> {
    let options = keys.begin_registration(&context, name.as_deref()).await?;
    Ok(Json(options))
}

/// A passkey.
#[derive(Serialize, ToSchema)]
#[schema(as = SecurityKey)]
struct KeySummary {
    /// The id of the factor: 128 random bits in unpadded base64url.
    #[schema(pattern = "^[A-Za-z0-9_-]{22}$", example = "p9Qmdm3yT0mXcJ9mUuVZ1g")]
    id: String,
    #[schema(min_length = 1, max_length = 40, example = "Blue key")]
    name: String,
}

/// Register a passkey
///
/// Checks the browser's response and stores the passkey (WebAuthn Level 3 §7.1). A visitor without an account must then
/// verify the passkey in a separate request. If the passkey raises the session's assurance level, the response sets a
/// new session cookie.
#[utoipa::path(
    put,
    path = "/api/v1/security-keys/registration",
    operation_id = "finishKeyRegistration",
    request_body(content = RegistrationResponseJSON, description = "The credential that the browser created."),
    responses(
        (status = CREATED, description = "The passkey was registered.", body = KeySummary,
            headers(("Set-Cookie" = String, description = "A new session cookie, which is set if this request raised \
                the session's level."))),
        ErrorResponses<(SessionRoute, StateChange, JsonBody, FactorCreation, KeyRegistration)>,
    ),
)]
async fn finish_registration(
    State(keys): State<PasskeyService>,
    ActiveSession { context, .. }: ActiveSession,
    BrowserJson(response): BrowserJson<RegistrationResponse>,
) -> ApiResult<impl IntoResponse> {
    let KeyAdded { id, name } = keys.finish_registration(&context, &response, None).await?;
    Ok((StatusCode::CREATED, Json(KeySummary { id: id.to_string(), name })))
}

/// Start to verify a passkey
///
/// Returns the WebAuthn options for the browser. Their challenge is single-use and valid for 5 minutes.
#[utoipa::path(
    post,
    path = "/api/v1/security-keys/authentication",
    operation_id = "beginKeyAuthentication",
    responses(
        (status = OK, description = "The options to pass to `navigator.credentials.get()`.", body = RequestOptions),
        ErrorResponses<(SessionRoute, StateChange, EnrolledFactor, ChallengeRequest)>,
    ),
)]
async fn begin_authentication(
    State(keys): State<PasskeyService>,
    EvenIfRemembered(ActiveSession { context, .. }): EvenIfRemembered,
) -> ApiResult<impl IntoResponse> {
    Ok(Json(keys.begin_authentication(&context).await?))
}

/// The verified passkey.
#[derive(Serialize, ToSchema)]
#[schema(as = KeyPassed)]
pub struct Verified {
    /// Always true: a failed verification is an error.
    #[schema(example = true)]
    pub status: bool,
    /// The id of the passkey.
    #[schema(pattern = "^[A-Za-z0-9_-]{22}$", example = "p9Qmdm3yT0mXcJ9mUuVZ1g")]
    pub id: String,
}

/// Verify a passkey
///
/// Verifies the assertion (WebAuthn §7.2). The user is notified if the passkey appears to have been cloned. If the
/// session's assurance level increases, the response sets a new session cookie.
#[utoipa::path(
    put,
    path = "/api/v1/security-keys/authentication",
    operation_id = "finishKeyAuthentication",
    request_body(content = AuthenticationResponseJSON, description = "The credential that the browser returned."),
    responses(
        (status = OK, description = "The passkey was verified.", body = Verified,
            headers(("Set-Cookie" = String, description = "A new session cookie, which is set if this request raised \
                the session's level."))),
        ErrorResponses<(SessionRoute, StateChange, JsonBody, EnrolledFactor, FactorAttempt, KeyAssertion, RememberedSession)>,
    ),
)]
async fn finish_authentication(
    State(keys): State<PasskeyService>,
    EvenIfRemembered(ActiveSession { context, .. }): EvenIfRemembered,
    BrowserJson(response): BrowserJson<AuthenticationResponse>,
) -> ApiResult<impl IntoResponse> {
    let passed = keys.finish_authentication(&context, &response).await?;
    Ok(Json(Verified { status: true, id: passed.factor.to_string() }))
}

/// Start to enable a passkey for the admin console
///
/// A new passkey does not open the admin console until its owner confirms it with another passkey that already does.
/// This request returns the challenge for that other passkey to sign. The challenge is valid only for enabling the
/// passkey `id`, and only Postern's own page can submit the signed response.
///
/// The session must already have verified the passkey `id`, and that passkey must not be waiting for approval.
#[utoipa::path(
    post,
    path = "/api/v1/security-keys/{id}/role-confirmation",
    operation_id = "beginRoleConfirmation",
    params(("id" = String, Path, description = "The id of the passkey to confirm.", example = "p9Qmdm3yT0mXcJ9mUuVZ1g")),
    responses(
        (status = OK, description = "The options to pass to `navigator.credentials.get()`.", body = RequestOptions),
        ErrorResponses<(SessionRoute, StateChange, EnrolledFactor, ChallengeRequest, RememberedSession)>,
    ),
)]
async fn begin_role_confirmation(
    State(keys): State<PasskeyService>,
    ActiveSession { context, .. }: ActiveSession,
    Path(id): Path<String>,
) -> ApiResult<impl IntoResponse> {
    Ok(Json(keys.begin_role_confirmation(&context, parse_id(&id)?).await?))
}

/// The new name of a passkey.
#[derive(Deserialize, ToSchema)]
#[schema(as = RenameKey)]
struct Rename {
    /// The new name: 1 to 40 characters, without control characters or bidirectional overrides.
    #[schema(
        pattern = r"^\s*[^\s\x00-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069]([^\x00-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069]{0,38}[^\s\x00-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069])?\s*$",
        example = "Green key"
    )]
    name: String,
}

/// Rename a passkey
#[utoipa::path(
    patch,
    path = "/api/v1/security-keys/{id}",
    operation_id = "renameKey",
    params(("id" = String, Path, description = "The factor's id.", example = "p9Qmdm3yT0mXcJ9mUuVZ1g")),
    request_body(content = Rename, description = "The new name."),
    responses(
        (status = OK, description = "The renamed passkey.", body = KeySummary),
        ErrorResponses<(SessionRoute, StateChange, JsonBody, BoundedInput, FactorChange, EnrolledFactor, FactorRename)>,
    ),
)]
async fn rename(
    State(keys): State<PasskeyService>,
    ActiveSession { context, .. }: ActiveSession,
    Path(id): Path<String>,
    Json(Rename { name }): Json<Rename>,
) -> ApiResult<impl IntoResponse> {
    let id = parse_id(&id)?;
    let name = keys.rename(&context, id, &name).await?;
    Ok(Json(KeySummary { id: id.to_string(), name }))
}

/// Remove a passkey
///
/// Removing a passkey also ends all other sessions that were authenticated with it, and may lower the assurance level
/// of the current session. If the passkey could open a vault, it no longer can.
#[utoipa::path(
    delete,
    path = "/api/v1/security-keys/{id}",
    operation_id = "removeKey",
    params(("id" = String, Path, description = "The factor's id.", example = "p9Qmdm3yT0mXcJ9mUuVZ1g")),
    responses((status = NO_CONTENT, description = "The factor was removed."), ErrorResponses<(SessionRoute, StateChange, FactorChange, EnrolledFactor)>),
)]
async fn remove(
    State(keys): State<PasskeyService>,
    ActiveSession { context, .. }: ActiveSession,
    Path(id): Path<String>,
) -> ApiResult<StatusCode> {
    keys.remove(&context, parse_id(&id)?).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// The passkeys of an account.
#[derive(Serialize, ToSchema)]
struct VaultKeys {
    /// Whether the session belongs to an account.
    signed_in: bool,
    /// The account's usable passkeys. Empty if the session is not signed in.
    keys: Vec<VaultKey>,
}

/// A passkey and the vault it can unlock.
#[derive(Serialize, ToSchema)]
struct VaultKey {
    /// The credential's id, as unpadded base64url.
    #[schema(value_type = String, pattern = "^[A-Za-z0-9_-]+$", example = "p9Qmdm3yT0mXcJ9mUuVZ1g")]
    credential_id: Bytes,
    /// The passkey's name.
    #[schema(min_length = 1, max_length = 40, example = "Blue key")]
    name: String,
    /// The authenticator transports (WebAuthn §5.8.4).
    #[schema(example = json!(["usb"]))]
    transports: Vec<String>,
    /// The ID of the vault that this passkey opens, or null if there is none. The ID is encrypted in the browser, and
    /// encoded as unpadded base64url.
    #[schema(value_type = Option<String>, pattern = "^[A-Za-z0-9_-]{85}[AQgw]$")]
    wrapped_vault_id: Option<Bytes>,
}

/// List the passkeys that can open a vault
#[utoipa::path(
    get,
    path = "/api/v1/security-keys/vault-ids",
    operation_id = "listVaultKeys",
    responses(
        (status = OK, description = "The passkeys that can open a vault.", body = VaultKeys),
        ErrorResponses<(SessionRoute,)>,
    ),
)]
async fn list_vault_keys(
    State(keys): State<PasskeyService>,
    ActiveSession { context, .. }: ActiveSession,
) -> ApiResult<impl IntoResponse> {
    let keys = keys.vault_keys(&context).await?.into_iter().map(|EnrolledPasskey { record, state: key }| VaultKey {
        name: record.name,
        transports: key.transport_hints().to_vec(),
        credential_id: Bytes(key.credential_id),
        wrapped_vault_id: key.wrapped_vault_id.map(|wrapped| Bytes(wrapped.to_vec())),
    });
    Ok(Json(VaultKeys { signed_in: context.is_signed_in(), keys: keys.collect() }))
}

/// A request to link a vault to a passkey.
#[derive(Deserialize, ToSchema)]
struct StoreVaultId {
    /// The credential's id, as unpadded base64url.
    #[schema(
        value_type = String,
        pattern = "^([A-Za-z0-9_-]{4})+([A-Za-z0-9_-][AQgw]|[A-Za-z0-9_-]{2}[AEIMQUYcgkosw048])?$",
        example = "p9Qmdm3yT0mXcJ9mUuVZ1g"
    )]
    credential_id: Bytes,
    /// The encrypted ID of the vault: 64 bytes as unpadded base64url.
    #[schema(
        value_type = String,
        pattern = "^[A-Za-z0-9_-]{85}[AQgw]$",
        example = "wqDaFqL6-UMfw2LBAMqau_8MEALTs67OZwIxP1GywMxHkHwZMrXk4-006FTjWga2JXeNqA5WCX8yOGA_a2JeiA"
    )]
    wrapped_vault_id: Bytes,
    /// The `wrapped_vault_id` that the passkey has now. Required if the passkey is already linked to another vault, to
    /// confirm that you want to overwrite that link. The passkey will then no longer open that vault.
    #[schema(value_type = Option<String>, pattern = "^[A-Za-z0-9_-]{85}[AQgw]$")]
    replaces: Option<Bytes>,
}

/// Let a passkey open a vault
///
/// Stores the vault's secret ID with the passkey, and notifies the owner by email. The browser must first encrypt the
/// ID with a key that it gets from the passkey, through the WebAuthn PRF extension. Removing the passkey deletes the
/// stored ID.
///
/// The session must have verified a factor recently. To overwrite the ID of another vault, the session must meet the
/// same requirements as for removing the passkey.
#[utoipa::path(
    put,
    path = "/api/v1/security-keys/vault-ids",
    operation_id = "storeVaultId",
    request_body(content = StoreVaultId, description = "One of the account's passkeys, and the encrypted ID of the \
        vault that it should open."),
    responses(
        (status = NO_CONTENT, description = "The vault's encrypted ID was stored with the passkey."),
        ErrorResponses<(SessionRoute, StateChange, JsonBody, BoundedInput, VaultLink, FactorChange)>,
    ),
)]
async fn store_vault_id(
    State(keys): State<PasskeyService>,
    ActiveSession { context, .. }: ActiveSession,
    Json(StoreVaultId { credential_id, wrapped_vault_id, replaces }): Json<StoreVaultId>,
) -> ApiResult<StatusCode> {
    let wrapped = wrapped_vault_id.0.try_into();
    let wrapped = wrapped.map_err(|_| Problem::invalid("wrapped_vault_id", "64 bytes long"))?;
    let replaces = replaces.as_ref().map(|bytes| bytes.0.as_slice());

    match keys.store_vault_id(&context, &credential_id.0, wrapped, replaces).await {
        Err(UseCaseError::Refused(Refusal::AlreadyEnrolled)) => {
            return Err(Problem::new(VAULT_LINKED, VAULT_LINKED.meaning));
        }
        stored => stored?,
    }
    Ok(StatusCode::NO_CONTENT)
}

/// A request to stop a passkey from opening its vault.
#[derive(Deserialize, ToSchema)]
struct RemoveVaultId {
    /// The credential's id, as unpadded base64url.
    #[schema(
        value_type = String,
        pattern = "^([A-Za-z0-9_-]{4})+([A-Za-z0-9_-][AQgw]|[A-Za-z0-9_-]{2}[AEIMQUYcgkosw048])?$",
        example = "p9Qmdm3yT0mXcJ9mUuVZ1g"
    )]
    credential_id: Bytes,
}

/// Stop a passkey from opening a vault
///
/// Deletes the encrypted vault ID that is stored with the passkey, and notifies the owner by email. The owner can still
/// sign in with the passkey. The session must meet the same requirements as for removing the passkey.
#[utoipa::path(
    delete,
    path = "/api/v1/security-keys/vault-ids",
    operation_id = "removeVaultId",
    request_body(content = RemoveVaultId, description = "A passkey of the account."),
    responses(
        (status = NO_CONTENT, description = "The passkey is no longer linked to a vault."),
        ErrorResponses<(SessionRoute, StateChange, JsonBody, EnrolledFactor, FactorChange)>,
    ),
)]
async fn remove_vault_id(
    State(keys): State<PasskeyService>,
    ActiveSession { context, .. }: ActiveSession,
    Json(RemoveVaultId { credential_id }): Json<RemoveVaultId>,
) -> ApiResult<StatusCode> {
    keys.remove_vault_id(&context, &credential_id.0).await?;
    Ok(StatusCode::NO_CONTENT)
}
