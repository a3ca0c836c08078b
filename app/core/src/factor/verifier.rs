//! The interface between the engine and the kinds of factor.

use std::cmp::Reverse;
use std::sync::Arc;

use crate::model::{Code, FactorKind, FactorState, Grade, Hint, Secret, Timestamp};

/// The verification rule of a kind of factor.
pub trait Factor: Send + Sync + 'static {
    /// Returns the name of the kind.
    fn kind(&self) -> FactorKind;

    /// Returns the assurance grade of this kind.
    fn grade(&self) -> Grade;

    /// Returns whether the kind replaces lost factors. Such kinds are offered last.
    fn is_backup(&self) -> bool {
        false
    }

    /// Returns the length of the factor's codes, or `None` if the kind has no such codes.
    ///
    /// # Errors
    /// Fails if `state` is corrupt.
    fn code_digits(&self, _state: &FactorState) -> Result<Option<u8>, Unreadable> {
        Ok(None)
    }

    /// Returns whether an answer names this factor. Only kinds whose answers name one need to check.
    ///
    /// # Errors
    /// Fails if `state` is corrupt.
    fn is_for(&self, _state: &FactorState, _submission: &Submission<'_>) -> Result<bool, Unreadable> {
        Ok(true)
    }

    /// Verifies a submission. Has no side effects: the verdict contains the state to store.
    ///
    /// # Errors
    /// Fails if `state` is corrupt.
    fn verify(&self, state: &FactorState, submission: &Submission<'_>, now: Timestamp) -> Result<Verdict, Unreadable>;

    /// Returns what to report to the owner about a correct answer. `state` is the state before the answer.
    ///
    /// # Errors
    /// Fails if `state` is corrupt.
    fn notice(&self, _state: &FactorState, _submission: &Submission<'_>) -> Result<Option<Notice>, Unreadable> {
        Ok(None)
    }

    /// Returns the state of a factor in a store that was restored from a backup at `now`. Answers that were accepted
    /// since the backup must not be accepted again.
    ///
    /// # Errors
    /// Fails if `state` is corrupt.
    fn after_restore(&self, state: &FactorState, _now: Timestamp) -> Result<FactorState, Unreadable> {
        Ok(state.clone())
    }

    /// Returns whether the owner chooses the factor's name.
    fn is_renamable(&self) -> bool {
        true
    }

    /// Returns a possible reason for a wrong answer. Called only while the enrolment is unconfirmed; later it would
    /// help an attacker to guess.
    fn diagnose(&self, _state: &FactorState, _submission: &Submission<'_>, _now: Timestamp) -> Option<Hint> {
        None
    }
}

/// An answer to a challenge.
#[derive(Debug)]
pub enum Submission<'a> {
    /// A one-time code.
    Code(&'a Code),
    /// Two consecutive codes, to resynchronise a counter.
    Pair(&'a Code, &'a Code),
    /// The verified response of a security key.
    Assertion(&'a Assertion),
    /// A recovery code, already hashed.
    Recovery(&'a HashedCode),
}

/// A WebAuthn or U2F assertion of which everything but the signature counter was verified.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Assertion {
    /// The credential that signed.
    pub credential_id: Vec<u8>,
    /// The signature counter.
    pub count: u32,
    /// Whether the user was verified, by PIN or biometrics.
    pub verified: bool,
    /// Whether the credential may be copied to other devices.
    pub backup_eligible: bool,
    /// Whether it has been copied to other devices.
    pub backed_up: bool,
}

/// The hash of a submitted recovery code.
#[derive(Debug)]
pub struct HashedCode {
    pub(super) prefix: String,
    pub(super) hash: Secret<[u8; 32]>,
}

/// The result of verifying a submission.
#[derive(Debug)]
pub enum Verdict {
    /// The answer is correct.
    Correct {
        /// The state to store. It consumes this answer and all earlier ones.
        state: FactorState,
    },
    /// The answer was accepted before.
    Replayed {
        /// When the next code is accepted. `None` if that is as soon as the owner generates one.
        fresh_at: Option<Timestamp>,
    },
    /// The answer is wrong.
    Wrong,
    /// The answer is correct, but the signature counter did not increase.
    Cloned,
}

/// An anomaly that is reported to the owner but does not fail the verification.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Notice {
    /// A security key that was bound to its device may be synced to other devices from now on (WebAuthn Level 3,
    /// 6.1.3).
    BecameSynced,
    /// The signature counter of a synced key did not increase (WebAuthn Level 3, 7.2.22).
    CounterNotIncreased,
}

impl Notice {
    /// Returns the name used in logs.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::BecameSynced => "became synced",
            Self::CounterNotIncreased => "signature count not risen",
        }
    }
}

/// Error returned when the stored state of a factor is not in the form of its kind: an internal error.
#[derive(Debug, thiserror::Error)]
#[error("the state of a {kind} factor cannot be read")]
pub struct Unreadable {
    kind: FactorKind,
}

/// The kinds of factor that a portal offers.
#[derive(Clone)]
pub struct Factors {
    all: Arc<[Arc<dyn Factor>]>,
}

impl Factors {
    /// Registers these kinds.
    pub fn new(all: impl IntoIterator<Item = Arc<dyn Factor>>) -> Self {
        Self { all: all.into_iter().collect() }
    }

    /// Returns the names of all kinds, in the order in which they were registered.
    pub fn kinds(&self) -> impl Iterator<Item = FactorKind> {
        self.all.iter().map(|factor| factor.kind())
    }

    /// Returns the kind with this name.
    pub fn get(&self, kind: &FactorKind) -> Option<&dyn Factor> {
        self.all.iter().find(|factor| factor.kind() == *kind).map(AsRef::as_ref)
    }

    /// Returns all kinds in the order in which they are offered: the strongest first, backups last.
    pub fn by_strength(&self) -> Vec<&dyn Factor> {
        let mut all: Vec<&dyn Factor> = self.all.iter().map(AsRef::as_ref).collect();
        all.sort_by_key(|factor| (factor.is_backup(), Reverse(factor.grade())));
        all
    }
}

/// Decodes the stored state of a factor.
pub(super) fn read<T: serde::de::DeserializeOwned>(kind: FactorKind, state: &FactorState) -> Result<T, Unreadable> {
    // The decoder's message is left out, because it quotes the data and internal errors are logged.
    rmp_serde::from_slice(state.expose()).map_err(|_| Unreadable { kind })
}

/// Encodes the state of a factor.
pub(super) fn write<T: serde::Serialize>(state: &T) -> FactorState {
    // Structs of numbers, strings and bytes always encode.
    FactorState::new(rmp_serde::to_vec_named(state).unwrap_or_default())
}
