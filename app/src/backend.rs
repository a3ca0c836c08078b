//! Shared infrastructure: settings, the encrypted store, clock, randomness and per-network rate limits.

use std::sync::Arc;
use std::time::Duration;

use crate::branding::Branding;
use postern_core::engine::{InternalError, Records};
use postern_core::metrics;
use postern_core::model::{Network, Timestamp};
use postern_core::port::{BlockingPool, Clock, Count, Entropy, Key, PORTAL_SLOT, Store, StoreError, Window};
use postern_core::rules::features::Features;
use postern_core::rules::session_timeouts::SessionTimeouts;
use postern_core::rules::sign_up::{AllowListEntry, SignUp};
use postern_core::seal::LookupKey;

/// Maximum concurrent writes during a full scan. The embedded store batches them into one commit.
pub const MAX_CONCURRENT_WRITES: usize = 128;

/// Multiplier from the per-network rate limit to the limit of an IPv6 /48.
const IPV6_SITE_MULTIPLIER: u32 = 10;

/// Rate limit on failed authentications per network.
const FAILURES_PER_NETWORK: Window = Window { limit: 200, span: Duration::from_mins(10) };

/// Rate limit on failed authentications per network and credential.
const FAILURES_PER_CREDENTIAL: Window = Window { limit: 20, span: Duration::from_mins(10) };

/// How long a TOTP code used just before a restore could be replayed: three time steps of the longest period.
pub(crate) const CODE_REPLAY_WINDOW: Duration = Duration::from_mins(3);

/// Dependencies injected by the server at startup.
#[derive(Clone)]
pub struct Adapters {
    pub store: Arc<dyn Store>,
    pub clock: Arc<dyn Clock>,
    pub entropy: Arc<dyn Entropy>,
    pub blocking_pool: Arc<dyn BlockingPool>,
    /// Called after an email was queued, so that the worker does not wait for its next poll.
    pub on_email_queued: Arc<dyn Fn() + Send + Sync>,
}

#[derive(Clone, Debug)]
#[expect(clippy::struct_excessive_bools, reason = "independent settings")]
pub struct Settings {
    /// The portal's name in emails and authenticator apps.
    pub name: String,
    /// `scheme://host[:port]`, for links in emails.
    pub origin: String,
    /// The support contact, as free text.
    pub support: Option<String>,
    /// Whether emails go to the demo outbox instead of a mail server.
    pub is_demo: bool,
    /// Whether the store is Redis, where a failover can leave an instance with an outdated primary.
    pub is_store_shared: bool,
    pub sign_up: SignUp,
    /// The organisation's email domains, besides those in `sign_up`.
    pub domains: Vec<AllowListEntry>,
    pub features: Features,
    pub branding: Branding,
    /// Whether owners may change their address themselves.
    pub allow_address_change: bool,
    /// Whether owners may delete their account themselves.
    pub allow_deletion: bool,
    /// How long audit events are kept.
    pub audit_retention: Duration,
    /// Whether accounts must enrol a second factor before doing anything else.
    pub require_second_factor: bool,
    pub session_timeouts: SessionTimeouts,
    /// How long a trusted browser may skip the second factor; `None` disables trusted browsers.
    pub browser_trust: Option<Duration>,
    /// How long an account's activity is kept.
    pub activity_retention: Duration,
    /// How long an unused account is kept; `None`: forever.
    pub unused_account_ttl: Option<Duration>,
    /// The expected store ID. If set, opening a different or empty store fails.
    pub expected_store: Option<String>,
    /// The maximum number of emails that one network may request per hour.
    pub emails_per_network: u32,
    /// The maximum number of emails sent per hour; `None`: no limit. Browsers that signed in before are exempt.
    pub emails_per_hour: Option<u32>,
}

impl Default for Settings {
    fn default() -> Self {
        Self {
            name: "Postern".to_owned(),
            origin: "http://localhost:3000".to_owned(),
            support: None,
            is_demo: false,
            is_store_shared: false,
            sign_up: SignUp::Open,
            domains: Vec::new(),
            features: Features::default(),
            branding: Branding::default(),
            allow_address_change: true,
            allow_deletion: true,
            audit_retention: Duration::from_hours(400 * 24),
            require_second_factor: false,
            session_timeouts: SessionTimeouts::default(),
            browser_trust: Some(Duration::from_hours(30 * 24)),
            activity_retention: Duration::from_hours(90 * 24),
            unused_account_ttl: None,
            expected_store: None,
            emails_per_network: 20,
            emails_per_hour: Some(10_000),
        }
    }
}

/// Infrastructure shared by all services.
pub struct Backend {
    pub settings: Settings,
    pub(crate) store: Arc<dyn Store>,
    pub(crate) clock: Arc<dyn Clock>,
    pub(crate) entropy: Arc<dyn Entropy>,
    pub(crate) blocking_pool: Arc<dyn BlockingPool>,
    pub(crate) records: Records,
    pub(crate) lookup: LookupKey,
    /// Set if the store was restored from a backup shortly before startup.
    pub(crate) restored_at: Option<Timestamp>,
}

impl Backend {
    /// Handles the result of writing when a session, key or vault was last used.
    ///
    /// The embedded store is still current when its disk is full, so the request goes on. A Redis primary that refuses
    /// the write may have been replaced and miss later revocations, so the request fails.
    pub(crate) fn check_last_use_write<T>(&self, written: Result<T, InternalError>) -> Result<(), InternalError> {
        if self.settings.is_store_shared {
            return written.map(drop);
        }
        metrics::best_effort("last use", written);
        Ok(())
    }

    /// Counts a request against the per-network rate limit named `counter` and, for IPv6, a ten times higher limit for
    /// the /48. Returns [`Count::Over`] if either is exceeded.
    ///
    /// # Errors
    /// Fails if the store is unavailable.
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

    /// Counts a failed authentication with a high-entropy credential. Returns [`Count::Over`] if rate limited.
    /// `counter` names the rate limit bucket, and `credential` is the id that the request presented.
    ///
    /// Valid requests are never counted or throttled, so knowing a credential's id is not enough to lock its owner out.
    /// The limits only protect against load.
    pub(crate) async fn count_auth_failure(
        &self,
        network: Network,
        counter: &str,
        credential: &str,
        now: Timestamp,
    ) -> Result<Count, InternalError> {
        // Check the per-network limit first: it also bounds the number of counters that bogus IDs can create.
        let count = self.count_by_network(network, counter, &FAILURES_PER_NETWORK, now).await?;
        if let Count::Over(_) = count {
            return Ok(count);
        }
        let slot = self.lookup.name("credential and network", &format!("{credential} {network}"));
        Ok(self.store.count(&Key::new(slot, counter), &FAILURES_PER_CREDENTIAL, now).await?)
    }

    /// Returns when a rate-limited network may retry, without counting a request; `None` if it is not limited.
    ///
    /// # Errors
    /// Fails if the store is unavailable.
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
    pub(crate) fn network_windows(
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

    /// Returns a keyed hash of 96 bits, which names an index without revealing what it lists.
    pub(crate) fn search_term(&self, purpose: &str, text: &str) -> String {
        let mut term = self.lookup.name(purpose, text);
        term.truncate(16);
        term
    }

    pub fn now(&self) -> Timestamp {
        self.clock.now()
    }

    pub fn name(&self) -> &str {
        &self.settings.name
    }

    /// Fails during the replay window after a restore. TOTP records owned by API clients are encrypted with the
    /// client's secret, so the restore cannot mark recent codes as used.
    pub(crate) fn check_restore_replay_window(&self, now: Timestamp) -> Result<(), InternalError> {
        match self.restored_at {
            Some(at) if at <= now && now < at + CODE_REPLAY_WINDOW => {
                Err(StoreError("it was just restored; verification is paused to prevent code replay".to_owned()).into())
            }
            _ => Ok(()),
        }
    }
}

pub(crate) fn identity_key(name: &str) -> Key {
    Key::new(PORTAL_SLOT, name)
}
