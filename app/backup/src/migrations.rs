//! The ordered list of migrations, which bring the data of every release since 0.2.0 to the current version.
//!
//! A migration changes records in memory and does no I/O, so the same code upgrades a store and restores a backup.

use std::collections::BTreeMap;

use postern_core::engine::{InternalError, RecordKey, records};
use postern_core::model::{EmailAddress, EnrolmentWindow, GroupId, Timestamp, User};
use postern_core::port::{Content, Entropy, Key, LoadedRecord, Revision, StoredValue};
use postern_core::rules::gate::Member;
use postern_core::rules::sign_up::AllowListEntry;
use postern_core::seal::Sealer;
use postern_identity::applications::tables::is_application;
use postern_identity::applications::{self, Application};
use postern_identity::users::{self, address_of, last_written};
use serde::Serialize;
use serde::de::DeserializeOwned;

/// All migrations, oldest first. Until the last one is released, a change of the layout adds its step there.
pub const MIGRATIONS: &[Migration] = &[Migration {
    from: 7,
    release: "0.2.0",
    steps: &[BIND_APP_PASSWORDS, OPEN_ENROLMENT_WINDOWS, NAME_ACCOUNTS_BY_ID, KEEP_LOGIN_NAMES],
}];

/// The version of the stored data that this binary reads and writes.
pub const STORE_VERSION: u32 = MIGRATIONS[MIGRATIONS.len() - 1].from + 1;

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
    pub apply: fn(&mut Dataset<'_>) -> Result<(), InternalError>,
}

/// Encrypted records, with their expiry.
pub(super) type SealedRecords = BTreeMap<Key, (LoadedRecord, Option<Timestamp>)>;

impl Migration {
    /// Removes the records that the steps use from `values`, and returns them.
    pub(super) fn take_records(&self, values: &mut Vec<StoredValue>) -> SealedRecords {
        let mut records = SealedRecords::new();
        values.retain(|StoredValue { key, content }| match content {
            Content::Record(record, expires_at) if self.steps.iter().any(|step| (step.uses)(key)) => {
                records.insert(key.clone(), (record.clone(), *expires_at));
                false
            }
            _ => true,
        });
        records
    }

    /// Runs all steps.
    pub(super) fn apply(
        &self,
        records: SealedRecords,
        sealer: &Sealer,
        entropy: &dyn Entropy,
        now: Timestamp,
    ) -> Result<SealedRecords, InternalError> {
        let mut dataset = Dataset { records, sealer, entropy, now };
        for step in self.steps {
            (step.apply)(&mut dataset)?;
        }
        Ok(dataset.records)
    }
}

/// The records that a migration works on.
pub struct Dataset<'a> {
    records: SealedRecords,
    sealer: &'a Sealer,
    entropy: &'a dyn Entropy,
    /// The time of the upgrade or the restore. If the clock is behind the data or over 30 days ahead of it, this is the
    /// time that the data has reached instead, so a deadline that is counted from it may have passed.
    pub now: Timestamp,
}

impl Dataset<'_> {
    /// Decodes the records that `filter` selects. An unreadable one is logged and skipped, so that one damaged record
    /// does not keep the portal down.
    pub fn read<T: DeserializeOwned>(&self, filter: fn(&Key) -> bool) -> Vec<(Key, T)> {
        let mut found = Vec::new();
        for (key, (record, _)) in self.records.iter().filter(|(key, _)| filter(key)) {
            match records::open(self.sealer, key, &record.value) {
                Ok(value) => found.push((key.clone(), value)),
                Err(error) => tracing::error!(%error, "skipped an unreadable record in a migration"),
            }
        }
        found
    }

    /// Replaces a record and keeps its expiry, or creates one that never expires.
    ///
    /// # Errors
    ///
    /// Fails if the record exceeds the size limit of its key.
    pub fn put<T: Serialize>(&mut self, key: &RecordKey<T>, value: &T) -> Result<(), InternalError> {
        let value = records::seal(self.sealer, key, value, self.entropy)?;
        let key = key.untyped();
        let expires_at = self.records.get(&key).and_then(|(_, expires_at)| *expires_at);

        self.records.insert(key, (LoadedRecord { value, revision: Revision(0) }, expires_at));
        Ok(())
    }

    /// Deletes a record.
    pub fn remove(&mut self, key: &Key) {
        self.records.remove(key);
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

fn is_user(key: &Key) -> bool {
    key.name() == users::tables::USER
}

/// Binds each app password to the stored applications that have its hosts.
const BIND_APP_PASSWORDS: Step = Step { uses: |key| is_user(key) || is_application(key), apply: bind_app_passwords };

fn bind_app_passwords(data: &mut Dataset<'_>) -> Result<(), InternalError> {
    let mut ids = BTreeMap::new();
    for (_, application) in data.read::<Application<GroupId>>(is_application) {
        let hosts = application.proxy().into_iter().flat_map(|proxy| &proxy.hosts);
        ids.extend(hosts.map(|host| (host.to_string(), application.id.clone())));
    }

    for (key, mut user) in data.read::<User>(is_user) {
        let Some(account) = user.account.as_mut().filter(|it| !it.app_passwords.is_empty()) else { continue };
        for password in &mut account.app_passwords {
            let stored = password.levels.keys().filter_map(|host| Some((host.clone(), ids.get(host)?.clone())));
            password.applications = stored.collect();
        }
        data.put(&RecordKey::of(key, User::MAX_BYTES), &user)?;
    }
    Ok(())
}

/// Gives existing accounts time to add a required second factor or a first key.
const OPEN_ENROLMENT_WINDOWS: Step = Step { uses: is_user, apply: open_enrolment_windows };

fn open_enrolment_windows(data: &mut Dataset<'_>) -> Result<(), InternalError> {
    for (key, mut user) in data.read::<User>(is_user) {
        if let Some(account) = &mut user.account
            && account.enrolment_window == EnrolmentWindow::default()
        {
            account.enrolment_window = EnrolmentWindow::starting_at(data.now);
            data.put(&RecordKey::of(key, User::MAX_BYTES), &user)?;
        }
    }
    Ok(())
}

/// Replaces each address in a stored rule with the account that has it. One without an account is removed, because it
/// may be a leaver's.
const NAME_ACCOUNTS_BY_ID: Step = Step { uses: |key| is_user(key) || is_application(key), apply: name_accounts_by_id };

fn name_accounts_by_id(data: &mut Dataset<'_>) -> Result<(), InternalError> {
    let mut accounts = data.read::<User>(is_user);
    accounts.retain(|(_, user)| user.account.is_some());
    // A restore can leave two accounts with one address. As in a rebuild, the one that is in use has it.
    accounts.sort_by_key(|(_, user)| (!user.is_disabled(), last_written(user)));
    let owner = |(key, user): &(Key, User)| Some((address_of(user).ok()??.normalized(), users::tables::owner(key)?));
    let owners: BTreeMap<_, _> = accounts.iter().filter_map(owner).collect();

    for (_, mut application) in data.read::<Application<GroupId>>(is_application) {
        let before = application.clone();
        for members in application.member_lists_mut() {
            members.retain_mut(|member| {
                let Member::Listed(AllowListEntry::Address(address)) = member else { return true };
                let Some(id) = owners.get(address.as_str()) else {
                    let address = address.parse().ok().as_ref().map(EmailAddress::masked);
                    tracing::warn!(application = before.name, address, "removed an address that no account has");
                    return false;
                };
                *member = Member::Account(*id);
                true
            });
        }

        if application != before {
            data.put(&applications::tables::application(&application.id), &application)?;
        }
    }
    Ok(())
}

/// Lets each linked account go on answering to its user name over RADIUS. The next directory run drops those names that
/// are not the entry's.
const KEEP_LOGIN_NAMES: Step = Step { uses: is_user, apply: keep_login_names };

fn keep_login_names(data: &mut Dataset<'_>) -> Result<(), InternalError> {
    for (key, mut user) in data.read::<User>(is_user) {
        if let Some(id) = users::tables::owner(&key)
            && let Some(account) = &mut user.account
            && let Some(link) = account.directory.as_mut().filter(|link| link.login_name.is_none())
        {
            link.login_name = Some(account.user_name.to_string());
            data.put(&users::tables::user(id), &user)?;
        }
    }
    Ok(())
}
