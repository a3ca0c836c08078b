//! Time zones, which convert between timestamps and the local dates and times that people read and type.

use std::fmt;
use std::str::FromStr;

use jiff::civil::Date;

use super::time::{InvalidTime, Timestamp};

/// A zone of the IANA database. The database is compiled in, so that instances agree and need no system files.
///
/// Times beyond the calendar, which ends in the year 9999, are shown as its end.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TimeZone(jiff::tz::TimeZone);

impl TimeZone {
    /// Coordinated Universal Time, the default.
    pub const UTC: Self = Self(jiff::tz::TimeZone::UTC);

    /// Returns the IANA name, such as `Europe/Berlin`.
    pub fn name(&self) -> &str {
        self.0.iana_name().unwrap_or_default()
    }

    /// Returns the abbreviation that applies at a time, such as `CEST`, or `UTC+04` if the zone has none.
    pub fn abbreviation(&self, at: Timestamp) -> String {
        let info = self.0.to_offset_info(within_calendar(at));
        match info.abbreviation() {
            offset if offset.starts_with(['+', '-']) => format!("UTC{offset}"),
            letters => letters.to_owned(),
        }
    }

    /// Returns the day on which a time falls.
    pub fn date(&self, at: Timestamp) -> Date {
        self.0.to_datetime(within_calendar(at)).date()
    }

    /// Returns the day in the form `2027-01-15`.
    pub fn iso_day(&self, at: Timestamp) -> String {
        self.date(at).to_string()
    }

    /// Returns the day as the number of days since 1970-01-01.
    pub fn epoch_day(&self, at: Timestamp) -> i64 {
        self.date(at).duration_since(EPOCH).as_hours() / 24
    }

    /// Returns the time of day in the form `08:00`.
    pub fn time_of_day(&self, at: Timestamp) -> String {
        let time = self.0.to_datetime(within_calendar(at));
        format!("{:02}:{:02}", time.hour(), time.minute())
    }

    /// Returns the first moment of an [epoch day](Self::epoch_day), or `None` beyond the calendar.
    pub fn start_of_epoch_day(&self, day: i64) -> Option<Timestamp> {
        let days = jiff::Span::new().try_days(day).ok()?;
        self.start_of(EPOCH.checked_add(days).ok()?)
    }

    /// Parses the start of a period: a time (RFC 3339 §5.6), or its first day, such as `2027-03-22`.
    ///
    /// # Errors
    /// Fails if the text is neither, or the day starts beyond the calendar.
    pub fn parse_start(&self, text: &str) -> Result<Timestamp, InvalidTime> {
        let Some(day) = parse_date(text) else { return text.parse() };
        self.start_of(day).ok_or(InvalidTime)
    }

    /// Parses the end of a period: a time (RFC 3339 §5.6), or its last day. Returns the first moment after the period.
    ///
    /// # Errors
    /// Fails if the text is neither, or the day ends beyond the calendar.
    pub fn parse_end(&self, text: &str) -> Result<Timestamp, InvalidTime> {
        let Some(day) = parse_date(text) else { return text.parse() };
        day.tomorrow().ok().and_then(|next| self.start_of(next)).ok_or(InvalidTime)
    }

    /// Returns the first moment of a day. If a change to daylight saving time skips midnight, the day starts after the
    /// gap. If midnight occurs twice, the day starts at the first.
    fn start_of(&self, day: Date) -> Option<Timestamp> {
        let start = self.0.to_timestamp(day.into()).ok()?;
        Some(Timestamp::from_millis(start.as_millisecond()))
    }
}

const EPOCH: Date = Date::constant(1970, 1, 1);

/// Parses exactly `YYYY-MM-DD`. The library would also accept a date with a time, and ignore the time.
fn parse_date(text: &str) -> Option<Date> {
    text.parse().ok().filter(|date: &Date| date.year() >= 0 && date.to_string() == text)
}

fn within_calendar(at: Timestamp) -> jiff::Timestamp {
    let nearest = if at.as_millis() < 0 { jiff::Timestamp::MIN } else { jiff::Timestamp::MAX };
    jiff::Timestamp::from_millisecond(at.as_millis()).unwrap_or(nearest)
}

impl Default for TimeZone {
    fn default() -> Self {
        Self::UTC
    }
}

impl fmt::Display for TimeZone {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

/// Error returned for a name that is not in the IANA database.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("expected an IANA time zone such as Europe/Berlin")]
pub struct UnknownTimeZone;

/// Parses an IANA name, ignoring case.
impl FromStr for TimeZone {
    type Err = UnknownTimeZone;

    fn from_str(name: &str) -> Result<Self, UnknownTimeZone> {
        let zone = jiff::tz::TimeZone::get(name).ok().filter(|zone| !zone.is_unknown());
        zone.map(Self).ok_or(UnknownTimeZone)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn zone(name: &str) -> TimeZone {
        name.parse().expect("a time zone")
    }

    #[test]
    fn only_iana_names_are_accepted() {
        assert_eq!(zone("europe/berlin").name(), "Europe/Berlin");
        assert_eq!(TimeZone::default().name(), "UTC");

        for name in ["", "Berlin", "+01:00", "Etc/Unknown", "../etc/passwd"] {
            assert_eq!(name.parse::<TimeZone>(), Err(UnknownTimeZone), "{name}");
        }
    }

    #[test]
    fn days_follow_daylight_saving_time() {
        for (name, day, start, hours) in [
            ("Europe/Berlin", "2027-03-28", "2027-03-27T23:00:00Z", 23),
            ("Europe/Berlin", "2027-10-31", "2027-10-30T22:00:00Z", 25),
            // Cuba skips midnight in spring, and repeats it in autumn.
            ("America/Havana", "2024-03-10", "2024-03-10T05:00:00Z", 23),
            ("America/Havana", "2024-11-03", "2024-11-03T04:00:00Z", 25),
        ] {
            let zone = zone(name);
            let first = zone.parse_start(day).expect("a day");
            let end = zone.parse_end(day).expect("a day");

            assert_eq!(first.to_string(), start);
            assert_eq!(first.until(end).as_secs(), hours * 3600, "{day}");
            assert_eq!([zone.iso_day(first), zone.iso_day(end.just_before())], [day, day]);
            assert_eq!(zone.start_of_epoch_day(zone.epoch_day(end.just_before())), Some(first));
        }
    }

    #[test]
    fn abbreviation_tells_repeated_hours_apart() {
        for (name, at, expected) in [
            ("Europe/Berlin", "2027-10-31T00:30:00Z", "02:30 CEST"),
            ("Europe/Berlin", "2027-10-31T01:30:00Z", "02:30 CET"),
            ("Asia/Dubai", "2027-10-31T01:30:00Z", "05:30 UTC+04"),
        ] {
            let zone = zone(name);
            let at = at.parse().expect("a time");
            assert_eq!(format!("{} {}", zone.time_of_day(at), zone.abbreviation(at)), expected);
        }
    }

    #[test]
    fn time_with_an_offset_does_not_depend_on_the_zone() {
        let tokyo = zone("Asia/Tokyo");
        let text = "2027-01-15T09:00:00+01:00";

        let parsed = [tokyo.parse_start(text).ok(), tokyo.parse_end(text).ok()];
        assert_eq!(parsed, [Some(Timestamp::from_secs(1_800_000_000)); 2]);
    }

    #[test]
    fn malformed_days_and_days_beyond_the_calendar_are_refused() {
        let utc = TimeZone::UTC;
        for text in ["", "2027-02-29", "20270115", "2027-01-15T08:00", "9999-12-31", "20270-01-15", "-000001-01-01"] {
            assert!(utc.parse_start(text).is_err() && utc.parse_end(text).is_err(), "{text}");
        }
    }

    #[test]
    fn times_beyond_the_calendar_are_shown_as_its_end() {
        let zone = zone("Pacific/Kiritimati");
        assert_eq!(zone.iso_day(Timestamp::from_millis(i64::MAX)), "9999-12-31");
        assert_eq!(zone.start_of_epoch_day(i64::MAX), None);
    }
}
