//! Rotation of the master keys: which ones are in use, and sealing all records with the newest one.
//!
//! A record of the store lists the keys that sealed anything. A portal without one of them does not start, because it
//! could not read everything.

use std::time::Duration;

use futures::stream::{self, Stream, StreamExt as _, TryStreamExt as _};
use serde::{Deserialize, Serialize};

use super::readiness::identity_key;
use super::{Answer, InternalError, OpenError, Portal};
use crate::backend::WRITES_AT_ONCE;
use postern_core::model::{ADDRESS_RESTORE_PERIOD, Timestamp};
use postern_core::port::{
    Content, Expect, Key, LoadedRecord, Scope, Store, StoreFault, StoredValue, Write, WriteOutcome,
};
use postern_core::rules::record_sizes;
use postern_core::seal::{KeyAge, Sealer};

/// The usual grace period of older keys, for sessions, emails and their links, which are not sealed again. It is
/// a day longer than the link that restores a replaced address.
pub const OLDER_KEYS_LAST: Duration = Duration::from_hours(8 * 24);
const _: () = assert!(OLDER_KEYS_LAST.as_secs() > ADDRESS_RESTORE_PERIOD.as_secs());

/// The kinds of records that are sealed with the API secret of a client, by the first part of their names.
const OF_CLIENTS: [&str; 4] = ["totp", "keys", "credential", "rotation"];

fn is_of_client(name: &str) -> bool {
    OF_CLIENTS.contains(&name.split('/').next().unwrap_or(name))
}

/// Returns whether records and log entries with this name are sealed with a master key.
pub(super) fn is_sealed_by_portal(name: &str) -> bool {
    record_sizes::max_bytes(name).is_some() && !is_of_client(name)
}

/// A master key that sealed records.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct KeyInUse {
    /// The id that every sealed record carries, in hexadecimal digits.
    id: String,
    /// When the last record that it sealed expires; `None` while it is in use.
    until: Option<Timestamp>,
}

pub(super) fn place() -> Key {
    identity_key("master-keys")
}

async fn load(store: &dyn Store, now: Timestamp) -> Result<(Vec<KeyInUse>, Expect), StoreFault> {
    Ok(match store.load(&place(), now).await? {
        Some(found) => (serde_json::from_slice(&found.value).unwrap_or_default(), Expect::Revision(found.revision)),
        None => (Vec::new(), Expect::Absent),
    })
}

/// Fails if a master key that is still in use is not among those of `sealer`.
pub(super) async fn check_keys(store: &dyn Store, sealer: &Sealer, now: Timestamp) -> Result<(), OpenError> {
    let (in_use, _) = load(store, now).await?;
    let is_missing = |key: &KeyInUse| key.until.is_none_or(|until| now < until) && !sealer.ids().contains(&key.id);
    let missing: Vec<String> = in_use.into_iter().filter(is_missing).map(|key| key.id).collect();
    if missing.is_empty() { Ok(()) } else { Err(OpenError::MasterKeyMissing(missing.join(", "))) }
}

/// Changes the list of keys until no other instance interferes.
async fn update(
    store: &dyn Store,
    now: Timestamp,
    change: impl Fn(&mut Vec<KeyInUse>) + Send,
) -> Result<(), StoreFault> {
    loop {
        let (mut keys, expect) = load(store, now).await?;
        let before = keys.clone();
        change(&mut keys);
        if keys == before {
            return Ok(());
        }
        let value = serde_json::to_vec(&keys).unwrap_or_default();
        if let WriteOutcome::Done(_) = store.write(Write::new(place(), expect, value, None), now).await? {
            return Ok(());
        }
    }
}

/// Records that the newest key is in use. In a store that has no list yet, all given keys may have sealed records.
pub(super) async fn register_newest(store: &dyn Store, sealer: &Sealer, now: Timestamp) -> Result<(), StoreFault> {
    let ids = sealer.ids();
    update(store, now, |keys| {
        let in_use = if keys.is_empty() { &ids[..] } else { &ids[..1] };
        for id in in_use {
            match keys.iter_mut().find(|key| key.id == *id) {
                Some(key) => key.until = None,
                None => keys.push(KeyInUse { id: id.clone(), until: None }),
            }
        }
    })
    .await
}

/// What a part of a rotation did.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Resealed {
    /// Records and logs that were sealed again.
    pub changed: u64,
    /// Those that the newest key had sealed already.
    pub newest: u64,
    /// Those that are sealed with the API secret of a client, which only a rotation of that key changes.
    pub of_clients: u64,
    /// Those that changed meanwhile. Another pass finds them.
    pub contended: u64,
    /// Those that none of the portal's keys opens.
    pub unreadable: u64,
}

impl std::ops::AddAssign for Resealed {
    fn add_assign(&mut self, more: Self) {
        self.changed += more.changed;
        self.newest += more.newest;
        self.of_clients += more.of_clients;
        self.contended += more.contended;
        self.unreadable += more.unreadable;
    }
}

impl Portal {
    /// Seals all records with the newest master key, page by page. Requests are served meanwhile. An interrupted
    /// rotation continues where it ended, because records that are sealed already are left as they are.
    ///
    /// Skips records that expire within `grace`, the time for which the older keys are kept.
    pub async fn reseal(&self, grace: Duration) -> Answer<impl Stream<Item = Answer<Resealed>>> {
        let scan = self.backend.store.scan(Scope::Everything, self.backend.clock.now()).await?;
        Ok(stream::try_unfold(scan, move |mut scan| async move {
            let Some(values) = scan.next().await? else { return Ok(None) };
            let mut resealed =
                stream::iter(values).map(|value| self.reseal_one(value, grace)).buffer_unordered(WRITES_AT_ONCE);
            let mut done = Resealed::default();
            while let Some(one) = resealed.try_next().await? {
                done += one;
            }
            Ok(Some((done, scan)))
        }))
    }

    /// Records that the older keys are not needed after `grace`.
    pub async fn retire_older_keys(&self, grace: Duration) -> Answer<()> {
        let (store, now) = (&*self.backend.store, self.backend.clock.now());
        let newest = self.backend.records.sealer.ids().swap_remove(0);
        let retire = |keys: &mut Vec<KeyInUse>| {
            for key in keys.iter_mut().filter(|key| key.id != newest) {
                key.until = Some(key.until.map_or(now + grace, |until| until.min(now + grace)));
            }
            keys.retain(|key| key.until.is_none_or(|until| now < until));
        };
        Ok(update(store, now, retire).await?)
    }

    async fn reseal_one(&self, value: StoredValue, grace: Duration) -> Result<Resealed, InternalError> {
        let mut done = Resealed::default();
        let StoredValue { key, content } = value;
        let (sealed, ends) = match &content {
            Content::Record(record, ends) => (&record.value, *ends),
            // One entry that an older key has sealed is enough.
            Content::Log(entries, ends) => {
                let is_newest = |entry: &&Vec<u8>| self.backend.records.sealer.is_newest(entry);
                match entries.iter().find(|entry| !is_newest(entry)).or(entries.first()) {
                    Some(entry) => (entry, *ends),
                    None => return Ok(done),
                }
            }
            Content::Attempts(..) | Content::Sum(_) => return Ok(done),
        };
        let now = self.backend.clock.now();
        let is_sealed = is_sealed_by_portal(key.name()) || is_of_client(key.name());
        if !is_sealed || ends.is_some_and(|ends| ends <= now + grace) {
            return Ok(done);
        }
        match self.backend.records.sealer.age(sealed) {
            KeyAge::Newest => done.newest += 1,
            KeyAge::Older => match self.reseal_content(&key, content, now).await {
                Ok(true) => done.changed += 1,
                Ok(false) => done.contended += 1,
                Err(fault) if fault.is_damage() => done.unreadable += 1,
                Err(fault) => return Err(fault),
            },
            KeyAge::Unknown if is_of_client(key.name()) => done.of_clients += 1,
            KeyAge::Unknown => done.unreadable += 1,
        }
        Ok(done)
    }

    /// Returns `false` if the value has changed since it was read.
    async fn reseal_content(&self, key: &Key, content: Content, now: Timestamp) -> Result<bool, InternalError> {
        let (records, store) = (&self.backend.records, &self.backend.store);
        match content {
            Content::Record(LoadedRecord { value, revision }, ends) => {
                let sealed = records.seal_again(key, &value)?;
                let write = Write::new(key.clone(), Expect::Revision(revision), sealed, ends);
                Ok(matches!(store.write(write, now).await?, WriteOutcome::Done(_)))
            }
            Content::Log(entries, _) => {
                let sealed = entries.iter().map(|entry| records.seal_again(key, entry));
                let sealed = sealed.collect::<Result<Vec<_>, _>>()?;
                Ok(store.replace_entries(key, &entries, &sealed).await?)
            }
            Content::Attempts(..) | Content::Sum(_) => Ok(true),
        }
    }
}
