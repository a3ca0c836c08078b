//! The ordered list of migrations, which bring the data of every release since 0.6.0 to the current version.
//!
//! A migration changes records in a [scratch database](super::Scratch), so the same code upgrades a store and
//! restores a backup.

use postern_core::engine::{InternalError, RecordKey, records};
use postern_core::port::{Content, Entropy, Key, LoadedRecord, Revision, StoredValue};
use postern_core::seal::Sealer;
use serde::Serialize;
use serde::de::DeserializeOwned;

use super::scratch::{ValueKind, Values};
use super::tables::organisation_marker;

/// All migrations, oldest first. Until the last one is released, a change of the layout adds its step there.
pub const MIGRATIONS: &[Migration] = &[Migration { from: 11, release: "0.6.0", steps: &[MARK_AS_ORGANISATION] }];

/// Every earlier release had single sign-on and the directory, so its stores get the marker of the full build.
const MARK_AS_ORGANISATION: Step =
    Step { uses: |key| *key == *organisation_marker(), apply: |records| records.put(&organisation_marker(), &()) };

/// The version to which [`MARK_AS_ORGANISATION`] leads.
pub(super) const FIRST_VERSION_WITH_ORGANISATION_MARKER: u32 = 12;

/// The version of the stored data that this binary reads and writes.
pub const STORE_VERSION: u32 = MIGRATIONS[MIGRATIONS.len() - 1].from + 1;

/// The oldest version of the stored data that this binary can upgrade or restore.
pub const OLDEST_STORE_VERSION: u32 = MIGRATIONS[0].from;

/// Names the release that can still read older data, for error messages.
pub const INTERMEDIATE_RELEASE: &str = "Postern 0.6.0";

/// Brings data from one version to the next.
pub struct Migration {
    /// The version that it applies to.
    pub from: u32,
    /// The first release that wrote that version.
    pub release: &'static str,
    /// Run in order. There are none if the new types can decode the old records.
    pub steps: &'static [Step],
}

/// One change of the layout.
pub struct Step {
    /// Selects the records that the step looks up, changes or creates. Derived records are not in backups, so a lookup
    /// must not rely on them.
    pub uses: fn(&Key) -> bool,
    /// Must be idempotent: after a crash it runs again, on a mix of old and migrated records. Deletions are stored last.
    pub apply: fn(&Dataset<'_>) -> Result<(), InternalError>,
}

impl Migration {
    /// Returns whether [`Self::apply`] needs the record at `key`.
    pub(super) fn uses(&self, key: &Key) -> bool {
        self.steps.iter().any(|step| (step.uses)(key))
    }

    /// Runs all steps. A changed record gets the revision 0.
    ///
    /// # Errors
    ///
    /// Fails if a step fails.
    pub fn apply(&self, values: &Values, sealer: &Sealer, entropy: &dyn Entropy) -> Result<(), InternalError> {
        let dataset = Dataset { values, sealer, entropy };
        self.steps.iter().try_for_each(|step| (step.apply)(&dataset))
    }
}

/// The records that a migration works on.
pub struct Dataset<'a> {
    values: &'a Values,
    sealer: &'a Sealer,
    entropy: &'a dyn Entropy,
}

impl Dataset<'_> {
    /// Decodes the records that `filter` selects, and passes each to `visit`. An unreadable one is logged and skipped,
    /// so that one damaged record does not keep the portal down.
    pub fn for_each<T: DeserializeOwned>(
        &self,
        filter: fn(&Key) -> bool,
        mut visit: impl FnMut(Key, T) -> Result<(), InternalError>,
    ) -> Result<(), InternalError> {
        for value in self.values.select(filter) {
            let StoredValue { key, content: Content::Record(record, _) } = value? else { continue };
            match records::open(self.sealer, &key, &record.value) {
                Ok(value) => visit(key, value)?,
                Err(error) => tracing::error!(%error, "skipped an unreadable record in a migration"),
            }
        }
        Ok(())
    }

    /// Like [`Self::for_each`], for records that are few enough to fit in memory.
    pub fn read<T: DeserializeOwned>(&self, filter: fn(&Key) -> bool) -> Result<Vec<(Key, T)>, InternalError> {
        let mut found = Vec::new();
        self.for_each(filter, |key, value| {
            found.push((key, value));
            Ok(())
        })?;
        Ok(found)
    }

    /// Replaces a record and keeps its expiry, or creates one that never expires.
    ///
    /// # Errors
    ///
    /// Fails if the record exceeds the size limit of its key.
    pub fn put<T: Serialize>(&self, key: &RecordKey<T>, value: &T) -> Result<(), InternalError> {
        let value = records::seal(self.sealer, key, value, self.entropy)?;
        let expires_at = match self.values.get(key, ValueKind::Record)? {
            Some(Content::Record(_, expires_at)) => expires_at,
            _ => None,
        };

        self.values.insert(key, &Content::Record(LoadedRecord { value, revision: Revision(0) }, expires_at))?;
        Ok(())
    }

    /// Deletes a record.
    pub fn remove(&self, key: &Key) -> Result<(), InternalError> {
        Ok(self.values.remove(key, ValueKind::Record)?)
    }
}

/// Returns the migrations that data of `version` has yet to go through, or `None` if the version is unknown.
pub fn pending_migrations(version: u32) -> Option<&'static [Migration]> {
    if version == STORE_VERSION {
        return Some(&[]);
    }

    let first = MIGRATIONS.iter().position(|migration| migration.from == version)?;
    Some(&MIGRATIONS[first..])
}
