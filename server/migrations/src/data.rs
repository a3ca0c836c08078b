//! The values of one store or backup, as the steps see them. They are in a temporary database, because they need not
//! fit in memory.

mod job;
mod table;

use std::sync::Arc;

use anyhow::{Context as _, Result};
use postern_backup::{ValueKind, Values};
use postern_core::model::{Secret, Timestamp};
use postern_core::port::{Content, Entropy, Key, LoadedRecord, Revision, StoredValue};
use postern_core::seal::{LookupKey, MasterBytes, Sealer};
use postern_maintenance::OpenError;
use rmpv::Value;
use zeroize::Zeroizing;

pub use job::{Job, lane_number};
pub use table::Table;

/// What the steps need besides the data.
pub struct Context {
    pub(crate) sealer: Sealer,
    pub(crate) entropy: Arc<dyn Entropy>,
    pub(crate) now: Timestamp,
    own_domains: Vec<String>,
}

impl Context {
    /// `own_domains` are the organisation's, as in `example.org`.
    pub fn new(
        masters: &[MasterBytes],
        entropy: Arc<dyn Entropy>,
        now: Timestamp,
        own_domains: Vec<String>,
    ) -> Result<Self, OpenError> {
        Ok(Self { sealer: Sealer::new(masters).ok_or(OpenError::NoMasterKey)?, entropy, now, own_domains })
    }
}

/// The values that the steps change. Those that have expired but were not removed yet are among them.
///
/// A value that cannot be decrypted or decoded is logged and left as it is, so that one damaged record cannot keep the
/// portal down.
pub struct Data<'a> {
    values: &'a Values,
    jobs: &'a Table,
    context: &'a Context,
    pub lookup: LookupKey,
}

impl<'a> Data<'a> {
    pub(crate) fn new(values: &'a Values, jobs: &'a Table, context: &'a Context) -> Result<Self> {
        let key = Key::new("postern", "lookup-key");
        let Some(Content::Record(record, _)) = values.get(&key, ValueKind::Record)? else {
            return Err(OpenError::IdentityLost(key.name().to_owned()).into());
        };
        let plaintext = context.sealer.open(&key, &record.value).ok();
        let bytes = plaintext.and_then(|bytes| bytes.as_slice().try_into().ok()).ok_or(OpenError::WrongMasterKey)?;
        Ok(Self { values, jobs, context, lookup: LookupKey::new(Secret::new(bytes)) })
    }

    /// Returns what the clock shows, which may be wrong.
    pub const fn now(&self) -> Timestamp {
        self.context.now
    }

    pub fn is_own_domain(&self, domain: &str) -> bool {
        self.context.own_domains.iter().any(|own| own == domain)
    }

    /// Returns a new, empty table.
    pub fn table(&self) -> Table {
        Table::beside(self.values)
    }

    /// Iterates over the values of every kind whose keys `filter` accepts, grouped by slot, and with names of the same
    /// length in ascending order. Values that are added meanwhile may be returned too.
    pub fn select(&self, filter: impl Fn(&Key) -> bool) -> impl Iterator<Item = Result<StoredValue>> {
        self.values.select(filter).map(|value| Ok(value?))
    }

    /// Returns a record as it is stored.
    pub fn stored(&self, key: &Key) -> Result<Option<StoredValue>> {
        Ok(self.values.get(key, ValueKind::Record)?.map(|content| StoredValue { key: key.clone(), content }))
    }

    /// Adds or replaces a value as it is stored.
    pub fn insert(&self, key: &Key, content: &Content) -> Result<()> {
        self.values.insert(key, content)?;
        Ok(())
    }

    /// Removes the values of every kind at `key`.
    pub fn remove(&self, key: &Key) -> Result<()> {
        let kinds = [ValueKind::Record, ValueKind::Attempts, ValueKind::Log, ValueKind::Sum];
        Ok(kinds.into_iter().try_for_each(|kind| self.values.remove(key, kind))?)
    }

    pub fn remove_all(&self, filter: impl Fn(&Key) -> bool) -> Result<()> {
        self.values.remove_if(filter, |_| Ok(true))?;
        Ok(())
    }

    pub fn decrypt(&self, key: &Key, sealed: &[u8]) -> Option<Zeroizing<Vec<u8>>> {
        self.context.sealer.open(key, sealed).ok()
    }

    pub fn encrypt(&self, key: &Key, plaintext: &[u8]) -> Vec<u8> {
        self.context.sealer.seal(key, plaintext, &*self.context.entropy)
    }

    /// Decrypts and decodes a record, a log entry or a job, without logging a failure.
    pub fn open(&self, key: &Key, sealed: &[u8]) -> Option<Value> {
        rmpv::decode::read_value(&mut self.decrypt(key, sealed)?.as_slice()).ok()
    }

    /// Encodes and encrypts a record, a log entry or a job.
    pub fn seal(&self, key: &Key, value: &Value) -> Result<Vec<u8>> {
        let mut plaintext = Zeroizing::new(Vec::new());
        rmpv::encode::write_value(&mut *plaintext, value).with_context(|| format!("cannot encode {key}"))?;
        Ok(self.encrypt(key, &plaintext))
    }

    /// Returns the contents of a record, or `None` if the value is unreadable or of another kind.
    pub fn read(&self, StoredValue { key, content }: &StoredValue) -> Option<Value> {
        let Content::Record(record, _) = content else { return None };
        self.open_or_log(key, &record.value)
    }

    /// Returns the contents of the record at `key`, unless it is missing or unreadable.
    pub fn get(&self, key: &Key) -> Result<Option<Value>> {
        Ok(self.stored(key)?.and_then(|stored| self.read(&stored)))
    }

    /// Adds or replaces a record.
    pub fn put(&self, key: &Key, value: &Value, expires_at: Option<Timestamp>) -> Result<()> {
        self.insert(key, &record(self.seal(key, value)?, expires_at))
    }

    /// Lets `change` rewrite each record and each log entry whose key `filter` accepts. They keep their expiry.
    pub fn edit(
        &self,
        filter: impl Fn(&Key) -> bool,
        mut change: impl FnMut(&Key, &mut Value) -> Result<()>,
    ) -> Result<()> {
        for stored in self.select(filter) {
            let StoredValue { key, mut content } = stored?;
            let mut is_changed = false;
            // An empty entry is what remains of a log that was cleared.
            for sealed in ciphertexts(&mut content).iter_mut().filter(|sealed| !sealed.is_empty()) {
                let Some(before) = self.open_or_log(&key, sealed) else { continue };
                let mut after = before.clone();
                change(&key, &mut after)?;
                if after != before {
                    *sealed = self.seal(&key, &after)?;
                    is_changed = true;
                }
            }
            if is_changed {
                self.insert(&key, &content)?;
            }
        }
        Ok(())
    }

    /// Moves a value of any kind to another key. The key is part of the encryption, so it is encrypted again. An
    /// unreadable value moves too, because leaving it out could free the address or the name that it blocks.
    pub fn relocate(&self, StoredValue { key, mut content }: StoredValue, to: &Key) -> Result<()> {
        for sealed in ciphertexts(&mut content) {
            if let Some(plaintext) = self.decrypt(&key, sealed) {
                *sealed = self.encrypt(to, &plaintext);
            }
        }
        self.values.remove(&key, ValueKind::of(&content))?;
        self.insert(to, &content)
    }

    /// Lets `change` rewrite each queued job. A job for which it returns `false` is dropped. A backup has no jobs. Those
    /// of versions up to 5 may be in the lane of notifications, whatever they are.
    pub fn edit_jobs(&self, mut change: impl FnMut(&mut Job) -> Result<bool>) -> Result<()> {
        for entry in self.jobs.entries() {
            let (name, mut job) = entry?;
            if change(&mut job)? {
                self.jobs.insert(&name, &job)?;
            } else {
                self.jobs.remove(&name)?;
            }
        }
        Ok(())
    }

    fn open_or_log(&self, key: &Key, sealed: &[u8]) -> Option<Value> {
        let value = self.open(key, sealed);
        if value.is_none() {
            tracing::error!(%key, "the upgrade leaves an unreadable record as it is");
        }
        value
    }
}

/// Returns a record with these bytes.
pub const fn record(value: Vec<u8>, expires_at: Option<Timestamp>) -> Content {
    Content::Record(LoadedRecord { value, revision: Revision(0) }, expires_at)
}

/// Returns when a value expires, or `None` if it stays.
pub const fn expiry(content: &Content) -> Option<Timestamp> {
    match content {
        Content::Record(_, expires_at) | Content::Log(_, expires_at) => *expires_at,
        Content::Attempts(_, expires_at) => Some(*expires_at),
        Content::Sum(_) => None,
    }
}

fn ciphertexts(content: &mut Content) -> &mut [Vec<u8>] {
    match content {
        Content::Record(record, _) => std::slice::from_mut(&mut record.value),
        Content::Log(entries, _) => entries,
        Content::Attempts(..) | Content::Sum(_) => &mut [],
    }
}

/// Runs `test` on data that has only a lookup key.
#[cfg(test)]
pub fn with_empty_data(test: impl FnOnce(&Data<'_>)) {
    let context = test_context(Timestamp::from_secs(1_800_000_000));
    let values = test_scratch().values();
    let key = Key::new("postern", "lookup-key");
    values.insert(&key, &record(context.sealer.seal(&key, &[2; 32], &*context.entropy), None)).expect("a database");
    test(&Data::new(&values, &Table::beside(&values), &context).expect("a lookup key"));
}

#[cfg(test)]
pub fn test_context(now: Timestamp) -> Context {
    let entropy = Arc::new(postern_testing::SeededEntropy::new(9));
    Context::new(&[Secret::new([1; 32])], entropy, now, vec!["example.org".to_owned()]).expect("a master key")
}

#[cfg(test)]
pub fn test_scratch() -> postern_backup::Scratch {
    postern_backup::Scratch::new(redb::backends::InMemoryBackend::new()).expect("a database")
}
