//! Problem documents for the refusals of clients.
#![warn(clippy::wildcard_enum_match_arm)]

use postern_core::model::{KeyFlaw, Refusal};

use crate::api::prelude::*;
use crate::api::refused_answer;
use crate::clients::{ClientRefusal, UseCaseError};

impl ToProblem for ClientRefusal {
    fn to_problem(&self) -> Problem {
        match self {
            Self::Shared(refusal) => refusal.to_problem(),
            Self::NoClient => Problem::about(problem_kind::NO_CLIENT, self),
            Self::NoApiKey => Problem::about(problem_kind::NO_API_KEY, self),
            Self::AlreadyActivated | Self::SecretReplaced => Problem::about(problem_kind::ALREADY_ACTIVATED, self),
            Self::NotTheGateway => Problem::about(problem_kind::GATEWAY, self),
            Self::TooManyApiKeys => Problem::about(problem_kind::TOO_MANY_API_KEYS, self),
            Self::RotatedElsewhere | Self::RotationUnfinished => Problem::about(problem_kind::ROTATED_ELSEWHERE, self),
            Self::AddressHasAccount | Self::AddressNotProved => Problem::about(problem_kind::NOT_THE_OWNER, self),
            Self::TooManyRefusals { until } => Problem::about(problem_kind::TOO_MANY_REFUSALS, self).retry_at(*until),
        }
    }
}

/// Returns the problem for a refused response of a raw U2F key. Older clients expect status 400 for all of them.
pub fn of_u2f(error: &UseCaseError) -> Problem {
    if let UseCaseError::Refused(ClientRefusal::Shared(refusal)) = error {
        if let Refusal::BadRegistration(flaw) | Refusal::BadAssertion(flaw) = refusal
            && *flaw != KeyFlaw::Malformed
        {
            return Problem::new(problem_kind::U2F_REFUSED, refused_answer(*flaw));
        }
        if let Refusal::Cloned { .. } = refusal {
            let detail = "The signature counter of the key did not increase. The key may have been copied.";
            return Problem::new(problem_kind::U2F_CLONED, detail);
        }
    }
    error.to_problem()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn refusal_has_the_code_of_its_problem_type() {
        let until = postern_core::model::Timestamp::from_secs(20);
        for refusal in [
            ClientRefusal::NoClient,
            ClientRefusal::NoApiKey,
            ClientRefusal::AlreadyActivated,
            ClientRefusal::SecretReplaced,
            ClientRefusal::NotTheGateway,
            ClientRefusal::TooManyApiKeys,
            ClientRefusal::RotatedElsewhere,
            ClientRefusal::RotationUnfinished,
            ClientRefusal::AddressHasAccount,
            ClientRefusal::AddressNotProved,
            ClientRefusal::TooManyRefusals { until },
            Refusal::NotEnrolled.into(),
        ] {
            assert_eq!(refusal.to_problem().code(), refusal.code());
        }
    }
}
