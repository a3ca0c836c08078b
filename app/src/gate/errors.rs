//! Why the gate does not let a request through. The texts for people are in `words/gate.rs`, the problem documents in
//! `server/src/gate`.

use super::return_address::PassState;
use postern_core::engine;
use postern_core::model::Timestamp;
use postern_core::rules::gate::{Shortfall, Unmatched};

/// The reason why a request is not let through.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum GateRefusal {
    /// No rule allows the request, whoever sends it.
    Unmatched(Unmatched),
    /// There is no session that counts.
    SignIn(PassState),
    /// The session does not meet the rule.
    Session(Shortfall),
    /// The portal requires a second factor, and the account has none.
    SecondFactorNeeded,
}

impl GateRefusal {
    /// Returns whether the portal can help: by a sign-in, or by another factor.
    pub const fn can_be_met(self) -> bool {
        !matches!(self, Self::Unmatched(_) | Self::Session(Shortfall::Account))
    }

    /// Returns what the browser's pass was worth.
    pub const fn pass_state(self) -> PassState {
        match self {
            Self::SignIn(state) => state,
            Self::Unmatched(_) | Self::Session(_) | Self::SecondFactorNeeded => PassState::Valid,
        }
    }

    /// Returns the name of the reason in the log.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Unmatched(Unmatched::NoRule) => "no rule",
            Self::Unmatched(Unmatched::AmbiguousPath) => "ambiguous path",
            Self::SignIn(_) => "not signed in",
            Self::Session(Shortfall::Account) => "not allowed",
            Self::Session(Shortfall::Level(_)) => "level too low",
            Self::Session(Shortfall::Fresh(_)) => "factor too old",
            Self::SecondFactorNeeded => "second factor needed",
        }
    }
}

/// Why a program with an app password is not let through.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ProgramRefusal {
    /// The app password is wrong, has expired or was removed, or is not for this host.
    Wrong,
    /// There were too many of those.
    TooMany {
        /// When they are answered again. Right ones always are.
        until: Timestamp,
    },
    /// The app password is right, and does not meet the rule.
    Gate(GateRefusal),
}

/// The error of a use case of the gate.
pub type UseCaseError<R = GateRefusal> = engine::UseCaseError<R>;

/// The result of a use case of the gate.
pub type Answer<T, R = GateRefusal> = engine::Answer<T, R>;

impl From<ProgramRefusal> for UseCaseError<ProgramRefusal> {
    fn from(refusal: ProgramRefusal) -> Self {
        Self::Refused(refusal)
    }
}

impl From<GateRefusal> for UseCaseError {
    fn from(refusal: GateRefusal) -> Self {
        Self::Refused(refusal)
    }
}

impl From<Unmatched> for GateRefusal {
    fn from(unmatched: Unmatched) -> Self {
        Self::Unmatched(unmatched)
    }
}
