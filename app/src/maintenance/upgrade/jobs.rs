//! Converts the job queue, which no scan returns.

use std::time::Duration;

use postern_core::engine::records;
use postern_core::model::{EmailAddress, Timestamp};
use postern_core::port::{Key, Lane, LeasedJob, MAX_POSTPONEMENT, NewJob, Store};
use serde::Deserialize;

use super::convert::{Converter, UpgradeError};
use super::tables;
use crate::email::{self, job::EmailJob};
use crate::users;

#[derive(Deserialize)]
struct OldDigestJob {
    slot: String,
    period_end: Timestamp,
}

#[derive(Deserialize)]
struct DigestRecipient {
    to: EmailAddress,
}

#[derive(Deserialize)]
struct OldRestoreNotice {
    account: Key,
    as_of: Timestamp,
    restored_at: Timestamp,
}

impl Converter {
    /// Moves the jobs of `old_queue` to the queue of `store`, which may be the same. They become due at once. If this
    /// is interrupted and repeated, one of them may be queued twice.
    pub(super) async fn convert_jobs(
        &self,
        old_queue: &dyn Store,
        store: &dyn Store,
        now: Timestamp,
    ) -> Result<(), UpgradeError> {
        // At this time every job is due, and a lease until then hides none from a repetition.
        let horizon = now + MAX_POSTPONEMENT;
        for lane in [Lane::Urgent, Lane::Bulk, Lane::Logout] {
            let mut skipped = Vec::new();
            while let Some(job) = old_queue.lease(lane, horizon, horizon).await? {
                if let Some(value) = self.convert_job(&job, store, now).await? {
                    store.enqueue(NewJob { lane, value, due: now, expires_at: job.expires_at }, now).await?;
                    old_queue.finish(job.id).await?;
                } else {
                    old_queue.postpone(job.id, horizon + Duration::from_millis(1)).await?;
                    skipped.push(job.id);
                }
            }
            for id in skipped {
                old_queue.postpone(id, now).await?;
            }
        }
        Ok(())
    }

    /// Returns `None` for a job that is converted already, or that a worker would drop.
    async fn convert_job(
        &self,
        job: &LeasedJob,
        store: &dyn Store,
        now: Timestamp,
    ) -> Result<Option<Vec<u8>>, UpgradeError> {
        if let Ok(logout) = self.sealer.open(&tables::logout_job(), &job.value) {
            let key = tables::in_identity_slot(&tables::logout_job());
            return Ok(Some(self.sealer.seal(&key, &logout, &*self.entropy)));
        }
        let Some(email_job) = self.read_email_job(&job.value, store, now).await? else { return Ok(None) };
        Ok(Some(records::seal(&self.sealer, &email::tables::job(), &email_job, &*self.entropy)?))
    }

    async fn read_email_job(
        &self,
        value: &[u8],
        store: &dyn Store,
        now: Timestamp,
    ) -> Result<Option<EmailJob>, UpgradeError> {
        if let Ok(email) = records::open(&self.sealer, &tables::email_job(), value) {
            return Ok(Some(EmailJob::Email(email)));
        }
        if let Ok(OldRestoreNotice { account, as_of, restored_at }) =
            records::open(&self.sealer, &tables::restore_notice_job(), value)
        {
            let account = tables::owner(&account).map(|id| users::tables::user(id).untyped());
            return Ok(account.map(|account| EmailJob::RestoreNotice { account, as_of, restored_at }));
        }
        let Ok(OldDigestJob { slot, period_end }) = records::open(&self.sealer, &tables::digest_job(), value) else {
            return Ok(None);
        };
        let key = tables::converted_digest(&slot, period_end.as_millis());
        let digest = store.load(&key, now).await?;
        let digest = digest.and_then(|digest| records::open(&self.sealer, &key, &digest.value).ok());
        Ok(digest.map(|DigestRecipient { to }| EmailJob::Digest { to, period_end }))
    }
}
