//! The `x-mfa-` headers of the WebAuthn routes.

use axum::extract::FromRequestParts;
use http::HeaderMap;
use http::request::Parts;
use postern_core::factor::security_key::{RelyingParty, RelyingPartyError};
use postern_core::model::typed_text::{NameError, display_name};
use postern_core::model::{Refusal, SubjectId};

use crate::api::prelude::*;
use crate::clients::Clients;
use crate::clients::{RelyingUser, Wish};

/// The maximum length of a header value, in characters.
const LENGTH: usize = 255;

const USER: &str = "x-mfa-UserUUID";

/// The relying party and the user of a ceremony. The user may be new.
pub struct RelyingPartyHeaders {
    pub user: RelyingUser,
    pub id: Option<SubjectId>,
}

impl FromRequestParts<Clients> for RelyingPartyHeaders {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, _: &Clients) -> Result<Self, Problem> {
        let read = || {
            let id = user(&parts.headers)?.map(|id| id.parse().map_err(|_| bad(USER))).transpose()?;
            Ok(Self { user: read(&parts.headers)?, id })
        };
        read().map_err(|refusal: Refusal| refusal.to_problem())
    }
}

/// The relying party and the existing user of a ceremony.
pub struct ExistingUserHeaders {
    pub user: RelyingUser,
    pub id: SubjectId,
}

impl FromRequestParts<Clients> for ExistingUserHeaders {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, _: &Clients) -> Result<Self, Problem> {
        let read = || {
            let user = read(&parts.headers)?;
            let id = self::user(&parts.headers)?.ok_or_else(|| bad(USER))?;
            Ok(Self { user, id: id.parse().map_err(|_| Refusal::NotEnrolled)? })
        };
        read().map_err(|refusal: Refusal| refusal.to_problem())
    }
}

/// The user, for routes that need no relying party. `None` if the header is not a valid id.
pub struct User(pub Option<SubjectId>);

impl FromRequestParts<Clients> for User {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, _: &Clients) -> Result<Self, Problem> {
        let named = user(&parts.headers).and_then(|id| id.ok_or_else(|| bad(USER)));
        // Checks the header as it was sent, because `user` also trims Unicode white space.
        let sent = parts.headers.get(USER).map(|sent| sent.as_bytes().trim_ascii()).unwrap_or_default();
        let is_printable = sent.iter().all(u8::is_ascii_graphic);
        let named = named.and_then(|id| if is_printable { Ok(id) } else { Err(bad(USER)) });
        named.map(|id| Self(id.parse().ok())).map_err(|refusal| refusal.to_problem())
    }
}

fn read(headers: &HeaderMap) -> Result<RelyingUser, Refusal> {
    let needed = |name: &str| given(headers, name)?.ok_or_else(|| bad(name));
    let name = needed("x-mfa-RPDisplayName")?;
    let rp = RelyingParty::new(&name, &needed("x-mfa-RPID")?, &needed("x-mfa-RPOrigin")?);
    Ok(RelyingUser {
        rp: rp.map_err(|why| match why {
            RelyingPartyError::Id => bad("x-mfa-RPID"),
            RelyingPartyError::Origin => bad("x-mfa-RPOrigin"),
        })?,
        name: needed("x-mfa-Username")?,
        display_name: needed("x-mfa-UserDisplayName")?,
        resident_key: wish(headers, "x-mfa-ResidentKey")?,
        user_verification: wish(headers, "x-mfa-UserVerification")?,
    })
}

fn wish(headers: &HeaderMap, name: &str) -> Result<Wish, Refusal> {
    match given(headers, name)?.as_deref() {
        None | Some("preferred") => Ok(Wish::Preferred),
        Some("discouraged") => Ok(Wish::Discouraged),
        Some(_) => Err(bad(name)),
    }
}

fn user(headers: &HeaderMap) -> Result<Option<String>, Refusal> {
    given(headers, USER)
}

/// Returns the text of a header, or `None` if it is missing or empty. Fails with the name of the header if it is
/// repeated, too long, not UTF-8 or has control characters.
fn given(headers: &HeaderMap, name: &str) -> Result<Option<String>, Refusal> {
    let mut values = headers.get_all(name).iter();
    let Some(value) = values.next() else { return Ok(None) };
    if values.next().is_some() {
        return Err(bad(name));
    }
    let text = std::str::from_utf8(value.as_bytes()).map_err(|_| bad(name))?;
    match display_name(text, LENGTH) {
        Ok(text) => Ok(Some(text)),
        Err(NameError::Empty) => Ok(None),
        Err(NameError::TooLong | NameError::Control) => Err(bad(name)),
    }
}

fn bad(name: impl Into<String>) -> Refusal {
    Refusal::BadSetting(name.into())
}

/// OpenAPI parameters for the relying party and its user. Headers are UTF-8 and are not repeated.
#[derive(IntoParams)]
#[into_params(parameter_in = Header)]
#[expect(dead_code, reason = "described here; headers are read one by one")]
pub struct Relying {
    /// The name of the relying party: 1 to 255 characters, none of them a control character or a change of direction.
    #[param(
        rename = "x-mfa-RPDisplayName",
        pattern = r"^[^\s\x00-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069]([^\x00-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069]{0,253}[^\s\x00-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069])?$",
        example = "Shop"
    )]
    rp_display_name: String,
    /// A domain in lower case, without scheme and port (WebAuthn Level 3, 5.4.2).
    #[param(
        rename = "x-mfa-RPID",
        pattern = r"^([a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?\.){0,3}[a-z]([a-z0-9-]{0,61}[a-z0-9])?$",
        example = "shop.example"
    )]
    rp_id: String,
    /// The origin of the page that calls the browser's API: `https://host[:port]`, or
    /// `http://localhost[:port]`. Its host is the relying party's id, or below it. Android apps have
    /// `android:apk-key-hash:` and the hash of their certificate.
    #[param(
        rename = "x-mfa-RPOrigin",
        pattern = r"^((https://[a-z0-9.-]{1,200}|http://localhost)(:[0-9]{1,5})?|android:apk-key-hash:[A-Za-z0-9_-]{42}[AEIMQUYcgkosw048])$",
        example = "https://login.shop.example"
    )]
    rp_origin: String,
    /// The user name: 1 to 255 characters, none of them a control character or a change of direction.
    #[param(
        rename = "x-mfa-Username",
        pattern = r"^[^\s\x00-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069]([^\x00-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069]{0,253}[^\s\x00-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069])?$",
        example = "ada@shop.example"
    )]
    username: String,
    /// The display name of the user: 1 to 255 characters, none of them a control character or a change of direction.
    #[param(
        rename = "x-mfa-UserDisplayName",
        pattern = r"^[^\s\x00-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069]([^\x00-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069]{0,253}[^\s\x00-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069])?$",
        example = "Ada"
    )]
    user_display_name: String,
    /// For older clients. It is ignored.
    #[param(rename = "x-mfa-RPIcon", required = false)]
    rp_icon: String,
    /// For older clients. It is ignored.
    #[param(rename = "x-mfa-UserIcon", required = false)]
    user_icon: String,
}

/// The user, who may be new.
#[derive(IntoParams)]
#[into_params(parameter_in = Header)]
#[expect(dead_code, reason = "described here; headers are read one by one")]
pub struct UserIfKnown {
    /// The user, who is added if there is none with this uuid. Without it a new user gets a uuid.
    #[param(
        rename = "x-mfa-UserUUID",
        required = false,
        pattern = "^([0-9A-Fa-f]{8}(-[0-9A-Fa-f]{4}){3}-[0-9A-Fa-f]{12})?$",
        example = "0f8b6c1e-5d0a-4b7e-9f3c-2a6d8e4b1c70"
    )]
    user_uuid: String,
}

/// The kind of key that is requested.
#[derive(IntoParams)]
#[into_params(parameter_in = Header)]
#[expect(dead_code, reason = "described here; headers are read one by one")]
pub struct WantedKey {
    /// Whether the key is to be discoverable: `residentKey` of WebAuthn Level 3, 5.4.6. The default is `preferred`.
    #[param(
        rename = "x-mfa-ResidentKey",
        required = false,
        pattern = "^(preferred|discouraged)?$",
        example = "preferred"
    )]
    resident_key: String,
}

/// How the user is verified by the key.
#[derive(IntoParams)]
#[into_params(parameter_in = Header)]
#[expect(dead_code, reason = "described here; headers are read one by one")]
pub struct WantedVerification {
    /// Whether the key asks for its PIN or for biometrics: `userVerification` of WebAuthn Level 3, 5.8.6. The default is
    /// `preferred`.
    #[param(
        rename = "x-mfa-UserVerification",
        required = false,
        pattern = "^(preferred|discouraged)?$",
        example = "preferred"
    )]
    user_verification: String,
}

/// The user, who may not exist.
#[derive(IntoParams)]
#[into_params(parameter_in = Header)]
#[expect(dead_code, reason = "described here; headers are read one by one")]
pub struct AnyUser {
    /// The uuid of the user from the registration, also of a U2F key.
    #[param(rename = "x-mfa-UserUUID", pattern = r"^[!-~]{1,255}$", example = "0f8b6c1e-5d0a-4b7e-9f3c-2a6d8e4b1c70")]
    user_uuid: String,
}

/// The user.
#[derive(IntoParams)]
#[into_params(parameter_in = Header)]
#[expect(dead_code, reason = "described here; headers are read one by one")]
pub struct NamedUser {
    /// The uuid of the user from the registration, also of a U2F key.
    #[param(rename = "x-mfa-UserUUID", format = "uuid", example = "0f8b6c1e-5d0a-4b7e-9f3c-2a6d8e4b1c70")]
    user_uuid: String,
}
