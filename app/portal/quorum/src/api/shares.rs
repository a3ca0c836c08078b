//! The route that splits a secret into shares.

use postern_core::model::typed_text::display_name;
use postern_core::model::{Network, Secret};
use postern_web::api::prelude::*;

use super::body::JsonOrForm;
use super::problems::QuorumDeal;
use crate::deal::{Deal, ShareSet};
use crate::error::QuorumRefusal;
use crate::participant::Participant;
use crate::service::Quorum;

pub(super) fn routes() -> ApiRouter<Quorum> {
    routes!(deal)
}

/// A request to split a secret into shares. For compatibility with farMFA, you can also send `secret_key` as
/// `totp_secret_key`, and `recipients` as `encryption_keys`.
#[derive(Deserialize, ToSchema)]
#[schema(example = json!({
    "secret_key": "JBSWY3DPEHPK3PXPJBSWY3DPEHPK3PXP",
    "shares": 5,
    "threshold": 3,
    "purpose": "Domain registrar",
}))]
struct DealShares {
    /// The TOTP secret, either as an `otpauth://totp/` URI or as 10 to 128 bytes in base32 (RFC 4648 §6, spaces
    /// allowed). For a secret in base32, Postern assumes SHA1, 6 digits and a period of 30 seconds.
    #[schema(value_type = String, format = "totp-secret", example = "JBSWY3DPEHPK3PXPJBSWY3DPEHPK3PXP")]
    #[serde(alias = "totp_secret_key")]
    secret_key: Secret<String>,
    /// The number of shares to create, from 2 to the configured limit (32 by default).
    #[serde(deserialize_with = "required_integer")]
    #[schema(minimum = 2, maximum = 255, example = 5)]
    shares: u64,
    /// How many shares are needed to create a TOTP code: at least 2, and at most `shares`.
    #[serde(deserialize_with = "required_integer")]
    #[schema(minimum = 2, maximum = 255, example = 3)]
    threshold: u64,
    /// The custodians' public keys, if you want Postern to encrypt the shares. Give one key for each share, in the
    /// order of the shares. In a URL-encoded body, repeat the field for each key.
    #[schema(value_type = Option<Vec<AgeRecipient>>, max_items = 255)]
    #[serde(default, alias = "encryption_keys")]
    recipients: Option<Vec<String>>,
    /// What the TOTP secret is for: one line of up to 60 characters. This text is included in each share and in the
    /// audit log.
    #[schema(pattern = r"^[^\x00-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069]{0,60}$", example = "Domain registrar")]
    purpose: Option<String>,
    /// A free-text comment, which is not stored: 1 to 200 characters, without control characters or bidirectional
    /// overrides.
    #[schema(
        pattern = r"^[^\x00-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069]{1,200}$",
        example = "Root of the cloud account"
    )]
    note: Option<String>,
}

/// A public key to encrypt a share to: an `age` key (`age1…`) or an SSH key (`ssh-ed25519 …`, `ssh-rsa …`). Each share
/// needs a different key. If an `age` key is kept in hardware (`age1tag1…`), its custodian needs an `age` plugin that
/// supports the stanza type `p256tagv2`.
#[derive(ToSchema)]
#[schema(value_type = String, format = "age-recipient", example = "age19ydt3tz3yc6ayaley5z983ttczanhvmshjlc08yj8p5y3d8jwy9shcl87h")]
#[expect(dead_code, reason = "schema only")]
struct AgeRecipient(String);

/// The shares that a TOTP secret was split into. The server does not store them, so they cannot be requested again.
#[derive(Serialize, ToSchema)]
struct DealtShares {
    /// The prefix of the shares: the 8 characters with which each of them starts. It shows which shares belong
    /// together.
    #[schema(pattern = "^[A-Z2-7]{8}$", example = "XMHPQ3YK")]
    prefix: String,
    /// The shares, in order. Each share has the form `PREFIX$INDEX$DATA`. If you gave `recipients`, each share is
    /// instead encrypted for its custodian, in the text format that `age --armor` writes.
    shares: Vec<QuorumShare>,
    /// One public key for each share, derived from that share. Pass these keys to `POST /drills` if you want to check
    /// later that the custodians still have their shares.
    #[schema(example = json!(["11qYAYKxCrfVS_7TyWQHOg7hcvPapiMlrwIaaPcHURo"]))]
    public_keys: Vec<String>,
}

/// One custodian's share of the secret.
#[derive(Serialize, ToSchema)]
#[schema(value_type = String, example = "XMHPQ3YK$1$AbsO-G8KpWdRTTSICU6ISagDBQH4uGMyQHoWI7NFSBaqtvJHI98e0qjYBBd9cZ0kc6009sEiv6fK6F09fB8iSLsTS30eeix5jgEtWBz5VDIHCRLC4Q5Rnmwb43Mc5QQ")]
struct QuorumShare(Secret<String>);

/// Split a secret into shares
///
/// Splits a TOTP secret with Shamir's secret sharing, over GF(256) with the polynomial 0x11d. With `shares` set to 5
/// and `threshold` set to 3, for example, any three of the five custodians can create codes together, while two of them
/// learn nothing about the secret.
///
/// Postern does not store the shares, so save them from this response. Each IP network can send 60 of these requests in
/// 10 minutes.
#[utoipa::path(
    post,
    path = "/shares",
    operation_id = "dealShares",
    request_body(
        content((DealShares = "application/json"), (DealShares = "application/x-www-form-urlencoded")),
        description = "The TOTP secret, and how to split it among the custodians.",
    ),
    responses(
        (status = OK, description = "The shares.", body = DealtShares),
        ErrorResponses<(ApiRoute, StateChange, JsonBody, QuorumDeal)>,
    ),
)]
async fn deal(
    State(quorum): State<Quorum>,
    Extension(network): Extension<Network>,
    creator: Creator,
    JsonOrForm(request): JsonOrForm<DealShares>,
) -> ApiResult<Json<DealtShares>> {
    let requester = Participant::identify(&creator, quorum.backend.settings.features.quorum).await?;
    let DealShares { secret_key: secret, shares: size, threshold, recipients, purpose, note } = request;
    if note.is_some_and(|note| display_name(&note, 200).is_err()) {
        return Err(QuorumRefusal::InvalidNote.into());
    }
    let recipients = recipients.unwrap_or_default();
    let purpose = purpose.unwrap_or_default();
    let ShareSet { prefix, shares, public_keys } =
        quorum.deal(network, requester.as_ref(), Deal { secret, size, threshold, recipients, purpose }).await?;
    Ok(Json(DealtShares { prefix, shares: shares.into_iter().map(QuorumShare).collect(), public_keys }))
}
