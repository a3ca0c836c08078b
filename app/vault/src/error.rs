//! Vault error types.

use postern_core::engine;
use postern_core::model::Timestamp;

use super::entry::{InvalidText, MAX_ENTRIES};

/// Why a vault operation was rejected.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum VaultRefusal {
    #[error(transparent)]
    Invalid(#[from] InvalidText),
    #[error("no vault exists for this user hash")]
    NoVault,
    #[error("creating a vault needs an account")]
    AccountRequired,
    #[error("the entry to replace no longer exists")]
    EntryGone,
    #[error("a vault has at most {MAX_ENTRIES} entries")]
    TooManyEntries,
    #[error("the storage quota for vaults is exceeded")]
    VaultsFull,
    #[error("this network has reached its hourly limit of new vaults")]
    TooManyNewVaults { until: Timestamp },
    #[error("this network has reached its daily limit of vault storage")]
    GrowthLimitExceeded { until: Timestamp },
    #[error("this network has requested too many unknown vaults")]
    TooManyUnknown { until: Timestamp },
}

pub type UseCaseError = engine::UseCaseError<VaultRefusal>;

pub type Result<T, E = engine::UseCaseError<VaultRefusal>> = std::result::Result<T, E>;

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
