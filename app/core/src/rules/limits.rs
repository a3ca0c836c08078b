//! Lifetimes, quotas and throttle policies that several modules share. `docs/decisions/throttle-numbers.md` gives the
//! reasons for the numbers of the throttle.

use std::time::Duration;

use super::throttle::Policy;
use crate::model::Session;

/// Lifetime of a visitor's session and of all factors enrolled in it.
pub const VISITOR_SESSION_LIFETIME: Duration = Duration::from_hours(1);

/// How long an account's session can be unused before it ends.
pub const SESSION_IDLE_TIMEOUT: Duration = Duration::from_hours(1);

/// Maximum lifetime of an account's session, from the sign-in on.
pub const ACCOUNT_SESSION_LIFETIME: Duration = Duration::from_hours(12);

/// Precision with which the last use of a session is recorded, so that not every request causes a write.
pub const LAST_SEEN_PRECISION: Duration = Duration::from_mins(1);

/// The maximum difference assumed between the clocks of several instances. A record whose beginning is further in the
/// future was written by a wrong clock, and is ignored.
pub const CLOCK_SKEW: Duration = Session::SKEW;

/// Lifetime of a pending sign-in: the time to pass the second factor.
pub const PENDING_SIGN_IN_LIFETIME: Duration = Duration::from_mins(10);

/// Maximum number of sessions of an account. Beyond it, a new session ends the least recently used.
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
pub const INVITATION_LIFETIME: Duration = Duration::from_hours(7 * 24);

/// Time within which an API key must be activated. Then it is deleted.
pub const API_KEY_ACTIVATION_PERIOD: Duration = Duration::from_hours(24);

/// Maximum number of API keys of one address.
pub const MAX_API_KEYS: usize = 50;

/// How long a client is still listed after all its records have moved to another one.
pub const ROTATED_CLIENT_RETENTION: Duration = Duration::from_hours(30 * 24);

/// Time within which an enrolment must be confirmed. Then it is void.
pub const ENROLMENT_LIFETIME: Duration = Duration::from_mins(10);

/// Lifetime of an email code.
pub const EMAIL_CODE_LIFETIME: Duration = Duration::from_mins(5);

/// Lifetime of a WebAuthn or U2F challenge.
pub const CEREMONY_LIFETIME: Duration = Duration::from_mins(5);

/// Maximum number of authenticator apps of an account. The chance of guessing a code grows with each.
pub const MAX_APPS: usize = 5;

/// Maximum number of app passwords of an account.
pub const MAX_APP_PASSWORDS: usize = 20;

/// Maximum number of security keys of an account or a subject.
pub const MAX_KEYS: usize = 20;

/// Maximum number of security keys of a visitor. Lower, because anybody can be a visitor and each may take only little
/// storage.
pub const MAX_VISITOR_KEYS: usize = 10;

/// Returns the maximum number of security keys for a browser session.
pub const fn max_keys(is_signed_in: bool) -> usize {
    if is_signed_in { MAX_KEYS } else { MAX_VISITOR_KEYS }
}

/// The number of wrong email codes for an address, since its last right one, from which its codes have 8 digits instead
/// of 6.
pub const FAILURES_FOR_LONG_CODES: u32 = 10;

/// For a factor of a visitor or an account: 5 attempts, then waits from 30 seconds, doubling up to 15 minutes. Locked
/// after 50 failures, which expire after 30 days.
pub const FACTOR: Policy = Policy {
    free_attempts: 5,
    first_wait: Duration::from_secs(30),
    max_wait: Duration::from_mins(15),
    escalates_at: u32::MAX,
    max_escalated_wait: Duration::ZERO,
    blocked_at: 50,
    ttl: Duration::from_hours(30 * 24),
};

/// For a factor of a subject: as [`FACTOR`], but after 50 failures the wait doubles up to a day instead. It is never
/// locked, because a subject has no other factor to unlock it with.
pub const SUBJECT: Policy =
    Policy { escalates_at: 50, max_escalated_wait: Duration::from_hours(24), blocked_at: u32::MAX, ..FACTOR };

/// For the operators' password, counted by network. It is never locked, because nothing could unlock it.
pub const ADMIN: Policy = Policy { blocked_at: u32::MAX, ttl: Duration::from_hours(24), ..FACTOR };

/// For one email code: void after 5 wrong answers.
pub const EMAIL_CODE: Policy = Policy { free_attempts: u32::MAX, blocked_at: 5, ttl: EMAIL_CODE_LIFETIME, ..FACTOR };

/// Counts wrong email codes for an address without ever refusing one: the count decides the length of new codes.
pub const GUESSES: Policy = Policy { free_attempts: u32::MAX, blocked_at: u32::MAX, ..FACTOR };
