//! The ordered list of migrations, which bring the data of every release since 0.2.0 to the current version.
//!
//! A migration changes records in a [scratch database](super::Scratch), so the same code upgrades a store and
//! restores a backup.

use std::collections::BTreeMap;

use postern_core::engine::{InternalError, RecordKey, records};
use postern_core::model::{Account, EmailAddress, EnrolmentWindow, Group, GroupId, GroupName, Timestamp, User, UserId};
use postern_core::port::{Content, Entropy, Key, LoadedRecord, Revision, StoredValue};
use postern_core::rules::AllowListEntry;
use postern_core::rules::gate::Member;
use postern_core::seal::Sealer;
use postern_identity::accounts::{self, address_of, last_written};
use postern_identity::applications::tables::{is_application, is_group};
use postern_identity::applications::{self, Application, Groups, SentGroup, SentGroups};
use serde::Serialize;
use serde::de::DeserializeOwned;

use super::clock::{plausible_time, tells_time};
use super::scratch::{ValueKind, Values};

/// All migrations, oldest first. Until the last one is released, a change of the layout adds its step there.
pub const MIGRATIONS: &[Migration] = &[
    Migration { from: 7, release: "0.2.0", steps: &[ACCOUNTS_AND_RULES] },
    Migration { from: 8, release: "0.3.0", steps: &[SENT_GROUPS] },
    Migration { from: 9, release: "0.4.0", steps: &[] },
];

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
    pub apply: fn(&Dataset<'_>) -> Result<(), InternalError>,
}

impl Migration {
    /// Returns whether [`Self::apply`] needs the record at `key`.
    pub(super) fn uses(&self, key: &Key) -> bool {
        self.steps.iter().any(|step| (step.uses)(key)) || tells_time(key)
    }

    /// Runs all steps. A changed record gets the revision 0.
    ///
    /// # Errors
    ///
    /// Fails if a step fails.
    pub fn apply(
        &self,
        values: &Values,
        sealer: &Sealer,
        entropy: &dyn Entropy,
        now: Timestamp,
    ) -> Result<(), InternalError> {
        let dataset = Dataset { values, sealer, entropy, now: plausible_time(values, sealer, now)? };
        self.steps.iter().try_for_each(|step| (step.apply)(&dataset))
    }
}

/// The records that a migration works on.
pub struct Dataset<'a> {
    values: &'a Values,
    sealer: &'a Sealer,
    entropy: &'a dyn Entropy,
    /// The time of the upgrade or the restore. If the clock is behind the data or over 30 days ahead of it, this is the
    /// time that the data has reached instead, so a deadline that is counted from it may have passed.
    pub now: Timestamp,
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

fn is_user(key: &Key) -> bool {
    key.name() == accounts::tables::USER
}

/// The changes since 0.2.0. They share a step, so that each account is decoded and encrypted only once.
const ACCOUNTS_AND_RULES: Step =
    Step { uses: |key| is_user(key) || is_application(key), apply: migrate_accounts_and_rules };

fn migrate_accounts_and_rules(data: &Dataset<'_>) -> Result<(), InternalError> {
    let mut stored_applications = data.read::<Application<GroupId>>(is_application)?;
    let application_ids = application_ids_by_host(&stored_applications);
    let mut claims = listed_addresses(&mut stored_applications);

    data.for_each(is_user, |key, mut user: User| {
        let (Some(id), Some(account)) = (accounts::tables::owner(&key), &mut user.account) else { return Ok(()) };
        let mut is_changed = bind_app_passwords(account, &application_ids);
        is_changed |= open_enrolment_window(account, data.now);
        is_changed |= keep_login_name(account);
        is_changed |= begin_last_accesses(account, data.now);

        if is_changed {
            data.put(&accounts::tables::user(id), &user)?;
        }
        if let Ok(Some(address)) = address_of(&user)
            && let Some(claimants) = claims.get_mut(&address.normalized())
        {
            claimants.push((!user.is_disabled(), last_written(&user), id));
        }
        Ok(())
    })?;

    for (_, before) in stored_applications {
        let application = name_accounts_by_id(&before, &claims);
        if application != before {
            data.put(&applications::tables::application(&application.id), &application)?;
        }
    }
    Ok(())
}

fn application_ids_by_host(applications: &[(Key, Application<GroupId>)]) -> BTreeMap<String, String> {
    let mut ids = BTreeMap::new();
    for (_, application) in applications {
        let hosts = application.proxy().into_iter().flat_map(|proxy| &proxy.hosts);
        ids.extend(hosts.map(|host| (host.to_string(), application.id.clone())));
    }
    ids
}

/// Notes since when the account's use of applications is recorded. Returns whether that was not noted yet.
fn begin_last_accesses(account: &mut Account, now: Timestamp) -> bool {
    let is_new = account.last_accesses.complete_since().is_none();
    if is_new {
        account.last_accesses.mark_incomplete_before(now);
    }
    is_new
}

/// Binds each app password to the stored applications that have its hosts. Returns whether the account has any.
fn bind_app_passwords(account: &mut Account, ids: &BTreeMap<String, String>) -> bool {
    for password in &mut account.app_passwords {
        let stored = password.levels.keys().filter_map(|host| Some((host.clone(), ids.get(host)?.clone())));
        password.applications = stored.collect();
    }
    !account.app_passwords.is_empty()
}

/// Gives an existing account time to add a required second factor or a first key. Returns whether it had no window.
fn open_enrolment_window(account: &mut Account, now: Timestamp) -> bool {
    let is_missing = account.enrolment_window == EnrolmentWindow::default();
    if is_missing {
        account.enrolment_window = EnrolmentWindow::starting_at(now);
    }
    is_missing
}

/// Lets a linked account go on answering to its user name over RADIUS. The next directory run drops the name unless it
/// is the entry's. Returns whether the account has changed.
fn keep_login_name(account: &mut Account) -> bool {
    let Some(link) = account.directory.as_mut().filter(|link| link.login_name.is_none()) else { return false };
    link.login_name = Some(account.user_name.to_string());
    true
}

/// The accounts that have each address that a rule lists, with whether they are enabled and when they were last written.
type Claims = BTreeMap<String, Vec<(bool, Option<Timestamp>, UserId)>>;

fn listed_addresses(applications: &mut [(Key, Application<GroupId>)]) -> Claims {
    let mut claims = Claims::new();
    for member in applications.iter_mut().flat_map(|(_, application)| application.member_lists_mut()).flatten() {
        if let Member::Listed(AllowListEntry::Address(address)) = member {
            claims.insert(address.as_str().to_owned(), Vec::new());
        }
    }
    claims
}

/// Replaces each address in a stored rule with the account that has it. One without an account is removed, because it
/// may be a leaver's.
fn name_accounts_by_id(before: &Application<GroupId>, claims: &Claims) -> Application<GroupId> {
    let mut application = before.clone();
    for members in application.member_lists_mut() {
        members.retain_mut(|member| {
            let Member::Listed(AllowListEntry::Address(address)) = member else { return true };
            // A restore can leave two accounts with one address. As in a rebuild, the one that is in use has it.
            let Some((_, _, id)) = claims[address.as_str()].iter().max() else {
                let address = address.parse().ok().as_ref().map(EmailAddress::masked);
                tracing::warn!(application = before.name, address, "removed an address that no account has");
                return false;
            };
            *member = Member::Account(*id);
            true
        });
    }
    application
}

/// Version 0.3.0 sent an application the groups that it admits, besides those in its list. They join the list.
const SENT_GROUPS: Step = Step { uses: |key| is_application(key) || is_group(key), apply: complete_sent_groups };

fn complete_sent_groups(data: &Dataset<'_>) -> Result<(), InternalError> {
    let mut groups = Groups::default();
    for group in data.read::<Option<Group>>(is_group)?.into_iter().filter_map(|(_, group)| group) {
        groups.insert(group);
    }

    for (_, mut stored) in data.read::<Application<GroupId>>(is_application)? {
        let unlisted = groups_sent_besides_list(&stored.map_groups(&|id| groups.name(*id).cloned()));
        let SentGroups::Listed(entries) = &mut stored.sent_groups else { continue };

        for group in unlisted.iter().filter_map(|name| groups.find(name)) {
            let name = group.name.to_string();
            if entries.len() < SentGroups::MAX_ENTRIES {
                tracing::info!(application = stored.name, group = name, "listed a group that the application receives");
                entries.push(SentGroup { group: Some(group.id), name });
            } else {
                tracing::warn!(
                    application = stored.name,
                    group = name,
                    "the list is full, so a group is no longer sent"
                );
            }
        }

        data.put(&applications::tables::application(&stored.id), &stored)?;
    }
    Ok(())
}

/// A group with the name of the recipe's administrator role was never sent that way.
fn groups_sent_besides_list(application: &Application) -> Vec<GroupName> {
    let admin_role = application.openid().and_then(|openid| openid.recipe.as_ref()?.admin_role.as_ref());
    let is_admin_role = |group: &GroupName| admin_role.is_some_and(|role| role.eq_ignore_ascii_case(group.as_str()));
    application.unsent_groups().into_iter().filter(|group| !is_admin_role(group)).collect()
}
