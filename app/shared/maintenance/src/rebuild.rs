//! Rebuilds the records that are derived from accounts, after a restore.

use futures::stream::{self, StreamExt as _};
use postern_core::engine::{Result, UseCaseError};
use postern_core::model::UserId;
use postern_identity::accounts::rebuild_derived;
use postern_identity::people::tables;

use super::service::Maintenance;

/// How many accounts are rebuilt concurrently. The transactions for administrators conflict with each other, because
/// they all update the list of administrators. A transaction gives up after too many conflicts, so this number stays
/// well below that limit.
const CONCURRENCY: usize = 64;

impl Maintenance {
    /// Calls [`Self::rebuild`] if a restore or an upgrade has asked for a rebuild that has not finished yet.
    pub async fn rebuild_if_needed(&self) -> Result<()> {
        if self.identity.backend.exists(&tables::rebuild_marker()).await? {
            self.rebuild().await?;
        }
        Ok(())
    }

    /// Rebuilds the records that are derived from the accounts: the indexes of unique values such as email addresses,
    /// the list of people, the inventory of hardware tokens and the counts of API users. This scans the store. Corrupt records are logged and
    /// skipped.
    pub async fn rebuild(&self) -> Result<()> {
        self.rebuild_accounts(&self.user_ids().await?, drop).await
    }

    pub async fn rebuild_accounts(&self, ids: &[UserId], on_progress: impl Fn(u64)) -> Result<()> {
        let rebuilds = stream::iter(ids.iter().copied()).map(|id| async move { (id, self.rebuild_account(id).await) });
        let mut rebuilds = rebuilds.buffer_unordered(CONCURRENCY);
        let mut done = 0;
        while let Some((id, result)) = rebuilds.next().await {
            match result {
                Err(UseCaseError::InternalError(error)) if error.is_corruption() => {
                    tracing::error!(%error, user = %id, "skipped an unreadable account in a rebuild");
                }
                result => result?,
            }
            done += 1;
            on_progress(done);
        }

        (self.recount)().await?;
        self.identity.backend.remove(&tables::rebuild_marker()).await?;
        Ok(())
    }

    async fn rebuild_account(&self, id: UserId) -> Result<()> {
        self.identity
            .backend
            .transact(async |tx| {
                rebuild_derived(&self.identity.backend, &self.identity.audit, tx, id).await?;
                self.hardware_tokens.rebuild(tx, id).await?;
                Ok(())
            })
            .await
    }
}
