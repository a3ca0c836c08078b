//! The ordered list of store versions, each with the step that leads from it to the next.
//!
//! A step is a function from all values of one version to those of the next. It runs on a copy, so it may fail at any
//! point and need not be idempotent. It must not rely on derived or short-lived values, which backups lack. Once its
//! successor is released, a step never changes, unless it has a bug.

#[cfg(test)]
mod testing;
mod v11;
mod v13;
mod v14;
pub(crate) mod v15;
mod v3;
mod v5;
mod v7;
mod v8;

use anyhow::{Context as _, Result};
use postern_backup::Values;
use postern_core::port::Key;
use postern_maintenance::{OpenError, STORE_VERSION};

use crate::data::{Context, Data, Table};

struct Version {
    number: u32,
    /// The release that wrote it.
    release: &'static str,
    step: fn(&Data<'_>) -> Result<()>,
}

/// The earlier versions, oldest first. Any other number is refused.
const VERSIONS: &[Version] = &[
    // Version 3 opened these stores as they were, so its step reads the forms of both.
    Version { number: 1, release: "before 0.1.0", step: |_| Ok(()) },
    Version { number: 3, release: "before 0.1.0", step: v3::migrate },
    Version { number: 5, release: "0.1.0", step: v5::migrate },
    Version { number: 7, release: "0.2.0", step: v7::migrate },
    Version { number: 8, release: "0.3.0", step: v8::migrate },
    Version { number: 9, release: "0.4.0", step: |_| Ok(()) },
    Version { number: 10, release: "0.5.0", step: |_| Ok(()) },
    Version { number: 11, release: "0.6.0", step: v11::migrate },
    // Builds between 0.7.0 and 0.8.0 left the records as they were, so their step reads the forms of both.
    Version { number: 12, release: "0.7.0", step: |_| Ok(()) },
    Version { number: 13, release: "0.8.0-dev", step: v13::migrate },
    Version { number: 14, release: "0.8.0", step: v14::migrate },
    Version { number: 15, release: "0.9.0-dev", step: v15::migrate },
];

const _: () = assert!(VERSIONS[VERSIONS.len() - 1].number + 1 == STORE_VERSION, "a new store version needs a step");

/// Returns the release that wrote an earlier store version, or `None` if there was none.
pub(crate) fn release_of(version: u32) -> Option<&'static str> {
    VERSIONS.iter().find(|known| known.number == version).map(|known| known.release)
}

/// Returns whether data of this store version can be [migrated](migrate), or needs no migration.
pub fn is_known_version(version: u32) -> bool {
    version == STORE_VERSION || release_of(version).is_some()
}

/// Brings the values of a backup from `version` to the current store version.
///
/// # Errors
///
/// Fails if the version is unknown, or the master keys do not open the values.
pub fn migrate(values: &Values, version: u32, context: &Context) -> Result<()> {
    migrate_with_jobs(values, &Table::beside(values), version, context)
}

pub(crate) fn migrate_with_jobs(values: &Values, jobs: &Table, version: u32, context: &Context) -> Result<()> {
    if version == STORE_VERSION {
        return Ok(());
    }
    let first = VERSIONS.iter().position(|known| known.number == version);
    let first = first.ok_or_else(|| OpenError::UnsupportedVersion(version.to_string()))?;

    let data = Data::new(values, jobs, context)?;
    for Version { number, step, .. } in &VERSIONS[first..] {
        step(&data).with_context(|| format!("the data of store version {number} cannot be converted"))?;
    }

    // The steps encrypt with the newest master key. Encrypting the canary with it too keeps the store from opening
    // without that key.
    let canary = Key::new("postern", "canary");
    data.stored(&canary)?.map_or(Ok(()), |stored| data.relocate(stored, &canary))
}
