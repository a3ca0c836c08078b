//! Numbers the changes to an account, so that a "This wasn't me" link can undo what happened from a given change on.
//!
//! A *report* is the use of such a link. A *withdrawal* invalidates the invitations and recovery links that the account
//! has issued to other people, either within a range of changes or with a particular admin token.

use std::num::ParseIntError;
use std::ops::Range;
use std::str::FromStr;

use derive_more::Display;
use serde::{Deserialize, Serialize};

use super::{AdminTokenId, FactorId, Timestamp, UserId};

/// How many used "This wasn't me" links are remembered. Older links can be used again, which is safe because a link can
/// only revoke access.
const MAX_REPORTS: usize = 32;

/// How many withdrawals of each kind are stored. Beyond that, the oldest two are merged into one that covers at least
/// as much as both, so nothing becomes valid again.
const MAX_WITHDRAWALS: usize = 32;

/// Orders the changes of one account. A hybrid logical clock in milliseconds: it increases with each change even if the
/// clocks of instances differ, and does not repeat after a restore from a backup.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, Display)]
pub struct ChangeNumber(i64);

impl ChangeNumber {
    /// Returns the lowest number that a change at this time can have.
    pub const fn first_at(time: Timestamp) -> Self {
        Self(time.as_millis())
    }

    /// Returns the lowest number that a later change can have.
    #[must_use]
    pub const fn successor(self) -> Self {
        Self(self.0 + 1)
    }
}

impl FromStr for ChangeNumber {
    type Err = ParseIntError;

    fn from_str(text: &str) -> Result<Self, ParseIntError> {
        text.parse().map(Self)
    }
}

/// The account that issued an invitation, a recovery link or an API key, and when it did so. If that account is later
/// disabled or reported as compromised, this lets Postern revoke what it issued.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Issuer {
    /// The account.
    pub account: UserId,
    /// The account's change number at the time of issuing.
    pub change: ChangeNumber,
    /// The admin token that was used, if any.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub token: Option<AdminTokenId>,
}

/// A record that an admin token was revoked, which invalidates the invitations and recovery links that were issued with
/// it. It is not enough that the token is missing from the account, because it may simply have expired.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct TokenWithdrawal {
    /// The revoked token. `None` means all of the account's tokens.
    token: Option<AdminTokenId>,
    /// The number of the last change that the withdrawal covers.
    through: ChangeNumber,
}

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

/// An account's change counter, its used "This wasn't me" links, and its withdrawals.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct ChangeHistory {
    latest: ChangeNumber,
    links_valid_from: ChangeNumber,
    reports: Vec<ReportScope>,
    /// The ranges of changes whose invitations and recovery links have been withdrawn, oldest first.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    withdrawals: Vec<Range<ChangeNumber>>,
    /// The revoked admin tokens whose invitations and recovery links have been withdrawn, oldest first.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    token_withdrawals: Vec<TokenWithdrawal>,
}

impl ChangeHistory {
    /// Returns the number of the latest change.
    pub const fn latest(&self) -> ChangeNumber {
        self.latest
    }

    /// Returns the lowest number that a future change can have.
    pub const fn upcoming(&self) -> ChangeNumber {
        self.latest.successor()
    }

    /// Allocates the next change number.
    pub fn advance(&mut self, now: Timestamp) -> ChangeNumber {
        self.latest = self.upcoming().max(ChangeNumber::first_at(now));
        self.latest
    }

    /// Records that the "This wasn't me" link for change `since`, sent to `address`, was used.
    pub fn record_report(&mut self, address: FactorId, since: ChangeNumber, now: Timestamp) {
        let issued = self.advance(now);
        self.reports.retain(|report| report.address != address || report.since < since);
        self.reports.insert(0, ReportScope { address, since, issued });
        self.reports.truncate(MAX_REPORTS);
    }

    /// Returns whether `link` has nothing left to do, because a "This wasn't me" link for the same or an earlier change
    /// was already used from the same address. Links for earlier changes and links to other addresses stay valid, so
    /// that an attacker cannot invalidate them by using their own link.
    pub fn is_reported(&self, link: ReportScope) -> bool {
        self.reports
            .iter()
            .any(|report| report.address == link.address && report.since <= link.since && link.issued < report.issued)
    }

    /// Invalidates the invitations and recovery links that the account issued in the change `since` or later.
    ///
    /// They are not deleted, because an administrator may have issued more of them than one commit can change. Instead,
    /// each is checked against the withdrawals when it is used.
    pub fn withdraw_since(&mut self, since: ChangeNumber, now: Timestamp) {
        let until = self.advance(now);
        self.withdrawals.retain(|period| period.start < since);
        self.withdrawals.push(since..until);
        if self.withdrawals.len() > MAX_WITHDRAWALS {
            let oldest = self.withdrawals.remove(0);
            self.withdrawals[0].start = oldest.start;
        }
    }

    /// Invalidates all invitations and recovery links that the account has issued so far.
    pub fn withdraw_all(&mut self, now: Timestamp) {
        self.withdraw_since(ChangeNumber::default(), now);
    }

    /// Invalidates the invitations and recovery links that were issued with this admin token.
    pub(super) fn withdraw_token(&mut self, token: AdminTokenId) {
        self.token_withdrawals.push(TokenWithdrawal { token: Some(token), through: self.latest });
        if self.token_withdrawals.len() > MAX_WITHDRAWALS {
            self.token_withdrawals.remove(0);
            self.token_withdrawals[0].token = None;
        }
    }

    /// Returns the admin token that was revoked last.
    pub fn last_revoked_token(&self) -> Option<AdminTokenId> {
        self.token_withdrawals.last()?.token
    }

    /// Returns whether an invitation or a recovery link that the account issued is still valid. It is invalid if it was
    /// withdrawn, or if the admin token that issued it was revoked.
    pub(crate) fn upholds(&self, Issuer { change, token, .. }: Issuer) -> bool {
        let covers = |it: &TokenWithdrawal| change <= it.through && (it.token.is_none() || it.token == token);
        let is_of_revoked_token = token.is_some() && self.token_withdrawals.iter().any(covers);
        !is_of_revoked_token && !self.is_withdrawn(change)
    }

    /// Returns whether the invitations and recovery links that the account issued in the change `issued` have been
    /// withdrawn.
    fn is_withdrawn(&self, issued: ChangeNumber) -> bool {
        self.withdrawals.iter().any(|period| period.contains(&issued))
    }

    /// Returns the change number of the latest withdrawal.
    pub fn last_withdrawal(&self) -> Option<ChangeNumber> {
        self.withdrawals.last().map(|period| period.end)
    }

    /// Returns the change number of the latest use of a "This wasn't me" link.
    pub fn last_report(&self) -> Option<ChangeNumber> {
        self.reports.first().map(|report| report.issued)
    }

    /// Returns whether a "This wasn't me" link was used in the change with this number, or in a later one.
    pub fn has_report_since(&self, change: ChangeNumber) -> bool {
        self.reports.iter().any(|report| report.issued >= change)
    }

    /// Invalidates all existing "This wasn't me" links.
    pub fn invalidate_links(&mut self, now: Timestamp) {
        self.links_valid_from = self.advance(now);
    }

    /// Returns the earliest change that `link` can still report. One email can cover several changes. If the account's
    /// links were invalidated between those changes, the link covers only the changes after the invalidation.
    pub fn first_reportable(&self, link: ReportScope) -> ChangeNumber {
        link.since.max(self.links_valid_from)
    }

    /// Returns the newest change number that is too old for any valid "This wasn't me" link to report.
    pub const fn last_unreportable(&self) -> ChangeNumber {
        ChangeNumber(self.links_valid_from.0 - 1)
    }

    /// Returns whether a "This wasn't me" link has been invalidated.
    pub fn is_void(&self, link: ReportScope) -> bool {
        link.issued < self.links_valid_from
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const NOW: Timestamp = Timestamp::from_secs(1_000);

    #[test]
    fn withdrawal_covers_its_first_change_and_nothing_earlier_or_later() {
        let mut history = ChangeHistory::default();
        let earlier = history.advance(NOW);
        let reported = history.advance(NOW);
        history.withdraw_since(reported, NOW);

        let later = history.advance(NOW);
        assert_eq!([earlier, reported, later].map(|change| history.is_withdrawn(change)), [false, true, false]);

        history.withdraw_all(NOW);
        assert_eq!([earlier, reported, later].map(|change| history.is_withdrawn(change)), [true; 3]);
    }

    #[test]
    fn many_revoked_tokens_take_bounded_space_and_revive_nothing() {
        let mut history = ChangeHistory::default();
        let by_session = Issuer { account: [0; 16].into(), change: history.advance(NOW), token: None };
        let mut withdrawn = Vec::new();
        for number in 0..100 {
            let token = AdminTokenId::from([number; 16]);
            withdrawn.push(Issuer { change: history.advance(NOW), token: Some(token), ..by_session });
            history.withdraw_token(token);
        }
        let by_other_token = Issuer { token: Some([200; 16].into()), ..withdrawn[99] };

        assert_eq!(history.token_withdrawals.len(), MAX_WITHDRAWALS);
        assert!(!withdrawn.into_iter().any(|issuer| history.upholds(issuer)));
        assert!(history.upholds(by_session) && history.upholds(by_other_token));
    }

    #[test]
    fn many_withdrawals_take_bounded_space_and_revive_nothing() {
        let mut history = ChangeHistory::default();

        let mut withdrawn = Vec::new();
        for _ in 0..100 {
            let issued = history.advance(NOW);
            history.withdraw_since(issued, NOW);
            withdrawn.push(issued);
        }

        assert_eq!(history.withdrawals.len(), MAX_WITHDRAWALS);
        assert!(withdrawn.into_iter().all(|issued| history.is_withdrawn(issued)));
    }
}
