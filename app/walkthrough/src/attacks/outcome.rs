//! The kinds of attack, and what the verifier can make of them.

use postern_core::engine::{Result, UseCaseError};
use postern_core::factor::security_key;
use postern_core::model::{FactorKind, KeyResponseError, Refusal};
use serde::{Deserialize, Serialize};

/// The origin of the simulated phishing site. Its top-level domain is reserved (RFC 2606 §2).
pub const FAKE_SITE: &str = "https://postern-login.example";

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Attack {
    /// Submits the last accepted code or assertion again.
    Replay,
    /// Passes a fresh one through [`FAKE_SITE`].
    Phishing,
}

impl Attack {
    /// Returns the attacks of a portal's walkthrough. Phishing needs the demo's simulated devices.
    pub const fn offered(is_demo: bool) -> &'static [Self] {
        if is_demo { &[Self::Replay, Self::Phishing] } else { &[Self::Replay] }
    }

    /// Returns the id of the attack's element on the page of a factor.
    pub const fn id(self) -> &'static str {
        match self {
            Self::Replay => "replay",
            Self::Phishing => "phishing",
        }
    }

    pub fn name(self) -> String {
        match self {
            Self::Replay => t!("attack-replay"),
            Self::Phishing => t!("attack-phishing"),
        }
    }
}

/// The verifier's answer to an attack.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum AttackOutcome {
    Worked,
    /// Refused, because the code or challenge has been consumed.
    AlreadyUsed,
    /// Refused, because the signature covers another origin.
    WrongSite,
    /// Refused for another reason, such as the age of a code.
    Invalid,
}

impl AttackOutcome {
    /// Classifies the result of a verification. An error that is no verdict on the answer is passed on.
    pub(super) fn of<T>(verification: Result<T>) -> Result<Self> {
        let refusal = match verification {
            Ok(_) => return Ok(Self::Worked),
            Err(UseCaseError::Refused(refusal)) => refusal,
            Err(error) => return Err(error),
        };

        match refusal {
            Refusal::Replayed { .. } | Refusal::NoPendingCode | Refusal::BadAssertion(KeyResponseError::NoCeremony) => {
                Ok(Self::AlreadyUsed)
            }
            Refusal::BadAssertion(KeyResponseError::OriginMismatch) => Ok(Self::WrongSite),
            Refusal::Wrong { .. } | Refusal::BadAssertion(_) => Ok(Self::Invalid),
            other => Err(other.into()),
        }
    }

    /// Returns `Attack worked` or `Attack refused`.
    pub fn verdict(self) -> String {
        if self == Self::Worked { t!("attack-worked") } else { t!("attack-refused") }
    }

    /// Returns the reason for the verdict, as a short sentence.
    pub fn reason(self, attack: Attack, kind: &FactorKind) -> String {
        let is_key = *kind == security_key::KIND;
        match self {
            Self::Worked if attack == Attack::Phishing && !is_key => t!("attack-worked", "relayed-code"),
            Self::Worked => t!("attack-worked", "accepted"),
            Self::AlreadyUsed if is_key => t!("attack-refused", "used-challenge"),
            Self::AlreadyUsed => t!("attack-refused", "used-code"),
            Self::WrongSite => t!("attack-refused", "wrong-site"),
            Self::Invalid if is_key => t!("attack-refused", "invalid-response"),
            Self::Invalid => t!("attack-refused", "invalid-code"),
        }
    }
}
