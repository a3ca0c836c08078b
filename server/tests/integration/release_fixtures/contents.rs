//! Reads everything in a store, so that two states of it can be compared.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;

use postern_core::port::{Content, IndexRange, Lane, Order, Scope, StoredValue};
use postern_core::seal::Sealer;
use redb::{Database, ReadableDatabase as _, ReadableTable as _, TableDefinition, TableHandle as _};
use strum::IntoEnumIterator as _;

use super::fixture::DATABASE_FILE;
use super::installation::Installation;
use super::redis::Redis;

/// The main table of the embedded store, in every layout.
pub const ROWS: TableDefinition<&[u8], &[u8]> = TableDefinition::new("rows");
const ENTRIES: TableDefinition<(&[u8], u64), &[u8]> = TableDefinition::new("entries");
const NUMBERS: TableDefinition<&str, u64> = TableDefinition::new("numbers");

/// The values that count the runs of commands, and so differ between equivalent stores.
const BOOKKEEPING: [&str; 2] = ["checkpoints", "backup-number"];

/// A description of each value in a store, by its name.
pub struct Contents(pub BTreeMap<String, String>);

impl Contents {
    /// Reads a store of any version, byte for byte.
    pub async fn raw(portal: &Installation) -> Self {
        let Some(redis) = &portal.redis else { return Self::of_database(portal) };
        Self(redis.values().await.into_iter().map(|(key, value)| (key, escape(&value))).collect())
    }

    fn of_database(portal: &Installation) -> Self {
        // Read a copy, because opening a database changes its file.
        let copy = tempfile::NamedTempFile::new().expect("a file");
        fs::copy(portal.path(DATABASE_FILE), &copy).expect("a store");
        let database = Database::open(&copy).expect("a database");
        let transaction = database.begin_read().expect("a database");

        let mut values = BTreeMap::new();
        for table in transaction.list_tables().expect("tables") {
            values.insert(format!("table {}", table.name()), String::new());
        }
        for row in transaction.open_table(ROWS).expect("a table").iter().expect("rows") {
            let (key, value) = row.expect("a row");
            values.insert(escape(key.value()), escape(value.value()));
        }
        for row in transaction.open_table(ENTRIES).expect("a table").iter().expect("rows") {
            let (key, value) = row.expect("a row");
            values.insert(format!("{} #{}", escape(key.value().0), key.value().1), escape(value.value()));
        }
        for row in transaction.open_table(NUMBERS).expect("a table").iter().expect("rows") {
            let (key, value) = row.expect("a row");
            values.insert(key.value().to_owned(), value.value().to_string());
        }
        Self(values)
    }

    /// Reads a store of the current version, without what differs by chance: nonces, revisions and the numbers of jobs.
    /// This empties the job queue.
    pub async fn decrypted(portal: &Installation) -> Self {
        let (store, now) = (portal.process.store().await, portal.timestamp());
        let sealer = Sealer::new(&portal.process.config().existing_master_keys().expect("a key")).expect("a key");
        let mut values = BTreeMap::new();

        let mut indexes = BTreeSet::new();
        let mut scan = store.scan(Scope::Everything, now).await.expect("a store");
        while let Some(page) = scan.next().await.expect("a store") {
            for value in page.iter().filter(|value| !BOOKKEEPING.contains(&value.key.name())) {
                let (kind, description) = describe(value, &sealer);
                values.insert(format!("{kind} {}", value.key), description);
                let index = value.key.index_position().map(|(index, _)| index.to_owned());
                indexes.extend(index.map(|index| (value.key.slot().to_owned(), index)));
            }
        }

        // Redis keeps the order of an index apart from its records.
        for (slot, index) in indexes {
            let name = format!("index {slot} {index}");
            let range = IndexRange { slot, index, order: Order::Ascending, after: None, limit: 100 };
            let records = store.range_all(range, now).await.expect("a store");
            values.insert(name, records.into_iter().map(|(position, _)| position + " ").collect());
        }

        for lane in Lane::iter() {
            let mut jobs = Vec::new();
            for (id, job) in store.jobs(lane, 0).await.expect("a store").unwrap_or_default() {
                store.finish(id).await.expect("a store");
                jobs.push((job.expires_at, job.value.len()));
            }
            jobs.sort();
            values.insert(format!("jobs {lane:?}"), format!("{jobs:?}"));
        }

        // This finds the keys that no scan returns, such as those with old names.
        values.extend(portal.redis.iter().flat_map(Redis::keys).map(|key| (key, String::new())));
        Self(values)
    }

    /// Returns the names of the values that differ, or that only one side has.
    pub fn differences<'a>(&'a self, other: &'a Self) -> BTreeSet<&'a String> {
        self.0.keys().chain(other.0.keys()).filter(|name| self.0.get(*name) != other.0.get(*name)).collect()
    }

    #[track_caller]
    pub fn assert_same_as(&self, expected: &Self, context: &str) {
        let differences = self.differences(expected);
        if let Some(&first) = differences.first() {
            let (found, expected) = (self.0.get(first), expected.0.get(first));
            panic!("{context}: {differences:#?} differ. The first is\n{found:?} instead of\n{expected:?}");
        }
    }
}

/// Returns the kind of a value, and a description of its contents.
fn describe(StoredValue { key, content }: &StoredValue, sealer: &Sealer) -> (&'static str, String) {
    let open = |bytes: &Vec<u8>| sealer.open(key, bytes).map_or_else(|_| escape(bytes), |plain| escape(&plain));
    match content {
        Content::Record(record, expiry) => ("record", format!("{} until {expiry:?}", open(&record.value))),
        Content::Log(entries, expiry) => {
            ("log", format!("{:?} until {expiry:?}", entries.iter().map(open).collect::<Vec<_>>()))
        }
        Content::Attempts(..) => ("attempts", format!("{content:?}")),
        Content::Sum(sum) => ("sum", sum.to_string()),
    }
}

fn escape(bytes: &[u8]) -> String {
    bytes.escape_ascii().to_string()
}
