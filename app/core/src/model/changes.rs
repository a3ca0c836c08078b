//! The order of an account's changes, and which "This wasn't me" links were used.

use serde::{Deserialize, Serialize};

use super::{FactorId, Timestamp};

/// The number of reports that are remembered. The link of an older one could be used again, which only revokes access.
const MAX_REPORTS: usize = 32;

/// Orders the changes of one account. A hybrid logical clock in milliseconds: it increases with each change even if the
/// clocks of instances differ, and does not repeat after a restore from a backup.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct ChangeNumber(i64);

/// The changes that a report link, or a report, is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReportScope {
    /// The email factor of the address that received the link.
    pub address: FactorId,
    /// The first change that is reported.
    pub since: ChangeNumber,
    /// The account's latest change when the link was created or the report was made.
    pub issued: ChangeNumber,
}

/// The change counter of an account, with the reports that were made.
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

    /// Returns the number for a change that is made now.
    pub fn advance(&mut self, now: Timestamp) -> ChangeNumber {
        self.latest = self.upcoming().max(ChangeNumber(now.as_millis()));
        self.latest
    }

    /// Records a report of the change `since` that came from `address`.
    pub fn record_report(&mut self, address: FactorId, since: ChangeNumber, now: Timestamp) {
        let issued = self.advance(now);
        self.reports.retain(|report| report.address != address || report.since < since);
        self.reports.insert(0, ReportScope { address, since, issued });
        self.reports.truncate(MAX_REPORTS);
    }

    /// Returns whether a report has covered everything that a link is about. A link about an earlier change, or to
    /// another address, stays usable. Otherwise an intruder could disarm it with a report of their own.
    pub fn is_reported(&self, link: ReportScope) -> bool {
        self.reports
            .iter()
            .any(|report| report.address == link.address && report.since <= link.since && link.issued < report.issued)
    }

    /// Voids all existing links.
    pub fn void_links(&mut self, now: Timestamp) {
        self.links_valid_from = self.advance(now);
    }

    /// Returns the first change that a link can report. The link of a digest may span the voiding of earlier links.
    pub fn first_reportable(&self, link: ReportScope) -> ChangeNumber {
        link.since.max(self.links_valid_from)
    }

    /// Returns the highest number that no link can report.
    pub const fn last_unreportable(&self) -> ChangeNumber {
        ChangeNumber(self.links_valid_from.0 - 1)
    }

    /// Returns whether a link was voided.
    pub fn is_void(&self, link: ReportScope) -> bool {
        link.issued < self.links_valid_from
    }
}
