//! The keys of the MFA API, as far as changes to accounts and admins affect them.

use async_trait::async_trait;
use postern_core::engine::{InternalError, Paged, Transaction};
use postern_core::model::{ApiKey, ApiKeyRecord, ChangeNumber, EmailAddress, Usage, User, UserId};

/// A change to an account that affects its API keys.
#[derive(Clone, Copy, Debug)]
pub enum Suspension {
    /// Suspends all keys until the account is enabled.
    Disabled,
    /// Undoes `Disabled`, and nothing else.
    Enabled,
    /// Suspends all keys from the account's end date on, in place of any earlier date.
    EndDateChanged,
    /// Suspends all keys until an admin resumes them.
    Deleted,
    /// Suspends the keys that were issued by this change or later, until they are reviewed. The owner has disowned the
    /// change, in a report or during a recovery.
    Reported(ChangeNumber),
}

/// The outcome of [`ApiKeys::hand_over`]. Unless it is `Staged`, the transaction must not be committed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[must_use]
pub enum HandOver {
    /// The key changes its owner when the transaction is committed.
    Staged,
    /// The key is part of an unfinished rotation, so another key has access to its users.
    Rotating,
    /// The new owner has the maximum number of keys.
    TooManyKeys,
}

/// The stored API keys. The MFA API implements this.
#[async_trait]
pub trait ApiKeys: Send + Sync {
    /// Stages what a change to the account `id` means for the API keys of its current and former addresses. Call it
    /// before a deletion is staged.
    async fn suspend_keys(
        &self,
        tx: &mut Transaction<'_>,
        id: UserId,
        user: &User,
        reason: Suspension,
    ) -> Result<(), InternalError>;

    /// Stages the suspension of the keys of an address that the account `id` no longer remembers, and an email to it.
    /// They stay as they are if another account has or reserves the address.
    async fn suspend_orphaned_keys(
        &self,
        tx: &mut Transaction<'_>,
        id: UserId,
        address: &EmailAddress,
    ) -> Result<(), InternalError>;

    /// Returns the activated keys that disabling or deleting the account `id` affects.
    async fn of_account(&self, id: UserId, user: &User) -> Result<Vec<ApiKeyRecord>, InternalError>;

    /// Returns the text that stands for a key in URLs and forms, and does not reveal it.
    fn handle(&self, key: &ApiKey) -> String;

    /// Returns some of the keys that follow the handle `after`, in the order of their handles.
    async fn page(&self, after: Option<String>) -> Result<Paged<ApiKeyRecord>, InternalError>;

    /// Returns the counters of a key.
    async fn usage(&self, key: &ApiKey) -> Result<Usage, InternalError>;

    /// Returns how many email codes a key has sent since midnight UTC.
    async fn emails_today(&self, api_key: &ApiKeyRecord) -> Result<u32, InternalError>;

    /// Reads the key with this handle.
    async fn get(&self, tx: &mut Transaction<'_>, handle: &str) -> Result<Option<ApiKeyRecord>, InternalError>;

    /// Stages a key whose owner has not changed.
    ///
    /// # Errors
    /// Fails if the record cannot be encoded.
    fn put(&self, tx: &mut Transaction<'_>, api_key: &ApiKeyRecord) -> Result<(), InternalError>;

    /// Stages a key that belonged to `former` until [`ApiKeyRecord::hand_over`], with the lists of both owners.
    async fn hand_over(
        &self,
        tx: &mut Transaction<'_>,
        api_key: &ApiKeyRecord,
        former: &EmailAddress,
    ) -> Result<HandOver, InternalError>;
}
