//! Vault error types.

use postern_core::engine;
use postern_core::model::Timestamp;

use super::entry::{InvalidText, MAX_ENTRIES};

/// Why a vault operation was rejected.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum VaultRefusal {
    /// A request field is too long, empty, or has forbidden characters.
    #[error(transparent)]
    Invalid(#[from] InvalidText),
    /// No vault matches the `X-User-Hash` header. This includes emptied vaults, because they are deleted.
    #[error("no vault exists for this user hash")]
    NoVault,
    /// The vault does not exist, and the `features.vault` setting lets only accounts create vaults.
    #[error("creating a vault needs an account")]
    AccountRequired,
    /// The entry to replace does not exist, usually because another device has changed or removed it.
    #[error("the entry to replace no longer exists")]
    EntryGone,
    /// The vault is no longer as the caller last saw it, usually because another device has changed it.
    #[error("the vault has changed since this version")]
    VaultChanged,
    /// The vault would have more than [`MAX_ENTRIES`] entries.
    #[error("a vault has at most {MAX_ENTRIES} entries")]
    TooManyEntries,
    /// The write would exceed `vault.max_bytes`, the storage quota that all vaults share.
    #[error("the storage quota for vaults is exceeded")]
    VaultsFull,
    /// The client's network has created 10 vaults within an hour.
    #[error("this network has reached its hourly limit of new vaults")]
    TooManyNewVaults {
        /// When the rate limit allows the next request.
        until: Timestamp,
    },
    /// The client's network has written about 16 MiB to vaults within a day, and the vault has no allowance of its own
    /// left for this write.
    #[error("this network has reached its daily limit of vault writes")]
    GrowthLimitExceeded {
        /// When the rate limit allows the next request.
        until: Timestamp,
    },
}

/// Either a [`VaultRefusal`] to report to the caller, or an internal error such as a store failure.
pub type UseCaseError = engine::UseCaseError<VaultRefusal>;

/// A result whose error type defaults to [`UseCaseError`].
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
