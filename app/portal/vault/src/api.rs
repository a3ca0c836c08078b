//! `/api/v1/vault`: storage for client-side encrypted entries, compatible with the `open2fa` CLI. The `X-User-Hash`
//! header is the only credential.

use std::collections::BTreeMap;

use axum::extract::FromRequestParts;
use axum::response::{IntoResponse, Response};
use http::HeaderMap;
use http::header::ETAG;
use http::request::Parts;
use postern_core::engine::none_if_refused;
use postern_core::model::Network;
use postern_web::api::prelude::*;

use super::entry::{self, Changes, EncSecret, Entry, InvalidText, MAX_ENTRIES, Name, UserHash};
use super::error::{Result, VaultRefusal};
use super::problems::{self, VaultChange, VaultRead, VaultRemove, VaultReplace, VaultRoute, VaultWrite};
use super::service::{Listing, Vaults};

const TAG: Tag = Tag {
    name: "Vault",
    description: "Storage for vaults that are encrypted by their owners. The server sees only names and encrypted entries. The user \
         hash is the only credential: anyone who has it can read and change the vault. To use the `open2fa` program (1.4.6), \
         set `OPEN2FA_API_URL=<origin>/api/v1/vault`.",
    group: TagGroup::Tools,
    position: 100,
};

/// Returns the JSON routes under `/api/v1/vault`, with their OpenAPI description.
pub fn routes() -> ApiRouter<Vaults> {
    let routes = routes!(status).merge(routes!(status_with_slash)).merge(routes!(list, add, change, replace, remove));
    ApiRouter::tagged(TAG, ApiRouter::new().merge_with_large_bodies(routes)).problems(problems::ALL)
}

#[derive(IntoParams)]
#[into_params(parameter_in = Header)]
#[expect(dead_code, reason = "schema only")]
struct UserHashHeader {
    /// The user hash, which both identifies the vault and grants access to it: 1 to 128 printable ASCII characters. The
    /// client derives it from the vault's secret. The server stores only a keyed hash of this value, and never logs it.
    #[param(rename = "X-User-Hash", pattern = r"^[!-~]{1,128}$", example = "2NEpo7TZRRrLZSi2U0vQ8k")]
    user_hash: String,
}

/// Extracts the `X-User-Hash` header and the client's network, before the body is read.
struct VaultRequest {
    user: UserHash,
    network: Network,
}

impl FromRequestParts<Vaults> for VaultRequest {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, _: &Vaults) -> Result<Self, Problem> {
        let Some(network) = parts.extensions.get::<Network>().copied() else {
            return Err(Problem::from_status(StatusCode::INTERNAL_SERVER_ERROR));
        };
        let user = UserHash::parse(postern_web::api::header::text(&parts.headers, "x-user-hash"));
        user.map(|user| Self { user, network }).map_err(|text| VaultRefusal::from(text).to_problem())
    }
}

/// The status of the vault service.
#[derive(Serialize, ToSchema)]
#[schema(as = VaultStatus)]
struct Status {
    #[schema(pattern = "^ok$", example = "ok")]
    status: &'static str,
}

/// Show the status of the vault service
#[utoipa::path(
    get,
    path = "/api/v1/vault",
    operation_id = "vaultStatus",
    responses(
        (status = OK, description = "The vault API is available.", body = Status),
        ErrorResponses<(ApiRoute, LargeBody)>,
    ),
)]
async fn status() -> Json<Status> {
    Json(Status { status: "ok" })
}

/// Show the status of the vault service
///
/// Same as `GET /api/v1/vault`, for clients that add a slash to the path.
#[utoipa::path(
    get,
    path = "/api/v1/vault/",
    operation_id = "vaultStatusBelow",
    responses(
        (status = OK, description = "The vault API is available.", body = Status),
        ErrorResponses<(ApiRoute, LargeBody)>,
    ),
)]
async fn status_with_slash() -> Json<Status> {
    status().await
}

/// The entries of a vault.
#[derive(Serialize, ToSchema)]
#[schema(as = VaultEntries)]
struct EntryList {
    /// All entries, in insertion order.
    totps: Vec<StoredEntry>,
    /// A text that changes whenever the entries do.
    #[schema(example = "9f86d081884c7d659a2feaa0c55ad015")]
    version: String,
}

/// List the entries of a vault
///
/// Returns all entries, in the order in which they were added. To check for changes without downloading the entries
/// again, send the last `version` in the header `If-None-Match`, in double quotes.
#[utoipa::path(
    get,
    path = "/api/v1/vault/totps",
    operation_id = "listVault",
    params(UserHashHeader),
    responses(
        (status = OK, description = "The entries of the vault.", body = EntryList),
        (status = NOT_MODIFIED, description = "The vault still has the version in `If-None-Match`."),
        ErrorResponses<(ApiRoute, LargeBody, VaultRoute, VaultRead)>,
    ),
)]
async fn list(State(vaults): State<Vaults>, request: VaultRequest, headers: HeaderMap) -> ApiResult<Response> {
    let tag = |version: &str| [(ETAG, format!("\"{version}\""))];
    // A proxy that compresses responses may mark the tag as weak, or add a suffix to it.
    let known = postern_web::api::header::text(&headers, "if-none-match");
    if !known.is_empty()
        && let Some(version) = vaults.version(&request.user).await?.filter(|version| known.contains(version))
    {
        return Ok((StatusCode::NOT_MODIFIED, tag(&version)).into_response());
    }

    let Listing { version, entries } = vaults.list(&request.user).await?;
    let totps = entries.into_iter().map(StoredEntry::from).collect();
    Ok((tag(&version), Json(EntryList { totps, version })).into_response())
}

/// The vault entries to add or remove.
#[derive(Deserialize, ToSchema)]
#[schema(as = GivenVaultEntries)]
struct NewEntries {
    /// Up to 1,000 entries.
    #[schema(max_items = 1000, example = json!([{ "enc_secret": "8rBiAZ5WvqVUtaDQnN9mJn", "name": "Shop" }]))]
    totps: Vec<NewEntry>,
}

/// The entries of a vault after the change.
#[derive(Serialize, ToSchema)]
#[schema(as = AddedToVault)]
struct Added {
    /// Whether the vault was created by this request.
    user_created: bool,
    /// All entries, in the order in which they were added.
    totps: Vec<StoredEntry>,
}

/// Add entries to a vault
///
/// Adds either all of the entries or none of them, and creates the vault if it does not exist yet.
///
/// An entry is identified by its `enc_secret`. If the vault already has that entry, only the entry's name is updated,
/// and leaving the name out clears it. If the request contains the same entry more than once, the last name is used.
///
/// A vault holds at most 1,000 entries. Each IP network can create 10 vaults an hour, and write 16 MiB a day.
#[utoipa::path(
    post,
    path = "/api/v1/vault/totps",
    operation_id = "addToVault",
    params(UserHashHeader),
    request_body(content = NewEntries, description = "The entries to add, up to 4.5 MiB in total."),
    responses(
        (status = OK, description = "The entries of the vault.", body = Added),
        ErrorResponses<(ApiRoute, StateChange, JsonBody, LargeBody, BoundedInput, VaultWrite)>,
    ),
)]
async fn add(
    State(vaults): State<Vaults>,
    request: VaultRequest,
    creator: Creator,
    Json(body): Json<NewEntries>,
) -> ApiResult<Json<Added>> {
    let may_create = may_create(&vaults, creator).await?;
    let added = vaults.add(&request.user, request.network, parse_entries(body.totps)?, may_create).await?;
    let totps = added.entries.into_iter().map(StoredEntry::from).collect();
    Ok(Json(Added { user_created: added.user_created, totps }))
}

/// Changes to several entries of a vault.
#[derive(Deserialize, ToSchema)]
#[schema(as = VaultChanges)]
struct GivenChanges {
    /// The version of the vault to which the changes apply. Leave it out to create a vault.
    #[schema(example = json!(null))]
    version: Option<String>,
    /// The entries to replace. Each keeps its position, which must not be repeated here or in `remove`.
    #[serde(default)]
    #[schema(max_items = 1000, example = json!([]))]
    replace: Vec<PlacedEntry>,
    /// The positions of the entries to remove, counted from 0.
    #[serde(default)]
    #[schema(value_type = Vec<u16>, max_items = 1000, maximum = 999, example = json!([]))]
    remove: Vec<Position>,
    /// The entries to append.
    #[serde(default)]
    #[schema(max_items = 1000, example = json!([{ "enc_secret": "8rBiAZ5WvqVUtaDQnN9mJn", "name": "Shop" }]))]
    add: Vec<NewEntry>,
}

/// An entry that takes the place of another.
#[derive(Deserialize, ToSchema)]
#[schema(as = PlacedVaultEntry)]
struct PlacedEntry {
    /// The position of the entry to replace, counted from 0.
    #[schema(value_type = u16, maximum = 999, example = 0)]
    position: Position,
    /// The new entry.
    entry: NewEntry,
}

#[derive(Deserialize)]
struct Position(#[serde(deserialize_with = "required_integer")] u64);

impl From<Position> for usize {
    fn from(Position(position): Position) -> Self {
        position.try_into().unwrap_or(Self::MAX)
    }
}

/// The vault after the change.
#[derive(Serialize, ToSchema)]
#[schema(as = ChangedVault)]
struct Changed {
    /// The new version, or `null` if the vault is now empty, and has therefore been deleted.
    #[schema(required = true, example = "9f86d081884c7d659a2feaa0c55ad015")]
    version: Option<String>,
}

/// Change several entries of a vault
///
/// Replaces, removes and adds entries in one atomic step, but only if the vault still has the given `version`.
/// Otherwise the request fails with status 409, so two devices never act on a vault that the other has just changed.
/// Positions refer to the list of that version. The limits are the same as for adding entries.
#[utoipa::path(
    patch,
    path = "/api/v1/vault/totps",
    operation_id = "changeVault",
    params(UserHashHeader),
    request_body(content = GivenChanges, description = "The changes, up to 4.5 MiB in total."),
    responses(
        (status = OK, description = "The new version.", body = Changed),
        ErrorResponses<(ApiRoute, StateChange, JsonBody, LargeBody, BoundedInput, VaultWrite, VaultChange)>,
    ),
)]
async fn change(
    State(vaults): State<Vaults>,
    request: VaultRequest,
    creator: Creator,
    Json(body): Json<GivenChanges>,
) -> ApiResult<Json<Changed>> {
    let may_create = may_create(&vaults, creator).await?;
    Ok(Json(Changed { version: vaults.change(&request.user, request.network, &body.parse()?, may_create).await? }))
}

async fn may_create(vaults: &Vaults, creator: Creator) -> ApiResult<bool> {
    Ok(none_if_refused(creator.check(vaults.backend.settings.features.vault).await)?.is_some())
}

/// Replace an entry of a vault
///
/// Replaces an entry in one atomic step, and keeps its position in the vault. The request fails with status 409 if the
/// old entry no longer exists. For example, if two devices advance the counter of the same HOTP entry at the same time,
/// only one of them succeeds.
#[utoipa::path(
    put,
    path = "/api/v1/vault/totps",
    operation_id = "replaceInVault",
    params(UserHashHeader),
    request_body(content = Replacement, description = "The old and the new entry."),
    responses(
        (status = OK, description = "The new entry.", body = StoredEntry),
        ErrorResponses<(ApiRoute, LargeBody, StateChange, JsonBody, BoundedInput, VaultReplace)>,
    ),
)]
async fn replace(
    State(vaults): State<Vaults>,
    request: VaultRequest,
    Json(replacement): Json<Replacement>,
) -> ApiResult<Json<StoredEntry>> {
    Ok(Json(vaults.replace(&request.user, request.network, &replacement.parse()?).await?.into()))
}

/// How many entries were removed.
#[derive(Serialize, ToSchema)]
#[schema(as = RemovedFromVault)]
struct Removed {
    #[schema(minimum = 0, maximum = 1000, example = 1)]
    deleted: usize,
}

/// Remove entries from a vault
///
/// Removes the entries in one atomic step. Entries that the vault does not have are ignored. Removing the last entry
/// deletes the vault.
#[utoipa::path(
    delete,
    path = "/api/v1/vault/totps",
    operation_id = "removeFromVault",
    params(UserHashHeader),
    request_body(
        content = NewEntries,
        description = "The entries to remove, up to 4.5 MiB in total. Their names are ignored.",
    ),
    responses(
        (status = OK, description = "How many entries were removed.", body = Removed),
        ErrorResponses<(ApiRoute, StateChange, JsonBody, LargeBody, BoundedInput, VaultRemove)>,
    ),
)]
async fn remove(
    State(vaults): State<Vaults>,
    request: VaultRequest,
    Json(body): Json<NewEntries>,
) -> ApiResult<Json<Removed>> {
    let secrets: Vec<_> = parse_entries(body.totps)?.into_iter().map(|entry| entry.enc_secret).collect();
    let deleted = vaults.remove(&request.user, request.network, &secrets).await?;
    Ok(Json(Removed { deleted }))
}

/// A vault entry in a request.
#[derive(Deserialize, ToSchema)]
#[schema(as = GivenVaultEntry)]
struct NewEntry {
    /// The entry as the client has encrypted it: 1 to 4,096 printable ASCII characters.
    #[schema(pattern = "^[!-~]{1,4096}$", example = "8rBiAZ5WvqVUtaDQnN9mJn")]
    enc_secret: String,
    /// An optional name for the entry, which is not encrypted: at most 512 characters, without control characters or
    /// bidirectional overrides.
    #[schema(pattern = r"^[^\x00-\x1f\x7f-\x9f\u202a-\u202e\u2066-\u2069]{0,512}$", example = "Shop")]
    name: Option<String>,
}

/// A request to replace a vault entry.
#[derive(Deserialize, ToSchema)]
#[schema(as = VaultReplacement)]
struct Replacement {
    /// The `enc_secret` of the entry to replace. That entry must exist.
    #[schema(pattern = "^[!-~]{1,4096}$", example = "8rBiAZ5WvqVUtaDQnN9mJn")]
    replaces: String,
    /// The new encrypted entry: 1 to 4,096 printable ASCII characters.
    #[schema(pattern = "^[!-~]{1,4096}$", example = "5fXrK1w4kD2mYdB3aPzQ7c")]
    enc_secret: String,
    /// The new name: at most 512 characters, without control characters or bidirectional overrides. Omit it to keep the
    /// current name.
    #[schema(pattern = r"^[^\x00-\x1f\x7f-\x9f\u202a-\u202e\u2066-\u2069]{0,512}$", example = "Shop")]
    name: Option<String>,
}

/// A stored entry.
#[derive(Serialize, ToSchema)]
#[schema(as = VaultEntry)]
struct StoredEntry {
    /// The encrypted entry.
    #[schema(pattern = "^[!-~]{1,4096}$", example = "8rBiAZ5WvqVUtaDQnN9mJn")]
    enc_secret: String,
    /// The unencrypted entry name.
    #[schema(required = true, example = "Shop")]
    name: Option<String>,
}

impl From<Entry> for StoredEntry {
    fn from(entry: Entry) -> Self {
        let name = entry.name.as_ref().map(|name| name.expose().to_owned());
        Self { enc_secret: entry.enc_secret.expose().to_owned(), name }
    }
}

fn parse_name(name: Option<String>) -> Result<Option<Name>, InvalidText> {
    name.map(Name::parse).transpose()
}

/// Validates the entries and enforces [`MAX_ENTRIES`].
fn parse_entries(inputs: Vec<NewEntry>) -> Result<Vec<Entry>> {
    if inputs.len() > MAX_ENTRIES {
        return Err(InvalidText::Totps.into());
    }
    inputs.into_iter().map(NewEntry::parse).collect()
}

impl NewEntry {
    fn parse(self) -> Result<Entry> {
        Ok(Entry { enc_secret: EncSecret::parse(self.enc_secret)?, name: parse_name(self.name)? })
    }
}

impl GivenChanges {
    fn parse(self) -> ApiResult<Changes> {
        if self.replace.len().max(self.remove.len()) > MAX_ENTRIES {
            return Err(VaultRefusal::from(InvalidText::Totps).into());
        }
        let mut updates: BTreeMap<usize, _> = self.remove.into_iter().map(|position| (position.into(), None)).collect();
        for PlacedEntry { position, entry } in self.replace {
            if updates.insert(position.into(), Some(entry.parse()?)).is_some() {
                return Err(Problem::invalid("replace", "without a position that is repeated, or is also in remove"));
            }
        }
        Ok(Changes { version: self.version, updates, additions: parse_entries(self.add)? })
    }
}

impl Replacement {
    fn parse(self) -> Result<entry::Replacement> {
        let replaces = EncSecret::parse(self.replaces).map_err(|_| InvalidText::Replaces)?;
        Ok(entry::Replacement {
            replaces,
            enc_secret: EncSecret::parse(self.enc_secret)?,
            name: parse_name(self.name)?,
        })
    }
}

impl ToProblem for VaultRefusal {
    fn to_problem(&self) -> Problem {
        match self {
            Self::Invalid(text) => {
                let name = match text {
                    InvalidText::UserHash => "X-User-Hash",
                    InvalidText::EncSecret => "enc_secret",
                    InvalidText::Replaces => "replaces",
                    InvalidText::Totps => "totps",
                    InvalidText::Name => "name",
                    InvalidText::Replace => "replace",
                };
                Problem::new(problem_kind::BAD_SETTING, format!("{name} is missing or invalid: {text}."))
            }
            Self::AccountRequired => problem_kind::ACCOUNT_REQUIRED.into(),
            Self::NoVault => Problem::from_error(problems::NO_VAULT, self),
            Self::EntryGone => Problem::from_error(problems::ENTRY_GONE, self),
            Self::VaultChanged => Problem::from_error(problems::VAULT_CHANGED, self),
            Self::TooManyEntries => Problem::from_error(problems::TOO_MANY_ENTRIES, self),
            Self::VaultsFull => Problem::from_error(problems::VAULTS_FULL, self),
            Self::TooManyNewVaults { until } => Problem::from_error(problems::TOO_MANY_VAULTS, self).retry_at(*until),
            Self::GrowthLimitExceeded { until } => Problem::from_error(problems::VAULT_GROWTH, self).retry_at(*until),
        }
    }
}
