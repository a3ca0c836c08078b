//! Authentication levels, derived from the factors that a session verified.

use serde::{Deserialize, Serialize};

use crate::model::{FactorLevel, Proof};

/// The level that an email code gives.
pub const EMAIL_CODE: u8 = FactorLevel::Mail.number();
/// The level that any second factor gives.
pub const SECOND_FACTOR: u8 = FactorLevel::Code.number();
/// The level that an approved passkey gives.
pub const PASSKEY: u8 = FactorLevel::Passkey.number();

/// An authentication level, from 0 (unauthenticated) to 3 (phishing-resistant).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Level(u8);

impl Level {
    /// Level 0.
    pub const NONE: Self = Self(0);

    /// Returns the level as a number from 0 to 3.
    pub const fn number(self) -> u8 {
        self.0
    }

    /// Returns the lower of this level and the level of a factor.
    #[must_use]
    pub fn limited_to(self, factor_level: FactorLevel) -> Self {
        Self(self.0.min(factor_level.number()))
    }

    /// Returns the level with this number. Numbers above 3 give level 3.
    pub const fn capped(level: u8) -> Self {
        Self(if level < 3 { level } else { 3 })
    }

    /// Returns the level of an account's session, given the factors that it has verified.
    ///
    /// - Level 1: an email code alone, if the account has no second factor.
    /// - Level 2: an email code and another code.
    /// - Level 3: an email code and a passkey, or a sign-in with a passkey alone.
    ///
    /// A passkey that is remembered or waiting for approval counts as a code. If the account has a second factor that
    /// the session has yet to verify, the level is 0, which grants nothing.
    pub fn for_account(proofs: &[Proof], has_second_factor: bool) -> Self {
        match Self::for_visitor(proofs) {
            _ if proofs.iter().any(|proof| proof.is_passkey_sign_in) => {
                Self(proofs.iter().map(|proof| proof.current_level().number()).max().unwrap_or_default())
            }
            Self(1) if has_second_factor => Self::NONE,
            level => level,
        }
    }

    /// Returns the level that a visitor has reached: 1 for an email code, 2 with another code as well, and 3 with a
    /// passkey as well. A visitor's level is only displayed, and grants nothing.
    pub(crate) fn for_visitor(proofs: &[Proof]) -> Self {
        let passed = |factor_level| proofs.iter().any(|proof| proof.current_level() == factor_level);
        match (passed(FactorLevel::Mail), passed(FactorLevel::Code), passed(FactorLevel::Passkey)) {
            (false, _, _) => Self(0),
            (true, false, false) => Self(1),
            (true, true, false) => Self(2),
            (true, _, true) => Self(3),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::{FactorId, Timestamp};

    #[test]
    fn app_password_level_is_capped_at_3() {
        assert_eq!([1, 2, 3, 4].map(|level| Level::capped(level).number()), [1, 2, 3, 3]);
    }

    #[test]
    fn visitor_level_is_set_by_strongest_factor_once_email_is_verified() {
        let level = |factor_levels: &[FactorLevel]| {
            let proof = |factor_level: &FactorLevel| {
                Proof::new(FactorId::from([1; 16]), *factor_level, Timestamp::from_secs(0))
            };
            Level::for_visitor(&factor_levels.iter().map(proof).collect::<Vec<_>>()).number()
        };

        assert_eq!(level(&[]), 0);
        assert_eq!(level(&[FactorLevel::Code, FactorLevel::Passkey]), 0);
        assert_eq!(level(&[FactorLevel::Mail]), 1);
        assert_eq!(level(&[FactorLevel::Code, FactorLevel::Mail]), 2);
        assert_eq!(level(&[FactorLevel::Mail, FactorLevel::Code, FactorLevel::Passkey]), 3);
        assert_eq!(level(&[FactorLevel::Mail, FactorLevel::Passkey]), 3);
    }

    #[test]
    fn email_code_grants_level_1_unless_account_has_second_factor() {
        let proof = |factor_level| Proof::new(FactorId::from([1; 16]), factor_level, Timestamp::from_secs(0));
        let level = |factor_levels: &[FactorLevel], has_second_factor| {
            Level::for_account(
                &factor_levels.iter().map(|factor_level| proof(*factor_level)).collect::<Vec<_>>(),
                has_second_factor,
            )
            .number()
        };

        assert_eq!(level(&[FactorLevel::Mail], false), 1);
        assert_eq!(level(&[FactorLevel::Mail], true), 0);
        assert_eq!(level(&[FactorLevel::Mail, FactorLevel::Code], true), 2);
        assert_eq!(level(&[FactorLevel::Passkey], true), 0);

        let passkey = Proof { is_passkey_sign_in: true, ..proof(FactorLevel::Passkey) };
        assert_eq!(Level::for_account(std::slice::from_ref(&passkey), true).number(), 3);
        assert_eq!(Level::for_visitor(&[passkey]).number(), 0);

        let remembered = |proof| Proof { is_remembered: true, ..proof };
        let alone = remembered(Proof { is_passkey_sign_in: true, ..proof(FactorLevel::Passkey) });
        let [email, key] = [FactorLevel::Mail, FactorLevel::Passkey].map(proof).map(remembered);
        assert_eq!(Level::for_account(&[alone], true).number(), 2);
        assert_eq!(Level::for_account(&[email.clone(), key], true).number(), 2);
        assert_eq!(Level::for_account(&[email], false).number(), 1);
    }
}
