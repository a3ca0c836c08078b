//! Step-up: when a factor must be verified again before an account can be changed.

use std::time::Duration;

use crate::model::{FactorLevel, Proof, Timestamp};

/// How long a verified factor counts as fresh.
pub const MAX_PROOF_AGE: Duration = Duration::from_mins(10);

/// How long a verification must still count as fresh when somebody begins a step that cannot wait for a step-up, such as
/// creating a passkey.
pub const TIME_TO_FINISH: Duration = Duration::from_mins(2);

/// Returns the highest assurance level verified within `max_age`. A remembered proof is never fresh.
pub fn level_within(max_age: Duration, proofs: &[Proof], now: Timestamp) -> Option<FactorLevel> {
    proofs.iter().filter(|proof| !proof.is_remembered && now <= proof.at + max_age).map(|proof| proof.level).max()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::FactorId;

    fn proof(level: FactorLevel, at: i64) -> Proof {
        Proof::new(FactorId::from([1; 16]), level, Timestamp::from_secs(at))
    }

    #[test]
    fn verification_stays_fresh_for_exactly_ten_minutes() {
        let proofs = [proof(FactorLevel::Passkey, 1_000), proof(FactorLevel::Code, 1_100)];
        let levels = [1_600_000, 1_600_001, 1_700_001]
            .map(|now| level_within(MAX_PROOF_AGE, &proofs, Timestamp::from_millis(now)));
        assert_eq!(levels, [Some(FactorLevel::Passkey), Some(FactorLevel::Code), None]);
    }
}
