//! From store version 15 to 16, which has one verdict on a loss. Before, that was a text, a marker, and two fields of
//! a commit counter in Redis.

use anyhow::Result;
use postern_backup::Values;
use postern_core::port::Key;
use postern_store::RawRedis;

use crate::data::{Data, record};

const COUNTER: &str = "{identity}:commits";

fn verdict() -> Key {
    Key::new("postern", "data-loss")
}

pub fn migrate(data: &Data<'_>) -> Result<()> {
    let marker = Key::new("postern", "data-loss/emptied");
    let is_emptied = data.stored(&marker)?.is_some();
    if is_emptied || data.stored(&verdict())?.is_some() {
        data.remove(&marker)?;
        data.insert(&verdict(), &record(format!(r#"{{"is_emptied":{is_emptied}}}"#).into_bytes(), None))?;
    }
    Ok(())
}

/// Adds the rollback that Redis has recorded to the migrated `values`.
pub async fn keep_rollback(redis: &RawRedis, values: &Values) -> Result<()> {
    let is_closed = redis.has_field(COUNTER, "access-lost").await?;
    if is_closed || (redis.has_field(COUNTER, "rolled-back-at").await? && !values.has_record(&verdict())?) {
        values.insert(&verdict(), &record(format!(r#"{{"is_closed":{is_closed}}}"#).into_bytes(), None))?;
    }
    Ok(())
}

/// Removes the counter and its bookmarks. Their hash still remembers replicas.
pub async fn remove_counter(redis: &RawRedis) -> Result<()> {
    let names = ["count", "last-access", "rolled-back-at", "access-lost"].map(str::to_owned);
    let fields: Vec<_> = (0..4_096).map(|bookmark| bookmark.to_string()).chain(names).collect();
    Ok(redis.delete_fields(COUNTER, &fields).await?)
}
