//! `/api/v1/quorum`: TOTP secrets that are split among several custodians. There is no browser session and no cookie: a
//! request is authorized by a share, or by the private key of a quorum session. Bodies are JSON or forms.

mod body;
mod deal;
mod drills;
mod sessions;

use crate::api::prelude::*;
use crate::quorum::Quorum;
use crate::quorum::QuorumRefusal;

pub fn routes() -> OpenApiRouter<Quorum> {
    OpenApiRouter::new().nest("/api/v1/quorum", deal::routes().merge(drills::routes()).merge(sessions::routes()))
}

impl ToProblem for QuorumRefusal {
    fn to_problem(&self) -> Problem {
        let kind = match self {
            Self::InvalidSecret(_) => problem_kind::NOT_A_SECRET,
            Self::InvalidRecipient(_)
            | Self::UnsupportedAgeKey(_)
            | Self::DuplicateRecipient(_)
            | Self::PgpKey
            | Self::RecipientCount => problem_kind::NOT_A_RECIPIENT,
            Self::InvalidNumbers
            | Self::TooManyShares { .. }
            | Self::InvalidDuration
            | Self::InvalidReason
            | Self::InvalidPrefix
            | Self::InvalidCustodian(_)
            | Self::InvalidNote => problem_kind::BAD_SETTING,
            Self::InvalidShare(_) | Self::NotEncrypted => problem_kind::NOT_A_SHARE,
            Self::OtherNumbers { .. } => problem_kind::OTHER_NUMBERS,
            Self::NoSession => problem_kind::NO_QUORUM_SESSION,
            Self::SessionEnded => problem_kind::QUORUM_OVER,
            Self::OtherGroup => problem_kind::OTHER_GROUP,
            Self::Retired => problem_kind::SHARES_REPLACED,
            Self::ReplacesShares => problem_kind::NOT_POSSIBLE,
            Self::DuplicateShare(_) => problem_kind::SHARE_TWICE,
            Self::TooManyWaiting | Self::TooManyWaitingOfNetwork => problem_kind::WAITING_FULL,
            Self::NoDrill => problem_kind::NO_DRILL,
            Self::WrongPrivateKey | Self::WrongSignature => problem_kind::WRONG,
            Self::Incomplete { .. } => problem_kind::INCOMPLETE,
            Self::Forged | Self::ForgedShare(_) => problem_kind::FORGED,
            Self::TooManyRequests { until } => {
                return Problem::about(problem_kind::TOO_MANY_REQUESTS, self).retry_at(*until);
            }
            Self::TooManyWrongKeys { until } => {
                return Problem::about(problem_kind::TOO_MANY_REFUSALS, self).retry_at(*until);
            }
        };
        Problem::about(kind, self)
    }
}
