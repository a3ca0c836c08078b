//! Ordered indexes that are spread over several hash slots, because they grow with the number of users.

use futures::future::try_join_all;
use serde::de::DeserializeOwned;

use crate::backend::Backend;
use postern_core::engine::InternalError;
use postern_core::port::{IndexRange, Key, LoadedRecord, Order};

/// The number of slots of each index. Changing it changes the store layout.
const COUNT: u8 = 16;

/// A page of a list.
#[derive(Clone, Debug)]
pub struct Paged<T> {
    pub items: Vec<T>,
    /// The cursor of the next page, or `None` at the end of the list.
    pub next: Option<String>,
}

impl<T> Default for Paged<T> {
    fn default() -> Self {
        Self { items: Vec::new(), next: None }
    }
}

impl<T> Paged<T> {
    pub fn map<U>(self, convert: impl FnMut(T) -> U) -> Paged<U> {
        Paged { items: self.items.into_iter().map(convert).collect(), next: self.next }
    }
}

impl Paged<(Key, LoadedRecord)> {
    /// Decrypts the records. Corrupt ones are logged and skipped.
    pub(crate) fn decrypt<T: DeserializeOwned>(self, backend: &Backend) -> Result<Paged<T>, InternalError> {
        let open = |(key, record): &(Key, LoadedRecord)| backend.records.open(key, &record.value).map(Some);
        let items = self.items.iter().filter_map(|item| InternalError::skip_unreadable(open(item)).transpose());
        Ok(Paged { items: items.collect::<Result<_, _>>()?, next: self.next })
    }
}

/// A group of slots, named by its purpose.
#[derive(Clone, Copy)]
pub(crate) struct Partitions(pub &'static str);

impl Partitions {
    /// Returns the slot for a value. `selector` must be evenly distributed.
    pub fn slot(self, selector: u8) -> String {
        format!("{}-{}", self.0, selector % COUNT)
    }

    pub fn slots(self) -> impl Iterator<Item = String> {
        (0..COUNT).map(move |number| self.slot(number))
    }

    /// Returns up to `limit` records of `index`, merged from all slots. Positions must be unique among the slots.
    pub async fn page(
        self,
        backend: &Backend,
        index: &str,
        order: Order,
        mut after: Option<String>,
        limit: usize,
    ) -> Result<Paged<(Key, LoadedRecord)>, InternalError> {
        // Enough to fill a page in one round, unless the records are distributed unevenly.
        let per_slot = 2 * limit / usize::from(COUNT) + 4;
        let compare = |a: &str, b: &str| if order == Order::Ascending { a.cmp(b) } else { b.cmp(a) };
        let mut items = Vec::new();
        loop {
            let range =
                |slot| IndexRange { slot, index: index.to_owned(), order, after: after.clone(), limit: per_slot };
            let ranges: Vec<IndexRange> = self.slots().map(range).collect();
            let pages = try_join_all(ranges.iter().map(|range| backend.store.range(range, backend.now()))).await?;
            // Beyond the end of a full page, its slot may have records that were not read.
            let ends = pages.iter().filter_map(|page| Some(page.get(per_slot - 1)?.0.as_str()));
            after = ends.min_by(|a, b| compare(a, b)).map(str::to_owned);
            for (range, page) in ranges.iter().zip(pages) {
                let is_merged = |position: &str| after.as_deref().is_none_or(|end| compare(position, end).is_le());
                let merged = page.into_iter().filter(|(position, _)| is_merged(position));
                items.extend(merged.map(|(position, record)| (range.key(&position), record)));
            }
            if after.is_none() || items.len() > limit {
                break;
            }
        }
        items.sort_by(|(a, _), (b, _)| compare(a.name(), b.name()));
        let has_more = items.len() > limit;
        items.truncate(limit);
        let next = items.last().filter(|_| has_more).map(|(key, _)| position(key).to_owned());
        Ok(Paged { items, next })
    }
}

/// Returns the position of an ordered key.
pub(crate) fn position(key: &Key) -> &str {
    key.index_position().map_or("", |(_, position)| position)
}
