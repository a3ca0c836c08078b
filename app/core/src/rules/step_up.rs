//! Step-up: when a factor must be verified again before an account can be changed.

use std::time::Duration;

use crate::model::{Grade, Proof, Timestamp};

/// How long a verified factor counts as fresh.
pub const MAX_PROOF_AGE: Duration = Duration::from_mins(10);

/// Returns the highest assurance level verified within `max_age`.
pub fn grade_within(max_age: Duration, proofs: &[Proof], now: Timestamp) -> Option<Grade> {
    proofs.iter().filter(|proof| now <= proof.at + max_age).map(|proof| proof.grade).max()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::FactorId;

    fn proof(grade: Grade, at: i64) -> Proof {
        Proof::new(FactorId::from([1; 16]), grade, Timestamp::from_secs(at))
    }

    #[test]
    fn verification_stays_fresh_for_exactly_ten_minutes() {
        let proofs = [proof(Grade::Key, 1_000), proof(Grade::Code, 1_100)];
        let grades = [1_600_000, 1_600_001, 1_700_001]
            .map(|now| grade_within(MAX_PROOF_AGE, &proofs, Timestamp::from_millis(now)));
        assert_eq!(grades, [Some(Grade::Key), Some(Grade::Code), None]);
    }
}
