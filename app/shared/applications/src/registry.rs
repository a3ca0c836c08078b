//! Keeps this instance's [`Catalog`] current, and writes changes to applications and groups to the store.
//!
//! Every such change also overwrites a single record, the *marker*, and is committed only if the marker has not changed
//! since the catalog was read. This has two effects. Concurrent changes are validated one after the other, and an
//! instance can find out whether anything has changed by reading only the marker.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use parking_lot::RwLock;
use postern_core::engine::{Indexed, InternalError, Transaction};
use postern_core::metrics;
use postern_core::model::{Group, GroupId, Timestamp};
use postern_core::port::{Expect, Revision};

use crate::application::{Application, OpenIdApplication, Source};
use crate::catalog::{Catalog, StoredRecords};
use crate::declarations::Declarations;
use crate::fields::changed_values;
use crate::groups::Groups;
use crate::icon::IconImage;
use crate::tables::{self, DeclaredApplication, DeclaredApplications};
use postern_identity::Backend;
use postern_identity::accounts::tables::DELETIONS_LIMITS;
use postern_identity::audit::{Action, Actor, AuditLog, AuditedApplication};

/// How long a catalog is used before the store is asked for changes. The server refreshes the catalog more often than
/// this in the background, so that requests do not have to wait for the store.
const MAX_AGE: Duration = Duration::from_secs(2);

/// For how long the tombstone of a deleted group is kept, so that restoring a backup does not bring the group back.
/// Deleted accounts are remembered for the same time.
const TOMBSTONE_RETENTION: Duration = DELETIONS_LIMITS.0;

/// How many audit events about the configuration files one commit collects. Any remaining changes are audited in the
/// next commit.
const EVENTS_PER_COMMIT: usize = 200;

/// Provides the current catalog, and changes the stored applications and groups. Clones share the same catalog.
#[derive(Clone)]
pub struct Registry {
    pub(crate) backend: Arc<Backend>,
    pub(crate) audit: AuditLog,
    state: Arc<RwLock<State>>,
    /// A lock that is held while the records are loaded, so that a slow load cannot overwrite the result of a newer
    /// one.
    loading: Arc<tokio::sync::Mutex<()>>,
}

struct State {
    catalog: Arc<Catalog>,
    /// When the catalog was last confirmed to match the store. `None` if the store is known to have newer data.
    checked_at: Option<Timestamp>,
    /// Whether a change to the configuration files still has to be written to the audit log, because the last attempt
    /// failed.
    is_audit_due: bool,
}

/// The error returned when reloaded configuration files conflict with a stored application, and so are not applied.
#[derive(Debug, thiserror::Error)]
#[error("the configuration files conflict with a host of the existing application {application}. {problem}")]
pub struct ReloadError {
    /// The stored application that conflicts with the files.
    pub application: String,
    /// A sentence that explains the conflict.
    pub problem: String,
}

impl Registry {
    /// Loads the stored applications and groups. The applications from the configuration files are added later, by
    /// `declare`.
    ///
    /// # Errors
    /// Unreadable records are logged and skipped.
    pub async fn open(backend: Arc<Backend>, audit: AuditLog) -> Result<Self, InternalError> {
        let catalog = Catalog::new(Arc::default(), Arc::new(load(&backend).await?), &backend.settings, backend.now());
        let state = State { catalog: Arc::new(catalog), checked_at: Some(backend.now()), is_audit_due: false };
        Ok(Self { backend, audit, state: Arc::new(RwLock::new(state)), loading: Arc::default() })
    }

    /// Returns the catalog that was loaded last, without calling the store.
    pub fn last_known(&self) -> Arc<Catalog> {
        Arc::clone(&self.state.read().catalog)
    }

    /// Returns a catalog that is at most 2 seconds behind the store. Changes that this instance has made are always
    /// included.
    ///
    /// # Errors
    /// Fails if the catalog has to be refreshed and the store is unavailable.
    pub async fn current(&self) -> Result<Arc<Catalog>, InternalError> {
        let now = self.backend.now();
        {
            let State { catalog, checked_at, .. } = &*self.state.read();
            if checked_at.is_some_and(|at| (at..at + MAX_AGE).contains(&now)) && !self.is_outdated(catalog, now) {
                return Ok(Arc::clone(catalog));
            }
        }
        Box::pin(self.refresh()).await
    }

    /// Returns a catalog that includes every change that was committed before this call. If nothing has changed, this
    /// costs one read from the store.
    pub async fn refresh(&self) -> Result<Arc<Catalog>, InternalError> {
        let now = self.backend.now();
        let revision = load_revision(&self.backend).await?;
        self.refresh_if_changed(revision, now).await
    }

    /// Reloads the catalog if its revision differs from `revision`. Use this instead of [`Self::refresh`] if you have
    /// already read the marker's revision from the store. You must have read it at or after `now`.
    pub async fn refresh_if_changed(
        &self,
        revision: Option<Revision>,
        now: Timestamp,
    ) -> Result<Arc<Catalog>, InternalError> {
        if self.last_known().stored.revision != revision {
            let _loading = self.loading.lock().await;
            if self.last_known().stored.revision != revision {
                let stored = Arc::new(load(&self.backend).await?);
                self.rebuild(|catalog| (Arc::clone(&catalog.declarations), stored));
            }
        }

        if self.is_outdated(&self.last_known(), now) {
            self.rebuild(|catalog| (Arc::clone(&catalog.declarations), Arc::clone(&catalog.stored)));
        }
        let mut state = self.state.write();
        state.checked_at = Some(now);
        Ok(Arc::clone(&state.catalog))
    }

    /// Returns the application with this client id, which is untrusted input. An unknown id causes a refresh, so an
    /// application that was just registered on another instance is found too.
    ///
    /// # Errors
    /// Fails if this application's record is unreadable.
    pub async fn find_client(&self, client_id: &str) -> Result<Option<Arc<OpenIdApplication>>, InternalError> {
        match self.current().await?.client(client_id)? {
            None if Application::is_client_id(client_id) => self.refresh().await?.client(client_id),
            found => Ok(found),
        }
    }

    /// Returns the icon with this id, which is untrusted input. An unknown id causes a refresh, so an icon that was
    /// just uploaded on another instance is found too.
    ///
    /// # Errors
    /// Fails if the icon's record is unreadable.
    pub async fn load_icon(&self, icon_id: &str) -> Result<Option<IconImage>, InternalError> {
        let owner_in = |catalog: Arc<Catalog>| {
            catalog.applications().find(|it| it.icon_id.as_deref() == Some(icon_id)).map(|it| it.id.clone())
        };
        let mut owner = owner_in(self.current().await?);
        if owner.is_none() {
            owner = owner_in(self.refresh().await?);
        }
        let Some(owner) = owner else { return Ok(None) };

        self.backend.get(&tables::icon(&owner)).await
    }

    fn rebuild(&self, parts: impl FnOnce(&Catalog) -> (Arc<Declarations>, Arc<StoredRecords>)) {
        let mut state = self.state.write();
        let (declarations, stored) = parts(&state.catalog);
        let catalog = Catalog::new(declarations, stored, &self.backend.settings, self.backend.time_bounds().latest);

        state.catalog = Arc::new(catalog);
    }

    /// Sets what the configuration files declare, without checking for conflicts with stored applications. If the files
    /// claim the host of a stored application, that host admits nobody.
    pub fn declare(&self, declarations: Declarations) {
        self.rebuild(|catalog| (Arc::new(declarations), Arc::clone(&catalog.stored)));
    }

    /// Applies changed configuration files and audits the changes. The files are applied even while the store is
    /// unavailable, because they may take access away.
    ///
    /// # Errors
    /// Fails, and changes nothing, if the files newly claim a host that a stored application uses.
    pub async fn reload(&self, declarations: Declarations) -> Result<(), ReloadError> {
        if *self.last_known().declarations == declarations {
            return Ok(());
        }

        let current = self.refresh().await.unwrap_or_else(|_| self.last_known());
        let stored = Arc::clone(&current.stored);
        let changed = Catalog::new(
            Arc::new(declarations.clone()),
            stored,
            &self.backend.settings,
            self.backend.time_bounds().latest,
        );

        for application in changed.applications() {
            let known = current.host_problems(application);
            if let Some((host, problem)) = changed.host_problems(application).iter().find(|it| !known.contains(it)) {
                return Err(ReloadError { application: application.name.clone(), problem: problem.describe(host) });
            }
        }

        self.declare(declarations);
        self.audit_declarations().await;
        Ok(())
    }

    /// Compares the applications in the configuration files with the state that was last audited, and writes an audit
    /// event for each one that was added, changed or removed. An added application also gets a new
    /// [registration](Catalog::registration). If that fails, the error is logged, and [`Self::retry_audit`] tries again
    /// later.
    pub async fn audit_declarations(&self) {
        let result = self.write_audit_events(&self.last_known()).await;
        self.state.write().is_audit_due = result.is_err();
        metrics::best_effort("audit event", result);
    }

    /// Repeats `audit_declarations` if its last attempt failed.
    pub async fn retry_audit(&self) {
        if self.state.read().is_audit_due {
            self.audit_declarations().await;
        }
    }

    async fn write_audit_events(&self, catalog: &Catalog) -> Result<(), InternalError> {
        let in_files = catalog.applications().filter(|it| matches!(it.source, Source::ConfigFile | Source::RulesFile));
        let in_files: BTreeMap<_, _> = in_files.map(|it| (it.id.clone(), (it, self.summarize(it)))).collect();

        let key = tables::declared_applications();
        let mut tx = self.backend.begin();
        let mut is_first_audit = false;
        loop {
            let audited = tx.get(&key).await?;
            is_first_audit |= audited.is_none();
            let mut audited = audited.unwrap_or_default();

            let mut declared = DeclaredApplications::new();
            for (id, (_, summary)) in &in_files {
                let known = audited.get(id).map(|it| it.registration);
                let registration = known.unwrap_or_else(|| if is_first_audit { 0 } else { self.new_registration() });
                declared.insert(id.clone(), DeclaredApplication { registration, ..summary.clone() });
            }
            let ids: BTreeSet<String> = audited.keys().chain(declared.keys()).cloned().collect();
            let changed: Vec<String> = ids.into_iter().filter(|id| audited.get(id) != declared.get(id)).collect();
            if changed.is_empty() {
                return Ok(());
            }

            let mut events = 0;
            for id in changed {
                if events >= EVENTS_PER_COMMIT {
                    break;
                }
                let (action, name) = match (audited.remove(&id), declared.get(&id)) {
                    (None, Some(new)) => (Action::ApplicationRegistered, new.name.clone()),
                    (Some(_), Some(new)) => (Action::ApplicationChanged, new.name.clone()),
                    (old, None) => (Action::ApplicationRemoved, old.map_or_default(|old| old.name)),
                };
                audited.extend(declared.get(&id).map(|new| (id.clone(), new.clone())));

                let mut event = self.audit.event(action, Actor::SYSTEM, None).detail("configuration file");
                // The event lists all the new settings instead of the differences, because only a hash of the former
                // settings is stored.
                event.values = changed_values(None, in_files.get(&id).map(|(application, _)| *application));
                // Count one event for each value, because in the worst case the audit log needs a separate event for
                // each.
                events += event.values.len().max(1);
                self.audit.stage(&mut tx, event.application(AuditedApplication { id: Some(id), name }))?;
            }

            tx.put(&key, &audited, None)?;
            self.mark_changed(&mut tx)?;
            // A conflict can be ignored, because the next iteration reads again what is left to audit.
            tx.commit().await?.ignore_conflict();
        }
    }

    fn summarize(&self, application: &Application) -> DeclaredApplication {
        let hash = self.backend.lookup.name("application", &serde_json::json!(application).to_string());
        DeclaredApplication { name: application.audit_name(), hash, registration: 0 }
    }

    /// Returns a random number, so that nothing has to be remembered about the applications that were removed.
    fn new_registration(&self) -> u64 {
        let mut bytes = [0; 8];
        self.backend.entropy.fill(&mut bytes);
        u64::from_le_bytes(bytes)
    }

    /// Returns the catalog for use in a transaction. The transaction's commit fails if any application or group changes
    /// in the meantime.
    pub async fn read(&self, tx: &mut Transaction<'_>) -> Result<Arc<Catalog>, InternalError> {
        let catalog = self.refresh().await?;
        tx.expect(&tables::marker(), catalog.stored.revision.map_or(Expect::Absent, Expect::Revision));
        Ok(catalog)
    }

    /// Creates or replaces an application. As for every change to an application or a group, the transaction must first
    /// have [read](Self::read) the catalog.
    ///
    /// # Errors
    /// Fails if the application exceeds its size limit.
    pub fn put_application(
        &self,
        tx: &mut Transaction<'_>,
        application: &Application<GroupId>,
    ) -> Result<(), InternalError> {
        tx.put(&tables::application(&application.id), application, None)?;
        self.mark_changed(tx)
    }

    /// Deletes an application, with its icon and what is known about its requests.
    ///
    /// # Errors
    /// Fails only if the catalog's marker cannot be sealed.
    pub fn delete_application(&self, tx: &mut Transaction<'_>, id: &str) -> Result<(), InternalError> {
        tx.delete(&tables::application(id));
        tx.delete(&tables::icon(id));
        tx.delete(&tables::last_request(id));
        tx.clear_log(tables::refused_accounts(id).untyped());
        tx.clear_log(tables::refused_requests(id).untyped());
        self.mark_changed(tx)
    }

    /// Creates or replaces a group.
    ///
    /// # Errors
    /// Fails if the group exceeds its size limit.
    pub fn put_group(&self, tx: &mut Transaction<'_>, group: &Group) -> Result<(), InternalError> {
        tx.put(&tables::group(group.id), &Some(group.clone()), None)?;
        self.mark_changed(tx)
    }

    /// Deletes a group. The accounts of its members keep the group's id, which no longer has any effect. A tombstone
    /// takes the place of the group, so that restoring a backup does not bring the group and its memberships back.
    ///
    /// # Errors
    /// Fails only if the tombstone or the catalog's marker cannot be sealed.
    pub fn delete_group(&self, tx: &mut Transaction<'_>, id: GroupId) -> Result<(), InternalError> {
        tx.put(&tables::group(id), &None, Some(tx.time_bounds().latest + TOMBSTONE_RETENTION))?;
        self.mark_changed(tx)
    }

    fn mark_changed(&self, tx: &mut Transaction<'_>) -> Result<(), InternalError> {
        let registry = self.clone();
        tx.after_commit(async move {
            // The change has been committed even if the refresh fails. Marking the catalog as stale makes the next
            // request refresh it.
            if registry.refresh().await.is_err() {
                registry.state.write().checked_at = None;
            }
        });
        tx.put(&tables::marker(), &(), None)
    }

    /// Returns whether the catalog has to be rebuilt because of a scheduled level or the end of a previous secret.
    /// Either its time has come since the catalog was built, or the catalog applied it too early because the clock was
    /// ahead.
    fn is_outdated(&self, catalog: &Catalog, now: Timestamp) -> bool {
        let latest = self.backend.time_bounds_at(now).latest;
        catalog.valid_until.is_some_and(|until| until <= latest)
            || catalog.valid_from.max(catalog.last_secret_end) > Some(latest)
    }
}

async fn load_revision(backend: &Backend) -> Result<Option<Revision>, InternalError> {
    Ok(backend.get_sealed(&tables::marker()).await?.map(|marker| marker.revision))
}

/// Loads all stored groups and applications. Corrupt records are logged and left out, so they admit nobody.
async fn load(backend: &Backend) -> Result<StoredRecords, InternalError> {
    let now = backend.now();
    let mut stored = StoredRecords { revision: load_revision(backend).await?, ..StoredRecords::default() };

    stored.declared = match backend.get(&tables::declared_applications()).await {
        Err(error) if error.is_corruption() => {
            tracing::error!(%error, "skipped the unreadable list of applications in files");
            Some(DeclaredApplications::new())
        }
        declared => declared?,
    };

    let mut groups = Groups::default();
    for Indexed { position, record, .. } in backend.records.range_all(&tables::groups(), now).await? {
        let Ok(id) = position.parse::<GroupId>() else { continue };
        match record {
            Ok(Some(group)) => groups.insert(group),
            Ok(None) => {}
            Err(error) => {
                tracing::error!(%error, group = %id, "skipped an unreadable group");
                groups.insert_unreadable(id);
            }
        }
    }
    stored.groups = Arc::new(groups);

    for Indexed { position: id, record, .. } in backend.records.range_all(&tables::applications(), now).await? {
        match record {
            Ok(application) => stored.applications.push(application),
            Err(error) => {
                tracing::error!(%error, application = id, "skipped an unreadable application");
                stored.unreadable.insert(id, error.to_string());
            }
        }
    }
    Ok(stored)
}
