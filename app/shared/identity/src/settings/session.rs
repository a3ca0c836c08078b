//! The timeouts of signed-in sessions.

use std::sync::LazyLock;
use std::time::Duration;

use postern_core::rules::SessionTimeouts;

use super::error::ParseResult;
use super::parse::{days_or_never, duration_with_unit};
use super::schema::{Field, Reader, optional, setting};
use crate::settings;

const IDLE_TIMEOUT: &str = "session.idle_timeout";
const MAX_LIFETIME: &str = "session.max_lifetime";

static DEFAULT_IDLE_TIMEOUT: LazyLock<String> =
    LazyLock::new(|| format!("{}m", SessionTimeouts::default().idle.as_secs() / 60));
static DEFAULT_MAX_LIFETIME: LazyLock<String> =
    LazyLock::new(|| format!("{}h", SessionTimeouts::default().max_lifetime.as_secs() / 3600));

settings! {
    struct SessionSection {
        /// How long a signed-in session can go without a request before it ends: 5m to 30d, and no longer than
        /// `session.max_lifetime`. Requests to applications behind forward auth also keep the session alive.
        idle: Duration = setting(IDLE_TIMEOUT, &DEFAULT_IDLE_TIMEOUT, timeout),
        /// How long after sign-in a session ends, even if it is still in use: 5m to 30d.
        max_lifetime: Duration = setting(MAX_LIFETIME, &DEFAULT_MAX_LIFETIME, timeout),
        /// How long a session lasts if the person chooses "Stay signed in": 1d to 90d. `never` removes that choice. The
        /// default is 30d, or `never` if you have shortened `session.idle_timeout` or `session.max_lifetime`.
        stay: Option<Option<Duration>> = optional("session.trust_browser_for", days_or_never(90)).allow_integer(),
    }
}

pub(super) fn section() -> Field<SessionTimeouts> {
    SessionSection::section().validate(|SessionSection { idle, max_lifetime, stay }, reader| {
        if self::max_lifetime(reader).is_some_and(|max_lifetime| idle > max_lifetime) {
            let idle = humantime::format_duration(idle);
            let max_lifetime = humantime::format_duration(max_lifetime);
            reader.error(IDLE_TIMEOUT, format!("{idle} exceeds {MAX_LIFETIME}, which is {max_lifetime}"));
        }
        let usual = SessionTimeouts::default();
        let stay = stay.unwrap_or(usual.stay.filter(|_| idle >= usual.idle && max_lifetime >= usual.max_lifetime));
        Some(SessionTimeouts { idle, max_lifetime, stay, earlier: None })
    })
}

/// Parses `session.max_lifetime`, so that other settings can be checked against it. Returns `None` if its value is
/// invalid.
pub fn max_lifetime(reader: &Reader) -> Option<Duration> {
    timeout(reader.text(MAX_LIFETIME)?).ok()
}

/// Parses a session timeout. The unit is required, because `12` could mean minutes or hours. The minimum is five
/// minutes, because a session's last use is recorded only once a minute.
fn timeout(text: &str) -> ParseResult<Duration> {
    let range = Duration::from_mins(5)..=Duration::from_hours(30 * 24);
    duration_with_unit(range, "from 5m to 30d")(text)
}
