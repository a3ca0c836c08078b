//! The ordered list of migrations. They upgrade data from Postern 0.6.0 or later to the current store version.
//!
//! A migration changes records in a [scratch database](super::Scratch), so the same code upgrades a store and restores
//! a backup.

use std::collections::HashSet;

use postern_core::engine::{InternalError, RecordKey, records};
use postern_core::model::QuorumId;
use postern_core::port::{Content, Entropy, Key, LoadedRecord, Revision, StoredValue};
use postern_core::seal::Sealer;
use rmpv::Value;
use serde::Serialize;
use serde::de::DeserializeOwned;

use super::scratch::{ValueKind, Values};
use super::tables::{organisation_marker, quorum_session};

/// All migrations, oldest first. As long as the last migration has not been released, a further change to the data
/// layout adds its step to that migration.
pub const MIGRATIONS: &[Migration] = &[
    Migration { from: 11, release: "0.6.0", steps: &[MARK_AS_ORGANISATION] },
    Migration { from: 12, release: "0.7.0", steps: &[KEEP_DRILLS_AND_NEW_SHARES] },
];

/// Marks the store as used by the full build (the one with the feature `organisation`). Every earlier release included
/// single sign-on and the directory, so any store from those releases may depend on them.
const MARK_AS_ORGANISATION: Step =
    Step { uses: |key| *key == *organisation_marker(), apply: |records| records.put(&organisation_marker(), &()) };

/// Removes the expiry from the quorum's drills, and from the sessions that have replaced a set of shares and so hold
/// the new ones. Those sessions forget who asked and why, which was kept only for the audit event.
const KEEP_DRILLS_AND_NEW_SHARES: Step = Step {
    uses: |key| matches!(key.name(), "quorum" | "quorum-drill" | "quorum-retired"),
    apply: |records| {
        let replacements = records.read::<QuorumId>(|key| key.name() == "quorum-retired")?;
        let slots: HashSet<_> = replacements.iter().map(|(_, session)| session.to_string()).collect();
        for (key, mut session) in records.read::<Value>(|key| key.name() == "quorum")? {
            let Value::Map(fields) = &mut session else { continue };
            if !slots.contains(key.slot()) {
                continue;
            }
            for (name, value) in fields {
                match name.as_str() {
                    Some("requester") => *value = Value::Nil,
                    Some("reason") => *value = "".into(),
                    _ => {}
                }
            }
            records.put(&quorum_session(key.slot()), &session)?;
        }
        records
            .remove_expiry(|key| key.name() == "quorum-drill" || (key.name() == "quorum" && slots.contains(key.slot())))
    },
};

/// The store version that results from [`MARK_AS_ORGANISATION`].
pub(super) const FIRST_VERSION_WITH_ORGANISATION_MARKER: u32 = 12;

/// The version of the stored data that this binary reads and writes.
pub const STORE_VERSION: u32 = MIGRATIONS[MIGRATIONS.len() - 1].from + 1;

/// The oldest version of the stored data that this binary can upgrade or restore.
pub const OLDEST_STORE_VERSION: u32 = MIGRATIONS[0].from;

/// The release that can upgrade data which is too old for this binary. Error messages name it.
pub const INTERMEDIATE_RELEASE: &str = "Postern 0.6.0";

/// Brings data from one version to the next.
pub struct Migration {
    /// The store version that the migration starts from.
    pub from: u32,
    /// The first release that wrote that version.
    pub release: &'static str,
    /// The steps, which run in order. The list is empty if the new types can decode the old records as they are.
    pub steps: &'static [Step],
}

/// One step of a migration, which makes a single change to the way that data is stored.
pub struct Step {
    /// Selects the records that the step reads, changes or creates. A step must not read derived records (indexes that
    /// are rebuilt from the accounts), because backups do not contain them.
    pub uses: fn(&Key) -> bool,
    /// Changes the records. This must be idempotent, because after a crash it runs again on a mix of old and migrated
    /// records. Deletions are written to the store last.
    pub apply: fn(&Dataset<'_>) -> Result<(), InternalError>,
}

impl Migration {
    /// Returns whether [`Self::apply`] needs the record at `key`.
    pub(super) fn uses(&self, key: &Key) -> bool {
        self.steps.iter().any(|step| (step.uses)(key))
    }

    /// Runs all steps. Each record that they change gets revision 0, which marks it as changed.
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
    /// Decodes the records that `filter` selects, and passes each to `visit`. An unreadable record is logged and
    /// skipped, so that a single damaged record cannot prevent the upgrade and keep the portal down.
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

    /// Decodes the records that `filter` selects, and returns them all at once. Use [`Self::for_each`] if they may not
    /// fit in memory.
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

    /// Makes the records that `filter` selects stay until they are deleted.
    fn remove_expiry(&self, filter: impl Fn(&Key) -> bool) -> Result<(), InternalError> {
        for value in self.values.select(filter) {
            let StoredValue { key, content: Content::Record(record, Some(_)) } = value? else { continue };
            self.values.insert(&key, &Content::Record(LoadedRecord { revision: Revision(0), ..record }, None))?;
        }
        Ok(())
    }

    /// Deletes a record.
    pub fn remove(&self, key: &Key) -> Result<(), InternalError> {
        Ok(self.values.remove(key, ValueKind::Record)?)
    }
}

/// Returns the migrations that are needed to upgrade data from `version`, or `None` if the version is unknown.
pub fn pending_migrations(version: u32) -> Option<&'static [Migration]> {
    if version == STORE_VERSION {
        return Some(&[]);
    }

    let first = MIGRATIONS.iter().position(|migration| migration.from == version)?;
    Some(&MIGRATIONS[first..])
}
