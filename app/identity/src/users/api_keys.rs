//! What a change to an account means for its keys of the MFA API.

use async_trait::async_trait;
use postern_core::engine::{InternalError, Transaction};
use postern_core::model::{ChangeNumber, User, UserId};

/// A change to an account that affects its API keys.
#[derive(Clone, Copy, Debug)]
pub enum Suspension {
    /// Suspends all keys until the account is enabled.
    Disabled,
    /// Undoes `Disabled`, and nothing else.
    Enabled,
    /// Suspends all keys until an operator resumes them.
    Deleted,
    /// Suspends the keys that were issued by this change or later, until they are reviewed.
    Reported(ChangeNumber),
}

/// The API keys that accounts own. The MFA API implements this.
#[async_trait]
pub trait ApiKeys: Send + Sync {
    /// Stages what a change to the account `id` means for the API keys of its current and former addresses. Call it
    /// before a deletion is staged.
    ///
    /// # Errors
    /// Fails if the store is unavailable.
    async fn suspend_keys(
        &self,
        tx: &mut Transaction<'_>,
        id: UserId,
        user: &User,
        reason: Suspension,
    ) -> Result<(), InternalError>;
}
