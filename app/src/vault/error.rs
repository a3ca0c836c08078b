//! Why requests for vaults are refused. `api` maps them to problem documents, and the page's script to messages.

use postern_core::engine;
use postern_core::model::Timestamp;

use super::entry::{InvalidText, MAX_ENTRIES};

/// The reason why a use case of vaults was refused.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum VaultRefusal {
    #[error(transparent)]
    Invalid(#[from] InvalidText),
    #[error("there is no vault of this hash")]
    NoVault,
    #[error("what is to be replaced is not there any more")]
    EntryGone,
    #[error("a vault has at most {MAX_ENTRIES} entries")]
    TooManyEntries,
    #[error("all vaults together have no room for that")]
    VaultsFull,
    #[error("this network has made as many vaults as it may within an hour")]
    TooManyNewVaults { until: Timestamp },
    #[error("this network has put as much into vaults as it may within a day")]
    TooMuchGrowth { until: Timestamp },
    #[error("this network has asked for too many vaults that are not there")]
    TooManyUnknown { until: Timestamp },
}

/// The error of a use case of vaults.
pub type UseCaseError = engine::UseCaseError<VaultRefusal>;

/// The result of a use case of vaults.
pub type Answer<T> = engine::Answer<T, VaultRefusal>;

impl From<VaultRefusal> for UseCaseError {
    fn from(refusal: VaultRefusal) -> Self {
        Self::Refused(refusal)
    }
}

impl From<InvalidText> for UseCaseError {
    fn from(text: InvalidText) -> Self {
        Self::Refused(text.into())
    }
}
