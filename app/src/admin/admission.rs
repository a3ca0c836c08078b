//! Authentication for the operators' HTTP routes, by name and password. An attempt is counted before it is judged.

use std::fmt;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use crate::backend::Backend;
use postern_core::engine::Answer;
use postern_core::figures;
use postern_core::model::{FactorKind, Network, Refusal, Secret, Timestamp};
use postern_core::port::{Key, Window, WorkOrder, WorkPriority, WorkSlot};
use postern_core::rules::limits;
use postern_core::rules::throttle::{Attempt, ThrottleState};
use postern_core::seal::{LookupKey, PasswordHash};

/// The name under which wrong passwords are counted, by network and by IPv6 /48.
const WRONG: &str = "wrong/admin";

/// The name of this authentication in logs and metrics.
const KIND: FactorKind = FactorKind::new("admin");

/// How long the last accepted name and password are recognised without hashing the password again. So a client that
/// polls every few seconds costs one Argon2id hash per minute.
const KNOWN: Duration = Duration::from_mins(1);

/// The maximum number of wrong passwords from one network; ten times as many from an IPv6 /48. Without this limit, each
/// of the 65,536 networks of a /48 would have all attempts of [`limits::ADMIN`].
const WRONG_OF_NETWORK: Window = Window { limit: 20, span: Duration::from_mins(10) };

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

/// Where an attempt was counted.
enum Counted {
    /// In the store, as this number since the last right password.
    InStore(u32),
    /// In this process, because the store failed.
    Here,
}

/// Authenticates operators.
pub struct Admission {
    backend: Arc<Backend>,
    admin: Admin,
    /// A random key of this process. Names and passwords are compared by their hashes under this key, so that the
    /// duration of a comparison reveals nothing about them.
    key: LookupKey,
    /// The hash of the last accepted name and password, and until when it is recognised.
    known: Mutex<Option<([u8; 32], Timestamp)>>,
    /// The attempts of all networks together, counted while the store is unavailable.
    uncounted: Mutex<ThrottleState>,
}

impl Admission {
    pub fn new(backend: Arc<Backend>, admin: Admin) -> Self {
        let mut key = [0; 32];
        backend.entropy.fill(&mut key);
        let (known, uncounted) = (Mutex::new(None), Mutex::new(ThrottleState::NONE));
        Self { backend, admin, key: LookupKey::new(Secret::new(key)), known, uncounted }
    }

    /// Returns whether name and password are right. Refuses with [`Refusal::Throttled`] if the network has sent too
    /// many wrong ones.
    pub async fn admits(&self, network: Network, login: Login) -> Answer<bool> {
        let now = self.backend.now();
        let count = Key::new(self.backend.lookup.name("network", &network.to_string()), "tries/admin");
        let said = self.key.hash("login", &[login.user.expose().as_bytes(), login.password.expose().as_bytes()]);
        self.check_not_full(network, now).await?;
        // Reserved before the attempt is counted, so that a full queue costs nobody an attempt.
        let order = WorkOrder::new(WorkPriority::Verification, network);
        let slot = if self.knows(&said, now) { None } else { Some(self.backend.heavy.reserve(order)?) };
        let counted = match self.count_try(&count, now).await {
            Ok(counted) => counted,
            Err(refusal) => {
                log(network, figures::of_refusal(&refusal));
                return Err(refusal.into());
            }
        };
        if let Some(slot) = slot {
            let is_right = self.is_right(login, slot).await;
            if is_right.is_err() {
                self.take_back(&counted, &count, now).await;
            }
            if !is_right? {
                self.count_wrong(network, now).await;
                log(network, "wrong");
                return Ok(false);
            }
            log(network, figures::PASSED);
            *locked(&self.known) = Some((said, now + KNOWN));
        }
        match counted {
            // If the store fails here, the count stays until the next right password.
            Counted::InStore(_) => drop(self.backend.store.reset_attempts(&count).await),
            Counted::Here => *locked(&self.uncounted) = ThrottleState::NONE,
        }
        Ok(true)
    }

    /// Refuses a network that has sent too many wrong passwords, or whose /48 has. A failure of the store refuses
    /// nobody.
    async fn check_not_full(&self, network: Network, now: Timestamp) -> Answer<()> {
        let full = self.backend.network_full_until(network, WRONG, &WRONG_OF_NETWORK, now).await;
        match full.ok().flatten() {
            Some(until) => {
                log(network, figures::of_refusal(&Refusal::Throttled { until }));
                Err(Refusal::Throttled { until }.into())
            }
            None => Ok(()),
        }
    }

    async fn count_wrong(&self, network: Network, now: Timestamp) {
        if let Err(fault) = self.backend.count_by_network(network, WRONG, &WRONG_OF_NETWORK, now).await {
            tracing::warn!(%fault, "a wrong password could not be counted by network");
        }
    }

    /// Counts an attempt. If the store is unavailable, the attempt is counted in this process, for all networks
    /// together: operators must be able to sign in to examine such an outage.
    async fn count_try(&self, count: &Key, now: Timestamp) -> Result<Counted, Refusal> {
        let stored = self.backend.store.attempt(count, &limits::ADMIN, count, now).await;
        let (attempt, is_stored) =
            stored.map_or_else(|_| (self.count_here(now), false), |(attempt, _)| (attempt, true));
        match attempt {
            Attempt::Go(attempt) if is_stored => Ok(Counted::InStore(attempt)),
            Attempt::Go(_) => Ok(Counted::Here),
            Attempt::Wait(until) => Err(Refusal::Throttled { until }),
            Attempt::Blocked => Err(Refusal::Blocked),
        }
    }

    /// Takes back an attempt that an internal error kept from being judged.
    async fn take_back(&self, counted: &Counted, count: &Key, now: Timestamp) {
        match counted {
            // If the store fails here, the attempt stays counted until the next right password.
            Counted::InStore(attempt) => drop(self.backend.store.take_back(count, *attempt, now).await),
            Counted::Here => {
                let mut uncounted = locked(&self.uncounted);
                *uncounted = uncounted.without(uncounted.failures);
            }
        }
    }

    fn count_here(&self, now: Timestamp) -> Attempt {
        let mut uncounted = locked(&self.uncounted);
        let (after, attempt) = limits::ADMIN.attempt(*uncounted, now);
        *uncounted = after;
        attempt
    }

    /// Returns whether this is the hash of the last accepted name and password, and still recognised.
    fn knows(&self, said: &[u8; 32], now: Timestamp) -> bool {
        locked(&self.known).is_some_and(|(known, until)| known == *said && now < until)
    }

    /// Compares name and password. Hashes the password even if the name is wrong, so that the duration does not reveal
    /// whether the name exists.
    async fn is_right(&self, login: Login, slot: Box<dyn WorkSlot>) -> Answer<bool> {
        let hash = |name: &str| self.key.hash("user", &[name.as_bytes()]);
        let same_user = hash(login.user.expose()) == hash(&self.admin.user);
        let (expected, typed) = (self.admin.password.clone(), login.password);
        let work = move || expected.matches(typed.expose().as_bytes());
        let same_password = slot.answer(work).await?;
        Ok(same_user & same_password)
    }
}

/// Logs the result without the name that was sent: people sometimes type their password into that field.
fn log(network: Network, result: &'static str) {
    tracing::info!(target: "postern::auth", factor = %KIND, result, %network);
    figures::count_attempt(&KIND, result);
}

fn locked<T>(it: &Mutex<T>) -> MutexGuard<'_, T> {
    it.lock().unwrap_or_else(PoisonError::into_inner)
}

impl fmt::Debug for Admission {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Admission")
    }
}
