//! Side tables for the steps.

use anyhow::Result;
use postern_backup::{ValueKind, Values};
use postern_core::port::{Content, Key, StoredValue};
use serde::Serialize;
use serde::de::DeserializeOwned;

use super::record;

/// A collection in the temporary database, in which a step keeps what would not fit in memory. It is not encrypted, so
/// secrets and addresses go in only as [ciphertext](super::Data::seal) or as keyed hashes.
pub struct Table(Values);

impl Table {
    pub(crate) fn beside(values: &Values) -> Self {
        Self(values.another())
    }

    /// Adds or replaces an entry. Returns whether it is new.
    pub fn insert(&self, name: &str, value: &impl Serialize) -> Result<bool> {
        Ok(self.0.insert(&Key::new("", name), &record(rmp_serde::to_vec(value)?, None))?)
    }

    pub fn get<T: DeserializeOwned>(&self, name: &str) -> Result<Option<T>> {
        self.0.get(&Key::new("", name), ValueKind::Record)?.as_ref().map(Self::decode).transpose()
    }

    pub fn remove(&self, name: &str) -> Result<()> {
        Ok(self.0.remove(&Key::new("", name), ValueKind::Record)?)
    }

    /// Iterates over the entries. Names of the same length come in ascending order.
    pub fn entries<T: DeserializeOwned>(&self) -> impl Iterator<Item = Result<(String, T)>> {
        self.0.select(|_| true).map(|value| {
            let StoredValue { key, content } = value?;
            Ok((key.name().to_owned(), Self::decode(&content)?))
        })
    }

    fn decode<T: DeserializeOwned>(content: &Content) -> Result<T> {
        let Content::Record(record, _) = content else { unreachable!("a table holds only records") };
        Ok(rmp_serde::from_slice(&record.value)?)
    }
}
