//! Reads the dates in a column of a file, which a spreadsheet saves in the format of its user's country.

use jiff::civil::{Date, Time};
use postern_core::model::{TimeZone, Timestamp};
use postern_identity::import::quoted;

/// The formats that mean the same date to everybody.
const PLAIN_FORMATS: [&str; 13] = [
    "%Y-%m-%d",
    "%Y/%m/%d",
    "%Y.%m.%d",
    "%d.%m.%Y",
    "%d.%m.%y",
    "%d %b %Y",
    "%d %b %y",
    "%d %B %Y",
    "%d-%b-%Y",
    "%d-%b-%y",
    "%b %d, %Y",
    "%B %d, %Y",
    "%A, %B %d, %Y",
];

/// The formats of one order of day, month and year.
type Order = &'static [&'static str];

const ORDERS: [Order; 3] = [
    &["%d/%m/%Y", "%d/%m/%y", "%d-%m-%Y", "%d-%m-%y"],
    &["%m/%d/%Y", "%m/%d/%y", "%m-%d-%Y", "%m-%d-%y"],
    &["%y/%m/%d", "%y-%m-%d"],
];

/// A column of dates. One date such as `31/03/2030` shows that all of them have the day first.
pub(super) struct DateColumn {
    /// The orders that fit every date in the column.
    orders: Vec<Order>,
}

impl DateColumn {
    pub fn new<'a>(values: impl Iterator<Item = &'a str>) -> Self {
        let mut orders = ORDERS.to_vec();
        for text in values.map(|text| split_time(text).0).filter(|text| depends_on_order(text)) {
            orders.retain(|order| parse(text, order).is_some());
        }
        Self { orders }
    }

    /// Rewrites a date of this column in the form `2030-03-31`. Any other text is returned unchanged.
    ///
    /// # Errors
    ///
    /// Fails if the column leaves open which date is meant, or contradicts itself. Also fails for a time without a time
    /// zone. Even midnight is unclear: Excel means the whole day by it, and Active Directory the end of the day before.
    pub fn normalize(&self, text: &str) -> Result<String, String> {
        if text.contains(':') && text.parse::<Timestamp>().is_err() {
            return Err(t!("import-date-with-time", value = quoted(text)));
        }
        if !depends_on_order(text) {
            return Ok(parse(text, &PLAIN_FORMATS).map_or_else(|| text.to_owned(), |date| date.to_string()));
        }
        let mut dates = self.orders.iter().filter_map(|order| parse(text, order));
        match dates.next() {
            Some(date) if dates.all(|other| other == date) => Ok(date.to_string()),
            Some(_) => Err(t!("import-date-ambiguous", value = quoted(text))),
            None => Err(t!("import-dates-mixed", value = quoted(text))),
        }
    }

    /// Like [`Self::normalize`], for a column of the moments at which access ends. A time of day is taken to be in `zone`.
    pub fn normalize_moment(&self, text: &str, zone: &TimeZone) -> Result<String, String> {
        let (day, Some(time)) = split_time(text) else { return self.normalize(text) };
        let Ok(start) = zone.parse_start(&self.normalize(day)?) else { return Ok(text.to_owned()) };
        Ok((start + time.duration_since(Time::midnight()).unsigned_abs()).to_string())
    }
}

/// Splits a time of day without a time zone from the date before it.
fn split_time(text: &str) -> (&str, Option<Time>) {
    let Some((day, time)) = text.split_once(' ') else { return (text, None) };
    let time: String = time.split_whitespace().collect();
    let time =
        ["%H:%M:%S", "%H:%M", "%I:%M:%S%p", "%I:%M%p"].iter().find_map(|format| Time::strptime(format, &time).ok());
    (if time.is_some() { day } else { text }, time)
}

fn depends_on_order(text: &str) -> bool {
    ORDERS.iter().any(|order| parse(text, order).is_some())
}

fn parse(text: &str, formats: &[&str]) -> Option<Date> {
    // `%Y` also accepts a year of fewer than four digits, and would read `30` as the year 30.
    formats.iter().filter_map(|format| Date::strptime(format, text).ok()).find(|date| date.year() >= 1000)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(values: &[&str]) -> Result<Vec<String>, String> {
        let column = DateColumn::new(values.iter().copied());
        values.iter().map(|text| column.normalize(text)).collect()
    }

    #[test]
    fn dates_are_read_as_spreadsheets_save_them() {
        let texts = "2030-03-31|31.03.2030|31.3.30|2030/03/31|2030/3/31|31 Mar 2030|31-Mar-30|31 March 2030|\
                     March 31, 2030|Sunday, March 31, 2030|31/03/2030|31-03-2030|3/31/2030|3/31/30";
        for text in texts.split('|') {
            assert_eq!(read(&[text]).expect(text), ["2030-03-31"], "{text}");
        }
    }

    #[test]
    fn one_date_decides_the_order_of_its_column() {
        assert_eq!(read(&["03/04/2030", "31/03/2030"]).expect("day first")[0], "2030-04-03");
        assert_eq!(read(&["03/04/2030", "3/31/2030"]).expect("month first")[0], "2030-03-04");
        assert_eq!(read(&["04/04/2030"]).expect("the same in both orders"), ["2030-04-04"]);
    }

    #[test]
    fn order_is_never_guessed() {
        for (values, reason) in [
            (&["03/04/2030", "31.03.2030", "2030-03-31"][..], "“03/04/2030” could mean more than one date"),
            (&["3/31/2030 12:00:00 AM"], "has a time of day"),
            (&["31/03/30"], "could mean more than one date"),
            (&["31/03/2030", "3/31/2030"], "do not all have"),
        ] {
            let message = read(values).expect_err(reason);
            assert!(message.contains(reason) && message.contains("2030-03-31"), "{message}");
        }
    }

    #[test]
    fn other_text_is_left_for_the_caller() {
        for text in ["2030-03-31T12:00:00Z", "31/02/2030", "47573", "soon"] {
            assert_eq!(read(&[text]).expect(text), [text]);
        }
    }
}
