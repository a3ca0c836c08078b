//! Takes waiting emails, logouts and other queued jobs along to another store.
//!
//! A scan does not see the job queue, so each job travels as a record. The restore writes that record like any other,
//! and then turns it into a job again.

use std::ops::Deref;
use std::sync::Arc;

use data_encoding::HEXLOWER;
use futures::future::try_join_all;
use futures::stream::{self, Stream, StreamExt as _, TryStreamExt as _};
use postern_core::engine::Result;
use postern_core::model::Timestamp;
use postern_core::port::{
    Content, Key, Lane, LoadedRecord, NewJob, Revision, Scan, Scope, Store, StoreError, StoredValue,
};
use strum::IntoEnumIterator as _;

use super::backup::{BackupSealer, Backups};

/// The name of each record that holds a job. Its plaintext is the [`label`] of the lane followed by the job's data, and
/// it expires when the job does.
const RECORD_NAME: &str = "queued-job";

impl Backups {
    /// Returns what a move takes along in addition to a [backup](Self::backup): the queued jobs, and the emails that a
    /// portal without a mail server holds. No portal may be running.
    pub fn waiting_emails_and_jobs(&self) -> impl Stream<Item = Result<Vec<StoredValue>>> + use<> {
        let now = self.identity.now();
        let jobs = pages(Arc::clone(&self.identity.backend.store), self.backup_sealer());

        let held_emails =
            stream::try_unfold((self.clone(), None::<Box<dyn Scan>>), move |(backups, scan)| async move {
                let mut scan = match scan {
                    Some(scan) => scan,
                    None => backups.identity.backend.store.scan(Scope::Everything, now).await?,
                };
                let Some(mut page) = scan.next().await? else { return Ok::<_, StoreError>(None) };
                page.retain(|value| value.key.is_unbacked());
                Ok(Some((page, (backups, Some(scan)))))
            });
        jobs.chain(held_emails).err_into()
    }
}

/// Returns a record for each job in the queue, whether or not it is due. The jobs stay in the queue.
pub(super) fn pages<'a>(
    store: impl Deref<Target = dyn Store> + Clone + 'a,
    sealer: BackupSealer,
) -> impl Stream<Item = Result<Vec<StoredValue>, StoreError>> + 'a {
    let jobs = stream::iter(Lane::iter()).flat_map(move |lane| {
        stream::try_unfold((store.clone(), 0), move |(store, page)| async move {
            Ok(store.jobs(lane, page).await?.map(|jobs| (jobs, (store, page + 1))))
        })
    });
    jobs.map_ok(move |jobs| jobs.iter().map(|(_, job)| to_record(job, &sealer)).collect())
}

#[expect(clippy::disallowed_methods, reason = "defines a store key")]
fn key_in(slot: &str) -> Key {
    Key::new(slot, RECORD_NAME)
}

fn label(lane: Lane) -> Vec<u8> {
    format!("{lane:?} ").into_bytes()
}

fn to_record(job: &NewJob, BackupSealer { sealer, entropy }: &BackupSealer) -> StoredValue {
    let key = key_in(&format!("job-{}", HEXLOWER.encode(&entropy.id::<[u8; 16]>())));
    let value = sealer.seal(&key, &[&label(job.lane)[..], &job.value].concat(), &**entropy);
    StoredValue { key, content: Content::Record(LoadedRecord { value, revision: Revision(1) }, Some(job.expires_at)) }
}

/// Replaces each record from [`pages`] that `store` has with its job.
pub(super) async fn requeue(store: &dyn Store, sealer: &BackupSealer, now: Timestamp) -> Result<(), StoreError> {
    let mut scan = store.scan(Scope::Named(RECORD_NAME.to_owned()), now).await?;
    while let Some(page) = scan.next().await? {
        try_join_all(page.iter().map(|value| requeue_one(store, sealer, value, now))).await?;
    }
    Ok(())
}

async fn requeue_one(
    store: &dyn Store,
    sealer: &BackupSealer,
    StoredValue { key, content }: &StoredValue,
    now: Timestamp,
) -> Result<(), StoreError> {
    let Content::Record(record, Some(expires_at)) = content else { return Ok(()) };
    let job = sealer.sealer.open(key, &record.value).ok().and_then(|plaintext| {
        let (lane, value) = Lane::iter().find_map(|lane| Some((lane, plaintext.strip_prefix(&label(lane)[..])?)))?;
        Some(NewJob { lane, value: value.to_vec(), due: now, expires_at: *expires_at })
    });

    store.enqueue(job.ok_or_else(|| StoreError::WrongState(format!("{key} is unreadable")))?, now).await?;
    store.remove(key, now).await.map(drop)
}
