//! The machine's clock and randomness.

use std::time::{SystemTime, UNIX_EPOCH};

use postern_core::model::{TimeZone, Timestamp};
use postern_core::port::{Clock, Entropy};
use rustls::crypto::CryptoProvider;

/// The system clock. All of Postern's code gets the system time through this type.
#[derive(Clone, Copy, Debug)]
pub struct SystemClock;

impl Clock for SystemClock {
    #[allow(clippy::disallowed_methods, reason = "this is the adapter")]
    fn now(&self) -> Timestamp {
        let since_epoch = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
        #[cfg(debug_assertions)]
        let since_epoch = adjust_for_tests(since_epoch).unwrap_or(since_epoch);
        Timestamp::from_millis(i64::try_from(since_epoch.as_millis()).unwrap_or(i64::MAX))
    }
}

/// Adjusts the time according to the file named by `TEST_CLOCK_OFFSET_FILE` (debug builds only): `30` advances the
/// clock by 30 seconds, and `@30` freezes it at Unix time 30.
#[cfg(debug_assertions)]
fn adjust_for_tests(now: std::time::Duration) -> Option<std::time::Duration> {
    let text = std::fs::read_to_string(std::env::var_os("TEST_CLOCK_OFFSET_FILE")?).ok()?;
    let seconds = std::time::Duration::from_secs(text.trim().trim_start_matches('@').parse().ok()?);
    if text.starts_with('@') { Some(seconds) } else { now.checked_add(seconds) }
}

/// The random number generator of the operating system.
#[derive(Clone, Copy, Debug)]
pub struct SystemEntropy;

impl Entropy for SystemEntropy {
    fn fill(&self, bytes: &mut [u8]) {
        if let Err(error) = getrandom::fill(bytes) {
            // Abort the process, because keys and tokens would be predictable without randomness.
            tracing::error!(%error, "the operating system provides no randomness");
            std::process::abort();
        }
    }
}

/// Returns the time zone of this machine, from `TZ` or `/etc/localtime`. Returns `None` if it has no IANA name.
pub fn system_time_zone() -> Option<TimeZone> {
    jiff::tz::TimeZone::try_system().ok()?.iana_name()?.parse().ok()
}

/// Returns the rustls crypto provider that all TLS connections use.
#[expect(deprecated, reason = "ring has no post-quantum key exchange; see docs/develop/decisions.md#tls-with-ring")]
pub fn crypto_provider() -> CryptoProvider {
    rustls::crypto::ring::default_provider()
}

/// Installs rustls's default crypto provider, which HTTP clients need.
pub fn prepare_tls() {
    // Ignore the error, which only means that a provider is already installed.
    let _ = crypto_provider().install_default();
}
