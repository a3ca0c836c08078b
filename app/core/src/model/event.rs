//! The activity log of a holder, as its owner sees it.

use std::fmt;

use serde::{Deserialize, Serialize};

use super::{FactorKind, Network, Timestamp};

/// One entry of the activity log.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Event {
    /// When it happened.
    pub at: Timestamp,
    /// What happened.
    pub kind: EventKind,
    /// The kind of factor that was affected or used.
    pub factor: FactorKind,
    /// Where it came from.
    pub source: EventSource,
}

/// Where an event came from.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum EventSource {
    /// A request from this network, formatted for display.
    Network(String),
    /// An operator's command.
    Operator,
}

impl From<Network> for EventSource {
    fn from(network: Network) -> Self {
        Self::Network(network.to_string())
    }
}

/// Writes the untranslated form for logs, exports and the command line.
impl fmt::Display for EventSource {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Network(network) => network,
            Self::Operator => "an operator of the portal",
        })
    }
}

/// What happened. The variant names are stored: a renamed variant keeps its old name by `#[serde(rename = "…")]`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum EventKind {
    /// A factor was added.
    Enrolled,
    /// A factor that was already enrolled was passed, for a step-up or on the walkthrough.
    Passed,
    /// A factor was renamed.
    Renamed,
    /// A factor was removed.
    Removed,
    /// A security key was refused because its signature counter did not increase: it may have been copied.
    Cloned,
    /// A security key was accepted that has become backup eligible: it may be synced to other devices.
    BecameSynced,
    /// A synced security key was accepted although its signature counter did not increase.
    CountNotRisen,
    /// The account was created.
    AccountMade,
    /// A sign-in with this factor.
    SignedIn,
    /// A sign-out.
    SignedOut,
    /// New recovery codes replaced the old ones.
    CodesRenewed,
    /// A sign-in with a recovery code.
    RecoveryUsed,
    /// The account's address was changed.
    AddressChanged,
    /// The same change as [`AddressChanged`](Self::AddressChanged), as reported in the email to the replaced address.
    AddressReplaced,
    /// The link "this was not me" in an email to a replaced address was used and restored that address.
    AddressRestored,
    /// A factor was rate limited after repeated failures.
    WrongAnswers,
    /// A factor was locked after repeated failures.
    FactorLocked,
    /// Other sessions were ended.
    SessionsEnded,
    /// The account's data was exported.
    Exported,
    /// The account was deleted.
    Deleted,
    /// A link "this was not me" was used.
    Disowned,
    /// A security key was approved for level 3.
    KeyApproved,
    /// An operator issued a recovery link.
    RecoveryLinkIssued,
    /// A sign-in redeemed a recovery link.
    RecoveryLinkRedeemed,
    /// A former address was released for other accounts.
    AddressReleased,
    /// An operator removed all second factors.
    Reset,
    /// An operator reset the attempt counters.
    Unblocked,
    /// An app password was created.
    AppPasswordCreated,
    /// An app password was removed.
    AppPasswordRemoved,
}

/// A category of the activity log with its own capacity, so that events which can be repeated at will do not push out
/// others.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ActivityCategory {
    /// Events that concern the whole account or warn of an intruder.
    Account,
    /// Factors added and removed.
    Factors,
    /// Sign-ins and sign-outs.
    SignIns,
    /// Events that a session can cause any number of times.
    Routine,
}

impl ActivityCategory {
    /// All categories.
    pub const ALL: [Self; 4] = [Self::Routine, Self::SignIns, Self::Factors, Self::Account];

    /// The greatest [capacity](Self::capacity).
    pub const MAX_CAPACITY: usize = Self::Account.capacity();

    /// Returns the name of the category's log in the store.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Account => "activity",
            Self::Factors => "activity/factors",
            Self::SignIns => "activity/sign-ins",
            Self::Routine => "activity/routine",
        }
    }

    /// Returns how many events the category keeps.
    pub const fn capacity(self) -> usize {
        match self {
            Self::Account => 200,
            Self::Factors | Self::SignIns => 100,
            Self::Routine => 50,
        }
    }
}

/// Writes the name under which the event is stored.
impl fmt::Display for EventKind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.serialize(f)
    }
}

impl EventKind {
    /// Returns whether the event makes factors usable or stronger, so that reporting it suspends them.
    pub const fn adds_factor(self) -> bool {
        matches!(self, Self::AccountMade | Self::Enrolled | Self::CodesRenewed | Self::KeyApproved)
    }

    /// Returns the log category of the event.
    pub const fn category(self) -> ActivityCategory {
        match self {
            Self::AccountMade
            | Self::AddressChanged
            | Self::AddressReplaced
            | Self::AddressRestored
            | Self::WrongAnswers
            | Self::FactorLocked
            | Self::Cloned
            | Self::BecameSynced
            | Self::CodesRenewed
            | Self::RecoveryUsed
            | Self::Deleted
            | Self::Disowned
            | Self::KeyApproved
            | Self::RecoveryLinkIssued
            | Self::RecoveryLinkRedeemed
            | Self::AddressReleased
            | Self::Reset
            | Self::Unblocked => ActivityCategory::Account,
            Self::Enrolled | Self::Removed | Self::AppPasswordCreated | Self::AppPasswordRemoved => {
                ActivityCategory::Factors
            }
            Self::SignedIn | Self::SignedOut | Self::CountNotRisen => ActivityCategory::SignIns,
            Self::Passed | Self::Renamed | Self::SessionsEnded | Self::Exported => ActivityCategory::Routine,
        }
    }
}

/// Selects events for a short list: at most `limit`, and at most `limit_per_kind` of each kind, so that a repeated
/// action does not hide others. `events` are sorted newest first.
pub fn summarize(events: &[Event], limit: usize, limit_per_kind: usize) -> Vec<&Event> {
    let mut selected: Vec<&Event> = Vec::new();
    for event in events {
        if selected.len() == limit {
            break;
        }
        if selected.iter().filter(|earlier| earlier.kind == event.kind).count() < limit_per_kind {
            selected.push(event);
        }
    }
    selected
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn repeated_event_hides_no_other_in_the_summary() {
        let event = |at, kind| {
            let (factor, source) = (FactorKind::new("email"), EventSource::Operator);
            Event { at: Timestamp::from_secs(at), kind, factor, source }
        };
        let mut events: Vec<Event> = (0..50).rev().map(|at| event(100 + at, EventKind::Exported)).collect();
        events.push(event(1, EventKind::AddressChanged));
        let summary = summarize(&events, 20, 5);
        assert_eq!(summary.len(), 6);
        assert_eq!(summary[5].kind, EventKind::AddressChanged);
        assert_eq!(summarize(&events, 3, 5).len(), 3);
    }
}
