//! Shared infrastructure: settings, the encrypted store, clock, randomness and per-network rate limits.

#![expect(clippy::disallowed_fields, reason = "defines the typed operations on the store")]

use std::sync::Arc;
use std::time::Duration;

use postern_core::engine::{InternalError, Loss, RecordKey, Records, Transaction, TransactionBody};
use postern_core::metrics;
use postern_core::model::{Network, TimeBounds, Timestamp};
use postern_core::port::{
    BlockingPool, Clock, Count, Entropy, JobId, Key, Lane, LeasedJob, LoadedRecord, NewJob, PORTAL_SLOT,
    SessionRecords, Store, StoreError, Window,
};
use postern_core::seal::LookupKey;
use serde::Serialize;
use serde::de::DeserializeOwned;
use url::Url;

use crate::origin::request_origin;
pub use crate::settings::Settings;

/// Maximum concurrent writes during a full scan. The embedded store batches them into one commit.
pub const MAX_CONCURRENT_WRITES: usize = 128;

/// The maximum length of a link's *ticket*, its encrypted query parameter, in characters. A typical ticket has
/// about 350.
const MAX_TICKET_LEN: usize = 800;

/// An IPv6 /48 contains many networks (/64s). Together, they may make this many times as many requests as a single
/// network.
const IPV6_SITE_MULTIPLIER: u32 = 10;

/// Rate limit on failed authentications per network.
const FAILURES_PER_NETWORK: Window = Window::new(200, Duration::from_mins(10));

/// Rate limit on failed authentications per network and credential.
const FAILURES_PER_CREDENTIAL: Window = Window::new(20, Duration::from_mins(10));

/// How long after a restore a TOTP code could be replayed, because the restored store has forgotten that the code was
/// used. This is three time steps of the longest TOTP period.
pub const CODE_REPLAY_WINDOW: Duration = Duration::from_mins(3);

/// Dependencies injected by the server at startup.
#[derive(Clone)]
pub struct Adapters {
    /// The database: redb or Redis.
    pub store: Arc<dyn Store>,
    /// A separate place for the records of browser sessions. With `None`, they are kept in `store`.
    pub session_records: Option<Arc<dyn SessionRecords>>,
    /// The only source of the current time.
    pub clock: Arc<dyn Clock>,
    /// The source of cryptographically secure random bytes.
    pub entropy: Arc<dyn Entropy>,
    /// Runs CPU-heavy work, such as Argon2id, outside the async runtime.
    pub blocking_pool: Arc<dyn BlockingPool>,
    /// Called after an email was queued, so that the worker does not wait for its next poll.
    pub on_email_queued: Arc<dyn Fn(Lane) + Send + Sync>,
}

/// Infrastructure shared by all services.
pub struct Backend {
    /// The settings as they were at startup.
    pub settings: Settings,
    /// The store, which holds raw bytes. Application code should use `records` instead, which encrypts and decodes
    /// them.
    pub store: Arc<dyn Store>,
    /// The only source of the current time.
    pub clock: Arc<dyn Clock>,
    /// The source of cryptographically secure random bytes.
    pub entropy: Arc<dyn Entropy>,
    /// Runs CPU-heavy work, such as Argon2id, outside the async runtime.
    pub blocking_pool: Arc<dyn BlockingPool>,
    /// Reads and writes typed records, and encrypts them.
    pub records: Records,
    /// Where the records of browser sessions are kept.
    pub session_records: Arc<dyn SessionRecords>,
    /// Computes keyed hashes, so that store keys reveal neither addresses nor tokens.
    pub lookup: LookupKey,
    /// The time of the restore, if the store was restored from a backup shortly before startup.
    pub restored_at: Option<Timestamp>,
}

/// Shortcuts for reading and writing records at the current time. Use [`Records`] directly for operations that take a
/// revision or a different time.
impl Backend {
    /// Returns a record, if there is one.
    pub async fn get<T: DeserializeOwned>(&self, key: &RecordKey<T>) -> Result<Option<T>, InternalError> {
        Ok(self.records.load(key, self.now()).await?.map(|(record, _)| record))
    }

    /// Returns a record without decrypting it, which is enough to see whether it has changed.
    pub async fn get_sealed(&self, key: &Key) -> Result<Option<LoadedRecord>, InternalError> {
        Ok(self.store.load(key, self.now()).await?)
    }

    /// Like [`Self::get_sealed`], for two records in one round trip.
    pub async fn get_sealed_pair(&self, keys: [Key; 2]) -> Result<[Option<LoadedRecord>; 2], InternalError> {
        let records = self.store.load_each(&keys, self.now()).await?;
        Ok(records.try_into().map_err(|_| StoreError::Unavailable("expected two records".to_owned()))?)
    }

    /// Returns the verdict on a loss of data, unless the store is fine.
    pub async fn loss(&self) -> Result<Option<Loss>, InternalError> {
        Ok(Loss::load(&*self.store, self.now()).await?)
    }

    /// Returns whether there is a record, even an unreadable one.
    pub async fn exists(&self, key: &Key) -> Result<bool, InternalError> {
        Ok(self.get_sealed(key).await?.is_some())
    }

    /// Creates or replaces a record. Without a `ttl`, it never expires.
    pub async fn put<T: Serialize>(
        &self,
        key: &RecordKey<T>,
        value: &T,
        ttl: Option<Duration>,
    ) -> Result<(), InternalError> {
        let now = self.now();
        self.records.put(key, value, ttl.map(|ttl| now + ttl), now).await
    }

    /// Creates or replaces an empty, unencrypted record that serves as a flag: all that matters is whether it
    /// [exists](Self::exists).
    pub async fn put_marker(&self, key: Key, expires_at: Timestamp) -> Result<(), InternalError> {
        Ok(self.store.put(key, Vec::new(), Some(expires_at), self.now()).await?)
    }

    /// Deletes a record, if there is one.
    pub async fn remove(&self, key: &Key) -> Result<(), InternalError> {
        self.store.remove(key, self.now()).await?;
        Ok(())
    }

    /// Scans the store for records with this name, and returns the sorted names of their slots (the groups of keys that
    /// they are in).
    pub async fn slots(&self, name: &str) -> Result<Vec<String>, InternalError> {
        Ok(self.store.slots(name, self.now()).await?)
    }

    /// Returns how many bytes the store can spare for the audit log; see [`Store::room_for_audit_log`].
    pub(crate) async fn room_for_audit_log(&self) -> Result<u64, StoreError> {
        self.store.room_for_audit_log().await
    }

    /// Checks that the store can serve requests; see [`Store::ping`].
    pub async fn ping(&self) -> Result<(), StoreError> {
        self.store.ping().await
    }

    /// Decides whether a request can continue if it has failed to store the time at which a session, key or vault was
    /// last used. `written` is the result of that write.
    ///
    /// With the embedded store, the failure is only logged, because the store's data is still up to date even if its
    /// disk is full. With Redis, the request fails. A Redis primary that refuses writes may have been replaced by
    /// another server, and would then not know about later revocations.
    ///
    /// # Errors
    /// Fails if the write failed on a shared store.
    pub fn check_last_use_write(&self, written: Result<(), InternalError>) -> Result<(), InternalError> {
        if self.settings.is_store_shared {
            return written;
        }
        metrics::best_effort("last use", written);
        Ok(())
    }

    /// Erases the expired entries from each of `logs`. Expiry is judged by the earliest estimate of the current time,
    /// so a system clock that has wrongly jumped ahead erases nothing early. Unreadable entries are kept, because a
    /// newer version of Postern may have written them.
    pub async fn erase_expired_entries<T: DeserializeOwned>(
        &self,
        logs: &[RecordKey<T>],
        expires_at: impl Fn(T) -> Timestamp,
    ) -> Result<(), InternalError> {
        let earliest = self.time_bounds().earliest;
        let keys: Vec<_> = logs.iter().map(RecordKey::untyped).collect();
        let entries_per_log = self.store.recent_each(&keys, usize::MAX, earliest).await?;

        for (log, entries) in logs.iter().zip(entries_per_log) {
            let mut kept = entries.clone();
            kept.retain(|sealed| !self.records.open(log, sealed).is_ok_and(|entry| expires_at(entry) <= earliest));

            if kept.len() < entries.len() {
                // A conflict means that the log has just gained an entry. The next call will clean it up.
                self.store.replace_entries(&log.untyped(), &entries, &kept).await?.ignore_conflict();
            }
        }
        Ok(())
    }

    /// Begins a transaction at the current time.
    pub fn begin(&self) -> Transaction<'_> {
        Transaction::new(&self.records, self.now())
    }

    /// Runs `attempt` in a transaction at the current time, and repeats it after a conflict; see [`Transaction::run`].
    pub fn transact<T, E: From<InternalError>>(
        &self,
        attempt: impl TransactionBody<T, E>,
    ) -> impl Future<Output = Result<T, E>> {
        self.begin().run(attempt)
    }
}

/// Rate limits.
impl Backend {
    /// Counts an event against the rate limit at `key`. If the limit has already been reached, the event is not
    /// counted.
    pub async fn count(&self, key: &Key, window: &Window, now: Timestamp) -> Result<Count, InternalError> {
        Ok(self.store.count(key, window, now).await?)
    }

    /// Returns the time at which the rate limit at `key` next allows an event, or `None` if it allows one now. This
    /// does not count as an event.
    pub async fn limited_until(
        &self,
        key: &Key,
        window: &Window,
        now: Timestamp,
    ) -> Result<Option<Timestamp>, InternalError> {
        Ok(self.store.full_until(key, window, now).await?)
    }

    /// Counts a request against the rate limit named `counter` for the client's network. An IPv6 request also counts
    /// against a limit for its whole /48, which is ten times higher. Returns [`Count::Over`] if either limit is
    /// exceeded.
    pub async fn count_by_network(
        &self,
        network: Network,
        counter: &str,
        window: &Window,
        now: Timestamp,
    ) -> Result<Count, InternalError> {
        let mut count = Count::Within(0);
        for (key, window) in self.network_windows(network, counter, *window) {
            count = self.store.count(&key, &window, now).await?;
            if let Count::Over(_) = count {
                break;
            }
        }
        Ok(count)
    }

    /// Counts a failed authentication with a credential that is too long to guess, such as an API secret. Returns
    /// [`Count::Over`] if the network has had too many failures. `counter` names the rate limit, and `credential` is
    /// the id that the request presented.
    ///
    /// Valid requests are never counted or throttled, so knowing a credential's id is not enough to lock its owner out.
    /// The limits only protect the server from load.
    #[expect(clippy::disallowed_methods, reason = "defines a key that features share")]
    pub async fn count_auth_failure(
        &self,
        network: Network,
        counter: &str,
        credential: &str,
        now: Timestamp,
    ) -> Result<Count, InternalError> {
        // Check the limit for the whole network first. It also limits how many per-credential counters an attacker can
        // create with made-up IDs.
        let count = self.count_by_network(network, counter, &FAILURES_PER_NETWORK, now).await?;
        if let Count::Over(_) = count {
            return Ok(count);
        }
        let slot = self.lookup.name("credential and network", &format!("{credential} {network}"));
        self.count(&Key::new(slot, counter), &FAILURES_PER_CREDENTIAL, now).await
    }

    /// Returns when a rate-limited network may retry, without counting a request; `None` if it is not limited.
    pub async fn network_limited_until(
        &self,
        network: Network,
        counter: &str,
        window: &Window,
        now: Timestamp,
    ) -> Result<Option<Timestamp>, InternalError> {
        let mut full_until = None;
        for (key, window) in self.network_windows(network, counter, *window) {
            full_until = full_until.max(self.store.full_until(&key, &window, now).await?);
        }
        Ok(full_until)
    }

    /// Returns the rate limit buckets for a network and, for IPv6, its /48.
    #[expect(clippy::disallowed_methods, reason = "defines a key that features share")]
    pub fn network_windows(
        &self,
        network: Network,
        counter: &str,
        window: Window,
    ) -> impl Iterator<Item = (Key, Window)> {
        let key = |text: &str| Key::new(self.lookup.name("network", text), counter);
        let per_network = (key(&network.to_string()), window);
        let limit = window.limit.saturating_mul(IPV6_SITE_MULTIPLIER);
        let per_site = network.site().map(|site| (key(&site), Window { limit, ..window }));
        std::iter::once(per_network).chain(per_site)
    }
}

/// The job queue.
impl Backend {
    /// Queues a job on its own. To queue a job together with a change, use [`Transaction::enqueue`].
    pub(crate) async fn enqueue_job(&self, job: NewJob, now: Timestamp) -> Result<(), InternalError> {
        Ok(self.store.enqueue(job, now).await?)
    }

    /// Takes the most overdue job from a lane of the queue, and decrypts it. The job is leased, which hides it from
    /// other workers for `duration`. An unreadable job is logged and removed.
    pub async fn lease_job<T: DeserializeOwned>(
        &self,
        lane: Lane,
        purpose: &RecordKey<T>,
        duration: Duration,
        now: Timestamp,
    ) -> Result<Option<(T, LeasedJob)>, InternalError> {
        while let Some(leased) = self.store.lease(lane, now + duration, now).await? {
            if let Some(job) = InternalError::skip_unreadable(self.records.open(purpose, &leased.value).map(Some))? {
                return Ok(Some((job, leased)));
            }
            self.finish_job(leased.id).await?;
        }
        Ok(None)
    }

    /// Removes a job, whether it was completed or given up.
    pub async fn finish_job(&self, job: JobId) -> Result<(), InternalError> {
        Ok(self.store.finish(job).await?)
    }

    /// Puts a leased job back into the queue, to be tried again at `due`.
    pub async fn postpone_job(&self, job: JobId, due: Timestamp) -> Result<(), InternalError> {
        Ok(self.store.postpone(job, due).await?)
    }
}

/// Links, time and settings.
impl Backend {
    /// Returns the browser's [origin](crate::origin), as `scheme://host[:port]`.
    pub fn origin(&self) -> String {
        request_origin().unwrap_or_else(|| self.settings.origin.clone())
    }

    /// Returns whether the browser uses HTTPS, so that cookies are `Secure` and their names begin with `__Host-`.
    pub fn is_https(&self) -> bool {
        request_origin().as_ref().unwrap_or(&self.settings.origin).starts_with("https:")
    }

    /// Returns whether browsers allow WebAuthn at [`Self::origin`]: on a domain with HTTPS, and on localhost.
    pub fn allows_webauthn(&self) -> bool {
        let Ok(url) = Url::parse(&self.origin()) else { return false };
        url.domain().is_some_and(|host| url.scheme() == "https" || host == "localhost" || host.ends_with(".localhost"))
    }

    /// Rewrites the URLs in `text` from the configured origin to the origin that the browser used. This changes nothing
    /// in production, where the configured origin is always used.
    pub fn relocate(&self, text: String) -> String {
        match request_origin() {
            Some(origin) => text.replace(&format!("{}/", self.settings.origin), &format!("{origin}/")),
            None => text,
        }
    }

    /// Builds a link to the portal's page at `path`. The value `ticket` is encrypted and put after the `#`, where no
    /// proxy sees it. It can only be decrypted with the same `purpose`, so one kind of link cannot be used as another.
    ///
    /// # Errors
    /// Fails if the ticket exceeds the size limit of `purpose`.
    pub fn seal_link<T: Serialize>(
        &self,
        path: &str,
        purpose: &RecordKey<T>,
        ticket: &T,
    ) -> Result<String, InternalError> {
        let ticket = self.records.seal_text(purpose, ticket)?;
        Ok(format!("{}{path}#ticket={ticket}", self.origin()))
    }

    /// Decrypts the ticket of a URL from [`Self::seal_link`].
    pub fn open_link<T: DeserializeOwned>(&self, purpose: &RecordKey<T>, ticket: &str) -> Option<T> {
        if ticket.len() > MAX_TICKET_LEN {
            return None;
        }
        self.records.open_text(purpose, ticket).ok()
    }

    /// Returns the time of the injected clock, which tests can move.
    pub fn now(&self) -> Timestamp {
        self.clock.now()
    }

    /// Returns the current time, with the earliest and latest time that it could really be if the system clock has
    /// recently jumped. Use these bounds for anything that deletes data by age.
    pub fn time_bounds(&self) -> TimeBounds {
        self.time_bounds_at(self.now())
    }

    /// Like [`Self::time_bounds`], for a time that was read from the clock earlier.
    pub fn time_bounds_at(&self, now: Timestamp) -> TimeBounds {
        self.store.time_bounds(now)
    }

    /// Returns the portal's name, as pages and emails show it.
    pub fn name(&self) -> &str {
        &self.settings.name
    }

    /// Refuses to verify a TOTP code in the first minutes after the store was restored from a backup, because a used
    /// code could then be replayed.
    ///
    /// A restore forgets which codes were used after the backup. It cannot simply mark the MFA API's recent codes as
    /// used, because those TOTP records are encrypted with the API secret, which the server does not store.
    ///
    /// # Errors
    /// Fails if the store was restored in the last three minutes.
    pub fn check_restore_replay_window(&self, now: Timestamp) -> Result<(), InternalError> {
        match self.restored_at {
            Some(at) if at <= now && now < at + CODE_REPLAY_WINDOW => Err(StoreError::WrongState(
                "it was just restored; verification is paused to prevent code replay".to_owned(),
            )
            .into()),
            _ => Ok(()),
        }
    }
}

/// Returns the store key of a record that belongs to the whole portal. All such keys share one slot.
#[expect(clippy::disallowed_methods, reason = "defines a key that features share")]
pub fn portal_key(name: &str) -> Key {
    Key::new(PORTAL_SLOT, name)
}
