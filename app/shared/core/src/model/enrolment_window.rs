//! The period in which an account's first factor and first key are trusted on first use.

use std::time::Duration;

use serde::{Deserialize, Serialize};

use super::Timestamp;

/// While it is open, a mailbox is enough to add a required second factor, and codes are enough to add the key that a
/// level 3 rule needs. The default is closed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(transparent)]
pub struct EnrolmentWindow {
    opened_at: Option<Timestamp>,
}

impl EnrolmentWindow {
    /// How many days a window stays open.
    pub const DAYS: u64 = 7;

    pub(super) const LENGTH: Duration = Duration::from_hours(Self::DAYS * 24);

    /// Returns a window that opens at `now`.
    pub const fn starting_at(now: Timestamp) -> Self {
        Self { opened_at: Some(now) }
    }

    /// Returns whether the window is open. One from a clock that was ahead is not open before its time.
    pub fn is_open(self, now: Timestamp) -> bool {
        self.opened_at.is_some_and(|opened_at| now.is_within(opened_at, Self::LENGTH))
    }
}
