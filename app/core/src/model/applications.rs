//! Remembers which applications a session has opened, so that only its first access is audited.

use serde::{Deserialize, Serialize};
use sha2::{Digest as _, Sha256};

/// How many applications are remembered. A forgotten one is audited again.
const MAX_APPLICATIONS: usize = 32;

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

fn hash(name: &str) -> u64 {
    let digest = Sha256::digest(name);
    u64::from_be_bytes(std::array::from_fn(|index| digest[index]))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn oldest_application_is_forgotten_first() {
        let mut opened = OpenedApplications::default();
        assert!((0..=MAX_APPLICATIONS).all(|number| opened.insert(&number.to_string())));
        assert_eq!((opened.insert("1"), opened.insert("0"), opened.0.len()), (false, true, MAX_APPLICATIONS));
    }
}
