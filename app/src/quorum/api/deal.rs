//! Splits a secret into shares for custodians.

use postern_core::model::typed_text::display_name;
use postern_core::model::{Network, Secret};

use super::body::{Fields, JsonOrForm};
use crate::api::prelude::*;
use crate::quorum::Quorum;
use crate::quorum::{self, Deal, QuorumRefusal};

pub fn routes() -> OpenApiRouter<Quorum> {
    OpenApiRouter::new().routes(routes!(deal))
}

/// A secret, and into how many shares it is to be split. `totp_secret_key` and `encryption_keys`, the names of farMFA, are
/// also accepted for `secret_key` and `recipients`.
#[derive(Deserialize, ToSchema)]
struct DealShares {
    /// A TOTP secret: its key of 10 to 128 bytes in base32 (RFC 4648, 6), in groups or not, or an `otpauth://totp/`
    /// link. A bare key stands for SHA1, 6 digits and 30 seconds.
    #[schema(value_type = String, format = "totp-secret", example = "JBSWY3DPEHPK3PXPJBSWY3DPEHPK3PXP")]
    #[serde(alias = "totp_secret_key")]
    secret_key: Secret<String>,
    /// How many shares to make: 2 to the limit of this portal, which is 32 unless its operator sets another one.
    #[serde(deserialize_with = "needed")]
    #[schema(minimum = 2, maximum = 255, example = 5)]
    shares: u64,
    /// How many shares are needed for a code: 2 to `shares`.
    #[serde(deserialize_with = "needed")]
    #[schema(minimum = 2, maximum = 255, example = 3)]
    threshold: u64,
    /// A public key for each share, in the order of the shares, or none. A form repeats the member.
    #[schema(value_type = Option<Vec<AgeRecipient>>, max_items = 255)]
    #[serde(default, alias = "encryption_keys")]
    recipients: Option<Vec<String>>,
    /// A note for the reader of the request: 1 to 200 characters, none of them a control character or a change of
    /// direction. It is not stored.
    #[schema(
        pattern = r"^[^\x00-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069]{1,200}$",
        example = "Root of the cloud account"
    )]
    note: Option<String>,
}

impl Fields for DealShares {
    const LISTS: &'static [&'static str] = &["recipients", "encryption_keys"];
    const NUMBERS: &'static [&'static str] = &["shares", "threshold"];
}

/// A public key of age (`age1…`) or SSH (`ssh-ed25519 …` or `ssh-rsa …`).
#[derive(ToSchema)]
#[schema(value_type = String, format = "age-recipient", example = "age19ydt3tz3yc6ayaley5z983ttczanhvmshjlc08yj8p5y3d8jwy9shcl87h")]
#[expect(dead_code, reason = "for the description of a list's items")]
struct AgeRecipient(String);

/// The shares. They cannot be requested again.
#[derive(Serialize, ToSchema)]
#[schema(as = DealtShares)]
struct Dealt {
    /// The prefix of all shares of this group: the first bytes of its id in base32.
    #[schema(pattern = "^[A-Z2-7]{8}$", example = "XMHPQ3YK")]
    prefix: String,
    /// The shares in the order of their numbers. Each is a line `PREFIX$INDEX$DATA`, or an armored age file for its
    /// recipient.
    shares: Vec<OneShare>,
    /// For each share the public key with which its custodian answers drills (`POST /drills`).
    #[schema(example = json!(["11qYAYKxCrfVS_7TyWQHOg7hcvPapiMlrwIaaPcHURo"]))]
    public_keys: Vec<String>,
}

/// A share for its custodian.
#[derive(Serialize, ToSchema)]
#[schema(as = QuorumShare, value_type = String, example = "XMHPQ3YK$1$AbsO-G8KpWdRTTSICU6ISagDBQH4uGMyQHoWI7NFSBaqtvJHI98e0qjYBBd9cZ0kc6009sEiv6fK6F09fB8iSLsTS30eeix5jgEtWBz5VDIHCRLC4Q5Rnmwb43Mc5QQ")]
struct OneShare(Secret<String>);

/// Split a secret into shares
///
/// Uses Shamir's secret sharing (over GF(256) with the polynomial 0x11d). Any `threshold` of the shares can create codes
/// together; fewer reveal nothing about the secret. Nothing is stored: the shares are only in this response. Each network
/// can send 60 requests within 10 minutes.
#[utoipa::path(
    post,
    path = "/shares",
    operation_id = "dealShares",
    tag = tag::QUORUM,
    security(()),
    request_body(
        content((DealShares = "application/json"), (DealShares = "application/x-www-form-urlencoded")),
        description = "The secret, and its custodians.",
    ),
    responses(
        (status = OK, description = "The shares.", body = Dealt),
        ErrorResponses<(ApiRoute, StateChange, JsonBody, QuorumDeal)>,
    ),
)]
async fn deal(
    State(quorum): State<Quorum>,
    Extension(network): Extension<Network>,
    JsonOrForm(asked): JsonOrForm<DealShares>,
) -> ApiResult<Json<Dealt>> {
    let DealShares { secret_key: secret, shares: size, threshold, recipients, note } = asked;
    if note.is_some_and(|note| display_name(&note, 200).is_err()) {
        return Err(QuorumRefusal::InvalidNote.into());
    }
    let recipients = recipients.unwrap_or_default();
    let quorum::Dealt { prefix, shares, public_keys, .. } =
        quorum.deal(network, Deal { secret, size, threshold, recipients }).await?;
    Ok(Json(Dealt { prefix, shares: shares.into_iter().map(OneShare).collect(), public_keys }))
}
