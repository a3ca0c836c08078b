//! Finds applications, and remembers why their last requests were refused.

use std::sync::{Arc, PoisonError, RwLock};
use std::time::Duration;

use postern_core::engine::{InternalError, RecordKey};
use postern_core::metrics;
use postern_core::model::Network;
use postern_core::port::{Count, LoadedRecord, LogEntry, Window};

use super::application::Application;
use super::error::OAuthError;
use super::sample_client;
use super::tables::{self, RefusedRequest};
use crate::backend::Backend;
use crate::users::RecordCache;

/// The maximum number of applications in the store.
pub(crate) const MAX_APPLICATIONS: usize = 200;

const MAX_REFUSALS: usize = 20;
const MAX_VALUE_CHARS: usize = 300;
const REFUSAL_RETENTION: Duration = Duration::from_hours(7 * 24);
/// How many refusals of one network are stored.
const REFUSALS_PER_NETWORK: Window = Window { limit: 60, span: Duration::from_mins(10) };

/// The applications of the store, the configuration file and the demo.
pub(crate) struct Registry {
    backend: Arc<Backend>,
    configured: RwLock<Vec<Arc<Application>>>,
    cache: RecordCache<Arc<Application>>,
}

impl Registry {
    pub(super) fn new(backend: Arc<Backend>) -> Self {
        let registry = Self { backend, configured: RwLock::default(), cache: RecordCache::default() };
        registry.replace_configured(Vec::new());
        registry
    }

    pub(super) fn replace_configured(&self, applications: Vec<Application>) {
        let settings = &self.backend.settings;
        let sample = settings.is_demo.then(|| sample_client::application(&settings.origin));
        let applications = applications.into_iter().chain(sample).map(Arc::new).collect();
        *self.configured.write().unwrap_or_else(PoisonError::into_inner) = applications;
    }

    fn configured<T>(&self, read: impl FnOnce(&[Arc<Application>]) -> T) -> T {
        read(&self.configured.read().unwrap_or_else(PoisonError::into_inner))
    }

    /// Returns the application with this client id, which is untrusted input.
    pub async fn find(&self, client_id: &str) -> Result<Option<Arc<Application>>, InternalError> {
        let configured = self.configured(|all| all.iter().find(|it| it.client_id == client_id).cloned());
        if configured.is_some() || !Application::is_client_id(client_id) {
            return Ok(configured);
        }
        let key = tables::application(client_id);
        let record = self.backend.store.load(&key, self.backend.now()).await?;
        record.map(|record| self.decrypt(&key, record.value)).transpose()
    }

    /// Returns all applications, ordered by name. Corrupt ones are logged and skipped.
    pub async fn list(&self) -> Result<Vec<Arc<Application>>, InternalError> {
        let mut applications = self.configured(<[_]>::to_vec);
        // Concurrent registrations can exceed the maximum by a few.
        for (client_id, record) in self.load_stored(2 * MAX_APPLICATIONS).await? {
            let application = self.decrypt(&tables::application(&client_id), record.value);
            applications.extend(InternalError::skip_unreadable(application.map(Some))?);
        }
        applications.sort_by_cached_key(|application| application.audit_name());
        Ok(applications)
    }

    pub(super) async fn has_applications(&self) -> Result<bool, InternalError> {
        Ok(!self.configured(<[_]>::is_empty) || !self.load_stored(1).await?.is_empty())
    }

    async fn load_stored(&self, limit: usize) -> Result<Vec<(String, LoadedRecord)>, InternalError> {
        Ok(self.backend.store.range(&tables::applications(limit), self.backend.now()).await?)
    }

    fn decrypt(&self, key: &RecordKey<Application>, ciphertext: Vec<u8>) -> Result<Arc<Application>, InternalError> {
        self.cache.get_or_open(key, ciphertext, |ciphertext| self.backend.records.open(key, ciphertext).map(Arc::new))
    }

    /// Logs a refusal, and stores it for the application's page unless the network has caused too many.
    pub(super) async fn record_refusal(&self, application: &Application, error: &OAuthError, network: Network) {
        let OAuthError { code, description, value } = error;
        let client_id = &application.client_id;
        tracing::info!(target: "postern::oidc", client_id, error = code.name(), description, %network, "refused");
        let backend = &self.backend;
        let at = self.backend.now();
        let log = tables::refusals(client_id);
        let store = async {
            if let Count::Within(_) =
                backend.count_by_network(network, "oidc-refusals", &REFUSALS_PER_NETWORK, at).await?
            {
                let value = value.as_ref().map(|value| value.chars().take(MAX_VALUE_CHARS).collect());
                let refusal =
                    RefusedRequest { at, error: code.name().to_owned(), description: description.clone(), value };
                let value = backend.records.seal(&log, &refusal)?;
                let expires_at = Some(at + REFUSAL_RETENTION);
                let entry = LogEntry { log: log.untyped(), value, capacity: MAX_REFUSALS, expires_at };
                backend.store.append(entry, at).await?;
            }
            Ok::<_, InternalError>(())
        };
        metrics::best_effort("refused request", store.await);
    }

    /// Returns the last refusals of an application, newest first.
    pub async fn refusals(&self, client_id: &str) -> Result<Vec<RefusedRequest>, InternalError> {
        let log = tables::refusals(client_id);
        let entries = self.backend.store.recent(&log, MAX_REFUSALS, self.backend.now()).await?;
        Ok(entries.iter().filter_map(|entry| self.backend.records.open(&log, entry).ok()).collect())
    }
}
