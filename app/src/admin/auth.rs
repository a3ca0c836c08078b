//! Authentication for the operators' HTTP routes, by name and password. An attempt is counted before it is verified.

use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use crate::backend::Backend;
use postern_core::engine::Result;
use postern_core::metrics;
use postern_core::model::{FactorKind, Network, Refusal, Secret, Timestamp};
use postern_core::port::{Key, Window, WorkOrder, WorkPriority, WorkSlot};
use postern_core::rules::limits;
use postern_core::rules::throttle::{Attempt, ThrottleState};
use postern_core::seal::{LookupKey, PasswordHash};

/// The name under which wrong passwords are counted, by network and by IPv6 /48.
const FAILURES: &str = "wrong/admin";

/// The name of this authentication in logs and metrics.
const KIND: FactorKind = FactorKind::new("admin");

/// How long the last accepted name and password are recognised without hashing the password again. So a client that
/// polls every few seconds costs one Argon2id hash per minute.
const CACHE_TTL: Duration = Duration::from_mins(1);

/// The maximum number of wrong passwords from one network; ten times as many from an IPv6 /48. Without this limit, each
/// of the 65,536 networks of a /48 would have all attempts of [`limits::ADMIN`].
const FAILURES_PER_NETWORK: Window = Window { limit: 20, span: Duration::from_mins(10) };

/// The name and the password that are accepted.
#[derive(Clone, Debug)]
pub struct Admin {
    pub user: String,
    pub password: PasswordHash,
}

/// The name and the password of a request.
pub struct Login {
    pub user: Secret<String>,
    pub password: Secret<String>,
}

/// Authenticates operators.
pub struct AdminAuthenticator {
    backend: Arc<Backend>,
    admin: Admin,
    /// A random key of this process. Names and passwords are compared by their hashes under this key, so that the
    /// duration of a comparison reveals nothing about them.
    key: LookupKey,
    /// The hash of the last accepted name and password, and until when it is recognised.
    last_accepted: Mutex<Option<([u8; 32], Timestamp)>>,
    /// The attempts of all networks together, counted while the store is unavailable.
    local_attempts: Mutex<ThrottleState>,
}

impl AdminAuthenticator {
    pub fn new(backend: Arc<Backend>, admin: Admin) -> Self {
        let mut key = [0; 32];
        backend.entropy.fill(&mut key);
        let (last_accepted, local_attempts) = (Mutex::new(None), Mutex::new(ThrottleState::NONE));
        Self { backend, admin, key: LookupKey::new(Secret::new(key)), last_accepted, local_attempts }
    }

    /// Returns whether name and password are correct.
    ///
    /// If the store is unavailable, attempts are counted in this process, for all networks together: operators must be
    /// able to sign in to examine such an outage.
    ///
    /// # Errors
    ///
    /// Refuses if the network has sent too many wrong passwords, or the work queue is full.
    pub async fn authenticate(&self, network: Network, login: Login) -> Result<bool> {
        let (backend, now) = (&self.backend, self.backend.now());
        let refuse = |refusal: Refusal| {
            log(network, metrics::refusal_label(&refusal));
            Err(refusal.into())
        };
        if let Ok(Some(until)) = backend.network_limited_until(network, FAILURES, &FAILURES_PER_NETWORK, now).await {
            return refuse(Refusal::Throttled { until });
        }
        let hash = self.key.hash("login", &[login.user.expose().as_bytes(), login.password.expose().as_bytes()]);
        let is_cached = lock(&self.last_accepted).is_some_and(|(accepted, until)| accepted == hash && now < until);
        // Reserved before the attempt is counted, so that a full queue costs nobody an attempt.
        let order = WorkOrder::new(WorkPriority::Verification, network);
        let slot = if is_cached { None } else { Some(backend.blocking_pool.reserve(order)?) };
        let attempts_key = Key::new(backend.lookup.name("network", &network.to_string()), "tries/admin");
        let stored = backend.store.attempt(&attempts_key, &limits::ADMIN, &attempts_key, now).await.ok();
        let is_stored = stored.is_some();
        let attempt = match stored.map_or_else(|| self.count_locally(now), |(attempt, _)| attempt) {
            Attempt::Allowed(attempt) => attempt,
            Attempt::Wait(until) => return refuse(Refusal::Throttled { until }),
            Attempt::Blocked => return refuse(Refusal::Blocked),
        };
        // If the store fails from here on, the attempt stays counted until the next correct password.
        if let Some(slot) = slot {
            let verified = self.verify_password(login, slot).await;
            if verified.is_err() && is_stored {
                let _ = backend.store.refund_attempt(&attempts_key, attempt, now).await;
            } else if verified.is_err() {
                let mut state = lock(&self.local_attempts);
                *state = state.refund(state.failures);
            }
            if !verified? {
                if let Err(error) = backend.count_by_network(network, FAILURES, &FAILURES_PER_NETWORK, now).await {
                    tracing::warn!(%error, "a wrong password could not be counted by network");
                }
                log(network, "wrong");
                return Ok(false);
            }
            log(network, metrics::PASSED);
            *lock(&self.last_accepted) = Some((hash, now + CACHE_TTL));
        }
        if is_stored {
            let _ = backend.store.reset_attempts(&attempts_key).await;
        } else {
            *lock(&self.local_attempts) = ThrottleState::NONE;
        }
        Ok(true)
    }

    fn count_locally(&self, now: Timestamp) -> Attempt {
        let mut local_attempts = lock(&self.local_attempts);
        let (after, attempt) = limits::ADMIN.attempt(*local_attempts, now);
        *local_attempts = after;
        attempt
    }

    /// Compares name and password. Hashes the password even if the name is wrong, so that the duration does not reveal
    /// whether the name exists.
    async fn verify_password(&self, login: Login, slot: Box<dyn WorkSlot>) -> Result<bool> {
        let hash = |name: &str| self.key.hash("user", &[name.as_bytes()]);
        let same_user = hash(login.user.expose()) == hash(&self.admin.user);
        let (expected, password) = (self.admin.password.clone(), login.password);
        let work = move || expected.matches(password.expose().as_bytes());
        let same_password = slot.execute(work).await?;
        Ok(same_user & same_password)
    }
}

/// Logs the result without the name that was sent: people sometimes type their password into that field.
fn log(network: Network, result: &'static str) {
    tracing::info!(target: "postern::auth", factor = %KIND, result, %network);
    metrics::count_attempt(&KIND, result);
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}
