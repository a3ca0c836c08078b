//! Parses the parameters of WebAuthn requests. A service sends them either in a JSON body or in `x-mfa-` headers. The
//! headers exist for compatibility with serverless-mfa-api.
//!
//! A service forwards data from an untrusted browser, and that browser must not be able to set a parameter. If the
//! service uses the headers, the whole body comes from the browser, so no parameters are read from the body. If the
//! service uses the JSON body, only the field `credential` comes from the browser.
//!
//! A requirement must never be ignored, however it is spelt. Unknown members and headers are therefore refused, except
//! in the browser's response.

use std::collections::BTreeMap;

use axum::extract::{FromRequest, Request};
use http::header::CONTENT_TYPE;
use http::{HeaderMap, HeaderValue};
use postern_core::factor::passkey::{
    AuthenticationResponse, AuthenticatorSelection, Bytes, RegistrationResponse, RelyingParty, RelyingPartyError,
    Requirement,
};
use postern_core::model::SubjectId;
use postern_core::model::typed_text::{NameError, display_name};
use postern_sign_in::factors::passkey::schemas::{AuthenticationResponseJSON, RegistrationResponseJSON};
use postern_web::api::prelude::*;
use postern_web::api::{is_empty_body, media_type, read_body};
use serde::de::IgnoredAny;

use super::shared::{API_KEY, API_SECRET, not_a_uuid, user_id, uuid};
use crate::login::{LoginKind, LoginParams};
use crate::passkeys::CeremonyParams;

/// Maximum length of a parameter, in characters.
const MAX_CHARS: usize = 255;

const RP_NAME: &str = "x-mfa-RPDisplayName";
const RP_ID: &str = "x-mfa-RPID";
const RP_ORIGIN: &str = "x-mfa-RPOrigin";
const USER_NAME: &str = "x-mfa-Username";
const USER_DISPLAY_NAME: &str = "x-mfa-UserDisplayName";
const USER_UUID: &str = "x-mfa-UserUUID";
const RESIDENT_KEY: &str = "x-mfa-ResidentKey";
const USER_VERIFICATION: &str = "x-mfa-UserVerification";

const PARAMETER_HEADERS: [&str; 8] =
    [RP_NAME, RP_ID, RP_ORIGIN, USER_NAME, USER_DISPLAY_NAME, USER_UUID, RESIDENT_KEY, USER_VERIFICATION];
const OTHER_HEADERS: [&str; 4] = [API_KEY, API_SECRET, "x-mfa-RPIcon", "x-mfa-UserIcon"];

/// The members that a `POST` may have beside the headers. The demo page of serverless-mfa-api-go sends them.
const REDUNDANT_MEMBERS: [&str; 3] = ["relyingParty", "user", "attestation"];

/// An extractor for the request that begins a passkey registration. The second field is the user's UUID, if given.
pub struct BeginRegistration(pub CeremonyParams, pub Option<SubjectId>);

impl<S: Send + Sync> FromRequest<S> for BeginRegistration {
    type Rejection = Problem;

    async fn from_request(request: Request, state: &S) -> ApiResult<Self> {
        if let Some(params) = header_params(request.headers())? {
            let user = header(request.headers(), USER_UUID)?;
            check_redundant_body(request).await?;
            return Ok(Self(params, user.map(|user| new_user(USER_UUID, &user)).transpose()?));
        }

        let Json(body) = Json::<ClientRegistrationParams>::from_request(request, state).await?;
        let optional = |name, value: Option<String>| value.map(|value| text(name, &value)).transpose();
        let mut rp = body_relying_party(&body.rp_id, &body.rp_origin)?;
        rp.name = optional("rpDisplayName", body.rp_display_name)?.unwrap_or(rp.name);
        let name = text("username", &body.username)?;
        let display_name = body.user_display_name.filter(|name| !name.trim_ascii().is_empty());

        let params = CeremonyParams {
            rp,
            display_name: optional("userDisplayName", display_name)?.unwrap_or_else(|| name.clone()),
            name,
            selection: body_selection(body.resident_key.as_deref(), body.user_verification.as_deref())?,
        };
        Ok(Self(params, body.user_uuid.map(|user| new_user("userUuid", &user)).transpose()?))
    }
}

impl<S: Send + Sync> FromRequest<S> for LoginParams {
    type Rejection = Problem;

    async fn from_request(request: Request, state: &S) -> ApiResult<Self> {
        if let Some(CeremonyParams { rp, selection, .. }) = header_params(request.headers())? {
            let user = user_id(&required(request.headers(), USER_UUID)?)?;
            check_redundant_body(request).await?;
            return Ok(Self { rp, user: Some(user), user_verification: selection.user_verification });
        }

        let Json(body) = Json::<ClientLoginParams>::from_request(request, state).await?;
        Ok(Self {
            rp: body_relying_party(&body.rp_id, &body.rp_origin)?,
            user: named_user(body.user_uuid.as_deref(), body.discoverable)?,
            user_verification: requirement("userVerification", body.user_verification.as_deref())?,
        })
    }
}

/// An extractor for the request that finishes a passkey registration.
pub struct FinishRegistration {
    pub rp: RelyingParty,
    pub user: SubjectId,
    pub selection: AuthenticatorSelection,
    pub credential: RegistrationResponse,
}

impl<S: Send + Sync> FromRequest<S> for FinishRegistration {
    type Rejection = Problem;

    async fn from_request(request: Request, state: &S) -> ApiResult<Self> {
        if let Some(CeremonyParams { rp, selection, .. }) = header_params(request.headers())? {
            let user = user_id(&required(request.headers(), USER_UUID)?)?;
            let BrowserJson(credential) = BrowserJson::from_request(check_browser_body(request).await?, state).await?;
            return Ok(Self { rp, user, selection, credential });
        }

        let BrowserJson(body) = BrowserJson::<ClientRegistrationResponse>::from_request(request, state).await?;
        Ok(Self {
            rp: body_relying_party(&body.rp_id, &body.rp_origin)?,
            user: uuid("userUuid", &body.user_uuid.0)?,
            selection: body_selection(body.resident_key.as_deref(), body.user_verification.as_deref())?,
            credential: body.credential,
        })
    }
}

/// An extractor for the request that finishes a passkey sign-in.
pub struct FinishLogin {
    pub rp: RelyingParty,
    pub kind: LoginKind,
    pub user_verification: Requirement,
    pub credential: AuthenticationResponse,
}

impl<S: Send + Sync> FromRequest<S> for FinishLogin {
    type Rejection = Problem;

    async fn from_request(request: Request, state: &S) -> ApiResult<Self> {
        if let Some(CeremonyParams { rp, selection, .. }) = header_params(request.headers())? {
            let user = user_id(&required(request.headers(), USER_UUID)?)?;
            let kind = LoginKind::Named { user, challenge: None };
            let BrowserJson(credential) = BrowserJson::from_request(check_browser_body(request).await?, state).await?;
            return Ok(Self { rp, kind, user_verification: selection.user_verification, credential });
        }

        let BrowserJson(body) = BrowserJson::<ClientLoginResponse>::from_request(request, state).await?;
        let challenge = body.challenge.map(|Bytes(challenge)| challenge);
        let kind = match (named_user(body.user_uuid.as_deref(), body.discoverable)?, challenge) {
            (Some(user), challenge) => LoginKind::Named { user, challenge },
            (None, Some(challenge)) => LoginKind::Discoverable { challenge },
            (None, None) => return Err(missing_member("challenge")),
        };
        Ok(Self {
            rp: body_relying_party(&body.rp_id, &body.rp_origin)?,
            kind,
            user_verification: requirement("userVerification", body.user_verification.as_deref())?,
            credential: body.credential,
        })
    }
}

/// Parses the user's UUID for a registration, and rejects the nil UUID (all zeros).
///
/// A service that forgets to set the UUID may send all zeros. If that were accepted, the passkeys of all its users
/// would belong to the same user.
fn new_user(name: &str, value: &str) -> ApiResult<SubjectId> {
    let id = uuid(name, value)?;
    if id.is_nil() { Err(Problem::invalid(name, "a UUID that is not all zeros")) } else { Ok(id) }
}

/// Returns the ID of the user who is signing in, or `None` for a usernameless sign-in (`discoverable: true`).
///
/// Fails if the request has both `userUuid` and `discoverable: true`, or neither.
fn named_user(user_uuid: Option<&str>, discoverable: Option<bool>) -> ApiResult<Option<SubjectId>> {
    match (user_uuid, discoverable.unwrap_or_default()) {
        (Some(user), false) => uuid("userUuid", user).map(Some),
        (None, true) => Ok(None),
        (Some(_), true) => Err(Problem::invalid("userUuid", "omitted if discoverable is true")),
        (None, false) => Err(missing_member("userUuid")),
    }
}

fn missing_member(name: &str) -> Problem {
    Problem::about("member", name, "is missing")
}

/// Checks the body of a `POST` whose parameters are in headers.
async fn check_redundant_body(request: Request) -> ApiResult<()> {
    refuse_members(request, |name| !REDUNDANT_MEMBERS.contains(&name)).await.map(drop)
}

/// Checks that the service has not added a member such as `requireUserVerification` to the browser's response.
async fn check_browser_body(mut request: Request) -> ApiResult<Request> {
    // `fetch` sends a string as `text/plain`. Accepting that allows no CSRF, because the credentials are in headers.
    if media_type::is(request.headers(), media_type::TEXT) {
        request.headers_mut().insert(CONTENT_TYPE, HeaderValue::from_static(media_type::JSON));
    }
    refuse_members(request, |name| name.to_ascii_lowercase().contains("verif")).await
}

/// Returns the request unchanged if its body is empty, or is a JSON object without a refused member.
async fn refuse_members(request: Request, is_refused: fn(&str) -> bool) -> ApiResult<Request> {
    let (parts, body) = request.into_parts();
    let body = read_body(Request::new(body)).await?;

    if !is_empty_body(&body) {
        #[expect(clippy::zero_sized_map_values, reason = "a set would expect a JSON array")]
        let members: BTreeMap<String, IgnoredAny> =
            serde_json::from_slice(&body).map_err(|_| Problem::not_an_object())?;
        if let Some(name) = members.keys().find(|name| is_refused(name)) {
            return Err(Problem::about("member", name, "has no effect, because the parameters are in x-mfa- headers"));
        }
    }
    Ok(Request::from_parts(parts, body.into()))
}

/// Parses the WebAuthn parameters from the `x-mfa-` headers. Returns `None` if the request has none of those headers.
fn header_params(headers: &HeaderMap) -> ApiResult<Option<CeremonyParams>> {
    let is_known = |name: &str| PARAMETER_HEADERS.iter().chain(&OTHER_HEADERS).any(|it| it.eq_ignore_ascii_case(name));
    if let Some(name) = headers.keys().find(|name| name.as_str().starts_with("x-mfa-") && !is_known(name.as_str())) {
        return Err(Problem::about("header", name.as_str(), "is unknown").with_kind(problem_kind::BAD_SETTING));
    }
    if !PARAMETER_HEADERS.into_iter().any(|name| headers.contains_key(name)) {
        return Ok(None);
    }
    let name = required(headers, RP_NAME)?;
    let id = required(headers, RP_ID)?;
    let origin = required(headers, RP_ORIGIN)?;
    Ok(Some(CeremonyParams {
        rp: relying_party(&name, (RP_ID, &id), (RP_ORIGIN, &origin))?,
        name: required(headers, USER_NAME)?,
        display_name: required(headers, USER_DISPLAY_NAME)?,
        selection: AuthenticatorSelection {
            resident_key: requirement(RESIDENT_KEY, header(headers, RESIDENT_KEY)?.as_deref())?,
            user_verification: requirement(USER_VERIFICATION, header(headers, USER_VERIFICATION)?.as_deref())?,
        },
    }))
}

/// Returns the `x-mfa-UserUUID` header. Fails if the header is missing or is not printable ASCII.
pub fn user_header(headers: &HeaderMap) -> ApiResult<String> {
    let raw = headers.get(USER_UUID).map_or_default(|value| value.as_bytes().trim_ascii());
    if raw.iter().all(u8::is_ascii_graphic) { required(headers, USER_UUID) } else { Err(not_a_uuid(USER_UUID)) }
}

fn required(headers: &HeaderMap, name: &str) -> ApiResult<String> {
    let missing = || Problem::new(problem_kind::BAD_SETTING, format!("The header {name} is missing or empty."));
    header(headers, name)?.ok_or_else(missing)
}

/// Returns the text of a header, or `None` if it is missing or empty.
fn header(headers: &HeaderMap, name: &str) -> ApiResult<Option<String>> {
    let mut values = headers.get_all(name).iter();
    let Some(value) = values.next() else { return Ok(None) };
    if values.next().is_some() {
        return Err(Problem::invalid(name, "sent only once"));
    }
    let value = str::from_utf8(value.as_bytes()).map_err(|_| {
        let hint = "Many HTTP clients encode headers as ISO-8859-1; if yours does, send the parameters as a JSON body";
        Problem::invalid(name, format!("encoded as UTF-8. {hint}"))
    })?;
    if matches!(display_name(value, MAX_CHARS), Err(NameError::Empty)) { Ok(None) } else { text(name, value).map(Some) }
}

fn text(name: &str, value: &str) -> ApiResult<String> {
    display_name(value, MAX_CHARS).map_err(|error| match error {
        NameError::Empty | NameError::TooLong => Problem::invalid(name, format!("1 to {MAX_CHARS} characters long")),
        NameError::Control => Problem::invalid(name, "free of control characters and bidirectional overrides"),
    })
}

fn requirement(name: &str, value: Option<&str>) -> ApiResult<Requirement> {
    match value {
        None | Some("preferred") => Ok(Requirement::Preferred),
        Some("required") => Ok(Requirement::Required),
        Some("discouraged") => Ok(Requirement::Discouraged),
        Some(_) => Err(Problem::invalid(name, "required, preferred or discouraged")),
    }
}

fn body_selection(resident_key: Option<&str>, user_verification: Option<&str>) -> ApiResult<AuthenticatorSelection> {
    Ok(AuthenticatorSelection {
        resident_key: requirement("residentKey", resident_key)?,
        user_verification: requirement("userVerification", user_verification)?,
    })
}

/// Validates the relying party that a JSON body names. The RP ID is also used as the relying party's display name.
fn body_relying_party(RpId(id): &RpId, RpOrigin(origin): &RpOrigin) -> ApiResult<RelyingParty> {
    let id = text("rpId", id)?;
    let origin = text("rpOrigin", origin)?;
    relying_party(&id, ("rpId", &id), ("rpOrigin", &origin))
}

/// Validates a relying party. `id` and `origin` are `(parameter name, value)`, so that errors can name the parameter.
fn relying_party(name: &str, id: (&str, &str), origin: (&str, &str)) -> ApiResult<RelyingParty> {
    RelyingParty::new(name, id.1, origin.1).map_err(|error| match error {
        RelyingPartyError::Id => Problem::invalid(id.0, "a domain without scheme or port"),
        RelyingPartyError::AndroidOrigin => Problem::invalid(
            origin.0,
            "android:apk-key-hash: followed by the SHA-256 hash of the app's signing certificate, as 43 characters of \
             base64url without padding",
        ),
        RelyingPartyError::Origin => Problem::invalid(
            origin.0,
            "an origin without a path, such as https://shop.example or http://localhost:4000. Browsers allow no IP address",
        ),
    })
}

/// The relying party ID (RP ID): the domain for which the passkey is valid, without scheme or port (WebAuthn Level 3
/// §5.4.2).
#[derive(Deserialize, ToSchema)]
#[schema(example = "shop.example")]
struct RpId(String);

/// The origin of the page that calls WebAuthn: `https://host[:port]`. It must equal the origin that the browser signs,
/// so take it from a fixed list, and never from the incoming request. It may be a related origin outside the domain of
/// the RP ID, and `localhost` and its subdomains may use `http`. Browsers allow no passkeys on an IP address, and
/// Postern refuses a response that was made in a cross-origin frame.
///
/// For an iOS app, send the RP ID with the scheme `https`. For an Android app, send `android:apk-key-hash:` followed by
/// the SHA-256 hash of its signing certificate, in unpadded base64url. For a browser extension, send
/// `chrome-extension://ID` or `moz-extension://ID`.
#[derive(Deserialize, ToSchema)]
#[schema(example = "https://login.shop.example")]
struct RpOrigin(String);

/// The user's UUID, as returned by WebAuthn or U2F registration.
#[derive(Deserialize, ToSchema)]
#[schema(format = "uuid", example = "0f8b6c1e-5d0a-4b7e-9f3c-2a6d8e4b1c70")]
struct UserUuid(String);

/// A request to begin a passkey registration. Each name must have 1 to 255 characters, without control characters or
/// bidirectional overrides.
#[derive(Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct ClientRegistrationParams {
    rp_id: RpId,
    rp_origin: RpOrigin,
    /// The name of the relying party. Defaults to `rpId`.
    #[schema(
        pattern = r"^\s*[^\s\x00-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069]([^\x00-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069]{0,253}[^\s\x00-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069])?\s*$",
        example = "Shop"
    )]
    #[serde(alias = "rp_display_name")]
    rp_display_name: Option<String>,
    /// The user name, which authenticators show.
    #[schema(
        pattern = r"^\s*[^\s\x00-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069]([^\x00-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069]{0,253}[^\s\x00-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069])?\s*$",
        example = "jose@shop.example"
    )]
    username: String,
    /// The display name of the user. Defaults to `username` if missing or empty.
    #[schema(
        pattern = r"^[ \t\n\f\r]*$|^\s*[^\s\x00-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069]([^\x00-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069]{0,253}[^\s\x00-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069])?\s*$",
        example = "José"
    )]
    #[serde(alias = "user_display_name")]
    user_display_name: Option<String>,
    /// The user's UUID. If no user has this UUID yet, Postern creates that user. If you leave the field out, Postern
    /// creates a user with a random UUID.
    #[schema(format = "uuid", example = "0f8b6c1e-5d0a-4b7e-9f3c-2a6d8e4b1c70")]
    #[serde(alias = "user_uuid", alias = "userUUID")]
    user_uuid: Option<String>,
    /// Whether to create a discoverable credential, with which the user can sign in without entering a user name:
    /// `required`, `preferred` (default) or `discouraged`.
    #[schema(pattern = "^(required|preferred|discouraged)$", example = "preferred")]
    #[serde(alias = "resident_key")]
    resident_key: Option<String>,
    /// Whether the passkey asks for a PIN or biometrics: `required`, `preferred` (default) or `discouraged`.
    #[schema(pattern = "^(required|preferred|discouraged)$", example = "preferred")]
    #[serde(alias = "user_verification")]
    user_verification: Option<String>,
}

/// A request to begin a passkey sign-in.
#[derive(Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct ClientLoginParams {
    rp_id: RpId,
    rp_origin: RpOrigin,
    /// The user's UUID. Required unless `discoverable` is true.
    #[schema(format = "uuid", example = "0f8b6c1e-5d0a-4b7e-9f3c-2a6d8e4b1c70")]
    #[serde(alias = "user_uuid", alias = "userUUID")]
    user_uuid: Option<String>,
    /// Set this to `true`, and leave out `userUuid`, to let the user sign in without a user name. The passkey then
    /// identifies the user. The passkey must check a PIN or biometrics now, and must also have checked them when it was
    /// registered.
    #[schema(example = false)]
    discoverable: Option<bool>,
    /// Ignored, because requests for a challenge are no longer rate limited. The field is still accepted so that older
    /// clients keep working.
    #[schema(example = "192.0.2.7")]
    #[expect(dead_code, reason = "schema only")]
    client_ip: Option<String>,
    /// Whether the passkey asks for a PIN or biometrics: `required`, `preferred` (default) or `discouraged`. Repeat
    /// `required` when you finish the sign-in, so that the answer to an earlier challenge is held to it too.
    #[schema(pattern = "^(required|preferred|discouraged)$", example = "preferred")]
    #[serde(alias = "user_verification")]
    user_verification: Option<String>,
    // A service may send the same fields in every call.
    #[serde(rename = "rpDisplayName", alias = "rp_display_name")]
    #[schema(ignore)]
    _rp_display_name: Option<String>,
    #[serde(rename = "username")]
    #[schema(ignore)]
    _username: Option<String>,
    #[serde(rename = "userDisplayName", alias = "user_display_name")]
    #[schema(ignore)]
    _user_display_name: Option<String>,
    #[serde(rename = "residentKey", alias = "resident_key")]
    #[schema(ignore)]
    _resident_key: Option<String>,
}

/// A request to finish a passkey registration. Contains the result of `navigator.credentials.create()`.
#[derive(Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct ClientRegistrationResponse {
    rp_id: RpId,
    rp_origin: RpOrigin,
    user_uuid: UserUuid,
    /// Pass `required` to reject a passkey that is not discoverable. This field can only tighten what you passed when
    /// you began the registration.
    #[schema(pattern = "^(required|preferred|discouraged)$", example = "preferred")]
    #[serde(alias = "resident_key")]
    resident_key: Option<String>,
    /// Pass `required` to reject a passkey that has not checked a PIN or biometrics. This field can only tighten what
    /// you passed when you began the registration.
    #[schema(pattern = "^(required|preferred|discouraged)$", example = "preferred")]
    #[serde(alias = "user_verification")]
    user_verification: Option<String>,
    #[schema(value_type = RegistrationResponseJSON)]
    credential: RegistrationResponse,
    // A service may send the same fields in every call.
    #[serde(rename = "rpDisplayName", alias = "rp_display_name")]
    #[schema(ignore, value_type = Object)]
    _rp_display_name: Option<IgnoredAny>,
    #[serde(rename = "username")]
    #[schema(ignore, value_type = Object)]
    _username: Option<IgnoredAny>,
    #[serde(rename = "userDisplayName", alias = "user_display_name")]
    #[schema(ignore, value_type = Object)]
    _user_display_name: Option<IgnoredAny>,
}

/// A request to finish a passkey sign-in. Contains the result of `navigator.credentials.get()`.
#[derive(Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct ClientLoginResponse {
    rp_id: RpId,
    rp_origin: RpOrigin,
    /// The user's UUID. Required unless `discoverable` is true.
    #[schema(format = "uuid", example = "0f8b6c1e-5d0a-4b7e-9f3c-2a6d8e4b1c70")]
    #[serde(alias = "user_uuid", alias = "userUUID")]
    user_uuid: Option<String>,
    /// Set this to `true`, and leave out `userUuid`, to let the user sign in without a user name. The passkey then
    /// identifies the user. The passkey must check a PIN or biometrics now, and must also have checked them when it was
    /// registered.
    #[schema(example = false)]
    discoverable: Option<bool>,
    /// The challenge that the passkey must have signed. When you begin the sign-in, save `publicKey.challenge` in your
    /// server-side session, and send that copy here. Never take the challenge from the browser's request.
    ///
    /// This field is required if `discoverable` is true. Otherwise you can leave it out, and Postern accepts any unused
    /// challenge that it has issued for this user in the last 5 minutes.
    #[schema(value_type = Option<String>, example = "n4bQgYhMfWWaL-qgxVrQFaO_TxsrC4Is0V1sFbDwCgg")]
    challenge: Option<Bytes>,
    /// Pass `required` to reject the sign-in unless the passkey has checked a PIN or biometrics. This field can only
    /// tighten the check: if you passed `required` when you began the sign-in, `preferred` (default) and `discouraged`
    /// do not relax it.
    #[schema(pattern = "^(required|preferred|discouraged)$", example = "preferred")]
    #[serde(alias = "user_verification")]
    user_verification: Option<String>,
    #[schema(value_type = AuthenticationResponseJSON)]
    credential: AuthenticationResponse,
    // A service may send the same fields in every call.
    #[serde(rename = "rpDisplayName", alias = "rp_display_name")]
    #[schema(ignore, value_type = Object)]
    _rp_display_name: Option<IgnoredAny>,
    #[serde(rename = "username")]
    #[schema(ignore, value_type = Object)]
    _username: Option<IgnoredAny>,
    #[serde(rename = "userDisplayName", alias = "user_display_name")]
    #[schema(ignore, value_type = Object)]
    _user_display_name: Option<IgnoredAny>,
    #[serde(rename = "residentKey", alias = "resident_key")]
    #[schema(ignore, value_type = Object)]
    _resident_key: Option<IgnoredAny>,
    #[serde(rename = "clientIp")]
    #[schema(ignore, value_type = Object)]
    _client_ip: Option<IgnoredAny>,
}

/// WebAuthn parameters sent as headers instead of in the JSON body. A request with any of these headers must have all
/// of them, except `x-mfa-RPIcon` and `x-mfa-UserIcon`.
#[derive(IntoParams)]
#[into_params(parameter_in = Header)]
#[expect(dead_code, reason = "schema only")]
pub struct CeremonyHeaders {
    /// The name of the relying party: 1 to 255 characters, none of them a control character or a bidirectional
    /// override.
    #[param(
        rename = "x-mfa-RPDisplayName",
        required = false,
        pattern = r"^[^\s\x00-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069]([^\x00-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069]{0,253}[^\s\x00-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069])?$",
        example = "Shop"
    )]
    rp_display_name: String,
    /// The relying party ID (RP ID): the domain for which the passkey is valid, without scheme or port (WebAuthn Level
    /// 3 §5.4.2).
    #[param(rename = "x-mfa-RPID", required = false, example = "shop.example")]
    rp_id: String,
    /// The origin of the page that calls WebAuthn: `https://host[:port]`. `localhost` and its subdomains may use
    /// `http`. A browser extension's origin is accepted too. For an Android app, send `android:apk-key-hash:` followed
    /// by the hash of its certificate.
    #[param(rename = "x-mfa-RPOrigin", required = false, example = "https://login.shop.example")]
    rp_origin: String,
    /// The user name: 1 to 255 characters, without control characters or bidirectional overrides.
    #[param(
        rename = "x-mfa-Username",
        required = false,
        pattern = r"^[^\s\x00-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069]([^\x00-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069]{0,253}[^\s\x00-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069])?$",
        example = "ada@shop.example"
    )]
    username: String,
    /// The display name of the user: 1 to 255 characters, without control characters or bidirectional overrides.
    #[param(
        rename = "x-mfa-UserDisplayName",
        required = false,
        pattern = r"^[^\s\x00-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069]([^\x00-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069]{0,253}[^\s\x00-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069])?$",
        example = "Ada"
    )]
    user_display_name: String,
    /// Ignored. Accepted for compatibility with older clients.
    #[param(rename = "x-mfa-RPIcon", required = false)]
    rp_icon: String,
    /// Ignored. Accepted for compatibility with older clients.
    #[param(rename = "x-mfa-UserIcon", required = false)]
    user_icon: String,
}

#[derive(IntoParams)]
#[into_params(parameter_in = Header)]
#[expect(dead_code, reason = "schema only")]
pub struct OptionalUserHeader {
    /// The user's UUID. If no user has this UUID yet, Postern creates that user. If you leave the header out, Postern
    /// creates a user with a random UUID.
    #[param(
        rename = "x-mfa-UserUUID",
        required = false,
        pattern = "^([0-9A-Fa-f]{8}(-[0-9A-Fa-f]{4}){3}-[0-9A-Fa-f]{12})?$",
        example = "0f8b6c1e-5d0a-4b7e-9f3c-2a6d8e4b1c70"
    )]
    user_uuid: String,
}

#[derive(IntoParams)]
#[into_params(parameter_in = Header)]
#[expect(dead_code, reason = "schema only")]
pub struct ResidentKeyHeader {
    /// Whether to create a discoverable credential (`residentKey`, WebAuthn Level 3 §5.4.6). Defaults to `preferred`.
    #[param(
        rename = "x-mfa-ResidentKey",
        required = false,
        pattern = "^(required|preferred|discouraged)?$",
        example = "preferred"
    )]
    resident_key: String,
}

#[derive(IntoParams)]
#[into_params(parameter_in = Header)]
#[expect(dead_code, reason = "schema only")]
pub struct UserVerificationHeader {
    /// Whether the passkey asks for its PIN or for biometrics: `userVerification` of WebAuthn Level 3 §5.8.6. The
    /// default is `preferred`. Send the same value in the `POST` and in the `PUT`.
    #[param(
        rename = "x-mfa-UserVerification",
        required = false,
        pattern = "^(required|preferred|discouraged)?$",
        example = "preferred"
    )]
    user_verification: String,
}

/// The `x-mfa-UserUUID` header.
///
/// The schema uses a regex instead of `format: uuid`, because generated Python clients cannot send a header that has
/// that format.
#[derive(IntoParams)]
#[into_params(parameter_in = Header)]
#[expect(dead_code, reason = "schema only")]
pub struct UserHeader {
    /// The user's UUID, as returned by WebAuthn or U2F registration.
    #[param(rename = "x-mfa-UserUUID", pattern = r"^[!-~]{1,255}$", example = "0f8b6c1e-5d0a-4b7e-9f3c-2a6d8e4b1c70")]
    user_uuid: String,
}

#[derive(IntoParams)]
#[into_params(parameter_in = Header)]
#[expect(dead_code, reason = "schema only")]
pub struct CeremonyUserHeader {
    /// The user's UUID, as returned by WebAuthn or U2F registration.
    #[param(
        rename = "x-mfa-UserUUID",
        required = false,
        pattern = r"^[!-~]{1,255}$",
        example = "0f8b6c1e-5d0a-4b7e-9f3c-2a6d8e4b1c70"
    )]
    user_uuid: String,
}
