//! Lets the tests of the steps write and read records as JSON.

use postern_core::port::Key;

use crate::data::Data;

pub fn value(json: &serde_json::Value) -> rmpv::Value {
    rmpv::ext::to_value(json).expect("a value")
}

pub fn put(data: &Data<'_>, key: &Key, json: &serde_json::Value) {
    data.put(key, &value(json), None).expect("a database");
}

/// Returns null if the record is missing.
pub fn get(data: &Data<'_>, key: &Key) -> serde_json::Value {
    serde_json::to_value(data.get(key).expect("a database")).expect("JSON")
}
