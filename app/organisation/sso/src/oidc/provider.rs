//! The OpenID provider's service type, and its discovery metadata.

use std::sync::Arc;
use std::time::Duration;

use postern_applications::{Algorithm, Catalog, Monitor, OpenIdApplication, Registry, Scope};
use postern_core::engine::InternalError;
use postern_core::metrics::best_effort;
use postern_core::model::{Network, Timestamp, User, UserId};
use postern_identity::IdentityServices;
use postern_identity::audit::AuditEvent;
use postern_identity::schedule::Schedule;
use serde::Deserialize;
use serde_json::{Value, json};
use strum::IntoEnumIterator as _;
use tokio::sync::Mutex;

use super::claims::{self, Claims, acr};
use super::error::{Result, UseCaseError};
use super::keys::SigningKeys;
use super::logout::LogoutQueue;
use super::path;
use super::repository::GrantRepository;

const SWEEP_INTERVAL: Duration = Duration::from_hours(1);

/// The OpenID provider.
#[derive(Clone)]
pub struct Provider {
    pub(super) identity: IdentityServices,
    pub(super) registry: Registry,
    pub(super) monitor: Monitor,
    pub(super) keys: Arc<SigningKeys>,
    pub(super) grants: Arc<GrantRepository>,
    pub logouts: LogoutQueue,
    sweeps: Arc<Mutex<Schedule>>,
}

/// The claims that are read from an `id_token_hint`: the account, the client and the sign-in.
#[derive(Deserialize)]
pub(super) struct IdTokenHint {
    pub sub: UserId,
    pub aud: String,
    pub sid: String,
}

impl Provider {
    pub fn new(identity: &IdentityServices, registry: Registry, monitor: Monitor) -> Self {
        let backend = identity.backend.clone();
        let keys = Arc::new(SigningKeys::new(backend.clone()));
        let logouts = LogoutQueue::new(backend.clone(), registry.clone(), monitor.clone(), keys.clone());
        let grants = Arc::new(GrantRepository::new(identity, registry.clone(), logouts.clone()));
        let sweeps = Arc::new(Mutex::new(Schedule::new(backend, "grants")));

        Self { identity: identity.clone(), registry, monitor, keys, grants, logouts, sweeps }
    }

    /// Returns the issuer identifier, which is the public origin.
    pub fn issuer(&self) -> &str {
        &self.identity.backend.settings.origin
    }

    /// Returns whether the provider is switched on, which it is once an OpenID Connect application is registered. In
    /// the demo it is always on, even before the sample applications have been created.
    pub(super) async fn is_enabled(&self) -> Result<bool, InternalError> {
        if self.identity.backend.settings.is_demo {
            return Ok(true);
        }
        Ok(self.registry.current().await?.has_clients() || self.registry.refresh().await?.has_clients())
    }

    /// Ends all grants that are no longer valid, and queues their back-channel logouts. Scans the store.
    pub async fn end_invalid_grants(&self) -> Result<(), InternalError> {
        if self.is_enabled().await? { self.grants.sweep().await } else { Ok(()) }
    }

    /// Runs [`Self::end_invalid_grants`] if it is due. It is due every hour, and whenever the rules for tokens have
    /// changed. Only one instance runs it.
    ///
    /// Invalid tokens are refused even before this runs. Its purpose is to clean up their grants and send logouts to
    /// their applications.
    pub async fn sweep_if_due(&self) {
        let settings = &self.identity.backend.settings;
        let rules = format!("{} {}", settings.require_second_factor, self.registry.last_known().token_rules_hash());
        let job = async { best_effort("grant sweep", Box::pin(self.end_invalid_grants()).await).is_some() };
        self.sweeps.lock().await.run_if_due(SWEEP_INTERVAL, &rules, job).await;
    }

    /// Returns the provider's metadata (OpenID Connect Discovery 1.0 §3, RFC 8414 §2).
    pub(super) fn metadata(&self) -> Value {
        let authentication_methods = ["client_secret_basic", "client_secret_post", "none"];
        let claims =
            "sub iss aud exp iat auth_time nonce acr amr sid name preferred_username email email_verified groups";

        let mut metadata = json!({
            "issuer": self.issuer(),
            "scopes_supported": Scope::iter().map(Scope::name).collect::<Vec<_>>(),
            "claims_supported": claims.split(' ').collect::<Vec<_>>(),
            "acr_values_supported": ([1, 2, 3].map(acr)),
            "prompt_values_supported": ["none", "login", "select_account"],
            "response_types_supported": ["code"],
            "response_modes_supported": ["query", "form_post"],
            "grant_types_supported": ["authorization_code", "refresh_token"],
            "subject_types_supported": ["public"],
            "id_token_signing_alg_values_supported": Algorithm::iter().map(Algorithm::name).collect::<Vec<_>>(),
            "token_endpoint_auth_methods_supported": authentication_methods,
            "introspection_endpoint_auth_methods_supported": ["client_secret_basic", "client_secret_post"],
            "revocation_endpoint_auth_methods_supported": authentication_methods,
            "code_challenge_methods_supported": ["S256"],
            "authorization_response_iss_parameter_supported": true,
            "backchannel_logout_supported": true,
            "backchannel_logout_session_supported": true,
            "claims_parameter_supported": false,
            "request_parameter_supported": false,
            "request_uri_parameter_supported": false,
        });

        for (name, path) in path::ENDPOINTS {
            metadata[name] = format!("{}{path}", self.issuer()).into();
        }
        metadata
    }

    /// Returns the contents of an ID token that this provider has issued, even if it has expired.
    pub(super) async fn read_hint(&self, token: &str) -> Result<Option<IdTokenHint>, InternalError> {
        if !self.is_enabled().await? {
            return Ok(None);
        }
        Ok(self.keys.load().await?.verify_id_token(token, self.identity.now()))
    }

    /// Returns `result` unchanged. If it is a refusal, first records it for the application's page in the console.
    pub(super) async fn record_if_refused<T>(
        &self,
        application: &OpenIdApplication,
        network: Network,
        result: Result<T>,
    ) -> Result<T> {
        if let Err(UseCaseError::Refused(error)) = &result {
            error.record(&self.monitor, &application.id, network).await;
        }
        result
    }

    /// Returns the claims about an account that an application gets if it requests all scopes.
    pub fn preview_claims(
        id: UserId,
        user: &User,
        catalog: &Catalog,
        client_id: &str,
    ) -> Result<Claims, InternalError> {
        let scopes = catalog.client(client_id)?.map(|application| application.granted_scopes(&Scope::optional()));
        claims::about(id, user, catalog, client_id, &scopes.unwrap_or_default())
    }

    /// Returns when the newest signing keys began or will begin to sign, or `None` if there are none yet.
    pub async fn newest_keys_sign_from(&self) -> Result<Option<Timestamp>, InternalError> {
        self.keys.newest_signs_from().await
    }

    /// Publishes new signing keys and returns when they begin to sign: after a day, or with `drop_old` at once.
    ///
    /// # Errors
    /// Fails if keys cannot be generated, or the stored keys are unreadable and `drop_old` is not set.
    pub async fn rotate_keys(&self, drop_old: bool, event: AuditEvent) -> Result<Timestamp, InternalError> {
        self.keys.rotate(drop_old, &self.identity.audit, event).await
    }
}
