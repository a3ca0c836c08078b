//! Sequence numbers for account changes, and tracking of used "This wasn't me" links.

use serde::{Deserialize, Serialize};

use super::{FactorId, Timestamp};

/// How many used "This wasn't me" links are tracked. Older links become reusable, but can only revoke access.
const MAX_REPORTS: usize = 32;

/// Orders the changes of one account. A hybrid logical clock in milliseconds: it increases with each change even if the
/// clocks of instances differ, and does not repeat after a restore from a backup.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct ChangeNumber(i64);

/// The range of account changes covered by a "This wasn't me" link.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReportScope {
    /// The id of the email factor that the link was sent to.
    pub address: FactorId,
    /// The earliest change covered.
    pub since: ChangeNumber,
    /// The account's latest change number when the link was created or used.
    pub issued: ChangeNumber,
}

/// An account's change counter and its used "This wasn't me" links.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct ChangeHistory {
    latest: ChangeNumber,
    links_valid_from: ChangeNumber,
    reports: Vec<ReportScope>,
}

impl ChangeHistory {
    /// Returns the number of the latest change.
    pub const fn latest(&self) -> ChangeNumber {
        self.latest
    }

    /// Returns the lowest number that a future change can have.
    pub const fn upcoming(&self) -> ChangeNumber {
        ChangeNumber(self.latest.0 + 1)
    }

    /// Allocates the next change number.
    pub fn advance(&mut self, now: Timestamp) -> ChangeNumber {
        self.latest = self.upcoming().max(ChangeNumber(now.as_millis()));
        self.latest
    }

    /// Records that the "This wasn't me" link for change `since`, sent to `address`, was used.
    pub fn record_report(&mut self, address: FactorId, since: ChangeNumber, now: Timestamp) {
        let issued = self.advance(now);
        self.reports.retain(|report| report.address != address || report.since < since);
        self.reports.insert(0, ReportScope { address, since, issued });
        self.reports.truncate(MAX_REPORTS);
    }

    /// Returns whether an already used "This wasn't me" link covers `link`. Links for earlier changes or other email
    /// addresses stay valid, so that an attacker cannot invalidate them by using their own link.
    pub fn is_reported(&self, link: ReportScope) -> bool {
        self.reports
            .iter()
            .any(|report| report.address == link.address && report.since <= link.since && link.issued < report.issued)
    }

    /// Invalidates all existing "This wasn't me" links.
    pub fn invalidate_links(&mut self, now: Timestamp) {
        self.links_valid_from = self.advance(now);
    }

    /// Returns the earliest change that `link` still covers. A digest email's link may span an invalidation.
    pub fn first_reportable(&self, link: ReportScope) -> ChangeNumber {
        link.since.max(self.links_valid_from)
    }

    /// Returns the highest change number that is out of reach of every "This wasn't me" link.
    pub const fn last_unreportable(&self) -> ChangeNumber {
        ChangeNumber(self.links_valid_from.0 - 1)
    }

    /// Returns whether a "This wasn't me" link has been invalidated.
    pub fn is_void(&self, link: ReportScope) -> bool {
        link.issued < self.links_valid_from
    }
}
