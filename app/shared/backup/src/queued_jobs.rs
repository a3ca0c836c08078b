//! Takes waiting emails, logouts and other queued jobs along to another store.
//!
//! A scan does not see the job queue, so each job travels as a record. The restore writes that record like any other,
//! and then turns it into a job again.

use std::time::Duration;

use data_encoding::HEXLOWER;
use futures::future::try_join_all;
use futures::stream::{self, Stream, StreamExt as _, TryStreamExt as _};
use postern_core::engine::Result;
use postern_core::model::Timestamp;
use postern_core::port::{
    Content, Key, Lane, LeasedJob, LoadedRecord, NewJob, Revision, Scan, Scope, Store, StoreError, StoredValue,
};
use postern_identity::MAX_CONCURRENT_WRITES;
use strum::IntoEnumIterator as _;

use super::backup::BackupSealer;
use super::service::Maintenance;

/// The name of each record that holds a job. Its plaintext is the [`label`] of the lane followed by the job's data, and
/// it expires when the job does.
const RECORD_NAME: &str = "queued-job";

impl Maintenance {
    /// Returns what a move takes along in addition to a [backup](Self::backup): the queued jobs, and the emails that a
    /// portal without a mail server holds. No portal may be running.
    pub fn waiting_emails_and_jobs(&self) -> impl Stream<Item = Result<Vec<StoredValue>>> + use<> {
        let now = self.identity.now();
        let jobs = stream::try_unfold(self.clone(), move |maintenance| async move {
            let page = next_page(&*maintenance.identity.backend.store, &maintenance.backup_sealer(), now).await?;
            Ok::<_, StoreError>(page.map(|page| (page, maintenance)))
        });

        let held_emails =
            stream::try_unfold((self.clone(), None::<Box<dyn Scan>>), move |(maintenance, scan)| async move {
                let mut scan = match scan {
                    Some(scan) => scan,
                    None => maintenance.identity.backend.store.scan(Scope::Everything, now).await?,
                };
                let Some(mut page) = scan.next().await? else { return Ok::<_, StoreError>(None) };
                page.retain(|value| value.key.is_unbacked());
                Ok(Some((page, (maintenance, Some(scan)))))
            });
        jobs.chain(held_emails).err_into()
    }
}

/// Returns the records for the next few jobs in the queue, whether or not those jobs are due. Call this with the same
/// `now` until it returns `None`. The jobs stay in the queue, and become due at once.
pub(super) async fn next_page(
    store: &dyn Store,
    sealer: &BackupSealer,
    now: Timestamp,
) -> Result<Option<Vec<StoredValue>>, StoreError> {
    // A lease is the only way to read a job. Seen from decades ago, no job has expired, and every job is so far ahead
    // that it counts as due. A job is returned only once, because its lease ends too soon to count as far ahead.
    let long_ago = Timestamp::from_millis(now.as_millis() / 2);
    let until = long_ago + Duration::from_millis(1);

    let mut page = Vec::new();
    for lane in Lane::iter() {
        while page.len() < MAX_CONCURRENT_WRITES
            && let Some(job) = store.lease(lane, until, long_ago).await?
        {
            page.push(to_record(&job, sealer));
        }
    }
    Ok((!page.is_empty()).then_some(page))
}

#[expect(clippy::disallowed_methods, reason = "defines a store key")]
fn key_in(slot: &str) -> Key {
    Key::new(slot, RECORD_NAME)
}

fn label(lane: Lane) -> Vec<u8> {
    format!("{lane:?} ").into_bytes()
}

fn to_record(job: &LeasedJob, BackupSealer { sealer, entropy }: &BackupSealer) -> StoredValue {
    let key = key_in(&format!("job-{}", HEXLOWER.encode(&entropy.id::<[u8; 16]>())));
    let value = sealer.seal(&key, &[&label(job.id.lane)[..], &job.value].concat(), &**entropy);
    StoredValue { key, content: Content::Record(LoadedRecord { value, revision: Revision(1) }, Some(job.expires_at)) }
}

/// Replaces each record from [`next_page`] that `store` has with its job.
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
