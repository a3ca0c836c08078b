//! Records the use of applications, for two purposes.
//!
//! A session remembers which applications it has opened, so that only its first access to each is audited. An account
//! remembers when it last used each application, for access reviews.

use std::time::Duration;

use serde::{Deserialize, Serialize};
use sha2::{Digest as _, Sha256};

use crate::model::Timestamp;

/// How many applications a session remembers. If it opens one that it has forgotten, that access is audited again.
const MAX_APPLICATIONS: usize = 32;

/// The maximum number of applications for which an account remembers its last use.
const MAX_LAST_ACCESSES: usize = 100;

/// How often the continued use of an application is recorded.
const ACCESS_RESOLUTION: Duration = Duration::from_hours(24);

/// A bounded set of application names, stored as 64-bit hashes, oldest first.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(transparent)]
pub struct OpenedApplications(Vec<u64>);

impl OpenedApplications {
    /// Adds an application. Returns whether it is new.
    pub fn insert(&mut self, name: &str) -> bool {
        if self.contains(name) {
            return false;
        }
        self.0.drain(..self.0.len().saturating_sub(MAX_APPLICATIONS - 1));
        self.0.push(hash(name));
        true
    }

    /// Returns whether an application is remembered.
    pub fn contains(&self, name: &str) -> bool {
        self.0.contains(&hash(name))
    }
}

/// When an account last used each application. The audit log cannot answer this, because on a busy portal it covers
/// only a few days.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct LastAccesses {
    /// The 64-bit hash of each application's id, with the time of its last recorded use. The oldest entry comes first.
    times: Vec<(u64, Timestamp)>,
    complete_since: Option<Timestamp>,
}

impl LastAccesses {
    /// Returns an empty history for an account that is created at `now`.
    pub const fn starting_at(now: Timestamp) -> Self {
        Self { times: Vec::new(), complete_since: Some(now) }
    }

    /// Returns the last recorded use of an application. The actual last use may be up to a day later, because a use is
    /// recorded at most once a day.
    pub fn get(&self, application_id: &str) -> Option<Timestamp> {
        let key = hash(application_id);
        self.times.iter().find(|(other, _)| *other == key).map(|(_, at)| *at)
    }

    /// Returns the time since which the record is complete, if that is known. Uses before that time may be missing.
    pub const fn complete_since(&self) -> Option<Timestamp> {
        self.complete_since
    }

    /// Notes that uses before `time` may be missing.
    pub fn mark_incomplete_before(&mut self, time: Timestamp) {
        self.complete_since = self.complete_since.max(Some(time));
    }

    /// Records a use of an application.
    pub fn record(&mut self, application_id: &str, now: Timestamp) {
        let key = hash(application_id);
        self.times.retain(|(other, _)| *other != key);
        self.times.push((key, now));

        if self.times.len() > MAX_LAST_ACCESSES {
            let (_, evicted_at) = self.times.remove(0);
            self.mark_incomplete_before(now.min(evicted_at + ACCESS_RESOLUTION));
        }
    }

    /// Returns whether a use of the application should be recorded, because no use has been recorded within a day of
    /// `now`.
    pub fn is_stale(&self, application_id: &str, now: Timestamp) -> bool {
        self.get(application_id).is_none_or(|at| now.abs_diff(at) >= ACCESS_RESOLUTION)
    }

    /// Records a use of an application, unless one was recorded within the last day, so that most requests need no
    /// write. Returns whether the use was recorded.
    pub fn record_if_stale(&mut self, application_id: &str, now: Timestamp) -> bool {
        let is_stale = self.is_stale(application_id, now);
        if is_stale {
            self.record(application_id, now);
        }
        is_stale
    }
}

fn hash(name: &str) -> u64 {
    let digest = Sha256::digest(name);
    u64::from_be_bytes(std::array::from_fn(|index| digest[index]))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn evicted_access_is_not_taken_for_one_that_never_happened() {
        let start = Timestamp::from_secs(0);
        let mut accesses = LastAccesses::starting_at(start);
        accesses.record("wiki", start + ACCESS_RESOLUTION);
        for number in 0..MAX_LAST_ACCESSES {
            accesses.record(&number.to_string(), start + ACCESS_RESOLUTION * 9);
        }

        assert_eq!(accesses.get("wiki"), None);
        assert_eq!(accesses.complete_since(), Some(start + ACCESS_RESOLUTION * 2));
    }

    #[test]
    fn access_from_a_clock_that_was_ahead_is_replaced() {
        let now = Timestamp::from_secs(0);
        let mut accesses = LastAccesses::starting_at(now);
        accesses.record("wiki", now + ACCESS_RESOLUTION * 365);

        assert!(accesses.record_if_stale("wiki", now));
        assert!(!accesses.record_if_stale("wiki", now + ACCESS_RESOLUTION / 2));
        assert_eq!(accesses.get("wiki"), Some(now));
    }

    #[test]
    fn oldest_application_is_forgotten_first() {
        let mut opened = OpenedApplications::default();
        assert!((0..=MAX_APPLICATIONS).all(|number| opened.insert(&number.to_string())));
        assert_eq!((opened.insert("1"), opened.insert("0"), opened.0.len()), (false, true, MAX_APPLICATIONS));
    }
}
