//! From store versions 12 (0.7.0) and 13 to 14.
//!
//! No release up to 0.7.0 rewrote a record whose type had only gained fields, so the data can hold the forms of all of
//! them. This step leaves one form, which the types of version 14 read without defaults.

mod accounts;
mod fix;
mod forms;
mod quorum;
#[cfg(test)]
mod tests;

use anyhow::Result;
use postern_core::port::Key;

use crate::data::{Data, Job};

pub fn migrate(data: &Data<'_>) -> Result<()> {
    data.remove_all(|key| forms::OBSOLETE.iter().any(|name| is_named(key, name)))?;
    quorum::keep_drills_and_new_shares(data)?;
    accounts::remove_expiry(data)?;

    let fixes_of = |key: &Key| forms::RECORDS.iter().find(|(name, _)| is_named(key, name));
    data.edit(
        |key| fixes_of(key).is_some(),
        |key, value| {
            if let Some((_, fixes)) = fixes_of(key) {
                fix::apply(fixes, value)?;
            }
            if key.name() == accounts::USER {
                accounts::estimate_missing_fields(value);
            }
            Ok(())
        },
    )?;
    data.edit_jobs(|job| rewrite_job(data, job))
}

/// A `name` that ends with a slash stands for all names that begin with it.
fn is_named(key: &Key, name: &str) -> bool {
    if name.ends_with('/') { key.name().starts_with(name) } else { key.name() == name }
}

/// Returns whether the job stays in the queue.
fn rewrite_job(data: &Data<'_>, job: &mut Job) -> Result<bool> {
    for (slot, name, fixes) in forms::JOBS {
        let key = Key::new(slot, name);
        let Some(mut value) = data.open(&key, &job.value) else { continue };
        // 0.7.0 put held emails into the ordinary lanes. They must not be sent, because nobody has verified their
        // recipients' addresses.
        if !value["Held"].is_nil() {
            return Ok(false);
        }
        fix::apply(fixes, &mut value)?;
        job.value = data.seal(&key, &value)?;
        break;
    }
    Ok(true)
}
