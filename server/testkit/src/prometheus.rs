//! A strict parser for the Prometheus text format 0.0.4.

use std::collections::{BTreeMap, BTreeSet};
use std::net::SocketAddr;

use crate::browser::client;

type Labels = BTreeMap<String, String>;

/// An unparsed sample value.
type Value = String;

/// A parsed `/metrics` response.
#[derive(Debug, Default)]
pub struct Scrape {
    samples: Vec<(String, Labels, Value)>,
    /// The type and the help text of each metric, by name.
    families: BTreeMap<String, (String, String)>,
}

impl Scrape {
    pub async fn fetch(address: SocketAddr) -> Self {
        let response = client().get(format!("http://{address}/metrics")).send().await.expect("a response");
        assert_eq!(response.status(), 200);
        assert_eq!(response.headers()["content-type"], "text/plain; version=0.0.4; charset=utf-8");
        assert!(!response.headers().contains_key("set-cookie"));
        Self::read(&response.text().await.expect("UTF-8"))
    }

    #[track_caller]
    pub fn read(text: &str) -> Self {
        let mut scrape = Self::default();
        let mut help = BTreeMap::new();
        let mut family = String::new();
        for line in text.lines().filter(|line| !line.is_empty()) {
            if let Some(rest) = line.strip_prefix("# HELP ") {
                let (name, help_text) = rest.split_once(' ').expect("a name and a help text");
                assert!(help.insert(name.to_owned(), help_text.to_owned()).is_none(), "{line}");
            } else if let Some(rest) = line.strip_prefix("# TYPE ") {
                let (name, kind) = rest.split_once(' ').expect("a name and a kind");
                let help_text = help.remove(name).unwrap_or_else(|| panic!("{name} has no HELP line"));
                name.clone_into(&mut family);
                let previous = scrape.families.insert(name.to_owned(), (kind.to_owned(), help_text));
                assert!(previous.is_none(), "duplicate metric family: {line}");
            } else {
                let sample = sample(line);
                let suffixes = ["", "_bucket", "_sum", "_count"];
                assert!(
                    suffixes.iter().any(|suffix| sample.0 == format!("{family}{suffix}")),
                    "{line} does not belong to {family}"
                );
                scrape.samples.push(sample);
            }
        }
        scrape.check();
        scrape
    }

    /// Checks the naming conventions of <https://prometheus.io/docs/practices/naming/>.
    #[track_caller]
    fn check(&self) {
        let series: BTreeSet<_> = self.samples.iter().map(|(name, labels, _)| (name, labels)).collect();
        assert_eq!(series.len(), self.samples.len(), "duplicate series");
        for (name, (kind, _)) in &self.families {
            assert!(name.bytes().all(|b| b.is_ascii_lowercase() || b == b'_'), "{name}");
            assert_eq!(kind == "counter", name.ends_with("_total"), "{name} is a {kind}");
            if kind == "histogram" {
                assert!(name.ends_with("_seconds"), "{name}");
                self.check_histogram(name);
            }
        }
    }

    #[track_caller]
    fn check_histogram(&self, name: &str) {
        for (_, labels, count) in self.samples.iter().filter(|(sample, ..)| *sample == format!("{name}_count")) {
            let in_series = |bucket: &Labels| labels.iter().all(|(label, value)| bucket.get(label) == Some(value));
            let buckets = self.samples.iter().filter(|(sample, ..)| *sample == format!("{name}_bucket"));
            let buckets: Vec<_> = buckets.filter(|(_, bucket, _)| in_series(bucket)).collect();
            assert!(buckets.is_sorted_by_key(|(.., count)| parse_integer(count)), "{buckets:?}");
            let (_, last, total) = buckets.last().expect("buckets");
            assert_eq!((last["le"].as_str(), total), ("+Inf", count), "{name} {labels:?}");
        }
    }

    /// Sums the series that match `name` and `labels`. Panics on non-integer values.
    pub fn sum(&self, name: &str, labels: &[(&str, &str)]) -> u64 {
        let has_labels = |actual: &Labels| {
            labels.iter().all(|(label, value)| actual.get(*label).is_some_and(|found| found == value))
        };
        let matching = self.samples.iter().filter(|(sample, actual, _)| sample == name && has_labels(actual));
        matching.map(|(.., value)| parse_integer(value)).sum()
    }

    pub fn kind(&self, name: &str) -> &str {
        &self.families.get(name).unwrap_or_else(|| panic!("{name} in {:?}", self.families)).0
    }

    /// Returns all values of a label.
    pub fn values(&self, label: &str) -> BTreeSet<&str> {
        self.samples.iter().filter_map(|(_, labels, _)| labels.get(label)).map(String::as_str).collect()
    }

    /// Returns the number of series.
    pub fn len(&self) -> usize {
        self.samples.len()
    }
}

fn parse_integer(value: &str) -> u64 {
    value.parse().unwrap_or_else(|error| panic!("{error}: {value}"))
}

fn sample(line: &str) -> (String, Labels, Value) {
    let (series, value) = line.rsplit_once(' ').expect("a series and a value");
    let _: f64 = value.parse().unwrap_or_else(|error| panic!("{error}: {line}"));
    let value = value.to_owned();
    let Some((name, rest)) = series.split_once('{') else { return (series.to_owned(), Labels::new(), value) };
    let mut labels = Labels::new();
    let mut rest = rest;
    while rest != "}" {
        let (label, after) = rest.split_once("=\"").unwrap_or_else(|| panic!("a label in {line}"));
        let (value, after) = after.split_once('"').unwrap_or_else(|| panic!("a value in {line}"));
        assert!(!value.contains('\\'), "unexpected escape in a label: {line}");
        assert!(labels.insert(label.to_owned(), value.to_owned()).is_none(), "{line}");
        rest = after.strip_prefix(',').unwrap_or(after);
    }
    (name.to_owned(), labels, value)
}
