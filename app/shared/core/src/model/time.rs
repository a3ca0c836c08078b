//! Points in time. Nothing in this crate reads the system clock: `now` is an argument that comes from
//! [`Clock`](crate::port::Clock).

use std::fmt;
use std::ops::{Add, Sub};
use std::str::FromStr;
use std::time::Duration;

use serde::{Deserialize, Serialize};
use time::OffsetDateTime;
use time::format_description::well_known;
use time::macros::datetime;

const MIN_RFC3339_SECS: i64 = datetime!(0000-01-01 00:00:00 UTC).unix_timestamp();
const MAX_RFC3339_SECS: i64 = datetime!(9999-12-31 23:59:59 UTC).unix_timestamp();

/// A point in time, in milliseconds since 1970-01-01T00:00:00Z. Arithmetic saturates.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Timestamp(i64);

impl Timestamp {
    /// How far the clocks of instances may differ.
    pub(crate) const MAX_SKEW: Duration = Duration::from_mins(1);

    /// Returns the time that is this many milliseconds after the epoch.
    pub const fn from_millis(millis: i64) -> Self {
        Self(millis)
    }

    /// Returns the time that is this many seconds after the epoch.
    pub const fn from_secs(secs: i64) -> Self {
        Self(secs.saturating_mul(1000))
    }

    /// Returns the milliseconds since the epoch.
    pub const fn as_millis(self) -> i64 {
        self.0
    }

    /// Returns the whole seconds since the epoch, 0 for earlier times: the Unix time of RFC 6238 §4.2.
    pub fn unix_secs(self) -> u64 {
        u64::try_from(self.0.div_euclid(1000)).unwrap_or(0)
    }

    /// Returns the duration from `self` to `later`, or zero if `later` is earlier than `self`.
    pub fn until(self, later: Self) -> Duration {
        Duration::from_millis(u64::try_from(later.0.saturating_sub(self.0)).unwrap_or(0))
    }

    /// Returns the millisecond before `self`. Use it to show the last day of a period: a period that ends at midnight
    /// has its last moment on the day before.
    #[must_use]
    pub const fn just_before(self) -> Self {
        Self(self.0.saturating_sub(1))
    }

    /// Returns whether `self` is at or after `end`. This is never the case if there is no end.
    pub fn has_reached(self, end: Option<Self>) -> bool {
        end.is_some_and(|end| end <= self)
    }

    /// Returns whether a period gets longer when `new_end` replaces `old_end`. `None` stands for no end.
    pub fn is_extension(old_end: Option<Self>, new_end: Option<Self>) -> bool {
        old_end.is_some_and(|old| new_end.is_none_or(|new| old < new))
    }

    /// Returns the duration between two times, in either order.
    pub const fn abs_diff(self, other: Self) -> Duration {
        Duration::from_millis(self.0.abs_diff(other.0))
    }

    /// Returns whether this stored time is further in the future than clock skew can explain, which means that it was
    /// written by a clock that was ahead.
    pub fn is_ahead_of(self, now: Self) -> bool {
        self > now + Self::MAX_SKEW
    }

    /// Returns whether `self` falls within the period that starts at `issued_at` and lasts for `lifetime`. Use it to
    /// check whether a code, link or session is still valid.
    ///
    /// If `issued_at` is in the future because a clock was ahead, the result is `false` until that time arrives.
    /// Otherwise the item would be valid for longer than its lifetime.
    pub fn is_within(self, issued_at: Self, lifetime: Duration) -> bool {
        !issued_at.is_ahead_of(self) && self < issued_at + lifetime
    }

    /// Returns whether `self` falls within the period of length `lifetime` that ends at `expires_at`. See
    /// [`Self::is_within`].
    pub fn is_within_last(self, lifetime: Duration, expires_at: Self) -> bool {
        self.is_within(expires_at - lifetime, lifetime)
    }

    /// Returns the seconds from `self` to `later`, rounded up: the value of `Retry-After` (RFC 9110 §10.2.3).
    pub fn secs_until(self, later: Self) -> u64 {
        let wait = self.until(later);
        wait.as_secs() + u64::from(wait.subsec_nanos() > 0)
    }

    /// Returns whether the time is in the years 0 to 9999 (UTC), which RFC 3339 can express. A time that was parsed
    /// with a UTC offset can fall just outside this range.
    pub fn fits_rfc3339(self) -> bool {
        (MIN_RFC3339_SECS..=MAX_RFC3339_SECS).contains(&self.0.div_euclid(1000))
    }

    /// Returns the time in whole seconds. Times outside of the years 0 to 9999, which RFC 3339 cannot express, become
    /// the nearest one that it can.
    pub fn rfc3339(self) -> Rfc3339 {
        Rfc3339(Self::from_secs(self.0.div_euclid(1000).clamp(MIN_RFC3339_SECS, MAX_RFC3339_SECS)))
    }
}

/// A time that is shown and serialised in the form `2027-01-15T08:00:00Z` (RFC 3339 §5.6), for APIs and files. A
/// [`Timestamp`] is serialised as a number.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(into = "String", try_from = "String")]
pub struct Rfc3339(Timestamp);

impl Rfc3339 {
    /// Returns the time, for calculations and for other formats.
    pub const fn time(self) -> Timestamp {
        self.0
    }
}

impl fmt::Display for Rfc3339 {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let at = OffsetDateTime::UNIX_EPOCH + time::Duration::milliseconds(self.0.0);
        f.pad(&at.format(&well_known::Rfc3339).map_err(|_| fmt::Error)?)
    }
}

impl From<Rfc3339> for String {
    fn from(time: Rfc3339) -> Self {
        time.to_string()
    }
}

impl TryFrom<String> for Rfc3339 {
    type Error = InvalidTime;
    fn try_from(text: String) -> Result<Self, InvalidTime> {
        text.parse().map(Timestamp::rfc3339)
    }
}

impl Add<Duration> for Timestamp {
    type Output = Self;
    fn add(self, duration: Duration) -> Self {
        Self(self.0.saturating_add(millis(duration)))
    }
}

impl Sub<Duration> for Timestamp {
    type Output = Self;
    fn sub(self, duration: Duration) -> Self {
        Self(self.0.saturating_sub(millis(duration)))
    }
}

impl fmt::Display for Timestamp {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.rfc3339().fmt(f)
    }
}

/// The time on the clock, and the range in which the true time lies.
///
/// All three fields are equal, unless a jump or downtime has made the clock differ from the [settled
/// time](crate::rules::settling). The range then runs from the earlier of those two times to the later one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TimeBounds {
    /// The time on the clock. Use it to decide whether to refuse something as expired.
    pub now: Timestamp,
    /// The earliest that the true time can be. Use it to decide whether expired data may be deleted.
    pub earliest: Timestamp,
    /// The latest that the true time can be. Use it as the start of a retention period.
    pub latest: Timestamp,
}

/// Assumes that the clock is right, so that all three times are equal.
impl From<Timestamp> for TimeBounds {
    fn from(now: Timestamp) -> Self {
        Self { now, earliest: now, latest: now }
    }
}

/// Error returned when the input is not an RFC 3339 timestamp.
#[derive(Debug, thiserror::Error)]
#[error("expected an RFC 3339 time such as 2027-01-15T08:00:00Z")]
pub struct InvalidTime;

impl FromStr for Timestamp {
    type Err = InvalidTime;
    fn from_str(text: &str) -> Result<Self, InvalidTime> {
        let at = OffsetDateTime::parse(text, &well_known::Rfc3339).map_err(|_| InvalidTime)?;
        i64::try_from(at.unix_timestamp_nanos() / 1_000_000).map(Self).map_err(|_| InvalidTime)
    }
}

fn millis(duration: Duration) -> i64 {
    i64::try_from(duration.as_millis()).unwrap_or(i64::MAX)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn seconds_until_are_rounded_up_and_never_negative() {
        let now = Timestamp::from_millis(1_000);
        assert_eq!(now.secs_until(Timestamp::from_millis(1_001)), 1);
        assert_eq!(now.secs_until(Timestamp::from_millis(3_000)), 2);
        assert_eq!(now.secs_until(Timestamp::from_millis(0)), 0);
    }

    #[test]
    fn lifetime_begins_no_earlier_than_clocks_may_differ() {
        let expires_at = Timestamp::from_secs(1_300);
        let is_live = |secs| Timestamp::from_secs(secs).is_within_last(Duration::from_mins(5), expires_at);
        assert_eq!([939, 940, 1_299, 1_300].map(is_live), [false, true, true, false]);
    }

    #[test]
    fn rfc3339_round_trips_and_accepts_utc_offsets() {
        let at = Timestamp::from_secs(1_800_000_000);
        assert_eq!(at.to_string().parse::<Timestamp>().expect("a time"), at);
        assert_eq!(
            "2027-01-15T09:00:00.250+01:00".parse::<Timestamp>().expect("a time"),
            at + Duration::from_millis(250)
        );
        assert!("yesterday".parse::<Timestamp>().is_err());
    }

    #[test]
    fn times_beyond_32_bits_are_formatted() {
        assert_eq!(Timestamp::from_secs(20_000_000_000).to_string(), "2603-10-11T11:33:20Z");
    }

    #[test]
    fn times_beyond_four_digit_years_are_formatted_as_the_nearest_time() {
        let in_year_10000: Timestamp = "9999-12-31T23:00:00-05:00".parse().expect("a time");

        assert_eq!(in_year_10000.to_string(), "9999-12-31T23:59:59Z");
        assert_eq!(Timestamp::from_millis(i64::MIN).to_string(), "0000-01-01T00:00:00Z");
    }
}
