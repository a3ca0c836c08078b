//! Creates the sample company on first use, and resets it.

use std::sync::Arc;
use std::time::Duration;

use postern_applications::Registry;
use postern_core::engine::InternalError;
use postern_core::model::UserId;
use postern_core::port::{Expect, Revision};
use postern_identity::Backend;
use postern_identity::audit::{AuditEvent, AuditLog};
use postern_maintenance::stage_demo_marker;
use postern_management::ManagementError;
use tokio::sync::Mutex;

use super::creation::Creation;
use super::error::{CompanyRefusal, Result, UseCaseError};
use super::simulation::{Factory, UseCases};
use super::tables::{self, Company, State};

/// How long other instances wait for the instance that has begun to create the company, before they may take over.
const LEASE: Duration = Duration::from_mins(1);

/// How many visitors get an employee of their own, which is enough for two school classes. After that, the employees
/// are reused, starting with the first.
const MAX_EMPLOYEES: usize = 60;

/// The sample company of a demo.
#[derive(Clone)]
pub struct SampleCompany {
    pub(super) backend: Arc<Backend>,
    pub(super) registry: Registry,
    pub(super) factory: Arc<Factory>,
    audit: AuditLog,
    /// Held while this instance changes the company, or signs somebody in as the employee.
    pub(super) lock: Arc<Mutex<()>>,
}

impl SampleCompany {
    pub fn new(
        backend: Arc<Backend>,
        registry: Registry,
        audit: AuditLog,
        factory: impl Fn(Arc<Backend>) -> UseCases + Send + Sync + 'static,
    ) -> Self {
        Self { backend, registry, factory: Arc::new(factory), audit, lock: Arc::default() }
    }

    /// Creates the company if it does not exist yet, which takes a few seconds. This marks the store as a demo's, so a
    /// real portal can no longer open it.
    ///
    /// # Errors
    /// Fails with [`CompanyRefusal::Busy`] or [`CompanyRefusal::NotCreated`]. After any error, the next call starts
    /// again from the beginning. With a shared store, that is possible only after the one-minute lease has expired.
    pub async fn create(&self) -> Result<()> {
        self.load_or_create().await.map(drop)
    }

    /// Replaces the company with a new one, which discards its history and all changes that visitors made to it.
    /// Records that do not belong to the company are not changed.
    ///
    /// # Errors
    /// As [`Self::create`].
    pub async fn reset(&self) -> Result<()> {
        let _lock = self.lock.lock().await;
        self.replace(self.load_state().await?).await.map(drop)
    }

    /// Returns the company, unless it is incomplete or was never created.
    pub(super) async fn load(&self) -> Result<Option<Company>, InternalError> {
        Ok(match self.load_state().await? {
            Some((State::Ready(company), _)) => Some(company),
            _ => None,
        })
    }

    pub(super) async fn load_or_create(&self) -> Result<Company> {
        let _lock = self.lock.lock().await;
        match self.load_state().await? {
            Some((State::Ready(company), _)) => Ok(company),
            state => self.replace(state).await,
        }
    }

    /// Returns the employee for a new visitor, and creates that employee's account if necessary.
    pub(super) async fn assign_employee(&self) -> Result<UserId> {
        let _lock = self.lock.lock().await;
        let Some((State::Ready(mut company), revision)) = self.load_state().await? else {
            return Err(CompanyRefusal::Busy.into());
        };

        let existing = company.employees().nth(company.next_employee);
        let employee = if let Some(id) = existing {
            id
        } else {
            let creation = Creation::new(&self.backend, &self.registry, &*self.factory, revision);
            let added = Box::pin(creation.add_employee(&company)).await;
            let id = added.map_err(not_created)?;
            company.added_employees.push(id);
            id
        };
        company.next_employee = (company.next_employee + 1) % MAX_EMPLOYEES;

        let mut tx = self.backend.begin();
        tx.expect(&tables::state(), Expect::Revision(revision));
        tx.put(&tables::state(), &State::Ready(company), None)?;
        if tx.commit().await?.is_done() { Ok(employee) } else { Err(CompanyRefusal::Busy.into()) }
    }

    async fn load_state(&self) -> Result<Option<(State, Revision)>, InternalError> {
        self.backend.records.load(&tables::state(), self.backend.now()).await
    }

    /// Creates a new company in place of any existing one. The caller must hold the lock, and must have loaded `state`
    /// after taking it.
    async fn replace(&self, state: Option<(State, Revision)>) -> Result<Company> {
        let lease = self.take_lease(state).await?;
        let created = Box::pin(Creation::new(&self.backend, &self.registry, &*self.factory, lease).run()).await;
        let (company, events) = created.map_err(not_created)?;
        self.write_state(Some(lease), &State::Ready(company.clone()), &events).await?;
        Ok(company)
    }

    /// Marks the store as a demo's and the company as being created, and deletes the company's history. Returns the new
    /// revision of the state record, which serves as this instance's lease.
    async fn take_lease(&self, state: Option<(State, Revision)>) -> Result<Revision> {
        let now = self.backend.now();
        // Wait for an unexpired lease only if the store is shared. An embedded store has just one instance, so there
        // the lease must be left over from a creation that failed.
        if let Some((State::Creating { lease_ends_at }, _)) = state
            && self.backend.settings.is_store_shared
            && (now..=now + LEASE).contains(&lease_ends_at)
        {
            return Err(CompanyRefusal::Busy.into());
        }
        let revision = state.map(|(_, revision)| revision);
        self.write_state(revision, &State::Creating { lease_ends_at: now + LEASE }, &[]).await?;
        let (_, lease) = self.load_state().await?.ok_or(CompanyRefusal::Busy)?;
        Ok(lease)
    }

    /// Writes `state`, provided that the state record still has this `revision`. The same commit replaces the company's
    /// history in the audit log.
    async fn write_state(&self, revision: Option<Revision>, state: &State, history: &[AuditEvent]) -> Result<()> {
        self.backend
            .transact(async |tx| {
                if self.load_state().await?.map(|(_, current)| current) != revision {
                    return Err(CompanyRefusal::Busy.into());
                }

                tx.expect(&tables::state(), revision.map_or(Expect::Absent, Expect::Revision));
                tx.put(&tables::state(), state, None)?;
                if !stage_demo_marker(tx).await? {
                    tracing::error!("cannot create the sample company: a real portal uses the store");
                    return Err(CompanyRefusal::NotCreated.into());
                }

                self.audit.stage_sample_history(tx, history).await?;
                Ok(())
            })
            .await
    }
}

fn not_created(error: ManagementError) -> UseCaseError {
    error.into_refusal().map_or_else(UseCaseError::from, |refusal| {
        tracing::error!(reason = refusal.message(), "failed to create the sample company");
        CompanyRefusal::NotCreated.into()
    })
}
