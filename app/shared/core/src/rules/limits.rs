//! Lifetimes, quotas and throttle policies that several modules share.
//! `docs/develop/decisions.md#lockout-after-50-failures` gives the reasons for the numbers of the throttle.

use std::time::Duration;

use super::throttle::Policy;
use crate::model::{PendingInvitation, Timestamp};

/// The maximum number of applications in the store. Every instance keeps all of them in memory.
pub const MAX_APPLICATIONS: usize = 1_000;

/// The maximum number of groups. Every instance keeps all of them in memory.
pub const MAX_GROUPS: usize = 5_000;

/// A session's time of last use is updated at most this often, so that not every request causes a write.
pub const LAST_SEEN_PRECISION: Duration = Duration::from_mins(1);

/// Maximum tolerated clock skew between instances. Records dated further in the future are ignored.
pub const CLOCK_SKEW: Duration = Timestamp::MAX_SKEW;

/// Lifetime of a pending sign-in: the time to pass the second factor.
pub const PENDING_SIGN_IN_LIFETIME: Duration = Duration::from_mins(10);

/// Maximum number of sessions per account. The least recently used is evicted first.
pub const MAX_SESSIONS: usize = 50;

/// How long an unsent notification stays queued.
pub const NOTIFICATION_LIFETIME: Duration = Duration::from_hours(3 * 24);

/// Lifetime of a "This wasn't me" link, which can also restore a replaced address.
pub const REPORT_LINK_LIFETIME: Duration = crate::model::ADDRESS_RESTORE_PERIOD;

/// Lifetime of a recovery link.
pub const RECOVERY_LINK_LIFETIME: Duration = Duration::from_hours(24);

/// How long the owner of new recovery codes has to confirm that they are saved.
pub const UNSAVED_CODES_LIFETIME: Duration = Duration::from_hours(1);

/// Lifetime of an invitation to create an account.
pub const INVITATION_LIFETIME: Duration = PendingInvitation::LIFETIME;

/// Time allowed to activate an API key before it is deleted.
pub const API_KEY_ACTIVATION_PERIOD: Duration = Duration::from_hours(24);

/// Maximum number of API keys per email address.
pub const MAX_API_KEYS: usize = 50;

/// How long the old API key stays listed after a rotation.
pub const ROTATED_API_KEY_RETENTION: Duration = Duration::from_hours(30 * 24);

/// The time allowed to confirm a pending enrolment, which is long enough to install an app. A pending enrolment also
/// ends when its session does.
pub const ENROLMENT_LIFETIME: Duration = Duration::from_hours(1);

/// Lifetime of a WebAuthn or U2F challenge.
pub const CEREMONY_LIFETIME: Duration = Duration::from_mins(5);

/// Maximum number of authenticator apps per account. Each extra app makes a code easier to guess.
pub const MAX_APPS: usize = 5;

/// Maximum number of app passwords per account.
pub const MAX_APP_PASSWORDS: usize = 20;

/// Maximum number of passkeys per account or MFA API user.
pub const MAX_PASSKEYS: usize = 20;

/// Maximum number of passkeys per anonymous visitor. Kept low to limit unauthenticated storage use.
pub(crate) const MAX_VISITOR_PASSKEYS: usize = 10;

/// Returns the maximum number of passkeys for a browser session.
pub const fn max_keys(is_signed_in: bool) -> usize {
    if is_signed_in { MAX_PASSKEYS } else { MAX_VISITOR_PASSKEYS }
}

/// Throttle policy for visitors and accounts: 5 attempts, then exponential backoff from 30 seconds to 15 minutes, and
/// lockout after 50 failures. Failures expire after 30 days.
pub const FACTOR: Policy = Policy {
    free_attempts: 5,
    first_wait: Duration::from_secs(30),
    max_wait: Duration::from_mins(15),
    escalates_at: u32::MAX,
    max_escalated_wait: Duration::ZERO,
    blocked_at: 50,
    ttl: Duration::from_hours(30 * 24),
};

/// Throttle policy for MFA API users. Like [`FACTOR`], but backoff grows to a day instead of a lockout, because
/// these users have no way to unlock a factor.
pub const SUBJECT: Policy =
    Policy { escalates_at: 50, max_escalated_wait: Duration::from_hours(24), blocked_at: u32::MAX, ..FACTOR };

/// Per-network throttle policy for the admin password. There is no lockout, because nobody could lift it.
pub const ADMIN: Policy = Policy { blocked_at: u32::MAX, ttl: Duration::from_hours(24), ..FACTOR };
