//! The HTTP API at `/api/v1/quorum`, for TOTP secrets that are split among custodians. Request bodies are JSON or
//! URL-encoded forms.
//!
//! Callers normally need no account: they prove their rights with a share, or with the private key of a quorum session.
//! The setting `features.quorum` can additionally require an account for creating shares, a session or a drill.

mod body;
mod drills;
mod problems;
mod sessions;
mod shares;

use postern_web::api::prelude::*;
use utoipa::openapi::{OpenApi, RefOr, Schema};

pub use self::drills::{QuorumDrill, QuorumDrillCustodian};
pub use self::sessions::{QuorumCode, QuorumProgress, QuorumSession};
use super::error::QuorumRefusal;
use super::service::Quorum;

const TAG: Tag = Tag {
    name: "Quorum",
    description: "Split a TOTP secret into shares and give each share to a different person, called a custodian. A \
        code can then be created only if enough custodians, such as 3 of 5, submit their shares to a quorum session. \
        Postern does not store the secret. Request bodies can be JSON or form-encoded. You need no cookie, because \
        requests are authorised by a share or by the private key of a quorum session.",
    group: TagGroup::Tools,
    position: 110,
};

pub(super) fn routes(max_shares: u8) -> ApiRouter<Quorum> {
    let routes = shares::routes().merge(drills::routes()).merge(sessions::routes());
    let routes = ApiRouter::tagged(TAG, routes).problems(problems::ALL);
    routes.with_prefix("/api/v1/quorum").map_description(move |document| limit_shares(document, max_shares))
}

/// Writes the configured `quorum.max_shares` into the OpenAPI schemas, as the maximum number of shares and recipients.
fn limit_shares(mut document: OpenApi, max_shares: u8) -> OpenApi {
    let Some(components) = &mut document.components else { return document };
    for name in ["DealShares", "AskTogether"] {
        let Some(RefOr::T(Schema::Object(body))) = components.schemas.get_mut(name) else { continue };
        for member in ["shares", "threshold"] {
            if let Some(RefOr::T(Schema::Object(number))) = body.properties.get_mut(member) {
                number.maximum = Some(f64::from(max_shares).into());
            }
        }
        if let Some(RefOr::T(Schema::Array(recipients))) = body.properties.get_mut("recipients") {
            recipients.max_items = Some(max_shares.into());
        }
    }
    document
}

impl ToProblem for QuorumRefusal {
    fn to_problem(&self) -> Problem {
        let kind = match self {
            Self::InvalidSecret(_) => problems::NOT_A_SECRET,
            Self::InvalidRecipient(_)
            | Self::UnsupportedAgeKey(_)
            | Self::DuplicateRecipient(_)
            | Self::MissingRecipient
            | Self::PgpKey
            | Self::RecipientCount => problems::NOT_A_RECIPIENT,
            Self::InvalidNumbers
            | Self::TooManyShares { .. }
            | Self::InvalidDuration
            | Self::InvalidPurpose
            | Self::InvalidReason
            | Self::InvalidPrefix
            | Self::InvalidCustodian(_)
            | Self::InvalidNote => problem_kind::BAD_SETTING,
            Self::InvalidShare(_) | Self::NotEncrypted => problems::NOT_A_SHARE,
            Self::ParameterMismatch { .. } => problems::SHARE_PARAMETER_MISMATCH,
            Self::NoSession => problems::NO_QUORUM_SESSION,
            Self::SessionEnded => problems::QUORUM_SESSION_ENDED,
            Self::OtherGroup => problems::OTHER_GROUP,
            Self::Retired => problems::SHARES_REPLACED,
            Self::ReplacesShares | Self::TooLate => problem_kind::NOT_POSSIBLE,
            Self::SignedOut => problems::REQUESTER_SIGNED_OUT,
            Self::StorageFull => problems::QUORUM_FULL,
            Self::DuplicateShare(_) => problems::DUPLICATE_SHARE,
            Self::TooManyWaiting | Self::TooManyWaitingFromNetwork => problems::TOO_MANY_ENCRYPTED_SHARES,
            Self::NoDrill => problems::NO_DRILL,
            Self::WrongPrivateKey | Self::WrongSignature | Self::UnknownShare => problem_kind::WRONG,
            Self::Incomplete { .. } => problems::INCOMPLETE,
            Self::Forged | Self::ForgedShare(_) => problems::FORGED,
            Self::TooManyRequests { until } => {
                return Problem::from_error(problem_kind::TOO_MANY_REQUESTS, self).retry_at(*until);
            }
            Self::TooManyWrongKeys { until } => {
                return Problem::from_error(problem_kind::TOO_MANY_REFUSALS, self).retry_at(*until);
            }
        };
        Problem::from_error(kind, self)
    }
}
